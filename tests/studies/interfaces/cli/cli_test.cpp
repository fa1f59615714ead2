// Tests the `nines` program as users and scripts see it: exit codes, output streams and formats.
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/paths.hpp"
#include "tests/support/program.hpp"

namespace {

namespace fs = std::filesystem;
using nines::test::CommandResult;
using nines::test::file_contents;
using nines::test::nines_executable_path;
using nines::test::run_nines_cli;
using nines::test::source_path;
using nines::test::TempDir;
using nines::test::write_temp_file;

TEST(Cli, JsonOutputIsReproducible) {
  const CommandResult a = run_nines_cli("run web-shop --runs 500 --json --threads 1");
  const CommandResult b =
      run_nines_cli("run web-shop --runs 500 --json --threads 2 --quiet --color always");
  EXPECT_EQ(a.exit_code, 0) << a.stderr_text;
  EXPECT_EQ(a.stderr_text, "");
  EXPECT_EQ(a.stdout_text, b.stdout_text);
  const auto json = nlohmann::json::parse(a.stdout_text);
  EXPECT_EQ(json.at("schema_version"), 2);
  EXPECT_EQ(json.at("topology"), "web-shop");
  EXPECT_EQ(json.at("runs"), 500);
  EXPECT_TRUE(json.at("services").at("shop").at("unavailability").contains("low"));
  EXPECT_EQ(json.at("objectives").at("availability").at("target"), 0.9999);
}

TEST(Cli, ColourIsOffWhenRedirectedUnlessForced) {
  EXPECT_EQ(run_nines_cli("run one-server --runs 64").stdout_text.find('\x1b'), std::string::npos);
  EXPECT_NE(run_nines_cli("run one-server --runs 64 --color always").stdout_text.find('\x1b'),
            std::string::npos);
}

TEST(Cli, CLOCK_CountsTheSecondsUntilTheFirstRunEnds) {
  const fs::path flapping = write_temp_file(
      "flapping.yaml",
      "nines: 1\ncomponents: {a: {mttf: 0.01s, mttr: 0.01s}}\nservices: {s: {through: a}}\n");
  const std::string command =
      fmt::format("NINES_PROGRESS=always timeout -k 5 3 {} run {} 2>&1 | grep -q 'simulating: 1 s'",
                  nines_executable_path(), flapping.string());
  EXPECT_EQ(std::system(command.c_str()), 0);
}

TEST(Cli, CLOCK_ShowsAProvisionalFigureWhileItSimulates) {
  const std::string command = fmt::format(
      "NINES_PROGRESS=always {} run checkout --time-limit 2s 2>&1 | "
      "grep -q 'provisional: .* down a year'",
      nines_executable_path());
  EXPECT_EQ(std::system(command.c_str()), 0);
}

TEST(Cli, WritesMachineReadableCsv) {
  const CommandResult r = run_nines_cli("run one-server --runs 200 --csv");
  EXPECT_EQ(r.exit_code, 0) << r.stderr_text;
  EXPECT_TRUE(r.stdout_text.starts_with("service,measure,value,low,high\r\nsite,unavailability,"))
      << r.stdout_text;
}

TEST(Cli, ReadsAStudyFromStandardInput) {
  const TempDir folder;
  const std::string run = "cd " + folder.path().string() +
                          " && printf 'nines-study: 1\ntopology: one-server\nruns: 640\n' | " +
                          nines_executable_path() + " study run - --quiet >out";
  EXPECT_EQ(std::system(run.c_str()), 0);
  const CommandResult status = run_nines_cli("study status " + (folder / "study.db") + " --json");
  EXPECT_EQ(nlohmann::json::parse(status.stdout_text).at("study"), "study") << status.stderr_text;
}

TEST(Cli, FailuresOnlyModeOmitsReleasesSurgesAndHumanError) {
  const auto simulate_shop = [](const std::string& arguments) {
    const auto result = nlohmann::json::parse(
        run_nines_cli("run " + arguments + " --runs 640 --json --quiet").stdout_text);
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
  // The first judges by time alone.
  EXPECT_DOUBLE_EQ(simulate_shop("web-shop-in-use --failures-only")["downtime_per_year_s"]["value"],
                   simulate_shop("web-shop")["full_outage_per_year_s"]["value"]);
}

/// `--failures-only` (failures only) must accept groups, crews and alerts that only maintenance
/// uses.
TEST(Cli, FailuresOnlyModeDropsGroupsAndCrewsUsedOnlyByMaintenance) {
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
    const CommandResult result = run_nines_cli("run " + arguments + " --runs 640 --json --quiet");
    EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
    return nlohmann::json::parse(result.stdout_text)["services"];
  };
  EXPECT_EQ(simulate_services(path.string() + " --failures-only"),
            simulate_services(failures_only_path.string()));
  const auto report = fs::path(path).replace_extension(".html");
  EXPECT_EQ(
      run_nines_cli("run " + path.string() +
                    " --failures-only --runs 64 --quiet --no-figures --report " + report.string())
          .exit_code,
      0);
}

/// A leading zero does not mean octal: 010 is ten.
TEST(Cli, ParsesLeadingZerosAsDecimal) {
  const auto json = nlohmann::json::parse(
      run_nines_cli("run one-server --runs 010 --seed 010 --threads 08 --json").stdout_text);
  EXPECT_EQ(json.at("runs"), 10);
  EXPECT_EQ(json.at("seed"), 10);
}

TEST(Cli, CheckExitsWithOneWhenAnObjectiveIsMissed) {
  EXPECT_EQ(run_nines_cli("run --check web-shop --runs 200").exit_code, 0);
  // The objective is met in 97 % of simulated years.
  const std::string check_command =
      "run one-server --runs 2000 --set objectives.availability=99.8% --check ";
  EXPECT_EQ(run_nines_cli(check_command + "95%").exit_code, 0);
  EXPECT_EQ(run_nines_cli(check_command + "99.9%").exit_code, 1);
  EXPECT_EQ(run_nines_cli(check_command + "95").exit_code, 2);
  const fs::path path = write_temp_file(
      "strict.yaml",
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 10d, mttr: 4h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: g}}\n"
      "objectives: {availability: 99.999 %}\n");
  EXPECT_EQ(run_nines_cli("run " + path.string() + " --runs 200 --check").exit_code, 1);
}

