#include "models/serving/large/serving_incremental.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>

#include "engine/run/signal_function_cache.hpp"
#include "models/serving/serving_internal.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines {
namespace {

/// Keeps the counts of the pools, and caches a function of each reduced graph by these counts.
class PooledEvaluator : public IncrementalEvaluator {
 protected:
  explicit PooledEvaluator(std::shared_ptr<const ServingGraph> graph)
      : graph_(std::move(graph)), pools_(*graph_->pools()), caches_(pools_.reductions.size()) {}

  /// Returns the function to cache, without its inputs.
  virtual SignalFunction function_of(const ServingGraph& reduced) const = 0;

  /// Returns the outputs of the function of the current reduction, which is then `reduction()`.
  SignalFunctionCache::Result look_up(const std::uint64_t* input_bits,
                                      std::span<const std::uint32_t> changed_inputs) {
    if (reduction_ == nullptr) {
      inputs_.assign(pools_, input_bits);
    } else {
      inputs_.update(input_bits, changed_inputs);
    }
    const std::size_t i = inputs_.reduction();
    reduction_ = &pools_.reductions[i];
    auto& [function, cache] = caches_[i];
    if (!cache) {
      function = function_of(reduction_->graph);
      function.inputs.resize(64 * reduction_->word_count);
      cache.emplace(function);
    }
    std::copy_n(inputs_.words(), reduction_->word_count, cache->input_bits());
    return cache->look_up();
  }

  const ServingGraph& graph() const { return *graph_; }
  const MemberPools& pools() const { return pools_; }
  const PooledInputs& inputs() const { return inputs_; }
  const MemberPools::Reduction& reduction() const { return *reduction_; }

 private:
  struct CachedFunction {
    SignalFunction function;
    std::optional<SignalFunctionCache> cache;
  };

  std::shared_ptr<const ServingGraph> graph_;
  const MemberPools& pools_;
  PooledInputs inputs_;
  const MemberPools::Reduction* reduction_ = nullptr;
  std::vector<CachedFunction> caches_;  ///< by reduction
};

class PooledServiceEvaluator final : public PooledEvaluator {
 public:
  PooledServiceEvaluator(std::shared_ptr<const ServingGraph> serving,
                         std::shared_ptr<ResponseDistributionRegistry> registry)
      : PooledEvaluator(std::move(serving)),
        registry_(std::move(registry)),
        number_count_(graph().numeric_output_count()) {
    for (const ServingGraph::Service& service : graph().services) {
      signal_count_ += service.tracks_active_members ? 2 : 1;
    }
  }

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    const SignalFunctionCache::Result result = look_up(input_bits, changed_inputs);
    for (std::size_t i = 0; i < signal_count_; ++i)
      outputs.set_signal(i, is_bit_on(result.output_bits, static_cast<ServingGraph::Bit>(i)));
    for (std::size_t i = 0; i < number_count_; ++i)
      outputs.set_number(i, result.numeric_outputs[i]);
  }

 private:
  SignalFunction function_of(const ServingGraph& reduced) const override {
    SignalFunction function;
    function.outputs.resize(signal_count_);
    function.numeric_output_count = number_count_;
    function.compute = [this, &reduced](const std::uint64_t* words, std::uint8_t* signals,
                                        double* numbers) {
      evaluate_each_vertex(reduced, words, signals, numbers, *registry_);
    };
    return function;
  }

  std::shared_ptr<ResponseDistributionRegistry> registry_;
  std::uint32_t number_count_;
  std::size_t signal_count_ = 0;
};

