// The reference cases by structure: cut sets, probabilities and importance, straight from
// topologies.
#include <cmath>
#include <random>
#include <set>

#include <fmt/format.h>

#include "studies/exact/exact.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"
#include "topologies/structure/structure.hpp"
#include "topologies/structure/success.hpp"

namespace nines::test::structure_test {
namespace {

constexpr double kTight = 1e-9;

struct Read {
  Topology topology;
  Structure structure;

  std::string name(std::uint32_t element) const {
    return topology.components[structure.elements[element].component].name;
  }
  std::set<std::set<std::string>> named(const std::vector<ElementSet>& sets) const {
    std::set<std::set<std::string>> result;
    for (const ElementSet& set : sets) {
      std::set<std::string> names;
      for (const std::uint32_t element : set) names.insert(name(element));
      result.insert(names);
    }
    return result;
  }
  const Importance& importance(const std::string& of) const {
    for (std::uint32_t i = 0; i < structure.with_laws; ++i) {
      if (name(i) == of) return structure.importance.at(i);
    }
    throw std::out_of_range(of);
  }
};

Read read(const std::string& text, const StructureQuestion& question = {}) {
  Topology topology = topology_of(text);
  Structure structure = structure_of(topology, 0, question);
  EXPECT_TRUE(structure.no_probability.empty())
      << (structure.no_probability.empty() ? "" : structure.no_probability.front());
  return {std::move(topology), std::move(structure)};
}

class Structural : public Case {
 public:
  explicit Structural(const std::string& id) : Case(id), all_(id) {}
  void is(double ours, const std::string& measure, double unit = 1.0) const {
    const double theirs = exact(measure) * unit;
    EXPECT_NEAR(ours, theirs, kTight * std::abs(theirs)) << measure;
  }
  void steady(const Read& r) const {
    EXPECT_TRUE(r.structure.exact());
    is(r.structure.unavailability_low, "steady_unavailability");
  }
  /// All measures of importance that the case has, of each component.
  void all_importance(const Read& r) const {
    int compared = 0;
    for (const StructureElement& element : r.structure.elements) {
      const std::string name = r.topology.components[element.component].name;
      const Importance& i = r.importance(name);
      const auto compare = [&](const std::string& measure, double ours) {
        const std::string full = fmt::format("{}[{}]", measure, name);
        if (!all_.has(full)) return;
        is(ours, full);
        ++compared;
      };
      compare("Birnbaum", i.birnbaum);
      compare("criticality", i.criticality);
      compare("RAW", i.risk_achievement);
      compare("RRW", i.risk_reduction);
      compare("DIF", i.diagnostic);
      if (i.fussell_vesely) compare("FussellVesely", *i.fussell_vesely);
      if (i.barlow_proschan) compare("BarlowProschan", *i.barlow_proschan);
    }
    EXPECT_EQ(compared, all_.count_with("["));
  }
  std::set<std::set<std::string>> sets(const std::string& measure) const {
    return all_.sets(measure);
  }

