// Rent: what members cost that come and go: their price when they first come, and their running
// cost while they are there.
#pragma once

#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

/// A part of the reaction that brings members and takes them away.
class Rent {
 public:
  /// `starts`: while this timer is pending the member is paid for, too.
  void add(const CompiledComponent& component, CellId there, TimerId starts);
  /// To be called when all are added, once; nothing is followed where nobody has a price.
  void open(CompiledGroup& group, const std::string& name, ModelBuilder& model);
  /// To be called when who is there may have changed.
  void pay(Context& context) const;

 private:
  struct Member {
    CellId there{};
    TimerId starts{};
    double per_s = 0.0;
    double price = 0.0;
    CellId bought = kNone<CellId>;  ///< kNone: the member has no purchase price
  };
  std::vector<Member> members_;  ///< that have a price
  FluidId sum_ = kNone<FluidId>;
};

}  // namespace nines
