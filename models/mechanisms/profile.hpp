// Load profiles: how the workload of a service goes up and down over the day and the week.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The keys of an entry of `profile`.
std::shared_ptr<const Record> profile_record();

/// A stretch of the day, in minutes from midnight; it ends after midnight if `to` is not above
/// `from`.
struct Hours {
  int from = 0;
  int to = 24 * 60;
};
/// "08:00-20:00"; nullopt if it is written otherwise.
std::optional<Hours> parse_hours(const std::string& text);

/// Days of the week, Monday is 0.
struct Days {
  int from = 0;
  int to = 6;  ///< included; a stretch may go over Sunday
};
/// "mon-fri" or "sat".
std::optional<Days> parse_days(const std::string& text);

inline constexpr std::size_t kMinutesOfWeek = 7 * 24 * 60;
/// Calls `each` for every minute of the week in those hours of those days, from Monday, 00:00.
void each_minute(Hours hours, Days days, const std::function<void(std::size_t)>& each);

/// A week as stretches of equal load, the first from Monday, 00:00.
struct Profile {
  struct Stretch {
    double length_s = 0.0;
    int level = 0;
  };
  std::vector<double> levels;  ///< factors of the workload
  std::vector<Stretch> week;
  /// The mean factor in each hour of the week.
  std::vector<double> hours() const;
};

/// Two entries that overlap, by index, and from when: "mon 12:00".
struct ProfileClash {
  std::size_t first = 0;
  std::size_t second = 0;
  std::string when;
};

/// Whether all entries say when and how much: one of them may have been refused.
bool is_whole(const std::vector<Entry>& profile);

/// The week of a profile that is whole: hours that no entry names have the full load, or else what
/// `otherwise` says. `clash` is set if two entries overlap.
Profile profile_of(const std::vector<Entry>& entries, std::optional<ProfileClash>& clash,
                   const char* key = "load", double otherwise = 1.0);

/// The mean load of a profile, as a share of the workload.
double mean_load(const std::vector<Entry>& entries);

/// Adds the calendar; the cell holds the level of the moment. `tells`: what a change means.
CellId compile_profile(const std::string& of, const Profile& profile, std::string tells,
                       ModelBuilder& model);

}  // namespace nines
