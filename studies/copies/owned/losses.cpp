#include "studies/copies/owned/losses.hpp"

#include <algorithm>
#include <utility>

namespace nines {

OwnedLosses::OwnedLosses(Ledger& ledger, Account& account, const UnwellParts& unwell)
    : ledger_(ledger), account_(account), unwell_(unwell) {
  for (std::size_t g = 0; g < ledger.harms.groups; ++g) {
    if (ledger.system.groups[g].copies) groups_.push_back({g, &ledger.system.groups[g]});
  }
}

void OwnedLosses::run_begins(double t_s) {
  for (Group& group : groups_) group.written.begin(t_s);
}

void OwnedLosses::earned(MeasureId measure, double amount) {
  if (!(amount > 0)) return;
  for (Group& group : groups_) {
    if (measure == group.compiled->copies->lost) group.lost += amount;
    if (measure == group.compiled->copies->data_losses) group.data_losses += 1.0;
  }
}

void OwnedLosses::follow_writes(const Moment& moment) {
  const Reading& reading = moment.reading;
  for (Group& group : groups_) {
    const CompiledGroup::Copies& copies = *group.compiled->copies;
    const SignalId single = group.compiled->failovers.split;
    const bool is_split = copies.promotes && single != kNone<SignalId> && !reading.value(single);
    double per_s = 0.0;
    double to_former_per_s = 0.0;
    for (const CompiledWrites& source : copies.writes) {
      if (source.evaluation == kNone<EvaluationId>) {
        per_s += reading.value(source.available) ? 1.0 : 0.0;
        continue;
      }
      if (ledger_.questions.rpo_s) per_s += reading.number(source.evaluation, source.number);
      if (is_split) to_former_per_s += reading.number(source.evaluation, source.former);
    }
    if (ledger_.questions.rpo_s) group.written.write(moment.t_s, per_s);
    group.written.doom(moment.t_s, to_former_per_s);
    if (!is_split) group.written.forget_doomed(moment.t_s);
  }
}

void OwnedLosses::open(const Moment& moment) {
  for (Group& group : groups_) {
    group.lost = group.data_losses = 0.0;
    group.meetings.clear();
  }
  follow_writes(moment);
}

void OwnedLosses::copy_from(const OwnedLosses& run) {
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    groups_[i].written = run.groups_[i].written;
    groups_[i].meetings = run.groups_[i].meetings;
  }
}

bool OwnedLosses::lasts(const Meeting& meeting) const {
  return unwell_.since_s(meeting.younger.component) == meeting.younger.since_s;
}

void OwnedLosses::note_meetings(Group& group, double t_s) const {
  std::erase_if(group.meetings, [&](const Meeting& meeting) { return !lasts(meeting); });
  const UnwellParts::Part* older = nullptr;
  for (const UnwellParts::Part& part : unwell_.all()) {
    const bool is_of_others = ledger_.is_member.back()[part.component] &&
                              !ledger_.is_member[group.number][part.component];
    if (is_of_others || part.since_s <= account_.owners_after_s) continue;
    if (part.since_s < t_s) {
      older = &part;
    } else if (older != nullptr) {
      group.meetings.push_back({*older, part});
    }
  }
}

bool OwnedLosses::awaits_any() const {
  return std::any_of(groups_.begin(), groups_.end(), [&](const Group& group) {
    return std::any_of(group.meetings.begin(), group.meetings.end(), [&](const Meeting& meeting) {
      return meeting.older.since_s == account_.holder && lasts(meeting);
    });
  });
}

CutSet OwnedLosses::parts_of(const Group& group) const {
  CutSet parts;
  for (const UnwellParts::Part& part : unwell_.all()) {
    if (ledger_.is_member[group.number][part.component]) parts.push_back(part.component);
  }
  if (parts.size() < 2) {
    for (const UnwellParts::Part& part : unwell_.all()) {
      if (!ledger_.is_member.back()[part.component]) parts.push_back(part.component);
    }
  }
  std::sort(parts.begin(), parts.end());
  return parts;
}

void OwnedLosses::count(Group& group, double t_s) {
  const double lost = std::exchange(group.lost, 0.0);
  const double data_losses = std::exchange(group.data_losses, 0.0);
  const std::size_t of_writes = ledger_.harms.lost_writes(group.number);
  const std::size_t of_data = ledger_.harms.data_loss(group.number);
  CutSet parts = parts_of(group);
  Owner owner = account_.owner_of(parts, unwell_);
  if (parts.size() < 2 && !group.meetings.empty()) {
    const auto& [older, younger] = group.meetings.front();
    parts = {std::min(older.component, younger.component),
             std::max(older.component, younger.component)};
    owner = older.since_s;
  }
  if (ledger_.found) {
    // A loss that one failure might have made alone says nothing of the other parts.
    double& alone = ledger_.lost_alone[group.number];
    if (parts.size() < 2) alone = lost;
    if (data_losses > 0) ledger_.found(of_data, parts);
    if (data_losses == 0 && parts.size() > 1 && lost > 10.0 * alone)
      ledger_.found(of_writes, parts);
  }
  if (owner == t_s) owner = kTheRun;  // the copies of this instant begin after the loss
  if (owner == kTheRun && lost > 0) ledger_.run_owns_losses = true;
  if (owner == account_.holder) {
    ledger_.amounts[of_writes] += account_.weight * lost;
    ledger_.amounts[of_data] += account_.weight * data_losses;
    if (lost > 0) ledger_.losses[group.number] += account_.weight;
  }
  const Questions& asked = ledger_.questions;
  if (asked.rpo_writes && lost > *asked.rpo_writes) {
    account_.miss(Objective::rpo_writes, owner, ledger_);
  }
  if (asked.rpo_s && lost > 0 && group.written.reach_s(lost, t_s) > *asked.rpo_s) {
    account_.miss(Objective::rpo_s, owner, ledger_);
  }
}

void OwnedLosses::look(double t_s) {
  for (Group& group : groups_) {
    if (group.compiled->copies->lost != kNone<MeasureId>) note_meetings(group, t_s);
    if (group.lost > 0 || group.data_losses > 0) count(group, t_s);
  }
}

void OwnedLosses::close(double t_s) {
  for (Group& group : groups_) group.lost = group.written.doomed(t_s);
  look(t_s);
}

}  // namespace nines
