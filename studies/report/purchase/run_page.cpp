#include "studies/report/purchase/run_page.hpp"

namespace nines::report {

std::string single_run_decision_page_html(const PreparedTopologyPtr& topology,
                                          const RunReportData& report, Language language,
                                          ChartInclusion charts) {
  constexpr std::uint64_t kMinRunsForYearForecast = 256;
  const Campaign& campaign = report.campaign;
  if (campaign.horizon_s < kYear_s - 1.0 || campaign.measure_options.until_first_outage) return {};
  if (report.outcome.stop_reason == StopReason::interrupt) return {};
  const DistributionForm form = report.uses_exponential_distributions
                                    ? DistributionForm::memoryless
                                    : DistributionForm::as_written;
  const std::shared_ptr<const System> system(topology, &topology->system(form));
  const std::uint64_t runs = report.outcome.summary.runs;
  PurchaseAnalysis purchase =
      make_single_design_analysis(std::make_shared<const CompiledDesign>(CompiledDesign{
                                      topology, system, campaign, report.outcome.warm_up}),
                                  report.estimates, runs);
  if (runs >= kMinRunsForYearForecast && !campaign.time_limit_s)
    simulate_year_forecasts(purchase, {campaign.threads, campaign.interrupted});
  return first_page_html(purchase, language, charts);
}

}  // namespace nines::report
