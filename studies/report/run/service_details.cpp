// The details of one service: its measures, the warnings on them, its causes and its incidents.
#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/time_units.hpp"
#include "studies/report/run/measure_tables.hpp"
#include "studies/report/summary/breakdown.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/reliability.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxCausesInDetails = 6;
constexpr std::size_t kMaxIncidentRowsInDetails = 12;

std::string translated_cause(const Localiser& i18n, const std::vector<Cause>& causes) {
  return format_outage_cause(causes, [&](const char* term) { return i18n(term); });
}

/// True for a measure that another row or a remark states better.
bool is_said_otherwise(const Measure& measure, const ServiceEstimates& s) {
  if (s.until_first_outage) return measure.key != "time_to_first_outage_s";
  // A mission has no typical year, and its one outage never ends.
  if (leads_with_reliability(s) &&
      (measure.key.contains("_per_year") || measure.key == "outage_duration_s"))
    return true;
  if (measure.key == "full_outage_per_year_s") return !(partial_share_of(s) > 0);
  if (measure.key == "time_at_risk") return !spof_names(s).empty();
  constexpr std::array<std::string_view, 6> kKeys{
      "unavailability",         "downtime_in_worst_year_s", "time_between_outages_s",
      "time_to_first_outage_s", kPermanentLossesMeasure,    "durability_nines"};
  return contains(kKeys, measure.key);
}

/// True if a request class is down as long and as often as its whole service.
bool repeats_downtime_of(const ServiceEstimates& parent, const ServiceEstimates& s) {
  const auto is_same = [](const Estimate& a, const Estimate& b) {
    return std::fabs(a.value - b.value) <= 1e-3 * std::max(a.value, b.value);
  };
  return is_same(s.unavailability, parent.unavailability) &&
         is_same(s.outages_per_year, parent.outages_per_year);
}

bool is_about_requests(const Measure& measure) {
  constexpr std::array kKeys{"degraded_per_year_s",      "request_availability",
                             "saturated_per_year_s",     "response_time_s",
                             "failed_requests_per_year", "stale_reads_per_year"};
  return contains(kKeys, measure.key);
}

/// Sorts components by falling utilisation. An active-standby group gets one entry for its active
/// member, because each member is busy for only part of the time.
void merge_standbys_and_sort(const DetailsContext& context, MeasureEstimate& utilisation) {
  const Topology& topology = context.report.topology;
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
    const double active = sum / group.spec.active.value_or(1);
    if (!(sum > 0) || active > 1.001 * utilisation.estimate.value)
      continue;  // the group is idle, or its standbys also serve
    std::erase_if(components, is_member);
    components.emplace_back(context.i18n("the active member of {}", group.name),
                            scaled(utilisation.estimate, active / utilisation.estimate.value));
  }
  std::ranges::stable_sort(components, std::greater<>(),
                           [](const auto& component) { return component.second.value; });
}

/// Adds what textbooks ask for, with the times in the unit of the file's times to failure.
void add_textbook_measures(const DetailsContext& context, const ServiceEstimates& s,
                           MeasureTables& tables) {
  const Localiser& i18n = context.i18n;
  const TimeUnit unit = unit_of_failure_times(context.report.topology);
  const auto add = [&](const std::string& label, const Estimate& e) {
    if (e.value > 0) tables.add_row(label, estimate_cells(i18n, e, Measure::Kind::amount));
  };
  const auto add_time = [&](const std::string& label, const std::optional<Estimate>& time_s) {
    if (!time_s || !std::isfinite(time_s->value) || !(time_s->value > 0)) return;
    EstimateCells cells =
        estimate_cells(i18n, scaled(*time_s, 1.0 / unit.length_s), Measure::Kind::amount);
    cells.value = unit.text(i18n, cells.value);
    tables.add_row(label, std::move(cells));
  };
  if (leads_with_reliability(s)) {
    return add(i18n("unreliability"),
               map_decreasing(s.no_outage_probability, [](double r) { return 1.0 - r; }));
  }
  add(i18n("unavailability"), s.unavailability);
  add_time(i18n("mean time between outages"), s.time_between_outages_s);
  add_time(i18n("mean time to the first outage"), s.time_to_first_outage_s);
}

