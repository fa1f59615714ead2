#include "models/mechanisms/write_rate.hpp"

#include <limits>

#include "models/serving/serving.hpp"

namespace nines {
namespace {

std::size_t offered_rate_index(const WriteSource& source) {
  return source.served_rate_index - ServiceStateMetrics::kServedRateOffset;
}

}  // namespace

void watch_write_rate(WatchList& watches, const std::vector<WriteSource>& sources) {
  for (const WriteSource& source : sources) {
    if (source.rate_source != kNone<SignalFunctionId>) {
      watches.numeric_outputs.push_back({source.rate_source, source.served_rate_index});
    } else {
      watches.add_signal(source.service_available);
    }
  }
}

void watch_former_primary_rate(WatchList& watches, const std::vector<WriteSource>& sources) {
  for (const WriteSource& source : sources) {
    if (source.is_routed())
      watches.numeric_outputs.push_back({source.rate_source, *source.former_primary_rate_index});
  }
}

void watch_all_writes_served(WatchList& watches, const std::vector<WriteSource>& sources) {
  watch_write_rate(watches, sources);
  for (const WriteSource& source : sources) {
    watches.add_signal(source.service_available);
    if (source.rate_source != kNone<SignalFunctionId>)
      watches.numeric_outputs.push_back({source.rate_source, offered_rate_index(source)});
  }
}

double acknowledged_writes_per_s(const StateView& state, const WriteSource& source) {
  if (source.rate_source == kNone<SignalFunctionId>)
    return state.value(source.service_available) ? 1.0 : 0.0;
  return source.write_share * state.numeric_output(source.rate_source, source.served_rate_index);
}

double former_primary_writes_per_s(const StateView& state, const WriteSource& source) {
  if (!source.is_routed()) return 0.0;
  return source.write_share *
         state.numeric_output(source.rate_source, *source.former_primary_rate_index);
}

double acknowledged_writes_per_s(const StateView& state, const std::vector<WriteSource>& sources) {
  double rate_per_s = 0.0;
  for (const WriteSource& source : sources) rate_per_s += acknowledged_writes_per_s(state, source);
  return rate_per_s;
}

bool all_writes_served(const StateView& state, const std::vector<WriteSource>& sources) {
  constexpr double kWriteRateTolerance = 1e-9;
  double offered_per_s = 0.0;
  bool all_available = true;
  for (const WriteSource& source : sources) {
    all_available = all_available && state.value(source.service_available);
    if (source.rate_source == kNone<SignalFunctionId>) continue;
    offered_per_s +=
        source.write_share * state.numeric_output(source.rate_source, offered_rate_index(source));
  }
  return all_available &&
         acknowledged_writes_per_s(state, sources) >= offered_per_s * (1.0 - kWriteRateTolerance);
}

FluidId add_write_counter(std::string name, ModelBuilder& model, DistributionId window) {
  return model.add_fluid(
      {std::move(name), 0.0, std::numeric_limits<double>::infinity(), 0.0, window});
}

}  // namespace nines
