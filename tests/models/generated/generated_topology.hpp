// Generates random topologies with any policy and mechanism. Keys are drawn from the schema, so a
// new key is covered automatically. Include topology_generator.hpp, which adds the recipes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/standard_spellings.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {

/// A template so that clang accepts an empty vector of them while `YamlNode` is incomplete.
template <class Node>
struct NamedNode {
  std::string first;
  Node second;
};

/// A node of the YAML document being generated: either literal text or an ordered map.
struct YamlNode {
  std::string text = {};
  const MapSchema* schema = nullptr;  ///< keys that this map may have; null: not tracked
  std::vector<NamedNode<YamlNode>> entries = {};

  bool has(const std::string& key) const {
    return std::any_of(entries.begin(), entries.end(),
                       [&](const auto& k) { return k.first == key; });
  }
  /// Returns the value of `key`, inserting an empty one if the key is absent.
  YamlNode& operator[](const std::string& key) {
    for (auto& [name, value] : entries) {
      if (name == key) return value;
    }
    return entries.emplace_back(key, YamlNode{}).second;
  }
  YamlNode& operator=(const char* value) {
    *this = YamlNode{value};
    return *this;
  }
  void remove(const std::string& key) {
    std::erase_if(entries, [&](const auto& k) { return k.first == key; });
  }
  /// Returns the node as one line of flow-style YAML.
  std::string to_yaml() const {
    if (schema == nullptr && entries.empty()) return text;
    std::string out;
    for (const auto& [key, value] : entries) {
      out +=
          fmt::format("{}{}: {}", out.empty() ? "" : ", ", quote_if_needed(key), value.to_yaml());
    }
    return "{" + out + "}";
  }
  static std::string quote_if_needed(const std::string& name) {
    return name.find('[') == std::string::npos ? name : "\"" + name + "\"";
  }
};

/// Identifies a key wherever it may be written, since keys of one name differ in their help.
inline std::string identity_of(const Parameter& p) { return p.key + ": " + p.help; }

/// A key of the language, or one of its keywords.
struct LanguageItem {
  std::vector<std::string> path;  ///< the identities of the keys above it, then its own
  std::string value;              ///< empty: any
  std::string label;              ///< "groups.balance=sticky"
};

class GeneratedTopology {
 public:
  /// Starts from a valid topology. `text()` is empty if it does not load.
  GeneratedTopology(std::uint64_t seed, const YamlValue& document)
      : random_(seed), policy_(all_policies().front()) {
    accept_if_valid(to_node(document, &document_schema()), "");
  }

  /// Generates a group with `policy`, then tries `attempts` times to add a feature or random key.
  GeneratedTopology(std::uint64_t seed, const Policy& policy, int attempts = 16)
      : random_(seed), policy_(policy) {
    for (int i = 0; i < 500 && text_.empty(); ++i) try_generate_base_topology();
    for (int i = 0; i < attempts && !text_.empty(); ++i)
      i % 2 == 0 ? add_random_feature() : add_random_key();
  }

  /// Returns the YAML, or "" if no valid topology could be generated for the policy.
  const std::string& text() const { return text_; }
  const Topology& topology() const { return *load_result_.topology; }
  /// Returns the names of the features and keys that were added, such as "work", "groups.balance".
  const std::vector<std::string>& added_feature_names() const { return added_feature_names_; }

  /// Returns the schema keys in use, such as "groups.balance" or "components.failures.mttf".
  /// With `only_maps`, returns only keys whose value is a map, as is the case for mechanisms.
  std::set<std::string> used_schema_keys(bool only_maps = false) const {
    YamlNode root = root_;
    std::vector<std::pair<std::string, YamlNode*>> maps;
    collect_maps(root, "", maps);
    std::set<std::string> found{"policy " + policy_.schema.name};
    for (const auto& [path, map] : maps) {
      for (const auto& [key, value] : map->entries) {
        const Parameter* const p = find_parameter(*map->schema, key);
        if (only_maps && value.entries.empty()) continue;
        found.insert(path + key);
        if (!only_maps && p != nullptr && !p->allowed_keywords.empty()) {
          found.insert(path + key + " " + value.to_yaml());
        }
      }
    }
    return found;
  }

