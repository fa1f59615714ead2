#include "engine/run/duration_buffers.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "engine/random/random.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kSimdBatch = 8;  // the kernels take multiples of this
constexpr std::uint32_t kMaxLifetimesPerBatch = 32;
// With fewer failures in a run, most of a refill would go unused.
constexpr double kMinFailuresForRefills = 6.0;
// Small enough that a class's numbers stay in the first-level cache while they are converted.
constexpr std::size_t kMaxModesPerClass = 128;

std::size_t padded_to_simd_batch(std::size_t count) {
  return (count + kSimdBatch - 1) / kSimdBatch * kSimdBatch;
}

}  // namespace

DurationBuffers::DurationBuffers(const Model& model, const SimdKernels& kernels, std::uint64_t seed,
                                 double typical_horizon_s, double failure_acceleration)
    : model_(model),
      kernels_(kernels),
      seed_(seed),
      failure_acceleration_(failure_acceleration),
      buffers_(model.failure_modes.size()) {
  std::vector<ModeClass> classes;
  std::map<std::pair<const Distribution*, const Distribution*>, std::size_t> latest_class;
  for (std::uint32_t m = 0; m < model.failure_modes.size(); ++m) {
    const std::pair key(&model.distribution(model.failure_modes[m].lifetime),
                        &model.distribution(model.failure_modes[m].repair_time));
    const auto [entry, is_new] = latest_class.try_emplace(key);
    if (is_new || classes[entry->second].modes.size() == kMaxModesPerClass) {
      entry->second = classes.size();
      classes.push_back({key.first, key.second});
    }
    classes[entry->second].modes.push_back(m);
  }
  for (ModeClass& modes : classes) add_class(std::move(modes), typical_horizon_s);
  initial_indices_.resize(padded_to_simd_batch(initial_indices_.size()));
  initial_streams_.resize(initial_indices_.size());
  for (std::vector<double>& uniforms : initial_uniforms_) uniforms.resize(initial_indices_.size());
  set_initial_streams();
}

void DurationBuffers::add_class(ModeClass modes, double typical_horizon_s) {
  const double cycle_s = modes.lifetime->mean() / failure_acceleration_ + modes.repair_time->mean();
  const double failures = cycle_s > 0 && std::isfinite(cycle_s) ? typical_horizon_s / cycle_s : 0.0;
  // A draw in a batch costs a fraction of a single draw, so it pays to draw some too many.
  modes.initial_lifetimes = static_cast<std::uint32_t>(
      std::min<double>(failures + 0.7 * std::sqrt(failures) + 1.5, kMaxLifetimesPerBatch));
  if (failures >= kMinFailuresForRefills)
    modes.lifetimes_per_refill = failures > 100.0 ? kMaxLifetimesPerBatch : kSimdBatch;
  modes.durations_per_mode =
      std::max(2 * modes.initial_lifetimes - 1, 2 * modes.lifetimes_per_refill);
  for (const std::uint32_t m : modes.modes) {
    buffers_[m].mode_class = static_cast<std::uint32_t>(classes_.size());
    buffers_[m].offset = static_cast<std::uint32_t>(durations_s_.size());
    durations_s_.resize(durations_s_.size() + modes.durations_per_mode);
  }
  for (std::uint32_t i = 0; i < modes.initial_lifetimes; ++i)
    initial_indices_.insert(initial_indices_.end(), modes.modes.size(), i);
  classes_.push_back(std::move(modes));
}

void DurationBuffers::set_initial_streams() {
  branch_of_initial_streams_ = branch_;
  auto stream = initial_streams_.begin();
  for (const ModeClass& modes : classes_) {
    for (std::uint32_t i = 0; i < modes.initial_lifetimes; ++i) {
      for (const std::uint32_t m : modes.modes)
        *stream++ = stream_in_branch(model_.failure_modes[m].random_stream, branch_);
    }
  }
}

