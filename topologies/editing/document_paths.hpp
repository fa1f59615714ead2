// Looks up dotted key paths in a YAML topology document, and changes the values at those paths.
#pragma once

#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// The keys that lead to one value of a topology document. The value need not exist yet.
struct DocumentPath {
  KeyPath keys;
  const Parameter* parameter = nullptr;  ///< schema of the last key; null for a user-defined name
};

struct KeyPathMatches {
  std::vector<DocumentPath> paths;
  Diagnostic error;  ///< set if `paths` is empty; its span is relative to the path string
  bool is_outside_range = false;  ///< the error is a name such as web-9 beside web-[1..4]
};

/// Whether a path may end in a name that the document does not contain yet.
enum class UndeclaredNamePolicy : unsigned char { reject, allow };

/// Resolves a dotted path such as "groups.web.min_healthy". The section may be omitted
/// ("web.min_healthy"), and a name may be a pattern: "web-*.failures.*.mttr" matches every entry
/// that has such a key. A name may also be a range, or some members of one: "web-[2..3].age".
KeyPathMatches find_document_paths(const YamlValue& root, const std::string& path,
                                   UndeclaredNamePolicy = UndeclaredNamePolicy::reject);

/// An assignment of `value` to one path of the document.
struct DocumentChange {
  KeyPath path;
  YamlValue value;
  /// If not empty, replaces the last key of `path` everywhere, e.g. to resize `web-[1..4]`.
  std::string rename_last_key_to;
  bool merges_with_existing = false;  ///< `value` is a type that extends the one at `path`
  bool keeps_source_span_of_value =
      false;  ///< false: `value` takes the source span of the value it replaces
};

/// True for a change that removes a named entry, such as `components.lte: none`.
bool removes_entry(const DocumentChange& change);

/// Returns one change per path. A `spread` list in `value` assigns its failure domains round-robin
/// to the single components among the paths, as it does within a name range.
std::vector<DocumentChange> make_document_changes(const std::vector<DocumentPath>& paths,
                                                  YamlValue value, const YamlValue& root);

/// Applies `changes` to a parsed document. Adding a key removes the keys that it excludes. The
/// value `none` removes a map of settings from a group or a service. Changes to name ranges
/// (range_edits.hpp) are applied last, so that new members get the other changes too.
void apply_changes(const std::vector<DocumentChange>& changes, YamlValue& root);

}  // namespace nines
