#include "studies/study/results.hpp"

#include <algorithm>
#include <utility>

#include "models/measures/summary_bytes.hpp"
#include "studies/assessment/assessment.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/incidents/event_bytes.hpp"
#include "studies/rare_events/estimates/branch_summary.hpp"
#include "studies/rare_events/estimates/tail_splice.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/solved_design.hpp"

namespace nines {

DesignResultAccumulator::DesignResultAccumulator(std::shared_ptr<const CompiledDesign> compiled)
    : DesignResultAccumulator(std::move(compiled), 0) {
  if (compiled_design_->is_solved) {
    solution_block_.requested = 1;
    return;
  }
  max_runs_ = compiled_design_->campaign.runs;
  applies_stopping_rule_ = true;
  outcome_.needs_rare_cause_check = samples_rare_events(compiled_design_->campaign.sampling);
  per_block_means_.prefer_rare_event_blocks();
  request_blocks_up_to(compiled_design_->campaign.precision ? 1 : max_blocks());
}

DesignResultAccumulator::DesignResultAccumulator(std::shared_ptr<const CompiledDesign> compiled,
                                                 std::uint64_t max_runs)
    : compiled_design_(std::move(compiled)), max_runs_(max_runs) {
  outcome_.summary.services.resize(compiled_design_->system->services.size());
  outcome_.summary.groups.resize(compiled_design_->system->groups.size());
}

std::uint32_t DesignResultAccumulator::max_blocks() const {
  return static_cast<std::uint32_t>((max_runs_ + kRunsPerBlock - 1) / kRunsPerBlock);
}

void DesignResultAccumulator::request_blocks_up_to(std::uint32_t total_blocks) {
  monte_carlo_blocks_.requested =
      std::max(monte_carlo_blocks_.requested, std::min(total_blocks, max_blocks()));
  if (uses_rare_event_sampling_ && rare_event_blocks_.requested > 0) {
    rare_event_blocks_.requested =
        std::max(rare_event_blocks_.requested, monte_carlo_blocks_.requested);
  }
}

void DesignResultAccumulator::request_rare_event_check(std::uint32_t min_blocks) {
  if (std::exchange(has_started_rare_event_check_, true)) return;
  outcome_.needs_rare_cause_check = true;
  rare_event_blocks_.requested = min_blocks;
}

bool DesignResultAccumulator::request_runs_to_pair() {
  const double years = summary().total_simulated_s / kYear_s;
  if (paired_runs_ || 4.0 * years >= kMaxInitialPlainRuns ||
      !any_has_typical_values(find_assumptions(*compiled_design_->topology)))
    return false;
  request_blocks_up_to(2 * monte_carlo_blocks_.merged);
  return has_pending_blocks();
}

void DesignResultAccumulator::request_typical_runs() {
  if (!any_has_typical_values(find_assumptions(*compiled_design_->topology))) return;
  if (!paired_runs_) paired_runs_ = summary();
  typical_blocks_.requested =
      static_cast<std::uint32_t>((paired_runs_->runs + kRunsPerBlock - 1) / kRunsPerBlock);
}

void DesignResultAccumulator::use_rare_event_sampling() {
  request_rare_event_check();
  uses_rare_event_sampling_ = true;
  per_block_means_.prefer_rare_event_blocks();
  request_blocks_up_to(monte_carlo_blocks_.requested);
}

std::optional<BlockAssignment> DesignResultAccumulator::next_assignment(std::uint32_t design,
                                                                        std::uint32_t block_limit) {
  for (BlockCounters* const sequence : {&monte_carlo_blocks_, &rare_event_blocks_, &typical_blocks_,
                                        &event_trial_block_, &solution_block_}) {
    // Assign the first rare-event block alone: its worker does set-up that the others then reuse.
    const std::uint32_t limit = sequence == &rare_event_blocks_ && sequence->merged == 0
                                    ? std::min(1U, sequence->requested)
                                    : sequence->requested;
    const auto has_arrived = [&] {
      return unmerged_blocks_.contains(sequence->first_block + sequence->assigned);
    };
    sequence->assigned = std::max(sequence->assigned, sequence->merged);
    while (sequence->assigned < limit && has_arrived()) ++sequence->assigned;
    BlockAssignment assignment{design, sequence->first_block + sequence->assigned, 0};
    for (; sequence->assigned < limit && assignment.block_count < block_limit && !has_arrived();
         ++sequence->assigned) {
      ++assignment.block_count;
    }
    if (assignment.block_count > 0) return assignment;
  }
  return std::nullopt;
}

/// Removes and returns the next block of `sequence`; null if it is missing or not requested.
std::shared_ptr<const RunsSummary> DesignResultAccumulator::pop_next_block(
    BlockCounters& sequence) {
  if (sequence.merged >= sequence.requested) return nullptr;
  const auto next = unmerged_blocks_.extract(sequence.first_block + sequence.merged);
  if (!next) return nullptr;
  ++sequence.merged;
  const SerializedBlockResult& block = next.mapped();
  return block.parsed_summary
             ? block.parsed_summary
             : std::make_shared<const RunsSummary>(deserialize_summary(block.serialized_summary));
}

void DesignResultAccumulator::add_block(const SerializedBlockResult& block) {
  if (!block.new_response_time_distributions.empty()) {
    decode_response_distributions(block.new_response_time_distributions,
                                  compiled_design_->system->services);
  }
  unmerged_blocks_.emplace(block.block_index, block);
  if (block.block_index == kSolutionBlock) {
    solution_block_.merged = 1;
    is_done_ = true;
  }
  merge_ready_blocks();
}

void DesignResultAccumulator::merge_ready_blocks() {
  const System& system = *compiled_design_->system;
  while (!is_done_) {
    if (const auto monte_carlo_block = pop_next_block(monte_carlo_blocks_)) {
      merge_plain_block(outcome_, *monte_carlo_block);
      per_block_means_.add_plain_block(system, *monte_carlo_block);
      if (!paired_runs_ && (summary().runs >= kMaxInitialPlainRuns / 4 ||
                            estimated_cpu_s(system, summary()) >= kTypicalRunsCpuBudget_s))
        paired_runs_ = summary();
    } else if (const auto typical_block = pop_next_block(typical_blocks_)) {
      if (typical_runs_) {
        typical_runs_->merge(*typical_block);
      } else {
        typical_runs_ = *typical_block;
      }
    } else if (const auto rare_event_block = pop_next_block(rare_event_blocks_)) {
      add_rare_event_block(*rare_event_block);
    } else if (event_trial_block_.requested > 0 && unmerged_blocks_.contains(kEventTrialBlock)) {
      single_events_ = deserialize_single_events(
          unmerged_blocks_.extract(kEventTrialBlock).mapped().serialized_summary);
      event_trial_block_.merged = 1;
    } else {
      return;
    }
    if (applies_stopping_rule_ && !has_pending_blocks()) apply_stopping_rule();
  }
}

void DesignResultAccumulator::add_rare_event_block(const RunsSummary& block) {
  const System& system = *compiled_design_->system;
  if (block.runs == 0) {
    rare_event_blocks_.requested = 0;
    outcome_.needs_rare_cause_check = outcome_.needs_rare_cause_check &&
                                      !can_sample_rare_events(system, compiled_design_->campaign);
    return;
  }
  merge_branch_block(outcome_, block);
  per_block_means_.add_rare_event_block(system, block);
  if (outcome_.needs_rare_cause_check &&
      rare_event_blocks_.merged == rare_event_blocks_.requested &&
      should_continue_rare_cause_check(outcome_)) {
    rare_event_blocks_.requested =
        static_cast<std::uint32_t>(next_precision_check_block(rare_event_blocks_.merged));
  }
}

void DesignResultAccumulator::add_stored_blocks(const Store& store, std::uint32_t design) {
  store.for_each_response_time_distribution(design, [&](const std::string& encoded) {
    decode_response_distributions(encoded, compiled_design_->system->services);
  });
  const StoredDesignMetadata stored = store.find_design(design).value_or(StoredDesignMetadata{});
  if (!stored.is_of_this_release()) applies_stopping_rule_ = false;
  store.for_each_block(design, [&](const SerializedBlockResult& block) { add_block(block); });
  if (!is_done_ && (stored.stop_reason || !stored.is_of_this_release()))
    merge_all_blocks_of(stored, store.find_block(design, kFirstRareEventBlock).has_value());
}

/// Takes the results as they are, because another version chose them by its own stopping rule.
void DesignResultAccumulator::merge_all_blocks_of(const StoredDesignMetadata& stored,
                                                  bool has_rare_event_blocks) {
  applies_stopping_rule_ = false;
  has_started_rare_event_check_ = has_rare_event_blocks;
  if (!has_rare_event_blocks) outcome_.needs_rare_cause_check = false;
  monte_carlo_blocks_.requested = max_blocks();
  rare_event_blocks_.requested = kFirstTypicalBlock - kFirstRareEventBlock;
  merge_ready_blocks();
  request_typical_runs();
  request_event_trials();
  merge_ready_blocks();
  monte_carlo_blocks_.requested = rare_event_blocks_.requested = typical_blocks_.requested =
      event_trial_block_.requested = 0;
  outcome_.stop_reason =
      stored.stop_reason == "precision" ? StopReason::precision : StopReason::run_limit;
  // Shards that split the runs of a design mark none as finished.
  const bool has_all_runs = summary().runs >= max_runs_ && !has_rare_event_blocks;
  is_done_ = monte_carlo_blocks_.merged > 0 && (stored.stop_reason || has_all_runs);
}

void DesignResultAccumulator::apply_monte_carlo_stopping_rule() {
  const auto& [topology, system, campaign, warm_up, is_solved] = *compiled_design_;
  std::uint64_t checkpoint = next_precision_check_block(0);
  while (checkpoint < monte_carlo_blocks_.merged)
    checkpoint = next_precision_check_block(checkpoint);
  const bool is_at_checkpoint = campaign.precision && checkpoint == monte_carlo_blocks_.merged;
  if (outcome_.needs_rare_cause_check && !has_started_rare_event_check_) {
    const bool is_pilot_done =
        monte_carlo_blocks_.merged == max_blocks() ||
        are_initial_plain_runs_done(*system, campaign, summary()) ||
        (is_at_checkpoint && are_plain_runs_precise(*system, campaign, summary(), topology.get()));
    if (is_pilot_done) return request_rare_event_check();
  } else if (is_at_checkpoint && is_outcome_precise(*system, campaign, outcome_, topology.get())) {
    outcome_.stop_reason = StopReason::precision;
    return;
  }
  request_blocks_up_to(
      static_cast<std::uint32_t>(next_precision_check_block(monte_carlo_blocks_.merged)));
}

/// Requests more blocks or finishes the design, by the same rules as `run_campaign`.
void DesignResultAccumulator::apply_stopping_rule() {
  const Campaign& campaign = compiled_design_->campaign;
  is_done_ = typical_blocks_.requested + event_trial_block_.requested > 0;  // they come last
  if (is_done_) return;
  if (!outcome_.rare_event_summary) {
    apply_monte_carlo_stopping_rule();
  } else if (const NextSampler next =
                 choose_next_sampler(*compiled_design_->system, campaign, outcome_);
             next == NextSampler::plain) {
    request_blocks_up_to(
        static_cast<std::uint32_t>(next_precision_check_block(monte_carlo_blocks_.merged)));
  } else if (next == NextSampler::rare_events) {
    rare_event_blocks_.requested =
        static_cast<std::uint32_t>(next_precision_check_block(rare_event_blocks_.merged));
    if (campaign.precision)
      rare_event_blocks_.requested = std::min(rare_event_blocks_.requested, max_blocks());
  } else if (campaign.precision) {
    outcome_.stop_reason = StopReason::precision;
  }
  if (has_pending_blocks()) return;
  if (samples_rare_events(campaign.sampling)) request_typical_runs();
  if (wants_event_trials(campaign)) request_event_trials();
  is_done_ = !has_pending_blocks();
}

Assessment DesignResultAccumulator::assessment(
    EstimateDetail detail, std::optional<CampaignOutcome> rare_cause_check) const {
  if (solution_block_.merged > 0) {
    return assess_solved_block(*compiled_design_->topology,
                               unmerged_blocks_.at(kSolutionBlock).serialized_summary);
  }
  Campaign campaign = compiled_design_->campaign;
  // A design that a plan has only screened is judged like any other plain runs.
  if (!has_started_rare_event_check_ && !outcome_.needs_rare_cause_check &&
      !outcome_.rare_event_summary)
    campaign.sampling = Sampling::fixed_run_count;
  SimulatedDesign design{compiled_design_->topology.get(), *compiled_design_->system, campaign,
                         outcome_, std::move(rare_cause_check)};
  if (single_events_) design.single_events = &*single_events_;
  if (!typical_runs_ || typical_runs_->runs != paired_runs_->runs) return assess(design, detail);
  const auto typical = with_typical_values(*compiled_design_);
  design.typical_runs.emplace(TypicalRunSums{*paired_runs_, *typical_runs_, *typical->system});
  return assess(design, detail);
}

Estimates DesignResultAccumulator::estimates(EstimateDetail detail) const {
  return interim_estimates(*compiled_design_->system, compiled_design_->campaign, outcome_, detail);
}

}  // namespace nines
