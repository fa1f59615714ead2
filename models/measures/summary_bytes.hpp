// Summaries as bytes: for stores, and on their way between processes.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/measures/outages.hpp"

namespace nines {

/// In layout 1, of the first release, bins of sketches had no values of their own; until 2 there
/// were no figures by key.
inline constexpr std::uint64_t kSummaryLayout = 3;
/// All of a summary. Response laws are named by their numbers alone: see `LawsInUse`.
std::string to_bytes(const RunsSummary& summary);
/// The same summary. Throws std::runtime_error if the bytes are none of `to_bytes`.
RunsSummary from_bytes(std::string_view bytes);

/// The response laws that summaries have named so far, so that each is told once.
class LawsInUse {
 public:
  /// Those of a summary that none before it had, as bytes; empty: all are known.
  std::string fresh(const RunsSummary& summary, const std::vector<CompiledService>& services);

 private:
  std::set<std::pair<std::size_t, double>> known_;  ///< service and number
};
/// Writes laws into the books of the services. Throws std::runtime_error if the bytes are none of
/// `LawsInUse::fresh`.
void add_laws(std::string_view bytes, const std::vector<CompiledService>& services);

}  // namespace nines
