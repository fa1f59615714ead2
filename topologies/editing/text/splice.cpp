#include "topologies/editing/text/splice.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/text/line_wrapping.hpp"
#include "topologies/editing/text/yaml_writing.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines {
namespace {

/// An entry of a map or an item of a list.
struct Child {
  const YamlValue* key = nullptr;  ///< null for an item
  const YamlValue* value = nullptr;
};
using Children = std::vector<Child>;

/// A child with its place in the original text. The span of its value is not enough, because an
/// alias has the span of its anchor.
struct WrittenChild : Child {
  std::size_t begin = 0;        ///< of the key or the dash; otherwise of the value
  std::size_t value_begin = 0;  ///< of its anchor, if it has one
  std::size_t end = 0;
  bool is_alias = false;
  bool is_block = false;
};

/// A map or list of the original text.
struct WrittenCollection {
  std::vector<WrittenChild> children = {};
  bool is_flow = false;
  bool is_root = false;
  std::size_t indent = 0;  ///< of the children
};

bool has_children(const YamlValue& value) { return !value.entries.empty() || !value.items.empty(); }

/// Where the text of an edited child comes from.
struct Origin {
  std::size_t index = 0;  ///< among the written children
  bool is_copy = false;   ///< the written child stays for another one, or stands elsewhere
};

/// Finds the origin of `entry` of `map`. The written children before `next` are used up.
std::optional<Origin> find_origin_of_entry(const WrittenCollection& written, std::size_t next,
                                           const Child& entry, const YamlValue& map) {
  for (std::size_t i = next; i < written.children.size(); ++i) {
    if (written.children[i].key->text == entry.key->text) return Origin{i};
  }
  for (std::size_t i = 0; i < written.children.size(); ++i) {
    const YamlValue& key = *written.children[i].key;
    if (have_same_origin(key, *entry.key))
      return Origin{i, i < next || map.find(key.text) != nullptr};
  }
  return std::nullopt;
}

/// The items of a list that was set as a whole have no spans, so they are also matched by value.
std::optional<Origin> find_origin_of_item(const WrittenCollection& written, std::size_t next,
                                          const Child& item, const YamlValue& list) {
  for (const auto matches : {have_same_origin, are_equal_trees}) {
    for (std::size_t i = next; i < written.children.size(); ++i) {
      if (matches(*written.children[i].value, *item.value)) return Origin{i};
    }
  }
  const auto is_still_listed = [&](const YamlValue& other) {
    return are_equal_trees(other, *written.children[next].value);
  };
  if (next == written.children.size() || list.items.size() != written.children.size() ||
      std::ranges::any_of(list.items, is_still_listed))
    return std::nullopt;
  return Origin{next};
}

/// Compares an edited tree with the original, and collects the replacements in the original text.
/// It skips what it cannot write, such as a change of an alias; `splice` checks the result.
class Splicer {
 public:
  Splicer(const SourceText& source, const YamlWriter& writer)
      : source_(source), text_(source.text()), writer_(writer) {}

  std::string splice_document(const YamlValue& original, const YamlValue& edited) {
    if (has_children(original)) {
      WrittenCollection sections = locate_children(original, false);
      sections.is_root = true;
      splice_children(sections, edited);
    } else if (original.span.end > original.span.begin) {  // written as {} or ~
      replacements_.push_back({original.span.begin, original.span.end, writer_.document(edited)});
    } else {
      const char* const line_break = text_.empty() || text_.ends_with('\n') ? "" : "\n";
      replacements_.push_back({text_.size(), text_.size(), line_break + writer_.document(edited)});
    }
    return with_replacements(text_, std::move(replacements_));
  }

 private:
  /// Leaves out the entries that a map merges with `<<`, which have no text in it.
  Children own_children(const YamlValue& collection) const {
    Children children;
    for (const YamlValue& item : collection.items) children.push_back({nullptr, &item});
    for (const auto& [key, value] : collection.entries) {
      if (source_.text_at(key.span) != "<<") children.push_back({&key, &value});
    }
    return children;
  }

