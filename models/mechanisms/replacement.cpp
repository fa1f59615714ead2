#include "models/mechanisms/replacement.hpp"

namespace nines {
namespace {

/// Resets the part's age after a replacement, and the replacement clock after a renewing repair.
class AgeReplacement final : public Reaction {
 public:
  AgeReplacement(ModeId part_mode, ModeId replacement_mode, bool repair_renews)
      : part_mode_(part_mode), replacement_mode_(replacement_mode), repair_renews_(repair_renews) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(replacement_mode_) && !context.has_failed(replacement_mode_))
      context.renew(part_mode_);
    if (why.is(part_mode_) && !context.has_failed(part_mode_) && repair_renews_)
      context.renew(replacement_mode_);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  ModeId part_mode_;
  ModeId replacement_mode_;
  bool repair_renews_;
};

}  // namespace

Parameter replaced_key() {
  return map_of(
             "replaced",
             {quantity(
                  "after", Dimension::duration,
                  "Operating time after which the part is replaced, if it has not failed before.")
                  .required()
                  .above_zero(),
              random_time("takes", "Time for which the component is down for the replacement.")
                  .required(),
              quantity("cost", Dimension::money, "Price of a replacement.")},
             "Replacement of the part that fails in this mode before it does. It pays where parts "
             "wear "
             "out: with a Weibull law of a shape above 1.")
      .non_failure_event();
}

ModeSpec make_replacement_mode(const std::string& part_name, const Settings& replaced,
                               double age_s) {
  ModeSpec spec;
  spec.name = part_name + " replaced";
  spec.lifetime = deterministic(replaced.number("after"));
  spec.repair_time = replaced.distribution("takes");
  spec.cause_category = "planned work";
  spec.initial_age_s = age_s;
  return spec;
}

void compile_replacement(const CompiledComponent& component, ModeId part_mode,
                         ModeId replacement_mode, bool repair_renews, ModelBuilder& model) {
  WatchList watches;
  watches.modes = {part_mode, replacement_mode};
  model.mark_controlled(component.id);
  model.add_reaction(component.name + "/" + component.modes.back().name + "#replacement",
                     std::make_unique<AgeReplacement>(part_mode, replacement_mode, repair_renews),
                     std::move(watches));
}

}  // namespace nines
