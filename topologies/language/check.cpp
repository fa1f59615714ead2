#include "topologies/language/check.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "models/mechanisms/profile.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/typos.hpp"

namespace nines {
namespace {

std::string spoken_list(const std::vector<std::string>& words, std::string_view last = " or ") {
  if (words.size() < 2) return joined(words, "");
  return joined(first_of(words, words.size() - 1), ", ").append(last).append(words.back());
}

/// "components, groups or domains" of "component, group or domain".
std::string plural(const std::string& nouns) {
  std::string out;
  for (std::size_t i = 0; i < nouns.size(); ++i) {
    if (nouns[i] == ',' || nouns.compare(i, 4, " or ") == 0) out += 's';
    out += nouns[i];
  }
  return out + "s";
}

std::string in_units(double si, const Parameter& p) {
  if (p.type == Type::quantity && p.dimension == Dimension::fraction) {
    return fmt::format("{} %", si * 100.0);
  }
  return fmt::format("{}", si);
}

bool is_how_many(const std::string& text, const Parameter& p) {
  const std::optional<HowMany> part = how_many_of(text);
  return part && (part->number > 0 || !p.low_open) && (!part->at_most || !p.words.empty());
}

constexpr std::string_view kNotInNames = " \t\n/:*?[]{},#\"'\\";

/// Folded texts may have line breaks between the words of a law.
Node in_one_line(const Node& node) {
  Node line = node;
  std::ranges::replace_if(
      line.text, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return line;
}

}  // namespace

std::string expected_of(const Parameter& p) {
  switch (p.type) {
    case Type::quantity:
      return std::string(noun_of(p.dimension));
    case Type::law:
      return p.by_people ? "a duration, a distribution or by(…)" : "a duration or a distribution";
    case Type::mean:
      return "a duration";
    case Type::count:
      return "a whole number";
    case Type::how_many:
      return "a whole number, a percentage or all";
    case Type::number:
      return "a number";
    case Type::numbers:
      return "a list of numbers";
    case Type::word:
      return p.words.size() == 1 ? p.words[0] : "one of " + spoken_list(p.words);
    case Type::text:
      return "a text";
    case Type::names:
      return p.single ? fmt::format("the name of a {}", p.refers_to)
                      : fmt::format("a name or a list of names of {}", plural(p.refers_to));
    case Type::truth:
      return "true or false";
    case Type::hours:
      return "hours of the day, like 08:00-20:00";
    case Type::days:
      return "a day or days of the week, like mon-fri";
    case Type::bundles:
      return fmt::format("a name or a list of names of {}, or {{{}: […]}}", plural(p.refers_to),
                         joined(p.words, ": […]} or {"));
    case Type::record:
      return "a map";
    case Type::choice: {
      std::vector<std::string> words;
      for (const Parameter& choice : p.record->parameters) words.push_back(choice.key);
      return "one of " + spoken_list(words);
    }
    case Type::list:
      return "a list of maps";
    case Type::table:
      return "a map of names";
    case Type::positions:
      return "a map from names to [x, y]";
    case Type::any:
      return "a value";
  }
  return {};
}

bool Checker::refuse(const Node& node, const std::string& key, const std::string& expected,
                     const std::string& hint) {
  diagnostics_.add(node.place,
                   fmt::format("'{}' is {}; expected {}", key, node.described(), expected), hint);
  return false;
}

bool Checker::in_range(const Node& node, const Parameter& p, double value) {
  if (value < p.low || (p.low_open && value == p.low)) {
    return refuse(node, p.key,
                  fmt::format("{}{}", p.low_open ? "more than " : "at least ", in_units(p.low, p)),
                  {});
  }
  if (value > p.high || (p.high_open && value == p.high)) {
    return refuse(node, p.key,
                  fmt::format("{}{}", p.high_open ? "less than " : "at most ", in_units(p.high, p)),
                  {});
  }
  return true;
}

bool Checker::name(const Node& node) {
  const std::string& text = node.text;
  if (text.empty() || text.size() > 200 || text.find_first_of(kNotInNames) != std::string::npos) {
    std::string allowed = text.substr(0, 200);
    std::ranges::replace_if(
        allowed, [](char c) { return kNotInNames.find(c) != kNotInNames.npos; }, '-');
    diagnostics_.add(node.place, fmt::format("{} is no name", node.described()),
                     allowed.empty() ? "write db-1" : "write " + allowed);
    return false;
  }
  return true;
}

bool Checker::refuse(const Node& node, const Parameter& p, const std::string& hint) {
  return refuse(node, p.key, expected_of(p), hint);
}

bool Checker::take(const Node& node, const Parameter& p, const Parsed<double>& parsed,
                   Setting& setting) {
  if (!parsed.value) return refuse(node, p.key, parsed.expected, parsed.hint);
  if (!in_range(node, p, *parsed.value)) return false;
  setting.value = *parsed.value;
  return true;
}

bool Checker::quantity(const Node& node, const Parameter& p, Setting& setting) {
  const bool mean = p.type == Type::mean;
  Parsed<double> parsed = doubtful(node, mean ? Dimension::duration : p.dimension);
  if (!parsed.value && mean && node.text.find('(') != std::string::npos &&
      number_length(node.text) == 0) {
    const char* const key = p.key == "mttf" ? "time_to_failure" : "time_to_repair";
    const bool elsewhere = setting.key_place.begin > node.place.begin;  // in an anchor
    diagnostics_.add(elsewhere ? node.place : Place{setting.key_place.begin, node.place.end},
                     fmt::format("'{}' is {}; expected a duration", p.key, node.described()),
                     fmt::format("write {}: {}", key, node.text));
    return false;
  }
  if (!take(node, p, parsed, setting)) return false;
  if (const auto doubt = doubts_.find(node.place.begin); doubt != doubts_.end()) {
    if (!in_range(node, p, doubt->second.low) || !in_range(node, p, doubt->second.high)) {
      return false;
    }
  }
  if (!mean) return true;
  const double mean_s = std::get<double>(setting.value);
  LawPtr& law = exponentials_[mean_s];
  if (!law) law = exponential(mean_s);
  setting.value = law;
  return true;
}

bool Checker::numbers(const Node& node, const Parameter& p, Setting& setting) {
  if (node.kind != Node::Kind::sequence || node.items.empty()) {
    return refuse(node, p, "write [3, 1, 1]");
  }
  std::vector<double> numbers;
  for (const Node& item : node.items) {
    const auto parsed = item.kind == Node::Kind::scalar && !item.quoted ? parse_number(item.text)
                                                                        : Parsed<double>{};
    if (!parsed.value) {
      refuse(item, p.key, "a number", {});
    } else if (in_range(item, p, *parsed.value)) {
      numbers.push_back(*parsed.value);
    }
  }
  const bool all = numbers.size() == node.items.size();
  setting.value = std::move(numbers);
  return all;
}

bool Checker::law(const Node& node, const Parameter& p, Setting& setting) {
  const std::string text = law_without_doubt(node);
  LawResult& result = laws_[text];
  if (!result.law) result = parse_law(text, files_);
  const bool plain = !node.quoted && node.place.end - node.place.begin == node.text.size();
  const auto within = [&](std::size_t offset, std::size_t length) {
    const auto begin = static_cast<std::uint32_t>(node.place.begin + offset);
    return plain ? Place{begin, static_cast<std::uint32_t>(begin + length)} : node.place;
  };
  if (result.law) {
    setting.value = result.law;
    if (result.crew.empty()) return true;
    setting.crew = {result.crew, within(text.find(result.crew, 3), result.crew.size())};
    if (p.by_people) return true;
    diagnostics_.add(node.place, fmt::format("'{}' is not done by a crew", p.key),
                     "write " + without_crew(node.text));
    return false;
  }
  if (result.error.message.empty()) return refuse(node, p, result.error.hint);
  diagnostics_.add(within(result.error.offset, result.error.length),
                   fmt::format("'{}': {}", p.key, result.error.message), result.error.hint);
  return false;
}

bool Checker::names(const Node& node, const Parameter& p, Setting& setting) {
  std::vector<NamedAt> names;
  bool ok = true;
  if (node.kind == Node::Kind::scalar) {
    names.push_back({node.text, node.place});
  } else if (p.single || node.kind != Node::Kind::sequence || node.items.empty()) {
    return refuse(node, p, {});
  }
  for (const Node& item : node.items) {
    if (item.kind == Node::Kind::scalar) {
      names.push_back({item.text, item.place});
    } else {
      ok = refuse(item, p, {});
    }
  }
  setting.value = std::move(names);
  return ok;
}

bool Checker::bundles(const Node& node, const Parameter& p, Setting& setting) {
  std::vector<Bundle> found;
  bool ok = true;
  if (node.kind != Node::Kind::sequence) {
    ok = bundle(node, p, found);
  } else if (node.items.empty()) {
    return refuse(node, p, {});
  }
  for (const Node& item : node.items) ok = bundle(item, p, found) && ok;
  setting.value = std::move(found);
  return ok;
}

bool Checker::choice(const Node& node, const Parameter& p, Setting& setting) {
  Node map = node;
  if (node.kind == Node::Kind::scalar) {  // the word alone stands for its defaults
    std::vector<std::string> words;
    for (const Parameter& choice : p.record->parameters) words.push_back(choice.key);
    if (!contains(words, node.text)) {
      return refuse(node, p, nearest(node.text, words).empty() ? "" : suggest(node.text, words));
    }
    map.kind = Node::Kind::map;
    Node body = map;
    map.entries.push_back({node, std::move(body)});
  }
  if (map.kind != Node::Kind::map) return refuse(node, p, {});
  const std::size_t before = diagnostics_.size();
  setting.value = record(map, *p.record, "'" + p.key + "'");
  return diagnostics_.size() == before;
}

bool Checker::list(const Node& node, const Parameter& p, Setting& setting) {
  std::vector<Entry> entries;
  for (const Node& item : node.items) {
    entries.push_back({{{}, item.place}, record(item, *p.record, "a " + p.record->name)});
  }
  setting.value = std::move(entries);
  return true;
}

bool Checker::positions(const Node& node, Setting& setting) {
  bool ok = true;
  for (const auto& [key, at] : node.entries) {
    const bool pair = at.kind == Node::Kind::sequence && at.items.size() == 2 &&
                      parse_number(at.items[0].text).value && parse_number(at.items[1].text).value;
    if (!pair) refuse(at, key.text, "[x, y]", "write [120, 40]");
    ok = ok && pair;
  }
  setting.value = true;
  return ok;
}

bool Checker::word(const Node& node, const Parameter& p, Setting& setting) {
  const bool scalar = node.kind == Node::Kind::scalar;
  if (!scalar || !contains(p.words, node.text)) {
    return refuse(node, p, scalar && p.words.size() > 1 ? suggest(node.text, p.words) : "");
  }
  setting.value = node.text;
  return true;
}

bool Checker::value(const Node& node, const Parameter& p, Setting& setting) {
  const bool scalar = node.kind == Node::Kind::scalar;
  const bool map = node.kind == Node::Kind::map;
  setting.text = node.text;
  const auto take_text = [&](bool good, const std::string& hint) {
    if (!scalar || !good) return refuse(node, p, hint);
    setting.value = node.text;
    return true;
  };
  switch (p.type) {
    case Type::quantity:
    case Type::mean:
      return scalar ? quantity(node, p, setting)
                    : refuse(node, p, fmt::format("write {}", examples_of(p.dimension)));
    case Type::count:
    case Type::number:
      if (!scalar) return refuse(node, p, {});
      if (node.quoted) {
        return refuse(node, p.key, expected_of(p) + " without quotes",
                      parse_number(node.text).value ? "write " + node.text : "");
      }
      return take(node, p, (p.type == Type::count ? parse_count : parse_number)(node.text),
                  setting);
    case Type::how_many:
      return take_text(scalar && is_how_many(node.text, p), "write 1 or 25 %");
    case Type::numbers:
      return numbers(node, p, setting);
    case Type::law:
      return scalar ? law(node, p, setting)
                    : refuse(node, p, "write 4h, 240min, or lognormal(median=3h p95=9h)");
    case Type::word:
      return word(node, p, setting);
    case Type::text:
      return take_text(true, {});
    case Type::names:
      return names(node, p, setting);
    case Type::truth:
      if (!scalar || node.quoted || (node.text != "true" && node.text != "false")) {
        return refuse(node, p, {});
      }
      setting.value = node.text == "true";
      return true;
    case Type::hours:
      return take_text(scalar && parse_hours(node.text),
                       "write 08:00-20:00 or 22:00-06:00; a day ends at 24:00");
    case Type::days:
      return take_text(scalar && parse_days(node.text),
                       "write mon, tue, wed, thu, fri, sat, sun or mon-fri");
    case Type::bundles:
      return bundles(node, p, setting);
    case Type::record:
      if (!map) return refuse(node, p, {});
      setting.value = record(node, *p.record, "'" + p.key + "'");
      return true;
    case Type::choice:
      return choice(node, p, setting);
    case Type::list:
      return node.kind == Node::Kind::sequence ? list(node, p, setting) : refuse(node, p, {});
    case Type::table:
      if (!map) return refuse(node, p, {});
      setting.value = table(node, *p.record, p.key);
      return true;
    case Type::any:
      setting.value = true;
      return true;
    case Type::positions:
      return map ? positions(node, setting) : refuse(node, p, {});
  }
  return false;
}

std::string Checker::law_without_doubt(const Node& node) {
  const std::string& text = node.text;
  const std::size_t dots = text.find("..");
  const std::size_t open = dots == std::string::npos ? dots : text.rfind('(', dots);
  const std::size_t close = dots == std::string::npos ? dots : text.find(')', dots);
  if (open == std::string::npos || close == std::string::npos || open == 0) return text;
  const std::size_t last = text.find_last_not_of(' ', open - 1);
  const std::size_t begin = last == std::string::npos ? last : text.find_last_of("=( ", last);
  if (last == std::string::npos) return text;
  Node value = node;
  value.text = text.substr(begin + 1, close - begin);  // from the start, if it is a duration alone
  if (!doubtful(value, Dimension::duration).value) return text;
  Doubt& doubt = doubts_[node.place.begin];
  doubt.before = text.substr(0, begin + 1);
  doubt.after = text.substr(close + 1);
  return doubt.before + doubt.text + doubt.after;
}

Parsed<double> Checker::doubtful(const Node& node, Dimension dimension) {
  const std::optional<DoubtText> text = doubt_in(node.text);
  if (!text) return parse_quantity(node.text, dimension);
  Parsed<double> value = parse_quantity(text->value, dimension);
  const Parsed<double> low = parse_quantity(text->low, dimension);
  const Parsed<double> high = parse_quantity(text->high, dimension);
  for (const Parsed<double>& each : {value, low, high}) {
    if (!each.value) return each;
  }
  if (!(*low.value > 0 && *low.value <= *value.value && *value.value <= *high.value &&
        *low.value < *high.value)) {
    return {{},
            fmt::format("{} within its range of doubt, low..high, of which low is more than 0",
                        noun_of(dimension)),
            "write 90d (60d..150d)"};
  }
  doubts_[node.place.begin] = {
      node.place, std::string(text->value), dimension, *value.value, *low.value, *high.value};
  return value;
}

/// A name, or a map from one of the words to names.
bool Checker::bundle(const Node& node, const Parameter& p, std::vector<Bundle>& found) {
  if (node.kind == Node::Kind::scalar) {
    found.push_back({{}, {{node.text, node.place}}, node.place});
    return true;
  }
  const bool one = node.kind == Node::Kind::map && node.entries.size() == 1;
  const auto word = one ? std::ranges::find(p.words, node.entries[0].key.text) : p.words.end();
  if (word == p.words.end()) {
    diagnostics_.add(
        one ? node.entries[0].key.place : node.place,
        fmt::format("'{}' is {}; expected {}", p.key, node.described(), expected_of(p)),
        one ? suggest(node.entries[0].key.text, p.words) : std::string());
    return false;
  }
  const Node& names = node.entries[0].value;
  Bundle bundle{*word, {}, node.place};
  if (names.kind == Node::Kind::scalar) bundle.names.push_back({names.text, names.place});
  for (const Node& item : names.items) {
    if (item.kind != Node::Kind::scalar) {
      return refuse(item, *word, fmt::format("the name of a {}", p.refers_to), {});
    }
    bundle.names.push_back({item.text, item.place});
  }
  if (bundle.names.empty()) {
    return refuse(names, *word, fmt::format("a list of names of {}", plural(p.refers_to)), {});
  }
  found.push_back(std::move(bundle));
  return true;
}

std::optional<Setting> Checker::of_default(const Parameter& p) {
  if (p.default_text.empty()) return std::nullopt;
  Setting setting;
  setting.is_default = true;
  const bool ok = value({Node::Kind::scalar, p.default_text}, p, setting);
  CHECK(ok, "the default of '{}' is not a value of it: {}", p.key, p.default_text);
  return setting;
}

void Checker::entry(const Node& key, const Node& child, const Parameter& p, Settings& settings) {
  if (!p.later.empty()) {
    diagnostics_.add(key.place,
                     fmt::format("'{}' is not supported yet: it comes with {}", p.key, p.later));
    return;
  }
  if (child.kind == Node::Kind::null && p.type != Type::table) {
    diagnostics_.add(key.place,
                     fmt::format("'{}' has no value; expected {}", p.key, expected_of(p)));
    settings.refused.emplace(p.key, of_default(p).value_or(Setting{}));
    return;
  }
  Setting setting;
  setting.place = child.place;
  setting.key_place = key.place;
  bool ok = true;
  if (child.kind == Node::Kind::null) {
    setting.value = std::vector<Entry>{};
  } else {
    const bool folded =
        p.type != Type::text && child.text.find_first_of("\n\t") != std::string::npos;
    ok = folded ? value(in_one_line(child), p, setting) : value(child, p, setting);
  }
  if (ok) {
    settings.values.emplace(p.key, std::move(setting));
  } else {
    settings.refused.emplace(p.key, of_default(p).value_or(Setting{}));
  }
}

/// `given`: keys, also those whose value is wrong: reported once is enough.
void Checker::missing(const Record& record, const std::vector<std::string>& given, Place place,
                      const std::string& what, Settings& settings) {
  const auto is_given = [&](const std::string& key) { return contains(given, key); };
  for (const auto& set : record.exactly_one_of) {
    std::vector<std::string> some;
    std::ranges::copy_if(set, std::back_inserter(some), is_given);
    if (some.empty()) {
      diagnostics_.add(place, fmt::format("{} needs one of {}", what, spoken_list(set)));
    } else if (some.size() > 1) {
      diagnostics_.add(
          place, fmt::format("{} has {}; expected one of them", what, spoken_list(some, " and ")));
    }
  }
  for (const Parameter& p : record.parameters) {
    if (!p.today.empty() && is_given(p.key) && is_given(p.today)) {
      diagnostics_.add(place,
                       fmt::format("{} has {} and {}; expected one of them", what, p.today, p.key));
    }
    const auto in_its_place = [&](const Parameter& other) {
      return other.today == p.key && is_given(other.key);
    };
    if (!p.later.empty() || is_given(p.key)) continue;
    if (p.required && std::ranges::none_of(record.parameters, in_its_place)) {
      std::string message = fmt::format("{} has no '{}'; expected {}", what, p.key, expected_of(p));
      p.type == Type::table ? diagnostics_.lack(place, std::move(message))
                            : diagnostics_.add(place, std::move(message));
    } else if (auto setting = of_default(p)) {
      settings.values.emplace(p.key, std::move(*setting));
    }
  }
}

void Checker::source(const Node& node) {
  if (node.kind == Node::Kind::sequence) refuse(node, "source", "a text, or a map of texts", {});
  for (const auto& [key, text] : node.entries) {
    if (text.kind != Node::Kind::scalar) refuse(text, key.text, "the text of its source", {});
  }
}

Settings Checker::record(const Node& node, const Record& record, const std::string& what) {
  Settings settings;
  settings.place = node.place;
  if (node.kind != Node::Kind::map && node.kind != Node::Kind::null) {
    const std::string map = node.quoted ? std::string() : map_without_spaces(node.text);
    diagnostics_.add(node.place, fmt::format("{} is {}; expected a map", what, node.described()),
                     map.empty() ? map : "write " + map);
    return settings;
  }
  std::vector<std::string> given;
  for (const auto& [key, child] : node.entries) {
    if (const Parameter* const p = find_parameter(record, key.text)) {
      if (is_written_null(child) && !p->required && p->type != Type::table) continue;
      given.push_back(p->key);
      entry(key, child, *p, settings);
      continue;
    }
    if (key.text == "source") {
      source(child);
      continue;
    }
    std::vector<std::string> keys{"source"};
    std::vector<std::string> left;  // that the map does not have
    for (const Parameter& p : record.parameters) {
      if (!p.later.empty()) continue;
      keys.push_back(p.key);
      if (node.find(p.key) == nullptr && p.today.empty()) left.push_back(p.key);
    }
    const std::string near = nearest(key.text, keys);
    if (near == "source") left = {near};
    diagnostics_.add(key.place, fmt::format("unknown key '{}' in {}", key.text, what),
                     node.find(near) != nullptr ? "" : suggest(key.text, left));
  }
  missing(record, given, {node.place.begin, node.place.begin + 1}, what, settings);
  return settings;
}

std::vector<Entry> Checker::table(const Node& node, const Record& record, const std::string& what) {
  std::vector<Entry> entries;
  if (node.kind != Node::Kind::map) {
    if (node.kind != Node::Kind::null) {
      diagnostics_.add(node.place,
                       fmt::format("'{}' is {}; expected a map of names", what, node.described()));
    }
    return entries;
  }
  for (const auto& [key, child] : node.entries) {
    name(key);
    Node empty;
    empty.place = key.place;
    const std::string one = fmt::format("{} '{}'", record.name, key.text);
    const Node& map = child.kind == Node::Kind::null ? empty : child;
    entries.push_back({{key.text, key.place}, this->record(map, record, one)});
  }
  return entries;
}

}  // namespace nines
