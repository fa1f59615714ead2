// Import warnings, grouped so that each message appears once and lists all the names it concerns.
#pragma once

#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines {

class GroupedWarnings {
 public:
  /// Adds `name` to the warning `message`. A "{}" in `message` or `hint` becomes the list of names.
  void add(SourceSpan span, const std::string& message, const std::string& name,
           const std::string& hint = {});
  void report_to(Diagnostics& diagnostics) const;

 private:
  struct Warning {
    SourceSpan span;  ///< the earliest occurrence in the file
    std::string message;
    std::vector<std::string> names;
    std::string hint;  ///< the first non-empty hint given
    std::vector<std::string> hinted_names;
  };
  std::vector<Warning> warnings_;
};

}  // namespace nines
