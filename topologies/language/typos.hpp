// What a person most likely meant with a text that YAML refuses, or reads otherwise.
#pragma once

#include <optional>

#include "topologies/language/diagnostic.hpp"

namespace nines {

/// A text, number or word as YAML reads it.
struct Scalar {
  Place place = {};
  bool quoted = false;  ///< or a block of text
  bool is_key = false;
  std::uint32_t within = 0;  ///< where its map or list begins
};

/// The message about a scalar that YAML reads otherwise than it is meant; none: it is as it looks.
std::optional<Diagnostic> misread(const Source& source, const Scalar& scalar);

/// Where the YAML library stopped, and what it had read before.
struct Stopped {
  std::uint32_t at = 0;
  std::string why = {};  ///< in the library's words
  Scalar last = {};
};

/// Why it stopped, at the place of the cause.
Diagnostic explained(const Source& source, const Stopped& stopped);

/// Length of "title:" at the start of "title:Web shop"; 0: the text has no such start.
std::size_t key_without_space(std::string_view text);
/// The message about such a text.
Diagnostic missing_space(const Source& source, Place place);
/// "{kind: node, mttf: 9d}" of "kind:node mttf:9d"; empty: the text is no such list of keys.
std::string map_without_spaces(std::string_view text);

/// The line of a place begins further right or left than the lines beside it.
std::optional<Diagnostic> wrong_indent(const Source& source, std::uint32_t at);

}  // namespace nines
