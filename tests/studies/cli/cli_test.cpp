// The program as a person and a script meet it: exit codes, streams, interruption, equal bytes.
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

#include "tests/places.hpp"
#include "tests/program.hpp"

namespace {

namespace fs = std::filesystem;
using nines::test::content;
using nines::test::file_with;
using nines::test::Folder;
using nines::test::nines;
using nines::test::nines_program;
using nines::test::Result;
using nines::test::source_path;

TEST(Cli, AnswersWithJsonThatRepeats) {
  const Result a = nines("run web-shop --runs 500 --json --threads 1");
  const Result b = nines("run web-shop --runs 500 --json --threads 2 --quiet --color always");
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

TEST(Cli, HasColoursWhereSomebodySeesThem) {
  EXPECT_EQ(nines("run one-server --runs 64").out.find('\x1b'), std::string::npos);
  EXPECT_NE(nines("run one-server --runs 64 --color always").out.find('\x1b'), std::string::npos);
}

TEST(Cli, WritesCsvThatAProgramCanRead) {
  const Result r = nines("run one-server --runs 200 --csv");
  EXPECT_EQ(r.code, 0) << r.err;
  EXPECT_TRUE(r.out.starts_with("service,measure,value,low,high\r\nsite,unavailability,")) << r.out;
}

TEST(Cli, TakesAStudyFromAPipe) {
  const Folder folder;
  const std::string run = "cd " + folder.path().string() +
                          " && printf 'nines-study: 1\ntopology: one-server\nruns: 640\n' | " +
                          nines_program() + " study run - --quiet >out";
  EXPECT_EQ(std::system(run.c_str()), 0);
  const Result status = nines("study status " + (folder / "study.db") + " --json");
  EXPECT_EQ(nlohmann::json::parse(status.out).at("study"), "study") << status.err;
}

TEST(Cli, LeavesOutWhatPeopleDo) {
  const auto shop = [](const std::string& arguments) {
    const auto result =
        nlohmann::json::parse(nines("run " + arguments + " --runs 640 --json --quiet").out);
    return result["services"]["shop"];
  };
  const auto in_use = shop("web-shop-in-use");
  std::map<std::string, double> shares;
  for (const auto& share : in_use["downtime_by_origin"]) {
    shares[share["origin"]] = share["downtime_share"]["value"];
  }
  for (const char* origin : {"hardware", "software", "releases", "load", "people"}) {
    EXPECT_GT(shares[origin], 0.0) << origin;
  }
  EXPECT_GT(shares["releases"], 0.5);
  EXPECT_EQ(shop("web-shop-in-use --untouched")["unavailability"],
            shop("web-shop")["unavailability"]);
}

/// Groups, crews and alerts may be there for that work alone.
TEST(Cli, LeavesOutWhatPeopleDoWhateverIsThereForIt) {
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
  const auto path =
      file_with("touched.yaml", text +
                                    ", budget: {min_available: 2}, mistakes: {share: 10 %, takes: "
                                    "by(guards 1h)}" +
                                    services + work);
  const auto alone =
      file_with("alone.yaml", text.substr(0, text.find("  hosts:")) +
                                  text.substr(text.find("  app:")) + services + "}\n");
  const auto services_of = [](const std::string& arguments) {
    const Result result = nines("run " + arguments + " --runs 640 --json --quiet");
    EXPECT_EQ(result.code, 0) << result.err;
    return nlohmann::json::parse(result.out)["services"];
  };
  EXPECT_EQ(services_of(path.string() + " --untouched"), services_of(alone.string()));
  const auto report = path.parent_path() / "touched.html";
  EXPECT_EQ(nines("run " + path.string() + " --untouched --runs 64 --quiet --no-figures --report " +
                  report.string())
                .code,
            0);
}

/// As people write them: 010 is ten.
TEST(Cli, ReadsNumbersAsDecimal) {
  const auto json =
      nlohmann::json::parse(nines("run one-server --runs 010 --seed 010 --threads 08 --json").out);
  EXPECT_EQ(json.at("runs"), 10);
  EXPECT_EQ(json.at("seed"), 10);
}

TEST(Cli, ExitsWithOneWhenAnObjectiveIsMissed) {
  EXPECT_EQ(nines("run --check web-shop --runs 200").code, 0);
  // 97 of 100 years meet the objective.
  const std::string one = "run one-server --runs 2000 --set objectives.availability=99.8% --check ";
  EXPECT_EQ(nines(one + "95%").code, 0);
  EXPECT_EQ(nines(one + "99.9%").code, 1);
  EXPECT_EQ(nines(one + "95").code, 2);
  const fs::path path = file_with(
      "strict.yaml",
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 10d, mttr: 4h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: g}}\n"
      "objectives: {availability: 99.999 %}\n");
  EXPECT_EQ(nines("run " + path.string() + " --runs 200 --check").code, 1);
}

