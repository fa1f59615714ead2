// The syntax is that of HAProxy's Configuration Manual 2.6, section 2.2, "Quoting and escaping".
#include "topologies/importing/haproxy/lexer.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "topologies/importing/haproxy/conditions.hpp"

namespace nines {
namespace {

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\r'; }

bool is_variable_char(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// Splits one line into tokens.
class LineLexer {
 public:
  explicit LineLexer(std::string_view text) : text_(text) {}

  /// Reads the next token into `token`. Returns false at the end of the line or at a comment.
  bool next_token(ConfigToken& token) {
    while (pos_ < text_.size() && is_blank(text_[pos_])) ++pos_;
    if (pos_ >= text_.size() || text_[pos_] == '#') return false;
    token = {};
    token.span.begin = static_cast<std::uint32_t>(pos_);
    while (pos_ < text_.size() &&
           !(open_quote_ == '\0' && (is_blank(text_[pos_]) || text_[pos_] == '#'))) {
      consume_char(token);
    }
    token.span.end = static_cast<std::uint32_t>(pos_);
    return true;
  }

 private:
  void consume_char(ConfigToken& token) {
    const char c = text_[pos_++];
    if (open_quote_ != '\'' && c == '\\' && pos_ < text_.size()) {
      consume_escape(token.text);
    } else if (open_quote_ == '\0' && (c == '"' || c == '\'')) {
      open_quote_ = c;
    } else if (c == open_quote_) {
      open_quote_ = '\0';
    } else if (open_quote_ == '"' && c == '$') {
      consume_variable(token);
    } else {
      token.text += c;
    }
  }

  void consume_escape(std::string& out) {
    const char c = text_[pos_++];
    constexpr std::size_t kHexDigits = 2;
    unsigned code = 0;
    if (c == 'x' && pos_ + kHexDigits <= text_.size() &&
        std::from_chars(&text_[pos_], &text_[pos_] + kHexDigits, code, 16).ptr ==
            &text_[pos_] + kHexDigits) {
      out += static_cast<char>(code);
      pos_ += kHexDigits;
    } else if (c == 'n' || c == 'r' || c == 't') {
      out += c == 'n' ? '\n' : c == 'r' ? '\r' : '\t';
    } else {
      if (std::string_view(" \t\\\"'#$").find(c) == std::string_view::npos) out += '\\';
      out += c;
    }
  }

  /// Expands ${NAME-default} to the default, and a variable without a default to its own name.
  void consume_variable(ConfigToken& token) {
    const bool in_braces = pos_ < text_.size() && text_[pos_] == '{';
    const std::size_t begin = pos_ + (in_braces ? 1 : 0);
    std::size_t end = begin;
    while (end < text_.size() && is_variable_char(text_[end])) ++end;
    const std::string_view name = text_.substr(begin, end - begin);
    if (name.empty()) {
      token.text += '$';
      return;
    }
    pos_ = end;
    if (in_braces) {
      const std::size_t close = std::min(text_.find('}', end), text_.size());
      pos_ = std::min(close + 1, text_.size());
      if (end < close && text_[end] == '-') {
        token.text += text_.substr(end + 1, close - end - 1);
        return;
      }
    }
    token.text += name;
    token.unset_env_variable = name;
  }

  std::string_view text_;
  std::size_t pos_ = 0;
  char open_quote_ = '\0';
};

/// True for directives that affect routing. Only these trigger a warning about a guessed `.if`.
bool affects_routing(const std::string& keyword) {
  static const std::set<std::string, std::less<>> kRoutingKeywords{
      "frontend",        "backend",     "listen",          "server",   "default-server",
      "default_backend", "use_backend", "server-template", "dispatch", "option"};
  return kRoutingKeywords.contains(keyword);
}

/// Tracks the active branches of nested `.if` blocks (Manual 2.6, section 2.4).
class ConditionalBlocks {
 public:
  explicit ConditionalBlocks(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

  /// Returns true if the line must be skipped: it starts with "." or is in an inactive branch.
  bool consume_line(const ConfigLine& line) {
    const std::string& keyword = line.front().text;
    if (keyword == ".if") {
      open_blocks_.emplace_back();
      enter_branch(line);
    } else if (keyword == ".elif" && !open_blocks_.empty()) {
      enter_branch(line);
    } else if (keyword == ".else" && !open_blocks_.empty()) {
      open_blocks_.back().is_active = !open_blocks_.back().any_branch_taken;
      open_blocks_.back().any_branch_taken = true;
    } else if (keyword == ".endif" && !open_blocks_.empty()) {
      open_blocks_.pop_back();
    } else if (keyword.front() != '.') {
      if (affects_routing(keyword)) warn_of_guessed_conditions();
      return std::any_of(open_blocks_.begin(), open_blocks_.end(),
                         [](const Block& block) { return !block.is_active; });
    }
    return true;
  }

 private:
  struct Block {
    bool is_active = false;         ///< the current branch applies
    bool any_branch_taken = false;  ///< the current branch or an earlier one applies
    /// Pending warnings about conditions whose value was guessed, with their locations.
    std::vector<std::pair<IfDirectiveResult, SourceSpan>> assumptions;
  };

  void enter_branch(const ConfigLine& line) {
    Block& block = open_blocks_.back();
    const IfDirectiveResult condition = evaluate_haproxy_condition(line);
    if (!block.any_branch_taken && !condition.assumption_warning.empty()) {
      block.assumptions.emplace_back(condition,
                                     SourceSpan{line[1].span.begin, line.back().span.end});
    }
    block.is_active = condition.is_true && !block.any_branch_taken;
    block.any_branch_taken = block.any_branch_taken || condition.is_true;
  }

  void warn_of_guessed_conditions() {
    for (Block& block : open_blocks_) {
      for (const auto& [assumption, span] : block.assumptions) {
        diagnostics_.add_warning(
            span, assumption.assumption_warning,
            assumption.is_true ? "write 0 to make it false" : "write 1 to make it true");
      }
      block.assumptions.clear();
    }
  }

  Diagnostics& diagnostics_;
  std::vector<Block> open_blocks_;
};

}  // namespace

std::vector<ConfigLine> tokenize_haproxy(const SourceText& source, Diagnostics& diagnostics) {
  std::vector<ConfigLine> lines;
  const std::string& text = source.text();
  ConditionalBlocks conditionals(diagnostics);
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    LineLexer lexer(std::string_view(text).substr(begin, end - begin));
    ConfigLine line;
    for (ConfigToken token; lexer.next_token(token);) {
      token.span.begin += static_cast<std::uint32_t>(begin);
      token.span.end += static_cast<std::uint32_t>(begin);
      line.push_back(token);
    }
    begin = end + 1;
    // An empty first token ("") does not start a directive.
    if (line.empty() || line.front().text.empty()) continue;
    if (!conditionals.consume_line(line)) lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace nines
