#include "studies/rare_events/attribution/outages.hpp"

#include <algorithm>
#include <iterator>

namespace nines {

OutageAttribution::OutageAttribution(HarmLedger& ledger, HarmAccount& account,
                                     const ImpairedParts& impaired, const EpisodeTracker& episodes)
    : ledger_(ledger),
      account_(account),
      impaired_(impaired),
      episodes_(episodes),
      service_by_signal_(ledger.system.model->signals.size(), kNoService),
      last_cause_(ledger.harm_index.service_count, kNoCause),
      history_(ledger.harm_index.service_count) {
  for (std::size_t s = 0; s < history_.size(); ++s) {
    service_by_signal_[index(ledger.system.services[s].available)] = static_cast<std::int32_t>(s);
  }
}

void OutageAttribution::on_run_begin() {
  std::fill(last_cause_.begin(), last_cause_.end(), kNoCause);
  availability_changes_.clear();
}

void OutageAttribution::on_signal_change(const Snapshot& snapshot, SignalId signal, bool value,
                                         SlotId root_cause) {
  const std::int32_t service = service_by_signal_[index(signal)];
  if (service == kNoService) return;
  const auto i = static_cast<std::uint32_t>(service);
  if (!value) {
    last_cause_[i] = ledger_.cause_finder.find_cause(
        snapshot, i, static_cast<std::uint32_t>(root_cause), CauseFinder::Harm::outage_start);
  }
  availability_changes_.emplace_back(i, value);
}

void OutageAttribution::begin_trunk(const Snapshot& snapshot) {
  availability_changes_.clear();
  open_outages_.clear();
  std::fill(history_.begin(), history_.end(), ServiceHistory{});
  for (std::uint32_t i = 0; i < history_.size(); ++i) {
    if (snapshot.state.value(ledger_.system.services[i].available)) continue;
    open_outages_.push_back({.service = i, .start_s = snapshot.time_s, .cause = last_cause_[i]});
    assign_multi_failure_owner(open_outages_.back(), snapshot.state);
    assign_single_failure_owner(open_outages_.back());
    update_accounting(open_outages_.back(), snapshot);
  }
}

void OutageAttribution::restart_counting(double t_s) {
  std::fill(history_.begin(), history_.end(), ServiceHistory{});
  for (Outage& outage : open_outages_) {
    outage.start_s = t_s;
    outage.has_observed_start = false;
  }
}

void OutageAttribution::copy_from(const OutageAttribution& trunk, const Snapshot& snapshot) {
  availability_changes_.clear();
  history_ = trunk.history_;
  open_outages_ = trunk.open_outages_;
  for (Outage& outage : open_outages_) {
    outage.is_counted = false;
    update_accounting(outage, snapshot);
  }
}

void OutageAttribution::end_instant(const Snapshot& snapshot, HarmOwner default_owner) {
  for (const auto& [service, value] : availability_changes_) {
    if (!value) {
      open_outages_.push_back(
          {.service = service,
           .start_s = snapshot.time_s,
           .cause = last_cause_[service],
           .has_observed_start = true,
           .is_first_in_run = !std::exchange(history_[service].had_outage, true),
           .owner = default_owner});
      continue;
    }
    const auto ended = std::find_if(open_outages_.begin(), open_outages_.end(),
                                    [ended_service = service](const Outage& outage) {
                                      return outage.service == ended_service;
                                    });
    if (ended == open_outages_.end()) continue;
    end_outage(*ended, snapshot.time_s);
    open_outages_.erase(ended);
  }
  availability_changes_.clear();
  for (Outage& outage : open_outages_) {
    const bool may_have_cut_set = impaired_.all().size() > 1 || ledger_.on_set_found;
    if (!outage.is_multi_failure && may_have_cut_set)
      assign_multi_failure_owner(outage, snapshot.state);
    assign_single_failure_owner(outage);
    update_accounting(outage, snapshot);
  }
}

/// Returns the parts that cause a multi-failure delay: the impaired members of the waiting group,
/// and impaired parts outside any group, such as a witness or a link. Empty for other delays.
CutSet OutageAttribution::parts_behind_delay(std::size_t service, const CutSet& delay) {
  const auto& waits = ledger_.system.services[service].waits;
  const bool has_signal = !delay.empty() && delay.front() - kFirstWait < waits.size();
  const SignalId signal = has_signal ? waits[delay.front() - kFirstWait].signal : kNone<SignalId>;
  const auto& groups = ledger_.system.groups;
  const auto group =
      std::find_if(groups.begin(), groups.end(), [&](const CompiledGroup& candidate) {
        return std::any_of(candidate.waits.begin(), candidate.waits.end(),
                           [&](const auto& group_wait) { return group_wait.first == signal; });
      });
  if (group != groups.end() && group->queue) {  // a queue fills when its consumers are impaired
    CutSet backends = ledger_.largest_impaired_group(impaired_);
    if (!backends.empty()) return backends;
  }
  if (ledger_.single_failure_delays.contains({service, delay})) return {};
  const auto& is_member = ledger_.is_group_member[static_cast<std::size_t>(group - groups.begin())];
  CutSet parts;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (is_member[part.id] || !ledger_.is_group_member.back()[part.id]) parts.push_back(part.id);
  }
  if (parts.size() > 1) return parts;
  if (ledger_.is_learning_delays) ledger_.single_failure_delays.emplace(service, delay);
  return {};
}

