// The store within one process: stopped, resumed, merged; and summaries as bytes.
#include <filesystem>
#include <fstream>
#include <random>
#include <regex>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sqlite3.h>
#include <sys/file.h>
#include <unistd.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/study/answer.hpp"
#include "studies/study/merge.hpp"
#include "studies/study/runner.hpp"
#include "tests/files.hpp"
#include "tests/places.hpp"

namespace nines::store_test {
namespace {

namespace fs = std::filesystem;

const fs::path kFiles = test::source_path("tests/studies/files");
const std::atomic<bool> kNever{false};

/// The last block of each design has fewer than 64 runs.
LoadedStudy small_study() {
  StudyTexts texts = load_study_file((kFiles / "precise.yaml").string()).texts;
  texts.text =
      std::regex_replace(texts.text, std::regex("\n(precision|runs):.*"), "") + "runs: 2555\n";
  LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_TRUE(loaded.study) << render(loaded);
  return loaded;
}

/// All figures of all designs, to the last bit.
std::vector<double> figures_in(const LoadedStudy& loaded, const Store& store) {
  CompiledDesigns designs(loaded);
  std::vector<double> figures;
  for (const AnsweredDesign& design : answer_of(designs, store).designs) {
    EXPECT_TRUE(design.complete);
    for (const Figure& f : figures_of(design.estimates)) {
      figures.insert(figures.end(), {f.estimate.value, f.estimate.low});
    }
  }
  return figures;
}

class StoreInProcess : public testing::Test {
 protected:
  std::string at(const std::string& name) const { return folder_ / name; }
  std::vector<double> undisturbed(const LoadedStudy& loaded) {
    Store store = Store::create(at("whole.db"), loaded, {});
    CompiledDesigns designs(loaded);
    StudyLeader leader(designs, &store, {}, {});
    EXPECT_TRUE(run_on_threads(leader, designs, 2, kNever));
    return figures_in(loaded, store);
  }
  test::Folder folder_;
};

TEST_F(StoreInProcess, IsStoppedAndGoesOn) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> whole = undisturbed(loaded);
  Store::create(at("x.db"), loaded, {});
  std::size_t stops = 0;
  while (true) {
    Store store = Store::open(at("x.db"), Store::Access::write);
    CompiledDesigns designs(loaded);
    std::atomic<bool> stop = false;
    std::size_t told = 0;
    StudyLeader leader(designs, &store, {}, [&](const StudyProgress&) { stop = ++told > 8; });
    if (run_on_threads(leader, designs, 2, stop)) {
      EXPECT_EQ(figures_in(loaded, store), whole);
      break;
    }
    ASSERT_LT(++stops, 1000u);
  }
  EXPECT_GE(stops, 1u);
}

TEST_F(StoreInProcess, HasOneWriter) {
  const LoadedStudy loaded = small_study();
  const Store first = Store::create(at("x.db"), loaded, {});
  EXPECT_THROW(Store::open(at("x.db"), Store::Access::write), StoreError);
  const Store reader = Store::open(at("x.db"), Store::Access::read);
  EXPECT_EQ(reader.texts().text, loaded.texts.text);
}

/// What a killed writer left beside a store that was then removed is not taken for blocks of the
/// next one of that name, whether that is made or merged.
TEST_F(StoreInProcess, IsNotHeirToWhatAnotherLeft) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> whole = undisturbed(loaded);
  {
    Store store = Store::create(at("x.db"), loaded, {});
    CompiledDesigns designs(loaded);
    StudyLeader leader(designs, &store, {}, {});
    EXPECT_TRUE(run_on_threads(leader, designs, 2, kNever));
    ASSERT_GT(fs::file_size(at("x.db-wal")), 0u);
    for (const char* name : {"new.db", "merged.db"}) {
      fs::copy_file(at("x.db-wal"), at(std::string(name) + "-wal"));
    }
  }
  const Store fresh = Store::create(at("new.db"), loaded, {});
  EXPECT_EQ(fresh.plain_blocks(), 0u);
  merge_stores(at("merged.db"), {Store::open(at("x.db"), Store::Access::read)}, {});
  EXPECT_EQ(figures_in(loaded, Store::open(at("merged.db"), Store::Access::read)), whole);
  EXPECT_THROW(Store::create(at("merged.db"), loaded, {}), StoreError);
  EXPECT_EQ(figures_in(loaded, Store::open(at("merged.db"), Store::Access::read)), whole);
}

