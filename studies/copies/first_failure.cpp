#include "studies/copies/first_failure.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

constexpr double kRareInARun = 0.05;  // failures of a mode
constexpr double kFewestNatural = 0.1;
constexpr double kMostNatural = 0.85;
constexpr double kEvenly = 0.2;  // shared by all rare modes: the sets know nothing of failovers

}  // namespace

FirstFailure::FirstFailure(const Model& model, const FailureSets& sets, Simulator& run,
                           double horizon_s)
    : choices_(model, sets, run), horizon_s_(horizon_s) {
  const double any = -std::expm1(-sets.all_per_s() * horizon_s);
  natural_ = std::clamp(any, kFewestNatural, kMostNatural);
  for (const FailureMode& mode : sets.modes()) {
    if (any < 0.5 || mode.per_s * horizon_s < kRareInARun)
      rare_.emplace_back(&mode, sets.share_of(mode));
  }
  for (auto& [mode, share] : rare_) share += kEvenly / static_cast<double>(rare_.size());
}

double FirstFailure::force(std::uint64_t address) {
  choices_.clear();
  for (const auto& [mode, share] : rare_) choices_.add(*mode, horizon_s_, share);
  return 1.0 / choices_.make(natural_, address);
}

}  // namespace nines
