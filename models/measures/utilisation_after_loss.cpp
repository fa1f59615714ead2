// N-1 utilisation: the demand on the busiest remaining member after the worst single loss of a
// server, host, rack or zone.
#include <algorithm>
#include <map>
#include <set>

#include "models/measures/state_measures.hpp"

namespace nines {
namespace {

/// True if `evaluation` has no numbers and other signals read its outputs, as with reachability.
bool feeds_other_signals(const Model& model, std::uint32_t evaluation) {
  const std::vector<SignalId>& outputs = model.evaluations[evaluation].outputs;
  return model.evaluations[evaluation].number_count == 0 &&
         std::any_of(outputs.begin(), outputs.end(), [&](SignalId id) {
           return !model.gate_links[index(id)].empty() || !model.pattern_bits[index(id)].empty();
         });
}

/// Returns the input bits of evaluation `target` that turn false when the `pending` signals do,
/// starting from the model's initial state.
std::vector<std::uint32_t> inputs_lost_with(const Model& model, std::vector<SignalId> pending,
                                            std::size_t target) {
  std::set<std::uint32_t> false_signals;
  std::map<std::uint32_t, std::int32_t> counts;  // by gate
  std::set<std::uint32_t> changed;               // other evaluations whose inputs changed
  std::vector<std::uint32_t> lost;
  const auto is_true = [&](SignalId id) {
    const auto signal = static_cast<std::uint32_t>(id);
    return model.initial_state.signal_values[signal] != 0 && false_signals.count(signal) == 0;
  };
  for (;;) {
    while (!pending.empty()) {
      const SignalId id = pending.back();
      pending.pop_back();
      if (!is_true(id)) continue;
      false_signals.insert(static_cast<std::uint32_t>(id));
      for (const Signal::GateLink parent : model.gate_links[index(id)]) {
        const Gate& gate = model.gates[parent.gate];
        std::int32_t& count =
            counts.try_emplace(parent.gate, model.initial_state.gate_sums[parent.gate])
                .first->second;
        count -= parent.weight;
        if (count < gate.threshold) pending.push_back(gate.signal);
      }
      for (const Signal::PatternBit bit : model.pattern_bits[index(id)]) {
        if (bit.evaluation == target) {
          lost.push_back(bit.bit);
        } else if (feeds_other_signals(model, bit.evaluation)) {
          changed.insert(bit.evaluation);
        }
      }
    }
    if (changed.empty()) break;
    const Evaluation& evaluation = model.evaluations[*changed.begin()];
    changed.erase(changed.begin());
    std::vector<std::uint8_t> outputs(evaluation.outputs.size());
    evaluation.function(input_pattern(evaluation, is_true).data(), outputs.data(), nullptr);
    for (std::size_t i = 0; i < outputs.size(); ++i) {
      if (outputs[i] == 0) pending.push_back(evaluation.outputs[i]);
    }
  }
  std::sort(lost.begin(), lost.end());
  return lost;
}

class LossUtilisationProbe final : public StateProbe {
 public:
  LossUtilisationProbe(const Model& model, const std::vector<CompiledService>& services)
      : model_(model), services_(services), losses_(services.size()) {}

  bool applies_to(const CompiledService& service) const override {
    // With autoscaling, the current members say nothing about another hour.
    return service.has_load &&
           std::none_of(service.group_usages.begin(), service.group_usages.end(),
                        [](const auto& use) { return use.first->autoscaling.has_value(); });
  }

  const ComponentValues& evaluate(std::size_t service_index, const StateView& state) override {
    const CompiledService& service = services_[service_index];
    const Evaluation& evaluation = model_.evaluations[index(service.evaluation)];
    Pattern pattern = input_pattern(evaluation, [&](SignalId id) { return state.value(id); });
    empty_queues(*service.serving, pattern);
    for (const ServingGraph::Route& route : service.serving->routes) {
      // Ignore the current load level: the peak hour is used instead.
      for (const auto& [bit, load] : route.load_levels) {
        if (!service.serving->peak_loads.empty())
          turn_off(pattern, static_cast<std::uint32_t>(bit));
      }
    }
    std::pair key{service_index, std::move(pattern)};
    const auto it = cache_.find(key);
    if (it != cache_.end()) return it->second;
    if (cache_.size() == kMaxPatterns) cache_.clear();
    double highest = 0.0;
    for (const LostInputs& loss : worst_losses(service_index)) {
      highest = std::max(highest, demand_without(service, loss, key.second));
    }
    return cache_[std::move(key)] =
               highest > 0 ? ComponentValues{{kWholeService, highest}} : ComponentValues{};
  }

