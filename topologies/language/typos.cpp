#include "topologies/language/typos.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "engine/base/text.hpp"

namespace nines {
namespace {

using MaybeDiagnostic = std::optional<Diagnostic>;

bool is_space_or_tab(char c) { return c == ' ' || c == '\t'; }
bool is_quote(char c) { return c == '"' || c == '\''; }
bool is_one_of(char c, std::string_view set) { return set.contains(c); }
std::uint32_t to_offset(std::size_t i) { return static_cast<std::uint32_t>(i); }

struct SourceLine {
  std::uint32_t begin = 0;
  std::string_view text;  ///< without the line ending

  std::size_t indent() const { return std::min(text.find_first_not_of(" \t"), text.size()); }
  bool is_blank_or_comment() const { return indent() == text.size() || text[indent()] == '#'; }
};

bool is_list_item(const SourceLine& line) {
  return line.text.substr(line.indent()).starts_with("- ");
}

SourceLine source_line(const SourceText& source, std::size_t number) {
  const std::string_view text = source.line(number);
  return {to_offset(static_cast<std::size_t>(text.data() - source.text().data())), text};
}

/// The offsets of the brackets (outermost first) and of the quote that are open at some position.
struct OpenDelimiters {
  std::vector<std::uint32_t> brackets;
  std::optional<std::uint32_t> quote;
};

/// Returns the offset after the quote that closes the one at `begin`, or nullopt if none does.
std::optional<std::size_t> find_quote_end(std::string_view text, std::size_t begin) {
  const char quote = text[begin];
  for (std::size_t i = begin + 1; i < text.size(); ++i) {
    if (quote == '"' && text[i] == '\\') {
      ++i;
    } else if (text[i] == quote) {
      if (quote == '"' || i + 1 == text.size() || text[i + 1] != quote) return i + 1;
      ++i;
    }
  }
  return std::nullopt;
}

/// Scans `text` up to `end`. Knows just enough YAML to skip comments and find where tokens start.
OpenDelimiters open_delimiters_at(std::string_view text, std::size_t end) {
  OpenDelimiters open;
  bool at_token_start = true;  // a key or a value may start here
  for (std::size_t i = 0; i < std::min(end, text.size()); ++i) {
    const char c = text[i];
    const bool is_in_flow_style = !open.brackets.empty();
    if (c == '#' && (i == 0 || is_space_or_tab(text[i - 1]) || text[i - 1] == '\n')) {
      i = std::min(text.find('\n', i), text.size()) - 1;
    } else if (c == '\n') {
      at_token_start = at_token_start || !is_in_flow_style;
    } else if (is_space_or_tab(c)) {
      continue;
    } else if (at_token_start && is_quote(c)) {
      const std::optional<std::size_t> quote_end = find_quote_end(text, i);
      if (!quote_end || *quote_end > end) {
        open.quote = to_offset(i);
        return open;
      }
      i = *quote_end - 1;
      at_token_start = false;
    } else if (is_one_of(c, "{[") && (at_token_start || is_in_flow_style)) {
      open.brackets.push_back(to_offset(i));
      at_token_start = true;
    } else if (is_one_of(c, "}]") && is_in_flow_style) {
      open.brackets.pop_back();
      at_token_start = false;
    } else {
      const bool before_space =
          i + 1 == text.size() || is_space_or_tab(text[i + 1]) || text[i + 1] == '\n';
      at_token_start = (c == ',' && is_in_flow_style) ||
                       (c == ':' && (before_space || is_in_flow_style)) ||
                       (c == '-' && at_token_start && before_space);
    }
  }
  return open;
}

bool is_inside_brackets(const SourceText& source, std::uint32_t pos) {
  return !open_delimiters_at(source.text(), pos).brackets.empty();
}

/// Returns the span from `begin` to the end of the line or, in flow style, to the next , ] or }.
SourceSpan span_of_value_at(std::string_view text, std::size_t begin, bool is_in_flow_style) {
  std::size_t end = std::min(text.find('\n', begin), text.size());
  if (is_in_flow_style) end = std::min(end, text.find_first_of(",]}", begin));
  while (end > begin && is_space_or_tab(text[end - 1])) --end;
  return {to_offset(begin), to_offset(end)};
}

Message format_space_count(std::size_t count) { return counted(count, "{} space", "{} spaces"); }

Diagnostic unclosed_quote_error(const SourceText& source, std::uint32_t begin,
                                bool is_in_flow_style, bool is_key) {
  SourceSpan span = span_of_value_at(source.text(), begin + 1, is_in_flow_style);
  span.begin = begin;
  if (const std::size_t colon = source.text_at(span).find(':');
      is_key && colon != std::string_view::npos) {
    span.end = to_offset(begin + colon);
  }
  return {span, "missing closing quote",
          write_hint("{}{}", source.text_at(span), source.text()[begin])};
}

/// Detects a quoted scalar that never ends, or that swallows later lines that start with a key.
MaybeDiagnostic diagnose_unclosed_quote(const SourceText& source, const ScalarToken& scalar,
                                        bool is_in_flow_style) {
  const std::string_view written = source.text_at(scalar.span);
  if (written.size() > 1 && written.back() == written.front()) {
    if (is_in_flow_style || !written.contains('\n')) return {};
    const std::size_t indent = source.position(scalar.parent_offset).column - 1;
    const std::size_t first = source.position(scalar.span.begin).line;
    const std::size_t last = source.position(scalar.span.end).line;
    bool has_key = false;
    for (std::size_t number = first + 1; number <= last; ++number) {
      const SourceLine line = source_line(source, number);
      if (line.is_blank_or_comment() || line.indent() > indent) continue;
      const std::string_view content = line.text.substr(line.indent());
      const std::size_t word = content.find_first_of(" \t:\"'");
      has_key = has_key || content.starts_with("- ") ||
                (word != std::string_view::npos && word > 0 && content[word] == ':');
    }
    if (!has_key) return {};
  }
  return unclosed_quote_error(source, scalar.span.begin, is_in_flow_style, scalar.is_key);
}

/// Detects a comment in the style of C at `pos`, such as "// version" or "/* version */".
MaybeDiagnostic diagnose_c_comment_at(const SourceText& source, std::uint32_t pos) {
  const std::string_view text = source.text();
  const std::string_view rest = text.substr(std::min<std::size_t>(pos, text.size()));
  const std::string_view line = rest.substr(0, rest.find('\n'));
  if (line.starts_with("//")) {
    return Diagnostic{{pos, to_offset(pos + line.size())},
                      "'//' does not start a comment in YAML; expected '#'",
                      write_hint("#{}", line.substr(2))};
  }
  if (!line.starts_with("/*")) return {};
  const std::size_t end = std::min(rest.find("*/"), rest.size() - 2) + 2;
  const bool ends_line = end >= line.size() || line.substr(end).find_first_not_of(" \t") ==  //
                                                   std::string_view::npos;
  return Diagnostic{{pos, to_offset(pos + end)},
                    "'/*' does not start a comment in YAML; expected '#'",
                    ends_line && end <= line.size() ? write_hint("#{}", line.substr(2, end - 4))
                                                    : "leave it out"};
}

MaybeDiagnostic diagnose_tab(const SourceText& source, const YamlSyntaxError& failure) {
  const std::size_t number = source.position(failure.offset).line;
  const SourceLine line = source_line(source, number);
  if (line.text.substr(0, line.indent()).find('\t') == std::string_view::npos) return {};
  if (is_inside_brackets(source, line.begin)) return {};
  std::size_t previous_line = number - 1;
  while (previous_line > 0 && source_line(source, previous_line).is_blank_or_comment())
    --previous_line;
  std::size_t expected = 0;
  if (previous_line > 0) {
    const SourceLine above = source_line(source, previous_line);
    expected = above.indent() + (above.text.ends_with(':') ? 2 : 0);
  }
  return Diagnostic{
      {line.begin, to_offset(line.begin + line.indent())},
      "tab in indentation; YAML must be indented with spaces",
      expected == 0 ? "leave it out" : Message("write {}", format_space_count(expected))};
}

/// Detects a C-style comment, up to two non-blank lines back: YAML fails only at the next colon.
MaybeDiagnostic diagnose_c_comment(const SourceText& source, const YamlSyntaxError& failure) {
  if (MaybeDiagnostic found = diagnose_c_comment_at(source, failure.offset)) return found;
  for (std::size_t number = source.position(failure.offset).line, lines_left = 2;
       number > 0 && lines_left > 0; --number) {
    const SourceLine line = source_line(source, number);
    if (line.is_blank_or_comment()) continue;
    if (MaybeDiagnostic found =
            diagnose_c_comment_at(source, to_offset(line.begin + line.indent()))) {
      return found;
    }
    --lines_left;
  }
  // A comment before the first bracket of a document makes the parser fail even later.
  const std::size_t first = source.text().find_first_not_of(" \n");
  return first == std::string::npos ? MaybeDiagnostic{}
                                    : diagnose_c_comment_at(source, to_offset(first));
}

/// Detects a code fence (```yaml) that was pasted from Markdown along with an example.
MaybeDiagnostic diagnose_markdown_fence(const SourceText& source, const YamlSyntaxError& failure) {
  const SourceLine line = source_line(source, source.position(failure.offset).line);
  if (!line.text.starts_with("```")) return {};
  return Diagnostic{{line.begin, to_offset(line.begin + line.text.size())},
                    "a Markdown code fence is not valid YAML",
                    "leave it out"};
}

MaybeDiagnostic diagnose_unquoted_glob(const SourceText& source, const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  const std::size_t begin = failure.offset > 0 && text[failure.offset - 1] == '*'
                                ? failure.offset - 1  //
                                : failure.offset;
  if (begin >= text.size() || text[begin] != '*') return {};
  const std::size_t end = std::min(text.find_first_of(" \t\n,]}", begin), text.size());
  return Diagnostic{{to_offset(begin), to_offset(end)},
                    "a leading '*' is a YAML alias, not a pattern",
                    write_hint(double_quoted(text.substr(begin, end - begin)))};
}

MaybeDiagnostic diagnose_bad_escape(const SourceText& source, const YamlSyntaxError& failure) {
  if (!failure.message.starts_with("unknown escape")) return {};
  const std::size_t begin = source.text().rfind('\\', failure.offset);
  if (begin == std::string::npos) return {};
  const SourceSpan span{to_offset(begin), to_offset(begin + 2)};
  return Diagnostic{
      span, Message("invalid escape sequence '{}' in a double-quoted string", source.text_at(span)),
      write_hint("\\{}", source.text_at(span))};
}

MaybeDiagnostic diagnose_reserved_char(const SourceText& source, const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  if (failure.offset >= text.size() || !is_one_of(text[failure.offset], "%@`")) return {};
  const SourceSpan span =
      span_of_value_at(text, failure.offset, is_inside_brackets(source, failure.offset));
  return Diagnostic{span, Message("'{}' cannot begin a value in YAML", text[failure.offset]),
                    write_hint(double_quoted(source.text_at(span)))};
}

/// Detects a quoted key without a colon, as in {"min_healthy" = 2} or {"min_healthy" 2}.
MaybeDiagnostic diagnose_missing_colon(const SourceText& source, const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  if (!failure.last_scalar.is_quoted || !failure.last_scalar.is_key ||
      failure.offset >= text.size())
    return {};
  if (source.text_at(failure.last_scalar.span).find_first_of(":\n") != std::string_view::npos)
    return {};
  if (text[failure.offset] == '=') {
    return Diagnostic{
        {failure.offset, failure.offset + 1}, "'=' after a key; expected ':'", write_hint(":")};
  }
  return Diagnostic{failure.last_scalar.span, "missing colon after the key",
                    write_hint("{}:", source.text_at(failure.last_scalar.span))};
}

/// Detects text right after a closing quote. Either an earlier quote was left open, or this quote
/// was meant to be part of the string.
MaybeDiagnostic diagnose_text_after_quote(const SourceText& source,
                                          const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  if (failure.message.contains("in scalar")) {
    const OpenDelimiters open = open_delimiters_at(text, text.size());
    if (!open.quote) return {};
    return unclosed_quote_error(source, *open.quote, !open.brackets.empty(), false);
  }
  if (!failure.last_scalar.is_quoted || failure.offset < failure.last_scalar.span.end ||
      failure.offset >= text.size())
    return {};
  const std::string_view between =
      text.substr(failure.last_scalar.span.end, failure.offset - failure.last_scalar.span.end);
  if (between.find_first_not_of(' ') != std::string_view::npos) return {};
  const std::string_view quoted = source.text_at(failure.last_scalar.span);
  if (quoted.size() < 2 || !is_quote(quoted.front())) return {};
  const bool is_in_flow_style = is_inside_brackets(source, failure.last_scalar.span.begin);
  if (quoted.contains('\n') ||
      (is_in_flow_style && quoted.find_first_of(",]}") != std::string_view::npos) ||
      (failure.last_scalar.is_key && quoted.contains(':'))) {
    return unclosed_quote_error(source, failure.last_scalar.span.begin, is_in_flow_style,
                                failure.last_scalar.is_key);
  }
  if (is_in_flow_style && is_quote(text[failure.offset]))
    return {};  // the real error is a missing comma
  const SourceSpan value_span =
      span_of_value_at(text, failure.last_scalar.span.begin, is_in_flow_style);
  const std::string_view written = source.text_at(value_span);
  std::string corrected;
  if (written.back() == quoted.front()) {
    corrected = double_quoted(written.substr(1, written.size() - 2));
  } else {
    std::ranges::copy_if(written, std::back_inserter(corrected),
                         [&](char c) { return c != quoted.front(); });
  }
  return Diagnostic{value_span, "unexpected text after the closing quote", write_hint(corrected)};
}

/// Detects "key:value". Also checks the lines above, as the parser fails only at the next colon.
MaybeDiagnostic diagnose_missing_space(const SourceText& source, const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  const std::uint32_t pos = failure.offset;
  if (pos > 0 && pos < text.size() && text[pos - 1] == ':' && is_one_of(text[pos], "{[\"'")) {
    const std::size_t before = text.find_last_of(" \t\n,[{", pos - 1);
    const std::size_t begin = before == std::string_view::npos ? 0 : before + 1;
    const std::size_t end = std::min(text.find_first_of(" \t\n,]}", pos), text.size());
    return missing_space_error(source, {to_offset(begin), to_offset(end)});
  }
  if (failure.message != "illegal map value") return {};
  MaybeDiagnostic first;
  for (std::size_t number = source.position(pos).line - 1; number > 0; --number) {
    const SourceLine line = source_line(source, number);
    if (line.is_blank_or_comment()) continue;
    std::size_t begin = line.indent();
    while (line.text.substr(begin).starts_with("- ")) begin += 2;
    if (length_of_key_missing_space_after_colon(line.text.substr(begin)) == 0) break;
    first = missing_space_error(source, span_of_value_at(text, line.begin + begin, false));
  }
  return first;
}

/// Detects an unquoted colon in a value, as in "title: Web shop: the best".
MaybeDiagnostic diagnose_unquoted_colon_in_value(const SourceText& source,
                                                 const YamlSyntaxError& failure) {
  if (failure.message != "illegal map value" || failure.last_scalar.is_quoted ||
      failure.last_scalar.is_key)
    return {};
  const SourceLine line = source_line(source, source.position(failure.offset).line);
  if (failure.last_scalar.span.begin < line.begin) return {};
  const bool is_title = line.text.substr(line.indent()).starts_with("title:");
  const SourceSpan span =
      is_title ? span_of_value_at(source.text(), failure.last_scalar.span.begin, false)
               : SourceSpan{failure.offset, failure.offset + 1};
  return Diagnostic{span, "second colon on this line; a value that contains a colon needs quotes",
                    is_title ? write_hint(double_quoted(source.text_at(span))) : ""};
}

/// Detects a name range without quotes in flow style, as in {web-[1..4]: …}.
MaybeDiagnostic diagnose_unquoted_name_range(const SourceText& source,
                                             const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  const std::uint32_t pos = failure.offset;
  if (pos == 0 || pos >= text.size() || text[pos] != '[' || is_one_of(text[pos - 1], " \t\n,[{:")) {
    return {};
  }
  const std::size_t begin = text.find_last_of(" \t\n,[{", pos - 1) + 1;
  // A range that starts a line is more likely the next key after a bracket that was left open.
  const std::size_t before = begin == 0 ? 0 : text.find_last_not_of(' ', begin - 1);
  const bool starts_line = before < begin && text[before] == '\n';
  if (starts_line && is_inside_brackets(source, to_offset(text.size()))) return {};
  std::size_t end = begin;
  for (int depth = 0; end < text.size(); ++end) {
    if (text[end] == '\n' || (depth == 0 && is_one_of(text[end], " \t,]}:"))) break;
    depth += text[end] == '[' ? 1 : text[end] == ']' ? -1 : 0;
  }
  return Diagnostic{{to_offset(begin), to_offset(end)},
                    "a range inside {…} or […] needs quotes",
                    write_hint(double_quoted(text.substr(begin, end - begin)))};
}

char closing_bracket(char bracket) { return bracket == '{' ? '}' : ']'; }

/// Reports the first unclosed bracket, and suggests closing it on its line if the value ends there.
MaybeDiagnostic unclosed_bracket_error(const SourceText& source,
                                       const std::vector<std::uint32_t>& open) {
  const std::size_t number = source.position(open.front()).line;
  const SourceLine line = source_line(source, number);
  const std::uint32_t end = span_of_value_at(source.text(), open.front(), false).end;
  std::string closers;
  for (const std::uint32_t bracket : open) {
    if (bracket < end) closers.insert(closers.begin(), closing_bracket(source.text()[bracket]));
  }
  const std::size_t last = source.position(to_offset(source.text().size())).line;
  std::size_t next = number + 1;
  while (next <= last && source_line(source, next).is_blank_or_comment()) ++next;
  const bool ends_here = end > open.front() + 1 &&
                         (next > last || source_line(source, next).indent() <= line.indent());
  const std::string_view written = source.text_at({open.front(), end});
  return Diagnostic{{open.front(), ends_here ? end : open.front() + 1},
                    Message("'{}' is not closed", source.text()[open.front()]),
                    ends_here ? write_hint("{}{}", written, closers) : ""};
}

MaybeDiagnostic diagnose_brackets(const SourceText& source, const YamlSyntaxError& failure) {
  const std::string_view text = source.text();
  const std::uint32_t pos = failure.offset;
  if (failure.message == "illegal flow end" && pos < text.size()) {
    std::vector<std::uint32_t> open = open_delimiters_at(text, pos).brackets;
    std::string closers;
    while (!open.empty() && closing_bracket(text[open.back()]) != text[pos]) {
      closers += closing_bracket(text[open.back()]);
      open.pop_back();
    }
    if (open.empty()) {
      return Diagnostic{{pos, pos + 1},
                        Message("'{}' has no matching opening bracket", text[pos]),
                        "leave it out"};
    }
    return Diagnostic{{pos, pos + 1},
                      Message("'{}' where '{}' is expected", text[pos], closers[0]),
                      write_hint("{}{}", closers, text[pos])};
  }
  if (!failure.message.contains("flow not found")) return {};
  if (const OpenDelimiters end = open_delimiters_at(text, text.size()); !end.brackets.empty()) {
    return unclosed_bracket_error(source, end.brackets);
  }
  // All brackets are balanced, so a comma is probably missing between two values.
  std::size_t begin = pos;
  if (pos < text.size() && text[pos] == ':') begin = text.find_last_of(" \t\n,[{", pos) + 1;
  const std::size_t end =
      std::max<std::size_t>(begin, std::min(text.find_first_of(" \t\n,]}:", begin), text.size()));
  const SourceSpan span{to_offset(begin), to_offset(end)};
  if (begin == end) return {};
  return Diagnostic{span, Message("missing comma before {}", source.text_at(span)),
                    write_hint(",{}", source.text_at(span))};
}

MaybeDiagnostic diagnose_indent(const SourceText& source, const YamlSyntaxError& failure) {
  return !failure.message.contains("flow") ? diagnose_indent_at(source, failure.offset)
                                           : MaybeDiagnostic{};
}

}  // namespace

std::optional<Diagnostic> diagnose_typo_in_scalar(const SourceText& source,
                                                  const ScalarToken& scalar) {
  const std::string_view text = source.text();
  const std::string_view written = source.text_at(scalar.span);
  if (written.empty()) return {};
  const bool is_in_flow_style =
      scalar.parent_offset < text.size() && is_one_of(text[scalar.parent_offset], "{[");
  if (is_quote(written.front())) return diagnose_unclosed_quote(source, scalar, is_in_flow_style);
  if (scalar.is_quoted) return {};
  if (MaybeDiagnostic found = diagnose_c_comment_at(source, scalar.span.begin)) return found;
  // Detect a comment after a JSON value, as in: {"min_healthy": 2 // all of them
  const std::size_t comment_offset =
      is_in_flow_style ? written.find(" //") : std::string_view::npos;
  if (comment_offset != std::string_view::npos &&
      written.find_first_not_of("0123456789.truefalsn") == comment_offset) {
    return diagnose_c_comment_at(source, to_offset(scalar.span.begin + comment_offset + 1));
  }
  // Detect a missing space before a bracket or quote, as in: components:{…}
  for (const std::string_view mark : {":{", ":[", ":\""}) {
    if (!scalar.is_key || !written.contains(mark)) continue;
    return missing_space_error(source, span_of_value_at(text, scalar.span.begin, false));
  }
  // Detect an over-indented list item, which YAML appends to the previous item.
  const std::size_t line = is_in_flow_style ? std::string_view::npos : written.find('\n');
  const std::size_t item = written.find_first_not_of(" \n", line);
  if (line == std::string_view::npos || !written.substr(item).starts_with("- ")) return {};
  return diagnose_indent_at(source, to_offset(scalar.span.begin + item));
}

Diagnostic diagnose_yaml_failure(const SourceText& source, const YamlSyntaxError& failure) {
  constexpr std::array kDiagnosers{diagnose_markdown_fence,
                                   diagnose_tab,
                                   diagnose_c_comment,
                                   diagnose_unquoted_glob,
                                   diagnose_bad_escape,
                                   diagnose_reserved_char,
                                   diagnose_missing_colon,
                                   diagnose_text_after_quote,
                                   diagnose_missing_space,
                                   diagnose_unquoted_colon_in_value,
                                   diagnose_unquoted_name_range,
                                   diagnose_brackets,
                                   diagnose_indent};
  for (const auto diagnose : kDiagnosers) {
    if (const MaybeDiagnostic found = diagnose(source, failure)) return *found;
  }
  return {
      {failure.offset, failure.offset}, Message("invalid YAML: {}", Message(failure.message)), {}};
}

std::size_t length_of_key_missing_space_after_colon(std::string_view text) {
  const auto is_key_char = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || is_one_of(c, "_-.[]*");
  };
  const std::size_t colon =
      static_cast<std::size_t>(std::ranges::find_if_not(text, is_key_char) - text.begin());
  if (colon == 0 || colon + 1 >= text.size() || text[colon] != ':') return 0;
  if (std::isalpha(static_cast<unsigned char>(text[0])) == 0) return 0;
  return is_one_of(text[colon + 1], " \t\n/") ? 0 : colon + 1;
}

