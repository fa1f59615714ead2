// A cache beside what it saves work: reads that it has go no further. What it loses with a member
// goes on until that is back and warm.
#include <memory>

#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

/// A member is cold when it comes back, and warm after a while.
class Warmth final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    CellId warm{};
    TimerId warming{};
  };
  struct Plan {
    std::vector<Member> members;
    LawId warm_up{};
  };
  explicit Warmth(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& c, Wake why) const override {
    for (const Member& member : plan_.members) {
      if (!c.value(member.usable)) {
        c.cancel(member.warming);
        c.set(member.warm, 0);
      } else if (why.is(member.warming)) {
        c.set(member.warm, 1);
      } else if (c.cell(member.warm) == 0 && !c.pending(member.warming)) {
        c.start(member.warming, plan_.warm_up);
      }
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("warm-up", plan_.warm_up);
  }

 private:
  Plan plan_;
};

}  // namespace

Policy cache_policy() {
  Policy policy;
  policy.record = {"cache",
                   "A cache: it answers the reads that it holds. All other reads go on to the next "
                   "group, also those that a lost member held. The service is up while the groups "
                   "behind the cache are up; hits are served without them, too.",
                   {}};
  std::vector<Parameter>& keys = policy.record.parameters;
  keys = keys_without_detection();
  keys.push_back(
      quantity(
          "hit_ratio", Dimension::fraction,
          "Share of the reads that the cache answers. Each member holds its share of the keys.")
          .needed()
          .above_zero());
  keys.push_back(law_of_time("warm_up",
                             "Time that a member needs to fill again after a failure. It has no "
                             "hits meanwhile.")
                     .by_default("0s", "a cache that is filled at once"));
  policy.beside = true;
  policy.members_may_leave = true;
  policy.reads_apart = [](const Settings&, std::size_t) { return true; };
  policy.prepare = [](CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
    group.hit_ratio = settings.number("hit_ratio");
    for (CompiledGroup::Member& member : group.members) {
      member.warm = model.cell({group.name + "/" + member.name() + "/warm", 0, 1, 1});
      member.has_caught_up = model.flag(member.warm);
    }
  };
  policy.react = [](CompiledGroup& group, const GroupView&, const Settings& settings,
                    ModelBuilder& model) {
    Warmth::Plan plan;
    Watches watches;
    plan.warm_up = model.law(settings.law("warm_up"));
    for (const CompiledGroup::Member& member : group.members) {
      plan.members.push_back({member.usable, member.warm,
                              model.timer(group.name + "/" + member.name() + "/warming",
                                          member.name() + " of " + group.name + " is warm")});
      watches.follow(member.usable);
    }
    model.reaction(group.name + "#cache", std::make_unique<Warmth>(std::move(plan)),
                   std::move(watches));
  };
  policy.check = [](const Rules& rules) { rules.of_components(); };
  return policy;
}

}  // namespace nines
