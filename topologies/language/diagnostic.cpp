#include "topologies/language/diagnostic.hpp"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/base/utf8.hpp"
#include "models/declarations/spellings.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxDiagnosticsShown = 100;
constexpr std::size_t kMaxShownLineBytes = 160;

/// Returns the Levenshtein distance between `a` and `b`.
std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0]++;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t substitution = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
      diagonal = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, substitution});
    }
  }
  return row.back();
}

/// Used to compare names regardless of case, because users write Web-1 or CLIENT.
std::string to_lower_ascii(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
  return out;
}

}  // namespace

void Diagnostics::add_error(SourceSpan span, Message message, Hint hint) {
  diagnostics_.push_back({span, std::move(message), std::move(hint)});
}

void Diagnostics::add_warning(SourceSpan span, Message message, Hint hint) {
  diagnostics_.push_back({span, std::move(message), std::move(hint), true});
}

void Diagnostics::add_error(DiagnosticKind kind, SourceSpan span, Message message, Hint hint) {
  diagnostics_.push_back({span, std::move(message), std::move(hint), false, kind});
}

void Diagnostics::add_warning(DiagnosticKind kind, SourceSpan span, Message message, Hint hint) {
  diagnostics_.push_back({span, std::move(message), std::move(hint), true, kind});
}

void Diagnostics::add_ineffective_key_error(const SpecKey& key, const Message& reason, Hint hint) {
  if (!key.is_explicit()) return;
  add_error(DiagnosticKind::ineffective_key, key.key_span,
            Message("'{}' has no effect: {}", key.key_name, reason), std::move(hint));
}

void Diagnostics::add_ineffective_key_error(const Settings& settings, const char* key,
                                            const Message& reason, Hint hint) {
  if (!settings.is_explicit(key)) return;
  add_error(DiagnosticKind::ineffective_key, settings.at(key).key_span,
            Message("'{}' has no effect: {}", key, reason), std::move(hint));
}

std::vector<Diagnostic> Diagnostics::sorted() const {
  std::vector<Diagnostic> list = diagnostics_;
  std::ranges::stable_sort(list, [](const Diagnostic& a, const Diagnostic& b) {
    return std::pair(a.span.begin, a.span.end) < std::pair(b.span.begin, b.span.end);
  });
  const auto is_duplicate = [](const Diagnostic& a, const Diagnostic& b) {
    return a.span.begin == b.span.begin && a.message == b.message;
  };
  list.erase(std::unique(list.begin(), list.end(), is_duplicate), list.end());
  return list;
}

std::string format_diagnostic(const Diagnostic& diagnostic, const SourceText& source) {
  const SourceText::LineColumn position = source.position(diagnostic.span.begin);
  const std::string location =
      source.is_in_cli_option(diagnostic.span)
          ? "nines"
          : fmt::format("{}:{}:{}", source.path(), position.line, position.column);
  std::string out =
      fmt::format("{}: {}: {}\n", location, diagnostic.is_warning ? "warning" : "error",
                  diagnostic.message.english());
  const std::string_view line = source.line(position.line);
  const bool is_printable = std::ranges::none_of(
      line, [](char c) { return static_cast<unsigned char>(c) < 0x20 && c != '\t'; });
  if (!line.empty() && line.size() <= kMaxShownLineBytes && is_printable) {
    // Copy tabs, so that the caret lines up with its character.
    std::string underline;
    for (std::size_t pos = 0, column = 1; pos < line.size() && column < position.column; ++column) {
      const std::size_t start = pos;
      const bool is_tab = decode_code_point(line, pos) == '\t';
      underline.append(terminal_width(line.substr(start, pos - start)), is_tab ? '\t' : ' ');
    }
    const std::string_view marked = source.text_at(diagnostic.span);
    const std::size_t width = terminal_width(marked.substr(0, marked.find('\n')));
    underline += '^';
    if (width > 1) underline.append(width - 1, '~');
    out += fmt::format("{}\n{}\n", line, underline);
  }
  if (!diagnostic.hint.empty()) out += fmt::format("hint: {}\n", diagnostic.hint.text.english());
  return printable(out);
}

std::string format_diagnostics(const std::vector<Diagnostic>& diagnostics,
                               const SourceText& source) {
  std::string out;
  for (std::size_t i = 0; i < std::min(diagnostics.size(), kMaxDiagnosticsShown); ++i) {
    out += format_diagnostic(diagnostics[i], source);
  }
  if (diagnostics.size() > kMaxDiagnosticsShown) {
    out += fmt::format("… and {} more\n", diagnostics.size() - kMaxDiagnosticsShown);
  }
  if (diagnostics.size() > 1) {
    out += fmt::format("{} {}s\n", diagnostics.size(),
                       diagnostics.front().is_warning ? "warning" : "error");
  }
  return out;
}

std::string closest_name(std::string_view given, const std::vector<std::string>& names) {
  const std::string word = to_lower_ascii(given);
  for (const std::string& name : names) {
    if (is_synonym_of_key(word, name)) return name;
  }
  std::string best;
  if (word.size() < 3 || word.size() > 100) return best;
  std::size_t best_distance = std::min<std::size_t>(3, word.size() / 3) + 1;
  for (const std::string& name : names) {
    std::size_t d = edit_distance(word, to_lower_ascii(name));
    if (const std::string alias(alias_of_key(name)); alias != name)
      d = std::min(d, edit_distance(word, alias));
    if (d < best_distance) {
      best_distance = d;
      best = name;
    }
  }
  return best;
}

Hint suggestion_for(std::string_view word, const std::vector<std::string>& names) {
  if (const std::string closest = closest_name(word, names); !closest.empty()) {
    return did_you_mean_hint(closest);
  }
  return list_of_choices(names);
}

Message list_of_choices(const std::vector<std::string>& names) {
  constexpr std::size_t kMaxListed = 20;
  if (names.empty()) return {};
  const std::string list = join(first_n(names, kMaxListed), ", ");
  return Message("one of: {}{}", list, names.size() > kMaxListed ? ", …" : "");
}

}  // namespace nines
