#include "topologies/language/text_folding.hpp"

#include <algorithm>
#include <cstdint>

#include "engine/base/utf8.hpp"

namespace nines {
namespace {

using CodePoint = std::uint32_t;

bool is_ascii_text(std::string_view text) {
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

/// Decodes `text` in Unicode's normalisation form KC, which composes the Hangul that macOS takes
/// apart, and replaces full-width letters. Preserves case.
std::u32string normalise_code_points(std::string_view text) {
  if (is_ascii_text(text)) return {text.begin(), text.end()};
  const std::string plain = normalise_compatibly(text);
  std::u32string out;
  for (std::size_t pos = 0; pos < plain.size();) {
    CodePoint c = decode_code_point(plain, pos);
    if (c == U'μ') c = 'u';
    if (c == U'−') c = '-';
    if ((c >= 0x2000 && c < 0x2070) || c == U'·' || c == 0xFEFF) c = ' ';  // punctuation
    const auto umlaut = std::u32string_view(U"äöüÄÖÜß").find(c);
    if (umlaut != std::u32string_view::npos) {
      out += U"aouAOUs"[umlaut];
      c = umlaut == 6 ? U's' : U'e';
    }
    out.push_back(c);
  }
  return out;
}

bool is_upper(CodePoint c) { return c >= 'A' && c <= 'Z'; }
bool is_digit_code_point(CodePoint c) { return c >= '0' && c <= '9'; }
bool is_letter(CodePoint c) { return c >= 0xC0 || ((c | 0x20U) >= 'a' && (c | 0x20U) <= 'z'); }

}  // namespace

std::string fold_text(std::string_view text) {
  std::string out;
  if (is_ascii_text(text)) {
    out = text;
    for (char& c : out) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c + 0x20 : c);
  } else {
    for (const CodePoint c : normalise_code_points(text)) append_utf8(out, to_lower_code_point(c));
  }
  const std::size_t begin = out.find_first_not_of(" \t");
  if (begin == std::string::npos) return {};
  const std::size_t end = out.find_last_not_of(" \t.");
  return end == std::string::npos || end < begin ? out : out.substr(begin, end + 1 - begin);
}

std::vector<std::string> split_folded_words(std::string_view name) {
  std::vector<std::string> words;
  CodePoint last = 0;
  for (const CodePoint c : normalise_code_points(name)) {
    const bool is_word_char = is_letter(c) || is_digit_code_point(c);
    const bool follows_separator = !is_letter(last) && !is_digit_code_point(last);
    const bool is_boundary = is_digit_code_point(c) != is_digit_code_point(last) ||
                             (is_upper(c) && !is_upper(last)) || (c >= 0x1100) != (last >= 0x1100);
    if (is_word_char && (follows_separator || is_boundary)) words.emplace_back();
    if (is_word_char) append_utf8(words.back(), to_lower_code_point(c));
    last = c;
  }
  return words;
}

}  // namespace nines
