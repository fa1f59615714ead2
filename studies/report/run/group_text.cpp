// The sections on groups in the detailed output of `nines run`: failovers, queues and lost writes.
#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "studies/report/run/text_sections.hpp"

namespace nines::report {
namespace {

/// Returns the section on a group's lost writes and data losses; "" if it has no replication.
std::string group_data_loss_text(const GroupEstimates& g, const std::string& period,
                                 const AnsiStyle& style) {
  if (!g.losses) return {};
  const LossEstimates& l = *g.losses;
  if (!l.tracks_write_losses) {
    return style.heading(fmt::format("data of {}", g.name)) +
           labelled_line("total data loss", format_rate(l.data_losses_per_year, period, style)) +
           sampling_warnings_text(l.warnings, style);
  }
  std::string out = style.heading(fmt::format("acknowledged writes lost by {}", g.name));
  if (l.has_write_rate) {
    out += labelled_line(
        "lost writes", l.lost_writes_per_year.value > 0
                           ? format_rate(l.lost_writes_per_year, period, style)
                           : fmt::format("none seen; fewer than {} incidents {}",
                                         format_number(l.write_loss_events_per_year.high), period));
    const auto& q = l.lost_writes_quantiles;
    if (q.p95.value > 0) {
      out += labelled_line(
          "", fmt::format("one {} in 20 loses more than {}{}", period.substr(2),
                          format_number(q.p95.value), style.interval_text(q.p95, format_number)));
    }
  }
  if (l.write_loss_events_per_year.value > 0 || !l.has_write_rate) {
    out += labelled_line("incidents", format_rate(l.write_loss_events_per_year, period, style));
  }
  // A very rare loss can lift the mean above the largest one that was recorded.
  const auto mean_and_maximum = [&](const Estimate& mean, double maximum, const auto& format) {
    return style.estimate_text(mean, format, "on average") +
           (maximum < (1.0 - 1e-6) * mean.value ? "" : ", maximum " + format(maximum));
  };
  if (l.writes_per_loss && l.has_write_rate) {
    out += labelled_line("writes/incident", mean_and_maximum(l.writes_per_loss->mean_s,
                                                             l.max_writes_per_loss, format_number));
  }
  if (l.recovery_point_s && l.recovery_point_s->mean_s.value > 0) {
    out += labelled_line(
        "recovery point",
        mean_and_maximum(l.recovery_point_s->mean_s, l.max_recovery_point_s, format_duration));
  }
  if (l.data_losses_per_year.value > 0) {
    out += labelled_line("total data loss",
                         style.bad(format_rate(l.data_losses_per_year, period, style)));
  }
  return out + sampling_warnings_text(l.warnings, style);
}

double manual_failover_share(const Topology& topology, const std::string& group) {
  const auto at = std::ranges::find(topology.groups, group, &TopologyGroup::name);
  return at == topology.groups.end() ? 0.0 : 1.0 - at->spec.automatic.value_or(1.0);
}

}  // namespace

std::string group_text(const Topology& topology, const GroupEstimates& g, const std::string& period,
                       const AnsiStyle& style) {
  std::string out;
  const auto add_delay = [&](const char* label, const std::optional<DurationEstimate>& d) {
    if (!d || !(d->quantiles_s.p99.value > 0)) return;
    if (d->share_above_mean > 0 && d->share_above_mean < 0.4) {
      const double manual = &d == &g.detection_time ? 0.0 : manual_failover_share(topology, g.name);
      out += labelled_line(
          label,
          fmt::format("usually {}; one in {} {} {}", format_duration(d->quantiles_s.p50.value),
                      format_number(std::round(1.0 / (manual > 0 ? manual : d->share_above_mean))),
                      manual > 0 ? "is manual, about" : "takes longer, about",
                      format_duration(d->mean_of_tail_s)));
      const bool some_failed = &d != &g.detection_time && g.failed_failovers_per_year.value > 0;
      out += labelled_line(
          "", style.estimate_text(d->mean_s, format_duration,
                                  some_failed ? "on average, if completed" : "on average"));
      return;
    }
    out += labelled_line(label, style.estimate_text(d->mean_s, format_duration, "on average"));
    out += labelled_line("", quantile_text("95th percentile", d->quantiles_s.p95, style));
  };
  const auto add_rate = [&](const char* label, const Estimate& e) {
    if (e.value > 0) out += labelled_line(label, format_rate(e, period, style));
  };
  if (g.has_failover) {
    out += labelled_line("started", format_rate(g.failovers_per_year, period, style));
    add_rate("not completed", g.failed_failovers_per_year);
    if (g.failed_failovers_per_year.value > 0)
      out += labelled_line("", style.faint(kIncompleteFailoverNote));
    add_rate("false alarms", g.false_alarms_per_year);
    add_rate("failbacks", g.failbacks_per_year);
  } else {
    add_rate("false alarms", g.false_alarms_per_year);
  }
  add_delay("detection time", g.detection_time);
  add_delay("failover time", g.failover_time);
  add_delay("recovery time", g.recovery_time);
  if (g.split_brain_per_year_s.value > 0) {
    out += labelled_line("split brain",
                         style.bad(format_duration(g.split_brain_per_year_s.value) + " " + period) +
                             style.interval_text(g.split_brain_per_year_s, format_duration));
  }
  if (g.unknown_commits_per_year && g.unknown_commits_per_year->value > 0) {
    out +=
        labelled_line("in-doubt writes", format_rate(*g.unknown_commits_per_year, period, style));
    out += labelled_line(
        "", style.faint("in flight during a failure; they may or may not have been committed"));
  }
  out += extra_measures_text(g.extra_measures, period, style);
  if (!out.empty()) {  // no section if the group detected no failure, or detects instantly
    const char* const topic = g.has_failover             ? "failovers"
                              : g.extra_measures.empty() ? "health checks"
                                                         : "members";
    out = style.heading(fmt::format("{} of {}", topic, g.name)) + out;
  }
  if (g.queue) {
    out += style.heading(fmt::format("writes queued in {}", g.name)) +
           labelled_line("backlog",
                         style.estimate_text(g.queue->mean_backlog, format_number, "on average") +
                             ", maximum " + format_number(g.queue->max_backlog)) +
           labelled_line("wait time",
                         style.estimate_text(g.queue->mean_wait_s, format_duration, "on average"));
  }
  return out + group_data_loss_text(g, period, style);
}

}  // namespace nines::report
