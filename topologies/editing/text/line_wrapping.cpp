#include "topologies/editing/text/line_wrapping.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/regex.hpp"

namespace nines {
namespace {

bool has_long_line(const SourceText& source, SourceSpan span) {
  const std::size_t last = source.position(span.end).line;
  for (std::size_t line = source.position(span.begin).line; line <= last; ++line) {
    if (source.line(line).size() > kMaxGeneratedLineLength) return true;
  }
  return false;
}

/// Formats values with the spelling and quotes that their keys and scalars have in `source`.
class BlockFormatter {
 public:
  explicit BlockFormatter(const SourceText& source) : source_(source) {}

  /// Returns the text that follows "key:". The key starts at `indent`, and the colon ends at
  /// `column`.
  std::string after_key(const YamlValue& value, std::size_t indent, std::size_t column) const {
    const std::string flow = one_line(value);
    if (column + 1 + flow.size() <= kMaxGeneratedLineLength ||
        (value.entries.empty() && value.items.empty()))
      return " " + flow;
    const std::string new_line = "\n" + std::string(indent + 2, ' ');
    std::string text;
    for (const auto& [key, child] : value.entries) {
      const std::string name = one_line(key);
      text += new_line + name + ":" + after_key(child, indent + 2, indent + 3 + name.size());
    }
    if (!value.entries.empty()) return text;
    text = " [";
    column += text.size();
    for (const YamlValue& item : value.items) {
      const std::string word = one_line(item) + (&item == &value.items.back() ? "]" : ",");
      const bool is_first = &item == &value.items.front();
      const bool fits = is_first || column + 1 + word.size() <= kMaxGeneratedLineLength;
      text += (is_first ? "" : fits ? " " : new_line) + word;
      column = (fits ? column + 1 : indent + 2) + word.size();
    }
    return text;
  }

 private:
  std::string one_line(const YamlValue& node) const {
    if (node.kind == YamlValue::Kind::sequence) {
      return "[" + join(node.items, ", ", [&](const YamlValue& item) { return one_line(item); }) +
             "]";
    }
    if (node.kind != YamlValue::Kind::map) return std::string(source_.text_at(node.span));
    const auto format_entry = [&](const MapEntry& e) {
      return one_line(e.key) + ": " + one_line(e.value);
    };
    return "{" + join(node.entries, ", ", format_entry) + "}";
  }

  const SourceText& source_;
};

/// Returns true if reformatting `text` would lose a comment, an anchor or an alias.
bool has_comment_anchor_or_alias(std::string_view text) {
  static const std::regex kPattern = make_regex(R"([\s,\[{][#&*])");
  return std::regex_search(text.begin(), text.end(), kPattern);
}

/// Returns true for a map, or a list of maps, that its author has broken into lines. Rewriting it
/// would change lines that no edit has touched.
bool has_manual_line_breaks(const SourceText& source, const YamlValue& value) {
  const std::string_view text = source.text_at(value.span);
  return text.contains('\n') && text.contains('{');
}

/// Visits the block map `map`, whose earlier version is `old_map` (null if it is new).
void collect_wrapped_values(const SourceText& after, const YamlValue& map, const SourceText& before,
                            const YamlValue* old_map, TextReplacements& wrapped) {
  for (const auto& [key, value] : map.entries) {
    const bool is_alias = value.span.begin < key.span.end;
    if (is_alias) continue;
    const YamlValue* const old_value = old_map == nullptr ? nullptr : old_map->find(key.text);
    if (!is_flow_style(after.text(), value)) {
      collect_wrapped_values(after, value, before, old_value, wrapped);
      continue;
    }
    const SourceSpan span{key.span.end, value.span.end};
    if (!has_long_line(after, span) || has_manual_line_breaks(after, value)) continue;
    const bool was_long = old_value != nullptr ? has_long_line(before, old_value->span)
                                               : before.text().contains(after.text_at(span));
    if (was_long || has_comment_anchor_or_alias(after.text_at(span))) continue;
    const std::size_t indent = after.position(key.span.begin).column - 1;
    const std::size_t column = after.position(key.span.end).column;
    wrapped.push_back(
        {span.begin, span.end, ":" + BlockFormatter(after).after_key(value, indent, column)});
  }
}

}  // namespace

std::string with_new_long_lines_wrapped(const YamlText& after, const YamlText& before) {
  if (is_flow_style(after.text(), after.root())) return after.text();
  TextReplacements wrapped;
  collect_wrapped_values(after.source(), after.root(), before.source(), &before.root(), wrapped);
  if (wrapped.empty()) return after.text();
  const YamlText result(with_replacements(after.text(), std::move(wrapped)));
  return are_equal_trees(result.root(), after.root()) ? result.text() : after.text();
}

}  // namespace nines
