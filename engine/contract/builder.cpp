#include "engine/contract/builder.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"

namespace nines {
namespace {

template <class Id, class T>
Id next_id(const std::vector<T>& table) {
  return Id(static_cast<std::uint32_t>(table.size()));
}

/// Groups (owner, item) pairs into one list per owner, keeping their order.
template <class T>
JaggedArray<T> group_by_owner(std::size_t owner_count,
                              const std::vector<std::pair<std::size_t, T>>& pairs) {
  JaggedArray<T> result;
  result.offsets.assign(owner_count + 1, 0);
  for (const auto& pair : pairs) ++result.offsets[pair.first + 1];
  for (std::size_t i = 0; i < owner_count; ++i) result.offsets[i + 1] += result.offsets[i];
  result.items.resize(pairs.size());
  std::vector<std::uint32_t> cursor(result.offsets.begin(), result.offsets.end() - 1);
  for (const auto& [owner, item] : pairs) result.items[cursor[owner]++] = item;
  return result;
}

}  // namespace

DistributionId ModelBuilder::add_distribution(DistributionPtr distribution) {
  CHECK(distribution != nullptr, "a null law");
  const auto id = next_id<DistributionId>(model_.distributions);
  if (distribution_filter_) distribution = distribution_filter_(std::move(distribution));
  model_.distributions.push_back(std::move(distribution));
  return id;
}

void ModelBuilder::set_dispatcher(DistributionId distribution, ReactionId dispatcher) {
  model_.dispatchers.resize(model_.distributions.size(), kNone<ReactionId>);
  model_.dispatchers[index(distribution)] = dispatcher;
}

SignalId ModelBuilder::add_signal(Signal::Kind kind, std::size_t source_index, std::string name,
                                  std::size_t sub_index) {
  const auto id = next_id<SignalId>(model_.signals);
  model_.signals.push_back({kind, static_cast<std::uint32_t>(source_index),
                            static_cast<std::uint32_t>(sub_index), false, std::move(name)});
  return id;
}

ComponentId ModelBuilder::add_component(std::string name, std::vector<ModeSpec> modes,
                                        DistributionPtr restart_time) {
  const auto id = next_id<ComponentId>(model_.components);
  Component component;
  component.first_mode = static_cast<std::uint32_t>(model_.modes.size());
  component.mode_count = static_cast<std::uint32_t>(modes.size());
  component.signal = add_signal(Signal::Kind::component, model_.components.size(), name);
  for (ModeSpec& spec : modes) {
    Mode mode;
    mode.name = name + "/" + spec.name;
    mode.cause_category =
        add_cause_category(spec.cause_category.empty() ? spec.name : spec.cause_category);
    mode.random_stream = stable_hash(mode.name);
    mode.lifetime = add_distribution(std::move(spec.lifetime));
    mode.repair_time = add_distribution(std::move(spec.repair_time));
    mode.component = id;
    mode.effect = spec.effect;
    mode.repair_start = spec.repair_start;
    mode.initial_age_s = spec.initial_age_s;
    mode.is_root_cause = spec.is_root_cause;
    mode.keeps_age = spec.keeps_age;
    model_.modes.push_back(std::move(mode));
  }
  if (restart_time) {
    component.restart_time = add_distribution(std::move(restart_time));
    model_.restartable_components.push_back(id);
  }
  component.name = std::move(name);
  model_.components.push_back(std::move(component));
  return id;
}

SignalId ModelBuilder::up_signal(ComponentId id) const {
  return model_.components[index(id)].signal;
}

ModeId ModelBuilder::mode(ComponentId id, std::size_t i) const {
  const Component& component = model_.components[index(id)];
  CHECK(i < component.mode_count, "{} has {} modes, asked for number {}", component.name,
        component.mode_count, i);
  return ModeId(component.first_mode + static_cast<std::uint32_t>(i));
}

SignalId ModelBuilder::working_signal(ModeId id) {
  Mode& mode = model_.modes[index(id)];
  if (mode.signal == kNone<SignalId>) {
    mode.signal = add_signal(Signal::Kind::mode, index(id), mode.name);
  }
  return mode.signal;
}

SignalId ModelBuilder::add_gate(std::string name, std::int32_t threshold,
                                std::vector<Gate::Input> inputs) {
  Gate gate;
  gate.threshold = threshold;
  gate.inputs = std::move(inputs);
  gate.signal = add_signal(Signal::Kind::gate, model_.gates.size(), std::move(name));
  model_.gates.push_back(std::move(gate));
  return model_.gates.back().signal;
}

SignalId ModelBuilder::add_gate(std::string name, std::int32_t threshold,
                                const std::vector<SignalId>& inputs) {
  std::vector<Gate::Input> weighted;
  for (const SignalId input : inputs) weighted.push_back({input, 1});
  return add_gate(std::move(name), threshold, std::move(weighted));
}

SignalId ModelBuilder::all_of(std::string name, const std::vector<SignalId>& inputs) {
  if (inputs.size() == 1) return inputs.front();
  return add_gate(std::move(name), static_cast<std::int32_t>(inputs.size()), inputs);
}

SignalId ModelBuilder::any_of(std::string name, const std::vector<SignalId>& inputs) {
  return inputs.size() == 1 ? inputs.front() : add_gate(std::move(name), 1, inputs);
}

CellId ModelBuilder::add_cell(CellSpec spec) {
  CHECK(spec.min <= spec.initial_value && spec.initial_value <= spec.max,
        "cell {}: {} outside {}..{}", spec.name, spec.initial_value, spec.min, spec.max);
  model_.cells.push_back({std::move(spec.name),
                          spec.min,
                          spec.max,
                          spec.initial_value,
                          {},
                          std::move(spec.mode_by_value)});
  return CellId(static_cast<std::uint32_t>(model_.cells.size() - 1));
}

SignalId ModelBuilder::find_or_add_flag(CellId id, std::optional<int> required_value,
                                        std::string name) {
  Cell& cell = model_.cells[index(id)];
  for (const Cell::Flag& existing : cell.flags) {
    if (existing.required_value == required_value) return existing.signal;
  }
  cell.flags.push_back(
      {add_signal(Signal::Kind::flag, index(id), std::move(name), cell.flags.size()),
       required_value});
  return cell.flags.back().signal;
}

SignalId ModelBuilder::nonzero_signal(CellId id) {
  return find_or_add_flag(id, std::nullopt, model_.cells[index(id)].name);
}

SignalId ModelBuilder::equals_signal(CellId id, int value) {
  return find_or_add_flag(id, value, fmt::format("{}={}", model_.cells[index(id)].name, value));
}

CellId ModelBuilder::cell_of_flag(SignalId flag) const {
  const Signal& signal = model_.signals[index(flag)];
  CHECK(signal.kind == Signal::Kind::flag, "{} is no flag", signal.name);
  return CellId(signal.source_index);
}

std::vector<SignalId> ModelBuilder::add_evaluation(EvaluationSpec spec) {
  const std::size_t source_index = model_.evaluations.size();
  for (const SignalId input : spec.inputs) {
    CHECK(index(input) < model_.signals.size(), "evaluation {} reads a dangling signal", spec.name);
  }
  Evaluation evaluation{std::move(spec.name),
                        std::move(spec.inputs),
                        {},
                        spec.number_count,
                        std::move(spec.function)};
  for (std::string& output : spec.output_names) {
    evaluation.outputs.push_back(add_signal(Signal::Kind::evaluation, source_index,
                                            std::move(output), evaluation.outputs.size()));
  }
  model_.evaluations.push_back(std::move(evaluation));
  return model_.evaluations.back().outputs;
}

EvaluationId ModelBuilder::last_evaluation() const {
  return EvaluationId(static_cast<std::uint32_t>(model_.evaluations.size() - 1));
}

FluidId ModelBuilder::add_fluid(FluidSpec spec) {
  CHECK(spec.min_level <= spec.initial_level && spec.initial_level <= spec.max_level,
        "fluid {}: {} outside {}..{}", spec.name, spec.initial_level, spec.min_level,
        spec.max_level);
  model_.fluids.push_back({std::move(spec.name), spec.min_level, spec.max_level, spec.window});
  initial_levels_.push_back(spec.initial_level);
  return FluidId(static_cast<std::uint32_t>(model_.fluids.size() - 1));
}

void WatchList::add_signal(SignalId signal) {
  if (signal == kNone<SignalId>) return;
  if (std::count(signals.begin(), signals.end(), signal) == 0) signals.push_back(signal);
}

MeasureId ModelBuilder::add_measure(std::string name) {
  model_.measure_names.push_back(std::move(name));
  return MeasureId(static_cast<std::uint32_t>(model_.measure_names.size() - 1));
}

void ModelBuilder::observe(SignalId id) { model_.signals[index(id)].is_observed = true; }

TimerId ModelBuilder::add_timer(std::string name, std::string description) {
  const auto id = next_id<TimerId>(model_.timers);
  const std::uint64_t stream = stable_hash(name);
  model_.timers.push_back({std::move(name), stream, next_id<ReactionId>(model_.reactions),
                           std::move(description), false, 0});
  return id;
}

void ModelBuilder::mark_spontaneous(TimerId timer, const std::string& category) {
  model_.timers[index(timer)].is_spontaneous = true;
  set_cause_category(timer, this->add_cause_category(category));
}

void ModelBuilder::set_cause_category(TimerId timer, std::uint32_t category) {
  model_.timers[index(timer)].cause_category = category;
}

std::uint32_t ModelBuilder::add_cause_category(const std::string& name) {
  std::vector<std::string>& categories = model_.cause_categories;
  const auto existing = std::find(categories.begin(), categories.end(), name);
  const auto position = static_cast<std::uint32_t>(existing - categories.begin());
  if (existing == categories.end()) categories.push_back(name);
  return position;
}

ReactionId ModelBuilder::add_reaction(std::string name, std::unique_ptr<const Reaction> reaction,
                                      WatchList watches, bool follows_calendar) {
  const auto id = next_id<ReactionId>(model_.reactions);
  const std::uint64_t stream = stable_hash(name);
  model_.reactions.push_back(
      {std::move(name), stream, std::move(reaction), follows_calendar, watches.coalesce_wakes});
  reaction_watches_.push_back(std::move(watches));
  owned_timer_count_ = model_.timers.size();
  return id;
}

void ModelBuilder::mark_controlled(ComponentId id) {
  model_.components[index(id)].is_controlled = true;
}

std::shared_ptr<const Model> ModelBuilder::build() {
  Model& m = model_;
  if (owned_timer_count_ != m.timers.size()) {
    throw std::invalid_argument(
        fmt::format("timer '{}' belongs to no reaction", m.timers[owned_timer_count_].name));
  }

  // Every random stream needs a unique name and hash.
  std::unordered_map<std::uint64_t, std::string> streams;
  const auto claim_stream = [&](std::uint64_t stream, const std::string& name) {
    const auto [it, inserted] = streams.emplace(stream, name);
    if (!inserted) {
      throw std::invalid_argument(
          it->second == name ? fmt::format("two random streams are named '{}'", name)
                             : fmt::format("the random streams '{}' and '{}' have one hash: rename "
                                           "one of them",
                                           it->second, name));
    }
  };
  for (const Mode& mode : m.modes) claim_stream(mode.random_stream, mode.name);
  for (const ComponentId id : m.restartable_components) {
    const std::string name = m.components[index(id)].name + "#restart";
    m.restart_streams.push_back(stable_hash(name));
    claim_stream(m.restart_streams.back(), name);
  }
  for (const Timer& timer : m.timers) claim_stream(timer.random_stream, timer.name);
  for (const auto& reaction : m.reactions) claim_stream(reaction.random_stream, reaction.name);

  for (std::size_t i = 0; i < m.restartable_components.size(); ++i) {
    m.components[index(m.restartable_components[i])].restart_slot =
        SlotId(static_cast<std::uint32_t>(m.modes.size() + i));
  }

  // Link signals to their readers. A gate may read only earlier signals, which rules out cycles.
  std::vector<std::pair<std::size_t, Signal::GateLink>> links;
  for (std::size_t g = 0; g < m.gates.size(); ++g) {
    for (const Gate::Input& input : m.gates[g].inputs) {
      CHECK(input.weight > 0, "gate {}: weight {}", m.signals[index(m.gates[g].signal)].name,
            input.weight);
      if (index(input.signal) >= index(m.gates[g].signal)) {
        throw std::invalid_argument(
            fmt::format("gate '{}' reads a signal that is not made before it",
                        m.signals[index(m.gates[g].signal)].name));
      }
      links.push_back({index(input.signal), {static_cast<std::uint32_t>(g), input.weight}});
    }
  }
  m.gate_links = group_by_owner(m.signals.size(), links);

  std::vector<std::pair<std::size_t, ReactionId>> by_signal;
  std::vector<std::pair<std::size_t, ReactionId>> by_mode;
  std::vector<std::pair<std::size_t, ReactionId>> by_cell;
  std::vector<std::pair<std::size_t, ReactionId>> by_evaluation;
  for (std::size_t r = 0; r < m.reactions.size(); ++r) {
    const auto id = ReactionId(static_cast<std::uint32_t>(r));
    for (const SignalId signal : reaction_watches_[r].signals) {
      CHECK(index(signal) < m.signals.size(), "{} watches a dangling signal", m.reactions[r].name);
      by_signal.push_back({index(signal), id});
    }
    for (const ModeId mode : reaction_watches_[r].modes) {
      CHECK(index(mode) < m.modes.size(), "{} watches a dangling mode", m.reactions[r].name);
      by_mode.push_back({index(mode), id});
    }
    for (const CellId cell : reaction_watches_[r].cells) by_cell.push_back({index(cell), id});
    for (const EvaluationId e : reaction_watches_[r].evaluations)
      by_evaluation.push_back({index(e), id});
  }
  m.signal_watchers = group_by_owner(m.signals.size(), by_signal);
  m.mode_watchers = group_by_owner(m.modes.size(), by_mode);
  m.cell_watchers = group_by_owner(m.cells.size(), by_cell);
  m.number_watchers = group_by_owner(m.evaluations.size(), by_evaluation);

  std::vector<std::pair<std::size_t, Signal::PatternBit>> bits;
  for (std::size_t e = 0; e < m.evaluations.size(); ++e) {
    const std::vector<SignalId>& inputs = m.evaluations[e].inputs;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
      bits.push_back(
          {index(inputs[i]), {static_cast<std::uint32_t>(e), static_cast<std::uint32_t>(i)}});
    }
  }
  m.pattern_bits = group_by_owner(m.signals.size(), bits);