void add_service_measures(const DetailsContext& context, const ServiceEstimates& s,
                          MeasureTables& tables) {
  const Localiser& i18n = context.i18n;
  for (const ServiceMeasure& measure : service_measures()) {
    if (!is_said_otherwise(measure, s)) tables.add(measure, measure.read_fields(s));
  }
  if (s.until_first_outage) return;
  add_textbook_measures(context, s, tables);
  for (std::size_t year = 0; year < s.years.size(); ++year) {
    tables.add_row(i18n("downtime in year {}", year + 1),
                   estimate_cells(i18n, s.years[year].downtime_s, Measure::Kind::time));
  }
  for (const auto& [time_s, is_up] : s.point_availability) {
    tables.add_row(i18n("probability of being up at {}", i18n.duration(time_s)),
                   success_share_cells(i18n, is_up));
  }
  for (MeasureEstimate measured : s.extra_measures) {
    if (measured.measure->key.starts_with("utilisation"))
      merge_standbys_and_sort(context, measured);
    if (!is_said_otherwise(*measured.measure, s)) tables.add(measured);
  }
}

/// Says how to read the figures that are only bounds, or that leave something out.
void remark_on_limits(const DetailsContext& context, const ServiceEstimates& s,
                      MeasureTables& tables) {
  const Localiser& i18n = context.i18n;
  if (s.no_downtime_seen && std::isinf(s.nines.low)) {
    tables.remark_on("availability",
                     i18n("nothing that the service depends on can fail, or repairs take no time"));
  } else if (s.no_downtime_seen) {
    tables.remark_on(
        "availability",
        i18n("the bound assumes that an outage would last {}, the longest mean repair time",
             i18n.duration(context.estimates.assumed_unobserved_outage_length_s)));
  } else if (is_negligible_unavailability(s.unavailability.value)) {
    tables.remark_on("availability",
                     {i18n("the modelled causes are negligible; causes that are not modelled will "
                           "dominate"),
                      Tone::warning});
  }
  if (const std::optional<double> runs = runs_per_outage(s); runs && !leads_with_reliability(s)) {
    tables.remark_on("outages_per_year",
                     i18n(context.report.has_one_year_runs() ? "one year in {} has an outage"
                                                             : "one run in {} has an outage",
                          format_two_significant_digits(*runs)));
  }
}

void remark_on_response_time(const Localiser& i18n, const ServiceEstimates& s,
                             MeasureTables& tables) {
  if (s.response_time_s && s.response_time_s->value > 0 && !s.response_quantiles_s) {
    tables.remark_on("response_time_s",
                     i18n("no percentiles: the members have more than eight different capacities"));
  }
  if (s.saturated_per_year_s && s.saturated_per_year_s->value > 0)
    tables.remark_on("response_time_s", i18n("excludes the time with a full queue"));
}

LabelledLines failure_impact_lines(const DetailsContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const RateReportingPeriod& basis = context.estimates.rate_basis;
  LabelledLines lines;
  if (const std::vector<std::string> spofs = spof_names(s); !spofs.empty()) {
    const bool needs_growth =
        std::ranges::all_of(s.single_failures->spofs,
                            [](const SimulatedSpof& spof) { return spof.from_year.has_value(); });
    lines.push_back(
        {i18n("At risk"),
         {i18n(needs_growth ? "once the load has grown; a failure of one is enough: {}"
                            : "always; a failure of one is enough: {}",
               strip_failure_domain_prefix(i18n.join_names(spofs, kMaxCausesInDetails))),
          Tone::warning}});
  }
  for (std::string& pause : describe_transient_outages(i18n, s, kMaxCausesInDetails))
    lines.push_back({i18n("Recovery"), std::move(pause)});
  // The section of a single group has its losses.
  if (const ServiceDataLoss loss = service_data_loss(context.estimates, s);
      loss.storage_group_names.size() > 1 || loss.lacks_write_rate())
    lines.push_back({i18n("Lost writes"), data_loss_text(i18n, basis, loss)});
  if (s.permanent_losses_per_year)
    lines.push_back({i18n("Permanent loss"), permanent_loss_text(i18n, s, basis)});
  return lines;
}

