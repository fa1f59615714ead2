// Tests that old and standard spellings mean the same, and that the field's terms get a hint.
#include <algorithm>
#include <regex>

#include <gtest/gtest.h>

#include "topologies/editing/what_if.hpp"

namespace nines::test::spellings_test {
namespace {

/// Uses every key that has two spellings, and names that look like such keys.
constexpr const char* kOldSpellings = R"(nines: 1
domains: {az-1: {}, az-2: {}}
components:
  users: {kind: client}
  feed-[1..2]: {kind: node, failures: {takeover: {mttf: 1y, mttr: 1h}}}
  web-[1..4]: {kind: node, capacity: 100/s, needs_any: [feed-1, feed-2],
               domain: {spread: [az-1, az-2]}, failures: {crash: {mttf: 1y, mttr: 1h}}}
  db-[1..2]: {kind: node, needs: feed-1, failures: {crash: {mttf: 1y, mttr: 1h}}}
groups:
  web: {policy: active_active, members: web-*, need: 2, sessions: {copies: 2},
        scaling: {least: 2, most: 4, start: 2min}}
  db: {policy: primary_replica, members: db-*, detection: heartbeat, takeover: 30s,
       automatic: 90 %, otherwise: 20min, promotion: takeover, source: {takeover: a drill},
       replication: {mode: asynchronous, lag: 1s}}
services:
  shop: {from: users, through: [web, db], workload: {reads: 100/s, writes: 10/s, sessions: 100}}
work:
  deploy: {of: web, when: {every: 7d}, takes: 1min, bad: {share: 5 %, noticed: 5min, undone: 5min}}
objectives: {availability: 99.9 %, rpo_time: 5min, maintenance: {hours: 02:00-03:00}}
)";

std::string replaced(std::string text,
                     const std::vector<std::pair<std::string, std::string>>& changes) {
  for (const auto& [from, to] : changes) text = std::regex_replace(text, std::regex(from), to);
  return text;
}

std::string with_standard_spellings() {
  return replaced(kOldSpellings, {{"needs_any:", "depends_on_any:"},
                                  {"needs:", "depends_on:"},
                                  {"need:", "min_healthy:"},
                                  {"copies:", "replicas:"},
                                  {"least:", "min:"},
                                  {"most:", "max:"},
                                  {"takeover: ([3a])", "failover: $1"},
                                  {"promotion: takeover", "promotion: failover"},
                                  {"otherwise:", "manual_failover:"},
                                  {"undone:", "rollback:"},
                                  {"\nwork:", "\nmaintenance:"}});
}

/// Returns the input hash, after checking that there is no error or warning about a spelling.
std::string hash_of(const std::string& text, const std::vector<std::string>& assignments = {}) {
  const LoadResult loaded =
      apply_what_if(load_topology("test.yaml", text, {}), {assignments, {}}).loaded;
  if (!loaded.topology)
    return ADD_FAILURE() << format_diagnostics(loaded.errors, loaded.source), "";
  EXPECT_TRUE(loaded.topology->resolved_document->unused_citation_warnings.empty());
  return loaded.topology->input_hash;
}

std::string first_hint(const std::string& text) {
  const LoadResult loaded = load_topology("test.yaml", text, {});
  return loaded.errors.empty() ? "no error" : loaded.errors.front().hint.text.english();
}

TEST(Spellings, BothGiveTheSameInputHash) {
  EXPECT_EQ(hash_of(kOldSpellings), hash_of(with_standard_spellings()));
}

TEST(Spellings, OldScriptedFaultsMeanTheSame) {
  const std::string base =
      "nines: 1\ncomponents: {a: {kind: node}}\nservices: {s: {through: a}}\nfaults:\n";
  for (const auto& [old, current] : std::vector<std::pair<std::string, std::string>>{
           {"component: a, at: 2d", "of: a, when: {at: 2d}"},
           {"component: a, at: 2d, every: 30d, phase: 1h",
            "of: a, when: {first: 2d, every: 30d, phase: 1h}"},
           {"of: a, when: {every: 7d, day: sat}", "of: a, when: {every: 7d, days: sat}"}}) {
    const auto with_fault = [&](const std::string& keys) {
      return fmt::format("{}  - {{{}, for: 1h}}\n", base, keys);
    };
    EXPECT_EQ(hash_of(with_fault(old)), hash_of(with_fault(current))) << old;
  }
  EXPECT_FALSE(
      load_topology("test.yaml", base + "  - {of: a, at: 1d, when: {at: 2d}, for: 1h}\n", {})
          .topology);
}

TEST(Spellings, APathMayUseEitherSpellingOnEitherFile) {
  const std::string expected = hash_of(replaced(
      kOldSpellings,
      {{"takeover: 30s", "takeover: 5s"}, {"takes: 1min", "takes: 2min"}, {"most: 4", "most: 3"}}));
  for (const std::string& text : {std::string(kOldSpellings), with_standard_spellings()}) {
    EXPECT_EQ(hash_of(text, {"db.takeover=5s", "work.deploy.takes=2min", "web.scaling.most=3"}),
              expected);
    EXPECT_EQ(hash_of(text, {"db.failover=5s", "maintenance.deploy.takes=2min",
                             "web.scaling={least: 2, most: 4, start: 2min}", "web.scaling.max=3"}),
              expected);
  }
}

TEST(Spellings, APathStillFindsAnEntryThatIsCalledMaintenance) {
  const std::string text = replaced(kOldSpellings, {{"deploy:", "maintenance:"}});
  EXPECT_EQ(hash_of(text, {"maintenance.takes=2min"}),
            hash_of(replaced(text, {{"takes: 1min", "takes: 2min"}})));
}

TEST(Spellings, InputPathsHaveTheStandardSpelling) {
  const LoadResult loaded = load_topology("test.yaml", kOldSpellings, {});
  ASSERT_TRUE(loaded.topology);
  const auto& inputs = loaded.topology->resolved_document->inputs;
  const auto input = std::ranges::find(inputs, "groups.db.failover", &NumericModelInput::key_path);
  ASSERT_NE(input, inputs.end());
  EXPECT_EQ(input->citation, "a drill");
}

TEST(Spellings, ActivePassiveIsActiveStandby) {
  const auto with_policy = [](const std::string& policy) {
    return "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node}, b: {kind: node}}\n"
           "groups: {pair: {policy: " +
           policy +
           ", members: [a, b], detection: perfect, takeover: 5s}}\n"
           "services: {s: {from: users, through: pair}}\n";
  };
  EXPECT_EQ(hash_of(with_policy("active_passive")), hash_of(with_policy("active_standby")));
}

TEST(Spellings, EverydayWordsGetTheValueToWrite) {
  const std::string valid =
      "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node}, b: {kind: node}}\n"
      "groups: {g: {policy: active_standby, members: [a, b], detection: perfect, failover: 5s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "maintenance: {patch: {of: g, when: {every: 7d}, takes: 1h}}\n"
      "objectives: {availability: 99.9 %, window: 30d}\n";
  const auto hint_after = [&](const char* old_text, const char* new_text) {
    return first_hint(replaced(valid, {{old_text, new_text}}));
  };
  EXPECT_EQ(hint_after("kind: node", "kind: vm"), "did you mean 'node'?");
  EXPECT_EQ(hint_after(R"(\{every: 7d\})", "monthly"), "write {every: 30d}");
  EXPECT_EQ(hint_after("every: 7d", "every: nightly"), "write 1d");
  EXPECT_EQ(hint_after("window: 30d", "window: quarter"), "write 90d");
  EXPECT_EQ(hint_after("99.9 %", "99.9% per quarter"),
            "write 99.9%; set the period of an SLO with window: 90d");
  EXPECT_NE(hint_after("failover: 5s", "failover: manual").find("automatic: 0 %"),
            std::string::npos);
}

TEST(Spellings, AnErrorNamesTheKeyAsWritten) {
  const LoadResult loaded =
      load_topology("test.yaml",
                    "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node}}\n"
                    "groups: {g: {policy: active_active, members: a, need: 2}}\n"
                    "services: {s: {from: users, through: g}}\nobjectives: {rpo: 5min}\n",
                    {});
  ASSERT_EQ(loaded.errors.size(), 2u);
  EXPECT_TRUE(loaded.errors[0].message.english().starts_with("'need' is 2"))
      << loaded.errors[0].message.english();
  EXPECT_TRUE(loaded.errors[1].message.english().starts_with("'rpo' has no"))
      << loaded.errors[1].message.english();
}

TEST(Spellings, AnRpoMayBeADuration) {
  EXPECT_EQ(hash_of(replaced(kOldSpellings, {{"rpo_time:", "rpo:"}})), hash_of(kOldSpellings));
}

TEST(Spellings, OneKeyInBothSpellingsIsAnError) {
  EXPECT_EQ(first_hint(replaced(kOldSpellings, {{"need: 2", "need: 2, min_healthy: 3"}})),
            "leave it out");
}

TEST(Spellings, TermsOfTheFieldGetAHintWithOurKey) {
  EXPECT_EQ(first_hint(replaced(kOldSpellings, {{"objectives:", "slo:"}})),
            "did you mean 'objectives'?");
  EXPECT_EQ(first_hint(replaced(kOldSpellings, {{"domain:", "az:"}})), "did you mean 'domain'?");
  EXPECT_EQ(first_hint(replaced(kOldSpellings, {{"takeover: 30s", "failovr: 30s"}})),
            "did you mean 'failover'?");
}

TEST(SpreadPatterns, StandForTheMatchingDomains) {
  const std::string with_pattern = replaced(kOldSpellings, {{R"(\[az-1, az-2\])", "az-*"}});
  const auto domains_of = [](const LoadResult& loaded) {
    std::vector<std::vector<std::size_t>> domains;
    EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
    if (!loaded.topology) return domains;
    for (const TopologyComponent& c : loaded.topology->components)
      domains.push_back(c.failure_domains);
    return domains;
  };
  const auto expected = domains_of(load_topology("test.yaml", kOldSpellings, {}));
  EXPECT_EQ(domains_of(load_topology("test.yaml", with_pattern, {})), expected);
  // Here the four servers are separate entries, so the assignment itself must rotate the domains.
  const std::string separate = replaced(
      kOldSpellings,
      {{R"(  web-\[1..4\]: (\{.*\n.*\n))", "  web-1: $1  web-2: $1  web-3: $1  web-4: $1"}});
  EXPECT_EQ(domains_of(apply_what_if(load_topology("test.yaml", separate, {}),
                                     {{"web-*.domain={spread: az-*}"}, {}})
                           .loaded),
            expected);
}

}  // namespace
}  // namespace nines::test::spellings_test
