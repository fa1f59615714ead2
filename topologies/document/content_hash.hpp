// Computes the `input_hash` of results from a topology's content, regardless of how it is written.
#pragma once

#include <string>

#include "topologies/document/resolved.hpp"

namespace nines {

/// Returns a hash of 16 hexadecimal digits. Comments, spelling, titles, the use of types and
/// `layout` do not affect the hash.
std::string compute_content_hash(const std::vector<ResolvedSection>& sections,
                                 const std::vector<UncertaintyRange>& uncertainty_ranges,
                                 const std::string& currency);

/// Returns a text that is equal for two maps exactly if their values, explicit or default, are
/// equal. Keys in `ignored_keys` are skipped at every depth.
std::string canonical_text(const Settings& settings, const std::vector<std::string>& ignored_keys);

}  // namespace nines
