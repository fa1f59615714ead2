#include "models/mechanisms/replication/array_backups.hpp"

#include <algorithm>
#include <cmath>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

/// Without a backup, an array can lose only all writes, which needs a rate to be worth counting.
CompiledGroup& with_lost_writes(CompiledGroup& group, const PolicyInputs& inputs,
                                ModelBuilder& model) {
  if (group.backups.empty() && (group.offered_writes_per_s == 0 || group.only_stores_copies))
    return group;
  group.replication_measures->lost_writes = model.add_measure(group.name + "/lost writes");
  group.replication_measures->writes = inputs.write_sources;
  return group;
}

}  // namespace

VariableId prepare_array(CompiledGroup& group, const GroupSpec& spec, double mean_rebuild_s,
                         ModelBuilder& model) {
  group.replication_measures = {.data_losses = model.add_measure(group.name + "/data losses")};
  for (CompiledGroup::Member& member : group.members) {
    const VariableId has_data =
        model.add_variable({group.name + "/whole/" + member.name(), 0, 1, 1});
    member.has_data = model.nonzero_signal(has_data);
    member.conditions.push_back(member.has_data);
  }
  const double restore_s =
      spec.all_backups().empty() ? spec.restore->mean() : longest_mean_restore_s(spec);
  group.longest_mean_recovery_delay_s = std::max(mean_rebuild_s, restore_s);
  const VariableId is_data_lost = model.add_variable({group.name + "/lost", 0, 1, 0});
  group.availability_conditions.push_back(model.equals_signal(is_data_lost, 0));
  group.replication_measures->has_data = group.availability_conditions.back();
  group.downtime_phases.push_back({group.availability_conditions.back(), DowntimePhase::restore});
  for (const CompiledGroup::Member& member : group.members)
    group.downtime_phases.push_back({member.has_data, DowntimePhase::rebuild});
  return is_data_lost;
}

double read_error_probability(double errors_per_bit, double bytes) {
  return -std::expm1(8.0 * bytes * std::log1p(-errors_per_bit));
}

ArrayBackups::ArrayBackups(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                           WatchList& watches, ModelBuilder& model)
    : backups_(
          with_lost_writes(group, inputs, model),
          {"/restore", Message("{} is restored", group.name),
           group.backups.empty() ? model.add_distribution(*spec.restore) : kNone<DistributionId>,
           spec.restore.crew},
          watches, model),
      is_data_lost_(model.variable_tested_by(group.replication_measures->has_data)),
      can_lose_one_object_(!spec.level && !group.only_stores_copies) {
  if (!backups_.takes_backups()) return;
  write_sources_ = inputs.write_sources;
  watch_write_rate(watches, inputs.write_sources);
}

bool ArrayBackups::begin_wake(ReactionContext& context, WakeReason why) const {
  backups_.apply_destruction(context, is_data_lost(context));
  if (!backups_.is_restored(why)) return false;
  context.set(is_data_lost_, 0);
  return true;
}

void ArrayBackups::end_wake(ReactionContext& context, bool is_readable) const {
  if (!backups_.takes_backups()) return;
  backups_.set_write_rate(context,
                          is_readable ? acknowledged_writes_per_s(context, write_sources_) : 0.0);
  backups_.schedule(context, Backups::source_if(is_readable));
}

void ArrayBackups::mark_data_lost(ReactionContext& context, const LostData& lost) const {
  backups_.on_data_lost(context, lost);
  context.set(is_data_lost_, 1);
}

}  // namespace nines
