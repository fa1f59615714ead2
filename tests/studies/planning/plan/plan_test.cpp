// Tests that plans choose the same design as the exact solver, on any number of threads.
#include <regex>

#include <gtest/gtest.h>

#include "studies/planning/plan/plan.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/definition/factor.hpp"

namespace nines::plan_test {
namespace {

const std::atomic<bool> kNotCancelled{false};

LoadedStudy load_inline_study(const std::string& study_yaml, const std::string& topology_yaml) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.study_text = "nines-study: 1\ntopology: base.yaml\n" + study_yaml;
  texts.topology_path = "base.yaml";
  texts.topology_text = topology_yaml;
  LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_TRUE(loaded.study) << format_study_errors(loaded);
  return loaded;
}

std::string priced_server_pair_yaml(const std::string& cost_keys,
                                    const std::string& service_keys = "") {
  return "nines: 1\n"
         "types: {server: {cost: {" +
         cost_keys +
         "}, failures: {crash: {mttf: 30d, mttr: 20h}}}}\n"
         "components: {users: {kind: client}, \"a-[1..2]\": {kind: node, type: server}}\n"
         "groups: {g: {policy: active_active, members: a-*}}\n"
         "services: {app: {from: users, through: [g]" +
         service_keys + "}}\n";
}

PlanResult run_plan(const LoadedStudy& loaded, unsigned threads) {
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, {});
  EXPECT_TRUE(run_scheduler(scheduler, {threads}));
  return scheduler.result();
}

const std::string kPartsAndFactors =
    "parts:\n"
    "  cheap: {cost: {buy: 1000 USD, repair: 100 USD}, failures: {crash: {mttf: 30d, mttr: 20h}}}\n"
    "  dear: {cost: {buy: 6000 USD, repair: 100 USD}, failures: {crash: {mttf: 120d, mttr: 20h}}}\n"
    "factors:\n"
    "  number: {count: \"a-[1..2]\", values: [1, 2, 3]}\n"
    "  part: {part: types.server, of: [cheap, dear]}\n";

/// An outage of 50 min every 40 days meets 99.9 % on average and in every year. But it exceeds the
/// budget of 43.2 min in 9 of the 12 windows of a year.
TEST(Plan, RejectsADesignThatBreachesMostSloWindows) {
  const auto plan_with = [](const std::string& window) {
    return run_plan(load_inline_study("factors: {number: {count: \"a-[1..2]\", values: [1, 2]}}\n",
                                      R"(nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, cost: {buy: 1000 USD}}}
groups: {g: {policy: active_active, members: a-*}}
services: {app: {from: users, through: [g]}}
faults: [{of: a-1, when: {first: 15d, every: 40d}, for: 50min}]
objectives: {availability: 99.9 %)" + window +
                                          "}\n"),
                    2);
  };
  EXPECT_EQ(plan_with("").chosen_index, 0U);
  const PlanResult result = plan_with(", window: 30d");
  EXPECT_EQ(result.chosen_index, 1U);
  EXPECT_EQ(result.designs[0].missed_objective, "availability");
  EXPECT_NEAR(result.designs[0].objectives.back().share_met().value_or(Estimate{}).value, 0.25,
              1e-9);
}

/// All costs are fixed, so the plan must pick the cheapest design that meets the objective.
TEST(Plan, ChoiceMatchesTheExactSolution) {
  const LoadedStudy loaded =
      load_inline_study(kPartsAndFactors + "objectives: {availability: 99.85 %}\n",
                        priced_server_pair_yaml("buy: 1 USD"));
  DesignCache designs(loaded);
  std::optional<std::size_t> expected;
  double min_cost = 0.0;
  for (std::size_t d = 0; d < designs.size(); ++d) {
    const auto design = designs.get(d);
    ExactSolverOptions request;
    request.horizon_s = loaded.study->campaign.horizon_s;
    const double u = solve_exact(*design->system, request).services[0].horizon->unavailability;
    ASSERT_GT(std::abs(u / 0.0015 - 1), 0.06) << "too near to the bound for a test";
    const double cost = design->system->costs.capital_cost_per_s;
    if (u <= 0.0015 && (!expected || cost < min_cost)) {
      expected = d;
      min_cost = cost;
    }
  }
  ASSERT_TRUE(expected);
  const PlanResult result = run_plan(loaded, 2);
  EXPECT_EQ(result.chosen_index, expected);
  EXPECT_TRUE(result.is_conclusive);
}

