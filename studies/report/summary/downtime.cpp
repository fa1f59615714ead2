// The summary lines on the downtime, outages, data loss and cost of each service.
#include <algorithm>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxServicesInSummary = 8;
// These keep the summary within its rows.
constexpr std::size_t kMaxServicesInTerminal = 4;
constexpr std::size_t kMaxServiceRowsInTerminal = 7;

/// Formats nines to one decimal, never rounding up to a whole number: 3.96 becomes "3.9".
std::string nines_text(double unavailability) {
  const double nines = std::clamp(0.0 - std::log10(unavailability), 0.0, kMaxNines);
  return fmt::format("{:.1f}", std::min(nines, std::floor(nines + 1e-9) + 0.9));
}

/// Formats the share that succeeds: "99.991 % (4.1 nines)". `failed` is its complement.
std::string percent_and_nines_text(const Localiser& i18n, const Estimate& failed) {
  if (is_negligible_unavailability(failed.value)) {
    return i18n(
        "above nine nines: the modelled causes are negligible, and unmodelled ones will dominate");
  }
  return i18n("{} % ({} nines)", format_availability_digits(failed), nines_text(failed.value));
}

std::string duration_precision_text(const SummaryContext& context, const Estimate& duration_s) {
  const Localiser& i18n = context.i18n;
  if (is_same_in_every_run(duration_s)) return i18n(" (about the same in every run)");
  return i18n(" ({} CI {})", i18n.exact_percent(context.report.campaign.confidence),
              i18n.duration_range(duration_s.low, duration_s.high));
}

std::string availability_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  if (cannot_go_down(s)) return i18n("100 %");
  if (!s.no_downtime_seen) return percent_and_nines_text(i18n, s.unavailability);
  const double most = s.unavailability.high;
  const std::string bound = percent_and_nines_text(i18n, {most, 0.0, most});
  return is_availability_above_nine_nines(s) ? bound : i18n("probably above {}", bound);
}

/// Describes the 90 % range due to input uncertainty, widened to cover the confidence interval.
/// Returns "" if there is none.
std::string input_uncertainty_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const ServiceUncertainty* const uncertainty = context.input_uncertainty_of(s);
  if (uncertainty == nullptr) return {};
  if (is_negligible_unavailability(s.unavailability.value)) return {};
  const auto [low, high] = range_with_input_uncertainty(*uncertainty, s);
  const Localiser& i18n = context.i18n;
  const double period_s = context.estimates.rate_basis.period_years() * kYear_s;
  const std::string nines = is_negligible_unavailability(low) ? "≥ " + nines_text(high)
                            : nines_text(low) == nines_text(high)
                                ? nines_text(low)
                                : i18n("{} to {}", nines_text(high), nines_text(low));
  const std::string range = i18n(
      "with input uncertainty: {}, {} nines (90 % range)",
      context.with_per_year_or_run_suffix(i18n.duration_range(low * period_s, high * period_s)),
      nines);
  // A terminal shows the line `Inputs` right below; a window shows this text on its own.
  return context.is_for_terminal() ? range
                                   : range + i18n("; inputs without a range are taken as exact");
}

bool has_notable_partial_outages(const ServiceEstimates& s) { return partial_share_of(s) >= 0.05; }

std::string outage_count_text(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const double count = s.outages_per_year.value;
  if (has_notable_partial_outages(s))
    return i18n(", {} of it partial", i18n.rounded_percent(partial_share_of(s)));
  if (!(count > 0)) return {};
  const std::string amount = format_two_significant_digits(count);
  if (count >= 0.95) return i18n(", in {} outage{}", amount, amount == "1" ? "" : "s");
  return context.estimates.rate_basis.is_per_run
             ? i18n("; one outage in {} runs", format_two_significant_digits(1.0 / count))
             : i18n("; one outage in {} years", format_two_significant_digits(1.0 / count));
}

/// Describes the mean downtime with its confidence interval, and the number of outages.
std::string downtime_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  if (is_availability_above_nine_nines(s)) return i18n("negligible in this model");
  if (cannot_go_down(s)) {
    return i18n("none: nothing in this model can take the whole service down");
  }
  const Estimate& downtime = s.downtime_per_year_s;
  if (s.no_downtime_seen) {
    return i18n("no outage in any run; probably less than {}",
                context.with_per_year_or_run_suffix(i18n.rough_duration(downtime.high)));
  }
  return context.with_per_year_or_run_suffix(mean_downtime_text(i18n, downtime)) +
         duration_precision_text(context, downtime) + outage_count_text(context, s);
}

