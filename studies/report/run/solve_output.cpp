#include "studies/report/run/solve_output.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/objectives.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxCutSetRows = 8;
constexpr std::size_t kSolutionNoteWidth = 78;

std::string format_verdicts_and_assumptions(const SolutionWithInputs& result,
                                            const AnsiStyle& style) {
  const std::vector<Assumption> assumptions = find_assumptions(result.topology);
  const AssumptionList unchecked = assumptions_to_check(assumptions);
  const Localiser english(Language::english);
  const Assessment assessment = result.assessment();
  SummaryLines lines;
  for (const ObjectiveEstimate& o : assessment.objectives) {
    lines.push_back({objective_label(english, o),
                     (o.subject.empty() ? "" : o.subject + ": ") +
                         verdict_text(english, assessment, o) + error_budget_note(english, o),
                     tone_of(verdict_of(o))});
  }
  append(lines, rule_lines(english, assessment.rules));
  std::string out = lines.empty() ? "" : "\n" + summary_lines_text(lines, style);
  AssumptionList lengths;
  for (const Assumption& assumption : assumptions) {
    if (assumption.idealisation->harm == HiddenHarm::outage_length) lengths.push_back(&assumption);
  }
  if (!lengths.empty()) {
    const std::string text = "Assumed: " + claims_text(english, lengths);
    out += "\n" + style.warning(wrap_text(text, kSolutionNoteWidth, "  ")) + "\n";
  }
  if (unchecked.empty()) return out;
  const std::string claims = unchecked_claims_text(english, unchecked);
  return out + "\n" +
         style.warning(
             wrap_text("Assumed: " + claims + "; use `nines run`", kSolutionNoteWidth, "  ")) +
         "\n";
}

/// Formats 1 - `unavailability` in per cent, to four significant digits of the unavailability.
std::string format_availability(double unavailability) {
  return format_percent_digits(1.0 - unavailability, 5e-4 * unavailability);
}

std::string format_horizon_metrics(const ExactService::HorizonMetrics& h, double horizon_s) {
  const std::string within = "within " + format_period(horizon_s);
  std::string out = labelled_line(
      within, fmt::format("available {} % of the time", format_availability(h.unavailability)));
  out += labelled_line("", fmt::format("{} outages on average", format_number(h.expected_outages)));
  out += labelled_line("", h.outage_probability < 1e-12 || h.no_outage_probability < 1e-6
                               ? fmt::format("probability of no outage {}, of at least one {}",
                                             format_decimal(h.no_outage_probability, 4),
                                             format_decimal(h.outage_probability, 4))
                               : fmt::format("{} % probability of no outage",
                                             format_availability(h.outage_probability)));
  if (h.objective_met_probability) {
    out += labelled_line("", fmt::format("{} % probability of meeting the SLO",
                                         format_availability(1.0 - *h.objective_met_probability)));
  }
  return out;
}

/// Formats a rate per second as a row with the yearly amount. Returns "" if the rate is 0.
std::string format_per_year_row(const char* label, double per_s,
                                std::string (*format)(double) = format_number) {
  return per_s > 0 ? labelled_line(label, format(per_s * kYear_s) + " a year") : "";
}

std::string format_load_metrics(const ExactService::LoadMetrics& load) {
  const bool has_response_time = load.mean_response_s && *load.mean_response_s > 0;
  return labelled_line("requests", format_availability(load.unserved_fraction) + " % served") +
         format_per_year_row("failed requests", load.failed_requests_per_s) +
         format_per_year_row("stale reads", load.stale_reads_per_s) +
         format_per_year_row("partial outages", load.degraded_fraction, format_duration) +
         (has_response_time ? labelled_line("response time",
                                            format_duration(*load.mean_response_s) + " on average")
                            : "") +
         format_per_year_row("overload", load.saturated_fraction, format_duration);
}