/// `time_at_risk` has no per-block means. One server is always at risk; two servers rarely are.
TEST(Plan, AcceptsAnObjectiveOnAnyMeasure) {
  const PlanResult result =
      run_plan(load_inline_study(kPartsAndFactors + "objectives: {time_at_risk: 10 %}\n",
                                 priced_server_pair_yaml("buy: 1 USD")),
               2);
  EXPECT_EQ(result.chosen_index, 2U) << "two cheap ones";
  EXPECT_TRUE(result.is_conclusive);
  EXPECT_EQ(result.designs[0].missed_objective, "time_at_risk");
  const PlanResult unreachable =
      run_plan(load_inline_study(kPartsAndFactors + "objectives: {time_between_outages_s: 10y}\n",
                                 priced_server_pair_yaml("buy: 1 USD")),
               2);
  EXPECT_EQ(unreachable.designs[0].missed_objective, "time_between_outages_s")
      << "at least so long";
  const LoadedStudy missing_measure =
      load_inline_study(kPartsAndFactors + "objectives: {lost_writes_of_a_loss: 5}\n",
                        priced_server_pair_yaml("buy: 1 USD"));
  EXPECT_THROW(run_plan(missing_measure, 2), std::invalid_argument) << "nothing has it";
}

/// `nines plan` stopped after its first block has decided nothing, but must still report costs.
TEST(Plan, ReportsCostsWhenStoppedEarly) {
  const LoadedStudy loaded =
      load_inline_study(kPartsAndFactors + "objectives: {availability: 99.85 %}\n",
                        priced_server_pair_yaml("buy: 1 USD"));
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, {});
  LocalSimulator worker;
  const std::optional<BlockAssignment> first = scheduler.next_assignment(1);
  ASSERT_TRUE(first);
  scheduler.accept_simulated_blocks(worker.simulate(*first, kNotCancelled));
  const DesignAssessment design = scheduler.result().designs.at(first->design_index);
  EXPECT_EQ(design.runs, kRunsPerBlock);
  EXPECT_GE(design.cost_per_year, 200.0) << "a server of 1,000 USD over five years";
}

TEST(Plan, DoesNotDependOnTheNumberOfThreads) {
  const LoadedStudy loaded =
      load_inline_study(kPartsAndFactors + "objectives: {availability: 99.85 %}\n",
                        priced_server_pair_yaml("buy: 1 USD", ", downtime_cost: 100 USD/h"));
  const PlanResult single_threaded = run_plan(loaded, 1);
  for (const unsigned threads : {2U, 7U}) {
    const PlanResult multi_threaded = run_plan(loaded, threads);
    EXPECT_EQ(multi_threaded.chosen_index, single_threaded.chosen_index);
    EXPECT_EQ(multi_threaded.total_runs, single_threaded.total_runs);
    for (std::size_t d = 0; d < single_threaded.designs.size(); ++d) {
      EXPECT_EQ(multi_threaded.designs[d].runs, single_threaded.designs[d].runs);
      EXPECT_EQ(multi_threaded.designs[d].verdict, single_threaded.designs[d].verdict);
      EXPECT_EQ(multi_threaded.designs[d].cost_per_year, single_threaded.designs[d].cost_per_year);
    }
  }
}

/// At 1000 USD per hour of downtime a second server pays off, although the objective does not need
/// it. Per year, a cheap server costs 200 USD plus 8760 h * u * 1000 USD/h of downtime; a pair
/// costs 400 USD, and its unavailability is about u².
TEST(Plan, IncludesDowntimeCostsInTheChoice) {
  const LoadedStudy loaded =
      load_inline_study(kPartsAndFactors + "objectives: {availability: 90 %}\n",
                        priced_server_pair_yaml("buy: 1 USD", ", downtime_cost: 1000 USD/h"));
  const PlanResult result = run_plan(loaded, 2);
  ASSERT_TRUE(result.chosen_index);
  EXPECT_TRUE(result.is_conclusive);
  // Yearly downtime cost with cheap servers: 235,000 USD for one, 6,400 for two, 170 for three.
  // Each server adds 200 USD of capital and 1,200 USD of repairs.
  EXPECT_EQ(loaded.study->design_label(*result.chosen_index), "number = 2, part = dear")
      << loaded.study->design_label(*result.chosen_index);
}

