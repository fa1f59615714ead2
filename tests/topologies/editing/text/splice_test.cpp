// Applies random edits to the trees of the library's files, and splices them into the texts.
#include "topologies/editing/text/splice.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <random>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/text/alternatives.hpp"
#include "topologies/editing/tree_diff.hpp"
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
  RandomEditor(const EditableYamlText& text, unsigned seed)
      : text_(text), root_(text.root()), random_(seed) {
    for (auto left = 1 + random_() % 6; left > 0; --left) edit();
  }
  const YamlValue& root() const { return root_; }
  bool is_touched(std::size_t line) const { return touched_lines_.contains(line); }

 private:
  YamlValue random_value() {
    const std::array values{"7",   "3.5 h", "'a: b # c'", "[x, y]", "{of: [1, 2], é: {}}",
                            "'*'", "[]"};
    return *EditableYamlText(fmt::format("v: {}", values.at(random_() % values.size())))
                .find({"v"});
  }
  void touch(std::uint32_t begin, std::uint32_t end) {
    if (end == 0) return;  // an earlier edit made it
    for (auto line = text_.source().position(begin).line; line <= text_.source().position(end).line;
         ++line)
      touched_lines_.insert(line);
  }

  void edit() {
    std::vector<KeyPath> paths;
    KeyPath path;
    add_key_paths(root_, path, paths);
    path = paths[random_() % paths.size()];
    const YamlValue& map = *find_node(root_, {path.begin(), path.end() - 1});
    const MapEntry& entry =
        *std::ranges::find(map.entries, path.back(), [](const MapEntry& e) { return e.key.text; });
    const auto choice = random_() % 4;
    const std::string resized = resized_range(path.back(), 90 + random_() % 900);
    TreeEdit edit{TreeEdit::Kind::replace, path, random_value()};
    if (choice == 1) {
      edit.kind = TreeEdit::Kind::insert;
      edit.other_key = random_() % 3 == 0 ? "" : path.back();
      edit.path.back() = fmt::format("new-{}", random_());
    } else if (choice == 2 && map.entries.size() > 1) {
      edit.kind = TreeEdit::Kind::erase;
    } else if (choice == 3 && !resized.empty()) {
      edit = {TreeEdit::Kind::rename, path, {}, resized};
    }
    // The entries of a flow map share its lines, and the first of a list item shares the dash.
    const bool is_in_line = map.span.end > 0 && (text_.is_flow_style(map) || path.size() > 2);
    if (edit.kind == TreeEdit::Kind::insert && is_in_line) touch(map.span.begin, map.span.begin);
    if (map.span.end > 0 && text_.is_flow_style(map)) touch(map.span.begin, map.span.end);
    if (edit.kind == TreeEdit::Kind::erase && path.size() > 2 && &entry == map.entries.data())
      touch(map.entries[1].key.span.begin, map.entries[1].key.span.end);
    if (edit.kind != TreeEdit::Kind::insert)
      touch(entry.key.span.begin, std::max(entry.key.span.end, entry.value.span.end));
    apply_edits({edit}, root_);
    clear_spans_of_new_values(edit);
  }
  /// Those of a new value are not of this text.
  void clear_spans_of_new_values(TreeEdit edit) {
    if (edit.kind != TreeEdit::Kind::replace && edit.kind != TreeEdit::Kind::insert) return;
    const std::function<void(YamlValue&)> clear = [&](YamlValue& value) {
      value.span = {};
      std::ranges::for_each(value.items, clear);
      for (MapEntry& inner : value.entries) clear(inner.key), clear(inner.value);
    };
    clear(edit.value);
    edit.kind = TreeEdit::Kind::replace;
    apply_edits({edit}, root_);
  }

  const EditableYamlText& text_;
  YamlValue root_;
  std::mt19937 random_;
  std::set<std::size_t> touched_lines_;
};

TEST(Splice, RandomEditsOfTheLibraryKeepTheOtherLines) {
  const std::vector<std::string> names = library_topology_names();
  for (unsigned seed = 0; seed < 1000; ++seed) {
    const std::string& name = names[seed % names.size()];
    SCOPED_TRACE(fmt::format("{}, seed {}", name, seed));
    const EditableYamlText original(read_text_file(library_topology_path(name), 1U << 20U).text);
    const RandomEditor editor(original, seed);
    YamlValue patched = original.root();
    apply_edits(diff_trees(original.root(), editor.root()), patched);
    ASSERT_TRUE(are_equal_trees(patched, editor.root()));

    EditableYamlText text = original;
    ASSERT_TRUE(splice(text, editor.root())) << to_flow_yaml(editor.root());
    ASSERT_TRUE(are_equal_trees(EditableYamlText(text.text()).root(), editor.root()));
    const std::vector<std::string> before = lines_of(original.text());
    const std::vector<std::string> after = lines_of(text.text());
    auto next = after.begin();
    for (std::size_t line = 1; line <= before.size(); ++line) {
      if (editor.is_touched(line)) continue;
      next = std::find(next, after.end(), before[line - 1]);
      ASSERT_NE(next, after.end()) << "line " << line << " is lost in\n" << text.text();
      ++next;
    }
  }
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
