#include "studies/report/purchase/alternatives.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/names.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/purchase/purchase_formatter.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/rule_output.hpp"

namespace nines::report {
namespace {

/// Downtimes that differ by a smaller share of the lower one count as equal.
constexpr double kTrivialGain = 0.25;
constexpr double kTrivialLosses_per_year = 1e-6;
constexpr std::size_t kMaxRivalsNamed = 4;

std::size_t quantity_among(const Localiser& i18n, const PartCosts& part,
                           const std::vector<PartCosts>& parts) {
  std::size_t quantity = 0;
  for (const PartCosts& other : parts)
    quantity += part_label(i18n, other) == part_label(i18n, part) ? other.quantity : 0;
  return quantity;
}

/// Returns "20 × ssd-4 instead of 12 × ssd-8", and the settings that no quantity shows.
std::string order_difference_text(const Localiser& i18n, const CandidateDesign& chosen,
                                  const CandidateDesign& other) {
  const auto only_in = [&](const CandidateDesign& a, const CandidateDesign& b) {
    std::vector<std::string> texts;
    for (const PartCosts& part : a.costs.parts) {
      const std::size_t quantity = quantity_among(i18n, part, a.costs.parts);
      if (quantity != quantity_among(i18n, part, b.costs.parts) &&
          (part.kind != PartCosts::Kind::extra || quantity == 1))
        add_unique(texts, times_text(quantity, part_label(i18n, part)));
    }
    return join(texts, ", ");
  };
  const std::string has = only_in(other, chosen), lacks = only_in(chosen, other);
  std::vector<std::string> texts;
  if (!has.empty() || !lacks.empty()) {
    texts.push_back(lacks.empty() ? i18n("also {}", has)
                    : has.empty() ? i18n("without {}", lacks)
                                  : i18n("{} instead of {}", has, lacks));
  }
  const bool has_same_parts = texts.empty();
  for (const FactorSetting& setting : other.factor_settings) {
    const auto own =
        std::ranges::find(chosen.factor_settings, setting.factor_name, &FactorSetting::factor_name);
    if (own != chosen.factor_settings.end() && own->level_label != setting.level_label &&
        (has_same_parts || setting.kind != FactorSetting::Kind::count))
      texts.push_back(setting.factor_name + ": " + setting.level_label);
  }
  return join(texts, ", ");
}

std::string price_difference_text(const Localiser& i18n, const PurchaseAnalysis& purchase,
                                  const CandidateDesign& chosen, const CandidateDesign& other) {
  const double extra = other.costs.fixed_spending() - chosen.costs.fixed_spending();
  std::string amount =
      (extra < 0 ? "−" : "+") +
      purchase::with_currency(i18n, format_money(std::fabs(extra)), purchase.currency);
  if (std::fabs(extra - (other.costs.upfront - chosen.costs.upfront)) < 0.5) return amount;
  return i18n("{0} in {1}", amount, i18n.duration(purchase.asset_lifetime_s));
}

/// Counts the losses of all replicas, also those that a backup makes good.
std::optional<Estimate> data_losses_of(const CandidateDesign& design) {
  std::optional<Estimate> sum;
  for (const GroupEstimates& group : design.assessment.estimates.groups) {
    if (!group.losses) continue;
    const Estimate& losses = group.losses->data_losses_per_year;
    const Estimate before = sum.value_or(Estimate{0.0, 0.0, 0.0});
    sum = {before.value + losses.value, before.low + losses.low, before.high + losses.high};
  }
  return sum;
}

/// These compare `other` with the chosen design, by their paired runs if there are any.
bool is_down_less(const CandidateDesign& other) {
  return other.downtime_vs_best_s.high < 0 &&
         -other.downtime_vs_best_s.value > kTrivialGain * other.downtime_per_year_s.value;
}
bool is_down_more(const CandidateDesign& other) {
  return other.downtime_vs_best_s.low > 0 && (1 + kTrivialGain) * other.downtime_vs_best_s.value >
                                                 kTrivialGain * other.downtime_per_year_s.value;
}

bool loses_data_less_often(const CandidateDesign& a, const CandidateDesign& b) {
  const std::optional<Estimate> of_a = data_losses_of(a), of_b = data_losses_of(b);
  return of_a && of_b && of_a->high < of_b->low && of_b->value > kTrivialLosses_per_year;
}

/// Names only differences that the confidence intervals support.
std::string effect_text(const Localiser& i18n, const CandidateDesign& chosen,
                        const CandidateDesign& other) {
  if (const RuleVerdict* const broken = first_broken_rule(other.assessment.estimates.rules))
    return i18n("misses {}", broken_rule_text(i18n, *broken));
  std::vector<std::string> texts;
  if (other.verdict() == Verdict::missed) texts.push_back(i18n("misses an objective"));
  if (other.verdict() == Verdict::not_shown)
    texts.push_back(i18n("is not shown to meet the objectives"));
  if (is_down_more(other) || is_down_less(other)) {
    texts.push_back(i18n("down {} a year instead of {}",
                         i18n.rough_duration(other.downtime_per_year_s.value),
                         i18n.rough_duration(chosen.downtime_per_year_s.value)));
  }
  if (loses_data_less_often(chosen, other) || loses_data_less_often(other, chosen)) {
    const Estimate losses = *data_losses_of(other);
    texts.push_back(losses.value > 0 ? i18n("loses all copies of some data {}",
                                            frequency_text(i18n, {}, losses.value))
                                     : i18n("loses data less often"));
  }
  return texts.empty() ? i18n("no clear difference in downtime") : join(texts, "; ");
}

std::string rivals_text(const Localiser& i18n, const OrderMargins& margins) {
  std::vector<std::string> texts;
  for (const OrderMargins::Rival& rival : first_n(margins.rivals, kMaxRivalsNamed)) {
    texts.push_back(rival.extra_cost < 0.5
                        ? i18n("{} costs the same", rival.name)
                        : i18n("{0} costs {1} more", rival.name, format_money(rival.extra_cost)));
  }
  if (margins.extra_cost_at_once >= 0.5) {
    texts.push_back(
        i18n("one order for all years costs {} more", format_money(*margins.extra_cost_at_once)));
  }
  return join(texts, "; ");
}

std::string prices_text(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  std::vector<OrderMargins::Price> prices = purchase.margins.prices;
  std::ranges::stable_partition(prices, &OrderMargins::Price::is_chosen);
  const std::string text = join(prices, "; ", [&](const OrderMargins::Price& price) {
    return i18n(price.is_chosen ? "{0} is the cheapest up to {1} each" : "{0} wins at {1}",
                price.quote, purchase::format_significant(price.highest, 3));
  });
  const bool has_losses =
      purchase.designs[*purchase.chosen_index].costs.outage_and_data_loss_cost() >= 0.5;
  return has_losses && !text.empty() ? i18n("{}; before losses", text) : text;
}

std::string demand_range_text(const Localiser& i18n, const OrderMargins::Demand& demand) {
  const std::string range = demand.lowest == demand.highest ? i18n("only at that value")
                            : demand.lowest.empty()         ? i18n("up to {}", demand.highest)
                            : demand.highest.empty()
                                ? i18n("from {}", demand.lowest)
                                : i18n("from {0} to {1}", demand.lowest, demand.highest);
  const std::string subject =
      demand.is_growth() ? demand.path[1] : demand.path[1] + " " + demand.path.back();
  const std::string text = i18n("{0}, {1}: the order stays {2}", subject, demand.written, range);
  return demand.lasts_a_year.empty()
             ? text
             : text + i18n("; up to {} it lasts a year", demand.lasts_a_year);
}

}  // namespace

SummaryLines alternative_notes(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  const CandidateDesign& chosen = purchase.designs[*purchase.chosen_index];
  const auto extra = [&](const CandidateDesign* d) {
    return d->costs.fixed_spending() - chosen.costs.fixed_spending();
  };
  const CandidateDesign *cheaper = nullptr, *safer = nullptr;
  for (const CandidateDesign& design : purchase.designs) {
    if (!design.has_estimates()) continue;
    if (extra(&design) < -0.5 && (cheaper == nullptr || extra(&design) > extra(cheaper)))
      cheaper = &design;
    const bool is_safer = design.is_alternative() && !is_down_more(design) &&
                          !loses_data_less_often(chosen, design) &&
                          (is_down_less(design) || loses_data_less_often(design, chosen));
    if (is_safer && extra(&design) > 0.5 && (safer == nullptr || extra(&design) < extra(safer)))
      safer = &design;
  }
  SummaryLines lines;
  const auto add = [&](const std::string& label, const CandidateDesign& other) {
    lines.push_back(
        {label, fmt::format("{}: {}; {}", price_difference_text(i18n, purchase, chosen, other),
                            order_difference_text(i18n, chosen, other),
                            effect_text(i18n, chosen, other))});
  };
  if (const std::string rivals = rivals_text(i18n, purchase.margins); !rivals.empty()) {
    lines.push_back({i18n("Instead"), rivals});
  } else if (const auto index = purchase.runner_up_index;
             index && !contains(std::array{cheaper, safer}, &purchase.designs[*index]) &&
             !purchase.search) {
    add(i18n("Instead"), purchase.designs[*index]);
  }
  if (cheaper != nullptr) add(i18n("Cheaper"), *cheaper);
  if (safer != nullptr) add(i18n("Safer"), *safer);
  return lines;
}

SummaryLines demand_notes(const Localiser& i18n, const OrderMargins& margins,
                          std::size_t max_demands) {
  SummaryLines lines;
  for (const OrderMargins::Demand& demand : first_n(margins.demands, max_demands)) {
    lines.push_back(
        {i18n(demand.is_growth() ? "Growth" : "Demand"), demand_range_text(i18n, demand)});
  }
  return lines;
}

SummaryLines margin_notes(const Localiser& i18n, const PurchaseAnalysis& purchase,
                          std::size_t max_demands) {
  constexpr std::size_t kMaxTippingPoints = 2;
  SummaryLines lines = demand_notes(i18n, purchase.margins, max_demands);
  if (const std::string prices = prices_text(i18n, purchase); !prices.empty())
    lines.push_back({i18n("Prices"), prices});
  for (const auto winner :
       {purchase.cheapest_if_downtime_price_falls, purchase.cheapest_if_downtime_price_rises}) {
    if (!winner || !purchase.is_conclusive) continue;
    const CandidateDesign& other = purchase.designs[*winner];
    // Nobody pays for a trivial gain, at any price of downtime.
    if (!is_down_less(other) && !is_down_more(other)) continue;
    const std::string price = purchase::with_currency(
        i18n, purchase::format_significant(other.break_even_downtime_price->value, 2),
        purchase.currency);
    lines.push_back(
        {i18n("Break-even"),
         i18n(is_down_less(other) ? "if an hour of downtime costs over {0}: {1}"
                                  : "if an hour of downtime costs under {0}: {1}",
              price,
              order_difference_text(i18n, purchase.designs[*purchase.chosen_index], other))});
  }
  SummaryLines tipping_points;
  for (const InputAssumption& assumption : purchase.assumptions) {
    const SensitivityTrial* const trial = purchase.find_tipping_point(assumption);
    if (trial == nullptr) continue;
    tipping_points.push_back(
        {i18n("Inputs"),
         i18n("{0}, {1}: the choice changes at {2}",
              purchase::input_name(
                  i18n, assumption.input,
                  {purchase.designs[*purchase.chosen_index].compiled->topology.get()}),
              assumption.input.text_as_written,
              trial->threshold_text.empty() ? trial->input_value_text : trial->threshold_text)});
  }
  append(lines, first_n(tipping_points, kMaxTippingPoints));
  return lines;
}

Chart quotes_chart(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  const OrderMargins& margins = purchase.margins;
  std::vector<OrderMargins::Rival> rivals(std::from_range,
                                          first_n(margins.rivals, kMaxRivalsNamed));
  if (margins.extra_cost_at_once >= 0.5)
    rivals.push_back({i18n("one order"), *margins.extra_cost_at_once});
  Chart chart;
  if (rivals.empty()) return chart;
  std::ranges::stable_sort(rivals, {}, &OrderMargins::Rival::extra_cost);
  rivals.insert(rivals.begin(), {i18n("this plan"), 0.0});
  chart.title = capitalise(
      i18n("total over {}, {}", period_text(i18n, purchase.asset_lifetime_s), purchase.currency));
  chart.x.min = 0.0;
  BarSeries& series = chart.bar_series.emplace_back(BarSeries{"", SeriesColor::muted, true, {}});
  const double total = costs_of_plan(purchase.designs[*purchase.chosen_index].costs).total.value;
  for (const OrderMargins::Rival& rival : rivals) {
    const auto row = static_cast<double>(series.bars.size());
    chart.y.categories.push_back(rival.name);
    series.bars.push_back({row - 0.32,
                           row + 0.32,
                           total + rival.extra_cost,
                           {},
                           {},
                           {},
                           format_money(total + rival.extra_cost)});
  }
  series.bars.front().color = SeriesColor::first;
  return chart;
}

}  // namespace nines::report
