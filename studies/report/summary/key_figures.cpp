#include "studies/report/summary/key_figures.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::report {
namespace {

std::string with_confidence_level(const SummaryContext& context, const std::string& range) {
  return context.i18n("{} CI {}", context.i18n.exact_percent(context.report.campaign.confidence),
                      range);
}

std::string limit_with_confidence_level(const SummaryContext& context, const std::string& limit) {
  return context.i18n("{} ({} confidence)", limit,
                      context.i18n.exact_percent(context.report.campaign.confidence));
}

std::string reporting_period_unit(const SummaryContext& context) {
  return context.estimates.rate_basis.is_per_run ? context.i18n("a run") : context.i18n("a year");
}

/// Returns "6.4 outages a year" or "one outage in 12 years". `count` is per reporting period.
std::string event_rate_text(const SummaryContext& context, double count, const char* event) {
  const Localiser& i18n = context.i18n;
  const std::string noun = i18n.in_context("event")(event);
  if (count < 0.95 && !context.estimates.rate_basis.is_per_run) {
    return i18n("one {0} in {1} years", noun, format_two_significant_digits(1.0 / count));
  }
  const std::string amount = format_two_significant_digits(count);
  return context.with_per_year_or_run_suffix(
      i18n("{1} {0}{2}", noun, amount, amount == "1" ? "" : "s"));
}

/// Never rounds up to a whole number: 3.996 nines must not appear as 4.00.
std::string key_nines_text(const Estimate& nines, RunState state) {
  const double width = nines.high - nines.low;
  const int decimals = state == RunState::finished || width < 0.03 ? 2 : 1;
  const bool is_rough = state == RunState::running && width >= 0.3;
  const double limit = std::floor(nines.value) + 1.0 - std::pow(0.1, decimals);
  return fmt::format("{}{:.{}f}", is_rough ? "~" : "", std::min(nines.value, limit), decimals);
}

KeyFigure availability_figure(const SummaryContext& context, const ServiceEstimates& s,
                              RunState state) {
  const Localiser& i18n = context.i18n;
  const Estimate& nines = s.nines;
  KeyFigure figure{.title = i18n("Availability"), .unit = i18n("nines")};
  if (cannot_go_down(s)) {
    figure.value = "100";
    figure.unit = "%";
    figure.notes = {i18n("no failure can take it down")};
  } else if (s.no_downtime_seen) {
    const double bound = std::floor(10.0 * std::clamp(nines.low, 0.0, kMaxNines)) / 10.0;
    figure.value = fmt::format(">{:g}", bound);
    figure.notes = {limit_with_confidence_level(context, i18n("lower limit"))};
  } else if (nines.value > kMaxNines) {
    figure.value = ">9";
    figure.notes = {i18n("more than a model can predict")};
  } else {
    figure.value = key_nines_text(nines, state);
    const double low = std::max(0.0, nines.low);
    const std::string range = nines.high <= kMaxNines ? i18n("{:.2f} to {:.2f}", low, nines.high)
                                                      : i18n("{:.2f} or more", low);
    figure.notes = {with_confidence_level(context, range),
                    i18n("up {} % of the time", format_availability_digits(s.unavailability))};
  }
  return figure;
}

KeyFigure downtime_figure(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const Estimate& downtime = s.downtime_per_year_s;
  KeyFigure figure{.title = i18n("Downtime")};
  if (cannot_go_down(s) || is_availability_above_nine_nines(s)) {
    figure.value = cannot_go_down(s) ? i18n("None") : i18n("Negligible");
    figure.is_number = false;
    figure.notes = {i18n("from the causes in this model")};
    return figure;
  }
  figure.unit = reporting_period_unit(context);
  if (s.no_downtime_seen) {
    figure.value = "<" + i18n.rough_duration(downtime.high);
    figure.notes = {limit_with_confidence_level(context, i18n("upper limit")),
                    i18n("no outage in any run")};
    return figure;
  }
  figure.value = mean_downtime_text(i18n, downtime);
  figure.notes = {
      is_same_in_every_run(downtime)
          ? (context.exact_of(s) != nullptr ? i18n("exact") : i18n("about the same in every run"))
          : with_confidence_level(context, i18n.duration_range(downtime.low, downtime.high))};
  if (s.outages_per_year.value > 0)
    figure.notes.push_back(event_rate_text(context, s.outages_per_year.value, "outage"));
  return figure;
}

/// Fills in the figure of a service none of whose groups tracks losses of data.
void describe_absent_losses(const SummaryContext& context, const ServiceEstimates& service,
                            KeyFigure& figure) {
  const Localiser& i18n = context.i18n;
  const bool stores_data =
      std::ranges::any_of(groups_of_service(context.report.topology, service.name),
                          [](const TopologyGroup* group) { return group->policy->stores_data; });
  figure.value = stores_data ? i18n("None") : i18n("Not modelled");
  figure.notes = {stores_data ? i18n("no group in this model can lose writes")
                              : i18n("no group replicates data")};
  if (stores_data && has_leaderless_writes(context.report.topology))
    figure.notes = {i18n("none to failures, but concurrent updates may overwrite each other")};
}

KeyFigure lost_writes_figure(const SummaryContext& context, const ServiceEstimates& service) {
  const Localiser& i18n = context.i18n;
  const RateReportingPeriod& basis = context.estimates.rate_basis;
  const ServiceDataLoss loss = service_data_loss(context.estimates, service);
  KeyFigure figure{.title = i18n("Lost writes"), .is_number = false};
  if (loss.storage_group_names.empty()) {
    describe_absent_losses(context, service, figure);
    return figure;
  }
  const Estimate none{0.0, 0.0, 0.0};
  const Estimate incidents = loss.write_loss_events_per_year.value_or(none);
  const Estimate total_losses = loss.data_losses_per_year.value_or(none);
  const Estimate writes = loss.lost_writes_per_year.value_or(none);
  if (writes.value > 0) {
    const auto amount = [](double count) { return format_two_significant_digits(count); };
    const std::string low = amount(std::max(0.0, writes.low));
    figure.value = amount(writes.value);
    figure.unit = i18n.in_context("unit of writes")("{}", reporting_period_unit(context));
    figure.is_number = true;
    figure.notes = {with_confidence_level(
        context, lacks_upper_limit(writes) ? i18n("{} or more", low)
                                           : i18n("{} to {}", low, amount(writes.high)))};
  } else if (!loss.lost_writes_per_year && (loss.lacks_write_rate() || total_losses.value > 0)) {
    figure.value = i18n("Not counted");
    if (loss.lacks_write_rate()) {
      figure.notes = {i18n("no write rate is given")};
      figure.missing_input = {Remedy::Kind::set_write_rate, service.name};
    }
  } else {
    figure.value = i18n("None seen");
    const double at_most = loss.write_loss_events_per_year ? incidents.high : total_losses.high;
    if (at_most > 0 && std::isfinite(at_most)) {
      figure.notes = {limit_with_confidence_level(
          context, i18n.in_context("estimate")("at most {}",
                                               event_rate_text(context, at_most, "incident")))};
    }
  }
  if (loss.profile && loss.profile->rare) {
    figure.notes.push_back(loss_class_text(i18n, basis, loss.profile->typical));
    figure.notes.push_back(loss_class_text(i18n, basis, *loss.profile->rare));
  } else if (incidents.value > 0) {
    figure.notes.push_back(event_rate_text(context, incidents.value, "incident"));
  }
  const double permanent = service.permanent_losses_per_year.value_or(none).value;
  if (total_losses.value > 1.25 * permanent) {
    figure.notes.push_back(
        i18n("all replicas lost {}", frequency_text(i18n, basis, total_losses.value)));
  }
  if (permanent > 0)
    figure.notes.push_back(i18n("data lost for good {}", frequency_text(i18n, basis, permanent)));
  if (!figure.missing_input && loss.write_loss_events_per_year)
    figure.missing_input = {Remedy::Kind::set_rpo};
  return figure;
}

/// Returns the error budget of an availability SLO as a limit on the downtime.
std::optional<ObjectiveVerdict> error_budget_verdict(const SummaryContext& context,
                                                     const ObjectiveEstimate& objective) {
  if (!objective.error_budget || !objective.error_budget->allowed_downtime_s) return std::nullopt;
  const Localiser& i18n = context.i18n;
  std::string size = i18n.rough_duration(*objective.error_budget->allowed_downtime_s);
  if (objective.window_s) size = i18n("{} per {}", size, i18n.duration(*objective.window_s));
  if (objective.service_hours) size = i18n("{} in service hours", size);
  const double used = objective.share_used->value;
  return ObjectiveVerdict{i18n("Error budget {}", size),
                          used < 2.0 ? i18n("{} used", i18n.rounded_percent(used))
                                     : i18n("used {} times", format_two_significant_digits(used)),
                          verdict_of(objective)};
}

}  // namespace

