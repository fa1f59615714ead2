#include "studies/simulation/estimate/state_counters.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <unordered_map>

#include "engine/base/hash.hpp"
#include "engine/run/fluids.hpp"

namespace nines {
namespace {

constexpr std::array kReserveLevels{0.1, 0.3, 0.6};  // as shares of a full reserve

std::vector<std::size_t> find_reserves(const Model& model) {
  std::vector<std::size_t> reserves;
  for (std::size_t f = 0; f < model.fluids.size(); ++f) {
    const double full = model.fluids[f].max_level;
    if (full > 0 && model.initial_state.fluids[f].level == full) reserves.push_back(f);
  }
  return reserves;
}

}  // namespace

class StateCounters::Builder {
 public:
  Builder(const System& system, StateCounters& counters) : system_(system), counters_(counters) {
    reserve_flag_.max = 1;
    const std::size_t components = system.components.size();
    for (std::size_t i = 0; i < system.member_classes.size(); ++i) {
      const MemberClass& member = system.member_classes[i];
      if (i < components) {
        class_by_name_[system.components[i].name] = member;
        continue;
      }
      const CompiledGroup& group = system.groups[i - components];
      const MemberClass itself{member.kind, stable_hash(group.name)};
      class_by_name_.try_emplace(group.name, member);
      scope_by_name_[group.name] = itself;
      for (const CompiledGroup::Member& part : group.members)
        group_by_member_.try_emplace(part.name(), itself);
    }
  }

  void build() {
    const std::vector<StateVariable>& variables = system_.model->variables;
    const auto itself = [](std::size_t value) { return MemberClass{value, value}; };
    counters_.rows_by_variable_.resize(variables.size());
    for (const CompiledComponent& component : system_.components) {
      if (component.host_number != kNone<VariableId>) add_placement(component);
    }
    for (std::size_t v = 0; v < variables.size(); ++v) {
      if (variables[v].is_bookkeeping || !counters_.rows_by_variable_[v].empty()) continue;
      add_row(v, class_of_variable(variables[v].name), 0, itself);
    }
    for (const std::size_t f : counters_.reserves_) {
      for (std::size_t level = 0; level < kReserveLevels.size(); ++level) {
        counters_.rows_by_variable_.emplace_back();
        add_row(counters_.rows_by_variable_.size() - 1,
                combine(class_of_variable(system_.model->fluids[f].name), itself(level)), 0,
                itself);
      }
    }
  }

 private:
  static MemberClass combine(const MemberClass& a, const MemberClass& b) {
    return {hash_mix(a.kind, b.kind), hash_mix(a.peers, b.peers)};
  }

  /// As for the exact solver, a variable belongs to the group and the members that its name
  /// mentions.
  MemberClass class_of_variable(std::string_view name) const {
    MemberClass result;
    for (std::size_t begin = 0; begin < name.size();) {
      const std::string_view word = name.substr(begin, name.find_first_of("/# ", begin) - begin);
      const auto& classes =
          begin == 0 && scope_by_name_.contains(word) ? scope_by_name_ : class_by_name_;
      const auto found = classes.find(word);
      result = combine(result, found != classes.end()
                                   ? found->second
                                   : MemberClass{stable_hash(word), stable_hash(word)});
      begin += word.size() + 1;
    }
    return result;
  }

  /// Counts a guest with its peers on equal hosts, with its group on one host, and with all guests
  /// on one host.
  void add_placement(const CompiledComponent& guest) {
    std::uint64_t hosts = 0;
    for (const CompiledComponent* host : guest.candidate_hosts)
      hosts = hash_mix(hosts, index(host->id));
    const auto equal_hosts = [&](std::size_t number) {
      return number == 0 ? MemberClass{}
                         : class_by_name_.at(guest.candidate_hosts[number - 1]->name);
    };
    const auto one_host = [&](std::size_t number) {
      return MemberClass{equal_hosts(number).kind,
                         number == 0 ? 0 : 1 + index(guest.candidate_hosts[number - 1]->id)};
    };
    const std::size_t variable = index(guest.host_number);
    add_row(variable, class_by_name_.at(guest.name), hosts, equal_hosts);
    if (const auto group = group_by_member_.find(guest.name); group != group_by_member_.end())
      add_row(variable, group->second, hosts, one_host);
    add_row(variable, {}, hosts, one_host);
  }