 private:
  CaseTable all_;
};

TEST(StructuralCase, A02_OnlyMeansMatter) {
  const Structural c("A02");
  const Read r =
      read(one_node("time_to_failure: weibull(shape=0.7 scale=4000h), "
                    "time_to_repair: lognormal(median=2h sigma=1.2)"));
  c.steady(r);
  c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
}

TEST(StructuralCase, B01_B02_H01_SeriesAndParallel) {
  for (const auto& [id, text] :
       {std::pair<std::string, std::string>{"B01", b01()}, {"B02", b02()}, {"H01", h01()}}) {
    const Structural c(id);
    const Read r = read(text);
    c.steady(r);
    c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  }
}

TEST(StructuralCase, C01_BridgeNetwork) {
  const Structural c("C01");
  StructureQuestion question;
  question.order = 5;
  question.paths = true;
  const Read r = read(c01(), question);
  c.steady(r);
  c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  c.is(r.structure.unavailability_low / *r.structure.outages_per_s, "mean_outage_duration_h",
       kHour_s);
  c.is(r.structure.sum_of_cuts, "rare_event_approximation_U");
  c.is(r.structure.cut_upper_bound, "min_cut_upper_bound_U");
  EXPECT_TRUE(r.structure.cuts.complete);
  EXPECT_EQ(r.named(r.structure.cuts.sets), c.sets("minimal_cut_sets"));
  EXPECT_EQ(r.named(r.structure.paths->sets), c.sets("minimal_path_sets"));
  c.all_importance(r);
}

TEST(StructuralCase, C02_C03_CompleteGraphAndLadder) {
  const Structural k4("C02");
  k4.is(read(c02()).structure.unavailability_low, "two_terminal_unreliability");
  const Structural ladder("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    ladder.is(read(c03(to)).structure.unavailability_low,
              std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

TEST(StructuralCase, C04_Dodecahedron) {
  const Structural c("C04");
  const auto unreliability = [](const char* failure) {
    return read(c04(failure)).structure.unavailability_low;
  };
  c.is(unreliability("mttf: 9h, mttr: 1h"), "two_terminal_unreliability(q=0.1)");
  c.is(unreliability("mttf: 99h, mttr: 1h"), "two_terminal_unreliability(q=0.01)");
  c.is(unreliability("mttf: 999h, mttr: 1h"), "two_terminal_unreliability(q=0.001)");
  c.is(unreliability("mttf: 9999h, mttr: 1h"), "two_terminal_unreliability(q=0.0001)");
}

TEST(StructuralCase, C05_ThreeTierTopology) {
  const Structural c("C05");
  StructureQuestion question;
  question.order = 14;
  question.paths = true;
  const Read r = read(c05(), question);
  c.steady(r);
  c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year");
  EXPECT_TRUE(r.structure.cuts.complete);
  EXPECT_EQ(r.named(r.structure.cuts.sets), c.sets("minimal_cut_sets"));
  EXPECT_EQ(r.named(r.structure.paths->sets), c.sets("minimal_path_sets"));
  ASSERT_EQ(r.structure.single_points.size(), 1U);
  EXPECT_EQ(r.name(r.structure.single_points[0].element), "core");
  EXPECT_EQ(r.structure.single_points[0].why, "no path from 'client' through all groups is left");
  c.all_importance(r);
}

TEST(StructuralCase, C06_PublishedFaultTree) {
  const Structural c("C06");
  StructureQuestion question;
  question.order = 6;
  question.at_s = kHour_s;
  const Read r = read(c06(), question);
  c.is(r.structure.unavailability_low, "P(failed by t=1)");
  c.all_importance(r);
  EXPECT_TRUE(std::isinf(r.importance("x1").risk_reduction));
}

TEST(StructuralCase, D02_TwoRacks) {
  const Structural c("D02");
  for (const int k : {1, 2, 3}) {
    const Read r = read(d02(k));
    const std::string of = "(k=" + std::to_string(k) + ")";
    c.is(r.structure.unavailability_low, "steady_unavailability" + of);
    c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year" + of);
  }
}

TEST(StructuralCase, H02_LargeHighlyReliableSystem) {
  const Structural c("H02");
  for (const int scale : {1, 100}) {
    const Read r = read(h02(scale));
    const std::string of = "(s=" + std::to_string(scale) + ")";
    c.is(r.structure.unavailability_low, "steady_unavailability" + of);
    c.is(*r.structure.outages_per_s * kYear_s, "outage_frequency_per_year" + of);
  }
}

/// Six pairs in a row; failures per hour, repairs in 2 minutes, of the second pair in 4.
TEST(Published, SixPairs) {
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
  const Read r =
      read("nines: 1\ncomponents:\n  users: {kind: client}\n" + components + "groups:\n" + groups +
           "services: {s: {from: users, through: [" + through + "]}}\n");
  // Six independent pairs have 1 - prod(1 - (l / (l + m))^2) = 6.0410945e-12; the published value
  // is 6.3e-6 of it lower.
  double log_up = 0.0;
  for (int i = 0; i < 6; ++i) {
    const double q = rates[i] / (rates[i] + (i == 1 ? 15.0 : 30.0));
    log_up += std::log1p(-q * q);
  }
  EXPECT_NEAR(r.structure.unavailability_low, -std::expm1(log_up), 1e-20);
  EXPECT_NEAR(r.structure.unavailability_low, 6.04105654e-12, 1e-5 * 6.04e-12);
  const auto system = compile(
      topology_of("nines: 1\ncomponents:\n  users: {kind: client}\n" + components + "groups:\n" +
                  groups + "services: {s: {from: users, through: [" + through + "]}}\n"));
  EXPECT_NEAR(solve(*system, {}).services[0].unavailability, -std::expm1(log_up), 1e-20);
}

/// Corner to corner of a grid of 11 by 11: 220 links. Few links down: the two corners decide, each
/// with two links; the next terms come from cuts of three.
TEST(Strike, TakesDownThoseThatHaveTheMode) {
  const auto two = [](const char* a, const char* b) {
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
  const auto single_points = [](const std::string& text) {
    const Structure s = structure_of(topology_of(text), 0, {});
    std::vector<std::string> names;
    for (const SinglePoint& point : s.single_points)
      names.push_back(s.elements[point.element].name);
    return names;
  };
  EXPECT_EQ(single_points(two("m", "m")), std::vector<std::string>{"domain:z/shock"});
  EXPECT_TRUE(single_points(two("m", "n")).empty());  // the other is spared
}

TEST(Structure, ReadsAskOtherwiseOnlyWhereTheyPass) {
  // What a path of reads needs is asked for as writes ask.
  const Structure s = structure_of(
      topology_of(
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
  EXPECT_EQ(s.single_points.size(), 3U);
}

TEST(Structure, SaysWhatItDoesNotLookAt) {
  const auto of = [](const std::string& text) { return structure_of(topology_of(text), 0, {}); };
  const auto with = [&](const std::string& group, const std::string& service,
                        const std::string& of_mode = "") {
    return of("nines: 1\n"
              "components:\n"
              "  users: {kind: client}\n"
              "  a-[1..3]: {kind: node, capacity: 100/s, failures: {m: {mttf: 100h, mttr: 9h" +
              of_mode +
              "}}}\n"
              "groups: {g: {members: a-*, " +
              group + "}}\nservices: {v: {from: users, through: g" + service + "}}\n")
        .not_seen;
  };
  EXPECT_TRUE(with("policy: active_active", "").empty());
  EXPECT_EQ(
      with("policy: active_active", ", workload: {reads: 250/s}, serves_at_least: 90 %").size(),
      1U);
  EXPECT_TRUE(
      with("policy: active_standby, quorum: true, detection: {heartbeat: {interval: 1s}}", "")
          .empty());
  // By chance one failure is enough: no set of components says so.
  using Words = std::vector<std::string>;
  EXPECT_EQ(with("policy: active_standby, fails_on_demand: 2 %", ""),
            Words{"'g': a takeover may fail"});
  EXPECT_EQ(
      with("policy: active_standby, detection: perfect, automatic: 97 %, otherwise: 20min", ""),
      Words{"'g': takeover may need a person"});
  EXPECT_EQ(
      with("policy: active_active, detection: perfect, automatic: 97 %, otherwise: 20min", ""),
      Words{"'g': takeover may need a person"});
  EXPECT_EQ(with("policy: active_active, detection: {health_check: {errs: 1 %}}", ""),
            Words{"'g': checks may fail though the members are up"});
  const std::vector<std::string> of_raid =
      with("policy: raid, level: 5, rebuild: 1h, restore: 1d, read_errors: 1e-15, disk_size: 4TB",
           "", ", destroys_data: true");
  EXPECT_EQ(std::count(of_raid.begin(), of_raid.end(), "'g': a rebuild may meet a read error"), 1);
}

TEST(Structure, KnowsWhatIsNeverRepairedAndWhatTakesNoTime) {
  const auto of = [](const char* a) {
    return read(std::string("nines: 1\ncomponents:\n  users: {kind: client}\n"
                            "  a: {kind: node, failures: {m: {mttf: 100h, ") +
                a +
                "}}}\n"
                "  b: {kind: node, failures: {m: {mttf: 100h, mttr: 10h}}}\n"
                "groups: {g: {policy: active_active, members: [a, b]}}\n"
                "services: {v: {from: users, through: g}}\n")
        .structure;
  };
  EXPECT_NEAR(of("time_to_repair: never").unavailability_low, 1.0 / 11.0, 1e-15);
  const Structure none = of("time_to_repair: 0s");
  EXPECT_EQ(none.unavailability_low, 0.0);
  EXPECT_TRUE(none.cuts.sets.empty());
}

/// Pairs as gates that one writes by hand: which are listed, however they are down.
std::set<std::set<std::string>> cuts_of(const std::string& text) {
  Topology topology = topology_of(text);
  Structure structure = structure_of(topology, 0, {});
  const Read r{std::move(topology), std::move(structure)};
  return r.named(r.structure.cuts.sets);
}

TEST(Cuts, HoldWhatTakesTimeAfterAnInstantRepairAndWhatFailsOnDemand) {
  EXPECT_EQ(
      cuts_of("nines: 1\ncomponents:\n  users: {kind: client}\n"
              "  disk-[1..2]: {kind: volume, failures: {dead: {mttf: 10y, time_to_repair: 0s, "
              "destroys_data: true}}}\n"
              "groups: {m: {policy: raid, level: 1, members: disk-*, rebuild: 1d, restore: "
              "1d}}\nservices: {data: {from: users, through: m}}\n"),
      (std::set<std::set<std::string>>{{"disk-1", "disk-2"}}));
  EXPECT_EQ(cuts_of("nines: 1\ncomponents:\n  users: {kind: client}\n"
                    "  grid: {kind: node, failures: {outage: {mttf: 90d, mttr: 2h}}}\n"
                    "  diesel: {kind: node, failures: {start: {time_to_failure: never, mttr: "
                    "24h}}}\n"
                    "groups: {power: {policy: active_standby, members: [grid, diesel], "
                    "fails_on_demand: 1 %, failback: automatic}}\n"
                    "services: {room: {from: users, through: power}}\n"),
            (std::set<std::set<std::string>>{{"diesel", "grid"}}));
}

TEST(SinglePoints, AreThereWhetherOrNotAnybodyWroteHowTheyFail) {
  const auto points = [](const char* failures) {
    const std::string text = fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
        "  lb: {{kind: load_balancer{}}}\n"
        "  web-[1..2]: {{kind: node, failures: {{crash: {{mttf: 90d, mttr: 1h}}}}}}\n"
        "groups:\n  edge: {{policy: active_active, members: lb}}\n"
        "  web: {{policy: active_active, members: web-*}}\n"
        "services: {{site: {{from: users, through: [edge, web]}}}}\n",
        failures);
    return structure_of(topology_of(text), 0, {}).single_points.size();
  };
  EXPECT_EQ(points(""), 1U);
  EXPECT_EQ(points(", failures: {}"), 0U);  // somebody did: never
}

std::string need_of(int need, int members) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 99h, mttr: 1h}}}}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g}}}}\n",
      members, need);
}

