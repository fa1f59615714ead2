#include "topologies/loading/open_ranges.hpp"

#include <algorithm>
#include <ranges>
#include <regex>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/regex.hpp"
#include "topologies/loading/types.hpp"

namespace nines {
namespace {

auto has_key(std::string_view key) {
  return [key](const MapEntry& entry) { return entry.key.text == key; };
}

/// Returns the value at `key`, which is added as an empty map if `map` has none.
YamlValue& value_to_edit(YamlValue& map, const std::string& key) {
  const auto entry = std::ranges::find_if(map.entries, has_key(key));
  if (entry != map.entries.end()) return entry->value;
  map.entries.push_back({{YamlValue::Kind::scalar, key}, {YamlValue::Kind::map}});
  return map.entries.back().value;
}

void set_text(YamlValue& map, const std::string& key, std::string text) {
  YamlValue& value = value_to_edit(map, key);
  if (value.text != text) value = {YamlValue::Kind::scalar, std::move(text)};
}

/// Returns the keys of a new component of the type `quote`, which may be `like` an old one.
YamlValue keys_of_quote(const YamlValue& root, YamlValue keys, const std::string& quote) {
  if (quote.empty()) return keys;
  YamlValue& type = value_to_edit(keys, "type");
  if (const auto item = std::ranges::find(type.items, quote, &YamlValue::text);
      item != type.items.end())
    type = YamlValue(*item);
  const YamlValue* const declared = find_node(root, {"types", quote});
  if (declared == nullptr) return keys;
  const YamlValue inherited = flatten_type(*declared, *root.find("types"));
  if (find_node(inherited, {"cost", "owned"}) != nullptr)
    set_text(value_to_edit(keys, "cost"), "owned", "0");
  if (inherited.find("age") != nullptr && keys.find("age") == nullptr) set_text(keys, "age", "0y");
  return keys;
}

/// `end` is the number after the last member.
void close_references(YamlValue& node, const OpenRange& range, std::size_t end) {
  const auto reference_in = [&](const YamlValue& value) {
    const std::optional<OpenRange> named = OpenRange::parse(value.text);
    return named && named->prefix == range.prefix && named->suffix == range.suffix ? named
                                                                                   : std::nullopt;
  };
  std::erase_if(node.items, [&](const YamlValue& item) {
    return reference_in(item) && reference_in(item)->first >= end;
  });
  if (const std::optional<OpenRange> named = reference_in(node); named && named->first < end)
    node.text = named->name(0, end - named->first);
  for (YamlValue& item : node.items) close_references(item, range, end);
  for (MapEntry& entry : node.entries) close_references(entry.value, range, end);
}

std::optional<ArrayScheme> parse_scheme(const std::string& text) {
  static const std::regex kForm =
      make_regex("([1-9][0-9]?) *(?:[+] *([1-9][0-9]?)|copies|copy|replicas|x|×)");
  std::smatch match;
  if (!std::regex_match(text, match, kForm)) return std::nullopt;
  const std::size_t number = std::stoull(match[1]);
  return match[2].matched ? ArrayScheme{number, std::stoull(match[2])} : ArrayScheme{1, number - 1};
}

/// A quote without a price would win as free, and one without a limit would seem to hold anything.
void check_quotes(const YamlValue& root, const YamlValue& keys, const OpenRange& range,
                  Diagnostics& diagnostics) {
  const auto states = [&](const std::string& quote, const KeyPath& path) {
    const YamlValue* const type = find_node(root, {"types", quote});
    return find_node(keys, path) != nullptr ||
           (type != nullptr &&
            find_node(flatten_type(*type, *root.find("types")), path) != nullptr);
  };
  for (const std::string& quote : range.quotes) {
    const YamlValue* const type = find_node(root, {"types", quote});
    if (type == nullptr && !quote.empty()) continue;  // reported elsewhere
    const SourceSpan span = (type != nullptr ? *type : keys).span;
    if (!states(quote, {"cost", "buy"}) && !states(quote, {"cost", "run"})) {
      diagnostics.add_error(span,
                            Message("'{}' has no price, so it would win as free",
                                    quote.empty() ? range.key() : quote),
                            write_hint("{}", "cost: {buy: 5000 EUR}"));
    }
    for (const KeyPath& path : {KeyPath{"capacity"},
                                {"disk_size"},
                                {"room", "cpu"},
                                {"room", "memory"},
                                {"room", "disks"},
                                {"room", "components"}}) {
      const auto other =
          std::ranges::find_if(range.quotes, [&](const std::string& q) { return states(q, path); });
      if (other != range.quotes.end() && !states(quote, path)) {
        diagnostics.add_error(span, Message("the quote '{}' lacks the '{}' that '{}' has", quote,
                                            join(path, "."), *other));
      }
    }
  }
}

std::vector<YamlValue> items_or_value(const YamlValue& node) {
  return node.items.empty() ? std::vector{node} : node.items;
}

}  // namespace

std::optional<OpenRange> OpenRange::parse(const std::string& text) {
  static const std::regex kForm = make_regex(R"(([^\[\]]*)\[([0-9]{1,6})\.\.\]([^\[\]]*))");
  std::smatch match;
  if (!text.contains("..]") || !std::regex_match(text, match, kForm)) return std::nullopt;
  const std::string first = match[2];
  return OpenRange{match[1], std::stoull(first), first.starts_with('0') ? first.size() : 0,
                   match[3]};
}

std::string OpenRange::key() const {
  return fmt::format("{}[{:0{}}..]{}", prefix, first, digits, suffix);
}

std::string OpenRange::name(std::size_t position, std::size_t count) const {
  const auto number = [&](std::size_t offset) {
    return fmt::format("{:0{}}", first + position + offset, digits);
  };
  return count == 1 ? prefix + number(0) + suffix
                    : fmt::format("{}[{}..{}]{}", prefix, number(0), number(count - 1), suffix);
}

bool OpenRange::has_member(const std::string& component) const {
  if (component.size() <= prefix.size() + suffix.size() || !component.starts_with(prefix) ||
      !component.ends_with(suffix))
    return false;
  const std::string number =
      component.substr(prefix.size(), component.size() - prefix.size() - suffix.size());
  return number.size() < 10 && number.find_first_not_of("0123456789") == std::string::npos &&
         std::stoull(number) >= first;
}

std::vector<OpenRange> find_open_ranges(const YamlValue& root) {
  std::vector<OpenRange> ranges;
  const YamlValue* const components = root.find("components");
  if (components == nullptr) return ranges;
  for (const auto& [key, keys] : components->entries) {
    std::optional<OpenRange> range = OpenRange::parse(key.text);
    if (!range || keys.kind != YamlValue::Kind::map) continue;
    const YamlValue* const type = keys.find("type");
    for (const YamlValue& quote : items_or_value(type != nullptr ? *type : YamlValue())) {
      if (std::ranges::count(range->quotes, quote.text) == 0) range->quotes.push_back(quote.text);
    }
    ranges.push_back(std::move(*range));
  }
  return ranges;
}

void check_open_ranges(const YamlValue& root, Diagnostics& diagnostics) {
  std::vector<std::string> types;
  if (const YamlValue* const declared = root.find("types")) {
    for (const MapEntry& type : declared->entries) types.push_back(type.key.text);
  }
  for (const OpenRange& range : find_open_ranges(root)) {
    const YamlValue& keys = *find_node(root, {"components", range.key()});
    for (const KeyPath& path : {KeyPath{"added"}, {"count"}, {"cost", "owned"}}) {
      const YamlValue* const value = find_node(keys, path);
      if (value == nullptr) continue;
      diagnostics.add_error(
          value->span, Message("the open range '{}' is still to be bought, so it cannot have '{}'",
                               range.key(), path.back()));
    }
    const YamlValue* const quotes = keys.find("type");
    for (const YamlValue& quote : quotes != nullptr ? quotes->items : std::vector<YamlValue>()) {
      if (!std::ranges::contains(types, quote.text)) {
        diagnostics.add_error(quote.span, Message("no type is named '{}'", quote.text),
                              suggestion_for(quote.text, types));
      }
    }
    check_quotes(root, keys, range, diagnostics);
    for (const MapEntry& other : root.find("components")->entries) {
      Message reported_elsewhere;
      const std::vector<std::string> names = expand_name_range(other.key.text, reported_elsewhere);
      if (names.empty() || !range.has_member(names.back())) continue;
      diagnostics.add_error(
          other.key.span, Message("'{}' is among the names of '{}'; start the open range after it",
                                  names.back(), range.key()));
    }
  }
}

void close_range(YamlValue& root, const OpenRange& range, const std::string& quote,
                 const std::vector<Lot>& lots) {
  std::vector<MapEntry>& entries = value_to_edit(root, "components").entries;
  auto place = std::ranges::find_if(entries, has_key(range.key()));
  const MapEntry open{place->key, keys_of_quote(root, place->value, quote)};
  place = entries.erase(place);
  std::size_t position = 0;
  for (const Lot& lot : lots) {
    MapEntry entry = open;
    entry.key.text = range.name(position, lot.count);
    if (position > 0) entry.key.span = {};  // only the first keeps the comments
    position += lot.count;
    if (lot.month) set_text(entry.value, "added", fmt::format("{}month", *lot.month));
    if (lot.domain) value_to_edit(entry.value, "domain") = *lot.domain;
    if (!lot.hosts.empty()) {
      YamlValue hosts{YamlValue::Kind::sequence};
      for (const std::string& host : lot.hosts)
        hosts.items.push_back({YamlValue::Kind::scalar, host});
      value_to_edit(value_to_edit(entry.value, "runs_on"), "hosts") =
          hosts.items.size() == 1 ? hosts.items[0] : hosts;
    }
    place = entries.insert(place, std::move(entry)) + 1;
  }
  close_references(root, range, range.first + position);
  if (root.find("layout") == nullptr) return;
  OpenRange beyond = range;
  beyond.first += position;
  std::erase_if(value_to_edit(root, "layout").entries,
                [&](const MapEntry& entry) { return beyond.has_member(entry.key.text); });
}

std::vector<ArrayScheme> read_schemes(const YamlValue& group) {
  std::vector<ArrayScheme> schemes;
  const YamlValue* const list = group.find("schemes");
  for (const YamlValue& item : items_or_value(list != nullptr ? *list : YamlValue())) {
    if (const std::optional<ArrayScheme> scheme = parse_scheme(item.text))
      schemes.push_back(*scheme);
  }
  return schemes;
}

void write_scheme(YamlValue& group, ArrayScheme scheme, bool has_one_set) {
  const YamlValue* const policy = group.find("policy");
  const std::string width = std::to_string(scheme.width());
  std::vector<std::pair<std::string, std::string>> keys{{"parity", std::to_string(scheme.parity)},
                                                        {"set_size", width}};
  if (policy != nullptr && policy->text == "pool" && scheme.data == 1) keys = {{"replicas", width}};
  if (group.find("level") != nullptr) {
    const std::string level = scheme.data == 1 ? "1" : scheme.parity == 1 ? "5" : "6";
    keys.front() = {"level", has_one_set ? level : level + "0"};
    if (has_one_set) keys.pop_back();
  }
  for (const char* const key : {"schemes", "replicas", "parity", "set_size"}) {
    if (!std::ranges::contains(keys | std::views::keys, key))
      std::erase_if(group.entries, has_key(key));
  }
  for (auto& [key, value] : keys) set_text(group, key, std::move(value));
}

void use_first_schemes(YamlValue& root, Diagnostics& diagnostics) {
  if (root.find("groups") == nullptr) return;
  for (auto& [name, group] : value_to_edit(root, "groups").entries) {
    if (group.find("schemes") == nullptr) continue;
    const YamlValue list = *group.find("schemes");
    for (const YamlValue& item : items_or_value(list)) {
      if (parse_scheme(item.text)) continue;
      diagnostics.add_error(
          item.span,
          Message("a scheme is {}; expected copies, or data and parity pieces", item.describe()),
          examples_hint({"3 copies", "4+2"}));
    }
    for (const char* const key : {"replicas", "parity", "set_size", "level"}) {
      if (const YamlValue* const value = group.find(key)) {
        diagnostics.add_error(
            value->span,
            Message("'schemes' takes the place of '{}'; expected only one of them", key));
      }
    }
    const std::vector<ArrayScheme> schemes = read_schemes(group);
    write_scheme(group, schemes.empty() ? ArrayScheme{1, 1} : schemes.front());
    for (auto& [key, value] : group.entries) {
      if (key.span.end == 0) key.span = value.span = items_or_value(list).front().span;
    }
  }
}

bool has_purchase_options(const YamlValue& root) {
  const YamlValue* const groups = root.find("groups");
  const auto has_schemes = [](const MapEntry& group) {
    return group.value.find("schemes") != nullptr;
  };
  return root.find("choices") != nullptr || !find_open_ranges(root).empty() ||
         (groups != nullptr && std::ranges::any_of(groups->entries, has_schemes));
}

}  // namespace nines
