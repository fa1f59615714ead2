#include "topologies/reading/types.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "models/mechanisms/failing.hpp"
#include "topologies/document/document.hpp"

namespace nines {
namespace {

/// The record of one kind, with the keys that all components have.
const Record& record_of_kind(const Kind& kind) {
  static const std::map<std::string, Record> records = [] {
    std::map<std::string, Record> made;
    for (const Kind& each : all_kinds()) {
      Record record = each.record;
      if (section_of(each) == "components") {
        record.parameters.push_back(*find_parameter(component_record(), "kind"));
      }
      for (const char* key : {"type", "part"}) {
        record.parameters.push_back(*find_parameter(component_record(), key));
      }
      made.emplace(each.record.name, std::move(record));
    }
    return made;
  }();
  return records.at(kind.record.name);
}

bool is_none(const Node& node) {
  return node.kind == Node::Kind::scalar && !node.quoted && node.text == "none";
}

void erase_key(Node& map, const std::string& key) {
  std::erase_if(map.entries, [&](const auto& entry) { return entry.key.text == key; });
}

/// Keys that the language has, or names that people give, as those of failure modes.
enum class Keys : unsigned char { of_the_language, of_people };

/// `base` with all that `over` says laid over it, map by map. `none` removes, `null` says nothing;
/// one of several keys that exclude one another (mttf, afr, …) replaces the others.
Node merged(const Node& base, const Node& over, Keys keys = Keys::of_the_language) {
  if (over.kind != Node::Kind::map || base.kind != Node::Kind::map) return over;
  Node result = base;
  result.place = over.place;
  for (const auto& [key, value] : over.entries) {
    if (is_written_null(value) && keys == Keys::of_the_language) continue;
    for (const auto& set : failure_mode_record()->exactly_one_of) {
      if (std::ranges::find(set, key.text) == set.end()) continue;
      for (const std::string& other : set) {
        if (other != key.text) erase_key(result, other);
      }
    }
    const auto at = std::ranges::find_if(result.entries, [&name = key.text](const MapEntry& entry) {
      return entry.key.text == name;
    });
    if (at == result.entries.end()) {
      result.entries.push_back({key, value});
    } else {
      Node combined = merged(at->value, value,
                             key.text == "failures" ? Keys::of_people : Keys::of_the_language);
      *at = {key, std::move(combined)};
    }
  }
  return result;
}

bool has_none(const Node& node) {
  return std::ranges::any_of(node.entries, [](const auto& entry) {
    return is_none(entry.value) || has_none(entry.value);
  });
}

/// Takes out what `none` removes, at every depth.
void drop_none(Node& node) {
  std::erase_if(node.entries, [](const auto& entry) { return is_none(entry.value); });
  for (auto& [key, value] : node.entries) drop_none(value);
}

/// A round figure. The availability is the same with any other; the number of outages is not.
constexpr const char* kRepairBesideAvailability = "1h";

/// A mode that states an availability and no time to repair.
bool lacks_repair(const MapEntry& mode) {
  const auto has = [&](const std::string& key) { return mode.value.find(key) != nullptr; };
  return has("availability") &&
         std::ranges::none_of(failure_mode_record()->exactly_one_of.back(), has);
}

bool lacks_repairs(const Node& component) {
  const Node* const failures = component.find("failures");
  return failures != nullptr && std::ranges::any_of(failures->entries, lacks_repair);
}

void add_usual_repairs(Node& component) {
  for (auto& [key, failures] : component.entries) {
    for (MapEntry& mode : failures.entries) {
      if (key.text != "failures" || !lacks_repair(mode)) continue;
      const Place place = mode.key.place;
      mode.value.entries.push_back({{Node::Kind::scalar, "mttr", false, place},
                                    {Node::Kind::scalar, kRepairBesideAvailability, false, place}});
    }
  }
}

Node with_inherited(const Node& type, const Node& types, int deep) {
  constexpr int kMostSteps = 100;  // they may lead in a circle
  const Node* const like = type.find("like");
  const Node* const other = like == nullptr ? nullptr : types.find(like->text);
  if (other == nullptr || deep == kMostSteps) return type;
  return laid_over(with_inherited(*other, types, deep + 1), type);
}

}  // namespace

Node laid_over(const Node& other, const Node& type) {
  Node own = type;
  erase_key(own, "like");
  return merged(other, own);
}

Node whole_type(const Node& type, const Node& types) {
  Node whole = with_inherited(type, types, 0);
  drop_none(whole);
  return whole;
}

Types::Types(const Node* types, Checker& checker, Diagnostics& diagnostics)
    : checker_(checker), diagnostics_(diagnostics) {
  if (types == nullptr) return;
  for (const MapEntry& type : types->entries) {
    const auto& [key, value] = type;
    checker_.name(key);
    types_.emplace(key.text, &type);
    if (const Node* kind = value.find("kind")) {
      diagnostics_.add(
          kind->place, fmt::format("type '{}' has a 'kind'", key.text),
          fmt::format("the kind belongs to the component: write web-1: {{kind: {}, type: {}}}",
                      kind->kind == Node::Kind::scalar ? kind->text : "node", key.text));
    }
  }
}

Node Types::resolved_type(const NamedAt& type, std::vector<std::string> chain) {
  Node empty;
  empty.kind = Node::Kind::map;
  const auto it = types_.find(type.name);
  if (it == types_.end()) {
    std::vector<std::string> names;
    for (const auto& [name, entry] : types_) names.push_back(name);
    diagnostics_.add(type.place, fmt::format("no type is called '{}'", type.name),
                     suggest(type.name, names));
    return empty;
  }
  if (std::ranges::find(chain, type.name) != chain.end()) {
    std::string circle;
    for (const std::string& name : chain) circle += name + " → ";
    diagnostics_.add(type.place,
                     fmt::format("types extend one another in a circle: {}{}", circle, type.name));
    return empty;
  }
  used_types_.insert(type.name);
  chain.push_back(type.name);
  const Node& own = it->second->value;
  const Node* like = own.find("like");
  if (like == nullptr || like->kind != Node::Kind::scalar) return own;
  Node base = resolved_type({like->text, like->place}, chain);
  Node result = merged(base, own);
  erase_key(result, "like");
  return result;
}

Node Types::with_part(const Node& map) {
  const Node* const name = map.find("part");
  if (name == nullptr || name->kind != Node::Kind::scalar || is_none(*name)) return map;
  if (const CataloguePart* const part = find_part(name->text)) {
    parts_.emplace(part, name->place);
    return merged(part->keys, map);
  }
  std::vector<std::string> names;
  for (const CataloguePart& part : catalogue_parts()) names.push_back(part.name);
  diagnostics_.add(name->place, fmt::format("the catalogue has no part '{}'", name->text),
                   suggest(name->text, names));
  return map;
}

ResolvedMap Types::component(const Node& key, const Node& value, const Kind* kind) {
  const Node* const type = value.find("type");
  const bool typed = type != nullptr && type->kind == Node::Kind::scalar;
  const bool as_written =
      !typed && !has_none(value) && value.find("part") == nullptr && !lacks_repairs(value);
  Node changed;
  if (!as_written) {
    changed = typed ? merged(resolved_type({type->text, type->place}, {}), value) : value;
    if (typed) erase_key(changed, "like");
    changed = with_part(changed);
    drop_none(changed);
    add_usual_repairs(changed);
  }
  const Node& node = as_written ? value : changed;
  std::string what = fmt::format("{} '{}'", noun_of(kind), key.text);
  if (const Node* const word = node.find("kind"); kind == nullptr && word != nullptr) {
    kind = find_kind(word->text);
    what = "a " + (kind != nullptr ? kind->record.name : "component");
  }
  // Without a kind it is checked as any component, so that the message comes with the others.
  const Record& record = kind != nullptr ? record_of_kind(*kind) : component_record();
  return {
      {key.text, key.place}, std::make_shared<Settings>(checker_.record(node, record, what)), kind};
}

void Types::check_unused() {
  for (const auto& [name, type] : types_) {
    if (used_types_.count(name) != 0) continue;
    Node resolved = with_part(resolved_type({name, type->key.place}, {}));
    drop_none(resolved);
    add_usual_repairs(resolved);
    if (resolved.kind == Node::Kind::map) checker_.record(resolved, type_record(), "a type");
  }
}

}  // namespace nines
