#include "models/mechanisms/load.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include "models/mechanisms/schedule.hpp"

namespace nines {
namespace {

/// Comes, stays for a while and goes. Some may overlap: it lasts until the last of them ends.
class Surge final : public Reaction {
 public:
  struct Plan {
    CellId lasts{};
    TimerId begins{};
    std::vector<TimerId> ends;
    LawId first{};
    LawId every{};
    LawId length{};
  };
  explicit Surge(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      context.start(plan_.begins, plan_.first);
      return;
    }
    if (why.is(plan_.begins)) {
      context.start(plan_.begins, plan_.every);
      const auto free =
          std::ranges::find_if(plan_.ends, [&](TimerId end) { return !context.pending(end); });
      if (free != plan_.ends.end()) context.start(*free, plan_.length);
    }
    const bool lasts =
        std::ranges::any_of(plan_.ends, [&](TimerId end) { return context.pending(end); });
    context.set(plan_.lasts, lasts ? 1 : 0);
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("length", plan_.length);
    sources.triggers.push_back(
        {plan_.begins, plan_.every, {plan_.length}, {}, plan_.lasts, plan_.ends});
  }

 private:
  Plan plan_;
};

constexpr int kDigits = 7;
constexpr int kMonths = (1 << kDigits) - 1;

/// Counts months in binary: so few factors say how much more comes in each.
class Growth final : public Reaction {
 public:
  Growth(std::vector<CellId> digits, TimerId next, LawId month)
      : digits_(std::move(digits)), next_(next), month_(month) {}

  void wake(Context& context, Wake why) const override {
    for (std::size_t d = 0; why.is(next_) && d < digits_.size(); ++d) {
      const int digit = context.cell(digits_[d]);
      context.set(digits_[d], 1 - digit);
      if (digit == 0) break;
    }
    for (const CellId digit : digits_) {
      if (context.cell(digit) != 0) continue;
      context.start(next_, month_);
      return;
    }
  }

  void declare(RandomSources& sources) const override { sources.add_duration("growth", month_); }

 private:
  std::vector<CellId> digits_;
  TimerId next_;
  LawId month_;
};

}  // namespace

std::vector<Parameter> load_keys() {
  Parameter load = quantity("load", Dimension::fraction,
                            "Load while it lasts, as a percentage of what the workload and the "
                            "profile say for the hour.")
                       .needed();
  load.high = 1000.0;
  auto surge = std::make_shared<Record>(
      Record{"surge",
             "Additional load for a while: a sale, an advertisement, a flood of requests.",
             {when_key("the surge", "Hours at whose beginning the surge begins."), load,
              law_of_time("lasts", "Time for which the surge lasts.").needed()}});
  Parameter growth = quantity("growth", Dimension::fraction,
                              "Growth of the load each month, as a percentage of that of the month "
                              "before; for 127 months.");
  growth.high = 10.0;
  return {table("surges", surge,
                "Times of additional load, by name. Those that come together multiply.")
              .touching(),
          std::move(growth).touching()};
}

double growth_until(const Settings& settings, double t_s) {
  const double months = std::ceil(12.0 * t_s / kYear_s) - 1.0;
  return std::pow(1.0 + settings.number_or("growth", 0.0),
                  std::clamp(months, 0.0, static_cast<double>(kMonths)));
}

std::vector<std::pair<SignalId, double>> compile_load(const std::string& service,
                                                      const Settings& settings,
                                                      ModelBuilder& model) {
  std::vector<std::pair<SignalId, double>> factors;
  for (const Entry& entry : settings.table("surges")) {
    const std::string name = service + "/surge " + entry.name.name;
    const Schedule schedule = schedule_of(entry.settings);
    Surge::Plan plan;
    plan.lasts = model.cell({name + "/lasts", 0, 1, 0});
    plan.begins = model.timer(name, "the surge " + entry.name.name + " begins");
    constexpr int kMostAtOnce = 4;
    for (int i = 1; i <= kMostAtOnce; ++i) {
      plan.ends.push_back(model.timer(name + "/ends " + std::to_string(i),
                                      "the surge " + entry.name.name + " ends"));
    }
    model.spontaneous(plan.begins, "load");
    plan.first = model.law(schedule.first);
    plan.every = model.law(schedule.every);
    plan.length = model.law(entry.settings.law("lasts"));
    factors.emplace_back(model.flag(plan.lasts), entry.settings.number("load"));
    model.reaction(name + "#surge", std::make_unique<Surge>(std::move(plan)), {},
                   !schedule.at_random());
  }
  if (!(settings.number_or("growth", 0.0) > 0)) return factors;
  double factor = 1.0 + settings.number("growth");
  std::vector<CellId> digits;
  for (int d = 0; d < kDigits; ++d, factor *= factor) {
    digits.push_back(model.cell({service + "/month digit " + std::to_string(d), 0, 1, 0}));
    factors.emplace_back(model.flag(digits.back()), factor);
  }
  const TimerId next = model.timer(service + "/growth", "the load of " + service + " grows");
  const LawId month = model.law(deterministic(kYear_s / 12));
  model.reaction(service + "#growth", std::make_unique<Growth>(std::move(digits), next, month), {},
                 true);
  return factors;
}

}  // namespace nines
