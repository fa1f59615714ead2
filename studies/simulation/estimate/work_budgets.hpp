// How much work a command may do, in estimated CPU time (cpu_time.hpp). Every limit on work is one
// of these, or a share of one. The sampler divides its time among branches by itself.
#pragma once

#include <algorithm>

namespace nines {

/// For work that only qualifies a design's figures, such as the trials of single events.
inline constexpr double kCaveatCpuBudget_s = 0.2;
/// For one stage in the simulation of a design: its first plain runs, its losses, or a check.
inline constexpr double kStageCpuBudget_s = 1.2;
/// To bring a design to the default precision, or to settle its verdicts.
inline constexpr double kDesignCpuBudget_s = 4.0;
/// For a design that would otherwise be left without an estimate or a verdict.
inline constexpr double kSlowDesignCpuBudget_s = 12.0;
/// For work that a right answer depends on, such as trying every rare cause, or a search.
inline constexpr double kCommandCpuBudget_s = 60.0;

/// Side work adds one line to a result, such as the figures with typical values.
inline constexpr double kShareOfSideWork = 0.25;
inline double side_work_budget_s(double main_cpu_s) {
  return kShareOfSideWork * std::max(kStageCpuBudget_s, main_cpu_s);
}

}  // namespace nines
