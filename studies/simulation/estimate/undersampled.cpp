#include "studies/simulation/estimate/undersampled.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxFallibleComponents = 400;
constexpr std::size_t kMaxComponentsForTriples = 60;
constexpr std::size_t kMaxSmallCutSets = 2000;
constexpr std::size_t kMaxCutSetWarnings = 2;
/// With this many events in all runs, the sample variance is reliable for any distribution.
constexpr double kWellSampledEventCount = 100.0;
/// A confidence interval may be too narrow by this factor without a warning. The standard error of
/// a mean of 50 outages is itself about that uncertain.
constexpr double kToleratedIntervalWidthRatio = 1.2;
constexpr double kMinExplainedDowntimeShare = 0.99;

/// The expected failures and downtime of one failure mode in one run.
struct FailureModeExpectation {
  Cause cause;
  FailureModeId id{};
  double expected_failure_count = 0.0;
  double mean_down_s = 0.0;           ///< mean downtime per failure
  double downtime_variance_s2 = 0.0;  ///< variance of the mode's total downtime in a run
};

/// Returns the factor by which the end of the run reduces the mean square of an exponential repair
/// time that starts at a uniformly random time in the run.
double horizon_truncation_factor(double repair_s, double horizon_s) {
  const double h = horizon_s / repair_s;
  return h > 0 ? 1.0 - (2.0 - std::exp(-h) * (2.0 + h)) / h : 0.0;
}

std::vector<FailureModeExpectation> expected_failures_by_mode(const System& system,
                                                              std::size_t component_index,
                                                              double horizon_s,
                                                              StartCondition start) {
  const CompiledComponent& component = system.components[component_index];
  const Model& model = *system.model;
  std::vector<FailureModeExpectation> modes;
  if (component.id == kNone<ComponentId>) return modes;
  const DistributionId restart = model.components[index(component.id)].restart_time;
  const double restart_s =
      restart == kNone<DistributionId> ? 0.0 : model.distribution(restart).mean();
  for (const CompiledFailureMode& compiled : component.failure_modes) {
    const FailureMode& mode = model.failure_modes[index(compiled.id)];
    const Distribution& lifetime = model.distribution(mode.lifetime);
    const Distribution& repair = model.distribution(mode.repair_time);
    const double down_s = repair.mean() + restart_s;
    if (mode.effect != FailureEffect::down || !std::isfinite(lifetime.mean()) ||
        !std::isfinite(down_s) || !(down_s > 0)) {
      continue;
    }
    const double cycle_s = lifetime.mean() + down_s;
    FailureModeExpectation expectation{cause_of(model, model.event_source(compiled.id)),
                                       compiled.id, 0.0, down_s, 0.0};
    expectation.expected_failure_count =
        expected_failures(lifetime, mode.initial_age_s, cycle_s, horizon_s, start);
    // Long-run variance of an alternating renewal process; with few failures the count is Poisson.
    const auto square = [](double cv) { return std::isfinite(cv) ? cv * cv : 1.0; };
    const double lifetime_cv2 = square(lifetime.cv());
    const double count_dispersion =
        lifetime_cv2 + (1.0 - lifetime_cv2) * std::exp(-expectation.expected_failure_count);
    const double up_fraction = lifetime.mean() / cycle_s;
    expectation.downtime_variance_s2 =
        expectation.expected_failure_count * up_fraction * up_fraction * down_s * down_s *
        (square(repair.cv()) + count_dispersion) * horizon_truncation_factor(down_s, horizon_s);
    modes.push_back(std::move(expectation));
  }
  return modes;
}

/// Failure modes that take a service down while they overlap, with expected totals over all runs.
struct FailureOverlap {
  std::vector<Cause> causes;
  double expected_count = 0.0;
  double total_down_s = 0.0;
  double downtime_variance_s2 = 0.0;
  bool is_rare() const { return expected_count < kWellSampledEventCount; }
};

