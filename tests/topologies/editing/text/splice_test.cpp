// Applies random edits to the trees of the library's files, and splices them into the texts.
#include "topologies/editing/text/splice.hpp"

#include <algorithm>
#include <array>
#include <random>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines::test::splice_test {
namespace {

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

void add_key_paths(const YamlValue& node, KeyPath& path, std::vector<KeyPath>& paths) {
  for (const auto& [key, value] : node.entries) {
    path.push_back(key.text);
    if (path.size() > 1) paths.push_back(path);
    add_key_paths(value, path, paths);
    path.pop_back();
  }
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    path.push_back(std::to_string(i));
    add_key_paths(node.items[i], path, paths);
    path.pop_back();
  }
}

/// Makes random edits, and records which lines of the original text they may change.
class RandomEditor {
 public:
  RandomEditor(const YamlText& text, unsigned seed)
      : text_(text), edit_(text.text()), random_(seed) {
    edit_.root_to_edit() = text.root();
    // Edits of elements come first, because they need a valid design.
    for (auto left = random_() % 3; left > 0; --left) edit_element();
    for (auto left = 1 + random_() % 6; left > 0; --left) edit_key();
  }
  const YamlValue& root() const { return edit_.root(); }
  bool is_touched(std::size_t line) const { return touched_lines_.contains(line); }

 private:
  std::string random_value() {
    const std::array values{"7",   "3.5 h", "'a: b # c'", "[x, y]", "{of: [1, 2], é: {}}",
                            "'*'", "[]"};
    return values.at(random_() % values.size());
  }
  void touch(std::uint32_t begin, std::uint32_t end) {
    if (end == 0) return;  // an earlier edit made it
    for (auto line = text_.source().position(begin).line; line <= text_.source().position(end).line;
         ++line)
      touched_lines_.insert(line);
  }
  void touch(const MapEntry& entry) {
    touch(entry.key.span.begin, std::max(entry.key.span.end, entry.value.span.end));
  }
  bool is_flow(const YamlValue& node) const {
    return node.span.end > 0 && is_flow_style(text_.text(), node);
  }

  /// In a block, touches only the entries that differ, and only the key of a renamed one.
  void touch_differences(const YamlValue& before, const YamlValue& after) {
    if (are_equal_trees(before, after)) return;
    if (is_flow(before) || before.kind != after.kind || before.kind == YamlValue::Kind::scalar)
      return touch(before.span.begin, before.span.end);
    for (const YamlValue& item : before.items) {
      const auto is_same = [&](const YamlValue& other) { return are_equal_trees(item, other); };
      if (std::ranges::none_of(after.items, is_same)) touch(item.span.begin, item.span.end);
    }
    for (const MapEntry& entry : before.entries) {
      const MapEntry* now = find_entry_with_key(after, entry.key.text);
      for (const MapEntry& other : after.entries) {
        if (now == nullptr && have_same_origin(other.key, entry.key)) now = &other;
      }
      if (now == nullptr || now->value.kind != entry.value.kind) touch(entry);
      if (now == nullptr) continue;
      if (now->key.text != entry.key.text) touch(entry.key.span.begin, entry.key.span.end);
      touch_differences(entry.value, now->value);
    }
  }

  void edit_element() {
    const YamlValue before = root();
    const std::vector<std::string> names = names_in_section(before, "components");
    if (names.size() < 2) return;
    const std::string& name = names[random_() % names.size()];
    const std::string range = locate_entry(before, name)->key;
    const auto choice = random_() % 5;
    if (choice == 0) {
      EXPECT_TRUE(split_from_name_range(edit_, name));
      EXPECT_EQ(names_in_section(root(), "components"), names);
    } else if (choice == 1) {
      EXPECT_TRUE(remove_elements(edit_, {name}));
      EXPECT_FALSE(locate_entry(root(), name));
    } else if (choice == 2) {
      EXPECT_TRUE(rename_element(edit_, name, fmt::format("renamed-{}", random_())));
      EXPECT_EQ(names_in_section(root(), "components").size(), names.size());
    } else if (choice == 3) {
      clone_element(edit_, name);
    } else if (const std::string resized = resized_range(range, 9); !resized.empty()) {
      resize_range(edit_.root_to_edit(), range, resized);
    }
    touch_differences(before, root());
  }

