#include "models/measures/outages.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/mechanisms/queueing_crew.hpp"

namespace nines {
namespace {

constexpr std::int32_t kNotOurs = -1;

}  // namespace

ServiceObjectives Questions::of(const std::string& service) const {
  const ServiceObjectives of_all{availability_objective, requests_objective, rto_s};
  const auto at = own.find(service);
  return at == own.end() ? of_all : at->second.or_else(of_all);
}

OutageObserver::OutageObserver(const Model& model, const std::vector<CompiledService>& services,
                               Questions questions)
    : model_(model),
      services_(services),
      questions_(std::move(questions)),
      service_of_signal_(model.signals.size(), kNotOurs),
      watches_(services.size()),
      loads_(services.size()),
      services_of_evaluation_(model.evaluations.size()),
      last_cause_(services.size(), kNoCause),
      cuts_(model, services),
      causes_(model, services, cuts_),
      unavailable_(questions_.part_s),
      slow_(questions_.part_s),
      priced_down_s_(services.size(), 0.0) {
  for (std::size_t i = 0; i < services.size(); ++i) {
    service_of_signal_[index(services[i].available)] = static_cast<std::int32_t>(i);
    wholes_ += services[i].part_of ? 0 : 1;
    objectives_.push_back(services[i].part_of ? ServiceObjectives{}
                                              : questions_.of(services[i].name));
    if (!services[i].with_load) continue;
    with_load_.push_back(static_cast<std::uint32_t>(i));
    services_of_evaluation_[index(services[i].evaluation)].push_back(with_load_.back());
  }
  by_service_ = std::ranges::any_of(objectives_, &ServiceObjectives::any) &&
                (wholes_ > 1 || !questions_.own.empty() || questions_.requests_objective);
  take();
}

std::unique_ptr<RunsSummary> OutageObserver::take() {
  auto fresh = std::make_unique<RunsSummary>();
  fresh->services.resize(services_.size());
  for (ServiceSummary& service : fresh->services) {
    service.down_at.resize(questions_.at_s.size());
  }
  std::swap(fresh, summary_);
  return fresh;
}

void OutageObserver::run_begins(const Moment&) {
  counting_ = false;
  causes_.run_begins();
  down_now_.clear();  // the count of attention begins anew with the run
  std::ranges::fill(last_cause_, kNoCause);
}

void OutageObserver::open(const Moment& moment, std::uint32_t run) {
  run_ = run;
  counting_ = true;
  too_slow_.clear();
  undecided_.clear();
  opened_s_ = moment.t_s;
  unavailable_.open(opened_s_);
  slow_.open(opened_s_);
  without_outage_ = wholes_;
  for (const std::uint32_t i : touched_) {
    watches_[i] = Watch{};
  }
  touched_.clear();
  moment.control.attention -= static_cast<int>(down_now_.size());
  down_now_.clear();
  for (const std::uint32_t i : with_load_) {
    Load fresh;
    fresh.now = loads_[i].now;
    fresh.since_s = moment.t_s;
    fresh.cause = loads_[i].cause;
    loads_[i] = std::move(fresh);
  }
  for (std::size_t i = 0; i < services_.size(); ++i) {
    if (!moment.reading.value(services_[i].available)) {
      goes_down(moment, i, last_cause_[i], false);
    }
  }
}

void OutageObserver::touch(std::size_t service) {
  Watch& watch = watches_[service];
  if (watch.touched) return;
  watch.touched = true;
  watch.down_at.assign(questions_.at_s.size(), false);
  touched_.push_back(static_cast<std::uint32_t>(service));
}

void OutageObserver::goes_down(const Moment& moment, std::size_t service, std::uint32_t cause,
                               bool begins) {
  touch(service);
  Watch& watch = watches_[service];
  if (begins) {
    if (watch.outages == 0) {
      watch.first_s = moment.t_s - opened_s_;
      if (!services_[service].part_of && --without_outage_ == 0 && questions_.until_first_outage) {
        moment.control.stop = true;
      }
    } else {
      summary_->services[service].between_s.add(run_, moment.t_s - watch.since_s, false);
    }
    ++watch.outages;
  }
  watch.up = false;
  watch.outage_counted = begins;
  watch.cause = cause;
  watch.cause_since_s = moment.t_s;
  watch.since_s = moment.t_s;
  watch.kept.begin(moment.t_s);
  ++moment.control.attention;
  down_now_.push_back(service);
  watch.work = 0;
  watch.work_since_s = moment.t_s;
  look_at_work(moment, service);
  watch.kept.look(cuts_, service, moment, watch.by_set);
}

void OutageObserver::comes_up(double t_s, std::size_t service, bool cut_off) {
  Watch& watch = watches_[service];
  const double length_s = t_s - watch.since_s;
  watch.downtime_s += length_s;
  if (questions_.hours) watch.counted_s += counted_s(watch.since_s, t_s);
  if (const auto& priced = services_[service].priced_hours)
    watch.priced_s += priced->counted_s(watch.since_s, t_s);
  if (unavailable_.asked()) add_to_parts(watch, t_s);
  watch.by_cause[watch.cause] += t_s - watch.cause_since_s;
  watch.kept.settle(t_s, watch.by_set);
  if (watch.work != 0) watch.by_work[watch.work] += t_s - watch.work_since_s;
  for (std::size_t k = 0; k < questions_.at_s.size(); ++k) {
    const double at_s = opened_s_ + questions_.at_s[k];
    if (watch.since_s <= at_s && at_s < t_s) watch.down_at[k] = true;
  }
  if (watch.outage_counted) {
    summary_->services[service].lengths_s.add(run_, length_s, cut_off);
    watch.longest_s = std::max(watch.longest_s, length_s);
    if (too_long(service, length_s)) slow_.miss_at(watch.since_s);
  }
  watch.up = true;
  watch.since_s = t_s;
}

void OutageObserver::signal_changed(const Moment& moment, SignalId signal, bool value,
                                    SlotId origin) {
  const std::int32_t service = service_of_signal_[index(signal)];
  if (service == kNotOurs) return;
  const auto i = static_cast<std::size_t>(service);
  if (!value) {
    last_cause_[i] =
        causes_.find(moment, i, static_cast<std::uint32_t>(origin), Causes::Of::outage);
  }
  if (!counting_) {
    const auto open = undecided_.find(i);
    if (value && open != undecided_.end()) {
      if (too_long(i, moment.t_s - open->second)) {
        too_slow_.insert(i);
        slow_.miss_at(open->second);
      }
      undecided_.erase(open);
    }
    return;
  }
  if (!value) {
    goes_down(moment, i, last_cause_[i], true);
    return;
  }
  comes_up(moment.t_s, i, false);
  --moment.control.attention;
  std::erase(down_now_, i);
}

void OutageObserver::settle_load(double t_s, std::size_t service) {
  Load& load = loads_[service];
  const double span_s = t_s - load.since_s;
  load.since_s = t_s;
  const ServiceNumbers& now = load.now;
  if (!(span_s > 0) || !(now.offered_per_s > 0)) return;
  load.offered += now.offered_per_s * span_s;
  load.stale += now.stale_per_s * span_s;
  const double missing = now.offered_per_s - now.served_per_s;
  if (questions_.hours && services_[service].counts_failed_requests) {
    const double in_hours_s = counted_s(t_s - span_s, t_s);
    load.offered_in_hours += now.offered_per_s * in_hours_s;
    load.unserved_in_hours += std::max(0.0, missing) * in_hours_s;
  }
  if (missing > 0) {
    load.unserved += missing * span_s;
    load.unserved_by_cause[load.cause] += missing * span_s;
    if (now.available > 0) load.degraded_s += span_s;
  }
  if (std::isinf(now.response_s)) {
    load.saturated_s += span_s;
    if (!(now.available > 0)) load.saturated_down_s += span_s;
  } else if (services_[service].with_responses && now.served_per_s > 0) {
    const double requests = now.served_per_s * span_s;
    load.responded += requests;
    load.response_s += requests * now.response_s;
    if (now.response_law == 0.0) return;
    if (load.weights == nullptr) {
      load.weights = &summary_->services[service].response_laws[now.response_law];
    }
    (*load.weights)[run_ % Spans::kGroups] += requests;
  }
}

void OutageObserver::evaluated(const Moment& moment, EvaluationId evaluation,
                               std::span<const double> numbers) {
  for (const std::uint32_t i : services_of_evaluation_[index(evaluation)]) {
    if (counting_) settle_load(moment.t_s, i);
    const double* const own = numbers.data() + services_[i].first_number;
    const auto fails = [](const ServiceNumbers& now) {
      return now.offered_per_s > now.served_per_s;
    };
    const bool failed = fails(loads_[i].now);
    loads_[i].now = ServiceNumbers::read(own);
    if (!failed && fails(loads_[i].now)) {
      loads_[i].cause =
          causes_.find(moment, i, static_cast<std::uint32_t>(moment.origin), Causes::Of::failing);
    }
    loads_[i].weights = nullptr;
  }
}

namespace {

/// Whether somebody is called or busy elsewhere, nobody has answered.
std::uint32_t as_told(WorkState state) {
  return static_cast<std::uint32_t>(state == WorkState::interrupted ? WorkState::unanswered
                                                                    : state);
}

}  // namespace

/// Work on a group, such as a takeover by hand, ends an outage before the repair of what began it;
/// else it ends with any repair of what the service needs, the first that is done.
std::uint32_t awaited_work(const Model& model, const CompiledService& service, const Causes& causes,
                           std::uint32_t cause, const Reading& reading) {
  std::uint32_t repair = 0;
  std::uint32_t other = 0;
  const auto began_by = [&](const auto& is_such) {
    bool any = false;
    causes.share_out(cause, [&](std::uint32_t slot, double) { any = any || is_such(slot); });
    return any;
  };
  // What began it is repaired by one, or is no failure mode: a script, a release.
  bool for_crews = began_by([&](std::uint32_t slot) { return slot >= model.modes.size(); });
  for (const CompiledService::Attended& each : service.attended) {
    const std::uint32_t state = as_told(WorkState(reading.cell(each.state)));
    if (state == 0) continue;
    std::uint32_t& furthest = each.repair == kNone<ModeId> ? other : repair;
    furthest = std::max(furthest, state);
    for_crews = for_crews || began_by([&](std::uint32_t slot) {
                  return slot == static_cast<std::uint32_t>(each.repair);
                });
  }
  return other != 0 ? other : for_crews ? repair : 0;
}

void OutageObserver::look_at_work(const Moment& moment, std::size_t service) {
  Watch& watch = watches_[service];
  const std::uint32_t work =
      awaited_work(model_, services_[service], causes_, watch.cause, moment.reading);
  if (work == watch.work) return;
  if (watch.work != 0) watch.by_work[watch.work] += moment.t_s - watch.work_since_s;
  watch.work = work;
  watch.work_since_s = moment.t_s;
}

void OutageObserver::look_at_cause(const Moment& moment, std::size_t service) {
  Watch& watch = watches_[service];
  const std::uint32_t cause = causes_.find(moment, service, watch.cause, Causes::Of::outage_so_far);
  if (cause == watch.cause) return;
  watch.by_cause[watch.cause] += moment.t_s - watch.cause_since_s;
  watch.cause = cause;
  watch.cause_since_s = moment.t_s;
}

void OutageObserver::instant(const Moment& moment) {
  for (const std::size_t service : down_now_) {
    look_at_cause(moment, service);
    watches_[service].kept.look(cuts_, service, moment, watches_[service].by_set);
    look_at_work(moment, service);
  }
}

double OutageObserver::decided_by_s() const {
  double by_s = 0.0;
  for (const auto& [service, since_s] : undecided_) {
    by_s = std::max(by_s, since_s + objectives_[service].rto_s.value_or(0.0));
  }
  return by_s;
}

void OutageObserver::run_ends(const Moment& moment) {
  if (counting_) close(moment);
  // Still down when it should have been decided: longer than the objective.
  for (const auto& [service, since_s] : undecided_) {
    if (!too_long(service, moment.t_s - since_s)) continue;
    too_slow_.insert(service);
    slow_.miss_at(since_s);
  }
  summary_->missed_rto += too_slow_.empty() ? 0 : 1;
  for (const std::size_t service : too_slow_) count_miss(service, Miss::rto);
  if (!services_.empty()) slow_.tell(Objective::rto, summary_->services.front().figures);
}

void OutageObserver::close_load(double t_s, std::uint32_t i) {
  settle_load(t_s, i);
  const Load& load = loads_[i];
  ServiceSummary& sums = summary_->services[i];
  sums.offered += load.offered;
  failed_requests_[i] = load.unserved;
  sums.response.add(load.response_s, load.responded);
  if (load.degraded_s > 0) sums.degraded.add(load.degraded_s, 0.0);
  if (load.unserved > 0) sums.unserved.add(load.unserved, 0.0);
  for (const auto& [cause, requests] : causes_.by_root_fault(load.unserved_by_cause)) {
    sums.figures[kFailedByCause][cause].add(requests, load.unserved);
  }
  if (load.stale > 0) sums.stale.add(load.stale, 0.0);
  if (load.saturated_s > 0) sums.saturated.add(load.saturated_s, load.saturated_down_s);
}

/// Of a stretch of time what counts against the availability objective.
double OutageObserver::counted_s(double from_s, double to_s) const {
  return questions_.hours ? questions_.hours->counted_s(from_s, to_s) : to_s - from_s;
}

/// Of a run that began to count at `opened_s_`.
bool OutageObserver::keeps_to_objective(std::size_t service, double until_s) const {
  const Watch& watch = watches_[service];
  const std::optional<double>& target = objectives_[service].availability;
  const double down_s = questions_.hours ? watch.counted_s : watch.downtime_s;
  return !target || down_s <= (1.0 - *target) * counted_s(opened_s_, until_s);
}

bool OutageObserver::too_long(std::size_t service, double outage_s) const {
  const std::optional<double>& rto_s = objectives_[service].rto_s;
  return rto_s && outage_s > *rto_s;
}

void OutageObserver::count_miss(std::size_t service, Miss objective) {
  if (!by_service_) return;
  summary_->services[service].figures[kMissedRuns][static_cast<std::uint32_t>(objective)].add(1.0,
                                                                                              0.0);
}

void OutageObserver::judge_requests() {
  bool any = false;
  for (const std::uint32_t i : with_load_) {
    const std::optional<double>& target = objectives_[i].requests;
    if (!target || loads_[i].unserved <= (1.0 - *target) * loads_[i].offered) continue;
    count_miss(i, Miss::requests);
    any = true;
  }
  if (any) count_miss(0, Miss::requests_of_any);
}

/// Returns whether a service that was up long enough has failed more requests than its availability
/// objective allows.
bool OutageObserver::judge_availability_by_requests(double until_s) {
  bool any = false;
  for (const std::uint32_t i : with_load_) {
    const Load& load = loads_[i];
    const std::optional<double>& target = objectives_[i].availability;
    if (!target || !services_[i].counts_failed_requests || !(load.degraded_s > 0)) continue;
    const double offered = questions_.hours ? load.offered_in_hours : load.offered;
    const double failed = questions_.hours ? load.unserved_in_hours : load.unserved;
    if (failed <= (1.0 - *target) * offered || !keeps_to_objective(i, until_s)) continue;
    count_miss(i, Miss::only_by_requests);
    any = true;
  }
  return any;
}

/// Spreads an outage over the parts of the run in which it was.
void OutageObserver::add_to_parts(Watch& watch, double until_s) const {
  const std::size_t last = unavailable_.part_at(until_s);
  if (watch.counted_by_part_s.size() <= last) watch.counted_by_part_s.resize(last + 1);
  for (std::size_t part = unavailable_.part_at(watch.since_s); part <= last; ++part) {
    const double from_s = std::max(watch.since_s, unavailable_.begin_s(part));
    const double to_s = std::min(until_s, unavailable_.begin_s(part + 1));
    if (to_s > from_s) watch.counted_by_part_s[part] += counted_s(from_s, to_s);
  }
}

void OutageObserver::judge_parts(std::size_t service, double until_s) {
  const Watch& watch = watches_[service];
  const std::optional<double>& target = objectives_[service].availability;
  if (!target) return;
  for (std::size_t part = 0; part < watch.counted_by_part_s.size(); ++part) {
    const double end_s = std::min(until_s, unavailable_.begin_s(part + 1));
    const double span_s = counted_s(unavailable_.begin_s(part), end_s);
    if (watch.counted_by_part_s[part] > (1.0 - *target) * span_s) {
      unavailable_.miss(part);
    }
  }
}

void OutageObserver::add_blame(const Watch& watch, ServiceSummary& sums) const {
  std::map<std::uint32_t, double> by_origin;
  for (const auto& [cause, down_s] : causes_.by_root_fault(watch.by_cause)) {
    if (!(down_s > 0)) continue;
    sums.by_cause[cause].add(down_s, watch.downtime_s);
    by_origin[model_.origin_of(SlotId(cause))] += down_s;
  }
  for (const auto& [origin, down_s] : by_origin) {
    sums.figures[kDownByOrigin][origin].add(down_s, watch.downtime_s);
  }
  for (const auto& [work, down_s] : watch.by_work) {
    if (down_s > 0) sums.figures[kDownByWork][work].add(down_s, watch.downtime_s);
  }
  for (const auto& [set, down_s] : watch.by_set) {
    if (down_s > 0) sums.by_set[set].add(down_s, watch.downtime_s);
  }
}

void OutageObserver::close(const Moment& moment) {
  counting_ = false;
  const double horizon_s = moment.t_s - opened_s_;
  RunsSummary& all = *summary_;
  ++all.runs;
  ++all.runs_by_group[run_ % Spans::kGroups];
  all.observed_s += horizon_s;
  bool available_enough = true;
  for (const std::size_t i : down_now_) {
    const Watch& watch = watches_[i];
    if (objectives_[i].rto_s && watch.outage_counted && !too_long(i, moment.t_s - watch.since_s)) {
      undecided_[i] = watch.since_s;
    }
    comes_up(moment.t_s, i, true);
  }
  moment.control.attention -= static_cast<int>(down_now_.size());
  down_now_.clear();
  for (const std::uint32_t i : with_load_) close_load(moment.t_s, i);
  count_miss(0, Miss::judged);
  judge_requests();
  std::ranges::fill(priced_down_s_, 0.0);
  for (const std::uint32_t i : touched_) {
    Watch& watch = watches_[i];
    ServiceSummary& sums = all.services[i];
    priced_down_s_[i] = services_[i].priced_hours ? watch.priced_s : watch.downtime_s;
    if (watch.priced_s > 0) sums.figures[kPricedDowntime][0].add(watch.priced_s, 0.0);
    const auto outages = static_cast<double>(watch.outages);
    if (watch.outages > 0 && moment.t_s > watch.since_s) {
      sums.between_s.add(run_, moment.t_s - watch.since_s, true);
    }
    if (watch.downtime_s > 0 || watch.outages > 0) {
      sums.down.add(watch.downtime_s, outages);
      sums.downtime_s.add(watch.downtime_s);
      sums.runs_with_downtime += watch.downtime_s > 0 ? 1 : 0;
    }
    if (watch.outages > 0) {
      ++sums.runs_with_outage;
      sums.counts.add(outages, outages);
      ++sums.runs_by_outages[watch.outages];
      sums.first_outage_s.add(run_, watch.first_s, false);
      sums.first.add(watch.first_s, 1.0);
    }
    for (std::size_t k = 0; k < watch.down_at.size(); ++k) {
      sums.down_at[k] += watch.down_at[k] ? 1 : 0;
    }
    add_blame(watch, sums);
    if (services_[i].part_of) continue;  // objectives are for whole services
    if (watch.counted_s > 0) {
      sums.figures[std::string(kAvailabilityInServiceHours.key)][0].add(watch.counted_s, 0.0);
    }
    if (!keeps_to_objective(i, moment.t_s)) {
      available_enough = false;
      count_miss(i, Miss::availability);
    }
    judge_parts(i, moment.t_s);
    if (too_long(i, watch.longest_s)) too_slow_.insert(i);
  }
  all.missed_availability += available_enough ? 0 : 1;
  if (judge_availability_by_requests(moment.t_s) && available_enough) {
    const auto miss = static_cast<std::uint32_t>(Miss::only_by_requests_of_any);
    all.services.front().figures[kMissedRuns][miss].add(1.0, 0.0);
  }
  if (!services_.empty()) unavailable_.tell(Objective::availability, all.services.front().figures);
  if (questions_.each_run) add_outcomes(all);
}

void OutageObserver::add_outcomes(RunsSummary& all) const {
  for (std::uint32_t i = 0; i < services_.size(); ++i) {
    const Watch& watch = watches_[i];
    if (services_[i].part_of) continue;
    all.outcomes.push_back({run_, i, watch.downtime_s, watch.touched ? watch.outages : 0,
                            watch.touched ? watch.longest_s : 0.0, loads_[i].unserved});
  }
}

}  // namespace nines
