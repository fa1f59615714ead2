// The Simulator's buffers of lifetimes and repair times, which are drawn in batches.
#include "engine/random/random.hpp"
#include "engine/run/addresses.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

void Simulator::fill_initial_draws() {
  draws_singly_ = false;
  // Draw for all modes at once, and transform each range with one distribution in a single call.
  if (state_.branch != streams_branch_) {
    streams_branch_ = state_.branch;
    for (std::size_t i = 0; i < modes_.size(); ++i) {
      streams_[i] = stream_in_branch(model_.modes[i].random_stream, state_.branch);
    }
  }
  double* const uniforms[2] = {uniform_scratch_.data(), uniform_scratch_.data() + streams_.size()};
  const double scale[2] = {1.0 / options_.failure_acceleration, 1.0};
  for (std::uint32_t draw_index = 0; 2 * draw_index < initial_draw_count_; ++draw_index) {
    kernels_.uniforms_by_stream(options_.seed, streams_.data(), state_.run, draw_index,
                                streams_.size(), uniforms[0], uniforms[1]);
    for (std::uint32_t kind = 0; kind < 2 && 2 * draw_index + kind < initial_draw_count_; ++kind) {
      const std::size_t phase = 2 * draw_index + kind;
      for (const ModeRange& range : same_distribution_ranges_[kind]) {
        range.distribution->draw_many(uniforms[kind] + range.begin, range.end - range.begin,
                                      kernels_);
        for (std::size_t i = range.begin; i < range.end; ++i) {
          initial_draws(i)[phase] = uniforms[kind][i] * scale[kind];
        }
      }
    }
  }
  for (std::size_t i = 0; i < modes_.size(); ++i) {
    buffered_draws_[i] = {initial_draws(i), 0, initial_draw_count_};
  }
}

void Simulator::refill_single_draw(std::uint32_t mode, std::uint32_t phase) {
  const std::uint64_t stream = stream_in_branch(model_.modes[mode].random_stream, state_.branch);
  const UniformPair uniforms = draw_uniforms(options_.seed, {stream, state_.run, phase / 2});
  const Distribution& distribution = *distributions_[index(modes_[mode].distributions[phase % 2])];
  double* const duration_s = batches_[mode].durations_s;
  *duration_s = phase % 2 == 0 ? distribution.draw(uniforms.first) / options_.failure_acceleration
                               : distribution.draw(uniforms.second);
  // count 0: the next branch must not reuse this draw
  buffered_draws_[mode] = {duration_s, phase, 0};
}

void Simulator::refill_draws(std::uint32_t mode, std::uint32_t phase) {
  if (draws_singly_) return refill_single_draw(mode, phase);
  const ModeInfo& row = modes_[mode];
  const std::uint64_t stream = stream_in_branch(model_.modes[mode].random_stream, state_.branch);
  const std::uint32_t draw_index = phase / 2;
  const Distribution& lifetime = *distributions_[index(row.distributions[0])];
  const Distribution& repair_time = *distributions_[index(row.distributions[1])];
  const double lifetime_scale = 1.0 / options_.failure_acceleration;
  double* const durations_s = batches_[mode].durations_s;
  if (row.draws_in_batches) {
    double lifetimes[kBatchSize];
    double repairs[kBatchSize];
    kernels_.uniforms_by_index(options_.seed, stream, state_.run, draw_index, kBatchSize, lifetimes,
                               repairs);
    lifetime.draw_many(lifetimes, kBatchSize, kernels_);
    repair_time.draw_many(repairs, kBatchSize, kernels_);
    for (std::uint32_t i = 0; i < kBatchSize; ++i) {
      durations_s[2 * i] = lifetimes[i] * lifetime_scale;
      durations_s[2 * i + 1] = repairs[i];
    }
  } else {
    const UniformPair uniforms = draw_uniforms(options_.seed, {stream, state_.run, draw_index});
    durations_s[0] = lifetime.draw(uniforms.first) * lifetime_scale;
    durations_s[1] = repair_time.draw(uniforms.second);
  }
  buffered_draws_[mode] = {durations_s, 2 * draw_index, row.draws_in_batches ? 2 * kBatchSize : 2};
}

}  // namespace nines