/// All sets of so many: nobody waits for them to be tried one by one.
TEST(Cuts, OfManyThatAreAlikeAreCombinations) {
  const auto sets = [](int need, int members) {
    return structure_of(topology_of(need_of(need, members)), 0, {}).cuts.sets.size();
  };
  EXPECT_EQ(sets(4, 5), 10U);
  EXPECT_EQ(sets(48, 50), 19'600U);
  EXPECT_EQ(sets(95, 100), 0U);  // six are needed
  EXPECT_EQ(sets(100, 100), 100U);
}

/// A switch and what hangs on it: of servers that are alike only their number matters.
TEST(Diagram, OfAStarGrowsWithTheNumberOfItsRays) {
  const Read r = read(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch, failures: {}}\n"
      "  n-[1..40]: {kind: node, failures: {f: {mttf: 99h, mttr: 1h}}}\n"
      "links:\n  u: {between: [users, sw]}\n"
      "  l: {between: [sw, n-*], failures: {f: {mttf: 49h, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: n-*, need: 35}}\n"
      "services: {s: {from: users, through: g}}\n");
  const double p = 0.99 * 0.98;
  double down = 0.0;  // of 40 more than 5
  for (int k = 6; k <= 40; ++k) {
    down += std::exp(std::lgamma(41) - std::lgamma(k + 1) - std::lgamma(41 - k) +
                     k * std::log(1 - p) + (40 - k) * std::log(p));
  }
  EXPECT_NEAR(r.structure.unavailability_low, down, 1e-9 * down);
}

