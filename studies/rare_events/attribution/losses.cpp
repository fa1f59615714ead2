#include "studies/rare_events/attribution/losses.hpp"

#include <algorithm>
#include <utility>

namespace nines {

LossAttribution::LossAttribution(HarmLedger& ledger, HarmAccount& account,
                                 const ImpairedParts& impaired, const EpisodeTracker& episodes)
    : ledger_(ledger), account_(account), impaired_(impaired), episodes_(episodes) {
  for (std::size_t g = 0; g < ledger.harm_index.group_count; ++g) {
    if (ledger.system.groups[g].replication) groups_.push_back({g, &ledger.system.groups[g]});
  }
}

void LossAttribution::reset_write_history(double t_s) {
  for (GroupState& group : groups_) group.write_history.reset(t_s);
}

void LossAttribution::on_reward(const Snapshot& snapshot, MeasureId measure, double amount) {
  if (!(amount > 0)) return;
  for (GroupState& group : groups_) {
    const CompiledGroup::ReplicationMeasures& replication = *group.compiled->replication;
    if (measure != replication.lost_writes && measure != replication.data_losses) continue;
    group.root_fault = snapshot.root_cause;
    if (measure == replication.lost_writes) {
      group.lost_writes += amount;
    } else {
      group.data_losses += 1.0;
    }
  }
}

void LossAttribution::update_write_rates(const Snapshot& snapshot) {
  const StateView& state_view = snapshot.state;
  for (GroupState& group : groups_) {
    const CompiledGroup::ReplicationMeasures& replication = *group.compiled->replication;
    const SignalId no_split_brain = group.compiled->failovers.no_split_brain;
    const bool is_split = replication.loses_split_writes && no_split_brain != kNone<SignalId> &&
                          !state_view.value(no_split_brain);
    double writes_per_s = 0.0;
    double former_primary_writes_per_s = 0.0;
    for (const WriteSource& source : replication.writes) {
      if (source.evaluation == kNone<EvaluationId>) {
        writes_per_s += state_view.value(source.available) ? 1.0 : 0.0;
        continue;
      }
      writes_per_s += state_view.number(source.evaluation, source.rate_number);
      if (is_split)
        former_primary_writes_per_s +=
            state_view.number(source.evaluation, source.former_primary_number);
    }
    group.write_history.set_rate(snapshot.time_s, writes_per_s);
    group.write_history.set_split_rate(snapshot.time_s, former_primary_writes_per_s);
    if (!is_split) group.write_history.reset_split_writes(snapshot.time_s);
  }
}

void LossAttribution::begin_trunk(const Snapshot& snapshot) {
  for (GroupState& group : groups_) {
    group.lost_writes = group.data_losses = 0.0;
    group.overlaps.clear();
  }
  update_write_rates(snapshot);
}

void LossAttribution::copy_from(const LossAttribution& trunk) {
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    groups_[i].write_history.copy_from(trunk.groups_[i].write_history);
    groups_[i].lost_writes = groups_[i].data_losses = 0.0;
    groups_[i].overlaps = trunk.groups_[i].overlaps;
  }
}

bool LossAttribution::is_ongoing(const PartOverlap& overlap) const {
  return impaired_.owner_of(overlap.younger.id) == overlap.younger.owner;
}

void LossAttribution::record_overlaps(GroupState& group, double t_s) const {
  std::erase_if(group.overlaps, [&](const PartOverlap& overlap) { return !is_ongoing(overlap); });
  const ImpairedParts::Part* older = nullptr;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    const bool is_in_other_group = ledger_.is_group_member.back()[part.id] &&
                                   !ledger_.is_group_member[group.group_index][part.id];
    if (is_in_other_group || part.owner <= account_.ownership_start_s) continue;
    if (part.owner < t_s) {
      older = &part;
    } else if (older != nullptr) {
      group.overlaps.push_back({*older, part});
    }
  }
}

