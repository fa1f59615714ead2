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

/// Samples exponential variates of mean 1 from a single Philox stream, in SIMD batches.
class ExponentialSampler {
 public:
  explicit ExponentialSampler(std::uint64_t seed) : seed_(seed), kernels_(simd_kernels()) {}
  double exponential() {
    if (next_ == kBatchSize) refill();
    return values_[next_++];
  }

 private:
  static constexpr std::size_t kBatchSize = 512;
  void refill() {
    kernels_.uniforms_by_index(seed_, 1, 0, index_, kBatchSize / 2, values_,
                               values_ + kBatchSize / 2);
    index_ += static_cast<std::uint32_t>(kBatchSize / 2);
    kernels_.log(values_, kBatchSize);
    for (double& v : values_) v = -v;
    next_ = 0;
  }
  std::uint64_t seed_;
  const SimdKernels& kernels_;
  std::uint32_t index_ = 0;
  std::size_t next_ = kBatchSize;
  double values_[kBatchSize];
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

/// A calendar queue (Brown, CACM 31, 1988): one linked list of components per short time slot.
/// Efficient when the pending event times are spread over a few mean times to failure.
class CalendarQueue {
 public:
  CalendarQueue(std::size_t size, double width_s)
      : width_s_(width_s), mask_(0), next_(size, kEnd), time_(size) {
    std::size_t buckets = 1;
    while (buckets < 2 * size) buckets *= 2;
    mask_ = buckets - 1;
    head_.assign(buckets, kEnd);
  }
  void clear() {
    head_.assign(head_.size(), kEnd);
    current_slot_ = 0;
  }
  void set_initial_time(std::size_t component, double time) {
    insert(static_cast<std::uint32_t>(component), time);
  }
  void heapify() { find_earliest(); }
  double top_time() const { return time_[top_]; }
  std::uint32_t top_component() const { return top_; }
  void replace_top(double time) {
    // Unlink the earliest component from its bucket and insert it at its new time.
    std::uint32_t* link = &head_[current_slot_ & mask_];
    while (*link != top_) link = &next_[*link];
    *link = next_[top_];
    insert(top_, time);
    find_earliest();
  }

 private:
  static constexpr std::uint32_t kEnd = 0xFFFFFFFFU;
  std::uint64_t slot_of(double time) const { return static_cast<std::uint64_t>(time / width_s_); }
  void insert(std::uint32_t component, double time) {
    time_[component] = time;
    std::uint32_t& head = head_[slot_of(time) & mask_];
    next_[component] = head;
    head = component;
  }
  void find_earliest() {
    while (true) {
      std::uint32_t best = kEnd;
      for (std::uint32_t p = head_[current_slot_ & mask_]; p != kEnd; p = next_[p]) {
        if (slot_of(time_[p]) == current_slot_ && (best == kEnd || time_[p] < time_[best]))
          best = p;
      }
      if (best != kEnd) {
        top_ = best;
        return;
      }
      ++current_slot_;
    }
  }
  double width_s_;
  std::size_t mask_;
  std::vector<std::uint32_t> head_;
  std::vector<std::uint32_t> next_;
  std::vector<double> time_;
  std::uint64_t current_slot_ = 0;
  std::uint32_t top_ = 0;
};

struct Totals {
  std::uint64_t events = 0;
  std::uint64_t outages = 0;
  double downtime_s = 0.0;
};

/// Simulates one run of k-out-of-n groups, starting all up. Component i is in group i % groups.
template <class Queue>
void simulate_k_of_n_groups(Queue& queue, ExponentialSampler& sampler, std::size_t components,
                            std::size_t groups, int max_down, double mttf_s, double mttr_s,
                            double horizon_s, std::vector<std::uint8_t>& failed,
                            std::vector<int>& down_count, std::vector<double>& outage_start_s,
                            Totals& totals) {
  failed.assign(components, 0);
  down_count.assign(groups, 0);
  for (std::size_t i = 0; i < components; ++i)
    queue.set_initial_time(i, mttf_s * sampler.exponential());
  queue.heapify();
  while (queue.top_time() < horizon_s) {
    const double now_s = queue.top_time();
    const std::uint32_t component = queue.top_component();
    const std::size_t group = groups == 1 ? 0 : component % groups;
    const std::uint8_t fails = failed[component] ^ 1U;
    failed[component] = fails;
    if (fails != 0) {
      if (down_count[group]++ == max_down) {
        outage_start_s[group] = now_s;
        ++totals.outages;
      }
    } else if (--down_count[group] == max_down) {
      totals.downtime_s += now_s - outage_start_s[group];
    }
    queue.replace_top(now_s + (fails != 0 ? mttr_s : mttf_s) * sampler.exponential());
    ++totals.events;
  }
  for (std::size_t g = 0; g < groups; ++g) {
    if (down_count[g] > max_down) totals.downtime_s += horizon_s - outage_start_s[g];
  }
}

/// Baseline for the large model: k-out-of-n groups of nodes, in racks whose failure takes down all
/// their nodes. Each run starts with all components up. Rack r has the index kNodes + r.
template <class Queue>
class LargeBaseline {
 public:
  static constexpr std::size_t kNodes = 10'000;
  static constexpr std::size_t kRacks = 500;
  static constexpr std::size_t kNodesPerRack = 20;
  static constexpr std::size_t kGroups = 1000;
  static constexpr int kMaxDown = 2;

