// The lines on objectives in the detailed output of `nines run`: SLO, error budget, RTO and RPO.
#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "studies/report/run/text_sections.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

const char* objective_kind_label(const ObjectiveEstimate& o) {
  if (o.is_slo()) return "SLO";
  if (o.kind == ObjectiveKind::rto) return "RTO";
  return o.is_rpo() ? "RPO" : key_of(o.kind);
}

std::string objective_requirement_text(const Objective& o) {
  if (o.kind == ObjectiveKind::experiments) return "hypothesis holds for " + o.subject;
  if (o.kind == ObjectiveKind::durability)
    return fmt::format("no permanent loss in {:.15g} % of years", 100.0 * o.target);
  const std::string prefix = o.subject.empty() ? "" : o.subject + ": ";
  if (o.kind == ObjectiveKind::requests)
    return fmt::format("{}{:.10g} % of requests succeed", prefix, 100.0 * o.target);
  if (o.kind == ObjectiveKind::availability) {
    return fmt::format("{}{:.10g} % availability{}", prefix, 100.0 * o.target,
                       o.service_hours ? " in service hours" : "");
  }
  if (o.kind == ObjectiveKind::rto)
    return prefix + "no outage longer than " + format_duration(o.target);
  if (o.kind == ObjectiveKind::rpo_time)
    return fmt::format("{}no more than {} of writes lost", prefix, format_duration(o.target));
  if (o.target == 0) return prefix + "no acknowledged write lost";
  return fmt::format("{}no more than {} write{} lost per incident", prefix, format_number(o.target),
                     o.target == 1 ? "" : "s");
}

std::string share_as_percent_digits(double share) {
  return format_number(100.0 * std::max(0.0, share));
}

/// Returns how often the objective is missed. `period` is "run" or "window".
std::string objective_frequency_text(const ObjectiveEstimate& o, const char* period,
                                     const AnsiStyle& style) {
  const Estimate missed = map_decreasing(o.met_probability, [](double met) { return 1.0 - met; });
  const std::string share =
      missed.value > 0 ? style.estimate_text(missed, share_as_percent_digits, "%")
                       : fmt::format("less than {} %", share_as_percent_digits(missed.high));
  return fmt::format("violated in {} of {}s", share, period);
}

std::string error_budget_details_text(const ObjectiveEstimate& o, const ErrorBudget& budget,
                                      const char* period, const AnsiStyle& style) {
  const std::string allowance = budget.allowed_downtime_s
                                    ? format_duration(*budget.allowed_downtime_s) + " of downtime"
                                    : share_as_percent_digits(1.0 - o.target) + " % of requests";
  const Estimate breach = map_decreasing(o.met_probability, [](double met) { return 1.0 - met; });
  const std::string breach_text =
      breach.value > 0 ? style.estimate_text(breach, share_as_percent_digits, "%")
      : breach.high > 0
          ? fmt::format("below {} % (no breach seen)", share_as_percent_digits(breach.high))
          : std::string("0 %");
  return labelled_line("error budget", fmt::format("{} per {} of {}", allowance, period,
                                                   format_period(budget.window_s))) +
         labelled_line(
             "", style.estimate_text(*o.share_used, share_as_percent_digits, "% used on average")) +
         labelled_line("", fmt::format("probability of a breach per {}: {}", period, breach_text));
}

}  // namespace

std::string objective_details_text(const RunReportData& report, const ObjectiveEstimate& o,
                                   const AnsiStyle& style) {
  const char* const period = o.window_s                                              ? "window"
                             : o.years_per_run == 1.0 && !report.has_one_year_runs() ? "year"
                                                                                     : "run";
  const std::string text = verdict_text(Localiser(Language::english), report.estimates, o);
  const Verdict verdict = verdict_of(o);
  std::string out = labelled_line(objective_kind_label(o), objective_requirement_text(o));
  std::istringstream rows(wrap_text(text, 76, "  "));
  for (std::string row; std::getline(rows, row);) {
    out += labelled_line("", verdict == Verdict::met      ? style.good(row)
                             : verdict == Verdict::missed ? style.bad(row)
                                                          : style.warning(row));
  }
  if (o.kind == ObjectiveKind::durability || o.has_assumed_outage_length) return out;
  if (!o.error_budget) out += labelled_line("", objective_frequency_text(o, period, style));
  if (o.error_budget) out += error_budget_details_text(o, *o.error_budget, period, style);
  return out;
}

std::string assumption_details_text(const Assessment& estimates, const AnsiStyle& style) {
  constexpr std::size_t kWidth = 76;
  const std::vector<std::string> paragraphs = assumption_details(estimates);
  std::string out =
      paragraphs.empty() ? "" : style.heading("assumed", "  because a key is omitted");
  for (const std::string& paragraph : paragraphs) {
    std::istringstream rows(wrap_text(paragraph, kWidth, "  "));
    for (std::string row; std::getline(rows, row);) out += "  " + row + "\n";
  }
  return out;
}

}  // namespace nines::report
