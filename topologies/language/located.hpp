// Located values: what stands in a document, each value with its place in the text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/declarations/settings.hpp"

namespace nines {

/// The text of a document and where its lines begin.
class Source {
 public:
  Source(std::string path, std::string text);

  struct Position {
    std::size_t line = 1;    ///< from 1
    std::size_t column = 1;  ///< from 1, in characters
  };

  const std::string& path() const { return path_; }
  const std::string& text() const { return text_; }
  std::string_view at(Place place) const;
  Position position(std::uint32_t offset) const;
  /// The line, counted from 1, without its end.
  std::string_view line(std::size_t number) const;
  /// Adds a line that is no part of the file: an option that changes it. Returns where that begins.
  std::uint32_t add_option(const std::string& option);
  bool is_in_option(Place place) const { return place.begin >= options_begin_; }

 private:
  std::string path_;
  std::string text_;
  std::vector<std::uint32_t> line_begins_;
  std::uint32_t options_begin_ = UINT32_MAX;
};

struct Node;
/// A template, so that clang can make an empty list of them within `Node`.
template <class Value>
struct KeyAndValue {
  Value key;
  Value value;
};
using MapEntry = KeyAndValue<Node>;

/// A value of the document.
struct Node {
  enum class Kind : unsigned char { null, scalar, sequence, map };
  Kind kind = Kind::null;
  std::string text = {};  ///< of a scalar
  bool quoted = false;    ///< of a scalar
  Place place = {};
  std::vector<Node> items = {};        ///< of a sequence
  std::vector<MapEntry> entries = {};  ///< of a map
  bool is_changed = false;  ///< an option or a factor has put it there: no source holds for it

  /// Moves its place, and all places within it.
  void shift(std::uint32_t by);
  const Node* find(std::string_view key) const;
  /// "a map", "a list", "\"text\"": for messages.
  std::string described() const;
};

/// `null` is written there, as programs do for keys without a value; and not nothing at all.
inline bool is_written_null(const Node& node) {
  return node.kind == Node::Kind::null && node.place.end > node.place.begin;
}

/// Keys from the top of a document down: {"components", "web-1", "capacity"}. An item of a list is
/// called by its number: {"faults", "0", "at"}.
using KeyPath = std::vector<std::string>;

}  // namespace nines