/// Describes the share of requests that fail, and the downtime that would fail as many.
std::string requests_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const double failed = failed_request_share(s).value_or(Estimate{}).value;
  if (is_negligible_unavailability(failed))
    return percent_and_nines_text(i18n, {failed, failed, failed});
  const Estimate time_s =
      scaled(failed_request_time_per_year_s(s), context.estimates.rate_basis.period_years());
  const std::string downtime = i18n("{} of downtime", mean_downtime_text(i18n, time_s));
  return i18n("{} % fail, {} nines: like {}", format_percent_digits(failed, failed),
              nines_text(failed), context.with_per_year_or_run_suffix(downtime)) +
         duration_precision_text(context, time_s);
}

/// Describes the mean length of an outage, and the downtime of a bad year.
std::string outage_lengths_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  if (!(s.outages_per_year.value > 0) || !s.outage_duration_s ||
      is_availability_above_nine_nines(s))
    return {};
  const double mean_s = s.outage_duration_s->value;
  std::string text = i18n("last {} on average", i18n.rough_duration(mean_s));
  const double p95_downtime_s = s.downtime_quantiles_s.p95.value;
  if (!(p95_downtime_s > 0) || has_notable_partial_outages(s) ||
      !(context.report.has_one_year_runs() || context.estimates.rate_basis.is_per_run))
    return text;
  // A bad year with less downtime than one average outage would look like a contradiction.
  const double median_s = s.outage_duration_quantiles_s.value_or(Quantiles{}).p50.value;
  if (p95_downtime_s < mean_s && median_s > 0 && 2.0 * median_s < mean_s) {
    return i18n("typically last {}; rare, long ones raise the average to {}",
                i18n.rough_duration(median_s), i18n.rough_duration(mean_s));
  }
  return text + (context.report.has_one_year_runs()
                     ? i18n("; one year in 20 has more than {} of downtime",
                            i18n.rough_duration(p95_downtime_s))
                     : i18n("; one run in 20 has more than {} of downtime",
                            i18n.rough_duration(p95_downtime_s)));
}

/// Returns the lines on the requests, availability and downtime of a service. A text may be empty.
SummaryLines availability_lines(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const std::string downtime = i18n("Downtime");
  return {
      {.label = i18n("Availability"),
       .text = availability_summary(context, s),
       .is_downtime_caveat = is_availability_above_nine_nines(s)},
      {downtime,
       (s.is_of_average_guest ? i18n("for each guest, ") : "") + downtime_summary(context, s)},
      {.label = downtime,
       .text = input_uncertainty_summary(context, s),
       .is_downtime_caveat = true},
      {i18n("Worst year"), years_text(context, s)},
      {i18n("Requests"), failed_requests_exceed_downtime(s) ? requests_summary(context, s) : ""}};
}

SummaryLines leading_lines(const SummaryContext& context, const ServiceEstimates& s) {
  SummaryLines lines = reliability_lines(context, s);
  if (!leads_with_reliability(s)) append(lines, availability_lines(context, s));
  return lines;
}

/// Moves the labels into the texts, and labels all lines with `name` instead.
void label_with_service_name(const Localiser& i18n, const std::string& name, SummaryLines& lines) {
  std::string previous_label;
  for (SummaryLine& line : lines) {
    const bool continues = std::exchange(previous_label, line.label) == line.label;
    if (!line.label.empty()) {
      line.text =
          line.label + (continues ? i18n.in_context("between clauses")(" ") : ": ") + line.text;
    }
    line.label = name;
  }
}

void erase_empty_lines(SummaryLines& lines) {
  std::erase_if(lines, [](const SummaryLine& line) { return line.text.empty(); });
}