  // Initial state: all components up and new.
  State& s = m.initial_state;
  s.mode_failed.assign(m.modes.size(), 0);
  s.down_counts.assign(m.components.size(), 0);
  s.is_restarting.assign(m.components.size(), 0);
  s.operating_speeds.assign(m.components.size(), 1.0);
  for (const Cell& cell : m.cells) s.cells.push_back(cell.initial_value);
  s.slots.assign(m.slot_count(), Slot{});
  s.slot_speeds.assign(m.slot_count(), 1.0);
  s.timers.assign(m.slot_count() - m.modes.size(), TimerState{});
  for (std::size_t f = 0; f < m.fluids.size(); ++f) {
    FluidState fluid;
    fluid.level = initial_levels_[f];
    s.fluids.push_back(fluid);
    s.inflow_histories.emplace_back();
  }
  s.signal_values.assign(m.signals.size(), 0);
  for (std::size_t i = 0; i < m.signals.size(); ++i) {
    const Signal& signal = m.signals[i];
    switch (signal.kind) {
      case Signal::Kind::component:
      case Signal::Kind::mode:
        s.signal_values[i] = 1;
        break;
      case Signal::Kind::flag:
        s.signal_values[i] = m.cells[signal.source_index].flags[signal.sub_index].is_true_for(
            s.cells[signal.source_index]);
        break;
      case Signal::Kind::gate: {
        std::int32_t sum = 0;
        for (const Gate::Input& input : m.gates[signal.source_index].inputs) {
          if (s.signal_values[index(input.signal)] != 0) sum += input.weight;
        }
        s.gate_sums.push_back(sum);
        s.signal_values[i] = sum >= m.gates[signal.source_index].threshold;
        break;
      }
      case Signal::Kind::evaluation: {
        const Evaluation& evaluation = m.evaluations[signal.source_index];
        if (signal.sub_index > 0) break;  // the first output computes all of them
        std::vector<std::uint8_t> outputs(evaluation.outputs.size());
        std::vector<double> numbers(evaluation.number_count);
        const auto pattern =
            input_pattern(evaluation, [&](SignalId id) { return s.signal_values[index(id)] != 0; });
        evaluation.function(pattern.data(), outputs.data(), numbers.data());
        for (std::size_t k = 0; k < outputs.size(); ++k) {
          s.signal_values[index(evaluation.outputs[k])] = outputs[k];
        }
        break;
      }
    }
  }
  return std::make_shared<const Model>(std::move(model_));
}