 private:
  static constexpr std::size_t kMaxLosses = 8;  ///< only the worst losses are tested in each state
  static constexpr std::size_t kMaxPatterns = 10'000;
  static constexpr double kProbeLoad = 1e-3;
  using Pattern = std::vector<std::uint64_t>;
  using LostInputs = std::vector<std::uint32_t>;  ///< bits of the evaluation's pattern

  static bool is_on(const Pattern& pattern, std::uint32_t bit) {
    return ((pattern[bit / 64] >> (bit % 64)) & 1U) != 0;
  }
  static void turn_off(Pattern& pattern, std::uint32_t bit) {
    pattern[bit / 64] &= ~(std::uint64_t{1} << (bit % 64));
  }
  static void turn_on(Pattern& pattern, std::uint32_t bit) {
    pattern[bit / 64] |= std::uint64_t{1} << (bit % 64);
  }

  /// Clears backlogs and retries from `pattern`. A member with a backlog is fully busy, which hides
  /// the real demand on it.
  static void empty_queues(const ServingGraph& serving, Pattern& pattern) {
    for (const ServingGraph::Group& group : serving.groups) {
      if (!group.has_queue) continue;
      turn_off(pattern, static_cast<std::uint32_t>(group.has_backlog));
      turn_on(pattern, static_cast<std::uint32_t>(group.on_time));
      if (group.queue_has_space != ServingGraph::kAlways) {
        turn_on(pattern, static_cast<std::uint32_t>(group.queue_has_space));
      }
    }
  }

  /// Returns the inputs that each single failure takes out. If nothing can fail, returns each
  /// member.
  std::vector<LostInputs> find_losses(const CompiledService& service) const {
    const std::size_t evaluation = index(service.evaluation);
    const SupportSet::ComponentList support = service.support.in_name_order();
    std::set<LostInputs> losses;
    for (const CompiledComponent* const component : support) {
      std::vector<SignalId> failed_signals;
      for (const CompiledMode& mode : component->modes) {
        if (mode.takes_down()) failed_signals = {component->up};
      }
      if (failed_signals.empty()) failed_signals = common_cause_victims(*component, support);
      if (!failed_signals.empty())
        losses.insert(inputs_lost_with(model_, failed_signals, evaluation));
    }
    losses.erase(LostInputs{});
    if (!losses.empty()) return {losses.begin(), losses.end()};
    for (std::size_t v = 0; v < service.vertices.size(); ++v) {
      const ServingGraph::Bit usable = service.serving->vertices[v].usable;
      if (service.vertices[v] == nullptr || usable == ServingGraph::kAlways) continue;
      losses.insert({static_cast<std::uint32_t>(usable)});
    }
    return {losses.begin(), losses.end()};
  }
  /// Returns the `up` signals of the members that a common-cause failure of `domain` always hits.
  static std::vector<SignalId> common_cause_victims(const CompiledComponent& domain,
                                                    const SupportSet::ComponentList& support) {
    std::vector<SignalId> victims;
    for (const CompiledMode& common_cause : domain.modes) {
      if (common_cause.common_cause_mode.empty() || common_cause.common_cause_probability < 1.0)
        continue;
      for (const CompiledComponent* const member : support) {
        const auto& domains = member->depends_on;
        const bool has_mode = std::any_of(
            member->modes.begin(), member->modes.end(),
            [&](const auto& mode) { return mode.name == common_cause.common_cause_mode; });
        if (has_mode && std::find(domains.begin(), domains.end(), &domain) != domains.end()) {
          victims.push_back(member->up);
        }
      }
    }
    return victims;
  }

  /// Returns up to `kMaxLosses` losses, ranked by their effect on the initial, all-up state.
  const std::vector<LostInputs>& worst_losses(std::size_t service_index) {
    std::optional<std::vector<LostInputs>>& losses = losses_[service_index];
    if (losses) return *losses;
    const CompiledService& service = services_[service_index];
    losses = find_losses(service);
    if (losses->size() <= kMaxLosses) return *losses;
    const Pattern all_up = input_pattern(
        model_.evaluations[index(service.evaluation)],
        [&](SignalId id) { return model_.initial_state.signal_values[index(id)] != 0; });
    std::vector<std::pair<double, LostInputs>> ranked;
    for (LostInputs& loss : *losses) {
      const double demand = demand_without(service, loss, all_up);
      ranked.emplace_back(-demand, std::move(loss));
    }
    std::sort(ranked.begin(), ranked.end());
    losses->clear();
    for (std::size_t i = 0; i < kMaxLosses; ++i) losses->push_back(std::move(ranked[i].second));
    return *losses;
  }

