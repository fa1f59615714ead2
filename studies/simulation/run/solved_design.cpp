#include "studies/simulation/run/solved_design.hpp"

#include <cmath>

#include "engine/base/bytes.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/run/compiled_design.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines {
namespace {

Estimate exactly(double value) { return {value, value, value}; }

/// Sets the figures that tables and charts read from a service.
void add_to_service(const NamedEstimate& figure, ServiceEstimates& service) {
  if (figure.measure == "outages_per_year") service.outages_per_year = figure.estimate;
  if (figure.measure != "unavailability") return;
  const double down = figure.estimate.value;
  service.unavailability = figure.estimate;
  service.availability = exactly(1.0 - down);
  service.nines = exactly(-std::log10(down));
  service.downtime_per_year_s = exactly(down * kYear_s);
  service.effective_runs = kNever;
}

}  // namespace

std::vector<NamedEstimate> solve_steady_state(const LazilyCompiledTopology& topology,
                                              DistributionForm form,
                                              const std::atomic<bool>& interrupted) {
  const System& system = topology.system(form);
  if (!is_time_homogeneous(system)) {
    throw std::invalid_argument(
        "not applicable: the topology depends on the clock or calendar; simulate it, or use "
        "memoryless");
  }
  ExactSolverOptions options;
  options.interchangeable_sets = find_interchangeable_components(topology, system);
  options.avoid_lumping_if_small = true;
  options.interrupted = &interrupted;
  const ExactSolution exact = solve_exact(system, options);
  std::vector<NamedEstimate> figures;
  const auto add = [&](const auto& measures, const auto& subject) {
    for (const auto& measure : measures) {
      const ExactValue value =
          measure.get_exact != nullptr ? measure.get_exact(subject) : std::nullopt;
      if (value && *value)
        figures.push_back({subject.name, std::string(measure.key), exactly(**value)});
    }
    for (const MeasureEstimate& extra : subject.extra_measures)
      figures.push_back({subject.name, std::string(extra.measure->key), extra.estimate});
  };
  for (const ExactService& service : exact.services) add(service_measures(), service);
  for (const ExactGroup& group : exact.groups) add(group_measures(), group);
  return figures;
}

std::string solve_into_block(const LazilyCompiledTopology& topology, DistributionForm form,
                             const std::atomic<bool>& interrupted) {
  std::vector<NamedEstimate> figures;
  std::string problem;
  try {
    figures = solve_steady_state(topology, form, interrupted);
  } catch (const std::invalid_argument& error) {
    problem = error.what();
  } catch (const NotMarkovian& error) {
    const NotMarkovian::Reason& reason = error.reasons().front();
    problem = fmt::format("'{}' {}{}", reason.source_name, reason.problem,
                          reason.distribution.empty() ? "" : "; simulate it, or use memoryless");
  } catch (const std::runtime_error& error) {  // each other reason for which the solver gives up
    problem = error.what();
  }
  ByteWriter out;
  out.write_string(problem);
  for (const NamedEstimate& figure : figures) {
    out.write_string(figure.service_or_group);
    out.write_string(figure.measure);
    out.write_double(figure.estimate.value);
  }
  return out.take_bytes();
}

Assessment assess_solved_block(const LazilyCompiledTopology& topology, std::string_view block) {
  ByteReader in(block);
  if (const std::string problem = in.read_string(); !problem.empty())
    throw InvalidDesignError(Message("it cannot be solved: {}", problem), problem);
  Assessment assessment;
  for (const CompiledService& service : topology.system().services) {
    assessment.services.emplace_back().name = service.name;
    assessment.services.back().parent_service_index = service.parent_service_index;
  }
  while (!in.at_end()) {
    const NamedEstimate figure{in.read_string(), in.read_string(), exactly(in.read_double())};
    assessment.exact_figures.push_back(figure);
    const auto service =
        std::ranges::find(assessment.services, figure.service_or_group, &ServiceEstimates::name);
    if (service != assessment.services.end()) add_to_service(figure, *service);
  }
  for (Assumption& assumption : find_assumptions(topology))
    assessment.assumption_effects.assumptions.push_back({std::move(assumption)});
  return assessment;
}

}  // namespace nines
