// Tests the structural analysis (cut sets, probabilities, importance measures) on the reference
// cases and on closed forms.
#include <cmath>
#include <random>
#include <set>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"
#include "topologies/structure/structural_analysis.hpp"
#include "topologies/structure/structure_function.hpp"

namespace nines::test::structure_test {
namespace {

constexpr double kRelativeTolerance = 1e-9;

struct AnalysedTopology {
  Topology topology;
  StructuralAnalysis structure;

  std::string element_name(std::uint32_t element) const {
    return topology.components[structure.basic_events[element].component].name;
  }
  std::set<std::set<std::string>> to_name_sets(const std::vector<ElementSet>& sets) const {
    std::set<std::set<std::string>> result;
    for (const ElementSet& set : sets) {
      std::set<std::string> names;
      for (const std::uint32_t element : set) names.insert(element_name(element));
      result.insert(names);
    }
    return result;
  }
  const Importance& importance(const std::string& component_name) const {
    for (std::uint32_t i = 0; i < structure.events_with_failure_data_count; ++i) {
      if (element_name(i) == component_name) return structure.importance.at(i);
    }
    throw std::out_of_range(component_name);
  }
};

AnalysedTopology load_and_analyse(const std::string& text,
                                  const StructuralAnalysisOptions& options = {}) {
  Topology topology = topology_from_yaml(text);
  StructuralAnalysis structure = analyse_structure(topology, 0, options);
  EXPECT_TRUE(structure.why_no_probabilities.empty())
      << (structure.why_no_probabilities.empty()
              ? ""
              : structure.why_no_probabilities.front().english());
  return {std::move(topology), std::move(structure)};
}

class StructuralAnalysisChecker : public ReferenceCaseValues {
 public:
  explicit StructuralAnalysisChecker(const std::string& id) : ReferenceCaseValues(id), table_(id) {}
  void expect_value(double actual, const std::string& measure, double unit = 1.0) const {
    const double expected = exact_value(measure) * unit;
    EXPECT_NEAR(actual, expected, kRelativeTolerance * std::abs(expected)) << measure;
  }
  void expect_steady_state(const AnalysedTopology& r) const {
    EXPECT_TRUE(r.structure.is_exact());
    expect_value(r.structure.unavailability_low, "steady_unavailability");
  }
  /// Checks every importance measure that the case lists, for every component.
  void expect_importances(const AnalysedTopology& r) const {
    int compared = 0;
    for (const BasicEvent& element : r.structure.basic_events) {
      const std::string name = r.topology.components[element.component].name;
      const Importance& i = r.importance(name);
      const auto compare = [&](const std::string& measure, double actual) {
        const std::string key = fmt::format("{}[{}]", measure, name);
        if (!table_.has_number(key)) return;
        expect_value(actual, key);
        ++compared;
      };
      compare("Birnbaum", i.birnbaum);
      compare("criticality", i.criticality);
      compare("RAW", i.risk_achievement_worth);
      compare("RRW", i.risk_reduction_worth);
      compare("DIF", i.diagnostic_importance);
      if (i.fussell_vesely) compare("FussellVesely", *i.fussell_vesely);
      if (i.barlow_proschan) compare("BarlowProschan", *i.barlow_proschan);
    }
    EXPECT_EQ(compared, table_.count_measures_containing("["));
  }
  std::set<std::set<std::string>> reference_name_sets(const std::string& measure) const {
    return table_.component_name_sets(measure);
  }