TEST(Cli, CLOCK_StopsAtTheTimeLimit) {
  const CommandResult limited = run_nines_cli("run web-shop --time-limit 300ms --json");
  EXPECT_EQ(limited.exit_code, 0);
  const auto json = nlohmann::json::parse(limited.stdout_text);
  EXPECT_EQ(json.at("stopped_by"), "time");
  EXPECT_GT(json.at("runs").get<long>(), 64);
}

TEST(Cli, HelpIncludesAnExample) {
  for (const char* command : {"run", "solve", "spof", "validate", "trace", "schema"}) {
    const CommandResult r = run_nines_cli(std::string(command) + " --help");
    EXPECT_EQ(r.exit_code, 0) << command;
    EXPECT_TRUE(std::regex_search(r.stdout_text, std::regex(R"(Examples?:\s+nines )"))) << command;
  }
  EXPECT_EQ(run_nines_cli("--version").exit_code, 0);
}

/// Splits the language reference into an index page and one page per section, by file name.
std::map<std::string, std::string> split_into_reference_pages(const std::string& reference) {
  std::map<std::string, std::string> pages;
  std::string& index = pages["language.md"];
  std::string* page = &index;
  std::istringstream lines(
      std::regex_replace(reference, std::regex(R"(\]\(#([a-z-]+)\))"), "](language-$1.md)"));
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("## ")) {
      *page += line + "\n";
      continue;
    }
    const std::string title = line.substr(3);
    std::string name = "language-" + std::regex_replace(title, std::regex(",? "), "-") + ".md";
    std::ranges::transform(name, name.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    index += fmt::format("- [{}]({})\n", title, name);
    page = &pages[name];
    *page = "# File format: " + title + "\n";
  }
  index += "- [Selections and schedules](language-selections-and-schedules.md)\n";
  return pages;
}

