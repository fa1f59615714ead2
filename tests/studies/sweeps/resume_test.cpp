// Tests that a store never loses finished work and never mixes results of two nines versions.
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <regex>
#include <set>
#include <sstream>

#include <sqlite3.h>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/design_description.hpp"
#include "studies/sweeps/rank_jobs.hpp"
#include "studies/sweeps/study_scheduler.hpp"
#include "studies/sweeps/study_update.hpp"
#include "tests/support/program.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::resume_test {
namespace {

namespace fs = std::filesystem;
using Lines = std::vector<std::string>;

const fs::path kReleasedStoreDir = source_path("tests/studies/files/released");
const Lines kReleaseCommits{"47f1d69", "b106e1a", "b63dcae0"};

/// Runs SQL on a store, and returns the first column of all rows.
Lines run_sql(const std::string& store, const std::string& sql) {
  sqlite3* database = nullptr;
  EXPECT_EQ(sqlite3_open(store.c_str(), &database), SQLITE_OK);
  Lines rows;
  const auto append_row = [](void* target, int, char** cells, char**) {
    static_cast<Lines*>(target)->emplace_back(cells[0] != nullptr ? cells[0] : "");
    return 0;
  };
  EXPECT_EQ(sqlite3_exec(database, sql.c_str(), append_row, &rows, nullptr), SQLITE_OK)
      << sqlite3_errmsg(database);
  sqlite3_close(database);
  return rows;
}

/// Returns the content of every block, archived or not, in today's format.
std::set<std::string> read_blocks(const std::string& path) {
  const Store store = Store::open(path, Store::Access::read);
  std::vector<std::uint32_t> numbers = store.archive_numbers();
  numbers.push_back(0);
  std::set<std::string> blocks;
  for (const std::uint32_t number : numbers) {
    const Store archive = store.open_archive(number);
    for (const StoredDesignMetadata& design : archive.designs()) {
      archive.for_each_block(
          design.index, [&](const BlockResult& block) { blocks.insert(block.serialized_summary); });
    }
  }
  return blocks;
}

bool has_text(const std::string& text, const std::string& substring) {
  return text.find(substring) != std::string::npos;
}

/// Groups the rows of a CSV export by factor level. Drops the design number, the version of an
/// old release, and difference rows.
std::map<std::string, Lines> csv_rows_by_factor_level(const std::string& csv) {
  std::map<std::string, Lines> rows;
  std::istringstream lines(csv.substr(csv.find('\n') + 1));
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find(',') + 1);
    line.erase(std::min(line.find(",0.1.0"), line.find('\r')));
    if (!has_text(line, "difference:")) rows[line.substr(0, line.find(','))].push_back(line);
  }
  return rows;
}

class StudyResume : public testing::Test {
 protected:
  StudyResume() { fs::copy_file(kReleasedStoreDir / "servers.yaml", folder_ / "servers.yaml"); }

  /// Writes the study used by the old-release stores, with new levels and runs. Returns its path.
  std::string write_study(const std::string& levels, int runs) const {
    std::string text = file_contents(kReleasedStoreDir / "repairs.yaml");
    text = std::regex_replace(text, std::regex("6h, 12h"), levels);
    text = std::regex_replace(text, std::regex("runs: 128"), fmt::format("runs: {}", runs));
    std::ofstream(folder_ / "repairs.yaml") << text;
    return folder_ / "repairs.yaml";
  }

