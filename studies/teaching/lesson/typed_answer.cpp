#include "studies/teaching/lesson/typed_answer.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <regex>

#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

std::string replace_matches(const std::string& text, const std::string& pattern,
                            const std::string& replacement) {
  return std::regex_replace(text, std::regex(pattern, std::regex::icase), replacement);
}

/// Writes numbers as digits, and drops spaces and the words that change no value.
std::string numbers_and_units_of(std::string text) {
  constexpr std::size_t kMaxLength = 200;
  if (text.size() > kMaxLength) return {};
  text = replace_matches(text, R"(^\s*[a-z]+\s*=)", "");
  text = replace_matches(text, R"(\bhalf an?\b)", "0.5");
  text = replace_matches(text, R"(^\s*(about |around |roughly )?an?\b)", "1");
  int number = 0;
  for (const char* word : {"one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
                           "ten", "eleven", "twelve"})
    text = replace_matches(text, fmt::format(R"(\b{}\b)", word), std::to_string(++number));
  text = replace_matches(
      text,
      R"(\b(about|around|roughly|approx(imately|\.)?|almost|nearly|it|is|and|of|the|on average|)"
      R"(down|downtime|uptime|available|availability)(?![a-z])|~|≈|대략|약|정도|쯤|입니다|[.!]\s*$|\s)",
      "");
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::tolower(c); });
  return text;
}

std::optional<double> sum_of_durations(std::string text) {
  static const std::map<std::string, std::string> kUnits{
      {"second", "s"}, {"sec", "s"}, {"minute", "min"}, {"m", "min"}, {"hour", "h"},
      {"hr", "h"},     {"day", "d"}, {"year", "y"},     {"초", "s"},  {"분", "min"},
      {"시간", "h"},   {"일", "d"},  {"년", "y"}};
  // A comma separates thousands in "1,250 h", but is a decimal mark in "2,6 h" and "0,438 d".
  if (!text.starts_with("0,")) text = replace_matches(text, R"((\d),(?=\d{3}(?!\d)))", "$1");
  text = replace_matches(replace_matches(text, R"((\d),(?=\d))", "$1."), ",", "");
  double sum_s = 0.0;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = number_prefix_length(std::string_view(text).substr(at));
    const std::size_t end = std::min(text.find_first_of("0123456789", at + length), text.size());
    const std::optional<double> number = parse_number(text.substr(at, length)).value;
    std::string unit = text.substr(at + length, end - at - length);
    if (unit.size() > 2 && unit.ends_with('s')) unit.pop_back();
    const auto unit_size =
        parse_quantity("1" + (kUnits.contains(unit) ? kUnits.at(unit) : unit), Dimension::duration);
    if (!number || !unit_size.value) return std::nullopt;
    sum_s += *number * *unit_size.value;
    at = end;
  }
  return text.empty() ? std::nullopt : std::optional(sum_s);
}

}  // namespace

std::optional<double> parse_typed_availability(const std::string& typed) {
  const std::string text = replace_matches(numbers_and_units_of(typed), ",", ".");
  const std::size_t length = number_prefix_length(text);
  const std::optional<double> number = parse_number(text.substr(0, length)).value;
  const std::string unit =
      replace_matches(text.substr(length), "^(%|percent|퍼센트|프로)(time)?$", "%");
  if (!number) return std::nullopt;
  if (unit == "nines" || unit == "나인") return 1.0 - std::pow(10.0, -*number);
  if (!unit.empty() && unit != "%") return std::nullopt;
  return unit.empty() && *number <= 1.0 ? *number : *number / 100.0;
}

std::optional<double> parse_typed_duration(const std::string& typed) {
  return sum_of_durations(numbers_and_units_of(typed));
}

std::optional<double> parse_typed_yearly_time(const std::string& typed) {
  struct Period {
    const char* english;
    const char* other;
    double per_year;
  };
  for (const auto& [english, other, per_year] :
       {Period{"years?|yr|y|annum", "yearly|annually|연간|매년|(1|일)\\s*년에|^\\s*연|/\\s*년",
               1.0},
        Period{"month", "monthly|월간|매달|매월|한\\s*달에|^\\s*월|/\\s*월", 12.0},
        Period{"week", "weekly|매주|일주일에", kYear_s / (7 * 86400.0)},
        Period{"day|d", "daily|매일|하루에?", kYear_s / 86400.0}}) {
    const std::string pattern =
        fmt::format(R"((\b(per|an?|each|every|in an?)\s+|/\s*)({})\b|{})", english, other);
    const std::string rest = replace_matches(typed.substr(0, 1000), pattern, "");
    const std::optional<double> time_s = rest == typed ? std::nullopt : parse_typed_duration(rest);
    if (time_s) return *time_s * per_year;
  }
  return parse_typed_duration(typed);
}

}  // namespace nines
