// Serialises run summaries, for result stores and for transfer between processes.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/measures/outages.hpp"

namespace nines {

/// Version of the byte format, which is the first number of a summary.
inline constexpr std::uint64_t kSummaryFormatVersion = 3;
/// Writes response-time distributions only as ids; see `ResponseDistributionEncoder`.
std::string serialize_summary(const RunsSummary& summary);
/// Throws std::runtime_error if `bytes` is not valid output of `serialize_summary`.
RunsSummary deserialize_summary(std::string_view bytes);

/// True if the summaries would be stored alike, but for rounding errors in their sums.
bool are_equal_but_for_rounding(const RunsSummary& a, const RunsSummary& b);

/// Serialises the response-time distributions that summaries refer to, each only once.
class ResponseDistributionEncoder {
 public:
  /// Returns the distributions of `summary` that no earlier call encoded; empty if there are none.
  std::string encode_unseen_distributions(const RunsSummary& summary,
                                          const std::vector<CompiledService>& services);

 private:
  std::set<std::pair<std::size_t, double>>
      encoded_distribution_ids_;  ///< (service, distribution id)
};
/// Adds the distributions in `bytes` to each service's `ResponseDistributionRegistry`. Throws
/// std::runtime_error if `bytes` is not valid output of `encode_unseen_distributions`.
void decode_response_distributions(std::string_view bytes,
                                   const std::vector<CompiledService>& services);

}  // namespace nines
