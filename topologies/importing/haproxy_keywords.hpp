// Keywords of a haproxy.cfg that say nothing of who serves or when a failure is noticed.
#pragma once

#include <string>

namespace nines {

/// A keyword of `defaults`, `frontend`, `listen` or `backend`.
bool is_harmless_keyword(const std::string& word);
/// Of a `server` line: how many values the option takes; -1: it is not known.
int values_of_harmless_option(const std::string& word);
/// A section that passes no requests on.
bool is_other_section(const std::string& word);

/// Where a keyword may stand. A `listen` section takes all.
struct AllowedSections {
  bool defaults = true;
  bool frontend = true;
  bool backend = true;
};
/// Covers the keywords that the import uses, such as "balance" or "option httpchk" (Configuration
/// Manual 2.6, section 4.1). Others are allowed everywhere.
AllowedSections sections_of_keyword(const std::string& keyword);

}  // namespace nines
