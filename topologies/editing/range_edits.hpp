// Changes to name ranges such as disk-[1..8]: resizing a range, adding members, and changing some
// of its members. They edit the document as it is written, so that types and patterns still apply.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "topologies/editing/document_paths.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// True for the sections whose entries may be name ranges: components, links, domains and streams.
bool allows_name_ranges(const std::string& section);

/// Returns the names that a name or range stands for; none if it is malformed, as the loader
/// reports.
std::vector<std::string> members_of(const std::string& key);
/// Returns the names that `section` of a document declares, in order and with ranges expanded.
std::vector<std::string> names_in_section(const YamlValue& root, const std::string& section);

struct RangePiece {
  std::string key;
  std::uint32_t offset = 0;  ///< number of members in earlier pieces
  bool is_selected = false;
};
/// Cuts `key` into pieces whose members are either all in `selected` or all outside it:
/// `web-[1..4]` with web-2 selected gives `web-1`, `web-2` and `web-[3..4]`.
std::vector<RangePiece> cut_range(const std::string& key, const std::set<std::string>& selected);
/// Cuts the entries of `section` in this way. Each piece is a copy of its entry, and records its
/// offset in the range. Returns the keys of the selected pieces.
std::vector<std::string> split_ranges(YamlValue& section, const std::set<std::string>& selected);

/// The members of one entry of a section that a name or name range selects.
struct SelectedMembers {
  const MapEntry* entry = nullptr;
  std::string key;  ///< a name or name range
};
struct MemberSelection {
  std::vector<SelectedMembers> declared;  ///< in document order
  std::vector<std::string> undeclared;
};
/// Looks up `names` among the entries of `section`, including the members of its ranges.
MemberSelection select_members(const YamlValue& section, const std::vector<std::string>& names);

/// Returns the last entry with a name that differs from `name` only in its last number, or null.
const MapEntry* find_entry_of_same_series(const YamlValue& section, const std::string& name);

/// True if `change` gives a range a new size, as in "disk-[1..8]: 12" or "…: disk-[1..12]".
bool resizes_range(const DocumentChange& change);

/// Moves out of `changes` those that must pass through `prepare_range_edit`, because they resize a
/// range, copy an entry, or name entries other than as written in `root`. Resizes come first.
std::vector<DocumentChange> take_range_edits(std::vector<DocumentChange>& changes,
                                             const YamlValue& root);

/// Returns the mistake in a range edit, located at its value, or nullopt if there is none.
std::optional<Diagnostic> find_range_edit_error(const DocumentChange& change,
                                                const YamlValue& root);

/// Resizes, splits or copies entries of `root`, so that the names that `change` selects are whole
/// entries. Returns the changes that remain to be made to those entries. `unchanged` is the
/// document before any of the changes that belong together with `change`.
std::vector<DocumentChange> prepare_range_edit(const DocumentChange& change,
                                               const YamlValue& unchanged, YamlValue& root);

/// Returns `web-[1..6]` for `web-[1..4]` and 6; "" unless `key` is one range.
std::string resized_range(const std::string& key, std::size_t count);

/// Replaces the range `from` with `to` wherever it appears in `root`.
void resize_range(YamlValue& root, const std::string& from, const std::string& to);

}  // namespace nines
