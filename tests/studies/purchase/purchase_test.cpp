// Purchases beside arithmetic by hand, and what their reports say.
#include <cmath>
#include <regex>

#include "studies/report/purchase/purchase_html.hpp"
#include "tests/studies/purchase/purchases.hpp"
#include "topologies/document/write.hpp"

namespace nines::purchase_test {
namespace {

using cli::Language;

Purchase bought(const std::string& study, const std::string& base, unsigned threads = 1) {
  return plan_purchase(study_of(study, base), {.threads = threads});
}

/// The words of a report, without marks and with plain blanks.
std::string words_of(const Purchase& purchase, Language language = Language::english) {
  std::string text;
  bool in_mark = false;
  for (const char c : cli::purchase_html(purchase, language, "")) {
    if (c == '<') in_mark = true;
    if (!in_mark) text += c;
    if (c == '>') in_mark = false;
  }
  return std::regex_replace(text, std::regex("\u00a0"), " ");
}

/// Within five standard errors, of which the interval is two on each side.
void expect_about(const Estimate& e, double exact) {
  const double error = (e.high - e.low) / 4;
  EXPECT_NEAR(e.value, exact, 5 * error);
  EXPECT_LT(error, 0.02 * exact);
}

const std::string kFewRuns = "plan: {runs_at_most: 6400}\n";

const double kOneFeed_h = 8760 * 4 / (4380.0 + 4);
const double kTwoFeeds_h = kOneFeed_h * kOneFeed_h / 8760;

TEST(Purchase, OfASecondFeedPaysFromThePriceThatArithmeticGives) {
  const Purchase purchase = bought(kFeeds + kFewRuns, rack("400"));
  ASSERT_EQ(purchase.chosen, 1U);
  EXPECT_EQ(purchase.runner_up, 0U);
  EXPECT_EQ(purchase.wins_below, 0U);
  const Candidate& one = purchase.designs[0];
  const Candidate& two = purchase.designs[1];
  EXPECT_NEAR(one.costs.paid(), 2000, 1e-6);
  EXPECT_NEAR(two.costs.now, 2000, 1e-6);
  EXPECT_NEAR(two.costs.run, 4000, 1e-6);
  expect_about(one.costs.downtime, 2 * 400 * kOneFeed_h);
  expect_about(one.break_even.value_or(Estimate{}), 2000 / (kOneFeed_h - kTwoFeeds_h));
  ASSERT_EQ(two.years.size(), 2U);
  EXPECT_NEAR(two.years[0].paid, 4000, 1e-6);
  EXPECT_NEAR(two.years[1].paid, 2000, 1e-6);
  // A calm year has no cut, or cuts of less than 5 min in all: each is so short once in 48 times.
  const YearOdds odds = one.years.at(0).odds.value_or(YearOdds{});
  EXPECT_NEAR(odds.calm.value, std::exp(-2.0) * (1 + 2.0 / 48), 0.016);
  EXPECT_NEAR(odds.calm.value + odds.within.value + odds.above.value, 1.0, 1e-12);

  // With half as many cuts of the first feed the break-even is 500, above the price.
  const Assumption& cuts = purchase.assumptions.at(0);
  ASSERT_NE(purchase.first_change(cuts), nullptr);
  EXPECT_EQ(purchase.first_change(cuts)->text, "1y");
  EXPECT_EQ(purchase.first_change(cuts)->chosen, 0U);

  const std::string text = words_of(purchase);
  EXPECT_TRUE(says(text, "Buy second feed: new"));
  EXPECT_TRUE(says(text, "No second feed: 4,000 EUR less to pay in two years, but 6,"));
  EXPECT_TRUE(says(text, "time between failures, 0.5y. At 1y the choice is no second feed."));
  EXPECT_TRUE(says(
      text,
      "4 figures for failures and repairs: 1 from own records, 1 guessed, 2 without a source."));
  EXPECT_TRUE(says(text, "Approved as recommended"));
  EXPECT_TRUE(says(words_of(purchase, Language::korean), "2년 동안 4,000유로 덜 내지만"));
}

TEST(Purchase, DoesNotPayForAFeedThatAChoiceLeavesUnused) {
  const Purchase purchase =
      bought("factors: {feeds: {choices: {one: {domains.rack.needs_any: [feed-a]}, two: {}}}}\n" +
                 kFewRuns,
             rack("40"));
  ASSERT_EQ(purchase.chosen, 0U);
  EXPECT_NEAR(purchase.designs[0].costs.paid(), 2000, 1e-6);
}

/// A practice needs power and a line. Its generator starts in 19 of 20 cuts, after 30 s.
const std::string kPractice = R"(components:
  staff: {kind: client}
  grid: {kind: node, failures: {cut: {mttf: 0.5y, mttr: 3h}}}
  diesel: {kind: node, failures: {dead: {time_to_failure: never, mttr: 6h}}, cost: {buy: 5000 USD}}
  cable: {kind: node, failures: {cut: {mttf: 1y, mttr: 5h}}, cost: {run: 1000 USD/y}}
  radio: {kind: node, failures: {cut: {mttf: 0.25y, mttr: 1h}}, cost: {run: 500 USD/y}}
groups:
  power: {policy: active_standby, members: [grid, diesel], fails_on_demand: 5 %, detection: perfect,
          takeover: 30s, failback: automatic}
  line: {policy: active_active, members: [cable, radio]}
services: {files: {from: staff, through: line, needs: power, downtime_cost: 1000 USD/h}}
objectives: {availability: 99.9 %}
costs: {lifetime: 5y}
)";

TEST(Purchase, OfAGeneratorAndASecondLineCostsWhatTheirOutagesAddUpTo) {
  const std::string factors =
      "factors:\n  generator: {choices: {none: {components.diesel: none}, diesel: {}}}\n"
      "  second line: {choices: {none: {components.radio: none}, radio: {}}}\n";
  const Purchase purchase = bought(factors + kFewRuns, kPractice, 0);
  ASSERT_EQ(purchase.chosen, 3U);
  // The generator saves 6 h a year for 1,000 USD, the radio 5 h for 500: the generator goes first.
  EXPECT_EQ(purchase.wins_below, 1U);
  // A generator that does not start is repaired, or the grid returns: after 2 h on average.
  const double with_generator_h = 2 * (30.0 / 3600 + 0.05 * 2);
  const double without_h = 2 * 3;
  const std::array down_h{without_h + 5, without_h, with_generator_h + 5, with_generator_h};
  const std::array paid{5000.0, 7500.0, 10000.0, 12500.0};
  for (std::size_t d = 0; d < paid.size(); ++d) {
    EXPECT_NEAR(purchase.designs[d].costs.paid(), paid.at(d), 1e-6);
    expect_about(purchase.designs[d].costs.all, paid.at(d) + 5 * 1000 * down_h.at(d));
  }
  EXPECT_TRUE(
      says(words_of(purchase), "Second line radio alone: 5,000 USD less to pay in five years"));
}

TEST(Purchase, OfOneDesignSaysWhatWouldHelpMost) {
  const std::string text = words_of(bought(
      "factors: {all: {choices: {today: {components.diesel: none, components.radio: none}}}}\n" +
          kFewRuns,
      kPractice));
  EXPECT_TRUE(
      says(text, "Without failure of grid: down 5 h a year, within the allowance. That saves "));
  EXPECT_TRUE(says(text, "Without failure of cable: down 6 h a year"));
}

TEST(Purchase, IsTheSameOnAnyNumberOfThreads) {
  const std::string study = kFeeds + "plan: {runs_at_most: 1280}\n";
  EXPECT_EQ(words_of(bought(study, rack("900"), 1)), words_of(bought(study, rack("900"), 3)));
}

TEST(Purchase, SaysWhatMoreMoneyBuysWhereDowntimeHasNoPrice) {
  const std::string text = words_of(bought(kFeeds + kFewRuns, rack("")));
  EXPECT_TRUE(says(text, "Buy nothing"));
  EXPECT_TRUE(says(text, "downtime has no price here"));
  EXPECT_TRUE(says(text, "That pays if an hour down costs more than 2"));
}

TEST(Purchase, CountsCostsWithinTheToleranceOfAYearAsEqual) {
  const Purchase purchase =
      bought(kFeeds + "plan: {runs_at_most: 6400, cost_tolerance: 300 EUR/y}\n", rack("270"));
  EXPECT_NEAR(purchase.cost_tolerance, 300, 1e-9);
  EXPECT_TRUE(says(words_of(purchase), "It costs about as much as"));
}

TEST(Purchase, IsNotToBeSignedWithoutAnAnswer) {
  const std::string none =
      words_of(bought(kFeeds + kFewRuns + "objectives: {outages_per_year: 0.0001}\n", rack("400")));
  EXPECT_TRUE(says(none, "None of the 2 designs is enough"));
  EXPECT_TRUE(says(none, "misses the objective for interruptions a year"));
  EXPECT_FALSE(says(none, "Signature"));

  const std::string level = words_of(
      bought(kFeeds + "plan: {runs_at_most: 1280, cost_tolerance: 1 EUR/y}\n", rack("250.5")));
  EXPECT_TRUE(says(level, "Not decided yet"));
  EXPECT_TRUE(says(level, "Two of the 2 designs are still in question."));
  EXPECT_FALSE(says(level, "Signature"));

  const std::atomic<bool> at_once = true;
  const Purchase stopped = plan_purchase(study_of(kFeeds, rack("400")), {1, &at_once});
  EXPECT_TRUE(says(words_of(stopped), "Not decided yet"));
}

/// A plan errs as seldom as its confidence says, so the wrong choice is put in here.
TEST(Purchase, IsUndecidedWhereFurtherRunsContradictThePlan) {
  Purchase purchase = bought(kFeeds + "plan: {runs_at_most: 1280}\n", rack("900"));
  ASSERT_TRUE(purchase.sure && purchase.chosen == 1U);
  purchase.chosen = purchase.lead = 0;
  compare_candidates(purchase, {.threads = 1});
  EXPECT_FALSE(purchase.sure);
}

TEST(Purchase, OfOneDesignSaysWhetherItMeetsItsObjective) {
  const std::string study = "plan: {runs_at_most: 1280}\n";
  const std::string text = words_of(bought(study, rack("400")));
  EXPECT_TRUE(says(text, "Meets 99.8 %: down "));
  EXPECT_TRUE(says(text, "Accepted as it is"));
  EXPECT_TRUE(
      says(words_of(bought(study, rack("400", "objectives: {availability: 99.999999 %}\n"))),
           "Misses 99.999999 %: down "));
}

TEST(Purchase, NamesTheLimitOfAnObjectiveInServiceHours) {
  const Purchase purchase = bought(
      kFeeds + kFewRuns,
      rack("1", "objectives: {availability: 99.95 %, service_hours: {hours: 09:00-17:00}}\n"));
  const std::string text = words_of(purchase);
  EXPECT_TRUE(says(text, "availability in service hours (at least 99.95 %)"));
  EXPECT_TRUE(says(text, "Hours outside the service hours cost as much."));
  EXPECT_FALSE(says(words_of(purchase, Language::korean), "service hours"));
}

/// Cuts come at any hour, so 8 of 24 hours of them have a price. Two feeds fail so seldom that runs
/// with copies tell their downtime.
TEST(Purchase, PricesDowntimeInTheServiceHoursAlone) {
  std::string base = rack("900", "objectives: {service_hours: {hours: 09:00-17:00}}\n");
  base.insert(base.find("downtime_cost"), "downtime_cost_in: service_hours, ");
  const Purchase purchase = bought(kFeeds + kFewRuns, base);
  ASSERT_EQ(purchase.chosen, 1U);
  const Candidate& one = purchase.designs[0];
  expect_about(one.down_s, 3600 * kOneFeed_h);
  expect_about(one.costs.downtime, 2 * 900 * kOneFeed_h / 3);
  expect_about(one.break_even.value_or(Estimate{}), 3 * 2000 / (kOneFeed_h - kTwoFeeds_h));
  const Estimate& seldom = purchase.designs[1].costs.downtime;
  EXPECT_NEAR(seldom.value, 2 * 900 * kTwoFeeds_h / 3, 1.25 * (seldom.high - seldom.low));
  EXPECT_LT(seldom.high, 2 * 900 * kTwoFeeds_h / 2);
  const std::string text = words_of(purchase);
  EXPECT_TRUE(
      says(text, "900 EUR in the service hours (mon-sun 09:00-17:00), and nothing outside them."));
  EXPECT_TRUE(says(text, "No objective was set."));
}

TEST(Purchase, EscapesWhatUsersWrite) {
  const Purchase purchase = bought(
      "title: <script>a</script>\nfactors: {<script>: {choices: {<script> b: {domains.feed-b: "
      "none}, <script> c: {}}}}\nplan: {runs_at_most: 1280}\n",
      "source: <script>\n" + rack("900"));
  const std::string html = cli::purchase_html(purchase, Language::english, "<script>");
  EXPECT_FALSE(says(html, "<script"));
  EXPECT_FALSE(says(html, "http"));
  EXPECT_TRUE(says(html, "&lt;script&gt; c"));
}

std::string cluster(const std::string& cost, const std::string& failures,
                    const std::string& group) {
  return "components:\n  staff: {kind: client}\n  host-[1..9]: {kind: node, capacity: 10/s, " +
         failures + "cost: {buy: 1000 USD" + cost +
         "}}\ngroups: {hosts: {policy: active_active, members: host-*" + group +
         "}}\nservices: {guests: {from: staff, through: hosts, workload: {reads: 33/s, unit: "
         "guests}, growth: 2 %, serves_at_least: 100 %}}\nobjectives: {availability: 99.5 %}\n"
         "costs: {lifetime: 3y}\n";
}

TEST(Purchase, ForAGrowingLoadFollowsTheBinomialSumYearByYear) {
  const Purchase purchase =
      bought("factors: {hosts: {count: \"host-[1..9]\", values: [6, 7, 8]}}\n" + kFewRuns,
             cluster(", owned: 4", "failures: {dead: {mttf: 1y, mttr: 12h}}, ", ""));
  ASSERT_EQ(purchase.chosen, 1U);
  const Candidate& seven = purchase.designs[1];
  EXPECT_NEAR(seven.costs.now, 3000, 1e-6);
  ASSERT_EQ(seven.years.size(), 3U);
  const double down = 12 / (8760.0 + 12);
  double third_s = 0.0;
  for (int month = 24; month < 36; ++month) {
    const bool needs_all = 33 * std::pow(1.02, month) > 60;
    const double too_few =
        1 - std::pow(1 - down, 7) - (needs_all ? 0 : 7 * down * std::pow(1 - down, 6));
    third_s += too_few * kYear_s / 12;
  }
  expect_about(seven.years[2].down_s, third_s);
  EXPECT_LT(seven.years[0].down_s.value, 60);
  const std::string text = words_of(purchase);
  EXPECT_TRUE(says(text, "Buy 7 hosts"));
  EXPECT_TRUE(
      says(text, "The load grows from 33 guests to 66 guests; the design carries 70 guests."));
  EXPECT_TRUE(says(text, "From month 39 on"));
  // Six hosts carry 60 guests, and there are more from month 32 on: five months.
  EXPECT_TRUE(
      std::regex_search(text, std::regex("6 hosts: .* overloaded for 15. days of year three")));
  // 41 guests in the twelfth month: five hosts carry them, and need all five for two months only.
  EXPECT_TRUE(says(text, "first day for three years. For the first year alone 5 hosts would do"));
  EXPECT_TRUE(says(text, "failure of any one of the 7 in hosts"));
  EXPECT_TRUE(says(text, "growth a month, 2 %. At 2.2 % the choice is 8 hosts."));
}

TEST(Purchase, PaysForMembersWhenTheyFirstCome) {
  // At 80 % each: 33/s takes five hosts, and 41/s, 52/s and 66/s at the ends of the years six,
  // seven and nine.
  const Purchase purchase =
      bought("plan: {runs_at_most: 1280}\n",
             cluster("", "", ", scaling: {least: 5, target: 80 %, start: 1d, up_tolerance: 0 %}"));
  const Candidate& only = purchase.designs.at(0);
  EXPECT_NEAR(only.costs.now, 5000, 1e-6);
  EXPECT_NEAR(only.costs.buy, 9000, 1e-6);
  EXPECT_NEAR(only.costs.run, 0, 1e-6);
  ASSERT_EQ(only.years.size(), 3U);
  EXPECT_NEAR(only.years[0].paid, 6000, 1e-6);
  EXPECT_NEAR(only.years[1].paid, 1000, 1e-6);
  EXPECT_NEAR(only.years[2].paid, 2000, 1e-6);
}

/// The load is 41 guests at the end of the first year, 52 of the second and 66 of the third.
TEST(Purchase, InStagesPaysLaterAndIsDownAsTheBinomialSumSays) {
  const Purchase purchase =
      bought(R"(factors:
  bought:
    choices:
      at once: {groups.hosts.scaling: none}
      in stages: {}
      too late: {groups.hosts.scaling.stages.third.at: 33month}
  hosts: {count: "host-[1..9]", values: [7]}
)" + kFewRuns,
             cluster(", run: 100 USD/y", "failures: {dead: {mttf: 1y, mttr: 12h}}, ",
                     ", scaling: {by: schedule, least: 5, start: 0s, stages: {second: {at: 1y, "
                     "least: 6}, third: {at: 2y}}}"));
  ASSERT_EQ(purchase.chosen, 1U);
  EXPECT_EQ(purchase.designs[2].fitness, Fitness::misses);
  const Candidate& staged = purchase.designs[1];
  EXPECT_NEAR(staged.costs.now, 5000, 1e-6);
  EXPECT_NEAR(purchase.designs[0].costs.paid() - staged.costs.paid(), 300, 1e-6);
  ASSERT_EQ(staged.years.size(), 3U);
  const std::array paid{5500.0, 1600.0, 1700.0};
  const double down = 12 / (8760.0 + 12);
  for (std::size_t year = 0; year < paid.size(); ++year) {
    EXPECT_NEAR(staged.years[year].paid, paid.at(year), 1e-3);
    const double hosts = 5.0 + static_cast<double>(year);
    double down_s = 0.0;
    for (int month = 0; month < 12; ++month) {
      const double spare = hosts - std::ceil(3.3 * std::pow(1.02, 12 * (hosts - 5) + month));
      const double one_down = hosts * down * std::pow(1 - down, hosts - 1);
      down_s += (1 - std::pow(1 - down, hosts) - (spare > 0 ? one_down : 0)) * kYear_s / 12;
    }
    expect_about(staged.years[year].down_s, down_s);
  }
  const std::string text = words_of(purchase);
  EXPECT_TRUE(
      says(text, "Orders for hosts: 5 now, 1 more after one year, 1 more after two years."));
  EXPECT_TRUE(says(text, "the design carries 70 guests"));
  EXPECT_TRUE(says(text, "at once, 7 hosts: 300 USD more to pay in three years"));
}

