// Diagnoses common YAML typos, both those that the parser rejects and those that it misreads.
#pragma once

#include <optional>

#include "topologies/language/diagnostic.hpp"

namespace nines {

/// The location and role of a scalar that the YAML parser has read.
struct ScalarToken {
  SourceSpan span = {};
  bool is_quoted = false;  ///< also true for a block scalar
  bool is_key = false;
  std::uint32_t parent_offset = 0;  ///< start of the enclosing map or list
};

/// Returns an error if `scalar` is valid YAML but looks like a typo, such as a `//` comment.
std::optional<Diagnostic> diagnose_typo_in_scalar(const SourceText& source,
                                                  const ScalarToken& scalar);

/// A syntax error from yaml-cpp, with the last scalar that was read before it.
struct YamlSyntaxError {
  std::uint32_t offset = 0;
  std::string message = {};  ///< as worded by yaml-cpp
  ScalarToken last_scalar = {};
};

/// Returns an error that points at the likely cause of `failure`, or else yaml-cpp's message.
Diagnostic diagnose_yaml_failure(const SourceText& source, const YamlSyntaxError& failure);

/// Returns the length of "title:" in "title:Web shop", or 0 if `text` does not start like that.
std::size_t length_of_key_missing_space_after_colon(std::string_view text);
/// Returns the error for a key whose colon is not followed by a space.
Diagnostic missing_space_error(const SourceText& source, SourceSpan span);
/// Turns "kind:node mttf:9d" into "{kind: node, mttf: 9d}". Returns "" for any other form of text.
std::string suggest_flow_map(std::string_view text);

/// Returns an error if the line at offset `pos` is not aligned with any possible sibling above it.
std::optional<Diagnostic> diagnose_indent_at(const SourceText& source, std::uint32_t pos);

}  // namespace nines
