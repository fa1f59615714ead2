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

std::string format_list(const std::vector<std::string>& words,
                        std::string_view last_separator = " or ") {
  if (words.size() < 2) return join(words, "");
  return join(first_n(words, words.size() - 1), ", ").append(last_separator).append(words.back());
}

/// Turns "component, group or domain" into "components, groups or domains".
std::string pluralise(const std::string& nouns) {
  std::string out;
  for (std::size_t i = 0; i < nouns.size(); ++i) {
    if (nouns[i] == ',' || nouns.compare(i, 4, " or ") == 0) out += 's';
    out += nouns[i];
  }
  return out + "s";
}

std::string format_bound(double value_si, const Parameter& p) {
  if (p.type == ValueType::quantity && p.dimension == Dimension::fraction) {
    return fmt::format("{} %", value_si * 100.0);
  }
  return fmt::format("{}", value_si);
}

bool is_valid_member_count(const std::string& text, const Parameter& p) {
  const std::optional<HowMany> count = parse_how_many(text);
  return count && (count->number > 0 || !p.min_exclusive) &&
         (!count->is_upper_bound || !p.keywords.empty());
}

constexpr std::string_view kForbiddenInNames = " \t\n/:*?[]{},#\"'\\";

/// Replaces line breaks and tabs with spaces. A YAML block scalar may wrap a distribution.
YamlValue to_single_line(const YamlValue& node) {
  YamlValue line = node;
  std::ranges::replace_if(
      line.text, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return line;
}

}  // namespace

std::string describe_expected(const Parameter& p) {
  switch (p.type) {
    case ValueType::quantity:
      return std::string(describe_dimension(p.dimension));
    case ValueType::distribution:
      return p.allows_crew ? "a duration, a distribution or by(…)" : "a duration or a distribution";
    case ValueType::mean_time:
      return "a duration";
    case ValueType::count:
      return "a whole number";
    case ValueType::how_many:
      return "a whole number, a percentage or all";
    case ValueType::number:
      return "a number";
    case ValueType::numbers:
      return "a list of numbers";
    case ValueType::keyword:
      return p.keywords.size() == 1 ? p.keywords[0] : "one of " + format_list(p.keywords);
    case ValueType::text:
      return "a text";
    case ValueType::names:
      return p.is_single ? fmt::format("the name of a {}", p.refers_to)
                         : fmt::format("a name or a list of names of {}", pluralise(p.refers_to));
    case ValueType::boolean:
      return "true or false";
    case ValueType::hours:
      return "hours of the day, like 08:00-20:00";
    case ValueType::days:
      return "a day or days of the week, like mon-fri";
    case ValueType::tagged_names:
      return fmt::format("a name or a list of names of {}, or {{{}: […]}}", pluralise(p.refers_to),
                         join(p.keywords, ": […]} or {"));
    case ValueType::map:
      return "a map";
    case ValueType::choice: {
      std::vector<std::string> words;
      for (const Parameter& choice : p.schema->parameters) words.push_back(choice.key);
      return "one of " + format_list(words);
    }
    case ValueType::list:
      return "a list of maps";
    case ValueType::table:
      return "a map of names";
    case ValueType::positions:
      return "a map from names to [x, y]";
    case ValueType::any:
      return "a value";
  }
  return {};
}

bool SchemaChecker::fail(const YamlValue& node, const std::string& key, const std::string& expected,
                         const std::string& hint) {
  diagnostics_.add_error(
      node.span, fmt::format("'{}' is {}; expected {}", key, node.describe(), expected), hint);
  return false;
}

bool SchemaChecker::check_range(const YamlValue& node, const Parameter& p, double value) {
  if (value < p.min || (p.min_exclusive && value == p.min)) {
    return fail(
        node, p.key,
        fmt::format("{}{}", p.min_exclusive ? "more than " : "at least ", format_bound(p.min, p)),
        {});
  }
  if (value > p.max || (p.max_exclusive && value == p.max)) {
    return fail(
        node, p.key,
        fmt::format("{}{}", p.max_exclusive ? "less than " : "at most ", format_bound(p.max, p)),
        {});
  }
  return true;
}