TEST(Purchase, TellsOnlyTheOrdersThatArePlaced) {
  const auto words = [](const std::string& study, const std::string& stages) {
    return words_of(bought(
        "factors:\n  hosts: {count: \"host-[1..9]\", values: [7, 8]}\n" + study +
            "plan: {runs_at_most: 1280}\n",
        cluster("", "",
                ", scaling: {by: schedule, least: 5, start: 0s, stages: {" + stages + "}}")));
  };
  // With seven hosts the last stage has none left to order.
  const std::string text = words("", "second: {at: 1y, least: 7}, rest: {at: 2y}");
  EXPECT_TRUE(says(text, "Buy 7 hosts"));
  EXPECT_TRUE(says(text, "Orders for hosts: 5 now, 2 more after one year."));
  const std::string late = words(
      "  bought: {choices: {late: {}, at once: {groups.hosts.scaling.stages: none, "
      "groups.hosts.scaling.least: 7}}}\n",
      "rest: {at: 30month}");
  EXPECT_TRUE(says(late, "Buy: 7 hosts, bought at once"));
  EXPECT_FALSE(says(late, "was not compared"));
}

TEST(Purchase, KeepsWhatIsOwnedWhenItIsWrittenOut) {
  const Loaded loaded = load_topology("a.yaml", "nines: 1\n" + cluster(", owned: 4", "", ""), {});
  ASSERT_TRUE(loaded.topology);
  const Loaded again = load_topology("b.yaml", write_yaml(*loaded.topology), {});
  ASSERT_TRUE(again.topology) << render(again.diagnostics, again.source);
  EXPECT_EQ(again.topology->input_hash, loaded.topology->input_hash);
  EXPECT_NEAR(again.topology->system().costs.capital_per_s * 3 * kYear_s, 5000, 1e-6);
}

