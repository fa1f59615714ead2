// Minimal simulation loops, each specialised for one benchmark model. They are the baselines
// against which the speed of nines is measured, and are not part of the product.
#pragma once

#include <cmath>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/random/distribution.hpp"
#include "engine/random/simd_kernels.hpp"

namespace nines::bench {

inline constexpr double kHour_s = 3600.0;

/// Samples exponential variates of mean 1 from a single Philox stream, in SIMD batches.
class ExponentialSampler {
 public:
  explicit ExponentialSampler(std::uint64_t seed) : seed_(seed), kernels_(simd_kernels()) {}
  double exponential() {
    if (next_draw_index_ == kDrawsPerRefill) refill();
    return buffered_draws_[next_draw_index_++];
  }

 private:
  static constexpr std::size_t kDrawsPerRefill = 512;
  void refill() {
    kernels_.uniforms_by_index(seed_, 1, 0, rng_counter_, kDrawsPerRefill / 2, buffered_draws_,
                               buffered_draws_ + kDrawsPerRefill / 2);
    rng_counter_ += static_cast<std::uint32_t>(kDrawsPerRefill / 2);
    kernels_.log(buffered_draws_, kDrawsPerRefill);
    for (double& v : buffered_draws_) v = -v;
    next_draw_index_ = 0;
  }
  std::uint64_t seed_;
  const SimdKernels& kernels_;
  std::uint32_t rng_counter_ = 0;
  std::size_t next_draw_index_ = kDrawsPerRefill;
  double buffered_draws_[kDrawsPerRefill] = {};
};

/// A 4-ary min-heap with the next event time of each component. Only the top can be replaced.
class QuaternaryHeap {
 public:
  explicit QuaternaryHeap(std::size_t size) : entries_(size) {}
  void set_initial_time(std::size_t component, double time) {
    entries_[component] = {time, static_cast<std::uint32_t>(component)};
  }
  void heapify() {
    for (std::size_t i = entries_.size(); i-- > 0;) sift_down(i, entries_[i]);
  }
  double top_time() const { return entries_[0].time; }
  std::uint32_t top_component() const { return entries_[0].component; }
  void replace_top(double time) { sift_down(0, {time, entries_[0].component}); }

 private:
  struct Entry {
    double time;
    std::uint32_t component;
  };
  void sift_down(std::size_t i, Entry entry) {
    const std::size_t size = entries_.size();
    while (true) {
      const std::size_t first = 4 * i + 1;
      if (first >= size) break;
      const std::size_t end = first + 4 < size ? first + 4 : size;
      std::size_t earliest = first;
      for (std::size_t c = first + 1; c < end; ++c) {
        if (entries_[c].time < entries_[earliest].time) earliest = c;
      }
      if (entries_[earliest].time >= entry.time) break;
      entries_[i] = entries_[earliest];
      i = earliest;
    }
    entries_[i] = entry;
  }
  std::vector<Entry> entries_;
};

/// A calendar queue (Brown, CACM 31, 1988): one linked list of components per short time bucket.
/// Efficient when the pending event times are spread over a few mean times to failure.
class CalendarQueue {
 public:
  CalendarQueue(std::size_t size, double bucket_width_s)
      : bucket_width_s_(bucket_width_s),
        bucket_index_mask_(0),
        next_in_bucket_(size, kEndOfList),
        event_time_by_component_(size) {
    std::size_t buckets = 1;
    while (buckets < 2 * size) buckets *= 2;
    bucket_index_mask_ = buckets - 1;
    bucket_heads_.assign(buckets, kEndOfList);
  }
  void clear() {
    bucket_heads_.assign(bucket_heads_.size(), kEndOfList);
    current_bucket_number_ = 0;
  }
  void set_initial_time(std::size_t component, double time) {
    insert(static_cast<std::uint32_t>(component), time);
  }
  void heapify() { find_earliest(); }
  double top_time() const { return event_time_by_component_[earliest_component_]; }
  std::uint32_t top_component() const { return earliest_component_; }
  void replace_top(double time) {
    // Unlink the earliest component from its bucket and insert it at its new time.
    std::uint32_t* link = &bucket_heads_[current_bucket_number_ & bucket_index_mask_];
    while (*link != earliest_component_) link = &next_in_bucket_[*link];
    *link = next_in_bucket_[earliest_component_];
    insert(earliest_component_, time);
    find_earliest();
  }

