#include "studies/report/purchase/names.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <sstream>

#include "engine/base/lists.hpp"
#include "studies/report/format/key_labels.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/similar_components.hpp"
#include "topologies/document/readable_name.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::report::purchase {
namespace {

using PhraseTable = std::map<std::string, const char*, std::less<>>;

std::optional<std::string> look_up_phrase(const Localiser& i18n, const PhraseTable& table,
                                          std::string_view key, const std::string& argument = {}) {
  const auto entry = table.find(key);
  if (entry == table.end()) return std::nullopt;
  return i18n.in_context("option")(entry->second, argument);
}

/// Puts spaces between the words of a name: "web-servers" gives "web servers"; "db-1" stays.
std::string spaced_words(std::string name) {
  const auto is_letter = [](char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0; };
  for (std::size_t i = 1; i + 1 < name.size(); ++i) {
    if (name[i] == '_' || (name[i] == '-' && is_letter(name[i - 1]) && is_letter(name[i + 1])))
      name[i] = ' ';
  }
  return name;
}

/// Returns the singular of an English noun: "servers" gives "server", "switches" gives "switch".
std::string singular(std::string noun) {
  if (noun.ends_with("ies")) return noun.replace(noun.size() - 3, 3, "y");
  if (noun.ends_with("ches") || noun.ends_with("xes")) {
    if (!noun.ends_with("aches")) noun.pop_back();
  } else if (!noun.ends_with('s') || noun.ends_with("ss")) {
    return noun;
  }
  noun.pop_back();
  return noun;
}

/// Returns the Korean counter for a kind of thing. Machines, the usual case, are counted in 대.
const char* korean_counter(const FactorSetting& setting) {
  const auto mentions = [&](std::initializer_list<const char*> words) {
    const std::string name = setting.factor_name + " " + setting.factor_title;
    return std::ranges::any_of(words, [&](const char* w) { return name.contains(w); });
  };
  if (mentions({"server", "host", "서버", "호스트"})) return "대";
  if (mentions({"site", "region", "사이트", "리전"})) return "곳";
  return mentions({"disk", "drive", "rack", "replica", "shard", "pod", "zone", "line", "link",
                   "feed", "디스크", "랙", "복제본", "샤드", "파드", "회선"})
             ? "개"
             : "대";
}

const PhraseTable& action_phrases() {
  static const PhraseTable kPhrases{{"keep", "keep the {}"},       {"replace", "replace the {}"},
                                    {"upgrade", "upgrade the {}"}, {"renew", "renew the {}"},
                                    {"extend", "extend the {}"},   {"buy", "buy the {}"},
                                    {"rent", "rent the {}"},       {"lease", "lease the {}"}};
  return kPhrases;
}

/// Returns the phrase for a level that is a common word, such as `with`, `keep` or `synchronous`.
std::optional<std::string> common_level_phrase(const Localiser& i18n, const FactorSetting& setting,
                                               const std::vector<FactorSetting>& all) {
  static const PhraseTable kPresence{{"none", "no {}"},   {"없음", "no {}"},
                                     {"no", "no {}"},     {"without", "without {}"},
                                     {"with", "with {}"}, {"yes", "with {}"}};
  static const PhraseTable kReplicationModes{
      {"synchronous", "synchronous {}replication"},
      {"asynchronous", "asynchronous {}replication"},
      {"in sync set", "{}replication to an in-sync set"},
      {"as drawn", "{}replication as drawn"},
      {"semi synchronous", "semi-synchronous {}replication"}};
  const std::string factor = factor_text(setting);
  const std::string level = spaced_words(setting.level_label);
  if (auto phrase = look_up_phrase(i18n, kPresence, level, factor)) return phrase;
  if (auto phrase = look_up_phrase(i18n, action_phrases(), level, factor)) return phrase;
  const auto is_mode = [&](const FactorSetting& s) {
    return kReplicationModes.contains(spaced_words(s.level_label));
  };
  std::string group = factor + " ";
  if (const std::size_t at = group.find("replication "); at != std::string::npos) group.resize(at);
  return look_up_phrase(i18n, kReplicationModes, level,
                        std::ranges::count_if(all, is_mode) > 1 ? group : "");
}

/// Describes a number of components, and their replication mode if the label has one.
std::string count_setting_text(const Localiser& i18n, const FactorSetting& setting) {
  if (const std::size_t details = setting.level_label.find(" ("); details != std::string::npos) {
    FactorSetting plain = setting;
    plain.level_label.resize(details);
    return count_setting_text(i18n, plain) + setting.level_label.substr(details);
  }
  const std::string factor = factor_text(setting);
  const std::size_t space = setting.level_label.find(' ');
  const std::string count = setting.level_label.substr(0, space);
  if (count == "0") return i18n("no {}", factor);
  std::string text = i18n("{0}\u00a0{2}", count, factor, count == "1" ? singular(factor) : factor,
                          korean_counter(setting));
  if (space == std::string::npos) return text;
  const std::string mode = setting.level_label.substr(space + 1);
  return i18n.in_context("option")(
      "{} with {}", text,
      common_level_phrase(i18n, {setting.factor_name, mode}, {}).value_or(mode));
}

/// Describes a number with a unit: "8 years", "260 EUR a month". Returns other text as it is.
std::string quantity_text(const Localiser& i18n, const std::string& text) {
  static const PhraseTable kUnits{{"y", "{} years"}, {"month", "{} months"}, {"week", "{} weeks"},
                                  {"d", "{} days"},  {"h", "{} h"},          {"min", "{} min"},
                                  {"s", "{} s"},     {"%", "{} %"}};
  static const PhraseTable kPeriods{
      {"y", "{} a year"},  {"month", "{} a month"}, {"week", "{} a week"}, {"d", "{} a day"},
      {"h", "{} an hour"}, {"min", "{} a minute"},  {"s", "{} a second"}};
  if (text == "never") return i18n("never");
  const std::size_t number_length = number_prefix_length(text);
  const std::optional<double> number = parse_number(text.substr(0, number_length)).value;
  if (!number) return text;
  std::string unit = text.substr(std::min(text.size(), text.find_first_not_of(' ', number_length)));
  if (const std::size_t slash = unit.find('/'); slash != std::string::npos) {
    const std::string amount = quantity_text(i18n, text.substr(0, text.find('/')));
    return look_up_phrase(i18n, kPeriods, unit.substr(slash + 1), amount).value_or(text);
  }
  double value = *number;
  if (unit == "y" && value < 1 && 12 * value == std::round(12 * value)) {
    value *= 12;
    unit = "month";
  }
  std::string digits =
      value >= 1000 && value == std::round(value) ? format_money(value) : format_decimal(value, 8);
  if (const std::optional<std::string> phrase = look_up_phrase(i18n, kUnits, unit, digits))
    return value == 1 && unit != "s" ? singular(*phrase) : *phrase;
  if (unit.empty()) return digits;
  const auto is_capital = [](unsigned char c) { return std::isupper(c) != 0; };
  if (unit.size() == 3 && std::ranges::all_of(unit, is_capital))
    return with_currency(i18n, digits, unit);
  const std::optional<double> seconds = parse_quantity(text, Dimension::duration).value;
  return seconds ? i18n.duration(*seconds) : text;
}

/// Formats a duration of any size to three digits: "8 years", "38.5 h".
std::string any_duration_text(const Localiser& i18n, double seconds) {
  constexpr std::array<std::pair<double, const char*>, 4> kUnits{
      {{kYear_s, "y"}, {86400.0, "d"}, {3600.0, "h"}, {60.0, "min"}}};
  for (const auto& [unit_s, unit] : kUnits) {
    if (seconds >= (unit_s == 86400.0 ? 3 : 1) * unit_s)
      return quantity_text(i18n, format_decimal(seconds / unit_s, 3) + unit);
  }
  return quantity_text(i18n, format_decimal(seconds, 3) + "s");
}

/// Removes an uncertainty range, such as " (3y..12y)", from `text`, and describes it.
std::string take_uncertainty_range(const Localiser& i18n, std::string& text) {
  const std::size_t dots = text.find("..");
  const std::size_t open = text.rfind('(', dots);
  const std::size_t close = text.find(')', dots);
  if (dots == std::string::npos || open == std::string::npos || open == 0 ||
      close == std::string::npos)
    return {};
  std::string range =
      i18n("uncertain: {} to {}", quantity_text(i18n, text.substr(open + 1, dots - open - 1)),
           quantity_text(i18n, text.substr(dots + 2, close - dots - 2)));
  const std::size_t begin = text.find_last_not_of(' ', open - 1) + 1;
  text.erase(begin, close + 1 - begin);
  return range;
}

/// True if the entry that `input` belongs to has no other failure mode, whose name would matter.
bool is_only_failure_mode(const NumericModelInput& input,
                          const std::vector<const Topology*>& topologies) {
  constexpr std::string_view kFailures = ".failures.";
  const std::size_t mode_begin = input.key_path.find(kFailures) + kFailures.size();
  const std::string entry = input.key_path.substr(0, mode_begin);
  const std::string mode = input.key_path.substr(0, input.key_path.find('.', mode_begin) + 1);
  const auto is_of_other_mode = [&](const NumericModelInput& other) {
    const auto general = [](const std::string& path) {
      return path_with_range_wildcard(path_of_series(path));
    };
    return general(other.key_path).starts_with(general(entry)) &&
           !general(other.key_path).starts_with(general(mode));
  };
  return std::ranges::none_of(topologies, [&](const Topology* topology) {
    return std::ranges::any_of(topology->resolved_document->inputs, is_of_other_mode);
  });
}

/// False for a name that says more than "failure" does, such as "ransomware".
bool is_generic_mode(const std::string& name) {
  constexpr std::array kNames{"crash", "hardware", "failure", "fault", "outage", "down"};
  return contains(kNames, name);
}

bool has_type(const TopologyComponent& component, const std::string& type) {
  return component.spec->type && component.spec->type->name == type;
}

/// Returns the title of an entry such as "components.web-*", or else its name without a range.
std::string entry_name(const std::string& section, const std::string& name,
                       const std::vector<const Topology*>& topologies) {
  const std::size_t wildcard = name.find('*');
  for (const Topology* const topology : topologies) {
    for (const TopologyGroup& group : topology->groups) {
      if (section == "groups" && group.declared_name() == name) return readable_name(group);
    }
    for (const TopologyComponent& component : topology->components) {
      const std::string declared = component.declared_name();
      const bool is_match = section == "types" ? has_type(component, name)
                            : wildcard == std::string::npos
                                ? declared == name
                                : declared.starts_with(name.substr(0, wildcard));
      if (is_match && section != "groups" && section != "services" &&
          readable_name(component) != declared)
        return readable_name(component);
    }
  }
  const std::size_t range = name.find("-*");
  return range == std::string::npos ? name : name.substr(0, range) + name.substr(range + 2);
}

}  // namespace

