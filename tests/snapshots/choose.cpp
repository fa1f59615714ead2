// Prints tests/snapshots/generated.yaml: few generated topologies that together have nearly all keys
// and pairs of mechanisms that were met among thousands, and some that `solve` answers.
// `nines_choose [DRAFTS]`
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <map>

#include "studies/estimate/campaign.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/models/generated_topology.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines::test {
namespace {

constexpr double kQuick_s = 0.02;  // for the runs of `is_quick`

struct Candidate {
  std::string name;
  std::string text;
  std::vector<std::size_t> features;
};

/// Some short runs; says how long they took.
double run_seconds(const Topology& topology) {
  const auto began = std::chrono::steady_clock::now();
  const auto system = compile(topology);
  Campaign campaign = campaign_for(topology);
  campaign.runs = 4;
  campaign.threads = 1;
  campaign.horizon_s = 90 * 86'400.0;
  campaign.time_limit_s = 5 * kQuick_s;
  run_campaign(*system, campaign);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  return took.count();
}

/// Whether a few runs of a draft take no time. A draft that cannot be run shows a fault of the
/// program, and is printed as small as it can be.
bool is_quick(GeneratedTopology& draft) {
  try {
    return run_seconds(draft.topology()) < kQuick_s;
  } catch (const std::exception& error) {
    const std::string what = error.what();
    draft.shrink([](const Topology& topology) {
      try {
        run_seconds(topology);
        return false;
      } catch (const std::exception&) {
        return true;
      }
    });
    std::fprintf(stderr, "%s\n%s\n", what.c_str(), draft.text().c_str());
    return false;
  }
}

/// Whether `solve` has an answer, which needs few states.
bool is_solved(GeneratedTopology& draft) {
  ExactQuestion question;
  question.most_states = question.most_states_of_whole = 1'500;
  try {
    return !solve(*compile(draft.topology(), Laws::memoryless), question).services.empty();
  } catch (const std::exception&) {
    return false;
  }
}

class Features {
 public:
  /// Keys, and pairs of mechanisms, by numbers.
  std::vector<std::size_t> of(const GeneratedTopology& draft) {
    std::vector<std::size_t> found;
    for (const std::string& key : draft.keys()) found.push_back(number(key));
    const std::set<std::string> mechanisms = draft.keys(true);
    for (auto a = mechanisms.begin(); a != mechanisms.end(); ++a) {
      for (auto b = std::next(a); b != mechanisms.end(); ++b)
        found.push_back(number(*a + " with " + *b));
    }
    return found;
  }
  std::size_t size() const { return numbers_.size(); }

 private:
  std::size_t number(const std::string& feature) {
    return numbers_.try_emplace(feature, numbers_.size()).first->second;
  }
  std::map<std::string, std::size_t> numbers_;
};

/// One after the other the one with most that none before it has.
void print_best(std::vector<Candidate> left, std::size_t features, std::size_t most) {
  std::vector<bool> covered(features, false);
  std::size_t all = 0;
  for (std::size_t chosen = 0; chosen < most; ++chosen) {
    const auto gain = [&](const Candidate& c) {
      return std::count_if(c.features.begin(), c.features.end(),
                           [&](std::size_t f) { return !covered[f]; });
    };
    Candidate* best = nullptr;
    std::ptrdiff_t most_new = 0;
    for (Candidate& c : left) {
      if (const std::ptrdiff_t fresh = gain(c); fresh > most_new) {
        best = &c;
        most_new = fresh;
      }
    }
    if (best == nullptr) break;
    for (const std::size_t f : best->features) covered[f] = true;
    all += static_cast<std::size_t>(most_new);
    std::printf("--- # %s\n%s", best->name.c_str(), best->text.c_str());
    best->features.clear();
  }
  std::fprintf(stderr, "%zu of %zu keys and pairs of mechanisms\n", all, features);
}

/// Of drafts with so many tries to add something those that together have most, if each is `good`.
void choose(std::uint64_t drafts, int tries, std::size_t most, bool (*good)(GeneratedTopology&)) {
  const std::vector<Policy>& policies = all_policies();
  Features features;
  std::vector<Candidate> candidates;
  for (std::uint64_t seed = 0; seed < drafts; ++seed) {
    const Policy& policy = policies[seed % policies.size()];
    GeneratedTopology draft(seed, policy, tries);
    if (draft.text().empty() || !good(draft)) continue;
    candidates.push_back({fmt::format("{}-{}-{}", policy.record.name, tries, seed), draft.text(),
                          features.of(draft)});
  }
  print_best(std::move(candidates), features.size(), most);
}

}  // namespace
}  // namespace nines::test

int main(int argc, char** argv) {
  using namespace nines::test;
  const std::uint64_t drafts = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 2000;
  choose(drafts, 30, 140, is_quick);
  choose(drafts, 8, 60, is_solved);
}
