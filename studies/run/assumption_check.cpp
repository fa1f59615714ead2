#include "studies/run/assumption_check.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "engine/base/stable_sort.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/failed_requests.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kMinTypicalRuns = 16;
constexpr std::uint64_t kMaxTypicalRuns = 10'000;
/// An idealisation with a smaller share of the growth is not named, nor is an entry with a smaller
/// share of what the first entry of its idealisation hides.
constexpr double kMinShareOfGrowth = 0.1;

/// The same runs of a topology, as written and with typical values.
struct PairedEstimates {
  Estimates as_written;
  Estimates typical;
};

/// Attributes the growth of each cause to the assumptions that can explain it.
class GrowthAttribution {
 public:
  explicit GrowthAttribution(const std::vector<CheckedAssumption>& assumptions)
      : assumptions_(assumptions), outages_s_(assumptions.size()), losses_(assumptions.size()) {
    for (std::size_t a = 0; a < assumptions.size(); ++a) {
      if (!assumptions[a].has_typical_values()) continue;
      for (const std::string& name : assumptions[a].affected_names) by_name_.emplace(name, a);
    }
  }

  void add(const PairedEstimates& pair) {
    for (const auto& [estimates, sign] :
         {std::pair(&pair.typical, 1.0), {&pair.as_written, -1.0}}) {
      for (const ServiceEstimates& service : estimates->services) {
        if (!service.parent_service_index) add_causes(service, sign);
      }
      for (const GroupEstimates& group : estimates->groups) {
        if (!group.losses) continue;
        const LossEstimates& losses = *group.losses;
        const double events = losses.write_loss_events_per_year.value;
        credit(group.name, HiddenHarm::lost_writes,
               sign * (losses.has_write_rate ? losses.lost_writes_per_year.value : events),
               losses_);
      }
    }
  }

  std::vector<CheckedAssumption> ranked() const {
    std::vector<CheckedAssumption> all = assumptions_;
    mark_notable(outages_s_, &CheckedAssumption::hides_outages, all);
    mark_notable(losses_, &CheckedAssumption::hides_losses, all);
    std::vector<std::size_t> order(all.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    sort_stably(order, std::greater<>(), [&](std::size_t a) { return outages_s_[a]; });
    std::vector<CheckedAssumption> sorted;
    for (const std::size_t a : order) sorted.push_back(std::move(all[a]));
    return sorted;
  }

 private:
  static HiddenHarm harm_of(const Cause& cause) {
    if (cause.kind != Cause::Kind::phase) return HiddenHarm::failures;
    return cause.phase == DowntimePhase::failback         ? HiddenHarm::failback_time
           : cause.phase == DowntimePhase::start          ? HiddenHarm::start_time
           : cause.phase == DowntimePhase::newest_replica ? HiddenHarm::lost_writes
                                                          : HiddenHarm::failover_time;
  }

  void add_causes(const ServiceEstimates& service, double sign) {
    const double down_s = sign * service.downtime_per_year_s.value;
    for (const auto* sets :
         {&service.downtime_by_cut_set, &service.minor_shares.downtime_by_cut_set}) {
      for (const CauseShare& set : *sets) {
        for (const Cause& cause : set.causes) {
          const double seconds = set.share.value * down_s;
          if (!credit(cause.subject, harm_of(cause), seconds, outages_s_))
            credit(cause.subject, HiddenHarm::failed_requests, seconds, outages_s_);
        }
      }
    }
    // Of the requests that fail while the service is up, only the trigger is known.
    const double requests_s = sign * failed_request_time_per_year_s(service).value;
    const auto add_triggers = [&](const std::vector<CauseShare>& triggers, double total_s) {
      for (const CauseShare& trigger : triggers) {
        for (const HiddenHarm harm : {HiddenHarm::failed_requests, HiddenHarm::failures})
          credit(trigger.causes.front().subject, harm, trigger.share.value * total_s, outages_s_);
      }
    };
    if (!service.request_availability) return;
    add_triggers(service.failed_requests_by_cause, requests_s);
    add_triggers(service.minor_shares.failed_requests_by_cause, requests_s);
    add_triggers(service.downtime_by_cause, -down_s);
    add_triggers(service.minor_shares.downtime_by_cause, -down_s);
  }

  /// Returns false if no assumption about `name` hides `harm`.
  bool credit(const std::string& name, HiddenHarm harm, double amount,
              std::vector<double>& growth) const {
    bool is_credited = false;
    for (auto [it, end] = by_name_.equal_range(name); it != end; ++it) {
      if (assumptions_[it->second].idealisation->harm != harm) continue;
      growth[it->second] += amount;
      is_credited = true;
    }
    return is_credited;
  }

  /// If no cause explains any growth, every assumption that could be behind it is marked.
  void mark_notable(const std::vector<double>& growth, bool CheckedAssumption::*is_notable,
                    std::vector<CheckedAssumption>& all) const {
    struct Sum {
      double total = 0.0;
      double largest = 0.0;
    };
    std::map<const Idealisation*, Sum> sums;
    double total = 0.0;
    for (std::size_t a = 0; a < all.size(); ++a) {
      Sum& sum = sums[all[a].idealisation];
      sum = {sum.total + std::max(0.0, growth[a]), std::max(sum.largest, growth[a])};
      total += std::max(0.0, growth[a]);
    }
    for (std::size_t a = 0; a < all.size(); ++a) {
      const Sum& sum = sums[all[a].idealisation];
      const HiddenHarm harm = all[a].idealisation->harm;
      const bool could_explain = &growth == &losses_ || harm != HiddenHarm::lost_writes;
      all[a].*is_notable = total > 0 ? sum.total >= kMinShareOfGrowth * total &&
                                           growth[a] >= kMinShareOfGrowth * sum.largest
                                     : all[a].has_typical_values() && could_explain;
    }
  }

  const std::vector<CheckedAssumption>& assumptions_;
  std::multimap<std::string, std::size_t> by_name_;
  std::vector<double> outages_s_;  ///< by assumption, like `losses_`
  std::vector<double> losses_;
};

TypicalServiceFigures typical_figures(const Estimates& estimates, const PairedEstimates& pair,
                                      const std::string& service) {
  const auto figures_of = [&](const Estimates& all) {
    const ServiceEstimates& s = *std::ranges::find(all.services, service, &ServiceEstimates::name);
    const ServiceDataLoss loss = service_data_loss(all, s);
    return std::array{s.downtime_per_year_s.value, failed_request_time_per_year_s(s).value,
                      loss.lost_writes_per_year.value_or(Estimate{}).value,
                      loss.write_loss_events_per_year.value_or(Estimate{}).value};
  };
  const std::array own = figures_of(estimates);
  const std::array before = figures_of(pair.as_written);
  const std::array after = figures_of(pair.typical);
  const auto figure = [&](std::size_t i) {
    return TypicalFigure{own[i], std::max(0.0, own[i] + after[i] - before[i])};
  };
  return {service, figure(0), figure(1), figure(2), figure(3)};
}

/// Returns `objective`, moved by the difference between the paired runs; null if they lack it.
std::shared_ptr<const ObjectiveEstimate> typical_objective(ObjectiveEstimate objective,
                                                           const PairedEstimates& pair) {
  const auto find_in = [&](const Estimates& all) {
    const auto found = std::ranges::find_if(all.objectives, [&](const Objective& o) {
      return o.kind == objective.kind && o.subject == objective.subject;
    });
    return found == all.objectives.end() ? nullptr : &*found;
  };
  const ObjectiveEstimate* const before = find_in(pair.as_written);
  const ObjectiveEstimate* const after = find_in(pair.typical);
  if (before == nullptr || after == nullptr) return nullptr;
  const auto moved = [](const Estimate& own, const Estimate& from, const Estimate& to) {
    return map_increasing(own, [&](double x) { return std::max(0.0, x + to.value - from.value); });
  };
  objective.met_probability_with_requests =
      moved(objective.effective_met_probability(), before->effective_met_probability(),
            after->effective_met_probability());
  objective.met_probability =
      moved(objective.met_probability, before->met_probability, after->met_probability);
  if (objective.error_budget && before->error_budget && after->error_budget) {
    Estimate& used = objective.error_budget->share_used;
    const bool was_within_budget = used.value <= 1.0;
    used = moved(used, before->error_budget->share_used, after->error_budget->share_used);
    if (was_within_budget && used.value > 1.0) {
      objective.is_met_on_average = false;
      objective.failed_requests_exceed_error_budget = after->failed_requests_exceed_error_budget;
    }
  }
  return std::make_shared<const ObjectiveEstimate>(std::move(objective));
}

/// Returns nullopt if no run finished.
std::optional<PairedEstimates> simulate_pair(const System& system, const System& typical,
                                             Campaign& campaign) {
  const RunsSummary after = run_campaign(typical, campaign).summary;
  if (after.runs == 0) return std::nullopt;
  campaign.runs = after.runs;
  campaign.time_limit_s.reset();
  const RunsSummary before = run_campaign(system, campaign).summary;
  if (before.runs != after.runs) return std::nullopt;
  return PairedEstimates{estimate(system, campaign, before, EstimateDetail::with_causes),
                         estimate(typical, campaign, after, EstimateDetail::with_causes)};
}

}  // namespace

