// The designs that were refused: what each would save or cost, and what for.
#include <algorithm>
#include <cmath>
#include <functional>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::cli::sheet {
namespace {

double more_to_pay(const Phrasing& p, const Candidate& design) {
  return design.costs.paid() - p.lead()->costs.paid();
}

/// Payments that differ by less are the same.
double least_difference(const Phrasing& p) { return std::max(0.5, 1e-3 * p.lead()->costs.paid()); }

/// How much more a design loses than the lead, times a sign.
Estimate more_lost(const Phrasing& p, const Candidate& design, double sign) {
  const double paid = more_to_pay(p, design);
  const auto lost = [&](double cost) { return sign * (cost - paid); };
  return sign > 0 ? map_rising(design.more_cost, lost) : map_falling(design.more_cost, lost);
}

std::string cheaper_design(const Phrasing& p, const Candidate& design) {
  const Wording& say = p.say;
  const std::string saved = p.money(-more_to_pay(p, design));
  const std::string down = down_a_year(p, design);
  std::string text = tag("b", capital(p.rival(design))) + ": ";
  if (const Estimate lost = more_lost(p, design, 1.0); p.has_losses() && lost.low > 0) {
    text += say("{} less to pay in {}, but {} more lost. {}",
                "{1} 동안 {0} 덜 내지만 {2} 더 잃습니다. {3}", saved, p.lifetime(), p.money(lost),
                capital(down));
  } else {
    text += say(
        design.more_down_s.low > 0 ? "{} less to pay in {}, but {}" : "{} less to pay in {}; {}",
        "{1} 동안 {0} 덜 냅니다. {2}", saved, p.lifetime(), down);
  }
  if (design.fitness == Fitness::unclear) {
    return text + say("; not known to meet the objectives.", ", 목표 충족 여부 불확실.");
  }
  if (design.fitness == Fitness::meets) return text + ".";
  if (design.planned.objectives.size() == 1)
    return text + say("; misses the objective.", ", 목표 미달.");
  return text + say("; misses the objective for {}.", ", 목표 미달({}).",
                    say.names(missed_objectives(p, design)));
}

/// Whether a design that costs less to pay wins at a lower price of downtime already.
bool is_overtaken(const Phrasing& p, const Candidate& design) {
  const Candidate* const first = p.at(p.purchase.wins_above);
  return first != nullptr && first->costs.paid() < design.costs.paid();
}

std::string dearer_design(const Phrasing& p, const Candidate& design) {
  const Wording& say = p.say;
  std::string text = tag("b", capital(p.rival(design))) + ": " +
                     say("{} more to pay in {}", "{1} 동안 {0} 더 냅니다",
                         p.money(more_to_pay(p, design)), p.lifetime());
  if (const Estimate kept = more_lost(p, design, -1.0); p.has_losses() && kept.low > 0) {
    text += say(", {} less lost", ". 손실은 {} 줄어듭니다", p.money(kept));
  }
  const std::string then = p.time(design.down_s);
  const std::string now = p.time(p.lead()->down_s);
  text +=
      then == now
          ? say(". The downtime of a year is shorter by {}.", ". 연간 중단은 {} 줄어듭니다.",
                p.time(map_falling(design.more_down_s, std::negate<>())))
          : say(". Down {} a year instead of {}.", ". 연간 중단은 {1} 대신 {0}입니다.", then, now);
  if (design.fitness == Fitness::misses) {
    return text + say(" It misses the objective for {}.", " 목표 미달({}).",
                      say.names(missed_objectives(p, design)));
  }
  if (design.break_even && std::isfinite(design.break_even->high) &&
      p.purchase.price_of_hour == 0.0 && !is_overtaken(p, design)) {
    const Estimate& even = *design.break_even;
    const std::string price = is_wide(even) ? p.money(even.high) : p.money(even);
    text +=
        p.has_losses()
            ? say(" That pays if an hour down costs more than {} beyond the losses counted here.",
                  " 여기서 계산한 손실 밖에 중단 한 시간의 손실이 다음을 넘으면 이득입니다: {}.",
                  price)
            : say(" That pays if an hour down costs more than {}.",
                  " 중단 한 시간의 손실이 다음을 넘으면 이득입니다: {}.", price);
  }
  return text;
}

/// Where the lead buys in stages: the cheapest good design that buys all on the first day.
const Candidate* all_at_once(const Phrasing& p) {
  const auto buys_later = [](const Candidate& d) { return d.costs.buy - d.costs.now >= 0.5; };
  const Candidate* cheapest = nullptr;
  for (const Candidate& d : p.purchase.designs) {
    if (!buys_later(*p.lead()) || !d.has_figures() || buys_later(d) || d.fitness == Fitness::misses)
      continue;
    if (cheapest == nullptr || d.costs.paid() < cheapest->costs.paid()) cheapest = &d;
  }
  return cheapest != nullptr && more_to_pay(p, *cheapest) > least_difference(p) ? cheapest
                                                                                : nullptr;
}

}  // namespace

