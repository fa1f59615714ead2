// UTF-8 encoding, decoding, normalisation and display widths, by utf8proc.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace nines {

void append_utf8(std::string& out, std::uint32_t code_point);

/// Decodes the character at `pos` and advances `pos`. An invalid byte is returned as it is.
std::uint32_t decode_code_point(std::string_view text, std::size_t& pos);

/// Returns the offset of the first invalid UTF-8 sequence, or `text.size()` if there is none.
std::size_t find_invalid_utf8(std::string_view text);

/// Returns `text` in normalisation form KC, or unchanged if it is not UTF-8.
std::string normalise_compatibly(std::string_view text);
std::uint32_t to_lower_code_point(std::uint32_t code_point);

std::size_t count_code_points(std::string_view text);

/// Returns the width in terminal columns: two for a Hangul syllable, none for a combining accent.
std::size_t terminal_width(std::string_view text);

}  // namespace nines
