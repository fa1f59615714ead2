#include "studies/records/history/rates.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <stdexcept>

#include <fmt/format.h>
#include <boost/math/distributions/binomial.hpp>
#include <boost/math/tools/roots.hpp>

#include "studies/records/format.hpp"

namespace nines::history {
namespace {

std::string with_range(const Estimate& time_s) {
  std::string low = format_fitted_time(time_s.low);
  if (std::isinf(time_s.high) || low == format_fitted_time(time_s.high)) return low;
  return fmt::format("{} ({}..{})", format_fitted_time(time_s.value), low,
                     format_fitted_time(time_s.high));
}

std::string counted_events(std::uint64_t count, const char* noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

void add_repair_time(std::vector<Lifetime> repairs, double confidence,
                     std::vector<MeasuredKey>& keys) {
  constexpr std::size_t kMinDistinctTimesForShape = 3;
  std::set<double> distinct_s;
  for (const Lifetime& repair : repairs) {
    if (repair.is_uncensored && repair.time_s > 0) distinct_s.insert(repair.time_s);
  }
  if (distinct_s.empty()) return;
  double total_s = 0.0;
  std::uint64_t finished = 0;
  for (Lifetime& repair : repairs) {
    if (repair.time_s == 0) repair.time_s = *distinct_s.begin() / 2;  // below the resolution
    total_s += repair.time_s;
    finished += repair.is_uncensored ? 1 : 0;
  }
  MeasuredKey& key = keys.emplace_back(
      MeasuredKey{"mttr", with_range(mean_time_between(finished, total_s, confidence)),
                  counted_events(finished, "repair")});
  if (distinct_s.size() < kMinDistinctTimesForShape) return;
  const std::vector<DistributionFit> fits = fit_distributions(repairs, confidence);
  key.key = "time_to_repair";
  key.value = recommend_fit(fits, "lognormal", repairs).fit->yaml_expression;
}

}  // namespace

Estimate mean_time_between(std::uint64_t events, double exposure_s, double confidence) {
  if (events == 0) return {HUGE_VAL, exposure_s / -std::log1p(-confidence), HUGE_VAL};
  const auto count = static_cast<double>(events);
  const double z = t_critical_value(confidence, 1e9);
  const auto limit = [&](double from, double to) {
    const auto excess_deviance = [&](double log_ratio) {
      return 2 * count * (std::expm1(log_ratio) - log_ratio) - z * z;
    };
    const boost::math::tools::eps_tolerance<double> tolerance(30);
    return exposure_s / count /
           std::exp(boost::math::tools::bisect(excess_deviance, from, to, tolerance).first);
  };
  return {exposure_s / count, limit(0.0, 100.0), limit(-100.0, 0.0)};
}

std::vector<MeasuredKey> measure_failure_mode(const OutageHistory& history, double confidence) {
  const double up_s = history.observed_s - history.down_s;
  if (up_s <= 0) {
    throw std::invalid_argument(
        "no component was ever up\nhint: check the query, or the number of components");
  }
  const std::uint64_t count = history.failure_count;
  std::vector<MeasuredKey> keys{
      {"mttf", with_range(mean_time_between(count, up_s, confidence)),
       counted_events(count, history.kind == RecordKind::pods ? "restart" : "failure") +
           (count == 0 ? ", so a lower bound" : "")}};
  std::vector<Lifetime> repairs;
  for (const ObservedOutage& outage : history.outages) {
    if (outage.is_begin_seen && !outage.has_common_cause)
      repairs.push_back({outage.period.length_s(), outage.is_end_seen});
  }
  add_repair_time(std::move(repairs), confidence, keys);
  return keys;
}

std::vector<MeasuredKey> measure_common_cause(const OutageHistory& history, double confidence) {
  if (history.common_outages.empty()) return {};
  double up_s = history.any_observed_s;
  std::vector<Lifetime> repairs;
  for (const Period& outage : history.common_outages) {
    up_s -= outage.length_s();
    repairs.push_back({outage.length_s(), outage.end_s < history.period.end_s});
  }
  std::vector<MeasuredKey> keys{{"mttf",
                                 with_range(mean_time_between(repairs.size(), up_s, confidence)),
                                 counted_events(repairs.size(), "common failure")}};
  add_repair_time(std::move(repairs), confidence, keys);
  return keys;
}

std::optional<Burst> find_burst(const OutageHistory& history) {
  constexpr double kFalseAlarmProbability = 0.01;
  std::map<double, std::int64_t> changes;
  double down_s = 0.0;
  for (const ObservedOutage& outage : history.outages) {
    if (outage.has_common_cause) continue;
    ++changes[outage.period.begin_s];
    --changes[outage.period.end_s];
    down_s += outage.period.length_s();
  }
  Burst worst;
  std::uint64_t down_count = 0;
  for (const auto& [time_s, change] : changes) {
    down_count += static_cast<std::uint64_t>(change);
    if (down_count > worst.down_count) worst = {time_s, down_count};
  }
  if (worst.down_count < 2 || down_s >= history.observed_s) return std::nullopt;
  // More than k are down whenever a failure finds at least k of the others down.
  const boost::math::binomial others(static_cast<double>(history.component_count - 1),
                                     down_s / history.observed_s);
  const auto failures = static_cast<double>(history.outages.size());
  for (std::uint64_t k = 1; k < std::min(worst.down_count, history.component_count); ++k) {
    if (failures * cdf(complement(others, static_cast<double>(k - 1))) < kFalseAlarmProbability)
      return Burst{worst.time_s, worst.down_count, k};
  }
  return std::nullopt;
}

}  // namespace nines::history
