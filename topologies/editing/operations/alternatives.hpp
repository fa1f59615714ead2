// Builds what-if variants of a design.
#pragma once

#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

// The `with…` functions return a result with no topology if the variant is not valid. Otherwise its
// source text is a file that can replace the design, with the design's comments where possible.

/// Removes `name`. Lowers the `min_healthy` of a group that is left with too few members.
LoadResult design_without_element(const LoadResult& design, const std::string& name);
LoadResult with_cloned_component(const LoadResult& design, const std::string& component);
LoadResult with_doubled_workload(const LoadResult& design);
/// Switches all replicas of `group` to `mode`. `lag` replaces the lag if `mode` is "asynchronous".
/// If several asynchronous replicas become synchronous, a write waits for any one of them.
LoadResult with_replication_mode(const LoadResult& design, const std::string& group,
                                 const std::string& mode, const std::string& lag = {});
/// The same as one step of an edit, whose topology before the step is `topology`.
bool switch_replication_mode(EditableDocument& edit, const Topology& topology,
                             const std::string& group, const std::string& mode,
                             const std::string& lag = {});
/// Replaces the failure modes of `components` with those of a catalogue entry.
LoadResult with_failure_modes_from_catalogue(const LoadResult& design,
                                             const std::vector<std::string>& components,
                                             const std::string& entry_name);

/// Returns `variant` as the text of `design`, with its comments, if that can express it; otherwise
/// as an expanded file.
std::string text_of_variant(const LoadResult& design, const LoadResult& variant);
/// Returns `variant` as an expanded file, with the title and the positions that `design` has.
std::string expanded_text_of_variant(const LoadResult& design, const LoadResult& variant);

/// Returns the distinct modes of the replicas of `group`; none unless it is a primary-replica
/// group.
std::vector<std::string> replication_modes(const Topology& topology, const TopologyGroup& group);

}  // namespace nines
