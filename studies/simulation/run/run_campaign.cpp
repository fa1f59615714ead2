#include "studies/simulation/run/run_campaign.hpp"

#include <chrono>

#include "studies/simulation/run/runner.hpp"

namespace nines {

CampaignOutcome run_campaign(const System& system, const Campaign& campaign,
                             const std::function<void(const Progress&)>& progress,
                             const Topology* topology) {
  const auto start = std::chrono::steady_clock::now();
  DesignDriver driver(std::make_shared<CompiledDesign>(compile_design(system, topology, campaign)),
                      DesignDriver::Replication::none);
  driver.set_progress_callback(progress);
  driver.follow_stopping_rules();
  Workers workers = workers_of(campaign);
  const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - start;
  if (workers.time_limit_s) *workers.time_limit_s -= spent.count();
  if (topology == nullptr) workers.source = nullptr;
  run_drivers({&driver}, workers);
  return driver.outcome();
}

}  // namespace nines
