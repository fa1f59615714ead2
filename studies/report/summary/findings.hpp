// Phrases that the summary, `--details` and `spof` share: pauses, data loss, assumed placement.
#pragma once

#include "studies/estimate/data_loss.hpp"
#include "studies/report/summary/wording.hpp"

namespace nines::cli {

/// Returns at most `most` phrases such as "35 s until a failover if pg-1 fails", longest first.
std::vector<std::string> pause_phrases(const Wording& say, const std::vector<Pause>& pauses,
                                       std::size_t most);
inline std::vector<std::string> pause_phrases(const Wording& say, const ServiceEstimates& service,
                                              std::size_t most) {
  return pause_phrases(say, service.single_failures.value_or(SingleFailures{}).pauses, most);
}

/// Returns what a service loses, or that it was not seen to lose anything. The figures of `loss`
/// are those of a year or of a run, as `per` says.
std::string data_loss_text(const Wording& say, const Per& per, const ServiceDataLoss& loss);

/// Says which groups are taken to be rack-aware although the file does not ask for it. Empty: none.
std::string assumed_placement(const Wording& say, const Topology& topology);

}  // namespace nines::cli
