// Tests the `nines` program as users and scripts see it: exit codes, output streams and formats.
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/paths.hpp"
#include "tests/program.hpp"

namespace {

namespace fs = std::filesystem;
using nines::test::CommandResult;
using nines::test::file_contents;
using nines::test::nines;
using nines::test::nines_program;
using nines::test::source_path;
using nines::test::TempDir;
using nines::test::write_temp_file;

TEST(Cli, JsonOutputIsReproducible) {
  const CommandResult a = nines("run web-shop --runs 500 --json --threads 1");
  const CommandResult b =
      nines("run web-shop --runs 500 --json --threads 2 --quiet --color always");
  EXPECT_EQ(a.code, 0) << a.err;
  EXPECT_EQ(a.err, "");
  EXPECT_EQ(a.out, b.out);
  const auto json = nlohmann::json::parse(a.out);
  EXPECT_EQ(json.at("schema_version"), 1);
  EXPECT_EQ(json.at("topology"), "web-shop");
  EXPECT_EQ(json.at("runs"), 500);
  EXPECT_TRUE(json.at("services").at("shop").at("unavailability").contains("low"));
  EXPECT_EQ(json.at("objectives").at("availability").at("target"), 0.9999);
}

TEST(Cli, ColourIsOffInAFileUnlessForced) {
  EXPECT_EQ(nines("run one-server --runs 64").out.find('\x1b'), std::string::npos);
  EXPECT_NE(nines("run one-server --runs 64 --color always").out.find('\x1b'), std::string::npos);
}

TEST(Cli, WritesMachineReadableCsv) {
  const CommandResult r = nines("run one-server --runs 200 --csv");
  EXPECT_EQ(r.code, 0) << r.err;
  EXPECT_TRUE(r.out.starts_with("service,measure,value,low,high\r\nsite,unavailability,")) << r.out;
}

TEST(Cli, ReadsAStudyFromStandardInput) {
  const TempDir folder;
  const std::string run = "cd " + folder.path().string() +
                          " && printf 'nines-study: 1\ntopology: one-server\nruns: 640\n' | " +
                          nines_program() + " study run - --quiet >out";
  EXPECT_EQ(std::system(run.c_str()), 0);
  const CommandResult status = nines("study status " + (folder / "study.db") + " --json");
  EXPECT_EQ(nlohmann::json::parse(status.out).at("study"), "study") << status.err;
}

TEST(Cli, FailuresOnlyModeOmitsOperationalCauses) {
  const auto simulate_shop = [](const std::string& arguments) {
    const auto result =
        nlohmann::json::parse(nines("run " + arguments + " --runs 640 --json --quiet").out);
    return result["services"]["shop"];
  };
  const auto with_operations = simulate_shop("web-shop-in-use");
  std::map<std::string, double> shares;
  for (const auto& share : with_operations["downtime_by_origin"]) {
    shares[share["origin"]] = share["downtime_share"]["value"];
  }
  for (const char* category : {"hardware", "software", "releases", "load", "people"}) {
    EXPECT_GT(shares[category], 0.0) << category;
  }
  EXPECT_GT(shares["releases"], 0.5);
  EXPECT_EQ(simulate_shop("web-shop-in-use --untouched")["unavailability"],
            simulate_shop("web-shop")["unavailability"]);
}

/// `--untouched` must accept groups, crews and alerts that serve only the work that it removes.
TEST(Cli, FailuresOnlyModeDropsEntriesUsedOnlyByMaintenance) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  w-[1..3]: {kind: node, failures: {f: {mttf: 60d, time_to_repair: by( ops 4h)}}}\n"
      "  pod-[1..3]: {kind: node, runs_on: {hosts: w-*}}\n"
      "groups:\n  hosts: {policy: active_active, members: w-*}\n"
      "  app: {policy: active_active, members: pod-*";
  const std::string services =
      "}\nservices: {s: {from: users, through: app}}\ncrews: {ops: {size: 1}";
  const std::string work =
      ", guards: {size: 1}}\nwork: {upgrade: {of: hosts, when: {every: 30d}, takes: 1h}}\n"
      "alerts: {down: {watches: app, calls: guards}}\n";
  const auto path = write_temp_file(
      "touched.yaml", text +
                          ", budget: {min_available: 2}, mistakes: {share: 10 %, takes: "
                          "by(guards 1h)}" +
                          services + work);
  const auto failures_only_path =
      write_temp_file("alone.yaml", text.substr(0, text.find("  hosts:")) +
                                        text.substr(text.find("  app:")) + services + "}\n");
  const auto simulate_services = [](const std::string& arguments) {
    const CommandResult result = nines("run " + arguments + " --runs 640 --json --quiet");
    EXPECT_EQ(result.code, 0) << result.err;
    return nlohmann::json::parse(result.out)["services"];
  };
  EXPECT_EQ(simulate_services(path.string() + " --untouched"),
            simulate_services(failures_only_path.string()));
  const auto report = path.parent_path() / "touched.html";
  EXPECT_EQ(nines("run " + path.string() + " --untouched --runs 64 --quiet --no-figures --report " +
                  report.string())
                .code,
            0);
}

