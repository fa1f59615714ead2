#include "studies/report/study_output.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/report/report.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostOnScreen = 60;  // of a table on the screen

/// A difference as programs are told it, and behind each of a year the same of a run, where people
/// are told that. `prefix` stands before the measure.
std::vector<std::pair<Figure, const Difference*>> named(const std::vector<Difference>& differences,
                                                        const Per& per, const std::string& prefix) {
  std::vector<std::pair<Figure, const Difference*>> all;
  for (const Difference& d : differences) {
    all.push_back({{d.service, prefix + name_of(d.measure), d.difference}, &d});
    const auto run_key = of_a_run(name_of(d.measure));
    if (!per.run || !run_key) continue;
    const Estimate of_run = map_rising(d.difference, [&](double x) { return x * per.run_y; });
    all.push_back({{d.service, prefix + *run_key, of_run}, &d});
  }
  return all;
}

Json saved_of(const Difference& d) { return d.variance_saved.value_or(std::nan("")); }

/// Adds the figures of a design, and its differences from the first; of a study those that it
/// tells.
void add_rows(Json& json, const Estimates& estimates, const std::vector<Difference>& differences,
              const Study* study) {
  const auto is_told = [&](const Figure& f) {
    return study == nullptr || tells(*study, f.measure);
  };
  json["estimates"] = Json::array();
  for (const Figure& f : figures_of(estimates)) {
    if (is_told(f)) json["estimates"].push_back(row_of(f).json());
  }
  json["differences"] = Json::array();
  for (const auto& [f, d] : named(differences, estimates.per, "")) {
    Row row = row_of(f, "service").add("sure", d->sure()).add("variance_saved", saved_of(*d));
    if (is_told(f)) json["differences"].push_back(row.json());
  }
}

std::vector<std::string> heads_of(const Columns& columns, const Per& per) {
  const std::string by = std::string(" ") + per.text();
  std::vector<std::string> heads{"nines", "downtime" + by, "interval", "outages" + by};
  if (columns.losses) heads.push_back("lost writes" + by);
  if (!columns.currency.empty()) heads.push_back(columns.currency + by);
  return heads;
}

/// Stands behind an interval that is too narrow; `narrow_text` says why.
constexpr const char* kTooNarrow = " !";

/// The estimates are counted by what the heads say.
std::vector<std::string> cells_of(const Estimates& estimates, const ServiceEstimates& s,
                                  const Columns& columns) {
  const Estimate& down = s.downtime_per_year_s;
  std::vector<std::string> cells{
      std::isinf(s.nines.low) ? "never down"
      : s.none_seen           ? "≥ " + fmt::format("{:.2f}", std::min(kMostNines, s.nines.low))
                              : nines_text(s.nines.value),
      duration(down.value),
      fmt::format("{} … {}{}", duration(down.low), duration(down.high),
                  is_too_narrow(s) ? kTooNarrow : ""),
      number(s.outages_per_year.value)};
  if (columns.losses) cells.push_back(number(lost_writes_of(estimates).value_or(Estimate{}).value));
  if (!columns.currency.empty())
    cells.push_back(estimates.costs ? money(estimates.costs->all.value) : "");
  return cells;
}

std::vector<std::string> heads_of(const std::vector<std::string>& measures, const Per& per) {
  std::vector<std::string> heads;
  for (const std::string& measure : measures) {
    heads.push_back(said_of(per.run ? of_a_run(measure).value_or(measure) : measure));
  }
  return heads;
}

/// Of a service the measures that are its own; of groups and the whole the first that has them.
std::vector<std::string> cells_of(const std::vector<Figure>& figures,
                                  const std::vector<std::string>& measures, const Per& per,
                                  const ServiceEstimates& service) {
  constexpr std::array<std::string_view, 4> kOfDowntime{"unavailability", "availability", "nines",
                                                        "downtime_per_year_s"};
  std::vector<std::string> cells;
  for (const std::string& listed : measures) {
    const std::string measure = per.run ? of_a_run(listed).value_or(listed) : listed;
    // What another service has of a measure of services says nothing of this one.
    const bool of_services = std::ranges::count(service_measures(), listed, &Measure::key) > 0;
    const Figure* found = nullptr;
    for (const Figure& f : figures) {
      if (f.measure != measure) continue;
      const bool fits = !of_services || f.subject.starts_with(service.name + "/");
      if (f.subject == service.name || (found == nullptr && fits)) found = &f;
    }
    if (found == nullptr) {
      cells.emplace_back("–");  // it has none
      continue;
    }
    const Estimate& e = found->estimate;
    const double half = 0.5 * (e.high - e.low);
    std::string told = std::isfinite(e.value) ? amount_of(measure, e.value, half) : "no bound";
    if (e.value > 0 && std::isfinite(half)) {
      told += half > e.value           ? std::string(" ±>100 %")
              : 200.0 * half < e.value ? std::string(" ±<1 %")
                                       : fmt::format(" ±{:.0f} %", 100.0 * half / e.value);
    }
    cells.push_back(told +
                    (contains(kOfDowntime, listed) && is_too_narrow(service) ? kTooNarrow : ""));
  }
  return cells;
}

