// Decides how much to simulate the designs of a comparison, and judges regressions.
#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/run/assumption_check.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/lifetime_runs.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/run/variant_runner.hpp"

namespace nines {
namespace {

// A check looks at its intervals repeatedly, so it stops only if they would decide even when this
// much wider. For ten looks at 95 %, that is Pocock's boundary (Biometrika 64, 1977).
constexpr double kRepeatedLookWidening = 1.3;
// An import's failure rates are guesses, so seconds a year tell nothing about the real system.
constexpr double kNegligibleDowntimeOfImport_s = 60.0;

/// Also allows for the part of the sampling error that comes from the incidents with restores: all
/// of it, if they are most of the figure.
void allow_for_restores(const IncidentChanges::Restores& restores, const ServiceEstimates& service,
                        DesignDifference& d) {
  const auto error_of = [&](double share) {
    return share > 0 ? std::min(1.0, 2.0 * share) * (d.difference.high - d.difference.value) : 0.0;
  };
  if (d.measure == ComparedMeasure::lost_writes_per_year)
    d.of_new_restores = std::max(d.of_new_restores, error_of(restores.lost_writes_share));
  if (d.service != service.name || restores.downtime_share == 0) return;
  const double added = restores.added_downtime_per_year_s / kYear_s;
  if (d.measure == ComparedMeasure::unavailability)
    d.of_new_restores = added + error_of(restores.downtime_share);
  if (d.measure == ComparedMeasure::failed_requests_per_year) {
    const double failed = failed_request_share(service)->value;
    d.of_new_restores = added * d.alternative.value / failed +
                        error_of(restores.downtime_share * service.unavailability.value / failed);
  }
}

class ComparisonSchedule {
 public:
  ComparisonSchedule(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                     const std::function<void(double share)>& progress,
                     std::uint32_t runs_per_replication)
      : inputs_(designs),
        runner_(campaign, {.runs_per_replication = runs_per_replication, .progress = progress}) {
    for (const DesignToCompare& design : designs) ids_.push_back(runner_.add(design));
    const auto has_incidents_to_compare = [&](const DesignToCompare& design) {
      return wants_event_trials(design.with_own_objectives(campaign)) ||
             std::ranges::any_of(design.system->groups, may_destroy_data);
    };
    tries_events_ =
        designs.front().needs_incidents ||
        (campaign.checks_assumptions && std::ranges::any_of(designs, has_incidents_to_compare));
  }

