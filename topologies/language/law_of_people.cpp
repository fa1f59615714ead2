#include "topologies/language/law_of_people.hpp"

#include <cmath>

#include "engine/random/composed.hpp"

namespace nines {

namespace {

/// It must hold at every evaluation for so long.
double held_s(const AlertRule& rule) {
  return std::ceil(rule.for_s / rule.evaluation_s - 1e-9) * rule.evaluation_s;
}

}  // namespace

bool fires(const AlertRule& rule) {
  constexpr double kLookback_s = 300.0;
  return rule.scrape_s <= kLookback_s || held_s(rule) < kLookback_s;
}

LawPtr alert(const AlertRule& rule) {
  // Each target is read at a fixed instant of its interval, each rule evaluated at another.
  return sum_of({uniform(0.0, rule.scrape_s), uniform(0.0, rule.evaluation_s),
                 deterministic(held_s(rule) + rule.group_wait_s)});
}

LawPtr on_call(const Rotation& rotation) {
  if (rotation.misses == 0.0) return rotation.answers;
  std::vector<MixturePart> parts;
  double left = 1.0;
  for (int level = 0; level < rotation.levels; ++level) {
    const double later_s = level * rotation.after_s;
    parts.push_back({left * (1.0 - rotation.misses),
                     level == 0 ? rotation.answers : shifted(later_s, rotation.answers)});
    left *= rotation.misses;
  }
  parts.push_back({left, shifted(rotation.levels * rotation.after_s, rotation.otherwise)});
  return mixture(std::move(parts));
}

}  // namespace nines