/// To regenerate the pages: NINES_ACCEPT=1 cli_tests --gtest_filter=Cli.Reference*
TEST(Cli, ReferencePagesAreUpToDate) {
  for (const auto& [name, text] :
       split_into_reference_pages(run_nines_cli("schema --reference").stdout_text)) {
    const std::string path = source_path("docs/reference/" + name);
    if (std::getenv("NINES_ACCEPT") != nullptr) std::ofstream(path) << text;
    EXPECT_EQ(file_contents(path), text) << name;
  }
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
  ASSERT_EQ(run_nines_cli("study run health-check-interval --quiet --store " + store).exit_code, 0);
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
    std::string files = write_temp_file(command + ".schema.json",
                                        run_nines_cli("schema --result " + command).stdout_text)
                            .string();
    int number = 0;
    for (const std::string& arguments : argument_lists) {
      const CommandResult result = run_nines_cli(fmt::format("{} {} --json", command, arguments));
      EXPECT_LE(result.exit_code, 1) << command << " " << arguments << "\n" << result.stderr_text;
      files += " " + write_temp_file(std::to_string(++number) + "-" + command + ".json",
                                     result.stdout_text)
                         .string();
    }
    const std::string check_command =
        "python3 " + source_path("tests/studies/follows_schema.py") + " ";
    EXPECT_EQ(std::system((check_command + files).c_str()), 0) << command;
    std::system(("rm -f " + files).c_str());
  }
  for (const std::string& file :
       {quorum_of_one, with_service_hours, with_prices, small_plan, store})
    fs::remove(file);
  EXPECT_EQ(run_nines_cli("schema --result").stdout_text,
            run_nines_cli("schema --result run").stdout_text);
}

/// The JSON schema and the loader must both reject malformed files and both accept valid ones.
TEST(Cli, SLOW_SchemaAndLoaderAgreeOnValidFiles) {
  const std::string script = source_path("tests/topologies/schema_check.py");
  const int status = std::system(
      fmt::format("{} schema | python3 {} {}", nines_executable_path(), script, source_path(""))
          .c_str());
  EXPECT_EQ(WEXITSTATUS(status), 0);
}

