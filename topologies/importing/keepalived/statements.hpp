// Parses the lines of a keepalived.conf into a tree of statements.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/keepalived/preprocessor.hpp"

namespace nines::keepalived {

/// A keyword with its arguments, and the statements between its braces.
struct Statement {
  FilePosition at = {};
  std::vector<std::string> words = {};  ///< at least one
  std::vector<Statement> block = {};
  bool has_block = false;

  const std::string& keyword() const { return words.front(); }
  /// Returns the word at `index`, or "" if there is none.
  std::string word(std::size_t index) const { return index < words.size() ? words[index] : ""; }
};

std::vector<Statement> parse_statements(const std::vector<Line>& lines, Messages& messages);

void report_placeholder(FilePosition at, Messages& messages);

}  // namespace nines::keepalived
