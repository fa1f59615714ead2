// Tests that pools of equal members and the incremental evaluators agree with a full evaluation.
#include "models/serving/large/serving_incremental.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <memory>
#include <numeric>
#include <random>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "models/serving/reachability_incremental.hpp"
#include "models/serving/serving_internal.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines::test::serving_incremental_test {
namespace {

using Bit = ServingGraph::Bit;

/// Generates serving graphs table by table, with every feature that a pooled member can have.
class ServingGraphGenerator {
 public:
  explicit ServingGraphGenerator(std::uint64_t seed) : random_(seed) {}

  /// Returns one service that passes up to three groups, each with kinds of `size` equal members.
  std::shared_ptr<const ServingGraph> service_graph(int size) {
    graph_.has_network = chance(60);
    graph_.uses_shared_reachability = graph_.has_network && chance(30);
    has_latency_ = chance(30);
    graph_.vertices.emplace_back();  // the client
    if (graph_.has_network && !graph_.uses_shared_reachability) add_switches(3, 3);
    link(0, random_switches(), chance(50));
    if (chance(40)) dependency_ = {{{-1, add_group(chance(50) ? size : 2)}}};
    ServingGraph::Route route;
    route.offered_per_s = 40.0 * size;
    route.surge_and_growth_factors = {{new_bit(), 0.5}};
    for (int k = random_int(1, 2); k > 0; --k) route.steps.push_back(random_step(size));
    route.steps.push_back({ServingGraph::RouteStep::Kind::one, {add_group(2)}});
    add_service(route);
    if (graph_.uses_shared_reachability) {
      for (const auto& [a, b] : graph_.required_reachability_pairs())
        graph_.set_reachability_signal(a, b, new_signal());
    }
    graph_.finalize();
    return std::make_shared<const ServingGraph>(std::move(graph_));
  }

  /// Returns switches and end points with random links, some of which fail together.
  std::shared_ptr<const ServingGraph> network_graph(std::vector<std::pair<int, int>>& pairs) {
    graph_.has_network = true;
    const int switches = random_int(2, 12);
    add_switches(switches, random_int(switches, 3 * switches));
    graph_.vertices.resize(graph_.vertices.size() + 5);
    const auto any_vertex = [&] { return random_int(0, switches + 4); };
    for (int i = 0; i < 10; ++i)
      add_edge(random_int(switches, switches + 4), any_vertex(), chance(50));
    graph_.edges.back().signal = graph_.vertices.front().signal;
    for (int i = 0; i < 20; ++i) {
      pairs.emplace_back(std::minmax({any_vertex(), any_vertex()}));
      graph_.vertices[to_index(pairs.back().first)].is_terminal = true;
      graph_.vertices[to_index(pairs.back().second)].is_terminal = true;
    }
    graph_.finalize();
    return std::make_shared<const ServingGraph>(std::move(graph_));
  }

