#include "topologies/language/names.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {

std::vector<std::string> expand_name_range(const std::string& text, Message& error) {
  const std::size_t open = text.find('[');
  if (open == std::string::npos) return {text};
  const std::size_t close = text.find(']', open);
  const std::size_t dots = text.find("..", open);
  const auto is_number = [](std::string_view s) {
    return !s.empty() && s.size() <= 9 &&
           std::all_of(s.begin(), s.end(), [](char c) { return c >= '0' && c <= '9'; });
  };
  if (close == std::string::npos || dots == std::string::npos || dots > close) {
    error = "a range must have the form [1..4]";
    return {};
  }
  const std::string low = text.substr(open + 1, dots - open - 1);
  const std::string high = text.substr(dots + 2, close - dots - 2);
  if (!is_number(low) || !is_number(high)) {
    error = "a range must have the form [1..4], with whole numbers";
    return {};
  }
  const long first = std::stol(low);
  const long last = std::stol(high);
  if (first > last) {
    error = Message("the range [{}..{}] is empty", low, high);
    return {};
  }
  const std::vector<std::string> suffixes = expand_name_range(text.substr(close + 1), error);
  if (suffixes.empty()) return {};
  if (static_cast<std::size_t>(last - first + 1) > kMaxComponents / suffixes.size()) {
    error = Message("more than {} components", kMaxComponents);
    return {};
  }
  std::vector<std::string> names;
  const int width = low.size() > 1 && low[0] == '0' ? static_cast<int>(low.size()) : 0;
  for (long i = first; i <= last; ++i) {
    for (const std::string& suffix : suffixes) {
      names.push_back(fmt::format("{}{:0{}}{}", text.substr(0, open), i, width, suffix));
    }
  }
  return names;
}

std::optional<NumberedName> split_at_last_number(std::string_view name) {
  constexpr std::string_view kDigits = "0123456789";
  const std::size_t last = name.find_last_of(kDigits);
  if (last == std::string_view::npos) return std::nullopt;
  const std::size_t first = name.find_last_not_of(kDigits, last) + 1;  // npos wraps around to 0
  return NumberedName{name.substr(0, first), name.substr(first, last + 1 - first),
                      name.substr(last + 1)};
}

std::string name_without_numbering(const std::string& name) {
  const std::size_t dash = name.rfind('-');
  const std::string prefix = dash != std::string::npos && name.size() - dash <= 5 && dash > 0
                                 ? name.substr(0, dash)
                                 : name;
  const std::size_t last = prefix.find_last_not_of("0123456789-");
  return last == std::string::npos ? name : prefix.substr(0, last + 1);
}

bool is_same_series(std::string_view a, std::string_view b) {
  const std::optional<NumberedName> x = split_at_last_number(a);
  const std::optional<NumberedName> y = split_at_last_number(b);
  return x && y && x->prefix == y->prefix && x->suffix == y->suffix;
}

bool matches_glob(std::string_view pattern, std::string_view name) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == name;
  if (!name.starts_with(pattern.substr(0, star))) return false;
  name.remove_prefix(star);
  pattern.remove_prefix(star + 1);
  // Match the text between two stars as early as possible, which leaves the most for the rest.
  while ((star = pattern.find('*')) != std::string_view::npos) {
    const std::size_t at = name.find(pattern.substr(0, star));
    if (at == std::string_view::npos) return false;
    name.remove_prefix(at + star);
    pattern.remove_prefix(star + 1);
  }
  return name.ends_with(pattern);
}

}  // namespace nines
