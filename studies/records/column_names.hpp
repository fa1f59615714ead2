// Recognises the names of columns in failure records, in English, German and Korean.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace nines {

enum class ColumnRole : unsigned char {
  none,
  lifetime,     ///< time to failure, or to censoring
  repair_time,  ///< length of a repair or an outage
  duration,     ///< either of these
  entry_age,    ///< age at which observation began (left truncation)
  status,       ///< failed or censored; of an incident, open or closed
  cause,        ///< used as the status if the table has no status column
  closed_flag,  ///< "resolved" or "ongoing", with yes or no
  count,        ///< number of identical lifetimes that the row represents
  // The remaining roles are points in time.
  date,   ///< named only "date" or "time"
  start,  ///< of a lifetime or an outage, like `end`
  end,
  installed,
  observed_since,
  failed,
  removed,
  restored
};

inline bool is_point_in_time(ColumnRole role) { return role >= ColumnRole::date; }

/// Returns the role that the last words of a header name, apart from a unit and from words such as
/// "date": "disk age (h)" is a lifetime, but "age group" is not.
ColumnRole role_of_name(std::string_view name);

bool has_any_word(const std::vector<std::string>& words,
                  std::initializer_list<std::string_view> candidates);

}  // namespace nines