TEST(Purchase, PricesContractsSparesAndFailedRequests) {
  const Purchase purchase = bought(R"(factors:
  support:
    choices:
      next day: {}
      four hours: {crews.vendor.response: 4h, crews.vendor.cost: {run: 9000 EUR/y}}
      own spares: {crews.vendor: {spares: 3, resupply: 1d, cost: {spare: 700 EUR}}}
)" + kFewRuns,
                                   R"(components:
  users: {kind: client}
  db: {kind: node, failures: {board: {mttf: 1y, time_to_repair: 1h, repair: {crew: vendor}}}}
groups: {store: {policy: active_active, members: db}}
crews: {vendor: {response: 24h, cost: {run: 500 EUR/y}}}
services:
  shop:
    from: users
    through: store
    workload: {reads: 2/s}
    request_cost: 0.01 EUR
    downtime_cost: 28 EUR/h
objectives: {availability: 99 %}
costs: {lifetime: 4y}
)");
  ASSERT_EQ(purchase.chosen, 2U);
  EXPECT_NEAR(purchase.designs[2].costs.now, 2100, 1e-6);
  EXPECT_NEAR(purchase.designs[1].costs.run, 36000, 1e-6);
  const LifetimeCosts& next_day = purchase.designs[0].costs;
  const double hours = 4 * 8760 * 25 / (8760.0 + 25);
  expect_about(next_day.downtime, 28 * hours);
  expect_about(next_day.failed_requests, 72 * hours);
  expect_about(next_day.all, 2000 + 100 * hours);
  EXPECT_TRUE(says(words_of(purchase), "lost by downtime and failed requests"));
}