/// A leading zero does not mean octal: 010 is ten.
TEST(Cli, ParsesLeadingZerosAsDecimal) {
  const auto json =
      nlohmann::json::parse(nines("run one-server --runs 010 --seed 010 --threads 08 --json").out);
  EXPECT_EQ(json.at("runs"), 10);
  EXPECT_EQ(json.at("seed"), 10);
}

TEST(Cli, CheckExitsWithOneWhenAnObjectiveIsMissed) {
  EXPECT_EQ(nines("run --check web-shop --runs 200").code, 0);
  // The objective is met in 97 % of simulated years.
  const std::string check_command =
      "run one-server --runs 2000 --set objectives.availability=99.8% --check ";
  EXPECT_EQ(nines(check_command + "95%").code, 0);
  EXPECT_EQ(nines(check_command + "99.9%").code, 1);
  EXPECT_EQ(nines(check_command + "95").code, 2);
  const fs::path path = write_temp_file(
      "strict.yaml",
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 10d, mttr: 4h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: g}}\n"
      "objectives: {availability: 99.999 %}\n");
  EXPECT_EQ(nines("run " + path.string() + " --runs 200 --check").code, 1);
}

TEST(Cli, StopsAtTheTimeLimit) {
  const CommandResult limited = nines("run web-shop --time-limit 300ms --json");
  EXPECT_EQ(limited.code, 0);
  const auto json = nlohmann::json::parse(limited.out);
  EXPECT_EQ(json.at("stopped_by"), "time");
  EXPECT_GT(json.at("runs").get<long>(), 64);
}

TEST(Cli, HelpIncludesAnExample) {
  for (const char* command : {"run", "solve", "spof", "validate", "trace", "schema"}) {
    const CommandResult r = nines(std::string(command) + " --help");
    EXPECT_EQ(r.code, 0) << command;
    EXPECT_NE(r.out.find("Example:"), std::string::npos) << command;
  }
  EXPECT_EQ(nines("--version").code, 0);
}

TEST(Cli, ReferencePageAndSchemaFileAreUpToDate) {
  EXPECT_EQ(nines("schema --reference").out,
            file_contents(source_path("docs/reference/language.md")))
      << "run: nines schema --reference > docs/reference/language.md";
  EXPECT_EQ(nines("schema").out, file_contents(source_path("topologies/topology.schema.json")))
      << "run: nines schema > topologies/topology.schema.json";
}