void check_assumptions(const Topology& topology, const System& system, const Campaign& campaign,
                       std::uint64_t plain_runs, Estimates& estimates) {
  const std::vector<Assumption> assumptions = find_assumptions(topology);
  AssumptionEffects& effects = estimates.assumption_effects.emplace();
  for (const Assumption& assumption : assumptions) effects.assumptions.push_back({assumption});
  Campaign paired = campaign;
  paired.sampling = Sampling::fixed_run_count;
  // The pair should take no longer than the few runs of a large model did.
  const std::uint64_t affordable_runs =
      campaign.sampling == Sampling::as_needed ? (plain_runs + 1) / 2 : plain_runs;
  paired.runs =
      std::clamp(plain_runs / 4, std::min(affordable_runs, kMinTypicalRuns), kMaxTypicalRuns);
  paired.precision.reset();
  paired.measure_options.record_each_run = false;
  std::optional<PairedEstimates> pair;
  if (plain_runs > 0 && any_has_typical_values(assumptions)) {
    const Topology typical = with_typical_values(topology, assumptions);
    pair = simulate_pair(system, *compile(typical, campaign.distribution_form), paired);
  }
  if (pair) {
    effects.runs = paired.runs;
    for (const TopologyService& service : topology.services) {
      effects.services.push_back(typical_figures(estimates, *pair, service.name));
      effects.services.back().requests_per_s =
          service.spec.reads_per_s() + service.spec.writes_per_s();
    }
    GrowthAttribution attribution(effects.assumptions);
    attribution.add(*pair);
    effects.assumptions = attribution.ranked();
  }
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (pair) objective.with_typical_values = typical_objective(objective, *pair);
    objective.has_unsimulated_violations =
        objective.effective_met_probability().value >= 1.0 &&
        std::ranges::any_of(assumptions,
                            [&](const Assumption& a) { return hides_violations_of(a, objective); });
  }
}

}  // namespace nines
