#include "topologies/editing/text/line_wrapping.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/lists.hpp"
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

struct WrappedValue {
  SourceSpan span;  ///< from the key's end to the value's end
  std::string text;
};

/// Returns true if reformatting `text` would lose a comment, an anchor or an alias.
bool has_comment_anchor_or_alias(std::string_view text) {
  static const std::regex kPattern = make_regex(R"([\s,\[{][#&*])");
  return std::regex_search(text.begin(), text.end(), kPattern);
}

/// Visits the block map `map`, whose earlier version is `old_map` (null if it is new).
void collect_wrapped_values(const EditableYamlText& edit, const YamlValue& map,
                            const EditableYamlText& before, const YamlValue* old_map,
                            std::vector<WrappedValue>& wrapped) {
  for (const auto& [key, value] : map.entries) {
    const bool is_alias = value.span.begin < key.span.end;
    if (is_alias) continue;
    const YamlValue* const old_value = old_map == nullptr ? nullptr : old_map->find(key.text);
    if (!edit.is_flow_style(value)) {
      collect_wrapped_values(edit, value, before, old_value, wrapped);
      continue;
    }
    const SourceSpan span{key.span.end, value.span.end};
    if (!has_long_line(edit.source(), span)) continue;
    const bool was_long =
        old_value != nullptr ? has_long_line(before.source(), old_value->span)
                             : before.text().find(edit.source().text_at(span)) != std::string::npos;
    if (was_long || has_comment_anchor_or_alias(edit.source().text_at(span))) continue;
    const std::size_t indent = edit.source().position(key.span.begin).column - 1;
    const std::size_t column = edit.source().position(key.span.end).column;
    wrapped.push_back({span, ":" + BlockFormatter(edit.source()).after_key(value, indent, column)});
  }
}

}  // namespace

void wrap_new_long_lines(EditableYamlText& edit, const EditableYamlText& before) {
  if (edit.is_flow_style(edit.root())) return;
  std::vector<WrappedValue> wrapped;
  collect_wrapped_values(edit, edit.root(), before, &before.root(), wrapped);
  if (wrapped.empty()) return;
  std::ranges::sort(wrapped, std::greater{}, [](const WrappedValue& w) { return w.span.begin; });
  std::string text = edit.text();
  for (const WrappedValue& w : wrapped)
    text.replace(w.span.begin, w.span.end - w.span.begin, w.text);
  EditableYamlText result(std::move(text));
  if (to_flow_yaml(result.root()) == to_flow_yaml(edit.root())) edit = std::move(result);
}

}  // namespace nines