bool is_left_out(const FactorSetting& setting) {
  return setting.level_title.empty() &&
         (setting.level_label == "none" || setting.level_label == "없음");
}

bool is_action(const FactorSetting& setting) {
  return action_phrases().contains(setting.level_label.substr(0, setting.level_label.find(' ')));
}

std::string factor_text(const FactorSetting& setting) {
  return setting.factor_title.empty() ? spaced_words(setting.factor_name) : setting.factor_title;
}

std::string setting_text(const Localiser& i18n, const FactorSetting& setting,
                         const std::vector<FactorSetting>& all) {
  if (!setting.level_title.empty()) return setting.level_title;
  const std::string factor = factor_text(setting);
  const std::string& label = setting.level_label;
  if (setting.kind == FactorSetting::Kind::count) return count_setting_text(i18n, setting);
  if (auto phrase = common_level_phrase(i18n, setting, all)) return *phrase;
  if (parse_number(label).value) return factor + " " + label;
  const bool is_value = parse_si_value(label) || label.contains('(');
  // A label of several words describes the only factor well enough without the factor's name.
  if (!is_value && all.size() == 1 && label.contains(' ')) return label;
  return i18n("{} ({})", factor, is_value ? readable_value(i18n, label).value : label);
}

std::string level_text(const Localiser& i18n, const FactorSetting& setting) {
  if (setting.kind != FactorSetting::Kind::count) return short_setting_text(i18n, setting, {});
  std::string label = setting.level_label;
  for (const std::string mode : {"asynchronous", "synchronous"}) {
    if (const std::size_t at = label.find(" " + mode); at != std::string::npos)
      label.replace(at + 1, mode.size(), i18n(mode.c_str()));
  }
  return label;
}

