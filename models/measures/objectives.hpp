// Objectives of services, and how the runs that miss them are counted.
#pragma once

#include <cstdint>
#include <optional>

#include "models/declarations/settings.hpp"

namespace nines {

/// What one service is to meet in each run.
struct ServiceObjectives {
  std::optional<double> availability;
  std::optional<double> requests;  ///< share of them that is served
  std::optional<double> rto_s;

  /// Those that a map `objectives` has.
  static ServiceObjectives in(const Settings& objectives) {
    const auto number = [&](const char* key) {
      return objectives.has(key) ? std::optional(objectives.number(key)) : std::nullopt;
    };
    return {number("availability"), number("requests"), number("rto")};
  }
  /// These, and for each that is missing that of `others`.
  ServiceObjectives or_else(const ServiceObjectives& others) const {
    return {availability ? availability : others.availability,
            requests ? requests : others.requests, rto_s ? rto_s : others.rto_s};
  }
  bool any() const { return availability || requests || rto_s; }
};

/// Key of the runs in which a service has missed an objective, by `Miss`.
inline constexpr const char* kMissedRuns = "missed_runs";
enum class Miss : std::uint8_t {
  availability,
  requests,
  rto,
  // Of the first service, for all.
  requests_of_any,
  judged,  ///< all runs that were counted so: summaries of earlier releases have none
  /// The availability objective was met by time, but missed by the share of failed requests.
  only_by_requests,
  only_by_requests_of_any,  ///< of the first service, for all
};

}  // namespace nines
