// Tests the review and its wording, on chains of servers whose failed requests have a closed form.
#include "studies/planning/review/review.hpp"

#include <algorithm>
#include <atomic>
#include <cmath>
#include <map>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/planning/review/review.hpp"
#include "studies/report/json/review_json.hpp"
#include "studies/report/review/review_page.hpp"
#include "tests/support/page_media.hpp"

namespace nines::review_test {
namespace {

using report::Language;

/// A tier of independent servers, one of which is enough. Without detection, failover is instant.
struct Tier {
  std::string name;
  double failures_per_year;
  double repair_min;
  std::string entry = "shop";
  int servers = 1;
  std::string mttf_range = {};
};

struct TierEdit {
  std::string id;
  std::string tier;
  double repair_min = 0.0;  ///< 0: unchanged
  int servers = 0;          ///< 0: unchanged
  std::string follows = {};
};

std::string tiers_yaml(const std::vector<Tier>& tiers) {
  std::string components, groups, services;
  std::map<std::string, std::vector<std::string>> tiers_by_entry;
  for (const Tier& tier : tiers) {
    components += fmt::format(
        "  {}-[1..{}]: {{kind: node, failures: {{crash: {{mttf: {}d{}, mttr: {}min}}}}}}\n",
        tier.name, tier.servers, 365.0 / tier.failures_per_year, tier.mttf_range, tier.repair_min);
    groups += fmt::format("  {0}: {{policy: active_active, members: {0}-*}}\n", tier.name);
    tiers_by_entry[tier.entry].push_back(tier.name);
  }
  for (const auto& [entry, names] : tiers_by_entry) {
    services += fmt::format("  {}: {{from: users, through: [{}], workload: {{reads: 10/s}}}}\n",
                            entry, join(names, ", "));
  }
  return fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n{}groups:\n{}services:\n{}",
                     components, groups, services);
}

/// Returns what an importer would, for a configuration of these tiers and candidate changes.
ImportResult import_of(const std::vector<Tier>& tiers, const std::vector<TierEdit>& edits) {
  ImportResult imported{.sources = {SourceText("shop.conf", "")},
                        .topology_yaml = tiers_yaml(tiers),
                        .summary = {.read = "tiers"}};
  for (const TierEdit& edit : edits) {
    imported.candidate_changes.push_back({.id = edit.id,
                                          .locations = {{edit.tier, "shop.conf", 7}},
                                          .title = verbatim(edit.id),
                                          .finding = Message("{} is weak", edit.tier),
                                          .edit = Message("`{}`", edit.id),
                                          .rests_on = "a guess: one crash",
                                          .follows = edit.follows});
  }
  imported.topology_yaml_with = [=](const std::vector<std::string>& ids) {
    std::vector<Tier> changed = tiers;
    for (const TierEdit& edit : edits) {
      if (!contains(ids, edit.id)) continue;
      Tier& tier = *std::ranges::find(changed, edit.tier, &Tier::name);
      if (edit.repair_min != 0.0) tier.repair_min = edit.repair_min;
      if (edit.servers != 0) tier.servers = edit.servers;
    }
    return tiers_yaml(changed);
  };
  return imported;
}

const ReviewedChange& change_named(const Review& review, const std::string& id) {
  const auto found =
      std::ranges::find(review.changes, id, [](const ReviewedChange& c) { return c.change.id; });
  if (found == review.changes.end()) throw std::out_of_range(id);
  return *found;
}

/// Expects `exact_min` within five standard errors of an estimate that is known to about 5 %.
void expect_minutes(const Estimate& estimate_s, double exact_min) {
  const double half_width_min = (estimate_s.high - estimate_s.low) / 120.0;
  EXPECT_NEAR(estimate_s.value / 60.0, exact_min, 2.5 * half_width_min);
  EXPECT_LT(half_width_min, std::max(1.0, 0.05 * std::fabs(exact_min)));
}

std::string plain_text(const Review& review, const ImportResult& imported,
                       Language language = Language::english) {
  const report::Page page = report::review_page(review, imported, language);
  if (!review.entries.empty()) test::expect_same_figures_in_each_medium(page);
  return page_text(page, report::AnsiStyle(false));
}

/// Returns the first labelled line of the first section: the place of an advice, or another change.
std::string first_line(const Review& review, const ImportResult& imported) {
  const report::Page page = report::review_page(review, imported, Language::english);
  const report::Block& block = std::get<report::Section>(page.blocks.at(1)).blocks.at(0);
  return std::get<report::LabelledLines>(block).at(0).text.words;
}

void expect_phrases(const std::string& text, const std::vector<std::string>& phrases) {
  for (const std::string& phrase : phrases)
    EXPECT_NE(text.find(phrase), std::string::npos) << phrase << " is not in\n" << text;
}

/// Fails for 10 × 12 + 20 × 4 + 10 × 2 + 2 × 1 = 222 minutes a year.
ImportResult shop_with_four_tiers() {
  return import_of({{"cache", 10, 12}, {"web", 20, 4}, {"db", 10, 2}, {"mail", 2, 1}},
                   {{.id = "second-mail", .tier = "mail", .servers = 2},
                    {.id = "second-web", .tier = "web", .servers = 2},
                    {.id = "third-web", .tier = "web", .servers = 3, .follows = "second-web"},
                    {.id = "slow-db", .tier = "db", .repair_min = 5},
                    {.id = "fast-cache", .tier = "cache", .repair_min = 1}});
}

TEST(Review, SaysIfTheFirstAdviceDependsOnAGuessedRate) {
  const auto review_text = [](const std::string& range) {
    const ImportResult imported =
        import_of({{"cache", 10, 12, "shop", 1, range}, {"web", 20, 4}},
                  {{.id = "second-web", .tier = "web", .servers = 2},
                   {.id = "fast-cache", .tier = "cache", .repair_min = 1}});
    return plain_text(review_configuration(imported), imported);
  };
  // A fast cache saves 110 min, and 40 min at 100 days. A second web server saves 80 min.
  expect_phrases(review_text(" (30d..100d)"), {"The first advice rests on a guess", "100d"});
  EXPECT_EQ(review_text(" (10d..45d)").find("The first advice"), std::string::npos);
}

TEST(Review, RanksChangesByWhatEachSavesAlone) {
  const ImportResult imported = shop_with_four_tiers();
  const Review review = review_configuration(imported);
  ASSERT_EQ(review.entries.size(), 1U);
  expect_minutes(review.entries[0].failed_s, 222);
  expect_minutes(review.entries[0].failed_with_changes_s.value(), 32);
  const std::vector<std::tuple<std::string, ChangeVerdict, double>> expected{
      {"fast-cache", ChangeVerdict::advised, 110},
      {"second-web", ChangeVerdict::advised, 80},
      {"second-mail", ChangeVerdict::little_gain, 2},
      {"third-web", ChangeVerdict::little_gain, 0},
      {"slow-db", ChangeVerdict::worse, -30}};
  ASSERT_EQ(review.changes.size(), expected.size());
  for (std::size_t i = 0; i < expected.size(); ++i) {
    const auto& [id, verdict, saved_min] = expected[i];
    EXPECT_EQ(review.changes[i].change.id, id);
    EXPECT_EQ(review.changes[i].verdict, verdict) << id;
    expect_minutes(review.changes[i].saved_s[0], saved_min);
  }
  expect_phrases(plain_text(review, imported),
                 {"shop is down for 22", "a year; with these two changes, 3",
                  " min a year: cache is weak (95 % CI ", "where         shop.conf:7\n",
                  "write         `fast-cache`\n", "rests on      a guess: one crash\n",
                  "second-mail (mail): 2 min; third-web (web): ", "slow-db (db): 30 min more"});
  Review translatable = review;
  for (auto& reviewed : translatable.changes) reviewed.change.finding = "the client";
  expect_phrases(plain_text(translatable, imported, Language::korean),
                 {"중단 시간은 연간 22", "클라이언트"});
}

TEST(Review, AdvisesOnlyTheBetterOfTwoCuresForOneCause) {
  const ImportResult imported =
      import_of({{"web", 10, 10}, {"db", 10, 2}}, {{.id = "fast", .tier = "web", .repair_min = 4},
                                                   {.id = "second", .tier = "web", .servers = 2}});
  const Review review = review_configuration(imported);
  EXPECT_EQ(change_named(review, "second").verdict, ChangeVerdict::advised);
  EXPECT_EQ(change_named(review, "fast").verdict, ChangeVerdict::overlaps);
  expect_minutes(change_named(review, "fast").saved_s[0], 60);
  expect_minutes(review.entries[0].failed_with_changes_s.value(), 20);
  expect_phrases(plain_text(review, imported), {"with this change, 20 min", "Not needed"});
}

TEST(Review, JudgesASmallerChangeAgainstWhatTheBetterOnesLeave) {
  const Review review = review_configuration(import_of(
      {{"web", 20, 50}, {"db", 10, 2}},
      {{.id = "db", .tier = "db", .servers = 2}, {.id = "web", .tier = "web", .servers = 2}}));
  EXPECT_EQ(change_named(review, "db").verdict, ChangeVerdict::advised);
}

TEST(Review, MeasuresAChangeOnTopOfTheOneThatItFollows) {
  const ImportResult imported = import_of(
      {{"web", 10, 10}}, {{.id = "fast", .tier = "web", .repair_min = 7},
                          {.id = "faster", .tier = "web", .repair_min = 1, .follows = "fast"}});
  const Review review = review_configuration(imported);
  expect_minutes(change_named(review, "fast").saved_s[0], 30);
  expect_minutes(change_named(review, "faster").saved_s[0], 60);
  EXPECT_EQ(change_named(review, "faster").verdict, ChangeVerdict::advised);
  expect_phrases(plain_text(review, imported), {"on top of     fast\n", "two changes, 10 min"});
}

TEST(Review, AdvisesAUselessPrerequisiteOnlyAsPartOfTheChangeThatNeedsIt) {
  const ImportResult imported = import_of(
      {{"web", 10, 10}}, {{.id = "slow", .tier = "web", .repair_min = 12},
                          {.id = "second", .tier = "web", .servers = 2, .follows = "slow"}});
  const Review review = review_configuration(imported);
  EXPECT_NE(change_named(review, "slow").verdict, ChangeVerdict::advised);
  EXPECT_TRUE(change_named(review, "second").includes_prerequisites);
  expect_minutes(change_named(review, "second").saved_s[0], 100);
  expect_phrases(plain_text(review, imported), {"first write   `slow`", "change, under 1 min"});
}

TEST(Review, AdvisesAtMostFiveChanges) {
  std::vector<Tier> tiers;
  std::vector<TierEdit> edits;
  for (int i = 0; i < 6; ++i) {
    tiers.push_back({fmt::format("tier{}", i), 10, 3.0 + i});
    edits.push_back({.id = tiers.back().name, .tier = tiers.back().name, .servers = 2});
  }
  const Review review = review_configuration(import_of(tiers, edits));
  EXPECT_EQ(review.changes[4].verdict, ChangeVerdict::advised);
  EXPECT_EQ(review.changes[5].verdict, ChangeVerdict::over_limit);
  EXPECT_EQ(review.changes[5].change.id, "tier0");
  expect_minutes(review.entries[0].failed_with_changes_s.value(), 30);
}

TEST(Review, SaysWhoseMinutesAChangeSaves) {
  const ImportResult imported = import_of({{"web", 10, 1, "admin"}, {"db", 10, 50, "shop"}},
                                          {{.id = "web", .tier = "web", .servers = 2}});
  const Review review = review_configuration(imported);
  EXPECT_EQ(review.entries[0].name, "shop");
  EXPECT_EQ(review.changes[0].verdict, ChangeVerdict::advised);
  EXPECT_EQ(review.changes[0].main_entry, 1U);
  expect_minutes(review.changes[0].saved_s[1], 10);
  expect_phrases(plain_text(review, imported),
                 {", admin for 10 min; with", "admin, of its 10 min"});
}

TEST(Review, CreditsAChangeToTheEntryThatStillNeedsItAfterTheBetterOne) {
  ImportResult imported = import_of({}, {{.id = "both", .tier = ""}, {.id = "shop", .tier = ""}});
  imported.topology_yaml_with = [](const std::vector<std::string>& ids) {
    const bool is_fast = contains(ids, "both");
    return tiers_yaml({{"web", 10, is_fast ? 2.0 : 10.0, "shop", contains(ids, "shop") ? 2 : 1},
                       {"db", 10, is_fast ? 1.0 : 3.0, "admin"}});
  };
  imported.topology_yaml = imported.topology_yaml_with({});
  const Review review = review_configuration(imported);
  const ReviewedChange both = change_named(review, "both");
  EXPECT_EQ(both.verdict, ChangeVerdict::advised);
  EXPECT_EQ(review.entries[both.main_entry].name, "admin");
}

TEST(Review, SaysThatNothingIsWorthChanging) {
  const ImportResult imported =
      import_of({{"web", 10, 5, "shop", 2}}, {{.id = "third", .tier = "web", .servers = 3}});
  const Review review = review_configuration(imported);
  EXPECT_FALSE(review.entries[0].failed_with_changes_s);
  expect_phrases(plain_text(review, imported), {"under 1 min a year; no change that nines tried"});
  const ImportResult without_changes = import_of({{"web", 10, 5}}, {});
  const Review empty = review_configuration(without_changes);
  expect_minutes(empty.entries[0].failed_s, 50);
  expect_phrases(plain_text(empty, without_changes), {"nines has no change to suggest"});
}

TEST(Review, FindsACauseThatStrikesOnceInThirtyFiveYears) {
  const Review review = review_configuration(
      import_of({{"region", 1.0 / 35, 350}}, {{.id = "second", .tier = "region", .servers = 2}}));
  EXPECT_EQ(review.changes[0].verdict, ChangeVerdict::advised);
  expect_minutes(review.changes[0].saved_s[0], 10);
}

TEST(Review, DoesNotCallAGainSmallThatTooFewRunsCannotSee) {
  const ImportResult imported =
      import_of({{"region", 1e-3, 10'000}}, {{.id = "second", .tier = "region", .servers = 2}});
  const Review review = review_configuration(imported, {.effort = 1e-9});
  EXPECT_EQ(review.changes[0].verdict, ChangeVerdict::unclear);
  EXPECT_GT(review.changes[0].saved_s[0].high, 600.0);
  expect_phrases(plain_text(review, imported), {"no change was shown", "Unclear"});
}

TEST(Review, IntervalsOfSavingsFromFewLongOutagesHoldTheirLevel) {
  ImportResult imported = import_of({{"web", 0.03, 200}}, {{.id = "other", .tier = "web"}});
  imported.topology_yaml_with = [](const std::vector<std::string>& ids) {
    return tiers_yaml({ids.empty() ? Tier{"web", 0.03, 200} : Tier{"other", 0.5, 2}});
  };
  constexpr std::uint64_t kTrials = 200;
  int covered = 0;
  for (std::uint64_t seed = 1; seed <= kTrials; ++seed) {
    const Review review =
        review_configuration(imported, {.seed = seed, .effort = 1e-4, .workers = {1}});
    const Estimate saved_s = review.changes.at(0).saved_s.at(0);
    covered += saved_s.low <= 300.0 && 300.0 <= saved_s.high ? 1 : 0;
  }
  EXPECT_GT(covered, 0.94 * kTrials);
}

TEST(Review, AppliesSetToEveryVariantAndDoesNotStateTheReplacedGuess) {
  const ImportResult imported =
      import_of({{"web", 10, 10}}, {{.id = "fast", .tier = "web", .repair_min = 4}});
  const Review review = review_configuration(
      imported, {.what_if = {.assignments = {"web-*.failures.crash.mttf=73d"}, .removals = {}}});
  expect_minutes(review.changes[0].saved_s[0], 30);
  expect_phrases(plain_text(review, imported),
                 {"rests on      inputs that `--set` may have changed"});
  EXPECT_EQ(report::review_json(review, imported, "").find("rests_on"), std::string::npos);
}

TEST(Review, ReportsAnInvalidVariantAndMeasuresTheOthers) {
  const ImportResult imported =
      import_of({{"web", 10, 10}}, {{.id = "broken", .tier = "web", .repair_min = -1},
                                    {.id = "second", .tier = "web", .servers = 2}});
  const Review review = review_configuration(imported);
  EXPECT_EQ(review.changes[0].verdict, ChangeVerdict::advised);
  EXPECT_EQ(review.changes[1].verdict, ChangeVerdict::not_measured);
  expect_phrases(plain_text(review, imported), {"broken (web): the changed topology is invalid"});
}

TEST(Review, DoesNotDependOnTheNumberOfThreads) {
  const ImportResult imported = shop_with_four_tiers();
  const auto json_with = [&](unsigned threads) {
    return report::review_json(review_configuration(imported, {.workers = {threads}}), imported,
                               "");
  };
  EXPECT_EQ(json_with(1), json_with(7));
}

TEST(Review, KeepsWhatIsKnownWhereverItIsInterrupted) {
  const ImportResult imported = shop_with_four_tiers();
  for (int stop_after_calls = 0; stop_after_calls < 40; stop_after_calls += 3) {
    std::atomic<bool> interrupted = stop_after_calls == 0;
    int calls = 0;
    const Review review =
        review_configuration(imported, {.workers = {1, &interrupted}}, [&](double) {
          if (++calls == stop_after_calls) interrupted = true;
        });
    if (!interrupted) break;
    EXPECT_FALSE(review.is_complete);
    EXPECT_EQ(review.changes.size(), 5U);
    expect_phrases(plain_text(review, imported), {"Stopped"});
    expect_phrases(report::review_json(review, imported, "time"), {R"("stopped_by": "time")"});
    if (stop_after_calls == 0) continue;
    ASSERT_EQ(review.entries.size(), 1U);
    EXPECT_FALSE(review.entries[0].failed_with_changes_s);
  }
}

TEST(Review, NamesTheHelmTemplateOfARenderedDocument) {
  ImportResult imported =
      import_of({{"web", 10, 10}}, {{.id = "two", .tier = "web", .servers = 2}});
  const Review review = review_configuration(imported);
  const auto place_in = [&](const std::string& text) {
    imported.sources = {SourceText("shop.conf", text + "\n\n\n\n\n\n")};
    return first_line(review, imported);
  };
  EXPECT_EQ(place_in("---\n# Source: shop/templates/web.yaml"), "shop/templates/web.yaml");
  EXPECT_EQ(place_in("# Source: shop/templates/web.yaml\n---"), "shop.conf:7");
  EXPECT_EQ(place_in("# Source: https://me:secret@example.org/templates/web"), "shop.conf:7");
}

TEST(Review, NamesAFileOnceForItsLines) {
  ImportResult imported =
      import_of({{"web", 10, 10}}, {{.id = "two", .tier = "web", .servers = 2}});
  imported.candidate_changes[0].locations = {
      {.path = "a.conf", .line = 7}, {.path = "a.conf", .line = 9}, {.path = "b.conf", .line = 9}};
  EXPECT_EQ(first_line(review_configuration(imported), imported), "a.conf:7, :9 and b.conf:9");
}

TEST(Review, NamesTheObjectsOfAChangeThatAnotherChangeAlsoWrites) {
  const CandidateChange budget{.locations = {{"a"}, {"b"}, {"c"}}, .title = {"a budget", "예산"}};
  const CandidateChange replica{.title = {"a replica", "복제본"}, .edit = {"2 and a budget", "2"}};
  Review review{.entries = {{"shop"}}};
  const auto note_after_adding = [&](const CandidateChange& change) {
    review.changes.push_back({change, ChangeVerdict::little_gain, {Estimate{0.0, 0.0, 0.0}}});
    return first_line(review, {});
  };
  EXPECT_EQ(note_after_adding(budget), "a budget: none measurable");
  expect_phrases(note_after_adding(replica), {"a budget (a and 2 "});
}

TEST(Review, MarkdownKeepsTextFromTheInputAsText) {
  ImportResult imported =
      import_of({{"web", 10, 10}}, {{.id = "two", .tier = "web", .servers = 2}});
  imported.candidate_changes[0].finding = "<img> [link](x)\n# heading";
  imported.candidate_changes[0].locations[0].path = "a`b.conf";
  const std::string markdown = page_markdown(
      report::review_page(review_configuration(imported), imported, Language::english));
  expect_phrases(markdown, {"\n#### Save ", "- **where**: a\\`b.conf:7\n", "- **write**: `two`\n"});
  for (const char* markup : {" <img>", " [link](", "\n# heading"})
    EXPECT_EQ(markdown.find(markup), std::string::npos) << markdown;
}

}  // namespace
}  // namespace nines::review_test
