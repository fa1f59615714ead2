#include "models/mechanisms/write_rate.hpp"

#include "models/compiled/serving.hpp"

namespace nines {

void watch_write_rate(WatchList& watches, const std::vector<WriteSource>& sources) {
  for (const WriteSource& source : sources) {
    if (source.rate_source != kNone<SignalFunctionId>) {
      watches.signal_functions.push_back(source.rate_source);
    } else {
      watches.add_signal(source.service_available);
    }
  }
}

double acknowledged_writes_per_s(const StateView& state, const std::vector<WriteSource>& sources) {
  double rate_per_s = 0.0;
  for (const WriteSource& source : sources) {
    rate_per_s += source.rate_source == kNone<SignalFunctionId>
                      ? (state.value(source.service_available) ? 1.0 : 0.0)
                      : state.numeric_output(source.rate_source, source.served_rate_index);
  }
  return rate_per_s;
}

bool all_writes_served(const StateView& state, const std::vector<WriteSource>& sources) {
  constexpr double kRoundingTolerance = 1e-9;
  double offered_per_s = 0.0;
  bool all_available = true;
  for (const WriteSource& source : sources) {
    all_available = all_available && state.value(source.service_available);
    if (source.rate_source == kNone<SignalFunctionId>) continue;
    offered_per_s += state.numeric_output(
        source.rate_source, source.served_rate_index - ServiceStateMetrics::kServedRateOffset);
  }
  return all_available &&
         acknowledged_writes_per_s(state, sources) >= offered_per_s * (1.0 - kRoundingTolerance);
}

}  // namespace nines
