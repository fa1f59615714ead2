// Tests that commands still report their partial results when they are interrupted, or when some
// designs of a study are invalid.
#include <algorithm>
#include <filesystem>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/program.hpp"

namespace nines::test::partial_results_test {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;

/// Runs a command, sends it SIGINT after `after_s` of CPU time, and returns the JSON that it wrote.
Json json_after_interrupt(const std::string& arguments, double after_s) {
  const fs::path out = write_temp_file("stopped.json", "");
  const auto [seconds, code] =
      measure_exit_after_signal(arguments + " --json", "kill -INT $p;", out.string(), after_s);
  EXPECT_EQ(code, 130) << arguments;
  const std::string text = file_contents(out);
  fs::remove(out);
  Json json = Json::parse(text, nullptr, false);
  EXPECT_FALSE(json.is_discarded()) << arguments << " has written: " << text;
  return json;
}

/// Writes a topology whose cut sets take minutes to find: 40 servers, each linked to a different
/// subset of 8 switches.
fs::path write_topology_with_slow_cut_sets() {
  std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw-[1..8]: {kind: switch, failures: {f: "
      "{mttf: 1y, mttr: 1h}}}\n  n-[1..40]: {kind: node, failures: {f: {mttf: 1y, mttr: 1h}}}\n"
      "  db: {kind: node, failures: {f: {mttf: 1y, mttr: 1h}}}\n"
      "links:\n  u: {between: [users, sw-*]}\n  d: {between: [db, sw-*]}\n";
  for (int i = 1; i <= 40; ++i) {
    for (int b = 0; b < 8; ++b) {
      if ((i * 37 >> b & 1) == 0) continue;
      text += fmt::format(
          "  l-{0}-{1}: {{between: [sw-{2}, n-{0}], failures: {{f: {{mttf: 1y, mttr: 1h}}}}}}\n", i,
          b, b + 1);
    }
  }
  return write_temp_file("wide.yaml",
                         text +
                             "groups: {g: {policy: active_active, members: n-*, need: 20}, "
                             "d: {policy: active_active, members: db}}\n"
                             "services: {s: {from: users, through: [g, d]}}\n");
}

TEST(Interruption, CLOCK_SpofReportsSinglePointsOfFailureFoundSoFar) {
  const std::string spof = "spof " + write_topology_with_slow_cut_sets().string() + " --order 6";
  const Json json = json_after_interrupt(spof, 2.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  EXPECT_EQ(json.at("services").at("s").at("single_points").at(0).at("component"), "db");
  EXPECT_FALSE(json.at("services").at("s").at("minimal_cuts_complete"));
  EXPECT_EQ(run_nines_cli(spof + " --time-limit 200ms").exit_code, 4);
}

/// Every command must exit within 1 s, plus 0.5 s for a busy machine. Two signals in quick
/// succession count as one, because timeout(1) signals a process and then its group.
TEST(Interruption, CLOCK_CommandsExitPromptly) {
  std::string many_modes_yaml =
      "nines: 1\ncrews: {one: {size: 1}}\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..9]: {kind: node, failures: {";
  for (const char* mode : {"a", "b", "c", "d", "e"}) {
    many_modes_yaml += fmt::format("{}: {{mttf: 1y, mttr: 1h, repair: {{crew: one}}}}, ", mode);
  }
  many_modes_yaml +=
      "}}\ngroups: {g: {policy: active_active, members: n-*}}\n"
      "services: {s: {from: users, through: g}}\n";
  const fs::path out = write_temp_file("soon.json", "");
  for (const std::string& command :
       {"spof " + write_topology_with_slow_cut_sets().string() + " --order 6",
        "solve --lump never --max-states 100000000 " +
            write_temp_file("many.yaml", many_modes_yaml).string(),
        std::string("run web-shop --runs 3000000000 --json")}) {
    for (const auto& [signal, expected_code] :
         {std::pair{"kill -INT $p;", 130}, {"kill -TERM $p; kill -TERM $p;", 143}}) {
      const bool is_simulation = command.starts_with("run");
      const auto [seconds, exit_code] =
          measure_exit_after_signal(command, signal, out.string(), is_simulation ? 1.0 : 0.5);
      EXPECT_LT(seconds, 1.5) << command;
      EXPECT_EQ(exit_code, expected_code) << command;
      if (!is_simulation) continue;
      const Json partial = Json::parse(file_contents(out));  // the finished runs are reported
      EXPECT_EQ(partial.at("stopped_by"), "interrupt");
      EXPECT_GT(partial.at("runs").get<long>(), 64);
    }
  }
  fs::remove(out);
}

/// With 13,700 Markov states, the steady state is quick but 1000 transient solutions take a minute.
TEST(Interruption, CLOCK_SolveKeepsTheSteadyStateResult) {
  const fs::path file = write_temp_file(
      "crew.yaml",
      "nines: 1\ncrews: {one: {size: 1}}\ncomponents:\n  users: {kind: client}\n  n-[1..7]: {kind: "
      "node, failures: {a: {mttf: 5h, mttr: 10s, repair: {crew: one}}}}\n"
      "groups: {g: {policy: active_active, members: n-*, need: 7}}\n"
      "services: {s: {from: users, through: g}}\n");
  const std::string solve = "solve " + file.string() + " --memoryless --lump never";
  std::string times;
  for (int year = 1; year <= 1000; ++year) times += fmt::format(" --at {}y", year);
  const Json json = json_after_interrupt(solve + times, 3.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  const Json uninterrupted = Json::parse(run_nines_cli(solve + " --json").stdout_text);
  const auto unavailability = [](const Json& result) {
    return result.at("services").at("s").at("unavailability").at("value").get<double>();
  };
  EXPECT_EQ(unavailability(json), unavailability(uninterrupted));
  EXPECT_LT(json.at("services").at("s").value("point_availability", Json::array()).size(), 1000U);
  fs::remove(file);
}

TEST(Interruption, CLOCK_CompareReportsTheFinishedRuns) {
  const std::string compare = "compare active-standby active-active --runs 3000000000";
  const Json json = json_after_interrupt(compare, 3.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  const auto runs = json.at("runs").get<std::uint64_t>();
  EXPECT_GT(runs, 0U);
  EXPECT_EQ(runs % 64, 0U);
  for (const Json& design : json.at("designs")) EXPECT_FALSE(design.at("estimates").empty());
  EXPECT_FALSE(json.at("designs").at(1).at("differences").empty());
  const CommandResult limited = run_nines_cli(compare + " --time-limit 3s");
  EXPECT_EQ(limited.exit_code, 4);
  EXPECT_NE(limited.stdout_text.find("interrupted: this is a partial result"), std::string::npos)
      << limited.stdout_text;
}

/// Designs with 3 or 9 servers lack capacity, so the first valid design becomes the baseline.
TEST(Study, ReportNamesTheBaselineDesign) {
  const TempDir folder;
  const auto path_of = [&](const char* name) { return folder / name; };
  std::ofstream(path_of("few.yaml"))
      << "nines: 1\ncomponents:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: "
         "31/s, failures: {crash: {mttf: 60d, mttr: 30d}}}\n"
         "groups: {web: {policy: active_active, members: web-*}}\n"
         "services: {site: {from: users, through: web, workload: {reads: 300/s}, serves_at_least: "
         "95 %}}\n";
  const std::string study =
      "nines-study: 1\ntopology: few.yaml\nruns: 128\n"
      "factors: {servers: {count: \"web-[1..9]\", values: [3, 12, 14]}}\n";
  std::ofstream(path_of("full.yaml")) << study;
  std::ofstream(path_of("one.yaml")) << study << "sweep: one_at_a_time\n";
  for (const auto& [name, baseline] : {std::pair{"full", "2"}, std::pair{"one", "3"}}) {
    const std::string store = path_of(name) + ".db";
    const std::string html = path_of(name) + ".html";
    const CommandResult result =
        run_nines_cli("study run " + path_of(name) + ".yaml --store " + store);
    EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
    EXPECT_EQ(result.stdout_text.find("relative to the base design"), std::string::npos)
        << result.stdout_text;
    EXPECT_EQ(run_nines_cli(fmt::format("study report {} --no-figures --quiet -o {}", store, html))
                  .exit_code,
              0);
    EXPECT_NE(file_contents(html).find(std::string("Differences from design ") + baseline + "<"),
              std::string::npos);
  }
  EXPECT_EQ(run_nines_cli("study export " + path_of("one.db") + " --design 1").exit_code, 4);
}

}  // namespace
}  // namespace nines::test::partial_results_test
