#include "models/measures/costs.hpp"

#include "engine/run/fluids.hpp"

namespace nines {
namespace {

/// How often a mode has failed since the run began: every repair has raised its ordinal, and so has
/// every renewal.
std::uint32_t failures_of(const State& state, ModeId mode) {
  const std::uint32_t renewals = state.renewals.empty() ? 0U : state.renewals[index(mode)];
  return state.slots[index(mode)].ordinal - renewals + (state.failed[index(mode)] != 0 ? 1U : 0U);
}

void add(PairSums& sums, double x, double y) {
  if (x > 0) sums.add(x, y);
}

}  // namespace

double CostMeter::rents_of(const State& state) const {
  double rents = 0.0;
  for (const FluidId rent : costs_.rents) {
    rents += level_at(state.fluids[index(rent)], model_.fluids[index(rent)], state.now_s);
  }
  return rents;
}

void CostMeter::open(const State& state) {
  rents_before_ = rents_of(state);
  opened_s_ = state.now_s;
  for (std::size_t i = 0; i < before_.size(); ++i) {
    before_[i] = failures_of(state, costs_.repairs[i].first);
  }
}

void CostMeter::close(const State& state, const std::vector<double>& down_s,
                      const std::vector<double>& failed_requests, double lost_writes,
                      CostSummary& summary) {
  double repairs = 0.0;
  double visits = 0.0;
  for (std::size_t i = 0; i < before_.size(); ++i) {
    const auto& [mode, price] = costs_.repairs[i];
    const double times = failures_of(state, mode) - before_[i];
    visits += times;
    repairs += times * price;
  }
  double downtime = 0.0;
  for (std::size_t s = 0; s < down_s.size(); ++s) downtime += down_s[s] * costs_.downtime_per_s[s];
  for (std::size_t s = 0; s < failed_requests.size(); ++s) {
    downtime += failed_requests[s] * costs_.failed_request[s];
  }
  double bought = 0.0;
  for (const auto& [cell, per_s] : costs_.purchases) {
    if (state.cells[index(cell)] != 0) bought += per_s * (state.now_s - opened_s_);
  }
  const double lost = lost_writes * costs_.lost_write;
  add(summary.repairs, repairs, visits);
  add(summary.downtime, downtime, 0.0);
  add(summary.lost, lost, 0.0);
  add(summary.all, repairs + downtime + lost + rents_of(state) - rents_before_ + bought, bought);
}

}  // namespace nines
