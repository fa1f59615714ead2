// The syntax is that of HAProxy's Configuration Manual 2.6, section 2.4, "Conditional blocks".
#include "topologies/importing/haproxy/conditions.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

namespace nines {
namespace {

/// The result of a condition. It is not certain if it depends on HAProxy's build or environment.
struct ConditionValue {
  bool is_true = false;
  bool is_certain = true;
};

ConditionValue logical_not(ConditionValue a) { return {!a.is_true, a.is_certain}; }
ConditionValue logical_and(ConditionValue a, ConditionValue b) {
  if ((a.is_certain && !a.is_true) || (b.is_certain && !b.is_true)) return {false, true};
  return {a.is_true && b.is_true, a.is_certain && b.is_certain};
}
ConditionValue logical_or(ConditionValue a, ConditionValue b) {
  return logical_not(logical_and(logical_not(a), logical_not(b)));
}

class ConditionParser {
 public:
  ConditionParser(std::string text, bool has_variable)
      : text_(std::move(text)), uses_env_variable_(has_variable) {}

  /// Evaluates the whole condition. An empty condition is false.
  ConditionValue evaluate() {
    if (text_.empty()) return {false, !uses_env_variable_};
    return parse_or();
  }

 private:
  bool consume(std::string_view symbol) {
    while (pos_ < text_.size() && text_[pos_] == ' ') ++pos_;
    if (std::string_view(text_).substr(pos_, symbol.size()) != symbol) return false;
    pos_ += symbol.size();
    return true;
  }

  ConditionValue parse_or() {
    ConditionValue result = parse_and();
    while (consume("||")) result = logical_or(result, parse_and());
    return result;
  }

  ConditionValue parse_and() {
    ConditionValue result = parse_unary();
    while (consume("&&")) result = logical_and(result, parse_unary());
    return result;
  }

  ConditionValue parse_unary() {
    constexpr int kMaxDepth = 100;
    if (++depth_ > kMaxDepth) pos_ = text_.size();
    ConditionValue result;
    if (consume("!")) {
      result = logical_not(parse_unary());
    } else if (consume("(")) {
      result = parse_or();
      consume(")");
    } else {
      result = parse_atom();
    }
    --depth_;
    return result;
  }

  ConditionValue parse_atom() {
    const std::size_t end = std::min(text_.find_first_of(" ()&|!", pos_), text_.size());
    const std::string_view name = std::string_view(text_).substr(pos_, end - pos_);
    pos_ = end;
    std::int64_t number = 0;
    const auto [parsed_end, error] =
        std::from_chars(name.data(), name.data() + name.size(), number);
    if (error == std::errc() && parsed_end == name.data() + name.size()) return {number != 0, true};
    if (pos_ >= text_.size() || text_[pos_] != '(') return {!name.empty(), false};
    const std::size_t close = std::min(text_.find(')', pos_), text_.size());
    const std::string_view arguments = std::string_view(text_).substr(pos_ + 1, close - pos_ - 1);
    pos_ = std::min(close + 1, text_.size());
    return evaluate_predicate(name, arguments);
  }

  /// Evaluates a predicate such as `defined(X)` for a typical installation: a standard build of a
  /// recent version, with no environment variables other than HAPROXY_*.
  ConditionValue evaluate_predicate(std::string_view name, std::string_view arguments) const {
    if (name == "streq" || name == "strneq") {
      const std::size_t comma = std::min(arguments.find(','), arguments.size());
      const bool equal =
          comma < arguments.size() && arguments.substr(0, comma) == arguments.substr(comma + 1);
      return {equal == (name == "streq"), !uses_env_variable_};
    }
    if (name == "defined") return {arguments.substr(0, 8) == "HAPROXY_", false};
    return {name != "version_before" && name != "openssl_version_before", false};
  }

  std::string text_;
  bool uses_env_variable_;
  std::size_t pos_ = 0;
  int depth_ = 0;
};

}  // namespace

IfDirectiveResult evaluate_haproxy_condition(const ConfigLine& line) {
  std::string text;
  std::string display_text;
  bool has_variable = false;
  for (std::size_t i = 1; i < line.size(); ++i) {
    std::string token = line[i].text;
    display_text += (i > 1 ? " " : "") + token;
    if (!line[i].unset_env_variable.empty()) {  // treat the variable as unset
      has_variable = true;
      token.erase(token.find(line[i].unset_env_variable), line[i].unset_env_variable.size());
    }
    if (!token.empty()) text += (text.empty() ? "" : " ") + token;
  }
  const ConditionValue result = ConditionParser(text, has_variable).evaluate();
  if (result.is_certain) return {result.is_true, {}};
  return {result.is_true,
          Message({result.is_true, "cannot evaluate the condition '{}': assumed to be true",
                   "cannot evaluate the condition '{}': assumed to be false"},
                  display_text)};
}

}  // namespace nines
