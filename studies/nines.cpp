#include "studies/nines.hpp"

#include <stdexcept>

#include <fmt/format.h>

#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

struct Simulation::Loaded {
  LazilyCompiledTopologyPtr topology;
  std::string warnings;
};

namespace {

template <class LoadedType>
std::shared_ptr<const LoadedType> compile_or_throw(const nines::LoadResult& loaded) {
  std::string diagnostics = format_diagnostics(loaded.errors_or_warnings(), loaded.source);
  if (!loaded.topology) throw std::runtime_error(diagnostics);
  loaded.topology->system();  // compile now, so that errors are thrown on loading
  return std::make_shared<LoadedType>(LoadedType{loaded.topology, std::move(diagnostics)});
}

}  // namespace

Simulation::Simulation(std::shared_ptr<const Loaded> loaded) : loaded_(std::move(loaded)) {}

Simulation::Simulation(const std::string& path_or_name)
    : loaded_(compile_or_throw<Loaded>(load_topology_file(resolve_topology_path(path_or_name)))) {}

Simulation Simulation::from_text(const std::string& text, const std::string& name) {
  return Simulation(compile_or_throw<Loaded>(load_topology(name, text, {})));
}

const std::string& Simulation::warnings() const { return loaded_->warnings; }

Results Simulation::run(const Options& options) const {
  const LazilyCompiledTopology& topology = *loaded_->topology;
  Campaign campaign = default_campaign(topology);
  campaign.effort = options.runs == 0 ? Effort::standard : Effort::fixed_runs;
  campaign.checks_assumptions = true;
  if (options.runs != 0) campaign.runs = options.runs;
  if (options.steady_state) use_steady_state(campaign);
  if (options.horizon_s != 0) campaign.horizon_s = options.horizon_s;
  campaign.seed = options.seed;
  campaign.confidence = options.confidence;
  campaign.threads = options.threads;
  const CampaignResult result = simulate(topology, campaign);
  Results results;
  results.runs = result.outcome.summary.runs;
  for (const NamedEstimate& named : flatten_assessment(result.estimates)) {
    results.figures[named.service_or_group][named.measure] = {
        named.estimate.value, named.estimate.low, named.estimate.high};
  }
  for (const NamedVerdict& named : verdicts_of(result.estimates)) {
    results.verdicts[named.key] = key_of(named.verdict());
    if (named.verdict() != Verdict::met) results.reasons[named.key] = key_of(named.reason);
  }
  return results;
}

const Range& Results::at(const std::string& subject, const std::string& figure) const {
  const auto join_keys = [](const auto& map) {
    std::string joined;
    for (const auto& [name, value] : map) joined += (joined.empty() ? "" : ", ") + name;
    return joined;
  };
  const auto by_measure = figures.find(subject);
  if (by_measure == figures.end()) {
    throw std::out_of_range(fmt::format("there is no service or group named '{}'; available: {}",
                                        subject, join_keys(figures)));
  }
  const auto found = by_measure->second.find(figure);
  if (found != by_measure->second.end()) return found->second;
  throw std::out_of_range(fmt::format("'{}' has no measure '{}'; available: {}", subject, figure,
                                      join_keys(by_measure->second)));
}

}  // namespace nines
