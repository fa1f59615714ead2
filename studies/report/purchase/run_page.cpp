#include "studies/report/purchase/run_page.hpp"

namespace nines::cli {

std::string first_page_of_run(const PreparedPtr& topology, const Report& report, Language language,
                              Drawings drawings) {
  constexpr std::uint64_t kFewestForOdds = 256;
  const Campaign& campaign = report.campaign;
  if (campaign.horizon_s < kYear_s - 1.0 || campaign.questions.until_first_outage) return {};
  if (report.outcome.stopped_by == StoppedBy::interrupt) return {};
  const Laws laws = report.memoryless ? Laws::memoryless : Laws::as_written;
  const std::shared_ptr<const System> system(topology, &topology->system(laws));
  const std::uint64_t runs = report.outcome.summary.runs;
  Purchase purchase = purchase_of_run(std::make_shared<const CompiledDesign>(CompiledDesign{
                                          topology, system, campaign, report.outcome.warm_up}),
                                      report.estimates, runs);
  if (runs >= kFewestForOdds && !campaign.time_limit_s)
    follow_years(purchase, {campaign.threads, campaign.interrupted});
  return first_page_html(purchase, language, drawings);
}

}  // namespace nines::cli
