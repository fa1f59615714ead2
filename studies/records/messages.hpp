// Collects the errors and warnings about a table. Cells with the same problem share one message.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines {

/// The cells that have one kind of problem, to be reported in a single message.
struct ProblemCellTally {
  std::size_t count = 0;
  SourceSpan first_span;
  std::vector<std::size_t> first_line_numbers;  ///< line numbers of the first three cells

  void add(SourceSpan span, const SourceText& source);
};

struct ProblemCellsByKind {
  ProblemCellTally missing_times, zero_times, invalid_times, wrong_decimal_marks, invalid_dates,
      reversed_dates;
};

class TableDiagnostics {
 public:
  explicit TableDiagnostics(const SourceText& source) : source_(source) {}

  void add_error(SourceSpan span, const std::string& message, const std::string& hint = {});
  void add_warning(SourceSpan span, const std::string& message, const std::string& hint = {});
  /// Adds the warning "<message>: lines 3, 4, 5 and 7 more", unless `cells` is empty.
  void add_warning(const ProblemCellTally& cells, const std::string& message,
                   const std::string& hint = {});
  /// Adds the error "'<first cell>' <message>, and 3 more", unless `cells` is empty.
  void add_error(const ProblemCellTally& cells, const std::string& message,
                 const std::string& hint);
  void add_all(const Diagnostics& others);

  bool has_errors() const { return !errors_.empty(); }
  /// Returns the errors in source order, or the warnings if there are no errors.
  std::vector<Diagnostic> sorted() const;

 private:
  const SourceText& source_;
  Diagnostics errors_;
  Diagnostics warnings_;
};

}  // namespace nines
