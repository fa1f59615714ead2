#include "models/mechanisms/domains.hpp"

#include <memory>

namespace nines {
namespace {

class RestartAfterDomainOutage final : public Reaction {
 public:
  RestartAfterDomainOutage(ComponentId component, SignalId domains_up)
      : component_(component), domains_up_(domains_up) {}
  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::signal && context.value(domains_up_)) context.restart(component_);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  ComponentId component_;
  SignalId domains_up_;
};

class CommonCauseFailure final : public Reaction {
 public:
  CommonCauseFailure(ModeId shock, ModeId member_mode, ComponentId component, double probability)
      : shock_(shock),
        member_mode_(member_mode),
        component_(component),
        probability_(probability) {}
  void wake(Context& context, Wake why) const override {
    if (why.by != Wake::By::mode || !context.has_failed(shock_) || !context.is_up(component_))
      return;
    const double weights[] = {probability_, 1.0 - probability_};
    if (probability_ >= 1.0 || context.choose(weights) == 0) context.fail(member_mode_);
  }

  void declare_randomness(RandomSources& sources) const override {
    // Declared even with probability 1, because the entry links the shock to the member's repair.
    sources.adverse_outcomes.push_back({"strike", probability_, {}, {member_mode_}, shock_});
  }

 private:
  ModeId shock_;
  ModeId member_mode_;
  ComponentId component_;
  double probability_;
};

}  // namespace

void compile_domain_restart(const CompiledComponent& member, ModelBuilder& model) {
  if (!member.has_restart || member.domains_up == kNone<SignalId>) return;
  model.add_reaction(member.name + "#power",
                     std::make_unique<RestartAfterDomainOutage>(member.id, member.domains_up),
                     {{member.domains_up}, {}});
}

void compile_common_cause_failure(const CompiledMode& shock, const std::string& shock_name,
                                  const CompiledComponent& member, ModelBuilder& model) {
  for (const CompiledMode& mode : member.modes) {
    if (mode.name != shock.common_cause_mode) continue;
    model.mark_controlled(member.id);
    // One reaction per member, so that a member's random numbers do not depend on the domain size.
    model.add_reaction(shock_name + "#strikes/" + member.name,
                       std::make_unique<CommonCauseFailure>(shock.id, mode.id, member.id,
                                                            shock.common_cause_probability),
                       {{}, {shock.id}});
  }
}

}  // namespace nines
