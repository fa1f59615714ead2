#include "models/serving/large/service_parts_evaluator.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <mutex>
#include <optional>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/run/signal_function_cache.hpp"
#include "models/serving/large/service_flows.hpp"
#include "models/serving/large/service_part_cache.hpp"

namespace nines {
namespace {

/// The sums over some routes of a service.
struct RouteTotals {
  std::array<double, 2> offered_per_s{};  ///< by `is_read`
  std::array<double, 2> served_per_s{};
  double stale_per_s = 0.0;
  int failing_routes = 0;  ///< each of them makes the service unavailable
  int saturated_routes = 0;

  bool operator==(const RouteTotals&) const = default;
  friend RouteTotals operator+(const RouteTotals& a, const RouteTotals& b) {
    return {{a.offered_per_s[0] + b.offered_per_s[0], a.offered_per_s[1] + b.offered_per_s[1]},
            {a.served_per_s[0] + b.served_per_s[0], a.served_per_s[1] + b.served_per_s[1]},
            a.stale_per_s + b.stale_per_s,
            a.failing_routes + b.failing_routes,
            a.saturated_routes + b.saturated_routes};
  }
};

bool serves_enough(const ServingGraph::Service& service, double offered_per_s,
                   double served_per_s) {
  return served_per_s > 0 &&
         served_per_s >= service.min_served_share * offered_per_s * (1.0 - kShareTolerance);
}

/// Returns the contribution of the service's i-th route.
RouteTotals totals_of_route(const ServingGraph::Service& service, std::size_t i,
                            const ServingGraph::Route& route, const RouteFlows::Flow& flow) {
  const Passage& passage = flow.passage;
  const bool has_all_keys = passage.is_available && passage.has_all_keys;
  bool is_ok = service.has_load ? !route.starts_at_queue || passage.is_available : has_all_keys;
  if (service.has_load && flow.offered_per_s > 0 && !service.allows_partial_outage)
    is_ok = has_all_keys && serves_enough(service, flow.offered_per_s, flow.served_per_s);
  RouteTotals totals;
  totals.offered_per_s[service.is_read[i]] = flow.offered_per_s;
  totals.served_per_s[service.is_read[i]] = flow.served_per_s;
  totals.stale_per_s = flow.served_per_s * passage.stale_share;
  totals.failing_routes = is_ok ? 0 : 1;
  totals.saturated_routes = passage.is_saturated ? 1 : 0;
  return totals;
}

/// What all evaluators of one function share.
struct SplitFunction {
  ServiceParts parts;
  std::shared_ptr<ResponseDistributionRegistry> responses;
  SignalFunction whole;  ///< only the number of its outputs is meaningful
};

class PartsEvaluator final : public IncrementalEvaluator {
 public:
  explicit PartsEvaluator(std::shared_ptr<const SplitFunction> function)
      : function_(std::move(function)) {
    for (const ServiceParts::Shape& shape : parts_.shapes)
      caches_.emplace_back(shape, cache_bytes_);
    add_variant(FailoverTiming::actual);
    if (graph_.services.front().tracks_active_members) add_variant(FailoverTiming::instant);
  }

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    for (const std::uint32_t input : changed_inputs) note_change(input_bits, input);
    if (whole_graph_conditions_.sum() > 0) return evaluate_whole_graph(input_bits, outputs);
    update_all_parts();
    update_flows(input_bits);
    if (std::ranges::any_of(variants_, &RouteFlows::needs_whole_graph, &Variant::flows))
      return evaluate_whole_graph(input_bits, outputs);
    for (std::size_t v = 0; v < variants_.size(); ++v) {
      update_totals(variants_[v]);
      while (!variants_[v].stale_services.empty())
        write_service(variants_[v].stale_services.take(), v, outputs);
    }
    StaleSet& usages = variants_.front().flows.changed_usages();
    while (!usages.empty()) write_usage(usages.take(), input_bits, outputs);
    if (whole_graph_checks_.is_due()) check_against_whole_graph(input_bits, outputs);
  }

