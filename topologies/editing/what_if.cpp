#include "topologies/editing/what_if.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/hosting_keys.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/document_paths.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/removal.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

SourceSpan shift_span(SourceSpan span, std::uint32_t offset) {
  return {span.begin + offset, span.end + offset};
}

/// Edits the expanded document, so that a host is removed with its disks.
void tie_disks_to_their_hosts(const Topology& topology, YamlValue& root) {
  std::vector<DocumentChange> changes;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->is_disk_array) continue;
    for (const std::size_t c : group.component_members()) {
      const KeyPath runs_on{"components", topology.components[c].name, "runs_on"};
      const YamlValue* const keys = find_node(root, runs_on);
      const YamlValue* const host = keys != nullptr ? keys->find("first_host") : nullptr;
      if (host != nullptr && topology.components[c].spec->runs_on->moves.is(false))
        changes.push_back({{runs_on[0], runs_on[1], runs_on[2], "hosts"}, *host, {}});
    }
  }
  apply_changes(changes, root);
}

class WhatIfEditor {
 public:
  explicit WhatIfEditor(LoadResult loaded) : result_{std::move(loaded)} {}

  WhatIfResult apply(const WhatIf& what_if) {
    std::vector<SetOption> deferred;
    for (const std::string& text : what_if.assignments) {
      std::optional<SetOption> assignment = parse_set_option(text);
      if (assignment && !try_set_in_original_document(*assignment))
        deferred.push_back(std::move(*assignment));
    }
    for (const std::string& text : what_if.removals)
      request_removal(append_option_to_source("--without ", text));
    const bool needs_expansion = !deferred.empty() || !removals_.empty();
    if (needs_expansion && deferred.size() < what_if.assignments.size()) reload();
    const Topology* const topology = needs_expansion ? topology_if_valid_or_fixable() : nullptr;
    if (needs_expansion && topology == nullptr && option_errors_.empty()) return std::move(result_);
    if (topology != nullptr) {
      const YamlValue original =
          std::exchange(current_load_result().root, to_expanded_document(*topology));
      for (const SetOption& assignment : deferred) set_in_expanded_document(assignment, original);
      if (!removals_.empty()) {
        tie_disks_to_their_hosts(*topology, current_load_result().root);
        result_.removed_labels =
            remove_entries(current_load_result().root, removals_, option_errors_);
      }
    }
    append_changes_to_title(what_if);
    if (option_errors_.empty()) reload();
    while (option_errors_.empty() && !removals_.empty() &&
           remove_unused_keys_and_entries(current_load_result(), result_.removed_labels))
      reload();
    if (option_errors_.empty()) return std::move(result_);
    return {{.source = current_load_result().source, .errors = option_errors_.sorted()},
            result_.removed_labels,
            true};
  }

 private:
  struct SetOption {
    LocatedName path;
    YamlValue value;
  };

  LoadResult& current_load_result() { return result_.loaded; }
  void reload() {
    current_load_result() =
        load_topology(current_load_result().source, std::move(current_load_result().root),
                      current_load_result().data_files);
  }
  /// Appends a command-line option to the source text, and returns its argument with its span.
  LocatedName append_option_to_source(const std::string& option, const std::string& text) {
    const auto begin = current_load_result().source.append_cli_option(option + text) +
                       static_cast<std::uint32_t>(option.size());
    return {text, {begin, begin + static_cast<std::uint32_t>(text.size())}};
  }

