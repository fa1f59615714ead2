#include "studies/rare_events/attribution/outages.hpp"

#include <algorithm>
#include <iterator>

namespace nines {

OwnedOutages::OwnedOutages(Ledger& ledger, Account& account, const ImpairedParts& impaired,
                           const Episodes& episodes)
    : ledger_(ledger),
      account_(account),
      impaired_(impaired),
      episodes_(episodes),
      service_of_signal_(ledger.system.model->signals.size(), kNotOurs),
      last_cause_(ledger.harms.services, kNoCause),
      past_(ledger.harms.services) {
  for (std::size_t s = 0; s < past_.size(); ++s) {
    service_of_signal_[index(ledger.system.services[s].available)] = static_cast<std::int32_t>(s);
  }
}

void OwnedOutages::run_begins() {
  std::fill(last_cause_.begin(), last_cause_.end(), kNoCause);
  changed_.clear();
}

void OwnedOutages::signal_changed(const Moment& moment, SignalId signal, bool value,
                                  SlotId origin) {
  const std::int32_t service = service_of_signal_[index(signal)];
  if (service == kNotOurs) return;
  const auto i = static_cast<std::uint32_t>(service);
  if (!value) {
    last_cause_[i] =
        ledger_.causes.find(moment, i, static_cast<std::uint32_t>(origin), Causes::Of::outage);
  }
  changed_.emplace_back(i, value);
}

void OwnedOutages::open(const Moment& moment) {
  changed_.clear();
  outages_.clear();
  std::fill(past_.begin(), past_.end(), Past{});
  for (std::uint32_t i = 0; i < past_.size(); ++i) {
    if (moment.reading.value(ledger_.system.services[i].available)) continue;
    outages_.push_back({.service = i, .since_s = moment.t_s, .cause = last_cause_[i]});
    find_owner(outages_.back(), moment.reading);
    find_single_owner(outages_.back());
    judge(outages_.back(), moment);
  }
}

void OwnedOutages::reopen(double t_s) {
  std::fill(past_.begin(), past_.end(), Past{});
  for (Outage& outage : outages_) {
    outage.since_s = t_s;
    outage.begins = false;
  }
}

void OwnedOutages::copy_from(const OwnedOutages& run, const Moment& moment) {
  changed_.clear();
  past_ = run.past_;
  outages_ = run.outages_;
  for (Outage& outage : outages_) {
    outage.counted = false;
    judge(outage, moment);
  }
}

void OwnedOutages::look(const Moment& moment, Owner otherwise) {
  for (const auto& [service, value] : changed_) {
    if (!value) {
      outages_.push_back({.service = service,
                          .since_s = moment.t_s,
                          .cause = last_cause_[service],
                          .begins = true,
                          .is_first = !std::exchange(past_[service].had_outage, true),
                          .owner = otherwise});
      continue;
    }
    const auto ended = std::find_if(outages_.begin(), outages_.end(),
                                    [ended_service = service](const Outage& outage) {
                                      return outage.service == ended_service;
                                    });
    if (ended == outages_.end()) continue;
    end(*ended, moment.t_s);
    outages_.erase(ended);
  }
  changed_.clear();
  for (Outage& outage : outages_) {
    const bool needs_look = impaired_.all().size() > 1 || ledger_.found;
    if (!outage.by_several && needs_look) find_owner(outage, moment.reading);
    find_single_owner(outage);
    judge(outage, moment);
  }
}

/// Of a wait that is not usual: the impaired members of the group that waits, and the impaired
/// parts that are members of no group, such as a witness or a link.
CutSet OwnedOutages::behind_wait(std::size_t service, const CutSet& wait) {
  const auto& waits = ledger_.system.services[service].waits;
  const bool has_signal = !wait.empty() && wait.front() - kWait < waits.size();
  const SignalId signal = has_signal ? waits[wait.front() - kWait].signal : kNone<SignalId>;
  const auto& groups = ledger_.system.groups;
  const auto group = std::find_if(groups.begin(), groups.end(), [&](const CompiledGroup& each) {
    return std::any_of(each.waits.begin(), each.waits.end(),
                       [&](const auto& its) { return its.first == signal; });
  });
  if (group != groups.end() && group->buffer) {  // a queue is filled by the groups behind it
    CutSet behind = ledger_.largest_impaired_group(impaired_);
    if (!behind.empty()) return behind;
  }
  if (ledger_.usual_waits.contains({service, wait})) return {};
  const auto& is_member = ledger_.is_member[static_cast<std::size_t>(group - groups.begin())];
  CutSet parts;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (is_member[part.part] || !ledger_.is_member.back()[part.part]) parts.push_back(part.part);
  }
  if (parts.size() > 1) return parts;
  if (ledger_.learns_waits) ledger_.usual_waits.emplace(service, wait);
  return {};
}

/// The impaired parts are thinned, the oldest first.
CutSet OwnedOutages::parts_of(const Outage& outage, const Reading& reading) {
  down_.clear();
  ledger_.owners.add_down(outage.service, reading, down_);
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.is_up) down_.push_back(part.part);
  }
  const auto age = [&](std::uint32_t c) {
    return std::pair(impaired_.owner_of(c).value_or(kBeforeTheRun), c);
  };
  std::sort(down_.begin(), down_.end(), [&](auto a, auto b) { return age(a) < age(b); });
  CutSet cut = ledger_.owners.thinned(outage.service, down_, reading);
  const CompiledService& service = ledger_.system.services[outage.service];
  const auto& waits = service.waits;
  for (std::uint32_t& part : cut) {
    if (part < kWait || part - kWait >= waits.size()) continue;
    part = impaired_.away_by(waits[part - kWait].signal).value_or(part);
  }
  const auto is_wait = [](std::uint32_t part) { return part >= kWait; };
  if (!std::all_of(cut.begin(), cut.end(), is_wait)) {
    std::erase_if(cut, is_wait);
  } else {
    const CutSet wait = std::exchange(cut, {});
    // Data are lost, and no part brings them back: of those that lacked theirs.
    std::copy_if(down_.begin(), down_.end(), std::back_inserter(cut),
                 [&](std::uint32_t c) { return !impaired_.has_data(c, reading); });
    if (cut.empty() && wait.size() < 2) cut = behind_wait(outage.service, wait);
  }
  std::sort(cut.begin(), cut.end());
  cut.erase(std::unique(cut.begin(), cut.end()), cut.end());
  if (!cut.empty()) ledger_.add_surges(Harms::downtime(outage.service), impaired_, cut);
  return cut;
}

