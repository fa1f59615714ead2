// Paths to the values of a topology's document, and changes there.
#pragma once

#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// A place in a document of topologies, which need not be written there yet.
struct DocumentPath {
  KeyPath keys;
  const Parameter* parameter = nullptr;  ///< what is declared of it; none: a thing that users name
};

struct FoundPaths {
  std::vector<DocumentPath> paths;
  Diagnostic problem;  ///< why there is none; its place counts within the path
};

/// Whether the last name of a path may be one that the document does not have.
enum class NewName : unsigned char { refused, allowed };

/// "groups.web.need" in a document. The section may be left out, "web.need", and a name may be a
/// pattern: "web-*.failures.*.mttr" means each that has such a key.
FoundPaths find_paths(const Node& root, const std::string& path, NewName = NewName::refused);

/// A value that goes to a path of the topology's document.
struct Change {
  KeyPath path;
  Node value;
  /// Of a number of components: the key `web-[1..4]` gets this name instead, wherever it stands.
  std::string renamed;
  bool is_over = false;    ///< a type that is like the one that stands there: it is laid over that
  bool has_place = false;  ///< in the same text; else it takes the place of what it replaces
};

/// Returns one change for each path. A `spread` gives single components their domains in turn, as
/// it does for the components of a range.
std::vector<Change> changes_at(const std::vector<DocumentPath>& paths, const Node& value);

/// Makes changes in a document that has been read. A changed key removes the keys that exclude it.
/// The value `none` removes a map of settings from a group or a service.
void make_changes(const std::vector<Change>& changes, Node& root);

}  // namespace nines