  std::optional<SetOption> parse_set_option(const std::string& text) {
    const SourceSpan span = append_option_to_source("--set ", text).span;
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || equals == 0 || equals + 1 == text.size()) {
      option_errors_.add_error(span, Message("--set is \"{}\"; expected PATH=VALUE", text),
                               write_hint("web.min_healthy=2"));
      return std::nullopt;
    }
    const std::string key = "value: ";
    const auto end = span.begin + static_cast<std::uint32_t>(equals);
    const auto offset = end + 1 - static_cast<std::uint32_t>(key.size());
    Diagnostics errors;
    YamlValue parsed = parse_yaml(SourceText("", key + text.substr(equals + 1)), errors);
    for (const Diagnostic& diagnostic : errors.sorted()) {
      option_errors_.add_error(shift_span(diagnostic.span, offset), diagnostic.message,
                               diagnostic.hint);
    }
    if (!errors.empty()) return std::nullopt;
    parsed.shift_spans(offset);
    return SetOption{
        {text.substr(0, text.find_last_not_of(' ', equals - 1) + 1), {span.begin, end}},
        parsed.entries.front().value};
  }

  static KeyPathMatches find_paths_to_set(const YamlValue& root, const SetOption& assignment) {
    const bool is_map = assignment.value.kind == YamlValue::Kind::map;
    return find_document_paths(root, assignment.path.name,
                               is_map ? UndeclaredNamePolicy::allow : UndeclaredNamePolicy::reject);
  }

  void assign(const std::vector<DocumentPath>& paths, const YamlValue& value) {
    std::vector<DocumentChange> changes =
        make_document_changes(paths, value, current_load_result().root);
    for (DocumentChange& change : changes) {
      change.keeps_source_span_of_value = true;
      if (removes_entry(change)) request_removal({join(change.path, "."), value.span});
      if (const auto error = find_range_edit_error(change, current_load_result().root))
        return option_errors_.add_error(error->span, error->message, error->hint);
    }
    std::erase_if(changes, removes_entry);
    apply_changes(changes, current_load_result().root);
  }

  /// Queues a name, a pattern or each member of a range for removal after all assignments.
  void request_removal(const LocatedName& name) {
    Message problem;
    for (std::string& member : expand_name_range(name.name, problem))
      removals_.push_back({std::move(member), name.span});
    if (problem.empty()) return;
    option_errors_.add_error(name.span,
                             Message("'{}' is not a valid name: {}", name.name, problem));
  }

  /// True if the value at `keys` means something different for each position in a name range.
  static bool depends_on_range_position(const KeyPath& keys) {
    if (keys.size() < 3 || keys[0] != "components") return false;
    return keys[2] == "domain" ||
           (keys.size() == 3 && (keys[2] == "runs_on" || keys[2] == "cost")) ||
           (keys.size() > 3 && keys[2] == "runs_on" &&
            (keys[3] == "anti_affinity" || keys[3] == "affinity" || keys[3] == "spread" ||
             keys[3] == "preferred_hosts")) ||
           keys.back() == "hosts" || keys.back() == "owned";
  }

  /// True if the glob sets a key that depends on the position in a name range, and matches all or
  /// none of each range. Such a key must be set before expansion, which loses the positions.
  bool must_set_before_range_expansion(const std::string& text,
                                       const std::vector<DocumentPath>& paths) {
    if (!depends_on_range_position(paths.front().keys)) return false;
    const std::string rest =
        text.starts_with("components.") ? text.substr(text.find('.') + 1) : text;
    const std::string pattern = rest.substr(0, rest.find('.'));
    return std::ranges::all_of(
        current_load_result().root.find("components")->entries, [&](const MapEntry& entry) {
          return std::ranges::all_of(members_of(entry.key.text), [&](const std::string& name) {
            return matches_glob(pattern, name) == matches_glob(pattern, entry.key.text);
          });
        });
  }

  /// True if the expanded form of an invalid topology has the same errors. The errors then concern
  /// the design, such as a RAID 10 with seven disks, and expansion drops no invalid value.
  static bool expansion_keeps_errors(const LoadResult& loaded) {
    const Topology& topology = *loaded.partial_topology;
    if (topology.resolved_document->has_invalid_components ||
        std::ranges::count(topology.components, nullptr, &TopologyComponent::kind) > 0)
      return false;
    const LoadResult expanded =
        load_topology(loaded.source, to_expanded_document(topology), loaded.data_files);
    return std::ranges::all_of(loaded.errors, [&](const Diagnostic& error) {
      return std::ranges::count(expanded.errors, error.message, &Diagnostic::message) > 0;
    });
  }

  /// Returns the topology, or the partial one if the changes may fix all its errors; else null.
  const Topology* topology_if_valid_or_fixable() {
    const auto is_fixable = [](const Diagnostic& diagnostic) {
      using enum DiagnosticKind;
      return contains(std::array{unused_entry, host_capacity, ineffective_key, list_length},
                      diagnostic.kind);
    };
    if (!current_load_result().partial_topology) return current_load_result().topology.get();
    const bool is_usable =
        current_load_result().is_down_when_healthy ||
        (!removals_.empty() && (std::ranges::all_of(current_load_result().errors, is_fixable) ||
                                expansion_keeps_errors(current_load_result())));
    return is_usable ? &*current_load_result().partial_topology : nullptr;
  }

  /// Applies `assignment` to the document as written. Returns false if that must wait for
  /// expansion, because the path may refer to single components of a name range or inherited keys.
  bool try_set_in_original_document(const SetOption& assignment) {
    const std::string& text = assignment.path.name;
    const std::vector<DocumentPath> paths =
        find_paths_to_set(current_load_result().root, assignment).paths;
    const bool has_wildcard = text.contains('*') && !text.starts_with("types.");
    if (paths.empty() || (has_wildcard && !must_set_before_range_expansion(text, paths)))
      return false;
    const KeyPath& keys = paths.front().keys;
    // Expansion makes the inherited keys of a range's members reachable, but drops types and parts.
    const bool names_inherited_keys = keys.size() == 3 && is_inheritance_key(keys[2]);
    const bool is_key_of_range_member =
        keys.size() > 2 && allows_name_ranges(keys[0]) &&
        current_load_result().root.find(keys[0])->find(keys[1]) == nullptr;
    const bool needs_positions = depends_on_range_position(keys) && text.contains('[');
    if (is_key_of_range_member && !names_inherited_keys && !needs_positions) return false;
    assign(paths, assignment.value);
    return true;
  }

  void set_in_expanded_document(const SetOption& assignment, const YamlValue& original) {
    const KeyPathMatches found = find_paths_to_set(current_load_result().root, assignment);
    if (!found.paths.empty() && found.paths.front().keys.back() == "part") {
      return option_errors_.add_error(assignment.path.span,
                                      "'part' cannot be set through a pattern",
                                      "write the name of a component or a range");
    }
    if (!found.paths.empty()) return assign(found.paths, assignment.value);
    // The path may name a type or range, so try the unexpanded document; report the deeper error.
    const KeyPathMatches other = find_paths_to_set(original, assignment);
    const bool prefers_other =
        other.is_outside_range || other.error.span.begin > found.error.span.begin;
    const Diagnostic& problem = prefers_other ? other.error : found.error;
    option_errors_.add_error(shift_span(problem.span, assignment.path.span.begin), problem.message,
                             problem.hint);
  }

  void append_changes_to_title(const WhatIf& what_if) {
    std::vector<std::string> parts = what_if.assignments;
    for (const std::string& name : what_if.removals) parts.push_back("without " + name);
    std::string title = join(parts, "; ");
    std::ranges::replace_if(
        title, [](unsigned char c) { return c < ' '; }, ' ');
    if (const YamlValue* const old_title = current_load_result().root.find("title"))
      title = fmt::format("{} ({})", old_title->text, title);
    apply_changes({{{"title"}, {YamlValue::Kind::scalar, title}, {}}}, current_load_result().root);
  }

  WhatIfResult result_;
  std::vector<LocatedName> removals_;
  Diagnostics option_errors_;
};

}  // namespace

WhatIfResult apply_what_if(LoadResult loaded, const WhatIf& what_if) {
  if (what_if.empty() || loaded.root.kind != YamlValue::Kind::map) return {std::move(loaded)};
  return WhatIfEditor(std::move(loaded)).apply(what_if);
}

}  // namespace nines
