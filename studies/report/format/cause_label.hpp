// Labels causes for people. The summary, which merges similar causes, builds its own phrases.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "models/compiled/cause.hpp"

namespace nines::report {

/// Translates a word or pattern of the program. It never receives a user's name.
using TranslateTerm = std::function<std::string(const char*)>;

/// Formats a trigger or a cut set: "web-1 disk + rack-a". A phase that all causes share appears
/// only once: "web-1 + web-2: maintenance".
std::string format_outage_cause(const std::vector<Cause>& causes,
                                const TranslateTerm& translate = std::identity());

}  // namespace nines::report