  void edit_key() {
    std::vector<KeyPath> paths;
    KeyPath path;
    add_key_paths(root(), path, paths);
    path = paths[random_() % paths.size()];
    YamlValue& map = *node_to_edit(edit_.root_to_edit(), {path.begin(), path.end() - 1});
    const MapEntry& entry = *find_entry_with_key(map, path.back());
    const auto index = &entry - map.entries.data();
    const auto choice = random_() % 4;
    const std::string resized = resized_range(path.back(), 90 + random_() % 900);
    // The entries of a flow map share its lines, and the first of a list item shares the dash.
    if (is_flow(map)) touch(map.span.begin, map.span.end);
    if (choice != 1) touch(entry);
    if (choice == 1) {
      if (path.size() > 2) touch(map.span.begin, map.span.begin);
      path.back() = fmt::format("new-{}", random_());
      EXPECT_TRUE(edit_.set(path, random_value()));
      if (random_() % 3 != 0)
        std::rotate(map.entries.begin() + index, map.entries.end() - 1, map.entries.end());
    } else if (choice == 2 && map.entries.size() > 1) {
      if (path.size() > 2 && index == 0)
        touch(map.entries[1].key.span.begin, map.entries[1].key.span.end);
      EXPECT_TRUE(edit_.erase(path));
    } else if (choice == 3 && !resized.empty()) {
      EXPECT_TRUE(rename_key(edit_.root_to_edit(), path, resized));
    } else {
      EXPECT_TRUE(edit_.set(path, random_value()));
    }
  }

  const YamlText& text_;
  EditableDocument edit_;
  std::mt19937 random_;
  std::set<std::size_t> touched_lines_;
};

std::string with_crlf(const std::string& text) { return join(lines_of(text), "\r\n") + "\r\n"; }

TEST(Splice, RandomEditsOfTheLibraryKeepTheOtherLines) {
  const std::vector<std::string> names = library_topology_names();
  for (unsigned seed = 0; seed < 1000; ++seed) {
    const std::string& name = names[seed % names.size()];
    SCOPED_TRACE(fmt::format("{}, seed {}", name, seed));
    const YamlText original(read_text_file(library_topology_path(name), 1U << 20U).text);
    const RandomEditor editor(original, seed);
    const std::optional<std::string> text = splice(original, editor.root());
    ASSERT_TRUE(text) << to_flow_yaml(editor.root());
    ASSERT_TRUE(are_equal_trees(YamlText(*text).root(), editor.root()));
    const std::vector<std::string> before = lines_of(original.text());
    const std::vector<std::string> after = lines_of(*text);
    auto next = after.begin();
    for (std::size_t line = 1; line <= before.size(); ++line) {
      if (editor.is_touched(line)) continue;
      next = std::find(next, after.end(), before[line - 1]);
      ASSERT_NE(next, after.end()) << "line " << line << " is lost in\n" << *text;
      ++next;
    }
    const YamlText crlf(with_crlf(original.text()));
    ASSERT_EQ(splice(crlf, RandomEditor(crlf, seed).root()), with_crlf(*text));
  }
}

TEST(Splice, AnItemOfAFlowListKeepsTheCommentOnItsLine) {
  const EditableDocument original("of: [\n  a,  # Seoul\n  b,  # Busan\n  c   # old\n]\n");
  const auto without = [&](const char* item) {
    EditableDocument edit = original;
    edit.remove_list_item({"of"}, item);
    return edit.text();
  };
  EXPECT_EQ(without("c"), "of: [\n  a,  # Seoul\n  b,  # Busan\n]\n");
  EXPECT_EQ(without("b"), "of: [\n  a,  # Seoul\n  c   # old\n]\n");
  EXPECT_EQ(without("a"), "of: [\n  b,  # Busan\n  c   # old\n]\n");
  EditableDocument longer = original;
  longer.append({"of"}, "d");
  EXPECT_EQ(longer.text(), "of: [\n  a,  # Seoul\n  b,  # Busan\n  c,   # old\n  d,\n]\n");
}

TEST(Splice, AVariantKeepsTheCommentsTypesAndRangesOfItsFile) {
  const LoadResult design = load_topology("pair.yaml", R"(nines: 1
types:  # from the data sheet
  server: {failures: {crash: {mttf: 1y, mttr: 4h}}}
components:
  # in the basement
  web-[1..2]: {type: server}  # leased
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {through: web}}
)",
                                          {});
  const LoadResult variant =
      apply_what_if(design, {{"web-[1..2]=5", "types.server.failures.crash.mttr=1h"}, {}}).loaded;
  const std::string text = text_of_variant(design, variant);
  for (const char* kept : {"types:  # from the data sheet\n", "mttr: 1h}}}\n",
                           "  # in the basement\n  web-[1..5]: {type: server"})
    EXPECT_NE(text.find(kept), std::string::npos) << text;
  EXPECT_NE(text.find("# leased"), std::string::npos);
}

}  // namespace
}  // namespace nines::test::splice_test