  WrittenCollection locate_children(const YamlValue& collection, bool in_flow) const {
    WrittenCollection written{.is_flow = in_flow || is_flow_style(text_, collection)};
    std::size_t offset = skip_anchor(text_, collection.span.begin) + (written.is_flow ? 1 : 0);
    for (const Child& child : own_children(collection)) {
      written.children.push_back(locate_child(child, offset, written.is_flow));
      offset = written.children.back().end;
    }
    if (!written.children.empty()) {
      const std::size_t begin = written.children.front().begin;
      written.indent = begin - begin_of_line(text_, begin);
    }
    return written;
  }

  /// `offset` is the end of the previous child.
  WrittenChild locate_child(const Child& child, std::size_t offset, bool in_flow) const {
    WrittenChild written{child};
    written.begin = child.key != nullptr ? child.key->span.begin : next_token(text_, offset);
    std::size_t after_marker = in_flow ? written.begin : written.begin + 1;  // the dash or colon
    if (child.key != nullptr) {
      const std::size_t colon = text_.find_first_not_of(" \t\r\n", child.key->span.end);
      after_marker = colon < text_.size() && text_[colon] == ':' ? colon + 1 : child.key->span.end;
    }
    const YamlValue& value = *child.value;
    written.value_begin = next_token(text_, after_marker);
    written.end = value.span.end;
    if (text_.substr(written.value_begin).starts_with('*')) {
      written.is_alias = true;
      written.end = std::min(text_.find_first_of(" \t\r\n,]}", written.value_begin), text_.size());
    } else if (value.kind == YamlValue::Kind::null && !is_explicit_null(value)) {
      written.value_begin = written.end = std::min(after_marker, text_.size());
    } else if (has_children(value) && !in_flow && !is_flow_style(text_, value)) {
      written.is_block = true;
      const WrittenCollection block = locate_children(value, false);
      if (!block.children.empty()) written.end = std::max(written.end, block.children.back().end);
    }
    return written;
  }

  void splice_children(const WrittenCollection& written, const YamlValue& edited) {
    if (written.children.empty()) return;
    std::size_t next = 0;
    std::vector<std::string> added;
    for (const Child& child : own_children(edited)) {
      const std::optional<Origin> origin = child.key != nullptr
                                               ? find_origin_of_entry(written, next, child, edited)
                                               : find_origin_of_item(written, next, child, edited);
      if (!origin) {
        added.push_back(text_of_new_child(written, child));
      } else if (origin->is_copy) {
        added.push_back(text_of_copy(written, written.children[origin->index], child));
      } else {
        exchange_children(written, next, origin->index, std::exchange(added, {}));
        splice_child(written, written.children[origin->index], child);
        next = origin->index + 1;
      }
    }
    exchange_children(written, next, written.children.size(), added);
  }

  void splice_child(const WrittenCollection& parent, const WrittenChild& old, const Child& edited) {
    if (edited.key != nullptr && edited.key->text != old.key->text) {
      const bool may_quote = parent.is_flow || old.key->is_quoted;
      replacements_.push_back(
          {old.begin, old.key->span.end, yaml_scalar(edited.key->text, may_quote)});
    }
    const YamlValue& value = *edited.value;
    if (old.is_alias || are_equal_trees(*old.value, value)) return;
    if (value.kind == old.value->kind && has_children(value) && has_children(*old.value))
      return splice_children(locate_children(*old.value, parent.is_flow), value);
    const std::string one_line = YamlWriter::one_line(value, parent.is_flow);
    if (old.key == nullptr)
      return replacements_.push_back({skip_anchor(text_, old.value_begin), old.end, one_line});
    const std::string rest =
        parent.is_flow ? " " + one_line : writer_.after_colon(value, parent.indent);
    if (rest.starts_with('\n')) {  // a block goes after the comment on the line of its key
      const std::size_t end = end_of_line(text_, old.end);
      replacements_.push_back({old.key->span.end, old.end, ":"});
      replacements_.push_back({end, end, rest});
    } else if (old.is_block || old.value_begin == old.end) {
      replacements_.push_back({old.key->span.end, old.end, ":" + rest});
    } else {
      replacements_.push_back({skip_anchor(text_, old.value_begin), old.end, one_line});
    }
  }

