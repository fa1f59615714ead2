#include "models/services/service_could_serve.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/serving/large/serving_incremental.hpp"
#include "models/serving/route_shares.hpp"

namespace nines {
namespace {

using CouldServeQueryList = std::vector<ServingGraph::CouldServeQuery>;

SignalFunctionSpec could_serve_function(const CompiledGroup& group, std::size_t first_query,
                                        const std::shared_ptr<const ServingGraph>& graph,
                                        const CouldServeQueryList& queries) {
  SignalFunctionSpec spec;
  spec.name = group.name + "/could-serve";
  spec.inputs = graph->input_signals();
  for (std::size_t q = first_query; q < first_query + queries.size(); ++q) {
    for (const CompiledGroup::Member& member : group.members)
      spec.output_names.push_back(fmt::format("{}/{}/{}", spec.name, q, member.name()));
  }
  spec.compute = [graph, queries](const std::uint64_t* bits, std::uint8_t* outputs, double*) {
    graph->evaluate_could_serve(bits, queries, outputs);
  };
  spec.make_incremental_evaluator = could_serve_evaluator_factory(graph, queries);
  return spec;
}

/// Returns the function for query `q` of `group`, whose route is that of `subgraph`.
SignalFunctionSpec could_serve_function(const CompiledGroup& group, std::size_t q,
                                        ServingSubgraph subgraph) {
  const auto group_index =
      static_cast<int>(std::ranges::find(subgraph.groups, &group) - subgraph.groups.begin());
  return could_serve_function(group, q,
                              std::make_shared<const ServingGraph>(std::move(subgraph.graph)),
                              {{0, group_index}});
}

/// Answers all queries from the whole graph while attachment does not decide reachability, which is
/// the last input. Has one output per member of each group, and all are false at other times.
class DetachedCouldServe final : public IncrementalEvaluator {
 public:
  struct Queries {
    std::shared_ptr<const ServingGraph> graph;
    CouldServeQueryList queries = {};
    std::vector<std::size_t> output_by_answer = {};
    std::size_t output_count = 0;

    bool is_needed(const std::uint64_t* input_bits) const {
      return !is_input_on(input_bits, static_cast<int>(graph->input_signals().size()));
    }
    void compute(const std::uint64_t* input_bits, std::uint8_t* outputs) const {
      std::fill_n(outputs, output_count, std::uint8_t{0});
      if (!is_needed(input_bits)) return;
      std::vector<std::uint8_t> answers(output_by_answer.size());
      graph->evaluate_could_serve(input_bits, queries, answers.data());
      for (std::size_t i = 0; i < answers.size(); ++i) outputs[output_by_answer[i]] |= answers[i];
    }
  };

  explicit DetachedCouldServe(std::shared_ptr<const Queries> queries)
      : queries_(std::move(queries)), values_(queries_->output_count) {}

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t>,
              FunctionOutputs& outputs) override {
    const bool is_needed = queries_->is_needed(input_bits);
    if (!std::exchange(was_needed_, is_needed) && !is_needed) return;
    queries_->compute(input_bits, values_.data());
    for (std::size_t i = 0; i < values_.size(); ++i) outputs.set_signal(i, values_[i] != 0);
  }

 private:
  std::shared_ptr<const Queries> queries_;
  std::vector<std::uint8_t> values_;
  bool was_needed_ = false;
};

/// While attachment decides reachability, the answer for a group depends only on the group's stage
/// and on whether all earlier steps are available.
class CouldServeByStage {
 public:
  CouldServeByStage(const ServingGraphBuilder& builder, const ClientAttachment& attachment,
                    ModelBuilder& model)
      : builder_(builder), attachment_(attachment), model_(model) {}

  void compile(CouldServeSignals& signals) {
    const std::vector<SignalId> detached = add_detached_function();
    auto next = detached.begin();
    for (const auto& [group, queries] : builder_.could_serve_queries()) {
      std::vector<std::vector<SignalId>> by_member;
      for (std::size_t m = 0; m < group->members.size(); ++m) by_member.push_back({*next++});
      std::set<Position> answered;
      for (const ServingGraph::CouldServeQuery& query : queries) {
        const Position position = position_of(query);
        if (!answered.insert(position).second) continue;
        const std::vector<SignalId> outputs =
            add_attached_function(*group, answered.size() - 1, position);
        for (std::size_t m = 0; m < outputs.size(); ++m) by_member[m].push_back(outputs[m]);
      }
      for (std::size_t m = 0; m < by_member.size(); ++m) {
        signals[group].push_back(model_.any_of(
            fmt::format("{}/could-serve/{}", group->name, group->members[m].name()), by_member[m]));
      }
    }
  }

 private:
  struct Position {
    SignalId earlier_steps_available = kNone<SignalId>;  ///< kNone: this is the first step
    std::vector<int> stage_groups;                       ///< alternatives, if there are several
    auto operator<=>(const Position&) const = default;
  };

  std::vector<SignalId> add_detached_function() {
    const auto detached = std::make_shared<DetachedCouldServe::Queries>();
    detached->graph = builder_.graph();
    SignalFunctionSpec spec;
    spec.name = name_ + "/could-serve";
    spec.inputs = graph_.input_signals();
    spec.inputs.push_back(attachment_.decides_reachability);
    for (const auto& [group, queries] : builder_.could_serve_queries()) {
      append(detached->queries, queries);
      for (std::size_t i = 0; i < queries.size() * group->members.size(); ++i)
        detached->output_by_answer.push_back(spec.output_names.size() + i % group->members.size());
      for (const CompiledGroup::Member& member : group->members)
        spec.output_names.push_back(fmt::format("{}/{}/{}", spec.name, group->name, member.name()));
    }
    detached->output_count = spec.output_names.size();
    spec.compute = [detached](const std::uint64_t* bits, std::uint8_t* outputs, double*) {
      detached->compute(bits, outputs);
    };
    spec.make_incremental_evaluator = [detached] {
      return std::make_unique<DetachedCouldServe>(detached);
    };
    return model_.add_signal_function(std::move(spec));
  }

