#include "models/mechanisms/mistakes.hpp"

#include <algorithm>
#include <array>

#include "models/mechanisms/failing.hpp"

namespace nines {
namespace {

/// A person who has repaired a member, or worked on it, may have done something wrong.
class Mistakes final : public Reaction {
 public:
  struct Member {
    std::vector<ModeId> repaired;  ///< by people
    SignalId present = kNone<SignalId>;
    ModeId mistake{};
  };
  Mistakes(std::vector<Member> members, double share, bool strikes_all)
      : members_(std::move(members)), share_(share), strikes_all_(strikes_all) {}

  void wake(Context& context, Wake why) const override {
    for (const Member& member : members_) {
      if (!has_acted(context, why, member)) continue;
      if (context.choose(std::array{1.0 - share_, share_}) == 0) return;
      context.fail(member.mistake);  // first, for it has the blame
      for (const Member& other : members_) {
        if (strikes_all_) context.fail(other.mistake);
      }
      return;
    }
  }

  void declare(RandomSources& sources) const override {
    RandomSources::Chance chance{"human error", share_};
    for (const Member& member : members_) chance.fails.push_back(member.mistake);
    sources.chances.push_back(std::move(chance));
  }

 private:
  static bool has_acted(const Reading& r, Wake why, const Member& member) {
    if (member.present != kNone<SignalId> && why.is(member.present)) return r.value(member.present);
    return std::ranges::any_of(member.repaired,
                               [&](ModeId mode) { return why.is(mode) && !r.failed(mode); });
  }

  std::vector<Member> members_;
  double share_;
  bool strikes_all_;
};

}  // namespace

Parameter mistakes_key() {
  Parameter share = quantity("share", Dimension::fraction,
                             "Share of the repairs of members, and of the planned work on them, "
                             "that goes wrong.")
                        .needed();
  share.low_open = true;
  return record_of("mistakes",
                   {share,
                    word("strikes", {"member", "all"},
                         "Whom a mistake takes down: the member that was worked on, or all members "
                         "alike, as "
                         "the same wrong configuration does.")
                        .by_default("member", "what was worked on"),
                    law_of_time("takes", "Time until the mistake is found and undone.")
                        .needed()
                        .for_crews()},
                   "Mistakes of people. They come with what is done, not with time, and redundancy "
                   "does not "
                   "help where they strike all members.")
      .touching();
}

std::string mistake_name(const std::string& group) { return "mistake in " + group; }

Settings mode_by_mistake(const Settings& mistakes) {
  return mode_brought_about("people", mistakes.at("takes"));
}

void compile_mistakes(const CompiledGroup& group, const Settings& mistakes, ModelBuilder& model) {
  std::vector<Mistakes::Member> members;
  Watches watches;
  for (const CompiledGroup::Member& of : group.members) {
    const CompiledComponent& component = *of.component;
    Mistakes::Member member;
    member.present = component.present;
    watches.follow(member.present);
    for (const CompiledMode& mode : component.modes) {
      if (mode.name == mistake_name(group.name)) member.mistake = mode.id;
      if (!mode.brought_about) {
        member.repaired.push_back(mode.id);
        watches.modes.push_back(mode.id);
      }
    }
    model.govern(component.id);
    members.push_back(std::move(member));
  }
  model.reaction(group.name + "#mistakes",
                 std::make_unique<Mistakes>(std::move(members), mistakes.number("share"),
                                            mistakes.text("strikes") == "all"),
                 std::move(watches));
}

}  // namespace nines