/// Returns the lines on data loss, worst first. Services with the same data groups share one line.
SummaryLines data_loss_lines(const SummaryContext& context) {
  constexpr std::size_t kMaxLines = 2;
  std::vector<std::pair<std::string, ServiceDataLoss>> losses;
  for (const ServiceEstimates* const s : context.top_level_services) {
    ServiceDataLoss loss = service_data_loss(context.estimates, *s);
    const bool is_listed = std::ranges::any_of(losses, [&](const auto& entry) {
      return entry.second.storage_group_names == loss.storage_group_names;
    });
    if (loss.storage_group_names.empty() || is_listed) continue;
    // The line on durability gives the losses that no backup survives.
    const double permanent = s->permanent_losses_per_year.value_or(Estimate{}).value;
    for (auto* const count : {&loss.data_losses_per_year, &loss.write_loss_events_per_year}) {
      const bool is_counted =
          count == &loss.write_loss_events_per_year && loss.lost_writes_per_year;
      if (*count && !is_counted && permanent > 0.8 * (*count)->value) count->reset();
    }
    losses.emplace_back(s->name, std::move(loss));
  }
  const std::string label = context.i18n("Lost writes");
  if (losses.empty()) {
    if (context.is_import()) return {};  // an import does not model the data of every component
    return {{.label = label,
             .text = has_leaderless_writes(context.report.topology)
                         ? context.i18n(
                               "none to failures, but concurrent updates may overwrite each other")
                         : context.i18n("none: no group in this model can lose writes"),
             .place = TerminalPlace::elsewhere}};
  }
  std::ranges::stable_sort(losses, std::greater<>(), [](const auto& entry) {
    return std::pair(entry.second.lost_writes_per_year.value_or(Estimate{}).value,
                     entry.second.data_losses_per_year.value_or(Estimate{}).value);
  });
  SummaryLines lines;
  for (const auto& [service, loss] : first_n(losses, kMaxLines)) {
    const std::string text = data_loss_text(context.i18n, context.estimates.rate_basis, loss);
    if (text.empty()) continue;
    lines.push_back({label, losses.size() > 1 ? fmt::format("{}: {}", service, text) : text,
                     loss.names_of_groups_with_losses.empty() ? Tone::plain : Tone::warning});
    lines.back().dispensability = lines.size() > 1 ? 4 : 0;
  }
  if (losses.size() > kMaxLines && !lines.empty()) {
    lines.back().text += context.i18n("; other services with data: {}", losses.size() - kMaxLines);
  }
  return lines;
}

SummaryLines durability_lines(const SummaryContext& context) {
  const ServiceEstimates* const service = least_durable_service(context.estimates);
  // The verdict on a durability objective has the figure.
  if (service == nullptr || service->permanent_losses_per_year->high == 0 ||
      context.report.campaign.measure_options.objectives.durability)
    return {};
  const bool was_seen = service->permanent_losses_per_year->value > 0;
  if (!was_seen && service->durability_nines->low < 1) return {};  // too few runs to say anything
  return {{.label = context.i18n("Durability"),
           .text = permanent_loss_sentence(context, *service),
           .tone = was_seen ? Tone::warning : Tone::plain,
           .dispensability = was_seen ? 0 : 4}};
}

/// Returns a line on outages that end without a repair (as by failover), the longest of each kind.
SummaryLines transient_outage_lines(const SummaryContext& context) {
  std::vector<SelfRecoveringOutage> pauses;
  std::set<std::pair<std::string, SelfRecoveringOutage::EndedBy>> seen;
  for (const ServiceEstimates* const s : context.top_level_services) {
    if (s->single_failures) append(pauses, s->single_failures->self_recovering_outages);
  }
  std::ranges::stable_sort(pauses, std::greater<>(), [](const SelfRecoveringOutage& p) {
    return std::round(1e3 * p.duration_s);
  });
  std::erase_if(pauses, [&](const SelfRecoveringOutage& pause) {
    return !seen.emplace(pause.component_name, pause.ended_by).second;
  });
  if (pauses.empty()) return {};
  return {{.label = context.i18n("Recovery"),
           .text = context.i18n("on average {}",
                                join(describe_transient_outages(context.i18n, pauses, 2), "; ")),
           .dispensability = 5}};
}

std::size_t count_missed_objectives(const SummaryContext& context, const ServiceEstimates& s) {
  return static_cast<std::size_t>(
      std::ranges::count(service_verdict_lines(context, s), Tone::bad, &SummaryLine::tone));
}

/// A service needs a row for its downtime, and about two for each objective that it misses.
std::size_t count_listed_services(const SummaryContext& context) {
  if (!context.may_name_keys()) return kMaxServicesInSummary;
  std::size_t count = 0;
  std::size_t rows = 0;
  for (const ServiceEstimates* const s :
       first_n(context.top_level_services, kMaxServicesInTerminal)) {
    rows += 1 + 2 * count_missed_objectives(context, *s);
    if (count == 0 || rows <= kMaxServiceRowsInTerminal) ++count;
  }
  return count;
}

