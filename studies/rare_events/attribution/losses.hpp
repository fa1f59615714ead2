// Attributes lost writes and total data losses to their owners, and counts them.
#pragma once

#include <vector>

#include "models/measures/write_history.hpp"
#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// A loss belongs to the oldest of several impaired members of its group. With fewer than two, the
/// parts between members count too: replication streams, links, switches and domains. Writes can be
/// lost long after two failures overlapped, when the younger one ends; the older one owns that
/// loss.
class LossAttribution {
 public:
  LossAttribution(HarmLedger& ledger, HarmAccount& account, const ImpairedParts& impaired,
                  const EpisodeTracker& episodes);

  void reset_write_history(double t_s);
  void on_reward(const Snapshot& snapshot, MeasureId measure, double amount);
  /// Records the current write rates, from which the recovery point of a loss is computed.
  void update_write_rates(const Snapshot& snapshot);
  void begin_trunk(const Snapshot& snapshot);
  void copy_from(const LossAttribution& trunk);
  /// Counts the losses of this instant. Call it before recovered parts are removed.
  void end_instant(double t_s);
  /// Counts the writes of a split brain that is still unresolved at the horizon as lost.
  void end_run(double t_s);
  /// Returns whether this account may still own a loss after its own part has recovered.
  bool may_own_later_loss() const;

 private:
  /// Records that the part `younger` became impaired while the part `older` still was.
  struct PartOverlap {
    ImpairedParts::Part older;
    ImpairedParts::Part younger;
  };
  struct GroupState {
    std::size_t group_index = 0;
    const CompiledGroup* compiled = nullptr;
    WriteHistory write_history = {};
    std::vector<PartOverlap> overlaps = {};
    double lost_writes = 0.0;           ///< in the current instant
    SlotId root_fault = kNone<SlotId>;  ///< cause of the latest loss
    double data_losses = 0.0;           ///< losses of all data in the current instant
  };
  bool is_ongoing(const PartOverlap& overlap) const;
  void record_overlaps(GroupState& group, double t_s) const;
  CutSet responsible_parts(const GroupState& group) const;
  void count_loss(GroupState& group, double t_s);

  HarmLedger& ledger_;
  HarmAccount& account_;
  const ImpairedParts& impaired_;
  const EpisodeTracker& episodes_;
  std::vector<GroupState> groups_;
};

}  // namespace nines