/// Designs that are identical, or whose costs differ by less than the tolerance, are all
/// acceptable. The plan must not waste runs on separating them.
TEST(Plan, SLOW_DoesNotSpendRunsOnEquallyGoodDesigns) {
  const std::string equal_designs =
      "factors: {x: {choices: {a: {}, b: {title: another}, c: {types.server.cost.buy: 999.9 "
      "USD}}}}\n"
      "objectives: {availability: 90 %}\n";
  const LoadedStudy loaded = load_inline_study(
      equal_designs,
      priced_server_pair_yaml("buy: 1000 USD, repair: 100 USD", ", downtime_cost: 100 USD/h"));
  const PlanResult result = run_plan(loaded, 2);
  EXPECT_TRUE(result.chosen_index);
  EXPECT_TRUE(result.is_conclusive);
  EXPECT_LT(result.total_runs, 100'000u);  // the plan's run limit is 30 million
}

TEST(Plan, ChoosesNothingIfNoDesignMeetsTheObjectives) {
  const LoadedStudy loaded = load_inline_study(
      kPartsAndFactors + "objectives: {availability: 99.99999 %}\nplan: {runs_at_most: 200000}\n",
      priced_server_pair_yaml("buy: 1 USD"));
  const PlanResult result = run_plan(loaded, 2);
  EXPECT_FALSE(result.chosen_index && result.is_conclusive);
}

/// A single server fails in one run in 250, and then costs 1,000,000 USD an hour. It looks cheap
/// until such a failure is observed, so a plan with few plain runs must be inconclusive.
TEST(Plan, IsInconclusiveWhileCostsAreUndersampled) {
  const std::string topology_yaml =
      "nines: 1\n"
      "types: {server: {cost: {run: 1000 USD/y}, failures: {crash: {mttf: 250y, mttr: 2h}}}}\n"
      "components: {users: {kind: client}, \"a-[1..2]\": {kind: node, type: server}}\n"
      "groups: {g: {policy: active_active, members: a-*}}\n"
      "services: {app: {from: users, through: [g], downtime_cost: 1000000 USD/h}}\n";
  for (int seed = 1; seed <= 5; ++seed) {
    LoadedStudy loaded = load_inline_study(
        "factors: {n: {count: \"a-[1..2]\", values: [1, 2]}}\n"
        "objectives: {availability: 99 %}\nplan: {runs_at_most: 1280}\n",
        topology_yaml);
    loaded.study->campaign.seed = static_cast<std::uint64_t>(seed);
    if (seed == 1) {
      EXPECT_EQ(run_plan(loaded, 2).chosen_index, 1U) << "copies see the 8,000 USD a year";
    }
    loaded.texts.rare_event_sampling_disabled = true;
    EXPECT_FALSE(run_plan(loaded, 2).is_conclusive) << seed;
  }
}

/// Group `ga` loses writes regularly and `gb` almost never. The objective limits their sum.
TEST(Plan, SumsLostWritesOverAllGroups) {
  const auto node_pair_yaml = [](const std::string& name, const std::string& mttf) {
    return "  " + name +
           "-[1..2]: {kind: node, cost: {run: 10 USD/month}, failures: {c: {mttf: " + mttf +
           ", mttr: 5min}}}\n";
  };
  const std::string topology_yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n" + node_pair_yaml("a", "100d") +
      node_pair_yaml("b", "100000y") +
      "groups:\n"
      "  ga: {policy: primary_replica, members: a-*, detection: {delay: {down: 1s}}, takeover: 1s,"
      " replication: {mode: asynchronous, lag: 60s}}\n"
      "  gb: {policy: primary_replica, members: b-*, detection: {delay: {down: 1s}}, takeover: 1s,"
      " replication: {mode: asynchronous, lag: 1h}}\n"
      "services:\n"
      "  one: {from: users, through: ga, workload: {writes: 1/s}}\n"
      "  two: {from: users, through: gb, workload: {writes: 1/s}}\n";
  const auto study_with_limit = [&](const std::string& limit) {
    return load_inline_study(
        "factors: {takeover: {path: groups.ga.takeover, values: [1s, 2s]}}\n"
        "objectives: {lost_writes_per_year: " +
            limit + "}\nplan: {runs_at_most: 20000}\n",
        topology_yaml);
  };
  // The primary fails 3.65 times a year, losing 60 writes of lag plus 1 s until detection.
  const PlanResult missed = run_plan(study_with_limit("180"), 2);
  EXPECT_FALSE(missed.chosen_index && missed.is_conclusive);
  const PlanResult met = run_plan(study_with_limit("400"), 2);
  EXPECT_TRUE(met.chosen_index);
  EXPECT_TRUE(met.is_conclusive);
}

/// Returns the label of the chosen design, and the objective that the first design misses.
std::pair<std::string, std::string> choice_and_missed_objective(const std::string& study_yaml,
                                                                const std::string& topology_yaml) {
  const LoadedStudy loaded = load_inline_study(study_yaml, topology_yaml);
  const PlanResult result = run_plan(loaded, 2);
  EXPECT_TRUE(result.is_conclusive);
  return {result.chosen_index ? loaded.study->design_label(*result.chosen_index) : "none",
          result.designs.front().missed_objective};
}

/// Two cheap servers win. One server costs less, but misses the objective.
TEST(Plan, ComparesCostsOnlyAmongDesignsThatMeetTheObjectives) {
  const std::string parts =
      std::regex_replace(kPartsAndFactors, std::regex(", repair: 100 USD"), "");
  EXPECT_EQ(choice_and_missed_objective(parts + "objectives: {availability: 99.85 %}\n",
                                        priced_server_pair_yaml("buy: 1 USD"))
                .first,
            "number = 2, part = cheap");
}

/// The cheaper design meets the availability objective, but its 20 min failover misses an RTO of 15
/// min, and its asynchronous replica misses an RPO of 0.
TEST(Plan, ChecksRtoAndRpoObjectives) {
  const std::string topology_yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {crash: {mttf: 1y, mttr: 1h}}, cost: {buy: 1000 EUR}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 1s}, detection: "
      "{delay: {down: 3s}}, takeover: 20min}}\n"
      "services: {records: {from: users, through: db, workload: {writes: 20/s}}}\n";
  const std::string replication_factor =
      "factors:\n  copies:\n    choices:\n      late: {}\n"
      "      at once: {groups.db.replication: {mode: synchronous, degrade_after: 10s}, "
      "\"components.db-[1..2].cost.buy\": 1100 EUR, groups.db.takeover: 30s}\n";
  using Choice = std::pair<std::string, std::string>;
  const std::string expected_label = "copies = at once";
  EXPECT_EQ(
      choice_and_missed_objective(replication_factor,
                                  topology_yaml + "objectives: {availability: 99 %, rto: 15min}\n"),
      Choice(expected_label, "rto_s"));
  EXPECT_EQ(
      choice_and_missed_objective(
          replication_factor, topology_yaml + "objectives: {availability: 99 %, rpo: 0 writes}\n"),
      Choice(expected_label, "rpo_writes"));
  EXPECT_EQ(choice_and_missed_objective(replication_factor,
                                        topology_yaml + "objectives: {availability: 99 %}\n"),
            Choice("copies = late", ""));
}

