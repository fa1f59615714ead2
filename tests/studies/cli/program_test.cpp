// Whole commands that are stopped, and those of which a part of the input does not work: they keep
// and judge what there is.
#include <algorithm>
#include <filesystem>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/program.hpp"

namespace nines::test::program_test {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;

/// What a command has written when it was interrupted after `after_s`.
Json stopped_json(const std::string& arguments, double after_s) {
  const fs::path out = file_with("stopped.json", "");
  const auto [seconds, code] =
      stopped(arguments + " --json", "kill -INT $p;", out.string(), after_s);
  EXPECT_EQ(code, 130) << arguments;
  const std::string text = content(out);
  fs::remove(out);
  Json json = Json::parse(text, nullptr, false);
  EXPECT_FALSE(json.is_discarded()) << arguments << " has written: " << text;
  return json;
}

/// Forty servers that are linked to eight switches, no two alike: its cut sets take minutes.
fs::path wide_topology() {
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
  return file_with("wide.yaml", text +
                                    "groups: {g: {policy: active_active, members: n-*, need: 20}, "
                                    "d: {policy: active_active, members: db}}\n"
                                    "services: {s: {from: users, through: [g, d]}}\n");
}

TEST(Stopped, SpofKeepsTheSinglePointsThatItHasFound) {
  const std::string spof = "spof " + wide_topology().string() + " --order 6";
  const Json json = stopped_json(spof, 2.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  EXPECT_EQ(json.at("services").at("s").at("single_points").at(0).at("component"), "db");
  EXPECT_FALSE(json.at("services").at("s").at("minimal_cuts_complete"));
  EXPECT_EQ(nines(spof + " --time-limit 200ms").code, 4);
}

/// Whatever a command is doing: a second, and a little for a machine that is busy. timeout(1)
/// signals a process, and then its group: that is one wish.
TEST(Stopped, EndsSoon) {
  std::string many =
      "nines: 1\ncrews: {one: {size: 1}}\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..9]: {kind: node, failures: {";
  for (const char* mode : {"a", "b", "c", "d", "e"}) {
    many += fmt::format("{}: {{mttf: 1y, mttr: 1h, repair: {{crew: one}}}}, ", mode);
  }
  many +=
      "}}\ngroups: {g: {policy: active_active, members: n-*}}\n"
      "services: {s: {from: users, through: g}}\n";
  const fs::path out = file_with("soon.json", "");
  for (const std::string& command :
       {"spof " + wide_topology().string() + " --order 6",
        "solve --lump never --most-states 100000000 " + file_with("many.yaml", many).string(),
        std::string("run web-shop --runs 3000000000 --json")}) {
    for (const auto& [signal, code] :
         {std::pair{"kill -INT $p;", 130}, {"kill -TERM $p; kill -TERM $p;", 143}}) {
      const bool runs = command.starts_with("run");
      const auto [seconds, ended] = stopped(command, signal, out.string(), runs ? 1.0 : 0.5);
      EXPECT_LT(seconds, 1.5) << command;
      EXPECT_EQ(ended, code) << command;
      if (!runs) continue;
      const Json partial = Json::parse(content(out));  // what is there is kept
      EXPECT_EQ(partial.at("stopped_by"), "interrupt");
      EXPECT_GT(partial.at("runs").get<long>(), 64);
    }
  }
  fs::remove(out);
}

/// 13,700 states: their long run takes a moment, and a thousand times ahead take a minute.
TEST(Stopped, SolveKeepsTheLongRun) {
  const fs::path file = file_with(
      "crew.yaml",
      "nines: 1\ncrews: {one: {size: 1}}\ncomponents:\n  users: {kind: client}\n  n-[1..7]: {kind: "
      "node, failures: {a: {mttf: 5h, mttr: 10s, repair: {crew: one}}}}\n"
      "groups: {g: {policy: active_active, members: n-*, need: 7}}\n"
      "services: {s: {from: users, through: g}}\n");
  const std::string solve = "solve " + file.string() + " --memoryless --lump never";
  std::string times;
  for (int year = 1; year <= 1000; ++year) times += fmt::format(" --at {}y", year);
  const Json json = stopped_json(solve + times, 3.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  const Json whole = Json::parse(nines(solve + " --json").out);
  const auto down = [](const Json& of) {
    return of.at("services").at("s").at("unavailability").at("value").get<double>();
  };
  EXPECT_EQ(down(json), down(whole));
  EXPECT_LT(json.at("services").at("s").value("point_availability", Json::array()).size(), 1000U);
  fs::remove(file);
}

TEST(Stopped, CompareTellsWhatTheRunsSoFarSay) {
  const std::string compare = "compare active-standby active-active --runs 3000000000";
  const Json json = stopped_json(compare, 3.0);
  EXPECT_EQ(json.at("stopped_by"), "interrupt");
  const auto runs = json.at("runs").get<std::uint64_t>();
  EXPECT_GT(runs, 0U);
  EXPECT_EQ(runs % 64, 0U);
  for (const Json& design : json.at("designs")) EXPECT_FALSE(design.at("estimates").empty());
  EXPECT_FALSE(json.at("designs").at(1).at("differences").empty());
  const Result limited = nines(compare + " --time-limit 3s");
  EXPECT_EQ(limited.code, 4);
  EXPECT_NE(limited.out.find("interrupted: partial result"), std::string::npos) << limited.out;
}

/// Three of nine servers are too few, and so are the nine of the topology as it is.
TEST(Study, NamesTheDesignThatDifferencesAreFrom) {
  const Folder folder;
  const auto at = [&](const char* name) { return folder / name; };
  std::ofstream(at("few.yaml"))
      << "nines: 1\ncomponents:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: "
         "31/s, failures: {crash: {mttf: 60d, mttr: 30d}}}\n"
         "groups: {web: {policy: active_active, members: web-*}}\n"
         "services: {site: {from: users, through: web, workload: {reads: 300/s}, serves_at_least: "
         "95 %}}\n";
  const std::string study =
      "nines-study: 1\ntopology: few.yaml\nruns: 128\n"
      "factors: {servers: {count: \"web-[1..9]\", values: [3, 12, 14]}}\n";
  std::ofstream(at("full.yaml")) << study;
  std::ofstream(at("one.yaml")) << study << "sweep: one_at_a_time\n";
  for (const auto& [name, first] : {std::pair{"full", "2"}, std::pair{"one", "3"}}) {
    const std::string store = at(name) + ".db";
    const std::string html = at(name) + ".html";
    const Result ran = nines("study run " + at(name) + ".yaml --store " + store);
    EXPECT_EQ(ran.code, 0) << ran.err;
    EXPECT_EQ(ran.out.find("from the design as it is"), std::string::npos) << ran.out;
    EXPECT_EQ(nines(fmt::format("study report {} --no-figures --quiet -o {}", store, html)).code,
              0);
    EXPECT_NE(content(html).find(std::string("Differences from design ") + first + "<"),
              std::string::npos);
  }
  EXPECT_EQ(nines("study export " + at("one.db") + " --design 1").code, 4);
}

}  // namespace
}  // namespace nines::test::program_test