TEST_F(StoreInProcess, RemovesWhatAKilledCreationLeft) {
  std::ofstream(at("x.db.creating")) << "half a store";
  std::ofstream(at("x.db.creating-journal")) << "half a journal";
  Store::create(at("x.db"), small_study(), {});
  EXPECT_EQ(std::distance(fs::directory_iterator(folder_.path()), fs::directory_iterator()), 1);
}

/// On a network file system a store has a rollback journal, and a kill leaves half a commit in it.
TEST_F(StoreInProcess, RollsBackACommitThatWasCutOff) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> whole = undisturbed(loaded);
  sqlite3* file = nullptr;
  ASSERT_EQ(sqlite3_open(at("whole.db").c_str(), &file), SQLITE_OK);
  // With so small a cache the changed pages go to the file before the commit.
  const char* const half =
      "PRAGMA cache_size = 1; BEGIN; UPDATE block SET summary = zeroblob(20000)";
  ASSERT_EQ(sqlite3_exec(file, half, nullptr, nullptr, nullptr), SQLITE_OK);
  for (const char* name : {"read.db", "write.db"}) {
    fs::copy_file(at("whole.db"), at(name));
    fs::copy_file(at("whole.db-journal"), at(name) + "-journal");
  }
  sqlite3_close(file);
  EXPECT_EQ(figures_in(loaded, Store::open(at("read.db"), Store::Access::read)), whole);
  EXPECT_EQ(figures_in(loaded, Store::open(at("write.db"), Store::Access::write)), whole);
}

/// A colleague's study, an archive: nothing may be written there.
TEST_F(StoreInProcess, IsReadWhereNothingMayBeWritten) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> whole = undisturbed(loaded);
  EXPECT_FALSE(fs::exists(at("whole.db-wal")));
  EXPECT_FALSE(fs::exists(at("whole.db.lock")));
  fs::permissions(folder_.path(), fs::perms{0555});
  fs::permissions(at("whole.db"), fs::perms{0444});
  constexpr uid_t kNobody = 65534;
  const uid_t self = ::geteuid();
  ASSERT_EQ(::seteuid(self == 0 ? kNobody : self), 0);  // root may write everywhere
  EXPECT_NE(::access(at("new").c_str(), W_OK), 0);
  EXPECT_EQ(figures_in(loaded, Store::open(at("whole.db"), Store::Access::read)), whole);
  ASSERT_EQ(::seteuid(self), 0);
  fs::permissions(folder_.path(), fs::perms::owner_all);
}

/// Over NFS flock(2) is a lock of the whole file that SQLite's own exclude.
TEST_F(StoreInProcess, LeavesTheFileItselfToSqlite) {
  const LoadedStudy loaded = small_study();
  const Store writer = Store::create(at("x.db"), loaded, {});
  const int file = ::open(at("x.db").c_str(), O_RDWR | O_CLOEXEC);
  EXPECT_EQ(flock(file, LOCK_EX | LOCK_NB), 0);
  ::close(file);
}

TEST_F(StoreInProcess, PartsMergeInAnyOrder) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> whole = undisturbed(loaded);
  for (const std::uint32_t i : {1U, 2U, 3U, 4U}) {
    Store store = Store::create(at("part-" + std::to_string(i)), loaded, {i, 4});
    CompiledDesigns designs(loaded);
    StudyLeader leader(designs, &store, {i, 4}, {});
    EXPECT_TRUE(run_on_threads(leader, designs, 2, kNever));
    // A part of everything, and not more than there is.
    EXPECT_GT(leader.progress().blocks_done, 0u);
    EXPECT_EQ(leader.progress().blocks_done, *leader.progress().blocks_at_most);
  }
  std::vector<Store> parts;
  for (const char* i : {"3", "1", "4", "2", "1"}) {
    parts.push_back(Store::open(at(std::string("part-") + i), Store::Access::read));
  }
  merge_stores(at("all.db"), parts, {});
  EXPECT_EQ(figures_in(loaded, Store::open(at("all.db"), Store::Access::read)), whole);
}