  /// Gives a random key a new value. Returns false, changing nothing, if it finds no valid change.
  bool mutate_random_value() {
    YamlNode root = root_;
    std::vector<std::pair<std::string, YamlNode*>> maps;
    collect_maps(root, "", maps);
    YamlNode& map = *pick(maps).second;
    if (map.entries.empty()) return false;
    auto& [key, value] = map.entries[static_cast<std::size_t>(
        random_int(0, static_cast<int>(map.entries.size()) - 1))];
    const Parameter* const p = find_parameter(*map.schema, key);
    if (p == nullptr || p->referenced_kinds == NameKinds{NameKind::component, NameKind::group} ||
        key == "policy")
      return false;
    const std::string before = value.to_yaml();
    value = random_value(*p);
    return value.to_yaml() != before && accept_if_valid(std::move(root), "");
  }

  /// Tries once to write `item`, with the maps above it that are missing.
  bool try_to_use(const LanguageItem& item) {
    YamlNode root = root_;
    std::vector<std::pair<std::string, YamlNode*>> maps;
    collect_maps(root, "", maps);
    std::vector<std::pair<YamlNode*, const Parameter*>> places;
    for (auto key = item.path.rbegin(); key != item.path.rend() && places.empty(); ++key) {
      for (const auto& [path, map] : maps) {
        for (const Parameter& p : map->schema->parameters) {
          if (*key == identity_of(p)) places.emplace_back(map, &p);
        }
      }
    }
    if (places.empty()) return false;
    const auto [map, p] = pick(places);
    for (const auto& set : map->schema->exactly_one_of_keys) {
      for (const std::string& other : set) {
        if (contains(set, p->key)) map->remove(other);
      }
    }
    wanted_ = item;
    (*map)[p->key] = random_value(*p);
    // Some keys need a second one, and some exclude another.
    if (chance(30)) {
      const Parameter& other = pick(map->schema->parameters);
      if (!map->has(other.key)) (*map)[other.key] = random_value(other);
    }
    if (const std::string other = pick(map->entries).first; chance(30) && other != p->key)
      map->remove(other);
    wanted_ = {};
    return accept_if_valid(std::move(root), item.label);
  }

  /// Tries once to give a random key this distribution.
  bool try_to_use_distribution(const char* text) {
    YamlNode root = root_;
    std::vector<std::pair<std::string, YamlNode*>> maps;
    collect_maps(root, "", maps);
    YamlNode& map = *pick(maps).second;
    const Parameter& p = pick(map.schema->parameters);
    if (p.type != ValueType::distribution) return false;
    if (p.key == "time_to_failure" || p.key == "time_to_repair")
      map.remove(p.key == "time_to_failure" ? "mttf" : "mttr");
    map[p.key] = text;
    return accept_if_valid(std::move(root), text);
  }

  /// Removes as many keys as possible while the topology still loads and satisfies `predicate`.
  void shrink(const std::function<bool(const Topology&)>& predicate) {
    for (std::size_t next = 0;;) {
      std::vector<std::vector<std::size_t>> paths;
      collect_key_paths(root_, {}, paths);
      if (next >= paths.size()) return;
      const YamlNode before = root_;
      YamlNode root = root_;
      YamlNode* map = &root;
      for (std::size_t i = 0; i + 1 < paths[next].size(); ++i) {
        map = &map->entries[paths[next][i]].second;
      }
      map->entries.erase(map->entries.begin() + static_cast<std::ptrdiff_t>(paths[next].back()));
      const bool loads = accept_if_valid(std::move(root), "");
      if (loads && predicate(topology())) {
        next = 0;
      } else {
        if (loads) accept_if_valid(before, "");
        ++next;
      }
    }
  }

 private:
  using ApplyRecipe = void (*)(GeneratedTopology&, YamlNode& root);
  struct FeatureRecipe {
    const char* name;
    ApplyRecipe apply;
  };
  static const std::vector<FeatureRecipe>& feature_recipes();

