#include "models/mechanisms/replacement.hpp"

namespace nines {
namespace {

/// Either begins the life of the other anew.
class Replacement final : public Reaction {
 public:
  Replacement(ModeId part, ModeId away, bool renews) : part_(part), away_(away), renews_(renews) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(away_) && !context.failed(away_)) context.renew(part_);
    if (why.is(part_) && !context.failed(part_) && renews_) context.renew(away_);
  }

  void declare(RandomSources& sources) const override { sources.is_deterministic = true; }

 private:
  ModeId part_;
  ModeId away_;
  bool renews_;
};

}  // namespace

Parameter replaced_key() {
  return record_of(
             "replaced",
             {quantity(
                  "after", Dimension::duration,
                  "Operating time after which the part is replaced, if it has not failed before.")
                  .needed()
                  .above_zero(),
              law_of_time("takes", "Time for which the component is down for the replacement.")
                  .needed(),
              quantity("cost", Dimension::money, "Price of a replacement.")},
             "Replacement of the part that fails in this mode before it does. It pays where parts "
             "wear "
             "out: with a Weibull law of a shape above 1.")
      .touching();
}

ModeSpec replacement_of(const std::string& part, const Settings& replaced, double age_s) {
  ModeSpec spec;
  spec.name = part + " replaced";
  spec.life = deterministic(replaced.number("after"));
  spec.repair = replaced.law("takes");
  spec.origin = "planned work";
  spec.age_s = age_s;
  return spec;
}

void compile_replacement(const CompiledComponent& component, ModeId part, ModeId away, bool renews,
                         ModelBuilder& model) {
  Watches watches;
  watches.modes = {part, away};
  model.govern(component.id);
  model.reaction(component.name + "/" + component.modes.back().name + "#replacement",
                 std::make_unique<Replacement>(part, away, renews), std::move(watches));
}

}  // namespace nines
