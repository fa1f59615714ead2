#include "models/compiled/replica_placement.hpp"

#include <algorithm>
#include <cstddef>

#include <boost/container/small_vector.hpp>

namespace nines {
namespace {

/// Returns the number of subsets of size k among n items; 0 if k is out of range.
double binomial(int n, int k) {
  if (k < 0 || k > n) return 0.0;
  double sets = 1.0;
  for (int i = 1; i <= k; ++i) sets = sets * (n - k + i) / i;
  return sets;
}

}  // namespace

double ReplicaPlacement::served_key_share(const std::vector<int>& available_by_rack) const {
  const int racks = static_cast<int>(rack_sizes.size());
  const int min_per_rack = racks < replicas ? 1 : 0;  // replicas of one key
  const int max_per_rack = racks < replicas ? replicas - racks + 1 : 1;
  const auto size = static_cast<std::size_t>(replicas) + 1;
  const auto at = [&](int k, int j) {
    return static_cast<std::size_t>(k) * size + static_cast<std::size_t>(j);
  };
  // sets[at(k, j)]: number of sets of k members from the racks so far, j of which are available.
  boost::container::small_vector<double, 64> sets(size * size, 0.0);
  boost::container::small_vector<double, 64> next;
  sets[0] = 1.0;
  for (std::size_t r = 0; r < rack_sizes.size(); ++r) {
    next.assign(size * size, 0.0);
    for (int k = 0; k <= replicas; ++k) {
      for (int j = 0; j <= k; ++j) {
        const double count = sets[at(k, j)];
        if (count == 0.0) continue;
        for (int added = min_per_rack; added <= std::min(max_per_rack, replicas - k); ++added) {
          for (int up = 0; up <= added; ++up) {
            next[at(k + added, j + up)] +=
                count * binomial(available_by_rack[r], up) *
                binomial(rack_sizes[r] - available_by_rack[r], added - up);
          }
        }
      }
    }
    std::copy(next.begin(), next.end(), sets.begin());
  }
  double total = 0.0;
  double lost = 0.0;
  for (int j = 0; j <= replicas; ++j) {
    const double count = sets[at(replicas, j)];
    total += count;
    lost += j < quorum ? count : 0.0;
  }
  return total > 0 ? 1.0 - lost / total : 0.0;
}

}  // namespace nines
