// What reports call the keys of a topology file.
#pragma once

#include <string>

#include "studies/report/format/localiser.hpp"

namespace nines::report::purchase {

/// Returns the label of a key whose value is an input or a map of inputs: "time to repair". A
/// key without a label is returned as it is written in the file.
std::string key_label(const Localiser& i18n, const std::string& key);

}  // namespace nines::report::purchase