  std::optional<std::vector<std::uint32_t>> inputs_of(std::size_t output) const override {
    return parts_.local_services[output / variants_.size()].transform(
        [](const ServiceParts::LocalService& local) { return local.inputs; });
  }

  void update_one(std::size_t output, const std::uint64_t* input_bits,
                  std::span<const std::uint32_t> changed_inputs,
                  FunctionOutputs& outputs) override {
    if (!has_all_stages_ || cache_bytes_ > kMaxCacheBytes)
      return update(input_bits, changed_inputs, outputs);
    for (const std::uint32_t input : changed_inputs) note_change(input_bits, input);
    if (whole_graph_conditions_.sum() > 0) return evaluate_whole_graph(input_bits, outputs);
    const auto s = static_cast<std::uint32_t>(output / variants_.size());
    for (const std::uint32_t part : parts_.local_services[s]->parts) update_part(part);
    update_flows(input_bits);
    for (std::size_t v = 0; v < variants_.size(); ++v) {
      for (const int route : graph_.services[s].routes) {
        if (variants_[v].flows.flow(static_cast<std::size_t>(route)).passage.needs_whole_graph)
          return evaluate_whole_graph(input_bits, outputs);
      }
      update_totals(variants_[v]);
      write_service(s, v, outputs);
    }
  }

 private:
  static constexpr std::size_t kMaxCacheBytes = std::size_t{16} << 20U;

  /// The state of all services with the actual failover, or with an instant one.
  struct Variant {
    RouteFlows flows;
    StaleSet stale_services;
    std::vector<SumTree<RouteTotals>> totals = {};  ///< by service
    std::vector<std::uint8_t> dependencies_met = {};
  };
  struct ResponseTime {
    double mean_s = 0.0;
    double distribution_id = 0.0;
  };

  void add_variant(FailoverTiming failover) {
    Variant variant{RouteFlows(parts_, failover), StaleSet(graph_.services.size())};
    for (const ServingGraph::Service& service : graph_.services)
      variant.totals.emplace_back(service.routes.size());
    variant.dependencies_met.assign(graph_.services.size(), 1);
    variants_.push_back(std::move(variant));
  }

  void note_change(const std::uint64_t* input_bits, std::uint32_t input) {
    using Kind = ServiceParts::Reader::Kind;
    const bool is_on = is_input_on(input_bits, static_cast<ServingGraph::Bit>(input));
    for (const ServiceParts::Reader& reader : parts_.readers_by_input[input]) {
      if (reader.kind == Kind::part) {
        std::uint64_t& word = keys_[reader.key_bit / 64];
        const std::uint64_t mask = std::uint64_t{1} << (reader.key_bit % 64);
        word = is_on ? word | mask : word & ~mask;
        stale_parts_.add(reader.index);
        has_new_key_[reader.index] = 1;
      } else if (reader.kind == Kind::route_load) {
        stale_demands_.add(reader.index);
      } else if (reader.kind == Kind::group_usage) {
        variants_.front().flows.changed_usages().add(reader.index);
      } else {
        whole_graph_conditions_.set(reader.index,
                                    is_on == (reader.kind == Kind::whole_graph_while_on) ? 1 : 0);
      }
    }
  }

  void update_all_parts() {
    if (cache_bytes_ > kMaxCacheBytes) {
      for (PartCache& cache : caches_) cache.clear();
      cache_bytes_ = 0;
      stale_parts_.add_all();
      std::ranges::fill(has_new_key_, 1);
    }
    while (!stale_parts_.empty()) update_part(stale_parts_.take());
    has_all_stages_ = true;
  }

  void update_flows(const std::uint64_t* input_bits) {
    while (!stale_demands_.empty()) {
      const std::uint32_t route = stale_demands_.take();
      const double per_s = demand_per_s(graph_.routes[route], input_bits);
      for (Variant& variant : variants_) variant.flows.set_demand(route, per_s);
    }
    for (Variant& variant : variants_) variant.flows.update();
  }

