// Sensitivity analysis of a plan's choice: repeats the plan with one input perturbed at a time.
#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/stable_sort.hpp"
#include "studies/purchase/assumptions.hpp"
#include "studies/study/runner.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

constexpr double kTotalTrialCpuBudget_s = 90.0;  // no more inputs are tested after this CPU time
constexpr double kCpuBudgetPerTrial_s = 5.0;     // approximate; sets each trial's run limit

/// Rounds the leading number of `text`: "1.0101010101 %" becomes "1.01 %".
std::string round_to_four_digits(const std::string& text) {
  const std::size_t number_length = number_prefix_length(text);
  const double value = parse_number(text.substr(0, number_length)).value.value_or(0.0);
  return value > 0 && value < 1e4 ? fmt::format("{:.4g}{}", value, text.substr(number_length))
                                  : text;
}

class ChoiceSensitivityAnalyser {
 public:
  ChoiceSensitivityAnalyser(const PurchaseAnalysis& purchase, std::size_t best, LoadedStudy loaded,
                            const PurchaseAnalysisOptions& options)
      : purchase_(purchase),
        best_design_index_(best),
        loaded_study_(std::move(loaded)),
        options_(options) {}

  bool may_run_more_trials() const {
    return !interrupt_flag() && cpu_time_spent_s_ < kTotalTrialCpuBudget_s;
  }

  /// Repeats the design selection with one input lowered and raised. `topology` has that input.
  void test_assumption(InputAssumption& assumption, const Topology& topology) {
    const auto changes_choice = [&](double multiplier) {
      std::optional<SensitivityTrial> trial =
          run_trial({path_with_range_wildcard(assumption.input.key_path), multiplier});
      if (!trial) return false;
      trial->input_value_text =
          round_to_four_digits(perturbed_input_text(topology, assumption.input, multiplier));
      assumption.sensitivity_trials.push_back(*trial);
      return trial->chosen_index != purchase_.chosen_index;
    };
    if (assumption.kind != InputAssumption::Kind::load || assumption.has_uncertainty_range) {
      changes_choice(0.5);
      changes_choice(2.0);
    } else {
      changes_choice(0.8);
      // If 25 % more load changes the chosen design, look for the smallest increase that does.
      static_cast<void>(changes_choice(1.25) &&
                        (changes_choice(1.05) || changes_choice(1.1) || changes_choice(1.2)));
    }
    std::ranges::sort(assumption.sensitivity_trials, {}, &SensitivityTrial::input_multiplier);
    assumption.was_sensitivity_tested = !interrupt_flag() && !assumption.sensitivity_trials.empty();
  }

 private:
  const std::atomic<bool>& interrupt_flag() const {
    return options_.interrupted != nullptr ? *options_.interrupted : fallback_interrupt_flag_;
  }

  /// Repeats the plan with `perturbation`. Returns nullopt if interrupted or the value is invalid.
  std::optional<SensitivityTrial> run_trial(const InputPerturbation& perturbation) {
    if (interrupt_flag() || !loaded_study_.study || !loaded_study_.base_topology)
      return std::nullopt;
    loaded_study_.study->perturbation = perturbation;
    const LoadResult best = load_design_topology(*loaded_study_.study, *loaded_study_.base_topology,
                                                 best_design_index_);
    if (!best.topology && !best.is_down_when_healthy) return std::nullopt;
    SensitivityTrial trial{perturbation.multiplier, {}, std::nullopt, true};
    DesignCache designs(loaded_study_);
    std::optional<PlanScheduler> scheduler;
    try {
      scheduler.emplace(designs, nullptr);
    } catch (const std::invalid_argument&) {
      return trial;  // no design is valid
    }
    if (!run_on_threads(*scheduler, designs, options_.threads, interrupt_flag()))
      return std::nullopt;
    const PlanResult result = scheduler->result();
    cpu_time_spent_s_ += result.cpu_time_s;
    trial.chosen_index = result.chosen_index;
    trial.is_conclusive = result.is_conclusive;
    if (const DesignAssessment& assessment = result.designs[best_design_index_];
        assessment.runs > 0) {
      trial.downtime_per_year_s = reported_downtime_s(purchase_, assessment.estimates);
    }
    return trial;
  }

  const PurchaseAnalysis& purchase_;
  std::size_t best_design_index_;
  LoadedStudy loaded_study_;
  const PurchaseAnalysisOptions& options_;
  std::atomic<bool> fallback_interrupt_flag_ = false;
  double cpu_time_spent_s_ = 0.0;
};

}  // namespace
std::uint64_t max_runs_per_trial(const PurchaseAnalysis& purchase) {
  const auto plan_runs = static_cast<double>(purchase.plan_run_count);
  const double affordable_runs =
      kCpuBudgetPerTrial_s * plan_runs / std::max(1e-6, purchase.plan_cpu_time_s);
  return std::min(purchase.plan_settings.max_runs_per_design,
                  static_cast<std::uint64_t>(std::max({1280.0, plan_runs, affordable_runs})));
}

void analyse_choice_sensitivity(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                                const PurchaseAnalysisOptions& options) {
  if (!purchase.chosen_or_closest_design_index || !loaded.study || !loaded.base_topology) return;
  const std::size_t best = *purchase.chosen_or_closest_design_index;
  std::vector<std::size_t> designs{best};
  for (const CandidateDesign& design : purchase.designs) {
    const std::size_t index = design.assessment.design_index;
    if (design.was_resimulated && index != best) designs.push_back(index);
  }
  std::vector<InputAssumption>& assumptions = purchase.assumptions;
  assumptions.clear();
  std::vector<LazilyCompiledTopologyPtr>
      topologies;  // for each assumption, a design that has the input
  for (const std::size_t design : designs) {
    const LazilyCompiledTopologyPtr topology =
        load_design_keeping_removed_entries(*loaded.study, *loaded.base_topology, design).topology;
    if (topology) add_input_assumptions(*topology, assumptions);
    topologies.resize(assumptions.size(), topology);
  }
  if (!purchase.is_conclusive || (!purchase.chosen_index && purchase.designs.size() > 1)) return;
  std::vector<std::size_t> order;
  for (std::size_t a = 0; a < assumptions.size(); ++a) {
    if (assumptions[a].is_uncertain()) order.push_back(a);
  }
  sort_stably(order, {}, [&](std::size_t a) {
    return std::pair(assumptions[a].kind != InputAssumption::Kind::load,
                     assumptions[a].input.cites_evidence());
  });
  LoadedStudy limited = loaded;
  if (limited.study)
    limited.study->plan_settings.max_runs_per_design = max_runs_per_trial(purchase);
  ChoiceSensitivityAnalyser tester(purchase, best, std::move(limited), options);
  for (std::size_t i = 0; i < order.size() && tester.may_run_more_trials(); ++i) {
    const double share = static_cast<double>(i) / static_cast<double>(order.size());
    if (options.progress) options.progress(PurchaseAnalysisOptions::Stage::sensitivity, share);
    tester.test_assumption(assumptions[order[i]], *topologies[order[i]]);
  }
}

}  // namespace nines
