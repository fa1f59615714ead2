// The backups of a group: when they are taken, what destroys them, and what a restore loses.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/mechanisms/replication/backup_transfers.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

inline constexpr Measure kUnrecoverableLossesPerYear{
    "unrecoverable_losses_per_year", "losses of all data and backups",
    "Number of times per year that the group loses all of its data and all of its backups."};

/// Returns the mean age of the data in `backup` when it is complete.
double mean_backup_delay_s(const CompiledGroup& group, const CompiledBackup& backup);

/// Returns the mean time of the slowest restore; 0 without backups.
double longest_mean_restore_s(const GroupSpec& spec);

/// What a group loses when some of its data has no replica left.
struct LostData {
  double share = 1.0;  ///< of the group's data; a restore sets back all, except in a ring
  FluidId writes = kNone<FluidId>;  ///< if set, only these latest writes are lost
  bool is_incident = true;          ///< false: another shard counts the event
};

/// Part of the reaction that tracks the data of a group. After a loss of all replicas, it restores
/// the newest backup that has survived. If there is none, the group starts again empty.
///
/// Instant backups at a constant interval are taken at its multiples and need no events. Random
/// intervals, a destroyed backup, a partial source and the exact solver need a timer.
class Backups {
 public:
  /// For a group that cannot lose all of its data. Every method then does nothing.
  Backups() = default;
  struct Options {
    /// The timer that restores the group's `backup`, or restarts a group without backups.
    const char* timer_name = "/restored";
    Message timer_description;
    /// The time that `restart_crew` needs to start a group without backups; kNone: no time.
    DistributionId restart_time = kNone<DistributionId>;
    std::string restart_crew = {};
  };
  /// Adds the state, timers and watches for the reaction that is added next. Needs
  /// `group.replication_measures`.
  Backups(CompiledGroup& group, const Options& options, WatchList& watches, ModelBuilder& model);
  void declare_randomness(DeclaredRandomness& sources) const;
  bool takes_backups() const { return !backups_.empty(); }
  bool is_enabled() const { return takes_backups() || restart_; }
  bool any_exists(const StateView& state) const;
  DistributionId slowest_restore() const {
    return takes_backups() ? backups_.back().restore.duration : restart_->duration;
  }

  // ---- Backups ----

  using Source = BackupSource;
  static Source source_if(bool is_complete) {
    return is_complete ? Source::complete : Source::none;
  }

  /// Must be called first at every wake, because a repair may take no time.
  void apply_destruction(ReactionContext& context, bool is_data_lost) const;
  bool is_due(WakeReason why) const;
  /// Takes the backup that `is_due`, if possible, and schedules the next one.
  /// `left_out` counts the writes that a partial source lacks.
  void take_backup(ReactionContext& context, WakeReason why, Source source,
                   const std::vector<FluidId>& left_out = {}) const;
  /// Must be called when the run starts and whenever the source may have changed.
  void schedule(ReactionContext& context, Source source) const;

  // ---- Writes that no backup holds yet ----

  void set_write_rate(ReactionContext& context, double per_s) const;
  bool has_write_rate(const StateView& state, double per_s) const;
  /// Keeps a later restore from counting the writes in `lost` again.
  void forget(ReactionContext& context, FluidId lost) const;

  // ---- Restores ----

  /// Must be called when the last replica is lost, before the group's `has_data` turns false.
  /// Counts the event, unless another shard is lost already, and the writes that no backup has.
  void on_data_lost(ReactionContext& context, LostData lost = {}) const;
  /// Counts the loss of one file or object, which needs no restore of the group.
  void on_object_lost(ReactionContext& context) const;
  /// Returns the counter of the writes that a restore would lose; kNone if no backup exists.
  FluidId unsaved_writes(ReactionContext& context) const {
    return best_restore(context).missing_writes;
  }
  /// Runs a restore while `can_restore`. An interrupted restore starts again from the beginning.
  void update_restore(ReactionContext& context, bool can_restore) const;
  bool is_restored(WakeReason why) const;

 private:
  struct Restore {
    FluidId missing_writes = kNone<FluidId>;  ///< kNone for a start without a backup
    DistributionId duration = kNone<DistributionId>;
    std::string crew = {};
    TimerId timer = kNone<TimerId>;
  };
  struct Backup {
    CompiledBackup declared;
    Restore restore = {};
    DistributionId interval{};
    double period_s = 0.0;           ///< 0: the interval is not constant
    TimerId timer = kNone<TimerId>;  ///< kNone: `transfers_` takes it
  };
  void add_timers(CompiledGroup& group, const Options& options, WatchList& watches,
                  ModelBuilder& model);
  void count_lost_writes(ReactionContext& context, const LostData& lost) const;
  static bool exists(const StateView& state, const Backup& backup);
  static bool can_be_taken(const StateView& state, const Backup& backup, Source source);
  static bool try_skip(ReactionContext& context, const Backup& backup, Source source);
  /// Returns the restore of the surviving backup that lacks the fewest writes, the quickest in a
  /// tie. If that backup is destroyed meanwhile, the restore begins again with the next.
  const Restore& best_restore(ReactionContext& context) const;
  template <class Visit>
  void for_each_restore(const Visit& visit) const;
  template <class Visit>
  void for_each_write_counter(const Visit& visit) const;

  std::vector<Backup> backups_;     ///< the quickest restore first, which decides a tie
  std::optional<Restore> restart_;  ///< nullopt: some backup always survives
  BackupTransfers transfers_;

  MeasureId lost_writes_ = kNone<MeasureId>;
  MeasureId data_losses_ = kNone<MeasureId>;
  MeasureId lost_key_share_ = kNone<MeasureId>;
  SignalId all_shards_have_data_ = kNone<SignalId>;
  double writes_of_lifetime_ = 0.0;
  std::vector<MeasureId> unrecoverable_loss_counts_;
};

}  // namespace nines
