#include "studies/copies/owned/crowding.hpp"

#include <algorithm>

namespace nines {

Crowding::Crowding(Ledger& ledger, const Account& account, const UnwellParts& unwell)
    : ledger_(ledger),
      account_(account),
      unwell_(unwell),
      carries_(ledger.system.model->components.size()) {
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
  const UnwellParts::Part* older = nullptr;
  for (const UnwellParts::Part& part : unwell_.all()) {
    if (carries_[part.component].empty() || part.since_s <= account_.owners_after_s) continue;
    const auto is_noted = [&](const Meeting& meeting) { return meeting.older == older->component; };
    if (older != nullptr && std::none_of(now_.meetings.begin(), now_.meetings.end(), is_noted)) {
      now_.meetings.push_back({older->since_s, older->component, part.component});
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
  if (now_.owner != kTheRun && carried(now_.host, reading) < now_.carried) now_.owner = kTheRun;
  const auto is_over = [&](const Meeting& meeting) { return !unwell_.since_s(meeting.older); };
  for (const Meeting& meeting : now_.meetings) {
    if (now_.owner == kTheRun && is_over(meeting)) look_after(meeting, reading);
  }
  std::erase_if(now_.meetings, is_over);
  note_meetings();
}

}  // namespace nines