 private:
  ReferenceCaseJson table_;
};

TEST(StructuralCase, A02_SteadyStateDependsOnlyOnMeanTimes) {
  const StructuralAnalysisChecker c("A02");
  const AnalysedTopology r =
      load_and_analyse(one_node_yaml("time_to_failure: weibull(shape=0.7 scale=4000h), "
                                     "time_to_repair: lognormal(median=2h sigma=1.2)"));
  c.expect_steady_state(r);
  c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
}

TEST(StructuralCase, B01_B02_H01_SeriesAndParallel) {
  for (const auto& [id, text] : {std::pair<std::string, std::string>{"B01", b01_series()},
                                 {"B02", b02_parallel_pair()},
                                 {"H01", h01_four_replicas()}}) {
    const StructuralAnalysisChecker c(id);
    const AnalysedTopology r = load_and_analyse(text);
    c.expect_steady_state(r);
    c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  }
}

TEST(StructuralCase, C01_BridgeNetwork) {
  const StructuralAnalysisChecker c("C01");
  StructuralAnalysisOptions options;
  options.max_cut_order = 5;
  options.list_path_sets = true;
  const AnalysedTopology r = load_and_analyse(c01_bridge_network(), options);
  c.expect_steady_state(r);
  c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  c.expect_value(r.structure.unavailability_low / *r.structure.outages_per_s,
                 "mean_outage_duration_h", kHour_s);
  c.expect_value(r.structure.cut_probability_sum, "rare_event_approximation_U");
  c.expect_value(r.structure.min_cut_upper_bound, "min_cut_upper_bound_U");
  EXPECT_TRUE(r.structure.cut_sets.is_complete);
  EXPECT_EQ(r.to_name_sets(r.structure.cut_sets.sets), c.reference_name_sets("minimal_cut_sets"));
  EXPECT_EQ(r.to_name_sets(r.structure.path_sets->sets),
            c.reference_name_sets("minimal_path_sets"));
  c.expect_importances(r);
}

TEST(StructuralCase, C02_C03_CompleteGraphAndLadder) {
  const StructuralAnalysisChecker k4("C02");
  k4.expect_value(load_and_analyse(c02_complete_graph()).structure.unavailability_low,
                  "two_terminal_unreliability");
  const StructuralAnalysisChecker ladder("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    ladder.expect_value(load_and_analyse(c03_ladder_network(to)).structure.unavailability_low,
                        std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

TEST(StructuralCase, C04_Dodecahedron) {
  const StructuralAnalysisChecker c("C04");
  const auto unreliability = [](const char* failure) {
    return load_and_analyse(c04_dodecahedron_network(failure)).structure.unavailability_low;
  };
  c.expect_value(unreliability("mttf: 9h, mttr: 1h"), "two_terminal_unreliability(q=0.1)");
  c.expect_value(unreliability("mttf: 99h, mttr: 1h"), "two_terminal_unreliability(q=0.01)");
  c.expect_value(unreliability("mttf: 999h, mttr: 1h"), "two_terminal_unreliability(q=0.001)");
  c.expect_value(unreliability("mttf: 9999h, mttr: 1h"), "two_terminal_unreliability(q=0.0001)");
}

TEST(StructuralCase, C05_ThreeTierTopology) {
  const StructuralAnalysisChecker c("C05");
  StructuralAnalysisOptions options;
  options.max_cut_order = 14;
  options.list_path_sets = true;
  const AnalysedTopology r = load_and_analyse(c05_three_tier_network(), options);
  c.expect_steady_state(r);
  c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  EXPECT_TRUE(r.structure.cut_sets.is_complete);
  EXPECT_EQ(r.to_name_sets(r.structure.cut_sets.sets), c.reference_name_sets("minimal_cut_sets"));
  EXPECT_EQ(r.to_name_sets(r.structure.path_sets->sets),
            c.reference_name_sets("minimal_path_sets"));
  ASSERT_EQ(r.structure.spofs.size(), 1U);
  EXPECT_EQ(r.element_name(r.structure.spofs[0].basic_event_index), "core");
  EXPECT_EQ(r.structure.spofs[0].reason,
            "requests from 'client' have no network path through all required groups");
  c.expect_importances(r);
}

TEST(StructuralCase, C06_PublishedFaultTree) {
  const StructuralAnalysisChecker c("C06");
  StructuralAnalysisOptions options;
  options.max_cut_order = 6;
  options.evaluation_time_s = kHour_s;
  const AnalysedTopology r = load_and_analyse(c06_fault_tree(), options);
  c.expect_value(r.structure.unavailability_low, "P(failed by t=1)");
  c.expect_importances(r);
  EXPECT_TRUE(std::isinf(r.importance("x1").risk_reduction_worth));
}

TEST(StructuralCase, D02_TwoRacks) {
  const StructuralAnalysisChecker c("D02");
  for (const int k : {1, 2, 3}) {
    const AnalysedTopology r = load_and_analyse(d02_two_racks(k));
    const std::string suffix = "(k=" + std::to_string(k) + ")";
    c.expect_value(r.structure.unavailability_low, "steady_unavailability" + suffix);
    c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year" + suffix);
  }
}

TEST(StructuralCase, H02_LargeHighlyReliableSystem) {
  const StructuralAnalysisChecker c("H02");
  for (const int scale : {1, 100}) {
    const AnalysedTopology r = load_and_analyse(h02_large_system(scale));
    const std::string suffix = "(s=" + std::to_string(scale) + ")";
    c.expect_value(r.structure.unavailability_low, "steady_unavailability" + suffix);
    c.expect_value(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year" + suffix);
  }
}

/// Six redundant pairs in series. Failure rates are per hour; repairs take 2 min (second pair: 4).
TEST(PublishedModel, SixPairsInSeries) {
  const double rates[] = {5e-5, 0.3e-5, 4e-5, 0.1e-5, 3e-5, 2e-5};
  std::string components;
  std::string groups;
  std::string through;
  for (int i = 0; i < 6; ++i) {
    const std::string n = "p" + std::to_string(i);
    char mttf[32];
    std::snprintf(mttf, sizeof mttf, "%.17g", 1.0 / rates[i]);
    components +=
        fmt::format("  {}-[1..2]: {{kind: node, failures: {{f: {{mttf: {}h, mttr: {}}}}}}}\n", n,
                    mttf, i == 1 ? "4min" : "2min");
    groups += fmt::format("  {0}: {{policy: active_active, members: {0}-*}}\n", n);
    through += (i == 0 ? "" : ", ") + n;
  }
  const AnalysedTopology r = load_and_analyse(
      "nines: 1\ncomponents:\n  users: {kind: client}\n" + components + "groups:\n" + groups +
      "services: {s: {from: users, through: [" + through + "]}}\n");
  // The closed form 1 - prod(1 - (l / (l + m))^2) gives 6.0410945e-12. The published value is lower
  // by a relative 6.3e-6.
  double log_up = 0.0;
  for (int i = 0; i < 6; ++i) {
    const double q = rates[i] / (rates[i] + (i == 1 ? 15.0 : 30.0));
    log_up += std::log1p(-q * q);
  }
  EXPECT_NEAR(r.structure.unavailability_low, -std::expm1(log_up), 1e-20);
  EXPECT_NEAR(r.structure.unavailability_low, 6.04105654e-12, 1e-5 * 6.04e-12);
  const auto system = compile(topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n" + components + "groups:\n" + groups +
      "services: {s: {from: users, through: [" + through + "]}}\n"));
  EXPECT_NEAR(solve_exact(*system, {}).services[0].unavailability, -std::expm1(log_up), 1e-20);
}

TEST(CommonCauseFailure, HitsOnlyComponentsWithTheNamedMode) {
  const auto pair_yaml = [](const char* a, const char* b) {
    return std::string(
               "nines: 1\n"
               "domains: {z: {failures: {shock: {mttf: 200h, strike: {mode: m}}}}}\n"
               "components:\n"
               "  users: {kind: client}\n") +
           "  a: {kind: node, domain: z, failures: {" + a + ": {mttf: 100h, mttr: 9h}}}\n" +
           "  b: {kind: node, domain: z, failures: {" + b +
           ": {mttf: 100h, mttr: 9h}}}\n"
           "groups: {g: {policy: active_active, members: [a, b]}}\n"
           "services: {v: {from: users, through: g}}\n";
  };
  const auto spof_names = [](const std::string& text) {
    const StructuralAnalysis s = analyse_structure(topology_from_yaml(text), 0, {});
    std::vector<std::string> names;
    for (const Spof& point : s.spofs) names.push_back(s.basic_events[point.basic_event_index].name);
    return names;
  };
  EXPECT_EQ(spof_names(pair_yaml("m", "m")), std::vector<std::string>{"domain:z/shock"});
  EXPECT_TRUE(spof_names(pair_yaml("m", "n")).empty());  // b has no mode m, so it survives
}

TEST(StructuralAnalysis, DependenciesOfAReadPathNeedTheWriteQuorum) {
  // Group w depends on g, so g needs its write quorum of 3 although the service only reads.
  const StructuralAnalysis s = analyse_structure(
      topology_from_yaml(
          "nines: 1\n"
          "components:\n"
          "  users: {kind: client}\n"
          "  a: {kind: node, failures: {}}\n"
          "  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 3h}}}\n"
          "groups:\n"
          "  g: {policy: quorum, members: n-*, election: none, write_quorum: 3, read_quorum: "
          "1}\n"
          "  w: {policy: active_active, members: a, needs: g}\n"
          "services: {s: {from: users, through: [w, g], workload: {reads: 1/s}}}\n"),
      0, {});
  EXPECT_EQ(s.spofs.size(), 3U);
}

TEST(StructuralAnalysis, ListsTheOutageCausesThatItIgnores) {
  const auto analyse_yaml = [](const std::string& text) {
    return analyse_structure(topology_from_yaml(text), 0, {});
  };
  const auto ignored_with = [&](const std::string& group, const std::string& service,
                                const std::string& mode_keys = "") {
    return analyse_yaml(
               "nines: 1\n"
               "components:\n"
               "  users: {kind: client}\n"
               "  a-[1..3]: {kind: node, capacity: 100/s, failures: {m: {mttf: 100h, mttr: 9h" +
               mode_keys +
               "}}}\n"
               "groups: {g: {members: a-*, " +
               group + "}}\nservices: {v: {from: users, through: g" + service + "}}\n")
        .outage_causes_outside_analysis;
  };
  EXPECT_TRUE(ignored_with("policy: active_active", "").empty());
  EXPECT_EQ(
      ignored_with("policy: active_active", ", workload: {reads: 250/s}, serves_at_least: 90 %")
          .size(),
      1U);
  EXPECT_TRUE(
      ignored_with("policy: active_standby, quorum: true, detection: {heartbeat: {interval: 1s}}",
                   "")
          .empty());
  // With these settings a single failure may cause an outage by chance, which no cut set shows.
  using Messages = std::vector<Message>;
  EXPECT_EQ(ignored_with("policy: active_standby, fails_on_demand: 2 %", ""),
            Messages{"'g': a failover may fail"});
  EXPECT_EQ(
      ignored_with("policy: active_standby, detection: perfect, automatic: 97 %, otherwise: 20min",
                   ""),
      Messages{"'g': failover may need an operator"});
  EXPECT_EQ(ignored_with(
                "policy: active_active, detection: perfect, automatic: 97 %, otherwise: 20min", ""),
            Messages{"'g': failover may need an operator"});
  EXPECT_EQ(ignored_with("policy: active_active, detection: {health_check: {errs: 1 %}}", ""),
            Messages{"'g': health checks can fail on healthy members"});
  const Messages raid_causes = ignored_with(
      "policy: raid, level: 5, rebuild: 1h, restore: 1d, read_errors: 1e-15, disk_size: 4TB", "",
      ", destroys_data: true");
  EXPECT_EQ(std::count(raid_causes.begin(), raid_causes.end(),
                       "'g': a rebuild can hit an unrecoverable read error"),
            1);
}

TEST(StructuralAnalysis, HandlesInfiniteAndZeroRepairTimes) {
  const auto analyse_with_repair = [](const char* a) {
    return load_and_analyse(std::string("nines: 1\ncomponents:\n  users: {kind: client}\n"
                                        "  a: {kind: node, failures: {m: {mttf: 100h, ") +
                            a +
                            "}}}\n"
                            "  b: {kind: node, failures: {m: {mttf: 100h, mttr: 10h}}}\n"
                            "groups: {g: {policy: active_active, members: [a, b]}}\n"
                            "services: {v: {from: users, through: g}}\n")
        .structure;
  };
  EXPECT_NEAR(analyse_with_repair("time_to_repair: never").unavailability_low, 1.0 / 11.0, 1e-15);
  const StructuralAnalysis instant_repair = analyse_with_repair("time_to_repair: 0s");
  EXPECT_EQ(instant_repair.unavailability_low, 0.0);
  EXPECT_TRUE(instant_repair.cut_sets.sets.empty());
}

/// Returns the minimal cut sets of the first service, as sets of component names.
std::set<std::set<std::string>> cut_set_names(const std::string& text) {
  Topology topology = topology_from_yaml(text);
  StructuralAnalysis structure = analyse_structure(topology, 0, {});
  const AnalysedTopology r{std::move(topology), std::move(structure)};
  return r.to_name_sets(r.structure.cut_sets.sets);
}

TEST(CutSets, IncludeRebuildsAndFailuresOnDemand) {
  EXPECT_EQ(cut_set_names(
                "nines: 1\ncomponents:\n  users: {kind: client}\n"
                "  disk-[1..2]: {kind: volume, failures: {dead: {mttf: 10y, time_to_repair: 0s, "
                "destroys_data: true}}}\n"
                "groups: {m: {policy: raid, level: 1, members: disk-*, rebuild: 1d, restore: "
                "1d}}\nservices: {data: {from: users, through: m}}\n"),
            (std::set<std::set<std::string>>{{"disk-1", "disk-2"}}));
  EXPECT_EQ(cut_set_names("nines: 1\ncomponents:\n  users: {kind: client}\n"
                          "  grid: {kind: node, failures: {outage: {mttf: 90d, mttr: 2h}}}\n"
                          "  diesel: {kind: node, failures: {start: {time_to_failure: never, mttr: "
                          "24h}}}\n"
                          "groups: {power: {policy: active_standby, members: [grid, diesel], "
                          "fails_on_demand: 1 %, failback: automatic}}\n"
                          "services: {room: {from: users, through: power}}\n"),
            (std::set<std::set<std::string>>{{"diesel", "grid"}}));
}

TEST(SinglePointsOfFailure, IncludeComponentsWithUnspecifiedFailures) {
  const auto spof_count = [](const char* failures) {
    const std::string text = fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
        "  lb: {{kind: load_balancer{}}}\n"
        "  web-[1..2]: {{kind: node, failures: {{crash: {{mttf: 90d, mttr: 1h}}}}}}\n"
        "groups:\n  edge: {{policy: active_active, members: lb}}\n"
        "  web: {{policy: active_active, members: web-*}}\n"
        "services: {{site: {{from: users, through: [edge, web]}}}}\n",
        failures);
    return analyse_structure(topology_from_yaml(text), 0, {}).spofs.size();
  };
  EXPECT_EQ(spof_count(""), 1U);
  EXPECT_EQ(spof_count(", failures: {}"), 0U);  // declared never to fail
}

std::string k_out_of_n_yaml(int min_healthy, int members) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 99h, mttr: 1h}}}}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g}}}}\n",
      members, min_healthy);
}

