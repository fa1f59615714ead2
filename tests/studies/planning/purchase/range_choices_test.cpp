// Tests choices of a study that resize a name range or change some of its members.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "studies/sweeps/definition/study.hpp"

namespace nines::test::range_choices_test {
namespace {

LoadedStudy load_disk_study(const std::string& factors) {
  StudySourceTexts texts;
  texts.study_path = "study.yaml";
  texts.study_text = "nines-study: 1\ntopology: archive.yaml\nfactors:\n" + factors;
  texts.topology_path = "archive.yaml";
  texts.topology_text = R"(nines: 1
components:
  staff: {kind: client}
  disk-[1..8]:
    kind: volume
    failures: {dead: {afr: 2 %, mttr: 1d, destroys_data: true}}
    cost: {buy: 300 USD}
groups: {array: {policy: raid, level: 6, members: disk-*, rebuild: 1d, restore: 2d}}
services: {archive: {from: staff, through: array}}
)";
  return load_study(std::move(texts));
}

/// Describes each design by the number of disks in its array and the sum of their prices.
std::vector<std::string> disks_and_prices(const std::string& factors) {
  const LoadedStudy loaded = load_disk_study(factors);
  if (!loaded.study) return {format_study_errors(loaded)};
  std::vector<std::string> designs;
  for (std::size_t d = 0; d < loaded.study->designs.size(); ++d) {
    const LoadResult design = load_design_topology(*loaded.study, *loaded.base_topology, d);
    if (!design.topology) return {format_diagnostics(design.errors, design.source)};
    const std::vector<std::size_t> disks = design.topology->groups[0].component_members();
    double price = 0.0;
    for (const std::size_t c : disks) price += *design.topology->components[c].spec->cost->buy;
    designs.push_back(fmt::format("{} for {}", disks.size(), price));
  }
  return designs;
}

TEST(RangeChoices, RemoveAddAndChangeMembers) {
  EXPECT_EQ(disks_and_prices(R"(  disks:
    choices:
      seven: {components.disk-8: none}
      six mirrored: {"disk-[7..8]": none, array.level: 10}
      twelve: {"components.disk-[9..12]": {}, disk-*.cost.buy: 100 USD}
      two dearer: {"components.disk-[9..10]": {cost: {buy: 500 USD}}}
      one dearer: {disk-3.cost.buy: 500 USD}
)"),
            (std::vector<std::string>{"7 for 2100", "6 for 1800", "12 for 1200", "10 for 3400",
                                      "8 for 2600"}));
}

TEST(RangeChoices, ResizedRangeTakesTheChangesOfAnotherFactor) {
  EXPECT_EQ(
      disks_and_prices(
          R"(  disks: {choices: {six: {"disk-[1..8]": 6}, ten: {"disk-[1..8]": "disk-[1..10]"}}}
  price: {path: disk-*.cost.buy, values: [100 USD, 200 USD]}
)"),
      (std::vector<std::string>{"6 for 600", "6 for 1200", "10 for 1000", "10 for 2000"}));
}

TEST(RangeChoices, MistakeIsReportedAtItsLine) {
  const std::string errors = format_study_errors(
      load_disk_study("  disks:\n    choices:\n      many: {\"disk-[1..8]\": a dozen}\n"));
  EXPECT_TRUE(errors.starts_with("study.yaml:6:29: error: 'disk-[1..8]' is \"a dozen\"")) << errors;
}

}  // namespace
}  // namespace nines::test::range_choices_test
