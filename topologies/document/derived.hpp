// Derived keys: writes facts of a whole topology back as explicit keys, so that nothing depends on
// name patterns, sets or a component's position in its range.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the non-empty sections of the document, with the derived keys of each map filled in.
std::vector<ResolvedSection> sections_with_derived_keys(const Topology& topology);

/// Returns the `input_ranges` that occur in `sections`, in the order of the written document.
std::vector<InputRange> ranges_in_document_order(const std::vector<ResolvedSection>& sections,
                                                 const std::vector<InputRange>& input_ranges);

}  // namespace nines