/// Suggests the option that would sample more rare outages, given the options already in use.
std::string more_runs_advice(const DetailsContext& context, const ServiceEstimates& s) {
  const Campaign& campaign = context.report.campaign;
  const Localiser& i18n = context.i18n;
  if (!samples_rare_events(campaign.effort) && !campaign.precision)
    return i18n("leave out `--runs` and `--no-rare-events`");
  if (!campaign.precision) return i18n("add `--precision 5%`");
  if (s.rare_event_runs > 0) return i18n("allow more time");
  const double needed = runs_to_clear_warnings(s, campaign.horizon_s);
  const double step = std::pow(10.0, std::floor(std::log10(std::max(1.0, needed))));
  return i18n("use `--runs {:.0f}` instead", std::ceil(needed / step) * step);
}

LabelledLines narrow_interval_warnings(const DetailsContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  LabelledLines lines = sampling_warning_lines(i18n, s.warnings);
  const auto warn = [&](std::string text) {
    lines.push_back({i18n("Warning"), {std::move(text), Tone::warning}});
  };
  if (s.no_downtime_seen) return lines;
  if (std::ranges::contains(s.warnings, SamplingWarning::Reason::undersampled,
                            &SamplingWarning::reason)) {
    warn(i18n("the confidence interval is therefore too narrow; {}", more_runs_advice(context, s)));
  } else if (is_dominated_by_few_runs(s)) {
    warn(
        i18n("most of the downtime comes from only {:.0f} of the runs, so rare, long outages may "
             "be missing and the confidence interval may be too narrow; {}",
             std::max(1.0, s.effective_runs), more_runs_advice(context, s)));
  }
  if (has_unforeseen_cut_sets(s)) {
    warn(
        i18n("{} of the downtime comes from cut sets that the search missed; there may be more, "
             "so the confidence interval may be too narrow",
             i18n.rounded_percent(s.unforeseen_cut_set_downtime_share.value)));
  }
  return lines;
}

Section share_table(const DetailsContext& context, const DowntimeBreakdown& breakdown) {
  const Localiser& i18n = context.i18n;
  Table table{{{i18n("Cause"), Table::Align::left},
               {context.per_period(i18n("Downtime"))},
               {i18n("Share")},
               context.interval_column()}};
  for (const auto& [label, share, downtime, example] :
       first_n(breakdown.shares, kMaxCausesInDetails)) {
    const std::string low = i18n.rounded_percent(share.low);
    const std::string high = i18n.rounded_percent(share.high);
    const std::string interval = spans_all_shares(share) ? i18n("too few samples")
                                 : low == high           ? ""
                                                         : i18n("{} to {}", low, high);
    table.rows.push_back(
        {{label, downtime, i18n.rounded_percent(share.value), {interval, Tone::faint}},
         share.value});
  }
  Section section{breakdown.title, breakdown.subtitle};
  section.add(std::move(table))
      .add(context.omitted_rows_note(breakdown.shares.size(), kMaxCausesInDetails));
  return section;
}

