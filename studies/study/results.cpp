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
  runs_at_most_ = compiled_->campaign.runs;
  decides_ = true;
  outcome_.owes_check = samples_rare_events(compiled_->campaign.sampling);
  series_.follow_branches();
  want(compiled_->campaign.precision ? 1 : blocks_at_most());
}

DesignResult::DesignResult(std::shared_ptr<const CompiledDesign> compiled,
                           std::uint64_t runs_at_most)
    : compiled_(std::move(compiled)), runs_at_most_(runs_at_most) {
  outcome_.summary.services.resize(compiled_->system->services.size());
  outcome_.summary.groups.resize(compiled_->system->groups.size());
}

std::uint32_t DesignResult::blocks_at_most() const {
  return static_cast<std::uint32_t>((runs_at_most_ + kRunsPerBlock - 1) / kRunsPerBlock);
}

void DesignResult::want(std::uint32_t blocks) {
  plain_.wanted = std::max(plain_.wanted, std::min(blocks, blocks_at_most()));
  if (follows_branches_ && rare_.wanted > 0) rare_.wanted = std::max(rare_.wanted, plain_.wanted);
}

void DesignResult::check_rare_causes() {
  if (std::exchange(has_begun_check_, true)) return;
  outcome_.owes_check = true;
  rare_.wanted = 1;
}

void DesignResult::follow_branches() {
  check_rare_causes();
  follows_branches_ = true;
  series_.follow_branches();
  want(plain_.wanted);
}

std::optional<Assignment> DesignResult::assign(std::uint32_t design, std::uint32_t at_most) {
  for (Sequence* const of : {&plain_, &rare_}) {
    // The worker of the first block of branches makes the plan for all.
    const std::uint32_t limit =
        of == &rare_ && of->merged == 0 ? std::min(1U, of->wanted) : of->wanted;
    const auto is_there = [&] { return waiting_.contains(of->first + of->given); };
    of->given = std::max(of->given, of->merged);
    while (of->given < limit && is_there()) ++of->given;
    Assignment assignment{design, of->first + of->given, 0};
    for (; of->given < limit && assignment.blocks < at_most && !is_there(); ++of->given) {
      ++assignment.blocks;
    }
    if (assignment.blocks > 0) return assignment;
  }
  return std::nullopt;
}

/// Null: the next block is not there, or not wanted.
std::shared_ptr<const RunsSummary> DesignResult::next_of(Sequence& sequence) {
  if (sequence.merged >= sequence.wanted) return nullptr;
  const auto next = waiting_.extract(sequence.first + sequence.merged);
  if (!next) return nullptr;
  ++sequence.merged;
  const StoredBlock& block = next.mapped();
  return block.parsed ? block.parsed
                      : std::make_shared<const RunsSummary>(from_bytes(block.summary));
}

void DesignResult::add(const StoredBlock& block) {
  if (!block.laws.empty()) add_laws(block.laws, compiled_->system->services);
  waiting_.emplace(block.block, block);
  merge_waiting_blocks();
}

void DesignResult::merge_waiting_blocks() {
  const System& system = *compiled_->system;
  while (!done_) {
    if (const auto plain = next_of(plain_)) {
      outcome_.summary.merge(*plain);
      series_.add(system, *plain);
    } else if (const auto rare = next_of(rare_)) {
      add_branch_block(*rare);
    } else {
      return;
    }
    if (decides_ && !waits()) decide();
  }
}

void DesignResult::add_branch_block(const RunsSummary& block) {
  const System& system = *compiled_->system;
  if (block.runs == 0) {
    rare_.wanted = 0;
    outcome_.owes_check =
        outcome_.owes_check && !can_sample_rare_events(system, compiled_->campaign);
    return;
  }
  merge_branch_block(outcome_, block);
  series_.add_branches(system, block);
  if (outcome_.owes_check && rare_.merged == rare_.wanted && is_check_open(outcome_)) {
    rare_.wanted = static_cast<std::uint32_t>(next_look(rare_.merged));
  }
}

void DesignResult::add_all(const Store& store, std::uint32_t design) {
  store.laws_of(design,
                [&](const std::string& laws) { add_laws(laws, compiled_->system->services); });
  const std::optional<std::string> stopped_by =
      store.design(design).value_or(StoredDesign{}).stopped_by;
  if (stopped_by && outcome_.owes_check && !store.block(design, kFirstBranchBlock)) {
    // A release with the older method of rare-event sampling finished it.
    decides_ = outcome_.owes_check = false;
    rare_.first = kFirstOlderBranchBlock;
  }
  store.blocks_of(design, [&](const StoredBlock& block) { add(block); });
  if (done_ || !stopped_by) return;
  // The stopping rule of another release finished the design: all its blocks count.
  decides_ = false;
  plain_.wanted = blocks_at_most();
  rare_.wanted = kFirstOlderBranchBlock;
  merge_waiting_blocks();
  plain_.wanted = rare_.wanted = 0;
  outcome_.stopped_by = stopped_by == "precision" ? StoppedBy::precision : StoppedBy::runs;
  done_ = plain_.merged > 0;
}

void DesignResult::decide_without_branches() {
  const auto& [topology, system, campaign, warm_up] = *compiled_;
  std::uint64_t look = next_look(0);
  while (look < plain_.merged) look = next_look(look);
  const bool is_at_look = campaign.precision && look == plain_.merged;
  if (outcome_.owes_check && !has_begun_check_) {
    const bool is_pilot_done =
        plain_.merged == blocks_at_most() || is_pilot_over(*system, summary()) ||
        (is_at_look && precise_enough(*system, campaign, summary(), topology.get()));
    if (is_pilot_done) return check_rare_causes();
  } else if (is_at_look && is_precise(*system, campaign, outcome_, topology.get())) {
    outcome_.stopped_by = StoppedBy::precision;
    return;
  }
  want(static_cast<std::uint32_t>(next_look(plain_.merged)));
}

/// Follows the same rules as `run_campaign`.
void DesignResult::decide() {
  const Campaign& campaign = compiled_->campaign;
  if (!outcome_.branches) {
    decide_without_branches();
  } else if (const NextRuns next = next_runs(*compiled_->system, campaign, outcome_);
             next == NextRuns::plain) {
    want(static_cast<std::uint32_t>(next_look(plain_.merged)));
  } else if (next == NextRuns::rare) {
    rare_.wanted = static_cast<std::uint32_t>(next_look(rare_.merged));
    if (campaign.precision) rare_.wanted = std::min(rare_.wanted, blocks_at_most());
  } else if (campaign.precision) {
    outcome_.stopped_by = StoppedBy::precision;
  }
  done_ = !waits();
}

Estimates DesignResult::estimates(Detail detail) const {
  return estimate(*compiled_->system, compiled_->campaign, outcome_, detail);
}

}  // namespace nines
