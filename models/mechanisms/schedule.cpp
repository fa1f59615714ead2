#include "models/mechanisms/schedule.hpp"

#include <limits>

#include "engine/random/composed.hpp"
#include "models/mechanisms/profile.hpp"

namespace nines {
namespace {

constexpr int kMinutesOfDay = 24 * 60;
constexpr double kMinute_s = 60.0;
constexpr double kDay_s = kMinutesOfDay * kMinute_s;

/// From a beginning on one of so many days to the next: a day, or until the first of them.
LawPtr to_next_day(const std::string& text, Days days, int count, int from_minute) {
  std::vector<std::uint8_t> of_minute(kMinutesOfWeek, 2);
  for (std::size_t m = 0; m < static_cast<std::size_t>(count * kMinutesOfDay); ++m) {
    const bool last = m >= static_cast<std::size_t>((count - 1) * kMinutesOfDay);
    of_minute[(static_cast<std::size_t>(days.from * kMinutesOfDay + from_minute) + m) %
              kMinutesOfWeek] = last ? 1 : 0;
  }
  // Nothing begins on the other days: their part keeps the mean of the law right.
  return by_hours({{text, deterministic(kDay_s)},
                   {"last", deterministic((8 - count) * kDay_s)},
                   {"else", deterministic(7 * kDay_s / count)}},
                  std::move(of_minute));
}

}  // namespace

Parameter when_key(const std::string& what, std::string hours) {
  const auto time = [](const char* key, const char* help) {
    return quantity(key, Dimension::duration, help);
  };
  auto record = std::make_shared<Record>(Record{
      "when",
      "When " + what + " begins.",
      {time("every",
            "Time from one beginning to the next. The first one is at the first of the `days` and "
            "`hours` of a run, which starts on a Monday at 00:00.")
           .above_zero(),
       time("mean", "Mean time between two beginnings that come at random, in place of `every`.")
           .above_zero(),
       time("at", "Time from the start of a run to the one beginning, in place of `every`."),
       time("first",
            "Time from the start of a run to the first beginning of `every`, in place of `days` "
            "and `hours`."),
       time("phase", "Longest random delay of the first beginning. Each run draws a delay."),
       parameter("days", Type::days,
                 "Day of the first beginning or, with `every: 1d`, days of the week on which there "
                 "is one. Default: mon."),
       parameter("day", Type::days, "Day of the first one.")
           .by_default("mon", "the first day of a run")
           .older_form_of("days"),
       parameter("hours", Type::hours, std::move(hours)).by_default("00:00-24:00", "a whole day")},
      {{"every", "mean", "at"}}});
  return record_of("when", record, record->help).needed();
}

Schedule schedule_of(const Settings& planned) {
  const Settings& when = planned.has("when") ? planned.record("when") : planned;
  const Hours hours = when.has("hours") ? parse_hours(when.text("hours")).value() : Hours{};
  Schedule schedule;
  schedule.open_s =
      (hours.to - hours.from + (hours.to > hours.from ? 0 : kMinutesOfDay)) * kMinute_s;
  if (when.has("mean")) {
    schedule.first = schedule.every = exponential(when.number("mean"));
    return schedule;
  }
  schedule.period_s = when.number_or("every", std::numeric_limits<double>::infinity());
  schedule.every = schedule.once() ? never() : deterministic(schedule.period_s);
  schedule.first_s = when.number_or("at", when.number_or("first", 0.0));
  if (!when.has("at") && !when.has("first")) {
    const std::string& text = when.text(days_key(when));
    const Days days = parse_days(text).value();
    const int count = (days.to - days.from + 7) % 7 + 1;
    const bool on_monday = days.from + count > 7;
    schedule.first_s = (on_monday ? 0 : days.from) * kDay_s + hours.from * kMinute_s;
    if (count > 1 && count < 7) {
      schedule.every = to_next_day(text, days, count, hours.from);
      schedule.period_s = 7 * kDay_s;
    }
  }
  schedule.phase_s = when.number_or("phase", 0.0);
  schedule.first = schedule.phase_s > 0
                       ? uniform(schedule.first_s, schedule.first_s + schedule.phase_s)
                       : deterministic(schedule.first_s);
  return schedule;
}

}  // namespace nines