bool SchemaChecker::check_name(const YamlValue& node) {
  const std::string& text = node.text;
  if (text.empty() || text.size() > 200 ||
      text.find_first_of(kForbiddenInNames) != std::string::npos) {
    std::string sanitised = text.substr(0, 200);
    std::ranges::replace_if(
        sanitised, [](char c) { return kForbiddenInNames.find(c) != kForbiddenInNames.npos; }, '-');
    diagnostics_.add_error(node.span, fmt::format("{} is no name", node.describe()),
                           sanitised.empty() ? "write db-1" : "write " + sanitised);
    return false;
  }
  return true;
}

bool SchemaChecker::fail(const YamlValue& node, const Parameter& p, const std::string& hint) {
  return fail(node, p.key, describe_expected(p), hint);
}

bool SchemaChecker::store_number(const YamlValue& node, const Parameter& p,
                                 const ParseResult<double>& parsed, Setting& out) {
  if (!parsed.value) return fail(node, p.key, parsed.expected, parsed.hint);
  if (!check_range(node, p, *parsed.value)) return false;
  out.value = *parsed.value;
  return true;
}

bool SchemaChecker::check_quantity(const YamlValue& node, const Parameter& p, Setting& out) {
  const bool is_mean = p.type == ValueType::mean_time;
  ParseResult<double> parsed = parse_with_range(node, is_mean ? Dimension::duration : p.dimension);
  if (!parsed.value && is_mean && node.text.find('(') != std::string::npos &&
      number_prefix_length(node.text) == 0) {
    const char* const key = p.key == "mttf" ? "time_to_failure" : "time_to_repair";
    const bool is_alias = out.key_span.begin > node.span.begin;  // the value's anchor comes earlier
    diagnostics_.add_error(is_alias ? node.span : SourceSpan{out.key_span.begin, node.span.end},
                           fmt::format("'{}' is {}; expected a duration", p.key, node.describe()),
                           fmt::format("write {}: {}", key, node.text));
    return false;
  }
  if (!store_number(node, p, parsed, out)) return false;
  if (const auto range = input_ranges_.find(node.span.begin); range != input_ranges_.end()) {
    if (!check_range(node, p, range->second.low) || !check_range(node, p, range->second.high)) {
      return false;
    }
  }
  if (!is_mean) return true;
  const double mean_s = std::get<double>(out.value);
  DistributionPtr& distribution = exponential_by_mean_[mean_s];
  if (!distribution) distribution = exponential(mean_s);
  out.value = distribution;
  return true;
}

bool SchemaChecker::check_numbers(const YamlValue& node, const Parameter& p, Setting& out) {
  if (node.kind != YamlValue::Kind::sequence || node.items.empty()) {
    return fail(node, p, "write [3, 1, 1]");
  }
  std::vector<double> numbers;
  for (const YamlValue& item : node.items) {
    const auto parsed = item.kind == YamlValue::Kind::scalar && !item.is_quoted
                            ? parse_number(item.text)
                            : ParseResult<double>{};
    if (!parsed.value) {
      fail(item, p.key, "a number", {});
    } else if (check_range(item, p, *parsed.value)) {
      numbers.push_back(*parsed.value);
    }
  }
  const bool all_valid = numbers.size() == node.items.size();
  out.value = std::move(numbers);
  return all_valid;
}

bool SchemaChecker::check_distribution(const YamlValue& node, const Parameter& p, Setting& out) {
  const std::string text = extract_input_range(node);
  ParsedDistribution& result = distribution_cache_[text];
  if (!result.distribution) result = parse_distribution(text, read_file_);
  const bool is_verbatim = !node.is_quoted && node.span.end - node.span.begin == node.text.size();
  const auto subspan = [&](std::size_t offset, std::size_t length) {
    const auto begin = static_cast<std::uint32_t>(node.span.begin + offset);
    return is_verbatim ? SourceSpan{begin, static_cast<std::uint32_t>(begin + length)} : node.span;
  };
  if (result.distribution) {
    out.value = result.distribution;
    if (result.crew.empty()) return true;
    out.crew = {result.crew, subspan(text.find(result.crew, 3), result.crew.size())};
    if (p.allows_crew) return true;
    diagnostics_.add_error(node.span, fmt::format("'{}' is not done by a crew", p.key),
                           "write " + strip_crew(node.text));
    return false;
  }
  if (result.error.message.empty()) return fail(node, p, result.error.hint);
  diagnostics_.add_error(subspan(result.error.offset, result.error.length),
                         fmt::format("'{}': {}", p.key, result.error.message), result.error.hint);
  return false;
}

