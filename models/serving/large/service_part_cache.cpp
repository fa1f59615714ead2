#include "models/serving/large/service_part_cache.hpp"

#include <bit>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "models/serving/route_shares.hpp"

namespace nines {
namespace {

constexpr std::size_t kMinPartCacheSlots = 16;

std::uint64_t hash_with(std::uint64_t hash, double value) {
  return hash_mix(hash, std::bit_cast<std::uint64_t>(value));
}

void add_leaves(const ServingGraph& graph, const std::vector<int>& queue_vertices,
                const std::vector<RouteShares::Leaf>& leaves, StageShares& stage) {
  double passed_share = 0.0;
  for (const RouteShares::Leaf& leaf : leaves) {
    passed_share += leaf.share * leaf.non_error_share;
    const ServingGraph::Vertex& vertex = graph.vertices[static_cast<std::size_t>(leaf.vertex)];
    if (!vertex.capacity_per_s) {
      stage.unlimited_share += leaf.share;
      stage.unlimited_passed_share += leaf.share * leaf.non_error_share;
      continue;
    }
    const auto position = std::ranges::lower_bound(queue_vertices, leaf.vertex);
    CHECK(position != queue_vertices.end() && *position == leaf.vertex,
          "vertex {} is not a queue of its stage", leaf.vertex);
    StageShares::Queue& queue =
        stage.queues[static_cast<std::size_t>(position - queue_vertices.begin())];
    queue.share += leaf.share;
    queue.non_error_share = leaf.non_error_share;
    queue.capacity_per_s = leaf.capacity_per_s;
    queue.concurrency = vertex.concurrency;
    queue.hash =
        hash_with(hash_with(hash_with(0, vertex.concurrency), leaf.capacity_per_s), queue.share);
  }
  DCHECK(passed_share >= 0 && passed_share < 1.0 + 1e-9, "a stage passes on {}", passed_share);
  stage.passage.passed_share = round_up_to_one(passed_share);
}

/// Stores in `stage` what belongs to the route as a whole.
void add_route_values(RouteShares& route, StageShares& stage) {
  Passage& passage = stage.passage;
  passage.has_all_keys = route.key_share == 1.0;
  passage.needs_whole_graph = route.depends_on_load;
  passage.success_share = route.key_share * route.call_success_share;
  passage.old_primary_share = route.old_primary_share;
  passage.stale_share = route.stale_share;
  stage.network_latency_s = route.network_latency_s;
  stage.retry_delays = std::move(route.retry_delays);
  if (stage.network_latency_s == 0.0 && stage.retry_delays.empty()) return;
  std::uint64_t hash = hash_with(1, stage.network_latency_s);
  for (const RetryDelay& retry : stage.retry_delays)
    hash = hash_with(hash_with(hash, retry.probability), retry.delay_s);
  passage.response_hash = hash;
}

PartResult evaluate_part(const ServiceParts::Shape& shape, const std::uint64_t* input_bits,
                         FailoverTiming failover) {
  RouteShares route = evaluate_route_shares(shape.graph, input_bits, failover);
  PartResult result{route.dependencies_met, std::vector<StageShares>(shape.queues_by_stage.size())};
  for (std::size_t s = 0; s < result.stages.size(); ++s) {
    StageShares& stage = result.stages[s];
    stage.queues.resize(shape.queues_by_stage[s].size());
    stage.passage.is_available = route.is_available;
    if (!route.is_available) continue;
    stage.warm_share = route.warm_share;
    if (shape.graph.services.front().has_load)
      add_leaves(shape.graph, shape.queues_by_stage[s], route.leaves_by_stage[s], stage);
    if (s == 0) add_route_values(route, stage);
  }
  return result;
}

}  // namespace

PartCache::PartCache(const ServiceParts::Shape& shape, std::size_t& byte_count)
    : shape_(shape),
      byte_count_(byte_count),
      word_count_(shape.graph.input_signals().size() / 64 + 1) {
  clear();
}

void PartCache::clear() {
  results_.clear();
  slots_.clear();
  resize_table(kMinPartCacheSlots);
}

const PartResults& PartCache::look_up(const std::uint64_t* input_bits) {
  const PartResults* const results = slots_[find_slot(input_bits)];
  return results != nullptr ? *results : evaluate_and_store(input_bits);
}

std::size_t PartCache::find_slot(const std::uint64_t* input_bits) const {
  std::uint64_t hash = 0;
  for (std::size_t w = 0; w < word_count_; ++w) hash = hash_mix(hash ^ input_bits[w]);
  for (;; ++hash) {
    const std::size_t slot = hash & (slots_.size() - 1);
    std::uint64_t difference = 0;
    for (std::size_t w = 0; w < word_count_; ++w)
      difference |= keys_[slot * word_count_ + w] ^ input_bits[w];
    if (difference == 0 || slots_[slot] == nullptr) return slot;
  }
}

const PartResults& PartCache::evaluate_and_store(const std::uint64_t* input_bits) {
  if (2 * results_.size() >= slots_.size()) resize_table(2 * slots_.size());
  PartResults& results = results_.emplace_back();
  results[0] = evaluate_part(shape_, input_bits, FailoverTiming::actual);
  // Another part may track active members, so this result is needed even if it is the same.
  results[1] = evaluate_part(shape_, input_bits, FailoverTiming::instant);
  const std::size_t slot = find_slot(input_bits);
  CHECK(slots_[slot] == nullptr && 2 * results_.size() <= slots_.size(),
        "a result is stored twice, or in a full table");
  std::copy_n(input_bits, word_count_, keys_.data() + slot * word_count_);
  slots_[slot] = &results;
  byte_count_ += sizeof(PartResults) + 4 * (word_count_ + 1) * sizeof(std::uint64_t);
  for (const std::vector<int>& queues : shape_.queues_by_stage)
    byte_count_ += 2 * (sizeof(StageShares) + queues.size() * sizeof(StageShares::Queue));
  return results;
}

void PartCache::resize_table(std::size_t slot_count) {
  const auto old_keys = std::exchange(keys_, std::vector<std::uint64_t>(slot_count * word_count_));
  const auto old_slots = std::exchange(slots_, std::vector<const PartResults*>(slot_count));
  for (std::size_t old = 0; old < old_slots.size(); ++old) {
    if (old_slots[old] == nullptr) continue;
    const std::uint64_t* const key = old_keys.data() + old * word_count_;
    const std::size_t slot = find_slot(key);
    std::copy_n(key, word_count_, keys_.data() + slot * word_count_);
    slots_[slot] = old_slots[old];
  }
}

}  // namespace nines