  void update_part(std::uint32_t p) {
    if (std::exchange(has_new_key_[p], 0) == 0) return;
    const ServiceParts::Part& part = parts_.parts[p];
    const PartResult* result = caches_[part.shape].look_up(&keys_[part.first_key_word]).data();
    for (Variant& variant : variants_) {
      std::uint32_t stage = part.first_stage;
      for (const StageShares& shares : result->stages) variant.flows.set_stage(stage++, shares);
      const std::uint8_t is_met = result->dependencies_met ? 1 : 0;
      for (const std::uint32_t service : part.dependent_services) {
        if (std::exchange(variant.dependencies_met[service], is_met) == is_met) break;
        variant.stale_services.add(service);
      }
      ++result;
    }
  }

  static double demand_per_s(const ServingGraph::Route& route, const std::uint64_t* input_bits) {
    double per_s = route.load_profile_levels.empty() ? route.offered_per_s : 0.0;
    for (const auto& [bit, load] : route.load_profile_levels) {
      if (is_input_on(input_bits, bit)) per_s = route.offered_per_s * load;
    }
    for (const auto& [bit, factor] : route.surge_and_growth_factors) {
      if (is_input_on(input_bits, bit)) per_s *= factor;
    }
    return per_s;
  }

  void update_totals(Variant& variant) {
    StaleSet& changed = variant.flows.changed_routes();
    while (!changed.empty()) {
      const std::uint32_t r = changed.take();
      for (const auto [service, i] : parts_.routes[r].services) {
        variant.totals[service].set(i, totals_of_route(graph_.services[service], i,
                                                       graph_.routes[r], variant.flows.flow(r)));
        variant.stale_services.add(service);
      }
    }
  }

  void write_service(std::uint32_t s, std::size_t variant, FunctionOutputs& outputs) {
    const ServingGraph::Service& service = graph_.services[s];
    const RouteTotals& totals = variants_[variant].totals[s].sum();
    const bool dependencies_met = variants_[variant].dependencies_met[s] != 0;
    bool is_available = dependencies_met && totals.failing_routes == 0;
    for (std::size_t is_read = 0; is_read < 2; ++is_read) {
      const double offered_per_s = totals.offered_per_s[is_read];
      if (offered_per_s > 0 && !serves_enough(service, offered_per_s, totals.served_per_s[is_read]))
        is_available = false;
    }
    outputs.set_signal(s * variants_.size() + variant, is_available);
    if (variant != 0 || !service.has_load) return;

    ServiceStateMetrics metrics;
    metrics.offered_per_s =
        (totals.offered_per_s[0] + totals.offered_per_s[1]) * service.request_share;
    metrics.available = is_available ? 1.0 : 0.0;
    if (dependencies_met) add_served_requests(service, totals, metrics);
    std::array<double, ServiceStateMetrics::kFieldCount> numbers{};
    metrics.write(numbers.data());
    for (std::size_t i = 0; i < numbers.size(); ++i)
      outputs.set_number(s * numbers.size() + i, numbers[i]);
  }

  void add_served_requests(const ServingGraph::Service& service, const RouteTotals& totals,
                           ServiceStateMetrics& metrics) {
    const auto route = static_cast<std::size_t>(service.routes.front());
    const Passage& passage = variants_.front().flows.flow(route).passage;
    metrics.served_per_s =
        (totals.served_per_s[0] + totals.served_per_s[1]) * service.request_share;
    metrics.stale_per_s = totals.stale_per_s * service.request_share;
    if (passage.is_available)
      metrics.to_old_primary_per_s = metrics.served_per_s * passage.old_primary_share;
    if (totals.saturated_routes > 0) {
      metrics.mean_response_s = std::numeric_limits<double>::infinity();
    } else if (metrics.served_per_s > 0 && service.routes.size() == 1 &&
               !graph_.routes[route].starts_at_queue) {
      const ResponseTime response = response_time(service, route, passage.response_hash);
      metrics.mean_response_s = response.mean_s;
      metrics.response_distribution_id = response.distribution_id;
    }
  }