SummaryLine unlisted_services_line(const SummaryContext& context, std::size_t listed) {
  const auto unlisted = std::span(context.top_level_services).subspan(listed);
  std::vector<std::string> missing;
  for (const ServiceEstimates* const s : unlisted) {
    if (count_missed_objectives(context, *s) > 0) missing.push_back(s->name);
  }
  const Localiser& i18n = context.i18n;
  const std::string count = format_integer(unlisted.size());
  if (missing.empty())
    return {"…", i18n("services that are at least as available, not shown: {}", count)};
  return {"…",
          i18n("other services: {}; an objective is MISSED by {}", count, i18n.join_names(missing)),
          Tone::bad};
}

SummaryLines recovery_fill_and_cost_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  SummaryLines lines = transient_outage_lines(context);
  // The size of an import's hosts is a guess.
  if (!context.is_import()) append(lines, fill_lines(i18n, context.report.estimates.fill));
  if (const auto& costs = context.estimates.costs) {
    lines.push_back({i18n("Cost"), context.with_per_year_or_run_suffix(
                                       format_money(costs->total.value) + " " + costs->currency)});
  }
  return lines;
}

}  // namespace

std::string mean_downtime_text(const Localiser& i18n, const Estimate& downtime_s) {
  return is_same_in_every_run(downtime_s)
             ? i18n.duration(downtime_s.value)
             : i18n.duration_within(downtime_s.value, downtime_s.low, downtime_s.high);
}

std::string permanent_loss_sentence(const SummaryContext& context,
                                    const ServiceEstimates& service) {
  const Localiser& i18n = context.i18n;
  if (service.permanent_losses_per_year->high == 0)
    return i18n("no modelled event destroys all copies");
  const std::string text = permanent_loss_text(i18n, service, context.estimates.rate_basis);
  return context.top_level_services.size() > 1
             ? i18n("{}: data lost for good {}", service.name, text)
             : i18n("data lost for good {}", text);
}

SummaryLines single_service_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const ServiceEstimates& s = *context.top_level_services.front();
  SummaryLines lines = leading_lines(context, s);
  std::string outages = s.is_never_repaired ? "" : outage_lengths_summary(context, s);
  const bool are_partial_notable = has_notable_partial_outages(s);
  if (are_partial_notable && is_negligible_unavailability(full_outage_time_s(s).value / kYear_s))
    outages.clear();
  if (are_partial_notable && !outages.empty()) {
    outages.insert(
        0, frequency_text(i18n, context.estimates.rate_basis, s.outages_per_year.value) + "; ");
  }
  lines.push_back({.label = are_partial_notable ? i18n("Full outages") : i18n("Outages"),
                   .text = outages,
                   .dispensability = 2});
  append(lines, data_loss_lines(context));
  append(lines, durability_lines(context));
  lines.push_back({i18n("Causes"), causes_text(context, s)});
  append(lines, spare_stock_lines(context, s));
  append(lines, recovery_fill_and_cost_lines(context));
  erase_empty_lines(lines);
  return lines;
}

SummaryLines per_service_lines(const SummaryContext& context) {
  constexpr std::size_t kMaxLabelWidth = 20;
  const Localiser& i18n = context.i18n;
  const auto services = first_n(context.top_level_services, count_listed_services(context));
  // Long names often differ only at the end, so they get a line of their own instead of a label.
  const bool has_headings = context.is_import() || std::ranges::any_of(services, [](const auto* s) {
                              return display_width(s->name) > kMaxLabelWidth;
                            });
  SummaryLines lines;
  for (const ServiceEstimates* const s : services) {
    SummaryLines block = leading_lines(context, *s);
    if (!s->is_never_repaired) block.front().dispensability = 7;  // the downtime says it
    block.push_back({.label = i18n("Causes"),
                     .text = causes_text(context, *s),
                     .dispensability = s == services.front() ? 2 : 4});
    for (SummaryLine& line : spare_stock_lines(context, *s))
      block.emplace_back(std::move(line)).dispensability = 3;
    append(block, service_verdict_lines(context, *s));
    erase_empty_lines(block);
    for (SummaryLine& line : block) line.is_downtime_caveat = false;  // it is of one service only
    if (has_headings) {
      lines.push_back({.label = i18n("Service"), .text = s->name, .starts_section = true});
    } else {
      label_with_service_name(i18n, s->name, block);
    }
    append(lines, block);
  }
  const std::size_t block_lines = lines.size();
  if (context.top_level_services.size() > services.size())
    lines.push_back(unlisted_services_line(context, services.size()));
  append(lines, data_loss_lines(context));
  append(lines, durability_lines(context));
  append(lines, recovery_fill_and_cost_lines(context));
  if (has_headings && lines.size() > block_lines) lines[block_lines].starts_section = true;
  return lines;
}

}  // namespace nines::report
