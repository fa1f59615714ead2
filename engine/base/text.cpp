#include "engine/base/text.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string_view>
#include <system_error>

#include <fmt/format.h>

#include "engine/base/utf8.hpp"

namespace nines {
namespace {

bool is_high_surrogate(std::uint32_t unit) { return unit >= 0xD800 && unit < 0xDC00; }
bool is_low_surrogate(std::uint32_t unit) { return unit >= 0xDC00 && unit < 0xE000; }
std::uint32_t combine_surrogates(std::uint32_t high, std::uint32_t low) {
  return 0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00);
}

/// The byte order of UTF-16 text. Without a byte order mark it is detected by assuming that the
/// first character is ASCII, so that one of its two bytes is zero.
enum class ByteOrder : unsigned char { not_utf16, little_endian, big_endian };
ByteOrder detect_byte_order(std::string_view bytes) {
  if (bytes.size() < 2 || bytes.size() % 2 != 0) return ByteOrder::not_utf16;
  const auto first_byte = static_cast<unsigned char>(bytes[0]);
  const auto second_byte = static_cast<unsigned char>(bytes[1]);
  if ((first_byte == 0xFF && second_byte == 0xFE) ||
      (first_byte != 0 && first_byte < 0x80 && second_byte == 0))
    return ByteOrder::little_endian;
  if ((first_byte == 0xFE && second_byte == 0xFF) ||
      (first_byte == 0 && second_byte != 0 && second_byte < 0x80))
    return ByteOrder::big_endian;
  return ByteOrder::not_utf16;
}

std::string from_utf16(std::string_view bytes, ByteOrder order) {
  const auto unit_at = [&](std::size_t i) -> std::uint32_t {
    const auto a = static_cast<unsigned char>(bytes[i]);
    const auto b = static_cast<unsigned char>(bytes[i + 1]);
    return order == ByteOrder::little_endian ? a | std::uint32_t{b} << 8U
                                             : b | std::uint32_t{a} << 8U;
  };
  std::string out;
  for (std::size_t i = unit_at(0) == 0xFEFF ? 2 : 0; i + 1 < bytes.size(); i += 2) {
    const std::uint32_t unit = unit_at(i);
    if (is_high_surrogate(unit) && i + 3 < bytes.size() && is_low_surrogate(unit_at(i + 2))) {
      append_utf8(out, combine_surrogates(unit, unit_at(i + 2)));
      i += 2;
    } else {
      append_utf8(out, unit);
    }
  }
  return out;
}

/// Returns the code unit of an escape such as "\\uD83D" at `offset`, or 0 if there is none.
std::uint32_t parse_unicode_escape(std::string_view text, std::size_t offset) {
  constexpr std::size_t kLength = 6;
  if (offset + kLength > text.size() || text[offset] != '\\' || text[offset + 1] != 'u') return 0;
  std::uint32_t unit = 0;
  for (std::size_t i = offset + 2; i < offset + kLength; ++i) {
    const std::size_t digit =
        std::string_view("0123456789abcdef")
            .find(static_cast<char>(text[i] >= 'A' ? text[i] | 0x20 : text[i]));
    if (digit == std::string_view::npos) return 0;
    unit = unit << 4U | static_cast<std::uint32_t>(digit);
  }
  return unit;
}

}  // namespace

std::string normalize_text(std::string bytes) {
  if (const ByteOrder order = detect_byte_order(bytes); order != ByteOrder::not_utf16)
    bytes = from_utf16(bytes, order);
  std::string out;
  out.reserve(bytes.size());
  const bool has_mac_line_ends = bytes.find('\n') == std::string::npos;
  for (std::size_t i = bytes.starts_with("\xEF\xBB\xBF") ? 3 : 0; i < bytes.size(); ++i) {
    const std::string_view rest = std::string_view(bytes).substr(i);
    if (bytes[i] == '\r' && has_mac_line_ends) {
      out += '\n';
    } else if (rest.starts_with("\xC2\xA0")) {  // no-break space
      out += ' ';
      i += 1;
    } else if (rest.starts_with("\xE2\x80\xAF")) {  // narrow no-break space
      out += ' ';
      i += 2;
    } else if (const std::uint32_t high = parse_unicode_escape(bytes, i);
               is_high_surrogate(high) && is_low_surrogate(parse_unicode_escape(bytes, i + 6))) {
      append_utf8(out, combine_surrogates(high, parse_unicode_escape(bytes, i + 6)));
      i += 11;
    } else {
      out += bytes[i];
    }
  }
  return out;
}

std::string without_control_characters(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
  return text;
}

std::string printable(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (std::iscntrl(static_cast<unsigned char>(c)) != 0 && c != '\n' && c != '\t') {
      out += "\uFFFD";
    } else {
      out += c;
    }
  }
  return out;
}

std::string double_quoted(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\' || c == '\n' || c == '\t') out += '\\';
    out += c == '\n' ? 'n' : c == '\t' ? 't' : c;
  }
  return out + "\"";
}

std::string shell_quote(std::string_view text) {
  const bool is_safe = !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           static_cast<unsigned char>(c) >= 0x80 ||
           std::string_view("_-.,:/=%+@").find(c) != std::string_view::npos;
  });
  if (is_safe) return std::string(text);
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return word + "'";
}

std::string shell_quote_path(std::string_view path) {
  const bool looks_like_option = path.starts_with('-') && path != "-";
  return shell_quote((looks_like_option ? "./" : "") + std::string(path));
}

TextFile read_text_file(const std::string& path, std::size_t max_bytes) {
  const std::string source = path == "-" ? "/dev/stdin" : path;
  std::error_code error;
  const auto fail = [&](const std::string& reason) {
    throw std::runtime_error(fmt::format("{}: {}", path, reason));
  };
  if (std::filesystem::is_directory(source, error)) fail("is a directory");
  if (std::filesystem::is_regular_file(source, error)) {
    const auto size = std::filesystem::file_size(source, error);
    if (error) fail(error.message());
    if (size > max_bytes) return {{}, static_cast<std::size_t>(size)};
  }
  std::ifstream file(source, std::ios::binary);
  if (!file) fail(std::error_code(errno, std::generic_category()).message());
  std::string bytes;
  std::array<char, 65536> chunk{};
  while (bytes.size() <= max_bytes && (file.read(chunk.data(), chunk.size()), file.gcount() > 0)) {
    bytes.append(chunk.data(), static_cast<std::size_t>(file.gcount()));
  }
  if (bytes.size() > max_bytes) return {{}, bytes.size()};
  const std::size_t size = bytes.size();
  return {normalize_text(std::move(bytes)), size};
}

}  // namespace nines
