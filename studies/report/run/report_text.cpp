// The detailed terminal output of `nines run`.
#include "studies/report/run/report.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <sstream>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/cause_phrases.hpp"
#include "studies/report/run/text_sections.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_output.hpp"
#include "studies/report/summary/summary.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxDetailedServices = 3;
constexpr std::size_t kMaxServicesInTable = 20;
constexpr std::size_t kMaxRequestClassesInTable = 6;  // such as reads, writes, shards
constexpr std::size_t kMaxDetailedGroups = 4;
constexpr std::size_t kMaxCausesShown = 5;

/// Wraps a warning to 100 columns, indented to the column of the values.
std::string wrapped_warning_text(const std::string& text, const AnsiStyle& style) {
  std::istringstream lines(wrap_text(text, 98 - kLabelWidth, ""));
  std::string out;
  for (std::string line; std::getline(lines, line);) out += labelled_line("", style.warning(line));
  return out;
}

std::string share_bar_text(double share) {
  constexpr double kWidth = 24.0;
  static const char* const kEighths[] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
  const auto eighths = static_cast<std::size_t>(std::llround(share * kWidth * 8.0));
  std::string out;
  for (std::size_t i = 0; i < eighths / 8; ++i) out += "█";
  return out + kEighths[eighths % 8];
}

std::string format_whole_percent(double share) {
  const double value = share * 100.0;
  return value > 0 && value < 0.5 ? "<1" : fmt::format("{:.0f}", value);
}

std::string share_label(const CauseShare& share) { return format_outage_cause(share.causes); }

std::string share_label(const IncidentPhaseShare& share) {
  return incident_phase_text(Localiser(Language::english), share.phase);
}

std::string share_label(const CategoryShare& share) {
  const std::string label = built_in_category_text(Localiser(Language::english), share.category);
  // Not every outage that the load triggers is an overload.
  const bool is_load = built_in_category(share.category) == BuiltInCategory::load;
  return label.empty() || is_load ? share.category.name : label;
}

template <class Share>
std::size_t max_name_width(const std::vector<Share>& shares) {
  constexpr std::size_t kMaxWidth = 48;
  std::size_t name_width = 0;
  for (const Share& share : first_n(shares, kMaxCausesShown)) {
    name_width = std::max(name_width, display_width(share_label(share)));
  }
  return std::min(name_width, kMaxWidth);
}

template <class Share>
void append_cause_bars(std::string& out, const std::string& heading,
                       const std::vector<Share>& shares, double downtime_s, std::size_t width,
                       const AnsiStyle& style) {
  if (shares.empty()) return;
  out += heading;
  for (const Share& share : first_n(shares, kMaxCausesShown)) {
    const Estimate& e = share.share;
    out += fmt::format("  {}  {} {:>8} {:>3} %{}\n", pad_right(share_label(share), width),
                       style.warning(pad_right(share_bar_text(e.value), 24)),
                       downtime_s > 0 ? format_duration(e.value * downtime_s) : "",
                       format_whole_percent(e.value),
                       spans_all_shares(e) ? style.too_few_samples_note()
                                           : style.interval_text(e, format_whole_percent));
  }
  out += style.and_n_more_line(shares.size(), kMaxCausesShown);
}

/// Returns the bar charts that break down a service's downtime and failed requests.
std::string cause_breakdowns_text(const ServiceEstimates& s, const AnsiStyle& style) {
  const std::vector<CategoryShare>& categories = s.downtime_by_category;
  const std::vector<IncidentPhaseShare>& phases = s.downtime_by_crew_phase;
  const std::size_t width =
      std::max({max_name_width(categories), max_name_width(phases),
                max_name_width(s.downtime_by_cause), max_name_width(s.downtime_by_cut_set),
                max_name_width(s.failed_requests_by_cause), kLabelWidth - 2});
  std::string out;
  const auto add = [&](const char* title, const char* note, const auto& shares) {
    append_cause_bars(out, style.heading(title, note), shares, s.downtime_per_year_s.value, width,
                      style);
  };
  if (categories.size() > 1) add("downtime by category", "  the kind of cause", categories);
  add("downtime by incident phase", "  stage of the incident response", phases);
  add("downtime by trigger", "  the event that caused it", s.downtime_by_cause);
  add("downtime by cut set", "  what kept the service down", s.downtime_by_cut_set);
  if (failed_requests_exceed_downtime(s)) {
    append_cause_bars(out, style.heading("failed requests by cause", ""),
                      s.failed_requests_by_cause, 0.0, width, style);
  }
  return out;
}