TEST(Diagram, AGridOfElevenByEleven) {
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
  StructureQuestion question;
  question.order = 2;
  const Read r = read(
      network(
          nodes, links, [](std::size_t) { return "mttf: 9999h, mttr: 1h"; }, at(0, 0), at(10, 10)),
      question);
  EXPECT_TRUE(r.structure.exact());
  EXPECT_EQ(r.structure.cuts.sets.size(), 2U);
  // Cuts of two: 2; of three: at each corner both of {x, y} and the next diagonal: 4 with one link
  // of the corner and two beyond. 1e-4 each: 2e-8 + 4e-12 + ...
  EXPECT_NEAR(r.structure.unavailability_low, 2e-8 + 4e-12, 1e-14);
}

/// Racks with a switch each behind one core; `need` of their servers.
std::string racks(int count, int servers, int need) {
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
             need);
}

TEST(Diagram, PoolBehindSwitchesIsASumOfBinomials) {
  constexpr int kRacks = 4;
  constexpr int kServers = 25;
  constexpr int kNeed = 60;
  const Read r = read(racks(kRacks, kServers, kNeed));
  // Of a rack k servers are there: none without its switch, which is down for 1 %.
  std::vector<double> rack(kServers + 1, 0.0);
  for (int k = 0; k <= kServers; ++k) {
    const double ways =
        std::exp(std::lgamma(kServers + 1) - std::lgamma(k + 1) - std::lgamma(kServers - k + 1));
    rack[static_cast<std::size_t>(k)] =
        0.99 * ways * std::pow(0.9, k) * std::pow(0.1, kServers - k);
  }
  rack[0] += 0.01;
  std::vector<double> all{1.0};
  for (int i = 0; i < kRacks; ++i) {
    std::vector<double> more(all.size() + kServers, 0.0);
    for (std::size_t a = 0; a < all.size(); ++a) {
      for (std::size_t b = 0; b < rack.size(); ++b) more[a + b] += all[a] * rack[b];
    }
    all = std::move(more);
  }
  double too_few = 0.0;
  for (std::size_t k = 0; k < kNeed; ++k) too_few += all[k];
  const double down = 1e-5 + (1.0 - 1e-5) * too_few;
  EXPECT_TRUE(r.structure.exact());
  EXPECT_NEAR(r.structure.unavailability_low, down, 1e-10 * down);
  EXPECT_NEAR(r.importance("core").birnbaum, 1.0 - too_few, 1e-10);
}

