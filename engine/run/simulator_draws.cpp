// The Simulator's buffers of lifetimes and repair times, which are drawn in batches.
#include "engine/random/random.hpp"
#include "engine/run/draw_addresses.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

void Simulator::predraw_durations() {
  is_draw_batching_off_ = false;
  // Draw uniforms for all modes at once; modes that share a distribution convert them in one call.
  if (state_.branch_id != branch_id_of_cached_streams_) {
    branch_id_of_cached_streams_ = state_.branch_id;
    for (std::size_t i = 0; i < failure_modes_.size(); ++i) {
      random_stream_by_mode_[i] =
          stream_in_branch(model_.failure_modes[i].random_stream, state_.branch_id);
    }
  }
  double* const uniforms[2] = {uniform_scratch_.data(),
                               uniform_scratch_.data() + random_stream_by_mode_.size()};
  const double scale[2] = {1.0 / options_.failure_acceleration, 1.0};
  for (std::uint32_t draw_index = 0; 2 * draw_index < predrawn_durations_per_mode_; ++draw_index) {
    simd_kernels_.uniforms_by_stream(options_.seed, random_stream_by_mode_.data(), state_.run_index,
                                     draw_index, random_stream_by_mode_.size(), uniforms[0],
                                     uniforms[1]);
    for (std::uint32_t kind = 0; kind < 2 && 2 * draw_index + kind < predrawn_durations_per_mode_;
         ++kind) {
      const std::size_t period = 2 * draw_index + kind;
      for (const ModeRange& range : same_distribution_ranges_[kind]) {
        range.distribution->draw_many(uniforms[kind] + range.begin, range.end - range.begin,
                                      simd_kernels_);
        for (std::size_t i = range.begin; i < range.end; ++i) {
          predrawn_durations(i)[period] = uniforms[kind][i] * scale[kind];
        }
      }
    }
  }
  for (std::size_t i = 0; i < failure_modes_.size(); ++i) {
    buffered_durations_[i] = {predrawn_durations(i), 0, predrawn_durations_per_mode_};
  }
}

void Simulator::draw_period_duration_unbatched(std::uint32_t mode, std::uint32_t period) {
  const std::uint64_t stream =
      stream_in_branch(model_.failure_modes[mode].random_stream, state_.branch_id);
  const UniformPair uniforms = draw_uniforms(options_.seed, {stream, state_.run_index, period / 2});
  const Distribution& distribution =
      *distributions_[index(failure_modes_[mode].distributions[period % 2])];
  double* const duration_s = draw_batch_by_mode_[mode].durations_s;
  *duration_s = period % 2 == 0 ? distribution.draw(uniforms.first) / options_.failure_acceleration
                                : distribution.draw(uniforms.second);
  // Mark the buffer as holding 0 durations, so that the next forked run does not reuse this one.
  buffered_durations_[mode] = {duration_s, period, 0};
}

void Simulator::refill_duration_buffer(std::uint32_t mode, std::uint32_t period) {
  if (is_draw_batching_off_) return draw_period_duration_unbatched(mode, period);
  const ModeInfo& info = failure_modes_[mode];
  const std::uint64_t stream =
      stream_in_branch(model_.failure_modes[mode].random_stream, state_.branch_id);
  const std::uint32_t draw_index = period / 2;
  const Distribution& lifetime = *distributions_[index(info.distributions[0])];
  const Distribution& repair_time = *distributions_[index(info.distributions[1])];
  const double lifetime_scale = 1.0 / options_.failure_acceleration;
  double* const durations_s = draw_batch_by_mode_[mode].durations_s;
  if (info.draws_in_batches) {
    double lifetimes[kLifetimesPerDrawBatch];
    double repairs[kLifetimesPerDrawBatch];
    simd_kernels_.uniforms_by_index(options_.seed, stream, state_.run_index, draw_index,
                                    kLifetimesPerDrawBatch, lifetimes, repairs);
    lifetime.draw_many(lifetimes, kLifetimesPerDrawBatch, simd_kernels_);
    repair_time.draw_many(repairs, kLifetimesPerDrawBatch, simd_kernels_);
    for (std::uint32_t i = 0; i < kLifetimesPerDrawBatch; ++i) {
      durations_s[2 * i] = lifetimes[i] * lifetime_scale;
      durations_s[2 * i + 1] = repairs[i];
    }
  } else {
    const UniformPair uniforms =
        draw_uniforms(options_.seed, {stream, state_.run_index, draw_index});
    durations_s[0] = lifetime.draw(uniforms.first) * lifetime_scale;
    durations_s[1] = repair_time.draw(uniforms.second);
  }
  buffered_durations_[mode] = {durations_s, 2 * draw_index,
                               info.draws_in_batches ? 2 * kLifetimesPerDrawBatch : 2};
}

}  // namespace nines