bool LossAttribution::may_own_later_loss() const {
  return std::any_of(groups_.begin(), groups_.end(), [&](const GroupState& group) {
    return std::any_of(
        group.overlaps.begin(), group.overlaps.end(), [&](const PartOverlap& overlap) {
          return overlap.older.owner == account_.counted_owner && is_ongoing(overlap);
        });
  });
}

CutSet LossAttribution::responsible_parts(const GroupState& group) const {
  CutSet parts;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (ledger_.is_group_member[group.group_index][part.id]) parts.push_back(part.id);
  }
  if (parts.size() < 2) {
    for (const ImpairedParts::Part& part : impaired_.all()) {
      if (!ledger_.is_group_member.back()[part.id]) parts.push_back(part.id);
    }
  }
  std::sort(parts.begin(), parts.end());
  return parts;
}

void LossAttribution::count_loss(GroupState& group, double t_s) {
  const double lost_writes = std::exchange(group.lost_writes, 0.0);
  const double data_losses = std::exchange(group.data_losses, 0.0);
  const std::size_t lost_writes_harm = ledger_.harm_index.lost_writes(group.group_index);
  const std::size_t data_loss_harm = ledger_.harm_index.data_loss(group.group_index);
  CutSet parts = responsible_parts(group);
  HarmOwner owner = account_.owner_of(parts, impaired_);
  if (parts.size() < 2 && !group.overlaps.empty()) {
    const auto& [older, younger] = group.overlaps.front();
    parts = {std::min(older.id, younger.id), std::max(older.id, younger.id)};
    owner = older.owner;
  }
  if (ledger_.on_set_found) {
    // A loss small enough for one failure to explain is no evidence of a failure set.
    double& single_failure_loss = ledger_.single_failure_lost_writes[group.group_index];
    if (parts.size() < 2) single_failure_loss = lost_writes;
    if (data_losses > 0) ledger_.on_set_found(data_loss_harm, parts);
    if (data_losses == 0 && parts.size() > 1 && lost_writes > 10.0 * single_failure_loss)
      ledger_.on_set_found(lost_writes_harm, parts);
  }
  if (owner == t_s) owner = kTrunk;  // branches are split off only after the instant of their onset
  if (owner == kTrunk) {
    ledger_.has_single_failure_loss = ledger_.has_single_failure_loss || lost_writes > 0;
    owner = episodes_.single_failure_owner(group.root_fault);
  }
  const double recovery_point_s =
      lost_writes > 0 ? group.write_history.recovery_point_s(lost_writes, t_s) : 0.0;
  if (owner == account_.counted_owner) {
    ledger_.add_harm(lost_writes_harm, account_, lost_writes);
    ledger_.add_harm(data_loss_harm, account_, data_losses);
    if (lost_writes > 0) {
      ledger_.groups[group.group_index].lost_writes.push_back({lost_writes, account_.weight});
      ledger_.groups[group.group_index].recovery_points_s.push_back(
          {recovery_point_s, account_.weight});
    }
  }
  const MeasureOptions& options = ledger_.measure_options;
  // A disk array counts no writes, so the loss of its data violates every recovery point objective.
  const bool is_array_lost =
      data_losses > 0 && group.compiled->replication->lost_writes == kNone<MeasureId>;
  if (options.rpo_writes && (is_array_lost || lost_writes > *options.rpo_writes))
    account_.record_violation(Objective::rpo_writes, owner, ledger_);
  if (options.rpo_s && (is_array_lost || recovery_point_s > *options.rpo_s))
    account_.record_violation(Objective::rpo_s, owner, ledger_);
}

void LossAttribution::end_instant(double t_s) {
  for (GroupState& group : groups_) {
    if (group.compiled->replication->lost_writes != kNone<MeasureId>) record_overlaps(group, t_s);
    if (group.lost_writes > 0 || group.data_losses > 0) count_loss(group, t_s);
  }
}

void LossAttribution::end_run(double t_s) {
  for (GroupState& group : groups_) group.lost_writes = group.write_history.split_writes(t_s);
  end_instant(t_s);
}

}  // namespace nines