TEST(Cuts, OfAlikeRacksAreAsManyAsTheyCanBeChosen) {
  // 26 of 100 servers are too many. With the core: it alone; two racks of four; a rack and a server
  // of another.
  StructureQuestion question;
  question.order = 2;
  const Read r = read(racks(4, 25, 75), question);
  EXPECT_EQ(r.structure.cuts.sets.size(), 1U + 6U + 4U * 75U);
}

/// Some servers behind some switches, with cables of which some never fail, and some have spares.
std::string some_network(std::uint32_t seed) {
  std::mt19937 random(seed);
  const auto one_of = [&](std::uint32_t n) { return static_cast<std::uint32_t>(random() % n); };
  const auto fails = [&] { return one_of(2) == 0 ? "" : ", failures: {f: {mttf: 99h, mttr: 1h}}"; };
  const std::uint32_t switches = 1 + one_of(2);
  const std::uint32_t servers = 2 + one_of(3);
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string links = "links:\n";
  for (std::uint32_t s = 0; s < switches; ++s) {
    components += fmt::format("  s-{}: {{kind: switch{}}}\n", s, fails());
    links += fmt::format("  up-{0}: {{between: [users, s-{0}]}}\n", s);
  }
  for (std::uint32_t w = 0; w < servers; ++w) {
    components += fmt::format("  w-{}: {{kind: node{}}}\n", w, fails());
    const std::uint32_t cables = 1 + one_of(2);
    for (std::uint32_t k = 0; k < cables; ++k) {
      links += fmt::format("  l-{0}-{1}: {{between: [s-{2}, w-{0}]{3}}}\n", w, k, one_of(switches),
                           fails());
    }
  }
  return components + links +
         fmt::format(
             "groups: {{web: {{policy: active_active, members: w-*, need: {}}}}}\n"
             "services: {{site: {{from: users, through: web}}}}\n",
             1 + one_of(servers));
}

