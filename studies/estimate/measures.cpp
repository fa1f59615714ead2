#include "studies/estimate/measures.hpp"

#include <algorithm>
#include <cmath>

#include "models/catalogue/catalogue.hpp"
#include "models/measures/close_look.hpp"
#include "models/measures/service_hours.hpp"
#include "models/mechanisms/experiment.hpp"
#include "models/mechanisms/work.hpp"

namespace nines {
namespace {

using Counts = Measure::Kind;
using S = ServiceEstimates;
using G = GroupEstimates;
using L = LossEstimates;
using C = CostEstimates;
using Load = ExactService::Load;

template <class T>
T* if_any(T& figure) {
  return &figure;
}
template <class T>
T* if_any(std::optional<T>& figure) {
  return figure ? &*figure : nullptr;
}
/// `without`: the state where there is no mean.
Told is(Told::State without, Estimate* mean, Quantiles* spread = nullptr, double* most = nullptr) {
  return mean != nullptr ? Told{Told::State::seen, mean, spread, most} : Told{without};
}
Told is(std::optional<DelayEstimate>& d, double* most = nullptr) {
  return d ? Told{Told::State::seen, &d->mean_s, &d->quantiles_s, most} : Told{Told::State::unseen};
}
Told where(bool applies, Told told) {
  if (!applies) told.state = Told::State::none;
  return told;
}

// The fields of a measure: its mean, then its quantiles and its largest value, if it has any.
template <auto... kFields>
constexpr auto kAt = [](auto& of) { return is(Told::State::none, if_any(of.*kFields)...); };
/// What is not asked of runs that end with the first outage.
template <auto... kFields>
Told to_the_end(S& s) {
  return where(!s.until_first_outage, is(Told::State::unseen, if_any(s.*kFields)...));
}
template <auto kField>
Told of_takeovers(G& g) {
  return where(g.takes_over, kAt<kField>(g));
}
template <bool L::*kApplies, auto... kFields>
Told of_losses(G& g) {
  return g.losses ? where(*g.losses.*kApplies, kAt<kFields...>(*g.losses)) : Told{};
}

Exactly yearly(double per_s) { return per_s * kYear_s; }
Exactly yearly(const std::optional<double>& per_s) { return per_s ? yearly(*per_s) : std::nullopt; }
template <auto kRate>
constexpr auto kYearly = [](const auto& x) { return yearly(x.*kRate); };
template <auto kRate>
Exactly of_load(const ExactService& x) {
  return x.load ? kYearly<kRate>(*x.load) : std::nullopt;
}
template <auto kRate>
Exactly of_solved_takeovers(const ExactGroup& x) {
  return x.takes_over ? kYearly<kRate>(x) : std::nullopt;
}
template <auto kMean>
Exactly of_outages(const ExactService& x) {
  return x.outages_per_s > 0 ? std::optional<double>((x.*kMean)()) : std::nullopt;
}

}  // namespace

std::optional<Estimate> Told::estimate() const {
  if (state == State::sure) return Estimate{*number, *number, *number};
  return state == State::seen && mean != nullptr ? std::optional(*mean) : std::nullopt;
}

const std::vector<ServiceMeasure>& service_measures() {
  using X = ExactService;
  static const std::vector<ServiceMeasure> measures{
      {{"unavailability", "Share of the time in which the service is down.", Counts::share},
       to_the_end<&S::unavailability>,
       [](const X& x) { return Exactly(x.unavailability); }},
      {{"availability", "Share of the time in which the service is available.", Counts::share,
        true},
       to_the_end<&S::availability>,
       [](const X& x) { return Exactly(1.0 - x.unavailability); }},
      {{"nines", "Availability as a number of nines: 99.9 % is 3.", Counts::amount, true},
       to_the_end<&S::nines>,
       [](const X& x) { return Exactly(-std::log10(x.unavailability)); }},
      {{"downtime_per_year_s", "Downtime a year; its quantiles are those of a run.",
        Counts::time_per_year},
       to_the_end<&S::downtime_per_year_s, &S::downtime_quantiles_s, &S::largest_downtime_s>,
       kYearly<&X::unavailability>,
       {nullptr, true, "largest"}},
      {{"outages_per_year", "Number of outages a year.", Counts::count_per_year},
       to_the_end<&S::outages_per_year>,
       kYearly<&X::outages_per_s>},
      {{"outage_duration_s", "Length of an outage.", Counts::time},
       to_the_end<&S::outage_length_s, &S::outage_length_quantiles_s, &S::longest_outage_s>,
       of_outages<&X::mean_outage_s>,
       {nullptr, true, "largest"}},
      {{"time_between_outages_s", "Time from the end of an outage to the next one.", Counts::time,
        true},
       to_the_end<&S::time_between_s, &S::time_between_quantiles_s>,
       of_outages<&X::mean_up_s>,
       {nullptr, true}},
      {{"no_outage_probability", "Probability that a run has no outage.", Counts::share, true},
       kAt<&S::no_outage>},
      {{"time_to_first_outage_s", "Time from the start to the first outage.", Counts::time, true},
       [](S& s) {
         if (!s.first_outage_quantiles_s) return Told{Told::State::unseen};
         return Told{Told::State::seen, if_any(s.first_outage_s), &*s.first_outage_quantiles_s};
       },
       [](const X& x) { return x.first_outage_s ? Exactly(x.first_outage_s) : std::nullopt; },
       {nullptr, true}},
      {{"degraded_per_year_s",
        "Time a year in which the service is up but serves less than it is offered.",
        Counts::time_per_year},
       kAt<&S::degraded_per_year_s>,
       of_load<&Load::degraded>,
       {&ServiceSummary::degraded}},
      {{"request_availability", "Share of the requests that are served.", Counts::share, true},
       kAt<&S::request_availability>,
       [](const X& x) { return x.load ? Exactly(1.0 - x.load->unserved) : std::nullopt; }},
      {{"saturated_per_year_s", "Time a year in which a queue grows without limit.",
        Counts::time_per_year},
       kAt<&S::saturated_per_year_s>,
       of_load<&Load::saturated>,
       {&ServiceSummary::saturated}},
      {{"response_time_s", "Response time of a request.", Counts::time},
       [](S& s) {
         return where(
             s.degraded_per_year_s.has_value(),
             is(Told::State::unseen, if_any(s.response_s), if_any(s.response_quantiles_s)));
       },
       [](const X& x) { return x.load ? Exactly(x.load->response_s) : std::nullopt; },
       {nullptr, true}},
      {{"failed_requests_per_year", "Number of requests a year that are not served."},
       kAt<&S::failed_requests_per_year>,
       of_load<&Load::failed_per_s>,
       {&ServiceSummary::unserved}},
      {{"stale_reads_per_year", "Number of answers a year from copies that lack writes."},
       kAt<&S::stale_per_year>,
       [](const X& x) {
         return x.load && x.load->stale_per_s > 0 ? yearly(x.load->stale_per_s) : std::nullopt;
       },
       {&ServiceSummary::stale}},
      {{"lost_sessions_per_year", "Number of sessions a year that are lost with their members."},
       [](S& s) {
         return is({}, if_any(s.lost_sessions_per_year), nullptr, &s.largest_loss_of_sessions);
       },
       kYearly<&X::lost_sessions_per_s>,
       {nullptr, false, "largest_loss"}},
      {{"session_lost_probability", "Probability that a session is lost.", Counts::share},
       kAt<&S::session_lost>,
       [](const X& x) { return x.session_lost ? Exactly(x.session_lost) : std::nullopt; }}};
  return measures;
}

const std::vector<GroupMeasure>& group_measures() {
  using X = ExactGroup;
  static const std::vector<GroupMeasure> measures{
      {{"failovers_per_year", "Number of takeovers or elections a year, whatever became of them."},
       of_takeovers<&G::failovers_per_year>,
       of_solved_takeovers<&X::begun_per_s>,
       {&GroupSummary::begun}},
      {{"failed_failovers_per_year", "Number of those that did not come to their end."},
       of_takeovers<&G::failed_per_year>,
       of_solved_takeovers<&X::failed_per_s>,
       {&GroupSummary::failed}},
      {{"failbacks_per_year", "Number of roles a year that go back to the member that had them."},
       of_takeovers<&G::failbacks_per_year>,
       of_solved_takeovers<&X::returned_per_s>,
       {&GroupSummary::returned}},
      {{"split_brain_per_year_s", "Time a year in which more members are active than should be.",
        Counts::time_per_year},
       of_takeovers<&G::split_brain_per_year_s>,
       of_solved_takeovers<&X::split>,
       {&GroupSummary::split_s}},
      {{"unfounded_failovers_per_year", "Number of takeovers a year though nothing had failed."},
       of_takeovers<&G::unfounded_per_year>,
       of_solved_takeovers<&X::unfounded_per_s>,
       {&GroupSummary::unfounded}},
      {{"false_alarms_per_year", "Number of times a year that a member that is well is left out."},
       [](G& g) { return where(!g.takes_over, kAt<&G::unfounded_per_year>(g)); },
       [](const X& x) { return x.takes_over ? std::nullopt : yearly(x.unfounded_per_s); }},
      {{"detection_s", "Time from a failure until it is noticed.", Counts::time},
       [](G& g) { return is(g.detection); },
       nullptr,
       {nullptr, true}},
      {{"takeover_s", "Time from the notice until another member serves.", Counts::time},
       [](G& g) { return where(g.takes_over, is(g.takeover)); },
       nullptr,
       {nullptr, true}},
      {{"recovery_s", "Time from the failure until another member serves.", Counts::time},
       [](G& g) { return where(g.takes_over, is(g.recovery)); },
       nullptr,
       {nullptr, true}},
      {{"unknown_commits_per_year",
        "Number of writes a year that were under way when a primary or leader failed: they may be "
        "done or not."},
       kAt<&G::unknown_commits_per_year>,
       nullptr,
       {&GroupSummary::unknown}},
      {{"waiting_writes", "Number of writes that wait in a queue, on average.", Counts::amount},
       [](G& g) {
         return g.buffer ? is({}, &g.buffer->waiting, nullptr, &g.buffer->most) : Told{};
       },
       nullptr,
       {nullptr, false, "largest"}},
      {{"wait_s", "Time that a write waits in a queue.", Counts::time},
       [](G& g) { return g.buffer ? is({}, &g.buffer->wait_s) : Told{}; }},
      {{"lost_writes_per_year",
        "Number of acknowledged writes a year that are lost; its quantiles are those of a run."},
       of_losses<&L::counted, &L::lost_writes_per_year, &L::lost_writes_quantiles,
                 &L::largest_loss>,
       kYearly<&X::lost_writes_per_s>,
       {&GroupSummary::lost_writes, true, "largest_loss"}},
      {{"lost_writes_of_a_loss", "Number of acknowledged writes that are lost at a time.",
        Counts::amount},
       [](G& g) { return g.losses && g.losses->counted ? is(g.losses->writes) : Told{}; },
       nullptr,
       {nullptr, true}},
      {{"losses_per_year", "Number of times a year that acknowledged writes are lost."},
       of_losses<&L::followed, &L::losses_per_year>,
       nullptr,
       {&GroupSummary::losses}},
      {{"recovery_point_s", "Time that a loss of writes reaches back.", Counts::time},
       [](G& g) {
         return g.losses && g.losses->followed ? is(g.losses->reach_s, &g.losses->furthest_s)
                                               : Told{};
       },
       nullptr,
       {nullptr, true, "largest"}},
      {{"data_losses_per_year", "Number of times a year that all copies are lost."},
       of_losses<&L::may_lose_data, &L::data_losses_per_year>,
       kYearly<&X::data_losses_per_s>,
       {&GroupSummary::data_losses}}};
  return measures;
}

const std::vector<CostMeasure>& cost_measures() {
  constexpr Counts kMoney = Counts::money_per_year;
  static const std::vector<CostMeasure> measures{
      {{"cost_per_year", "Cost a year, in all.", kMoney}, kAt<&C::all>},
      {{"capital_cost_per_year", "Purchases, over their lifetime.", kMoney},
       [](C& c) { return Told{.state = Told::State::sure, .number = &c.capital}; }},
      {{"running_cost_per_year", "Cost of running what is bought.", kMoney},
       [](C& c) { return Told{.state = Told::State::sure, .number = &c.running}; }},
      {{"repair_cost_per_year", "Cost of repairs.", kMoney}, kAt<&C::repairs>},
      {{"repair_visits_per_year", "Number of repairs a year that have a price."},
       kAt<&C::repair_visits>},
      {{"downtime_cost_per_year", "Cost of downtime.", kMoney}, kAt<&C::downtime>},
      {{"lost_writes_cost_per_year", "Cost of acknowledged writes that are lost.", kMoney},
       kAt<&C::lost_writes>}};
  return measures;
}

std::vector<const Measure*> service_figures() {
  std::vector<const Measure*> all;
  for (const Measure& measure : looked_measures()) all.push_back(&measure);
  all.push_back(&kAvailabilityInServiceHours);
  return all;
}

std::vector<const Measure*> group_figures() {
  std::vector<const Measure*> all;
  const auto add = [&](const auto& more) { all.insert(all.end(), more.begin(), more.end()); };
  for (const Policy& policy : all_policies()) add(policy.measures);
  add(work_measures());
  add(experiment_measures());
  return all;
}

const std::vector<const Measure*>& all_measures() {
  static const std::vector<const Measure*> measures = [] {
    std::vector<const Measure*> all;
    for (const Measure& measure : service_measures()) all.push_back(&measure);
    std::ranges::copy(service_figures(), std::back_inserter(all));
    for (const Measure& measure : group_measures()) all.push_back(&measure);
    std::ranges::copy(group_figures(), std::back_inserter(all));
    for (const Measure& measure : cost_measures()) all.push_back(&measure);
    return all;
  }();
  return measures;
}

std::vector<std::optional<Estimate>> estimates_of(const Estimates& estimates,
                                                  std::string_view key) {
  std::vector<std::optional<Estimate>> found;
  const auto add = [&](const auto& measures, const auto& of) {
    for (const auto& measure : measures) {
      if (measure.key != key) continue;
      const Told told = measure.told(of);
      if (told.state != Told::State::none) found.push_back(told.estimate());
    }
  };
  const auto add_figures = [&](const std::vector<FigureEstimate>& figures) {
    for (const FigureEstimate& figure : figures) {
      if (figure.measure->key == key) found.emplace_back(figure.estimate);
    }
  };
  for (const ServiceEstimates& service : estimates.services) {
    if (service.part_of) continue;
    add(service_measures(), service);
    add_figures(service.figures);
  }
  for (const GroupEstimates& group : estimates.groups) {
    add(group_measures(), group);
    add_figures(group.figures);
  }
  if (estimates.costs) add(cost_measures(), *estimates.costs);
  return found;
}

std::string measure_called(const std::string& word) {
  if (word == "outages") return "outages_per_year";
  if (word == "outage-duration") return "outage_duration_s";
  return find_measure(word) != nullptr ? word : "";
}

const Measure* find_measure(std::string_view key) {
  const auto& all = all_measures();
  const auto at = std::ranges::find_if(all, [&](const auto* m) { return m->key == key; });
  return at == all.end() ? nullptr : *at;
}

}  // namespace nines