std::string format_cut_sets(const std::vector<ExactService::CutSetShare>& sets,
                            const AnsiStyle& style) {
  if (sets.empty()) return {};
  std::vector<std::string> names;
  std::size_t width = kLabelWidth - 2;
  for (const ExactService::CutSetShare& share : sets) {
    names.push_back(format_outage_cause(share.causes));
    if (names.size() <= kMaxCutSetRows) width = std::max(width, display_width(names.back()));
  }
  std::string out = style.heading("downtime by cut set", "  what keeps the service down");
  for (std::size_t i = 0; i < std::min(names.size(), kMaxCutSetRows); ++i) {
    out += fmt::format("  {}  {:>6.2f} %\n", pad_right(names[i], width),
                       100.0 * sets[i].downtime_fraction);
  }
  if (names.size() > kMaxCutSetRows) {
    out += "  " + style.faint(fmt::format("and {} more", names.size() - kMaxCutSetRows)) + "\n";
  }
  return out;
}

std::string format_service(const SolutionWithInputs& result, std::size_t service_index,
                           const AnsiStyle& style, bool show_name) {
  const ExactService& s = result.exact.services[service_index];
  std::string out;
  if (show_name) out += "\n" + style.bold(s.name) + "\n";
  if (s.unavailability == 0.0) {
    out += labelled_line("availability", "100 %: no failure takes the service down");
  } else {
    out += labelled_line("availability",
                         style.bold(format_availability(s.unavailability) + " %") + "   " +
                             style.bold(format_nines(-std::log10(s.unavailability), 4) + " nines"));
    out += labelled_line("unavailability", format_decimal(s.unavailability, 10));
    if (is_negligible_unavailability(s.unavailability))
      out += labelled_line("", kNegligibleDowntimeNote);
  }
  if (s.unavailability > 0 && result.with_doubled_phases != nullptr) {
    const double refined_value = result.with_doubled_phases->services[service_index].unavailability;
    const double relative_gap = std::abs(refined_value / s.unavailability - 1.0);
    if (relative_gap < 1e-9) {
      out += labelled_line("", "doubling the number of phases gives the same result");
    } else {
      out += labelled_line("", fmt::format("{} with twice as many phases, a difference of {} %;",
                                           format_decimal(refined_value, 10),
                                           format_decimal(100.0 * relative_gap, 2)));
      out += labelled_line(
          "", "this only estimates the approximation error; the true error may be larger");
    }
  }
  out += format_per_year_row("downtime", s.unavailability, format_duration);
  const bool is_partly_down = s.unavailability > s.full_unavailability;
  if (is_partly_down)
    out += format_per_year_row("in full outages", s.full_unavailability, format_duration);
  out += format_per_year_row(is_partly_down ? "full outages" : "outages", s.outages_per_s);
  if (s.outages_per_s > 0) {
    out += labelled_line("", format_duration(s.mean_outage_s()) + " mean duration");
    out += labelled_line("", format_duration(s.mean_uptime_s()) + " mean time between outages");
  }
  if (s.mean_time_to_first_outage_s && s.unavailability > 0) {
    out += labelled_line(
        is_partly_down ? "the first" : "first outage",
        std::isfinite(*s.mean_time_to_first_outage_s)
            ? "after " + format_duration(*s.mean_time_to_first_outage_s) + " on average"
            : "may never happen");
  }
  for (std::size_t k = 0; k < s.point_unavailability.size(); ++k) {
    out += labelled_line("at " + format_period(result.request.time_points_s[k]),
                         fmt::format("{} % probability of being up",
                                     format_availability(s.point_unavailability[k])));
  }
  if (s.horizon) out += format_horizon_metrics(*s.horizon, *result.request.horizon_s);
  if (s.load) out += format_load_metrics(*s.load);
  if (s.lost_sessions_per_s) {
    out +=
        labelled_line("lost sessions", format_number(*s.lost_sessions_per_s * kYear_s) + " a year");
  }
  out += extra_measures_text(s.extra_measures, "a year", style);
  return out + format_cut_sets(s.downtime_by_cut_set, style);
}