/// Returns a minimal set of impaired parts that causes the outage. The oldest are dropped first.
CutSet OutageAttribution::responsible_parts(const Outage& outage, const StateView& state_view) {
  down_parts_.clear();
  ledger_.owner_cut_finder.append_down(outage.service, state_view, down_parts_);
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.is_up) down_parts_.push_back(part.id);
  }
  const auto onset_order = [&](std::uint32_t c) {
    return std::pair(impaired_.owner_of(c).value_or(kBeforeTheRun), c);
  };
  std::sort(down_parts_.begin(), down_parts_.end(),
            [&](auto a, auto b) { return onset_order(a) < onset_order(b); });
  CutSet cut = ledger_.owner_cut_finder.minimal_cut(outage.service, down_parts_, state_view);
  const CompiledService& service = ledger_.system.services[outage.service];
  const auto& waits = service.waits;
  for (std::uint32_t& part : cut) {
    if (part < kFirstWait || part - kFirstWait >= waits.size()) continue;
    part = impaired_.component_in_maintenance(waits[part - kFirstWait].signal).value_or(part);
  }
  const auto is_wait = [](std::uint32_t part) { return part >= kFirstWait; };
  if (!std::all_of(cut.begin(), cut.end(), is_wait)) {
    std::erase_if(cut, is_wait);
  } else {
    const CutSet delay = std::exchange(cut, {});
    // No single recovery ends the outage. If data was lost, attribute it to the parts missing data.
    std::copy_if(down_parts_.begin(), down_parts_.end(), std::back_inserter(cut),
                 [&](std::uint32_t c) { return !impaired_.has_data(c, state_view); });
    if (cut.empty() && delay.size() < 2) cut = parts_behind_delay(outage.service, delay);
  }
  std::sort(cut.begin(), cut.end());
  cut.erase(std::unique(cut.begin(), cut.end()), cut.end());
  if (!cut.empty()) ledger_.add_surges(HarmIndex::downtime(outage.service), impaired_, cut);
  return cut;
}

void OutageAttribution::assign_multi_failure_owner(Outage& outage, const StateView& state_view) {
  const CutSet parts = responsible_parts(outage, state_view);
  if (ledger_.on_set_found && !parts.empty())
    ledger_.on_set_found(HarmIndex::downtime(outage.service), parts);
  const HarmOwner owner = account_.owner_of(parts, impaired_);
  if (owner == kTrunk) return;
  outage.owner = owner;
  outage.is_multi_failure = true;
  outage.is_unlisted =
      owner == account_.counted_owner && ledger_.is_planned_set && !ledger_.is_planned_set(parts);
}

void OutageAttribution::assign_single_failure_owner(Outage& outage) const {
  if (outage.is_multi_failure) return;
  outage.owner = episodes_.single_failure_owner(root_fault_of(ledger_.cause_finder, outage.cause),
                                                outage.owner);
}