/// A pooled member has the answer of its slot. All members of a pool are visited only if the answer
/// for a state changes.
class PooledCouldServeEvaluator final : public PooledEvaluator {
 public:
  PooledCouldServeEvaluator(std::shared_ptr<const ServingGraph> serving,
                            std::vector<ServingGraph::CouldServeQuery> queries)
      : PooledEvaluator(std::move(serving)), queries_(std::move(queries)) {
    std::size_t first_output = 0;
    for (const ServingGraph::CouldServeQuery& query : queries_) {
      Answers& answers = answers_.emplace_back();
      answers.first_output = first_output;
      answers.by_pool.resize(pools().pools.size());
      std::vector<bool> is_pooled(graph().groups[to_index(query.group)].members.size());
      for (const MemberPools::Pool& pool : pools().pools) {
        if (pool.group != query.group) continue;
        for (const std::size_t position : pool.positions) is_pooled[position] = true;
      }
      for (std::size_t m = 0; m < is_pooled.size(); ++m) {
        if (!is_pooled[m]) answers.unpooled_members.push_back(m);
      }
      first_output += is_pooled.size();
    }
  }

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    reduced_outputs_ = look_up(input_bits, changed_inputs).output_bits;
    first_reduced_output_ = 0;
    for (std::size_t q = 0; q < queries_.size(); ++q) {
      const int group = queries_[q].group;
      Answers& answers = answers_[q];
      for (std::size_t m = 0; m < answers.unpooled_members.size(); ++m)
        outputs.set_signal(answers.first_output + answers.unpooled_members[m], reduced_answer(m));
      const auto write = [&](MemberPools::PooledMember member) {
        const std::size_t position = pools().pools[member.pool].positions[member.member];
        outputs.set_signal(answers.first_output + position,
                           answer_of_slot(member.pool, inputs().slot_of(member)));
      };
      for (std::uint32_t p = 0; p < pools().pools.size(); ++p) {
        if (pools().pools[p].group != group || !store_answers(p, answers.by_pool[p])) continue;
        for (std::uint32_t m = 0; m < pools().pools[p].positions.size(); ++m) write({p, m});
      }
      for (const std::uint32_t input : changed_inputs) {
        for (const MemberPools::PooledMember member : pools().members_by_input[input]) {
          if (pools().pools[member.pool].group == group) write(member);
        }
      }
      first_reduced_output_ += reduction().graph.groups[to_index(group)].members.size();
    }
  }

 private:
  using AnswersByState = std::vector<std::pair<std::uint64_t, bool>>;  ///< sorted by state
  /// The outputs of one query.
  struct Answers {
    std::size_t first_output = 0;
    std::vector<std::size_t> unpooled_members;
    std::vector<AnswersByState> by_pool;  ///< as of the previous call
  };

  SignalFunction function_of(const ServingGraph& reduced) const override {
    SignalFunction function;
    for (const ServingGraph::CouldServeQuery& query : queries_) {
      function.outputs.resize(function.outputs.size() +
                              reduced.groups[to_index(query.group)].members.size());
    }
    function.compute = [this, &reduced](const std::uint64_t* words, std::uint8_t* signals,
                                        double*) {
      reduced.evaluate_could_serve(words, queries_, signals);
    };
    return function;
  }

  bool reduced_answer(std::size_t member) const {
    return is_bit_on(reduced_outputs_,
                     static_cast<ServingGraph::Bit>(first_reduced_output_ + member));
  }
  bool answer_of_slot(std::size_t pool, std::size_t slot) const {
    return reduced_answer(reduction().first_slot_by_pool[pool] + slot);
  }

  /// Replaces `stored` by the current answers. Returns true if it was empty, or had another answer
  /// for a state that still occurs.
  bool store_answers(std::size_t pool, AnswersByState& stored) {
    bool differs = stored.empty();
    current_.clear();
    for (std::size_t slot = 0; slot < inputs().used_slots(pool); ++slot) {
      const std::uint64_t state = inputs().state_of_slot(pool, slot);
      const bool answer = answer_of_slot(pool, slot);
      differs = differs || std::ranges::binary_search(stored, std::pair(state, !answer));
      current_.emplace_back(state, answer);
    }
    stored.swap(current_);
    return differs;
  }

  std::vector<ServingGraph::CouldServeQuery> queries_;
  std::vector<Answers> answers_;  ///< by query
  AnswersByState current_;
  const std::uint64_t* reduced_outputs_ = nullptr;
  std::size_t first_reduced_output_ = 0;  ///< of the query that `update` is at
};

}  // namespace

SignalFunction::EvaluatorFactory serving_evaluator_factory(
    std::shared_ptr<const ServingGraph> graph,
    std::shared_ptr<ResponseDistributionRegistry> registry) {
  if (graph->pools() == nullptr) return {};
  return [graph = std::move(graph), registry = std::move(registry)] {
    return std::make_unique<PooledServiceEvaluator>(graph, registry);
  };
}

SignalFunction::EvaluatorFactory could_serve_evaluator_factory(
    std::shared_ptr<const ServingGraph> graph, std::vector<ServingGraph::CouldServeQuery> queries) {
  if (graph->pools() == nullptr) return {};
  return [graph = std::move(graph), queries = std::move(queries)] {
    return std::make_unique<PooledCouldServeEvaluator>(graph, queries);
  };
}

}  // namespace nines
