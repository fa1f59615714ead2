// Tests stopping, resuming and merging stores in one process, and the serialisation of summaries.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <random>
#include <regex>
#include <thread>

#include <gtest/gtest.h>
#include <sqlite3.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/merge.hpp"
#include "studies/sweeps/store/database.hpp"
#include "studies/sweeps/study_estimates.hpp"
#include "tests/studies/sweeps/store_fixture.hpp"

namespace nines::store_test {
namespace {

TEST_F(StoreInProcess, ResumesAfterRepeatedInterruptions) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> expected = run_uninterrupted(loaded);
  Store::create(path_of("x.db"), loaded, {});
  std::size_t stop_count = 0;
  while (true) {
    Store store = Store::open(path_of("x.db"), Store::Access::write);
    DesignCache designs(loaded);
    std::atomic<bool> stop = false;
    std::size_t progress_calls = 0;
    StudyScheduler scheduler(designs, &store, {}, [&](const StudyProgress&) {
      if (++progress_calls == 4) stop = true;
    });
    if (run_scheduler(scheduler, {2, &stop})) {
      EXPECT_EQ(all_estimates(loaded, store), expected);
      break;
    }
    ASSERT_LT(++stop_count, 1000u);
  }
  EXPECT_GE(stop_count, 1u);
}

TEST_F(StoreInProcess, AllowsOnlyOneWriter) {
  const LoadedStudy loaded = small_study();
  const Store writer = Store::create(path_of("x.db"), loaded, {});
  EXPECT_THROW(Store::open(path_of("x.db"), Store::Access::write), StoreError);
  const Store reader = Store::open(path_of("x.db"), Store::Access::read);
  EXPECT_EQ(reader.study_source_texts().study_text, loaded.texts.study_text);
}

/// A killed writer can leave a WAL file behind after its store is deleted. A store that is created
/// or merged under the same name must not pick up blocks from that file.
TEST_F(StoreInProcess, IgnoresTheStaleWalOfADeletedStore) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> expected = run_uninterrupted(loaded);
  {
    Store store = Store::create(path_of("x.db"), loaded, {});
    DesignCache designs(loaded);
    StudyScheduler scheduler(designs, &store, {}, {});
    EXPECT_TRUE(run_scheduler(scheduler, {2}));
    ASSERT_GT(fs::file_size(path_of("x.db-wal")), 0u);
    for (const char* name : {"new.db", "merged.db"}) {
      fs::copy_file(path_of("x.db-wal"), path_of(std::string(name) + "-wal"));
    }
  }
  const Store fresh = Store::create(path_of("new.db"), loaded, {});
  EXPECT_EQ(fresh.count_monte_carlo_blocks(), 0u);
  merge_stores(path_of("merged.db"), {Store::open(path_of("x.db"), Store::Access::read)}, {});
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("merged.db"), Store::Access::read)),
            expected);
  EXPECT_THROW(Store::create(path_of("merged.db"), loaded, {}), StoreError);
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("merged.db"), Store::Access::read)),
            expected);
}

TEST_F(StoreInProcess, CleansUpAfterAKilledCreation) {
  std::ofstream(path_of("x.db.creating")) << "half a store";
  std::ofstream(path_of("x.db.creating-journal")) << "half a journal";
  Store::create(path_of("x.db"), small_study(), {});
  EXPECT_EQ(std::distance(fs::directory_iterator(folder_.path()), fs::directory_iterator()), 1);
}

/// On a network file system a store uses a rollback journal. A kill can leave a partial commit.
TEST_F(StoreInProcess, RollsBackAnInterruptedCommit) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> expected = run_uninterrupted(loaded);
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open(path_of("whole.db").c_str(), &database), SQLITE_OK);
  // With a one-page cache, SQLite writes the changed pages to the file before the commit.
  const char* const uncommitted_update =
      "PRAGMA cache_size = 1; BEGIN; UPDATE block SET summary = zeroblob(20000)";
  ASSERT_EQ(sqlite3_exec(database, uncommitted_update, nullptr, nullptr, nullptr), SQLITE_OK);
  for (const char* name : {"read.db", "write.db"}) {
    fs::copy_file(path_of("whole.db"), path_of(name));
    fs::copy_file(path_of("whole.db-journal"), path_of(name) + "-journal");
  }
  sqlite3_close(database);
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("read.db"), Store::Access::read)), expected);
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("write.db"), Store::Access::write)),
            expected);
}