  bool chance(int percent) { return random_int(1, 100) <= percent; }
  int random_int(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  template <class T>
  const T& pick(const std::vector<T>& options) {
    return options[static_cast<std::size_t>(random_int(0, static_cast<int>(options.size()) - 1))];
  }
  const char* one_of(const std::vector<const char*>& options) { return pick(options); }

  // ---- The base topology and additions to it ----

  static YamlNode to_node(const YamlValue& value, const MapSchema* schema) {
    if (schema == nullptr || value.kind != YamlValue::Kind::map) return {to_flow_yaml(value)};
    YamlNode map{{}, schema, {}};
    for (const auto& [key, inner] : value.entries) {
      const Parameter* const p = find_parameter(*schema, key.text);
      const MapSchema* const nested = p != nullptr ? p->nested_schema.get() : nullptr;
      if (nested == nullptr || p->type != ValueType::table || inner.entries.empty()) {
        map[key.text] = to_node(inner, nested);
        continue;
      }
      for (const auto& [name, entry] : inner.entries)
        map[key.text][name.text] = to_node(entry, &schema_for_entry(entry, *nested));
    }
    return map;
  }

  void try_generate_base_topology() {
    YamlNode root{{}, &document_schema(), {}};
    root["nines"] = "1";
    root["components"]["users"]["kind"] = "client";
    const ComponentKind& kind = *find_component_kind(policy_.is_disk_array ? "volume" : "node");
    const std::string member_names = fmt::format("a-[1..{}]", random_int(2, 5));
    YamlNode& a = root["components"][member_names];
    a.schema = &kind.schema;
    a["kind"] = kind.schema.name.c_str();
    a["failures"]["f"] = failure_mode("100h", "2h");
    const bool is_array = policy_.is_disk_array;
    if (is_array || (policy_.stores_data && chance(50)))
      a["failures"]["f"]["destroys_data"] = "true";
    YamlNode& group = root["groups"]["a"];
    group.schema = &policy_.schema;
    group["policy"] = policy_.schema.name.c_str();
    group["members"] = "a-*";
    add_required_and_random_keys(group, policy_.schema);
    if (is_array) group["restore"] = random_value(*find_parameter(policy_.schema, "restore"));
    YamlNode& service = root["services"]["s"];
    service.schema = &service_schema();
    service["from"] = "users";
    service["through"] = "a";
    service["workload"]["writes"] = "20/s";
    if (!policy_.buffers_writes || chance(50)) service["workload"]["reads"] = "60/s";
    if (policy_.is_look_aside_cache || policy_.buffers_writes) {
      add_nodes(root, "b-[1..2]");
      root["groups"]["b"].schema = &find_policy("active_active")->schema;
      root["groups"]["b"]["policy"] = "active_active";
      root["groups"]["b"]["members"] = "b-*";
      service["through"] = "[a, b]";
    }
    accept_if_valid(std::move(root), "");
  }

  YamlNode failure_mode(const char* mttf, const char* mttr) {
    YamlNode mode{{}, failure_mode_schema(), {}};
    mode["mttf"] = mttf;
    mode["mttr"] = mttr;
    return mode;
  }
  static const MapSchema* failure_mode_schema() {
    return find_parameter(find_component_kind("node")->schema, "failures")->nested_schema.get();
  }
  YamlNode maintenance_entry(const char* target) {
    YamlNode maintenance{
        {}, find_parameter(document_schema(), "maintenance")->nested_schema.get(), {}};
    maintenance["of"] = target;
    maintenance["when"]["every"] = "5d";
    maintenance["takes"] = "20min";
    if (!chance(30)) return maintenance;
    // Use a maintenance window that can close before all members are done.
    maintenance["when"]["hours"] = "02:00-04:00";
    maintenance["takes"] = "lognormal(median=40min p95=2h)";
    if (policy_.needs_role_handover) maintenance["clients_follow"] = "10s";
    return maintenance;
  }
  void add_nodes(YamlNode& root, const std::string& names) {
    YamlNode& nodes = root["components"][names];
    nodes.schema = &find_component_kind("node")->schema;
    nodes["kind"] = "node";
    nodes["failures"]["f"] = failure_mode("200h", "1h");
  }
  /// Returns the `components` entry that declares the members of group "a".
  static YamlNode& member_component(YamlNode& root) {
    for (auto& [name, component] : root["components"].entries) {
      if (name.starts_with("a-")) return component;
    }
    return root;
  }

  /// Makes `root` the current topology if it loads, and returns whether it did.
  bool accept_if_valid(YamlNode root, const std::string& addition_name) {
    std::string text;
    for (const auto& [key, value] : root.entries) text += key + ": " + value.to_yaml() + "\n";
    LoadResult loaded{SourceText("", "")};
    try {
      loaded = load_topology("generated.yaml", text, {});
    } catch (const std::invalid_argument&) {  // what only the compiled model can refuse
      return false;
    }
    if (!loaded.topology) return false;
    root_ = std::move(root);
    text_ = std::move(text);
    load_result_ = std::move(loaded);
    if (!addition_name.empty()) added_feature_names_.push_back(addition_name);
    return true;
  }

  static void collect_key_paths(const YamlNode& map, std::vector<std::size_t> path,
                                std::vector<std::vector<std::size_t>>& paths) {
    path.push_back(0);
    for (std::size_t i = 0; i < map.entries.size(); ++i) {
      path.back() = i;
      paths.push_back(path);
      collect_key_paths(map.entries[i].second, path, paths);
    }
  }

  void add_random_feature() {
    const FeatureRecipe& recipe = pick(feature_recipes());
    YamlNode root = root_;
    recipe.apply(*this, root);
    accept_if_valid(std::move(root), recipe.name);
  }

  /// Tries to add a random schema key to a random map of the document that lacks it.
  void add_random_key() {
    YamlNode root = root_;
    std::vector<std::pair<std::string, YamlNode*>> maps;
    collect_maps(root, "", maps);
    const auto& [path, map] = pick(maps);
    const Parameter& p = pick(map->schema->parameters);
    if (!p.unimplemented_feature.empty() || map->has(p.key) || p.key == "title" ||
        p.key == "layout")
      return;
    for (const auto& set : map->schema->exactly_one_of_keys) {
      if (std::count(set.begin(), set.end(), p.key) == 0) continue;
      for (const std::string& other : set) map->remove(other);
    }
    (*map)[p.key] = random_value(p);
    accept_if_valid(std::move(root), path + p.key);
  }
  static void collect_maps(YamlNode& map, const std::string& path,
                           std::vector<std::pair<std::string, YamlNode*>>& maps) {
    if (map.schema != nullptr && !map.schema->parameters.empty()) maps.emplace_back(path, &map);
    // Keys of a map without a schema, such as component names, are left out of the path.
    const bool has_no_schema = map.schema == nullptr;
    for (auto& [key, value] : map.entries)
      collect_maps(value, has_no_schema ? path : path + key + ".", maps);
  }

  // ---- Random values ----

  /// Adds the required keys to `map` and, in a nested map, each optional key with 20 % chance.
  void add_required_and_random_keys(YamlNode& map, const MapSchema& schema) {
    std::vector<std::string> excluded;
    for (const auto& set : schema.exactly_one_of_keys) {
      std::string chosen = pick(set);
      for (const std::string& key : set) {
        if (is_wanted(*find_parameter(schema, key))) chosen = key;
      }
      for (const std::string& key : set) {
        if (key != chosen) excluded.push_back(key);
      }
      if (!map.has(chosen)) map[chosen] = random_value(*find_parameter(schema, chosen));
    }
    for (const Parameter& p : schema.parameters) {
      const bool wanted = p.is_required || (nesting_depth_ > 0 && chance(20)) || is_wanted(p);
      const bool is_excluded = std::count(excluded.begin(), excluded.end(), p.key) > 0;
      if (wanted && !is_excluded && p.unimplemented_feature.empty() && !map.has(p.key))
        map[p.key] = random_value(p);
    }
  }

  bool is_wanted(const Parameter& p) const {
    return !wanted_.path.empty() && contains(wanted_.path, identity_of(p));
  }

  YamlNode random_value(const Parameter& p) {
    if (!wanted_.value.empty() && wanted_.path.back() == identity_of(p)) return {wanted_.value};
    switch (p.type) {
      case ValueType::map:
      case ValueType::choice:
      case ValueType::table:
      case ValueType::list:
        return random_map(p);
      case ValueType::quantity:
      case ValueType::count:
      case ValueType::number:
        return {value_near_default(p)};
      case ValueType::mean_time:
        return {one_of({"20h", "100h", "400h"})};
      case ValueType::distribution:
        return {random_distribution(p)};
      case ValueType::numbers:
        return {one_of({"[3, 2]", "[2, 1, 1]", "[4, 3, 2, 1]"})};
      case ValueType::keyword:
        return {pick(p.allowed_keywords)};
      case ValueType::boolean:
        return {one_of({"true", "false"})};
      case ValueType::hours:
        return {one_of({"08:00-18:00", "22:00-06:00"})};
      case ValueType::days:
        return {one_of({"mon-fri", "sat-sun", "wed"})};
      case ValueType::names:
      case ValueType::tagged_names:
        return {random_name_reference(p)};
      default:
        return {one_of({"f", "1", "2", "50 %", "all"})};  // types with their own syntax
    }
  }

  YamlNode random_map(const Parameter& p) {
    ++nesting_depth_;
    YamlNode inner{{}, p.nested_schema.get(), {}};
    if (p.type == ValueType::choice) {
      inner.schema = nullptr;
      const Parameter* choice = &pick(p.nested_schema->parameters);
      for (const Parameter& other : p.nested_schema->parameters) {
        if (is_wanted(other)) choice = &other;
      }
      inner[choice->key] = random_value(*choice);
    } else {
      add_required_and_random_keys(inner, *p.nested_schema);
    }
    --nesting_depth_;
    if (p.type == ValueType::list) return {"[" + inner.to_yaml() + "]"};
    if (p.type != ValueType::table) return inner;
    YamlNode table;
    table[fmt::format("x-{}", ++table_entry_count_)] = std::move(inner);
    return table;
  }

  /// Returns 1 to 3 times the default (0 or 1 if it is 0), or else a typical value for the type.
  std::string value_near_default(const Parameter& p) {
    const std::size_t digits = number_prefix_length(p.default_text);
    if (digits > 0) {
      const double default_value = *parse_number(p.default_text.substr(0, digits)).value;
      const double value = default_value > 0 ? default_value * random_int(1, 3) : random_int(0, 1);
      return fmt::format("{}{}", value, p.default_text.substr(digits));
    }
    if (p.type != ValueType::quantity) return std::to_string(random_int(1, 3));
    // The values below suit requests, and would give hundreds of failures a second.
    if (p.key == "failure_rate") return one_of({"0.01/h", "0.003/h"});
    if (p.key == "repair_rate") return one_of({"0.5/h", "0.05/h"});
    if (p.key == "mission_time") return one_of({"100h", "20d"});
    switch (p.dimension) {
      case Dimension::duration:
        return one_of({"30s", "10min", "2h", "30h", "20d"});
      case Dimension::rate:
        return one_of({"30/s", "100/s", "400/s"});
      case Dimension::fraction:
        return one_of({"5 %", "50 %", "90 %", "150 %"});
      case Dimension::size:
        return one_of({"1kB", "10GB"});
      case Dimension::throughput:
        return one_of({"50MB/s", "1Gbit/s"});
      case Dimension::writes:
        return one_of({"0 writes", "1000 writes"});
      case Dimension::money:
        return one_of({"90 USD", "4000 USD"});
      case Dimension::money_rate:
        return one_of({"90 USD/month", "4 USD/h"});
    }
    return {};
  }

  std::string random_distribution(const Parameter& p) {
    if (p.allows_crew && root_.has("crews") && chance(50)) {
      return one_of({"by(ops 20min)", "by( ops  exponential(mean=1h) )"});
    }
    return one_of({"10min", "exponential(mean=2h)", "lognormal(median=1h p95=4h)",
                   "uniform(1min 2h)", "hours(mon-fri@08:00-18:00=15min else=1h)",
                   "weibull(shape=1.5 mean=300h)", "inspection(every=10d)"});
  }

  /// Returns a random name that parameter `p` may refer to, or "users" if there is none.
  std::string random_name_reference(const Parameter& p) {
    std::vector<std::string> names;
    const auto add_names_from = [&](NameKind kind, const char* section) {
      if (!p.refers_to(kind) || !root_.has(section)) return;
      for (const auto& [name, value] : root_[section].entries) names.push_back(name);
    };
    for (const auto& [kind, section] :
         {std::pair(NameKind::group, "groups"), std::pair(NameKind::domain, "domains"),
          std::pair(NameKind::crew, "crews"), std::pair(NameKind::service, "services"),
          std::pair(NameKind::link, "links"), std::pair(NameKind::experiment, "experiments")}) {
      add_names_from(kind, section);
    }
    if (p.refers_to(NameKind::component) || p.refers_to(NameKind::member)) {
      for (const TopologyComponent& c : topology_components()) names.push_back(c.name);
      names.emplace_back("a-*");
    }
    if (p.refers_to(NameKind::failure_mode)) names.emplace_back("f");
    return names.empty() ? "users" : pick(names);
  }
  const std::vector<TopologyComponent>& topology_components() const {
    static const std::vector<TopologyComponent> none;
    return load_result_.topology ? load_result_.topology->components : none;
  }

  std::mt19937_64 random_;
  const Policy& policy_;
  YamlNode root_;
  std::string text_;
  LoadResult load_result_{SourceText("", "")};
  std::vector<std::string> added_feature_names_;
  LanguageItem wanted_;
  int nesting_depth_ = 0;
  int table_entry_count_ = 0;
};

}  // namespace nines::test
