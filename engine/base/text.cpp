#include "engine/base/text.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cctype>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>
#include <string_view>
#include <system_error>

#include <fmt/format.h>
#include <boost/locale/encoding_utf.hpp>

#include "engine/base/utf8.hpp"
#include "engine/platform/terminal.hpp"

namespace nines {
namespace {

bool is_high_surrogate(std::uint32_t unit) { return unit >= 0xD800 && unit < 0xDC00; }
bool is_low_surrogate(std::uint32_t unit) { return unit >= 0xDC00 && unit < 0xE000; }
std::uint32_t combine_surrogates(std::uint32_t high, std::uint32_t low) {
  return 0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00);
}

/// Returns `bytes` unchanged if they are not valid UTF-16, so that the reader reports them.
std::string from_utf16(std::string bytes) {
  if (bytes.size() % 2 != 0) return bytes;
  std::u16string units(bytes.size() / 2, 0);
  std::memcpy(units.data(), bytes.data(), bytes.size());
  if (units.front() != u'\uFEFF')
    std::ranges::transform(units, units.begin(), std::byteswap<char16_t>);
  try {
    return boost::locale::conv::utf_to_utf<char>(units.substr(1), boost::locale::conv::stop);
  } catch (const boost::locale::conv::conversion_error&) {
    return bytes;
  }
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
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF"))
    bytes = from_utf16(std::move(bytes));
  std::string out;
  out.reserve(bytes.size());
  const bool has_mac_line_ends = bytes.find('\n') == std::string::npos;
  for (std::size_t i = bytes.starts_with("\xEF\xBB\xBF") ? 3 : 0; i < bytes.size(); ++i) {
    const std::string_view rest = std::string_view(bytes).substr(i);
    const auto may_change = [](char c) {
      return c == '\r' || c == '\\' || c == '\xC2' || c == '\xE2';
    };
    if (!may_change(bytes[i])) {
      const std::string_view kept(rest.begin(), std::ranges::find_if(rest, may_change));
      out += kept;
      i += kept.size() - 1;
    } else if (bytes[i] == '\r' && has_mac_line_ends) {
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

std::string shell_quote_path(std::string_view path) {
  const bool looks_like_option = path.starts_with('-') && path != "-";
  return platform::shell_quote((looks_like_option ? "./" : "") + std::string(path));
}

TextFile read_text_file(const std::string& path, std::size_t max_bytes) {
  std::error_code error;
  const auto fail = [&](const std::string& reason) {
    throw std::runtime_error(fmt::format("{}: {}", path, reason));
  };
  std::ifstream opened;
  if (path != "-") {
    if (std::filesystem::is_directory(path, error)) fail("is a directory");
    if (std::filesystem::is_regular_file(path, error)) {
      const auto size = std::filesystem::file_size(path, error);
      if (error) fail(error.message());
      if (size > max_bytes) return {{}, static_cast<std::size_t>(size)};
    }
    opened.open(path, std::ios::binary);
    if (!opened) fail(std::error_code(errno, std::generic_category()).message());
  }
  std::istream file(path == "-" ? std::cin.rdbuf() : opened.rdbuf());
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