TEST(Purchase, OfServersAtOneOfTwoSitesCostsWhatTheBinomialSumGives) {
  const Purchase purchase = bought(R"(factors:
  servers: {count: "web-[1..3]", values: [3, 4, 5]}
  site:
    choices:
      town: {}
      campus: {domains.room: {failures: {power: {mttf: 4y, mttr: 2h}}, cost: {run: 9000 EUR/y}}}
)" + kFewRuns,
                                   R"(domains:
  room: {failures: {power: {mttf: 1y, mttr: 2h}}, cost: {run: 5000 EUR/y}}
components:
  users: {kind: client}
  web-[1..3]:
    kind: node
    domain: room
    capacity: 50/s
    failures: {board: {mttf: 1y, mttr: 20h}}
    cost: {buy: 2500 EUR, repair: 200 EUR}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {from: users, through: web, workload: {reads: 140/s}, downtime_cost: 900 EUR/h}}
objectives: {availability: 99.9 %}
costs: {lifetime: 5y}
)");
  ASSERT_EQ(purchase.chosen, 2U);  // four in town
  const double down = 20 / (8760.0 + 20);
  const double three_of_four = std::pow(1 - down, 4) + 4 * down * std::pow(1 - down, 3);
  const double hours = 5 * 8760 * (1 - three_of_four * 8760 / 8762);
  const LifetimeCosts& costs = purchase.designs[2].costs;
  expect_about(costs.downtime, 900 * hours);
  expect_about(costs.all, 4 * 2500 + 5 * 5000 + 4 * 5 * 200 * (1 - down) + 900 * hours);
}

