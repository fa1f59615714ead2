// Tables of what has failed, as spreadsheets and statistics programs write them.
#pragma once

#include <string>
#include <vector>

#include "studies/fit/columns.hpp"
#include "studies/fit/fit.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

struct ObservedGroup {
  std::string name;
  std::vector<Lifetime> lives;
  std::vector<Lifetime> repairs;
};

struct ObservedTable {
  Source source;
  std::vector<ObservedGroup> groups;    ///< empty if anything is wrong
  std::string read_as;                  ///< which columns were taken for what
  std::vector<std::string> unused;      ///< names of the other columns
  std::vector<Diagnostic> diagnostics;  ///< errors, or else what was left out or assumed
};

/// A table with a header, or times alone, one a line.
ObservedTable read_lifetimes(const std::string& path, std::string text,
                             const TableColumns& columns);

}  // namespace nines