void DurationBuffers::begin_run(std::uint32_t run, std::uint64_t branch) {
  run_ = run;
  branch_ = branch;
  is_buffering_ = true;
  if (branch != branch_of_initial_streams_) set_initial_streams();
  double* const lifetimes = initial_uniforms_[0].data();
  double* const repairs = initial_uniforms_[1].data();
  std::size_t drawn = 0;
  std::size_t first = 0;
  for (const ModeClass& modes : classes_) {
    const std::size_t end = first + modes.initial_lifetimes * modes.modes.size();
    if (end > drawn) {
      const std::size_t count = padded_to_simd_batch(end - drawn);
      kernels_.uniforms_by_stream(seed_, &initial_streams_[drawn], run, &initial_indices_[drawn],
                                  count, lifetimes + drawn, repairs + drawn);
      drawn += count;
    }
    store_initial_durations(modes, lifetimes + first, repairs + first);
    first = end;
  }
}

/// Turns a class's uniform numbers into durations, and fills the buffers of its modes.
void DurationBuffers::store_initial_durations(const ModeClass& modes, double* lifetimes,
                                              double* repairs) {
  const std::size_t mode_count = modes.modes.size();
  const std::uint32_t repair_count = modes.initial_lifetimes - 1;
  modes.lifetime->draw_many(lifetimes, modes.initial_lifetimes * mode_count, kernels_);
  if (repair_count > 0) modes.repair_time->draw_many(repairs, repair_count * mode_count, kernels_);
  const double scale = 1.0 / failure_acceleration_;
  for (std::size_t j = 0; j < mode_count; ++j) {
    Buffer& buffer = buffers_[modes.modes[j]];
    buffer.first_period = 0;
    buffer.count = 2 * repair_count + 1;
    double* duration_s = &durations_s_[buffer.offset];
    std::size_t drawn = j;
    for (std::uint32_t i = 0; i < repair_count; ++i, drawn += mode_count) {
      *duration_s++ = lifetimes[drawn] * scale;
      *duration_s++ = repairs[drawn];
    }
    *duration_s = lifetimes[drawn] * scale;
  }
}

void DurationBuffers::begin_unbuffered_run(std::uint32_t run, std::uint64_t branch) {
  run_ = run;
  branch_ = branch;
  if (!std::exchange(is_buffering_, false)) return;
  for (Buffer& buffer : buffers_) buffer.count = 0;
}

double DurationBuffers::draw_missing(std::uint32_t mode, std::uint32_t period) {
  const ModeClass& modes = classes_[buffers_[mode].mode_class];
  const std::uint64_t stream = stream_in_branch(model_.failure_modes[mode].random_stream, branch_);
  const std::uint32_t draw_index = period / 2;
  const double scale = 1.0 / failure_acceleration_;
  const std::uint32_t count = modes.lifetimes_per_refill;
  if (!is_buffering_ || count == 0) {
    const UniformPair uniforms = draw_uniforms(seed_, {stream, run_, draw_index});
    return period % 2 == 0 ? modes.lifetime->draw(uniforms.first) * scale
                           : modes.repair_time->draw(uniforms.second);
  }
  double lifetimes[kMaxLifetimesPerBatch];
  double repairs[kMaxLifetimesPerBatch];
  kernels_.uniforms_by_index(seed_, stream, run_, draw_index, count, lifetimes, repairs);
  modes.lifetime->draw_many(lifetimes, count, kernels_);
  modes.repair_time->draw_many(repairs, count, kernels_);
  Buffer& buffer = buffers_[mode];
  buffer.first_period = 2 * draw_index;
  buffer.count = 2 * count;
  double* const durations_s = &durations_s_[buffer.offset];
  for (std::size_t i = 0; i < count; ++i) {
    durations_s[2 * i] = lifetimes[i] * scale;
    durations_s[2 * i + 1] = repairs[i];
  }
  return durations_s[period % 2];
}

}  // namespace nines
