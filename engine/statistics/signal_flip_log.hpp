// SignalFlipLog: the latest signal flips of a run, so that observers need not scan all signals.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace nines {

/// A ring buffer that the simulator writes, and that any number of readers follow.
class SignalFlipLog {
 public:
  /// How far a reader has read, and in which log.
  struct Cursor {
    std::shared_ptr<const char> log_identity;
    std::uint64_t flip_count = 0;
  };

  explicit SignalFlipLog(std::size_t signal_count)
      : mask_(std::bit_ceil(std::max<std::size_t>(64, signal_count / 4)) - 1),
        signals_(mask_ + 1) {}
  SignalFlipLog(const SignalFlipLog&) = delete;
  SignalFlipLog& operator=(const SignalFlipLog&) = delete;

  void record(std::uint32_t signal) { signals_[flip_count_++ & mask_] = signal; }
  /// Call when signals were changed without `record`, as when a state is loaded.
  void invalidate() { flip_count_ += mask_ + 2; }

  /// Calls `visit(signal)` for each flip since `cursor`, and moves the cursor to the end. Returns
  /// false, without a call, if these flips are not known: any signal may then have changed.
  template <class Visit>
  bool read(Cursor& cursor, const Visit& visit) const {
    const bool is_same_log = cursor.log_identity == identity_;
    const bool is_known = is_same_log && flip_count_ - cursor.flip_count <= mask_ + 1;
    for (std::uint64_t i = cursor.flip_count; is_known && i < flip_count_; ++i)
      visit(signals_[i & mask_]);
    if (!is_same_log) cursor.log_identity = identity_;
    cursor.flip_count = flip_count_;
    return is_known;
  }

 private:
  std::uint64_t flip_count_ = 0;
  std::uint64_t mask_;
  std::vector<std::uint32_t> signals_;
  /// Shared with the cursors, so that a later log at the same address is not taken for this one.
  std::shared_ptr<const char> identity_ = std::make_shared<const char>();
};

}  // namespace nines
