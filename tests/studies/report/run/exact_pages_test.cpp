// Tests the pages of `nines spof` and `nines solve`: each answers first, in both languages.
#include <gtest/gtest.h>

#include "tests/support/page_media.hpp"
#include "tests/support/program.hpp"

namespace nines::test::exact_pages_test {
namespace {

std::string output_of(const std::string& command, const std::string& yaml) {
  const CommandResult result =
      run_nines_cli(command + " " + write_temp_file("robot.yaml", yaml).string());
  EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
  return result.stdout_text;
}

constexpr const char* kMission = R"(nines: 1
components:
  a: {reliability: 0.98, mission_time: 1000h}
  b: {reliability: 0.90, mission_time: 1000h}
services: {robot: {through: [a, b]}}
)";

TEST(SpofPage, EvaluatesAMissionAtItsEndInTheUsersNames) {
  const std::string text = output_of("spof", kMission);
  for (const char* part : {"robot has 2 single points of failure", "At 1,000 h", "88.2", "Fussell"})
    EXPECT_TRUE(text.contains(part)) << part << text;
  EXPECT_FALSE(text.contains("-group")) << text;
  EXPECT_EQ(text, output_of("spof --at 1000h", kMission));
}

TEST(SpofPage, GivesNoLongRunProbabilitiesWithoutRepairs) {
  const std::string text = output_of(
      "spof", "nines: 1\ncomponents: {a: {mttf: 1y, mttr: never}}\nservices: {s: {through: a}}\n");
  EXPECT_TRUE(text.contains("`--at 1y`")) << text;
  EXPECT_FALSE(text.contains("Availability") || text.contains("probability")) << text;
}

TEST(SolvePage, LeadsWithTheOddsOfAMission) {
  const std::string text = output_of("solve", kMission);
  EXPECT_TRUE(
      text.contains("robot gets through 1,000 h without an outage with a probability of 88.2"))
      << text;
  EXPECT_FALSE(text.contains("a year")) << text;
}

TEST(ExactPages, HaveTheSameFiguresAsMarkdownAndInKorean) {
  for (const std::string command :
       {"spof patched-in-turn --paths", "spof spof-moved",
        "solve active-standby --memoryless --at 1h", "solve one-server --phase-type 4",
        "solve two-and-two --memoryless --horizon 1d"}) {
    for (const char* const language : {" --language en", " --language ko"}) {
      const std::string text = run_nines_cli(command + language).stdout_text;
      const std::string markdown = run_nines_cli(command + language + " --markdown").stdout_text;
      EXPECT_TRUE(markdown.starts_with("### ")) << command;
      EXPECT_EQ(figures_and_verdicts(markdown), figures_and_verdicts(text)) << command;
      EXPECT_EQ(text.contains(" the "), std::string_view(language).ends_with("en")) << text;
    }
  }
}

}  // namespace
}  // namespace nines::test::exact_pages_test