  std::string text_of_new_child(const WrittenCollection& parent, const Child& child) const {
    if (child.key != nullptr && !parent.is_flow)
      return writer_.entry(*child.key, *child.value, parent.indent);
    const std::string value = YamlWriter::one_line(*child.value, parent.is_flow);
    if (child.key != nullptr) return yaml_scalar(child.key->text, true) + ": " + value;
    return parent.is_flow ? value : "- " + value;
  }

  std::string text_of_copy(const WrittenCollection& parent, const WrittenChild& original,
                           const Child& copy) const {
    // A second anchor of the same name would take over the aliases that follow it.
    const bool has_anchor =
        text_.substr(original.begin, original.end - original.begin).contains('&');
    if (has_anchor || (original.is_alias && !are_equal_trees(*original.value, *copy.value)))
      return text_of_new_child(parent, copy);
    Splicer splicer(source_, writer_);
    splicer.splice_child(parent, original, copy);
    const std::size_t end = original.is_block ? end_of_line(text_, original.end) : original.end;
    return with_replacements(text_, std::move(splicer.replacements_), original.begin, end);
  }

  /// Replaces the written children from `first` up to `last`, which may be none, with `added`.
  void exchange_children(const WrittenCollection& parent, std::size_t first, std::size_t last,
                         const std::vector<std::string>& added) {
    CHECK(first <= last, "the children {} to {} are out of order", first, last);
    if (first == last && added.empty()) return;
    const std::vector<WrittenChild>& children = parent.children;
    if (parent.is_flow && exchange_flow_lines(parent, first, last, added)) return;
    const std::string new_line = (parent.is_root ? "\n\n" : "\n") + std::string(parent.indent, ' ');
    const std::string separator = parent.is_flow ? ", " : new_line;
    const std::string text = join(added, separator);
    const std::size_t begin = children.front().begin;
    const bool follows_line = starts_line(text_, begin) && begin_of_line(text_, begin) > 0;
    if (first == 0 && (parent.is_flow || !follows_line)) {  // after a bracket, a dash or nothing
      if (last == children.size())
        return replacements_.push_back({begin, children.back().end, text});
      return replacements_.push_back(
          {begin, children[last].begin, added.empty() ? "" : text + separator});
    }
    const std::string insertion = added.empty() ? "" : separator + text;
    if (parent.is_flow)
      return replacements_.push_back({children[first - 1].end, children[last - 1].end, insertion});
    if (parent.is_root && first > 0 && last < children.size() && !added.empty()) {
      // The blank line goes after a section that is put before another one.
      const std::size_t end =
          end_of_line_above(begin_of_comments_above(text_, children[last].begin));
      replacements_.push_back({end, end, "\n" + text + "\n"});
    } else {
      const std::size_t end = end_of_line_before_child(parent, first);
      replacements_.push_back({end, end, insertion});
    }
    for (const WrittenChild& child : std::span(children).subspan(first, last - first))
      erase_lines(parent, child);
  }

  /// Returns the position of the comma after a child of a flow collection, or else of its end.
  std::size_t comma_after(const WrittenChild& child) const {
    const std::size_t next = text_.find_first_not_of(" \t", child.end);
    return text_[next] == ',' ? next : child.end;
  }

