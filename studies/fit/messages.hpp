// What is wrong with a table, or was left out of it: cells of a kind are told together.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Cells with the same fault.
struct CellsToTell {
  std::size_t count = 0;
  Place first;
  std::vector<std::size_t> lines;  ///< of the first few

  void add(Place place, const Source& source);
};

/// Faulty cells, by their fault.
struct CellFaults {
  CellsToTell without_time, zeros, no_times, other_marks, no_dates, backwards;
};

class TableMessages {
 public:
  explicit TableMessages(const Source& source) : source_(source) {}

  void error(Place place, std::string what, std::string hint = {});
  void warn(Place place, std::string what, std::string hint = {});
  /// "what is wrong: lines 3, 4 and 7 more".
  void warn(const CellsToTell& cells, const std::string& what, const std::string& hint = {});
  /// "'ten' what is wrong, and 3 more".
  void error(const CellsToTell& cells, const std::string& what, const std::string& hint);
  void take(const Diagnostics& others);

  bool has_errors() const { return !errors_.empty(); }
  /// The errors or, without any, the warnings.
  std::vector<Diagnostic> sorted() const;

 private:
  const Source& source_;
  Diagnostics errors_;
  Diagnostics warnings_;
};

}  // namespace nines
