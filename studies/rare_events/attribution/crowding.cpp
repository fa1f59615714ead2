#include "studies/rare_events/attribution/crowding.hpp"

#include <algorithm>

namespace nines {

Crowding::Crowding(Ledger& ledger, const Account& account, const ImpairedParts& impaired)
    : ledger_(ledger), account_(account), impaired_(impaired), carries_(ledger.sources.parts()) {
  const System& system = ledger.system;
  for (const CompiledComponent& component : system.components) {
    if (component.carries.size() < 2) continue;
    carries_[index(component.id)] = component.carries;
    if (!cuts_) cuts_.emplace(*system.model, system.services);
  }
}

std::size_t Crowding::carried(std::uint32_t host, const Reading& reading) const {
  return static_cast<std::size_t>(
      std::count_if(carries_[host].begin(), carries_[host].end(),
                    [&](SignalId here) { return reading.value(here); }));
}

void Crowding::note_meetings() {
  const ImpairedParts::Part* older = nullptr;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (carries_[part.part].empty() || part.owner <= account_.owners_after_s) continue;
    const auto is_noted = [&](const Meeting& meeting) { return meeting.older == older->part; };
    if (older != nullptr && std::none_of(now_.meetings.begin(), now_.meetings.end(), is_noted)) {
      now_.meetings.push_back({older->owner, older->part, part.part});
    }
    older = &part;
  }
}

void Crowding::look_after(const Meeting& meeting, const Reading& reading) {
  for (std::size_t s = 0; s < ledger_.harms.services; ++s) {
    for (const std::uint32_t host : cuts_->critical(s, cuts_->down(s, reading), reading)) {
      if (carried(host, reading) < 2) continue;
      now_.owner = meeting.since_s;
      now_.host = host;
      now_.carried = carried(host, reading);
      const auto [first, second] = std::minmax(meeting.older, meeting.younger);
      if (ledger_.found) ledger_.found(ledger_.harms.crowding(), {first, second});
      return;
    }
  }
}

void Crowding::look(const Reading& reading) {
  if (!cuts_) return;
  if (now_.owner != kTrunk && carried(now_.host, reading) < now_.carried) now_.owner = kTrunk;
  const auto is_over = [&](const Meeting& meeting) { return !impaired_.owner_of(meeting.older); };
  for (const Meeting& meeting : now_.meetings) {
    if (now_.owner == kTrunk && is_over(meeting)) look_after(meeting, reading);
  }
  std::erase_if(now_.meetings, is_over);
  note_meetings();
}

}  // namespace nines
