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

/// Gives failure modes with equal times one `Distribution`. The samplers group modes by its
/// address, so results would otherwise depend on whether a file writes the time once or for each
/// component.
void share_equal_distributions(Model& model) {
  std::unordered_map<std::string, DistributionPtr> by_text;
  std::unordered_map<DistributionPtr, DistributionPtr> shared;
  for (const FailureMode& mode : model.failure_modes) {
    for (const DistributionId id : {mode.lifetime, mode.repair_time}) {
      DistributionPtr& own = model.distributions[index(id)];
      DistributionPtr& first = shared[own];
      if (!first) first = by_text.try_emplace(own->to_string(), own).first->second;
      own = first;
    }
  }
}

/// Groups (key, item) pairs into one list per key, keeping their order.
template <class T>
JaggedArray<T> group_by_key(std::size_t key_count,
                            const std::vector<std::pair<std::size_t, T>>& pairs) {
  JaggedArray<T> result;
  result.offsets.assign(key_count + 1, 0);
  for (const auto& pair : pairs) ++result.offsets[pair.first + 1];
  for (std::size_t i = 0; i < key_count; ++i) result.offsets[i + 1] += result.offsets[i];
  result.items.resize(pairs.size());
  std::vector<std::uint32_t> cursor(result.offsets.begin(), result.offsets.end() - 1);
  for (const auto& [key, item] : pairs) result.items[cursor[key]++] = item;
  return result;
}

/// Throws unless every random stream has a unique name and hash.
void assign_unique_random_streams(Model& m) {
  std::unordered_map<std::uint64_t, std::string> streams;
  const auto claim_stream = [&](std::uint64_t stream, const std::string& name) {
    const auto [it, inserted] = streams.emplace(stream, name);
    if (!inserted) {
      throw std::invalid_argument(
          it->second == name
              ? fmt::format("two random streams are named '{}'", name)
              : fmt::format("the random streams '{}' and '{}' have the same hash; rename "
                            "one of them",
                            it->second, name));
    }
  };
  for (const FailureMode& mode : m.failure_modes) claim_stream(mode.random_stream, mode.name);
  for (const ComponentId id : m.restartable_components) {
    const std::string name = m.components[index(id)].name + "#restart";
    m.restart_random_streams.push_back(stable_hash(name));
    claim_stream(m.restart_random_streams.back(), name);
  }
  for (const Timer& timer : m.timers) claim_stream(timer.random_stream, timer.name);
  for (const auto& reaction : m.reactions) claim_stream(reaction.random_stream, reaction.name);
}

/// A gate may read only earlier signals, which rules out cycles.
void link_signals_to_readers(Model& m) {
  std::vector<std::pair<std::size_t, Signal::GateLink>> links;
  for (std::size_t g = 0; g < m.gates.size(); ++g) {
    for (const Gate::Input& input : m.gates[g].inputs) {
      CHECK(input.weight > 0, "gate {}: weight {}", m.signals[index(m.gates[g].output_signal)].name,
            input.weight);
      if (index(input.signal) >= index(m.gates[g].output_signal)) {
        throw std::invalid_argument(
            fmt::format("gate '{}' reads a signal that is not made before it",
                        m.signals[index(m.gates[g].output_signal)].name));
      }
      links.push_back({index(input.signal), {static_cast<std::uint32_t>(g), input.weight}});
    }
  }
  m.reader_gates_by_signal = group_by_key(m.signals.size(), links);

  std::vector<std::pair<std::size_t, Signal::FunctionLink>> function_links;
  for (std::size_t e = 0; e < m.signal_functions.size(); ++e) {
    const std::vector<SignalId>& inputs = m.signal_functions[e].inputs;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
      function_links.push_back(
          {index(inputs[i]), {static_cast<std::uint32_t>(e), static_cast<std::uint32_t>(i)}});
    }
  }
  m.reader_functions_by_signal = group_by_key(m.signals.size(), function_links);
}