TEST(Cli, JsonResultsMatchTheirSchemas) {
  const std::string quorum_of_one =
      write_temp_file(
          "at-one.yaml",
          "nines: 1\n"
          "components:\n"
          "  app: {kind: client}\n"
          "  n-[1..3]: {kind: node, failures: {disk: {mttf: 30d, mttr: 1h, destroys_data: "
          "true}}}\n"
          "  w-[1..2]: {kind: node, failures: {f: {mttf: 30d, mttr: 1h}}}\n"
          "groups: {ring: {policy: quorum, members: n-*, election: none, write_quorum: 1, "
          "read_quorum: 1, replication: {data: 1GB, resync: 50MB/s, catch_up: 5min}}, "
          "web: {policy: active_active, members: w-*, balance: sticky, sessions: {copies: 2}, "
          "detection: health_check}}\n"
          "services:\n  t: {from: app, through: ring, workload: {reads: 9/s, writes: 1/s}}\n"
          "  u: {from: app, through: web, workload: {reads: 9/s, sessions: 80, "
          "session_length: 1h}}\n")
          .string();
  const std::string with_service_hours =
      write_temp_file(
          "in-hours.yaml",
          "nines: 1\ncomponents: {u: {kind: client}, s: {kind: node, failures: {f: {mttf: "
          "30d, mttr: 1h}}}}\ngroups: {g: {policy: active_active, members: s}}\n"
          "services: {t: {from: u, through: g}}\nobjectives: {availability: 99 %, "
          "service_hours: {days: mon-fri}}\n")
          .string();
  const std::string with_prices =
      write_temp_file(
          "with-prices.yaml",
          "nines: 1\ncomponents:\n  u: {kind: client}\n"
          "  s-[1..2]: {kind: node, cost: {buy: 900 EUR}, failures: {f: {mttf: 30d, mttr: "
          "12h}}}\n"
          "groups: {g: {policy: active_active, members: s-*}}\n"
          "services: {t: {from: u, through: g}}\n")
          .string();
  const std::string small_plan =
      write_temp_file("small-plan.yaml",
                      "nines-study: 1\ntopology: " + with_prices +
                          "\nobjectives: {availability: 99 %}\n"
                          "factors: {servers: {count: \"s-[1..2]\", values: [1, 2, 3]}}\n")
          .string();
  const std::string store = small_plan + ".db";
  ASSERT_EQ(nines("study run health-check-interval --quiet --store " + store).code, 0);
  for (const auto& [command, argument_lists] :
       {std::pair<std::string, std::vector<std::string>>{
            "run",
            {"web-shop --runs 300 --at 1h", "three-of-everything --runs 100",
             "one-server --runs 100 --until first-outage", "cold-spare --runs 100 --steady-state",
             "active-active --runs 64 --memoryless --check-exact", "mysql-asynchronous --runs 100",
             "raid-6 --runs 50", "weekly-releases --runs 100", with_service_hours + " --runs 100",
             "one-server --runs 64 --memoryless --precision 50%"}},
        {"solve",
         {"active-standby --memoryless --at 1h --horizon 1y", "web-shop --memoryless",
          "one-server --phase-type 4", "mysql-asynchronous --memoryless", "raid-1 --memoryless",
          quorum_of_one + " --memoryless"}},
        {"spof",
         {"web-shop", "san-hidden-spof --paths", "two-regions --order 1", "raid-6",
          "patched-in-turn"}},
        {"compare", {"active-active active-standby --runs 1280"}},
        {"plan", {small_plan}},
        {"study", {"export " + store}},
        {"trace", {"web-shop --run 3", "on-call --run 1"}}}) {
    std::string files =
        write_temp_file(command + ".schema.json", nines("schema --result " + command).out).string();
    int number = 0;
    for (const std::string& arguments : argument_lists) {
      const CommandResult result = nines(fmt::format("{} {} --json", command, arguments));
      EXPECT_LE(result.code, 1) << command << " " << arguments << "\n" << result.err;
      files +=
          " " +
          write_temp_file(std::to_string(++number) + "-" + command + ".json", result.out).string();
    }
    const std::string check_command =
        "python3 " + source_path("tests/studies/follows_schema.py") + " ";
    EXPECT_EQ(std::system((check_command + files).c_str()), 0) << command;
    std::system(("rm -f " + files).c_str());
  }
  for (const std::string& file :
       {quorum_of_one, with_service_hours, with_prices, small_plan, store})
    fs::remove(file);
  EXPECT_EQ(nines("schema --result").out, nines("schema --result run").out);
}

/// The JSON schema and the loader must both reject malformed files and both accept valid ones.
TEST(Cli, SchemaAndLoaderAgreeOnValidFiles) {
  const std::string script = source_path("tests/topologies/schema_check.py");
  const int status = std::system(("python3 " + script + " " + source_path("")).c_str());
  EXPECT_EQ(WEXITSTATUS(status), 0);
}