  bool has_own_lines(const WrittenChild& child) const {
    const std::size_t comma = comma_after(child);
    return starts_line(text_, child.begin) &&
           next_token(text_, comma + (text_[comma] == ',' ? 1 : 0)) >=
               end_of_line(text_, child.end);
  }

  /// In a flow collection with a child on each line, a comment belongs to the child before it, so
  /// whole lines come and go. Returns false for other layouts.
  bool exchange_flow_lines(const WrittenCollection& parent, std::size_t first, std::size_t last,
                           const std::vector<std::string>& added) {
    const std::vector<WrittenChild>& children = parent.children;
    const bool needs_previous = !added.empty() || last == children.size();
    if ((first == 0 && needs_previous) ||
        !std::ranges::all_of(children, [&](const auto& child) { return has_own_lines(child); }))
      return false;
    if (!added.empty()) {
      const WrittenChild& previous = children[first - 1];
      if (text_[comma_after(previous)] != ',')
        replacements_.push_back({previous.end, previous.end, ","});
      const std::string new_line = "\n" + std::string(parent.indent, ' ');
      const std::size_t end = end_of_line(text_, previous.end);
      replacements_.push_back({end, end, new_line + join(added, "," + new_line) + ","});
    }
    for (const WrittenChild& child : std::span(children).subspan(first, last - first))
      erase_lines(parent, child);
    return true;
  }

  /// New entries go above the comments of the next entry, but below the header of the file.
  std::size_t end_of_line_before_child(const WrittenCollection& parent, std::size_t index) const {
    if (index > 0) return end_of_line(text_, parent.children[index - 1].end);
    const std::size_t begin = parent.children.front().begin;
    return end_of_line_above(parent.is_root ? begin : begin_of_comments_above(text_, begin));
  }

  /// Erases the line ending before the lines rather than after them, so that the end of each line
  /// remains a place for insertions.
  void erase_lines(const WrittenCollection& parent, const WrittenChild& child) {
    std::size_t begin = end_of_line_above(child.begin);
    const std::size_t end = end_of_line(text_, child.end);
    // A section takes one of the blank lines around it along.
    const std::size_t next_line = std::min(text_.find('\n', end), text_.size() - 1) + 1;
    const bool is_between_blank_lines =
        begin_of_line(text_, begin) == begin && end_of_line(text_, next_line) == next_line;
    if (parent.is_root && is_between_blank_lines) begin = end_of_line_above(begin);
    replacements_.push_back({begin, end});
  }

  std::size_t end_of_line_above(std::size_t offset) const {
    const std::size_t begin = begin_of_line(text_, offset);
    return begin == 0 ? 0 : end_of_line(text_, begin - 1);
  }

  const SourceText& source_;
  std::string_view text_;
  const YamlWriter& writer_;
  TextReplacements replacements_;
};

/// Moves new sections before `layout`, which is long and of no interest to a reader.
void put_new_sections_before_layout(YamlValue& edited, const YamlValue& original) {
  const auto is_layout = [](const MapEntry& section) { return section.key.text == "layout"; };
  const auto is_new = [&](const MapEntry& section) {
    return !is_layout(section) && original.find(section.key.text) == nullptr;
  };
  std::stable_partition(std::ranges::find_if(edited.entries, is_layout), edited.entries.end(),
                        is_new);
}

}  // namespace

std::optional<std::string> splice(const YamlText& original, YamlValue edited,
                                  const std::string& pasted_text) {
  if (are_equal_trees(original.root(), edited)) return original.text();
  if (!original.is_valid() || edited.kind != YamlValue::Kind::map) return std::nullopt;
  put_new_sections_before_layout(edited, original.root());
  const YamlWriter writer(original.text() + pasted_text);
  const YamlText result(
      Splicer(original.source(), writer).splice_document(original.root(), edited));
  use_standard_spellings(edited, document_schema());
  if (!are_equal_trees(result.root(), edited)) return std::nullopt;
  return with_new_long_lines_wrapped(result, original);
}

}  // namespace nines
