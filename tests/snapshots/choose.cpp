// `nines_choose [SEEDS]` prints tests/snapshots/generated.yaml. From thousands of generated
// topologies it picks a few that cover nearly all keys and pairs of mechanisms, plus some that
// `nines solve` can solve.
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <map>

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/generated/topology_generator.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines::test {
namespace {

constexpr double kTimeLimit_s = 0.02;  // wall-clock limit of `runs_quickly`

struct CandidateTopology {
  std::string name;
  std::string yaml;
  std::vector<std::size_t> feature_ids;
};

/// Compiles the topology, simulates four short runs, and returns the wall-clock seconds taken.
double wall_time_of_short_runs_s(const Topology& topology) {
  const auto start = std::chrono::steady_clock::now();
  const auto system = compile(topology);
  Campaign campaign = default_campaign(topology);
  campaign.runs = 4;
  campaign.threads = 1;
  campaign.horizon_s = 90 * 86'400.0;
  campaign.time_limit_s = 5 * kTimeLimit_s;
  run_campaign(*system, campaign);
  const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start;
  return elapsed.count();
}

/// Returns true if a few runs finish within the time limit. An exception indicates a bug in nines,
/// so the topology is then shrunk to a minimal example and printed.
bool runs_quickly(GeneratedTopology& generated) {
  try {
    return wall_time_of_short_runs_s(generated.topology()) < kTimeLimit_s;
  } catch (const std::exception& error) {
    const std::string message = error.what();
    generated.shrink([](const Topology& topology) {
      try {
        wall_time_of_short_runs_s(topology);
        return false;
      } catch (const std::exception&) {
        return true;
      }
    });
    std::fprintf(stderr, "%s\n%s\n", message.c_str(), generated.text().c_str());
    return false;
  }
}

/// Returns true if the exact solver can solve the topology within 1,500 states.
bool is_exactly_solvable(GeneratedTopology& generated) {
  ExactSolverOptions request;
  request.max_states = request.max_single_chain_states = 1'500;
  try {
    return !solve_exact(*compile(generated.topology(), DistributionForm::memoryless), request)
                .services.empty();
  } catch (const std::exception&) {
    return false;
  }
}

class TopologyFeatureIdTable {
 public:
  /// Returns an id for each key and each pair of mechanisms that the topology uses.
  std::vector<std::size_t> feature_ids(const GeneratedTopology& generated) {
    std::vector<std::size_t> ids;
    for (const std::string& key : generated.used_schema_keys()) ids.push_back(id_of(key));
    const std::set<std::string> mechanisms = generated.used_schema_keys(true);
    for (auto a = mechanisms.begin(); a != mechanisms.end(); ++a) {
      for (auto b = std::next(a); b != mechanisms.end(); ++b)
        ids.push_back(id_of(*a + " with " + *b));
    }
    return ids;
  }
  std::size_t size() const { return ids_.size(); }

 private:
  std::size_t id_of(const std::string& feature) {
    return ids_.try_emplace(feature, ids_.size()).first->second;
  }
  std::map<std::string, std::size_t> ids_;
};

/// Greedy set cover: repeatedly prints the candidate with the most features not yet covered.
void print_greedy_feature_cover(std::vector<CandidateTopology> candidates,
                                std::size_t feature_count, std::size_t max_chosen) {
  std::vector<bool> covered(feature_count, false);
  std::size_t covered_count = 0;
  for (std::size_t chosen = 0; chosen < max_chosen; ++chosen) {
    const auto gain = [&](const CandidateTopology& c) {
      return std::count_if(c.feature_ids.begin(), c.feature_ids.end(),
                           [&](std::size_t f) { return !covered[f]; });
    };
    CandidateTopology* best = nullptr;
    std::ptrdiff_t best_gain = 0;
    for (CandidateTopology& c : candidates) {
      if (const std::ptrdiff_t new_features = gain(c); new_features > best_gain) {
        best = &c;
        best_gain = new_features;
      }
    }
    if (best == nullptr) break;
    for (const std::size_t f : best->feature_ids) covered[f] = true;
    covered_count += static_cast<std::size_t>(best_gain);
    std::printf("--- # %s\n%s", best->name.c_str(), best->yaml.c_str());
    best->feature_ids.clear();
  }
  std::fprintf(stderr, "%zu of %zu keys and pairs of mechanisms\n", covered_count, feature_count);
}

/// Generates a topology per seed, and prints a covering subset of those that pass `accept`.
void print_covering_topologies(std::uint64_t seed_count, int additions, std::size_t max_chosen,
                               bool (*accept)(GeneratedTopology&)) {
  const std::vector<Policy>& policies = all_policies();
  TopologyFeatureIdTable feature_ids;
  std::vector<CandidateTopology> candidates;
  for (std::uint64_t seed = 0; seed < seed_count; ++seed) {
    const Policy& policy = policies[seed % policies.size()];
    GeneratedTopology generated(seed, policy, additions);
    if (generated.text().empty() || !accept(generated)) continue;
    candidates.push_back({fmt::format("{}-{}-{}", policy.schema.name, additions, seed),
                          generated.text(), feature_ids.feature_ids(generated)});
  }
  print_greedy_feature_cover(std::move(candidates), feature_ids.size(), max_chosen);
}

}  // namespace
}  // namespace nines::test

int main(int argc, char** argv) {
  using namespace nines::test;
  const std::uint64_t seed_count = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 2000;
  print_covering_topologies(seed_count, 30, 140, runs_quickly);
  print_covering_topologies(seed_count, 8, 60, is_exactly_solvable);
}