 private:
  bool chance(int percent) { return random_int(1, 100) <= percent; }
  int random_int(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  SignalId new_signal() { return SignalId(signal_count_++); }
  Bit new_bit() { return graph_.input_bit(new_signal()); }

  void add_edge(int a, int b, bool can_fail) {
    if (a == b) return;
    graph_.edges.push_back({a, b, can_fail ? new_signal() : kNone<SignalId>,
                            ServingGraph::kAlwaysOnBit, has_latency_ ? 1e-3 * (b + 1) : 0.0});
  }
  void add_switches(int count, int trunks) {
    for (int i = 0; i < count; ++i) {
      switches_.push_back(static_cast<int>(graph_.vertices.size()));
      graph_.vertices.emplace_back().forwards_traffic = true;
      graph_.vertices.back().signal = new_signal();
    }
    for (int i = 0; i < trunks; ++i) {
      const int a = switches_[to_index(i % count)];
      add_edge(a, switches_[to_index(random_int(0, count - 1))], chance(70));
    }
  }
  std::vector<int> random_switches() {
    std::vector<int> some = switches_;
    std::shuffle(some.begin(), some.end(), random_);
    if (!some.empty()) some.resize(to_index(random_int(1, 3)));
    return some;
  }
  void link(int v, const std::vector<int>& switches, bool can_fail) {
    for (const int other : switches) add_edge(v, other, can_fail);
  }

  void add_equal_members(int count, bool has_rotation, ServingGraph::Group& group) {
    const bool can_fail = chance(90);
    const bool has_capacity = chance(70);
    const bool degrades = has_capacity && chance(30);
    const bool has_errors = chance(30);
    const bool has_symptoms = chance(50);
    const bool has_dependency = chance(30);
    const bool links_fail = chance(50);
    const double weight = random_int(1, 2);
    const std::vector<int> switches = random_switches();
    const Bit zone = new_bit();
    for (int m = 0; m < count; ++m) {
      ServingGraph::Member& member = group.members.emplace_back();
      member.vertex = static_cast<int>(graph_.vertices.size());
      member.weight = weight;
      member.conditions = {m % 3 == 0 ? zone : new_bit()};
      if (has_rotation) member.active = new_bit();
      if (has_symptoms) member.not_hanging = {new_bit()};
      if (has_symptoms) member.cache_warm = new_bit();
      ServingGraph::Vertex& vertex = graph_.vertices.emplace_back();
      if (can_fail) vertex.signal = new_signal();
      if (has_capacity) vertex.capacity_per_s = 47.0 * weight;
      if (degrades) vertex.degradation_signals = {{new_signal(), 0.5}};
      if (has_errors) vertex.error_shares = {{new_bit(), 0.25}};
      if (has_dependency) vertex.network_dependencies = vertex.called_dependencies = dependency_;
      link(member.vertex, switches, links_fail);
    }
  }

  int add_group(int size) {
    ServingGraph::Group group;
    const bool has_rotation = chance(80);
    for (int kinds = random_int(1, 2); kinds > 0; --kinds)
      add_equal_members(size, has_rotation, group);
    if (chance(30)) {
      add_equal_members(1, has_rotation, group);
      group.members.back().is_backup = chance(50);
    }
    group.min_healthy = chance(50) ? 1 : std::max(1, size - 3);
    if (has_rotation && chance(20)) group.active_count = size;
    group.least_connections = chance(15);
    group.fails_after_s = {5.0, 30.0, 10.0, 5.0};
    if (chance(40)) {
      group.retried_elsewhere = {true, false, true, false};
      group.redispatch = {random_int(1, 3), 0.1, 2.0, 3.0, chance(30)};
    }
    if (chance(20)) {
      group.has_queue = true;
      group.has_backlog = new_bit();
      group.on_time = new_bit();
      group.retry_load_factor = 1.5;
    }
    if (chance(20)) group.network_dependencies = group.called_dependencies = dependency_;
    graph_.utilisation_group_indices.push_back(static_cast<int>(graph_.groups.size()));
    graph_.groups.push_back(std::move(group));
    return graph_.utilisation_group_indices.back();
  }

  ServingGraph::RouteStep random_step(int size) {
    using Kind = ServingGraph::RouteStep::Kind;
    if (chance(50)) return {Kind::one, {add_group(size)}};
    const std::vector<int> two{add_group(size), add_group(chance(50) ? size : 2)};
    if (chance(70)) return {chance(50) ? Kind::all : Kind::any, two};
    graph_.groups.emplace_back().members.resize(2);
    for (std::size_t m = 0; m < 2; ++m) graph_.groups.back().members[m].group = two[m];
    return {Kind::one, {static_cast<int>(graph_.groups.size()) - 1}};
  }

  void add_service(const ServingGraph::Route& route) {
    ServingGraph::Service& service = graph_.services.emplace_back();
    service.routes = {0};
    service.is_read = {1};
    service.has_load = service.tracks_active_members = true;
    service.min_served_share = 0.8765;
    graph_.routes.push_back(route);
    const int first = route.steps.front().groups.front();
    if (graph_.groups[to_index(first)].members.front().vertex < 0 || !chance(20)) return;
    graph_.routes.front().hit_route = 1;  // the first group is also a cache
    graph_.routes.push_back(route);
    graph_.routes.back().steps = {{ServingGraph::RouteStep::Kind::one, {first}}};
    graph_.routes.back().hit_ratio = 0.9;
    service.routes = {0, 1};
    service.is_read = {1, 1};
  }

  std::mt19937_64 random_;
  ServingGraph graph_;
  std::uint32_t signal_count_ = 0;
  bool has_latency_ = false;
  std::vector<int> switches_;
  std::vector<ServingGraph::AnyOf> dependency_;
};

/// Turns a few random inputs off and on again, and keeps an incremental evaluator up to date.
class InputWalk {
 public:
  InputWalk(const ServingGraph& graph, const SignalFunction::EvaluatorFactory& factory,
            std::size_t signal_count, std::size_t number_count)
      : input_count_(static_cast<std::uint32_t>(graph.input_signals().size())),
        bits_(input_count_ / 64 + 1, ~std::uint64_t{0}),
        evaluator_(factory()),
        outputs_(signal_count, number_count),
        signal_count_(signal_count),
        number_count_(number_count) {
    std::vector<std::uint32_t> all(input_count_);
    std::iota(all.begin(), all.end(), 0U);
    evaluator_->update(bits(), all, outputs_);
  }