bool SchemaChecker::check_names(const YamlValue& node, const Parameter& p, Setting& out) {
  std::vector<LocatedName> names;
  bool ok = true;
  if (node.kind == YamlValue::Kind::scalar) {
    names.push_back({node.text, node.span});
  } else if (p.is_single || node.kind != YamlValue::Kind::sequence || node.items.empty()) {
    return fail(node, p, {});
  }
  for (const YamlValue& item : node.items) {
    if (item.kind == YamlValue::Kind::scalar) {
      names.push_back({item.text, item.span});
    } else {
      ok = fail(item, p, {});
    }
  }
  out.value = std::move(names);
  return ok;
}

bool SchemaChecker::check_tagged_list(const YamlValue& node, const Parameter& p, Setting& out) {
  std::vector<TaggedNames> found;
  bool ok = true;
  if (node.kind != YamlValue::Kind::sequence) {
    ok = check_tagged_names(node, p, found);
  } else if (node.items.empty()) {
    return fail(node, p, {});
  }
  for (const YamlValue& item : node.items) ok = check_tagged_names(item, p, found) && ok;
  out.value = std::move(found);
  return ok;
}

bool SchemaChecker::check_choice(const YamlValue& node, const Parameter& p, Setting& out) {
  YamlValue map = node;
  if (node.kind == YamlValue::Kind::scalar) {  // a bare word selects the choice with its defaults
    std::vector<std::string> words;
    for (const Parameter& choice : p.schema->parameters) words.push_back(choice.key);
    if (!contains(words, node.text)) {
      return fail(node, p,
                  closest_name(node.text, words).empty() ? "" : suggestion_for(node.text, words));
    }
    map.kind = YamlValue::Kind::map;
    YamlValue body = map;
    map.entries.push_back({node, std::move(body)});
  }
  if (map.kind != YamlValue::Kind::map) return fail(node, p, {});
  const std::size_t error_count = diagnostics_.size();
  out.value = check_map(map, *p.schema, "'" + p.key + "'");
  return diagnostics_.size() == error_count;
}

bool SchemaChecker::check_list(const YamlValue& node, const Parameter& p, Setting& out) {
  std::vector<TableEntry> entries;
  for (const YamlValue& item : node.items) {
    entries.push_back({{{}, item.span}, check_map(item, *p.schema, "a " + p.schema->name)});
  }
  out.value = std::move(entries);
  return true;
}

bool SchemaChecker::check_positions(const YamlValue& node, Setting& out) {
  bool ok = true;
  for (const auto& [key, position] : node.entries) {
    const bool is_pair = position.kind == YamlValue::Kind::sequence && position.items.size() == 2 &&
                         parse_number(position.items[0].text).value &&
                         parse_number(position.items[1].text).value;
    if (!is_pair) fail(position, key.text, "[x, y]", "write [120, 40]");
    ok = ok && is_pair;
  }
  out.value = true;
  return ok;
}

bool SchemaChecker::check_keyword(const YamlValue& node, const Parameter& p, Setting& out) {
  const bool is_scalar = node.kind == YamlValue::Kind::scalar;
  if (!is_scalar || !contains(p.keywords, node.text)) {
    return fail(node, p,
                is_scalar && p.keywords.size() > 1 ? suggestion_for(node.text, p.keywords) : "");
  }
  out.value = node.text;
  return true;
}