/// The cut sets of k-out-of-n are all subsets of size n - k + 1, listed without testing each one.
TEST(CutSets, OfIdenticalMembersAreAllCombinations) {
  const auto cut_set_count = [](int min_healthy, int members) {
    return analyse_structure(topology_from_yaml(k_out_of_n_yaml(min_healthy, members)), 0, {})
        .cut_sets.sets.size();
  };
  EXPECT_EQ(cut_set_count(4, 5), 10U);
  EXPECT_EQ(cut_set_count(48, 50), 19'600U);
  // 95-out-of-100 has cut sets of 6 members, and only those of up to 3 are listed.
  EXPECT_EQ(cut_set_count(95, 100), 0U);
  EXPECT_EQ(cut_set_count(100, 100), 100U);
}

/// Only the number of working servers behind the switch matters, so the BDD stays small.
TEST(Bdd, SolvesAStarOfFortyServers) {
  const AnalysedTopology r = load_and_analyse(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch, failures: {}}\n"
      "  n-[1..40]: {kind: node, failures: {f: {mttf: 99h, mttr: 1h}}}\n"
      "links:\n  u: {between: [users, sw]}\n"
      "  l: {between: [sw, n-*], failures: {f: {mttf: 49h, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: n-*, need: 35}}\n"
      "services: {s: {from: users, through: g}}\n");
  const double p = 0.99 * 0.98;
  double down = 0.0;  // P(more than 5 of the 40 servers are unreachable)
  for (int k = 6; k <= 40; ++k) {
    down += std::exp(std::lgamma(41) - std::lgamma(k + 1) - std::lgamma(41 - k) +
                     k * std::log(1 - p) + (40 - k) * std::log(p));
  }
  EXPECT_NEAR(r.structure.unavailability_low, down, 1e-9 * down);
}

