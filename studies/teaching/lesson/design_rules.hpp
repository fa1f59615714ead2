// Checks that a student's design uses only duplicates of the exercise's given components, and keeps
// its groups and services. Otherwise a component that never fails would meet any goal.
#pragma once

#include <cstdint>

#include "studies/teaching/lesson/lesson.hpp"

namespace nines {

struct DesignExerciseViolation {
  enum class Kind : std::uint8_t {
    unlike_given_component,  ///< the exercise has no component with these settings
    different_groups,        ///< the component's groups differ from the original's
    different_dependencies,  ///< the component's dependencies differ from the original's
    fewer_domains,           ///< the component is in fewer failure domains than the original
    missing_link,            ///< the component has no link, but the original has one
    unlike_given_link,       ///< the exercise has no link with these settings and endpoint kinds
    changed_entry,           ///< a group, service or other entry was added, removed or changed
    value_out_of_range,      ///< an editable key has a value outside its range
  };
  Kind kind = Kind::unlike_given_component;
  std::string offending_item_name;
};

/// Returns the first rule that `design` breaks, or nullopt. Only `editable_keys` may change value.
std::optional<DesignExerciseViolation> find_rule_violation(
    const Topology& design, const Topology& given, const std::vector<EditableKey>& editable_keys);

}  // namespace nines
