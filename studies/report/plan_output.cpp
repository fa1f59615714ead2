#include "studies/report/plan_output.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "models/measures/service_hours.hpp"
#include "studies/report/purchase/purchase_text.hpp"
#include "studies/report/report.hpp"
#include "studies/report/study_output.hpp"

namespace nines::cli {
namespace {

const char* word_of(nines::Verdict verdict) {
  constexpr std::array kWords{"open", "meets", "misses", "costs_more"};
  return kWords.at(static_cast<std::size_t>(verdict));
}

/// The cost of a design as the table shows it: see PlannedDesign::dearer_by.
Estimate cost_of(const PlannedDesign& d) {
  const Estimate cost = d.estimates.costs ? d.estimates.costs->all : Estimate{0.0, 0.0, 0.0};
  return {d.cost_per_year, std::min(cost.low, d.cost_per_year),
          std::max(cost.high, d.cost_per_year)};
}

/// Those for all services, and those for single ones.
std::vector<Bound> each_bound(const PlanQuestion& plan) {
  std::vector<Bound> all;
  for (const Bound& bound : plan.bounds) {
    if (!bound.is_for_some()) all.push_back(bound);
    append(all, bound.own);
  }
  return all;
}

/// Of the first objective; all have the same.
double tolerance_percent(const PlanQuestion& plan) {
  if (plan.bounds.empty()) return 0.0;
  const Bound& first = plan.bounds.front();
  const Bound& bound = first.own.empty() ? first : first.own.front();
  const bool of_the_rest = bound.at_least && bound.limit < 1.0;
  return 100.0 * bound.tolerance / (of_the_rest ? 1.0 - bound.limit : bound.limit);
}

std::string price_of(const Estimates& estimates, double value) {
  return money(value) + (estimates.costs ? " " + estimates.costs->currency : "");
}

Json objectives_json(const PlannedDesign& d) {
  Json all = Json::array();
  for (const JudgedObjective& o : d.objectives) {
    Json one = {{"measure", o.measure}, {o.at_least ? "at_least" : "at_most", o.limit}};
    if (o.mean) one["mean"] = json_of(*o.mean);
    if (o.years_met) one["met_in_years"] = json_of(*o.years_met);
    if (o.lifetimes_met) one["met_in_lifetimes"] = json_of(*o.lifetimes_met);
    if (o.lifetimes_met) one["required_share"] = o.required_share;
    all.push_back(std::move(one));
  }
  return all;
}

/// Of the years, those that meet the availability objective.
std::optional<Estimate> years_met(const PlannedDesign& d) {
  for (const JudgedObjective& o : d.objectives) {
    if (o.mean && o.years_met) return o.years_met;
  }
  return std::nullopt;
}

std::string load_text(const TooSmall& why) {
  if (why.once_down == 1) return "too small once one server is down";
  if (why.once_down > 1) return fmt::format("too small once {} servers are down", why.once_down);
  if (!why.bottleneck) return "too small for its load";
  return "too small: " + why.bottleneck->text();
}

/// An objective as the file calls it.
std::string key_of(const std::string& measure) {
  return measure == "unavailability" ? "availability"
         : measure == "rto_s"        ? "rto"
         : measure == "rpo_writes"   ? "rpo"
         : measure == "rpo_s"        ? "rpo_time"
                                     : said_of(measure);
}

/// "violated in 71 % of lifetimes".
std::string violated_text(const Estimate& met) {
  return met.value < 1.0 ? fmt::format("violated in {} % of lifetimes",
                                       without_exponent(100 * (1 - met.value), 2))
                         : fmt::format("violated in less than {} % of lifetimes",
                                       without_exponent(100 * (1 - met.low), 2));
}

/// "misses outages a year by 0.31", or how likely an RTO or RPO is violated.
std::string miss_text(const PlannedDesign& d) {
  const std::string what = key_of(d.missed);
  if (d.missed == "request_availability" &&
      std::ranges::count(d.objectives, d.missed, &JudgedObjective::measure) == 0)
    return "misses availability, as failed requests count unless the service sets serves_at_least";
  for (const JudgedObjective& o : d.objectives) {
    if (o.measure != d.missed) continue;
    if (o.lifetimes_met) return fmt::format("misses {}: {}", what, violated_text(*o.lifetimes_met));
    if (!o.mean) break;
    const double by = o.at_least ? o.limit - o.mean->value : o.mean->value - o.limit;
    if (!(by > 0) || !std::isfinite(by)) break;
    if (d.missed == "unavailability") {
      return fmt::format("misses availability by {} a year", duration(by * kYear_s));
    }
    return fmt::format("misses {} by {}", what, amount_of(o.measure, by, 0.01 * by));
  }
  return "misses " + what;
}

/// Overload that `serves_at_least` allows: it is no downtime, and told all the same.
std::string allowed_overload(const PlannedDesign& d) {
  for (const ServiceEstimates& s : d.estimates.services) {
    if (s.part_of || !s.saturated_per_year_s) continue;
    if (s.saturated_per_year_s->value <= 2.0 * s.downtime_per_year_s.value) continue;
    return fmt::format("overloaded for {} a year", duration(s.saturated_per_year_s->value));
  }
  return {};
}

/// Also where another objective has put the design out first.
bool misses_availability(const PlannedDesign& d) {
  return d.missed == "unavailability" ||
         std::ranges::any_of(d.objectives, [](const JudgedObjective& o) {
           return o.measure == "unavailability" && o.mean && o.mean->low > o.limit;
         });
}

/// Why a design is not the answer, in a few words.
std::string reason_of(const PlannedDesign& d, const PlanResult& result) {
  const std::string overload = allowed_overload(d);
  switch (d.verdict) {
    case nines::Verdict::meets:
      if (d.objectives.empty()) return result.sure ? "the cheapest" : "undecided";
      return "meets them" + (overload.empty() ? "" : ", " + overload);
    case nines::Verdict::misses:
      if (!d.problem.empty()) return "does not work: " + d.problem;
      return d.too_small && misses_availability(d) ? load_text(*d.too_small) : miss_text(d);
    case nines::Verdict::costs_more: {
      const double more = d.dearer_by.value_or(0.0);
      if (more >= std::max(result.cost_tolerance, 1e-9 * std::fabs(d.cost_per_year))) {
        return fmt::format("costs {} more", price_of(d.estimates, more));
      }
      const bool longer =
          result.chosen && d.unavailability > result.designs[*result.chosen].unavailability;
      return longer ? "costs as much, is down longer" : "costs as much, within the tolerance";
    }
    case nines::Verdict::open:
      break;
  }
  return result.sure ? "" : "undecided";
}

/// How long a run is, and what that means for what comes once.
std::string horizon_text(const PlanHorizon& horizon) {
  std::string out = fmt::format("  each run: {}{}", span(horizon.length_s()),
                                horizon.is_lifetime() ? ", the lifetime of what is bought" : "");
  if (horizon.has_once()) out += "; what has one stated time comes once in it";
  return out + "\n";
}

/// A share has the digits that were written.
std::string limit_text(const Bound& bound) {
  const std::string text = amount_of(bound.measure, bound.limit, 1e-6 * bound.limit);
  return text.ends_with('%') ? fmt::format("{:.13g} %", 100.0 * bound.limit) : text;
}

std::string goals_text(const LoadedStudy& loaded, const PlanResult& result, const Paint& paint,
                       double seconds) {
  const Study& study = *loaded.study;
  std::string out = paint.bold(study.title.empty() ? study.name : study.title) + "\n";
  for (const Bound& bound : each_bound(study.plan)) {
    const bool down = bound.measure == "unavailability";
    out +=
        fmt::format("  to meet{}: {}\n", bound.service.empty() ? "" : " by " + bound.service,
                    down ? fmt::format("availability of at least {:.13g} %, that is downtime of "
                                       "at most {} a year",
                                       100.0 * (1.0 - bound.limit), duration(bound.limit * kYear_s))
                         : fmt::format("{} {} {}", bound.at_least ? "at least" : "at most",
                                       limit_text(bound), said_of(bound.measure)));
  }
  const Objectives& o = loaded.base->topology->objectives;
  if (ServiceHours::of(o.settings) &&
      std::ranges::count(study.plan.bounds, "unavailability", &Bound::measure) > 0) {
    out +=
        "  the availability of a study is that of all hours; else write "
        "availability_in_service_hours\n";
  }
  std::vector<std::string> single;
  if (o.rto_s) single.push_back("rto " + duration(*o.rto_s));
  for (const TopologyService& service : loaded.base->topology->services) {
    const std::optional<double> rto_s = service.objectives().rto_s;
    if (rto_s) single.push_back(fmt::format("rto of {} {}", service.name, duration(*rto_s)));
  }
  if (o.rpo_writes) single.push_back("rpo " + number(*o.rpo_writes) + " writes");
  if (o.rpo_s) single.push_back("rpo_time " + duration(*o.rpo_s));
  if (!single.empty()) {
    out += fmt::format("  to meet without a violation in {:.10g} % of lifetimes of {}: {}\n",
                       100.0 * study.plan.lifetimes_without_violation,
                       span(loaded.base->topology->costs.lifetime_s), joined(single, ", "));
  }
  out += horizon_text(result.horizon);
  const std::string tolerance =
      study.plan.bounds.empty()
          ? ""
          : fmt::format(" · tolerance {:.3g} % of the bound", tolerance_percent(study.plan));
  out += paint.faint(fmt::format("  {} · {} runs in all, in {} · seed {}{}\n\n",
                                 counted(result.designs.size(), "design"), grouped(result.runs),
                                 duration(seconds), study.campaign.seed, tolerance));
  return out;
}

std::string chosen_text(const Study& study, const PlanResult& result, const Paint& paint) {
  if (!result.chosen && !result.sure) {
    return paint.warm("Undecided: no design is known to meet the objectives.") + "\n";
  }
  if (!result.chosen) return paint.bad("No design meets the objectives.") + "\n";
  const PlannedDesign& chosen = result.designs[*result.chosen];
  std::string out = paint.good(paint.bold(fmt::format("Design {}: {}", chosen.number + 1,
                                                      study.label(chosen.number)))) +
                    "\n";
  const Estimate cost = cost_of(chosen);
  const std::string price =
      fmt::format("{} a year{}", price_of(chosen.estimates, cost.value),
                  cost.high > cost.low ? fmt::format(" ({})", interval(cost, money)) : "");
  if (result.sure) {
    out += fmt::format("  the cheapest{}, with a confidence of {:.10g} %: {}\n",
                       chosen.objectives.empty() ? "" : " that meets them",
                       100.0 * study.plan.confidence, price);
  } else {
    out += paint.warm("  undecided: the best guess so far, without the confidence asked for") +
           fmt::format(": {}\n", price);
  }
  for (const ServiceEstimates& s : chosen.estimates.services) {
    if (s.part_of) continue;
    out += fmt::format("  {}: down {} a year ({})\n", s.name, duration(s.downtime_per_year_s.value),
                       interval(s.downtime_per_year_s, duration));
    if (is_too_narrow(s)) out += "  " + paint.warm(kTooNarrowWords) + "\n";
  }
  if (const std::optional<Estimate> met = years_met(chosen)) {
    out += fmt::format("  the availability objective is met in {}\n",
                       met->value == 1.0
                           ? std::string("all years that were seen")
                           : percent(met->value, 0.5 * (met->high - met->low)) + " % of years");
  }
  for (const JudgedObjective& o : chosen.objectives) {
    if (o.lifetimes_met)
      out += fmt::format("  {} is {}\n", key_of(o.measure), violated_text(*o.lifetimes_met));
  }
  if (const std::string overload = allowed_overload(chosen); !overload.empty()) {
    out += paint.warm("  " + overload + ": 'serves_at_least' says that this is enough") + "\n";
  }
  return out;
}

/// Downtime has its column in any case.
bool has_column(const JudgedObjective& o) {
  return o.measure != "unavailability" && o.measure != "downtime_per_year_s";
}

/// The figures of a design: cost, downtime, each further objective, years, runs.
std::vector<std::string> figures_of(const PlannedDesign& d, std::size_t columns) {
  if (d.runs == 0) return std::vector<std::string>(columns, "·");
  std::vector<std::string> cells{price_of(d.estimates, d.cost_per_year),
                                 duration(d.unavailability * kYear_s)};
  for (const ServiceEstimates& s : d.estimates.services) {
    if (s.part_of || s.unavailability.value != d.unavailability) continue;
    cells.push_back(interval(s.downtime_per_year_s, duration));
    break;
  }
  for (const JudgedObjective& o : d.objectives) {
    if (o.mean && has_column(o)) {
      const double half = 0.5 * (o.mean->high - o.mean->low);
      cells.push_back(amount_of(o.measure, o.mean->value, half));
    }
    if (!o.mean && !o.years_met && has_column(o)) cells.emplace_back("·");
    if (const auto met = o.share_met()) cells.push_back(fmt::format("{:.0f} %", 100 * met->value));
  }
  cells.push_back(grouped(d.runs));
  return cells;
}

/// Of the designs off the front that cost less than the chosen one and miss an objective, those
/// that are down least.
std::vector<const PlannedDesign*> nearest_misses(const PlanResult& result) {
  constexpr std::size_t kMostMisses = 3;
  const double chosen = result.chosen ? result.designs[*result.chosen].cost_per_year : HUGE_VAL;
  std::vector<const PlannedDesign*> misses;
  for (const PlannedDesign& d : result.designs) {
    const bool is_miss = d.verdict == nines::Verdict::misses && d.runs > 0;
    if (is_miss && !d.on_front && d.cost_per_year < chosen) misses.push_back(&d);
  }
  std::ranges::stable_sort(misses, {}, &PlannedDesign::unavailability);
  misses.resize(std::min(misses.size(), kMostMisses));
  return misses;
}

/// All designs of a few; of many the front and the nearest misses.
std::string designs_text(const Study& study, const PlanResult& result, const Paint& paint) {
  std::vector<const PlannedDesign*> front;
  constexpr std::size_t kFew = 12;  // all of them are shown, each with its reason
  const bool all = result.designs.size() <= kFew;
  for (const PlannedDesign& d : result.designs) {
    if (all || d.on_front || result.chosen == d.number) front.push_back(&d);
  }
  const auto misses = all ? std::vector<const PlannedDesign*>{} : nearest_misses(result);
  append(front, misses);
  std::ranges::stable_sort(front, [](const PlannedDesign* a, const PlannedDesign* b) {
    return std::pair(!a->problem.empty(), a->cost_per_year) <
           std::pair(!b->problem.empty(), b->cost_per_year);
  });
  std::vector<std::string> heads{"", "design"};
  for (const Factor& factor : study.factors) heads.push_back(factor.name);
  const std::size_t left = heads.size();
  for (const char* head : {"cost a year", "downtime a year", "interval"}) heads.emplace_back(head);
  const auto seen =
      std::ranges::find_if(result.designs, [](const PlannedDesign& d) { return d.runs > 0; });
  if (seen != result.designs.end()) {
    for (const JudgedObjective& o : seen->objectives) {
      if (has_column(o) && (o.mean || !o.years_met)) heads.push_back(said_of(o.measure));
      if (o.years_met)
        heads.push_back(o.mean ? "years met" : key_of(o.measure) + ": lifetimes met");
    }
  }
  heads.emplace_back("runs");
  const std::size_t figures = heads.size() - left;
  heads.emplace_back("");
  Table table(heads);
  for (const PlannedDesign* d : front) {
    std::vector<std::string> cells{result.chosen == d->number ? "▶" : "",
                                   fmt::format("{}", d->number + 1)};
    for (const auto& label : labels_of(study, d->number)) cells.push_back(label.value_or("·"));
    for (std::string& cell : figures_of(*d, figures)) cells.push_back(std::move(cell));
    cells.push_back(reason_of(*d, result));
    table.add(cells);
  }
  const std::string title =
      all ? "\n"
          : "\n" + paint.bold("Pareto front: no other design is both cheaper and more available") +
                paint.faint(misses.empty() ? ", according to the runs"
                                           : ", according to the runs; and the nearest misses") +
                "\n";
  return title + table.text(paint, left);
}

}  // namespace

std::string plan_text(const LoadedStudy& loaded, const PlanResult& result, const Purchase& purchase,
                      const Paint& paint, double seconds) {
  const Study& study = *loaded.study;
  return goals_text(loaded, result, paint, seconds) + chosen_text(study, result, paint) +
         purchase_text(study, purchase, paint) + designs_text(study, result, paint);
}

std::string plan_json(const LoadedStudy& loaded, const PlanResult& result,
                      const Purchase& purchase) {
  const Study& study = *loaded.study;
  Json json = json_head("plan", *loaded.base->topology, Row().add("study", study.name));
  json["seed"] = study.campaign.seed;
  json["horizon_s"] = result.horizon.length_s();
  json["confidence"] = study.plan.confidence;
  json["sure"] = result.sure;
  json["chosen"] = result.chosen ? Json(*result.chosen + 1) : Json(nullptr);
  json["runs"] = result.runs;
  json["objectives"] = Json::array();
  for (const Bound& bound : each_bound(study.plan)) {
    Json one = {{"measure", bound.measure},
                {bound.at_least ? "at_least" : "at_most", bound.limit},
                {"tolerance", bound.tolerance}};
    if (!bound.service.empty()) one["service"] = bound.service;
    json["objectives"].push_back(std::move(one));
  }
  json["designs"] = Json::array();
  for (const PlannedDesign& d : result.designs) {
    Json one = {{"design", d.number + 1},        {"label", study.label(d.number)},
                {"verdict", word_of(d.verdict)}, {"runs", d.runs},
                {"on_front", d.on_front},        {"cost_per_year", nullptr},
                {"unavailability", nullptr}};
    one["reason"] = result.chosen == d.number && result.sure ? "chosen" : reason_of(d, result);
    if (!d.problem.empty()) one["problem"] = d.problem;
    if (!d.missed.empty()) one["misses"] = d.missed;
    if (d.dearer_by) one["costs_more_by_per_year"] = *d.dearer_by;
    if (d.runs_within) one["availability_met_in_runs"] = *d.runs_within;
    if (d.runs > 0 && d.estimates.costs) one["cost_per_year"] = json_of(cost_of(d));
    for (const ServiceEstimates& s : d.estimates.services) {
      if (s.part_of || s.unavailability.value != d.unavailability) continue;
      one["unavailability"] = json_of(s.unavailability);
    }
    if (d.runs > 0) one["objectives"] = objectives_json(d);
    json["designs"].push_back(std::move(one));
  }
  add_purchase(purchase, json);
  return json.dump(2) + "\n";
}

std::string plan_csv(const LoadedStudy& loaded, const PlanResult& result) {
  const Study& study = *loaded.study;
  const auto row_of = [&](const PlannedDesign& d) {
    const std::optional<Estimate> met = years_met(d);
    return design_row(study, d.number)
        .add({{{"verdict", word_of(d.verdict)},
               {"chosen", result.chosen == d.number},
               {"on_front", d.on_front},
               {"runs", d.runs},
               {"cost_per_year", d.cost_per_year},
               {"unavailability", d.unavailability},
               {"availability_met_in_years", met ? Json(met->value) : Json()}}});
  };
  std::vector<Row> rows{row_of({})};
  for (const PlannedDesign& d : result.designs) rows.push_back(row_of(d));
  return csv_of(rows);
}

}  // namespace nines::cli
