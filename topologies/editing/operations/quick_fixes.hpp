// Quick fixes: edits that remove one diagnostic from a document without causing a new error.
#pragma once

#include <optional>

#include "topologies/loading/load.hpp"

namespace nines {

struct QuickFix {
  enum class Kind : unsigned char {
    set_value,       ///< writes a value, e.g. "min_healthy: 3"
    add_links,       ///< links the components that have no links
    drop_failover,   ///< turns a failover group with one member into `active_active`
    remove_entry,    ///< removes a YAML key or list item
    spread_members,  ///< starts the members of a group on different hosts
  };
  Kind kind = Kind::set_value;
  std::string written_or_removed_text;
  std::string fixed_document_text;
};

/// Tries candidate edits in turn, reloading the document after each, and returns the first that
/// works. Returns nullopt if none does. Never guesses where a part belongs; see `list_answers_to`.
std::optional<QuickFix> find_quick_fix(const LoadResult& loaded, const Diagnostic& problem);

}  // namespace nines