void append_response_times(std::string& out, const ServiceEstimates& s, const std::string& period,
                           const AnsiStyle& style) {
  if (s.response_time_s && s.response_time_s->value > 0) {
    out += labelled_line("response time",
                         style.estimate_text(*s.response_time_s, format_duration, "on average"));
    if (const auto& q = s.response_quantiles_s) {
      out += labelled_line("", "95th percentile " + style.estimate_text(q->p95, format_duration));
      out += labelled_line("", "99th percentile " + style.estimate_text(q->p99, format_duration));
    } else {
      out += labelled_line(
          "", style.faint("no percentiles: the members have more than eight different capacities"));
    }
  }
  if (s.saturated_per_year_s->value > 0) {
    out += labelled_line("overload",
                         style.estimate_text(*s.saturated_per_year_s, format_duration, period));
    out += labelled_line(
        "", style.faint("load exceeded capacity; response times exclude these periods"));
  }
}

std::string first_outage_text(const ServiceEstimates& s, const AnsiStyle& style) {
  std::string out;
  if (s.time_to_first_outage_s) {
    out += labelled_line("first outage",
                         style.bold("after " + format_duration(s.time_to_first_outage_s->value)) +
                             " on average" +
                             style.interval_text(*s.time_to_first_outage_s, format_duration));
  }
  if (s.first_outage_quantiles_s) {
    const Estimate& median = s.first_outage_quantiles_s->p50;
    out += labelled_line("", std::isinf(median.value) ? "fewer than half of the runs have an outage"
                                                      : quantile_text("median", median, style));
  } else {
    out += labelled_line("first outage", "none in any run");
  }
  return out;
}

/// Suggests the option that would sample more rare outages, given the options already in use.
std::string more_runs_hint(const RunReportData& report, const ServiceEstimates& s) {
  if (!samples_rare_events(report.campaign.effort) && !report.campaign.precision)
    return "leave out --runs and --no-rare-events";
  if (!report.campaign.precision) return "add --precision 5%";
  if (s.rare_event_runs > 0) return "allow more time";
  const double needed = runs_to_clear_warnings(s, report.campaign.horizon_s);
  const double step = std::pow(10.0, std::floor(std::log10(std::max(1.0, needed))));
  return fmt::format("use --runs {:.0f} instead", std::ceil(needed / step) * step);
}

/// Gives the 95th and 99th percentiles of downtime or, if outages are rare, how many runs have one.
std::string downtime_percentiles_text(const RunReportData& report, const ServiceEstimates& s,
                                      const AnsiStyle& style) {
  const bool is_yearly = std::fabs(report.campaign.horizon_s - kYear_s) < 1.0;
  const Quantiles& quantiles = s.downtime_quantiles_s;
  const char* const period = is_yearly ? "year" : "run";
  if (const std::optional<double> one_in_n = runs_per_outage(s)) {
    std::string text =
        fmt::format("one {} in {} has an outage", period,
                    *one_in_n < 1e15 ? format_integer(static_cast<std::uint64_t>(*one_in_n))
                                     : format_number(*one_in_n));
    if (const auto& durations = s.outage_duration_quantiles_s;
        durations && std::isfinite(durations->p50.value)) {
      text += "; the median outage lasts " + format_duration(durations->p50.value);
    }
    return labelled_line("", text);
  }
  std::string out;
  const char* const suffix = is_yearly || report.estimates.rate_basis.is_per_run ? "" : " a year";
  for (const auto& [one_in_n, quantile] :
       {std::pair(20, quantiles.p95), std::pair(100, quantiles.p99)}) {
    out += labelled_line("", fmt::format("one {} in {} has more than {}{}{}", period, one_in_n,
                                         format_duration(quantile.value), suffix,
                                         style.interval_text(quantile, format_duration)));
  }
  return out;
}

