#include "studies/estimate/named_estimates.hpp"

#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "studies/estimate/measures.hpp"

namespace nines {

namespace {

constexpr double kUnbounded = std::numeric_limits<double>::infinity();

/// True if tables show only the mean of this measure.
bool omits_quantiles(const Measure& measure) {
  return measure.key == "time_between_outages_s" || measure.key == "time_to_first_outage_s";
}

void append_estimates(std::vector<NamedEstimate>& out, const std::string& subject,
                      const Measure& measure, const MeasureFieldPointers& fields) {
  if (!fields.estimate()) return;
  const std::string key(measure.key);
  out.push_back({subject, key, *fields.estimate()});
  if (fields.quantiles == nullptr || omits_quantiles(measure)) return;
  out.push_back({subject, key + "_p50", fields.quantiles->p50});
  out.push_back({subject, key + "_p95", fields.quantiles->p95});
  out.push_back({subject, key + "_p99", fields.quantiles->p99});
}

void append_estimates(std::vector<NamedEstimate>& out, const std::string& subject,
                      const std::vector<MeasureEstimate>& extras) {
  for (const MeasureEstimate& extra : extras) {
    const std::string key(extra.measure->key);
    out.push_back({subject, key, extra.estimate});
    for (const auto& [component, e] : extra.by_component) {
      out.push_back({subject, fmt::format("{}:{}", key, component), e});
    }
  }
}

void append_estimates(std::vector<NamedEstimate>& out, const std::string& subject,
                      const std::vector<SamplingWarning>& warnings) {
  for (const SamplingWarning& warning : warnings) {
    out.push_back({subject,
                   fmt::format("{}:{}", kSamplingWarningKey, fmt::join(warning.cause_names, " + ")),
                   {warning.cause_share_of_estimate, -kUnbounded, kUnbounded}});
  }
}

std::vector<NamedEstimate> flatten_yearly_estimates(const Estimates& estimates) {
  std::vector<NamedEstimate> out;
  for (const ServiceEstimates& s : estimates.services) {
    std::vector<NamedEstimate> response;  // response times come after the other measures
    for (const ServiceMeasure& measure : service_measures()) {
      append_estimates(measure.key == "response_time_s" ? response : out, s.name, measure,
                       measure.read_fields(s));
      if (measure.key != "time_to_first_outage_s") continue;
      for (const auto& [t_s, available] : s.point_availability) {
        out.push_back({s.name, fmt::format("available_at_{}s", t_s), available});
      }
    }
    out.insert(out.end(), response.begin(), response.end());
    append_estimates(out, s.name, s.extra_measures);
    for (const CauseShare& b : s.downtime_by_cause) {
      out.push_back({s.name, "blame:" + b.names.front(), b.share});
    }
    append_estimates(out, s.name, s.warnings);
  }
  for (const GroupEstimates& g : estimates.groups) {
    for (const GroupMeasure& measure : group_measures()) {
      append_estimates(out, g.name, measure, measure.read_fields(g));
    }
    append_estimates(out, g.name, g.extra_measures);
    append_estimates(out, g.name, sampling_warnings_of(g));
  }
  if (estimates.costs) {
    for (const auto& measure : cost_measures()) {
      append_estimates(out, "", measure, measure.read_fields(*estimates.costs));
    }
  }
  for (const ObjectiveEstimate& o : estimates.objectives) {
    const std::string suffix = o.subject.empty() ? "" : ":" + o.subject;
    out.push_back({"", fmt::format("objective_{}_met{}", o.name, suffix), o.met_probability});
  }
  return out;
}

}  // namespace

Row to_row(const Estimate& e) { return {{{"value", e.value}, {"low", e.low}, {"high", e.high}}}; }

Row to_row(const NamedEstimate& named, const char* subject_column) {
  return Row()
      .add(subject_column, named.service_or_group)
      .add("measure", named.measure)
      .add(to_row(named.estimate));
}

Row to_dataframe_row(NamedEstimate named) {
  if (named.service_or_group.empty()) named.service_or_group = "topology";
  return to_row(named);
}

std::vector<NamedEstimate> flatten_estimates(const Estimates& estimates) {
  std::vector<NamedEstimate> yearly = flatten_yearly_estimates(estimates);
  if (!estimates.rate_basis.is_per_run) return yearly;
  const std::vector<NamedEstimate> per_run = flatten_yearly_estimates(
      nines::scale_to_period(estimates, estimates.rate_basis.run_length_years));
  std::vector<NamedEstimate> out;
  for (std::size_t i = 0; i < yearly.size(); ++i) {
    out.push_back(std::move(yearly[i]));
    const NamedEstimate& yearly_entry = out.back();
    if (auto measure = per_run_key(yearly_entry.measure)) {
      out.push_back({yearly_entry.service_or_group, std::move(*measure), per_run[i].estimate});
    }
  }
  return out;
}

const std::vector<std::string>& known_measure_keys() {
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
