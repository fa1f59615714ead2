// The report sections on rejected designs: what each would save or cost, and the effect on risk.
#include <algorithm>
#include <cmath>
#include <functional>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::report::purchase {
namespace {

double extra_spending(const PurchaseFormat& p, const CandidateDesign& design) {
  return design.costs.spending() - p.best()->costs.spending();
}

/// Returns the difference in spending below which two designs count as equally expensive.
double spending_tolerance(const PurchaseFormat& p) {
  return std::max(0.5, 1e-3 * p.best()->costs.spending());
}

/// Returns `sign` * (the design's losses - the best design's losses), over the asset lifetime.
Estimate extra_losses(const PurchaseFormat& p, const CandidateDesign& design, double sign) {
  const double spending = extra_spending(p, design);
  const auto losses_of = [&](double cost) { return sign * (cost - spending); };
  return sign > 0 ? map_increasing(design.extra_cost, losses_of)
                  : map_decreasing(design.extra_cost, losses_of);
}

std::string cheaper_design_text(const PurchaseFormat& p, const CandidateDesign& design) {
  const Localiser& i18n = p.i18n;
  const std::string saved = p.money(-extra_spending(p, design));
  const std::string downtime = yearly_downtime_text(p, design);
  std::string text = html_tag("b", capitalise(p.relative_name(design))) + ": ";
  if (const Estimate lost = extra_losses(p, design, 1.0); p.has_priced_losses() && lost.low > 0) {
    text += i18n("{} less to pay in {}, but {} more lost. {}",
                 "{1} 동안 {0} 덜 내지만 {2} 더 잃습니다. {3}", saved, p.lifetime_text(),
                 p.money(lost), capitalise(downtime));
  } else {
    text += i18n(design.extra_downtime_s.low > 0 ? "{} less to pay in {}, but {}"
                                                 : "{} less to pay in {}; {}",
                 "{1} 동안 {0} 덜 냅니다. {2}", saved, p.lifetime_text(), downtime);
  }
  if (design.compliance == Compliance::inconclusive) {
    return text + i18n("; not known to meet the objectives.", ", 목표 충족 여부 불확실.");
  }
  if (design.compliance == Compliance::meets) return text + ".";
  if (design.assessment.objectives.size() == 1)
    return text + i18n("; misses the objective.", ", 목표 미달.");
  return text + i18n("; misses the objective for {}.", ", 목표 미달({}).",
                     i18n.join_names(describe_missed_objectives(p, design)));
}

/// True if a design with lower spending is the first to win as the price of downtime rises.
bool has_cheaper_winner(const PurchaseFormat& p, const CandidateDesign& design) {
  const CandidateDesign* const winner = p.design_at(p.purchase.winner_at_higher_price);
  return winner != nullptr && winner->costs.spending() < design.costs.spending();
}

std::string costlier_design_text(const PurchaseFormat& p, const CandidateDesign& design) {
  const Localiser& i18n = p.i18n;
  std::string text = html_tag("b", capitalise(p.relative_name(design))) + ": " +
                     i18n("{} more to pay in {}", "{1} 동안 {0} 더 냅니다",
                          p.money(extra_spending(p, design)), p.lifetime_text());
  if (const Estimate avoided = extra_losses(p, design, -1.0);
      p.has_priced_losses() && avoided.low > 0) {
    text += i18n(", {} less lost", ". 손실은 {} 줄어듭니다", p.money(avoided));
  }
  const std::string new_downtime = p.duration(design.downtime_per_year_s);
  const std::string best_downtime = p.duration(p.best()->downtime_per_year_s);
  text += new_downtime == best_downtime
              ? i18n(". The downtime of a year is shorter by {}.", ". 연간 중단은 {} 줄어듭니다.",
                     p.duration(map_decreasing(design.extra_downtime_s, std::negate<>())))
              : i18n(". Down {} a year instead of {}.", ". 연간 중단은 {1} 대신 {0}입니다.",
                     new_downtime, best_downtime);
  if (design.compliance == Compliance::misses) {
    return text + i18n(" It misses the objective for {}.", " 목표 미달({}).",
                       i18n.join_names(describe_missed_objectives(p, design)));
  }
  if (design.break_even_price && std::isfinite(design.break_even_price->high) &&
      p.purchase.downtime_cost_per_h == 0.0 && !has_cheaper_winner(p, design)) {
    const Estimate& break_even = *design.break_even_price;
    const std::string price =
        has_wide_interval(break_even) ? p.money(break_even.high) : p.money(break_even);
    text +=
        p.has_priced_losses()
            ? i18n(" That pays if an hour down costs more than {} beyond the losses counted here.",
                   " 여기서 계산한 손실 밖에 중단 한 시간의 손실이 다음을 넘으면 이득입니다: {}.",
                   price)
            : i18n(" That pays if an hour down costs more than {}.",
                   " 중단 한 시간의 손실이 다음을 넘으면 이득입니다: {}.", price);
  }
  return text;
}

/// If the best design buys in stages, returns the cheapest design that buys everything on the first
/// day and is not known to miss an objective. Returns null unless that design costs more.
const CandidateDesign* cheapest_upfront_design(const PurchaseFormat& p) {
  const auto buys_later = [](const CandidateDesign& d) {
    return d.costs.capital - d.costs.upfront >= 0.5;
  };
  const CandidateDesign* cheapest = nullptr;
  for (const CandidateDesign& d : p.purchase.designs) {
    if (!buys_later(*p.best()) || !d.has_estimates() || buys_later(d) ||
        d.compliance == Compliance::misses)
      continue;
    if (cheapest == nullptr || d.costs.spending() < cheapest->costs.spending()) cheapest = &d;
  }
  return cheapest != nullptr && extra_spending(p, *cheapest) > spending_tolerance(p) ? cheapest
                                                                                     : nullptr;
}

}  // namespace