TEST(Cli, EndsWithItsTimeLimit) {
  const Result limited = nines("run web-shop --time-limit 300ms --json");
  EXPECT_EQ(limited.code, 0);
  const auto json = nlohmann::json::parse(limited.out);
  EXPECT_EQ(json.at("stopped_by"), "time");
  EXPECT_GT(json.at("runs").get<long>(), 64);
}

TEST(Cli, HelpsWithAnExample) {
  for (const char* command : {"run", "solve", "spof", "validate", "trace", "schema"}) {
    const Result r = nines(std::string(command) + " --help");
    EXPECT_EQ(r.code, 0) << command;
    EXPECT_NE(r.out.find("Example:"), std::string::npos) << command;
  }
  EXPECT_EQ(nines("--version").code, 0);
}

TEST(Cli, PrintsTheReferencePageThatTheDocsHold) {
  EXPECT_EQ(nines("schema --reference").out, content(source_path("docs/reference/language.md")))
      << "run: nines schema --reference > docs/reference/language.md";
  EXPECT_EQ(nines("schema").out, content(source_path("topologies/topology.schema.json")))
      << "run: nines schema > topologies/topology.schema.json";
}

TEST(Cli, PrintsResultsThatMatchTheirSchema) {
  const std::string at_one =
      file_with(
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
  const std::string in_hours =
      file_with("in-hours.yaml",
                "nines: 1\ncomponents: {u: {kind: client}, s: {kind: node, failures: {f: {mttf: "
                "30d, mttr: 1h}}}}\ngroups: {g: {policy: active_active, members: s}}\n"
                "services: {t: {from: u, through: g}}\nobjectives: {availability: 99 %, "
                "service_hours: {days: mon-fri}}\n")
          .string();
  const std::string with_prices =
      file_with("with-prices.yaml",
                "nines: 1\ncomponents:\n  u: {kind: client}\n"
                "  s-[1..2]: {kind: node, cost: {buy: 900 EUR}, failures: {f: {mttf: 30d, mttr: "
                "12h}}}\n"
                "groups: {g: {policy: active_active, members: s-*}}\n"
                "services: {t: {from: u, through: g}}\n")
          .string();
  const std::string small_plan =
      file_with("small-plan.yaml",
                "nines-study: 1\ntopology: " + with_prices +
                    "\nobjectives: {availability: 99 %}\n"
                    "factors: {servers: {count: \"s-[1..2]\", values: [1, 2, 3]}}\n")
          .string();
  const std::string store = small_plan + ".db";
  ASSERT_EQ(nines("study run health-check-interval --quiet --store " + store).code, 0);
  for (const auto& [command, all] :
       {std::pair<std::string, std::vector<std::string>>{
            "run",
            {"web-shop --runs 300 --at 1h", "three-of-everything --runs 100",
             "one-server --runs 100 --until first-outage", "cold-spare --runs 100 --steady-state",
             "active-active --runs 64 --memoryless --check-exact", "mysql-asynchronous --runs 100",
             "raid-6 --runs 50", "weekly-releases --runs 100", in_hours + " --runs 100",
             "one-server --runs 64 --memoryless --precision 50%"}},
        {"solve",
         {"active-standby --memoryless --at 1h --horizon 1y", "web-shop --memoryless",
          "one-server --phase-type 4", "mysql-asynchronous --memoryless", "raid-1 --memoryless",
          at_one + " --memoryless"}},
        {"spof",
         {"web-shop", "san-hidden-spof --paths", "two-regions --order 1", "raid-6",
          "patched-in-turn"}},
        {"compare", {"active-active active-standby --runs 1280"}},
        {"plan", {small_plan}},
        {"study", {"export " + store}},
        {"trace", {"web-shop --run 3", "on-call --run 1"}}}) {
    std::string files =
        file_with(command + ".schema.json", nines("schema --result " + command).out).string();
    int number = 0;
    for (const std::string& arguments : all) {
      const Result result = nines(fmt::format("{} {} --json", command, arguments));
      EXPECT_LE(result.code, 1) << command << " " << arguments << "\n" << result.err;
      files +=
          " " + file_with(std::to_string(++number) + "-" + command + ".json", result.out).string();
    }
    const std::string check = "python3 " + source_path("tests/studies/follows_schema.py") + " ";
    EXPECT_EQ(std::system((check + files).c_str()), 0) << command;
    std::system(("rm -f " + files).c_str());
  }
  for (const std::string& file : {at_one, in_hours, with_prices, small_plan, store})
    fs::remove(file);
  EXPECT_EQ(nines("schema --result").out, nines("schema --result run").out);
}

/// What a schema can say, it must say as the code does: files with wrong structure are refused by
/// both, good ones accepted by both.
TEST(Cli, SchemaAndCodeAcceptAndRefuseTheSameFiles) {
  const std::string script = source_path("tests/topologies/schema_check.py");
  const int status = std::system(("python3 " + script + " " + source_path("")).c_str());
  EXPECT_EQ(WEXITSTATUS(status), 0);
}

/// A terminal that was closed, and a program that was started without one.
TEST(Cli, GoesOnWhenNobodyHearsIt) {
  const std::string out = (fs::path(testing::TempDir()) / std::to_string(getpid())).string();
  const auto run = [&](const std::string& arguments, const std::string& where) {
    const int status = std::system((nines_program() + " " + arguments + " " + where).c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  };
  EXPECT_EQ(run("validate no-such-file", "2>&-"), 4);
  EXPECT_EQ(run("validate no-such-file", "2>/dev/full"), 4);
  EXPECT_EQ(run("run web-shop --runs 100 --json", "2>&- <&- >" + out), 0);
  EXPECT_EQ(nlohmann::json::parse(content(out)).at("runs"), 100);
  EXPECT_EQ(run("run web-shop --runs 100", ">&- 2>/dev/null"), 4);
  fs::remove(out);
}

TEST(Cli, HoldsAResultBesideTheExactOne) {
  const Result run = nines("run two-and-two --memoryless --runs 640 --check-exact --json");
  EXPECT_EQ(run.code, 0) << run.err;
  const auto exact = nlohmann::json::parse(run.out).at("exact");
  EXPECT_EQ(exact.at("states"), 30);  // of 45: what is alike is joined
  EXPECT_TRUE(exact.at("services").at("site").at("outages_per_year").contains("inside"));
  EXPECT_EQ(nines("run one-server --check-exact --runs 64").code, 3);  // laws with a memory
}

/// What took a night is not overwritten by a slip of the pen.
TEST(Cli, DoesNotWriteOverWhatItReads) {
  const Folder folder;
  const auto at = [&](const char* name) { return folder / name; };
  std::ofstream(at("s.yaml")) << "nines-study: 1\ntopology: " << at("one.yaml") << "\nruns: 640\n";
  fs::copy_file(source_path("topologies/library/one-server.yaml"), at("one.yaml"));
  ASSERT_EQ(nines("study run " + at("s.yaml") + " --store " + at("s.db") + " --quiet").code, 0);
  fs::copy_file(at("s.db"), at("other.db"));
  const std::string store = content(at("s.db"));
  const std::string topology = content(at("one.yaml"));
  for (const std::string& arguments :
       {"study export " + at("s.db") + " --csv -o " + at("s.db"),
        "study export " + at("s.db") + " --csv -o " + at("other.db"),
        "study report " + at("s.db") + " --no-figures -o " + at("s.db"),
        "run " + at("one.yaml") + " --runs 64 --no-figures --report " + at("one.yaml")}) {
    const Result r = nines(arguments);
    EXPECT_EQ(r.code, 2) << arguments;
    EXPECT_NE(r.err.find("write to another file"), std::string::npos) << r.err;
  }
  EXPECT_EQ(content(at("s.db")), store);
  EXPECT_EQ(content(at("other.db")), store);
  EXPECT_EQ(content(at("one.yaml")), topology);
  EXPECT_EQ(nines("study report " + at("s.db") + " --no-figures --quiet -o " + at("s.html")).code,
            0);
  // Whoever has only read leaves one file, as it was.
  EXPECT_EQ(nines("study status " + at("s.db")).code, 0);
  EXPECT_FALSE(fs::exists(at("s.db-wal")));
  EXPECT_FALSE(fs::exists(at("s.db-shm")));
  EXPECT_EQ(content(at("s.db")), store);
  EXPECT_EQ(nines("spof " + at("one.yaml") + " --svg " + at("one.yaml")).code, 2);
  EXPECT_EQ(content(at("one.yaml")), topology);
  // Nor is an older file lost to a disk that is full.
  std::ofstream(at("older.csv")) << "older";
  const int limited =
      std::system(("sh -c 'trap \"\" XFSZ; ulimit -f 1; exec " + nines_program() +
                   " study export " + at("s.db") + " -o " + at("older.csv") + "' 2>/dev/null")
                      .c_str());
  EXPECT_EQ(WEXITSTATUS(limited), 4);
  EXPECT_EQ(content(at("older.csv")), "older");
  for (const char* what : {" study export ", " study status ", " study export --csv "}) {
    const int status = std::system(
        (nines_program() + std::string(what) + at("s.db") + " >/dev/full 2>/dev/null").c_str());
    EXPECT_EQ(WEXITSTATUS(status), 4) << what;
  }
  for (const char* what :
       {" run one-server --runs 64 --json", " compare one-server web-shop --csv"}) {
    const int status =
        std::system((nines_program() + std::string(what) + " >/dev/full 2>/dev/null").c_str());
    EXPECT_EQ(WEXITSTATUS(status), 4) << what;
  }
}

TEST(Cli, ComparesWhatHasOneCurrency) {
  const auto priced = [](const char* currency) {
    return std::string(
               "nines: 1\ncomponents:\n  users: {kind: client}\n  a: {kind: node, cost: "
               "{buy: 100 ") +
           currency +
           "}, failures: {c: {mttf: 30d, mttr: 8h}}}\n"
           "groups: {g: {policy: active_active, members: a}}\n"
           "services: {app: {from: users, through: g}}\n";
  };
  const fs::path usd = file_with("usd.yaml", priced("USD"));
  const fs::path eur = file_with("eur.yaml", priced("EUR"));
  const Result r = nines("compare " + usd.string() + " one-server " + eur.string());
  EXPECT_EQ(r.code, 3);
  EXPECT_NE(r.err.find("has prices in EUR, those before it in USD"), std::string::npos) << r.err;
  EXPECT_EQ(nines("compare " + usd.string() + " one-server --runs 1280").code, 0);
}

}  // namespace