  explicit LargeBaseline(Queue queue) : queue_(std::move(queue)) {}

  void run(ExponentialSampler& sampler, double horizon_s, Totals& totals) {
    failed_.assign(kNodes + kRacks, 0);
    down_count_.assign(kGroups, 0);
    if constexpr (requires { queue_.clear(); }) queue_.clear();
    for (std::size_t i = 0; i < kNodes + kRacks; ++i) {
      queue_.set_initial_time(i, mean_s(i, false) * sampler.exponential());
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
          if (failed_[i] == 0) update_group(i, fails, totals);
        }
      } else if (failed_[kNodes + component / kNodesPerRack] == 0) {
        update_group(component, fails, totals);
      }
      queue_.replace_top(now_s_ + mean_s(component, fails) * sampler.exponential());
      ++totals.events;
    }
    for (std::size_t g = 0; g < kGroups; ++g) {
      if (down_count_[g] > kMaxDown) totals.downtime_s += horizon_s - outage_start_s_[g];
    }
  }

 private:
  static double mean_s(std::size_t component, bool is_repair) {
    constexpr double kHour_s = 3600.0;
    if (component >= kNodes) return is_repair ? 4 * kHour_s : 50'000 * kHour_s;
    return is_repair ? 8 * kHour_s : 10'000 * kHour_s;
  }
  void update_group(std::size_t component, bool fails, Totals& totals) {
    const std::size_t group = component % kGroups;
    if (fails) {
      if (down_count_[group]++ == kMaxDown) {
        outage_start_s_[group] = now_s_;
        ++totals.outages;
      }
    } else if (--down_count_[group] == kMaxDown) {
      totals.downtime_s += now_s_ - outage_start_s_[group];
    }
  }

  Queue queue_;
  double now_s_ = 0.0;
  std::vector<std::uint8_t> failed_;
  std::vector<int> down_count_;
  std::vector<double> outage_start_s_ = std::vector<double>(kGroups);
};

/// Samples one distribution in SIMD batches, as the engine does.
class DistributionSampler {
 public:
  DistributionSampler(DistributionPtr distribution, std::uint64_t stream)
      : distribution_(std::move(distribution)), stream_(stream), kernels_(simd_kernels()) {}
  void reseed(std::uint64_t seed) {
    seed_ = seed;
    index_ = 0;
    next_ = kBatchSize;
  }
  double draw() {
    if (next_ == kBatchSize) refill();
    return values_[next_++];
  }

 private:
  static constexpr std::size_t kBatchSize = 512;
  void refill() {
    kernels_.uniforms_by_index(seed_, stream_, 0, index_, kBatchSize / 2, values_,
                               values_ + kBatchSize / 2);
    index_ += static_cast<std::uint32_t>(kBatchSize / 2);
    distribution_->draw_many(values_, kBatchSize, kernels_);
    next_ = 0;
  }
  DistributionPtr distribution_;
  std::uint64_t stream_;
  const SimdKernels& kernels_;
  std::uint64_t seed_ = 0;
  std::uint32_t index_ = 0;
  std::size_t next_ = kBatchSize;
  double values_[kBatchSize];
};

/// Baseline for medium.yaml, with its 13 nodes and then its 24 cables as components. Computes
/// reachability by flood fill over adjacency bit masks, behind a direct-mapped cache.
class MediumBaseline {
 public:
  static constexpr std::size_t kNodes = 13;
  static constexpr std::size_t kCables = 24;
  static constexpr std::size_t kComponents = kNodes + kCables;

  MediumBaseline() : queue_(kComponents), cache_(kCacheSize, ~std::uint64_t{0}) {
    for (std::size_t i = 0; i < kComponents; ++i)
      sampler_index_[i] = i < 2 ? 0 : i < 10 ? 1 : i < 12 ? 2 : i < 13 ? 3 : 4;
    const double mttf_h[] = {2000, 1000, 3000, 5000};
    for (std::uint64_t k = 0; k < 4; ++k)
      lifetime_samplers_.emplace_back(exponential(mttf_h[k] * 3600), k);
    lifetime_samplers_.emplace_back(weibull(1.5, 4000 * 3600.0), 4);
    repair_samplers_.emplace_back(exponential(4 * 3600.0), 5);
    repair_samplers_.emplace_back(lognormal(2 * 3600.0, 1.0), 6);
  }

  void reseed(std::uint64_t seed) {
    for (DistributionSampler& sampler : lifetime_samplers_) sampler.reseed(seed);
    for (DistributionSampler& sampler : repair_samplers_) sampler.reseed(seed);
  }

  void run(double horizon_s, Totals& totals) {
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
      std::uint64_t& entry = cache_[(failed * 0x9E3779B97F4A7C15U) >> 48U];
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
      ++totals.events;
    }
    if (!up) totals.downtime_s += horizon_s - outage_start_s;
  }

 private:
  static constexpr std::size_t kCacheSize = 65'536;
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
  std::vector<std::uint64_t> cache_;
  std::size_t sampler_index_[kComponents] = {};
  std::vector<DistributionSampler> lifetime_samplers_;
  std::vector<DistributionSampler> repair_samplers_;
};

}  // namespace nines::bench