/// Returns every combination of one failure mode per component of a cut set. Modes are kept apart
/// because a machine may have both short crashes and long repairs.
std::vector<FailureOverlap> enumerate_overlaps(
    const std::vector<std::vector<FailureModeExpectation>>& modes_by_component,
    double standby_dormancy_factor, double horizon_s, double runs) {
  std::vector<FailureOverlap> overlaps;
  std::vector<std::size_t> mode_indices(modes_by_component.size(), 0);
  if (std::ranges::any_of(modes_by_component, [](const auto& modes) { return modes.empty(); })) {
    return overlaps;
  }
  for (;;) {
    FailureOverlap overlap;
    double share = standby_dormancy_factor;  // fraction of the time in which all the modes are down
    double ends_per_s = 0.0;
    for (std::size_t i = 0; i < modes_by_component.size(); ++i) {
      const FailureModeExpectation& mode = modes_by_component[i][mode_indices[i]];
      overlap.causes.push_back(mode.cause);
      share *= std::min(1.0, mode.expected_failure_count * mode.mean_down_s / horizon_s);
      ends_per_s += 1.0 / mode.mean_down_s;
    }
    overlap.total_down_s = share * horizon_s * runs;
    overlap.expected_count = overlap.total_down_s * ends_per_s;
    // The time until the first of several repairs ends is roughly exponential.
    overlap.downtime_variance_s2 =
        modes_by_component.size() == 1
            ? runs * modes_by_component[0][mode_indices[0]].downtime_variance_s2
            : 2.0 * overlap.expected_count / (ends_per_s * ends_per_s);
    overlaps.push_back(std::move(overlap));
    std::size_t i = 0;
    while (i < modes_by_component.size() && ++mode_indices[i] == modes_by_component[i].size())
      mode_indices[i++] = 0;
    if (i == modes_by_component.size()) return overlaps;
  }
}

double sum_of_squared_deviations(const BivariateRunSums& sums, double runs) {
  return sums.xx - sums.x * sums.x / runs;
}

/// Predicts the downtime of a service from its cut sets, and compares it with the runs.
class CutSetDowntimePredictor {
 public:
  CutSetDowntimePredictor(const Topology& topology, const System& system, const Campaign& campaign,
                          const RunsSummary& summary)
      : topology_(topology),
        system_(system),
        start_(campaign.steady_state ? StartCondition::equilibrium
                                     : StartCondition::all_components_new),
        runs_(static_cast<double>(summary.runs)),
        horizon_s_(summary.total_simulated_s / runs_) {}

  struct PredictedVsObservedDowntime {
    std::vector<FailureOverlap> rare_overlaps;
    /// Predicted variance of the downtime that the runs have not shown.
    double missing_variance_s2 = 0.0;
    bool is_downtime_explained = false;  ///< the cut sets account for nearly all observed downtime
  };
  PredictedVsObservedDowntime compare_with_runs(const StructuralAnalysis& structure,
                                                const ServiceSummary& observed) const {
    PredictedVsObservedDowntime gap;
    std::map<CutSet, BivariateRunSums> observed_by_set;  // each cut set is sorted by component id
    for (const auto& [set, sums] : observed.downtime_by_cut_set) {
      CutSet components = set;
      std::ranges::sort(components);
      observed_by_set[components].merge(sums);
    }
    double explained_s = 0.0;
    for (const ElementSet& cut : structure.cut_sets.sets) {
      std::vector<std::vector<FailureModeExpectation>> modes_by_component;
      CutSet components;
      for (const std::uint32_t e : cut) {
        const BasicEvent& element = structure.basic_events[e];
        modes_by_component.push_back(
            element.common_cause_victims.empty()
                ? expected_failures_by_mode(system_, element.component, horizon_s_, start_)
                : std::vector<FailureModeExpectation>());
        components.push_back(static_cast<std::uint32_t>(system_.components[element.component].id));
      }
      std::ranges::sort(components);
      const BivariateRunSums& found = observed_by_set[components];
      explained_s += found.x;
      double frequent_s2 = 0.0;
      double rare_s2 = 0.0;
      for (FailureOverlap& overlap : enumerate_overlaps(
               modes_by_component, standby_dormancy_factor(structure, cut), horizon_s_, runs_)) {
        (overlap.is_rare() ? rare_s2 : frequent_s2) += overlap.downtime_variance_s2;
        if (overlap.is_rare()) gap.rare_overlaps.push_back(std::move(overlap));
      }
      const double observed_s2 = sum_of_squared_deviations(found, runs_);
      if (rare_s2 > 0)
        gap.missing_variance_s2 += std::min(frequent_s2, observed_s2) + rare_s2 - observed_s2;
    }
    // Subtract the variance of the outages that could not be attributed to one cut set.
    const auto unidentified = observed_by_set.find({kOtherCutSets});
    if (unidentified != observed_by_set.end())
      gap.missing_variance_s2 -= sum_of_squared_deviations(unidentified->second, runs_);
    gap.is_downtime_explained =
        structure.cut_sets.is_complete &&
        explained_s >= kMinExplainedDowntimeShare * observed.downtime_and_outage_sums.x;
    return gap;
  }

