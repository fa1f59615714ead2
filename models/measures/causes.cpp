#include "models/measures/causes.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "models/mechanisms/failover/failover.hpp"

namespace nines {

std::uint32_t& AmountsById::slot_of(std::uint32_t id) {
  constexpr std::uint32_t kGoldenRatio = 0x9E3779B9U;
  const std::uint32_t hash = id * kGoldenRatio;
  std::size_t i = (std::uint64_t{hash} * slots_.size()) >> 32U;
  while (slots_[i] != 0 && entries_[slots_[i] - 1].first != id) i = (i + 1) & (slots_.size() - 1);
  return slots_[i];
}

double& AmountsById::operator[](std::uint32_t id) {
  if (2 * entries_.size() >= slots_.size()) {
    slots_.assign(std::max<std::size_t>(16, 2 * slots_.size()), 0);
    for (std::uint32_t i = 0; i < entries_.size(); ++i) slot_of(entries_[i].first) = i + 1;
  }
  std::uint32_t& slot = slot_of(id);
  if (slot == 0) {
    entries_.emplace_back(id, 0.0);
    slot = static_cast<std::uint32_t>(entries_.size());
  }
  return entries_[slot - 1].second;
}

void AmountsById::clear() {
  if (!entries_.empty()) std::ranges::fill(slots_, 0U);
  entries_.clear();
}

void AmountsById::sort() { std::sort(entries_.begin(), entries_.end()); }

RootCauseFinder::RootCauseFinder(const Model& model, const std::vector<CompiledService>& services,
                                 CutFinder& cut_finder)
    : model_(model),
      services_(services),
      cut_finder_(cut_finder),
      can_affect_by_service_(services.size()),
      fail_on_demand_mode_by_measure_(model.measure_names.size(), kNone<FailureModeId>) {
  for (std::size_t m = 0; m < model.measure_names.size(); ++m) {
    const std::string_view name = model.measure_names[m];
    if (!name.starts_with(kFailedOnDemandPrefix)) continue;
    const auto mode = std::find_if(model.failure_modes.begin(), model.failure_modes.end(),
                                   [&](const FailureMode& other) {
                                     return other.name == name.substr(kFailedOnDemandPrefix.size());
                                   });
    fail_on_demand_mode_by_measure_[m] =
        FailureModeId(static_cast<std::uint32_t>(mode - model.failure_modes.begin()));
  }
}

void RootCauseFinder::on_reward(const ObserverRunView& snapshot, MeasureId measure) {
  const FailureModeId mode = fail_on_demand_mode_by_measure_[index(measure)];
  if (mode != kNone<FailureModeId>)
    failed_promotions_.add(snapshot.time_s, {mode, model_.event_source(mode)});
}

std::uint32_t RootCauseFinder::find_cause(const ObserverRunView& snapshot, std::size_t service,
                                          std::uint32_t initial_cause, AttributedImpact impact) {
  const std::span<const ModeFailure> failed_promotions = failed_promotions_.at(snapshot.time_s);
  const std::span<const ModeFailure> faults = impact == AttributedImpact::ongoing_outage
                                                  ? std::span<const ModeFailure>()
                                                  : snapshot.simultaneous_failures;
  const auto is_other = [&](const ModeFailure& fault) {
    return static_cast<std::uint32_t>(fault.root_cause) != initial_cause;
  };
  if (std::none_of(faults.begin(), faults.end(), is_other) &&
      std::none_of(failed_promotions.begin(), failed_promotions.end(), is_other)) {
    return initial_cause;
  }
  std::vector<std::uint32_t>& root_faults = root_faults_;
  root_faults.clear();
  // The last event of this instant is not necessarily the reason why requests fail.
  if (impact != AttributedImpact::failed_requests ||
      std::all_of(faults.begin(), faults.end(), is_other)) {
    for_each_root_fault(initial_cause, [&](std::uint32_t root_fault, double) {
      root_faults.push_back(root_fault);
    });
  }
  down_.clear();
  cut_finder_.append_down_components(service, snapshot.state, down_);
  for (const std::span<const ModeFailure>& fault_list : {faults, failed_promotions}) {
    for (const ModeFailure& fault : fault_list) {
      const auto root_fault = static_cast<std::uint32_t>(fault.root_cause);
      if (std::find(root_faults.begin(), root_faults.end(), root_fault) != root_faults.end())
        continue;
      const auto component =
          static_cast<std::uint32_t>(model_.failure_modes[index(fault.mode)].component);
      if (!can_affect_service(service, component)) continue;
      if (fault_list.size() > kMaxIndividuallyTestedFaults ||
          contributes_to_impact(snapshot, service, down_, component, impact)) {
        root_faults.push_back(root_fault);
      }
    }
  }
  if (root_faults.empty()) return initial_cause;
  return root_faults.size() == 1 ? root_faults.front() : intern_combined_cause(root_faults);
}

std::uint32_t RootCauseFinder::find_further_failure(const ObserverRunView& snapshot,
                                                    std::uint32_t cause) const {
  const auto root = static_cast<std::uint32_t>(snapshot.root_cause);
  const bool is_failure =
      !snapshot.simultaneous_failures.empty() ||
      (root < model_.failure_modes.size() && snapshot.state.has_failed(FailureModeId(root)));
  if (!is_failure) return static_cast<std::uint32_t>(kNone<EventSourceId>);
  bool is_of_cause = false;
  for_each_root_fault(cause, [&](std::uint32_t fault, double) { is_of_cause |= fault == root; });
  return is_of_cause ? cause : root;
}

const std::vector<std::uint32_t>& RootCauseFinder::failed_modes(std::size_t service,
                                                                const StateView& state) {
  down_.clear();
  cut_finder_.append_down_components(service, state, down_);
  root_faults_.clear();
  for (const std::uint32_t c : down_) {
    const Component& component = model_.components[c];
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      if (state.has_failed(FailureModeId(m))) root_faults_.push_back(m);
    }
  }
  return root_faults_;
}