  /// Flips up to three inputs. About `usually_off` inputs are off.
  void step(std::size_t usually_off) {
    std::vector<std::uint32_t> changed;
    for (std::uint64_t flips = 1 + random_() % 3; flips > 0; --flips) {
      const std::size_t pick = random_() % (2 * usually_off);
      const auto input =
          pick < off_.size() ? off_[pick] : static_cast<std::uint32_t>(random_() % input_count_);
      if (std::erase(off_, input) == 0) off_.push_back(input);
      if (std::erase(changed, input) == 0) changed.push_back(input);
      bits_[input / 64] ^= std::uint64_t{1} << (input % 64);
    }
    std::ranges::sort(changed);
    evaluator_->update(bits(), changed, outputs_);
  }

  const std::uint64_t* bits() const { return bits_.data(); }
  std::vector<std::uint8_t> signals() const {
    std::vector<std::uint8_t> values;
    for (Bit i = 0; to_index(i) < signal_count_; ++i)
      values.push_back(is_bit_on(outputs_.bits(), i) ? 1 : 0);
    return values;
  }
  std::vector<double> numbers() const {
    return {outputs_.numbers(), outputs_.numbers() + number_count_};
  }

 private:
  std::mt19937_64 random_{1};
  std::uint32_t input_count_;
  std::vector<std::uint64_t> bits_;
  std::vector<std::uint32_t> off_;
  std::unique_ptr<IncrementalEvaluator> evaluator_;
  FunctionOutputs outputs_;
  std::size_t signal_count_;
  std::size_t number_count_;
};

constexpr std::size_t kDistributionIdOffset = 3;

TEST(PooledMembers, GiveTheOutputsOfTheirGraphMemberByMember) {
  int pooled = 0;
  int available = 0;
  int unavailable = 0;
  for (std::uint64_t seed = 0; seed < 150; ++seed) {
    const auto graph = ServingGraphGenerator(seed).service_graph(13);
    if (graph->pools() == nullptr) continue;
    ++pooled;
    const auto registry = std::make_shared<ResponseDistributionRegistry>();
    std::vector<std::uint8_t> signals(4);
    std::vector<double> numbers(graph->numeric_output_count());
    InputWalk walk(*graph, serving_evaluator_factory(graph, registry), 4, numbers.size());
    for (int step = 0; step < 60; ++step) {
      walk.step(1 + seed % 30);
      SCOPED_TRACE(testing::Message() << "seed " << seed << ", step " << step);
      graph->evaluate(walk.bits(), signals.data(), numbers.data(), *registry);
      ASSERT_EQ(walk.signals(), signals);
      ASSERT_EQ(walk.numbers(), numbers);
      ++(signals[0] != 0 ? available : unavailable);

      std::vector<double> expected(numbers.size());
      evaluate_each_vertex(*graph, walk.bits(), signals.data(), expected.data(), *registry);
      ASSERT_EQ(walk.signals(), signals);
      for (std::vector<double>* values : {&numbers, &expected}) {
        double& id = (*values)[kDistributionIdOffset];
        if (id != 0.0) id = 1.0 + registry->distribution(id).survival(0.15);
      }
      for (std::size_t i = 0; i < numbers.size(); ++i) {
        if (numbers[i] == expected[i]) continue;
        ASSERT_NEAR(numbers[i], expected[i], 1e-9 * std::fabs(expected[i])) << "number " << i;
      }
    }
  }
  EXPECT_GT(pooled, 120);
  EXPECT_GT(available, 1000);
  EXPECT_GT(unavailable, 1000);
}

TEST(PooledMembers, CouldServeExactlyIfTheyCouldMemberByMember) {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    const auto graph = ServingGraphGenerator(seed).service_graph(13);
    if (graph->pools() == nullptr) continue;
    std::vector<ServingGraph::CouldServeQuery> queries;
    std::vector<std::uint8_t> expected;
    for (const ServingGraph::RouteStep& step : graph->routes.front().steps) {
      queries.push_back({0, step.groups.back()});
      expected.resize(expected.size() + graph->groups[to_index(step.groups.back())].members.size());
    }
    InputWalk walk(*graph, could_serve_evaluator_factory(graph, queries), expected.size(), 0);
    for (int step = 0; step < 100; ++step) {
      graph->evaluate_could_serve(walk.bits(), queries, expected.data());
      ASSERT_EQ(walk.signals(), expected) << "seed " << seed << ", step " << step;
      walk.step(1 + seed % 30);
    }
  }
}

TEST(PooledMembers, AreEvaluatedOnAGraphThatDoesNotGrowWithTheirNumber) {
  const auto reduced_size = [](int members) {
    ServingGraph graph;
    graph.vertices.resize(to_index(members) + 1);
    graph.groups.emplace_back().members.resize(to_index(members));
    for (int v = 1; v <= members; ++v) {
      graph.vertices[to_index(v)].signal = SignalId(static_cast<std::uint32_t>(2 * v));
      ServingGraph::Member& member = graph.groups[0].members[to_index(v - 1)];
      member.vertex = v;
      member.active = graph.input_bit(SignalId(static_cast<std::uint32_t>(2 * v + 1)));
    }
    graph.routes.emplace_back().steps = {{ServingGraph::RouteStep::Kind::one, {0}}};
    graph.finalize();
    return graph.pools() == nullptr ? 0 : graph.pools()->reductions.back().graph.vertices.size();
  };
  EXPECT_EQ(reduced_size(30), 5U);  // the client, and members up or down, in rotation or not
  EXPECT_EQ(reduced_size(3000), 5U);
}

TEST(IncrementalReachability, AgreesWithASearchOfTheWholeNetwork) {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    std::vector<std::pair<int, int>> pairs;
    const auto network = ServingGraphGenerator(seed).network_graph(pairs);
    std::vector<std::uint8_t> expected(pairs.size());
    InputWalk walk(*network, reachability_evaluator_factory(network, pairs), pairs.size(), 0);
    for (int step = 0; step < 200; ++step) {
      network->evaluate_reachability(walk.bits(), pairs, expected.data());
      ASSERT_EQ(walk.signals(), expected) << "seed " << seed << ", step " << step;
      walk.step(1 + seed % 8);
    }
  }
}

}  // namespace
}  // namespace nines::test::serving_incremental_test
