#include "models/measures/causes.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "models/mechanisms/failover.hpp"

namespace nines {
CauseFinder::CauseFinder(const Model& model, const std::vector<CompiledService>& services,
                         CutFinder& cut_finder)
    : model_(model),
      services_(services),
      cut_finder_(cut_finder),
      support_(services.size()),
      refusal_modes_(model.measure_names.size(), kNone<ModeId>) {
  for (std::size_t m = 0; m < model.measure_names.size(); ++m) {
    const std::string_view name = model.measure_names[m];
    if (!name.starts_with(kFailedOnDemandPrefix)) continue;
    const auto mode = std::find_if(model.modes.begin(), model.modes.end(), [&](const Mode& other) {
      return other.name == name.substr(kFailedOnDemandPrefix.size());
    });
    refusal_modes_[m] = ModeId(static_cast<std::uint32_t>(mode - model.modes.begin()));
  }
}

void CauseFinder::on_reward(const Snapshot& snapshot, MeasureId measure) {
  const ModeId mode = refusal_modes_[index(measure)];
  if (mode != kNone<ModeId>) failed_promotions_.add(snapshot.time_s, {mode, model_.slot(mode)});
}

std::uint32_t CauseFinder::find_cause(const Snapshot& snapshot, std::size_t service,
                                      std::uint32_t initial_cause, Harm harm) {
  const std::span<const ModeFailure> failed_promotions = failed_promotions_.at(snapshot.time_s);
  const std::span<const ModeFailure> faults =
      harm == Harm::ongoing_outage ? std::span<const ModeFailure>() : snapshot.failures;
  const auto is_other = [&](const ModeFailure& fault) {
    return static_cast<std::uint32_t>(fault.root_cause) != initial_cause;
  };
  if (std::none_of(faults.begin(), faults.end(), is_other) &&
      std::none_of(failed_promotions.begin(), failed_promotions.end(), is_other)) {
    return initial_cause;
  }
  std::vector<std::uint32_t> slots;
  // The last event of this instant is not necessarily the reason why requests fail.
  if (harm != Harm::failed_requests || std::all_of(faults.begin(), faults.end(), is_other)) {
    for_each_root(initial_cause, [&](std::uint32_t slot, double) { slots.push_back(slot); });
  }
  const CutSet down = cut_finder_.down_components(service, snapshot.state);
  for (const std::span<const ModeFailure>& fault_list : {faults, failed_promotions}) {
    for (const ModeFailure& fault : fault_list) {
      const auto slot = static_cast<std::uint32_t>(fault.root_cause);
      if (std::find(slots.begin(), slots.end(), slot) != slots.end()) continue;
      const auto component = static_cast<std::uint32_t>(model_.modes[index(fault.mode)].component);
      if (!is_in_support(service, component)) continue;
      if (fault_list.size() > kMaxTestedFaults ||
          contributes(snapshot, service, down, component, harm)) {
        slots.push_back(slot);
      }
    }
  }
  if (slots.empty()) return initial_cause;
  return slots.size() == 1 ? slots.front() : intern_set(std::move(slots));
}

bool CauseFinder::contributes(const Snapshot& snapshot, std::size_t service, const CutSet& down,
                              std::uint32_t component, Harm harm) {
  if (cut_finder_.is_in_minimal_cut(service, down, component, snapshot.state)) return true;
  // The component may still hold a role that another member could take over but has not.
  if (!actual_role_finder_)
    actual_role_finder_.emplace(model_, services_, CutFinder::RoleAssumption::actual);
  return actual_role_finder_->is_in_minimal_cut(service, down, component, snapshot.state) ||
         (harm == Harm::failed_requests &&
          actual_role_finder_->causes_failed_requests(service, down, component, snapshot.state));
}

bool CauseFinder::is_in_support(std::size_t service, std::uint32_t component) {
  std::vector<bool>& support = support_[service];
  if (support.empty()) {
    support.resize(model_.components.size());
    for (const CompiledComponent* part : services_[service].support.in_name_order()) {
      support[index(part->id)] = true;
    }
  }
  return support[component];
}

std::uint32_t CauseFinder::intern_set(std::vector<std::uint32_t> slots) {
  std::sort(slots.begin(), slots.end());
  const auto it = std::find(sets_.begin(), sets_.end(), slots);
  const auto set_index = static_cast<std::uint32_t>(it - sets_.begin());
  if (it == sets_.end()) sets_.push_back(std::move(slots));
  return kFirstSet + set_index;
}

}  // namespace nines