  /// Counts a variable with the others of its class. `value_meaning` is a hash of what its values
  /// stand for, and `class_of_value` takes a value minus the variable's minimum.
  template <class ClassOfValue>
  void add_row(std::size_t v, const MemberClass& variable_class, std::uint64_t value_meaning,
               const ClassOfValue& class_of_value) {
    const std::vector<StateVariable>& variables = system_.model->variables;
    const StateVariable& variable = v < variables.size() ? variables[v] : reserve_flag_;
    const std::size_t value_count = static_cast<std::size_t>(variable.max - variable.min) + 1;
    const auto [row, is_new] = row_by_key_.try_emplace(
        hash_mix(variable_class.peers, value_meaning + value_count), counters_.rows_.size());
    counters_.rows_by_variable_[v].push_back(row->second);
    if (!is_new) return;
    counters_.rows_.push_back({variable.min, {}});
    for (std::size_t value = 0; value < value_count; ++value) {
      const MemberClass key = combine(variable_class, class_of_value(value));
      const auto [kind, is_new_kind] = kind_by_key_.try_emplace(key.kind, kind_by_key_.size());
      if (is_new_kind) counters_.has_signal_by_kind_.push_back(!variable.flag_signals.empty());
      const auto [counter, is_new_counter] =
          counter_by_key_.try_emplace(key.peers, counter_by_key_.size());
      if (is_new_counter) counters_.kind_by_counter_.push_back(kind->second);
      counters_.rows_.back().counter_by_value.push_back(counter->second);
    }
  }

  const System& system_;
  StateCounters& counters_;
  StateVariable reserve_flag_;  ///< stands for "the reserve is below this level"
  std::unordered_map<std::string_view, MemberClass> class_by_name_, scope_by_name_,
      group_by_member_;
  std::unordered_map<std::uint64_t, std::uint32_t> row_by_key_, counter_by_key_, kind_by_key_;
};

StateCounters::StateCounters(const System& system) : reserves_(find_reserves(*system.model)) {
  Builder(system, *this).build();
}

bool StateCounters::fits(const Model& model) const {
  return find_reserves(model) == reserves_ &&
         std::ranges::equal(
             model.variables,
             std::span(rows_by_variable_)
                 .first(rows_by_variable_.size() - reserves_.size() * kReserveLevels.size()),
             [&](const StateVariable& variable, const std::vector<std::uint32_t>& rows) {
               return rows.empty() || (rows_[rows.front()].min == variable.min &&
                                       std::ssize(rows_[rows.front()].counter_by_value) ==
                                           variable.max - variable.min + 1);
             });
}

const std::vector<std::int32_t>& StateCounters::values_in(const Model& model, const State& state,
                                                          std::vector<std::int32_t>& buffer) const {
  if (reserves_.empty()) return state.variables;
  buffer = state.variables;
  for (const std::size_t f : reserves_) {
    const double share =
        level_at(state.fluids[f], model.fluids[f], state.now_s) / model.fluids[f].max_level;
    for (const double level : kReserveLevels) buffer.push_back(share < level ? 1 : 0);
  }
  return buffer;
}

std::vector<int> StateCounters::count(const std::vector<std::int32_t>& variables) const {
  std::vector<int> counts(kind_by_counter_.size());
  for (std::size_t v = 0; v < variables.size(); ++v)
    for_each_counter(v, variables[v], [&](std::uint32_t counter) { ++counts[counter]; });
  return counts;
}

std::vector<int> StateCounters::highest_counts(const Model& model, const State& state) const {
  std::vector<std::int32_t> buffer;
  const std::vector<int> counts = count(values_in(model, state, buffer));
  std::vector<int> highest(kind_count());
  for (std::uint32_t c = 0; c < counts.size(); ++c)
    highest[kind_of(c)] = std::max(highest[kind_of(c)], counts[c]);
  return highest;
}

}  // namespace nines