/// Sorts components by falling utilisation. An active-standby group gets one entry for its active
/// member, because each member is busy for only part of the time.
void merge_standbys_and_sort_by_utilisation(const Topology& topology,
                                            MeasureEstimate& utilisation) {
  auto& components = utilisation.by_component;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->has_active_standby_roles) continue;
    const auto is_member = [&](const auto& component) {
      return std::ranges::any_of(group.members, [&](ComponentOrGroupRef m) {
        return topology.name_of(m) == component.first;
      });
    };
    double sum = 0.0;
    for (const auto& component : components)
      sum += is_member(component) ? component.second.value : 0.0;
    const double active_utilisation = sum / group.spec.active.value_or(1);
    if (!(sum > 0) || active_utilisation > 1.001 * utilisation.estimate.value)
      continue;  // the group is idle, or its standbys also serve
    std::erase_if(components, is_member);
    components.emplace_back("the active member of " + group.name,
                            Estimate{active_utilisation, active_utilisation, active_utilisation});
  }
  std::ranges::stable_sort(components, std::greater<>(),
                           [](const auto& component) { return component.second.value; });
}

std::string risks_and_extra_measures_text(const Topology& topology, const ServiceEstimates& s,
                                          const std::string& period, const AnsiStyle& style) {
  std::vector<MeasureEstimate> measures = s.extra_measures;
  const std::vector<std::string> spofs = spof_names(s);
  for (MeasureEstimate& measured : measures) {
    if (measured.measure->key.starts_with("utilisation"))
      merge_standbys_and_sort_by_utilisation(topology, measured);
  }
  std::string pauses;
  for (const std::string& line :
       describe_transient_outages(Localiser(Language::english), s, kMaxCausesShown))
    pauses += labelled_line(pauses.empty() ? "failure impact" : "", line);
  if (spofs.empty()) return pauses + extra_measures_text(measures, period, style);
  std::erase_if(measures,
                [](const MeasureEstimate& f) { return f.measure->key == "time_at_risk"; });
  const std::string overflow = spofs.size() > kMaxCausesShown
                                   ? fmt::format(" and {} more", spofs.size() - kMaxCausesShown)
                                   : "";
  const bool needs_growth =
      std::ranges::all_of(s.single_failures->spofs,
                          [](const SimulatedSpof& spof) { return spof.from_year.has_value(); });
  const std::string risk = fmt::format(
      "{}; single point{} of failure: {}{}", needs_growth ? "once the load has grown" : "always",
      spofs.size() == 1 ? "" : "s",
      strip_failure_domain_prefix(join(first_n(spofs, kMaxCausesShown), ", ")), overflow);
  return labelled_line("at risk", style.warning(risk)) + pauses +
         extra_measures_text(measures, period, style);
}