/// Why intervals of a service are marked, and of which failures the designs have seen too little;
/// empty: none is.
template <class Designs>
std::string narrow_text(const Designs& designs, const std::string& service, const Paint& paint) {
  constexpr std::size_t kMostNamed = 3;
  std::vector<std::string> seldom;
  bool any = false;
  const auto add = [&](const std::vector<SeldomSeen>& warnings, const char* kind) {
    for (const SeldomSeen& one : warnings) {
      any = true;
      const std::string name = kind + blamed_name(one.names);
      const auto alike = [&](const std::string& other) { return other.starts_with(name + ","); };
      if (std::ranges::any_of(seldom, alike)) continue;
      seldom.push_back(fmt::format("{}, once in {}", name, duration(one.every_s)));
    }
  };
  for (const auto& design : designs) {
    for (const ServiceEstimates& s : design.estimates.services) {
      if (s.part_of || (!service.empty() && s.name != service)) continue;
      any = any || is_too_narrow(s);
      add(s.seldom, "");
    }
    for (const GroupEstimates& group : design.estimates.groups)
      add(warnings_of(group), "losses by ");
  }
  if (!any) return {};
  std::string out = "  " + paint.warm(kTooNarrowWords) + "\n";
  for (const std::string& one : first_of(seldom, kMostNamed)) {
    out += "    " + paint.warm("seldom seen: " + one) + "\n";
  }
  return out;
}

/// How much common luck has saved, of all differences in downtime that have an interval.
std::string saved_text(const std::vector<const Difference*>& differences) {
  std::vector<double> saved;
  for (const Difference* d : differences) {
    if (d->measure == Compared::unavailability && d->variance_saved) {
      saved.push_back(*d->variance_saved);
    }
  }
  if (saved.empty()) return {};
  std::ranges::sort(saved);
  if (saved[saved.size() / 2] < 1.05) return {};
  return fmt::format(
      "Common random numbers divided the variance of the differences in downtime by {:.3g} at the "
      "median, and by {:.3g} at least.\n",
      saved[saved.size() / 2], saved.front());
}

/// The designs have had fewer runs than they should.
bool is_partial(const Comparison& comparison) {
  return comparison.designs.front().outcome.stopped_by != StoppedBy::runs;
}

}  // namespace

const char* meaning_of(const Difference& d) {
  if (d.sure()) return d.difference.value < 0 ? "significantly less" : "significantly more";
  return d.from_both ? "too few runs differ to tell" : "may be chance";
}

Row design_row(const Study& study, std::size_t design) {
  Row row = Row().add("design", design + 1);
  const auto labels = labels_of(study, design);
  for (std::size_t f = 0; f < labels.size(); ++f) {
    row.add(study.factors[f].name, labels[f] ? Json(*labels[f]) : Json());
  }
  return row;
}

std::string amount_of(const std::string& measure, double value, double half) {
  using Kind = Measure::Kind;
  std::string key = measure.substr(0, measure.find(':'));
  for (const char* const quantile : {"_p50", "_p95", "_p99"}) {
    if (key.ends_with(quantile)) key.resize(key.size() - 4);
  }
  if (const std::size_t at = key.find("_per_run"); at != std::string::npos) {
    key.replace(at, 8, "_per_year");
  }
  const Measure* const of = find_measure(key);
  switch (of == nullptr ? Kind::share : of->kind) {  // else the odds of an objective
    case Kind::share:
      return percent(value, half) + " %";
    case Kind::time:
    case Kind::time_per_year:
      return duration(value);
    case Kind::money_per_year:
      return money(value);
    case Kind::count_per_year:
    case Kind::amount:
      break;
  }
  return number(value);
}

std::string said_of(std::string measure) {
  if (measure.ends_with("_s")) measure.resize(measure.size() - 2);
  if (measure.ends_with("_per_year")) measure.replace(measure.size() - 9, 9, " a year");
  if (measure.ends_with("_per_run")) measure.replace(measure.size() - 8, 8, " a run");
  std::ranges::replace(measure, '_', ' ');
  return measure;
}