ReportSection cheaper_designs_section(const PurchaseFormat& p) {
  ReportSection section{p.i18n("Why not less?", "더 싼 안을 고르지 않은 이유"), {}, 2};
  std::vector<const CandidateDesign*> cheaper;
  const CandidateDesign* too_small = nullptr;  // rejected for lack of capacity, without simulation
  for (const CandidateDesign& design : p.purchase.designs) {
    if (!design.has_estimates() && !design.assessment.missed_objective.empty()) too_small = &design;
    if (design.has_estimates() && extra_spending(p, design) < -spending_tolerance(p))
      cheaper.push_back(&design);
  }
  std::ranges::stable_sort(cheaper, {}, [&](const CandidateDesign* d) {
    return p.has_priced_losses() ? d->costs.total.value : d->downtime_per_year_s.value;
  });
  for (const CandidateDesign* const design : first_n(cheaper, 3)) {
    section.paragraphs.push_back(cheaper_design_text(p, *design));
  }
  if (too_small != nullptr && cheaper.size() < 3) {
    section.paragraphs.push_back(
        html_tag("b", capitalise(p.relative_name(*too_small))) +
        p.i18n(": not enough even with everything running.", ": 모두 정상이어도 부족합니다."));
  }
  if (section.paragraphs.empty()) {
    section.paragraphs.push_back(p.i18n("No design compared costs less to pay.",
                                        "낼 돈이 더 적은 안은 비교 대상에 없었습니다."));
  }
  return section;
}

ReportSection costlier_designs_section(const PurchaseFormat& p) {
  ReportSection section{p.i18n("What more money buys", "돈을 더 쓰면 얻는 것"), {}, 1};
  std::vector<const CandidateDesign*> better;
  bool any_costlier = false;
  for (const CandidateDesign& design : p.purchase.designs) {
    if (!design.has_estimates() || extra_spending(p, design) <= spending_tolerance(p)) continue;
    any_costlier = true;
    if (design.extra_downtime_s.high < 0) better.push_back(&design);
  }
  std::ranges::stable_sort(better, {}, [](const CandidateDesign* d) {
    return std::pair(std::round(d->costs.spending()), d->downtime_per_year_s.value);
  });
  const CandidateDesign* const upfront_design = cheapest_upfront_design(p);
  if (upfront_design != nullptr && !contains(better, upfront_design)) {
    section.paragraphs.push_back(
        html_tag("b", capitalise(p.relative_name(*upfront_design))) +
        p.i18n(": {} more to pay in {}, and not found to be down less.",
               ": {1} 동안 {0} 더 내지만 중단이 줄어드는 것은 확인되지 않았습니다.",
               p.money(extra_spending(p, *upfront_design)), p.lifetime_text()));
    section.min_paragraphs = 2;
  } else if (upfront_design != nullptr) {
    std::stable_partition(better.begin(), better.end(),
                          [&](const CandidateDesign* d) { return d == upfront_design; });
  }
  for (const CandidateDesign* const design : first_n(better, 2 - section.paragraphs.size())) {
    section.paragraphs.push_back(costlier_design_text(p, *design));
  }
  if (!section.paragraphs.empty()) return section;
  section.paragraphs.push_back(
      any_costlier ? p.i18n("No dearer design was found to be down less.",
                            "더 비싼 안에서 중단이 줄어드는 것은 확인되지 않았습니다.")
                   : p.i18n("No dearer design was compared.", "더 비싼 안은 비교하지 않았습니다."));
  return section;
}

}  // namespace nines::report::purchase
