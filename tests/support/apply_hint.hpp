// Test helper: applies the hint of a diagnostic verbatim to the source text, as a user would, and
// checks that doing so fixes the problem.
// The suites `Hints` and `StudyHints` do so for every bad input.
//  - "write 4h" and "write 90s, 90h or 90d" replace the underlined text with each value in turn.
//  - "did you mean 'web'?" and "one of: web, db" do the same.
//  - "write mode: periodic and every: 15min" sets keys of the underlined or enclosing map.
//  - "write min_healthy: 2 in group 'web'" (or "in links", "in the topology") sets keys of that
//    map.
//  - "leave it out" deletes the underlined text.
//
// An explanation may follow a semicolon. A hint uses names from the user's topology. Omit the hint
// if you cannot suggest a specific edit.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines::test {

/// Returns one edited source text per alternative that the hint suggests; empty if it has no edit.
std::vector<std::string> apply_hint(const SourceText& source, const Diagnostic& diagnostic);

/// Loads a source text and returns its diagnostics.
using Validator = std::function<std::vector<Diagnostic>(const std::string& text)>;

/// Returns "" if applying the hint fixes `diagnostic`. Otherwise returns the reason: the hint
/// suggests no edit, the diagnostic remains, or the edit causes a new diagnostic.
std::string explain_hint_failure(const SourceText& source, const Diagnostic& diagnostic,
                                 const Validator& validate);

}  // namespace nines::test