std::string Table::text(const Paint& paint, std::size_t left) const {
  std::vector<std::size_t> widths;
  for (const auto& row : rows_) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t c = 0; c < row.size(); ++c) widths[c] = std::max(widths[c], columns(row[c]));
  }
  std::string out;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    std::string line;
    for (std::size_t c = 0; c < rows_[r].size(); ++c) {
      const std::string& cell = rows_[r][c];
      const std::string pad(widths[c] - columns(cell), ' ');
      const bool last = c + 1 == rows_[r].size();
      line += "  ";
      const bool is_text = c < left || (last && rows_[0].back().empty());
      line += is_text ? cell + (last ? "" : pad) : pad + cell;
    }
    while (line.ends_with(' ')) line.pop_back();
    out += (r == 0 ? paint.faint(line) : line) + "\n";
  }
  return out;
}

std::string study_json(const LoadedStudy& loaded, const StudyAnswer& answer) {
  const Study& study = *loaded.study;
  Json json =
      json_head("study", *loaded.base->topology, {{{"study", study.name}, {"title", study.title}}});
  json["seed"] = study.campaign.seed;
  json["horizon_s"] = study.campaign.horizon_s;
  json["confidence"] = study.campaign.confidence;
  json["steady_state"] = study.campaign.steady_state;
  json["uncertainty"] = "simulation error only";
  json["complete"] = answer.complete;
  json["factors"] = Json::array();
  for (const Factor& factor : study.factors) {
    Json levels = Json::array();
    for (const Level& level : factor.levels) levels.push_back(level.label);
    json["factors"].push_back({{"name", factor.name}, {"levels", levels}});
  }
  json["designs"] = Json::array();
  for (const AnsweredDesign& design : answer.designs) {
    Json one = {{"design", design.number + 1}, {"label", study.label(design.number)}};
    Row levels = design_row(study, design.number);
    levels.cells.erase(levels.cells.begin());
    one["levels"] = levels.json();
    one["complete"] = design.complete;
    one["runs"] = design.runs;
    if (!design.problem.empty()) one["problem"] = design.problem;
    if (!design.other_simulator.empty()) one["simulator"] = design.other_simulator;
    one["stopped_by"] = !design.complete || !design.problem.empty() ? Json(nullptr)
                        : design.stopped_by == StoppedBy::precision ? Json("precision")
                                                                    : Json("runs");
    add_rows(one, design.estimates, design.differences, &study);
    json["designs"].push_back(std::move(one));
  }
  return json.dump(2) + "\n";
}

std::string study_csv(const LoadedStudy& loaded, const StudyAnswer& answer, bool table) {
  const Study& study = *loaded.study;
  std::vector<Row> rows;
  for (const AnsweredDesign& design : answer.designs) {
    Row begin = design_row(study, design.number);
    // A level in SI units: text such as "15d" would sort behind "120d".
    for (std::size_t f = 0; table && f < study.factors.size(); ++f) {
      const auto& level = study.designs[design.number].levels[f];
      const auto number = level ? study.factors[f].levels[*level].number : std::nullopt;
      begin.add(study.factors[f].name + " (SI)", number ? Json(*number) : Json());
    }
    begin.add("runs", design.runs);
    const auto add = [&](const Figure& f) {
      rows.push_back(Row(begin).add(csv_row(f, table, "subject")));
    };
    if (rows.empty()) add({});
    if (design.runs == 0) continue;
    for (const Figure& f : figures_of(design.estimates)) {
      if (tells(study, f.measure)) add(f);
    }
    for (const auto& [f, d] : named(design.differences, design.estimates.per, "")) {
      if (tells(study, f.measure)) add({f.subject, "difference:" + f.measure, f.estimate});
    }
  }
  return csv_of(rows);
}