Diagnostic missing_space_error(const SourceText& source, SourceSpan span) {
  const std::string_view text = source.text_at(span);
  const std::size_t length = length_of_key_missing_space_after_colon(text);
  return {span, Message("missing space after '{}'", text.substr(0, length)),
          write_hint("{} {}", text.substr(0, length), text.substr(length))};
}

std::string suggest_flow_map(std::string_view text) {
  std::string map;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" \n", begin), text.size());
    const std::string_view word = text.substr(begin, end - begin);
    const std::size_t length = length_of_key_missing_space_after_colon(word);
    if (length == 0) return {};
    map += fmt::format("{}{} {}", map.empty() ? "" : ", ", word.substr(0, length),
                       word.substr(length));
    begin = std::min(text.find_first_not_of(" \n", end), text.size());
  }
  return map.empty() ? map : "{" + map + "}";
}

std::optional<Diagnostic> diagnose_indent_at(const SourceText& source, std::uint32_t pos) {
  const std::size_t number = source.position(pos).line;
  const SourceLine line = source_line(source, number);
  std::vector<std::size_t> levels;  // indents of possible siblings, nearest first
  std::optional<SourceLine> first;
  for (std::size_t above = number - 1; above > 0; --above) {
    const SourceLine other = source_line(source, above);
    if (other.is_blank_or_comment() || other.text.starts_with("---")) continue;
    first = other;
    std::size_t level = other.indent();
    // A key in a list item must align with the item's first key, after "- ".
    if (is_list_item(other) && !is_list_item(line)) {
      if (!other.text.contains(": ")) continue;
      level += 2;
    }
    if (levels.empty() || level < levels.back()) levels.push_back(level);
  }
  const std::size_t actual = line.indent();
  if (levels.empty() || std::ranges::count(levels, actual) > 0) return {};
  if (actual < levels.back()) {  // the document's first line is the misaligned one
    return Diagnostic{
        {first->begin, to_offset(first->begin + first->indent())},
        Message("this line is indented by {}, more than the lines below it",
                format_space_count(levels.back())),
        actual == 0 ? "leave it out" : Message("write {}", format_space_count(actual))};
  }
  const std::size_t last = source.position(to_offset(source.text().size())).line;
  std::size_t next = number + 1;
  while (next <= last && source_line(source, next).is_blank_or_comment()) ++next;
  const std::size_t next_indent = next <= last ? source_line(source, next).indent() : 0;
  const auto cost = [&](std::size_t level) {
    // The line must be indented less than the lines nested under it.
    const bool is_too_deep = next_indent > actual && level >= next_indent;
    return std::pair(is_too_deep, level > actual ? level - actual : actual - level);
  };
  const std::size_t expected = *std::ranges::min_element(
      levels, [&](std::size_t a, std::size_t b) { return cost(a) < cost(b); });
  return Diagnostic{
      {line.begin, to_offset(line.begin + actual)},
      Message("indented by {}; expected {} to match the surrounding lines",
              format_space_count(actual), expected),
      expected == 0 ? "leave it out" : Message("write {}", format_space_count(expected))};
}

}  // namespace nines
