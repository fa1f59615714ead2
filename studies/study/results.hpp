// Results: what the blocks of a design say together, merged in their order as they come.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "studies/run/compare.hpp"
#include "studies/study/compiled.hpp"
#include "studies/study/leader.hpp"

namespace nines {

/// One design on its way. Blocks may come in any order; they count in theirs.
class DesignResult {
 public:
  explicit DesignResult(std::shared_ptr<const CompiledDesign> compiled);
  /// The caller decides which blocks this design gets: see `want` and `check_rare_causes`.
  DesignResult(std::shared_ptr<const CompiledDesign> compiled, std::uint64_t runs_at_most);

  /// Adds a block, and all that waited for it.
  void add(const StoredBlock& block);

  /// All that a store has of it.
  void add_all(const Store& store, std::uint32_t design);

  const CompiledDesign& compiled() const { return *compiled_; }
  std::shared_ptr<const CompiledDesign> compiled_shared() const { return compiled_; }
  /// Blocks of plain runs that count, from the first without a gap.
  std::uint32_t blocks() const { return plain_.merged; }
  const Outcome& outcome() const { return outcome_; }
  const RunsSummary& summary() const { return outcome_.summary; }
  const BlockSeries& series() const { return series_; }
  Estimates estimates(Detail detail = Detail::all) const;
  /// Whether it need not go on, judged at the block counts of `next_look`; and why.
  bool done() const { return done_; }
  StoppedBy stopped_by() const { return done_ ? outcome_.stopped_by : StoppedBy::interrupt; }
  std::uint32_t blocks_at_most() const;

  /// Blocks that must be there before anything is decided anew, and that no worker has been given.
  std::optional<Assignment> assign(std::uint32_t design, std::uint32_t at_most);
  /// Whether such blocks are still to come.
  bool waits() const { return plain_.merged < plain_.wanted || rare_.merged < rare_.wanted; }
  /// Asks for so many blocks of plain runs in all, and after `follow_branches` for as many others.
  void want(std::uint32_t blocks);
  /// Asks for rare-event sampling until the rare causes are checked.
  void check_rare_causes();
  bool has_begun_check() const { return has_begun_check_; }
  /// Makes `series` follow the blocks of rare-event sampling, which then keep up with the plain
  /// ones.
  void follow_branches();
  bool follows_branches() const { return follows_branches_; }

 private:
  /// The blocks of one kind, numbered from `first`.
  struct Sequence {
    std::uint32_t first = 0;
    std::uint32_t merged = 0;
    std::uint32_t given = 0;
    std::uint32_t wanted = 0;
  };
  std::shared_ptr<const RunsSummary> next_of(Sequence& sequence);
  void add_branch_block(const RunsSummary& block);
  void merge_waiting_blocks();
  void decide();
  void decide_without_branches();

  std::shared_ptr<const CompiledDesign> compiled_;
  std::uint64_t runs_at_most_;
  bool decides_ = false;
  Outcome outcome_;
  BlockSeries series_;
  Sequence plain_;
  Sequence rare_{.first = kFirstBranchBlock};
  std::map<std::uint32_t, StoredBlock> waiting_;
  bool has_begun_check_ = false;
  bool follows_branches_ = false;
  bool done_ = false;
};

}  // namespace nines
