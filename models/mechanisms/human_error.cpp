#include "models/mechanisms/human_error.hpp"

#include <algorithm>
#include <array>

#include "models/mechanisms/failure_modes.hpp"

namespace nines {
namespace {

/// After each repair or maintenance of a member, may fail that member or the whole group.
class HumanError final : public Reaction {
 public:
  struct Member {
    std::vector<ModeId> repaired_modes;  ///< failure modes whose repair can go wrong
    SignalId in_service = kNone<SignalId>;
    ModeId error_mode{};
  };
  HumanError(std::vector<Member> members, double probability, bool affects_all)
      : members_(std::move(members)), probability_(probability), affects_all_(affects_all) {}

  void wake(Context& context, Wake why) const override {
    for (const Member& member : members_) {
      if (!was_just_worked_on(context, why, member)) continue;
      if (context.choose(std::array{1.0 - probability_, probability_}) == 0) return;
      context.fail(member.error_mode);  // first, so that the outage is attributed to this member
      for (const Member& other : members_) {
        if (affects_all_) context.fail(other.error_mode);
      }
      return;
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    RandomSources::AdverseOutcome chance{"human error", probability_};
    for (const Member& member : members_) chance.failed_modes.push_back(member.error_mode);
    sources.adverse_outcomes.push_back(std::move(chance));
  }

 private:
  static bool was_just_worked_on(const StateView& state, Wake why, const Member& member) {
    if (member.in_service != kNone<SignalId> && why.is(member.in_service))
      return state.value(member.in_service);
    return std::ranges::any_of(member.repaired_modes, [&](ModeId mode) {
      return why.is(mode) && !state.has_failed(mode);
    });
  }

  std::vector<Member> members_;
  double probability_;
  bool affects_all_;
};

}  // namespace

Parameter human_error_key() {
  Parameter share = quantity("share", Dimension::fraction,
                             "Share of the repairs of members, and of the planned work on them, "
                             "that goes wrong.")
                        .required();
  share.min_exclusive = true;
  return map_of("mistakes",
                {share,
                 keyword("strikes", {"member", "all"},
                         "Whom a mistake takes down: the member that was worked on, or all members "
                         "alike, as "
                         "the same wrong configuration does.")
                     .by_default("member", "what was worked on"),
                 random_time("takes", "Time until the mistake is found and undone.")
                     .required()
                     .allow_crew()},
                "Mistakes of people. They come with what is done, not with time, and redundancy "
                "does not "
                "help where they strike all members.")
      .non_failure_event();
}

std::string human_error_mode_name(const std::string& group) { return "mistake in " + group; }

Settings human_error_mode_settings(const Settings& settings) {
  return induced_mode_settings("people", settings.at("takes"));
}

void compile_human_error(const CompiledGroup& group, const Settings& settings,
                         ModelBuilder& model) {
  std::vector<HumanError::Member> members;
  WatchList watches;
  for (const CompiledGroup::Member& group_member : group.members) {
    const CompiledComponent& component = *group_member.component;
    HumanError::Member member;
    member.in_service = component.in_service;
    watches.add_signal(member.in_service);
    for (const CompiledMode& mode : component.modes) {
      if (mode.name == human_error_mode_name(group.name)) member.error_mode = mode.id;
      if (!mode.human_caused) {
        member.repaired_modes.push_back(mode.id);
        watches.modes.push_back(mode.id);
      }
    }
    model.mark_controlled(component.id);
    members.push_back(std::move(member));
  }
  model.add_reaction(group.name + "#mistakes",
                     std::make_unique<HumanError>(std::move(members), settings.number("share"),
                                                  settings.text("strikes") == "all"),
                     std::move(watches));
}

}  // namespace nines
