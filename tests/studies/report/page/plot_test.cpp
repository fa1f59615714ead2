// Tests the ticks of axes, and the layout that the SVG charts and the painted charts share.
#include "studies/report/page/plot.hpp"

#include <regex>

#include <gtest/gtest.h>

namespace nines::report::plot_test {
namespace {

const Localiser kEnglish(Language::english);
constexpr Box kArea{50, 10, 200, 100};

double text_width(const std::string& text) { return 6.0 * static_cast<double>(text.size()); }

Plot lay_out(const Chart& chart) { return {chart, kArea, kEnglish, {12, text_width}}; }

TEST(Axes, LabelTimesOfAnyLengthWithRoundValuesInOneUnit) {
  const std::regex round_label("0|\\d{1,3}(\\.5)?\u00a0(ms|s|min|h|d|y)");
  for (double high_s = 0.02; high_s < 1e9; high_s *= 1.13) {
    std::vector<double> ticks = round_ticks(DisplayUnit::duration, 0.0, high_s, 7);
    EXPECT_TRUE(ticks.size() >= 3 && ticks.size() <= 7) << high_s;
    for (const double tick : round_logarithmic_ticks(DisplayUnit::duration, 0.01, high_s, 7))
      ticks.push_back(tick);
    for (const double tick : ticks) {
      const std::string label = format_tick(kEnglish, tick, DisplayUnit::duration);
      EXPECT_TRUE(std::regex_match(label, round_label)) << label;
    }
  }
  EXPECT_EQ(round_logarithmic_ticks(DisplayUnit::duration, 50.0, 30'000.0, 7),
            (std::vector{60.0, 600.0, 3600.0, 21'600.0}));
}

TEST(PlotLayout, TickLabelsOfAnyWidthDoNotOverlap) {
  for (double high = 1; high < 1e8; high *= 1.3) {
    Chart chart;
    chart.x = {.min = 0.0, .max = high};
    std::vector<Plot::Label> labels = lay_out(chart).tick_labels;
    std::erase_if(labels, [](const Plot::Label& label) { return label.at.x < kArea.x; });
    ASSERT_GE(labels.size(), 2U) << high;
    for (std::size_t i = 1; i < labels.size(); ++i) {
      EXPECT_GT(labels[i].at.x - labels[i - 1].at.x,
                (text_width(labels[i].text) + text_width(labels[i - 1].text)) / 2)
          << high;
    }
  }
}

TEST(PlotLayout, AReferenceBeyondTheAxisHasALabelButNoLine) {
  Chart chart;
  chart.x = {.min = 0.0, .max = 10.0};
  chart.reference_lines = {{"inside", 2.5, true}, {"beyond", 11.0, true}};
  const Plot plot = lay_out(chart);
  EXPECT_EQ(plot.reference_lines, (std::vector<Box>{{100, 10, 0, 100}}));
  EXPECT_EQ(plot.reference_labels.size(), 2U);
}

TEST(LabelPlacement, CrowdedLabelsCoverNothingAndDistantOnesHaveALeaderLine) {
  LabelPlacer placer(kArea, 6.0, LabelPlacer::Preference::above);
  const std::vector<Point> marks{{140, 60}, {146, 60}, {152, 62}, {158, 58}};
  std::vector<Box> taken;
  for (const Point mark : marks) {
    placer.add_mark(mark);
    taken.push_back({mark.x - 2, mark.y - 2, 4, 4});
  }
  for (const Point mark : marks) {
    const auto placement = placer.place(mark, 60, 12, LabelPlacer::Priority::essential);
    if (!placement) FAIL() << "no room at " << mark.x;
    for (const Box& other : taken) EXPECT_FALSE(placement->box.overlaps(other));
    EXPECT_EQ(placement->leader_line.has_value(),
              !placement->box.overlaps({mark.x - 7, mark.y - 7, 14, 14}));
    taken.push_back(placement->box);
  }
  EXPECT_FALSE(placer.place(marks[0], 300, 12, LabelPlacer::Priority::essential));
}

}  // namespace
}  // namespace nines::report::plot_test