bool SchemaChecker::check_value(const YamlValue& node, const Parameter& p, Setting& out) {
  const bool is_scalar = node.kind == YamlValue::Kind::scalar;
  const bool is_map = node.kind == YamlValue::Kind::map;
  out.text = node.text;
  const auto store_text = [&](bool is_valid, const std::string& hint) {
    if (!is_scalar || !is_valid) return fail(node, p, hint);
    out.value = node.text;
    return true;
  };
  switch (p.type) {
    case ValueType::quantity:
    case ValueType::mean_time:
      return is_scalar ? check_quantity(node, p, out)
                       : fail(node, p, fmt::format("write {}", example_values(p.dimension)));
    case ValueType::count:
    case ValueType::number:
      if (!is_scalar) return fail(node, p, {});
      if (node.is_quoted) {
        return fail(node, p.key, describe_expected(p) + " without quotes",
                    parse_number(node.text).value ? "write " + node.text : "");
      }
      return store_number(
          node, p, (p.type == ValueType::count ? parse_count : parse_number)(node.text), out);
    case ValueType::how_many:
      return store_text(is_scalar && is_valid_member_count(node.text, p), "write 1 or 25 %");
    case ValueType::numbers:
      return check_numbers(node, p, out);
    case ValueType::distribution:
      return is_scalar ? check_distribution(node, p, out)
                       : fail(node, p, "write 4h, 240min, or lognormal(median=3h p95=9h)");
    case ValueType::keyword:
      return check_keyword(node, p, out);
    case ValueType::text:
      return store_text(true, {});
    case ValueType::names:
      return check_names(node, p, out);
    case ValueType::boolean:
      if (!is_scalar || node.is_quoted || (node.text != "true" && node.text != "false")) {
        return fail(node, p, {});
      }
      out.value = node.text == "true";
      return true;
    case ValueType::hours:
      return store_text(is_scalar && parse_hours(node.text),
                        "write 08:00-20:00 or 22:00-06:00; a day ends at 24:00");
    case ValueType::days:
      return store_text(is_scalar && parse_days(node.text),
                        "write mon, tue, wed, thu, fri, sat, sun or mon-fri");
    case ValueType::tagged_names:
      return check_tagged_list(node, p, out);
    case ValueType::map:
      if (!is_map) return fail(node, p, {});
      out.value = check_map(node, *p.schema, "'" + p.key + "'");
      return true;
    case ValueType::choice:
      return check_choice(node, p, out);
    case ValueType::list:
      return node.kind == YamlValue::Kind::sequence ? check_list(node, p, out) : fail(node, p, {});
    case ValueType::table:
      if (!is_map) return fail(node, p, {});
      out.value = check_table(node, *p.schema, p.key);
      return true;
    case ValueType::any:
      out.value = true;
      return true;
    case ValueType::positions:
      return is_map ? check_positions(node, out) : fail(node, p, {});
  }
  return false;
}

std::string SchemaChecker::extract_input_range(const YamlValue& node) {
  const std::string& text = node.text;
  const std::size_t dots = text.find("..");
  const std::size_t open = dots == std::string::npos ? dots : text.rfind('(', dots);
  const std::size_t close = dots == std::string::npos ? dots : text.find(')', dots);
  if (open == std::string::npos || close == std::string::npos || open == 0) return text;
  const std::size_t last = text.find_last_not_of(' ', open - 1);
  const std::size_t begin = last == std::string::npos ? last : text.find_last_of("=( ", last);
  if (last == std::string::npos) return text;
  YamlValue value = node;
  // A bare duration has begin == npos, so the value starts at 0.
  value.text = text.substr(begin + 1, close - begin);
  if (!parse_with_range(value, Dimension::duration).value) return text;
  InputRange& range = input_ranges_[node.span.begin];
  range.prefix = text.substr(0, begin + 1);
  range.suffix = text.substr(close + 1);
  return range.prefix + range.value_text + range.suffix;
}

ParseResult<double> SchemaChecker::parse_with_range(const YamlValue& node, Dimension dimension) {
  const std::optional<InputRangeText> range_text = split_range(node.text);
  if (!range_text) return parse_quantity(node.text, dimension);
  ParseResult<double> value = parse_quantity(range_text->value, dimension);
  const ParseResult<double> low = parse_quantity(range_text->low, dimension);
  const ParseResult<double> high = parse_quantity(range_text->high, dimension);
  for (const ParseResult<double>& parsed : {value, low, high}) {
    if (!parsed.value) return parsed;
  }
  if (!(*low.value > 0 && *low.value <= *value.value && *value.value <= *high.value &&
        *low.value < *high.value)) {
    return {{},
            fmt::format("{} within its range of doubt, low..high, of which low is more than 0",
                        describe_dimension(dimension)),
            "write 90d (60d..150d)"};
  }
  input_ranges_[node.span.begin] = {
      node.span, std::string(range_text->value), dimension, *value.value, *low.value, *high.value};
  return value;
}

