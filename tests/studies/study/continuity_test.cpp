// A store loses no finished work and mixes no simulators, whatever is done to it.
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <regex>
#include <set>
#include <sstream>

#include <sqlite3.h>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/study/growth.hpp"
#include "studies/study/study_leader.hpp"
#include "studies/version/version.hpp"
#include "tests/effort.hpp"
#include "tests/program.hpp"

namespace nines::test::continuity_test {
namespace {

namespace fs = std::filesystem;
using Lines = std::vector<std::string>;

const fs::path kReleased = source_path("tests/studies/files/released");
const Lines kReleases{"47f1d69", "b106e1a", "b63dcae0"};

/// Runs SQL on a store, and returns the first column of all rows.
Lines query(const std::string& store, const std::string& sql) {
  sqlite3* database = nullptr;
  EXPECT_EQ(sqlite3_open(store.c_str(), &database), SQLITE_OK);
  Lines rows;
  const auto add = [](void* to, int, char** cells, char**) {
    static_cast<Lines*>(to)->emplace_back(cells[0] != nullptr ? cells[0] : "");
    return 0;
  };
  EXPECT_EQ(sqlite3_exec(database, sql.c_str(), add, &rows, nullptr), SQLITE_OK)
      << sqlite3_errmsg(database);
  sqlite3_close(database);
  return rows;
}

/// Returns the content of every block, archived or not.
std::set<std::string> blocks_in(const std::string& store) {
  const bool has_archives = query(store, "PRAGMA user_version") == Lines{"4"};
  const Lines rows =
      query(store, std::string("SELECT hex(summary) FROM block") +
                       (has_archives ? " UNION SELECT hex(summary) FROM archived_block" : ""));
  return {rows.begin(), rows.end()};
}

bool says(const std::string& text, const std::string& words) {
  return text.find(words) != std::string::npos;
}

/// Returns the rows of an export without the design's number and without differences, by level.
std::map<std::string, Lines> rows_by_level(const std::string& csv) {
  std::map<std::string, Lines> rows;
  std::istringstream lines(csv.substr(csv.find('\n') + 1));
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find(',') + 1);
    if (!says(line, "difference:")) rows[line.substr(0, line.find(','))].push_back(line);
  }
  return rows;
}

class Continuity : public testing::Test {
 protected:
  Continuity() { fs::copy_file(kReleased / "servers.yaml", folder_ / "servers.yaml"); }

  /// Writes the study of the released stores with other levels and runs, and returns its path.
  std::string study(const std::string& levels, int runs) const {
    std::string text = content(kReleased / "repairs.yaml");
    text = std::regex_replace(text, std::regex("6h, 12h"), levels);
    text = std::regex_replace(text, std::regex("runs: 128"), fmt::format("runs: {}", runs));
    std::ofstream(folder_ / "repairs.yaml") << text;
    return folder_ / "repairs.yaml";
  }

  /// Runs `nines study …`, which must succeed.
  static Result succeed(const std::string& arguments) {
    Result result = nines("study " + arguments);
    EXPECT_EQ(result.code, 0) << arguments << ": " << result.err;
    return result;
  }
  static std::string exported(const std::string& path, const std::string& options = "") {
    return succeed("export " + shell_path(path) + " --csv " + options).out;
  }
  Result run(const std::string& levels, int runs, const std::string& options = "") const {
    return succeed(fmt::format("run {} --store {} {}", study(levels, runs), store_, options));
  }
  /// Returns the export of a new store.
  std::string fresh(const std::string& levels, int runs) {
    std::string& known = fresh_[{levels, runs}];
    if (!known.empty()) return known;
    fs::remove(folder_ / "fresh.db");
    succeed(fmt::format("run {} --store {} --quiet", study(levels, runs), folder_ / "fresh.db"));
    return known = exported(folder_ / "fresh.db");
  }
  void copy_released(const std::string& release) const {
    fs::remove(store_);
    fs::copy_file(kReleased / (release + ".db"), store_);
  }
  /// Leaves the store as if it had been stopped before the last block of design 2.
  void undo_last_block() const {
    query(
        store_,
        "DELETE FROM block WHERE id = (SELECT max(id) FROM block);"
        "DELETE FROM estimate WHERE design = 2; UPDATE design SET stopped_by = NULL WHERE id = 2");
  }
  /// Runs with another takeover time, then puts the right topology into the store. To nines that is
  /// the work of another simulator with the same version and build.
  void run_as_another_simulator(const std::string& command, const std::string& path) const {
    const std::string right = content(folder_ / "servers.yaml");
    std::ofstream(folder_ / "servers.yaml") << std::regex_replace(right, std::regex("30s"), "9min");
    EXPECT_EQ(nines(command + " --quiet --store " + path).code, 0);
    std::ofstream(folder_ / "servers.yaml") << right;
    query(path, "UPDATE study SET value = replace(value, '9min', '30s') WHERE key = 'topology'");
  }