  /// Adds the answers for one position of `group`. They are false unless attachment decides.
  std::vector<SignalId> add_attached_function(const CompiledGroup& group, std::size_t number,
                                              const Position& position) {
    const SignalFunctionSpec unguarded = could_serve_function(
        group, number,
        builder_.subgraph_of_stage(position.stage_groups, attachment_.is_attached,
                                   position.earlier_steps_available));
    std::vector<SignalId> signals = model_.add_signal_function(unguarded);
    for (std::size_t m = 0; m < signals.size(); ++m) {
      signals[m] = model_.all_of(unguarded.output_names[m] + "/attached",
                                 {signals[m], attachment_.decides_reachability});
    }
    return signals;
  }

  Position position_of(const ServingGraph::CouldServeQuery& query) {
    const auto [entry, is_new] = stages_by_route_.try_emplace(query.route);
    RouteStages& stages = entry->second;
    const ServingGraph::Route& route = graph_.routes[static_cast<std::size_t>(query.route)];
    for (std::size_t k = 0; is_new && k < route.steps.size(); ++k) {
      for (const std::vector<int>& stage : stages_of(route.steps[k])) {
        for (const int g : stage) record_stage(g, k, stage, stages);
      }
    }
    const auto& [step, stage] = stages.step_and_stage_by_group.at(query.group);
    std::vector<SignalId>& available = stages.available_before_step;
    while (available.size() <= step) {
      std::vector<SignalId> required;
      if (available.size() > 1) required.push_back(available.back());
      for (const std::vector<int>& earlier : stages_of(route.steps[available.size() - 1]))
        required.push_back(stage_available_signal(earlier));
      const auto [gate, is_new_gate] = gate_by_inputs_.try_emplace(required);
      if (is_new_gate) {
        gate->second =
            model_.all_of(fmt::format("{}/steps/{}", name_, gate_by_inputs_.size()), required);
      }
      available.push_back(gate->second);
    }
    return {available[step], stage};
  }

  struct RouteStages {
    std::map<int, std::pair<std::size_t, std::vector<int>>> step_and_stage_by_group;
    std::vector<SignalId> available_before_step{kNone<SignalId>};  ///< extended on demand
  };
  void record_stage(int group, std::size_t step, const std::vector<int>& stage,
                    RouteStages& stages) const {
    stages.step_and_stage_by_group[group] = {step, stage};
    for (const ServingGraph::Member& member :
         graph_.groups[static_cast<std::size_t>(group)].members) {
      if (member.group >= 0) record_stage(member.group, step, stage, stages);
    }
  }

  SignalId stage_available_signal(const std::vector<int>& stage) {
    const auto [entry, is_new] = available_by_stage_.try_emplace(stage);
    if (!is_new) return entry->second;
    const auto graph = std::make_shared<const ServingGraph>(
        builder_.subgraph_of_stage(stage, attachment_.is_attached).graph);
    SignalFunctionSpec spec;
    spec.name = fmt::format("{}/stage/{}", name_, available_by_stage_.size());
    spec.inputs = graph->input_signals();
    spec.output_names = {spec.name};
    spec.compute = [graph](const std::uint64_t* bits, std::uint8_t* outputs, double*) {
      outputs[0] = evaluate_route_shares(*graph, bits, FailoverTiming::actual).is_available ? 1 : 0;
    };
    return entry->second = model_.add_signal_function(std::move(spec)).front();
  }

  const ServingGraphBuilder& builder_;
  const ClientAttachment& attachment_;
  ModelBuilder& model_;
  const ServingGraph& graph_ = *builder_.graph();
  std::string name_ = "service/" + builder_.specs().front()->name;
  std::map<int, RouteStages> stages_by_route_;
  std::map<std::vector<int>, SignalId> available_by_stage_;
  std::map<std::vector<SignalId>, SignalId> gate_by_inputs_;
};

}  // namespace

void compile_could_serve(const EvaluationPlan& plan, ModelBuilder& model,
                         CouldServeSignals& signals) {
  const ServingGraphBuilder& builder = *plan.builder;
  if (builder.could_serve_queries().empty()) return;
  if (plan.part_kind == PartKind::stage)
    return CouldServeByStage(builder, plan.attachment, model).compile(signals);
  for (const auto& [group, queries] : builder.could_serve_queries()) {
    const auto add = [&list = signals[group], &model](SignalFunctionSpec function) {
      append(list, model.add_signal_function(std::move(function)));
    };
    if (plan.part_kind == PartKind::none) {
      SignalFunctionSpec function = could_serve_function(*group, 0, builder.graph(), queries);
      if (plan.hub) plan.hub->use_for_could_serve(queries, function);
      add(std::move(function));
      continue;
    }
    for (std::size_t q = 0; q < queries.size(); ++q) {
      const auto route = static_cast<std::size_t>(queries[q].route);
      add(could_serve_function(*group, q, builder.subgraph_of_route(route)));
    }
  }
}

}  // namespace nines
