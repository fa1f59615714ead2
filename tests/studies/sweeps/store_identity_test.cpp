// Tests that a store recognises its inputs by their meaning, and its file under any name.
#include <sqlite3.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "studies/sweeps/store/store.hpp"
#include "tests/support/program.hpp"

namespace nines::test::store_identity_test {
namespace {

class StoreIdentity : public testing::Test {
 protected:
  void SetUp() override {
    write_topology("mttf: 10d, mttr: 1h");
    std::ofstream(folder_ / "study.yaml")
        << "nines-study: 1\ntopology: t.yaml\nruns: 128\nobjectives: {availability: 90 %}\n"
           "factors: {\"re\\epair\": {choices: {slow: {n.cost.run: 1 USD/month}, fast: "
           "{n.failures.f.mttr: 1min, n.cost.run: 2 USD/month}}}}\n";
  }
  void write_topology(const std::string& failure) {
    std::ofstream(folder_ / "t.yaml")
        << "nines: 1\ncomponents: {users: {kind: client}, n: {kind: node, failures: {f: {"
        << failure
        << "}}}}\ngroups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, "
           "through: g}}\n";
  }
  CommandResult run(const std::string& command, const std::string& store = "a.db") {
    return run_nines_cli(command + " " + folder_ / "study.yaml" + " --store " + folder_ / store);
  }

  TempDir folder_;
};

TEST(StoredStudy, LoadsWithAKeyThatAFileMayNoLongerHave) {
  StudySourceTexts texts;
  texts.study_text = "nines-study: 1\ntopology: t.yaml\n";
  texts.topology_path = "t.yaml";
  texts.topology_text =
      "nines: 1\n"
      "components: {ups: {mttf: 5y, mttr: 1d, capacity: 10/s}, web: {mttf: 1y, mttr: 1h}}\n"
      "services: {site: {through: web, depends_on: ups, workload: {reads: 5/s}}}\n";
  EXPECT_FALSE(load_study(texts).study);
  EXPECT_TRUE(load_study_as_stored(texts).study);
}

TEST_F(StoreIdentity, SurvivesARewordingButNotAnotherValue) {
  for (const auto& [command, store] : {std::pair{"study run", "a.db"}, {"plan", "b.db"}}) {
    write_topology("mttf: 10d, mttr: 1h");
    const CommandResult first = run(command, store);
    ASSERT_EQ(first.exit_code, 0) << first.stderr_text;
    write_topology("mttr: 60min,  # measured\n  mttf: 240h");
    std::ofstream(folder_ / "study.yaml", std::ios::app) << "# a comment\n";
    EXPECT_EQ(run(command, store).exit_code, 0) << command;
    EXPECT_TRUE(Store::open(folder_ / store, Store::Access::read).archive_numbers().empty());
    write_topology("mttf: 11d, mttr: 1h");
    EXPECT_EQ(run(command, store).exit_code, 4) << command;
  }
}

TEST_F(StoreIdentity, KeepsASecondWriterOutUnderAnyName) {
  ASSERT_EQ(run("study run").exit_code, 0);
  std::filesystem::create_symlink(folder_ / "a.db", folder_ / "symbolic.db");
  std::filesystem::create_hard_link(folder_ / "a.db", folder_ / "hard.db");
  const Store writer = Store::open(folder_ / "a.db", Store::Access::write);
  for (const char* name : {"symbolic.db", "hard.db"})
    EXPECT_THROW(Store::open(folder_ / name, Store::Access::write), StoreError) << name;
}

TEST_F(StoreIdentity, ExportsTheSavedFiguresUnlessAskedToRecompute) {
  ASSERT_EQ(run("study run").exit_code, 0);
  sqlite3* database = nullptr;
  sqlite3_open((folder_ / "a.db").c_str(), &database);
  sqlite3_exec(database,
               "update estimate set value = 4321.5 where measure = 'outages_per_year'; update "
               "design set build = 'older'",
               nullptr, nullptr, nullptr);
  sqlite3_close(database);
  const std::string command = "study export --csv " + folder_ / "a.db";
  EXPECT_NE(run_nines_cli(command).stdout_text.find(",4321.5,"), std::string::npos);
  EXPECT_EQ(run_nines_cli(command + " --recompute").stdout_text.find(",4321.5,"),
            std::string::npos);
}

TEST_F(StoreIdentity, PrintsNoControlCharacterOfAFactorName) {
  const std::string text = run("study run").stdout_text;
  EXPECT_NE(text.find("pair"), std::string::npos);
  EXPECT_EQ(text.find('\x1b'), std::string::npos);
}

TEST_F(StoreIdentity, KeepsABlockThatDiffersOnlyInItsNumberOfEventsOrByRounding) {
  ASSERT_EQ(run("study run").exit_code, 0);
  const auto archives_after = [&](const auto& edit) {
    {
      Store store = Store::open(folder_ / "a.db", Store::Access::write);
      BlockResult block = store.find_block(0, 0).value();
      RunsSummary summary = deserialize_summary(block.serialized_summary);
      edit(summary);
      block.serialized_summary = serialize_summary(summary);
      store.delete_design_results(0);
      store.add_blocks({block});
    }
    EXPECT_EQ(run("study run").exit_code, 0);
    return Store::open(folder_ / "a.db", Store::Access::read).archive_numbers().size();
  };
  EXPECT_EQ(archives_after([](RunsSummary& s) { ++s.event_count; }), 0U);
  const auto round_otherwise = [](RunsSummary& s) {
    double& downtime_s = s.services[0].downtime_and_outage_sums.x;
    ASSERT_GT(downtime_s, 0.0);
    downtime_s *= 1.0 + 1e-14;
  };
  EXPECT_EQ(archives_after(round_otherwise), 0U);
  EXPECT_EQ(archives_after([](RunsSummary& s) { ++s.services[0].downtime_and_outage_sums.x; }), 1U);
}

}  // namespace
}  // namespace nines::test::store_identity_test
