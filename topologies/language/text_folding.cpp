#include "topologies/language/text_folding.hpp"

#include <iconv.h>
#include <algorithm>
#include <bit>
#include <cstdint>

#include "engine/base/utf8.hpp"

namespace nines {
namespace {

using CodePoint = std::uint32_t;

bool is_ascii_text(std::string_view text) {
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

struct NonAsciiCounts {
  std::size_t valid_characters = 0;
  std::size_t invalid_bytes = 0;
};
NonAsciiCounts count_non_ascii(std::string_view text) {
  NonAsciiCounts counts;
  for (std::size_t pos = 0; pos < text.size();) {
    const auto first = static_cast<unsigned char>(text[pos]);
    const std::size_t start = pos;
    decode_code_point(text, pos);
    if (first >= 0x80) ++(pos == start + 1 ? counts.invalid_bytes : counts.valid_characters);
  }
  return counts;
}

/// Converts code page 949 (Korean) to UTF-8. Returns "" if `text` is not valid in that code page,
/// or if iconv does not support it.
std::string decode_cp949(const std::string& text) {
  const iconv_t converter = iconv_open("UTF-8", "CP949");
  if (std::bit_cast<std::intptr_t>(converter) == -1) return {};
  std::string out(3 * text.size() + 4, '\0');
  char* in = const_cast<char*>(text.data());
  char* out_ptr = out.data();
  std::size_t in_left = text.size();
  std::size_t out_left = out.size();
  const bool succeeded =
      iconv(converter, &in, &in_left, &out_ptr, &out_left) != static_cast<std::size_t>(-1);
  iconv_close(converter);
  out.resize(succeeded ? out.size() - out_left : 0);
  return out;
}

/// A Korean syllable takes two bytes above 0x80 in code page 949, whereas a western European
/// accented letter takes one, between ASCII letters.
bool looks_like_cp949(std::string_view text) {
  std::size_t paired = 0;
  std::size_t single = 0;
  for (std::size_t i = 0; i < text.size();) {
    std::size_t end = i;
    while (end < text.size() && static_cast<unsigned char>(text[end]) >= 0x80) ++end;
    ((end - i) % 2 == 0 ? paired : single) += end - i;
    i = end + 1;
  }
  return paired > single;
}

/// Merges `c` into the last syllable if it can; macOS decomposes Hangul. See Unicode 15, 3.12.
bool compose_hangul(std::u32string& text, CodePoint c) {
  if (text.empty()) return false;
  const CodePoint last = text.back();
  if (last >= 0x1100 && last < 0x1113 && c >= 0x1161 && c < 0x1176) {
    text.back() = 0xAC00 + ((last - 0x1100) * 21 + (c - 0x1161)) * 28;
    return true;
  }
  if (last >= 0xAC00 && last < 0xD7A4 && (last - 0xAC00) % 28 == 0 && c > 0x11A7 && c < 0x11C3) {
    text.back() = last + (c - 0x11A7);
    return true;
  }
  return false;
}

/// Decodes `text`, and maps variant characters to their plain forms. Preserves case.
std::u32string normalise_code_points(std::string_view text) {
  std::u32string out;
  for (std::size_t pos = 0; pos < text.size();) {
    CodePoint c = decode_code_point(text, pos);
    if (c >= 0xFF01 && c <= 0xFF5E) c -= 0xFEE0;  // full-width ASCII
    if (c == 0xB5 || c == 0x3BC) c = 'u';         // micro sign or Greek mu
    if (c == 0x2212) c = '-';                     // Unicode minus sign
    if (c == 0xA0 || c == 0x3000 || (c >= 0x2000 && c < 0x2070) || c == 0xB7 || c == 0xFEFF) {
      c = ' ';
    }
    if (compose_hangul(out, c)) continue;
    if (c >= 0x300 && c < 0x370) {  // combining accent
      const CodePoint last = out.empty() ? 0 : out.back() | 0x20U;
      if (c == 0x308 && (last == 'a' || last == 'o' || last == 'u')) out += U'e';
      continue;
    }
    const auto umlaut = std::u32string_view(U"äöüÄÖÜß").find(c);
    if (umlaut != std::u32string_view::npos) {
      out += U"aouAOUs"[umlaut];
      c = umlaut == 6 ? U's' : U'e';
    }
    out.push_back(c);
  }
  return out;
}

CodePoint to_lower_code_point(CodePoint c) {
  const bool upper = (c >= 'A' && c <= 'Z') || (c >= 0xC0 && c < 0xDF && c != 0xD7);
  return upper ? c + 0x20 : c;
}

bool is_upper(CodePoint c) { return c >= 'A' && c <= 'Z'; }
bool is_digit_code_point(CodePoint c) { return c >= '0' && c <= '9'; }
bool is_letter(CodePoint c) { return c >= 0xC0 || ((c | 0x20U) >= 'a' && (c | 0x20U) <= 'z'); }

}  // namespace

std::string convert_to_utf8(std::string text) {
  if (is_ascii_text(text)) return text;
  const NonAsciiCounts counts = count_non_ascii(text);
  if (counts.invalid_bytes == 0) return text;
  if (counts.invalid_bytes > counts.valid_characters && looks_like_cp949(text)) {
    if (std::string korean = decode_cp949(text); !korean.empty()) return korean;
  }
  // Read each invalid byte as Latin-1, which also handles files of mixed encoding. The bytes 0x80
  // to 0x9F, mostly punctuation in code page 1252, become spaces.
  std::string out;
  for (std::size_t pos = 0; pos < text.size();) {
    const std::size_t start = pos;
    const CodePoint c = decode_code_point(text, pos);
    append_utf8(out, c >= 0x80 && c < 0xA0 && pos == start + 1 ? ' ' : c);
  }
  return out;
}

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