  Folder folder_;
  std::string store_ = folder_ / "x.db";
  std::map<std::pair<std::string, int>, std::string> fresh_;
};

TEST_F(Continuity, DesignsThatLeaveTheStudyAreArchivedAndComeBack) {
  run("1h, 2h, 3h", 128);
  const auto before = rows_by_level(exported(store_));
  const Result changed = run("3h, 4h", 128);
  EXPECT_TRUE(says(changed.err, "has 2 blocks of this study")) << changed.err;
  EXPECT_TRUE(says(changed.err, "Archive 1 keeps the earlier results: 2 designs, 4 blocks"));
  EXPECT_EQ(exported(store_), fresh("3h, 4h", 128));
  const auto archived = rows_by_level(exported(store_, "--archive 1"));
  EXPECT_EQ(archived, (std::map<std::string, Lines>{*before.find("1h"), *before.find("2h")}));
  EXPECT_TRUE(says(succeed("status " + store_).out, "archive 1: 2 designs, 4 blocks"));
  EXPECT_TRUE(says(succeed("export " + store_ + " --archive 1 --design 2").out, "2h"));

  EXPECT_TRUE(says(run("1h, 2h, 3h, 4h", 128).err, "has 8 blocks of this study"));
  EXPECT_EQ(query(store_, "SELECT count(*) FROM archived_block"), Lines{"0"});
  EXPECT_EQ(nines("study export " + store_ + " --archive 1").code, 2);
}

TEST_F(Continuity, OnlyPruneDeletes) {
  run("1h, 2h", 128);
  run("3h, 4h", 128);
  run("5h, 6h", 128);
  EXPECT_EQ(blocks_in(store_).size(), 12U);
  succeed("prune " + store_ + " --archive 2");
  EXPECT_EQ(rows_by_level(exported(store_, "--archive 1")), rows_by_level(fresh("1h, 2h", 128)));
  EXPECT_EQ(blocks_in(store_).size(), 8U);
  succeed("prune " + store_);
  EXPECT_EQ(blocks_in(store_).size(), 4U);
  EXPECT_EQ(exported(store_), fresh("5h, 6h", 128));
}

/// 100 runs end in a block of 36, which is not the second block of 200 runs, nor the reverse.
TEST_F(Continuity, FewerAndMoreRunsEndAsAFreshStudy) {
  for (const int runs : {200, 100, 300, 200}) {
    run("1h, 2h", runs);
    EXPECT_EQ(exported(store_), fresh("1h, 2h", runs)) << runs;
  }
}

TEST_F(Continuity, AnUnfinishedDesignIsReplayedWhateverTheVersionSays) {
  run_as_another_simulator("study run " + study("6h, 12h", 256), store_);
  undo_last_block();
  const auto before = rows_by_level(exported(store_));
  const Result resumed = succeed("resume " + store_ + " --quiet");
  EXPECT_TRUE(says(resumed.err, "designs 1, 2 start again")) << resumed.err;
  EXPECT_EQ(exported(store_), fresh("6h, 12h", 256));
  EXPECT_EQ(rows_by_level(exported(store_, "--archive 1")), before);
}