/// Corner-to-corner connectivity of a grid of 220 links. The cuts near the two corners dominate.
TEST(Bdd, SolvesAnElevenByElevenGrid) {
  std::vector<std::string> nodes;
  std::vector<std::pair<std::string, std::string>> links;
  const auto at = [](int x, int y) { return "n" + std::to_string(x) + "x" + std::to_string(y); };
  for (int x = 0; x < 11; ++x) {
    for (int y = 0; y < 11; ++y) {
      nodes.push_back(at(x, y));
      if (x > 0) links.emplace_back(at(x - 1, y), at(x, y));
      if (y > 0) links.emplace_back(at(x, y - 1), at(x, y));
    }
  }
  ASSERT_EQ(links.size(), 220U);
  StructuralAnalysisOptions options;
  options.max_cut_order = 2;
  const AnalysedTopology r = load_and_analyse(
      network_yaml(
          nodes, links, [](std::size_t) { return "mttf: 9999h, mttr: 1h"; }, at(0, 0), at(10, 10)),
      options);
  EXPECT_TRUE(r.structure.is_exact());
  EXPECT_EQ(r.structure.cut_sets.sets.size(), 2U);
  // Each link is down with probability 1e-4. There are 2 cuts of two links (the corners) and 4 of
  // three (one corner link and the two beyond the other), which gives 2e-8 + 4e-12 + ...
  EXPECT_NEAR(r.structure.unavailability_low, 2e-8 + 4e-12, 1e-14);
}

