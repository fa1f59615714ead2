// A picture of fits: what was observed, as steps, and the law that was found.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/random/distribution.hpp"

namespace nines {

struct FittedCurve {
  std::string name;
  std::vector<std::pair<double, double>> survival;  ///< time, share that still lives after it
  LawPtr law;
};

/// As SVG: the share that still lives, over time.
std::string survival_picture(const std::vector<FittedCurve>& curves);

}  // namespace nines
