// The details of one group: its failovers, its queue and the writes that it loses.
#include <algorithm>
#include <cmath>

#include "studies/report/run/measure_tables.hpp"

namespace nines::report {
namespace {

/// Describes a delay whose mean is neither its usual length nor that of the slow cases; else "".
std::string long_tail_text(const Localiser& i18n, const std::optional<DurationEstimate>& delay,
                           double manual_share) {
  if (!delay || !(delay->share_above_mean > 0 && delay->share_above_mean < 0.4)) return {};
  const double slow_share = manual_share > 0 ? manual_share : delay->share_above_mean;
  return i18n(manual_share > 0 ? "usually {}; one in {} is manual, about {}"
                               : "usually {}; one in {} takes longer, about {}",
              i18n.rough_duration(delay->quantiles_s.p50.value),
              format_two_significant_digits(std::round(1.0 / slow_share)),
              i18n.rough_duration(delay->mean_of_tail_s));
}

}  // namespace

Section group_details(const DetailsContext& context, const GroupEstimates& g) {
  const Localiser& i18n = context.i18n;
  const auto& groups = context.report.topology.groups;
  const auto declared = std::ranges::find(groups, g.name, &TopologyGroup::name);
  const double manual_share =
      declared == groups.end() ? 0.0 : 1.0 - declared->spec.automatic.value_or(1.0);
  MeasureTables tables(context);
  for (const GroupMeasure& measure : group_measures()) tables.add(measure, measure.read_fields(g));
  for (const MeasureEstimate& measured : g.extra_measures) tables.add(measured);
  tables.remark_on("detection_s", long_tail_text(i18n, g.detection_time, 0.0));
  tables.remark_on("takeover_s", long_tail_text(i18n, g.failover_time, manual_share));
  if (g.failover_time && g.failed_failovers_per_year.value > 0)
    tables.remark_on("takeover_s", i18n("counts only the failovers that were completed"));
  tables.remark_on("recovery_s", long_tail_text(i18n, g.recovery_time, manual_share));
  tables.add_remarks(sampling_warning_lines(i18n, sampling_warnings_of(g)));
  return tables.to_section(i18n("Group {}", g.name));
}

}  // namespace nines::report
