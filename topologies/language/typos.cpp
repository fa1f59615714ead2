#include "topologies/language/typos.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "engine/base/text.hpp"

namespace nines {
namespace {

using Found = std::optional<Diagnostic>;

bool is_space(char c) { return c == ' ' || c == '\t'; }
bool is_quote(char c) { return c == '"' || c == '\''; }
bool is_one_of(char c, std::string_view set) { return set.find(c) != std::string_view::npos; }
std::uint32_t offset(std::size_t i) { return static_cast<std::uint32_t>(i); }

struct Line {
  std::uint32_t begin = 0;
  std::string_view text;  ///< without its end

  std::size_t indent() const { return std::min(text.find_first_not_of(" \t"), text.size()); }
  /// Nothing but spaces or a comment.
  bool is_empty() const { return indent() == text.size() || text[indent()] == '#'; }
};

bool is_item(const Line& line) { return line.text.substr(line.indent()).starts_with("- "); }

Line line_of(const Source& source, std::size_t number) {
  const std::string_view text = source.line(number);
  return {offset(static_cast<std::size_t>(text.data() - source.text().data())), text};
}

/// What is open at a place: brackets, from the outermost, and a quote.
struct Open {
  std::vector<std::uint32_t> brackets;
  std::optional<std::uint32_t> quote;
};

/// The end of a quoted text, behind its quote; none: it has no end.
std::optional<std::size_t> end_of_quoted(std::string_view text, std::size_t begin) {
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

/// Reads only what brackets and quotes need: where a value or key may begin, and comments.
Open open_at(std::string_view text, std::size_t end) {
  Open open;
  bool begins = true;  // a value or a key
  for (std::size_t i = 0; i < std::min(end, text.size()); ++i) {
    const char c = text[i];
    const bool in_flow = !open.brackets.empty();
    if (c == '#' && (i == 0 || is_space(text[i - 1]) || text[i - 1] == '\n')) {
      i = std::min(text.find('\n', i), text.size()) - 1;
    } else if (c == '\n') {
      begins = begins || !in_flow;
    } else if (is_space(c)) {
      continue;
    } else if (begins && is_quote(c)) {
      const std::optional<std::size_t> behind = end_of_quoted(text, i);
      if (!behind || *behind > end) {
        open.quote = offset(i);
        return open;
      }
      i = *behind - 1;
      begins = false;
    } else if (is_one_of(c, "{[") && (begins || in_flow)) {
      open.brackets.push_back(offset(i));
      begins = true;
    } else if (is_one_of(c, "}]") && in_flow) {
      open.brackets.pop_back();
      begins = false;
    } else {
      const bool alone = i + 1 == text.size() || is_space(text[i + 1]) || text[i + 1] == '\n';
      begins = (c == ',' && in_flow) || (c == ':' && (alone || in_flow)) ||
               (c == '-' && begins && alone);
    }
  }
  return open;
}

bool in_flow(const Source& source, std::uint32_t at) {
  return !open_at(source.text(), at).brackets.empty();
}

/// A value in one line, from its beginning.
Place value_from(std::string_view text, std::size_t begin, bool in_flow) {
  std::size_t end = std::min(text.find('\n', begin), text.size());
  if (in_flow) end = std::min(end, text.find_first_of(",]}", begin));
  while (end > begin && is_space(text[end - 1])) --end;
  return {offset(begin), offset(end)};
}

std::string spaces(std::size_t count) {
  return fmt::format("{} space{}", count, count == 1 ? "" : "s");
}

Diagnostic no_closing_quote(const Source& source, std::uint32_t begin, bool in_flow, bool is_key) {
  Place place = value_from(source.text(), begin + 1, in_flow);
  place.begin = begin;
  if (const std::size_t colon = source.at(place).find(':');
      is_key && colon != std::string_view::npos) {
    place.end = offset(begin + colon);
  }
  return {place, "a quote that is not closed",
          fmt::format("write {}{}", source.at(place), source.text()[begin])};
}

/// A quoted text without an end, or with lines in it that begin with a key.
Found unclosed_quote(const Source& source, const Scalar& scalar, bool in_flow) {
  const std::string_view written = source.at(scalar.place);
  if (written.size() > 1 && written.back() == written.front()) {
    if (in_flow || written.find('\n') == std::string_view::npos) return {};
    const std::size_t indent = source.position(scalar.within).column - 1;
    const std::size_t first = source.position(scalar.place.begin).line;
    const std::size_t last = source.position(scalar.place.end).line;
    bool has_key = false;
    for (std::size_t number = first + 1; number <= last; ++number) {
      const Line line = line_of(source, number);
      if (line.is_empty() || line.indent() > indent) continue;
      const std::string_view inside = line.text.substr(line.indent());
      const std::size_t word = inside.find_first_of(" \t:\"'");
      has_key = has_key || inside.starts_with("- ") ||
                (word != std::string_view::npos && word > 0 && inside[word] == ':');
    }
    if (!has_key) return {};
  }
  return no_closing_quote(source, scalar.place.begin, in_flow, scalar.is_key);
}

/// "// version", "/* version */"
Found foreign_comment(const Source& source, std::uint32_t at) {
  const std::string_view text = source.text();
  const std::string_view rest = text.substr(std::min<std::size_t>(at, text.size()));
  const std::string_view line = rest.substr(0, rest.find('\n'));
  if (line.starts_with("//")) {
    return Diagnostic{{at, offset(at + line.size())},
                      "'//' begins no comment; expected '#'",
                      fmt::format("write #{}", line.substr(2))};
  }
  if (!line.starts_with("/*")) return {};
  const std::size_t end = std::min(rest.find("*/"), rest.size() - 2) + 2;
  const bool alone = end >= line.size() || line.substr(end).find_first_not_of(" \t") ==  //
                                               std::string_view::npos;
  return Diagnostic{{at, offset(at + end)},
                    "'/*' begins no comment; expected '#'",
                    alone && end <= line.size() ? fmt::format("write #{}", line.substr(2, end - 4))
                                                : "leave it out"};
}

Found tab(const Source& source, const Stopped& stopped) {
  const std::size_t number = source.position(stopped.at).line;
  const Line line = line_of(source, number);
  if (line.text.substr(0, line.indent()).find('\t') == std::string_view::npos) return {};
  if (in_flow(source, line.begin)) return {};
  std::size_t before = number - 1;
  while (before > 0 && line_of(source, before).is_empty()) --before;
  std::size_t expected = 0;
  if (before > 0) {
    const Line above = line_of(source, before);
    expected = above.indent() + (above.text.ends_with(':') ? 2 : 0);
  }
  return Diagnostic{{line.begin, offset(line.begin + line.indent())},
                    "a tab; YAML is indented by spaces",
                    expected == 0 ? "leave it out" : "write " + spaces(expected)};
}

/// Here, or at the start of this line or the one before: what is wrong shows at the next colon.
Found comment(const Source& source, const Stopped& stopped) {
  if (Found here = foreign_comment(source, stopped.at)) return here;
  for (std::size_t number = source.position(stopped.at).line, left = 2; number > 0 && left > 0;
       --number) {
    const Line line = line_of(source, number);
    if (line.is_empty()) continue;
    if (Found there = foreign_comment(source, offset(line.begin + line.indent()))) {
      return there;
    }
    --left;
  }
  // One before the first bracket of a document shows even later.
  const std::size_t first = source.text().find_first_not_of(" \n");
  return first == std::string::npos ? Found{} : foreign_comment(source, offset(first));
}

/// ```yaml, as a page in Markdown has it around an example.
Found fence(const Source& source, const Stopped& stopped) {
  const Line line = line_of(source, source.position(stopped.at).line);
  if (!line.text.starts_with("```")) return {};
  return Diagnostic{{line.begin, offset(line.begin + line.text.size())},
                    "a mark of Markdown, not of YAML",
                    "leave it out"};
}

Found alias(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  const std::size_t begin = stopped.at > 0 && text[stopped.at - 1] == '*' ? stopped.at - 1  //
                                                                          : stopped.at;
  if (begin >= text.size() || text[begin] != '*') return {};
  const std::size_t end = std::min(text.find_first_of(" \t\n,]}", begin), text.size());
  return Diagnostic{{offset(begin), offset(end)},
                    "a leading '*' is a YAML alias, not a pattern",
                    "write " + in_quotes(text.substr(begin, end - begin))};
}

Found escape(const Source& source, const Stopped& stopped) {
  if (!stopped.why.starts_with("unknown escape")) return {};
  const std::size_t begin = source.text().rfind('\\', stopped.at);
  if (begin == std::string::npos) return {};
  const Place place{offset(begin), offset(begin + 2)};
  return Diagnostic{place,
                    fmt::format("'{}' means nothing between double quotes", source.at(place)),
                    fmt::format("write \\{}", source.at(place))};
}

Found reserved(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  if (stopped.at >= text.size() || !is_one_of(text[stopped.at], "%@`")) return {};
  const Place place = value_from(text, stopped.at, in_flow(source, stopped.at));
  return Diagnostic{place, fmt::format("'{}' cannot begin a value in YAML", text[stopped.at]),
                    "write " + in_quotes(source.at(place))};
}

/// {"need" = 2}, {"need" 2}
Found no_colon(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  if (!stopped.last.quoted || !stopped.last.is_key || stopped.at >= text.size()) return {};
  if (source.at(stopped.last.place).find_first_of(":\n") != std::string_view::npos) return {};
  if (text[stopped.at] == '=') {
    return Diagnostic{{stopped.at, stopped.at + 1}, "'=' behind a key; expected ':'", "write :"};
  }
  return Diagnostic{stopped.last.place, "a key without a colon behind it",
                    fmt::format("write {}:", source.at(stopped.last.place))};
}

/// Text right behind a closing quote: that quote was meant to open another text, or to be part of
/// this one.
Found behind_quote(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  if (stopped.why.find("in scalar") != std::string::npos) {
    const Open open = open_at(text, text.size());
    if (!open.quote) return {};
    return no_closing_quote(source, *open.quote, !open.brackets.empty(), false);
  }
  if (!stopped.last.quoted || stopped.at < stopped.last.place.end || stopped.at >= text.size())
    return {};
  const std::string_view between =
      text.substr(stopped.last.place.end, stopped.at - stopped.last.place.end);
  if (between.find_first_not_of(' ') != std::string_view::npos) return {};
  const std::string_view quoted = source.at(stopped.last.place);
  if (quoted.size() < 2 || !is_quote(quoted.front())) return {};
  const bool flow = in_flow(source, stopped.last.place.begin);
  if (quoted.find('\n') != std::string_view::npos ||
      (flow && quoted.find_first_of(",]}") != std::string_view::npos) ||
      (stopped.last.is_key && quoted.find(':') != std::string_view::npos)) {
    return no_closing_quote(source, stopped.last.place.begin, flow, stopped.last.is_key);
  }
  if (flow && is_quote(text[stopped.at])) return {};  // a comma is missing
  const Place whole = value_from(text, stopped.last.place.begin, flow);
  const std::string_view written = source.at(whole);
  std::string meant;
  if (written.back() == quoted.front()) {
    meant = in_quotes(written.substr(1, written.size() - 2));
  } else {
    std::ranges::copy_if(written, std::back_inserter(meant),
                         [&](char c) { return c != quoted.front(); });
  }
  return Diagnostic{whole, "text behind a closing quote", "write " + meant};
}

/// The line with the next colon is where it shows.
Found space_behind_colon(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  const std::uint32_t at = stopped.at;
  if (at > 0 && at < text.size() && text[at - 1] == ':' && is_one_of(text[at], "{[\"'")) {
    const std::size_t before = text.find_last_of(" \t\n,[{", at - 1);
    const std::size_t begin = before == std::string_view::npos ? 0 : before + 1;
    const std::size_t end = std::min(text.find_first_of(" \t\n,]}", at), text.size());
    return missing_space(source, {offset(begin), offset(end)});
  }
  if (stopped.why != "illegal map value") return {};
  Found first;
  for (std::size_t number = source.position(at).line - 1; number > 0; --number) {
    const Line line = line_of(source, number);
    if (line.is_empty()) continue;
    std::size_t begin = line.indent();
    while (line.text.substr(begin).starts_with("- ")) begin += 2;
    if (key_without_space(line.text.substr(begin)) == 0) break;
    first = missing_space(source, value_from(text, line.begin + begin, false));
  }
  return first;
}

/// title: Web shop: the best
Found second_colon(const Source& source, const Stopped& stopped) {
  if (stopped.why != "illegal map value" || stopped.last.quoted || stopped.last.is_key) return {};
  const Line line = line_of(source, source.position(stopped.at).line);
  if (stopped.last.place.begin < line.begin) return {};
  const bool is_title = line.text.substr(line.indent()).starts_with("title:");
  const Place place = is_title ? value_from(source.text(), stopped.last.place.begin, false)
                               : Place{stopped.at, stopped.at + 1};
  return Diagnostic{place, "a second colon in a line; a text with one needs quotes",
                    is_title ? "write " + in_quotes(source.at(place)) : ""};
}

/// {web-[1..4]: …}
Found range_in_brackets(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  const std::uint32_t at = stopped.at;
  if (at == 0 || at >= text.size() || text[at] != '[' || is_one_of(text[at - 1], " \t\n,[{:")) {
    return {};
  }
  const std::size_t begin = text.find_last_of(" \t\n,[{", at - 1) + 1;
  std::size_t end = begin;
  for (int depth = 0; end < text.size(); ++end) {
    if (text[end] == '\n' || (depth == 0 && is_one_of(text[end], " \t,]}:"))) break;
    depth += text[end] == '[' ? 1 : text[end] == ']' ? -1 : 0;
  }
  return Diagnostic{{offset(begin), offset(end)},
                    "a range inside {…} or […] needs quotes",
                    "write " + in_quotes(text.substr(begin, end - begin))};
}

char closing(char bracket) { return bracket == '{' ? '}' : ']'; }

/// The first bracket that nothing closes; if its line was meant to end with it, what that line is.
Found unclosed_bracket(const Source& source, const std::vector<std::uint32_t>& open) {
  const std::size_t number = source.position(open.front()).line;
  const Line line = line_of(source, number);
  const std::uint32_t end = value_from(source.text(), open.front(), false).end;
  std::string closers;
  for (const std::uint32_t bracket : open) {
    if (bracket < end) closers.insert(closers.begin(), closing(source.text()[bracket]));
  }
  const std::size_t last = source.position(offset(source.text().size())).line;
  std::size_t next = number + 1;
  while (next <= last && line_of(source, next).is_empty()) ++next;
  const bool ends_here =
      end > open.front() + 1 && (next > last || line_of(source, next).indent() <= line.indent());
  const std::string_view written = source.at({open.front(), end});
  return Diagnostic{{open.front(), ends_here ? end : open.front() + 1},
                    fmt::format("'{}' is not closed", source.text()[open.front()]),
                    ends_here ? fmt::format("write {}{}", written, closers) : ""};
}

Found brackets(const Source& source, const Stopped& stopped) {
  const std::string_view text = source.text();
  const std::uint32_t at = stopped.at;
  if (stopped.why == "illegal flow end" && at < text.size()) {
    std::vector<std::uint32_t> open = open_at(text, at).brackets;
    std::string closers;
    while (!open.empty() && closing(text[open.back()]) != text[at]) {
      closers += closing(text[open.back()]);
      open.pop_back();
    }
    if (open.empty()) {
      return Diagnostic{{at, at + 1}, fmt::format("'{}' closes nothing", text[at]), "leave it out"};
    }
    return Diagnostic{{at, at + 1},
                      fmt::format("'{}' where '{}' is expected", text[at], closers[0]),
                      fmt::format("write {}{}", closers, text[at])};
  }
  if (stopped.why.find("flow not found") == std::string::npos) return {};
  if (const Open end = open_at(text, text.size()); !end.brackets.empty()) {
    return unclosed_bracket(source, end.brackets);
  }
  // All are closed: something stands between two values.
  std::size_t begin = at;
  if (at < text.size() && text[at] == ':') begin = text.find_last_of(" \t\n,[{", at) + 1;
  const std::size_t end =
      std::max<std::size_t>(begin, std::min(text.find_first_of(" \t\n,]}:", begin), text.size()));
  const Place place{offset(begin), offset(end)};
  if (begin == end) return {};
  return Diagnostic{place, fmt::format("no comma before {}", source.at(place)),
                    fmt::format("write ,{}", source.at(place))};
}

Found indent(const Source& source, const Stopped& stopped) {
  return stopped.why.find("flow") == std::string::npos ? wrong_indent(source, stopped.at) : Found{};
}

}  // namespace

std::optional<Diagnostic> misread(const Source& source, const Scalar& scalar) {
  const std::string_view text = source.text();
  const std::string_view written = source.at(scalar.place);
  if (written.empty()) return {};
  const bool flow = scalar.within < text.size() && is_one_of(text[scalar.within], "{[");
  if (is_quote(written.front())) return unclosed_quote(source, scalar, flow);
  if (scalar.quoted) return {};
  if (Found comment = foreign_comment(source, scalar.place.begin)) return comment;
  // {"need": 2 // all of them
  const std::size_t comment = flow ? written.find(" //") : std::string_view::npos;
  if (comment != std::string_view::npos &&
      written.find_first_not_of("0123456789.truefalsn") == comment) {
    return foreign_comment(source, offset(scalar.place.begin + comment + 1));
  }
  // components:{…}
  for (const std::string_view mark : {":{", ":[", ":\""}) {
    if (!scalar.is_key || written.find(mark) == std::string_view::npos) continue;
    return missing_space(source, value_from(text, scalar.place.begin, false));
  }
  // An item of a list that has become part of the one before.
  const std::size_t line = flow ? std::string_view::npos : written.find('\n');
  const std::size_t item = written.find_first_not_of(" \n", line);
  if (line == std::string_view::npos || !written.substr(item).starts_with("- ")) return {};
  return wrong_indent(source, offset(scalar.place.begin + item));
}

Diagnostic explained(const Source& source, const Stopped& stopped) {
  constexpr std::array kCauses{fence,
                               tab,
                               comment,
                               alias,
                               escape,
                               reserved,
                               no_colon,
                               behind_quote,
                               space_behind_colon,
                               second_colon,
                               range_in_brackets,
                               brackets,
                               indent};
  for (const auto cause : kCauses) {
    if (const Found found = cause(source, stopped)) return *found;
  }
  return {{stopped.at, stopped.at}, "not YAML: " + stopped.why, {}};
}

std::size_t key_without_space(std::string_view text) {
  const auto fits = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || is_one_of(c, "_-.[]*");
  };
  const std::size_t colon =
      static_cast<std::size_t>(std::ranges::find_if_not(text, fits) - text.begin());
  if (colon == 0 || colon + 1 >= text.size() || text[colon] != ':') return 0;
  if (std::isalpha(static_cast<unsigned char>(text[0])) == 0) return 0;
  return is_one_of(text[colon + 1], " \t\n/") ? 0 : colon + 1;
}

Diagnostic missing_space(const Source& source, Place place) {
  const std::string_view text = source.at(place);
  const std::size_t length = key_without_space(text);
  return {place, fmt::format("no space behind '{}'", text.substr(0, length)),
          fmt::format("write {} {}", text.substr(0, length), text.substr(length))};
}

std::string map_without_spaces(std::string_view text) {
  std::string map;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" \n", begin), text.size());
    const std::string_view word = text.substr(begin, end - begin);
    const std::size_t length = key_without_space(word);
    if (length == 0) return {};
    map += fmt::format("{}{} {}", map.empty() ? "" : ", ", word.substr(0, length),
                       word.substr(length));
    begin = std::min(text.find_first_not_of(" \n", end), text.size());
  }
  return map.empty() ? map : "{" + map + "}";
}

