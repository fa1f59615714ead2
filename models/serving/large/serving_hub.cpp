#include "models/serving/large/serving_hub.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "models/serving/large/serving_incremental.hpp"
#include "models/serving/serving_internal.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines {
namespace {

/// Passes on the outputs of `hub` while the input `uses_hub` is on, and otherwise those of `full`.
class HubOrFullEvaluator final : public IncrementalEvaluator {
 public:
  HubOrFullEvaluator(std::unique_ptr<IncrementalEvaluator> hub, SignalFunction::ComputeFn full,
                     ServingGraph::Bit uses_hub, std::size_t signal_count, std::size_t number_count)
      : hub_(std::move(hub)),
        full_(std::move(full)),
        uses_hub_(uses_hub),
        hub_outputs_(signal_count, number_count),
        signals_(signal_count),
        numbers_(number_count) {}

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    hub_->update(input_bits, changed_inputs, hub_outputs_);
    const auto copy_signals = [&](std::size_t begin, std::size_t end) {
      for (std::size_t i = begin; i < std::min(end, signals_.size()); ++i)
        outputs.set_signal(i, is_bit_on(hub_outputs_.bits(), static_cast<ServingGraph::Bit>(i)));
    };
    const bool used_hub = std::exchange(has_hub_outputs_, is_bit_on(input_bits, uses_hub_));
    if (!has_hub_outputs_) {
      full_(input_bits, signals_.data(), numbers_.data());
      for (std::size_t i = 0; i < signals_.size(); ++i) outputs.set_signal(i, signals_[i] != 0);
    } else if (used_hub) {
      for (const std::size_t word : hub_outputs_.changed_words())
        copy_signals(64 * word, 64 * word + 64);
    } else {
      copy_signals(0, signals_.size());
    }
    const double* const numbers = has_hub_outputs_ ? hub_outputs_.numbers() : numbers_.data();
    for (std::size_t i = 0; i < numbers_.size(); ++i) outputs.set_number(i, numbers[i]);
    hub_outputs_.forget_changes();
  }

 private:
  std::unique_ptr<IncrementalEvaluator> hub_;
  SignalFunction::ComputeFn full_;
  ServingGraph::Bit uses_hub_;
  FunctionOutputs hub_outputs_;
  bool has_hub_outputs_ = false;       ///< the previous call passed on `hub_outputs_`
  std::vector<std::uint8_t> signals_;  ///< of `full_`, like `numbers_`
  std::vector<double> numbers_;
};

}  // namespace

std::optional<HubGraph> HubGraph::make_if_small(const ServingGraph& graph,
                                                const ClientAttachment& attachment) {
  constexpr std::size_t kMaxVertices = 64;
  constexpr std::size_t kMaxServices = 16;
  if (graph.tables().largest_group_size < MemberPools::kMinPoolSize ||
      graph.services.size() > kMaxServices)
    return std::nullopt;
  HubGraph hub(graph, attachment);
  const MemberPools* const pools = hub.hub_->pools();
  if (pools == nullptr || pools->reductions.front().graph.vertices.size() > kMaxVertices)
    return std::nullopt;
  return hub;
}

HubGraph::HubGraph(const ServingGraph& graph, const ClientAttachment& attachment) {
  ServingGraph hub = graph;
  hub.edges.clear();
  const auto center = static_cast<int>(graph.vertices.size());
  for (int v = 0; v < center; ++v) {
    ServingGraph::Vertex& vertex = hub.vertices[to_index(v)];
    vertex.forwards_traffic = false;
    vertex.usable = ServingGraph::kAlwaysOnBit;  // `finalize` sets this and `degradations` again
    vertex.degradations.clear();
    const SignalId is_attached = attachment.is_attached[to_index(v)];
    if (is_attached != kNone<SignalId>) hub.edges.push_back({v, center, is_attached});
  }
  hub.vertices.emplace_back().forwards_traffic = true;
  decides_reachability_ = hub.input_bit(attachment.decides_reachability);
  hub.finalize();
  hub_ = std::make_shared<const ServingGraph>(std::move(hub));
}

void HubGraph::use_for_services(std::shared_ptr<ResponseDistributionRegistry> registry,
                                SignalFunctionSpec& function) const {
  SignalFunction::EvaluatorFactory factory = serving_evaluator_factory(hub_, registry);
  const auto compute = [hub = hub_, registry = std::move(registry)](
                           const std::uint64_t* bits, std::uint8_t* outputs, double* numbers) {
    hub->evaluate(bits, outputs, numbers, *registry);
  };
  use(compute, std::move(factory), function);
}

void HubGraph::use_for_could_serve(const std::vector<ServingGraph::CouldServeQuery>& queries,
                                   SignalFunctionSpec& function) const {
  const auto compute = [hub = hub_, queries](const std::uint64_t* bits, std::uint8_t* outputs,
                                             double*) {
    hub->evaluate_could_serve(bits, queries, outputs);
  };
  use(compute, could_serve_evaluator_factory(hub_, queries), function);
}

void HubGraph::use(SignalFunction::ComputeFn compute, SignalFunction::EvaluatorFactory factory,
                   SignalFunctionSpec& function) const {
  function.inputs = hub_->input_signals();
  function.make_incremental_evaluator =
      [factory = std::move(factory), full = function.compute, bit = decides_reachability_,
       signals = function.output_names.size(), numbers = function.numeric_output_count] {
        return std::make_unique<HubOrFullEvaluator>(factory(), full, bit, signals, numbers);
      };
  function.compute = [hub = std::move(compute), full = function.compute,
                      bit = decides_reachability_](const std::uint64_t* bits, std::uint8_t* outputs,
                                                   double* numbers) {
    (is_bit_on(bits, bit) ? hub : full)(bits, outputs, numbers);
  };
}

}  // namespace nines