  /// Runs `nines study …` and expects it to succeed.
  static CommandResult run_study_command(const std::string& arguments) {
    CommandResult result = run_nines_cli("study " + arguments);
    EXPECT_EQ(result.exit_code, 0) << arguments << ": " << result.stderr_text;
    return result;
  }
  static std::string export_csv(const std::string& path, const std::string& options = "") {
    return run_study_command("export " + shell_quote_path(path) + " --csv " + options).stdout_text;
  }
  CommandResult run_study_with_factor_levels(const std::string& levels, int runs,
                                             const std::string& options = "") const {
    return run_study_command(
        fmt::format("run {} --store {} {}", write_study(levels, runs), store_path_, options));
  }
  /// Returns the CSV export of this study when it is run into a new store.
  std::string csv_export_of_fresh_store(const std::string& levels, int runs) {
    std::string& cached = fresh_store_export_cache_[{levels, runs}];
    if (!cached.empty()) return cached;
    fs::remove(folder_ / "fresh.db");
    run_study_command(
        fmt::format("run {} --store {} --quiet", write_study(levels, runs), folder_ / "fresh.db"));
    return cached = export_csv(folder_ / "fresh.db");
  }
  void copy_store_of_old_release(const std::string& release) const {
    fs::remove(store_path_);
    fs::copy_file(kReleasedStoreDir / (release + ".db"), store_path_);
  }
  /// Makes the store look as if the study had been interrupted before the last block of design 2.
  void delete_last_block() const {
    run_sql(
        store_path_,
        "DELETE FROM block WHERE id = (SELECT max(id) FROM block);"
        "DELETE FROM estimate WHERE design = 2; UPDATE design SET stopped_by = NULL WHERE id = 2");
  }
  /// Runs with a different failover time, then restores the original topology in the store. The
  /// blocks then appear to come from a different simulator with the same version and build.
  void run_as_if_by_another_simulator_version(const std::string& command,
                                              const std::string& path) const {
    const std::string original_yaml = file_contents(folder_ / "servers.yaml");
    std::ofstream(folder_ / "servers.yaml")
        << std::regex_replace(original_yaml, std::regex("30s"), "9min");
    EXPECT_EQ(run_nines_cli(command + " --quiet --store " + path).exit_code, 0);
    std::ofstream(folder_ / "servers.yaml") << original_yaml;
    run_sql(path, "UPDATE study SET value = replace(value, '9min', '30s') WHERE key = 'topology'");
  }

  TempDir folder_;
  std::string store_path_ = folder_ / "x.db";
  std::map<std::pair<std::string, int>, std::string> fresh_store_export_cache_;
};

TEST_F(StudyResume, RemovedDesignsAreArchivedAndCanBeRestored) {
  run_study_with_factor_levels("1h, 2h, 3h", 128);
  const auto before = csv_rows_by_factor_level(export_csv(store_path_));
  const CommandResult changed = run_study_with_factor_levels("3h, 4h", 128);
  EXPECT_TRUE(has_text(changed.stderr_text, "reusing 2 blocks of runs")) << changed.stderr_text;
  EXPECT_TRUE(
      has_text(changed.stderr_text, "Archive 1 keeps the earlier results: 2 designs, 4 blocks"));
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("3h, 4h", 128));
  const auto archived = csv_rows_by_factor_level(export_csv(store_path_, "--archive 1"));
  EXPECT_EQ(archived, (std::map<std::string, Lines>{*before.find("1h"), *before.find("2h")}));
  EXPECT_TRUE(has_text(run_study_command("status " + store_path_).stdout_text,
                       "archive 1: 2 designs, 4 blocks"));
  EXPECT_TRUE(has_text(
      run_study_command("export " + store_path_ + " --archive 1 --design 2").stdout_text, "2h"));

  EXPECT_TRUE(has_text(run_study_with_factor_levels("1h, 2h, 3h, 4h", 128).stderr_text,
                       "reusing 8 blocks of runs"));
  EXPECT_EQ(run_sql(store_path_, "SELECT count(*) FROM archived_block"), Lines{"0"});
  EXPECT_EQ(run_nines_cli("study export " + store_path_ + " --archive 1").exit_code, 2);
}

TEST_F(StudyResume, OnlyPruneDeletesResults) {
  run_study_with_factor_levels("1h, 2h", 128);
  run_study_with_factor_levels("3h, 4h", 128);
  run_study_with_factor_levels("5h, 6h", 128);
  EXPECT_EQ(read_blocks(store_path_).size(), 12U);
  run_study_command("prune " + store_path_ + " --archive 2");
  EXPECT_EQ(csv_rows_by_factor_level(export_csv(store_path_, "--archive 1")),
            csv_rows_by_factor_level(csv_export_of_fresh_store("1h, 2h", 128)));
  EXPECT_EQ(read_blocks(store_path_).size(), 8U);
  run_study_command("prune " + store_path_);
  EXPECT_EQ(read_blocks(store_path_).size(), 4U);
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("5h, 6h", 128));
}

/// With 100 runs the second block has only 36, so a study of 200 runs cannot reuse that block.
TEST_F(StudyResume, ChangingTheRunCountMatchesAFreshStudy) {
  for (const int runs : {200, 100, 300, 200}) {
    run_study_with_factor_levels("1h, 2h", runs);
    EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("1h, 2h", runs)) << runs;
  }
}

TEST_F(StudyResume, UnfinishedDesignIsVerifiedEvenIfTheVersionMatches) {
  run_as_if_by_another_simulator_version("study run " + write_study("6h, 12h", 256), store_path_);
  delete_last_block();
  const auto before = csv_rows_by_factor_level(export_csv(store_path_));
  const CommandResult resumed = run_study_command("resume " + store_path_ + " --quiet");
  EXPECT_TRUE(has_text(resumed.stderr_text, "designs 1, 2 start again")) << resumed.stderr_text;
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 256));
  EXPECT_EQ(csv_rows_by_factor_level(export_csv(store_path_, "--archive 1")), before);
}

