// Look-aside cache policy: hits do not reach the groups behind the cache. The reads of a failed
// member miss until that member is back and warm.
#include <memory>

#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

/// Keeps a recovered cache member cold until its warm-up time has passed.
class CacheWarmUp final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    CellId is_warm{};
    TimerId warm_up_timer{};
  };
  struct Plan {
    std::vector<Member> members;
    DistributionId warm_up_time{};
  };
  explicit CacheWarmUp(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    for (const Member& member : plan_.members) {
      if (!context.value(member.usable)) {
        context.cancel(member.warm_up_timer);
        context.set(member.is_warm, 0);
      } else if (why.is(member.warm_up_timer)) {
        context.set(member.is_warm, 1);
      } else if (context.cell(member.is_warm) == 0 && !context.is_pending(member.warm_up_timer)) {
        context.start(member.warm_up_timer, plan_.warm_up_time);
      }
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("warm-up", plan_.warm_up_time);
  }

 private:
  Plan plan_;
};

}  // namespace

Policy cache_policy() {
  Policy policy;
  policy.schema = {"cache",
                   "A cache: it answers the reads that it holds. All other reads go on to the next "
                   "group, also those that a lost member held. The service is up while the groups "
                   "behind the cache are up; hits are served without them, too.",
                   {}};
  std::vector<Parameter>& keys = policy.schema.parameters;
  keys = keys_without_detection();
  keys.push_back(
      quantity(
          "hit_ratio", Dimension::fraction,
          "Share of the reads that the cache answers. Each member holds its share of the keys.")
          .required()
          .above_zero());
  keys.push_back(random_time("warm_up",
                             "Time that a member needs to fill again after a failure. It has no "
                             "hits meanwhile.")
                     .by_default("0s", "a cache that is filled at once"));
  policy.is_look_aside = true;
  policy.allows_maintenance = true;
  policy.separates_reads = [](const Settings&, std::size_t) { return true; };
  policy.prepare = [](CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
    group.hit_ratio = settings.number("hit_ratio");
    for (CompiledGroup::Member& member : group.members) {
      member.cache_warm = model.add_cell({group.name + "/" + member.name() + "/warm", 0, 1, 1});
      member.has_caught_up = model.nonzero_signal(member.cache_warm);
    }
  };
  policy.add_reactions = [](CompiledGroup& group, const PolicyInputs&, const Settings& settings,
                            ModelBuilder& model) {
    CacheWarmUp::Plan plan;
    WatchList watches;
    plan.warm_up_time = model.add_distribution(settings.distribution("warm_up"));
    for (const CompiledGroup::Member& member : group.members) {
      plan.members.push_back({member.usable, member.cache_warm,
                              model.add_timer(group.name + "/" + member.name() + "/warming",
                                              member.name() + " of " + group.name + " is warm")});
      watches.add_signal(member.usable);
    }
    model.add_reaction(group.name + "#cache", std::make_unique<CacheWarmUp>(std::move(plan)),
                       std::move(watches));
  };
  policy.validate = [](const GroupValidator& validator) { validator.require_components(); };
  return policy;
}

}  // namespace nines
