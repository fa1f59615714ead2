#include "models/mechanisms/replication/backups.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/write_rate.hpp"

namespace nines {

double mean_backup_delay_s(const CompiledGroup& group, const CompiledBackup& backup) {
  for (const CompiledBackup& original : group.backups) {
    if (backup.spec.is_copy_of(original.spec))
      return mean_backup_delay_s(group, original) + backup.spec.mean_ship_s();
  }
  return backup.spec.mean_ship_s();
}

double longest_mean_restore_s(const GroupSpec& spec) {
  double longest_s = 0.0;
  for (const BackupSpec& backup : spec.all_backups())
    longest_s = std::max(longest_s, backup.restore->mean());
  return longest_s;
}

Backups::Backups(CompiledGroup& group, const Options& options, WatchList& watches,
                 ModelBuilder& model) {
  CompiledGroup::ReplicationMeasures& measures = *group.replication_measures;
  lost_writes_ = measures.lost_writes;
  data_losses_ = measures.data_losses;
  if (group.key_ring && !group.backups.empty())
    lost_key_share_ = measures.lost_key_share = model.add_measure(group.name + "/lost key share");
  all_shards_have_data_ = measures.all_shards_have_data;
  writes_of_lifetime_ = group.writes_of_lifetime();
  std::vector<std::reference_wrapper<CompiledBackup>> declared(group.backups.begin(),
                                                               group.backups.end());
  std::ranges::stable_sort(declared, {},
                           [](const CompiledBackup& b) { return b.spec.restore->mean(); });
  for (CompiledBackup& source : declared) {
    const std::string& name = source.spec.name.name;
    const std::string suffix = name.empty() ? "" : " " + name;
    if (source.can_be_destroyed())
      source.exists = model.add_variable({group.name + "/has backup" + suffix, 0, 1, 1});
    Backup backup{source,
                  {add_write_counter(group.name + "/since the backup" + suffix, model),
                   model.add_distribution(*source.spec.restore), source.spec.restore.crew},
                  model.add_distribution(*source.spec.every)};
    // Ask the model, which may have made the interval exponential.
    backup.period_s = constant_duration_s(model.distribution(backup.interval)).value_or(0.0);
    if (backup.period_s > 0) watches.add_signal(source.is_working);
    watches.add_signal(source.keeper_has_data);
    for (const FailureModeId mode : source.destroying_modes) watches.add_mode(mode);
    backups_.push_back(std::move(backup));
  }
  if (!takes_backups()) {
    restart_ = {kNone<FluidId>, options.restart_time, options.restart_crew};
    if (restart_->duration == kNone<DistributionId>)
      restart_->duration = model.add_distribution(deterministic(0.0));
  } else if (std::ranges::all_of(declared, &CompiledBackup::can_be_destroyed)) {
    // Starting again empty takes as long as the slowest restore, so a lost backup saves no time.
    restart_ = backups_.back().restore;
    restart_->missing_writes = kNone<FluidId>;
  }
  add_timers(group, options, watches, model);
  if (!restart_ || measures.data_losses == kNone<MeasureId> || group.only_stores_copies) return;
  measures.unrecoverable_losses = model.add_measure(group.name + "/unrecoverable losses");
  unrecoverable_loss_counts_.push_back(measures.unrecoverable_losses);
  if (takes_backups())
    unrecoverable_loss_counts_.push_back(group.add_measure(kUnrecoverableLossesPerYear, model));
}

void Backups::add_timers(CompiledGroup& group, const Options& options, WatchList& watches,
                         ModelBuilder& model) {
  const auto add_restore_timer = [&](Restore& restore, const std::string& name, Message text) {
    restore.timer = model.add_timer(group.name + name, std::move(text));
    group.add_crew_task(restore.crew, restore.timer, restore.duration);
  };
  std::vector<BackupTransfers::StoredBackup> transferred;
  for (Backup& backup : backups_) {
    const BackupSpec& spec = backup.declared.spec;
    const std::string& name = spec.name.name;
    const auto is_copy = [&](const Backup& other) { return other.declared.spec.is_copy_of(spec); };
    if (spec.mean_ship_s() > 0 || spec.from || std::ranges::any_of(backups_, is_copy)) {
      transferred.push_back(
          {backup.declared, backup.restore.missing_writes, backup.declared.exists});
      watches.add_signal(backup.declared.is_working);
    } else {
      backup.timer = model.add_timer(group.name + "/backup" + (name.empty() ? "" : " " + name));
    }
    if (name.empty()) {
      add_restore_timer(backup.restore, options.timer_name, options.timer_description);
    } else {
      add_restore_timer(backup.restore, "/restored from " + name,
                        Message("{} is restored from the backup {}", group.name, name));
    }
  }
  transfers_ = BackupTransfers(group.name, transferred, model);
  if (!restart_) return;
  if (backups_.empty())
    return add_restore_timer(*restart_, options.timer_name, options.timer_description);
  add_restore_timer(*restart_, "/started empty",
                    Message("{} starts again empty, because no backup is left", group.name));
}

template <class Visit>
void Backups::for_each_restore(const Visit& visit) const {
  for (const Backup& backup : backups_) visit(backup.restore);
  if (restart_) visit(*restart_);
}

template <class Visit>
void Backups::for_each_write_counter(const Visit& visit) const {
  for (const Backup& backup : backups_) visit(backup.restore.missing_writes);
  for (const FluidId writes : transfers_.write_counters()) visit(writes);
}

void Backups::declare_randomness(DeclaredRandomness& sources) const {
  transfers_.declare_randomness(sources);
  for (const Backup& backup : backups_) sources.add_duration("backup interval", backup.interval);
  for_each_restore([&](const Restore& r) { sources.add_duration("restore", r.duration); });
}

// ---- Backups ----

bool Backups::exists(const StateView& state, const Backup& backup) {
  return backup.declared.exists == kNone<VariableId> || state.variable(backup.declared.exists) != 0;
}

bool Backups::any_exists(const StateView& state) const {
  return std::ranges::any_of(backups_, [&](const Backup& b) { return exists(state, b); });
}

bool Backups::can_be_taken(const StateView& state, const Backup& backup, Source source) {
  const SignalId is_working = backup.declared.is_working;
  return source != Source::none && (is_working == kNone<SignalId> || state.value(is_working));
}

void Backups::apply_destruction(ReactionContext& context, bool is_data_lost) const {
  for (const Backup& backup : backups_) {
    if (backup.declared.exists == kNone<VariableId>) continue;
    const SignalId keeper_has_data = backup.declared.keeper_has_data;
    if (!is_being_destroyed(context, backup.declared.destroying_modes) &&
        (keeper_has_data == kNone<SignalId> || context.value(keeper_has_data)))
      continue;
    transfers_.on_destroyed(context, backup.declared.exists);
    if (!exists(context, backup)) continue;
    context.set(backup.declared.exists, 0);
    context.cancel(backup.restore.timer);
    if (is_data_lost) count_lost_writes(context, {});
  }
}

bool Backups::is_due(WakeReason why) const {
  return transfers_.owns(why) ||
         std::ranges::any_of(backups_, [&](const Backup& backup) { return why.is(backup.timer); });
}

void Backups::take_backup(ReactionContext& context, WakeReason why, Source source,
                          const std::vector<FluidId>& left_out) const {
  transfers_.on_timer(context, why, source, left_out);
  for (const Backup& backup : backups_) {
    if (!why.is(backup.timer)) continue;
    if (can_be_taken(context, backup, source)) {
      context.set_level(backup.restore.missing_writes, 0.0);
      for (const FluidId writes : left_out)
        context.raise_level(backup.restore.missing_writes, writes);
      if (backup.declared.exists != kNone<VariableId>) context.set(backup.declared.exists, 1);
    }
    if (!try_skip(context, backup, source)) context.start(backup.timer, backup.interval);
  }
}

/// Returns true if the next backups need no event, because they only empty a fluid or do nothing.
bool Backups::try_skip(ReactionContext& context, const Backup& backup, Source source) {
  const bool is_taken = can_be_taken(context, backup, source);
  const bool needs_event = is_taken && (!exists(context, backup) || source == Source::partial);
  const bool is_renewed = is_taken && !needs_event;
  return backup.period_s > 0 &&
         context.try_reset_periodically(backup.restore.missing_writes,
                                        is_renewed ? backup.period_s : 0.0) &&
         !needs_event;
}

void Backups::schedule(ReactionContext& context, Source source) const {
  if (!takes_backups()) return;
  transfers_.update(context, source);
  for (const Backup& backup : backups_) {
    if (backup.timer == kNone<TimerId> || context.is_pending(backup.timer) ||
        try_skip(context, backup, source))
      continue;
    context.start(backup.timer, backup.interval);
    const std::optional<double> now_s =
        backup.period_s > 0 ? context.time_for_skipping_s() : std::nullopt;
    if (!now_s || *now_s == 0) continue;
    // A backup that is due now comes after the scripted fault that has led here.
    const double elapsed_s = std::fmod(*now_s, backup.period_s);
    context.skip_ahead(backup.timer, elapsed_s == 0 ? backup.period_s : elapsed_s);
  }
}

// ---- Writes that no backup holds yet ----

void Backups::set_write_rate(ReactionContext& context, double per_s) const {
  if (takes_backups() && !has_write_rate(context, per_s)) transfers_.interrupt(context);
  for_each_write_counter([&](FluidId writes) { set_inflow(context, writes, per_s); });
}

bool Backups::has_write_rate(const StateView& state, double per_s) const {
  return std::ranges::all_of(backups_, [&](const Backup& backup) {
    return state.inflow_per_s(backup.restore.missing_writes) == per_s;
  });
}

void Backups::forget(ReactionContext& context, FluidId lost) const {
  transfers_.interrupt(context);
  for_each_write_counter([&](FluidId writes) {
    if (writes != lost) context.lower_level(writes, lost, true);
  });
}

// ---- Restores ----

void Backups::on_data_lost(ReactionContext& context, LostData lost) const {
  if (all_shards_have_data_ != kNone<SignalId> && !context.value(all_shards_have_data_))
    lost.is_incident = false;
  if (lost.is_incident) context.add_reward(data_losses_, {});
  count_lost_writes(context, lost);
}

void Backups::on_object_lost(ReactionContext& context) const {
  context.add_reward(data_losses_, {});
  if (!any_exists(context)) count_lost_writes(context, {.share = 1.0 / writes_of_lifetime_});
}

void Backups::count_lost_writes(ReactionContext& context, const LostData& lost) const {
  transfers_.interrupt(context);
  const bool is_recent = lost.writes != kNone<FluidId>;
  if (!any_exists(context)) {
    for (const MeasureId count : unrecoverable_loss_counts_) {
      if (lost.is_incident) context.add_reward(count, {});
    }
    if (lost_writes_ != kNone<MeasureId>) {
      context.add_reward(lost_writes_, {lost.share * (is_recent ? 1.0 : writes_of_lifetime_),
                                        kNone<DistributionId>, lost.writes});
    }
    return for_each_write_counter([&](FluidId writes) { context.set_level(writes, 0.0); });
  }
  const FluidId writes = is_recent ? lost.writes : unsaved_writes(context);
  const bool is_partial = lost_key_share_ != kNone<MeasureId> && lost.share < 1.0;
  if (is_partial && lost.share > 0) context.add_reward(lost_key_share_, {lost.share});
  context.add_reward(lost_writes_, {is_partial ? lost.share : 1.0, kNone<DistributionId>, writes});
  if (is_partial) return;
  forget(context, writes);
  context.set_level(writes, 0.0);
}

const Backups::Restore& Backups::best_restore(ReactionContext& context) const {
  constexpr double kRounding = 1e-9;  // backups that were taken together are equally new
  const Restore* best = nullptr;
  for (const Backup& backup : backups_) {
    if (!exists(context, backup)) continue;
    if (best == nullptr || context.level_of(backup.restore.missing_writes) <
                               context.level_of(best->missing_writes) * (1.0 - kRounding))
      best = &backup.restore;
  }
  return best != nullptr ? *best : *restart_;
}

void Backups::update_restore(ReactionContext& context, bool can_restore) const {
  if (!is_enabled()) return;
  bool is_restoring = false;
  for_each_restore([&](const Restore& restore) {
    if (!can_restore) context.cancel(restore.timer);
    is_restoring = is_restoring || context.is_pending(restore.timer);
  });
  if (!can_restore || is_restoring) return;
  const Restore& restore = best_restore(context);
  context.start(restore.timer, restore.duration);
}

bool Backups::is_restored(WakeReason why) const {
  bool has_ended = false;
  for_each_restore([&](const Restore& r) { has_ended = has_ended || why.is(r.timer); });
  return has_ended;
}

}  // namespace nines