/// Returns the warnings that the confidence interval of the downtime may be too narrow.
std::string downtime_warnings_text(const RunReportData& report, const ServiceEstimates& s,
                                   const AnsiStyle& style) {
  std::string out = sampling_warnings_text(s.warnings, style);
  if (std::ranges::count(s.warnings, SamplingWarning::Reason::undersampled,
                         &SamplingWarning::reason) > 0) {
    out += wrapped_warning_text(
        "the confidence interval is therefore too narrow; " + more_runs_hint(report, s), style);
  } else if (is_dominated_by_few_runs(s)) {
    const auto runs = static_cast<std::uint64_t>(std::llround(std::max(1.0, s.effective_runs)));
    out += wrapped_warning_text(
        fmt::format("most of the downtime comes from only {}, so rare, long outages may be missing "
                    "and the confidence interval may be too narrow; {}",
                    format_count(runs, "run"), more_runs_hint(report, s)),
        style);
  }
  if (has_unforeseen_cut_sets(s)) {
    out += wrapped_warning_text(
        fmt::format("{} % of the downtime comes from cut sets that the search missed; there may be "
                    "more, so the confidence interval may be too narrow",
                    format_whole_percent(s.unforeseen_cut_set_downtime_share.value)),
        style);
  }
  return out;
}

/// Returns the lines on availability, downtime and outages of a service that had some downtime.
std::string downtime_text(const RunReportData& report, const ServiceEstimates& s,
                          const std::string& period, const AnsiStyle& style) {
  std::string out;
  const auto as_percent = [&](double a) {
    return format_percent_digits(a, 0.5 * (s.availability.high - s.availability.low));
  };
  out +=
      labelled_line("availability",
                    style.bold(as_percent(s.availability.value) + " %") +
                        style.interval_text(s.availability, as_percent) + "   " +
                        style.bold(format_nines(s.nines.value) + " nines") +
                        (s.nines.low > kMaxNines ? "" : style.interval_text(s.nines, [](double n) {
                          return format_nines(n);
                        })));
  if (is_negligible_unavailability(s.unavailability.value))
    out += labelled_line("", style.warning(kNegligibleDowntimeNote));
  out += labelled_line("downtime",
                       style.estimate_text(s.downtime_per_year_s, format_duration, period));
  out += downtime_warnings_text(report, s, style);
  out += downtime_percentiles_text(report, s, style);
  for (std::size_t year = 0; year < s.years.size(); ++year) {
    out += labelled_line(fmt::format("in year {}", year + 1),
                         style.estimate_text(s.years[year].downtime_s, format_duration, ""));
  }
  if (partial_share_of(s) > 0) {
    out += labelled_line("in full outages",
                         style.estimate_text(*s.full_outage_per_year_s, format_duration, period));
  }
  out += labelled_line("outages", style.estimate_text(s.outages_per_year, format_number, period));
  if (s.outage_duration_s) {
    out += labelled_line("outage duration",
                         style.estimate_text(*s.outage_duration_s, format_duration, "on average"));
    if (!s.outage_duration_quantiles_s) return out;  // only rare-event sampling saw outages
    const Quantiles& durations = *s.outage_duration_quantiles_s;
    out += labelled_line("", quantile_text("median", durations.p50, style));
    out += labelled_line("", quantile_text("95th percentile", durations.p95, style));
  }
  return out;
}

std::string requests_text(const ServiceEstimates& s, const std::string& period,
                          const AnsiStyle& style) {
  std::string out = labelled_line(
      "requests", probability_estimate_text(*s.request_availability, style) + " served");
  if (s.failed_requests_per_year->value > 0) {
    out +=
        labelled_line("failed requests", format_rate(*s.failed_requests_per_year, period, style));
  }
  if (s.stale_reads_per_year)
    out += labelled_line("stale reads", format_rate(*s.stale_reads_per_year, period, style));
  const Estimate& degraded = *s.degraded_per_year_s;
  out += labelled_line(
      "partial outages",
      degraded.value > 0 ? style.estimate_text(degraded, format_duration, period) : "none seen");
  append_response_times(out, s, period, style);
  return out;
}

