// IndexSet: a set of small integers that is listed and cleared in time proportional to its size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace nines {

class IndexSet {
 public:
  /// Indices must be less than `limit`.
  explicit IndexSet(std::size_t limit) : is_member_(limit), indices_(limit + 1) {}

  /// Has no branch, since it would be hard to predict.
  void add(std::size_t i) {
    const std::size_t count = count_;
    indices_[count] = static_cast<std::uint32_t>(i);
    count_ = count + 1 - is_member_[i];
    is_member_[i] = 1;
  }
  /// Returns the members in the order in which they were added.
  std::span<const std::uint32_t> indices() const { return {indices_.data(), count_}; }
  void clear() {
    for (const std::uint32_t i : indices()) is_member_[i] = 0;
    count_ = 0;
  }

 private:
  std::vector<std::uint8_t> is_member_;
  std::vector<std::uint32_t> indices_;  ///< the members, then room for one more
  std::size_t count_ = 0;
};

}  // namespace nines
