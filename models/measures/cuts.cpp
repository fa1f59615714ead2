#include "models/measures/cuts.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

namespace nines {

Cuts::Cuts(const Model& model, const std::vector<CompiledService>& services, Roles roles, Data data)
    : model_(model),
      services_(services),
      roles_(roles),
      is_role_(model.signals.size(), 0),
      known_(model.signals.size(), Known::nothing),
      is_not_well_(model.components.size(), 0),
      sums_(model.gates.size()),
      evaluated_(model.evaluations.size()),
      passed_on_(model.evaluations.size()),
      is_unsettled_(model.evaluations.size(), 0),
      inputs_(services.size()),
      seen_(model.signals.size()),
      support_(model.components.size()) {
  if (data == Data::whole) {
    data_of_.resize(model.components.size());
    for (const CompiledService& service : services) {
      for (const CompiledComponent* component : service.support.in_name_order()) {
        data_of_[index(component->id)] = component->data;
      }
    }
  }
  if (roles == Roles::as_now) return;
  for (const CompiledService& service : services) {
    for (const SignalId role : service.roles) is_role_[index(role)] = 1;
  }
}

const Cuts::Inputs& Cuts::inputs_of(std::size_t s) {
  Inputs& inputs = inputs_[s];
  if (inputs.found) return inputs;
  inputs.found = true;
  inputs.support = services_[s].support.in_name_order();
  support_.clear();
  bool whole_or_down = true;
  for (const CompiledComponent* component : inputs.support) {
    support_.set(index(component->id));
    inputs.whole_or_down.push_back(component->id);
    for (const CompiledMode& mode : component->modes) {
      whole_or_down = whole_or_down && mode.capacity_factor >= 1.0;
    }
  }
  if (!whole_or_down) inputs.whole_or_down.clear();
  for (const SignalId id : leaves_of(asked_of(s), inputs.evaluations)) {
    const Signal& signal = model_.signals[index(id)];
    const bool of_mode = signal.kind == Signal::Kind::mode;
    const std::uint32_t component =
        of_mode ? static_cast<std::uint32_t>(model_.modes[signal.row].component) : signal.row;
    const bool told = signal.kind != Signal::Kind::flag && support_.has(component) &&
                      !(of_mode && model_.modes[signal.row].effect != Effect::down);
    if (signal.kind == Signal::Kind::flag) {
      inputs.flags.push_back(id);
    } else if (!told) {
      inputs.others.push_back(id);
    }
  }
  return inputs;
}

void Cuts::find_what_may_fail(Inputs& inputs) const {
  for (const CompiledComponent* const component : inputs.support) {
    const Component& of = model_.components[index(component->id)];
    const auto modes = model_.modes.begin() + of.first_mode;
    inputs.may_fail.push_back(std::any_of(modes, modes + of.mode_count, [&](const Mode& mode) {
      return mode.effect == Effect::down && std::isfinite(model_.law(mode.life).mean());
    }));
  }
}

/// Components, modes and flags (roles, load, whole data) that a signal depends on.
std::vector<SignalId> Cuts::leaves_of(SignalId id, std::set<std::size_t>& evaluations) {
  seen_.clear();
  std::vector<SignalId> leaves;
  std::vector<SignalId> open{id};
  while (!open.empty()) {
    const SignalId at = open.back();
    open.pop_back();
    if (!seen_.set(index(at))) continue;
    const Signal& signal = model_.signals[index(at)];
    if (signal.kind == Signal::Kind::gate) {
      for (const Gate::Input& input : model_.gates[signal.row].inputs) open.push_back(input.signal);
    } else if (signal.kind == Signal::Kind::evaluation) {
      evaluations.insert(signal.row);
      const std::vector<SignalId>& inputs = model_.evaluations[signal.row].inputs;
      open.insert(open.end(), inputs.begin(), inputs.end());
    } else {
      leaves.push_back(at);
    }
  }
  return leaves;
}

bool Cuts::stands(SignalId id, const Reading& reading) {
  if (known_[index(id)] == Known::nothing) {
    known_[index(id)] = find_whether_stands(id, reading) ? Known::stands : Known::falls;
  }
  return known_[index(id)] == Known::stands;
}

bool Cuts::leaf(SignalId id, const Reading& reading) const {
  return is_role_[index(id)] != 0 || reading.value(id);
}

bool Cuts::find_whether_stands(SignalId id, const Reading& reading) {
  const Signal& signal = model_.signals[index(id)];
  switch (signal.kind) {
    case Signal::Kind::component:
    case Signal::Kind::mode:
    case Signal::Kind::flag:
      return leaf(id, reading);
    case Signal::Kind::evaluation: {
      const Evaluation& evaluation = model_.evaluations[signal.row];
      std::optional<Memo>& memo = evaluated_[signal.row];
      if (!memo) {
        memo.emplace(evaluation);
        memo->set_pattern(
            pattern_of(evaluation, [&](SignalId input) { return stands(input, reading); }));
      }
      if (is_unsettled_[signal.row] != 0) passed_on_[signal.row].clear();
      return ((memo->look_up().bits[signal.item / 64] >> (signal.item % 64)) & 1U) != 0;
    }
    case Signal::Kind::gate:
      break;
  }
  const Gate& gate = model_.gates[signal.row];
  std::int32_t sum = 0;
  for (const Gate::Input& input : gate.inputs) {
    if (stands(input.signal, reading)) sum += input.weight;
  }
  sums_[signal.row] = sum;
  return sum >= gate.need;
}

/// What was never asked for does not matter.
void Cuts::change(SignalId id, bool value) {
  Known& known = known_[index(id)];
  const Known now = value ? Known::stands : Known::falls;
  if (known == Known::nothing || known == now) return;
  known = now;
  for (const Signal::Parent parent : model_.parents[index(id)]) {
    const Gate& gate = model_.gates[parent.gate];
    if (known_[index(gate.signal)] == Known::nothing) continue;
    sums_[parent.gate] += value ? parent.weight : -parent.weight;
    change(gate.signal, sums_[parent.gate] >= gate.need);
  }
  for (const Signal::Bit bit : model_.bits[index(id)]) {
    std::optional<Memo>& memo = evaluated_[bit.evaluation];
    if (!memo) continue;
    memo->pattern()[bit.bit / 64] ^= std::uint64_t{1} << (bit.bit % 64);
    is_unsettled_[bit.evaluation] = 1;
  }
}

/// Brings what is known to the moment: since the last look only those can have changed that were
/// down then or are now, and what is read beside components.
void Cuts::look_again(std::size_t service, const CutSet& down, const Reading& reading) {
  for (const std::uint32_t component : down) {
    if (is_not_well_[component] != 0) continue;
    is_not_well_[component] = 1;
    not_well_.push_back(component);
  }
  std::size_t left = 0;
  for (const std::uint32_t c : not_well_) {
    const Component& component = model_.components[c];
    bool well = reading.value(component.signal);
    change(component.signal, well);
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      well = well && !reading.failed(ModeId(m));
      const SignalId signal = model_.modes[m].signal;
      if (signal != kNone<SignalId>) change(signal, reading.value(signal));
    }
    if (well) {
      is_not_well_[c] = 0;
    } else {
      not_well_[left++] = c;
    }
  }
  not_well_.resize(left);
  const Inputs& inputs = inputs_of(service);
  for (const SignalId id : inputs.flags) change(id, leaf(id, reading));
  for (const SignalId id : inputs.others) change(id, leaf(id, reading));
  settle(service);
}

