// Builds watch lists with thousands of signals, for which `WatchList::add_signal` is too slow.
#pragma once

#include <algorithm>
#include <vector>

#include "engine/contract/builder.hpp"

namespace nines {

/// Removes kNone and repeated entries from `watches.signals`.
inline void remove_redundant_signals(WatchList& watches) {
  std::vector<SignalId>& signals = watches.signals;
  std::erase(signals, kNone<SignalId>);
  std::sort(signals.begin(), signals.end());
  signals.erase(std::unique(signals.begin(), signals.end()), signals.end());
}

}  // namespace nines
