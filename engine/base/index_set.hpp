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
  explicit IndexSet(std::size_t limit) : is_member_(limit) {}

  void add(std::size_t i) {
    if (is_member_[i] != 0) return;
    is_member_[i] = 1;
    indices_.push_back(static_cast<std::uint32_t>(i));
  }
  /// Returns the members in the order in which they were added.
  std::span<const std::uint32_t> indices() const { return indices_; }
  void clear() {
    for (const std::uint32_t i : indices_) is_member_[i] = 0;
    indices_.clear();
  }

 private:
  std::vector<std::uint8_t> is_member_;
  std::vector<std::uint32_t> indices_;
};

}  // namespace nines