  ResponseTime response_time(const ServingGraph::Service& service, std::size_t route,
                             std::uint64_t hash) {
    constexpr std::size_t kMaxResponseTimes = 100'000;
    const std::uint64_t key = service.stores_response_distributions ? hash : ~hash;
    if (last_response_time_ && last_response_time_->first == key)
      return last_response_time_->second;
    if (response_times_.size() > kMaxResponseTimes) response_times_.clear();
    const auto [entry, is_new] = response_times_.try_emplace(key);
    if (is_new) {
      const ResponseTimeDistribution response =
          variants_.front().flows.response_distribution(route);
      entry->second.mean_s = response.mean_s();
      if (service.stores_response_distributions)
        entry->second.distribution_id = function_->responses->intern(response);
    }
    last_response_time_ = *entry;
    return entry->second;
  }

  void write_usage(std::uint32_t u, const std::uint64_t* input_bits, FunctionOutputs& outputs) {
    const auto group = static_cast<std::size_t>(graph_.utilisation_group_indices[u]);
    GroupUsage usage;
    for (const ServingGraph::Member& member : graph_.groups[group].members) {
      if (member.vertex < 0) continue;
      const auto v = static_cast<std::size_t>(member.vertex);
      const ServingGraph::Vertex& vertex = graph_.vertices[v];
      const double load_per_s = variants_.front().flows.load_per_s(v);
      const bool is_kept_out_of_use =
          (member.is_backup && load_per_s == 0.0) ||
          (member.may_fail_checks && !is_input_on(input_bits, member.active));
      if (is_kept_out_of_use || !is_input_on(input_bits, vertex.usable)) continue;
      usage.up_member_count += 1.0;
      if (!vertex.capacity_per_s) continue;
      double capacity_per_s = *vertex.capacity_per_s;
      for (const auto& [bit, factor] : vertex.degradations) {
        if (!is_input_on(input_bits, bit)) capacity_per_s *= factor;
      }
      usage.demanded_member_equivalents += load_per_s / capacity_per_s;
      usage.busy_member_equivalents += std::min(1.0, load_per_s / capacity_per_s);
    }
    const std::size_t later_usages = graph_.utilisation_group_indices.size() - u;
    const std::size_t first =
        function_->whole.numeric_output_count - later_usages * GroupUsage::kFieldCount;
    outputs.set_number(first, usage.busy_member_equivalents);
    outputs.set_number(first + 1, usage.demanded_member_equivalents);
    outputs.set_number(first + 2, usage.up_member_count);
  }

  void check_against_whole_graph(const std::uint64_t* input_bits,
                                 const FunctionOutputs& outputs) const {
    std::vector<std::uint8_t> signals(function_->whole.outputs.size());
    std::vector<double> numbers(function_->whole.numeric_output_count);
    ResponseDistributionRegistry unused;
    graph_.evaluate(input_bits, signals.data(), numbers.data(), unused);
    for (std::size_t s = 0; s < graph_.services.size(); ++s) {
      const std::size_t signal = s * variants_.size();
      CHECK(is_input_on(outputs.bits(), static_cast<int>(signal)) == (signals[signal] != 0),
            "parts give service {} of {} the wrong availability", s, function_->whole.name);
      if (!graph_.services[s].has_load) continue;
      const std::size_t first = s * ServiceStateMetrics::kFieldCount;
      const auto whole = ServiceStateMetrics::read(&numbers[first]);
      const double served_per_s = ServiceStateMetrics::read(outputs.numbers() + first).served_per_s;
      CHECK(std::fabs(served_per_s - whole.served_per_s) <= 1e-9 * whole.offered_per_s,
            "parts of {} serve {} requests per second instead of {}", function_->whole.name,
            served_per_s, whole.served_per_s);
    }
  }