void OutageAttribution::update_accounting(Outage& outage, const Snapshot& snapshot) {
  ++ledger_.outage_update_count;
  const std::uint32_t cause = ledger_.cause_finder.find_cause(
      snapshot, outage.service, outage.cause, CauseFinder::Harm::ongoing_outage);
  if (cause != outage.cause) {
    accumulate_downtime(outage, snapshot.time_s);
    outage.cause = cause;
  }
  const bool is_own = outage.owner == account_.counted_owner;
  ServiceTotals& totals = ledger_.services[outage.service];
  if (is_own != outage.is_counted) {
    accumulate_downtime(outage, snapshot.time_s);
    outage.is_counted = is_own;
    outage.counted_until_s = snapshot.time_s;
    outage.cut_set_tracker.begin_outage(snapshot.time_s);
    if (is_own && outage.has_observed_start && outage.start_s == snapshot.time_s) {
      totals.outages += account_.weight;
      if (outage.is_first_in_run) totals.first_outages += account_.weight;
    }
  }
  if (!is_own || ledger_.on_set_found) return;  // a search needs no breakdown by cause
  const std::uint32_t crew_phase =
      awaited_crew_phase(*ledger_.system.model, ledger_.system.services[outage.service],
                         ledger_.cause_finder, outage.cause, snapshot.state);
  if (crew_phase != outage.crew_phase) accumulate_downtime(outage, snapshot.time_s);
  outage.crew_phase = crew_phase;
  outage.cut_set_tracker.update(ledger_.cut_finder, outage.service, snapshot,
                                totals.downtime_by_cut_set, account_.weight);
}

double OutageAttribution::service_time_s(double from_s, double to_s) const {
  const auto& hours = ledger_.measure_options.service_hours;
  return hours ? hours->service_time_s(from_s, to_s) : to_s - from_s;
}

void OutageAttribution::accumulate_downtime(Outage& outage, double t_s) {
  if (!outage.is_counted) return;
  ServiceTotals& totals = ledger_.services[outage.service];
  const double from_s = std::exchange(outage.counted_until_s, t_s);
  const double weighted_s = account_.weight * (t_s - from_s);
  outage.cut_set_tracker.accumulate(t_s, totals.downtime_by_cut_set, account_.weight);
  if (!(weighted_s > 0)) return;
  ledger_.add_harm(HarmIndex::downtime(outage.service), account_, t_s - from_s);
  if (outage.crew_phase != 0) totals.downtime_by_crew_phase[outage.crew_phase] += weighted_s;
  totals.downtime_by_cause[outage.cause] += weighted_s;
  totals.service_hours_downtime_s += account_.weight * service_time_s(from_s, t_s);
  if (const auto& priced_hours = ledger_.system.services[outage.service].priced_hours)
    totals.priced_downtime_s += account_.weight * priced_hours->service_time_s(from_s, t_s);
  if (outage.is_unlisted) totals.unlisted_downtime_s += weighted_s;
}

void OutageAttribution::accumulate_downtime(double t_s) {
  for (Outage& outage : open_outages_) accumulate_downtime(outage, t_s);
}

/// Ends an outage. Its last owner counts its duration and the objectives that it violates.
void OutageAttribution::end_outage(Outage& outage, double t_s) {
  accumulate_downtime(outage, t_s);
  if (!outage.is_multi_failure) ledger_.has_single_failure_outage = true;
  const double duration_s = t_s - outage.start_s;
  if (outage.is_counted && outage.has_observed_start) {
    ledger_.services[outage.service].outage_durations_s.push_back(
        {duration_s, account_.weight, outage.is_censored});
  }
  if (ledger_.system.services[outage.service].parent) return;
  const ServiceObjectives objectives =
      ledger_.measure_options.objectives_for(ledger_.system.services[outage.service].name);
  if (objectives.rto_s && outage.has_observed_start && duration_s > *objectives.rto_s) {
    account_.record_violation(Objective::rto, outage.owner, ledger_);
  }
  if (!objectives.availability) return;
  double& downtime_s = history_[outage.service].downtime_s;
  downtime_s += service_time_s(outage.start_s, t_s);
  const double allowed_s =
      (1.0 - *objectives.availability) * service_time_s(account_.count_start_s, account_.horizon_s);
  if (downtime_s > allowed_s)
    account_.record_violation(Objective::availability, outage.owner, ledger_);
}

void OutageAttribution::end_run(double t_s) {
  for (Outage& outage : open_outages_) {
    outage.is_censored = true;
    end_outage(outage, t_s);
  }
}

bool OutageAttribution::is_counting_outage() const {
  return std::any_of(open_outages_.begin(), open_outages_.end(),
                     [](const Outage& outage) { return outage.is_counted; });
}

const HarmOwner* OutageAttribution::owner_of(std::size_t service) const {
  for (const Outage& outage : open_outages_) {
    if (outage.service == service) return &outage.owner;
  }
  return nullptr;
}

}  // namespace nines