TEST(Cuts, OfGeneratedNetworksAreThoseThatAllSetsHave) {
  for (std::uint32_t seed = 0; seed < 300; ++seed) {
    StructureQuestion question;
    question.order = 20;
    const Read r = read(some_network(seed), question);
    const Success success(r.topology, 0);
    const std::size_t n = r.structure.with_laws;
    const auto stands_without = [&](std::size_t set) {
      Ups up(r.topology.components.size(), 1);
      for (std::size_t i = 0; i < n; ++i) {
        if ((set >> i & 1U) != 0) up[r.structure.elements[i].component] = 0;
      }
      return success.stands(up);
    };
    std::set<ElementSet> all;
    for (std::size_t set = 1; set < std::size_t{1} << n; ++set) {
      ElementSet cut;
      bool is_minimal = !stands_without(set);
      for (std::uint32_t i = 0; is_minimal && i < n; ++i) {
        if ((set >> i & 1U) == 0) continue;
        cut.push_back(i);
        is_minimal = stands_without(set & ~(std::size_t{1} << i));
      }
      if (is_minimal) all.insert(cut);
    }
    const auto& found = r.structure.cuts.sets;
    EXPECT_EQ(std::set<ElementSet>(found.begin(), found.end()), all) << some_network(seed);
  }
}

TEST(Diagram, CutOffItGivesBoundsThatHoldTheTruth) {
  StructureQuestion question;
  const double exact = read(c04("mttf: 9h, mttr: 1h")).structure.unavailability_low;
  question.most_nodes = 150;
  const Read cut = read(c04("mttf: 9h, mttr: 1h"), question);
  EXPECT_FALSE(cut.structure.exact());
  EXPECT_LE(cut.structure.unavailability_low, exact);
  EXPECT_GE(cut.structure.unavailability_high, exact);
  EXPECT_LT(cut.structure.unavailability_high - cut.structure.unavailability_low, 0.3);
  EXPECT_TRUE(cut.structure.importance.empty());
}

TEST(Importance, OfMarginalNinesIsWhatTheChangedTopologyHas) {
  // Doubling a member of a chain, or halving its repair, against the topology in which that is so.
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
    return -std::log10(read(text).structure.unavailability_low);
  };
  const Read r = read(chain("1", "10h"));
  const double before = nines(chain("1", "10h"));
  EXPECT_NEAR(r.importance("lb-1").nines_gained_if_doubled, nines(chain("2", "10h")) - before,
              1e-10);
  std::string faster = chain("1", "10h");
  faster.replace(faster.find("mttr: 4h"), 8, "mttr: 2h");
  EXPECT_NEAR(r.importance("lb-1").nines_gained_if_repaired_twice_as_fast, nines(faster) - before,
              1e-10);
}

}  // namespace
}  // namespace nines::test::structure_test