/// The terminal may have been closed, or the program may have been started without one.
TEST(Cli, HandlesClosedOrFullStandardStreams) {
  const std::string out = (fs::path(testing::TempDir()) / std::to_string(getpid())).string();
  const auto exit_code = [&](const std::string& arguments, const std::string& redirections) {
    const int status =
        std::system((nines_program() + " " + arguments + " " + redirections).c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  };
  EXPECT_EQ(exit_code("validate no-such-file", "2>&-"), 4);
  EXPECT_EQ(exit_code("validate no-such-file", "2>/dev/full"), 4);
  EXPECT_EQ(exit_code("run web-shop --runs 100 --json", "2>&- <&- >" + out), 0);
  EXPECT_EQ(nlohmann::json::parse(file_contents(out)).at("runs"), 100);
  EXPECT_EQ(exit_code("run web-shop --runs 100", ">&- 2>/dev/null"), 4);
  fs::remove(out);
}

TEST(Cli, CheckExactComparesWithTheMarkovSolution) {
  const CommandResult run = nines("run two-and-two --memoryless --runs 640 --check-exact --json");
  EXPECT_EQ(run.code, 0) << run.err;
  const auto exact = nlohmann::json::parse(run.out).at("exact");
  EXPECT_EQ(exact.at("states"), 30);  // 45 states before symmetric ones are lumped
  EXPECT_TRUE(exact.at("services").at("site").at("outages_per_year").contains("inside"));
  // `one-server` has non-exponential distributions, so it has no Markov chain.
  EXPECT_EQ(nines("run one-server --check-exact --runs 64").code, 3);
}

/// A mistyped output path must not destroy a topology or a store that took hours to compute.
TEST(Cli, RefusesToOverwriteInputFiles) {
  const TempDir folder;
  const auto path_of = [&](const char* name) { return folder / name; };
  std::ofstream(path_of("s.yaml"))
      << "nines-study: 1\ntopology: " << path_of("one.yaml") << "\nruns: 640\n";
  fs::copy_file(source_path("topologies/library/one-server.yaml"), path_of("one.yaml"));
  ASSERT_EQ(
      nines("study run " + path_of("s.yaml") + " --store " + path_of("s.db") + " --quiet").code, 0);
  fs::copy_file(path_of("s.db"), path_of("other.db"));
  const std::string original_store = file_contents(path_of("s.db"));
  const std::string original_topology = file_contents(path_of("one.yaml"));
  for (const std::string& arguments :
       {"study export " + path_of("s.db") + " --csv -o " + path_of("s.db"),
        "study export " + path_of("s.db") + " --csv -o " + path_of("other.db"),
        "study report " + path_of("s.db") + " --no-figures -o " + path_of("s.db"),
        "run " + path_of("one.yaml") + " --runs 64 --no-figures --report " + path_of("one.yaml")}) {
    const CommandResult r = nines(arguments);
    EXPECT_EQ(r.code, 2) << arguments;
    EXPECT_NE(r.err.find("write to another file"), std::string::npos) << r.err;
  }
  EXPECT_EQ(file_contents(path_of("s.db")), original_store);
  EXPECT_EQ(file_contents(path_of("other.db")), original_store);
  EXPECT_EQ(file_contents(path_of("one.yaml")), original_topology);
  EXPECT_EQ(
      nines("study report " + path_of("s.db") + " --no-figures --quiet -o " + path_of("s.html"))
          .code,
      0);
  // Read-only commands leave the store unchanged, with no WAL or shared-memory file beside it.
  EXPECT_EQ(nines("study status " + path_of("s.db")).code, 0);
  EXPECT_FALSE(fs::exists(path_of("s.db-wal")));
  EXPECT_FALSE(fs::exists(path_of("s.db-shm")));
  EXPECT_EQ(file_contents(path_of("s.db")), original_store);
  EXPECT_EQ(nines("spof " + path_of("one.yaml") + " --svg " + path_of("one.yaml")).code, 2);
  EXPECT_EQ(file_contents(path_of("one.yaml")), original_topology);
  // A write that fails, here at a file size limit, leaves the existing output file intact.
  std::ofstream(path_of("older.csv")) << "older";
  const int size_limited_status = std::system(
      ("sh -c 'trap \"\" XFSZ; ulimit -f 1; exec " + nines_program() + " study export " +
       path_of("s.db") + " -o " + path_of("older.csv") + "' 2>/dev/null")
          .c_str());
  EXPECT_EQ(WEXITSTATUS(size_limited_status), 4);
  EXPECT_EQ(file_contents(path_of("older.csv")), "older");
  for (const char* command : {" study export ", " study status ", " study export --csv "}) {
    const int status = std::system(
        (nines_program() + std::string(command) + path_of("s.db") + " >/dev/full 2>/dev/null")
            .c_str());
    EXPECT_EQ(WEXITSTATUS(status), 4) << command;
  }
  for (const char* command :
       {" run one-server --runs 64 --json", " compare one-server web-shop --csv"}) {
    const int status =
        std::system((nines_program() + std::string(command) + " >/dev/full 2>/dev/null").c_str());
    EXPECT_EQ(WEXITSTATUS(status), 4) << command;
  }
}

TEST(Cli, CompareRejectsMixedCurrencies) {
  const auto topology_priced_in = [](const char* currency) {
    return std::string(
               "nines: 1\ncomponents:\n  users: {kind: client}\n  a: {kind: node, cost: "
               "{buy: 100 ") +
           currency +
           "}, failures: {c: {mttf: 30d, mttr: 8h}}}\n"
           "groups: {g: {policy: active_active, members: a}}\n"
           "services: {app: {from: users, through: g}}\n";
  };
  const fs::path usd = write_temp_file("usd.yaml", topology_priced_in("USD"));
  const fs::path eur = write_temp_file("eur.yaml", topology_priced_in("EUR"));
  const CommandResult r = nines("compare " + usd.string() + " one-server " + eur.string());
  EXPECT_EQ(r.code, 3);
  EXPECT_NE(r.err.find("has prices in EUR, those before it in USD"), std::string::npos) << r.err;
  EXPECT_EQ(nines("compare " + usd.string() + " one-server --runs 1280").code, 0);
}

}  // namespace