void Cuts::settle(std::size_t service) {
  const std::set<std::size_t>& deciding = inputs_of(service).evaluations;
  for (;;) {
    // Looked for among the few that decide: all services of a network may have some that wait.
    const auto first = std::find_if(deciding.begin(), deciding.end(),
                                    [&](std::size_t e) { return is_unsettled_[e] != 0; });
    if (first == deciding.end()) return;
    const std::size_t e = *first;
    is_unsettled_[e] = 0;
    const Memo::Outcome outcome = evaluated_[e]->look_up();
    const std::vector<SignalId>& outputs = model_.evaluations[e].outputs;
    std::vector<std::uint64_t>& passed_on = passed_on_[e];
    const bool all = passed_on.empty();
    passed_on.resize((outputs.size() + 63) / 64);
    for (std::size_t w = 0; w < passed_on.size(); ++w) {  // of a large network few change
      const std::uint64_t before = std::exchange(passed_on[w], outcome.bits[w]);
      std::uint64_t changed = all ? ~std::uint64_t{0} : before ^ outcome.bits[w];
      for (; changed != 0; changed &= changed - 1) {
        const std::size_t i = 64 * w + static_cast<std::size_t>(std::countr_zero(changed));
        if (i >= outputs.size()) break;
        change(outputs[i], ((outcome.bits[w] >> (i % 64)) & 1U) != 0);
      }
    }
  }
}