/// Returns `count` racks, each with its own switch and `servers` servers, behind one core switch.
std::string racks_yaml(int count, int servers, int min_healthy) {
  std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  core: {kind: switch, failures: {f: {mttf: 99999h, mttr: 1h}}}\n";
  std::string links = "links:\n  up: {between: [users, core]}\n";
  for (int r = 1; r <= count; ++r) {
    text += fmt::format(
        "  tor-{0}: {{kind: switch, failures: {{f: {{mttf: 99h, mttr: 1h}}}}}}\n"
        "  s{0}-[1..{1}]: {{kind: node, failures: {{f: {{mttf: 9h, mttr: 1h}}}}}}\n",
        r, servers);
    links += fmt::format(
        "  t{0}: {{between: [tor-{0}, core]}}\n  l{0}: {{between: [tor-{0}, s{0}-*]}}\n", r);
  }
  return text + links +
         fmt::format(
             "groups:\n  web: {{policy: active_active, members: s*, need: {}}}\n"
             "services:\n  site: {{from: users, through: web}}\n",
             min_healthy);
}

TEST(Bdd, PoolBehindSwitchesMatchesAConvolutionOfBinomials) {
  constexpr int kRacks = 4;
  constexpr int kServers = 25;
  constexpr int kMinHealthy = 60;
  const AnalysedTopology r = load_and_analyse(racks_yaml(kRacks, kServers, kMinHealthy));
  // Distribution of a rack's reachable servers: binomial, or 0 while its switch is down (1 %).
  std::vector<double> rack_pmf(kServers + 1, 0.0);
  for (int k = 0; k <= kServers; ++k) {
    const double combinations =
        std::exp(std::lgamma(kServers + 1) - std::lgamma(k + 1) - std::lgamma(kServers - k + 1));
    rack_pmf[static_cast<std::size_t>(k)] =
        0.99 * combinations * std::pow(0.9, k) * std::pow(0.1, kServers - k);
  }
  rack_pmf[0] += 0.01;
  std::vector<double> up_count_pmf{1.0};
  for (int i = 0; i < kRacks; ++i) {
    std::vector<double> convolved(up_count_pmf.size() + kServers, 0.0);
    for (std::size_t a = 0; a < up_count_pmf.size(); ++a) {
      for (std::size_t b = 0; b < rack_pmf.size(); ++b)
        convolved[a + b] += up_count_pmf[a] * rack_pmf[b];
    }
    up_count_pmf = std::move(convolved);
  }
  double too_few = 0.0;
  for (std::size_t k = 0; k < kMinHealthy; ++k) too_few += up_count_pmf[k];
  const double down = 1e-5 + (1.0 - 1e-5) * too_few;
  EXPECT_TRUE(r.structure.is_exact());
  EXPECT_NEAR(r.structure.unavailability_low, down, 1e-10 * down);
  EXPECT_NEAR(r.importance("core").birnbaum, 1.0 - too_few, 1e-10);
}

