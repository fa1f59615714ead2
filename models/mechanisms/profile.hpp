// Load profiles: how the workload of a service varies over the day and the week.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Returns the schema of an entry of `profile`.
std::shared_ptr<const MapSchema> load_profile_schema();

/// A range of the day, in minutes from midnight. It wraps past midnight if to_minute <=
/// from_minute.
struct TimeOfDayRange {
  int from_minute = 0;
  int to_minute = 24 * 60;
};
/// Parses a range such as "08:00-20:00"; nullopt if the text is invalid.
std::optional<TimeOfDayRange> parse_hours(const std::string& text);

/// A range of days of the week; Monday is 0.
struct WeekdayRange {
  int first_weekday = 0;
  int last_weekday = 6;  ///< inclusive; the range may wrap past Sunday
};
/// Parses a range such as "mon-fri", or one day such as "sat"; nullopt if the text is invalid.
std::optional<WeekdayRange> parse_days(const std::string& text);

inline constexpr std::size_t kMinutesPerWeek = 7 * 24 * 60;
/// Calls `visit` for each minute within `hours` on `days`, numbered from Monday 00:00.
void for_each_minute_of_week(TimeOfDayRange hours, WeekdayRange days,
                             const std::function<void(std::size_t)>& visit);

/// A week as consecutive segments of constant level, starting on Monday at 00:00.
struct WeeklyProfile {
  struct Segment {
    double length_s = 0.0;
    int level_index = 0;
  };
  std::vector<double> distinct_levels;  ///< the distinct values, such as load factors
  std::vector<Segment> segments;
  /// Returns the profile's mean value (such as a load factor) in each of the 168 hours of the week.
  std::vector<double> hourly_mean_levels() const;
};

/// The indices of two profile entries that overlap, and a shared minute such as "mon 12:00".
struct ProfileOverlap {
  std::size_t first_entry_index = 0;
  std::size_t second_entry_index = 0;
  std::string start_time_text;
};

/// Returns true if every entry has `hours`, `days` and `load`; an invalid value is absent.
bool has_all_profile_keys(const std::vector<TableEntry>& profile);

/// Builds the week from complete entries, reading each level from `key`. Hours without an entry get
/// `default_level`. Sets `overlap` if two entries overlap.
WeeklyProfile make_weekly_profile(const std::vector<TableEntry>& entries,
                                  std::optional<ProfileOverlap>& overlap, const char* key = "load",
                                  double default_level = 1.0);

/// Returns the mean load of a profile over the week, as a share of the workload.
double mean_load_factor(const std::vector<TableEntry>& entries);

/// Makes the model step through `profile`. Returns the variable that indexes `distinct_levels`.
/// `description` labels each change in event logs.
VariableId compile_weekly_profile(const std::string& prefix, const WeeklyProfile& profile,
                                  std::string description, ModelBuilder& model);

}  // namespace nines