 private:
  /// Returns the factor by which slower ageing of standbys (dormancy) makes the cut set rarer. At
  /// each successive failure, one member of a group is serving and the others are standbys.
  double standby_dormancy_factor(const StructuralAnalysis& structure, const ElementSet& cut) const {
    double factor = 1.0;
    for (const TopologyGroup& group : topology_.groups) {
      const double dormancy = group.spec.dormancy.value_or(1.0);
      if (dormancy == 1.0) continue;
      const auto in_cut = std::ranges::count_if(cut, [&](std::uint32_t e) {
        return std::ranges::find(group.members,
                                 ComponentOrGroupRef{false, structure.basic_events[e].component}) !=
               group.members.end();
      });
      for (auto remaining = static_cast<double>(in_cut); remaining > 1; --remaining) {
        factor *= (1.0 + (remaining - 1.0) * dormancy) / remaining;
      }
    }
    return factor;
  }

  const Topology& topology_;
  const System& system_;
  StartCondition start_;
  double runs_;
  double horizon_s_;
};

std::size_t count_fallible_components(const Topology& topology) {
  return static_cast<std::size_t>(std::ranges::count_if(
      topology.components, [](const TopologyComponent& c) { return !c.failure_modes().empty(); }));
}

/// Returns nullopt if the topology is too large, or if `service` is not a top-level service.
std::optional<StructuralAnalysis> analyse_small_cut_sets(const Topology& topology,
                                                         const CompiledService& service,
                                                         std::size_t fallible_component_count,
                                                         const std::atomic<bool>* interrupted) {
  const auto declared = std::ranges::find(topology.services, service.name, &TopologyService::name);
  if (fallible_component_count > kMaxFallibleComponents || service.parent_service_index ||
      declared == topology.services.end())
    return std::nullopt;
  StructuralAnalysisOptions options;
  options.max_cut_order = fallible_component_count > kMaxComponentsForTriples ? 2 : 3;
  options.max_cut_or_path_sets = kMaxSmallCutSets;
  options.compute_probabilities = false;
  options.interrupted = interrupted;
  return analyse_structure(topology, static_cast<std::size_t>(declared - topology.services.begin()),
                           options);
}

}  // namespace

double expected_failures(const Distribution& lifetime, double age_s, double cycle_s,
                         double horizon_s, StartCondition start) {
  const double long_run = horizon_s / cycle_s;
  if (start == StartCondition::equilibrium) return long_run;
  const double cv = lifetime.cv();
  const double survival = lifetime.survival(age_s + horizon_s) / lifetime.survival(age_s);
  const double cumulative_hazard = survival > 0 ? -std::log(survival) : long_run;
  return std::min(cumulative_hazard, long_run + std::max(0.0, 0.5 * (cv * cv - 1.0)));
}

