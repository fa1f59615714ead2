#include "models/mechanisms/write_rate.hpp"

#include "models/compiled/serving.hpp"

namespace nines {

void watch_write_rate(WatchList& watches, const std::vector<WriteSource>& sources) {
  for (const WriteSource& source : sources) {
    if (source.evaluation != kNone<EvaluationId>) {
      watches.evaluations.push_back(source.evaluation);
    } else {
      watches.add_signal(source.available);
    }
  }
}

double acknowledged_per_s(const StateView& state, const std::vector<WriteSource>& sources) {
  double rate_per_s = 0.0;
  for (const WriteSource& source : sources) {
    rate_per_s += source.evaluation == kNone<EvaluationId>
                      ? (state.value(source.available) ? 1.0 : 0.0)
                      : state.number(source.evaluation, source.rate_number);
  }
  return rate_per_s;
}

bool all_writes_served(const StateView& state, const std::vector<WriteSource>& sources) {
  constexpr double kRoundingTolerance = 1e-9;
  double offered_per_s = 0.0;
  bool all_available = true;
  for (const WriteSource& source : sources) {
    all_available = all_available && state.value(source.available);
    if (source.evaluation == kNone<EvaluationId>) continue;
    offered_per_s += state.number(source.evaluation, source.rate_number - ServiceNumbers::kServed);
  }
  return all_available &&
         acknowledged_per_s(state, sources) >= offered_per_s * (1.0 - kRoundingTolerance);
}

}  // namespace nines
