// How full the hosts and the storage are, as text.
#pragma once

#include <vector>

#include "studies/report/summary/summary.hpp"
#include "topologies/features/replication/fill.hpp"

namespace nines::report {

/// Returns a line for each resource, the fullest first: "CPU of pve-*: 37 % (48 % without pve-1)".
SummaryLines fill_lines(const Localiser& i18n, const std::vector<Fill>& fill);

}  // namespace nines::report
