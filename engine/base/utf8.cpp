#include "engine/base/utf8.hpp"

#include <utf8proc.h>

#include <array>
#include <cstdlib>
#include <memory>

namespace nines {

void append_utf8(std::string& out, std::uint32_t code_point) {
  std::array<utf8proc_uint8_t, 4> bytes{};
  const utf8proc_ssize_t size =
      utf8proc_encode_char(static_cast<utf8proc_int32_t>(code_point), bytes.data());
  out.append(bytes.begin(), bytes.begin() + size);
}

std::uint32_t decode_code_point(std::string_view text, std::size_t& pos) {
  const auto* const bytes = reinterpret_cast<const utf8proc_uint8_t*>(text.data() + pos);
  utf8proc_int32_t code_point = 0;
  const utf8proc_ssize_t size =
      utf8proc_iterate(bytes, static_cast<utf8proc_ssize_t>(text.size() - pos), &code_point);
  pos += size > 0 ? static_cast<std::size_t>(size) : 1;
  return size > 0 ? static_cast<std::uint32_t>(code_point) : *bytes;
}

std::size_t find_invalid_utf8(std::string_view text) {
  for (std::size_t pos = 0; pos < text.size();) {
    const std::size_t start = pos;
    if (decode_code_point(text, pos) >= 0x80 && pos == start + 1) return start;
  }
  return text.size();
}

std::string normalise_compatibly(std::string_view text) {
  utf8proc_uint8_t* mapped = nullptr;
  const utf8proc_ssize_t size = utf8proc_map(
      reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &mapped,
      static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT));
  const std::unique_ptr<void, void (*)(void*)> owner(mapped, std::free);
  return size < 0 ? std::string(text) : std::string(mapped, mapped + size);
}

std::uint32_t to_lower_code_point(std::uint32_t code_point) {
  return static_cast<std::uint32_t>(utf8proc_tolower(static_cast<utf8proc_int32_t>(code_point)));
}

std::size_t count_code_points(std::string_view text) {
  // Minified JSON is one long line, which is counted for each column. This loop is vectorised.
  unsigned char bits = 0;
  for (const char byte : text) bits |= static_cast<unsigned char>(byte);
  if (bits < 0x80) return text.size();
  std::size_t count = 0;
  for (std::size_t pos = 0; pos < text.size(); ++count) decode_code_point(text, pos);
  return count;
}

std::size_t terminal_width(std::string_view text) {
  std::size_t width = 0;
  for (std::size_t pos = 0; pos < text.size();) {
    const auto code_point = static_cast<utf8proc_int32_t>(decode_code_point(text, pos));
    width += code_point < 0x80 ? 1 : static_cast<std::size_t>(utf8proc_charwidth(code_point));
  }
  return width;
}

}  // namespace nines