  Comparison run(std::uint64_t runs, std::optional<double> margin) {
    runner_.extend_plain_runs(ids_, (runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock);
    if (!margin || !are_all_differences_negligible()) runner_.extend_rare_event_sampling(ids_);
    if (tries_events_) runner_.add_event_trials(ids_);
    update_estimates();
    while (margin && needs_more_runs(*margin) && double_cheaper_sampler()) update_estimates();
    use_same_rate_basis(designs_);
    return {std::move(designs_)};
  }

 private:
  void update_estimates() {
    designs_.clear();
    for (const VariantRunner::Id i : ids_) {
      designs_.push_back({inputs_[i].name, runner_.outcome(i), runner_.assessment(i), {}});
      if (i == 0) continue;
      designs_[i].differences = runner_.differences(0, i);
      add_incident_changes(i);
      if (inputs_[0].is_imported && inputs_[i].is_imported) adapt_differences_of_imports(i);
    }
  }

  void add_incident_changes(std::size_t i) {
    ComparedDesign& design = designs_[i];
    design.incident_changes = compare_incidents(*inputs_[0].system, designs_[0].estimates,
                                                *inputs_[i].system, design.estimates);
    for (const IncidentChanges& changes : design.incident_changes) {
      const auto& service =
          *std::ranges::find(design.estimates.services, changes.service, &ServiceEstimates::name);
      for (DesignDifference& d : design.differences)
        allow_for_restores(changes.restores, service, d);
    }
  }

  void adapt_differences_of_imports(std::size_t i) {
    ComparedDesign& design = designs_[i];
    // An import follows writes only where they can be lost, so one side may lack the measure. The
    // findings about data judge that case.
    const auto before = total_lost_writes(designs_[0].estimates);
    const auto after = total_lost_writes(design.estimates);
    if (before.has_value() != after.has_value()) {
      const Estimate a = before.value_or(Estimate{0.0, 0.0, 0.0});
      const Estimate b = after.value_or(Estimate{0.0, 0.0, 0.0});
      design.differences.push_back({ComparedMeasure::lost_writes_per_year,
                                    "",
                                    a,
                                    b,
                                    {b.value - a.value, b.low - a.high, b.high - a.low},
                                    {},
                                    false,
                                    kNever});
    }
    if (inputs_[0].topology->objectives.any_set() || inputs_[i].topology->objectives.any_set())
      return;
    for (DesignDifference& d : design.differences) {
      if (d.measure == ComparedMeasure::unavailability) {
        d.negligible_growth = kNegligibleDowntimeOfImport_s / kYear_s;
      } else if (d.measure == ComparedMeasure::failed_requests_per_year &&
                 d.alternative.value > 0) {
        const auto& service =
            *std::ranges::find(design.estimates.services, d.service, &ServiceEstimates::name);
        d.negligible_growth = kNegligibleDowntimeOfImport_s * d.alternative.value /
                              failed_request_time_per_year_s(service).value;
      }
    }
  }

  /// Rare-event sampling would then only measure how far below a minute a year they are.
  bool are_all_differences_negligible() {
    if (!std::ranges::all_of(inputs_, &DesignToCompare::is_imported)) return false;
    update_estimates();
    return std::ranges::all_of(designs_, [](const ComparedDesign& design) {
      return std::ranges::all_of(design.differences, [](const DesignDifference& d) {
        const bool is_checked =
            d.measure != ComparedMeasure::outages_per_year && d.is_of_whole_service();
        return !is_checked || kRepeatedLookWidening * d.difference.high < d.negligible_growth;
      });
    });
  }

  /// One regression decides the check, whatever the other measures do.
  bool needs_more_runs(double margin) const {
    bool is_undecided = false;
    for (std::size_t i = 0; i < designs_.size(); ++i) {
      if (designs_[i].outcome.stop_reason != StopReason::run_limit) return false;
      for (DesignDifference d : designs_[i].differences) {
        if (contains(inputs_[i].accepted_findings, regression_name(d))) continue;
        // The allowance for restores shrinks with the interval, so more runs would not clear it.
        if (d.of_new_restores > 0 &&
            judge_regression(d, margin) == RegressionVerdict::within_margin)
          continue;
        const double value = d.difference.value;
        d.difference = map_increasing(
            d.difference, [&](double x) { return value + kRepeatedLookWidening * (x - value); });
        const RegressionVerdict verdict = judge_regression(d, margin);
        if (verdict == RegressionVerdict::worse) return false;
        is_undecided |= verdict == RegressionVerdict::undecided;
      }
    }
    return is_undecided;
  }

  /// Doubles the plain runs or the branches, whichever have had less CPU time. Returns false if
  /// that would exceed the budget.
  bool double_cheaper_sampler() {
    double plain_s = 0.0;
    double rare_s = 0.0;
    for (std::size_t i = 0; i < designs_.size(); ++i) {
      const CampaignOutcome& outcome = designs_[i].outcome;
      plain_s += estimated_cpu_s(*inputs_[i].system, outcome.summary);
      rare_s += rare_event_cpu_s(outcome);
    }
    const bool doubles_plain_runs = rare_s == 0 || plain_s <= rare_s;
    if (plain_s + rare_s + (doubles_plain_runs ? plain_s : rare_s) > kRegressionCheckCpuBudget_s)
      return false;
    if (doubles_plain_runs) {
      runner_.extend_plain_runs(ids_, 2 * runner_.outcome(0).summary.runs);
    } else {
      runner_.extend_rare_event_sampling(ids_);
    }
    return true;
  }

  const std::vector<DesignToCompare>& inputs_;
  VariantRunner runner_;
  std::vector<VariantRunner::Id> ids_;
  std::vector<ComparedDesign> designs_;
  bool tries_events_ = false;
};

}  // namespace

RegressionVerdict judge_regression(const DesignDifference& d, double margin) {
  const bool is_checked = d.measure != ComparedMeasure::cost_per_year &&
                          d.measure != ComparedMeasure::outages_per_year && d.is_of_whole_service();
  // Equal values mean that the change did not affect the measure in any run or branch.
  if (!is_checked || d.alternative.value == d.baseline.value)
    return RegressionVerdict::within_margin;
  const double allowed =
      std::max(margin * d.baseline.value, d.negligible_growth) + d.of_new_restores;
  if (d.difference.low > allowed) return RegressionVerdict::worse;
  return d.difference.high <= allowed ? RegressionVerdict::within_margin
                                      : RegressionVerdict::undecided;
}

std::string regression_name(const DesignDifference& d) {
  return d.measure == ComparedMeasure::lost_writes_per_year ? "lost-writes"
                                                            : "downtime:" + d.service;
}

bool is_worse_with_typical_values(const ComparedDesign& baseline, const ComparedDesign& design,
                                  const DesignDifference& d, double margin) {
  // Returns the growth in the unit of `d`.
  const auto growth_in = [&](const ComparedDesign& compared) {
    const std::vector<TypicalServiceFigures>& all = compared.estimates.assumption_effects.services;
    const auto s = std::ranges::find(all, d.service, &TypicalServiceFigures::service);
    if (s == all.end()) return 0.0;
    if (d.measure == ComparedMeasure::unavailability) return s->downtime_s.growth() / kYear_s;
    if (d.measure == ComparedMeasure::lost_writes_per_year) return s->lost_writes.growth();
    if (d.measure != ComparedMeasure::failed_requests_per_year) return 0.0;
    return s->failed_request_time_s.growth() * s->requests_per_s;
  };
  // Equal assumptions have nearly equal effects, which the few paired runs cannot tell apart.
  constexpr double kNoise = 1.1;
  const double baseline_growth = std::max(0.0, growth_in(baseline));
  const double excess = growth_in(design) - kNoise * baseline_growth;
  return excess > 0 &&
         d.difference.value - d.of_new_restores + excess >
             std::max(margin * (d.baseline.value + baseline_growth), d.negligible_growth);
}

std::uint32_t fit_comparison_to_cpu_budget(const std::vector<DesignToCompare>& designs,
                                           double budget_s, Campaign& campaign) {
  Campaign pilot = campaign;
  pilot.runs = 1;
  pilot.sampling = Sampling::fixed_run_count;
  double cpu_per_run_s = 0.0;
  for (const DesignToCompare& design : designs)
    cpu_per_run_s += estimated_cpu_s(*design.system, run_campaign(*design.system, pilot).summary);
  if (cpu_per_run_s * static_cast<double>(campaign.runs) <= budget_s) return kRunsPerBlock;
  const auto blocks = static_cast<std::uint64_t>(budget_s / cpu_per_run_s) / kRunsPerBlock;
  campaign.runs = std::max<std::uint64_t>(1, blocks) * kRunsPerBlock;
  // Leave room for replications in which the designs do not differ.
  std::uint32_t runs_per_replication = kRunsPerBlock;
  while (campaign.runs / runs_per_replication < 2 * kMinBlocksForPairedInterval)
    runs_per_replication /= 2;
  if (runs_per_replication < kRunsPerBlock) campaign.sampling = Sampling::fixed_run_count;
  return runs_per_replication;
}

Comparison compare_designs(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                           const std::function<void(double share)>& progress,
                           std::uint32_t runs_per_replication, std::optional<double> margin) {
  CHECK(!campaign.precision, "designs that are compared have equally many runs");
  CHECK(runs_per_replication == kRunsPerBlock || !samples_rare_events(campaign.sampling),
        "rare-event sampling is paired with whole blocks");
  Comparison comparison = ComparisonSchedule(designs, campaign, progress, runs_per_replication)
                              .run(campaign.runs, margin);
  for (std::size_t d = 0; d < designs.size(); ++d)
    add_lifetime_runs(*designs[d].system, campaign, comparison.designs[d].estimates);
  for (std::size_t d = 0; campaign.checks_assumptions && d < designs.size(); ++d) {
    ComparedDesign& compared = comparison.designs[d];
    if (designs[d].topology == nullptr) continue;
    check_assumptions(*designs[d].topology, designs[d].with_own_objectives(campaign),
                      compared.outcome.summary.runs, compared.estimates);
  }
  return comparison;
}

}  // namespace nines