namespace {

std::string study_head(const LoadedStudy& loaded, const StudyAnswer& answer, const Paint& paint) {
  const Study& study = *loaded.study;
  std::vector<const AnsweredDesign*> working;
  for (const AnsweredDesign& design : answer.designs) {
    if (design.problem.empty()) working.push_back(&design);
  }
  if (working.empty()) working.push_back(&answer.designs.front());
  const auto [least, most] = std::ranges::minmax(working, {}, &AnsweredDesign::runs);
  std::string out = paint.bold(study.title.empty() ? study.name : study.title) + "\n";
  out += paint.faint(fmt::format(
      "{} of {} · {} runs of {} for each design · seed {} · {:.4g} % intervals, simulation error "
      "only\n\n",
      counted(answer.designs.size(), "design"), loaded.base->topology->name,
      least->runs == most->runs ? grouped(most->runs)
                                : grouped(least->runs) + " to " + grouped(most->runs),
      span(study.campaign.horizon_s), study.campaign.seed, 100.0 * study.campaign.confidence));
  if (const std::string others = answer.other_simulators(); !others.empty()) {
    const bool are_all =
        std::ranges::none_of(working, [](const auto* d) { return d->other_simulator.empty(); });
    out += fmt::format("  {} results were simulated by nines {}.\n\n", are_all ? "These" : "Some",
                       others);
  }
  if (!study.campaign.precision) return out;
  const auto short_of = static_cast<std::uint64_t>(std::ranges::count_if(
      working, [](const auto* d) { return d->stopped_by != StoppedBy::precision; }));
  if (short_of == 0) return out;
  return out +
         paint.warm(fmt::format("  {} had all their runs before they were precise to {:.4g} %.",
                                counted(short_of, "design"), 100.0 * *study.campaign.precision)) +
         "\n\n";
}

std::string designs_text(const LoadedStudy& loaded, const StudyAnswer& answer,
                         const std::string& service, const Paint& paint) {
  const Study& study = *loaded.study;
  const Columns shown = columns_of(answer.designs);
  std::vector<std::string> heads{loaded.base->topology->services.size() > 1 ? service : "design"};
  for (const Factor& factor : study.factors) heads.push_back(factor.name);
  const Per& per = answer.designs.front().estimates.per;
  append(heads, study.measures.empty() ? heads_of(shown, per) : heads_of(study.measures, per));
  Table table(heads);
  for (const AnsweredDesign& design : first_of(answer.designs, kMostOnScreen)) {
    std::vector<std::string> cells{fmt::format("{}", design.number + 1)};
    for (const auto& label : labels_of(study, design.number)) cells.push_back(label.value_or("·"));
    const Estimates told = of_years(design.estimates, per.years());
    for (const ServiceEstimates& s : told.services) {
      if (s.name != service) continue;
      append(cells, study.measures.empty()
                        ? cells_of(told, s, shown)
                        : cells_of(figures_of(design.estimates), study.measures, per, s));
    }
    table.add(cells);
  }
  return table.text(paint, 1 + study.factors.size()) + narrow_text(answer.designs, service, paint) +
         "\n";
}

std::string factors_text(const Study& study, const StudyAnswer& answer, const std::string& service,
                         const Paint& paint) {
  constexpr Compared kDown = Compared::unavailability;
  const Telling telling(answer.designs.front().estimates.per);
  Table table(
      {"factor", telling.name(kDown) + ", at the least", "interval", "at the most", "interval"});
  for (const TornadoBar& bar : tornado_of(study, answer, kDown, service)) {
    const auto cell = [&](const TornadoBar::End& end) {
      return fmt::format("{} ({})", telling.with_sign(kDown, end.difference.value), end.level);
    };
    const auto interval = [&](const TornadoBar::End& end) {
      const Estimate& e = end.difference;
      return e.low == e.high ? "" : telling.interval(kDown, e);
    };
    table.add({bar.factor, cell(bar.low), interval(bar.low), cell(bar.high), interval(bar.high)});
  }
  return table.text(paint) + "\n";
}

}  // namespace

std::string study_text(const LoadedStudy& loaded, const StudyAnswer& answer, const Paint& paint) {
  const Study& study = *loaded.study;
  std::string out = study_head(loaded, answer, paint);
  const auto& services = loaded.base->topology->services;
  for (const TopologyService& service : services) {
    out += designs_text(loaded, answer, service.name, paint);
  }
  if (answer.designs.size() > kMostOnScreen) {
    out += fmt::format("  … and {} designs more: see `nines study export`.\n\n",
                       answer.designs.size() - kMostOnScreen);
  }
  for (const AnsweredDesign& design : answer.designs) {
    if (design.problem.empty()) continue;
    out += fmt::format("Design {} ({}) does not work: {}\n\n", design.number + 1,
                       study.label(design.number), design.problem);
  }
  const bool one_at_a_time = study.sweep == Sweep::one_at_a_time;
  const bool as_it_is_works = answer.designs.front().problem.empty();
  if (one_at_a_time && !as_it_is_works) {
    out += "What each factor does cannot be told: the design as it is does not work.\n\n";
  }
  for (const TopologyService& service : services) {
    if (!one_at_a_time || !as_it_is_works) break;
    const std::string title = "hat each factor does, from the design as it is\n";
    out += paint.bold(services.size() > 1 ? service.name + ": w" + title : "W" + title);
    out += factors_text(study, answer, service.name, paint);
  }
  std::vector<const Difference*> all;
  for (const AnsweredDesign& design : answer.designs) {
    for (const Difference& d : design.differences) all.push_back(&d);
  }
  return out + saved_text(all);
}