TEST_F(StudyResume, OnlyDesignsWhoseReplayDiffersAreRestarted) {
  run_as_if_by_another_simulator_version("study run " + write_study("6h, 12h", 256),
                                         folder_ / "other.db");
  run_study_with_factor_levels("6h, 12h", 256);
  run_sql(store_path_,
          fmt::format("ATTACH '{}' AS other; REPLACE INTO block SELECT * FROM other.block "
                      "WHERE id >> 32 = 2",
                      folder_ / "other.db"));
  delete_last_block();
  EXPECT_TRUE(
      has_text(run_study_command("resume " + store_path_).stderr_text, "design 2 starts again"));
  EXPECT_EQ(run_sql(store_path_, "SELECT id FROM archived_design"), Lines{"2"});
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 256));
}

TEST_F(StudyResume, SeveralBlocksAreVerifiedIfTheBuildDiffers) {
  run_study_with_factor_levels("6h, 12h", 512);
  delete_last_block();
  // Alter one block and make it the smallest, so that replaying only the largest would miss it.
  run_sql(store_path_,
          "UPDATE design SET build = 'other'; UPDATE block SET summary = x'03' WHERE id = 1 << 32");
  EXPECT_TRUE(
      has_text(run_study_command("resume " + store_path_).stderr_text, "design 1 starts again"));
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 512));
}

TEST_F(StudyResume, RunsAreNotAddedToThoseOfAnotherSimulatorVersion) {
  run_as_if_by_another_simulator_version("study run " + write_study("6h, 12h", 128), store_path_);
  const std::string before = export_csv(store_path_);
  EXPECT_TRUE(has_text(run_study_with_factor_levels("6h, 12h", 256, "--quiet").stderr_text,
                       "designs 1, 2 start again"));
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 256));
  EXPECT_EQ(export_csv(store_path_, "--archive 1"), before);
}

TEST_F(StudyResume, ShardsOfDifferentSimulatorVersionsAreNotCombined) {
  const std::string command = "study run " + write_study("6h", 2048) + " --shard ";
  const std::string shard_paths = folder_ / "1.db" + " " + folder_ / "2.db";
  run_as_if_by_another_simulator_version(command + "1/2", folder_ / "1.db");
  ASSERT_EQ(run_nines_cli(command + "2/2 --store " + folder_ / "2.db").exit_code, 0);
  EXPECT_TRUE(has_text(run_nines_cli(command + "2/2 --store " + folder_ / "1.db").stderr_text,
                       "it holds shard 1 of 2"));
  const CommandResult merged = run_study_command("merge " + store_path_ + " " + shard_paths);
  EXPECT_TRUE(has_text(merged.stderr_text, "design 1 starts again")) << merged.stderr_text;
  EXPECT_EQ(read_blocks(store_path_).size(), 32U);
  run_study_command("resume " + store_path_);
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h", 2048));
}

TEST_F(StudyResume, PlanDoesNotUseBlocksOfAnotherSimulatorVersion) {
  std::ofstream(folder_ / "servers.yaml", std::ios::app) << "objectives: {availability: 99 %}\n";
  const std::string plan = "plan --json " + write_study("6h, 12h", 128);
  run_as_if_by_another_simulator_version(plan, store_path_);
  const std::set<std::string> before = read_blocks(store_path_);
  const CommandResult rerun = run_nines_cli(plan + " --store " + store_path_);
  EXPECT_TRUE(has_text(rerun.stderr_text, "designs 1, 2 start again")) << rerun.stderr_text;
  EXPECT_EQ(rerun.stdout_text, run_nines_cli(plan).stdout_text);
  EXPECT_TRUE(std::ranges::includes(read_blocks(store_path_), before));
}

TEST_F(StudyResume, AFinishedDesignOfAnotherBuildIsReplayedToo) {
  run_as_if_by_another_simulator_version("study run " + write_study("6h, 12h", 128), store_path_);
  run_sql(store_path_, "UPDATE design SET build = 'other'");
  EXPECT_TRUE(has_text(run_study_with_factor_levels("6h, 12h", 128).stderr_text,
                       "designs 1, 2 start again"));
  EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 128));
  run_sql(store_path_, "UPDATE design SET build = 'other'");
  EXPECT_EQ(run_study_with_factor_levels("6h, 12h", 128).stderr_text, "");
}