bool RootCauseFinder::contributes_to_impact(const ObserverRunView& snapshot, std::size_t service,
                                            const CutSet& down, std::uint32_t component,
                                            AttributedImpact impact) {
  if (cut_finder_.is_in_minimal_cut(service, down, component, snapshot.state)) return true;
  // Retest with the actual roles: the component may still be active, with no failover done yet.
  if (!no_failover_cut_finder_)
    no_failover_cut_finder_.emplace(model_, services_, CutFinder::RoleAssumption::actual);
  return no_failover_cut_finder_->is_in_minimal_cut(service, down, component, snapshot.state) ||
         (impact == AttributedImpact::failed_requests &&
          no_failover_cut_finder_->causes_failed_requests(service, component, snapshot.state));
}

bool RootCauseFinder::can_affect_service(std::size_t service, std::uint32_t component) {
  std::vector<bool>& support = can_affect_by_service_[service];
  if (support.empty()) {
    support.resize(model_.components.size());
    for (const CompiledComponent* relevant :
         services_[service].relevant_components.in_name_order()) {
      support[index(relevant->id)] = true;
    }
  }
  return support[component];
}

std::uint32_t RootCauseFinder::intern_combined_cause(std::vector<std::uint32_t>& root_faults) {
  std::sort(root_faults.begin(), root_faults.end());
  const auto next_id = kFirstCombinedCauseId + static_cast<std::uint32_t>(combined_causes_.size());
  std::uint32_t& id = combined_causes_[root_faults];
  if (id == 0) id = next_id;
  return id;
}

void RootCauseFinder::split_by_root_fault(const AmountsById& by_cause,
                                          AmountsById& by_fault) const {
  by_fault.clear();
  combined_amounts_.clear();
  for (const auto& [cause, amount] : by_cause) {
    if (is_combined_cause(cause)) {
      combined_amounts_.emplace_back(cause, amount);
    } else {
      by_fault[cause] += amount;
    }
  }
  // The ids of combined causes depend on this thread's earlier runs. The order of sums must not.
  std::ranges::sort(combined_amounts_, [&](const auto& a, const auto& b) {
    return faults_of_combined_cause(a.first) < faults_of_combined_cause(b.first);
  });
  for (const auto& [cause, amount] : combined_amounts_) {
    for_each_root_fault(cause, [&, total = amount](std::uint32_t root_fault, double share) {
      by_fault[root_fault] += share * total;
    });
  }
  by_fault.sort();
}

AmountsById RootCauseFinder::split_by_root_fault(const AmountsById& by_cause) const {
  AmountsById by_fault;
  split_by_root_fault(by_cause, by_fault);
  return by_fault;
}

}  // namespace nines