 private:
  static constexpr std::uint32_t kEndOfList = 0xFFFFFFFFU;
  std::uint64_t bucket_number_of(double time) const {
    return static_cast<std::uint64_t>(time / bucket_width_s_);
  }
  void insert(std::uint32_t component, double time) {
    event_time_by_component_[component] = time;
    std::uint32_t& head = bucket_heads_[bucket_number_of(time) & bucket_index_mask_];
    next_in_bucket_[component] = head;
    head = component;
  }
  void find_earliest() {
    while (true) {
      std::uint32_t best = kEndOfList;
      for (std::uint32_t p = bucket_heads_[current_bucket_number_ & bucket_index_mask_];
           p != kEndOfList; p = next_in_bucket_[p]) {
        if (bucket_number_of(event_time_by_component_[p]) == current_bucket_number_ &&
            (best == kEndOfList || event_time_by_component_[p] < event_time_by_component_[best]))
          best = p;
      }
      if (best != kEndOfList) {
        earliest_component_ = best;
        return;
      }
      ++current_bucket_number_;
    }
  }
  double bucket_width_s_;
  std::size_t bucket_index_mask_;
  std::vector<std::uint32_t> bucket_heads_;
  std::vector<std::uint32_t> next_in_bucket_;
  std::vector<double> event_time_by_component_;
  std::uint64_t current_bucket_number_ = 0;
  std::uint32_t earliest_component_ = 0;
};

/// Sums over runs. A baseline leaves those that its model does not need at 0.
struct RunTotals {
  double downtime_s = 0.0;
  double outages = 0.0;
  double lost_writes = 0.0;
  double failed_requests = 0.0;
};

/// Baseline for small.yaml: 3 out of 5 nodes. Each run starts with all nodes up.
class SmallModelBaselineSimulator {
 public:
  void run(double horizon_s, RunTotals& totals) {
    bool failed[kNodes] = {};
    int down_count = 0;
    double outage_start_s = 0.0;
    for (std::size_t i = 0; i < kNodes; ++i)
      queue_.set_initial_time(i, kMttf_s * sampler_.exponential());
    queue_.heapify();
    while (queue_.top_time() < horizon_s) {
      const double now_s = queue_.top_time();
      const bool fails = !failed[queue_.top_component()];
      failed[queue_.top_component()] = fails;
      if (fails) {
        if (down_count++ == kMaxDown) {
          outage_start_s = now_s;
          ++totals.outages;
        }
      } else if (--down_count == kMaxDown) {
        totals.downtime_s += now_s - outage_start_s;
      }
      queue_.replace_top(now_s + (fails ? kMttr_s : kMttf_s) * sampler_.exponential());
    }
    if (down_count > kMaxDown) totals.downtime_s += horizon_s - outage_start_s;
  }

 private:
  static constexpr std::size_t kNodes = 5;
  static constexpr int kMaxDown = 2;
  static constexpr double kMttf_s = 1000 * kHour_s;
  static constexpr double kMttr_s = 10 * kHour_s;
  QuaternaryHeap queue_{kNodes};
  ExponentialSampler sampler_{1};
};

/// Baseline for the large model: k-out-of-n groups of nodes, in racks whose failure takes down all
/// their nodes. Each run starts with all components up. Rack r has the index kNodes + r.
template <class Queue>
class LargeModelBaselineSimulator {
 public:
  static constexpr std::size_t kNodes = 10'000;
  static constexpr std::size_t kRacks = 500;
  static constexpr std::size_t kNodesPerRack = 20;
  static constexpr std::size_t kGroups = 1000;
  static constexpr int kMaxDownPerGroup = 2;

  explicit LargeModelBaselineSimulator(Queue queue) : queue_(std::move(queue)) {}

