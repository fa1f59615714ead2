#include "models/mechanisms/profile.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <numeric>

#include <fmt/format.h>

namespace nines {
namespace {

constexpr int kMinutesPerDay = 24 * 60;
constexpr std::array<const char*, 7> kDayNames{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

/// Returns the minutes from midnight of a time such as "08:30"; -1 if the text is invalid.
int parse_time_of_day(const std::string& text) {
  const auto digit = [&](std::size_t i) { return text[i] >= '0' && text[i] <= '9'; };
  if (text.size() != 5 || text[2] != ':' || !digit(0) || !digit(1) || !digit(3) || !digit(4)) {
    return -1;
  }
  const int minute = std::stoi(text.substr(0, 2)) * 60 + std::stoi(text.substr(3, 2));
  return minute <= kMinutesPerDay && text[3] < '6' ? minute : -1;
}

int parse_day(const std::string& text) {
  const auto it = std::find(kDayNames.begin(), kDayNames.end(), text);
  return it == kDayNames.end() ? -1 : static_cast<int>(it - kDayNames.begin());
}

/// Steps through the segments of a weekly profile, and repeats them every week.
class ProfileClock final : public Reaction {
 public:
  struct Step {
    DistributionId length;
    int level;
  };
  ProfileClock(std::vector<Step> week, CellId step, CellId level, TimerId timer)
      : steps_(std::move(week)), current_step_(step), current_level_(level), timer_(timer) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::timer) {
      const int next = (context.cell(current_step_) + 1) % static_cast<int>(steps_.size());
      context.set(current_step_, next);
      context.set(current_level_, steps_[static_cast<std::size_t>(next)].level);
    }
    context.start(timer_, steps_[static_cast<std::size_t>(context.cell(current_step_))].length);
  }

  void declare_randomness(RandomSources& sources) const override {
    for (const Step& step : steps_) sources.add_duration("load profile", step.length);
  }

 private:
  std::vector<Step> steps_;
  CellId current_step_;
  CellId current_level_;
  TimerId timer_;
};

}  // namespace

std::shared_ptr<const MapSchema> profile_schema() {
  const Parameter hours =
      parameter("hours", ValueType::hours,
                "Hours of each day. Hours past midnight belong to the day on which they begin.")
          .by_default("00:00-24:00", "the whole day");
  const Parameter days =
      parameter("days", ValueType::days,
                "Days of the week to which the entry applies. A run starts on a Monday at 00:00.")
          .by_default("mon-sun", "every day");
  Parameter load = quantity("load", Dimension::fraction,
                            "Load in these hours, as a percentage of the workload. Hours without "
                            "an entry have 100 %.")
                       .required();
  load.max = 1000.0;
  return std::make_shared<MapSchema>(MapSchema{
      "load profile", "The load in some hours; in all others it is 100 %.", {hours, days, load}});
}

std::optional<HourRange> parse_hours(const std::string& text) {
  if (text.size() != 11 || text[5] != '-') return std::nullopt;
  const HourRange hours{parse_time_of_day(text.substr(0, 5)), parse_time_of_day(text.substr(6))};
  if (hours.from_minute < 0 || hours.to_minute < 0 || hours.from_minute == hours.to_minute ||
      hours.from_minute == kMinutesPerDay) {
    return std::nullopt;
  }
  return hours;
}

std::optional<DayRange> parse_days(const std::string& text) {
  const std::size_t dash = text.find('-');
  const int first = parse_day(text.substr(0, dash));
  const int last = dash == std::string::npos ? first : parse_day(text.substr(dash + 1));
  if (first < 0 || last < 0) return std::nullopt;
  return DayRange{first, last};
}

bool is_complete_profile(const std::vector<TableEntry>& profile) {
  return std::all_of(profile.begin(), profile.end(), [](const TableEntry& entry) {
    return entry.settings.has("hours") && entry.settings.has("days") && entry.settings.has("load");
  });
}

void for_each_minute(HourRange hours, DayRange days,
                     const std::function<void(std::size_t)>& visit) {
  const int length = hours.to_minute > hours.from_minute
                         ? hours.to_minute - hours.from_minute
                         : hours.to_minute + kMinutesPerDay - hours.from_minute;
  for (int d = days.first;; d = (d + 1) % 7) {
    for (int m = 0; m < length; ++m) {
      visit(static_cast<std::size_t>(d * kMinutesPerDay + hours.from_minute + m) % kMinutesPerWeek);
    }
    if (d == days.last) return;
  }
}