TEST_F(Continuity, OnlyTheDesignsThatDifferStartAgain) {
  run_as_another_simulator("study run " + study("6h, 12h", 256), folder_ / "other.db");
  run("6h, 12h", 256);
  query(store_, fmt::format("ATTACH '{}' AS other; REPLACE INTO block SELECT * FROM other.block "
                            "WHERE id >> 32 = 2",
                            folder_ / "other.db"));
  undo_last_block();
  EXPECT_TRUE(says(succeed("resume " + store_).err, "design 2 starts again"));
  EXPECT_EQ(query(store_, "SELECT id FROM archived_design"), Lines{"2"});
  EXPECT_EQ(exported(store_), fresh("6h, 12h", 256));
}

TEST_F(Continuity, OfAnotherBuildSeveralBlocksAreReplayed) {
  run("6h, 12h", 512);
  undo_last_block();
  // Only the smallest block of design 1 differs.
  query(store_,
        "UPDATE design SET build = 'other'; UPDATE block SET summary = x'03' WHERE id = 1 << 32");
  EXPECT_TRUE(says(succeed("resume " + store_).err, "design 1 starts again"));
  EXPECT_EQ(exported(store_), fresh("6h, 12h", 512));
}

TEST_F(Continuity, MoreRunsAreNotAddedToThoseOfAnotherSimulator) {
  run_as_another_simulator("study run " + study("6h, 12h", 128), store_);
  const std::string before = exported(store_);
  EXPECT_TRUE(says(run("6h, 12h", 256, "--quiet").err, "designs 1, 2 start again"));
  EXPECT_EQ(exported(store_), fresh("6h, 12h", 256));
  EXPECT_EQ(exported(store_, "--archive 1"), before);
}

TEST_F(Continuity, PartsOfTwoSimulatorsAreNotJoined) {
  const std::string command = "study run " + study("6h", 2048) + " --shard ";
  const std::string parts = folder_ / "1.db" + " " + folder_ / "2.db";
  run_as_another_simulator(command + "1/2", folder_ / "1.db");
  ASSERT_EQ(nines(command + "2/2 --store " + folder_ / "2.db").code, 0);
  EXPECT_TRUE(says(nines(command + "2/2 --store " + folder_ / "1.db").err, "it has part 1 of 2"));
  const Result merged = succeed("merge " + store_ + " " + parts);
  EXPECT_TRUE(says(merged.err, "design 1 starts again")) << merged.err;
  EXPECT_EQ(blocks_in(store_).size(), 32U);
  succeed("resume " + store_);
  EXPECT_EQ(exported(store_), fresh("6h", 2048));
}

TEST_F(Continuity, APlanDoesNotUseBlocksOfAnotherSimulator) {
  std::ofstream(folder_ / "servers.yaml", std::ios::app) << "objectives: {availability: 99 %}\n";
  const std::string plan = "plan --json " + study("6h, 12h", 128);
  run_as_another_simulator(plan, store_);
  const std::set<std::string> before = blocks_in(store_);
  const Result again = nines(plan + " --store " + store_);
  EXPECT_TRUE(says(again.err, "designs 1, 2 start again")) << again.err;
  EXPECT_EQ(again.out, nines(plan).out);
  EXPECT_TRUE(std::ranges::includes(blocks_in(store_), before));
}

TEST_F(Continuity, AFinishedStoreOfEachReleasePrintsItsResultsAndStaysUnchanged) {
  for (const std::string& release : kReleases) {
    copy_released(release);
    EXPECT_TRUE(says(succeed("resume " + store_).out, "simulated by nines 0.1.0")) << release;
    EXPECT_TRUE(says(run("6h, 12h", 128).out, "simulated by nines 0.1.0")) << release;
    EXPECT_TRUE(says(succeed("export " + store_).out, R"("simulator": "0.1.0")"));
    const std::string now = exported(store_);
    std::istringstream then(content(kReleased / (release + ".csv")));
    for (std::string row; std::getline(then, row);) EXPECT_TRUE(says(now, row)) << row;
    EXPECT_TRUE(content(store_) == content(kReleased / (release + ".db"))) << release;
  }
}