TEST(CutSets, OfIdenticalRacksMatchTheCombinatorialCount) {
  // Losing 26 of the 100 servers is an outage. The cut sets up to order 2 are the core (1), two of
  // the four racks (6), and a rack with a server of another rack (4 × 75).
  StructuralAnalysisOptions options;
  options.max_cut_order = 2;
  const AnalysedTopology r = load_and_analyse(racks_yaml(4, 25, 75), options);
  EXPECT_EQ(r.structure.cut_sets.sets.size(), 1U + 6U + 4U * 75U);
}

/// Returns a random network of servers and switches, with some redundant or perfect links.
std::string random_network_yaml(std::uint32_t seed) {
  std::mt19937 random(seed);
  const auto random_below = [&](std::uint32_t n) {
    return static_cast<std::uint32_t>(random() % n);
  };
  const auto random_failure_keys = [&] {
    return random_below(2) == 0 ? "" : ", failures: {f: {mttf: 99h, mttr: 1h}}";
  };
  const std::uint32_t switches = 1 + random_below(2);
  const std::uint32_t servers = 2 + random_below(3);
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string links = "links:\n";
  for (std::uint32_t s = 0; s < switches; ++s) {
    components += fmt::format("  s-{}: {{kind: switch{}}}\n", s, random_failure_keys());
    links += fmt::format("  up-{0}: {{between: [users, s-{0}]}}\n", s);
  }
  for (std::uint32_t w = 0; w < servers; ++w) {
    components += fmt::format("  w-{}: {{kind: node{}}}\n", w, random_failure_keys());
    const std::uint32_t cables = 1 + random_below(2);
    for (std::uint32_t k = 0; k < cables; ++k) {
      links += fmt::format("  l-{0}-{1}: {{between: [s-{2}, w-{0}]{3}}}\n", w, k,
                           random_below(switches), random_failure_keys());
    }
  }
  return components + links +
         fmt::format(
             "groups: {{web: {{policy: active_active, members: w-*, need: {}}}}}\n"
             "services: {{site: {{from: users, through: web}}}}\n",
             1 + random_below(servers));
}