std::string short_setting_text(const Localiser& i18n, const FactorSetting& setting,
                               const std::vector<FactorSetting>& all) {
  const bool needs_factor =
      !setting.level_title.empty() || setting.kind == FactorSetting::Kind::count ||
      parse_number(setting.level_label).value || common_level_phrase(i18n, setting, all);
  return needs_factor ? setting_text(i18n, setting, all)
                      : readable_value(i18n, setting.level_label).value;
}

std::string input_name(const Localiser& i18n, const NumericModelInput& input,
                       const std::vector<const Topology*>& topologies) {
  std::vector<std::string> path;
  std::istringstream keys(path_with_range_wildcard(input.key_path));
  for (std::string key; std::getline(keys, key, '.');) path.push_back(key);
  std::string label = key_label(i18n, *input.parameter);
  if (path.size() < 3) return label;
  if (path[0] == "costs") path.erase(path.begin());  // an entry of `costs.extras`
  std::vector<std::string> details;
  if (path[0] == "mistakes" || path[0] == "alerts") details.push_back(key_label(i18n, path[0]));
  for (std::size_t i = 2; i + 1 < path.size(); ++i) {
    constexpr std::array kTables{"failures", "surges", "stages", "strikes", "mistakes"};
    const auto is_table = [&](const std::string& key) {
      return std::ranges::count(kTables, key) > 0;
    };
    const bool is_filler = path[i] == "cost" || path[i] == "workload" || path[i] == "profile";
    if (path[i - 1] == "failures" && is_only_failure_mode(input, topologies) &&
        is_generic_mode(path[i]))
      continue;
    if (i > 2 && is_table(path[i - 1])) {
      details.push_back(failure_mode_word(i18n, path[i]));  // a name that the user chose
    } else if (!is_filler && !is_table(path[i])) {
      details.push_back(key_label(i18n, path[i]));
    }
  }
  std::string subject = entry_name(path[0], path[1], topologies);
  if (!details.empty()) subject += i18n(" ({})", join(details, ", "));
  return i18n.in_context("purchase")("{0} of {1}", label, subject);
}