TEST_F(Continuity, AStoppedStoreOfEachReleaseIsMigratedAndEndsAsAFreshStudy) {
  for (const std::string& release : kReleases) {
    copy_released(release);
    undo_last_block();
    const std::set<std::string> before = blocks_in(store_);
    succeed("resume " + store_);
    EXPECT_EQ(query(store_, "PRAGMA user_version"), Lines{"4"});
    EXPECT_TRUE(std::ranges::includes(blocks_in(store_), before)) << release;
    EXPECT_EQ(exported(store_), fresh("6h, 12h", 128)) << release;
  }
}

TEST_F(Continuity, AMergedStoreRemembersWhoWroteEachDesign) {
  copy_released("47f1d69");
  undo_last_block();
  const std::string merged = folder_ / "merged.db";
  succeed("merge " + merged + " " + store_);
  EXPECT_EQ(query(merged, "SELECT simulator FROM design"), (Lines{"0.1.0", "0.1.0"}));
  EXPECT_TRUE(says(succeed("resume " + merged).err, "designs 1, 2 start again"));
  EXPECT_EQ(query(merged, "SELECT DISTINCT simulator FROM design"), Lines{version_with_commit()});
  EXPECT_EQ(query(merged, "SELECT DISTINCT simulator FROM archived_design"), Lines{"0.1.0"});
}

TEST_F(Continuity, SuggestedCommandsRunInAShell) {
  const std::string path = folder_ / "Bob's $tudy (2).db";
  succeed("run " + study("1h", 64) + " --store " + shell_path(path));
  const Result said = succeed("run " + study("2h", 64) + " --store " + shell_path(path));
  for (const auto& [text, pattern] : {std::pair(said.out, "nines (study export .* --csv)"),
                                      std::pair(said.err, "To see them: nines (.*)")}) {
    std::smatch found;
    ASSERT_TRUE(std::regex_search(text, found, std::regex(pattern))) << text;
    EXPECT_EQ(nines(found[1]).code, 0) << found[1];
  }
  EXPECT_EQ(shell_path("-x.db"), "./-x.db");
}

TEST_F(Continuity, RanksOfTwoBuildsCompareEveryDesign) {
  const LoadedStudy loaded = load_study_file(study("1h, 2h, 3h", 128));
  CompiledDesigns designs(loaded);
  const std::atomic<bool> never = false;
  std::size_t calls = 0;
  // The first call compares the builds, and each further one a design.
  const auto difference_with = [&](const std::set<std::size_t>& differing_calls) {
    calls = 0;
    const auto gather = [&](std::uint64_t value) {
      return std::vector{value, value + differing_calls.count(calls++)};
    };
    return compare_ranks(designs, gather, never).difference;
  };
  EXPECT_EQ(difference_with({}), "");
  EXPECT_EQ(calls, 2U);
  EXPECT_TRUE(says(difference_with({1}), "rank 1 simulates design 1 (repair = 1h) differently"));
  EXPECT_EQ(difference_with({0}), "");
  EXPECT_EQ(calls, 4U);
  EXPECT_TRUE(says(difference_with({0, 3}), "rank 1 simulates design 3 (repair = 3h) differently"));
}

/// Applies random operations to one store.
class RandomSequence : public Continuity {
 protected:
  void start(unsigned seed) {
    random_.seed(seed);
    fs::remove(store_);
    seen_.clear();
    choose_study();
    if (seed % 4 == 3) return;
    copy_released(kReleases[seed % 4]);
    if (random_() % 2 == 0) undo_last_block();
    levels_ = "6h, 12h";
    runs_ = 128;
    seen_ = blocks_in(store_);
  }

  void step() {
    switch (fs::exists(store_) ? random_() % 6 : 0) {
      case 0:
        return (void)run(levels_, runs_, "--quiet");
      case 1:
        return (void)succeed("resume " + store_ + " --quiet");
      case 2:
        choose_study();
        return (void)run(levels_, runs_, "--quiet");
      case 3:
        return merge_with_a_part();
      default:
        return change_and_stop();
    }
  }