/// The load is 199/s, and each server handles 100/s.
TEST(Plan, DoesNotChooseAnUndersizedDesign) {
  const auto topology_yaml = [](const std::string& service_keys) {
    return "nines: 1\n"
           "types: {server: {capacity: 100/s, failures: {crash: {mttf: 60d, mttr: 5min}}, cost: "
           "{buy: 1000 EUR}}}\n"
           "components: {users: {kind: client}, \"web-[1..2]\": {kind: node, type: server}}\n"
           "groups: {web: {policy: active_active, members: web-*}}\n"
           "services: {site: {from: users, through: web, workload: {reads: 199/s}" +
           service_keys + "}}\nobjectives: {availability: 99.9 %}\n";
  };
  const std::string server_count_factor =
      "factors: {servers: {count: \"web-[1..2]\", values: [1, 2, 3]}}\n";
  using Choice = std::pair<std::string, std::string>;
  EXPECT_EQ(choice_and_missed_objective(server_count_factor, topology_yaml("")),
            Choice("servers = 2", "unavailability"));
  EXPECT_EQ(
      choice_and_missed_objective(server_count_factor, topology_yaml(", serves_at_least: 40 %")),
      Choice("servers = 1", ""));
  // A design that is down even with no failures is rejected; the others are still assessed.
  EXPECT_EQ(
      choice_and_missed_objective(server_count_factor, topology_yaml(", serves_at_least: 60 %")),
      Choice("servers = 2", "unavailability"));
}

