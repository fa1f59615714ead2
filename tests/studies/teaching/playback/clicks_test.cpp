// Tests random clicks in generated topologies: playback shows what a run with the same faults
// scripted measures, and every request that it draws is either served or fails somewhere.
#include <numeric>

#include <gtest/gtest.h>

#include "studies/teaching/playback/situation.hpp"
#include "tests/models/generated/properties.hpp"

namespace nines::test::clicks_test {
namespace {

constexpr int kTopologyCount = 100;
constexpr std::uint64_t kSeed = 3;
constexpr double kEnd_s = 6 * kHour_s;

struct Click {
  double t_s;
  std::size_t component;
  bool is_repair;
};

struct ClickedTopology {
  std::string yaml;
  std::string faults_yaml = "\nfaults:\n";  ///< the clicks, as scripted faults
  std::vector<Click> clicks = {};           ///< by time
};

/// Fails up to four parts, each for between a second and an hour, so that the failures overlap.
ClickedTopology add_random_clicks(const GeneratedTopology& generated, std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const std::vector<TopologyComponent>& components = generated.topology().components;
  std::vector<std::size_t> parts;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (!components[c].has_network_role(NetworkRole::client) &&
        !components[c].has_network_role(NetworkRole::stream))
      parts.push_back(c);
  }
  std::ranges::shuffle(parts, random);
  parts.resize(std::min<std::size_t>(parts.size(), 1 + random() % 4));
  ClickedTopology clicked{generated.text()};
  for (const std::size_t c : parts) {
    const double at_s = 600.0 + static_cast<double>(random() % 1'000'000) / 1024;
    const double for_s = std::exp2(static_cast<double>(random() % 13)) + 0.125;
    clicked.clicks.push_back({at_s, c, false});
    clicked.clicks.push_back({at_s + for_s, c, true});
    clicked.faults_yaml += fmt::format("  - {{at: {}s, of: '{}', for: {}s}}\n", at_s,
                                       components[c].declared_name(), for_s);
  }
  std::ranges::sort(clicked.clicks, {}, &Click::t_s);
  return clicked;
}

const std::vector<ClickedTopology>& clicked_topologies() {
  static const std::vector<ClickedTopology> kTopologies = [] {
    std::vector<ClickedTopology> topologies;
    for (std::uint64_t seed = 0; topologies.size() < kTopologyCount; ++seed) {
      const GeneratedTopology generated(seed, all_policies()[seed % all_policies().size()]);
      if (generated.topology().scripted_faults.empty())
        topologies.push_back(add_random_clicks(generated, seed));
    }
    return topologies;
  }();
  return kTopologies;
}

/// Looks ahead after each click, as the window does.
void play(std::span<const Click> clicks, Playback& playback) {
  for (const auto& [t_s, component, is_repair] : clicks) {
    playback.seek(t_s);
    const auto& modes = playback.system().components[component].failure_modes;
    const auto manual = std::ranges::find(modes, kManualFaultMode, &CompiledFailureMode::name);
    EXPECT_TRUE(is_repair ? playback.repair_mode(component,
                                                 static_cast<std::size_t>(manual - modes.begin()))
                          : playback.fail_component(component));
    playback.forecast();
  }
  playback.seek(kEnd_s);
}

void expect_equal_figures(double shown, double measured, const char* name) {
  EXPECT_NEAR(shown, measured, 1e-6 * (1 + measured)) << name;
}

/// The run that ends at `until_s` checks the area of the chart up to that time.
void expect_figures_of_scripted_run(const Playback& playback, const std::string& scripted_yaml,
                                    double until_s) {
  Campaign campaign;
  campaign.runs = 1;
  campaign.horizon_s = until_s;
  campaign.seed = kSeed;
  const SimulatedTopology run = run_topology(scripted_yaml, campaign);
  const double years = until_s / kYear_s;
  double lost_writes = 0.0;
  for (const GroupEstimates& group : run.estimates.groups) {
    if (group.losses && group.losses->has_write_rate)
      lost_writes += group.losses->lost_writes_per_year.value * years;
  }
  for (std::size_t s = 0; s < playback.topology().services.size(); ++s) {
    const ServiceEstimates& measured = *std::ranges::find(
        run.estimates.services, playback.topology().services[s].name, &ServiceEstimates::name);
    const ServiceHarm shown = playback.history(s).harm_between(0.0, until_s);
    // A run that ends earlier also counts the writes that the next repair will lose.
    if (until_s == kEnd_s) expect_equal_figures(shown.lost_writes, lost_writes, "lost writes");
    if (playback.compiled_service(s).has_workload) {
      expect_equal_figures(shown.failed_requests,
                           measured.failed_requests_per_year.value_or(Estimate{}).value * years,
                           "failed requests");
    } else if (playback.topology().services[s].spec.serves_at_least.is_explicit()) {
      expect_equal_figures(shown.outage_s, measured.downtime_per_year_s.value * years, "outage");
    } else {
      expect_equal_figures(shown.failed_requests, measured.downtime_per_year_s.value * years,
                           "downtime");
    }
  }
}

/// Returns the failed requests of each service, and the lost writes.
std::vector<double> counters_of(const Playback& playback, double until_s) {
  std::vector<double> counters;
  for (std::size_t s = 0; s < playback.topology().services.size(); ++s)
    counters.push_back(playback.history(s).harm_between(0.0, until_s).failed_requests);
  counters.push_back(playback.history(0).at(until_s).lost_writes);
  return counters;
}

/// Returns by how much each counter after the clicks exceeds that after the scripted faults, in
/// the first `run_count` runs, and at each of `times_s`. Rounding errors count as zero.
std::vector<std::vector<double>> differences(const ClickedTopology& clicked,
                                             const std::vector<double>& times_s,
                                             std::uint32_t run_count) {
  const Topology plain = topology_from_yaml(clicked.yaml);
  const Topology scripted = topology_from_yaml(clicked.yaml + clicked.faults_yaml);
  std::vector<std::vector<double>> by_counter;
  for (std::uint32_t run = 0; run < run_count; ++run) {
    Playback by_hand(plain, kSeed, run, Playback::kUsualHorizon_s);
    Playback by_script(scripted, kSeed, run, Playback::kUsualHorizon_s);
    play(clicked.clicks, by_hand);
    by_script.seek(kEnd_s);
    std::size_t counter = 0;
    for (const double t_s : times_s) {
      for (const auto [a, b] :
           std::views::zip(counters_of(by_hand, t_s), counters_of(by_script, t_s))) {
        by_counter.resize(std::max(by_counter.size(), ++counter));
        by_counter[counter - 1].push_back(std::abs(a - b) > 1e-6 * (1 + b) ? a - b : 0.0);
      }
    }
  }
  return by_counter;
}

/// A random delay, such as that of an election, is drawn from the stream of its cause. It therefore
/// differs between a click and a scripted fault, and only its mean must agree.
TEST(RandomClicks, CountersAndChartEqualARunWithTheSameFaultsScripted) {
  constexpr std::uint32_t kRunCount = 200;
  int harmed_count = 0;
  int exact_count = 0;
  for (const ClickedTopology& clicked : clicked_topologies()) {
    const std::string scripted_yaml = clicked.yaml + clicked.faults_yaml;
    SCOPED_TRACE(scripted_yaml);
    std::vector<double> times_s{kEnd_s};
    for (const Click& click : clicked.clicks) times_s.push_back(click.t_s + 0.0625);
    Playback scripted(topology_from_yaml(scripted_yaml), kSeed, 0, Playback::kUsualHorizon_s);
    scripted.seek(kEnd_s);
    for (const double t_s : times_s) expect_figures_of_scripted_run(scripted, scripted_yaml, t_s);
    harmed_count += counters_of(scripted, kEnd_s).front() > 0 ? 1 : 0;
    if (std::ranges::all_of(differences(clicked, times_s, 1) | std::views::join,
                            std::logical_not<>())) {
      ++exact_count;
      continue;
    }
    for (const std::vector<double>& by_run : differences(clicked, times_s, kRunCount)) {
      const double sum = std::reduce(by_run.begin(), by_run.end());
      const double squares = std::inner_product(by_run.begin(), by_run.end(), by_run.begin(), 0.0);
      EXPECT_LE(std::abs(sum), 4 * std::sqrt(squares));
    }
  }
  std::cout << exact_count << " topologies agree exactly, the others on average\n";
  EXPECT_GT(harmed_count, kTopologyCount / 2);
  EXPECT_GT(exact_count, kTopologyCount / 2);
}

void expect_requests_conserved(const Playback& playback, std::size_t service) {
  constexpr double kTolerance = 1e-6;
  const Traffic traffic = playback.traffic(service);
  std::vector<double> arriving(traffic.parts.size());
  arriving[playback.topology().services[service].client_component] = 1.0;
  for (const Traffic::Hop& hop : traffic.hops) {
    double balance = 0.0;
    for (const auto& [part, share] : hop.from) {
      balance -= share;
      EXPECT_LE(share, traffic.parts[part].received + kTolerance);
    }
    for (const auto& [part, share] : hop.to) {
      balance += share;
      arriving[part] += share;
    }
    EXPECT_NEAR(balance, 0.0, kTolerance);
  }
  double failed = 0.0;
  for (const auto& [part, share] : std::views::zip(traffic.parts, arriving)) {
    EXPECT_NEAR(part.received, share, kTolerance);
    EXPECT_LE(part.failed, part.received + kTolerance);
    EXPECT_GE(part.failed, 0.0);
    failed += part.failed;
  }
  EXPECT_NEAR(failed, playback.history(service).at(playback.now_s()).failed_share, kTolerance);
  EXPECT_FALSE(describe_situation(playback, service, playback.view(), traffic).sentences.empty());
}

TEST(RandomClicks, EveryRequestIsServedOrFailsAtOnePart) {
  for (const auto& [yaml, faults_yaml, clicks] : clicked_topologies()) {
    Playback playback(topology_from_yaml(yaml), kSeed, 0, kEnd_s, RandomFailures::off);
    play(clicks, playback);
    for (std::size_t s = 0; s < playback.topology().services.size(); ++s) {
      for (const ServicePeriod& period : auto(playback.history(s).periods())) {
        SCOPED_TRACE(fmt::format("{}{}at {} s", yaml, faults_yaml, period.start_s));
        playback.seek(period.start_s);
        expect_requests_conserved(playback, s);
        if (HasFailure()) return;
      }
    }
  }
}

TEST(RandomClicks, RewindingAndPlayingAgainGivesTheSame) {
  for (const auto& [yaml, faults_yaml, clicks] : clicked_topologies()) {
    SCOPED_TRACE(yaml + faults_yaml);
    const Topology topology = topology_from_yaml(yaml);
    Playback playback(topology, kSeed, 0, Playback::kUsualHorizon_s);
    play(clicks, playback);
    const State state = playback.state();
    const std::vector<double> counters = counters_of(playback, kEnd_s);
    playback.seek(0.0);
    playback.seek(kEnd_s);
    EXPECT_TRUE(playback.state() == state);
    EXPECT_EQ(counters_of(playback, kEnd_s), counters);

    // An earlier click starts another future, of which the discarded one leaves no trace.
    std::vector<Click> earlier = clicks;
    earlier.front().t_s -= 1.0;
    play(earlier, playback);
    Playback fresh(topology, kSeed, 0, Playback::kUsualHorizon_s);
    play(earlier, fresh);
    EXPECT_TRUE(playback.state() == fresh.state());
    EXPECT_EQ(playback.history(0).periods(), fresh.history(0).periods());
  }
}

}  // namespace
}  // namespace nines::test::clicks_test