std::string Model::slot_name(SlotId slot) const {
  const std::size_t i = index(slot);
  if (i < modes.size()) return modes[i].name;
  if (i < modes.size() + restartable_components.size()) {
    return components[index(restartable_components[i - modes.size()])].name + "#restart";
  }
  return timers[i - modes.size() - restartable_components.size()].name;
}

std::uint32_t Model::cause_category_of(SlotId slot) const {
  const std::size_t i = index(slot);
  if (i < modes.size()) return modes[i].cause_category;
  const std::size_t first = modes.size() + restartable_components.size();
  return i < first || i >= first + timers.size() ? 0 : timers[i - first].cause_category;
}

double Model::events_per_s() const {
  double rate = 0.0;
  for (const Mode& mode : modes) {
    const double cycle_s =
        distribution(mode.lifetime).mean() + distribution(mode.repair_time).mean();
    if (std::isfinite(cycle_s) && cycle_s > 0) rate += 2.0 / cycle_s;
  }
  return rate;
}

bool Model::is_independent_renewal(const Component& component) const {
  return !component.is_controlled && component.mode_count == 1 &&
         component.restart_time == kNone<DistributionId> &&
         modes[component.first_mode].repair_start == RepairStart::immediate &&
         !modes[component.first_mode].keeps_age &&
         !distribution(modes[component.first_mode].repair_time).follows_calendar();
}

}  // namespace nines
