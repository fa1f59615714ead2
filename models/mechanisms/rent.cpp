#include "models/mechanisms/rent.hpp"

#include <limits>

namespace nines {

void Rent::add(const CompiledComponent& component, CellId there, TimerId starts) {
  if (component.rent_per_s > 0 || component.price > 0) {
    members_.push_back({there, starts, component.rent_per_s, component.price});
  }
}

void Rent::open(CompiledGroup& group, const std::string& name, ModelBuilder& model) {
  if (members_.empty()) return;
  constexpr double kNoBound = std::numeric_limits<double>::infinity();
  group.rent = sum_ = model.fluid({name, 0.0, kNoBound, 0.0});
  for (Member& member : members_) {
    if (!(member.price > 0)) continue;
    member.bought = model.cell({name + "/" + std::to_string(group.purchases.size()), 0, 1, 0});
    group.purchases.emplace_back(member.bought, member.price);
  }
}

void Rent::pay(Context& context) const {
  if (sum_ == kNone<FluidId>) return;
  double per_s = 0.0;
  for (const Member& member : members_) {
    const bool paid = context.cell(member.there) != 0 || context.pending(member.starts);
    per_s += paid ? member.per_s : 0.0;
    const bool buys = paid && member.bought != kNone<CellId> && context.cell(member.bought) == 0;
    if (buys) context.set(member.bought, 1);
  }
  if (context.inflow(sum_) != per_s) context.flow(sum_, per_s);
}

}  // namespace nines
