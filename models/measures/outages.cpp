#include "models/measures/outages.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/mechanisms/queueing_crew.hpp"

namespace nines {
namespace {

constexpr std::int32_t kNoService = -1;

}  // namespace

ServiceObjectives MeasureOptions::objectives_for(const std::string& service) const {
  const ServiceObjectives defaults{availability_objective, requests_objective, rto_s};
  const auto it = service_objectives.find(service);
  return it == service_objectives.end() ? defaults : it->second.with_defaults(defaults);
}

OutageObserver::OutageObserver(const Model& model, const std::vector<CompiledService>& services,
                               MeasureOptions options)
    : model_(model),
      services_(services),
      options_(std::move(options)),
      service_of_signal_(model.signals.size(), kNoService),
      outages_(services.size()),
      requests_(services.size()),
      services_of_evaluation_(model.evaluations.size()),
      last_cause_(services.size(), kNoCause),
      cut_finder_(model, services),
      causes_(model, services, cut_finder_),
      availability_violations_(options_.period_s),
      rto_violations_(options_.period_s),
      priced_downtime_s_(services.size(), 0.0) {
  for (std::size_t i = 0; i < services.size(); ++i) {
    service_of_signal_[index(services[i].available)] = static_cast<std::int32_t>(i);
    top_level_count_ += services[i].parent ? 0 : 1;
    objectives_.push_back(services[i].parent ? ServiceObjectives{}
                                             : options_.objectives_for(services[i].name));
    if (!services[i].has_load) continue;
    services_with_load_.push_back(static_cast<std::uint32_t>(i));
    services_of_evaluation_[index(services[i].evaluation)].push_back(services_with_load_.back());
  }
  count_per_service_ =
      std::ranges::any_of(objectives_, &ServiceObjectives::any) &&
      (top_level_count_ > 1 || !options_.service_objectives.empty() || options_.requests_objective);
  take_summary();
}

std::unique_ptr<RunsSummary> OutageObserver::take_summary() {
  auto summary = std::make_unique<RunsSummary>();
  summary->services.resize(services_.size());
  for (ServiceSummary& service : summary->services) {
    service.runs_down_at.resize(options_.sample_times_s.size());
  }
  std::swap(summary, summary_);
  return summary;
}

void OutageObserver::on_run_begin(const Snapshot&) {
  counting_ = false;
  causes_.on_run_begin();
  down_services_.clear();  // the count of instant subscribers restarts with each run
  std::ranges::fill(last_cause_, kNoCause);
}

void OutageObserver::start_counting(const Snapshot& snapshot, std::uint32_t run) {
  run_ = run;
  counting_ = true;
  services_over_rto_.clear();
  open_outages_.clear();
  start_s_ = snapshot.time_s;
  availability_violations_.start_run(start_s_);
  rto_violations_.start_run(start_s_);
  services_without_outage_ = top_level_count_;
  for (const std::uint32_t i : dirty_services_) {
    outages_[i] = OutageState{};
  }
  dirty_services_.clear();
  snapshot.control.instant_subscribers -= static_cast<int>(down_services_.size());
  down_services_.clear();
  for (const std::uint32_t i : services_with_load_) {
    RequestState fresh;
    fresh.rates = requests_[i].rates;
    fresh.since_s = snapshot.time_s;
    fresh.cause = requests_[i].cause;
    requests_[i] = std::move(fresh);
  }
  for (std::size_t i = 0; i < services_.size(); ++i) {
    if (!snapshot.state.value(services_[i].available)) {
      begin_outage(snapshot, i, last_cause_[i], false);
    }
  }
}

void OutageObserver::mark_dirty(std::size_t service) {
  OutageState& outage = outages_[service];
  if (outage.is_dirty) return;
  outage.is_dirty = true;
  outage.was_down_at.assign(options_.sample_times_s.size(), false);
  dirty_services_.push_back(static_cast<std::uint32_t>(service));
}

void OutageObserver::begin_outage(const Snapshot& snapshot, std::size_t service,
                                  std::uint32_t cause, bool is_new) {
  mark_dirty(service);
  OutageState& outage = outages_[service];
  if (is_new) {
    if (outage.outages == 0) {
      outage.first_outage_s = snapshot.time_s - start_s_;
      if (!services_[service].parent && --services_without_outage_ == 0 &&
          options_.until_first_outage) {
        snapshot.control.stop_requested = true;
      }
    } else {
      summary_->services[service].between_outages_s.add(run_, snapshot.time_s - outage.since_s,
                                                        false);
    }
    ++outage.outages;
  }
  outage.up = false;
  outage.outage_counted = is_new;
  outage.cause = cause;
  outage.cause_since_s = snapshot.time_s;
  outage.since_s = snapshot.time_s;
  outage.cut_sets.begin_outage(snapshot.time_s);
  ++snapshot.control.instant_subscribers;
  down_services_.push_back(service);
  outage.crew_phase = 0;
  outage.crew_phase_since_s = snapshot.time_s;
  update_crew_phase(snapshot, service);
  outage.cut_sets.update(cut_finder_, service, snapshot, outage.downtime_by_cut_set);
}

void OutageObserver::end_outage(double t_s, std::size_t service, bool censored) {
  OutageState& outage = outages_[service];
  const double length_s = t_s - outage.since_s;
  outage.downtime_s += length_s;
  if (options_.service_hours)
    outage.service_hours_downtime_s += service_time_s(outage.since_s, t_s);
  if (const auto& priced = services_[service].priced_hours)
    outage.priced_down_s += priced->service_time_s(outage.since_s, t_s);
  if (availability_violations_.is_enabled()) add_downtime_to_periods(outage, t_s);
  outage.downtime_by_cause[outage.cause] += t_s - outage.cause_since_s;
  outage.cut_sets.accumulate(t_s, outage.downtime_by_cut_set);
  if (outage.crew_phase != 0)
    outage.downtime_by_crew_phase[outage.crew_phase] += t_s - outage.crew_phase_since_s;
  for (std::size_t k = 0; k < options_.sample_times_s.size(); ++k) {
    const double at_s = start_s_ + options_.sample_times_s[k];
    if (outage.since_s <= at_s && at_s < t_s) outage.was_down_at[k] = true;
  }
  if (outage.outage_counted) {
    summary_->services[service].outage_durations_s.add(run_, length_s, censored);
    outage.longest_outage_s = std::max(outage.longest_outage_s, length_s);
    if (exceeds_rto(service, length_s)) rto_violations_.add_violation_at(outage.since_s);
  }
  outage.up = true;
  outage.since_s = t_s;
}

void OutageObserver::on_signal_change(const Snapshot& snapshot, SignalId signal, bool value,
                                      SlotId origin) {
  const std::int32_t service = service_of_signal_[index(signal)];
  if (service == kNoService) return;
  const auto i = static_cast<std::size_t>(service);
  if (!value) {
    last_cause_[i] = causes_.find_cause(snapshot, i, static_cast<std::uint32_t>(origin),
                                        CauseFinder::Harm::outage_start);
  }
  if (!counting_) {
    const auto it = open_outages_.find(i);
    if (value && it != open_outages_.end()) {
      if (exceeds_rto(i, snapshot.time_s - it->second)) {
        services_over_rto_.insert(i);
        rto_violations_.add_violation_at(it->second);
      }
      open_outages_.erase(it);
    }
    return;
  }
  if (!value) {
    begin_outage(snapshot, i, last_cause_[i], true);
    return;
  }
  end_outage(snapshot.time_s, i, false);
  --snapshot.control.instant_subscribers;
  std::erase(down_services_, i);
}

void OutageObserver::accumulate_requests(double t_s, std::size_t service) {
  RequestState& requests = requests_[service];
  const double elapsed_s = t_s - requests.since_s;
  requests.since_s = t_s;
  const ServiceNumbers& rates = requests.rates;
  if (!(elapsed_s > 0) || !(rates.offered_per_s > 0)) return;
  requests.offered += rates.offered_per_s * elapsed_s;
  requests.stale += rates.stale_per_s * elapsed_s;
  const double failed_per_s = rates.offered_per_s - rates.served_per_s;
  if (options_.service_hours && services_[service].counts_failed_requests) {
    const double in_hours_s = service_time_s(t_s - elapsed_s, t_s);
    requests.offered_in_hours += rates.offered_per_s * in_hours_s;
    requests.failed_in_hours += std::max(0.0, failed_per_s) * in_hours_s;
  }
  if (failed_per_s > 0) {
    requests.failed += failed_per_s * elapsed_s;
    requests.failed_by_cause[requests.cause] += failed_per_s * elapsed_s;
    if (rates.available > 0) requests.degraded_s += elapsed_s;
  }
  if (std::isinf(rates.response_s)) {
    requests.saturated_s += elapsed_s;
    if (!(rates.available > 0)) requests.saturated_down_s += elapsed_s;
  } else if (services_[service].has_response_times && rates.served_per_s > 0) {
    const double served = rates.served_per_s * elapsed_s;
    requests.responses += served;
    requests.response_sum_s += served * rates.response_s;
    if (rates.response_id == 0.0) return;
    if (requests.weights == nullptr) {
      requests.weights = &summary_->services[service].response_distributions[rates.response_id];
    }
    (*requests.weights)[run_ % CensoredTimes::kRunGroups] += served;
  }
}

void OutageObserver::on_numbers_change(const Snapshot& snapshot, EvaluationId evaluation,
                                       std::span<const double> numbers) {
  for (const std::uint32_t i : services_of_evaluation_[index(evaluation)]) {
    if (counting_) accumulate_requests(snapshot.time_s, i);
    const double* const service_numbers = numbers.data() + services_[i].first_number;
    const auto is_failing = [](const ServiceNumbers& rates) {
      return rates.offered_per_s > rates.served_per_s;
    };
    const bool was_failing = is_failing(requests_[i].rates);
    requests_[i].rates = ServiceNumbers::read(service_numbers);
    if (!was_failing && is_failing(requests_[i].rates)) {
      requests_[i].cause =
          causes_.find_cause(snapshot, i, static_cast<std::uint32_t>(snapshot.root_cause),
                             CauseFinder::Harm::failed_requests);
    }
    requests_[i].weights = nullptr;
  }
}

namespace {

/// Reports an interrupted job as unanswered: in both cases, no operator is working on it.
std::uint32_t reported_phase(IncidentPhase state) {
  return static_cast<std::uint32_t>(
      state == IncidentPhase::interrupted ? IncidentPhase::awaiting_response : state);
}

}  // namespace

/// A task on a group, such as a manual failover, takes precedence, because it ends the outage
/// before the repair does. Otherwise the outage waits for the repair that is furthest along.
std::uint32_t awaited_crew_phase(const Model& model, const CompiledService& service,
                                 const CauseFinder& causes, std::uint32_t cause,
                                 const StateView& state) {
  std::uint32_t repair_phase = 0;
  std::uint32_t other_phase = 0;
  const auto has_root = [&](const auto& predicate) {
    bool any = false;
    causes.for_each_root(cause, [&](std::uint32_t slot, double) { any = any || predicate(slot); });
    return any;
  };
  // Repairs count only if a crew repairs the root cause, or that cause is a script or release.
  bool needs_crew = has_root([&](std::uint32_t slot) { return slot >= model.modes.size(); });
  for (const CompiledService::CrewJobState& job : service.crew_jobs) {
    const std::uint32_t phase = reported_phase(IncidentPhase(state.cell(job.phase)));
    if (phase == 0) continue;
    std::uint32_t& furthest = job.repaired_mode == kNone<ModeId> ? other_phase : repair_phase;
    furthest = std::max(furthest, phase);
    needs_crew = needs_crew || has_root([&](std::uint32_t slot) {
                   return slot == static_cast<std::uint32_t>(job.repaired_mode);
                 });
  }
  return other_phase != 0 ? other_phase : needs_crew ? repair_phase : 0;
}

void OutageObserver::update_crew_phase(const Snapshot& snapshot, std::size_t service) {
  OutageState& outage = outages_[service];
  const std::uint32_t phase =
      awaited_crew_phase(model_, services_[service], causes_, outage.cause, snapshot.state);
  if (phase == outage.crew_phase) return;
  if (outage.crew_phase != 0)
    outage.downtime_by_crew_phase[outage.crew_phase] += snapshot.time_s - outage.crew_phase_since_s;
  outage.crew_phase = phase;
  outage.crew_phase_since_s = snapshot.time_s;
}

void OutageObserver::update_cause(const Snapshot& snapshot, std::size_t service) {
  OutageState& outage = outages_[service];
  const std::uint32_t cause =
      causes_.find_cause(snapshot, service, outage.cause, CauseFinder::Harm::ongoing_outage);
  if (cause == outage.cause) return;
  outage.downtime_by_cause[outage.cause] += snapshot.time_s - outage.cause_since_s;
  outage.cause = cause;
  outage.cause_since_s = snapshot.time_s;
}

void OutageObserver::on_instant(const Snapshot& snapshot) {
  for (const std::size_t service : down_services_) {
    update_cause(snapshot, service);
    outages_[service].cut_sets.update(cut_finder_, service, snapshot,
                                      outages_[service].downtime_by_cut_set);
    update_crew_phase(snapshot, service);
  }
}

double OutageObserver::rto_deadline_s() const {
  double deadline_s = 0.0;
  for (const auto& [service, since_s] : open_outages_) {
    deadline_s = std::max(deadline_s, since_s + objectives_[service].rto_s.value_or(0.0));
  }
  return deadline_s;
}

void OutageObserver::on_run_end(const Snapshot& snapshot) {
  if (counting_) stop_counting(snapshot);
  // An outage that is still open at its deadline has exceeded the RTO.
  for (const auto& [service, since_s] : open_outages_) {
    if (!exceeds_rto(service, snapshot.time_s - since_s)) continue;
    services_over_rto_.insert(service);
    rto_violations_.add_violation_at(since_s);
  }
  summary_->missed_rto += services_over_rto_.empty() ? 0 : 1;
  for (const std::size_t service : services_over_rto_) count_violation(service, Violation::rto);
  if (!services_.empty())
    rto_violations_.flush(Objective::rto, summary_->services.front().keyed_sums);
}

void OutageObserver::finish_requests(double t_s, std::uint32_t i) {
  accumulate_requests(t_s, i);
  const RequestState& requests = requests_[i];
  ServiceSummary& sums = summary_->services[i];
  sums.offered_requests += requests.offered;
  failed_requests_[i] = requests.failed;
  sums.response_time.add(requests.response_sum_s, requests.responses);
  if (requests.degraded_s > 0) sums.degraded_time.add(requests.degraded_s, 0.0);
  if (requests.failed > 0) sums.failed_requests.add(requests.failed, 0.0);
  for (const auto& [cause, failed] : causes_.by_root_fault(requests.failed_by_cause)) {
    sums.keyed_sums[kFailedRequestsByCause][cause].add(failed, requests.failed);
  }
  if (requests.stale > 0) sums.stale_responses.add(requests.stale, 0.0);
  if (requests.saturated_s > 0)
    sums.saturated_time.add(requests.saturated_s, requests.saturated_down_s);
}

/// Returns the time in [from_s, to_s] that counts against the availability objective.
double OutageObserver::service_time_s(double from_s, double to_s) const {
  return options_.service_hours ? options_.service_hours->service_time_s(from_s, to_s)
                                : to_s - from_s;
}

/// True if the downtime from `start_s_` to `until_s` is within the service's objective.
bool OutageObserver::meets_availability(std::size_t service, double until_s) const {
  const OutageState& outage = outages_[service];
  const std::optional<double>& target = objectives_[service].availability;
  const double down_s =
      options_.service_hours ? outage.service_hours_downtime_s : outage.downtime_s;
  return !target || down_s <= (1.0 - *target) * service_time_s(start_s_, until_s);
}

bool OutageObserver::exceeds_rto(std::size_t service, double outage_s) const {
  const std::optional<double>& rto_s = objectives_[service].rto_s;
  return rto_s && outage_s > *rto_s;
}

void OutageObserver::count_violation(std::size_t service, Violation violation) {
  if (!count_per_service_) return;
  summary_->services[service].keyed_sums[kViolatingRuns][static_cast<std::uint32_t>(violation)].add(
      1.0, 0.0);
}

void OutageObserver::check_request_objectives() {
  bool any = false;
  for (const std::uint32_t i : services_with_load_) {
    const std::optional<double>& target = objectives_[i].served_share;
    if (!target || requests_[i].failed <= (1.0 - *target) * requests_[i].offered) continue;
    count_violation(i, Violation::requests);
    any = true;
  }
  if (any) count_violation(0, Violation::requests_any_service);
}

/// Returns whether any service met its availability objective by time, but failed a larger share of
/// requests than that objective allows.
bool OutageObserver::check_availability_by_requests(double until_s) {
  bool any = false;
  for (const std::uint32_t i : services_with_load_) {
    const RequestState& requests = requests_[i];
    const std::optional<double>& target = objectives_[i].availability;
    if (!target || !services_[i].counts_failed_requests || !(requests.degraded_s > 0)) continue;
    const double offered = options_.service_hours ? requests.offered_in_hours : requests.offered;
    const double failed = options_.service_hours ? requests.failed_in_hours : requests.failed;
    if (failed <= (1.0 - *target) * offered || !meets_availability(i, until_s)) continue;
    count_violation(i, Violation::availability_by_requests);
    any = true;
  }
  return any;
}

/// Splits the current outage over the periods that it overlaps.
void OutageObserver::add_downtime_to_periods(OutageState& outage, double until_s) const {
  const std::size_t last = availability_violations_.period_at(until_s);
  if (outage.downtime_by_period_s.size() <= last) outage.downtime_by_period_s.resize(last + 1);
  for (std::size_t period = availability_violations_.period_at(outage.since_s); period <= last;
       ++period) {
    const double from_s = std::max(outage.since_s, availability_violations_.period_start_s(period));
    const double to_s = std::min(until_s, availability_violations_.period_start_s(period + 1));
    if (to_s > from_s) outage.downtime_by_period_s[period] += service_time_s(from_s, to_s);
  }
}

void OutageObserver::check_periods(std::size_t service, double until_s) {
  const OutageState& outage = outages_[service];
  const std::optional<double>& target = objectives_[service].availability;
  if (!target) return;
  for (std::size_t period = 0; period < outage.downtime_by_period_s.size(); ++period) {
    const double end_s = std::min(until_s, availability_violations_.period_start_s(period + 1));
    const double elapsed_s = service_time_s(availability_violations_.period_start_s(period), end_s);
    if (outage.downtime_by_period_s[period] > (1.0 - *target) * elapsed_s) {
      availability_violations_.add_violation(period);
    }
  }
}

void OutageObserver::add_attribution(const OutageState& outage, ServiceSummary& sums) const {
  std::map<std::uint32_t, double> by_category;
  for (const auto& [cause, down_s] : causes_.by_root_fault(outage.downtime_by_cause)) {
    if (!(down_s > 0)) continue;
    sums.downtime_by_cause[cause].add(down_s, outage.downtime_s);
    by_category[model_.cause_category_of(SlotId(cause))] += down_s;
  }
  for (const auto& [category, down_s] : by_category) {
    sums.keyed_sums[kDowntimeByCategory][category].add(down_s, outage.downtime_s);
  }
  for (const auto& [phase, down_s] : outage.downtime_by_crew_phase) {
    if (down_s > 0) sums.keyed_sums[kDowntimeByCrewPhase][phase].add(down_s, outage.downtime_s);
  }
  for (const auto& [cut_set, down_s] : outage.downtime_by_cut_set) {
    if (down_s > 0) sums.downtime_by_cut_set[cut_set].add(down_s, outage.downtime_s);
  }
}

void OutageObserver::stop_counting(const Snapshot& snapshot) {
  counting_ = false;
  const double horizon_s = snapshot.time_s - start_s_;
  RunsSummary& summary = *summary_;
  ++summary.runs;
  ++summary.runs_by_group[run_ % CensoredTimes::kRunGroups];
  summary.observed_s += horizon_s;
  bool availability_met = true;
  for (const std::size_t i : down_services_) {
    const OutageState& outage = outages_[i];
    if (objectives_[i].rto_s && outage.outage_counted &&
        !exceeds_rto(i, snapshot.time_s - outage.since_s)) {
      open_outages_[i] = outage.since_s;
    }
    end_outage(snapshot.time_s, i, true);
  }
  snapshot.control.instant_subscribers -= static_cast<int>(down_services_.size());
  down_services_.clear();
  for (const std::uint32_t i : services_with_load_) finish_requests(snapshot.time_s, i);
  count_violation(0, Violation::runs_checked);
  check_request_objectives();
  std::ranges::fill(priced_downtime_s_, 0.0);
  for (const std::uint32_t i : dirty_services_) {
    OutageState& outage = outages_[i];
    ServiceSummary& sums = summary.services[i];
    priced_downtime_s_[i] = services_[i].priced_hours ? outage.priced_down_s : outage.downtime_s;
    if (outage.priced_down_s > 0)
      sums.keyed_sums[kPricedDowntime][0].add(outage.priced_down_s, 0.0);
    const auto outages = static_cast<double>(outage.outages);
    if (outage.outages > 0 && snapshot.time_s > outage.since_s) {
      sums.between_outages_s.add(run_, snapshot.time_s - outage.since_s, true);
    }
    if (outage.downtime_s > 0 || outage.outages > 0) {
      sums.downtime.add(outage.downtime_s, outages);
      sums.downtime_per_run_s.add(outage.downtime_s);
      sums.runs_with_downtime += outage.downtime_s > 0 ? 1 : 0;
    }
    if (outage.outages > 0) {
      ++sums.runs_with_outage;
      sums.outage_counts.add(outages, outages);
      ++sums.runs_by_outage_count[outage.outages];
      sums.first_outage_s.add(run_, outage.first_outage_s, false);
      sums.first_outage_time.add(outage.first_outage_s, 1.0);
    }
    for (std::size_t k = 0; k < outage.was_down_at.size(); ++k) {
      sums.runs_down_at[k] += outage.was_down_at[k] ? 1 : 0;
    }
    add_attribution(outage, sums);
    if (services_[i].parent) continue;  // sub-services have no objectives
    if (outage.service_hours_downtime_s > 0) {
      sums.keyed_sums[std::string(kAvailabilityInServiceHours.key)][0].add(
          outage.service_hours_downtime_s, 0.0);
    }
    if (!meets_availability(i, snapshot.time_s)) {
      availability_met = false;
      count_violation(i, Violation::availability);
    }
    check_periods(i, snapshot.time_s);
    if (exceeds_rto(i, outage.longest_outage_s)) services_over_rto_.insert(i);
  }
  summary.missed_availability += availability_met ? 0 : 1;
  if (check_availability_by_requests(snapshot.time_s) && availability_met) {
    const auto violation = static_cast<std::uint32_t>(Violation::availability_by_requests_any);
    summary.services.front().keyed_sums[kViolatingRuns][violation].add(1.0, 0.0);
  }
  if (!services_.empty())
    availability_violations_.flush(Objective::availability, summary.services.front().keyed_sums);
  if (options_.record_each_run) add_outcomes(summary);
}

void OutageObserver::add_outcomes(RunsSummary& summary) const {
  for (std::uint32_t i = 0; i < services_.size(); ++i) {
    const OutageState& outage = outages_[i];
    if (services_[i].parent) continue;
    summary.outcomes.push_back({run_, i, outage.downtime_s, outage.is_dirty ? outage.outages : 0,
                                outage.is_dirty ? outage.longest_outage_s : 0.0,
                                requests_[i].failed});
  }
}

}  // namespace nines
