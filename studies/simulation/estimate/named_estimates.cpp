#include "studies/simulation/estimate/named_estimates.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "studies/simulation/estimate/measures.hpp"

namespace nines {

namespace {

constexpr double kUnbounded = std::numeric_limits<double>::infinity();
constexpr std::string_view kCauseKeyPrefix = "blame:";

std::string measure_key_of(const CauseShare& trigger) {
  return std::string(kCauseKeyPrefix) + key_of(trigger.causes.front());
}

std::string measure_key_of(const SamplingWarning& warning) {
  return fmt::format("{}:{}", kSamplingWarningKey, fmt::join(keys_of(warning.causes), " + "));
}

/// True if tables show only the mean of this measure.
bool omits_quantiles(const Measure& measure) {
  return measure.key == "time_between_outages_s" || measure.key == "time_to_first_outage_s";
}

using EstimateVisitor = std::function<void(const std::string& subject, std::string key, Estimate&)>;

void visit_estimates(const EstimateVisitor& visit, const std::string& subject,
                     const Measure& measure, const MeasureFieldPointers& fields) {
  std::optional<Estimate> mean = fields.estimate();
  if (!mean) return;
  const std::string key(measure.key);
  if (fields.state == MeasureFieldPointers::State::deterministic) {
    visit(subject, key, *mean);
    *fields.max_or_fixed_value = mean->value;
  } else {
    visit(subject, key, *fields.mean);
  }
  if (fields.quantiles == nullptr || omits_quantiles(measure)) return;
  visit(subject, key + "_p50", fields.quantiles->p50);
  visit(subject, key + "_p95", fields.quantiles->p95);
  visit(subject, key + "_p99", fields.quantiles->p99);
}

void visit_estimates(const EstimateVisitor& visit, const std::string& subject,
                     std::vector<MeasureEstimate>& extras) {
  for (MeasureEstimate& extra : extras) {
    const std::string key(extra.measure->key);
    visit(subject, key, extra.estimate);
    for (auto& [component, e] : extra.by_component)
      visit(subject, fmt::format("{}:{}", key, component), e);
  }
}

void visit_estimates(const EstimateVisitor& visit, const std::string& subject,
                     std::vector<SamplingWarning>& warnings) {
  for (SamplingWarning& warning : warnings) {
    Estimate share{warning.cause_share_of_estimate, -kUnbounded, kUnbounded};
    visit(subject, measure_key_of(warning), share);
    warning.cause_share_of_estimate = share.value;
  }
}

void visit_estimates(const EstimateVisitor& visit, ServiceEstimates& s) {
  const ServiceMeasure* response_time = nullptr;  // comes after the other measures
  for (const ServiceMeasure& measure : service_measures()) {
    if (measure.key == "response_time_s") {
      response_time = &measure;
      continue;
    }
    visit_estimates(visit, s.name, measure, measure.get_fields(s));
    if (measure.key != "time_to_first_outage_s") continue;
    for (auto& [t_s, available] : s.point_availability)
      visit(s.name, fmt::format("available_at_{}s", t_s), available);
  }
  if (response_time != nullptr)
    visit_estimates(visit, s.name, *response_time, response_time->get_fields(s));
  visit_estimates(visit, s.name, s.extra_measures);
  for (CauseShare& cause : s.downtime_by_cause) visit(s.name, measure_key_of(cause), cause.share);
  visit_estimates(visit, s.name, s.warnings);
}

/// Visits the yearly estimates in display order.
void visit_estimates(const EstimateVisitor& visit, Estimates& estimates) {
  for (ServiceEstimates& s : estimates.services) visit_estimates(visit, s);
  for (GroupEstimates& g : estimates.groups) {
    for (const GroupMeasure& measure : group_measures())
      visit_estimates(visit, g.name, measure, measure.get_fields(g));
    visit_estimates(visit, g.name, g.extra_measures);
    if (g.losses) visit_estimates(visit, g.name, g.losses->warnings);
  }
  if (estimates.costs) {
    for (const auto& measure : cost_measures())
      visit_estimates(visit, "", measure, measure.get_fields(*estimates.costs));
  }
  for (ObjectiveEstimate& o : estimates.objectives) {
    const std::string suffix = o.subject.empty() ? "" : ":" + o.subject;
    visit("", fmt::format("objective_{}_met{}", key_of(o.kind), suffix), o.met_probability);
  }
}

std::vector<NamedEstimate> flatten_yearly_estimates(Estimates estimates) {
  std::vector<NamedEstimate> out;
  visit_estimates(
      [&](const std::string& subject, std::string key, const Estimate& e) {
        out.push_back({subject, std::move(key), e});
      },
      estimates);
  return out;
}

using EstimatesByKey = std::map<std::string, Estimate>;

/// Replaces the list of causes as a whole, so that its shares still add up.
void restore_causes(const Model& model, const EstimatesByKey& saved,
                    std::vector<CauseShare>& causes) {
  std::erase_if(causes,
                [&](const CauseShare& cause) { return !saved.contains(measure_key_of(cause)); });
  for (const auto& [key, share] : saved) {
    if (!key.starts_with(kCauseKeyPrefix)) continue;
    const auto has_key = [&wanted = key](const CauseShare& s) {
      return measure_key_of(s) == wanted;
    };
    if (std::ranges::none_of(causes, has_key))
      causes.push_back({{find_trigger(model, key.substr(kCauseKeyPrefix.size()))}, share});
  }
  std::ranges::stable_sort(causes, std::greater<>(),
                           [](const CauseShare& cause) { return cause.share.value; });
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

void restore_estimates(const Model& model, const std::vector<NamedEstimate>& saved,
                       Estimates& estimates) {
  std::map<std::string, EstimatesByKey> by_subject;
  for (const NamedEstimate& named : saved)
    by_subject[named.service_or_group][named.measure] = named.estimate;
  // A store does not tell one number that is not finite from another.
  const auto restore = [](double from, double& to) {
    if (std::isfinite(from) || std::isfinite(to)) to = from;
  };
  visit_estimates(
      [&](const std::string& subject, const std::string& key, Estimate& e) {
        const auto found = by_subject[subject].find(key);
        if (found == by_subject[subject].end()) return;
        const auto [value, low, high] = found->second;
        restore(value, e.value);
        restore(low, e.low);
        restore(high, e.high);
      },
      estimates);
  for (ServiceEstimates& service : estimates.services) {
    if (!by_subject[service.name].empty())
      restore_causes(model, by_subject[service.name], service.downtime_by_cause);
  }
}

CausesByMeasureKey causes_by_measure_key(const Estimates& estimates) {
  CausesByMeasureKey causes;
  const auto add = [&](const auto& entries) {
    for (const auto& entry : entries) causes[measure_key_of(entry)] = entry.causes;
  };
  for (const ServiceEstimates& service : estimates.services) {
    add(service.downtime_by_cause);
    add(service.warnings);
  }
  for (const GroupEstimates& group : estimates.groups) add(sampling_warnings_of(group));
  return causes;
}

const std::vector<std::string>& known_measure_keys() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all;
    for (const Measure* const measure : all_measures()) all.emplace_back(measure->key);
    using enum ObjectiveKind;
    for (const ObjectiveKind kind :
         {availability, requests, rto, rpo_writes, rpo_time, experiments, durability}) {
      all.push_back(fmt::format("objective_{}_met", key_of(kind)));
    }
    return all;
  }();
  return names;
}

}  // namespace nines
