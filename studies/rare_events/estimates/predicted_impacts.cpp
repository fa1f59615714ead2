#include "studies/rare_events/estimates/predicted_impacts.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string_view>

#include "engine/base/stable_sort.hpp"
#include "studies/rare_events/sources.hpp"

namespace nines {
namespace {

/// A trial uses mean times and ends before the repair, so sizes are doubled.
constexpr double kPredictionSafetyFactor = 2.0;
constexpr std::size_t kMaxPredictedCutOrder = 4;
constexpr std::size_t kMinComponentsOfLargeModel = 50;
constexpr double kMinFailuresAndRepairsOfLargeRun = 2'000.0;

bool is_predictable(const RareEventSource& source, const RareEventSourceList& sources) {
  switch (source.kind) {
    case RareEventSource::Kind::arrival:
      return sources.is_failure_mode(source.event);
    case RareEventSource::Kind::pre_disruption_failure:
      return true;
    case RareEventSource::Kind::long_tail:
      return !source.is_heavy_tailed || source.event != kNone<EventSourceId>;
    default:
      return false;
  }
}

class ImpactPredictor {
 public:
  ImpactPredictor(const System& system, const Campaign& campaign)
      : system_(system), campaign_(campaign), sources_(system) {
    for (const RareEventSource& source : sources_.all()) {
      if (source.kind == RareEventSource::Kind::arrival) {
        arrivals_by_mode_name_[system.model->failure_modes[index(source.event)].name] = &source;
      } else if (source.kind == RareEventSource::Kind::pre_disruption_failure) {
        maintenance_share_ += source.rate_per_s * source.impact_duration_s;
      }
    }
  }

  void add_single_failure(const SingleFailureImpact& trial, PredictedImpacts& impacts) const {
    const auto found = arrivals_by_mode_name_.find(trial.mode_name);
    if (found == arrivals_by_mode_name_.end()) return;
    const RareEventSource& arrival = *found->second;
    impacts.longest_recovery_s = std::max(impacts.longest_recovery_s, trial.recovery_s);
    const double events = arrivals_per_run(*system_.model, arrival, campaign_);
    const double repair_s = std::min(arrival.impact_duration_s, campaign_.horizon_s);
    const auto add = [&](double transient_s, double lasting_share, std::vector<ImpactClass>& list) {
      const double size_s = kPredictionSafetyFactor * (transient_s + lasting_share * repair_s);
      if (size_s > 0) list.push_back({events, size_s});
      // One unsampled long repair can dominate the mean, so count this whole impact as unseen.
      if (lasting_share > 0 && has_heavy_tailed_repair(arrival)) {
        list.push_back(
            {events * repair_s / campaign_.horizon_s, lasting_share * campaign_.horizon_s});
      }
    };
    add(trial.downtime_s, trial.stays_down ? 1.0 : 0.0, impacts.downtime);
    add(trial.failed_request_s, trial.lasting_failed_share, impacts.failed_requests);
  }

  /// Any one element of the cut set may also be in maintenance instead of having failed.
  void add_cut_set(const StructuralAnalysis& structure, const ElementSet& cut,
                   PredictedImpacts& impacts) const {
    double all_failed = 1.0;
    double one_in_maintenance = 0.0;
    double ends_per_s = 0.0;
    for (const std::uint32_t e : cut) {
      const BasicEvent& element = structure.basic_events[e];
      one_in_maintenance =
          one_in_maintenance * element.down_probability + all_failed * maintenance_share_;
      all_failed *= element.down_probability;
      ends_per_s += 1.0 / longest_repair_s(element.component);
    }
    const double size_s = std::min(1.0 / ends_per_s, campaign_.horizon_s);
    const ImpactClass overlap{(all_failed + one_in_maintenance) * campaign_.horizon_s / size_s,
                              kPredictionSafetyFactor * size_s};
    if (!(overlap.events_per_run > 0)) return;
    impacts.downtime.push_back(overlap);
    impacts.failed_requests.push_back(overlap);
  }

 private:
  bool has_heavy_tailed_repair(const RareEventSource& arrival) const {
    const std::uint32_t tail =
        sources_.long_tail_source(system_.model->failure_modes[index(arrival.event)].repair_time);
    return tail != kNoSource && sources_[tail].is_heavy_tailed;
  }
  double longest_repair_s(std::size_t component) const {
    double longest_s = 1.0;
    for (const CompiledFailureMode& mode : system_.components[component].failure_modes)
      longest_s = std::max(longest_s, mean_repair_and_restart_s(*system_.model, mode.id));
    return longest_s;
  }

  const System& system_;
  const Campaign& campaign_;
  RareEventSourceList sources_;
  std::map<std::string_view, const RareEventSource*> arrivals_by_mode_name_;
  double maintenance_share_ = 0.0;  ///< of the time, for one component at most
};

}  // namespace

bool can_predict_impacts(const Topology& topology, const System& system, const Campaign& campaign) {
  const auto has_other_causes = [](const TopologyComponent& component) {
    return component.spec->capacity_per_s ||
           std::ranges::any_of(component.failure_modes(), [](const FailureSpec& mode) {
             return mode.strike || mode.destroys_data.is(true);
           });
  };
  const auto waits_for_repair = [](const FailureMode& mode) {
    return mode.repair_start != RepairStart::immediate;
  };
  const auto loses_writes = [](const CompiledGroup& group) {
    return group.replication_measures || group.queue_measures;
  };
  const double failures_and_repairs = system.model->expected_events_per_s() * campaign.horizon_s;
  if (system.components.size() < kMinComponentsOfLargeModel ||
      failures_and_repairs < kMinFailuresAndRepairsOfLargeRun || campaign.steady_state ||
      system.has_scripted_faults_growth_or_one_offs || topology.has_links() ||
      system.services.size() != topology.services.size() ||
      std::ranges::any_of(topology.components, has_other_causes) ||
      std::ranges::any_of(system.model->failure_modes, waits_for_repair) ||
      std::ranges::any_of(system.groups, loses_writes))
    return false;
  const RareEventSourceList sources(system);
  return std::ranges::all_of(sources.all(), [&](const RareEventSource& source) {
    return is_predictable(source, sources);
  });
}

std::vector<PredictedImpacts> predict_impacts(
    const Topology& topology, const System& system, const Campaign& campaign,
    const std::vector<SingleFailureEffects>& single_failures) {
  const ImpactPredictor predictor(system, campaign);
  std::vector<PredictedImpacts> all(topology.services.size());
  for (std::size_t s = 0; s < all.size(); ++s) {
    const StructuralAnalysis structure = analyse_structure(topology, s,
                                                           {.max_cut_order = kMaxPredictedCutOrder,
                                                            .compute_probabilities = false,
                                                            .interrupted = campaign.interrupted});
    if (structure.was_interrupted || structure.cut_sets.is_truncated ||
        !structure.outage_causes_outside_analysis.empty())
      return {};
    for (const SingleFailureImpact& trial : single_failures[s].impacts)
      predictor.add_single_failure(trial, all[s]);
    for (const ElementSet& cut : structure.cut_sets.sets) {
      if (cut.size() > 1) predictor.add_cut_set(structure, cut, all[s]);
    }
    sort_stably(all[s].downtime, std::greater<>(), &ImpactClass::size);
    sort_stably(all[s].failed_requests, std::greater<>(), &ImpactClass::size);
  }
  return all;
}

}  // namespace nines
