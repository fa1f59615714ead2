#include "engine/base/text.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string_view>
#include <system_error>

#include <fmt/format.h>

namespace nines {
namespace {

bool is_high(std::uint32_t unit) { return unit >= 0xD800 && unit < 0xDC00; }
bool is_low(std::uint32_t unit) { return unit >= 0xDC00 && unit < 0xE000; }
std::uint32_t joined(std::uint32_t high, std::uint32_t low) {
  return 0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00);
}

/// Which byte of a unit comes first, as far as the beginning tells; none: it is no UTF-16. Without
/// a mark the first character of a document is one of ASCII, half of which is zero.
enum class Order : unsigned char { none, low_first, high_first };
Order order_of(std::string_view bytes) {
  if (bytes.size() < 2 || bytes.size() % 2 != 0) return Order::none;
  const auto a = static_cast<unsigned char>(bytes[0]);
  const auto b = static_cast<unsigned char>(bytes[1]);
  if ((a == 0xFF && b == 0xFE) || (a != 0 && a < 0x80 && b == 0)) return Order::low_first;
  if ((a == 0xFE && b == 0xFF) || (a == 0 && b != 0 && b < 0x80)) return Order::high_first;
  return Order::none;
}

std::string from_utf16(std::string_view bytes, Order order) {
  const auto unit_at = [&](std::size_t i) -> std::uint32_t {
    const auto a = static_cast<unsigned char>(bytes[i]);
    const auto b = static_cast<unsigned char>(bytes[i + 1]);
    return order == Order::low_first ? a | std::uint32_t{b} << 8U : b | std::uint32_t{a} << 8U;
  };
  std::string out;
  for (std::size_t i = unit_at(0) == 0xFEFF ? 2 : 0; i + 1 < bytes.size(); i += 2) {
    const std::uint32_t unit = unit_at(i);
    if (is_high(unit) && i + 3 < bytes.size() && is_low(unit_at(i + 2))) {
      append_utf8(out, joined(unit, unit_at(i + 2)));
      i += 2;
    } else {
      append_utf8(out, unit);
    }
  }
  return out;
}

/// "\\uD83D" at a place: its number; 0: it is none.
std::uint32_t escaped_unit(std::string_view text, std::size_t at) {
  constexpr std::size_t kLength = 6;
  if (at + kLength > text.size() || text[at] != '\\' || text[at + 1] != 'u') return 0;
  std::uint32_t unit = 0;
  for (std::size_t i = at + 2; i < at + kLength; ++i) {
    const std::size_t digit =
        std::string_view("0123456789abcdef")
            .find(static_cast<char>(text[i] >= 'A' ? text[i] | 0x20 : text[i]));
    if (digit == std::string_view::npos) return 0;
    unit = unit << 4U | static_cast<std::uint32_t>(digit);
  }
  return unit;
}

}  // namespace

void append_utf8(std::string& out, std::uint32_t c) {
  const auto put = [&](std::uint32_t byte) { out += static_cast<char>(byte); };
  if (c < 0x80) {
    put(c);
  } else if (c < 0x800) {
    put(0xC0 | c >> 6U);
    put(0x80 | (c & 0x3FU));
  } else if (c < 0x10000) {
    put(0xE0 | c >> 12U);
    put(0x80 | (c >> 6U & 0x3FU));
    put(0x80 | (c & 0x3FU));
  } else {
    put(0xF0 | c >> 18U);
    put(0x80 | (c >> 12U & 0x3FU));
    put(0x80 | (c >> 6U & 0x3FU));
    put(0x80 | (c & 0x3FU));
  }
}

std::string plain_text(std::string bytes) {
  if (const Order order = order_of(bytes); order != Order::none) bytes = from_utf16(bytes, order);
  std::string out;
  out.reserve(bytes.size());
  const bool old_mac = bytes.find('\n') == std::string::npos;
  for (std::size_t i = bytes.starts_with("\xEF\xBB\xBF") ? 3 : 0; i < bytes.size(); ++i) {
    const std::string_view rest = std::string_view(bytes).substr(i);
    if (bytes[i] == '\r' && old_mac) {
      out += '\n';
    } else if (rest.starts_with("\xC2\xA0")) {  // no-break space
      out += ' ';
      i += 1;
    } else if (rest.starts_with("\xE2\x80\xAF")) {  // and the narrow one
      out += ' ';
      i += 2;
    } else if (const std::uint32_t high = escaped_unit(bytes, i);
               is_high(high) && is_low(escaped_unit(bytes, i + 6))) {
      append_utf8(out, joined(high, escaped_unit(bytes, i + 6)));
      i += 11;
    } else {
      out += bytes[i];
    }
  }
  return out;
}

std::string in_quotes(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\' || c == '\n' || c == '\t') out += '\\';
    out += c == '\n' ? 'n' : c == '\t' ? 't' : c;
  }
  return out + "\"";
}

std::string shell_word(std::string_view text) {
  const bool plain = !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           static_cast<unsigned char>(c) >= 0x80 ||
           std::string_view("_-.,:/=%+@").find(c) != std::string_view::npos;
  });
  if (plain) return std::string(text);
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return word + "'";
}

std::string shell_path(std::string_view path) {
  const bool looks_like_option = path.starts_with('-') && path != "-";
  return shell_word((looks_like_option ? "./" : "") + std::string(path));
}

TextFile read_text_file(const std::string& path, std::size_t most) {
  const std::string from = path == "-" ? "/dev/stdin" : path;
  std::error_code error;
  const auto refuse = [&](const std::string& why) {
    throw std::runtime_error(fmt::format("{}: {}", path, why));
  };
  if (std::filesystem::is_directory(from, error)) refuse("is a directory");
  if (std::filesystem::is_regular_file(from, error)) {
    const auto size = std::filesystem::file_size(from, error);
    if (error) refuse(error.message());
    if (size > most) return {{}, static_cast<std::size_t>(size)};
  }
  std::ifstream file(from, std::ios::binary);
  if (!file) refuse(std::error_code(errno, std::generic_category()).message());
  std::string bytes;
  std::array<char, 65536> part{};
  while (bytes.size() <= most && (file.read(part.data(), part.size()), file.gcount() > 0)) {
    bytes.append(part.data(), static_cast<std::size_t>(file.gcount()));
  }
  if (bytes.size() > most) return {{}, bytes.size()};
  const std::size_t size = bytes.size();
  return {plain_text(std::move(bytes)), size};
}

}  // namespace nines