TEST_F(StoreInProcess, ShardsMergeInAnyOrder) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> expected = run_uninterrupted(loaded);
  for (const std::uint32_t i : {1U, 2U, 3U, 4U}) {
    Store store = Store::create(path_of("part-" + std::to_string(i)), loaded, {i, 4});
    DesignCache designs(loaded);
    StudyScheduler scheduler(designs, &store, {i, 4}, {});
    EXPECT_TRUE(run_scheduler(scheduler, {2}));
    // Each shard has some work, and finishes exactly its own share.
    EXPECT_GT(scheduler.progress().blocks_done, 0u);
    EXPECT_EQ(scheduler.progress().blocks_done, *scheduler.progress().total_blocks);
  }
  std::vector<Store> shards;
  for (const char* i : {"3", "1", "4", "2", "1"}) {
    shards.push_back(Store::open(path_of(std::string("part-") + i), Store::Access::read));
  }
  merge_stores(path_of("all.db"), shards, {});
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("all.db"), Store::Access::read)), expected);
}

TEST_F(StoreInProcess, KeepsACopyOfItsDataFiles) {
  const auto write_file = [&](const char* name, const char* text) {
    std::ofstream(path_of(name)) << text;
  };
  write_file("slow.csv", "2d\n3d\n");
  write_file("fast.csv", "2h\n4h\n9h\n");
  write_file(
      "base.yaml",
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  web: {kind: node, failures: {f: {mttf: 30d, time_to_repair: empirical(file=slow.csv)}}}\n"
      "groups: {all: {policy: active_active, members: web}}\n"
      "services: {site: {from: users, through: all}}\n");
  write_file("repair.yaml",
             "nines-study: 1\n"
             "topology: base.yaml\n"
             "factors: {repair: {path: components.web.failures.f.time_to_repair,\n"
             "                   values: [empirical(file=slow.csv), empirical(file=fast.csv)]}}\n"
             "runs: 640\n");
  LoadedStudy loaded = load_study_file(path_of("repair.yaml"));
  ASSERT_TRUE(loaded.study) << format_study_errors(loaded);
  ASSERT_EQ(validate_designs(loaded), "");
  const std::vector<double> expected = run_uninterrupted(loaded);
  Store::create(path_of("x.db"), loaded, {});
  write_file("slow.csv", "5d\n");
  fs::remove(path_of("fast.csv"));
  {
    Store store = Store::open(path_of("x.db"), Store::Access::write);
    const LoadedStudy reloaded = load_study(store.study_source_texts());
    ASSERT_TRUE(reloaded.study) << format_study_errors(reloaded);
    DesignCache designs(reloaded);
    StudyScheduler scheduler(designs, &store, {}, {});
    EXPECT_TRUE(run_scheduler(scheduler, {2}));
    EXPECT_EQ(all_estimates(reloaded, store), expected);
  }
  // slow.csv has changed, so this is now a different study, although the YAML is the same.
  write_file("fast.csv", "2h\n4h\n9h\n");
  LoadedStudy changed = load_study_file(path_of("repair.yaml"));
  ASSERT_EQ(validate_designs(changed), "");
  const Store other = Store::create(path_of("y.db"), changed, {});
  EXPECT_THROW(merge_stores(path_of("all.db"),
                            {other, Store::open(path_of("x.db"), Store::Access::read)}, {}),
               StoreError);
}

/// An unobserved rare fire widens the interval of two designs' difference.
TEST(Store, UndersamplingWidensDifferenceIntervals) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.topology_path = "base.yaml";
  texts.study_text = R"(nines-study: 1
topology: base.yaml
runs: 640
factors: {repair: {path: components.n.failures.crash.mttr, values: [2s, 3s]}})";
  texts.topology_text = R"(nines: 1
