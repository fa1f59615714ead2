// Load profiles: how the workload of a service varies over the day and the week.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/scaling_spec.hpp"
#include "models/specs/service_spec.hpp"

namespace nines {

/// Returns the schema of an entry of `profile`.
std::shared_ptr<const MapSchema> load_profile_schema();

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

/// Returns the week of a load profile; nullopt if it is empty or has an invalid entry. Hours
/// without an entry have a load of 1. Sets `overlap`, unless it is null, if two entries overlap.
std::optional<WeeklyProfile> weekly_load(const std::vector<WeeklyLevelSpec>& profile,
                                         std::optional<ProfileOverlap>* overlap = nullptr);
/// Like `weekly_load`, for the minimum size of a group.
std::optional<WeeklyProfile> weekly_min_members(const ScalingSpec& scaling,
                                                std::optional<ProfileOverlap>* overlap = nullptr);

/// Returns the mean load of a profile over the week, as a share of the workload.
double mean_load_factor(const std::vector<WeeklyLevelSpec>& profile);

/// Makes the model step through `profile`. Returns the variable that indexes `distinct_levels`.
/// `description` labels each change in event logs.
VariableId compile_weekly_profile(const std::string& prefix, const WeeklyProfile& profile,
                                  Message description, ModelBuilder& model);

}  // namespace nines