std::array<KeyFigure, 3> make_key_figures(const RunReportData& report, Language language,
                                          std::size_t service, RunState state) {
  const SummaryOptions options{.language = language, .medium = Medium::window};
  const SummaryContext context = make_summary_context(report, options);
  const ServiceEstimates& s = context.estimates.services.at(service);
  const ServiceEstimates& whole =
      context.estimates.services.at(s.parent_service_index.value_or(service));
  std::array figures{availability_figure(context, s, state), downtime_figure(context, s),
                     lost_writes_figure(context, whole)};
  auto& [availability, downtime, lost_writes] = figures;
  availability.missing_input = {Remedy::Kind::set_slo};
  downtime.missing_input = {Remedy::Kind::set_rto};
  if (leads_with_reliability(s)) {
    availability = reliability_figure(context, s);
    downtime = mean_life_figure(context, s);
  }
  for (const ObjectiveEstimate* const objective : objectives_of_service(context, whole)) {
    KeyFigure& figure = objective->is_about_data()              ? lost_writes
                        : objective->kind == ObjectiveKind::rto ? downtime
                                                                : availability;
    figure.verdicts.push_back(objective_verdict(context, *objective));
    const bool lacks_write_rate =
        figure.missing_input && figure.missing_input->kind == Remedy::Kind::set_write_rate;
    if (!lacks_write_rate && objective->kind != ObjectiveKind::experiments)
      figure.missing_input.reset();
    if (const auto budget = error_budget_verdict(context, *objective))
      downtime.verdicts.push_back(*budget);
  }
  if (state == RunState::running) {
    for (KeyFigure& figure : figures) figure.title = context.i18n("{}, so far", figure.title);
  }
  return figures;
}

}  // namespace nines::report
