// State measures of autoscaling: the number of members, and the time spent at the scaling limit.
#include <algorithm>

#include "models/compiled/serving.hpp"
#include "models/measures/state_measures.hpp"

namespace nines {
namespace {

/// Base of the probes that apply only to services with an autoscaled group.
class AutoscalingProbe : public StateProbe {
 public:
  explicit AutoscalingProbe(const std::vector<CompiledService>& services) : services_(services) {}
  bool applies_to(const CompiledService& service) const override {
    return std::any_of(service.group_usages.begin(), service.group_usages.end(),
                       [](const auto& usage) { return usage.first->autoscaling.has_value(); });
  }

 protected:
  const std::vector<CompiledService>& services_;
};

class MemberCountProbe final : public AutoscalingProbe {
 public:
  using AutoscalingProbe::AutoscalingProbe;

  const ComponentValues& evaluate(std::size_t service, const StateView& state) override {
    values_.assign(1, {kWholeService, 0.0});
    for (const auto& [group, first] : services_[service].group_usages) {
      if (!group->autoscaling) continue;
      for (const CompiledGroup::Member& member : group->members) {
        values_.front().second += state.value(member.component->is_present) ? 1.0 : 0.0;
      }
    }
    return values_;
  }

 private:
  ComponentValues values_;
};

class ScalingLimitProbe final : public AutoscalingProbe {
 public:
  using AutoscalingProbe::AutoscalingProbe;

  const ComponentValues& evaluate(std::size_t service_index, const StateView& state) override {
    values_.assign(1, {kWholeService, 0.0});
    const CompiledService& service = services_[service_index];
    for (const auto& [group, first] : service.group_usages) {
      if (!group->autoscaling) continue;
      const double demand = GroupUsage::read(state, service.evaluation, first).demand;
      const bool at_max_size =
          state.cell(group->autoscaling->desired_size) == group->autoscaling->max_size;
      if (at_max_size && demand > group->autoscaling->max_tolerated_load)
        values_.front().second = 1.0;
    }
    return values_;
  }

 private:
  ComponentValues values_;
};

}  // namespace

StateMeasure mean_member_count() {
  return {{"members", "Number of members that scaling keeps, on average.", Measure::Kind::amount},
          [](const Model&, const std::vector<CompiledService>& services) {
            return std::make_unique<MemberCountProbe>(services);
          }};
}

StateMeasure time_at_scaling_limit() {
  return {{"time_at_scaling_limit",
           "Share of the time in which the load asks for more members than scaling may add.",
           Measure::Kind::share},
          [](const Model&, const std::vector<CompiledService>& services) {
            return std::make_unique<ScalingLimitProbe>(services);
          }};
}

}  // namespace nines