TEST(CutSets, OfRandomNetworksMatchBruteForce) {
  for (std::uint32_t seed = 0; seed < 300; ++seed) {
    StructuralAnalysisOptions options;
    options.max_cut_order = 20;
    const AnalysedTopology r = load_and_analyse(random_network_yaml(seed), options);
    const StructureFunction structure_function(r.topology, 0);
    const std::size_t n = r.structure.events_with_failure_data_count;
    const auto is_up_without = [&](std::size_t set) {
      ComponentStates up(r.topology.components.size(), 1);
      for (std::size_t i = 0; i < n; ++i) {
        if ((set >> i & 1U) != 0) up[r.structure.basic_events[i].component] = 0;
      }
      return structure_function.is_available(up);
    };
    std::set<ElementSet> expected_cuts;
    for (std::size_t set = 1; set < std::size_t{1} << n; ++set) {
      ElementSet cut;
      bool is_minimal = !is_up_without(set);
      for (std::uint32_t i = 0; is_minimal && i < n; ++i) {
        if ((set >> i & 1U) == 0) continue;
        cut.push_back(i);
        is_minimal = is_up_without(set & ~(std::size_t{1} << i));
      }
      if (is_minimal) expected_cuts.insert(cut);
    }
    const auto& found = r.structure.cut_sets.sets;
    EXPECT_EQ(std::set<ElementSet>(found.begin(), found.end()), expected_cuts)
        << random_network_yaml(seed);
  }
}

