// End-to-end tests of studies: results are identical for any threads, ranks, kills and full disks.
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "studies/sweeps/study_estimates.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::end_to_end_test {
namespace {

namespace fs = std::filesystem;

const fs::path kTestFileDir = source_path("tests/studies/files");
const std::string kNinesPath = nines_executable_path();

struct ProcessResult {
  int exit_code = -1;  ///< -1 if the process was killed
  std::string output;
};

/// Runs a program and sends it SIGKILL after `kill_after`. A limit of 0 means no limit.
ProcessResult run_process(const std::vector<std::string>& command,
                          std::chrono::microseconds kill_after = {},
                          std::size_t max_file_bytes = 0) {
  const std::string log_path =
      (fs::path(testing::TempDir()) / ("nines-said-" + std::to_string(getpid()))).string();
  std::vector<char*> arguments;
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  const pid_t child = fork();
  if (child == 0) {
    const int log_fd = open(log_path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
    dup2(log_fd, 1);
    dup2(log_fd, 2);
    if (max_file_bytes != 0) {
      std::signal(SIGXFSZ, SIG_IGN);
      const rlimit limit{max_file_bytes, max_file_bytes};
      setrlimit(RLIMIT_FSIZE, &limit);
    }
    execvp(arguments[0], arguments.data());
    _exit(127);
  }
  int status = 0;
  if (kill_after.count() > 0) {
    const auto deadline = std::chrono::steady_clock::now() + kill_after;
    while (waitpid(child, &status, WNOHANG) == 0) {
      if (std::chrono::steady_clock::now() >= deadline) {
        kill(child, SIGKILL);
        waitpid(child, &status, 0);
        break;
      }
      std::this_thread::sleep_for(std::chrono::microseconds(200));
    }
  } else {
    waitpid(child, &status, 0);
  }
  ProcessResult result;
  if (WIFEXITED(status)) result.exit_code = WEXITSTATUS(status);
  result.output = file_contents(log_path);
  fs::remove(log_path);
  return result;
}

std::string export_store(const std::string& store, const char* format = "--json") {
  const ProcessResult result = run_process({kNinesPath, "study", "export", store, format});
  EXPECT_EQ(result.exit_code, 0) << result.output;
  return result.output;
}

/// Returns the serialised summary of each block in a store, by block id.
std::map<std::int64_t, std::string> read_blocks(const std::string& store) {
  std::map<std::int64_t, std::string> blocks;
  sqlite3* database = nullptr;
  // A kill while the journal mode changes leaves a journal, which only a writer can roll back.
  const int flags = fs::exists(store + "-journal") ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY;
  if (sqlite3_open_v2(store.c_str(), &database, flags, nullptr) == SQLITE_OK) {
    sqlite3_stmt* statement = nullptr;
    sqlite3_prepare_v2(database, "SELECT id, summary FROM block", -1, &statement, nullptr);
    while (sqlite3_step(statement) == SQLITE_ROW) {
      blocks.emplace(sqlite3_column_int64(statement, 0),
                     std::string(static_cast<const char*>(sqlite3_column_blob(statement, 1)),
                                 static_cast<std::size_t>(sqlite3_column_bytes(statement, 1))));
    }
    sqlite3_finalize(statement);
  }
  sqlite3_close(database);
  return blocks;
}

bool is_installed(const std::string& program) {
  return std::system(("command -v " + program + " >/dev/null 2>&1").c_str()) == 0;
}

/// The exports of a study that ran on one thread without interruption.
struct ReferenceExports {
  std::string json, csv;
};
const ReferenceExports& reference_exports(const std::string& study) {
  static std::map<std::string, ReferenceExports> cache;
  const auto [it, is_new] = cache.try_emplace(study);
  if (is_new) {
    const TempDir folder;
    const ProcessResult result =
        run_process({kNinesPath, "study", "run", (kTestFileDir / study).string(), "--store",
                     folder / "x.db", "--threads", "1", "--quiet"});
    EXPECT_EQ(result.exit_code, 0) << result.output;
    it->second = {export_store(folder / "x.db"), export_store(folder / "x.db", "--csv")};
    EXPECT_GT(it->second.json.size(), 1000u);
  }
  return it->second;
}

class StudyDeterminism : public testing::TestWithParam<std::string> {};

TEST_P(StudyDeterminism, OutputIsIdenticalOnAnyNumberOfThreads) {
  for (const char* threads : quick_or_long<std::vector<const char*>>({"7"}, {"2", "7"})) {
    const TempDir folder;
    const ProcessResult result =
        run_process({kNinesPath, "study", "run", (kTestFileDir / GetParam()).string(), "--store",
                     folder / "x.db", "--threads", threads, "--quiet"});
    ASSERT_EQ(result.exit_code, 0) << result.output;
    EXPECT_EQ(export_store(folder / "x.db"), reference_exports(GetParam()).json) << threads;
    EXPECT_EQ(export_store(folder / "x.db", "--csv"), reference_exports(GetParam()).csv) << threads;
  }
}

TEST_P(StudyDeterminism, OutputIsIdenticalOnAnyNumberOfRanks) {
  if (!is_installed("mpirun")) GTEST_SKIP() << "there is no mpirun";
  for (const char* ranks : quick_or_long<std::vector<const char*>>({"4"}, {"1", "2", "4"})) {
    const TempDir folder;
    const ProcessResult result = run_process(
        {"mpirun", "--allow-run-as-root", "--oversubscribe", "-n", ranks, kNinesPath, "study",
         "run", (kTestFileDir / GetParam()).string(), "--store", folder / "x.db", "--quiet"});
    ASSERT_EQ(result.exit_code, 0) << result.output;
    EXPECT_EQ(export_store(folder / "x.db"), reference_exports(GetParam()).json) << ranks;
  }
}

TEST_P(StudyDeterminism, OutputIsIdenticalFromMergedShards) {
  const TempDir folder;
  std::vector<std::string> merge{kNinesPath, "study", "merge", folder / "all.db"};
  for (const char* shard : {"1/3", "2/3", "3/3"}) {
    const std::string store = folder / ("part-" + std::string(shard, 1) + ".db");
    const ProcessResult result =
        run_process({kNinesPath, "study", "run", (kTestFileDir / GetParam()).string(), "--store",
                     store, "--shard", shard, "--quiet"});
    ASSERT_EQ(result.exit_code, 0) << result.output;
    merge.push_back(store);
  }
  const ProcessResult single_shard =
      run_process({kNinesPath, "study", "export", folder / "part-1.db"});
  EXPECT_EQ(single_shard.exit_code, 4);
  EXPECT_NE(single_shard.output.find("holds only shard 1 of 3 of its study"), std::string::npos)
      << single_shard.output;
  const ProcessResult merged = run_process(merge);
  ASSERT_EQ(merged.exit_code, 0) << merged.output;
  EXPECT_EQ(export_store(folder / "all.db"), reference_exports(GetParam()).json);
  // If only two of the three shards are merged, resuming simulates the rest.
  const ProcessResult two_shards = run_process({kNinesPath, "study", "merge", folder / "two.db",
                                                folder / "part-1.db", folder / "part-3.db"});
  ASSERT_EQ(two_shards.exit_code, 0) << two_shards.output;
  EXPECT_NE(two_shards.output.find("To run the rest: nines study resume"), std::string::npos)
      << two_shards.output;
  ASSERT_EQ(run_process({kNinesPath, "study", "resume", folder / "two.db", "--quiet"}).exit_code,
            0);
  EXPECT_EQ(export_store(folder / "two.db"), reference_exports(GetParam()).json);
}

INSTANTIATE_TEST_SUITE_P(Files, StudyDeterminism,
                         testing::Values("kill.yaml", "precise.yaml", "rare.yaml"),
                         [](const auto& test) {
                           return test.param.substr(0, test.param.find('.'));
                         });

TEST(Study, SLOW_LosesNothingWhenKilledAtRandomTimes) {
  const int kMinKills = quick_or_long(25, 60);
  // Kills should land before, during and after writes on a machine of any speed. The delay
  // therefore grows after an attempt that wrote nothing, and shrinks after one that wrote.
  const auto start = std::chrono::steady_clock::now();
  {
    const TempDir folder;
    ASSERT_EQ(run_process({kNinesPath, "study", "run", (kTestFileDir / "kill.yaml").string(),
                           "--store", folder / "x.db", "--threads", "2", "--quiet"})
                  .exit_code,
              0);
  }
  const auto full_run_us = std::chrono::duration_cast<std::chrono::microseconds>(
                               std::chrono::steady_clock::now() - start)
                               .count();
  std::mt19937 random(20261122);
  double max_delay_us = static_cast<double>(full_run_us) / 8.0;
  int kills = 0;
  int finished_studies = 0;
  int kills_with_progress = 0;  // kills after which the store had new blocks
  while (kills < kMinKills || finished_studies == 0) {
    const TempDir folder;
    const std::string store = folder / "x.db";
    std::map<std::int64_t, std::string> before;
    while (true) {
      std::vector<std::string> command{kNinesPath, "study"};
      if (fs::exists(store)) {
        command.insert(command.end(), {"resume", store});
      } else {
        command.insert(command.end(),
                       {"run", (kTestFileDir / "kill.yaml").string(), "--store", store});
      }
      command.insert(command.end(), {"--threads", "2", "--quiet"});
      const bool skip_kill = kills >= 3 * kMinKills;  // stop killing, so slow machines finish
      std::uniform_real_distribution<> delay_us(max_delay_us / 25.0, max_delay_us);
      const auto kill_after = static_cast<std::int64_t>(skip_kill ? 0.0 : delay_us(random));
      const ProcessResult result = run_process(command, std::chrono::microseconds(kill_after));
      ASSERT_TRUE(result.exit_code == -1 || result.exit_code == 0)
          << result.exit_code << ": " << result.output;
      // Every earlier block must be unchanged. The store would reject a block that was repeated.
      const auto after = read_blocks(store);
      for (const auto& [id, summary] : before) {
        const auto it = after.find(id);
        ASSERT_TRUE(it != after.end()) << "block " << id << " is lost";
        ASSERT_EQ(it->second, summary);
      }
      const bool made_progress = after.size() > before.size();
      kills_with_progress += result.exit_code == -1 && made_progress ? 1 : 0;
      max_delay_us *= made_progress ? 0.8 : 1.25;
      before = after;
      if (result.exit_code == 0) break;
      ++kills;
    }
    ++finished_studies;
    EXPECT_EQ(export_store(store), reference_exports("kill.yaml").json);
    EXPECT_EQ(export_store(store, "--csv"), reference_exports("kill.yaml").csv);
  }
  EXPECT_GE(kills, kMinKills);
  EXPECT_GE(kills_with_progress, 10) << "most kills came before anything was done";
  std::printf("%d kills, of which %d while blocks were written; %d studies ended\n", kills,
              kills_with_progress, finished_studies);
}

/// Runs a study on three ranks, and kills `rank` once the store holds some blocks. Returns false if
/// the study ended first.
bool run_and_kill_rank(const std::string& store, int rank) {
  constexpr std::uintmax_t kBytesOfSomeBlocks = 500'000;
  const std::string pid_prefix = store + ".pid";
  std::future<ProcessResult> job = std::async(std::launch::async, [&] {
    return run_process({"mpirun", "--allow-run-as-root", "--oversubscribe", "-n", "3", "sh", "-c",
                        R"(echo $$ >"$0$OMPI_COMM_WORLD_RANK"; exec "$@")", pid_prefix, kNinesPath,
                        "study", "run", (kTestFileDir / "kill.yaml").string(), "--store", store,
                        "--quiet"});
  });
  while (job.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready) {
    std::error_code error;
    if (fs::file_size(store + "-wal", error) < kBytesOfSomeBlocks || error) continue;
    kill(std::stoi(file_contents(pid_prefix + std::to_string(rank))), SIGKILL);
    return job.get().exit_code != 0;  // MPI aborts the whole job when any rank dies
  }
  const ProcessResult result = job.get();
  EXPECT_EQ(result.exit_code, 0) << result.output;
  return false;
}

TEST(Study, SLOW_ResumesAfterAnMpiRankIsKilled) {
  if (!is_installed("mpirun")) GTEST_SKIP() << "there is no mpirun";
  for (const int rank : {0, 1, 2}) {
    SCOPED_TRACE(rank);
    const TempDir folder;
    std::string store;
    int attempts = 0;
    do {
      ASSERT_LT(++attempts, 10) << "the study always ended before the kill";
      store = folder / fmt::format("{}.db", attempts);
    } while (!run_and_kill_rank(store, rank));
    const ProcessResult resumed =
        run_process({"mpirun", "--allow-run-as-root", "--oversubscribe", "-n", "3", kNinesPath,
                     "study", "resume", store, "--quiet"});
    ASSERT_EQ(resumed.exit_code, 0) << resumed.output;
    EXPECT_EQ(export_store(store), reference_exports("kill.yaml").json);
  }
}

/// Retries the study with a growing size limit until it finishes, then checks its results.
template <class Run>
void expect_recovery_from_full_disk(const std::string& store, Run run_with_limit) {
  int full_disk_errors = 0;
  for (int step = 0; step < 200; ++step) {
    const ProcessResult result = run_with_limit(step);
    if (result.exit_code == 0) break;
    ASSERT_EQ(result.exit_code, 4) << result.output;
    EXPECT_TRUE(result.output.find("full") != std::string::npos ||
                result.output.find("disk I/O error") != std::string::npos)
        << result.output;
    ++full_disk_errors;
  }
  EXPECT_GE(full_disk_errors, 3);
  EXPECT_EQ(export_store(store), reference_exports("kill.yaml").json);
}

std::vector<std::string> run_or_resume_command(const std::string& store) {
  if (fs::exists(store)) return {kNinesPath, "study", "resume", store, "--quiet"};
  return {kNinesPath, "study", "run",    (kTestFileDir / "kill.yaml").string(),
          "--store",  store,   "--quiet"};
}

TEST(Study, SurvivesAFileSizeLimit) {
  const TempDir folder;
  const std::string store = folder / "x.db";
  expect_recovery_from_full_disk(store, [&](int step) {
    return run_process(
        run_or_resume_command(store), {},
        100'000 + quick_or_long<std::size_t>(1'200'000, 400'000) * static_cast<std::size_t>(step));
  });
}

TEST(Study, SurvivesAFullDisk) {
  const TempDir folder;
  const std::string disk = folder / "disk";
  fs::create_directory(disk);
  if (mount("tmpfs", disk.c_str(), "tmpfs", 0, "size=200k") != 0) {
    std::printf("no small disk may be mounted here; files that may not grow stand for it\n");
    return;
  }
  const std::string store = disk + "/x.db";
  expect_recovery_from_full_disk(store, [&](int step) {
    const std::string size = "size=" + std::to_string(200 + quick_or_long(1200, 400) * step) + "k";
    EXPECT_EQ(mount("tmpfs", disk.c_str(), "tmpfs", MS_REMOUNT, size.c_str()), 0);
    return run_process(run_or_resume_command(store));
  });
  EXPECT_EQ(umount(disk.c_str()), 0);
}

TEST(Store, ForeignOrCorruptFileIsRejectedAndLeftUnchanged) {
  const TempDir folder;
  const std::string valid_store = folder / "good.db";
  ASSERT_EQ(run_process({kNinesPath, "study", "run", (kTestFileDir / "precise.yaml").string(),
                         "--store", valid_store, "--quiet"})
                .exit_code,
            0);
  const auto write_file = [&](const std::string& name, const std::string& bytes) {
    std::ofstream(folder / name, std::ios::binary) << bytes;
    return folder / name;
  };
  sqlite3* other_database = nullptr;
  const std::string foreign_database = folder / "stranger.db";
  ASSERT_EQ(sqlite3_open(foreign_database.c_str(), &other_database), SQLITE_OK);
  sqlite3_exec(other_database, "CREATE TABLE block(id INTEGER PRIMARY KEY, runs, summary)", nullptr,
               nullptr, nullptr);
  sqlite3_close(other_database);
  std::string damaged = file_contents(valid_store);
  // Corrupts pages of the `block` table, starting at the middle of the file.
  for (std::size_t i = damaged.size() / 2; i < damaged.size() / 2 + 20'000; ++i) damaged[i] ^= 0x5A;
  std::string newer = file_contents(valid_store);
  newer[63] = 9;  // PRAGMA user_version
  const std::vector<std::pair<std::string, std::string>> cases{
      {write_file("empty.db", ""), "is not a nines store (not an SQLite database)"},
      {write_file("text.db", std::string(5000, 'x')),
       "is not a nines store (not an SQLite database)"},
      {foreign_database, "is an SQLite database, but not a nines store"},
      {write_file("damaged.db", damaged), "is damaged"},
      {write_file("short.db",
                  file_contents(valid_store).substr(0, file_contents(valid_store).size() / 2)),
       "is damaged"},
      {write_file("newer.db", newer),
       "has store format version 9; this version of nines supports 2"},
  };
  for (const auto& [path, expected] : cases) {
    const std::string before = file_contents(path);
    for (const char* subcommand : {"resume", "status", "export"}) {
      const ProcessResult result = run_process({kNinesPath, "study", subcommand, path});
      EXPECT_EQ(result.exit_code, 4) << path << ' ' << subcommand;
      EXPECT_NE(result.output.find(expected), std::string::npos) << path << ": " << result.output;
      EXPECT_EQ(file_contents(path), before) << path << ' ' << subcommand;
    }
  }
  const ProcessResult missing =
      run_process({kNinesPath, "study", "resume", folder / "there is none.db"});
  EXPECT_EQ(missing.exit_code, 4);
  EXPECT_NE(missing.output.find("No such file or directory"), std::string::npos) << missing.output;
  const std::string before = file_contents(valid_store);
  const ProcessResult other_study =
      run_process({kNinesPath, "study", "run", (kTestFileDir / "kill.yaml").string(), "--store",
                   valid_store, "--quiet"});
  EXPECT_EQ(other_study.exit_code, 4);
  EXPECT_NE(other_study.output.find("already exists"), std::string::npos) << other_study.output;
  EXPECT_TRUE(file_contents(valid_store) == before);
}

/// `study run` continues an existing store of the same study. Adding runs or levels keeps the
/// finished blocks, and gives the same results as a fresh store.
TEST(Store, CanBeExtendedWithMoreRunsAndFactorLevels) {
  const TempDir folder;
  const std::string study = folder / "study.yaml";
  const auto write_study = [&](const std::string& levels, int runs) {
    std::ofstream(study) << "nines-study: 1\ntopology: web-shop\nfactors: {servers: {count: "
                            "'web-[1..4]', values: ["
                         << levels << "]}}\nruns: " << runs << "\n";
  };
  const auto run_into = [&](const std::string& store) {
    const ProcessResult result = run_process({kNinesPath, "study", "run", study, "--store", store});
    EXPECT_EQ(result.exit_code, 0) << result.output;
    return result.output;
  };
  const std::string grown = folder / "grown.db";
  write_study("2, 3", 700);
  const auto export_csv = [&](const std::string& store) {
    return run_process({kNinesPath, "study", "export", store, "--csv"}).output;
  };
  run_into(grown);
  const std::string first_export = export_csv(grown);
  run_into(grown);
  EXPECT_EQ(export_csv(grown), first_export);
  write_study("3, 4, 2", 1400);
  EXPECT_NE(run_into(grown).find("blocks of runs"), std::string::npos);
  const std::string fresh = folder / "fresh.db";
  run_into(fresh);
  EXPECT_EQ(export_csv(grown), export_csv(fresh));
}

TEST(Store, MergeRejectsDifferentStudies) {
  const TempDir folder;
  for (const char* name : {"precise", "kill"}) {
    ASSERT_EQ(run_process({kNinesPath, "study", "run",
                           (kTestFileDir / (std::string(name) + ".yaml")).string(), "--store",
                           folder / (std::string(name) + ".db"), "--quiet"})
                  .exit_code,
              0);
  }
  const ProcessResult result = run_process(
      {kNinesPath, "study", "merge", folder / "all.db", folder / "precise.db", folder / "kill.db"});
  EXPECT_EQ(result.exit_code, 4);
  EXPECT_NE(result.output.find("only shards of the same study can be merged"), std::string::npos)
      << result.output;
}

TEST(Store, DesignsViewCanBeQueriedWithSql) {
  const TempDir folder;
  const std::string store = folder / "x.db";
  ASSERT_EQ(run_process({kNinesPath, "study", "run", (kTestFileDir / "precise.yaml").string(),
                         "--store", store, "--quiet"})
                .exit_code,
            0);
  const LoadedStudy loaded = load_study_file((kTestFileDir / "precise.yaml").string());
  DesignCache designs(loaded);
  const StudyEstimates estimates = estimate_study(designs, Store::open(store, Store::Access::read));
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open_v2(store.c_str(), &database, SQLITE_OPEN_READONLY, nullptr), SQLITE_OK);
  sqlite3_stmt* statement = nullptr;
  sqlite3_prepare_v2(database, "SELECT label, stopped_by, runs, unavailability FROM designs", -1,
                     &statement, nullptr);
  for (std::size_t d = 0; d < 3; ++d) {
    ASSERT_EQ(sqlite3_step(statement), SQLITE_ROW);
    EXPECT_EQ(reinterpret_cast<const char*>(sqlite3_column_text(statement, 0)),
              loaded.study->design_label(d));
    EXPECT_STREQ(reinterpret_cast<const char*>(sqlite3_column_text(statement, 1)), "precision");
    EXPECT_EQ(static_cast<std::uint64_t>(sqlite3_column_int64(statement, 2)),
              estimates.designs[d].runs);
    EXPECT_EQ(sqlite3_column_double(statement, 3),
              estimates.designs[d].estimates.services[0].unavailability.value);
  }
  sqlite3_finalize(statement);
  sqlite3_close(database);
}

}  // namespace
}  // namespace nines::test::end_to_end_test
