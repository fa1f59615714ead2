// Writes values as YAML text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Returns `text` as a YAML scalar, quoted if necessary. Set `in_flow` inside {…} or […].
std::string yaml_scalar(std::string_view text, bool in_flow);
/// Returns a one-line YAML list, such as [web-1, "web-[2..4]"].
std::string yaml_list(const std::vector<std::string>& items);
/// Returns `node` on one line, with only the necessary quotes.
std::string to_flow_yaml(const YamlValue& node);

/// Writes values for a new place in a document. A section is a block. Any other value goes on one
/// line, unless it is a block in the text that it was parsed from: it then keeps its comments too.
/// Aliases are written out, because their anchors may not exist at the new place.
class YamlWriter {
 public:
  /// The spans of the values refer to `text`. Values that an edit made have none.
  explicit YamlWriter(std::string text) : text_(std::move(text)) {}

  /// Returns `value` on one line. Scalars keep their quotes.
  static std::string one_line(const YamlValue& value, bool in_flow);
  /// Returns the entry of a block map whose keys stand at `indent`, from its key on.
  std::string entry(const YamlValue& key, const YamlValue& value, std::size_t indent) const;
  /// Returns what follows the colon of such an entry. A block begins with a newline.
  std::string after_colon(const YamlValue& value, std::size_t indent) const;
  std::string document(const YamlValue& root) const;

 private:
  bool has_own_line(const YamlValue& key, const YamlValue& value) const;
  bool is_block(const YamlValue& value) const;
  std::string comment_after(std::size_t offset) const;
  std::string comments_above(const YamlValue& key, const std::string& new_line) const;

  std::string text_;
};

}  // namespace nines
