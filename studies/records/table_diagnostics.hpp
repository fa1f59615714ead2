// Collects the errors and warnings about a table. Cells with the same problem share one message.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines {

class TableDiagnostics {
 public:
  explicit TableDiagnostics(const SourceText& source) : source_(source) {}

  void add_error(SourceSpan span, const std::string& message, const std::string& hint = {});
  void add_warning(SourceSpan span, const std::string& message, const std::string& hint = {});
  /// Adds to the error "'<first cell>' <problem> (3 more like this)".
  void add_cell_error(SourceSpan cell, const std::string& problem, const std::string& hint);
  /// Adds to the warning "<message>: lines 3, 4, 5 and 7 more".
  void add_row_warning(SourceSpan cell, const std::string& message, const std::string& hint = {});

  Diagnostics& errors() { return errors_; }
  bool has_errors() const { return !errors_.empty() || !cell_errors_.empty(); }
  /// Returns the errors in source order, or the warnings if there are no errors.
  std::vector<Diagnostic> sorted() const;

 private:
  struct Occurrences {
    std::string hint;  ///< of the first
    std::vector<SourceSpan> cells = {};
  };

  const SourceText& source_;
  Diagnostics errors_;
  Diagnostics warnings_;
  std::map<std::string, Occurrences> cell_errors_;
  std::map<std::string, Occurrences> row_warnings_;
};

}  // namespace nines