void Cuts::pretend(std::uint32_t component, bool well, const Reading& reading) {
  const Component& of = model_.components[component];
  change(of.signal, well || reading.value(of.signal));
  for (std::uint32_t m = of.first_mode; m < of.first_mode + of.mode_count; ++m) {
    const SignalId signal = model_.modes[m].signal;
    if (signal != kNone<SignalId>) change(signal, well || reading.value(signal));
  }
  if (data_of_.empty()) return;
  for (const SignalId whole : data_of_[component]) change(whole, well || reading.value(whole));
}

bool Cuts::is_down(const CompiledComponent& component, const Reading& reading) const {
  return !reading.up(component.id) ||
         std::any_of(component.modes.begin(), component.modes.end(), [&](const CompiledMode& mode) {
           return mode.capacity_factor < 1.0 && reading.failed(mode.id);
         });
}

void Cuts::add_down(std::size_t service, const Reading& reading, CutSet& down) {
  const Inputs& inputs = inputs_of(service);
  reading.find_down(inputs.whole_or_down, down);
  if (!inputs.whole_or_down.empty()) return;
  for (const CompiledComponent* component : inputs.support) {
    if (is_down(*component, reading)) down.push_back(static_cast<std::uint32_t>(component->id));
  }
}

CutSet Cuts::down(std::size_t service, const Reading& reading) {
  CutSet down;
  add_down(service, reading, down);
  return down;
}

std::vector<bool> Cuts::flags(std::size_t service, const Reading& reading) {
  std::vector<bool> flags;
  for (const SignalId flag : inputs_of(service).flags) flags.push_back(reading.value(flag));
  for (const CompiledService::Wait& wait : services_[service].waits) {
    flags.push_back(reading.value(wait.signal));
  }
  return flags;
}

void Cuts::add_conditions(std::size_t service, const Reading& reading,
                          std::vector<std::uint32_t>& conditions) {
  const Inputs& inputs = inputs_of(service);
  for (const SignalId flag : inputs.flags) {
    if (is_role_[index(flag)] == 0) conditions.push_back(reading.value(flag) ? 1 : 0);
  }
  for (const SignalId other : inputs.others) conditions.push_back(leaf(other, reading) ? 1 : 0);
}

std::vector<CutSet> Cuts::minimal(std::size_t service, const CutSet& down, const Reading& reading) {
  std::vector<CutSet> cuts{thinned(service, down, reading)};
  const auto parts = std::count_if(cuts[0].begin(), cuts[0].end(),
                                   [](std::uint32_t part) { return part < kWait; });
  if (parts == 0 || static_cast<std::size_t>(parts) == down.size()) return cuts;
  const std::size_t times = std::min(down.size(), kMostThinned);
  CutSet order = down;
  for (std::size_t i = 1; i < times; ++i) {
    const std::size_t first = i * down.size() / times;
    std::rotate_copy(down.begin(), down.begin() + static_cast<std::ptrdiff_t>(first), down.end(),
                     order.begin());
    CutSet cut = thinned(service, order, reading);
    // In the order of names again: those after the first one came before the others.
    const auto place = [&](std::uint32_t part) {
      return part < kWait ? std::find(down.begin(), down.end(), part) : down.end();
    };
    std::stable_sort(cut.begin(), cut.end(),
                     [&](std::uint32_t a, std::uint32_t b) { return place(a) < place(b); });
    cuts.push_back(std::move(cut));
  }
  return cuts;
}

