#include "studies/estimate/equal_blame.hpp"

#include <algorithm>
#include <cmath>

#include "topologies/compiling/symmetry.hpp"

namespace nines {
namespace {

/// In larger topologies no share of a single part is large enough to be read.
constexpr std::size_t kMostToCompare = 2'000;

class EqualParts {
 public:
  EqualParts(const Topology& topology, const System& system) {
    for (const Interchangeable& set : interchangeable(topology, system)) {
      for (const Interchangeable::Row& row : set.rows)
        set_of_[system.model->components[index(row.components.front())].name] = sizes_.size();
      sizes_.push_back(set.rows.size());
    }
    for (const TopologyComponent& c : topology.components) {
      if (c.is(Part::link)) links_.insert(c.name);
    }
  }

  void share(std::vector<BlameShare>& shares) const {
    std::map<Pattern, std::vector<Estimate*>> alike;
    for (BlameShare& one : shares) {
      if (const auto pattern = pattern_of(one.names)) alike[*pattern].push_back(&one.share);
    }
    for (const auto& [pattern, all] : alike) {
      const auto count = static_cast<double>(all.size());
      if (all.size() < 2 || std::abs(ways_of(pattern) - count) > 0.5) continue;
      Estimate mean{0.0, 0.0, 0.0};
      for (const Estimate* e : all) {
        mean = {mean.value + e->value / count, mean.low + e->low / count,
                mean.high + e->high / count};
      }
      const auto is_near = [&](const Estimate* e) {
        return std::abs(e->value - mean.value) <= mean.high - mean.low;
      };
      if (!std::ranges::all_of(all, is_near)) continue;
      for (Estimate* e : all) *e = mean;
    }
    std::ranges::stable_sort(shares, std::greater<>(),
                             [](const BlameShare& s) { return s.share.value; });
  }

 private:
  static constexpr std::size_t kByItself = SIZE_MAX;
  /// How often each name stands there, with its set of equal parts in place of the part.
  using Pattern = std::map<std::pair<std::size_t, std::string>, std::size_t>;

  /// None: a link is among them, which belongs to its ends.
  std::optional<Pattern> pattern_of(const std::vector<std::string>& names) const {
    Pattern pattern;
    for (const std::string& name : names) {
      const std::string part = name.substr(0, std::min(name.find('/'), name.find(": ")));
      if (links_.contains(part)) return std::nullopt;
      const auto set = set_of_.find(part);
      ++pattern[set == set_of_.end() ? std::pair(kByItself, name)
                                     : std::pair(set->second, name.substr(part.size()))];
    }
    return pattern;
  }

  /// In how many ways different parts fill it.
  double ways_of(const Pattern& pattern) const {
    std::map<std::size_t, std::size_t> taken;
    double ways = 1.0;
    for (const auto& [key, times] : pattern) {
      for (std::size_t i = 1; i <= times && key.first != kByItself; ++i) {
        ways *=
            static_cast<double>(sizes_[key.first] - taken[key.first]++) / static_cast<double>(i);
      }
    }
    return ways;
  }

  std::map<std::string, std::size_t> set_of_;
  std::vector<std::size_t> sizes_;
  std::set<std::string> links_;
};

}  // namespace

void share_blame_among_equals(const Topology& topology, const System& system,
                              Estimates& estimates) {
  // Equal hosts, and equal guests, differ in where each guest starts.
  const auto is_guest = [](const TopologyComponent& c) { return !c.hosts.empty(); };
  if (topology.components.size() > kMostToCompare ||
      std::ranges::any_of(topology.components, is_guest))
    return;
  const EqualParts parts(topology, system);
  for (ServiceEstimates& service : estimates.services) {
    parts.share(service.by_cause);
    parts.share(service.by_set);
  }
}

}  // namespace nines
