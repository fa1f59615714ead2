#include "topologies/importing/keepalived/statement_reader.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "topologies/importing/haproxy/placeholders.hpp"

namespace nines::keepalived {

std::optional<double> StatementReader::leading_number(const Statement& statement, std::size_t index,
                                                      bool& is_whole_word) {
  const std::string word = statement.word(index);
  const char* const end = word.data() + word.size();
  double value = 0.0;
  const auto parsed = std::from_chars(word.data() + (word.starts_with('+') ? 1 : 0), end, value,
                                      std::chars_format::fixed);
  is_whole_word = parsed.ptr == end;
  if (is_template_placeholder(word)) {
    report_placeholder(statement.at, messages_);
  } else if (parsed.ec != std::errc() || !std::isfinite(value)) {
    messages_.error(statement.at,
                    Message("expected a number after '{}'", statement.words[index - 1]));
  } else {
    return value;
  }
  return std::nullopt;
}

void StatementReader::warn_of_invalid_value(const Statement& statement, std::size_t index) {
  messages_.warn(statement.at, "skipped an invalid value of {}: the default applies",
                 statement.words[index - 1]);
}

std::optional<int> StatementReader::integer(const Statement& statement, int min, int max,
                                            std::size_t index) {
  bool is_whole_word = false;
  const std::optional<double> value = leading_number(statement, index, is_whole_word);
  if (!value) return std::nullopt;
  // keepalived accepts "2s" and "2.5" as 2, except for these two keywords (vrrp_parser.c).
  const bool is_exact = is_whole_word && *value == std::trunc(*value);
  const bool must_be_exact =
      statement.keyword() == "priority" || statement.keyword() == "virtual_router_id";
  if (std::trunc(*value) < min || std::trunc(*value) > max || (must_be_exact && !is_exact)) {
    warn_of_invalid_value(statement, index);
    return std::nullopt;
  }
  if (!is_exact) {
    messages_.warn(statement.at,
                   "the value of {} is not a whole number: like keepalived 2.2, the model reads "
                   "only the leading digits",
                   statement.words[index - 1]);
  }
  return static_cast<int>(*value);
}

std::optional<double> StatementReader::seconds(const Statement& statement, double min_s,
                                               double max_s) {
  bool is_whole_word = false;
  const std::optional<double> value = leading_number(statement, 1, is_whole_word);
  if (!value) return std::nullopt;
  if (is_whole_word && *value >= min_s && *value <= max_s)
    return std::round(*value * 1000.0) / 1000.0;
  warn_of_invalid_value(statement, 1);
  return std::nullopt;
}

bool StatementReader::has_readable_block(const Statement& statement) {
  if (!statement.has_block)
    messages_.warn(statement.at, "skipped {}: expected a block", statement.keyword());
  return statement.has_block;
}

void StatementReader::skip(const Statement& statement, std::string_view harmless) {
  const std::string& keyword = statement.keyword();
  for (std::size_t begin = 0; begin < harmless.size();) {
    const std::size_t end = std::min(harmless.find(' ', begin), harmless.size());
    const std::string_view word = harmless.substr(begin, end - begin);
    if (word.ends_with('*') ? keyword.starts_with(word.substr(0, word.size() - 1))
                            : keyword == word) {
      return;
    }
    begin = end + 1;
  }
  if (is_template_placeholder(keyword)) {
    report_placeholder(statement.at, messages_);
    return;
  }
  // A stray word may be a password, so only what is written like a keyword is named.
  const bool is_like_keyword =
      keyword.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos &&
      (statement.words.size() > 1 || statement.has_block);
  if (is_like_keyword) {
    messages_.warn(statement.at, "skipped {}: not a keyword of the enclosing block", keyword);
  } else {
    messages_.warn(statement.at, "skipped one or more lines that start with no known keyword");
  }
}

std::string bare_address(const std::string& word) {
  std::string address = word.substr(0, word.find('/'));
  for (char& c : address) c = static_cast<char>(c >= 'A' && c <= 'F' ? c - 'A' + 'a' : c);
  return address;
}

}  // namespace nines::keepalived