WeeklyProfile make_weekly_profile(const std::vector<TableEntry>& entries,
                                  std::optional<ProfileOverlap>& overlap, const char* key,
                                  double default_level) {
  constexpr std::size_t kNoEntry = static_cast<std::size_t>(-1);
  std::vector<std::size_t> entry_by_minute(kMinutesPerWeek, kNoEntry);
  for (std::size_t e = 0; e < entries.size(); ++e) {
    const HourRange hours = parse_hours(entries[e].settings.text("hours")).value();
    const DayRange days = parse_days(entries[e].settings.text("days")).value();
    for_each_minute(hours, days, [&](std::size_t minute) {
      std::size_t& owner = entry_by_minute[minute];
      if (owner != kNoEntry && !overlap) {
        const std::size_t minute_of_day = minute % static_cast<std::size_t>(kMinutesPerDay);
        overlap = {owner, e,
                   fmt::format("{} {:02}:{:02}",
                               kDayNames[minute / static_cast<std::size_t>(kMinutesPerDay)],
                               minute_of_day / 60, minute_of_day % 60)};
      }
      owner = e;
    });
  }
  WeeklyProfile profile;
  const auto level_index_of = [&](double load) {
    const auto it = std::find(profile.levels.begin(), profile.levels.end(), load);
    if (it != profile.levels.end()) return static_cast<int>(it - profile.levels.begin());
    profile.levels.push_back(load);
    return static_cast<int>(profile.levels.size()) - 1;
  };
  for (const std::size_t e : entry_by_minute) {
    const int level =
        level_index_of(e == kNoEntry ? default_level : entries[e].settings.number(key));
    if (profile.segments.empty() || profile.segments.back().level_index != level) {
      profile.segments.push_back({0.0, level});
    }
    profile.segments.back().length_s += 60.0;
  }
  return profile;
}

std::vector<double> WeeklyProfile::hourly_means() const {
  constexpr double kHour_s = 3600.0;
  std::vector<double> hours(7 * 24, 0.0);
  double at_s = 0.0;
  for (const Segment& segment : segments) {
    const double end_s = at_s + segment.length_s;
    while (at_s < end_s) {
      const auto hour = static_cast<std::size_t>(at_s / kHour_s);
      const double until_s = std::min(end_s, static_cast<double>(hour + 1) * kHour_s);
      hours[hour] +=
          levels[static_cast<std::size_t>(segment.level_index)] * (until_s - at_s) / kHour_s;
      at_s = until_s;
    }
  }
  return hours;
}

double mean_load(const std::vector<TableEntry>& entries) {
  std::optional<ProfileOverlap> overlap;
  if (entries.empty() || !is_complete_profile(entries)) return 1.0;
  const std::vector<double> hours = make_weekly_profile(entries, overlap).hourly_means();
  return std::accumulate(hours.begin(), hours.end(), 0.0) / static_cast<double>(hours.size());
}

CellId compile_profile(const std::string& prefix, const WeeklyProfile& profile,
                       std::string description, ModelBuilder& model) {
  const int step_count = static_cast<int>(profile.segments.size());
  const int level_count = static_cast<int>(profile.levels.size());
  const CellId step = model.add_cell({prefix + "/profile/step", 0, std::max(1, step_count - 1), 0});
  const CellId level = model.add_cell({prefix + "/profile", 0, std::max(1, level_count - 1), 0});
  if (step_count == 1) return level;
  std::vector<ProfileClock::Step> week;
  for (const WeeklyProfile::Segment& segment : profile.segments) {
    week.push_back({model.add_distribution(deterministic(segment.length_s)), segment.level_index});
  }
  const TimerId timer = model.add_timer(prefix + "/load profile", std::move(description));
  model.set_cause_category(timer, model.add_cause_category("load"));
  model.add_reaction(prefix + "#profile",
                     std::make_unique<ProfileClock>(std::move(week), step, level, timer), {}, true);
  return level;
}

}  // namespace nines