std::string comparison_text(const Comparison& comparison, const std::vector<NotCompared>& others,
                            const Campaign& campaign, const Paint& paint) {
  const Columns shown = columns_of(comparison.designs);
  const auto runs = comparison.designs.front().outcome.summary.runs;
  std::string out = paint.faint(fmt::format(
      "{} · {} runs of {} each, with common random numbers · seed {} · {:.4g} % intervals\n",
      counted(comparison.designs.size(), "design"), grouped(runs), span(campaign.horizon_s),
      campaign.seed, 100.0 * campaign.confidence));
  if (is_partial(comparison)) out += paint.bad("interrupted: partial result") + "\n";
  out += "\n";
  std::vector<std::string> heads{"design", "service"};
  const Per& per = comparison.designs.front().estimates.per;
  for (const std::string& head : heads_of(shown, per)) heads.push_back(head);
  Table table(heads);
  const Telling telling(per);
  Table differences({"design", "measure", "difference", "interval", ""});
  std::vector<const Difference*> all;
  for (const ComparedDesign& design : comparison.designs) {
    const Estimates told = of_years(design.estimates, per.years());
    for (const ServiceEstimates& s : told.services) {
      if (s.part_of) continue;
      std::vector<std::string> cells{design.name, s.name};
      for (const std::string& cell : cells_of(told, s, shown)) cells.push_back(cell);
      table.add(cells);
    }
    for (const Difference& d : design.differences) {
      all.push_back(&d);
      if (d.service.find('/') != std::string::npos) continue;
      differences.add({design.name,
                       (d.service.empty() ? "" : d.service + ", ") + telling.name(d.measure),
                       telling.with_sign(d.measure, d.difference.value),
                       telling.interval(d.measure, d.difference), meaning_of(d)});
    }
  }
  out += table.text(paint, 2) + narrow_text(comparison.designs, "", paint) + "\n";
  for (const NotCompared& other : others) {
    out += fmt::format("{} does not work: {}\n\n", other.name, other.problem);
  }
  out += paint.bold("Differences from " + comparison.designs.front().name) + "\n";
  return out + differences.text(paint, 2) + "\n" + saved_text(all);
}

std::string comparison_json(const Comparison& comparison, const std::vector<NotCompared>& others,
                            const Campaign& campaign, const std::string& stopped_by) {
  Json json = {{"schema_version", 1}, {"command", "compare"}, {"version", version()}};
  json["seed"] = campaign.seed;
  json["horizon_s"] = campaign.horizon_s;
  json["confidence"] = campaign.confidence;
  json["runs"] = comparison.designs.front().outcome.summary.runs;
  if (is_partial(comparison)) json["stopped_by"] = stopped_by;
  json["uncertainty"] = "simulation error only";
  json["designs"] = Json::array();
  auto other = others.begin();
  const auto add_others = [&] {
    for (; other != others.end() && other->place == json["designs"].elements().size(); ++other) {
      json["designs"].push_back({{"name", other->name},
                                 {"problem", other->problem},
                                 {"estimates", Json::array()},
                                 {"differences", Json::array()}});
    }
  };
  for (const ComparedDesign& design : comparison.designs) {
    add_others();
    Json one = {{"name", design.name}};
    add_rows(one, design.estimates, design.differences, nullptr);
    json["designs"].push_back(std::move(one));
  }
  add_others();
  return json.dump(2) + "\n";
}

std::string comparison_csv(const Comparison& comparison, bool table) {
  std::vector<Row> rows;
  const auto add = [&](const std::string& design, const Figure& f, const Difference& d) {
    rows.push_back(
        Row().add("design", design).add(csv_row(f, table)).add("variance_saved", saved_of(d)));
  };
  add("", {}, {});
  for (const ComparedDesign& design : comparison.designs) {
    for (const auto& [f, d] : named(design.differences, design.estimates.per, "difference:"))
      add(design.name, f, *d);
  }
  return csv_of(rows);
}

}  // namespace nines::cli