  void run(double horizon_s, RunTotals& totals) {
    failed_.assign(kNodes + kRacks, 0);
    down_count_by_group_.assign(kGroups, 0);
    if constexpr (requires { queue_.clear(); }) queue_.clear();
    for (std::size_t i = 0; i < kNodes + kRacks; ++i) {
      queue_.set_initial_time(i, mttf_or_mttr_s(i, false) * sampler_.exponential());
    }
    queue_.heapify();
    while (queue_.top_time() < horizon_s) {
      now_s_ = queue_.top_time();
      const std::uint32_t component = queue_.top_component();
      const bool fails = failed_[component] == 0;
      failed_[component] = fails ? 1 : 0;
      if (component >= kNodes) {
        const std::size_t first = (component - kNodes) * kNodesPerRack;
        for (std::size_t i = first; i < first + kNodesPerRack; ++i) {
          if (failed_[i] == 0) update_group_downtime(i, fails, totals);
        }
      } else if (failed_[kNodes + component / kNodesPerRack] == 0) {
        update_group_downtime(component, fails, totals);
      }
      queue_.replace_top(now_s_ + mttf_or_mttr_s(component, fails) * sampler_.exponential());
    }
    for (std::size_t g = 0; g < kGroups; ++g) {
      if (down_count_by_group_[g] > kMaxDownPerGroup)
        totals.downtime_s += horizon_s - outage_start_s_[g];
    }
  }

 private:
  static double mttf_or_mttr_s(std::size_t component, bool is_repair) {
    if (component >= kNodes) return is_repair ? 4 * kHour_s : 50'000 * kHour_s;
    return is_repair ? 8 * kHour_s : 10'000 * kHour_s;
  }
  void update_group_downtime(std::size_t component, bool fails, RunTotals& totals) {
    const std::size_t group = component % kGroups;
    if (fails) {
      if (down_count_by_group_[group]++ == kMaxDownPerGroup) {
        outage_start_s_[group] = now_s_;
        ++totals.outages;
      }
    } else if (--down_count_by_group_[group] == kMaxDownPerGroup) {
      totals.downtime_s += now_s_ - outage_start_s_[group];
    }
  }

  Queue queue_;
  ExponentialSampler sampler_{1};
  double now_s_ = 0.0;
  std::vector<std::uint8_t> failed_;
  std::vector<int> down_count_by_group_;
  std::vector<double> outage_start_s_ = std::vector<double>(kGroups);
};

/// Samples one distribution in SIMD batches, as the engine does.
class DistributionSampler {
 public:
  DistributionSampler(DistributionPtr distribution, std::uint64_t stream)
      : distribution_(std::move(distribution)), rng_stream_(stream), kernels_(simd_kernels()) {}
  double draw() {
    if (next_draw_index_ == kDrawsPerRefill) refill();
    return buffered_draws_[next_draw_index_++];
  }

 private:
  static constexpr std::uint64_t kSeed = 1;
  static constexpr std::size_t kDrawsPerRefill = 512;
  void refill() {
    kernels_.uniforms_by_index(kSeed, rng_stream_, 0, rng_counter_, kDrawsPerRefill / 2,
                               buffered_draws_, buffered_draws_ + kDrawsPerRefill / 2);
    rng_counter_ += static_cast<std::uint32_t>(kDrawsPerRefill / 2);
    distribution_->draw_many(buffered_draws_, kDrawsPerRefill, kernels_);
    next_draw_index_ = 0;
  }
  DistributionPtr distribution_;
  std::uint64_t rng_stream_;
  const SimdKernels& kernels_;
  std::uint32_t rng_counter_ = 0;
  std::size_t next_draw_index_ = kDrawsPerRefill;
  double buffered_draws_[kDrawsPerRefill] = {};
};

/// Baseline for medium.yaml, with its 13 nodes and then its 24 cables as components. Computes
/// reachability by flood fill over adjacency bit masks, behind a direct-mapped cache.
class MediumModelBaselineSimulator {
 public:
  static constexpr std::size_t kNodes = 13;
  static constexpr std::size_t kCables = 24;
  static constexpr std::size_t kComponents = kNodes + kCables;

  MediumModelBaselineSimulator()
      : queue_(kComponents), service_up_cache_(kServiceUpCacheSize, ~std::uint64_t{0}) {
    for (std::size_t i = 0; i < kComponents; ++i)
      sampler_index_[i] = i < 2 ? 0 : i < 10 ? 1 : i < 12 ? 2 : i < 13 ? 3 : 4;
    const double mttf_h[] = {2000, 1000, 3000, 5000};
    for (std::uint64_t k = 0; k < 4; ++k)
      lifetime_samplers_.emplace_back(exponential(mttf_h[k] * 3600), k);
    lifetime_samplers_.emplace_back(weibull(1.5, 4000 * 3600.0), 4);
    repair_samplers_.emplace_back(exponential(4 * 3600.0), 5);
    repair_samplers_.emplace_back(lognormal(2 * 3600.0, 1.0), 6);
  }