  /// Checks that no block is gone, and that each finished design is that of one release.
  void check() {
    const std::set<std::string> now = blocks_in(store_);
    ASSERT_TRUE(std::ranges::includes(now, seen_));
    seen_ = now;
    const bool has_archives = query(store_, "PRAGMA user_version") == Lines{"4"};
    check_export("", query(store_, "SELECT label FROM design WHERE stopped_by IS NOT NULL"));
    if (!has_archives) return;
    for (const std::string& n : query(store_, "SELECT DISTINCT archive FROM archived_design")) {
      check_export("--archive " + n, query(store_,
                                           "SELECT label FROM archived_design WHERE "
                                           "stopped_by IS NOT NULL AND archive = " +
                                               n));
    }
  }

  std::string levels_;
  int runs_ = 0;
  int stops_ = 0;

 private:
  void choose_study() {
    Lines levels{"3h", "6h", "12h", "24h"};
    std::shuffle(levels.begin(), levels.end(), random_);
    levels.resize(1 + random_() % 3);
    levels_ = fmt::format("{}", fmt::join(levels, ", "));
    runs_ = std::array{100, 128, 1100, 1280}.at(random_() % 4);
  }

  /// Changes the study, and stops after some blocks as an interrupted run does.
  void change_and_stop() {
    choose_study();
    const LoadedStudy loaded = load_study_file(study(levels_, runs_));
    Store store = Store::open(store_, Store::Access::write);
    change_study(store, loaded, {});
    CompiledDesigns designs(loaded);
    StudyLeader leader(designs, &store, {}, {});
    StudyWorker worker(designs);
    const std::atomic<bool> never = false;
    for (auto left = random_() % 12; left > 0; --left) {
      const auto next = leader.assign(1);
      if (next) leader.take(worker.work(next->design, next->first_block, 1, never));
    }
    stops_ += leader.over() ? 0 : 1;
  }

  void merge_with_a_part() {
    const std::string part = folder_ / "part.db";
    const std::string merged = folder_ / "merged.db";
    fs::remove(part);
    succeed(fmt::format("run {} --store {} --shard {}/2 --quiet", study(levels_, runs_), part,
                        1 + random_() % 2));
    seen_.merge(blocks_in(part));
    succeed(fmt::format("merge {} {} {}", merged, store_, part));
    fs::rename(merged, store_);
  }

  void check_export(const std::string& options, const Lines& finished_labels) {
    const auto rows = rows_by_level(exported(store_, options));
    for (const std::string& label : finished_labels) {
      const std::string level = label.substr(label.rfind(' ') + 1);
      const Lines& got = rows.at(level);
      const int runs = std::stoi(got.front().substr(level.size() + 1));
      bool is_of_one_release = got == rows_by_level(fresh(level, runs)).at(level);
      for (const std::string& release : kReleases) {
        const auto then = rows_by_level(content(kReleased / (release + ".csv")));
        const auto is_exported = [&](const std::string& row) { return contains(got, row); };
        is_of_one_release = is_of_one_release || (then.contains(level) &&
                                                  std::ranges::all_of(then.at(level), is_exported));
      }
      EXPECT_TRUE(is_of_one_release) << label << " " << options;
    }
  }

  std::mt19937 random_;
  std::set<std::string> seen_;  ///< every block that the store ever had
};

TEST_F(RandomSequence, KeepsEveryBlockAndMixesNoReleases) {
  for (unsigned seed = 0; seed < effort(8U, 200U); ++seed) {
    start(seed);
    for (int i = 0; i < 8; ++i) {
      SCOPED_TRACE(fmt::format("seed {}, step {}", seed, i));
      step();
      ASSERT_NO_FATAL_FAILURE(check());
    }
    run(levels_, runs_, "--quiet");
    ASSERT_NO_FATAL_FAILURE(check());
    EXPECT_EQ(query(store_, "SELECT done = designs FROM progress"), Lines{"1"}) << seed;
  }
  EXPECT_GE(stops_, 5);
}

}  // namespace
}  // namespace nines::test::continuity_test
