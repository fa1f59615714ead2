// Service-level objectives (SLOs), and the keys under which runs that violate them are counted.
#pragma once

#include <cstdint>
#include <optional>

#include "models/declarations/settings.hpp"

namespace nines {

/// The objectives that one service must meet in each run.
struct ServiceObjectives {
  std::optional<double> availability;
  std::optional<double> served_share;  ///< minimum share of requests that must be served
  std::optional<double> rto_s;

  /// Reads the objectives from an `objectives` map.
  static ServiceObjectives from_settings(const Settings& objectives) {
    const auto number = [&](const char* key) {
      return objectives.has(key) ? std::optional(objectives.number(key)) : std::nullopt;
    };
    return {number("availability"), number("requests"), number("rto")};
  }
  /// Returns these objectives, taking each unset one from `defaults`.
  ServiceObjectives with_defaults(const ServiceObjectives& defaults) const {
    return {availability ? availability : defaults.availability,
            served_share ? served_share : defaults.served_share, rto_s ? rto_s : defaults.rto_s};
  }
  bool any() const { return availability || served_share || rto_s; }
};

/// `keyed_sums` key: the number of runs in which a service violated an objective, by `Violation`.
inline constexpr const char* kViolatingRuns = "missed_runs";
enum class Violation : std::uint8_t {
  availability,
  requests,
  rto,
  // The next two cover all services, and are stored under service 0.
  requests_any_service,
  runs_checked,  ///< counts every run checked; absent in summaries of earlier releases
  /// The availability objective was met by time, but violated by the share of failed requests.
  availability_by_requests,
  availability_by_requests_any,  ///< stored under service 0
};

}  // namespace nines