  void run(double horizon_s, RunTotals& totals) {
    std::uint64_t failed = 0;
    bool up = true;
    double outage_start_s = 0.0;
    for (std::size_t i = 0; i < kComponents; ++i)
      queue_.set_initial_time(i, lifetime_samplers_[sampler_index_[i]].draw());
    queue_.heapify();
    while (queue_.top_time() < horizon_s) {
      const double now_s = queue_.top_time();
      const std::uint32_t component = queue_.top_component();
      failed ^= std::uint64_t{1} << component;
      const bool fails = ((failed >> component) & 1U) != 0;
      const std::size_t sampler_index = sampler_index_[component];
      queue_.replace_top(now_s + (fails ? repair_samplers_[sampler_index / 4].draw()
                                        : lifetime_samplers_[sampler_index].draw()));
      std::uint64_t& entry = service_up_cache_[(failed * 0x9E3779B97F4A7C15U) >> 48U];
      if ((entry & kFailedSetMask) != failed)
        entry = failed | (is_service_up(failed) ? kServiceUpBit : 0);
      const bool is_up_now = (entry & kServiceUpBit) != 0;
      if (is_up_now != up) {
        if (up) {
          outage_start_s = now_s;
          ++totals.outages;
        } else {
          totals.downtime_s += now_s - outage_start_s;
        }
        up = is_up_now;
      }
    }
    if (!up) totals.downtime_s += horizon_s - outage_start_s;
  }

 private:
  static constexpr std::size_t kServiceUpCacheSize = 65'536;
  static constexpr std::uint64_t kFailedSetMask = (std::uint64_t{1} << kComponents) - 1;
  static constexpr std::uint64_t kServiceUpBit = std::uint64_t{1} << kComponents;
  // Graph vertices: 0..12 are the nodes (2 load balancers, 8 application servers, 2 databases and
  // a witness), 13 and 14 are the switches, and 15 is the client.
  using Mask = std::uint32_t;

  static bool is_service_up(std::uint64_t failed) {
    static constexpr int kCableEnds[kCables][2] = {
        {15, 0},  {15, 0},  {15, 1},  {15, 1},  {0, 13},  {0, 14},  {1, 13},  {1, 14},
        {2, 13},  {3, 13},  {4, 13},  {5, 13},  {6, 14},  {7, 14},  {8, 14},  {9, 14},
        {10, 13}, {10, 14}, {11, 13}, {11, 14}, {12, 13}, {12, 14}, {13, 14}, {13, 14}};
    Mask adjacent[16] = {};
    for (std::size_t c = 0; c < kCables; ++c) {
      if (((failed >> (kNodes + c)) & 1U) != 0) continue;
      adjacent[kCableEnds[c][0]] |= Mask{1} << kCableEnds[c][1];
      adjacent[kCableEnds[c][1]] |= Mask{1} << kCableEnds[c][0];
    }
    const auto up = static_cast<Mask>(~failed);
    const Mask forwarders = (up & 0x3U) | 0x6000U;
    const auto reachable_from = [&](Mask from) {
      Mask reached = from;
      for (int v = 0; v < 16; ++v) {
        if (((from >> v) & 1U) != 0) reached |= adjacent[v];
      }
      Mask expanded = 0;
      while ((reached & forwarders & ~expanded) != 0) {
        const Mask frontier = reached & forwarders & ~expanded;
        expanded |= frontier;
        for (int v = 0; v < 16; ++v) {
          if (((frontier >> v) & 1U) != 0) reached |= adjacent[v];
        }
      }
      return reached;
    };
    Mask balancers = up & 0x3U & reachable_from(0x8000U);
    Mask applications = up & 0x3FCU & reachable_from(balancers);
    const Mask data_nodes = up & 0x1C00U & reachable_from(applications);
    applications &= reachable_from(data_nodes);
    balancers &= reachable_from(applications);
    return balancers != 0 && __builtin_popcount(applications) >= 6 &&
           __builtin_popcount(data_nodes) >= 2;
  }

  QuaternaryHeap queue_;
  std::vector<std::uint64_t> service_up_cache_;
  std::size_t sampler_index_[kComponents] = {};
  std::vector<DistributionSampler> lifetime_samplers_;
  std::vector<DistributionSampler> repair_samplers_;
};

}  // namespace nines::bench
