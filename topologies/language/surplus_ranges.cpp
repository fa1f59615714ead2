#include "topologies/language/surplus_ranges.hpp"

#include "topologies/language/quantity.hpp"

namespace nines {

std::optional<SurplusUncertaintyRanges> find_surplus_uncertainty_ranges(const std::string& text) {
  SurplusUncertaintyRanges result;
  bool has_kept_one = false;
  std::size_t copied = 0;
  for (std::size_t dots = 0; (dots = text.find("..", dots)) != std::string::npos; dots += 2) {
    const std::size_t open = text.rfind('(', dots);
    const std::size_t close = text.find(')', dots);
    if (open == std::string::npos || close == std::string::npos || open <= copied) continue;
    const std::size_t value_end = text.find_last_not_of(' ', open - 1) + 1;
    const std::size_t value_begin = text.find_last_of("=( ", value_end - 1) + 1;
    if (value_begin >= value_end) continue;
    const std::string value = text.substr(value_begin, value_end - value_begin);
    if (number_prefix_length(value) == 0) continue;  // a call, such as empirical(file=../a.csv)
    ++result.range_count;
    const bool keeps = !has_kept_one && !parse_number(value).value;
    has_kept_one = has_kept_one || keeps;
    result.text_without_them += text.substr(copied, (keeps ? close + 1 : value_end) - copied);
    copied = close + 1;
  }
  result.text_without_them += text.substr(copied);
  return result.text_without_them == text ? std::nullopt : std::optional(result);
}

}  // namespace nines