/// All components start up and new.
void set_initial_state(Model& m, const std::vector<double>& fluid_levels) {
  State& s = m.initial_state;
  s.mode_failed.assign(m.failure_modes.size(), 0);
  s.down_reason_counts.assign(m.components.size(), 0);
  s.is_restarting.assign(m.components.size(), 0);
  s.aging_speeds.assign(m.components.size(), 1.0);
  for (const StateVariable& variable : m.variables) s.variables.push_back(variable.initial_value);
  s.scheduled_events.assign(m.event_source_count(), ScheduledEvent{});
  s.clock_speeds.assign(m.event_source_count(), 1.0);
  s.timers.assign(m.event_source_count() - m.failure_modes.size(), TimerProvenance{});
  for (const double level : fluid_levels) s.fluids.push_back({.level = level});
  s.inflow_histories.resize(m.fluids.size());
  s.signal_values.assign(m.signals.size(), 0);
  for (std::size_t i = 0; i < m.signals.size(); ++i) {
    const Signal& signal = m.signals[i];
    switch (signal.kind) {
      case Signal::Kind::component:
      case Signal::Kind::mode:
        s.signal_values[i] = 1;
        break;
      case Signal::Kind::flag:
        s.signal_values[i] =
            m.variables[signal.producer_index].flag_signals[signal.output_index].is_true_for(
                s.variables[signal.producer_index]);
        break;
      case Signal::Kind::gate: {
        std::int32_t sum = 0;
        for (const Gate::Input& input : m.gates[signal.producer_index].inputs) {
          if (s.signal_values[index(input.signal)] != 0) sum += input.weight;
        }
        s.gate_input_sums.push_back(sum);
        s.signal_values[i] = sum >= m.gates[signal.producer_index].threshold;
        break;
      }
      case Signal::Kind::signal_function: {
        const SignalFunction& function = m.signal_functions[signal.producer_index];
        if (signal.output_index > 0) break;  // the function was evaluated at its first output
        std::vector<std::uint8_t> outputs(function.outputs.size());
        std::vector<double> numbers(function.numeric_output_count);
        const auto input_bits =
            pack_input_bits(function, [&](SignalId id) { return s.signal_values[index(id)] != 0; });
        function.compute(input_bits.data(), outputs.data(), numbers.data());
        for (std::size_t k = 0; k < outputs.size(); ++k) {
          s.signal_values[index(function.outputs[k])] = outputs[k];
        }
        break;
      }
    }
  }
}

}  // namespace

DistributionId ModelBuilder::add_distribution(DistributionPtr distribution) {
  CHECK(distribution != nullptr, "a null distribution");
  const auto id = next_id<DistributionId>(model_.distributions);
  if (distribution_transform_) distribution = distribution_transform_(std::move(distribution));
  model_.distributions.push_back(std::move(distribution));
  return id;
}

void ModelBuilder::set_timer_dispatcher(DistributionId distribution, ReactionId dispatcher) {
  model_.dispatcher_by_distribution.resize(model_.distributions.size(), kNone<ReactionId>);
  model_.dispatcher_by_distribution[index(distribution)] = dispatcher;
}

SignalId ModelBuilder::add_signal(Signal::Kind kind, std::size_t source_index, std::string name,
                                  std::size_t sub_index) {
  const auto id = next_id<SignalId>(model_.signals);
  model_.signals.push_back({kind, static_cast<std::uint32_t>(source_index),
                            static_cast<std::uint32_t>(sub_index), false, std::move(name)});
  return id;
}