/// Equal-cost designs are ranked by their worst service, not by the last one, which never fails.
TEST(Plan, BreaksCostTiesByLowerDowntime) {
  const std::string topology_yaml =
      "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node, cost: {buy: 1000 USD}, "
      "failures: {crash: {mttf: 30d, mttr: 20h}}}, b: {kind: node}}\n"
      "groups: {g: {policy: active_active, members: a}, h: {policy: active_active, members: b}}\n"
      "services: {app: {from: users, through: g}, other: {from: users, through: h}}\n"
      "objectives: {availability: 90 %}\n";
  for (const char* values : {"[20h, 1h]", "[1h, 20h]"}) {
    EXPECT_EQ(choice_and_missed_objective(
                  std::string("factors: {repair: {path: components.a.failures.crash.mttr, "
                              "values: ") +
                      values + "}}\n",
                  topology_yaml)
                  .first,
              "repair = 1h");
  }
}

TEST(Plan, RejectsMissingObjectivesMissingPricesAndMixedCurrencies) {
  const auto error_message = [](const std::string& study_yaml, const std::string& topology_yaml) {
    const LoadedStudy loaded = load_inline_study(study_yaml, topology_yaml);
    DesignCache designs(loaded);
    try {
      PlanScheduler scheduler(designs, {});
    } catch (const std::invalid_argument& error) {
      return std::string(error.what());
    }
    return std::string();
  };
  const std::string factor = "factors: {number: {count: \"a-[1..2]\", values: [1, 2]}}\n";
  EXPECT_TRUE(error_message(factor, priced_server_pair_yaml("buy: 1 USD"))
                  .starts_with("no objectives to meet"));
  EXPECT_TRUE(
      error_message(factor + "objectives: {availability: 99 %}\n",
                    "nines: 1\n"
                    "components: {users: {kind: client}, \"a-[1..2]\": {kind: node, failures: "
                    "{f: {mttf: 9d, mttr: 1h}}}}\n"
                    "groups: {g: {policy: active_active, members: a-*}}\n"
                    "services: {app: {from: users, through: [g]}}\n")
          .starts_with("nothing has a price"));
  EXPECT_TRUE(
      error_message("parts: {x: {cost: {buy: 9 USD}, failures: {f: {mttf: 9d, mttr: 1h}}}}\n"
                    "factors: {part: {part: types.server, of: [x]}}\n"
                    "objectives: {availability: 99 %}\nplan: {cost_tolerance: 5 EUR/y}\n",
                    "nines: 1\n"
                    "types: {server: {failures: {f: {mttf: 9d, mttr: 1h}}}}\n"
                    "components: {users: {kind: client}, a: {kind: node, type: server}}\n"
                    "groups: {g: {policy: active_active, members: a}}\n"
                    "services: {app: {from: users, through: [g]}}\n")
          .ends_with("but prices are in USD"));
}

// ---- The study library and the study file format ----

TEST(StudyLibrary, EveryStudyIsValidAndDocumented) {
  const std::vector<std::string> names = study_library_names();
  EXPECT_GE(names.size(), 8u);
  for (const std::string& name : names) {
    LoadedStudy loaded = load_study_file(study_library_path(name));
    ASSERT_TRUE(loaded.study) << format_study_errors(loaded);
    EXPECT_EQ(validate_designs(loaded), "") << name;
    EXPECT_FALSE(loaded.study->title.empty()) << name;
    EXPECT_GE(loaded.texts.study_text.find("nines-study:"), 200u) << name << " explains nothing";
  }
}

TEST(StudyFile, DesignEqualsTheManuallyEditedTopology) {
  const std::string topology_yaml = priced_server_pair_yaml("buy: 1 USD");
  const LoadedStudy loaded = load_inline_study(
      "factors:\n"
      "  repair: {path: types.server.failures.crash.time_to_repair, values: [lognormal(mean=8h "
      "cv=1)]}\n"
      "  number: {count: \"a-[1..2]\", values: [3]}\n",
      topology_yaml);
  std::string edited_yaml = topology_yaml;
  edited_yaml.replace(edited_yaml.find("mttr: 20h"), 9, "time_to_repair: lognormal(mean=8h cv=1)");
  edited_yaml.replace(edited_yaml.find("a-[1..2]"), 8, "a-[1..3]");
  const LoadResult edited = load_topology("x.yaml", edited_yaml, "");
  ASSERT_TRUE(edited.topology) << format_diagnostics(edited.errors, edited.source);
  const LoadResult design = load_design_topology(*loaded.study, *loaded.base_topology, 0);
  ASSERT_TRUE(design.topology) << format_diagnostics(design.errors, design.source);
  EXPECT_EQ(design.topology->input_hash, edited.topology->input_hash);
}

