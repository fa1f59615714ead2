// Finds the elements that a monotone system cannot lose, by testing many of them at once.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace nines {

/// Returns the `candidates` whose failure alone makes `is_available()` false. That function reads
/// `up`, in which all candidates must be 1; `up` is restored. A batch that the system survives
/// holds no critical element, so the batch size doubles after a success and halves after a failure.
template <class Index, class IsAvailable>
std::vector<Index> find_critical_elements(const std::vector<Index>& candidates,
                                          std::vector<std::uint8_t>& up,
                                          const IsAvailable& is_available) {
  std::vector<Index> critical;
  std::size_t batch_size = 1;
  for (std::span<const Index> rest = candidates; !rest.empty();) {
    const std::span<const Index> batch = rest.first(std::min(batch_size, rest.size()));
    for (const Index element : batch) up[element] = 0;
    const bool survives = is_available();
    for (const Index element : batch) up[element] = 1;
    if (!survives && batch.size() == 1) critical.push_back(batch.front());
    if (survives || batch.size() == 1) rest = rest.subspan(batch.size());
    batch_size = survives ? 2 * batch.size() : std::max<std::size_t>(1, batch.size() / 2);
  }
  return critical;
}

}  // namespace nines
