// Costs of members that autoscaling or provisioning adds and removes: the purchase price when a
// member is first ordered, and the running cost while it is starting or present.
#pragma once

#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

/// Accumulates the costs of a group's members. It is part of the reaction that scales the group.
class MemberBilling {
 public:
  /// Registers a member, which is charged while it is present or `start_timer` is pending.
  void add_member(const CompiledComponent& component, CellId is_present, TimerId start_timer);
  /// Creates the cost fluid and purchase cells, if any member has a cost. Call after `add_member`.
  void compile(CompiledGroup& group, const std::string& name, ModelBuilder& model);
  /// Updates the cost rate and the purchases. Call whenever members may have been added or removed.
  void update_charges(Context& context) const;

 private:
  struct Member {
    CellId is_present{};
    TimerId start_timer{};
    double cost_per_s = 0.0;
    double purchase_price = 0.0;
    CellId is_bought = kNone<CellId>;  ///< kNone: the member has no purchase price
  };
  std::vector<Member> members_;  ///< only members with a running cost or a purchase price
  FluidId total_cost_ = kNone<FluidId>;
};

}  // namespace nines