/// Takes the components for well one by one, and returns those without which the service is up.
CutSet Cuts::needed_to_keep_down(std::size_t service, const CutSet& down, const Reading& reading) {
  CutSet cut;
  for (const std::uint32_t component : down) {
    pretend(component, true, reading);
    settle(service);
    if (known_[index(asked_of(service))] != Known::stands) continue;
    pretend(component, false, reading);
    settle(service);
    cut.push_back(component);
  }
  return cut;
}

bool Cuts::pretend_running(std::size_t service, Missing missing, const Reading& reading) {
  const auto is_true = [&](SignalId signal) { return reading.value(signal); };
  bool any = false;
  for (const CompiledComponent* const member : *services_[service].movable) {
    const bool is_started = member->there == kNone<SignalId> || reading.value(member->there);
    const bool has_host =
        member->placed_on.empty() || std::ranges::any_of(member->placed_on, is_true);
    if (is_started ? has_host : missing == Missing::without_host) continue;
    for (const SignalId host : member->placed_on) change(host, true);
    for (const SignalId signal : {member->there, member->ready}) {
      if (signal != kNone<SignalId>) change(signal, true);
    }
    any = true;
  }
  settle(service);
  return any;
}

/// A member that was evicted or removed stays missing when its host or zone is taken for well.
/// Returns the failures that keep such members from running, or what they wait for.
CutSet Cuts::cause_of_missing_members(std::size_t service, const CutSet& down,
                                      const Reading& reading) {
  const CompiledService& of = services_[service];
  for (const Missing missing : {Missing::without_host, Missing::without_host_or_not_started}) {
    look_again(service, down, reading);
    if (!pretend_running(service, missing, reading)) continue;
    if (known_[index(asked_of(service))] != Known::stands) {
      CutSet cut = needed_to_keep_down(service, down, reading);
      if (!cut.empty()) return cut;
    } else if (missing == Missing::without_host) {
      return {kNoHost};
    } else if (!of.with_load ||
               reading.number(of.evaluation, of.first_number + ServiceNumbers::kServed) == 0) {
      return {kNoMembers};
    }
  }
  return {};
}

/// In the order of `down`.
CutSet Cuts::thinned(std::size_t service, const CutSet& down, const Reading& reading) {
  CutSet cut;
  // If all that is needed is up, and only does not serve yet, no cut is down.
  look_again(service, down, reading);
  const bool waits_only = stands(asked_of(service), reading);
  if (!waits_only) {
    cut = needed_to_keep_down(service, down, reading);
    add_members_away(service, reading, cut);
    if (cut.empty() && services_[service].movable)
      cut = cause_of_missing_members(service, down, reading);
  }
  const auto& waits = services_[service].waits;
  for (std::uint32_t i = 0; cut.empty() && i < waits.size(); ++i) {
    if (reading.value(waits[i].signal)) continue;
    // Several members of a group may wait for the same: by its first index.
    const auto first = std::find_if(waits.begin(), waits.end(),
                                    [&](const auto& wait) { return wait.what == waits[i].what; });
    cut.push_back(kWait + static_cast<std::uint32_t>(first - waits.begin()));
  }
  // Nothing is down and nothing is waited for: a role is where it does not serve.
  if (cut.empty() && waits_only && !down.empty()) cut.push_back(kMisplaced);
  return cut;
}

/// Members that are away, for planned work say, are thinned like components that are down.
void Cuts::add_members_away(std::size_t service, const Reading& reading, CutSet& cut) {
  const SignalId could_be = asked_of(service);
  const auto& waits = services_[service].waits;
  for (std::uint32_t i = 0; i < waits.size(); ++i) {
    if (!waits[i].of_member || reading.value(waits[i].signal)) continue;
    change(waits[i].signal, true);
    settle(service);
    if (known_[index(could_be)] != Known::stands) continue;
    change(waits[i].signal, false);
    settle(service);
    cut.push_back(kWait + i);
  }
}

bool Cuts::keeps_down(std::size_t service, const CutSet& down, std::uint32_t component,
                      const Reading& reading) {
  const SignalId could_be = asked_of(service);
  look_again(service, down, reading);
  if (stands(could_be, reading)) return false;
  for (const std::uint32_t other : down) {
    if (other == component) continue;
    pretend(other, true, reading);
    settle(service);
    if (known_[index(could_be)] != Known::stands) continue;
    pretend(other, false, reading);
    settle(service);
  }
  pretend(component, true, reading);
  settle(service);
  return known_[index(could_be)] == Known::stands;
}

