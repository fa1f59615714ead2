#include "models/measures/service_hours.hpp"

#include <algorithm>
#include <cmath>

#include "models/mechanisms/profile.hpp"

namespace nines {

const Measure kAvailabilityInServiceHours{
    "availability_in_service_hours",
    "Availability in the service hours of the objectives, without maintenance windows.",
    Measure::Kind::share, true};

namespace {

/// The minutes of the week in a stretch of hours on some days.
std::vector<bool> minutes_of(const Settings& stretch) {
  std::vector<bool> minutes(kMinutesOfWeek, false);
  each_minute(parse_hours(stretch.text("hours")).value(), parse_days(stretch.text("days")).value(),
              [&](std::size_t minute) { minutes[minute] = true; });
  return minutes;
}

}  // namespace

std::vector<Parameter> service_hours_keys() {
  const auto stretch = [](const char* key, const char* help) {
    return record_of(
        key,
        {parameter("hours", Type::hours,
                   "Hours of each day. Hours past midnight belong to the day on which "
                   "they begin.")
             .by_default("00:00-24:00", "the whole day"),
         parameter("days", Type::days, "Days of the week. A run starts on a Monday at 00:00.")
             .by_default("mon-sun", "every day")},
        help);
  };
  return {
      stretch("service_hours",
              "Hours in which outages count against `availability`; without it they always do."),
      stretch("maintenance",
              "Announced maintenance window: outages in it do not count against "
              "`availability`.")};
}

bool is_priced_in_service_hours(const Settings& service) {
  return service.has("downtime_cost_in") && service.text("downtime_cost_in") == "service_hours";
}

std::shared_ptr<const ServiceHours> ServiceHours::of(const Settings& objectives) {
  if (!objectives.has("service_hours") && !objectives.has("maintenance")) return nullptr;
  std::vector<bool> counts(kMinutesOfWeek, true);
  if (objectives.has("service_hours")) counts = minutes_of(objectives.record("service_hours"));
  if (objectives.has("maintenance")) {
    const std::vector<bool> window = minutes_of(objectives.record("maintenance"));
    for (std::size_t m = 0; m < kMinutesOfWeek; ++m) counts[m] = counts[m] && !window[m];
  }
  auto hours = std::make_shared<ServiceHours>();
  hours->before_.push_back(0.0);
  for (const bool count : counts) hours->before_.push_back(hours->before_.back() + (count ? 1 : 0));
  return hours->before_.back() > 0 ? hours : nullptr;
}

double ServiceHours::until(double t_s) const {
  constexpr double kOneMinute_s = 60.0;
  const double weeks = std::floor(t_s / (kOneMinute_s * kMinutesOfWeek));
  const double minutes = t_s / kOneMinute_s - weeks * kMinutesOfWeek;
  const auto m = std::min(kMinutesOfWeek - 1, static_cast<std::size_t>(minutes));
  const double of_this = before_[m + 1] - before_[m];
  return kOneMinute_s *
         (weeks * before_.back() + before_[m] + of_this * (minutes - static_cast<double>(m)));
}

double ServiceHours::counted_s(double from_s, double to_s) const {
  return until(to_s) - until(from_s);
}

}  // namespace nines
