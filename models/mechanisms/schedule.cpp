#include "models/mechanisms/schedule.hpp"

#include <limits>

#include "engine/random/composed.hpp"

namespace nines {
namespace {

constexpr int kMinutesInDay = 24 * 60;
constexpr double kMinute_s = 60.0;
constexpr double kDay_s = kMinutesInDay * kMinute_s;

/// Returns the time between daily starts on `days`: one day, or from the last day to the first.
DistributionPtr interval_to_next_day(const std::string& text, WeekdayRange days, int day_count,
                                     int from_minute) {
  std::vector<std::uint8_t> case_by_minute(kMinutesPerWeek, 2);
  const int first_minute = days.first_weekday * kMinutesInDay + from_minute;
  for (int m = 0; m < day_count * kMinutesInDay; ++m) {
    const bool is_last_day = m >= (day_count - 1) * kMinutesInDay;
    const int minute = first_minute + m;
    case_by_minute[static_cast<std::size_t>(minute) % kMinutesPerWeek] = is_last_day ? 1 : 0;
  }
  // Nothing starts on the other days; their entry only keeps the distribution's mean correct.
  return by_time_of_week({{text, deterministic(kDay_s)},
                          {"last", deterministic((8 - day_count) * kDay_s)},
                          {"else", deterministic(7 * kDay_s / day_count)}},
                         std::move(case_by_minute));
}

}  // namespace

Parameter schedule_key(const std::string& subject, std::string hours_help) {
  const auto duration_key = [](const char* key, const char* help) {
    return quantity(key, Dimension::duration, help);
  };
  auto schema = std::make_shared<MapSchema>(MapSchema{
      "when",
      "When " + subject + " starts.",
      {duration_key("every",
                    "Interval between starts. The first start is at the earliest time that matches "
                    "`days` and `hours`. A simulation run begins on a Monday at 00:00.")
           .labelled("interval", "period")
           .above_zero(),
       duration_key("mean",
                    "Mean interval between starts, for an event that occurs at random times. Use "
                    "it instead of `every`.")
           .labelled("mean interval")
           .above_zero(),
       duration_key("at",
                    "Time of a one-off start, measured from the beginning of the run. Use it "
                    "instead of `every`.")
           .labelled("time"),
       duration_key("first",
                    "Time of the first start when `every` is set, measured from the beginning of "
                    "the run. Use it instead of `days` and `hours`.")
           .labelled("first occurrence"),
       duration_key(
           "phase",
           "Maximum random delay (jitter) of the first start. Each run draws its own delay."),
       parameter("days", ValueType::days,
                 "Day of the week of the first start. With `every: 1d`, this key instead lists the "
                 "days on which the event occurs. Default: `mon`."),
       parameter("hours", ValueType::hours, std::move(hours_help))
           .by_default("00:00-24:00", "the whole day")},
      {{"every", "mean", "at"}}});
  return map_of("when", schema, schema->help).labelled("schedule").required();
}

Schedule schedule_of(const ScheduleSpec& when) {
  const TimeOfDayRange hours = when.hours.value_or({});
  Schedule schedule;
  schedule.daily_window_length_s = (hours.to_minute - hours.from_minute +
                                    (hours.to_minute > hours.from_minute ? 0 : kMinutesInDay)) *
                                   kMinute_s;
  if (when.mean_s) {
    schedule.time_to_first_start = schedule.interval = exponential(*when.mean_s);
    return schedule;
  }
  schedule.period_s = when.every_s.value_or(std::numeric_limits<double>::infinity());
  schedule.interval = schedule.is_one_off() ? never() : deterministic(schedule.period_s);
  schedule.first_start_s = when.at_s.value_or(when.first_s.value_or(0.0));
  if (!when.at_s && !when.first_s) {
    const WeekdayRange days = when.days.value_or({.first_weekday = 0, .last_weekday = 0});
    const int day_count = (days.last_weekday - days.first_weekday + 7) % 7 + 1;
    const bool wraps_to_monday = days.first_weekday + day_count > 7;
    schedule.first_start_s =
        (wraps_to_monday ? 0 : days.first_weekday) * kDay_s + hours.from_minute * kMinute_s;
    if (day_count > 1 && day_count < 7) {
      schedule.interval = interval_to_next_day(when.days.text, days, day_count, hours.from_minute);
      schedule.period_s = 7 * kDay_s;
    }
  }
  schedule.max_jitter_s = when.phase_s.value_or(0.0);
  schedule.time_to_first_start =
      schedule.max_jitter_s > 0
          ? uniform(schedule.first_start_s, schedule.first_start_s + schedule.max_jitter_s)
          : deterministic(schedule.first_start_s);
  return schedule;
}

}  // namespace nines
