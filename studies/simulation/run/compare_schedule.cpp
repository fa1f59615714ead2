// Decides how much to simulate the designs of a comparison, and judges regressions.
#include <algorithm>
#include <deque>

#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/run/assumption_check.hpp"
#include "studies/simulation/run/compare.hpp"
#include "studies/simulation/run/lifetime_runs.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/run/stopping.hpp"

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

CompiledDesign compile_compared_design(const DesignToCompare& design, Campaign campaign) {
  if (design.judges_own_objectives) {
    Objectives& objectives = campaign.measure_options.objectives = design.topology->objectives;
    // A run that is shorter than a window of the SLO cannot judge it.
    if (objectives.window_s > campaign.horizon_s) objectives = {};
  }
  if (campaign.effort == Effort::fixed_runs)
    campaign.runs = (campaign.runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
  CompiledDesign compiled = compile_design(*design.system, design.topology, campaign);
  compiled.layout.planned_runs =
      std::max<std::uint64_t>(compiled.layout.planned_runs, kRunsPerBlock);
  return compiled;
}

class ComparisonSchedule {
 public:
  ComparisonSchedule(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                     const std::function<void(double share)>& progress)
      : inputs_(designs), campaign_(campaign), progress_(progress) {
    std::vector<CompiledDesign> compiled;
    std::uint32_t runs_per_block = kRunsPerBlock;
    bool has_few_runs = false;
    for (const DesignToCompare& design : designs) {
      const CompiledDesign& added =
          compiled.emplace_back(compile_compared_design(design, campaign));
      runs_per_block = std::min(runs_per_block, added.layout.runs_per_block);
      // Leave room for replications in which the designs do not differ.
      has_few_runs |=
          2 * kMinBlocksForPairedInterval * kRunsPerBlock * added.cpu_per_run_s > kStageCpuBudget_s;
    }
    for (CompiledDesign& design : compiled) {
      if (has_few_runs) design.layout.runs_per_block = runs_per_block;
      all_.push_back(&drivers_.emplace_back(std::make_shared<CompiledDesign>(design),
                                            has_few_runs ? DesignDriver::Replication::of_block
                                                         : DesignDriver::Replication::of_64_runs));
    }
  }

  Comparison run(std::optional<double> margin) {
    for (DesignDriver& driver : drivers_) simulate_earlier_stages(driver, driver.design().campaign);
    if (!margin || !are_all_differences_negligible()) {
      for (DesignDriver& driver : drivers_) driver.follow_stopping_rules();
    }
    if (campaign_.checks_assumptions) request_caveats();
    simulate();
    while (margin && needs_more_runs(*margin) && double_cheaper_sampler()) simulate();
    for (DesignDriver& driver : drivers_) driver.request_rare_cause_check();
    if (std::ranges::any_of(drivers_, &DesignDriver::has_pending_blocks)) simulate();
    use_same_rate_basis(designs_);
    for (std::size_t i = 0; i < designs_.size() && !is_stopped_; ++i) {
      add_lifetime_runs(*inputs_[i].system, campaign_, designs_[i].estimates);
      name_assumptions_that_matter(drivers_[i], workers_of(campaign_), designs_[i].estimates);
    }
    return {std::move(designs_)};
  }

 private:
  /// Tables of incidents are compared, so all designs get one if any does.
  void request_caveats() {
    const bool has_incidents = std::ranges::any_of(drivers_, [](const DesignDriver& driver) {
      return wants_event_trials(driver.design().campaign) ||
             std::ranges::any_of(driver.design().system->groups, may_destroy_data);
    });
    for (DesignDriver& driver : drivers_) {
      driver.request_caveats();
      if (has_incidents) driver.request_event_trials();
    }
  }

  void report_progress() const {
    double share = 0.0;
    for (const DesignDriver& driver : drivers_) {
      const auto planned = static_cast<double>(
          std::min<std::uint64_t>(driver.design().layout.planned_runs,
                                  campaign_.precision ? kMaxInitialPlainRuns : kMaxRuns));
      share += std::min(1.0, static_cast<double>(driver.summary().runs) / planned);
    }
    if (progress_) progress_(share / static_cast<double>(drivers_.size()));
  }

  /// Simulates what the drivers ask for, and updates the estimates.
  void simulate() {
    is_stopped_ = !run_drivers(all_, workers_of(campaign_), [&] { report_progress(); });
    designs_.clear();
    for (std::size_t i = 0; i < drivers_.size(); ++i)
      designs_.push_back({inputs_[i].name, drivers_[i].outcome(), drivers_[i].assessment(), {}});
    if (!std::ranges::all_of(drivers_, &DesignDriver::has_figures)) return;
    const auto view_of = [&](std::size_t i) {
      return DesignResultView{*inputs_[i].system, designs_[i].estimates, drivers_[i].block_means(),
                              inputs_[i].is_imported};
    };
    for (std::size_t i = 1; i < drivers_.size(); ++i) {
      designs_[i].differences =
          compute_measure_differences(view_of(0), view_of(i), campaign_.confidence);
      for (std::size_t earlier = 1; earlier < i; ++earlier) {
        designs_[i].differences_from_earlier[designs_[earlier].name] =
            compute_measure_differences(view_of(earlier), view_of(i), campaign_.confidence);
      }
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
    if (!std::ranges::all_of(inputs_, &DesignToCompare::is_imported) ||
        campaign_.effort != Effort::standard)
      return false;
    for (DesignDriver& driver : drivers_) {
      const double affordable_runs = kStageCpuBudget_s / driver.design().cpu_per_run_s;
      driver.allow_for_rare_causes();
      driver.request_plain_runs(
          affordable_runs >= static_cast<double>(campaign_.runs)
              ? campaign_.runs
              : kRunsPerBlock * (1 + static_cast<std::uint64_t>(affordable_runs) / kRunsPerBlock));
    }
    simulate();
    return !is_stopped_ && std::ranges::all_of(designs_, [](const ComparedDesign& design) {
      return std::ranges::all_of(design.differences, [](const DesignDifference& d) {
        const bool is_checked =
            d.measure != ComparedMeasure::outages_per_year && d.is_of_whole_service();
        return !is_checked || kRepeatedLookWidening * d.difference.high < d.negligible_growth;
      });
    });
  }

  /// One regression decides the check, whatever the other measures do.
  bool needs_more_runs(double margin) const {
    if (is_stopped_) return false;
    bool is_undecided = false;
    for (std::size_t i = 0; i < designs_.size(); ++i) {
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
    if (plain_s + rare_s + (doubles_plain_runs ? plain_s : rare_s) > kCommandCpuBudget_s)
      return false;
    // Runs are paired, so the design with the fewest decides how many there are to be.
    std::uint64_t runs = kMaxRuns;
    for (const DesignDriver& driver : drivers_) runs = std::min(runs, driver.summary().runs);
    for (DesignDriver& driver : drivers_) {
      if (doubles_plain_runs) {
        driver.request_plain_runs(2 * kRunsPerBlock * ((runs + kRunsPerBlock - 1) / kRunsPerBlock));
      } else {
        driver.request_rare_event_blocks(2 * driver.outcome().rare_event_blocks);
      }
    }
    return std::ranges::any_of(drivers_, &DesignDriver::has_pending_blocks);
  }

  const std::vector<DesignToCompare>& inputs_;
  const Campaign& campaign_;
  const std::function<void(double share)>& progress_;
  std::deque<DesignDriver> drivers_;
  std::vector<DesignDriver*> all_;
  std::vector<ComparedDesign> designs_;
  bool is_stopped_ = false;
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

Comparison compare_results(const SimulatedVersion& baseline, const SimulatedVersion& alternative) {
  const CampaignResult& a = baseline.result;
  const CampaignResult& b = alternative.result;
  Comparison comparison{
      {{baseline.name, a.outcome, a.estimates, {}},
       {alternative.name, b.outcome, b.estimates,
        compute_measure_differences({baseline.system, a.estimates, a.block_means},
                                    {alternative.system, b.estimates, b.block_means},
                                    a.campaign.confidence),
        compare_incidents(baseline.system, a.estimates, alternative.system, b.estimates)}}};
  use_same_rate_basis(comparison.designs);
  return comparison;
}

Comparison compare_designs(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                           const std::function<void(double share)>& progress,
                           std::optional<double> margin) {
  return ComparisonSchedule(designs, campaign, progress).run(margin);
}

}  // namespace nines
