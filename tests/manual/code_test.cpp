// Tests the example measure and policy of the manual: all_up.cpp and all_of.cpp.
#include "engine/contract/what_if_state.hpp"
#include "models/measures/state_measures.hpp"
#include "models/policies/policy.hpp"
#include "tests/support/support.hpp"

namespace nines {

StateMeasure all_up();
Policy all_of_policy();

namespace test::code_test {
namespace {

TEST(Manual, ExampleMeasureDetectsAFailedSpare) {
  const auto system =
      compile(topology_from_yaml("nines: 1\ncomponents:\n  u: {kind: client}\n"
                                 "  n-[1..2]: {kind: node, failures: {f: {mttf: 1y, mttr: 1h}}}\n"
                                 "groups: {g: {policy: active_active, members: n-*}}\n"
                                 "services: {s: {from: u, through: g}}\n"));
  const auto probe = all_up().make_probe(*system->model, system->services);
  WhatIfState state(*system->model);
  EXPECT_EQ(probe->evaluate(0, state), (ComponentValues{{kWholeService, 1.0}}));
  state.set_down(system->groups[0].members[1].component->id, true);
  EXPECT_EQ(probe->evaluate(0, state), (ComponentValues{{kWholeService, 0.0}}));
}

TEST(Manual, ExamplePolicyRequiresAllMembers) {
  CompiledGroup group;
  group.members.resize(3);
  ModelBuilder model;
  all_of_policy().prepare(group, {}, model);
  EXPECT_EQ(group.min_healthy, 3);
}

}  // namespace
}  // namespace test::code_test
}  // namespace nines
