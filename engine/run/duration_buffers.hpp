// DurationBuffers: the lifetimes and repair times of one run, drawn ahead in SIMD batches.
// The first lifetimes of all modes are drawn together: in a large model a mode fails less than once
// per run, so a batch for each component would waste most draws.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/random/simd_kernels.hpp"

namespace nines {

/// A failure mode's period 2i is its lifetime i, and period 2i + 1 is the repair that follows it. A
/// duration depends only on the seed, run, branch, mode and period, so buffering affects no result.
class DurationBuffers {
 public:
  /// `typical_horizon_s` sizes the batches. Lifetimes are divided by `failure_acceleration`.
  DurationBuffers(const Model& model, const SimdKernels& kernels, std::uint64_t seed,
                  double typical_horizon_s, double failure_acceleration);

  /// Draws about as many durations for each mode as a typical run needs.
  void begin_run(std::uint32_t run, std::uint64_t branch);
  /// Draws each duration only when it is needed from now on, which suits short forked runs.
  void begin_unbuffered_run(std::uint32_t run, std::uint64_t branch);
  bool is_buffering() const { return is_buffering_; }

  double duration_s(std::uint32_t mode, std::uint32_t period) {
    const Buffer& buffer = buffers_[mode];
    if (period - buffer.first_period >= buffer.count) [[unlikely]]
      return draw_missing(mode, period);
    return durations_s_[buffer.offset + (period - buffer.first_period)];
  }
  /// Call the first well before the second, which reads what the first fetches.
  void prefetch_position(std::uint32_t mode) const { __builtin_prefetch(&buffers_[mode]); }
  void prefetch_durations(std::uint32_t mode) const {
    __builtin_prefetch(&durations_s_[buffers_[mode].offset + 1]);
  }

 private:
  /// The durations of `count` periods from `first_period` on, at `offset` in `durations_s_`.
  struct Buffer {
    std::uint32_t offset = 0;
    std::uint32_t first_period = 0;
    std::uint32_t count = 0;
    std::uint32_t mode_class = 0;
  };
  /// Modes with the same distributions, whose first durations are drawn in the same calls.
  struct ModeClass {
    const Distribution* lifetime = nullptr;
    const Distribution* repair_time = nullptr;
    std::vector<std::uint32_t> modes = {};
    std::uint32_t initial_lifetimes = 0;  ///< per mode; the repair after the last one is not drawn
    std::uint32_t lifetimes_per_refill = 0;  ///< 0: later durations are drawn one by one
    std::uint32_t durations_per_mode = 0;    ///< room in `durations_s_`
  };

  void add_class(ModeClass modes, double typical_horizon_s);
  void set_initial_streams();
  void store_initial_durations(const ModeClass& modes, double* lifetimes, double* repairs);
  double draw_missing(std::uint32_t mode, std::uint32_t period);

  const Model& model_;
  const SimdKernels& kernels_;
  std::uint64_t seed_;
  double failure_acceleration_;
  std::vector<ModeClass> classes_;
  std::vector<Buffer> buffers_;  ///< by mode
  std::vector<double> durations_s_;

  // The draws at the start of a run, ordered by class, then by lifetime, then by mode.
  std::vector<std::uint64_t> initial_streams_;
  std::vector<std::uint64_t> initial_indices_;
  std::vector<double> initial_uniforms_[2];  ///< [0] for lifetimes, [1] for repair times
  std::uint64_t branch_of_initial_streams_ = 0;

  std::uint32_t run_ = 0;
  std::uint64_t branch_ = 0;
  bool is_buffering_ = true;
};

}  // namespace nines