void OwnedOutages::find_owner(Outage& outage, const Reading& reading) {
  const CutSet parts = parts_of(outage, reading);
  if (ledger_.found && !parts.empty()) ledger_.found(Harms::downtime(outage.service), parts);
  const Owner owner = account_.owner_of(parts, impaired_);
  if (owner == kTrunk) return;
  outage.owner = owner;
  outage.by_several = true;
  outage.unlisted = owner == account_.holder && ledger_.is_listed && !ledger_.is_listed(parts);
}

void OwnedOutages::find_single_owner(Outage& outage) const {
  if (outage.by_several) return;
  outage.owner = episodes_.owner_of_single(root_of(ledger_.causes, outage.cause), outage.owner);
}

void OwnedOutages::judge(Outage& outage, const Moment& moment) {
  ++ledger_.looks_at_outages;
  const std::uint32_t cause =
      ledger_.causes.find(moment, outage.service, outage.cause, Causes::Of::outage_so_far);
  if (cause != outage.cause) {
    settle(outage, moment.t_s);
    outage.cause = cause;
  }
  const bool ours = outage.owner == account_.holder;
  ServiceTotals& seen = ledger_.services[outage.service];
  if (ours != outage.counted) {
    settle(outage, moment.t_s);
    outage.counted = ours;
    outage.counted_s = moment.t_s;
    outage.kept.begin(moment.t_s);
    if (ours && outage.begins && outage.since_s == moment.t_s) {
      seen.outages += account_.weight;
      if (outage.is_first) seen.first_outages += account_.weight;
    }
  }
  if (!ours || ledger_.found) return;  // a search needs no blame
  const std::uint32_t work =
      awaited_work(*ledger_.system.model, ledger_.system.services[outage.service], ledger_.causes,
                   outage.cause, moment.reading);
  if (work != outage.work) settle(outage, moment.t_s);
  outage.work = work;
  outage.kept.look(ledger_.cuts, outage.service, moment, seen.by_set, account_.weight);
}

double OwnedOutages::in_hours_s(double from_s, double to_s) const {
  const auto& hours = ledger_.questions.hours;
  return hours ? hours->counted_s(from_s, to_s) : to_s - from_s;
}

void OwnedOutages::settle(Outage& outage, double t_s) {
  if (!outage.counted) return;
  ServiceTotals& seen = ledger_.services[outage.service];
  const double from_s = std::exchange(outage.counted_s, t_s);
  const double time_s = account_.weight * (t_s - from_s);
  outage.kept.settle(t_s, seen.by_set, account_.weight);
  if (!(time_s > 0)) return;
  ledger_.count(Harms::downtime(outage.service), account_, t_s - from_s);
  if (outage.work != 0) seen.by_work[outage.work] += time_s;
  seen.by_cause[outage.cause] += time_s;
  seen.in_hours_s += account_.weight * in_hours_s(from_s, t_s);
  if (const auto& priced = ledger_.system.services[outage.service].priced_hours)
    seen.priced_s += account_.weight * priced->counted_s(from_s, t_s);
  if (outage.unlisted) seen.unlisted_s += time_s;
}

void OwnedOutages::settle(double t_s) {
  for (Outage& outage : outages_) settle(outage, t_s);
}

/// The last owner counts the length of an outage, and the objectives that it misses.
void OwnedOutages::end(Outage& outage, double t_s) {
  settle(outage, t_s);
  if (!outage.by_several) ledger_.has_single_outage = true;
  const double length_s = t_s - outage.since_s;
  if (outage.counted && outage.begins) {
    ledger_.services[outage.service].lengths_s.push_back(
        {length_s, account_.weight, outage.cut_off});
  }
  if (ledger_.system.services[outage.service].part_of) return;
  const ServiceObjectives asked =
      ledger_.questions.of(ledger_.system.services[outage.service].name);
  if (asked.rto_s && outage.begins && length_s > *asked.rto_s) {
    account_.violate(Objective::rto, outage.owner, ledger_);
  }
  if (!asked.availability) return;
  double& down_s = past_[outage.service].down_s;
  down_s += in_hours_s(outage.since_s, t_s);
  const double allowed_s =
      (1.0 - *asked.availability) * in_hours_s(account_.opened_s, account_.horizon_s);
  if (down_s > allowed_s) account_.violate(Objective::availability, outage.owner, ledger_);
}

void OwnedOutages::close(double t_s) {
  for (Outage& outage : outages_) {
    outage.cut_off = true;
    end(outage, t_s);
  }
}

bool OwnedOutages::any_counted() const {
  return std::any_of(outages_.begin(), outages_.end(),
                     [](const Outage& outage) { return outage.counted; });
}

const Owner* OwnedOutages::owner_of(std::size_t service) const {
  for (const Outage& outage : outages_) {
    if (outage.service == service) return &outage.owner;
  }
  return nullptr;
}

}  // namespace nines