std::string service_text(const RunReportData& report, const ServiceEstimates& s,
                         const AnsiStyle& style, bool show_name) {
  const std::string period = report.estimates.rate_basis.label();
  std::string out;
  if (show_name) out += style.bold(s.name) + "\n";
  if (report.campaign.measure_options.until_first_outage) return out + first_outage_text(s, style);
  const bool never_down = s.no_downtime_seen && std::isinf(s.nines.low);
  if (never_down) {
    out += labelled_line(
        "availability",
        "100 %: nothing that the service depends on can fail, or repairs take no time");
  } else if (s.no_downtime_seen) {
    out += labelled_line(
        "availability",
        style.bold(fmt::format(
            "above {} %", format_percent_digits(s.availability.low, 0.5 * s.unavailability.high))) +
            fmt::format("   more than {:.2f} nines", std::min(kMaxNines, s.nines.low)));
    out += labelled_line(
        "", style.faint("no downtime was seen; this bound assumes that an outage would last"));
    out += labelled_line(
        "", style.faint(
                fmt::format("{}, the longest mean repair time in the topology",
                            format_duration(report.estimates.assumed_unobserved_outage_length_s))));
    out += labelled_line(
        "outages", fmt::format("fewer than {} {}", format_number(s.outages_per_year.high), period));
  } else {
    out += downtime_text(report, s, period, style);
  }
  if (s.no_downtime_seen) {
    out += sampling_warnings_text(s.warnings, style);
  }
  const bool is_yearly = std::fabs(report.campaign.horizon_s - kYear_s) < 1.0;
  const auto as_text = [&](const Estimate& p) {
    return never_down ? "100 %" : probability_estimate_text(p, style);
  };
  out += labelled_line("outage-free",
                       as_text(s.no_outage_probability) + (is_yearly ? " of years" : " of runs"));
  for (const auto& [t_s, available] : s.point_availability) {
    out +=
        labelled_line("at " + format_period(t_s), "probability of being up " + as_text(available));
  }
  if (s.degraded_per_year_s) out += requests_text(s, period, style);
  if (s.lost_sessions_per_year) {
    out += labelled_line("lost sessions", format_rate(*s.lost_sessions_per_year, period, style));
    if (s.max_sessions_lost_at_once > 0) {
      out += labelled_line(
          "", fmt::format("up to {} in one incident", format_number(s.max_sessions_lost_at_once)));
    }
  }
  if (const ServiceDataLoss loss = service_data_loss(report.estimates, s);
      loss.storage_group_names.size() > 1 || loss.lacks_write_rate()) {
    out += labelled_line("data loss", data_loss_text(Localiser(Language::english),
                                                     report.estimates.rate_basis, loss));
  }
  out += risks_and_extra_measures_text(report.topology, s, period, style);
  return out + cause_breakdowns_text(s, style);
}

/// Returns a table of the `max_rows` least available services or request classes.
std::string services_table_text(const RunReportData& report,
                                std::vector<const ServiceEstimates*> services, std::size_t max_rows,
                                const AnsiStyle& style) {
  std::ranges::stable_sort(services, [](const auto* a, const auto* b) {
    return a->unavailability.value > b->unavailability.value;
  });
  std::size_t name_width = 7;
  const std::size_t shown = std::min(services.size(), max_rows);
  for (std::size_t i = 0; i < shown; ++i)
    name_width = std::max(name_width, display_width(services[i]->name));
  std::string out = "\n  " + style.bold(pad_right("service", name_width)) +
                    style.bold("  availability             nines  outages " +
                               std::string(report.estimates.rate_basis.label()) + "\n");
  for (std::size_t i = 0; i < shown; ++i) {
    const ServiceEstimates& s = *services[i];
    const std::string available =
        (s.no_downtime_seen ? "above " : "") +
        format_percent_digits(s.no_downtime_seen ? s.availability.low : s.availability.value,
                              0.5 * (s.availability.high - s.availability.low)) +
        " %";
    out += fmt::format(
        "  {}  {} {}  {}\n", pad_right(s.name, name_width), pad_right(available, 22),
        fmt::format("{}{:5.2f}", s.no_downtime_seen || s.nines.value > kMaxNines ? ">" : " ",
                    std::min(kMaxNines, s.no_downtime_seen ? s.nines.low : s.nines.value)),
        format_number(s.outages_per_year.value));
  }
  return out + style.and_n_more_line(services.size(), shown, "; --json lists all");
}