std::vector<DowntimeBreakdown> cause_breakdowns(const DetailsContext& context,
                                                std::size_t service) {
  const Localiser& i18n = context.i18n;
  const ServiceEstimates& s = context.estimates.services[service];
  std::vector<DowntimeBreakdown> breakdowns;
  for (const Breakdown kind :
       {Breakdown::category, Breakdown::trigger, Breakdown::incident_phase}) {
    breakdowns.push_back(
        downtime_breakdown(context.report, context.language, service, kind, kMaxCausesInDetails));
  }
  // Categories add nothing unless there are several, and they merge some triggers.
  if (const std::size_t count = breakdowns[0].shares.size();
      count < 2 || (count == breakdowns[1].shares.size() && count < kMaxCausesInDetails))
    breakdowns.erase(breakdowns.begin());
  const auto add = [&](DowntimeBreakdown breakdown, const std::vector<CauseShare>& shares) {
    for (const CauseShare& cause : shares)
      breakdown.shares.push_back({translated_cause(i18n, cause.causes), cause.share});
    breakdowns.push_back(std::move(breakdown));
  };
  add({i18n("Downtime by cut set"), i18n("what kept the service down"), {}}, s.downtime_by_cut_set);
  add_downtimes(i18n, s, breakdowns.back().shares);
  if (failed_requests_exceed_downtime(s))
    add({i18n("Failed requests by cause"), {}, {}}, s.failed_requests_by_cause);
  return breakdowns;
}

Section incident_details(const DetailsContext& context, const ServiceEstimates& s) {
  Section section{context.i18n("Incidents"), context.i18n("worst first")};
  if (!s.incidents || leads_with_reliability(s)) return section;
  std::vector<IncidentCells> rows;
  for (const Incident& incident : first_n(s.incidents->rows, kMaxIncidentRowsInDetails))
    rows.push_back(incident_cells(context.i18n, incident));
  section.add(incident_table(context.i18n, rows))
      .add(context.omitted_rows_note(s.incidents->rows.size(), kMaxIncidentRowsInDetails));
  return section;
}

}  // namespace

LabelledLines sampling_warning_lines(const Localiser& i18n,
                                     const std::vector<SamplingWarning>& warnings) {
  LabelledLines lines;
  for (const SamplingWarning& warning : warnings) {
    const std::string measure = warning.measure_key == "unavailability" ? i18n("downtime")
                                : warning.measure_key == "failed_requests_per_year"
                                    ? i18n("failed requests")
                                    : i18n("data loss");
    std::string text =
        warning.reason != SamplingWarning::Reason::undersampled
            ? sampling_warning_text(i18n, warning)
            : i18n("too few samples of {}, which occurs once in {} and causes about {} of the {}",
                   translated_cause(i18n, warning.causes),
                   i18n.duration(warning.mean_time_between_occurrences_s),
                   i18n.rounded_percent(std::min(1.0, warning.cause_share_of_estimate)), measure);
    lines.push_back({i18n("Warning"), {std::move(text), Tone::warning}});
  }
  return lines;
}

Section service_details(const DetailsContext& context, std::size_t service) {
  const ServiceEstimates& s = context.estimates.services[service];
  const std::string title = context.i18n("Service {}", s.name);
  MeasureTables tables(context);
  if (s.parent_service_index) {
    const ServiceEstimates& parent = context.estimates.services[*s.parent_service_index];
    if (repeats_downtime_of(parent, s)) {
      for (const ServiceMeasure& measure : service_measures()) {
        if (is_about_requests(measure)) tables.add(measure, measure.read_fields(s));
      }
      remark_on_response_time(context.i18n, s, tables);
      return tables.to_section(title, context.i18n("same downtime and outages as {}", parent.name));
    }
  }
  add_service_measures(context, s, tables);
  if (s.until_first_outage) {
    if (!s.first_outage_quantiles_s)
      tables.remark_on("time_to_first_outage_s", context.i18n("no run had an outage"));
    return tables.to_section(title);
  }
  remark_on_limits(context, s, tables);
  remark_on_response_time(context.i18n, s, tables);
  Section section = tables.to_section(title);
  LabelledLines findings = narrow_interval_warnings(context, s);
  append(findings, failure_impact_lines(context, s));
  section.add(std::move(findings));
  for (const DowntimeBreakdown& breakdown : cause_breakdowns(context, service))
    section.add(share_table(context, breakdown));
  section.add(incident_details(context, s));
  return section;
}

}  // namespace nines::report
