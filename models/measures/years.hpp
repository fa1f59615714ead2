// Splits a run into years, and keeps the totals and the violated objectives of each.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/statistics/confidence_interval.hpp"
#include "models/measures/objectives.hpp"

namespace nines {

/// Sums of the measures that have no field of their own in a summary, by key and then by a
/// sub-index, such as a component. A measure with a single value uses index 0.
using KeyedSums = std::map<std::string, std::map<std::uint32_t, BivariateRunSums>>;

/// Returns `keyed_sums[key][sub_key]`, or zeros if there is no such entry.
BivariateRunSums sums_for_key(const KeyedSums& keyed_sums, std::string_view key,
                              std::uint32_t sub_key = 0);

/// The years of a run that begins at time 0. The last ends with the run.
struct Years {
  std::size_t count = 1;
  double length_s = 0.0;
  double end_s = 0.0;

  bool are_several() const { return count > 1; }
  std::size_t at(double t_s) const;
  double start_s(std::size_t year) const {
    return year == count ? end_s : static_cast<double>(year) * length_s;
  }
};

/// What one service adds up in each year of a run. It is empty unless there are several.
class YearlyTotals {
 public:
  enum Quantity : std::uint8_t { downtime, downtime_in_service_hours, failed, offered, kCount };

  /// Adds `per_s` for each second of [from_s, to_s] within `hours`; null: all hours.
  void add(const Years& years, Quantity quantity, double from_s, double to_s, double per_s,
           const ServiceHours* hours = nullptr);
  /// Adds downtime in all hours and, unless `hours` is null, in the service hours.
  void add_downtime(const Years& years, double from_s, double to_s, double share,
                    const ServiceHours* hours);
  void add(const YearlyTotals& other, double weight);
  double get(Quantity quantity, std::size_t year) const;
  void clear() { totals_.clear(); }
  /// Adds the totals as one run.
  void add_to(KeyedSums& sums) const;
  static BivariateRunSums read(const KeyedSums& sums, Quantity quantity, std::size_t year);

 private:
  std::vector<double> totals_;  ///< by year, then by quantity
};

/// Keys in `extra_measure_sums`, by `violation_key`: the number of years of a run, and of its SLO
/// windows, with a violation.
inline constexpr const char* kViolatingYears = "missed_years";
inline constexpr const char* kBreachedWindows = "breached_windows";
inline constexpr std::size_t kAllYears = SIZE_MAX;
inline std::uint32_t violation_key(ViolationKind kind, std::size_t year) {
  return static_cast<std::uint32_t>(16 * (year + 1)) + static_cast<std::uint32_t>(kind);
}

/// The years of one run in which objectives were violated.
class ViolatedYears {
 public:
  explicit ViolatedYears(Years years) : years_(years) {}

  /// `service` is 0 for a kind that covers all services.
  void add(std::size_t service, ViolationKind kind, double t_s) {
    if (years_.are_several()) violations_.emplace_back(service, kind, years_.at(t_s));
  }
  /// Adds the run to the summaries of the services, and clears it.
  void flush_into(auto& services) {
    std::ranges::sort(violations_);
    violations_.erase(std::unique(violations_.begin(), violations_.end()), violations_.end());
    double count = 0.0;
    for (auto it = violations_.begin(); it != violations_.end(); ++it) {
      const auto [service, kind, year] = *it;
      auto& sums = services[service].extra_measure_sums[kViolatingYears];
      sums[violation_key(kind, year)].add(1.0, 0.0);
      ++count;
      if (it + 1 == violations_.end() || it[1] > std::tuple(service, kind, kAllYears))
        sums[violation_key(kind, kAllYears)].add(std::exchange(count, 0.0), 0.0);
    }
    violations_.clear();
  }

 private:
  Years years_;
  std::vector<std::tuple<std::size_t, ViolationKind, std::size_t>> violations_;
};

}  // namespace nines