/// The program may run with stdin, stdout or stderr closed, or redirected to a full device.
TEST(Cli, HandlesClosedOrFullStandardStreams) {
  const std::string out = (fs::path(testing::TempDir()) / std::to_string(getpid())).string();
  const auto exit_code = [&](const std::string& arguments, const std::string& redirections) {
    const int status =
        std::system((nines_executable_path() + " " + arguments + " " + redirections).c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  };
  EXPECT_EQ(exit_code("validate no-such-file", "2>&-"), 4);
  EXPECT_EQ(exit_code("validate no-such-file", "2>/dev/full"), 4);
  EXPECT_EQ(exit_code("run web-shop --runs 100 --json", "2>&- <&- >" + out), 0);
  EXPECT_EQ(nlohmann::json::parse(file_contents(out)).at("runs"), 100);
  EXPECT_EQ(exit_code("run web-shop --runs 100", ">&- 2>/dev/null"), 4);
  fs::remove(out);
}

TEST(Cli, CheckExactOptionComparesWithTheMarkovSolution) {
  const CommandResult run =
      run_nines_cli("run two-and-two --memoryless --runs 640 --check-exact --json");
  EXPECT_EQ(run.exit_code, 0) << run.stderr_text;
  const auto exact = nlohmann::json::parse(run.stdout_text).at("exact");
  EXPECT_EQ(exact.at("states"), 30);  // 45 Markov states before lumping by symmetry
  EXPECT_TRUE(exact.at("services").at("site").at("outages_per_year").contains("inside"));
  // `one-server` has non-exponential distributions, so it has no Markov chain.
  EXPECT_EQ(run_nines_cli("run one-server --check-exact --runs 64").exit_code, 3);
}

/// A mistyped output path must not overwrite a topology, or a database with hours of results.
TEST(Cli, RefusesToOverwriteInputFiles) {
  const TempDir folder;
  const auto path_of = [&](const char* name) { return folder / name; };
  std::ofstream(path_of("s.yaml"))
      << "nines-study: 1\ntopology: " << path_of("one.yaml") << "\nruns: 640\n";
  fs::copy_file(source_path("topologies/library/one-server.yaml"), path_of("one.yaml"));
  ASSERT_EQ(
      run_nines_cli("study run " + path_of("s.yaml") + " --store " + path_of("s.db") + " --quiet")
          .exit_code,
      0);
  const std::string original_store = file_contents(path_of("s.db"));
  const std::string original_topology = file_contents(path_of("one.yaml"));
  for (const std::string& arguments :
       {"study export " + path_of("s.db") + " --csv -o " + path_of("s.db"),
        "study report " + path_of("s.db") + " --no-figures -o " + path_of("s.db"),
        "run " + path_of("one.yaml") + " --runs 64 --no-figures --report " + path_of("one.yaml")}) {
    const CommandResult r = run_nines_cli(arguments);
    EXPECT_EQ(r.exit_code, 2) << arguments;
    EXPECT_NE(r.stderr_text.find("write to another file"), std::string::npos) << r.stderr_text;
  }
  EXPECT_EQ(file_contents(path_of("s.db")), original_store);
  EXPECT_EQ(file_contents(path_of("one.yaml")), original_topology);
  EXPECT_EQ(run_nines_cli("study report " + path_of("s.db") + " --no-figures --quiet -o " +
                          path_of("s.html"))
                .exit_code,
            0);
  // Read-only commands leave the database unchanged, with no SQLite -wal or -shm file.
  EXPECT_EQ(run_nines_cli("study status " + path_of("s.db")).exit_code, 0);
  EXPECT_FALSE(fs::exists(path_of("s.db-wal")));
  EXPECT_FALSE(fs::exists(path_of("s.db-shm")));
  EXPECT_EQ(file_contents(path_of("s.db")), original_store);
  EXPECT_EQ(
      run_nines_cli("spof " + path_of("one.yaml") + " --svg " + path_of("one.yaml")).exit_code, 2);
  EXPECT_EQ(file_contents(path_of("one.yaml")), original_topology);
  // A write that fails, here at a file size limit, leaves the existing output file intact.
  std::ofstream(path_of("older.csv")) << "older";
  const int size_limited_status = std::system(
      ("sh -c 'trap \"\" XFSZ; ulimit -f 1; exec " + nines_executable_path() + " study export " +
       path_of("s.db") + " --force -o " + path_of("older.csv") + "' 2>/dev/null")
          .c_str());
  EXPECT_EQ(WEXITSTATUS(size_limited_status), 4);
  EXPECT_EQ(file_contents(path_of("older.csv")), "older");
  for (const char* command : {" study export ", " study status ", " study export --csv "}) {
    const int status = std::system((nines_executable_path() + std::string(command) +
                                    path_of("s.db") + " >/dev/full 2>/dev/null")
                                       .c_str());
    EXPECT_EQ(WEXITSTATUS(status), 4) << command;
  }
  for (const char* command :
       {" run one-server --runs 64 --json", " compare one-server web-shop --csv"}) {
    const int status = std::system(
        (nines_executable_path() + std::string(command) + " >/dev/full 2>/dev/null").c_str());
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
  const CommandResult r = run_nines_cli("compare " + usd.string() + " one-server " + eur.string());
  EXPECT_EQ(r.exit_code, 3);
  EXPECT_NE(r.stderr_text.find("has prices in EUR, but earlier topologies use USD"),
            std::string::npos)
      << r.stderr_text;
  EXPECT_EQ(run_nines_cli("compare " + usd.string() + " one-server --runs 1280").exit_code, 0);
}

TEST(Cli, FitPrintsNoControlCharacterOfAGroupName) {
  const auto table = write_temp_file(
      "groups.csv", "model,hours\nx\x1by,10\nx\x1by,25\nx\x1by,31\nx\x1by,47\nx\x1by,90\n");
  const CommandResult result = run_nines_cli("fit --by model " + table.string());
  EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
  EXPECT_EQ((result.stdout_text + result.stderr_text).find('\x1b'), std::string::npos);
}

}  // namespace