Section why_not_less(const Phrasing& p) {
  Section section{p.say("Why not less?", "더 싼 안을 고르지 않은 이유"), {}, 2};
  std::vector<const Candidate*> cheaper;
  const Candidate* too_small = nullptr;  // to be simulated
  for (const Candidate& design : p.purchase.designs) {
    if (!design.has_figures() && !design.planned.missed.empty()) too_small = &design;
    if (design.has_figures() && more_to_pay(p, design) < -least_difference(p))
      cheaper.push_back(&design);
  }
  std::ranges::stable_sort(cheaper, {}, [&](const Candidate* d) {
    return p.has_losses() ? d->costs.all.value : d->down_s.value;
  });
  for (const Candidate* const design : first_of(cheaper, 3)) {
    section.paragraphs.push_back(cheaper_design(p, *design));
  }
  if (too_small != nullptr && cheaper.size() < 3) {
    section.paragraphs.push_back(
        tag("b", capital(p.rival(*too_small))) +
        p.say(": not enough even with everything running.", ": 모두 정상이어도 부족합니다."));
  }
  if (section.paragraphs.empty()) {
    section.paragraphs.push_back(p.say("No design compared costs less to pay.",
                                       "낼 돈이 더 적은 안은 비교 대상에 없었습니다."));
  }
  return section;
}

Section what_more_buys(const Phrasing& p) {
  Section section{p.say("What more money buys", "돈을 더 쓰면 얻는 것"), {}, 1};
  std::vector<const Candidate*> better;
  bool any_dearer = false;
  for (const Candidate& design : p.purchase.designs) {
    if (!design.has_figures() || more_to_pay(p, design) <= least_difference(p)) continue;
    any_dearer = true;
    if (design.more_down_s.high < 0) better.push_back(&design);
  }
  std::ranges::stable_sort(better, {}, [](const Candidate* d) {
    return std::pair(std::round(d->costs.paid()), d->down_s.value);
  });
  const Candidate* const at_once = all_at_once(p);
  if (at_once != nullptr && !contains(better, at_once)) {
    section.paragraphs.push_back(
        tag("b", capital(p.rival(*at_once))) +
        p.say(": {} more to pay in {}, and not found to be down less.",
              ": {1} 동안 {0} 더 내지만 중단이 줄어드는 것은 확인되지 않았습니다.",
              p.money(more_to_pay(p, *at_once)), p.lifetime()));
    section.fewest = 2;
  } else if (at_once != nullptr) {
    std::stable_partition(better.begin(), better.end(),
                          [&](const Candidate* d) { return d == at_once; });
  }
  for (const Candidate* const design : first_of(better, 2 - section.paragraphs.size())) {
    section.paragraphs.push_back(dearer_design(p, *design));
  }
  if (!section.paragraphs.empty()) return section;
  section.paragraphs.push_back(
      any_dearer ? p.say("No dearer design was found to be down less.",
                         "더 비싼 안에서 중단이 줄어드는 것은 확인되지 않았습니다.")
                 : p.say("No dearer design was compared.", "더 비싼 안은 비교하지 않았습니다."));
  return section;
}

}  // namespace nines::cli::sheet