TEST(Purchase, RentsForOneSaleWhatItWouldHaveToOwnAllYear) {
  const Purchase purchase = bought(R"(factors:
  where:
    choices:
      own: {}
      rented:
        types.server.cost: {run: 0.5 USD/h}
        groups.web.scaling: {least: 2, target: 50 %, start: 1min, every: 1min, down_after: 1min,
                             up_tolerance: 0 %}
)" + kFewRuns,
                                   R"(types: {server: {capacity: 100/s, cost: {buy: 8000 USD}}}
components:
  users: {kind: client}
  web-[1..9]: {kind: node, type: server}
groups: {web: {policy: active_active, members: web-*}}
services:
  shop:
    from: users
    through: web
    workload: {reads: 88/s}
    surges: {sale: {when: {at: 5000h}, load: 500 %, lasts: 100h}}
objectives: {availability: 99.9 %}
costs: {lifetime: 4y}
)");
  ASSERT_EQ(purchase.chosen, 1U);
  EXPECT_NEAR(purchase.designs[0].costs.paid(), 9 * 8000, 1e-6);
  const std::string text = words_of(purchase);
  EXPECT_TRUE(says(text, "In web 2 members run at least, and up to 9 as the load asks."));
  EXPECT_FALSE(says(text, "does not count as downtime"));
  // Two all year, seven more for the sale; they come and go within a quarter of an hour.
  EXPECT_NEAR(purchase.designs[1].costs.paid(), 4 * 0.5 * (2 * 8760 + 7 * 100), 4 * 0.5 * 7 / 4);
}

