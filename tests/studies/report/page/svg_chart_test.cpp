// Tests that charts of every kind become SVG whose parts lie where their data says.
#include "studies/report/page/svg_chart.hpp"

#include <cmath>
#include <regex>

#include <gtest/gtest.h>

#include "studies/report/charts/result_charts.hpp"
#include "studies/report/page/plot.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "topologies/loading/load.hpp"

namespace nines::report::svg_chart_test {
namespace {

const Localiser kEnglish(Language::english);

Chart bars_in_rows(std::size_t row_count) {
  Chart chart;
  chart.x = {.min = -1.0, .max = 1.0};
  chart.bar_series = {{"", SeriesColor::first, true, {}}};
  for (std::size_t row = 0; row < row_count; ++row) {
    const auto y = static_cast<double>(row);
    chart.y.categories.push_back("row <" + std::to_string(row) + ">");
    chart.bar_series[0].bars.push_back({y - 0.3, y + 0.3, row == 0 ? -0.5 : 0.5, -0.6, 0.6});
  }
  return chart;
}

double height_of(const std::string& svg) {
  std::smatch match;
  return std::regex_search(svg, match, std::regex("height=\"(\\d+)")) ? std::stod(match[1]) : 0.0;
}

TEST(SvgChart, GrowsWithItsRowsAndNamesEach) {
  const std::string svg = chart_svg(bars_in_rows(40), kEnglish);
  EXPECT_GT(height_of(svg), 8 * height_of(chart_svg(bars_in_rows(2), kEnglish)));
  for (int row = 0; row < 40; ++row)
    EXPECT_TRUE(svg.contains(">row &lt;" + std::to_string(row) + "&gt;<")) << row;
}

TEST(SvgChart, DrawsRowsDownwardsAndNegativeBarsToTheLeft) {
  const Plot plot(bars_in_rows(2), {0, 0, 200, 100}, kEnglish,
                  {12, [](const std::string&) { return 10.0; }});
  ASSERT_EQ(plot.bars.size(), 2U);
  EXPECT_EQ(plot.bars[0].box.centre(), (Point{75, 25}));
  EXPECT_EQ(plot.bars[1].box.centre(), (Point{125, 75}));
  EXPECT_NEAR(plot.error_bars.at(0).width, 120, 1e-9);
}

TEST(SvgChart, FollowsThePageButStandsAloneAsAFile) {
  Chart chart;
  chart.title = "A & B";
  chart.lines = {{"first", SeriesColor::first, {{0, 1}, {1, NAN}, {2, 3}}},
                 {"second", SeriesColor::second, {{0, 2}, {2, 1}}, true, true}};
  chart.dot_series = {{"", SeriesColor::good, {{2, 1, NAN, INFINITY}}}};
  const std::string inline_svg = chart_svg(chart, kEnglish);
  EXPECT_TRUE(inline_svg.contains("var(--text,#") && inline_svg.contains(">second<"));
  const std::string dark = chart_svg_file(chart, kEnglish, ColorScheme::dark);
  EXPECT_TRUE(dark.contains("xmlns=") && dark.contains(">A &amp; B<"));
  EXPECT_NE(dark, chart_svg_file(chart, kEnglish, ColorScheme::light));
  for (const char* const unwanted : {"var(", "nan", "inf"})
    EXPECT_FALSE(dark.contains(unwanted)) << unwanted;
}

Chart downtime_chart_of_server(const std::string& mttf) {
  const LoadResult loaded = load_topology(
      "one.yaml",
      "nines: 1\ncomponents: {u: {kind: client}, n: {kind: node, failures: {f: {mttf: " + mttf +
          ", time_to_repair: exponential(mean=10h)}}}}\n"
          "groups: {g: {policy: active_active, members: n}}\n"
          "services: {s: {from: u, through: g}}\nobjectives: {availability: 99.9 %}\n",
      {});
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 64'000;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  return make_downtime_exceedance_chart(
      {*loaded.topology, campaign, result.outcome, result.estimates}, Language::english, 0);
}

/// One year in 50 has an outage, and hardly any has two: P(downtime > x) = exp(-x / 10 h) / 50.
TEST(DowntimeChart, CountsAllYearsAlthoughFewHaveAnOutage) {
  const Chart chart = downtime_chart_of_server("50y");
  ASSERT_EQ(chart.lines.size(), 1U);
  for (const auto& [downtime_s, share] : chart.lines[0].points) {
    const double exact = std::exp(-downtime_s / 36'000) / 50;
    EXPECT_NEAR(share, exact, 5 * std::sqrt(exact / 64'000) + 1e-4) << downtime_s;
  }
  EXPECT_LT(chart.y.max.value_or(1), 0.03);
  EXPECT_NEAR(chart.reference_lines.at(0).axis_value, 0.001 * kYear_s, 1e-3);
}

TEST(DowntimeChart, HasNoCurveThroughAFewOutages) {
  const Chart chart = downtime_chart_of_server("20000y");
  EXPECT_TRUE(chart.empty());
  EXPECT_EQ(chart.subtitle, "Too rare for a curve.");
}

}  // namespace
}  // namespace nines::report::svg_chart_test