ReadableValue readable_value(const Localiser& i18n, const std::string& text_as_written) {
  std::string text = text_as_written;
  const std::string range = take_uncertainty_range(i18n, text);
  if (!text.contains('(')) return {quantity_text(i18n, text), range};
  const FileReader read_no_file = [](const std::string&, Message&) { return std::nullopt; };
  const DistributionPtr distribution = parse_distribution(text, read_no_file).distribution;
  if (!distribution || !std::isfinite(distribution->mean())) return {text, range};
  const std::string mean = any_duration_text(i18n, distribution->mean());
  if (!(distribution->cv() > 0)) return {mean, range};
  std::string spread =
      i18n("90\u00a0% between {} and {}", any_duration_text(i18n, distribution->quantile(0.05)),
           any_duration_text(i18n, distribution->quantile(0.95)));
  if (!range.empty()) spread += "; " + range;
  return {i18n("{} on average", mean), spread};
}

std::string with_currency(const Localiser& i18n, const std::string& digits,
                          const std::string& currency) {
  static const PhraseTable kCurrencies{
      {"USD", "{} USD"}, {"EUR", "{} EUR"}, {"KRW", "{} KRW"}, {"JPY", "{} JPY"}};
  return look_up_phrase(i18n, kCurrencies, currency, digits).value_or(digits + " " + currency);
}

std::string weekly_window_text(const Localiser& i18n, const WeeklyWindow& window) {
  static const PhraseTable kDays{{"mon", "Mon"}, {"tue", "Tue"}, {"wed", "Wed"}, {"thu", "Thu"},
                                 {"fri", "Fri"}, {"sat", "Sat"}, {"sun", "Sun"}};
  const auto range_text = [&](const std::string& text) {
    const auto end_text = [&](const std::string& end) {
      return look_up_phrase(i18n, kDays, end).value_or(end);
    };
    const std::size_t dash = text.find('-');
    if (dash == std::string::npos) return end_text(text);
    return i18n("{}–{}", end_text(text.substr(0, dash)), end_text(text.substr(dash + 1)));
  };
  const std::string& days = window.days;
  return (days == "mon-sun" ? i18n("daily") : range_text(days)) + " " + range_text(window.hours);
}

}  // namespace nines::report::purchase