  /// Returns the demand on the busiest member after `loss`, relative to its capacity. Returns 0 if
  /// no member remains, or if the loss has already happened.
  double demand_without(const CompiledService& service, const LostInputs& loss,
                        Pattern pattern) const {
    const ServingGraph& serving = *service.serving;
    if (std::none_of(loss.begin(), loss.end(), [&](auto bit) { return is_on(pattern, bit); })) {
      return 0.0;
    }
    for (const std::uint32_t bit : loss) turn_off(pattern, bit);
    remove_from_rotation(serving, loss, pattern);
    assume_failover(serving, pattern);
    double highest = 0.0;
    std::vector<std::vector<double>> peak_loads = serving.peak_loads;
    if (peak_loads.empty()) peak_loads.emplace_back(serving.routes.size(), 1.0);
    for (std::vector<double>& loads : peak_loads) {
      // Utilisation is capped at 1, so measure at a small load and scale the result back up.
      for (double& load : loads) load *= kProbeLoad;
      const std::vector<double> used = serving.utilisation(pattern.data(), &loads);
      for (std::size_t v = 0; v < used.size(); ++v) {
        if (service.vertices[v] == nullptr) continue;
        highest = std::max(highest, used[v] / kProbeLoad);
      }
    }
    return highest;
  }
  /// Moves the roles of unusable members to the first usable standbys.
  static void assume_failover(const ServingGraph& serving, Pattern& pattern) {
    const auto bit_of = [](ServingGraph::Bit bit) { return static_cast<std::uint32_t>(bit); };
    const auto is_usable = [&](const ServingGraph::Member& member) {
      if (member.vertex < 0) return false;
      const ServingGraph::Bit usable =
          serving.vertices[static_cast<std::size_t>(member.vertex)].usable;
      return usable == ServingGraph::kAlways || is_on(pattern, bit_of(usable));
    };
    for (const ServingGraph::Group& group : serving.groups) {
      int vacant = group.active_count;
      for (const ServingGraph::Member& member : group.members) {
        if (member.active == ServingGraph::kAlways || !is_on(pattern, bit_of(member.active)))
          continue;
        if (is_usable(member)) {
          --vacant;
        } else if (group.active_count > 0 && member.vertex >= 0) {
          turn_off(pattern, bit_of(member.active));
        }
      }
      for (const ServingGraph::Member& member : group.members) {
        if (vacant <= 0) break;
        if (member.active == ServingGraph::kAlways || is_on(pattern, bit_of(member.active)))
          continue;
        if (!is_usable(member)) continue;
        turn_on(pattern, bit_of(member.active));
        --vacant;
      }
    }
  }
  /// Takes the lost members out of rotation, as if their failure had been detected.
  static void remove_from_rotation(const ServingGraph& serving, const LostInputs& loss,
                                   Pattern& pattern) {
    for (const ServingGraph::Group& group : serving.groups) {
      if (group.active_count > 0) continue;
      for (const ServingGraph::Member& member : group.members) {
        if (member.vertex < 0 || member.active == ServingGraph::kAlways) continue;
        const auto usable = static_cast<std::uint32_t>(
            serving.vertices[static_cast<std::size_t>(member.vertex)].usable);
        if (std::binary_search(loss.begin(), loss.end(), usable)) {
          turn_off(pattern, static_cast<std::uint32_t>(member.active));
        }
      }
    }
  }

  const Model& model_;
  const std::vector<CompiledService>& services_;
  std::vector<std::optional<std::vector<LostInputs>>> losses_;  ///< by service; filled on first use
  std::map<std::pair<std::size_t, Pattern>, ComponentValues> cache_;
};

}  // namespace

StateMeasure utilisation_with_one_lost() {
  StateMeasure measure{
      {"utilisation_with_one_lost",
       "The same in that hour while the largest part that fails at once is lost: a server, a host, "
       "a rack or a zone. Above 100 %, the others are too small.",
       Measure::Kind::share},
      [](const Model& model, const std::vector<CompiledService>& services) {
        return std::make_unique<LossUtilisationProbe>(model, services);
      }};
  measure.averaging = StateMeasure::Averaging::defined_time;
  return measure;
}

}  // namespace nines