bool Cuts::fails_requests(std::size_t service, const CutSet& down, std::uint32_t component,
                          const Reading& reading) {
  const CompiledService& of = services_[service];
  look_again(service, down, reading);
  stands(asked_of(service), reading);
  const auto served = [&] {
    std::optional<Memo>& memo = evaluated_[index(of.evaluation)];
    return !memo ? 0.0 : memo->look_up().numbers[of.first_number + ServiceNumbers::kServed];
  };
  const double before = served();
  pretend(component, true, reading);
  settle(service);
  const bool more = served() > before;
  pretend(component, false, reading);
  settle(service);
  return more;
}

CutSet Cuts::critical(std::size_t service, const CutSet& down, const Reading& reading) {
  const CompiledService& of = services_[service];
  const Inputs& inputs = inputs_of(service);
  if (inputs_[service].may_fail.empty()) find_what_may_fail(inputs_[service]);
  Parts up(inputs.support.size());
  for (std::size_t i = 0; i < up.size(); ++i) up[i] = reading.up(inputs.support[i]->id);
  Parts open = up & inputs.may_fail;
  if (enough_.size() == kMostEnough) enough_.clear();
  std::vector<std::uint32_t> conditions{static_cast<std::uint32_t>(service)};
  add_conditions(service, reading, conditions);
  std::vector<Parts>& enough = enough_[conditions];
  bool stood = false;
  for (const Parts& parts : enough) {
    if (!parts.is_subset_of(up)) continue;
    stood = true;
    open &= parts;
    if (open.none()) return {};
  }
  look_again(service, down, reading);
  if (!stood && !stands(asked_of(service), reading)) return {};
  CutSet critical;
  for (std::size_t i = open.find_first(); i != Parts::npos; i = open.find_next(i)) {
    const bool stands = stands_without(service, i);
    if (!stands) critical.push_back(static_cast<std::uint32_t>(inputs.support[i]->id));
    // What no longer sends any load makes room for others: there each is tried alone.
    if (stands && !of.with_load) {
      up.reset(i);
      if (enough.size() == kMostEnough) enough.clear();
      enough.push_back(thinned_to_enough(service, up, open, reading));
      open &= enough.back();
      up.set(i);
    }
    restore(service, {&i, 1}, reading);
  }
  return critical;
}

bool Cuts::stands_without(std::size_t service, std::size_t part) {
  change(model_.components[index(inputs_[service].support[part]->id)].signal, false);
  settle(service);
  return known_[index(asked_of(service))] == Known::stands;
}

void Cuts::restore(std::size_t service, std::span<const std::size_t> parts,
                   const Reading& reading) {
  for (const std::size_t part : parts) {
    pretend(static_cast<std::uint32_t>(inputs_[service].support[part]->id), false, reading);
  }
  settle(service);
}

/// Those first that are asked about, so that few of them are left.
Cuts::Parts Cuts::thinned_to_enough(std::size_t service, const Parts& up, const Parts& first,
                                    const Reading& reading) {
  Parts enough = up;
  std::vector<std::size_t> left_out;
  for (const Parts& some : {up & first, up - first}) {
    for (std::size_t i = some.find_first(); i != Parts::npos; i = some.find_next(i)) {
      if (stands_without(service, i)) {
        enough.reset(i);
        left_out.push_back(i);
      } else {
        restore(service, {&i, 1}, reading);
      }
    }
  }
  restore(service, left_out, reading);  // in one step: each asks anew how the service is
  return enough;
}

std::vector<std::string> cut_names(const Model& model, const CompiledService& service,
                                   const CutSet& cut) {
  std::vector<std::string> names;
  for (const std::uint32_t c : cut) {
    names.push_back(c < kWait         ? model.components[c].name
                    : c == kMisplaced ? kMisplacedRoles
                    : c == kAnyOfMany ? kManySets
                    : c == kNoHost    ? kWaitForHost
                    : c == kNoMembers ? kWaitForMembers
                                      : service.waits[c - kWait].what);
  }
  if (names.empty()) names.emplace_back(kLoadAlone);
  return names;
}

}  // namespace nines