  void evaluate_whole_graph(const std::uint64_t* input_bits, FunctionOutputs& outputs) {
    const SignalFunction& whole = function_->whole;
    if (!whole_graph_cache_) whole_graph_cache_.emplace(whole);
    std::uint64_t* const whole_bits = whole_graph_cache_->input_bits();
    std::copy_n(input_bits, whole.input_word_count(), whole_bits);
    if (const std::size_t count = whole.inputs.size(); count % 64 != 0)
      whole_bits[count / 64] &= (std::uint64_t{1} << (count % 64)) - 1;
    const SignalFunctionCache::Result result = whole_graph_cache_->look_up();
    for (std::size_t i = 0; i < whole.outputs.size(); ++i)
      outputs.set_signal(i, is_input_on(result.output_bits, static_cast<int>(i)));
    for (std::size_t i = 0; i < whole.numeric_output_count; ++i)
      outputs.set_number(i, result.numeric_outputs[i]);
    for (Variant& variant : variants_) variant.stale_services.add_all();
    variants_.front().flows.changed_usages().add_all();
  }

  std::shared_ptr<const SplitFunction> function_;
  const ServiceParts& parts_ = function_->parts;
  const ServingGraph& graph_ = *parts_.graph;
  std::vector<std::uint64_t> keys_ = std::vector<std::uint64_t>(parts_.key_word_count);
  std::size_t cache_bytes_ = 0;
  std::vector<PartCache> caches_;  ///< by shape
  StaleSet stale_parts_{parts_.parts.size()};
  /// By part. `update_one` leaves the parts that it has updated in `stale_parts_`.
  std::vector<std::uint8_t> has_new_key_ = std::vector<std::uint8_t>(parts_.parts.size(), 1);
  bool has_all_stages_ = false;  ///< every stage has been set at least once
  StaleSet stale_demands_{parts_.routes.size()};
  SumTree<int> whole_graph_conditions_{parts_.condition_count};
  std::vector<Variant> variants_;  ///< by `FailoverTiming`
  std::unordered_map<std::uint64_t, ResponseTime> response_times_;
  std::optional<std::pair<std::uint64_t, ResponseTime>> last_response_time_;
  std::optional<SignalFunctionCache> whole_graph_cache_;
  SlowCheckSchedule whole_graph_checks_;
};

/// Computes a function through its incremental evaluators, one per concurrent call.
class EvaluatorPool {
 public:
  explicit EvaluatorPool(SignalFunction function) : function_(std::move(function)) {}

  void compute(const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers) {
    std::unique_ptr<SignalFunctionCache> evaluator = take_evaluator();
    std::copy_n(input_bits, function_.input_word_count(), evaluator->input_bits());
    const SignalFunctionCache::Result result = evaluator->look_up();
    for (std::size_t i = 0; i < function_.outputs.size(); ++i)
      outputs[i] = is_input_on(result.output_bits, static_cast<int>(i)) ? 1 : 0;
    std::copy_n(result.numeric_outputs, function_.numeric_output_count, numbers);
    const std::lock_guard lock(mutex_);
    idle_.push_back(std::move(evaluator));
  }

 private:
  std::unique_ptr<SignalFunctionCache> take_evaluator() {
    const std::lock_guard lock(mutex_);
    if (idle_.empty()) return std::make_unique<SignalFunctionCache>(function_);
    std::unique_ptr<SignalFunctionCache> evaluator = std::move(idle_.back());
    idle_.pop_back();
    return evaluator;
  }

  SignalFunction function_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<SignalFunctionCache>> idle_;
};

SignalFunction function_without_output_signals(const SignalFunctionSpec& spec) {
  return {spec.name,
          spec.inputs,
          std::vector<SignalId>(spec.output_names.size()),
          spec.numeric_output_count,
          spec.compute,
          spec.make_incremental_evaluator};
}

}  // namespace

void evaluate_by_parts(ServiceParts parts, std::shared_ptr<ResponseDistributionRegistry> responses,
                       SignalFunctionSpec& function) {
  const auto split = std::make_shared<const SplitFunction>(SplitFunction{
      std::move(parts), std::move(responses), function_without_output_signals(function)});
  function.inputs = split->parts.inputs;
  function.make_incremental_evaluator = [split] { return std::make_unique<PartsEvaluator>(split); };
  function.compute =
      [pool = std::make_shared<EvaluatorPool>(function_without_output_signals(function))](
          const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers) {
        pool->compute(input_bits, outputs, numbers);
      };
}

}  // namespace nines
