#include "studies/planning/purchase/run_budget.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

Campaign make_fixed_run_count_campaign(const CompiledDesign& design, std::uint64_t runs,
                                       const PurchaseAnalysisOptions& options) {
  Campaign campaign = design.campaign;
  campaign.runs = runs;
  campaign.precision.reset();
  campaign.time_limit_s.reset();
  campaign.effort = Effort::fixed_runs;
  campaign.measure_options.record_each_run = false;
  campaign.threads = options.workers.threads;
  campaign.interrupted = options.workers.interrupted;
  return campaign;
}

std::uint64_t runs_within_cpu_budget(double cpu_budget_s, double cpu_time_per_run_s,
                                     double max_runs) {
  const double runs = std::min(max_runs, cpu_budget_s / std::max(1e-9, cpu_time_per_run_s));
  return kRunsPerBlock * static_cast<std::uint64_t>(std::max(4.0, std::ceil(runs / kRunsPerBlock)));
}

}  // namespace nines
