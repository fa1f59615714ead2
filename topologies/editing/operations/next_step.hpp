// Suggests the most important thing that a design still lacks, and applies the edit that adds it.
#pragma once

#include "topologies/editing/operations/relation_choices.hpp"

namespace nines {

enum class SuggestedDesignStep : unsigned char {
  none,
  add_client_and_server,  ///< the design is empty
  add_client,
  add_server,
  add_group,
  add_service,
  add_failures,
  // The remaining steps are optional: the design can be simulated without them.
  add_spare_member,  ///< a group needs all of its members
  add_power_failures,
  add_objective,
};

SuggestedDesignStep suggest_next_step(const Topology& topology);
/// Returns true if the design cannot be simulated until `step` is done.
inline bool is_required_before_simulating(SuggestedDesignStep step) {
  return step != SuggestedDesignStep::none && step <= SuggestedDesignStep::add_failures;
}

/// Returns the ways to give a design its first service. `add_service` fails if there are several.
RelationChoices list_first_services(const Topology& topology);
bool apply_next_step(EditableDocument& edit, SuggestedDesignStep step,
                     const ReferencedDataFiles& data_files = {});

/// Returns the first group on a request path that has several members and cannot lose any, or null.
const TopologyGroup* find_group_without_spare(const Topology& topology);
/// Returns true if the group has no spare because of its `min_healthy`, which could be lowered.
bool can_lower_min_healthy(const TopologyGroup& group);
/// Lets `group` work with one member fewer than it has.
bool lower_min_healthy(EditableDocument& edit, const TopologyGroup& group);

}  // namespace nines