components:
  users: {kind: client}
  n: {kind: node, failures: {crash: {mttf: 9d, mttr: 2s}, fire: {mttf: 200000y, mttr: 200d}}}
groups: {g: {policy: active_active, members: n}}
services: {s: {from: users, through: g}})";
  const LoadedStudy loaded = load_study(std::move(texts));
  const test::TempDir folder;
  Store store = Store::create(folder / "x.db", loaded, {});
  DesignCache designs(loaded);
  StudyScheduler scheduler(designs, &store, {}, {});
  EXPECT_TRUE(run_scheduler(scheduler, {1}));
  const StudyEstimates estimates = estimate_study(designs, store);
  EXPECT_FALSE(estimates.designs.at(1).differences_from_reference.front().is_significant());
}

/// For every library topology, a deserialised summary gives the same estimates as the original.
TEST(SummarySerialisation, RoundTripPreservesAllEstimates) {
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const auto system = compile(*loaded.topology);
    const auto other_system = compile(*loaded.topology);
    Campaign campaign = default_campaign(*loaded.topology);
    campaign.horizon_s = 30 * 86400.0;
    const WarmUp no_warm_up = check_campaign_and_find_warm_up(*system, campaign);
    const auto worker = make_plain_run_worker(*system, campaign, no_warm_up);
    const std::atomic<bool> not_cancelled{false};
    CampaignOutcome direct;
    CampaignOutcome via_bytes;
    ResponseDistributionEncoder encoder;
    for (std::uint32_t b = 0; b < 2; ++b) {
      const auto block = worker->simulate_block(b * kRunsPerBlock, 16, not_cancelled);
      const auto& summary = static_cast<const RunsSummary&>(*block.summary);
      direct.summary.merge(summary);
      decode_response_distributions(encoder.encode_unseen_distributions(summary, system->services),
                                    other_system->services);
      const std::string bytes = serialize_summary(summary);
      const RunsSummary decoded = deserialize_summary(bytes);
      EXPECT_EQ(serialize_summary(decoded), bytes) << name;
      via_bytes.summary.merge(decoded);
    }
    const auto a = flatten_estimates(estimate(*system, campaign, direct));
    const auto b = flatten_estimates(estimate(*other_system, campaign, via_bytes));
    ASSERT_EQ(a.size(), b.size()) << name;
    for (std::size_t i = 0; i < a.size(); ++i) {
      EXPECT_EQ(a[i].measure, b[i].measure) << name;
      EXPECT_EQ(a[i].estimate.value, b[i].estimate.value) << name << ' ' << a[i].measure;
      EXPECT_EQ(a[i].estimate.high, b[i].estimate.high) << name << ' ' << a[i].measure;
    }
  }
}

TEST(SummarySerialisation, RejectsCorruptBytes) {
  const LoadResult loaded = load_topology_file((kTestFileDir / "pair.yaml").string());
  const auto system = compile(*loaded.topology);
  const Campaign campaign = default_campaign(*loaded.topology);
  const WarmUp no_warm_up = check_campaign_and_find_warm_up(*system, campaign);
  const std::atomic<bool> not_cancelled{false};
  const auto block =
      make_plain_run_worker(*system, campaign, no_warm_up)->simulate_block(0, 4, not_cancelled);
  const std::string bytes = serialize_summary(static_cast<const RunsSummary&>(*block.summary));
  EXPECT_THROW(deserialize_summary(bytes.substr(0, bytes.size() - 1)), std::runtime_error);
  EXPECT_THROW(deserialize_summary(bytes + "x"), std::runtime_error);
  EXPECT_THROW(deserialize_summary(""), std::runtime_error);
  // After a random byte is changed, deserialisation may succeed or throw, but must not crash.
  std::mt19937 random(1);
  for (int i = 0; i < 2000; ++i) {
    std::string corrupted = bytes;
    corrupted[random() % corrupted.size()] = static_cast<char>(random());
    try {
      deserialize_summary(corrupted);
    } catch (const std::runtime_error&) {
    }
  }
}

}  // namespace
}  // namespace nines::store_test