std::string costs_text(const CostEstimates& costs, const std::string& period,
                       const AnsiStyle& style) {
  const auto line = [&](const char* label, const Estimate& e, const std::string& suffix) {
    return labelled_line(label, style.estimate_text(e, format_money, costs.currency) + suffix);
  };
  std::string out = "\n" + style.bold("Cost " + period) + "\n";
  out += line("total", costs.total, "");
  out += labelled_line("capital", fmt::format("{} {} (purchase prices spread over the lifetime)",
                                              format_money(costs.capital), costs.currency));
  out += labelled_line("operating",
                       fmt::format("{} {}", format_money(costs.operating), costs.currency));
  if (costs.repair_visits_per_year.high > 0) {
    out += line(
        "repairs", costs.repairs,
        fmt::format(", number of repairs: {}", format_number(costs.repair_visits_per_year.value)));
  }
  if (costs.downtime.high > 0) out += line("downtime", costs.downtime, "");
  if (costs.lost_writes.high > 0) out += line("lost writes", costs.lost_writes, "");
  if (costs.data_losses) out += line("data losses", *costs.data_losses, "");
  return out;
}

/// Returns the section that compares input uncertainty with the sampling error of the downtime.
std::string exact_comparison_text(const RunReportData& report, const AnsiStyle& style) {
  const bool has_horizon = report.exact_solution->services.front().horizon.has_value();
  std::string out = style.heading("comparison with the exact solution",
                                  fmt::format("  Markov chain with {} states{}",
                                              format_integer(report.exact_solution->state_count),
                                              has_horizon ? "" : ", steady state"));
  for (std::size_t s = 0; s < report.exact_solution->services.size(); ++s) {
    if (report.exact_solution->services.size() > 1)
      out += "  " + report.exact_solution->services[s].name + "\n";
    for (const SimulatedVsExact& check : compare_with_exact(report, s)) {
      std::string name = check.measure;
      if (name.starts_with("unfounded_failovers"))
        name.replace(0, name.find("_per_"), "false_alarms");
      std::ranges::replace(name, '_', ' ');
      out += fmt::format(
          "  {}  {:>11.5g}  {}  exact {:>11.5g}  {}\n", pad_right(name, 24), check.estimate.value,
          pad_right(fmt::format("({:.5g} … {:.5g})", check.estimate.low, check.estimate.high), 26),
          check.exact_value,
          check.is_in_interval() ? style.good("in the interval")
                                 : style.bad("outside the interval"));
    }
  }
  return out;
}

std::string header_text(const RunReportData& report, const AnsiStyle& style, double elapsed_s) {
  const Campaign& campaign = report.campaign;
  const StopReason stop_reason = report.outcome.stop_reason;
  const std::string runs = format_count(report.outcome.summary.runs, "run");
  const auto& branches = report.outcome.rare_event_summary;
  const std::string rare_event_note =
      branches ? fmt::format(" and {} rare-event runs", format_integer(branches->runs)) : "";
  const std::string runs_text =
      campaign.measure_options.until_first_outage
          ? fmt::format("{} until the first outage, seed {}", runs, campaign.seed)
          : fmt::format("{} of {}{}, seed {}", runs, format_period(campaign.horizon_s),
                        rare_event_note, campaign.seed);
  std::string out = fmt::format("{}   {}   {}\n", style.bold(report.topology.name), runs_text,
                                style.faint(fmt::format("{:.1f} s", elapsed_s)));
  if (!report.topology.title.empty()) out += style.faint(report.topology.title) + "\n";
  if (stop_reason == StopReason::interrupt) {
    out += style.bad("interrupted: partial result") + "\n";
  } else if (stop_reason == StopReason::time_limit) {
    out += style.warning("stopped by --time-limit") + "\n";
  } else if (stop_reason == StopReason::precision && campaign.precision) {
    out += style.faint("stopped because --precision was reached") + "\n";
  }
  if (campaign.precision && stop_reason != StopReason::precision) {
    out += style.warning("--precision was not reached") + "\n";
  }
  if (report.uses_exponential_distributions) {
    out += style.warning(
        "--memoryless: every distribution is replaced by an exponential one with the same mean\n");
  }
  out += style.faint(fmt::format(
             "Values in parentheses are {:.10g} % confidence intervals (simulation error only).",
             campaign.confidence * 100.0)) +
         "\n";
  if (!campaign.steady_state) return out;
  const WarmUp& warm_up = report.outcome.warm_up;
  return out +
         style.faint(
             warm_up.starts_in_equilibrium
                 ? std::string("steady state: all components start in equilibrium\n")
                 : fmt::format("steady state: each run discards a warm-up of {}{}\n",
                               format_duration(warm_up.mean_length_s()),
                               warm_up.transient_end_found ? "" : ", which may be too short"));
}

