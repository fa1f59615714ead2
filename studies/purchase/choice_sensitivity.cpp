// Sensitivity analysis of a plan's choice: repeats the plan with one input perturbed at a time.
#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/purchase/accounts.hpp"
#include "studies/purchase/assumptions.hpp"
#include "studies/study/runner.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

constexpr double kTotalTrialEffort_s = 90.0;  // no further input is tested after this much effort
constexpr double kEffortPerTrial_s = 5.0;     // approximate limit for one undecided design

/// Rounds the leading number of `text`: "1.0101010101 %" becomes "1.01 %".
std::string round_to_four_digits(const std::string& text) {
  const std::size_t number_length = number_prefix_length(text);
  const double value = parse_number(text.substr(0, number_length)).value.value_or(0.0);
  return value > 0 && value < 1e4 ? fmt::format("{:.4g}{}", value, text.substr(number_length))
                                  : text;
}

class SensitivityTester {
 public:
  SensitivityTester(const PurchaseAnalysis& purchase, std::size_t best, LoadedStudy loaded,
                    const PurchaseOptions& options)
      : purchase_(purchase), best_design_(best), loaded_(std::move(loaded)), options_(options) {}

  bool can_continue() const { return !interrupt_flag() && effort_spent_s_ < kTotalTrialEffort_s; }

  /// Runs the trials of one input. `topology` is that of a design which has the input.
  void test_assumption(InputAssumption& assumption, const Topology& topology) {
    const auto changes_choice = [&](double multiplier) {
      std::optional<SensitivityTrial> trial =
          run_trial({design_independent_path(assumption.input.path), multiplier});
      if (!trial) return false;
      trial->value_text =
          round_to_four_digits(perturbed_input_text(topology, assumption.input, multiplier));
      assumption.trials.push_back(*trial);
      return trial->chosen != purchase_.chosen;
    };
    if (assumption.kind != InputAssumption::Kind::load || assumption.has_range) {
      changes_choice(0.5);
      changes_choice(2.0);
    } else {
      changes_choice(0.8);
      // If 25 % more load changes the choice, look for the smallest increase that does.
      static_cast<void>(changes_choice(1.25) &&
                        (changes_choice(1.05) || changes_choice(1.1) || changes_choice(1.2)));
    }
    std::ranges::sort(assumption.trials, {}, &SensitivityTrial::multiplier);
    assumption.is_tested = !interrupt_flag() && !assumption.trials.empty();
  }

 private:
  const std::atomic<bool>& interrupt_flag() const {
    return options_.interrupted != nullptr ? *options_.interrupted : never_interrupted_;
  }

  /// Repeats the plan with `perturbation`. Returns nullopt if interrupted or the value is invalid.
  std::optional<SensitivityTrial> run_trial(const InputPerturbation& perturbation) {
    if (interrupt_flag() || !loaded_.study || !loaded_.base) return std::nullopt;
    loaded_.study->perturbation = perturbation;
    const LoadResult best = load_design_topology(*loaded_.study, *loaded_.base, best_design_);
    if (!best.topology && !best.is_never_available) return std::nullopt;
    SensitivityTrial trial{perturbation.multiplier, {}, std::nullopt, true};
    DesignCache designs(loaded_);
    std::optional<PlanScheduler> scheduler;
    try {
      scheduler.emplace(designs, nullptr);
    } catch (const std::invalid_argument&) {
      return trial;  // no design is valid
    }
    if (!run_on_threads(*scheduler, designs, options_.threads, interrupt_flag()))
      return std::nullopt;
    const PlanResult result = scheduler->result();
    effort_spent_s_ += result.effort_s;
    trial.chosen = result.chosen;
    trial.is_conclusive = result.is_conclusive;
    if (const DesignAssessment& assessment = result.designs[best_design_]; assessment.runs > 0) {
      trial.downtime_per_year_s =
          reported_service(purchase_, assessment.estimates).downtime_per_year_s;
    }
    return trial;
  }

  const PurchaseAnalysis& purchase_;
  std::size_t best_design_;
  LoadedStudy loaded_;
  const PurchaseOptions& options_;
  std::atomic<bool> never_interrupted_ = false;
  double effort_spent_s_ = 0.0;
};

/// Returns the run limit of a trial. Near a tipping point, a plan uses all the runs it is allowed.
std::uint64_t max_runs_per_trial(const PurchaseAnalysis& purchase) {
  const auto plan_runs = static_cast<double>(purchase.plan_runs);
  const double affordable_runs =
      kEffortPerTrial_s * plan_runs / std::max(1e-6, purchase.plan_effort_s);
  return std::min(purchase.plan_settings.max_runs,
                  static_cast<std::uint64_t>(std::max({1280.0, plan_runs, affordable_runs})));
}

}  // namespace

void test_sensitivity(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                      const PurchaseOptions& options) {
  if (!purchase.best_design || !loaded.study || !loaded.base) return;
  const std::size_t best = *purchase.best_design;
  std::vector<std::size_t> designs{best};
  for (const CandidateDesign& design : purchase.designs) {
    const std::size_t index = design.assessment.index;
    if (design.is_in_comparison && index != best) designs.push_back(index);
  }
  std::vector<InputAssumption>& assumptions = purchase.assumptions;
  assumptions.clear();
  std::vector<PreparedTopologyPtr> topologies;  // for each assumption, a design that has the input
  for (const std::size_t design : designs) {
    const PreparedTopologyPtr topology =
        load_design_before_removals(*loaded.study, *loaded.base, design).topology;
    if (topology) add_assumptions(*topology, assumptions);
    topologies.resize(assumptions.size(), topology);
  }
  if (!purchase.is_conclusive || (!purchase.chosen && purchase.designs.size() > 1)) return;
  std::vector<std::size_t> order;
  for (std::size_t a = 0; a < assumptions.size(); ++a) {
    if (assumptions[a].is_uncertain()) order.push_back(a);
  }
  std::ranges::stable_sort(order, {}, [&](std::size_t a) {
    return std::pair(assumptions[a].kind != InputAssumption::Kind::load,
                     assumptions[a].input.has_real_source());
  });
  LoadedStudy limited = loaded;
  if (limited.study) limited.study->plan.max_runs = max_runs_per_trial(purchase);
  SensitivityTester tester(purchase, best, std::move(limited), options);
  for (std::size_t i = 0; i < order.size() && tester.can_continue(); ++i) {
    const double share = static_cast<double>(i) / static_cast<double>(order.size());
    if (options.progress) options.progress(PurchaseOptions::Stage::sensitivity, share);
    tester.test_assumption(assumptions[order[i]], *topologies[order[i]]);
  }
}

}  // namespace nines
