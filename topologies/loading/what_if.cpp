#include "topologies/loading/what_if.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/document/names.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/without.hpp"
#include "topologies/reading/paths.hpp"

namespace nines {
namespace {

Place shifted_by(Place place, std::uint32_t by) { return {place.begin + by, place.end + by}; }

class Changer {
 public:
  explicit Changer(Loaded loaded) : now_{std::move(loaded)} {}

  Changed change(const WhatIf& what_if) {
    std::vector<Assignment> of_single_parts;
    for (const std::string& text : what_if.set) {
      std::optional<Assignment> assignment = read(text);
      if (assignment && !set_as_written(*assignment))
        of_single_parts.push_back(std::move(*assignment));
    }
    const bool writes_out = !of_single_parts.empty() || !what_if.without.empty();
    if (writes_out && of_single_parts.size() < what_if.set.size()) load();
    const Topology* const whole = before_removal(what_if);
    if (writes_out && whole == nullptr && problems_.empty()) return std::move(now_);
    if (writes_out && whole != nullptr) {
      const Node as_written = std::exchange(loaded().root, written_out(*whole));
      for (const Assignment& assignment : of_single_parts) set_written_out(assignment, as_written);
      take_away(what_if.without);
    }
    add_title(what_if);
    if (problems_.empty()) load();
    while (problems_.empty() && !what_if.without.empty() && drop_idle(loaded(), now_.gone)) load();
    if (problems_.empty()) return std::move(now_);
    return {{.source = loaded().source, .diagnostics = problems_.sorted()}, now_.gone, true};
  }

 private:
  struct Assignment {
    NamedAt path;
    Node value;
  };

  Loaded& loaded() { return now_.loaded; }
  void load() {
    loaded() = load_topology(loaded().source, std::move(loaded().root), loaded().files);
  }
  /// The argument of an option, as a line behind the file.
  NamedAt add_option(const std::string& option, const std::string& text) {
    const auto begin =
        loaded().source.add_option(option + text) + static_cast<std::uint32_t>(option.size());
    return {text, {begin, begin + static_cast<std::uint32_t>(text.size())}};
  }

  std::optional<Assignment> read(const std::string& text) {
    const Place place = add_option("--set ", text).place;
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || equals == 0 || equals + 1 == text.size()) {
      problems_.add(place, fmt::format("--set is \"{}\"; expected a path, = and a value", text),
                    "write web.need=2");
      return std::nullopt;
    }
    const std::string key = "value: ";
    const auto end = place.begin + static_cast<std::uint32_t>(equals);
    const auto by = end + 1 - static_cast<std::uint32_t>(key.size());
    Diagnostics wrong;
    Node read = read_document(Source("", key + text.substr(equals + 1)), wrong);
    for (const Diagnostic& one : wrong.sorted())
      problems_.add(shifted_by(one.place, by), one.message, one.hint);
    if (!wrong.empty()) return std::nullopt;
    read.shift(by);
    return Assignment{
        {text.substr(0, text.find_last_not_of(' ', equals - 1) + 1), {place.begin, end}},
        read.entries.front().value};
  }

  static FoundPaths find(const Node& root, const Assignment& assignment) {
    const bool is_whole = assignment.value.kind == Node::Kind::map;
    return find_paths(root, assignment.path.name, is_whole ? NewName::allowed : NewName::refused);
  }

  void set(const std::vector<DocumentPath>& paths, const Node& value) {
    std::vector<Change> changes = changes_at(paths, value);
    for (Change& change : changes) change.has_place = true;
    make_changes(changes, loaded().root);
  }

  /// Whether a pattern sets a key whose meaning depends on the position in a range, and matches
  /// each range wholly or not at all. Set for single components, all would be the first.
  bool is_for_whole_ranges(const std::string& text, const std::vector<DocumentPath>& paths) {
    const KeyPath& keys = paths.front().keys;
    if (keys.size() < 3 || keys[0] != "components") return false;
    const bool by_position = keys[2] == "domain" ||
                             (keys.size() == 3 && (keys[2] == "runs_on" || keys[2] == "cost")) ||
                             keys.back() == "hosts" || keys.back() == "owned";
    const std::string rest =
        text.starts_with("components.") ? text.substr(text.find('.') + 1) : text;
    const std::string pattern = rest.substr(0, rest.find('.'));
    return by_position &&
           std::ranges::all_of(
               loaded().root.find("components")->entries, [&](const MapEntry& entry) {
                 std::string problem;
                 return std::ranges::all_of(
                     expanded(entry.key.text, problem), [&](const std::string& name) {
                       return matches(pattern, name) == matches(pattern, entry.key.text);
                     });
               });
  }

  /// The topology before parts are taken away. It may have errors that their removal resolves.
  const Topology* before_removal(const WhatIf& what_if) {
    const auto may_go_away = [](const Diagnostic& one) {
      return one.unused || one.too_small ||
             one.message.find(" has no effect") != std::string::npos ||
             one.message.find(" numbers; group '") != std::string::npos;
    };
    if (!loaded().draft) return loaded().topology.get();
    const bool may_work =
        loaded().never_stands ||
        (!what_if.without.empty() && std::ranges::all_of(loaded().diagnostics, may_go_away));
    return may_work ? &*loaded().draft : nullptr;
  }

  /// False: it may mean single components of a range, or keys that they have by their type.
  bool set_as_written(const Assignment& assignment) {
    const std::string& text = assignment.path.name;
    const std::vector<DocumentPath> paths = find(loaded().root, assignment).paths;
    const bool may_mean_more = text.find('*') != std::string::npos && !text.starts_with("types.");
    if (paths.empty() || (may_mean_more && !is_for_whole_ranges(text, paths))) return false;
    set(paths, assignment.value);
    return true;
  }

  void set_written_out(const Assignment& assignment, const Node& as_written) {
    const FoundPaths found = find(loaded().root, assignment);
    if (!found.paths.empty() && found.paths.front().keys.back() == "part") {
      return problems_.add(
          assignment.path.place,
          "a part is set for an entry as the file writes it, not for single components of it", "");
    }
    if (!found.paths.empty()) return set(found.paths, assignment.value);
    // Only the file has types and ranges.
    const Diagnostic other = find(as_written, assignment).problem;
    const Diagnostic& problem =
        other.place.begin > found.problem.place.begin ? other : found.problem;
    problems_.add(shifted_by(problem.place, assignment.path.place.begin), problem.message,
                  problem.hint);
  }

  void take_away(const std::vector<std::string>& texts) {
    std::vector<NamedAt> names;
    for (const std::string& text : texts) names.push_back(add_option("--without ", text));
    if (!names.empty()) now_.gone = nines::take_away(loaded().root, names, problems_);
  }

  void add_title(const WhatIf& what_if) {
    std::vector<std::string> parts = what_if.set;
    for (const std::string& name : what_if.without) parts.push_back("without " + name);
    std::string title = joined(parts, "; ");
    std::ranges::replace_if(
        title, [](unsigned char c) { return c < ' '; }, ' ');
    if (const Node* const own = loaded().root.find("title"))
      title = fmt::format("{} ({})", own->text, title);
    make_changes({{{"title"}, {Node::Kind::scalar, title}, {}}}, loaded().root);
  }

  Changed now_;
  Diagnostics problems_;  ///< of the options
};

}  // namespace

Changed changed(Loaded loaded, const WhatIf& what_if) {
  if (what_if.empty() || loaded.root.kind != Node::Kind::map) return {std::move(loaded)};
  return Changer(std::move(loaded)).change(what_if);
}

}  // namespace nines