/// Factors may vary both the size of a name range and a key of its components. A catalogue entry
/// may be `like` a name that is both a type and another catalogue entry.
TEST(StudyFile, CanVaryBothComponentCountAndComponentSettings) {
  LoadedStudy loaded = load_inline_study(
      "factors:\n"
      "  number: {count: \"a-[1..2]\", values: [2, 3]}\n"
      "  price: {path: \"components.a-[1..2].cost.buy\", values: [5 USD, 9 USD]}\n",
      priced_server_pair_yaml("buy: 1 USD"));
  ASSERT_TRUE(loaded.study);
  EXPECT_EQ(loaded.study->designs.size(), 4u);
  EXPECT_EQ(validate_designs(loaded), "");
  LoadedStudy with_parts = load_inline_study(
      "parts:\n"
      "  server: {like: other, cost: {buy: 5 USD}}\n"
      "  other: {cost: {buy: 7 USD}, failures: {crash: {mttf: 90d, mttr: 20h}}}\n"
      "factors: {part: {part: types.server, of: [server, other]}}\n",
      "nines: 1\n"
      "types:\n"
      "  server: {cost: {buy: 1 USD}, failures: {crash: {mttf: 30d, mttr: 20h}}}\n"
      "  other: {failures: {crash: {mttf: 50d, mttr: 20h}}}\n"
      "components: {users: {kind: client}, a: {kind: node, type: server}}\n"
      "groups: {g: {policy: active_active, members: a}}\n"
      "services: {app: {from: users, through: [g]}}\n");
  EXPECT_EQ(validate_designs(with_parts), "");
}

TEST(StudyFile, PercentageRangesKeepTheirPrecision) {
  std::string error, hint;
  using Texts = std::vector<std::string>;
  EXPECT_EQ(expand_range({"50 %", "350 %", 4, false, false}, error, hint),
            (Texts{"50 %", "150 %", "250 %", "350 %"}));
  EXPECT_EQ(expand_range({"99.99 %", "99.9999 %", 3, false, false}, error, hint),
            (Texts{"99.99 %", "99.99495 %", "99.9999 %"}));
  EXPECT_EQ(expand_range({"10 %", "100 %", 4, false, false}, error, hint),
            (Texts{"10 %", "40 %", "70 %", "100 %"}));
}

TEST(StudyFile, LatinHypercubeUsesEveryStratumOnce) {
  const LoadedStudy loaded = load_inline_study(
      "factors:\n"
      "  life: {path: types.server.failures.crash.mttf, range: {from: 10d, to: 1000d, steps: 2, "
      "scale: logarithmic}}\n"
      "  repair: {path: types.server.failures.crash.mttr, range: {from: 1h, to: 11h, steps: 2}}\n"
      "  number: {count: \"a-[1..2]\", values: [1, 2, 3, 4, 5]}\n"
      "sweep: {latin_hypercube: {designs: 40}}\n",
      priced_server_pair_yaml("buy: 1 USD"));
  const Study& study = *loaded.study;
  ASSERT_EQ(study.designs.size(), 40u);
  for (std::size_t f = 0; f < 3; ++f) {
    std::vector<int> level_counts(study.factors[f].levels.size());
    for (const StudyDesign& design : study.designs)
      ++level_counts[*design.level_index_by_factor[f]];
    for (const int count : level_counts) EXPECT_EQ(count, f == 2 ? 8 : 1);
  }
  // The midpoint of the first of 40 strata is 1 h + 10 h / 80.
  EXPECT_EQ(study.factors[1].levels[0].label, "1.125h");
  EXPECT_NEAR(*study.factors[0].levels[0].numeric_value / 86400.0, 10 * std::pow(100.0, 1.0 / 80),
              1e-3);
  // Each factor has its own permutation of the strata.
  EXPECT_NE(study.designs[0].level_index_by_factor[0], study.designs[0].level_index_by_factor[1]);
}

}  // namespace
}  // namespace nines::plan_test
