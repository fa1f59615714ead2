#include "studies/rare_events/attribution/losses.hpp"

#include <algorithm>
#include <utility>

namespace nines {

OwnedLosses::OwnedLosses(Ledger& ledger, Account& account, const ImpairedParts& impaired,
                         const Episodes& episodes)
    : ledger_(ledger), account_(account), impaired_(impaired), episodes_(episodes) {
  for (std::size_t g = 0; g < ledger.harms.groups; ++g) {
    if (ledger.system.groups[g].copies) groups_.push_back({g, &ledger.system.groups[g]});
  }
}

void OwnedLosses::run_begins(double t_s) {
  for (Group& group : groups_) group.written.begin(t_s);
}

void OwnedLosses::earned(const Moment& moment, MeasureId measure, double amount) {
  if (!(amount > 0)) return;
  for (Group& group : groups_) {
    const CompiledGroup::Copies& copies = *group.compiled->copies;
    if (measure != copies.lost && measure != copies.data_losses) continue;
    group.cause = moment.origin;
    if (measure == copies.lost) {
      group.lost += amount;
    } else {
      group.data_losses += 1.0;
    }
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
      per_s += reading.number(source.evaluation, source.number);
      if (is_split) to_former_per_s += reading.number(source.evaluation, source.former);
    }
    group.written.write(moment.t_s, per_s);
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
    groups_[i].written.copy_from(run.groups_[i].written);
    groups_[i].lost = groups_[i].data_losses = 0.0;
    groups_[i].meetings = run.groups_[i].meetings;
  }
}

bool OwnedLosses::lasts(const Meeting& meeting) const {
  return impaired_.owner_of(meeting.younger.part) == meeting.younger.owner;
}

void OwnedLosses::note_meetings(Group& group, double t_s) const {
  std::erase_if(group.meetings, [&](const Meeting& meeting) { return !lasts(meeting); });
  const ImpairedParts::Part* older = nullptr;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    const bool is_of_others =
        ledger_.is_member.back()[part.part] && !ledger_.is_member[group.number][part.part];
    if (is_of_others || part.owner <= account_.owners_after_s) continue;
    if (part.owner < t_s) {
      older = &part;
    } else if (older != nullptr) {
      group.meetings.push_back({*older, part});
    }
  }
}

bool OwnedLosses::awaits_any() const {
  return std::any_of(groups_.begin(), groups_.end(), [&](const Group& group) {
    return std::any_of(group.meetings.begin(), group.meetings.end(), [&](const Meeting& meeting) {
      return meeting.older.owner == account_.holder && lasts(meeting);
    });
  });
}

CutSet OwnedLosses::parts_of(const Group& group) const {
  CutSet parts;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (ledger_.is_member[group.number][part.part]) parts.push_back(part.part);
  }
  if (parts.size() < 2) {
    for (const ImpairedParts::Part& part : impaired_.all()) {
      if (!ledger_.is_member.back()[part.part]) parts.push_back(part.part);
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
  Owner owner = account_.owner_of(parts, impaired_);
  if (parts.size() < 2 && !group.meetings.empty()) {
    const auto& [older, younger] = group.meetings.front();
    parts = {std::min(older.part, younger.part), std::max(older.part, younger.part)};
    owner = older.owner;
  }
  if (ledger_.found) {
    // A loss that one failure might have made alone says nothing of the other parts.
    double& alone = ledger_.lost_alone[group.number];
    if (parts.size() < 2) alone = lost;
    if (data_losses > 0) ledger_.found(of_data, parts);
    if (data_losses == 0 && parts.size() > 1 && lost > 10.0 * alone)
      ledger_.found(of_writes, parts);
  }
  if (owner == t_s) owner = kTrunk;  // the branches of an onset begin after its instant
  if (owner == kTrunk) {
    ledger_.has_single_loss = ledger_.has_single_loss || lost > 0;
    owner = episodes_.owner_of_single(group.cause);
  }
  const double reach_s = lost > 0 ? group.written.reach_s(lost, t_s) : 0.0;
  if (owner == account_.holder) {
    ledger_.count(of_writes, account_, lost);
    ledger_.count(of_data, account_, data_losses);
    if (lost > 0) {
      ledger_.groups[group.number].writes.push_back({lost, account_.weight});
      ledger_.groups[group.number].reach_s.push_back({reach_s, account_.weight});
    }
  }
  const Questions& asked = ledger_.questions;
  // An array counts no writes; the loss of its data violates every recovery point objective.
  const bool is_array_lost = data_losses > 0 && group.compiled->copies->lost == kNone<MeasureId>;
  if (asked.rpo_writes && (is_array_lost || lost > *asked.rpo_writes))
    account_.violate(Objective::rpo_writes, owner, ledger_);
  if (asked.rpo_s && (is_array_lost || reach_s > *asked.rpo_s))
    account_.violate(Objective::rpo_s, owner, ledger_);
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
