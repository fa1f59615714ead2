// Whether a design keeps to its exercise: it is made of the given parts, and does the given job.
// Else a part that never fails, or a group less, would meet any goal.
#pragma once

#include <cstdint>

#include "studies/lesson/lesson.hpp"

namespace nines {

struct Departure {
  enum class Kind : std::uint8_t {
    other_part,     ///< no given part has its kind, laws and prices
    other_groups,   ///< it is not in the groups of such a part
    other_needs,    ///< it does not need what such a part needs
    fewer_domains,  ///< it is in fewer failure domains than such a part
    unlinked,       ///< it has no link, and such a part has one
    other_link,     ///< no given link joins parts like its ends
    other_entry,    ///< a group, a service or another entry is new, gone or changed
    beyond_limit,   ///< a key that may change has a value outside of its range
  };
  Kind kind = Kind::other_part;
  std::string name;
};

/// The first one; none: the design keeps to `given`, but for the keys of `may_change`.
std::optional<Departure> departure_of(const Topology& design, const Topology& given,
                                      const std::vector<FreeKey>& may_change);

}  // namespace nines
