// Attributes lost writes, and losses of all data, to the failures that caused them.
#pragma once

#include <vector>

#include "models/measures/write_history.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

/// Adds the current write rates of `group`, from which the recovery point of a loss is computed.
void record_write_rates(const CompiledGroup& group, const ObserverRunView& snapshot,
                        WriteRateHistory& history);

std::vector<std::vector<std::size_t>> top_level_services_by_group(const System& system);

/// A loss is attributed to the oldest of several impaired members of its group. With fewer than
/// two, replication streams, links, switches and failure domains count too. Writes can be lost long
/// after two failures overlapped, when the later one ends; that loss is attributed to the earlier.
class DataLossAttribution {
 public:
  DataLossAttribution(DowntimeAndLossLedger& ledger, ImpactCountingState& counting,
                      const ImpairedElements& impaired, const RareDrawAftermathTracker& episodes);

  void reset_write_history(double t_s);
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount);
  void update_write_rates(const ObserverRunView& snapshot);
  void begin_trunk(const ObserverRunView& snapshot);
  void copy_from(const DataLossAttribution& trunk);
  /// Counts the data losses of this instant. Call it before recovered elements are removed.
  void end_instant(double t_s, const StateView* state);
  /// Counts the writes of a split brain that is still unresolved at the horizon as lost. So do the
  /// doomed writes in `state`, unless that is null.
  void end_run(double t_s, const StateView* state);
  /// Returns whether a loss may yet be blamed on this branch's failure, even after its repair.
  bool may_count_later_loss() const;

 private:
  /// Records that the element `younger` became impaired while the element `older` still was.
  struct ImpairmentOverlap {
    ImpairedElements::Impairment older;
    ImpairedElements::Impairment younger;
  };
  struct GroupLossState {
    std::size_t group_index = 0;
    const CompiledGroup* compiled = nullptr;
    WriteRateHistory write_history = {};
    std::vector<ImpairmentOverlap> impairment_overlaps = {};
    double lost_writes = 0.0;                         ///< writes lost in the current instant
    EventSourceId root_fault = kNone<EventSourceId>;  ///< cause of the latest loss
    double data_loss_count = 0.0;                     ///< losses of all data in the current instant
    bool is_unrecoverable = false;  ///< the last replica or backup was lost in the current instant
  };
  bool is_ongoing(const ImpairmentOverlap& overlap) const;
  void record_impairment_overlaps(GroupLossState& group, double t_s) const;
  void blame_hosts_of_stale_disks(const CompiledGroup& array, const StateView& state,
                                  CutSet& elements) const;
  CutSet elements_causing_loss(const GroupLossState& group, const StateView* state) const;
  void record_incident(const GroupLossState& group, const CutSet& elements,
                       double recovery_point_s);
  void count_loss(GroupLossState& group, double t_s, const StateView* state);

  DowntimeAndLossLedger& ledger_;
  ImpactCountingState& counting_;
  const ImpairedElements& impaired_elements_;
  const RareDrawAftermathTracker& episodes_;
  std::vector<GroupLossState> groups_;
  std::vector<std::vector<std::size_t>> services_by_group_ =
      top_level_services_by_group(ledger_.system);
  /// By service, in this instant. One event that hits several of its groups is one incident.
  std::set<std::pair<std::size_t, IncidentRecord::Quantity>> counted_incidents_;
};

}  // namespace nines
