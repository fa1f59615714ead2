#include "engine/run/fluids.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "engine/random/arithmetic.hpp"

namespace nines {
namespace {

double relaxed_level(const FluidState& fluid, double elapsed_s) {
  const double gap = fluid.level - fluid.target_level;
  const double exponent = -fluid.relaxation_rate_per_s * elapsed_s;
  // The two usual cases need no exponential: exp(0) is 1, and exp(-50) is lost in rounding.
  if (exponent == 0) return fluid.target_level + gap;
  if (exponent < -50.0 && std::fabs(gap) <= 1e4 * fluid.target_level) return fluid.target_level;
  return fluid.target_level + gap * arithmetic::exp(exponent);
}

}  // namespace

double level_at(const FluidState& fluid, const FluidDefinition& definition, double time_s) {
  if (fluid.reset_period_s > 0) {
    const double reset_s = (std::ceil(time_s / fluid.reset_period_s) - 1.0) * fluid.reset_period_s;
    if (reset_s >= fluid.updated_at_s) {
      return std::clamp(fluid.slope_per_s * (time_s - reset_s), definition.min_level,
                        definition.max_level);
    }
  }
  const double elapsed_s = time_s - fluid.updated_at_s;
  const double unclamped = fluid.flow == FluidState::Flow::linear
                               ? fluid.level + fluid.slope_per_s * elapsed_s
                               : relaxed_level(fluid, elapsed_s);
  return std::clamp(unclamped, definition.min_level, definition.max_level);
}

double inflow_in_last_window(const State& state, FluidId id, const FluidDefinition& definition,
                             double window_s) {
  const std::vector<InflowChange>& history = state.inflow_histories[index(id)];
  const double level = level_at(state.fluids[index(id)], definition, state.now_s);
  const double from_s = state.now_s - window_s;
  double end_s = state.now_s;
  double sum = 0.0;
  for (std::size_t i = history.size(); i-- > 0 && end_s > from_s;) {
    // The oldest entry also covers all earlier time.
    const double begin_s = i == 0 ? from_s : std::max(from_s, history[i].since_s);
    sum += history[i].inflow_per_s * (end_s - begin_s);
    end_s = begin_s;
  }
  return std::min(level, sum);
}

void record_inflow(State& state, FluidId id, const FluidDefinition& definition) {
  if (definition.inflow_window == kNone<DistributionId>) return;
  // History entries kept; enough if the inflow window is much shorter than the gaps between them.
  constexpr std::size_t kMaxHistory = 64;
  std::vector<InflowChange>& history = state.inflow_histories[index(id)];
  if (!history.empty() && history.back().since_s == state.now_s) history.pop_back();
  if (history.size() == kMaxHistory) history.erase(history.begin());
  history.push_back({state.now_s, state.fluids[index(id)].slope_per_s});
}

void reset_inflow_history(State& state, FluidId id, const FluidDefinition& definition) {
  if (definition.inflow_window == kNone<DistributionId>) return;
  state.inflow_histories[index(id)].clear();
  record_inflow(state, id, definition);
}

double crossing_time_s(const FluidState& fluid, const FluidDefinition& definition, double level,
                       double now_s) {
  constexpr double kNever = std::numeric_limits<double>::infinity();
  if (level < definition.min_level || level > definition.max_level) return kNever;
  const double current = level_at(fluid, definition, now_s);
  if (current == level) return now_s;
  if (fluid.flow == FluidState::Flow::linear) {
    const double wait_s = (level - current) / fluid.slope_per_s;
    return fluid.slope_per_s != 0.0 && wait_s > 0 ? now_s + wait_s : kNever;
  }
  const double gap_ratio = (level - fluid.target_level) / (current - fluid.target_level);
  if (!(fluid.relaxation_rate_per_s > 0) || current == fluid.target_level ||
      !(gap_ratio > 0 && gap_ratio < 1))
    return kNever;
  return now_s - arithmetic::log(gap_ratio) / fluid.relaxation_rate_per_s;
}

}  // namespace nines
