#include "studies/report/purchase/run_page.hpp"

namespace nines::report {

std::string run_first_page_html(const PreparedTopologyPtr& topology, const RunReport& report,
                                Language language, ChartMode charts) {
  constexpr std::uint64_t kMinRunsForYearForecast = 256;
  const Campaign& campaign = report.campaign;
  if (campaign.horizon_s < kYear_s - 1.0 || campaign.measure_options.until_first_outage) return {};
  if (report.outcome.stop_reason == StopReason::interrupt) return {};
  const DistributionForm form =
      report.is_memoryless ? DistributionForm::memoryless : DistributionForm::as_written;
  const std::shared_ptr<const System> system(topology, &topology->system(form));
  const std::uint64_t runs = report.outcome.summary.runs;
  PurchaseAnalysis purchase =
      purchase_from_run(std::make_shared<const CompiledDesign>(
                            CompiledDesign{topology, system, campaign, report.outcome.warm_up}),
                        report.estimates, runs);
  if (runs >= kMinRunsForYearForecast && !campaign.time_limit_s)
    simulate_years(purchase, {campaign.threads, campaign.interrupted});
  return first_page_html(purchase, language, charts);
}

}  // namespace nines::report
