// Derived keys: writes resolved members, link ends, domains and hosts back as explicit keys, so
// that nothing depends on globs, `domain:` sets or a component's position in its name range.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the group's `read_errors`, or else the mean of the catalogue's rates for its disks.
double read_errors_per_bit(const Topology& topology, const TopologyGroup& array);

/// Returns the non-empty sections of the document, with the derived keys of each entry filled in.
std::vector<ResolvedSection> sections_with_derived_keys(const Topology& topology);

/// Returns the uncertainty ranges that occur in `sections`, in the order of the written document.
std::vector<UncertaintyRange> uncertainty_ranges_in_document_order(
    const std::vector<ResolvedSection>& sections,
    const std::vector<UncertaintyRange>& uncertainty_ranges);

}  // namespace nines
