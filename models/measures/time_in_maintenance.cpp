// Time in maintenance: a member is out of service as planned, which reduces redundancy.
#include <algorithm>

#include "models/measures/state_measures.hpp"

namespace nines {
namespace {

class MaintenanceProbe final : public StateProbe {
 public:
  explicit MaintenanceProbe(const std::vector<CompiledService>& services) {
    for (const CompiledService& service : services)
      maintained_.push_back(maintained_components(service));
  }

  bool applies_to(const CompiledService& service) const override {
    return !maintained_components(service).empty();
  }

  const ComponentValues& evaluate(std::size_t service, const StateView& state) override {
    values_.assign(1, {kWholeService, 0.0});
    for (const CompiledComponent* component : maintained_[service]) {
      if (state.value(component->in_service)) continue;
      values_.front().second = 1.0;
      values_.emplace_back(static_cast<std::uint32_t>(component->id), 1.0);
    }
    return values_;
  }

 private:
  /// Returns the components of the support that maintenance can take out of service.
  static SupportSet::ComponentList maintained_components(const CompiledService& service) {
    SupportSet::ComponentList components = service.support.in_name_order();
    std::erase_if(components,
                  [](const auto* component) { return component->in_service == kNone<SignalId>; });
    return components;
  }

  std::vector<SupportSet::ComponentList> maintained_;  ///< by service
  ComponentValues values_;
};

}  // namespace

StateMeasure time_in_maintenance() {
  return {
      {"time_in_work", "Share of the time in which a member is away for planned work, and which.",
       Measure::Kind::share},
      [](const Model&, const std::vector<CompiledService>& services) {
        return std::make_unique<MaintenanceProbe>(services);
      }};
}

}  // namespace nines
