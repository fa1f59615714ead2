#include "models/mechanisms/failures/replacement.hpp"

namespace nines {
namespace {

/// Resets the wear-out age after a replacement, and the replacement clock after a renewing repair.
class AgeReplacement final : public Reaction {
 public:
  AgeReplacement(FailureModeId wear_out_mode, FailureModeId replacement_mode,
                 bool repair_resets_age)
      : wear_out_mode_(wear_out_mode),
        replacement_outage_mode_(replacement_mode),
        repair_resets_age_(repair_resets_age) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.is(replacement_outage_mode_) && !context.has_failed(replacement_outage_mode_))
      context.reset_age(wear_out_mode_);
    if (why.is(wear_out_mode_) && !context.has_failed(wear_out_mode_) && repair_resets_age_)
      context.reset_age(replacement_outage_mode_);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  FailureModeId wear_out_mode_;
  FailureModeId replacement_outage_mode_;
  bool repair_resets_age_;
};

/// Resets the age of a component whenever it is bought again.
class EndOfLifeRenewal final : public Reaction {
 public:
  struct Config {
    std::vector<FailureModeId> modes;
    VariableId is_bought{};  ///< kNone: bought before the run starts
    TimerId timer{};
    DistributionId remaining_life{};
    DistributionId lifetime{};
  };
  explicit EndOfLifeRenewal(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.is(config_.timer)) {
      for (const FailureModeId mode : config_.modes) context.reset_age(mode);
      context.start(config_.timer, config_.lifetime);
    } else if (!context.is_pending(config_.timer) && (config_.is_bought == kNone<VariableId> ||
                                                      context.variable(config_.is_bought) != 0)) {
      context.start(config_.timer, config_.remaining_life);
    }
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  Config config_;
};

}  // namespace

Parameter age_replacement_key() {
  return map_of(
             "replaced",
             {quantity(
                  "after", Dimension::duration,
                  "Operating time after which the part is replaced, if it has not already failed.")
                  .labelled("wait")
                  .required()
                  .above_zero(),
              random_time_key("takes", "How long the component is down during the replacement.")
                  .labelled("duration", "time taken")
                  .required(),
              quantity("cost", Dimension::money, "Cost of each replacement.")},
             "Preventive replacement of the part that fails in this mode. Replacement helps only "
             "if the part wears out, for example if its time to failure is Weibull with a shape "
             "above 1.")
      .labelled("replacement")
      .operator_or_load_event();
}

FailureModeSpec make_replacement_outage_mode(const std::string& wear_out_mode_name,
                                             const AgeReplacementSpec& replaced, double age_s) {
  FailureModeSpec spec;
  spec.name = wear_out_mode_name + " replaced";
  spec.lifetime = deterministic(*replaced.after_s);
  spec.repair_time = *replaced.takes;
  spec.cause_category = {"planned work"};
  spec.initial_age_s = age_s;
  spec.renewal_cycle_s = *replaced.after_s;
  return spec;
}

void compile_age_replacement(const CompiledComponent& component, FailureModeId wear_out_mode,
                             FailureModeId replacement_mode, bool repair_resets_age,
                             ModelBuilder& model) {
  WatchList watches;
  watches.failure_modes = {wear_out_mode, replacement_mode};
  model.allow_reaction_control(component.id);
  model.add_reaction(
      component.name + "/" + component.failure_modes.back().name + "#replacement",
      std::make_unique<AgeReplacement>(wear_out_mode, replacement_mode, repair_resets_age),
      std::move(watches));
}

void compile_end_of_life_renewal(const CompiledComponent& component,
                                 std::vector<FailureModeId> modes, VariableId is_bought,
                                 ModelBuilder& model) {
  EndOfLifeRenewal::Config config{
      std::move(modes), is_bought,
      model.add_timer(component.name + "/end of life",
                      Message("{} is bought again", component.name)),
      model.add_distribution(deterministic(component.asset.remaining_life_s())),
      model.add_distribution(deterministic(component.asset.lifetime_s.value()))};
  WatchList watches;
  if (is_bought != kNone<VariableId>) watches.variables = {is_bought};
  model.allow_reaction_control(component.id);
  model.add_reaction(component.name + "#end of life",
                     std::make_unique<EndOfLifeRenewal>(std::move(config)), std::move(watches));
}

}  // namespace nines
