#include "studies/purchase/more_runs.hpp"

#include <algorithm>
#include <cmath>

#include "studies/estimate/effort.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {

Campaign fixed_campaign(const CompiledDesign& design, std::uint64_t runs,
                        const PurchaseWork& work) {
  Campaign campaign = design.campaign;
  campaign.runs = runs;
  campaign.precision.reset();
  campaign.time_limit_s.reset();
  campaign.sampling = Sampling::fixed;
  campaign.questions.each_run = false;
  campaign.threads = work.threads;
  campaign.interrupted = work.interrupted;
  return campaign;
}

double effort_of_a_run_s(const CompiledDesign& design, const PurchaseWork& work) {
  const Outcome pilot = run_campaign(*design.system, fixed_campaign(design, kRunsPerBlock, work));
  return effort_s(*design.system, pilot.summary) / kRunsPerBlock;
}

std::uint64_t runs_within(double effort_s, double of_a_run_s, double most) {
  const double runs = std::min(most, effort_s / std::max(1e-9, of_a_run_s));
  return kRunsPerBlock * static_cast<std::uint64_t>(std::max(4.0, std::ceil(runs / kRunsPerBlock)));
}

}  // namespace nines
