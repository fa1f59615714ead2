#include "models/mechanisms/member_billing.hpp"

#include <limits>

namespace nines {

void MemberBilling::add_member(const CompiledComponent& component, VariableId is_present,
                               TimerId start_timer) {
  if (component.running_cost_per_s > 0 || component.asset.may_be_bought()) {
    members_.push_back(
        {is_present, start_timer, component.running_cost_per_s, component.asset, {component.id}});
  }
}

void MemberBilling::add_to_model(CompiledGroup& group, const std::string& name,
                                 ModelBuilder& model) {
  if (members_.empty()) return;
  constexpr double kUnlimited = std::numeric_limits<double>::infinity();
  group.accrued_cost = total_cost_ = model.add_fluid({name, 0.0, kUnlimited, 0.0});
  std::size_t purchase_count = 0;
  for (Member& member : members_) {
    if (member.asset.may_be_bought()) {
      const std::string member_name = name + "/" + std::to_string(purchase_count++);
      member.bill.is_bought = model.add_variable({member_name, 0, 1, 0});
      if (member.asset.lifetime_s)
        member.bill.time_owned_s = model.add_fluid({member_name + "/owned", 0.0, kUnlimited, 0.0});
    }
    group.billed_members.push_back(member.bill);
  }
}

void MemberBilling::update_charges(ReactionContext& context) const {
  if (total_cost_ == kNone<FluidId>) return;
  double cost_per_s = 0.0;
  for (const Member& member : members_) {
    const bool is_charged =
        context.variable(member.is_present) != 0 || context.is_pending(member.start_timer);
    cost_per_s += is_charged ? member.cost_per_s : 0.0;
    const CompiledGroup::BilledMember& bill = member.bill;
    const bool is_first_order =
        is_charged && bill.is_bought != kNone<VariableId> && context.variable(bill.is_bought) == 0;
    if (!is_first_order) continue;
    context.set(bill.is_bought, 1);
    if (bill.time_owned_s != kNone<FluidId>) context.set_flow_rate(bill.time_owned_s, 1.0);
  }
  if (context.inflow_per_s(total_cost_) != cost_per_s)
    context.set_flow_rate(total_cost_, cost_per_s);
}

}  // namespace nines
