// Tests the HTML report of a single run.
#include "studies/report/run/run_report.hpp"

#include <cctype>
#include <set>
#include <utility>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/studies/report/purchase/report_text.hpp"

namespace nines::purchase_test {
namespace {

/// Has releases, an on-call crew, replication, prices and every kind of objective.
const std::string kShopYaml = R"(nines: 1
title: Shop
components:
  users: {kind: client}
  web-[1..2]:
    kind: node
    capacity: 100/s
    failures: {crash: {time_to_failure: weibull(shape=2 mean=30d), mttr: 2h (1h..4h)}}
    cost: {buy: 3000 USD, run: 50 USD/month, lifetime: 3y}
  db-[1..2]:
    kind: node
    failures: {disk: {mttf: 60d, time_to_repair: 4h, repair: {crew: ops}, destroys_data: true}}
crews: {ops: {response: 30min, cost: {run: 900 USD/month}}}
groups:
  web: {policy: active_active, members: web-*}
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: asynchronous, lag: 2s}
    detection: perfect
    failover: 2min
    backup: {every: 1d, restore: 3h}
services:
  shop:
    from: users
    through: [web, db]
    workload: {reads: 40/s, writes: 5/s}
    downtime_cost: 900 USD/h
objectives: {availability: 99.99 %, rto: 1h, rpo_time: 5min}
costs: {lifetime: 5y, lost_write: 2 USD}
)";

struct RunReportRequest {
  report::Language language = report::Language::english;
  double horizon_s = kYear_s;
  bool has_charts = true;
  std::optional<ImportSummary> import_summary = {};
};

std::string report_of_run(const std::string& yaml, const RunReportRequest& request) {
  const LoadResult loaded = load_topology("shop.yaml", yaml, {});
  if (!loaded.topology)
    throw std::invalid_argument(format_diagnostics(loaded.errors, loaded.source));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.checks_assumptions = true;
  campaign.runs = 640;
  campaign.threads = 1;
  campaign.horizon_s = request.horizon_s;
  campaign.charted_service_count = 1;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  const report::RunReportData data{*loaded.topology, campaign, result.outcome, result.estimates};
  return report::run_report_html(
      {.topology = loaded.topology,
       .topology_text = yaml,
       .report = data,
       .summary = report::make_summary(data, {.language = request.language,
                                              .medium = report::Medium::window,
                                              .import_summary = request.import_summary}),
       .convergence = result.convergence,
       .language = request.language,
       .has_charts = request.has_charts});
}

/// Removes the elements called `name`, with their contents.
std::string without_elements(std::string html, const std::string& name) {
  for (std::size_t at = 0; (at = html.find("<" + name + ">", at)) != std::string::npos;)
    html.erase(at, html.find("</" + name + ">", at) + name.size() + 3 - at);
  return html;
}

std::set<std::string> latin_words(const std::string& text) {
  std::set<std::string> words;
  std::string word;
  for (const char c : text + " ") {
    if (std::isalpha(static_cast<unsigned char>(c)) != 0) {
      word += c;
    } else if (!word.empty()) {
      words.insert(std::exchange(word, ""));
    }
  }
  return words;
}

/// Returns the words that are neither names from `kShopYaml`, nor acronyms that Korean uses too.
std::set<std::string> english_words_in_korean_report(std::string html) {
  for (const char* const element : {"style", "code", "pre"}) html = without_elements(html, element);
  std::string spaced;
  for (const char c : html) spaced += c == '<' ? " <" : std::string(1, c);
  std::set<std::string> words = latin_words(html_as_text(spaced));
  for (const char* const word :
       {"Shop", "shop", "users", "web", "db", "crash", "disk", "ops", "reads", "writes", "ms",
        "USD", "SLO", "RTO", "RPO", "SPOF", "lt", "gt"})
    words.erase(word);
  return words;
}

TEST(RunReport, OfAnImportNamesItsDefaults) {
  const std::string html =
      report_of_run(R"(nines: 1
components:
  users: {kind: client}
  web-[1..2]: {kind: node, failures: {crash: {mttf: 60d, time_to_repair: 2min}}}
groups: {web: {policy: active_active, members: web-*, detection: {delay: {down: 1min}}}}
services: {shop: {from: users, through: web, workload: {reads: 40/s}}}
)",
                    {.has_charts = false, .import_summary = ImportSummary{{"two <b>servers", ""}}});
  EXPECT_TRUE(has_text(first_page_as_text(html), "Imported, with default failure rates"));
  EXPECT_TRUE(has_text(html, "two &lt;b&gt;servers"));
}

TEST(RunReport, HasTheFirstPageAndAssumptionsOfAPurchaseReportAndAllCharts) {
  const std::string html = report_of_run(kShopYaml, {});
  EXPECT_TRUE(has_text(first_page_as_text(html), "web|2|3,000|6,000|3 years|"));
  EXPECT_TRUE(has_text(first_page_as_text(html), "longest outage (RTO) (at most 1 h; violated in"));
  const std::string text = html_as_text(html);
  EXPECT_TRUE(has_text(text, "Time to failure of web|30 days on average90 % between "));
  for (const char* const part :
       {"Summary", "lost writes a year", "Where the downtime comes from", "Yearly downtime",
        "Share of outages that last longer", "Convergence of the availability estimate",
        "Lost acknowledged writes", "Downtime by trigger", "Downtime by cut set",
        "640, each of 1 y", "rpo_time: 5min"})
    EXPECT_TRUE(has_text(text, part));
  EXPECT_FALSE(has_text(html, "<script"));
}

TEST(RunReport, HasNoEnglishWordsInKorean) {
  for (const double horizon_s : {kYear_s, kYear_s / 12}) {
    const std::string html =
        report_of_run(kShopYaml, {.language = report::Language::korean, .horizon_s = horizon_s});
    EXPECT_EQ(english_words_in_korean_report(html), std::set<std::string>{});
    EXPECT_TRUE(has_text(html, "<html lang=\"ko\">"));
  }
}

TEST(RunReport, WithoutChartsKeepsTheTables) {
  const std::string html = report_of_run(kShopYaml, {.has_charts = false});
  EXPECT_FALSE(has_text(html, "<svg"));
  EXPECT_TRUE(has_text(html_as_text(html), "Time to repair of db (disk)|4 h|"));
}

TEST(RunReport, HasNoPageForApprovalIfRunsAreShorterThanAYear) {
  const std::string text = html_as_text(
      without_elements(report_of_run(kShopYaml, {.horizon_s = kYear_s / 12}), "style"));
  EXPECT_FALSE(has_text(text, "Signature"));
  EXPECT_TRUE(has_text(text, "ShopSummary"));
}

}  // namespace
}  // namespace nines::purchase_test