ComponentId ModelBuilder::add_component(std::string name, std::vector<FailureModeSpec> modes,
                                        DistributionPtr restart_time) {
  const auto id = next_id<ComponentId>(model_.components);
  Component component;
  component.first_mode = static_cast<std::uint32_t>(model_.failure_modes.size());
  component.mode_count = static_cast<std::uint32_t>(modes.size());
  component.up_signal = add_signal(Signal::Kind::component, model_.components.size(), name);
  for (FailureModeSpec& spec : modes) {
    FailureMode mode;
    mode.name = name + "/" + spec.name;
    mode.cause_category = add_cause_category(
        spec.cause_category.name.empty() ? CauseCategory{spec.name, true} : spec.cause_category);
    mode.random_stream = stable_hash(mode.name);
    mode.lifetime = add_distribution(std::move(spec.lifetime));
    mode.repair_time = add_distribution(std::move(spec.repair_time));
    mode.component = id;
    mode.effect = spec.effect;
    mode.repair_start = spec.repair_start;
    mode.initial_age_s = spec.initial_age_s;
    mode.renewal_cycle_s = spec.renewal_cycle_s;
    mode.is_root_cause = spec.is_root_cause;
    mode.keeps_age_after_repair = spec.keeps_age_after_repair;
    model_.failure_modes.push_back(std::move(mode));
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
  return model_.components[index(id)].up_signal;
}

FailureModeId ModelBuilder::failure_mode(ComponentId id, std::size_t i) const {
  const Component& component = model_.components[index(id)];
  CHECK(i < component.mode_count, "{} has {} modes, asked for number {}", component.name,
        component.mode_count, i);
  return FailureModeId(component.first_mode + static_cast<std::uint32_t>(i));
}

SignalId ModelBuilder::not_failed_signal(FailureModeId id) {
  FailureMode& mode = model_.failure_modes[index(id)];
  if (mode.not_failed_signal == kNone<SignalId>) {
    mode.not_failed_signal = add_signal(Signal::Kind::mode, index(id), mode.name);
  }
  return mode.not_failed_signal;
}

SignalId ModelBuilder::add_gate(std::string name, std::int32_t threshold,
                                std::vector<Gate::Input> inputs) {
  Gate gate;
  gate.threshold = threshold;
  gate.inputs = std::move(inputs);
  gate.output_signal = add_signal(Signal::Kind::gate, model_.gates.size(), std::move(name));
  model_.gates.push_back(std::move(gate));
  return model_.gates.back().output_signal;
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

VariableId ModelBuilder::add_variable(VariableSpec spec) {
  CHECK(spec.min <= spec.initial_value && spec.initial_value <= spec.max,
        "cell {}: {} outside {}..{}", spec.name, spec.initial_value, spec.min, spec.max);
  model_.variables.push_back({.name = std::move(spec.name),
                              .min = spec.min,
                              .max = spec.max,
                              .initial_value = spec.initial_value,
                              .flag_signals = {},
                              .failure_mode_by_value = std::move(spec.failure_mode_by_value)});
  return VariableId(static_cast<std::uint32_t>(model_.variables.size() - 1));
}

VariableId ModelBuilder::add_bookkeeping_variable(VariableSpec spec) {
  const VariableId id = add_variable(std::move(spec));
  model_.variables.back().is_bookkeeping = true;
  return id;
}

SignalId ModelBuilder::find_or_add_flag_signal(VariableId id, std::optional<int> required_value,
                                               std::string name) {
  StateVariable& variable = model_.variables[index(id)];
  SignalId* flag = &variable.nonzero_flag;
  if (required_value) {
    CHECK(*required_value >= variable.min, "{} is never {}", variable.name, *required_value);
    const auto i = static_cast<std::size_t>(*required_value - variable.min);
    if (i >= variable.flag_by_value.size()) variable.flag_by_value.resize(i + 1, kNone<SignalId>);
    flag = &variable.flag_by_value[i];
  }
  if (*flag == kNone<SignalId>) {
    *flag =
        add_signal(Signal::Kind::flag, index(id), std::move(name), variable.flag_signals.size());
    variable.flag_signals.push_back({*flag, required_value});
  }
  return *flag;
}

SignalId ModelBuilder::nonzero_signal(VariableId id) {
  return find_or_add_flag_signal(id, std::nullopt, model_.variables[index(id)].name);
}

SignalId ModelBuilder::equals_signal(VariableId id, int value) {
  // The variable's name is left out, because a model can have a million such signals.
  return find_or_add_flag_signal(id, value, fmt::format("={}", value));
}

VariableId ModelBuilder::variable_tested_by(SignalId flag) const {
  const Signal& signal = model_.signals[index(flag)];
  CHECK(signal.kind == Signal::Kind::flag, "{} is no flag", signal.name);
  return VariableId(signal.producer_index);
}

std::vector<SignalId> ModelBuilder::add_signal_function(SignalFunctionSpec spec) {
  const std::size_t source_index = model_.signal_functions.size();
  for (const SignalId input : spec.inputs) {
    CHECK(index(input) < model_.signals.size(), "evaluation {} reads a dangling signal", spec.name);
  }
  SignalFunction function{std::move(spec.name),
                          std::move(spec.inputs),
                          {},
                          spec.numeric_output_count,
                          std::move(spec.compute),
                          std::move(spec.make_incremental_evaluator)};
  for (std::string& output : spec.output_names) {
    function.outputs.push_back(add_signal(Signal::Kind::signal_function, source_index,
                                          std::move(output), function.outputs.size()));
  }
  model_.signal_functions.push_back(std::move(function));
  return model_.signal_functions.back().outputs;
}

SignalFunctionId ModelBuilder::last_added_signal_function() const {
  return SignalFunctionId(static_cast<std::uint32_t>(model_.signal_functions.size() - 1));
}

FluidId ModelBuilder::add_fluid(FluidSpec spec) {
  CHECK(spec.min_level <= spec.initial_level && spec.initial_level <= spec.max_level,
        "fluid {}: {} outside {}..{}", spec.name, spec.initial_level, spec.min_level,
        spec.max_level);
  model_.fluids.push_back(
      {std::move(spec.name), spec.min_level, spec.max_level, spec.inflow_window});
  initial_fluid_levels_.push_back(spec.initial_level);
  return FluidId(static_cast<std::uint32_t>(model_.fluids.size() - 1));
}

void WatchList::add_mode(FailureModeId mode) {
  if (std::ranges::count(failure_modes, mode) == 0) failure_modes.push_back(mode);
}

void WatchList::add_signal(SignalId signal) {
  if (signal == kNone<SignalId>) return;
  if (std::count(signals.begin(), signals.end(), signal) == 0) signals.push_back(signal);
}

MeasureId ModelBuilder::add_measure(std::string name) {
  model_.measure_names.push_back(std::move(name));
  return MeasureId(static_cast<std::uint32_t>(model_.measure_names.size() - 1));
}

void ModelBuilder::mark_observed(SignalId id) { model_.signals[index(id)].is_observed = true; }

TimerId ModelBuilder::add_timer(std::string name, Message description, TimerRole role) {
  const auto id = next_id<TimerId>(model_.timers);
  const std::uint64_t stream = stable_hash(name);
  model_.timers.push_back({std::move(name), stream, next_id<ReactionId>(model_.reactions),
                           std::move(description), false, role});
  return id;
}

void ModelBuilder::set_role_of_new_timers(TimerRole role) {
  const auto owner = next_id<ReactionId>(model_.reactions);
  for (auto it = model_.timers.rbegin(); it != model_.timers.rend() && it->owner == owner; ++it)
    it->role = role;
}

void ModelBuilder::mark_as_root_cause(TimerId timer, const std::string& category) {
  model_.timers[index(timer)].is_root_cause = true;
  set_cause_category(timer, add_cause_category({category}));
}

void ModelBuilder::set_cause_category(TimerId timer, std::uint32_t category) {
  model_.timers[index(timer)].cause_category = category;
}

std::uint32_t ModelBuilder::add_cause_category(const CauseCategory& category) {
  std::vector<CauseCategory>& categories = model_.cause_categories;
  const auto existing = std::ranges::find(categories, category.name, &CauseCategory::name);
  const auto position = static_cast<std::uint32_t>(existing - categories.begin());
  if (existing == categories.end()) categories.push_back(category);
  if (!category.is_mode_name) categories[position].is_mode_name = false;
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

void ModelBuilder::allow_reaction_control(ComponentId id) {
  model_.components[index(id)].allows_reaction_control = true;
}

void ModelBuilder::link_numeric_output_watchers() {
  using Links = std::vector<std::pair<std::size_t, ReactionId>>;
  const std::vector<SignalFunction>& functions = model_.signal_functions;
  Links by_function;
  std::vector<Links> by_output(functions.size());
  for (std::uint32_t r = 0; r < reaction_watches_.size(); ++r) {
    const auto link = [&](std::size_t function, std::size_t output) {
      Links& links = by_output[function];
      if (links.empty() || links.back().second != ReactionId(r))
        by_function.push_back({function, ReactionId(r)});
      links.push_back({output, ReactionId(r)});
    };
    for (const SignalFunctionId e : reaction_watches_[r].signal_functions)
      link(index(e), functions[index(e)].numeric_output_count);
    for (const NumericOutput& output : reaction_watches_[r].numeric_outputs) {
      CHECK(output.index < functions[index(output.function)].numeric_output_count,
            "{} watches a dangling number", model_.reactions[r].name);
      link(index(output.function), output.index);
    }
  }
  model_.numeric_output_watchers = group_by_key(functions.size(), by_function);
  for (std::size_t e = 0; e < functions.size(); ++e) {
    model_.watchers_by_numeric_output.push_back(
        group_by_key(functions[e].numeric_output_count + 1, by_output[e]));
  }
}

void ModelBuilder::link_watchers() {
  Model& m = model_;
  std::vector<std::pair<std::size_t, ReactionId>> by_signal;
  std::vector<std::pair<std::size_t, ReactionId>> by_mode;
  std::vector<std::pair<std::size_t, ReactionId>> by_variable;
  for (std::size_t r = 0; r < m.reactions.size(); ++r) {
    const auto id = ReactionId(static_cast<std::uint32_t>(r));
    for (const SignalId signal : reaction_watches_[r].signals) {
      CHECK(index(signal) < m.signals.size(), "{} watches a dangling signal", m.reactions[r].name);
      by_signal.push_back({index(signal), id});
    }
    for (const FailureModeId mode : reaction_watches_[r].failure_modes) {
      CHECK(index(mode) < m.failure_modes.size(), "{} watches a dangling mode",
            m.reactions[r].name);
      by_mode.push_back({index(mode), id});
    }
    for (const VariableId variable : reaction_watches_[r].variables)
      by_variable.push_back({index(variable), id});
  }
  m.signal_watchers = group_by_key(m.signals.size(), by_signal);
  m.mode_watchers = group_by_key(m.failure_modes.size(), by_mode);
  m.variable_watchers = group_by_key(m.variables.size(), by_variable);
  link_numeric_output_watchers();
}

std::shared_ptr<const Model> ModelBuilder::build() {
  Model& m = model_;
  if (owned_timer_count_ != m.timers.size()) {
    throw std::invalid_argument(
        fmt::format("timer '{}' belongs to no reaction", m.timers[owned_timer_count_].name));
  }
  assign_unique_random_streams(m);
  share_equal_distributions(m);
  for (std::size_t i = 0; i < m.restartable_components.size(); ++i) {
    m.components[index(m.restartable_components[i])].restart_source =
        EventSourceId(static_cast<std::uint32_t>(m.failure_modes.size() + i));
  }
  link_signals_to_readers(m);
  link_watchers();
  set_initial_state(m, initial_fluid_levels_);
  return std::make_shared<const Model>(std::move(model_));
}

std::string Model::event_source_name(EventSourceId source) const {
  const std::size_t i = index(source);
  if (i < failure_modes.size()) return failure_modes[i].name;
  if (i < failure_modes.size() + restartable_components.size()) {
    return components[index(restartable_components[i - failure_modes.size()])].name + "#restart";
  }
  return timers[i - failure_modes.size() - restartable_components.size()].name;
}

std::uint32_t Model::cause_category_of(EventSourceId source) const {
  const std::size_t i = index(source);
  if (i < failure_modes.size()) return failure_modes[i].cause_category;
  const std::size_t first = failure_modes.size() + restartable_components.size();
  return i < first || i >= first + timers.size() ? 0 : timers[i - first].cause_category;
}

double Model::expected_events_per_s() const {
  double rate = 0.0;
  for (const FailureMode& mode : failure_modes) {
    const double cycle_s =
        distribution(mode.lifetime).mean() + distribution(mode.repair_time).mean();
    if (std::isfinite(cycle_s) && cycle_s > 0) rate += 2.0 / cycle_s;
  }
  return rate;
}

bool Model::is_independent_renewal(const Component& component) const {
  return !component.allows_reaction_control && component.mode_count == 1 &&
         component.restart_time == kNone<DistributionId> &&
         failure_modes[component.first_mode].repair_start == RepairStart::immediate &&
         !failure_modes[component.first_mode].keeps_age_after_repair &&
         !distribution(failure_modes[component.first_mode].repair_time).depends_on_start_time();
}

}  // namespace nines