std::optional<Diagnostic> wrong_indent(const Source& source, std::uint32_t at) {
  const std::size_t number = source.position(at).line;
  const Line line = line_of(source, number);
  std::vector<std::size_t> levels;  // of the lines that it may stand beside, the nearest first
  std::optional<Line> first;
  for (std::size_t above = number - 1; above > 0; --above) {
    const Line other = line_of(source, above);
    if (other.is_empty() || other.text.starts_with("---")) continue;
    first = other;
    std::size_t level = other.indent();
    if (is_item(other) && !is_item(line)) {  // a key stands beside the first key of an item
      if (other.text.find(": ") == std::string_view::npos) continue;
      level += 2;
    }
    if (levels.empty() || level < levels.back()) levels.push_back(level);
  }
  const std::size_t own = line.indent();
  if (levels.empty() || std::ranges::count(levels, own) > 0) return {};
  if (own < levels.back()) {  // the first line of all is the odd one
    return Diagnostic{{first->begin, offset(first->begin + first->indent())},
                      fmt::format("indented by {}; the lines below are not", spaces(levels.back())),
                      own == 0 ? "leave it out" : "write " + spaces(own)};
  }
  const std::size_t last = source.position(offset(source.text().size())).line;
  std::size_t next = number + 1;
  while (next <= last && line_of(source, next).is_empty()) ++next;
  const std::size_t inside = next <= last ? line_of(source, next).indent() : 0;
  const auto away = [&](std::size_t level) {
    // What stands in it is further right.
    const bool too_far = inside > own && level >= inside;
    return std::pair(too_far, level > own ? level - own : own - level);
  };
  const std::size_t expected = *std::ranges::min_element(
      levels, [&](std::size_t a, std::size_t b) { return away(a) < away(b); });
  return Diagnostic{
      {line.begin, offset(line.begin + own)},
      fmt::format("indented by {}; expected {}, as the lines beside it", spaces(own), expected),
      expected == 0 ? "leave it out" : "write " + spaces(expected)};
}

}  // namespace nines
