// YAML values, each with its location in the source text.
//
// This folder parses the topology language. reader.hpp turns text into a tree of `YamlValue`, and
// check.hpp validates that tree against the declared keys and converts it to typed `Settings`. The
// other files parse quantities, distributions and CSV, or build error messages. Start here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/message.hpp"
#include "models/declarations/settings.hpp"

namespace nines {

/// The text of a document, with an index of its lines.
class SourceText {
 public:
  SourceText(std::string path, std::string text);

  struct LineColumn {
    std::size_t line = 1;    ///< 1-based
    std::size_t column = 1;  ///< 1-based, in characters rather than bytes
  };

  const std::string& path() const { return path_; }
  const std::string& text() const { return text_; }
  std::string_view text_at(SourceSpan span) const;
  LineColumn position(std::uint32_t offset) const;
  /// Returns the line with this 1-based number, without its line ending.
  std::string_view line(std::size_t number) const;
  /// Appends a command-line option, such as `--set`, as an extra line so that diagnostics can point
  /// into it. Returns the offset of the new line.
  std::uint32_t append_cli_option(const std::string& option);
  bool is_in_cli_option(SourceSpan span) const { return span.begin >= cli_options_offset_; }

 private:
  std::string path_;
  std::string text_;
  std::vector<std::uint32_t> line_offsets_;
  std::uint32_t cli_options_offset_ = UINT32_MAX;
};

struct YamlValue;
/// A template so that clang accepts an empty vector of entries while `YamlValue` is incomplete.
template <class Value>
struct KeyAndValue {
  Value key;
  Value value;
};
using MapEntry = KeyAndValue<YamlValue>;

/// A node of a parsed YAML document.
struct YamlValue {
  enum class Kind : unsigned char { null, scalar, sequence, map };
  Kind kind = Kind::null;
  std::string text = {};   ///< scalars only
  bool is_quoted = false;  ///< scalars only
  SourceSpan span = {};
  std::vector<YamlValue> items = {};       ///< sequences only
  std::vector<MapEntry> entries = {};      ///< maps only, in document order
  bool is_set_by_option_or_sweep = false;  ///< set by `--set` or a sweep, so it has no citation
  /// Keys only: if a change has split a name range, the number of members before this piece.
  std::uint32_t offset_in_name_range = 0;
  bool is_assumed = false;  ///< see `Setting::is_assumed`

  /// Adds `offset` to the span of this value and of all nested values.
  void shift_spans(std::uint32_t offset);
  const YamlValue* find(std::string_view key) const;
  /// Describes the value for error messages: "a map", "a list", or the text in quotes.
  Message describe() const;
};

/// Returns true for a null that is spelled out (`null` or `~`), false for an omitted value.
inline bool is_explicit_null(const YamlValue& node) {
  return node.kind == YamlValue::Kind::null && node.span.end > node.span.begin;
}

/// Returns `node` on one line, for a label. Nothing is quoted.
std::string format_inline_yaml(const YamlValue& node);

/// The keys that lead from the document root to a value: {"components", "web-1", "capacity"}. A
/// list item is identified by its index: {"faults", "0", "of"}.
using KeyPath = std::vector<std::string>;

/// Returns the value at `path`, or null.
const YamlValue* find_node(const YamlValue& root, const KeyPath& path);

}  // namespace nines