/// Appends one item to `found`: a bare name, or a one-key map such as {any: [a, b]}.
bool SchemaChecker::check_tagged_names(const YamlValue& node, const Parameter& p,
                                       std::vector<TaggedNames>& found) {
  if (node.kind == YamlValue::Kind::scalar) {
    found.push_back({{}, {{node.text, node.span}}, node.span});
    return true;
  }
  const bool has_one_key = node.kind == YamlValue::Kind::map && node.entries.size() == 1;
  const auto tag =
      has_one_key ? std::ranges::find(p.keywords, node.entries[0].key.text) : p.keywords.end();
  if (tag == p.keywords.end()) {
    diagnostics_.add_error(
        has_one_key ? node.entries[0].key.span : node.span,
        fmt::format("'{}' is {}; expected {}", p.key, node.describe(), describe_expected(p)),
        has_one_key ? suggestion_for(node.entries[0].key.text, p.keywords) : std::string());
    return false;
  }
  const YamlValue& names = node.entries[0].value;
  TaggedNames tagged{*tag, {}, node.span};
  if (names.kind == YamlValue::Kind::scalar) tagged.names.push_back({names.text, names.span});
  for (const YamlValue& item : names.items) {
    if (item.kind != YamlValue::Kind::scalar) {
      return fail(item, *tag, fmt::format("the name of a {}", p.refers_to), {});
    }
    tagged.names.push_back({item.text, item.span});
  }
  if (tagged.names.empty()) {
    return fail(names, *tag, fmt::format("a list of names of {}", pluralise(p.refers_to)), {});
  }
  found.push_back(std::move(tagged));
  return true;
}

std::optional<Setting> SchemaChecker::default_setting(const Parameter& p) {
  if (p.default_text.empty()) return std::nullopt;
  Setting setting;
  setting.is_default = true;
  const bool ok = check_value({YamlValue::Kind::scalar, p.default_text}, p, setting);
  CHECK(ok, "the default of '{}' is not a value of it: {}", p.key, p.default_text);
  return setting;
}

void SchemaChecker::check_entry(const YamlValue& key, const YamlValue& child, const Parameter& p,
                                Settings& settings) {
  if (!p.missing_feature.empty()) {
    diagnostics_.add_error(key.span, fmt::format("'{}' is not supported yet: it comes with {}",
                                                 p.key, p.missing_feature));
    return;
  }
  if (child.kind == YamlValue::Kind::null && p.type != ValueType::table) {
    diagnostics_.add_error(
        key.span, fmt::format("'{}' has no value; expected {}", p.key, describe_expected(p)));
    settings.invalid.emplace(p.key, default_setting(p).value_or(Setting{}));
    return;
  }
  Setting setting;
  setting.span = child.span;
  setting.key_span = key.span;
  bool ok = true;
  if (child.kind == YamlValue::Kind::null) {
    setting.value = std::vector<TableEntry>{};
  } else {
    const bool is_multiline =
        p.type != ValueType::text && child.text.find_first_of("\n\t") != std::string::npos;
    ok = is_multiline ? check_value(to_single_line(child), p, setting)
                      : check_value(child, p, setting);
  }
  if (ok) {
    settings.values.emplace(p.key, std::move(setting));
  } else {
    settings.invalid.emplace(p.key, default_setting(p).value_or(Setting{}));
  }
}

