#include "studies/simulation/estimate/measures.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "models/measures/service_hours.hpp"
#include "models/measures/state_measures.hpp"
#include "models/mechanisms/failures/experiment.hpp"
#include "models/mechanisms/maintenance/maintenance.hpp"
#include "models/mechanisms/operators/crew.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"

namespace nines {
namespace {

using MeasureKind = Measure::Kind;
using S = ServiceEstimates;
using G = GroupEstimates;
using L = LossEstimates;
using C = CostEstimates;
using LoadMetrics = ExactService::LoadMetrics;

template <class T>
T* pointer_or_null(T& field) {
  return &field;
}
template <class T>
T* pointer_or_null(std::optional<T>& field) {
  return field ? &*field : nullptr;
}
/// Bundles the pointers to a measure's fields. If `mean` is null, the state is `state_if_null`.
MeasureFieldPointers make_measure_fields(MeasureFieldPointers::State state_if_null, Estimate* mean,
                                         Quantiles* quantiles = nullptr, double* max = nullptr) {
  return mean != nullptr
             ? MeasureFieldPointers{MeasureFieldPointers::State::estimated, mean, quantiles, max}
             : MeasureFieldPointers{state_if_null};
}
MeasureFieldPointers make_measure_fields(std::optional<DurationEstimate>& d,
                                         double* max = nullptr) {
  return d ? MeasureFieldPointers{MeasureFieldPointers::State::estimated, &d->mean_s,
                                  &d->quantiles_s, max}
           : MeasureFieldPointers{MeasureFieldPointers::State::no_data};
}
MeasureFieldPointers applicable_if(bool applies, MeasureFieldPointers fields) {
  if (!applies) fields.state = MeasureFieldPointers::State::not_applicable;
  return fields;
}

// Builds `MeasureFieldPointers` from member pointers: the mean, then optionally quantiles and
// maximum.
template <auto... kMembers>
constexpr auto kFieldsOf = [](auto& subject) {
  return make_measure_fields(MeasureFieldPointers::State::not_applicable,
                             pointer_or_null(subject.*kMembers)...);
};
/// Returns the fields of a measure that does not apply if runs end at the first outage.
template <auto... kMembers>
MeasureFieldPointers full_horizon_measure_fields(S& s) {
  return applicable_if(
      !s.until_first_outage,
      make_measure_fields(MeasureFieldPointers::State::no_data, pointer_or_null(s.*kMembers)...));
}
template <auto kMember>
MeasureFieldPointers failover_measure_fields(G& g) {
  return applicable_if(g.has_failover, kFieldsOf<kMember>(g));
}
template <bool L::*kApplies, auto... kMembers>
MeasureFieldPointers loss_measure_fields(G& g) {
  return g.losses ? applicable_if(*g.losses.*kApplies, kFieldsOf<kMembers...>(*g.losses))
                  : MeasureFieldPointers{};
}

ExactValue exact_per_year(double per_s) { return per_s * kYear_s; }
ExactValue exact_per_year(const std::optional<double>& per_s) {
  return per_s ? exact_per_year(*per_s) : std::nullopt;
}
template <auto kRate>
constexpr auto kExactPerYear = [](const auto& x) { return exact_per_year(x.*kRate); };
template <auto kRate>
ExactValue exact_request_metric_per_year(const ExactService& x) {
  return x.load ? kExactPerYear<kRate>(*x.load) : std::nullopt;
}
template <auto kRate>
ExactValue exact_failover_metric_per_year(const ExactGroup& x) {
  return x.has_failover ? kExactPerYear<kRate>(x) : std::nullopt;
}
template <auto kMean>
ExactValue exact_mean_if_outages_occur(const ExactService& x) {
  return x.outages_per_s > 0 ? std::optional<double>((x.*kMean)()) : std::nullopt;
}

std::vector<ServiceMeasure> make_outage_measures() {
  using X = ExactService;
  return {
      {{"unavailability", "unavailability",
        "Share of the time that the service is down. A partial outage counts by the share of "
        "requests that fail.",
        MeasureKind::share},
       full_horizon_measure_fields<&S::unavailability>,
       [](const X& x) { return ExactValue(x.unavailability); }},
      {{"availability", "availability", "One minus the unavailability.", MeasureKind::share, true},
       full_horizon_measure_fields<&S::availability>,
       [](const X& x) { return ExactValue(1.0 - x.unavailability); }},
      {{"nines", "nines", "Availability as a number of nines: 99.9 % is 3.", MeasureKind::amount,
        true},
       full_horizon_measure_fields<&S::nines>,
       [](const X& x) { return ExactValue(-std::log10(x.unavailability)); }},
      {{"downtime_per_year_s", "downtime",
        "Downtime per year. Its percentiles are taken across runs.", MeasureKind::time_per_year},
       full_horizon_measure_fields<&S::downtime_per_year_s, &S::downtime_quantiles_s,
                                   &S::worst_run_downtime_per_year_s>,
       kExactPerYear<&X::unavailability>,
       {nullptr, true, "largest"}},
      {{"downtime_in_worst_year_s", "downtime in the worst year",
        "Downtime in the year with the highest mean, if the years of a run differ.",
        MeasureKind::time},
       kFieldsOf<&S::downtime_in_worst_year_s>},
      {{"full_outage_per_year_s", "downtime in full outages",
        "The part of the downtime per year in which the service is fully down.",
        MeasureKind::time_per_year},
       kFieldsOf<&S::full_outage_per_year_s>,
       [](const X& x) {
         return x.counts_partial_outages ? exact_per_year(x.full_unavailability) : std::nullopt;
       }},
      {{"outages_per_year", "outages", "Number of full outages per year.",
        MeasureKind::count_per_year},
       full_horizon_measure_fields<&S::outages_per_year>,
       kExactPerYear<&X::outages_per_s>},
      {{"outage_duration_s", "outage duration", "Duration of a full outage.", MeasureKind::time},
       full_horizon_measure_fields<&S::outage_duration_s, &S::outage_duration_quantiles_s,
                                   &S::longest_outage_s>,
       exact_mean_if_outages_occur<&X::mean_outage_s>,
       {nullptr, true, "largest"}},
      {{"time_between_outages_s", "time between outages",
        "Time from the end of an outage to the next one.", MeasureKind::time, true},
       full_horizon_measure_fields<&S::time_between_outages_s, &S::between_outages_quantiles_s>,
       exact_mean_if_outages_occur<&X::mean_uptime_s>,
       {nullptr, true}},
      {{"no_outage_probability", "runs with no outage", "Probability that a run has no outage.",
        MeasureKind::share, true},
       kFieldsOf<&S::no_outage_probability>},
      {{"time_to_first_outage_s", "time to the first outage",
        "Time from the start to the first outage.", MeasureKind::time, true},
       [](S& s) {
         if (!s.first_outage_quantiles_s)
           return MeasureFieldPointers{MeasureFieldPointers::State::no_data};
         return MeasureFieldPointers{MeasureFieldPointers::State::estimated,
                                     pointer_or_null(s.time_to_first_outage_s),
                                     &*s.first_outage_quantiles_s};
       },
       [](const X& x) {
         return x.mean_time_to_first_outage_s ? ExactValue(x.mean_time_to_first_outage_s)
                                              : std::nullopt;
       },
       {nullptr, true}}};
}

std::vector<ServiceMeasure> make_request_measures() {
  using X = ExactService;
  return {
      {{"degraded_per_year_s", "time in partial outage",
        "Time per year in partial outage: the service is up, but some requests fail.",
        MeasureKind::time_per_year},
       kFieldsOf<&S::degraded_per_year_s>,
       exact_request_metric_per_year<&LoadMetrics::degraded_fraction>,
       {&ServiceSummary::degraded_time}},
      {{"request_availability", "request success rate", "Share of requests that succeed.",
        MeasureKind::share, true},
       kFieldsOf<&S::request_availability>,
       [](const X& x) {
         return x.load ? ExactValue(1.0 - x.load->unserved_fraction) : std::nullopt;
       }},
      {{"saturated_per_year_s", "time with a full queue",
        "Time per year in overload, during which a queue grows without limit.",
        MeasureKind::time_per_year},
       kFieldsOf<&S::saturated_per_year_s>,
       exact_request_metric_per_year<&LoadMetrics::saturated_fraction>,
       {&ServiceSummary::saturated_time}},
      {{"response_time_s", "response time", "Response time of a request.", MeasureKind::time},
       [](S& s) {
         return applicable_if(s.degraded_per_year_s.has_value(),
                              make_measure_fields(MeasureFieldPointers::State::no_data,
                                                  pointer_or_null(s.response_time_s),
                                                  pointer_or_null(s.response_quantiles_s)));
       },
       [](const X& x) { return x.load ? ExactValue(x.load->mean_response_s) : std::nullopt; },
       {nullptr, true}},
      {{"failed_requests_per_year", "failed requests", "Number of failed requests per year."},
       kFieldsOf<&S::failed_requests_per_year>,
       exact_request_metric_per_year<&LoadMetrics::failed_requests_per_s>,
       {&ServiceSummary::failed_requests}},
      {{"stale_reads_per_year", "stale reads",
        "Number of reads per year served by replicas that are missing writes."},
       kFieldsOf<&S::stale_reads_per_year>,
       [](const X& x) {
         return x.load && x.load->stale_reads_per_s > 0 ? exact_per_year(x.load->stale_reads_per_s)
                                                        : std::nullopt;
       },
       {&ServiceSummary::stale_responses}},
      {{"lost_sessions_per_year", "lost sessions",
        "Number of sessions lost per year because the members holding them went down."},
       [](S& s) {
         return make_measure_fields({}, pointer_or_null(s.lost_sessions_per_year), nullptr,
                                    &s.max_sessions_lost_at_once);
       },
       kExactPerYear<&X::lost_sessions_per_s>,
       {nullptr, false, "largest_loss"}},
      {{"session_lost_probability", "share of sessions lost", "Probability that a session is lost.",
        MeasureKind::share},
       kFieldsOf<&S::session_loss_probability>,
       [](const X& x) {
         return x.session_loss_probability ? ExactValue(x.session_loss_probability) : std::nullopt;
       }}};
}

std::vector<ServiceMeasure> make_durability_measures() {
  return {{{kPermanentLossesMeasure, "permanent data losses",
            "Number of times per year that all replicas and backups of some data are lost."},
           kFieldsOf<&S::permanent_losses_per_year>},
          {{"durability_nines", "nines of durability",
            "Probability that a year has no permanent loss of data, as a number of nines.",
            MeasureKind::amount, true},
           kFieldsOf<&S::durability_nines>}};
}

std::vector<GroupMeasure> make_failover_measures() {
  using X = ExactGroup;
  return {
      {{"failovers_per_year", "failovers",
        "Number of failovers or leader elections started per year, completed or not."},
       failover_measure_fields<&G::failovers_per_year>,
       exact_failover_metric_per_year<&X::failovers_per_s>,
       {&GroupSummary::failovers_started}},
      {{"failed_failovers_per_year", "failovers failed or not needed",
        "Number of failovers per year that did not complete: they failed, or were not needed "
        "because the primary recovered first."},
       failover_measure_fields<&G::failed_failovers_per_year>,
       exact_failover_metric_per_year<&X::failed_failovers_per_s>,
       {&GroupSummary::failovers_failed}},
      {{"failbacks_per_year", "failbacks",
        "Number of times per year that the active role returns to its original member."},
       failover_measure_fields<&G::failbacks_per_year>,
       exact_failover_metric_per_year<&X::failbacks_per_s>,
       {&GroupSummary::failbacks}},
      {{"split_brain_per_year_s", "time in split brain",
        "Time per year in split brain, with more active members than there should be.",
        MeasureKind::time_per_year},
       failover_measure_fields<&G::split_brain_per_year_s>,
       exact_failover_metric_per_year<&X::split_brain_fraction>,
       {&GroupSummary::split_brain_s}},
      {{"unfounded_failovers_per_year", "false failovers",
        "Number of failovers per year triggered by a false alarm."},
       failover_measure_fields<&G::false_alarms_per_year>,
       exact_failover_metric_per_year<&X::false_alarms_per_s>,
       {&GroupSummary::false_alarms}},
      {{"false_alarms_per_year", "false alarms",
        "Number of times per year that a healthy member is marked as failed."},
       [](G& g) { return applicable_if(!g.has_failover, kFieldsOf<&G::false_alarms_per_year>(g)); },
       [](const X& x) {
         return x.has_failover ? std::nullopt : exact_per_year(x.false_alarms_per_s);
       }},
      {{"detection_s", "detection time", "Time from a failure until it is detected.",
        MeasureKind::time},
       [](G& g) { return make_measure_fields(g.detection_time); },
       nullptr,
       {nullptr, true}},
      {{"takeover_s", "failover time",
        "Failover time: from the detection of a failure until another member serves requests.",
        MeasureKind::time},
       [](G& g) { return applicable_if(g.has_failover, make_measure_fields(g.failover_time)); },
       nullptr,
       {nullptr, true}},
      {{"recovery_s", "recovery time", "Time from a failure until another member serves requests.",
        MeasureKind::time},
       [](G& g) { return applicable_if(g.has_failover, make_measure_fields(g.recovery_time)); },
       nullptr,
       {nullptr, true}}};
}

std::vector<GroupMeasure> make_write_measures() {
  using X = ExactGroup;
  return {
      {{"unknown_commits_per_year", "commits with unknown outcome",
        "Number of writes per year that were in flight when a primary or leader failed, and may or "
        "may not have been committed."},
       kFieldsOf<&G::unknown_commits_per_year>,
       nullptr,
       {&GroupSummary::in_doubt_commits}},
      {{"waiting_writes", "queued writes", "Average number of writes waiting in a queue.",
        MeasureKind::amount},
       [](G& g) {
         return g.queue ? make_measure_fields({}, &g.queue->mean_backlog, nullptr,
                                              &g.queue->max_backlog)
                        : MeasureFieldPointers{};
       },
       nullptr,
       {nullptr, false, "largest"}},
      {{"wait_s", "write queueing delay", "Time that a write waits in a queue.", MeasureKind::time},
       [](G& g) {
         return g.queue ? make_measure_fields({}, &g.queue->mean_wait_s) : MeasureFieldPointers{};
       }},
      {{"lost_writes_per_year", "lost writes",
        "Number of acknowledged writes lost per year. Its percentiles are taken across runs."},
       loss_measure_fields<&L::has_write_rate, &L::lost_writes_per_year, &L::lost_writes_quantiles,
                           &L::max_writes_per_loss>,
       kExactPerYear<&X::lost_writes_per_s>,
       {&GroupSummary::lost_writes, true, "largest_loss"}},
      {{"lost_writes_of_a_loss", "writes lost per incident",
        "Number of acknowledged writes lost in one incident.", MeasureKind::amount},
       [](G& g) {
         return g.losses && g.losses->has_write_rate
                    ? make_measure_fields(g.losses->writes_per_loss)
                    : MeasureFieldPointers{};
       },
       nullptr,
       {nullptr, true}},
      {{"losses_per_year", "incidents with lost writes",
        "Number of incidents per year in which acknowledged writes are lost."},
       loss_measure_fields<&L::tracks_write_losses, &L::write_loss_events_per_year>,
       nullptr,
       {&GroupSummary::write_loss_events}},
      {{"recovery_point_s", "recovery point",
        "Recovery point: the age of the oldest write lost in an incident.", MeasureKind::time},
       [](G& g) {
         return g.losses && g.losses->tracks_write_losses
                    ? make_measure_fields(g.losses->recovery_point_s,
                                          &g.losses->max_recovery_point_s)
                    : MeasureFieldPointers{};
       },
       nullptr,
       {nullptr, true, "largest"}},
      {{"data_losses_per_year", "total data losses",
        "Number of times per year that all replicas of the data are lost."},
       loss_measure_fields<&L::can_lose_all_data, &L::data_losses_per_year>,
       kExactPerYear<&X::data_losses_per_s>,
       {&GroupSummary::total_data_losses}}};
}

template <class T>
std::vector<T> joined_measures(std::vector<T> first, const std::vector<T>& second) {
  append(first, second);
  return first;
}

}  // namespace

std::optional<Estimate> MeasureFieldPointers::estimate() const {
  if (state == State::deterministic)
    return Estimate{*max_or_fixed_value, *max_or_fixed_value, *max_or_fixed_value};
  return state == State::estimated && mean != nullptr ? std::optional(*mean) : std::nullopt;
}

const std::vector<ServiceMeasure>& service_measures() {
  static const auto measures = joined_measures(
      joined_measures(make_outage_measures(), make_request_measures()), make_durability_measures());
  return measures;
}

const std::vector<GroupMeasure>& group_measures() {
  static const auto measures = joined_measures(make_failover_measures(), make_write_measures());
  return measures;
}

const std::vector<CostMeasure>& cost_measures() {
  constexpr MeasureKind kMoney = MeasureKind::money_per_year;
  static const std::vector<CostMeasure> measures{
      {{"cost_per_year", "cost", "Total cost per year.", kMoney}, kFieldsOf<&C::total>},
      {{"capital_cost_per_year", "capital cost",
        "Purchases minus residual value, per year of the planning horizon.", kMoney},
       [](C& c) {
         return MeasureFieldPointers{.state = MeasureFieldPointers::State::deterministic,
                                     .max_or_fixed_value = &c.capital};
       }},
      {{"running_cost_per_year", "running cost", "Operating cost per year.", kMoney},
       [](C& c) {
         return MeasureFieldPointers{.state = MeasureFieldPointers::State::deterministic,
                                     .max_or_fixed_value = &c.operating};
       }},
      {{"repair_cost_per_year", "cost of repairs", "Cost of repairs per year.", kMoney},
       kFieldsOf<&C::repairs>},
      {{"repair_visits_per_year", "paid repairs",
        "Number of repairs per year, counting only those that have a cost."},
       kFieldsOf<&C::repair_visits_per_year>},
      {{"downtime_cost_per_year", "cost of downtime", "Cost of downtime per year.", kMoney},
       kFieldsOf<&C::downtime>},
      {{"lost_writes_cost_per_year", "cost of lost writes",
        "Cost of lost acknowledged writes per year.", kMoney},
       kFieldsOf<&C::lost_writes>},
      {{"data_loss_cost_per_year", "cost of data losses", "Cost of total data losses per year.",
        kMoney},
       kFieldsOf<&C::data_losses>}};
  return measures;
}

std::vector<const Measure*> extra_service_measures() {
  std::vector<const Measure*> all;
  for (const Measure& measure : state_measures()) all.push_back(&measure);
  all.insert(all.end(), {&kAvailabilityInServiceHours, &kStockoutsPerYear, &kStockoutProbability});
  return all;
}

std::vector<const Measure*> extra_group_measures() {
  std::vector<const Measure*> all;
  const auto add = [&](const auto& extras) { all.insert(all.end(), extras.begin(), extras.end()); };
  for (const Policy& policy : all_policies()) add(policy.extra_measures);
  add(maintenance_measures());
  add(experiment_measures());
  return all;
}

const std::vector<const Measure*>& all_measures() {
  static const std::vector<const Measure*> measures = [] {
    std::vector<const Measure*> all;
    for (const Measure& measure : service_measures()) all.push_back(&measure);
    std::ranges::copy(extra_service_measures(), std::back_inserter(all));
    for (const Measure& measure : group_measures()) all.push_back(&measure);
    std::ranges::copy(extra_group_measures(), std::back_inserter(all));
    for (const Measure& measure : cost_measures()) all.push_back(&measure);
    return all;
  }();
  return measures;
}

std::vector<std::optional<Estimate>> estimates_for_measure(const Estimates& estimates,
                                                           std::string_view key) {
  std::vector<std::optional<Estimate>> found;
  const auto add = [&](const auto& measures, const auto& subject) {
    for (const auto& measure : measures) {
      if (measure.key != key) continue;
      const MeasureFieldPointers fields = measure.read_fields(subject);
      if (fields.state != MeasureFieldPointers::State::not_applicable)
        found.push_back(fields.estimate());
    }
  };
  const auto add_extras = [&](const std::vector<MeasureEstimate>& extras) {
    for (const MeasureEstimate& extra : extras) {
      if (extra.measure->key == key) found.emplace_back(extra.estimate);
    }
  };
  for (const ServiceEstimates& service : estimates.services) {
    if (service.parent_service_index) continue;
    add(service_measures(), service);
    add_extras(service.extra_measures);
  }
  for (const GroupEstimates& group : estimates.groups) {
    add(group_measures(), group);
    add_extras(group.extra_measures);
  }
  if (estimates.costs) add(cost_measures(), *estimates.costs);
  return found;
}

std::string resolve_measure_key(const std::string& name) {
  if (name == "outages") return "outages_per_year";
  if (name == "outage-duration") return "outage_duration_s";
  return find_measure(name) != nullptr ? name : "";
}

const Measure* find_measure(std::string_view key) {
  const auto& all = all_measures();
  const auto it = std::ranges::find_if(all, [&](const auto* m) { return m->key == key; });
  return it == all.end() ? nullptr : *it;
}

}  // namespace nines
