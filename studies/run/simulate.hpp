// The entry point for simulating one topology. The command line, the GUI, lessons, C++ and Python
// all call it, so they report the same figures and the same warnings.
#pragma once

#include <functional>

#include "studies/run/run_result.hpp"
#include "topologies/loading/prepared.hpp"

namespace nines {

/// Called after each block of runs. `result_so_far` estimates from the plain runs that have ended;
/// it is slow, and valid only during the call.
using OnProgress =
    std::function<void(const Progress&, const std::function<RunResult()>& result_so_far)>;

/// Runs the campaign, estimates every figure, and notes the causes that the runs have undersampled.
/// An interrupted campaign returns the runs that had ended, possibly none.
///
/// Throws std::invalid_argument if the campaign is impossible or does not suit the topology, and
/// EndlessLoop if the model never leaves an instant.
RunResult simulate(const Prepared& topology, const Campaign& campaign,
                   const OnProgress& on_progress = {});

}  // namespace nines