TEST_F(StudyResume, UnfinishedStoresOfOldReleasesAreMigratedAndCompleted) {
  for (const std::string& release : kReleaseCommits) {
    copy_store_of_old_release(release);
    delete_last_block();
    const std::set<std::string> before = read_blocks(store_path_);
    run_study_command("resume " + store_path_);
    EXPECT_EQ(run_sql(store_path_, "PRAGMA user_version"), Lines{"5"});
    EXPECT_TRUE(std::ranges::includes(read_blocks(store_path_), before)) << release;
    EXPECT_EQ(export_csv(store_path_), csv_export_of_fresh_store("6h, 12h", 128)) << release;
  }
}

TEST_F(StudyResume, MergedStoreRecordsTheSimulatorVersionOfEachDesign) {
  copy_store_of_old_release("47f1d69");
  delete_last_block();
  const std::string merged = folder_ / "merged.db";
  run_study_command("merge " + merged + " " + store_path_);
  EXPECT_EQ(run_sql(merged, "SELECT simulator FROM design"), (Lines{"0.1.0", "0.1.0"}));
  EXPECT_TRUE(
      has_text(run_study_command("resume " + merged).stderr_text, "designs 1, 2 start again"));
  EXPECT_EQ(run_sql(merged, "SELECT DISTINCT simulator FROM design"), Lines{version_with_commit()});
  EXPECT_EQ(run_sql(merged, "SELECT DISTINCT simulator FROM archived_design"), Lines{"0.1.0"});
}

TEST_F(StudyResume, SuggestedCommandsRunInAShell) {
  const std::string path = folder_ / "Bob's $tudy (2).db";
  run_study_command("run " + write_study("1h", 64) + " --store " + shell_quote_path(path));
  const CommandResult result =
      run_study_command("run " + write_study("2h", 64) + " --store " + shell_quote_path(path));
  for (const auto& [text, pattern] :
       {std::pair(result.stdout_text, "nines (study export .* --csv)"),
        std::pair(result.stderr_text, "To see them: nines (.*)")}) {
    std::smatch match;
    ASSERT_TRUE(std::regex_search(text, match, std::regex(pattern))) << text;
    EXPECT_EQ(run_nines_cli(match[1]).exit_code, 0) << match[1];
  }
  EXPECT_EQ(shell_quote_path("-x.db"), "./-x.db");
}

TEST_F(StudyResume, AnMpiRankMustReproduceTheBlocksOfRankZero) {
  const LoadedStudy loaded = load_study_file(write_study("1h, 2h", 128));
  DesignCache designs(loaded);
  const std::atomic<bool> not_cancelled = false;
  for (const bool are_builds_equal : {true, false}) {
    const auto reply_given_blocks_of = [&](std::size_t design) {
      const RankJob job{describe_design(*designs.get(0)),
                        fingerprint_of(designs.get(design), are_builds_equal, not_cancelled),
                        are_builds_equal, 0, 2};
      return deserialize_reply(RankWorker().answer(serialize_job(job), not_cancelled));
    };
    EXPECT_EQ(reply_given_blocks_of(0).blocks.size(), 2U);
    EXPECT_TRUE(has_text(reply_given_blocks_of(1).error, "differently from rank 0"));
  }
}

/// Applies random operations to one store.
class RandomStoreOperations : public StudyResume {
 protected:
  void reset_store_with_seed(unsigned seed) {
    random_.seed(seed);
    fs::remove(store_path_);
    all_blocks_seen_.clear();
    choose_random_study();
    if (seed % 4 == 3) return;
    copy_store_of_old_release(kReleaseCommits[seed % 4]);
    if (random_() % 2 == 0) delete_last_block();
    factor_levels_ = "6h, 12h";
    runs_ = 128;
    all_blocks_seen_ = read_blocks(store_path_);
  }

  void apply_random_operation() {
    switch (fs::exists(store_path_) ? random_() % 6 : 0) {
      case 0:
        return (void)run_study_with_factor_levels(factor_levels_, runs_, "--quiet");
      case 1:
        return (void)run_study_command("resume " + store_path_ + " --quiet");
      case 2:
        choose_random_study();
        return (void)run_study_with_factor_levels(factor_levels_, runs_, "--quiet");
      case 3:
        return merge_with_a_shard();
      default:
        return change_study_and_interrupt();
    }
  }