std::vector<CutSet> small_cut_sets(const Topology& topology, const System& system,
                                   std::size_t service, std::size_t max_lowest_order,
                                   const std::atomic<bool>* interrupted) {
  const std::size_t fallible_count = count_fallible_components(topology);
  std::optional<StructuralAnalysis> structure =
      analyse_small_cut_sets(topology, system.services[service], fallible_count, interrupted);
  if (!structure) return {};
  // The system also has a service for each class of requests, so its indices differ.
  const auto declared = static_cast<std::size_t>(
      std::ranges::find(topology.services, system.services[service].name, &TopologyService::name) -
      topology.services.begin());
  // Rare-event sampling finds the thresholds of larger pools without listing their cut sets.
  const auto has_few_combinations = [&](std::size_t order) {
    double count = 1.0;
    for (std::size_t i = 0; i < order; ++i)
      count *= static_cast<double>(fallible_count - i) / static_cast<double>(i + 1);
    return count < 2e5;
  };
  while (structure->cut_sets.sets.empty() &&
         has_few_combinations(structure->cut_sets.max_size_fully_searched + 1) &&
         fallible_count <= kMaxComponentsForTriples && !structure->was_interrupted &&
         !structure->cut_sets.is_complete &&
         structure->cut_sets.max_size_fully_searched < std::min(fallible_count, max_lowest_order)) {
    structure = analyse_structure(topology, declared,
                                  {.max_cut_order = structure->cut_sets.max_size_fully_searched + 1,
                                   .max_cut_or_path_sets = kMaxSmallCutSets,
                                   .compute_probabilities = false,
                                   .interrupted = interrupted});
  }
  std::vector<CutSet> cuts;
  for (const ElementSet& elements : structure->cut_sets.sets) {
    std::set<std::uint32_t> cut;
    for (const std::uint32_t e : elements) {
      cut.insert(
          static_cast<std::uint32_t>(system.components[structure->basic_events[e].component].id));
    }
    if (cut.contains(static_cast<std::uint32_t>(kNone<ComponentId>))) continue;
    cuts.emplace_back(cut.begin(), cut.end());
  }
  return cuts;
}

void warn_of_undersampled_cut_sets(const Topology& topology, const System& system,
                                   const Campaign& campaign, const RunsSummary& summary,
                                   Estimates& estimates) {
  if (summary.runs == 0 || !topology.scripted_faults.empty()) return;
  const auto runs = static_cast<double>(summary.runs);
  const std::size_t fallible_component_count = count_fallible_components(topology);
  if (fallible_component_count > kMaxFallibleComponents) return;
  const CutSetDowntimePredictor predictor(topology, system, campaign, summary);
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& service = estimates.services[s];
    if (service.no_downtime_seen || service.rare_event_runs > 0 || service.are_all_causes_sampled ||
        !service.warnings.empty())
      continue;
    const std::optional<StructuralAnalysis> structure = analyse_small_cut_sets(
        topology, system.services[s], fallible_component_count, campaign.interrupted);
    if (!structure || structure->was_interrupted) continue;
    const ServiceSummary& observed = summary.service(s);
    CutSetDowntimePredictor::PredictedVsObservedDowntime gap =
        predictor.compare_with_runs(*structure, observed);
    service.are_all_causes_sampled = gap.is_downtime_explained;
    const double downtime_variance_s2 =
        sum_of_squared_deviations(observed.downtime_and_outage_sums, runs);
    if (!(gap.missing_variance_s2 > 0)) continue;
    // If most runs have no outage, the interval allows for one more and may be wide enough already.
    const Estimate& u = service.unavailability;
    const double upper_margin_s = (u.high - u.value) * summary.total_simulated_s;
    const double error_s = std::sqrt(downtime_variance_s2 + gap.missing_variance_s2);
    if (t_critical_value(campaign.confidence, runs) * error_s <
        kToleratedIntervalWidthRatio * upper_margin_s)
      continue;
    std::ranges::stable_sort(gap.rare_overlaps, [](const auto& a, const auto& b) {
      return a.downtime_variance_s2 > b.downtime_variance_s2;
    });
    for (std::size_t i = 0; i < std::min(gap.rare_overlaps.size(), kMaxCutSetWarnings); ++i) {
      const FailureOverlap& overlap = gap.rare_overlaps[i];
      if (overlap.downtime_variance_s2 < 0.1 * (downtime_variance_s2 + gap.missing_variance_s2))
        break;
      service.warnings.push_back(
          {overlap.causes, summary.total_simulated_s / overlap.expected_count,
           overlap.total_down_s / (overlap.total_down_s + observed.downtime_and_outage_sums.x)});
    }
  }
}

double runs_to_clear_warnings(const Topology& topology, const System& system,
                              const Campaign& campaign, const RunsSummary& summary) {
  Estimates estimates = estimate(system, campaign, summary, EstimateDetail::means);
  warn_of_undersampled_cut_sets(topology, system, campaign, summary, estimates);
  double runs = 0.0;
  for (const ServiceEstimates& s : estimates.services) {
    runs = std::max(runs, runs_to_clear_warnings(s, campaign.horizon_s));
  }
  return runs;
}

}  // namespace nines
