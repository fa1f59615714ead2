#include "studies/simulation/estimate/symmetric_shares.hpp"

#include <algorithm>
#include <cmath>

#include "topologies/compiling/symmetry.hpp"

namespace nines {
namespace {

/// In larger topologies, one component's share of the downtime is too small to matter.
constexpr std::size_t kMaxComponentsForAveraging = 2'000;

class SymmetricCauseShareAverager {
 public:
  SymmetricCauseShareAverager(const Topology& topology, const System& system) {
    for (const InterchangeableUnitSet& set : find_interchangeable_components(topology, system)) {
      for (const InterchangeableUnitSet::SymmetricUnit& unit : set.units) {
        interchangeable_set_by_component_[system.model->components[index(unit.components.front())]
                                              .name] = interchangeable_set_sizes_.size();
      }
      interchangeable_set_sizes_.push_back(set.units.size());
    }
    for (const TopologyComponent& c : topology.components) {
      if (c.has_network_role(NetworkRole::link)) link_names_.insert(c.name);
    }
  }

  void average(std::vector<CauseShare>& shares) const {
    std::map<SymmetrySignature, std::vector<Estimate*>> by_signature;
    for (CauseShare& entry : shares) {
      if (const auto signature = symmetry_signature_of(entry.causes))
        by_signature[*signature].push_back(&entry.share);
    }
    for (const auto& [signature, equivalent] : by_signature) {
      const auto count = static_cast<double>(equivalent.size());
      if (equivalent.size() < 2 || std::abs(count_combinations(signature) - count) > 0.5) continue;
      Estimate mean{0.0, 0.0, 0.0};
      for (const Estimate* e : equivalent) {
        mean = {mean.value + e->value / count, mean.low + e->low / count,
                mean.high + e->high / count};
      }
      const auto is_near = [&](const Estimate* e) {
        return std::abs(e->value - mean.value) <= mean.high - mean.low;
      };
      if (!std::ranges::all_of(equivalent, is_near)) continue;
      for (Estimate* e : equivalent) *e = mean;
    }
    std::ranges::stable_sort(shares, std::greater<>(),
                             [](const CauseShare& s) { return s.share.value; });
  }

 private:
  static constexpr std::size_t kNotInterchangeable = SIZE_MAX;
  /// Describes a cut set up to symmetry: how many of its causes come from each interchangeable set.
  using SymmetrySignature = std::map<std::pair<std::size_t, std::string>, std::size_t>;

  /// Returns nullopt if `causes` includes a link, which is tied to the components at its ends.
  std::optional<SymmetrySignature> symmetry_signature_of(const std::vector<Cause>& causes) const {
    SymmetrySignature signature;
    for (Cause cause : causes) {
      const std::string component = cause.has_element_as_subject() ? cause.subject : "";
      if (link_names_.contains(component)) return std::nullopt;
      const auto set = interchangeable_set_by_component_.find(component);
      const bool is_interchangeable = set != interchangeable_set_by_component_.end();
      if (is_interchangeable) cause.subject.clear();
      ++signature[{is_interchangeable ? set->second : kNotInterchangeable, key_of(cause)}];
    }
    return signature;
  }

  /// Returns the number of distinct combinations of components that have this signature.
  double count_combinations(const SymmetrySignature& signature) const {
    std::map<std::size_t, std::size_t> used;
    double combinations = 1.0;
    for (const auto& [key, multiplicity] : signature) {
      for (std::size_t i = 1; i <= multiplicity && key.first != kNotInterchangeable; ++i) {
        combinations *=
            static_cast<double>(interchangeable_set_sizes_[key.first] - used[key.first]++) /
            static_cast<double>(i);
      }
    }
    return combinations;
  }

  std::map<std::string, std::size_t> interchangeable_set_by_component_;
  std::vector<std::size_t> interchangeable_set_sizes_;
  std::set<std::string> link_names_;
};

}  // namespace

void average_symmetric_shares(const Topology& topology, const System& system,
                              Estimates& estimates) {
  // Hosts and guests are not really symmetric, because each guest starts on a particular host.
  const auto is_guest = [](const TopologyComponent& c) { return !c.candidate_hosts.empty(); };
  if (topology.components.size() > kMaxComponentsForAveraging ||
      std::ranges::any_of(topology.components, is_guest))
    return;
  const SymmetricCauseShareAverager averager(topology, system);
  for (ServiceEstimates& service : estimates.services) {
    averager.average(service.downtime_by_cause);
    averager.average(service.downtime_by_cut_set);
  }
}

}  // namespace nines