TEST(Purchase, OfAnArrayLosesDataAsItsBirthDeathChainSays) {
  const Purchase purchase = bought(R"(factors: {level: {path: groups.array.level, values: [5, 6]}}
objectives: {data_losses_per_year: 0.2}
)" + kFewRuns,
                                   R"(components:
  users: {kind: client}
  disk-[1..8]:
    kind: volume
    failures: {dead: {mttf: 5000h, time_to_repair: 1s, destroys_data: true}}
    cost: {buy: 300 USD}
groups:
  array: {policy: raid, level: 5, members: disk-*, rebuild: exponential(mean=100h), restore: 1h}
services: {data: {from: users, through: array}}
costs: {lifetime: 20y}
)");
  ASSERT_EQ(purchase.chosen, 1U);
  // Mean hours from j disks lost to j + 1 (Trivedi 2002, section 8.4).
  double step_h = 0.0;
  double to_loss_h = 0.0;
  for (int lost = 0; lost <= 2; ++lost) {
    step_h = (1 + lost / 100.0 * step_h) * 5000 / (8 - lost);
    to_loss_h += step_h;
  }
  const GroupEstimates& array = purchase.designs[1].planned.estimates.groups.at(0);
  expect_about(array.losses.value_or(LossEstimates{}).data_losses_per_year, 8760 / to_loss_h);
}

TEST(Purchase, MayAddAPartThatTheTopologyLacks) {
  const Purchase purchase = bought(
      "factors: {servers: {choices: {one: {}, two: {components.more: {kind: node, cost: {buy: 100 "
      "EUR}}, groups.site.members: [web, more]}}}}\nplan: {runs_at_most: 1280}\n",
      rack("1"));
  EXPECT_NEAR(purchase.designs[1].costs.now - purchase.designs[0].costs.now, 100, 1e-6);
}

TEST(Purchase, NamesRivalsOfManyFactorsByWhatDiffers) {
  const std::string text =
      words_of(bought(R"(factors:
  hosts: {count: "host-[1..9]", values: [1, 8]}
  repairs: {path: "components.host-[1..9].failures.dead.mttr", values: [12h]}
  price: {path: "components.host-[1..9].cost.buy", values: [1000 USD]}
plan: {runs_at_most: 1280}
)",
                      cluster("", "failures: {dead: {mttf: 1y, mttr: 12h}}, ", "")));
  EXPECT_TRUE(says(text, "The same with 1 host: not enough even with everything running."));
}

}  // namespace
}  // namespace nines::purchase_test
