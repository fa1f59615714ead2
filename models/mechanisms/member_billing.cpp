#include "models/mechanisms/member_billing.hpp"

#include <limits>

namespace nines {

void MemberBilling::add_member(const CompiledComponent& component, VariableId is_present,
                               TimerId start_timer) {
  if (component.running_cost_per_s > 0 || component.purchase_price > 0) {
    members_.push_back(
        {is_present, start_timer, component.running_cost_per_s, component.purchase_price});
  }
}

void MemberBilling::add_to_model(CompiledGroup& group, const std::string& name,
                                 ModelBuilder& model) {
  if (members_.empty()) return;
  constexpr double kUnlimited = std::numeric_limits<double>::infinity();
  group.accrued_cost = total_cost_ = model.add_fluid({name, 0.0, kUnlimited, 0.0});
  for (Member& member : members_) {
    if (!(member.purchase_price > 0)) continue;
    member.is_bought = model.add_variable(
        {name + "/" + std::to_string(group.member_purchase_prices.size()), 0, 1, 0});
    group.member_purchase_prices.emplace_back(member.is_bought, member.purchase_price);
  }
}

void MemberBilling::update_charges(ReactionContext& context) const {
  if (total_cost_ == kNone<FluidId>) return;
  double cost_per_s = 0.0;
  for (const Member& member : members_) {
    const bool is_charged =
        context.variable(member.is_present) != 0 || context.is_pending(member.start_timer);
    cost_per_s += is_charged ? member.cost_per_s : 0.0;
    const bool is_first_order = is_charged && member.is_bought != kNone<VariableId> &&
                                context.variable(member.is_bought) == 0;
    if (is_first_order) context.set(member.is_bought, 1);
  }
  if (context.inflow_per_s(total_cost_) != cost_per_s)
    context.set_flow_rate(total_cost_, cost_per_s);
}

}  // namespace nines