TEST(Bdd, TruncationGivesBoundsAroundTheExactValue) {
  StructuralAnalysisOptions options;
  const double exact =
      load_and_analyse(c04_dodecahedron_network("mttf: 9h, mttr: 1h")).structure.unavailability_low;
  options.max_bdd_nodes = 150;
  const AnalysedTopology truncated =
      load_and_analyse(c04_dodecahedron_network("mttf: 9h, mttr: 1h"), options);
  EXPECT_FALSE(truncated.structure.is_exact());
  EXPECT_LE(truncated.structure.unavailability_low, exact);
  EXPECT_GE(truncated.structure.unavailability_high, exact);
  EXPECT_LT(truncated.structure.unavailability_high - truncated.structure.unavailability_low, 0.3);
  EXPECT_TRUE(truncated.structure.importance.empty());
}

TEST(Importance, NinesGainedMatchTheModifiedTopology) {
  // Compares the predicted gain from duplicating a component or halving its MTTR with the real one.
  const auto chain = [](const std::string& lb, const std::string& repair) {
    return "nines: 1\n"
           "components:\n"
           "  users: {kind: client}\n"
           "  lb-[1.." +
           lb +
           "]: {kind: load_balancer, failures: {f: {mttf: 1000h, mttr: 4h}}}\n"
           "  app-[1..2]: {kind: node, failures: {f: {mttf: 500h, mttr: " +
           repair +
           "}}}\n"
           "groups:\n"
           "  edge: {policy: active_active, members: lb-*}\n"
           "  apps: {policy: active_active, members: app-*}\n"
           "services: {s: {from: users, through: [edge, apps]}}\n";
  };
  const auto nines = [](const std::string& text) {
    return -std::log10(load_and_analyse(text).structure.unavailability_low);
  };
  const AnalysedTopology r = load_and_analyse(chain("1", "10h"));
  const double before = nines(chain("1", "10h"));
  EXPECT_NEAR(r.importance("lb-1").nines_gained_if_duplicated, nines(chain("2", "10h")) - before,
              1e-10);
  std::string faster = chain("1", "10h");
  faster.replace(faster.find("mttr: 4h"), 8, "mttr: 2h");
  EXPECT_NEAR(r.importance("lb-1").nines_gained_if_mttr_halved, nines(faster) - before, 1e-10);
}

}  // namespace
}  // namespace nines::test::structure_test