/// True if a request class has the same downtime and request results as its whole service.
bool repeats_parent_results(const ServiceEstimates& s, const ServiceEstimates& parent) {
  const auto is_same = [](const std::optional<Estimate>& a, const std::optional<Estimate>& b) {
    const double x = a ? a->value : 0.0;
    const double y = b ? b->value : 0.0;
    return std::fabs(x - y) <= 1e-6 * std::max(x, y);
  };
  return is_same(s.unavailability, parent.unavailability) &&
         is_same(s.outages_per_year, parent.outages_per_year) &&
         is_same(failed_request_share(s), failed_request_share(parent)) &&
         is_same(s.degraded_per_year_s, parent.degraded_per_year_s) &&
         is_same(s.response_time_s, parent.response_time_s);
}

/// Returns the section on a service or request class; one line for a class that adds nothing new.
std::string service_or_class_text(const RunReportData& report, const ServiceEstimates& s,
                                  const AnsiStyle& style) {
  const std::vector<ServiceEstimates>& services = report.estimates.services;
  if (!s.parent_service_index || !repeats_parent_results(s, services[*s.parent_service_index]))
    return service_text(report, s, style, services.size() > 1);
  std::string out = fmt::format("{}: same availability and outages as {}", style.bold(s.name),
                                services[*s.parent_service_index].name);
  if (s.failed_requests_per_year && s.failed_requests_per_year->value > 0) {
    out += fmt::format("; {} failed requests {}", format_number(s.failed_requests_per_year->value),
                       report.estimates.rate_basis.label());
  }
  return out + "\n";
}

}  // namespace

std::string probability_estimate_text(const Estimate& p, const AnsiStyle& style) {
  const double half_width = 0.5 * (p.high - p.low);
  const auto as_percent = [half_width](double x) { return format_percent_digits(x, half_width); };
  if (p.low >= 1.0 - 1e-14) return "100 %";
  if (spans_all_shares(p)) return as_percent(p.value) + " %" + style.too_few_samples_note();
  if (p.value >= 1.0) return fmt::format("more than {} %", as_percent(p.low));
  return style.estimate_text(p, as_percent, "%");
}

std::string quantile_text(const std::string& prefix, const Estimate& e, const AnsiStyle& style) {
  if (std::isinf(e.value)) {
    return fmt::format("{} at least {} (the runs are too short to measure it)", prefix,
                       format_duration(e.low));
  }
  return prefix + " " + style.estimate_text(e, format_duration);
}

