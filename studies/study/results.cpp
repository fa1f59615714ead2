#include "studies/study/results.hpp"

#include <algorithm>
#include <utility>

#include "models/measures/summary_bytes.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/stopping.hpp"

namespace nines {

DesignResult::DesignResult(std::shared_ptr<const CompiledDesign> compiled)
    : DesignResult(std::move(compiled), 0) {
  max_runs_ = compiled_->campaign.runs;
  applies_stopping_rule_ = true;
  outcome_.needs_rare_cause_check = samples_rare_events(compiled_->campaign.sampling);
  series_.prefer_branches();
  request_blocks(compiled_->campaign.precision ? 1 : max_blocks());
}

DesignResult::DesignResult(std::shared_ptr<const CompiledDesign> compiled, std::uint64_t max_runs)
    : compiled_(std::move(compiled)), max_runs_(max_runs) {
  outcome_.summary.services.resize(compiled_->system->services.size());
  outcome_.summary.groups.resize(compiled_->system->groups.size());
}

std::uint32_t DesignResult::max_blocks() const {
  return static_cast<std::uint32_t>((max_runs_ + kRunsPerBlock - 1) / kRunsPerBlock);
}

void DesignResult::request_blocks(std::uint32_t total_blocks) {
  plain_blocks_.requested = std::max(plain_blocks_.requested, std::min(total_blocks, max_blocks()));
  if (follows_branches_ && branch_blocks_.requested > 0)
    branch_blocks_.requested = std::max(branch_blocks_.requested, plain_blocks_.requested);
}

void DesignResult::check_rare_causes() {
  if (std::exchange(has_started_rare_check_, true)) return;
  outcome_.needs_rare_cause_check = true;
  branch_blocks_.requested = 1;
}

void DesignResult::follow_branches() {
  check_rare_causes();
  follows_branches_ = true;
  series_.prefer_branches();
  request_blocks(plain_blocks_.requested);
}

std::optional<Assignment> DesignResult::next_assignment(std::uint32_t design,
                                                        std::uint32_t block_limit) {
  for (BlockSequence* const sequence : {&plain_blocks_, &branch_blocks_}) {
    // Assign the first branch block alone: its worker builds the `BranchPlan` that all reuse.
    const std::uint32_t limit = sequence == &branch_blocks_ && sequence->merged == 0
                                    ? std::min(1U, sequence->requested)
                                    : sequence->requested;
    const auto has_arrived = [&] {
      return unmerged_blocks_.contains(sequence->first_block + sequence->assigned);
    };
    sequence->assigned = std::max(sequence->assigned, sequence->merged);
    while (sequence->assigned < limit && has_arrived()) ++sequence->assigned;
    Assignment assignment{design, sequence->first_block + sequence->assigned, 0};
    for (; sequence->assigned < limit && assignment.block_count < block_limit && !has_arrived();
         ++sequence->assigned) {
      ++assignment.block_count;
    }
    if (assignment.block_count > 0) return assignment;
  }
  return std::nullopt;
}

/// Removes and returns the next block of `sequence`; null if it is missing or not requested.
std::shared_ptr<const RunsSummary> DesignResult::pop_next_block(BlockSequence& sequence) {
  if (sequence.merged >= sequence.requested) return nullptr;
  const auto next = unmerged_blocks_.extract(sequence.first_block + sequence.merged);
  if (!next) return nullptr;
  ++sequence.merged;
  const StoredBlock& block = next.mapped();
  return block.parsed_summary
             ? block.parsed_summary
             : std::make_shared<const RunsSummary>(deserialize_summary(block.summary));
}

void DesignResult::add_block(const StoredBlock& block) {
  if (!block.new_distributions.empty())
    decode_responses(block.new_distributions, compiled_->system->services);
  unmerged_blocks_.emplace(block.index, block);
  merge_ready_blocks();
}

void DesignResult::merge_ready_blocks() {
  const System& system = *compiled_->system;
  while (!is_done_) {
    if (const auto plain_block = pop_next_block(plain_blocks_)) {
      outcome_.summary.merge(*plain_block);
      series_.add_plain(system, *plain_block);
    } else if (const auto branch_block = pop_next_block(branch_blocks_)) {
      add_branch_block(*branch_block);
    } else {
      return;
    }
    if (applies_stopping_rule_ && !has_pending_blocks()) apply_stopping_rule();
  }
}

void DesignResult::add_branch_block(const RunsSummary& block) {
  const System& system = *compiled_->system;
  if (block.runs == 0) {
    branch_blocks_.requested = 0;
    outcome_.needs_rare_cause_check =
        outcome_.needs_rare_cause_check && !can_sample_rare_events(system, compiled_->campaign);
    return;
  }
  merge_branch_block(outcome_, block);
  series_.add_branches(system, block);
  if (outcome_.needs_rare_cause_check && branch_blocks_.merged == branch_blocks_.requested &&
      should_continue_rare_cause_check(outcome_)) {
    branch_blocks_.requested =
        static_cast<std::uint32_t>(next_precision_check(branch_blocks_.merged));
  }
}

void DesignResult::add_stored_blocks(const Store& store, std::uint32_t design) {
  store.for_each_distribution(design, [&](const std::string& encoded) {
    decode_responses(encoded, compiled_->system->services);
  });
  const std::optional<std::string> stored_stop_reason =
      store.find_design(design).value_or(StoredDesign{}).stop_reason;
  if (stored_stop_reason && outcome_.needs_rare_cause_check &&
      !store.find_block(design, kFirstBranchBlock)) {
    // An earlier release finished this design with its legacy method of rare-event sampling.
    applies_stopping_rule_ = outcome_.needs_rare_cause_check = false;
    branch_blocks_.first_block = kFirstLegacyBranchBlock;
  }
  store.for_each_block(design, [&](const StoredBlock& block) { add_block(block); });
  if (is_done_ || !stored_stop_reason) return;
  // Another release's stopping rule finished the design, so merge all its blocks.
  applies_stopping_rule_ = false;
  plain_blocks_.requested = max_blocks();
  branch_blocks_.requested = kFirstLegacyBranchBlock;
  merge_ready_blocks();
  plain_blocks_.requested = branch_blocks_.requested = 0;
  outcome_.stop_reason =
      stored_stop_reason == "precision" ? StopReason::precision : StopReason::run_limit;
  is_done_ = plain_blocks_.merged > 0;
}

void DesignResult::apply_plain_stopping_rule() {
  const auto& [topology, system, campaign, warm_up] = *compiled_;
  std::uint64_t checkpoint = next_precision_check(0);
  while (checkpoint < plain_blocks_.merged) checkpoint = next_precision_check(checkpoint);
  const bool is_at_checkpoint = campaign.precision && checkpoint == plain_blocks_.merged;
  if (outcome_.needs_rare_cause_check && !has_started_rare_check_) {
    const bool is_pilot_done =
        plain_blocks_.merged == max_blocks() || can_start_branches(*system, summary()) ||
        (is_at_checkpoint && are_plain_runs_precise(*system, campaign, summary(), topology.get()));
    if (is_pilot_done) return check_rare_causes();
  } else if (is_at_checkpoint && is_outcome_precise(*system, campaign, outcome_, topology.get())) {
    outcome_.stop_reason = StopReason::precision;
    return;
  }
  request_blocks(static_cast<std::uint32_t>(next_precision_check(plain_blocks_.merged)));
}

/// Requests more blocks or finishes the design, by the same rules as `run_campaign`.
void DesignResult::apply_stopping_rule() {
  const Campaign& campaign = compiled_->campaign;
  if (!outcome_.branches) {
    apply_plain_stopping_rule();
  } else if (const NextSampler next = choose_next_sampler(*compiled_->system, campaign, outcome_);
             next == NextSampler::plain) {
    request_blocks(static_cast<std::uint32_t>(next_precision_check(plain_blocks_.merged)));
  } else if (next == NextSampler::rare_events) {
    branch_blocks_.requested =
        static_cast<std::uint32_t>(next_precision_check(branch_blocks_.merged));
    if (campaign.precision)
      branch_blocks_.requested = std::min(branch_blocks_.requested, max_blocks());
  } else if (campaign.precision) {
    outcome_.stop_reason = StopReason::precision;
  }
  is_done_ = !has_pending_blocks();
}

Estimates DesignResult::estimates(Detail detail) const {
  return estimate(*compiled_->system, compiled_->campaign, outcome_, detail);
}

}  // namespace nines