std::string format_group(const ExactGroup& g, const AnsiStyle& style) {
  const bool shows_failover = g.has_failover || g.false_alarms_per_s > 0;
  if (!shows_failover && !g.data_losses_per_s && g.extra_measures.empty()) return {};
  const char* const topic = g.has_failover              ? "failovers"
                            : !g.extra_measures.empty() ? "members"
                            : shows_failover            ? "health checks"
                                                        : "data";
  std::string out = style.heading(fmt::format("{} of {}", topic, g.name));
  out += format_per_year_row("started", g.failovers_per_s) +
         format_per_year_row("not completed", g.failed_failovers_per_s);
  if (g.failed_failovers_per_s > 0) out += labelled_line("", style.faint(kIncompleteFailoverNote));
  out += format_per_year_row("false alarms", g.false_alarms_per_s);
  out += format_per_year_row("failbacks", g.failbacks_per_s) +
         extra_measures_text(g.extra_measures, "a year", style);
  out += format_per_year_row("split brain", g.split_brain_fraction, format_duration);
  if (g.lost_writes_per_s) {
    out += labelled_line("lost writes", format_number(*g.lost_writes_per_s * kYear_s) + " a year");
  }
  if (g.data_losses_per_s && *g.data_losses_per_s > 0) {
    out +=
        labelled_line("total data loss", fmt::format("{} a year, once in {}",
                                                     format_number(*g.data_losses_per_s * kYear_s),
                                                     format_duration(1.0 / *g.data_losses_per_s)));
  }
  return out;
}

}  // namespace

std::string format_solution_text(const SolutionWithInputs& result, const AnsiStyle& style,
                                 double elapsed_s) {
  const ExactSolution& exact = result.exact;
  std::string out = fmt::format(
      "{}   exact Markov solution: {}{}   {}\n", style.bold(result.topology.name),
      exact.state_count == 0
          ? "nothing fails"
          : fmt::format("{} {}state{}", format_integer(exact.state_count),
                        exact.is_lumped ? "lumped " : "", exact.state_count == 1 ? "" : "s"),
      exact.module_count > 1 && !exact.is_single_chain
          ? fmt::format(" in {} independent subsystems", exact.module_count)
          : "",
      style.faint(fmt::format("{:.1f} s", elapsed_s)));
  if (!result.topology.title.empty()) out += style.faint(result.topology.title) + "\n";
  if (result.stopped_by) out += style.bad("interrupted: partial result") + "\n";
  if (result.uses_exponential_distributions) {
    out += style.warning(
        "--memoryless: every distribution is replaced by an exponential one with the same mean\n");
  }
  if (exact.max_fitted_phases > 0) {
    out += style.warning(
        fmt::format("non-exponential distributions are approximated with up to {} phases\n",
                    exact.max_fitted_phases));
  }
  out += exact.services.size() == 1 ? "\n" : "";
  for (std::size_t s = 0; s < exact.services.size(); ++s) {
    out += format_service(result, s, style, exact.services.size() > 1);
  }
  for (const ExactGroup& g : exact.groups) out += format_group(g, style);
  out += format_verdicts_and_assumptions(result, style);
  out += "\n" + style.faint("Steady-state means, computed without simulation");
  out += style.faint(
      exact.residual > 0          ? fmt::format("; method: {}, residual in down states: {:.1g}\n",
                                                exact.solver_name, exact.residual)
      : exact.solver_name.empty() ? "\n"
                                  : fmt::format("; method: {}\n", exact.solver_name));
  for (const std::string& omission : describe_uncomputed_results(result)) {
    out += style.faint(wrap_text("Not computed: " + omission, kSolutionNoteWidth, "  ")) + "\n";
  }
  const bool has_probability = std::ranges::any_of(exact.services, [](const auto& s) {
    return s.horizon && s.horizon->objective_met_probability;
  });
  const bool has_objective =
      result.request.horizon_s &&
      (result.topology.objectives.defaults.availability || result.request.availability_objective);
  out += style.faint(wrap_text(
             fmt::format("`nines run` also gives percentiles, largest losses{} and failover times",
                         has_probability || has_objective
                             ? ""
                             : ", the probability of meeting each objective"),
             kSolutionNoteWidth, "  ")) +
         "\n";
  return out;
}

}  // namespace nines::report