std::string sampling_warnings_text(const std::vector<SamplingWarning>& warnings,
                                   const AnsiStyle& style) {
  std::string out;
  for (const SamplingWarning& warning : warnings) {
    const std::string name = format_outage_cause(warning.causes);
    const std::string metric = warning.measure_key == "unavailability" ? "downtime"
                               : warning.measure_key == "failed_requests_per_year"
                                   ? "failed requests"
                                   : "data loss";
    std::string text;
    if (warning.reason == SamplingWarning::Reason::undersampled) {
      text = fmt::format(
          "too few samples of {}, which occurs once in {} and causes about {} % of the {}", name,
          format_duration(warning.mean_time_between_occurrences_s),
          format_whole_percent(std::min(1.0, warning.cause_share_of_estimate)), metric);
    } else {
      text = sampling_warning_text(Localiser(Language::english), warning);
    }
    out += wrapped_warning_text(text, style);
  }
  return out;
}

std::string report_text(const RunReportData& unscaled, const AnsiStyle& style, double elapsed_s) {
  const RateReportingPeriod& basis = unscaled.estimates.rate_basis;
  const Assessment estimates{scale_to_period(unscaled.estimates, basis.period_years()),
                             unscaled.estimates.assumption_effects};
  const RunReportData report{unscaled.topology,
                             unscaled.campaign,
                             unscaled.outcome,
                             estimates,
                             unscaled.uses_exponential_distributions,
                             unscaled.exact_solution,
                             unscaled.input_uncertainty};
  const std::string period = basis.label();
  const RunsSummary& summary = report.outcome.summary;
  std::string out = header_text(report, style, elapsed_s);
  if (summary.runs == 0) return out + "no run finished\n";
  const std::vector<ServiceEstimates>& services = report.estimates.services;
  const auto is_top_level = [](const ServiceEstimates& s) { return !s.parent_service_index; };
  const bool few_services = services.size() <= kMaxDetailedServices;
  const bool few_top_level = static_cast<std::size_t>(std::ranges::count_if(
                                 services, is_top_level)) <= kMaxDetailedServices;
  std::vector<const ServiceEstimates*> in_table;
  const bool until_first_outage = report.campaign.measure_options.until_first_outage;
  for (const ServiceEstimates& s : services) {
    if (until_first_outage && s.parent_service_index)
      continue;  // skip request classes, since a run ends at the first top-level outage
    if (few_services || until_first_outage || (few_top_level && is_top_level(s))) {
      out +=
          "\n" + service_or_class_text(report, s, style) + incident_details_text(s, basis, style);
    } else {
      in_table.push_back(&s);
    }
  }
  if (!in_table.empty()) {
    out +=
        services_table_text(report, std::move(in_table),
                            few_top_level ? kMaxRequestClassesInTable : kMaxServicesInTable, style);
  }
  const std::vector<GroupEstimates>& groups = report.estimates.groups;
  for (const auto& group : first_n(groups, kMaxDetailedGroups))
    out += group_text(report.topology, group, period, style);
  if (groups.size() > kMaxDetailedGroups) {
    out += style.faint(fmt::format("\n  groups not shown: {}; --json lists all\n",
                                   groups.size() - kMaxDetailedGroups));
  }
  if (const std::string assumed =
          assumed_rack_awareness_warning(Localiser(Language::english), report.topology);
      !assumed.empty())
    out += "\n" + labelled_line("assumption", style.warning(assumed));
  out += assumption_details_text(unscaled.estimates, style);
  if (report.estimates.costs) out += costs_text(*report.estimates.costs, period, style);
  if (report.input_uncertainty != nullptr) out += input_uncertainty_text(report, style);
  if (report.exact_solution != nullptr) out += exact_comparison_text(report, style);
  if (!report.estimates.objectives.empty()) out += "\n";
  const std::vector<ObjectiveEstimate>& objectives = report.estimates.objectives;
  for (const ObjectiveEstimate& o : first_n(objectives, kMaxServicesInTable))
    out += objective_details_text(report, o, style);
  out += style.and_n_more_line(objectives.size(), kMaxServicesInTable, "; --json lists all");
  return out;
}

}  // namespace nines::report