TEST_F(StoreInProcess, HasTheFilesThatItWasBegunWith) {
  const auto write = [&](const char* name, const char* text) { std::ofstream(at(name)) << text; };
  write("slow.csv", "2d\n3d\n");
  write("fast.csv", "2h\n4h\n9h\n");
  write(
      "base.yaml",
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  web: {kind: node, failures: {f: {mttf: 30d, time_to_repair: empirical(file=slow.csv)}}}\n"
      "groups: {all: {policy: active_active, members: web}}\n"
      "services: {site: {from: users, through: all}}\n");
  write("repair.yaml",
        "nines-study: 1\n"
        "topology: base.yaml\n"
        "factors: {repair: {path: components.web.failures.f.time_to_repair,\n"
        "                   values: [empirical(file=slow.csv), empirical(file=fast.csv)]}}\n"
        "runs: 640\n");
  LoadedStudy loaded = load_study_file(at("repair.yaml"));
  ASSERT_TRUE(loaded.study) << render(loaded);
  ASSERT_EQ(invalid_designs(loaded), "");
  const std::vector<double> whole = undisturbed(loaded);
  Store::create(at("x.db"), loaded, {});
  write("slow.csv", "5d\n");
  fs::remove(at("fast.csv"));
  {
    Store store = Store::open(at("x.db"), Store::Access::write);
    const LoadedStudy again = load_study(store.texts());
    ASSERT_TRUE(again.study) << render(again);
    CompiledDesigns designs(again);
    StudyLeader leader(designs, &store, {}, {});
    EXPECT_TRUE(run_on_threads(leader, designs, 2, kNever));
    EXPECT_EQ(figures_in(again, store), whole);
  }
  // Begun now it is another study, though all texts are the same.
  write("fast.csv", "2h\n4h\n9h\n");
  LoadedStudy changed = load_study_file(at("repair.yaml"));
  ASSERT_EQ(invalid_designs(changed), "");
  const Store other = Store::create(at("y.db"), changed, {});
  EXPECT_THROW(
      merge_stores(at("all.db"), {other, Store::open(at("x.db"), Store::Access::read)}, {}),
      StoreError);
}

/// A store of an earlier release, which has no word on doubt, ends where that release ended it.
TEST(Stores, KeepTheRuleByWhichTheyStop) {
  const test::Folder folder;
  const std::string path = folder / "x.db";
  const LoadedStudy loaded = load_study_file((kFiles / "precise.yaml").string());
  Store::create(path, loaded, {});
  const auto ends_in_doubt = [&] {
    const LoadedStudy again = load_study(Store::open(path, Store::Access::read).texts());
    return again.study->campaign.ends_in_doubt;
  };
  EXPECT_FALSE(ends_in_doubt());
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open(path.c_str(), &database), SQLITE_OK);
  ASSERT_EQ(
      sqlite3_exec(database, "DELETE FROM study WHERE key = 'precise'", nullptr, nullptr, nullptr),
      SQLITE_OK);
  sqlite3_close(database);
  EXPECT_TRUE(ends_in_doubt());
}

