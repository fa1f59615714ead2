#include "studies/nines.hpp"

#include <stdexcept>

#include <fmt/format.h>

#include "studies/estimate/figures.hpp"
#include "studies/run/simulate.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

struct Simulation::Loaded {
  PreparedPtr topology;
  std::string warnings;
};

static_assert(Simulation::Options{}.horizon_s == kYear_s, "as `nines run`");

namespace {

template <class Made>
std::shared_ptr<const Made> made_of(nines::Loaded loaded) {
  std::string told = render(loaded.problems(), loaded.source);
  if (!loaded.topology) throw std::runtime_error(told);
  loaded.topology->system();  // what does not compile is refused now
  return std::make_shared<Made>(Made{loaded.topology, std::move(told)});
}

Results results_of(const Prepared& topology, const Simulation::Options& options,
                   Sampling sampling) {
  Campaign campaign = campaign_for(topology);
  campaign.sampling = sampling;
  campaign.runs = options.runs;
  campaign.horizon_s = options.horizon_s;
  campaign.seed = options.seed;
  campaign.confidence = options.confidence;
  campaign.threads = options.threads;
  campaign.steady_state = options.steady_state;
  const RunResult result = simulate(topology, campaign);
  Results results;
  results.runs = result.outcome.summary.runs;
  for (const Figure& figure : figures_of(result.estimates)) {
    results.figures[figure.subject][figure.measure] = {figure.estimate.value, figure.estimate.low,
                                                       figure.estimate.high};
  }
  return results;
}

}  // namespace

Simulation::Simulation(std::shared_ptr<const Loaded> loaded) : loaded_(std::move(loaded)) {}

Simulation::Simulation(const std::string& path_or_name)
    : loaded_(made_of<Loaded>(load_topology_file(topology_path(path_or_name)))) {}

Simulation Simulation::from_text(const std::string& text, const std::string& name) {
  return Simulation(made_of<Loaded>(load_topology(name, text, {})));
}

const std::string& Simulation::warnings() const { return loaded_->warnings; }

Results Simulation::run(const Options& options) const {
  return results_of(*loaded_->topology, options, Sampling::fixed);
}

Results Simulation::run_as_needed(const Options& options) const {
  return results_of(*loaded_->topology, options, Sampling::as_needed);
}

const Range& Results::at(const std::string& subject, const std::string& figure) const {
  const auto names = [](const auto& map) {
    std::string all;
    for (const auto& [name, value] : map) all += (all.empty() ? "" : ", ") + name;
    return all;
  };
  const auto of = figures.find(subject);
  if (of == figures.end()) {
    throw std::out_of_range(
        fmt::format("no service or group is called '{}'; there are: {}", subject, names(figures)));
  }
  const auto found = of->second.find(figure);
  if (found != of->second.end()) return found->second;
  throw std::out_of_range(
      fmt::format("'{}' has no figure '{}'; there are: {}", subject, figure, names(of->second)));
}

}  // namespace nines
