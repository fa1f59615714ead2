#include "studies/report/report.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"

namespace nines::cli {
namespace {

const char* word_of(StoppedBy stopped_by) {
  constexpr std::array kWords{"runs", "precision", "time", "interrupt"};
  return kWords.at(static_cast<std::size_t>(stopped_by));
}

Json blame_json(const std::vector<BlameShare>& shares, const char* key) {
  Json list = Json::array();
  for (const BlameShare& share : shares) {
    Json names = share.names;
    if (std::string_view(key) != "set") names = share.names.front();
    list.push_back({{key, names}, {"downtime_share", json_of(share.share)}});
  }
  return list;
}

template <class Of>
void add(Json& json, const Of& measure, const Told& told) {
  if (told.state == Told::State::none) return;
  Json& out = json[measure.key];
  if (told.state == Told::State::unseen) return;
  constexpr double kUnknown = std::numeric_limits<double>::infinity();
  out = told.state == Told::State::sure
            ? Json(*told.number)
            : json_of(told.estimate().value_or(Estimate{kUnknown, kUnknown, kUnknown}));
  if (const Quantiles* const q = told.quantiles) {
    out["p50"] = json_of(q->p50);
    out["p95"] = json_of(q->p95);
    out["p99"] = json_of(q->p99);
  }
  if (!measure.runs.most.empty()) out[measure.runs.most] = *told.number;
}

void add(Json& json, const std::vector<FigureEstimate>& figures) {
  for (const FigureEstimate& figure : figures) {
    Json& out = json[figure.measure->key] = json_of(figure.estimate);
    if (!figure.parts.empty()) out["by"] = Json::array();
    for (const auto& [component, e] : figure.parts) {
      out["by"].push_back(Row().add("component", component).add(row_of(e)).json());
    }
  }
}

/// What is counted by the year, and behind each figure the same of a run.
Json beside_runs(const Json& of_years, const Json& of_runs) {
  Json json = Json::object();
  for (const auto& [key, value] : of_years.members()) {
    json[key] = value;
    if (const auto run_key = of_a_run(key)) json[*run_key] = of_runs.at(key);
  }
  return json;
}

void add(Json& json, const std::vector<SeldomSeen>& warnings) {
  for (const SeldomSeen& one : warnings) {
    json[kSeldomSeen].push_back({{"set", one.names},
                                 {"every_s", one.every_s},
                                 {"share", one.share},
                                 {"reason", name_of(one.reason)},
                                 {"measure", one.measure}});
  }
}

void add(Json& json, const ServiceDataLoss& loss) {
  if (loss.groups.empty()) return;
  json["data_groups"] = loss.groups;
  for (const auto& [key, sum] : {std::pair{"lost_writes_per_year", loss.lost_writes_per_year},
                                 std::pair{"losses_per_year", loss.losses_per_year},
                                 std::pair{"data_losses_per_year", loss.data_losses_per_year}}) {
    if (sum) json[key] = json_of(*sum);
  }
}

Json service_json(const Estimates& estimates, std::size_t service) {
  const ServiceEstimates& s = estimates.services[service];
  Json json = Json::object();
  const bool to_the_end = !s.until_first_outage;
  for (const ServiceMeasure& measure : service_measures()) {
    add(json, measure, measure.told(s));
    if (measure.key == "nines" && to_the_end) json["downtime_carried_by_runs"] = s.carried_by_runs;
    if (measure.key == "no_outage_probability" && to_the_end) {
      Json& law = json["number_of_outages"] = Json::array();
      for (const auto& [count, probability] : s.outages_law) {
        law.push_back({{"outages", count}, {"probability", json_of(probability)}});
      }
    }
    if (measure.key == "time_to_first_outage_s" && !s.available_at.empty()) {
      Json& points = json["point_availability"] = Json::array();
      for (const auto& [t_s, probability] : s.available_at) {
        points.push_back({{"at_s", t_s}, {"available", json_of(probability)}});
      }
    }
  }
  add(json, s.figures);
  if (!to_the_end) return json;
  json["blame"] = blame_json(s.by_cause, "cause");
  json["downtime_by_origin"] = blame_json(s.by_origin, "origin");
  if (!s.by_work.empty()) json["downtime_by_work"] = blame_json(s.by_work, "work");
  json["blame_by_set"] = blame_json(s.by_set, "set");
  if (!s.failed_by_cause.empty()) json["failed_requests_by_cause"] = Json::array();
  for (const BlameShare& b : s.failed_by_cause) {
    json["failed_requests_by_cause"].push_back(
        {{"cause", b.names.front()}, {"share", json_of(b.share)}});
  }
  if (s.none_seen) json["no_downtime_seen"] = true;
  if (s.runs_with_copies > 0) {
    json["runs_with_copies"] = s.runs_with_copies;
    json["unlisted_share"] = json_of(s.unlisted_share);
  }
  add(json, s.seldom);
  add(json, data_loss_of(estimates, s));
  if (!s.single_failures) return json;
  json["single_points"] = Json::array();
  for (const ProvenPoint& point : s.single_failures->single_points)
    json["single_points"].push_back({{"component", point.name}, {"why", point.why}});
  add_pauses(json, *s.single_failures);
  return json;
}

Json group_json(const GroupEstimates& g) {
  Json json = Json::object();
  for (const GroupMeasure& measure : group_measures()) add(json, measure, measure.told(g));
  add(json, g.figures);
  add(json, warnings_of(g));
  return json;
}

Json costs_json(const CostEstimates& costs) {
  Json json = {{"currency", costs.currency}};
  for (const auto& measure : cost_measures()) add(json, measure, measure.told(costs));
  return json;
}

Json doubt_json(const Report& report) {
  const auto spread = [](const DoubtSpread& d, double factor = 1.0) {
    return Json{{"mean", factor * d.mean},
                {"mean_error", factor * d.mean_error},
                {"simulation_sd", factor * d.simulation_sd},
                {"input_sd", factor * d.input_sd},
                {"p05", factor * d.p05},
                {"p50", factor * d.p50},
                {"p95", factor * d.p95}};
  };
  const Per& per = report.estimates.per;
  Json services = Json::object();
  for (const ServiceDoubt& s : report.doubt->services) {
    Json& service = services[s.service];
    service = {{"unavailability", spread(s.unavailability)},
               {"outages_per_year", spread(s.outages_per_year)}};
    if (per.run) service["outages_per_run"] = spread(s.outages_per_year, per.run_y);
  }
  return {{"inputs", report.topology.doubts.size()},
          {"samples", report.doubt->samples},
          {"runs_each", report.doubt->runs_each},
          {"services", services}};
}

Json exact_json(const Report& report) {
  Json json = {{"states", report.exact->states}, {"method", report.exact->method}};
  json["services"] = Json::object();
  for (std::size_t s = 0; s < report.exact->services.size(); ++s) {
    Json rows = Json::object();
    for (const Checked& row : checked(report, s)) {
      rows[row.measure] = {{"value", row.exact}, {"inside", row.inside()}};
    }
    json["services"][report.exact->services[s].name] = rows;
  }
  return json;
}

}  // namespace

std::vector<Checked> checked(const Report& report, std::size_t s) {
  const ServiceEstimates& ours = report.estimates.services[s];
  const ExactService& theirs = report.exact->services[s];
  if (const auto& ahead = theirs.horizon) {
    const double years = report.campaign.horizon_s / kYear_s;
    return {{"unavailability", ours.unavailability, ahead->unavailability},
            {"outages_per_year", ours.outages_per_year, ahead->outages / years},
            {"no_outage_probability", ours.no_outage, ahead->no_outage}};
  }
  std::vector<Checked> rows;
  const auto check = [&](const auto& measure, const Told& told, const auto& exact,
                         const std::string& of) {
    // How much and how often: other figures say the same in other words.
    const bool counts =
        measure.kind == Measure::Kind::count_per_year || measure.key == "unavailability";
    if (!counts || measure.exactly == nullptr || !told.estimate()) return;
    const Exactly value = measure.exactly(exact);
    if (value && *value) rows.push_back({std::string(measure.key) + of, *told.estimate(), **value});
  };
  for (const ServiceMeasure& m : service_measures()) check(m, m.told(ours), theirs, "");
  for (const ExactGroup& exact : report.exact->groups) {
    for (const GroupEstimates& g : report.estimates.groups) {
      if (s > 0 || g.name != exact.name) continue;  // once, with the first service
      for (const GroupMeasure& m : group_measures()) check(m, m.told(g), exact, " of " + g.name);
    }
  }
  return rows;
}

void add_pauses(Json& service, const SingleFailures& failures) {
  service["pauses"] = Json::array();
  for (const Pause& pause : failures.pauses) {
    service["pauses"].push_back(
        {{"component", pause.part}, {"length_s", pause.length_s}, {"until", name_of(pause.until)}});
  }
}

Row importance_of(const Structure& s, std::uint32_t element) {
  const double unknown = std::nan("");
  const bool known = element < s.importance.size();
  const Importance m = known ? s.importance[element] : Importance{};
  Row row{{{"unavailability", known ? s.elements[element].down : unknown},
           {"birnbaum", m.birnbaum},
           {"criticality", m.criticality},
           {"diagnostic", m.diagnostic},
           {"fussell_vesely", m.fussell_vesely.value_or(unknown)},
           {"risk_achievement", m.risk_achievement},
           {"risk_reduction", m.risk_reduction},
           {"barlow_proschan", m.barlow_proschan.value_or(unknown)},
           {"nines_gained_if_doubled", m.nines_gained_if_doubled},
           {"nines_gained_if_repaired_twice_as_fast", m.nines_gained_if_repaired_twice_as_fast}}};
  for (auto& [column, cell] : row.cells) cell = known ? cell : Json();
  return row;
}

Json json_head(const char* command, const Topology& topology, const Row& before) {
  Row head{{{"schema_version", 1}, {"command", command}}};
  head.add(before).add("topology", topology.name).add("input_hash", topology.input_hash);
  return head.add("version", version()).json();
}

std::string report_json(const Report& report) {
  const Campaign& campaign = report.campaign;
  const bool until_first = campaign.questions.until_first_outage;
  Json json = json_head("run", report.topology);
  json["seed"] = campaign.seed;
  json["runs"] = report.outcome.summary.runs;
  json["horizon_s"] = Json::finite(campaign.horizon_s);
  json["confidence"] = campaign.confidence;
  json["stopped_by"] = word_of(report.outcome.stopped_by);
  if (report.memoryless) json["memoryless"] = true;
  if (until_first) json["until"] = "first-outage";
  if (campaign.steady_state) {
    json["steady_state"] = {{"exact_start", report.outcome.warm_up.exact},
                            {"warm_up_s", report.outcome.warm_up.length_s},
                            {"warm_up_end_found", report.outcome.warm_up.found}};
  }
  json["uncertainty"] =
      report.doubt != nullptr ? "simulation error and doubt about inputs" : "simulation error only";
  const Estimates& estimates = report.estimates;
  const Per& per = estimates.per;
  const Estimates of_runs = of_years(estimates, per.years());
  const auto told = [&](const Json& of_years, const auto& json_of_run) {
    return per.run ? beside_runs(of_years, json_of_run()) : of_years;
  };
  json["services"] = Json::object();
  for (std::size_t i = 0; i < estimates.services.size(); ++i) {
    const ServiceEstimates& s = estimates.services[i];
    const Json one = told(service_json(estimates, i), [&] { return service_json(of_runs, i); });
    if (!s.part_of) {
      json["services"][s.name] = one;
      continue;
    }
    const std::string& whole = estimates.services[*s.part_of].name;
    json["services"][whole]["classes"][s.name.substr(whole.size() + 1)] = one;
  }
  json["groups"] = Json::object();
  for (std::size_t i = 0; i < estimates.groups.size(); ++i) {
    json["groups"][estimates.groups[i].name] =
        told(group_json(estimates.groups[i]), [&] { return group_json(of_runs.groups[i]); });
  }
  if (report.exact != nullptr) json["exact"] = exact_json(report);
  json["objectives"] = Json::object();
  for (const ObjectiveEstimate& o : report.estimates.objectives) {
    Json& objective = json["objectives"][o.of.empty() ? o.name : o.name + ":" + o.of];
    objective = {{"target", o.target}, {"met_probability", json_of(o.met)}};
    if (o.met_on_average) objective["met_on_average"] = *o.met_on_average;
    if (o.met_counting_requests)
      objective["met_probability_counting_requests"] = json_of(*o.met_counting_requests);
    objective["verdict"] = name_of(status_of(o, report.gate));
  }
  if (report.doubt != nullptr) json["input_uncertainty"] = doubt_json(report);
  if (estimates.costs) {
    json["costs"] = told(costs_json(*estimates.costs), [&] { return costs_json(*of_runs.costs); });
  }
  json["assumed_repair_s"] = report.estimates.assumed_repair_s;
  return json.dump(2) + "\n";
}

std::string report_csv(const Report& report, bool table) {
  std::vector<Figure> figures = figures_of(report.estimates);
  auto at = std::ranges::find_if(
      figures, [](const Figure& f) { return f.measure.starts_with("objective_"); });
  for (std::size_t s = 0; report.exact != nullptr && s < report.exact->services.size(); ++s) {
    for (const Checked& row : checked(report, s)) {
      const Estimate value{row.exact, std::nan(""), std::nan("")};
      at = figures.insert(at, {report.exact->services[s].name, "exact_" + row.measure, value}) + 1;
    }
  }
  std::vector<Row> rows{csv_row({}, table)};
  for (const Figure& figure : figures) rows.push_back(csv_row(figure, table));
  return csv_of(rows);
}

}  // namespace nines::cli
