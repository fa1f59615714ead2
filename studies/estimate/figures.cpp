#include "studies/estimate/figures.hpp"

#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "studies/estimate/measures.hpp"

namespace nines {

namespace {

constexpr double kUnknown = std::numeric_limits<double>::infinity();

/// Tables have the means alone of these.
bool by_mean(const Measure& measure) {
  return measure.key == "time_between_outages_s" || measure.key == "time_to_first_outage_s";
}

void add(std::vector<Figure>& figures, const std::string& subject, const Measure& measure,
         const Told& told) {
  if (!told.estimate()) return;
  const std::string key(measure.key);
  figures.push_back({subject, key, *told.estimate()});
  if (told.quantiles == nullptr || by_mean(measure)) return;
  figures.push_back({subject, key + "_p50", told.quantiles->p50});
  figures.push_back({subject, key + "_p95", told.quantiles->p95});
  figures.push_back({subject, key + "_p99", told.quantiles->p99});
}

void add(std::vector<Figure>& figures, const std::string& subject,
         const std::vector<FigureEstimate>& more) {
  for (const FigureEstimate& figure : more) {
    const std::string key(figure.measure->key);
    figures.push_back({subject, key, figure.estimate});
    for (const auto& [part, e] : figure.parts) {
      figures.push_back({subject, fmt::format("{}:{}", key, part), e});
    }
  }
}

void add(std::vector<Figure>& figures, const std::string& subject,
         const std::vector<SeldomSeen>& warnings) {
  for (const SeldomSeen& one : warnings) {
    figures.push_back({subject,
                       fmt::format("{}:{}", kSeldomSeen, fmt::join(one.names, " + ")),
                       {one.share, -kUnknown, kUnknown}});
  }
}

std::vector<Figure> by_year(const Estimates& estimates) {
  std::vector<Figure> figures;
  for (const ServiceEstimates& s : estimates.services) {
    std::vector<Figure> response;  // the last of a service
    for (const ServiceMeasure& measure : service_measures()) {
      add(measure.key == "response_time_s" ? response : figures, s.name, measure, measure.told(s));
      if (measure.key != "time_to_first_outage_s") continue;
      for (const auto& [t_s, available] : s.available_at) {
        figures.push_back({s.name, fmt::format("available_at_{}s", t_s), available});
      }
    }
    figures.insert(figures.end(), response.begin(), response.end());
    add(figures, s.name, s.figures);
    for (const BlameShare& b : s.by_cause) {
      figures.push_back({s.name, "blame:" + b.names.front(), b.share});
    }
    add(figures, s.name, s.seldom);
  }
  for (const GroupEstimates& g : estimates.groups) {
    for (const GroupMeasure& measure : group_measures()) {
      add(figures, g.name, measure, measure.told(g));
    }
    add(figures, g.name, g.figures);
    add(figures, g.name, warnings_of(g));
  }
  if (estimates.costs) {
    for (const auto& measure : cost_measures()) {
      add(figures, "", measure, measure.told(*estimates.costs));
    }
  }
  for (const ObjectiveEstimate& o : estimates.objectives) {
    const std::string of = o.of.empty() ? "" : ":" + o.of;
    figures.push_back({"", fmt::format("objective_{}_met{}", o.name, of), o.met});
  }
  return figures;
}

}  // namespace

Row row_of(const Estimate& e) { return {{{"value", e.value}, {"low", e.low}, {"high", e.high}}}; }

Row row_of(const Figure& f, const char* subject) {
  return Row().add(subject, f.subject).add("measure", f.measure).add(row_of(f.estimate));
}

Row table_row_of(Figure figure) {
  if (figure.subject.empty()) figure.subject = "topology";
  return row_of(figure);
}

std::vector<Figure> figures_of(const Estimates& estimates) {
  std::vector<Figure> of_years = by_year(estimates);
  if (!estimates.per.run) return of_years;
  const std::vector<Figure> of_runs = by_year(nines::of_years(estimates, estimates.per.run_y));
  std::vector<Figure> figures;
  for (std::size_t i = 0; i < of_years.size(); ++i) {
    figures.push_back(std::move(of_years[i]));
    const Figure& of_year = figures.back();
    if (auto measure = of_a_run(of_year.measure)) {
      figures.push_back({of_year.subject, std::move(*measure), of_runs[i].estimate});
    }
  }
  return figures;
}

const std::vector<std::string>& known_measures() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all;
    for (const Measure* const measure : all_measures()) all.emplace_back(measure->key);
    for (const char* const objective :
         {"availability", "requests", "rto_s", "rpo_writes", "rpo_s", "experiments"}) {
      all.push_back(fmt::format("objective_{}_met", objective));
    }
    return all;
  }();
  return names;
}

}  // namespace nines