/// The runs have seen no fire. A store of an earlier release keeps the interval that it had.
TEST(Stores, WidenDifferencesByWarningsUnlessTheyAreOlder) {
  const auto is_sure = [](bool is_new) {
    StudyTexts texts;
    texts.path = "test.yaml";
    texts.topology_path = "base.yaml";
    texts.text = R"(nines-study: 1
topology: base.yaml
runs: 640
factors: {repair: {path: components.n.failures.crash.mttr, values: [2s, 3s]}})";
    texts.topology_text = R"(nines: 1
components:
  users: {kind: client}
  n: {kind: node, failures: {crash: {mttf: 9d, mttr: 2s}, fire: {mttf: 200000y, mttr: 200d}}}
groups: {g: {policy: active_active, members: n}}
services: {s: {from: users, through: g}})";
    texts.warnings_widen_differences = is_new;
    const LoadedStudy loaded = load_study(std::move(texts));
    const test::Folder folder;
    Store store = Store::create(folder / "x.db", loaded, {});
    CompiledDesigns designs(loaded);
    StudyLeader leader(designs, &store, {}, {});
    EXPECT_TRUE(run_on_threads(leader, designs, 1, std::atomic<bool>(false)));
    return answer_of(designs, store).designs.at(1).differences.front().sure();
  };
  EXPECT_FALSE(is_sure(true));
  EXPECT_TRUE(is_sure(false));
}

/// What leaves a process comes back the same, for every topology of the library.
TEST(Summaries, AreTheSameAfterAWayAsBytes) {
  for (const std::string& name : library_names()) {
    const Loaded loaded = load_topology_file(library_path(name));
    const auto system = compile(*loaded.topology);
    const auto again = compile(*loaded.topology);
    Campaign campaign = campaign_for(*loaded.topology);
    campaign.horizon_s = 30 * 86400.0;
    const WarmUp none = prepare(*system, campaign);
    const auto worker = make_worker(*system, campaign, none);
    const std::atomic<bool> never{false};
    Outcome direct;
    Outcome by_bytes;
    LawsInUse laws;
    for (std::uint32_t b = 0; b < 2; ++b) {
      const auto block = worker->block(b * kRunsPerBlock, 16, never);
      const auto& summary = static_cast<const RunsSummary&>(*block.summary);
      direct.summary.merge(summary);
      add_laws(laws.fresh(summary, system->services), again->services);
      const std::string bytes = to_bytes(summary);
      const RunsSummary read = from_bytes(bytes);
      EXPECT_EQ(to_bytes(read), bytes) << name;
      by_bytes.summary.merge(read);
    }
    const auto a = figures_of(estimate(*system, campaign, direct));
    const auto b = figures_of(estimate(*again, campaign, by_bytes));
    ASSERT_EQ(a.size(), b.size()) << name;
    for (std::size_t i = 0; i < a.size(); ++i) {
      EXPECT_EQ(a[i].measure, b[i].measure) << name;
      EXPECT_EQ(a[i].estimate.value, b[i].estimate.value) << name << ' ' << a[i].measure;
      EXPECT_EQ(a[i].estimate.high, b[i].estimate.high) << name << ' ' << a[i].measure;
    }
  }
}

TEST(Summaries, ThatAreDamagedAreRefused) {
  const Loaded loaded = load_topology_file((kFiles / "pair.yaml").string());
  const auto system = compile(*loaded.topology);
  const Campaign campaign = campaign_for(*loaded.topology);
  const WarmUp none = prepare(*system, campaign);
  const std::atomic<bool> never{false};
  const auto block = make_worker(*system, campaign, none)->block(0, 4, never);
  const std::string bytes = to_bytes(static_cast<const RunsSummary&>(*block.summary));
  EXPECT_THROW(from_bytes(bytes.substr(0, bytes.size() - 1)), std::runtime_error);
  EXPECT_THROW(from_bytes(bytes + "x"), std::runtime_error);
  EXPECT_THROW(from_bytes(""), std::runtime_error);
  // Whatever else is wrong: refused or read, never worse.
  std::mt19937 random(1);
  for (int i = 0; i < 2000; ++i) {
    std::string wrong = bytes;
    wrong[random() % wrong.size()] = static_cast<char>(random());
    try {
      from_bytes(wrong);
    } catch (const std::runtime_error&) {
    }
  }
}

}  // namespace
}  // namespace nines::store_test