/// `given_keys` includes keys with invalid values, so that they are not also reported as missing.
void SchemaChecker::check_missing_keys(const MapSchema& schema,
                                       const std::vector<std::string>& given_keys, SourceSpan span,
                                       const std::string& label, Settings& settings) {
  const auto is_given = [&](const std::string& key) { return contains(given_keys, key); };
  for (const auto& alternatives : schema.exactly_one_of) {
    std::vector<std::string> given_in_set;
    std::ranges::copy_if(alternatives, std::back_inserter(given_in_set), is_given);
    if (given_in_set.empty()) {
      diagnostics_.add_error(span,
                             fmt::format("{} needs one of {}", label, format_list(alternatives)));
    } else if (given_in_set.size() > 1) {
      diagnostics_.add_error(span, fmt::format("{} has {}; expected one of them", label,
                                               format_list(given_in_set, " and ")));
    }
  }
  for (const Parameter& p : schema.parameters) {
    if (!p.replaced_by.empty() && is_given(p.key) && is_given(p.replaced_by)) {
      diagnostics_.add_error(
          span, fmt::format("{} has {} and {}; expected one of them", label, p.replaced_by, p.key));
    }
    const auto is_given_alias = [&](const Parameter& other) {
      return other.replaced_by == p.key && is_given(other.key);
    };
    if (!p.missing_feature.empty() || is_given(p.key)) continue;
    if (p.is_required && std::ranges::none_of(schema.parameters, is_given_alias)) {
      std::string message =
          fmt::format("{} has no '{}'; expected {}", label, p.key, describe_expected(p));
      p.type == ValueType::table ? diagnostics_.add_missing_section(span, std::move(message))
                                 : diagnostics_.add_error(span, std::move(message));
    } else if (auto setting = default_setting(p)) {
      settings.values.emplace(p.key, std::move(*setting));
    }
  }
}

void SchemaChecker::check_source(const YamlValue& node) {
  if (node.kind == YamlValue::Kind::sequence) fail(node, "source", "a text, or a map of texts", {});
  for (const auto& [key, text] : node.entries) {
    if (text.kind != YamlValue::Kind::scalar) fail(text, key.text, "the text of its source", {});
  }
}

Settings SchemaChecker::check_map(const YamlValue& node, const MapSchema& schema,
                                  const std::string& label) {
  Settings settings;
  settings.span = node.span;
  if (node.kind != YamlValue::Kind::map && node.kind != YamlValue::Kind::null) {
    const std::string map = node.is_quoted ? std::string() : suggest_flow_map(node.text);
    diagnostics_.add_error(node.span,
                           fmt::format("{} is {}; expected a map", label, node.describe()),
                           map.empty() ? map : "write " + map);
    return settings;
  }
  std::vector<std::string> given;
  for (const auto& [key, child] : node.entries) {
    if (const Parameter* const p = find_parameter(schema, key.text)) {
      if (is_explicit_null(child) && !p->is_required && p->type != ValueType::table) continue;
      given.push_back(p->key);
      check_entry(key, child, *p, settings);
      continue;
    }
    if (key.text == "source") {
      check_source(child);
      continue;
    }
    std::vector<std::string> keys{"source"};
    std::vector<std::string> absent_keys;  // keys that could still be added
    for (const Parameter& p : schema.parameters) {
      if (!p.missing_feature.empty()) continue;
      keys.push_back(p.key);
      if (node.find(p.key) == nullptr && p.replaced_by.empty()) absent_keys.push_back(p.key);
    }
    const std::string closest = closest_name(key.text, keys);
    if (closest == "source") absent_keys = {closest};
    diagnostics_.add_error(
        key.span, fmt::format("unknown key '{}' in {}", key.text, label),
        node.find(closest) != nullptr ? "" : suggestion_for(key.text, absent_keys));
  }
  check_missing_keys(schema, given, {node.span.begin, node.span.begin + 1}, label, settings);
  return settings;
}

std::vector<TableEntry> SchemaChecker::check_table(const YamlValue& node, const MapSchema& schema,
                                                   const std::string& label) {
  std::vector<TableEntry> entries;
  if (node.kind != YamlValue::Kind::map) {
    if (node.kind != YamlValue::Kind::null) {
      diagnostics_.add_error(
          node.span, fmt::format("'{}' is {}; expected a map of names", label, node.describe()));
    }
    return entries;
  }
  for (const auto& [key, child] : node.entries) {
    check_name(key);
    YamlValue empty;
    empty.span = key.span;
    const std::string entry_label = fmt::format("{} '{}'", schema.name, key.text);
    const YamlValue& map = child.kind == YamlValue::Kind::null ? empty : child;
    entries.push_back({{key.text, key.span}, this->check_map(map, schema, entry_label)});
  }
  return entries;
}

}  // namespace nines