  /// Checks that no block was lost, and that each finished design matches a single release.
  void check_invariants() {
    const std::set<std::string> blocks = read_blocks(store_path_);
    ASSERT_TRUE(std::ranges::includes(blocks, all_blocks_seen_));
    all_blocks_seen_ = blocks;
    const bool has_archives = run_sql(store_path_, "PRAGMA user_version") == Lines{"5"};
    check_export("", run_sql(store_path_, "SELECT label FROM design WHERE stopped_by IS NOT NULL"));
    if (!has_archives) return;
    for (const std::string& n :
         run_sql(store_path_, "SELECT DISTINCT archive FROM archived_design")) {
      check_export("--archive " + n, run_sql(store_path_,
                                             "SELECT label FROM archived_design WHERE "
                                             "stopped_by IS NOT NULL AND archive = " +
                                                 n));
    }
  }

  std::string factor_levels_;
  int runs_ = 0;
  int interruption_count_ = 0;

 private:
  void choose_random_study() {
    Lines levels{"3h", "6h", "12h", "24h"};
    std::shuffle(levels.begin(), levels.end(), random_);
    levels.resize(1 + random_() % 3);
    factor_levels_ = fmt::format("{}", fmt::join(levels, ", "));
    runs_ = std::array{100, 128, 1100, 1280}.at(random_() % 4);
  }

  /// Changes the study, then simulates only a few blocks, like an interrupted run.
  void change_study_and_interrupt() {
    choose_random_study();
    const LoadedStudy loaded = load_study_file(write_study(factor_levels_, runs_));
    Store store = Store::open(store_path_, Store::Access::write);
    update_stored_study(store, loaded, {});
    DesignCache designs(loaded);
    StudyScheduler scheduler(designs, &store, {}, {});
    LocalSimulator worker;
    const std::atomic<bool> not_cancelled = false;
    for (auto blocks_left = random_() % 12; blocks_left > 0; --blocks_left) {
      const auto next = scheduler.next_assignment(1);
      if (next) {
        scheduler.accept_simulated_blocks(worker.simulate(*next, not_cancelled));
      }
    }
    interruption_count_ += scheduler.is_done() ? 0 : 1;
  }

  void merge_with_a_shard() {
    const std::string shard_path = folder_ / "part.db";
    const std::string merged = folder_ / "merged.db";
    fs::remove(shard_path);
    run_study_command(fmt::format("run {} --store {} --shard {}/2 --quiet",
                                  write_study(factor_levels_, runs_), shard_path,
                                  1 + random_() % 2));
    all_blocks_seen_.merge(read_blocks(shard_path));
    run_study_command(fmt::format("merge {} {} {}", merged, store_path_, shard_path));
    fs::rename(merged, store_path_);
  }

  void check_export(const std::string& options, const Lines& finished_labels) {
    const auto rows = csv_rows_by_factor_level(export_csv(store_path_, options));
    for (const std::string& label : finished_labels) {
      const std::string level = label.substr(label.rfind(' ') + 1);
      const Lines& actual_rows = rows.at(level);
      const int runs = std::stoi(actual_rows.front().substr(level.size() + 1));
      bool matches_one_release =
          actual_rows == csv_rows_by_factor_level(csv_export_of_fresh_store(level, runs)).at(level);
      for (const std::string& release : kReleaseCommits) {
        const auto released_rows =
            csv_rows_by_factor_level(file_contents(kReleasedStoreDir / (release + ".csv")));
        const auto is_exported = [&](const std::string& row) { return contains(actual_rows, row); };
        matches_one_release =
            matches_one_release || (released_rows.contains(level) &&
                                    std::ranges::all_of(released_rows.at(level), is_exported));
      }
      EXPECT_TRUE(matches_one_release) << label << " " << options;
    }
  }

  std::mt19937 random_;
  std::set<std::string> all_blocks_seen_;
};

TEST_F(RandomStoreOperations, SLOW_NeverLoseABlockOrMixSimulatorVersions) {
  for (unsigned seed = 0; seed < quick_or_long(8U, 200U); ++seed) {
    reset_store_with_seed(seed);
    for (int i = 0; i < 8; ++i) {
      SCOPED_TRACE(fmt::format("seed {}, step {}", seed, i));
      apply_random_operation();
      ASSERT_NO_FATAL_FAILURE(check_invariants());
    }
    run_study_with_factor_levels(factor_levels_, runs_, "--quiet");
    ASSERT_NO_FATAL_FAILURE(check_invariants());
    EXPECT_EQ(run_sql(store_path_, "SELECT done = designs FROM progress"), Lines{"1"}) << seed;
  }
  EXPECT_GE(interruption_count_, 5);
}

}  // namespace
}  // namespace nines::test::resume_test
