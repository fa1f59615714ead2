#include "studies/report/format/markdown.hpp"

namespace nines::report {

std::string markdown_code_span(std::string_view name) {
  std::string out = "`";
  for (const char c : name)
    out += c == '`' ? "'" : c == '|' ? "¦" : c == '\n' || c == '\r' ? " " : std::string{c};
  return out + "`";
}

std::string escape_markdown(std::string_view text) {
  constexpr std::string_view kMarkup = "\\`*_[]<>|&~$";
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const std::size_t close = c == '`' ? text.find('`', i + 1) : std::string_view::npos;
    if (close != std::string_view::npos && close > i + 1) {
      if (out.ends_with('`')) out += ' ';  // two backticks in a row would be one delimiter
      out += markdown_code_span(text.substr(i + 1, close - i - 1));
      i = close;
      continue;
    }
    if (kMarkup.find(c) != std::string_view::npos) out += '\\';
    out += c == '\n' || c == '\r' ? ' ' : c;
    // GitHub links "@name", "#1" and addresses even if they are escaped.
    if (c == '@' || c == '#' || text.substr(i).starts_with("://")) out += "&#8203;";
  }
  return out;
}

}  // namespace nines::report
