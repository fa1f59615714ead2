// The entry point for simulating one topology. The command line, the GUI, lessons, C++ and Python
// all call it, so they report the same estimates and warnings. design_driver.hpp does the work.
#pragma once

#include <functional>

#include "studies/simulation/run/run_result.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

/// Called after each block of runs. `result_so_far` assesses the finished blocks; it
/// is slow, and valid only during the call.
using OnProgress =
    std::function<void(const Progress&, const std::function<CampaignResult()>& result_so_far)>;

/// Runs the campaign, estimates every measure, and warns of undersampled causes. An interrupted
/// campaign returns the runs that had finished, possibly none.
///
/// Throws std::invalid_argument if the campaign is invalid or does not suit the topology, and
/// `EndlessEventLoop` if simulated time stops advancing.
CampaignResult simulate(const LazilyCompiledTopology& topology, const Campaign& campaign,
                        const OnProgress& on_progress = {});

class DesignDriver;

/// Simulates each earlier stage of the design like `campaign`, but over its own months. Does
/// nothing if the driver has those figures.
void simulate_earlier_stages(DesignDriver& driver, const Campaign& campaign);

}  // namespace nines
