#include "studies/report/purchase/purchase_text.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/purchase/design_notes.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_output.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

std::string lifetime_costs_text(const PurchaseAnalysis& purchase, const CandidateDesign& chosen,
                                const AnsiStyle& style) {
  const LifetimeCosts& c = chosen.costs;
  std::string out = "\n" +
                    style.bold(fmt::format("Design {} over {}", chosen.assessment.design_index + 1,
                                           format_period(purchase.asset_lifetime_s))) +
                    "\n";
  const auto add = [&](const char* label, const Estimate& e, const std::string& suffix = "") {
    if (!(e.high > 0)) return;
    out += labelled_line(label, format_money(e.value) + " " + purchase.currency +
                                    (e.high > e.low ? style.interval_text(e, format_money) : "") +
                                    suffix);
  };
  add("purchase", {c.purchases(), c.purchases(), c.purchases()},
      c.purchases() - c.upfront >= 0.5 ? ", " + format_money(c.upfront) + " of it up front" : "");
  if (c.residual_value >= 0.5) {
    out += labelled_line("residual value",
                         "-" + format_money(c.residual_value) + " " + purchase.currency);
  }
  add("running costs", {c.running_costs, c.running_costs, c.running_costs});
  add("repairs", c.repairs);
  add("downtime", c.downtime);
  add("failed requests", c.failed_requests);
  add("lost data", c.data_loss_cost);
  add("total", c.total);
  const std::vector<YearForecast>& years = chosen.year_forecasts;
  if (years.size() < 2) return out;
  const bool is_uneven = purchase.varies_by_year || c.purchases() - c.upfront >= 0.5;
  if (!is_uneven && c.upfront == 0) {
    return out + labelled_line("yearly spend", format_money(years[0].spending) + " " +
                                                   purchase.currency + " every year");
  }
  return out + labelled_line(
                   "yearly spend",
                   is_uneven ? join(years, " · ",
                                    [](const YearForecast& y) { return format_money(y.spending); })
                             : fmt::format("{0} {2} in the first year, then {1} {2} a year",
                                           format_money(years[0].spending),
                                           format_money(years[1].spending), purchase.currency));
}

std::string break_even_text(const Study& study, const PurchaseAnalysis& purchase,
                            const AnsiStyle& style) {
  std::string out;
  for (const auto& [winner, direction] :
       {std::pair(purchase.cheapest_if_downtime_price_falls, "less"),
        std::pair(purchase.cheapest_if_downtime_price_rises, "more")}) {
    const std::optional<Estimate> price =
        winner ? purchase.designs[*winner].break_even_downtime_price : std::nullopt;
    if (!winner || !price) continue;
    out += labelled_line(out.empty() ? "break-even" : "",
                         fmt::format("{} is the cheapest if an hour of downtime costs {} than {}",
                                     study.design_title(*winner), direction,
                                     style.estimate_text(*price, format_money, purchase.currency)));
  }
  return out;
}

std::string sensitivity_text(const Study& study, const PurchaseAnalysis& purchase,
                             const AnsiStyle& style) {
  std::string lines;
  std::size_t tried = 0;
  std::size_t uncertain = 0;
  std::vector<std::string> open;
  std::vector<InputAssumption> by_influence = purchase.assumptions;
  std::ranges::stable_sort(by_influence, std::greater<>(), &InputAssumption::influence);
  for (const InputAssumption& a : by_influence) {
    if (a.is_open()) open.push_back(a.input.display_name());
    tried += a.was_sensitivity_tested ? 1 : 0;
    uncertain += a.is_uncertain() ? 1 : 0;
    for (const SensitivityTrial& trial : a.sensitivity_trials) {
      if (trial.is_conclusive && trial.chosen_index == purchase.chosen_index) continue;
      lines +=
          fmt::format("  if {} is {} instead of {}{}: {}\n", a.input.display_name(),
                      trial.input_value_text, a.input.text_as_written,
                      a.varies_by_design ? fmt::format(" (and scaled by {} in every other design)",
                                                       format_number(trial.input_multiplier))
                                         : "",
                      !trial.is_conclusive ? "undecided"
                      : trial.chosen_index ? study.design_title(*trial.chosen_index)
                                           : "no design meets the objectives");
      if (trial.threshold_text.empty()) continue;
      lines += fmt::format("    the choice changes {} about {}\n",
                           trial.input_multiplier < 1 ? "below" : "above", trial.threshold_text);
    }
  }
  if (tried == 0) return {};
  if (open.empty()) {
    lines +=
        fmt::format("  no {}tested value changes the choice{}\n", lines.empty() ? "" : "other ",
                    tried < uncertain ? "; the other inputs have too little influence" : "");
  } else {
    lines += fmt::format("  not tested, and may change the choice: {}\n",
                         Localiser(Language::english).join_names(open, 3));
  }
  return "\n" + style.bold("Sensitivity of the choice:") +
         style.faint(fmt::format(" {} of {} tested, one at a time", tried,
                                 format_count(uncertain, "input"))) +
         "\n" + lines;
}

std::string typical_choice_text(const Study& study, const PurchaseAnalysis& purchase,
                                const AnsiStyle& style) {
  const Localiser english(Language::english);
  const Assessment& chosen = purchase.checked_assessment();
  SummaryLines lines;
  if (purchase.typical_choice && purchase.typical_choice->is_different) {
    const TypicalChoice& typical = *purchase.typical_choice;
    lines.push_back(
        {"Warning",
         fmt::format("this design wins only if {}. With typical values, {}",
                     claims_text(english, assumptions_behind_choice(typical)),
                     typical.chosen_index
                         ? fmt::format("choose design {}: {}", *typical.chosen_index + 1,
                                       study.design_title(*typical.chosen_index))
                         : "no design meets the objectives"),
         Tone::bad});
  }
  if (const std::string assumed = assumed_text(english, chosen); !assumed.empty())
    lines.push_back({"Assumed", assumed, Tone::warning});
  return lines.empty() ? "" : "\n" + summary_lines_text(lines, style);
}

Json texts_json(const std::vector<std::string>& texts) {
  Json all = Json::array();
  for (const std::string& text : texts) all.push_back(text);
  return all;
}

Json search_json(const PurchaseAnalysis& purchase) {
  const SearchSummary& search = *purchase.search;
  const std::optional<std::size_t> redundant = purchase.cheapest_without_spof();
  Json steps = Json::array();
  for (const std::vector<Message>& of_design : search.steps_by_design)
    steps.push_back(texts_json(in_english(of_design)));
  return {
      {"designs", search.simulated_design_count},
      {"complete", search.is_complete},
      {"unpriced", texts_json(search.unpriced)},
      {"invalid_designs", search.invalid_design_count},
      {"invalid_changes", texts_json(in_english(search.invalid_changes))},
      {"not_tried", texts_json(in_english(search.not_tried))},
      {"decided_by",
       texts_json(purchase.chosen_index
                      ? in_english(search.smaller_sizes_by_design[*purchase.chosen_index].reasons)
                      : std::vector<std::string>{})},
      {"steps", steps},
      {"cheapest_without_spof", redundant ? Json(*redundant + 1) : Json(nullptr)}};
}

Json lifetime_costs_json(const LifetimeCosts& c) {
  return {{"buy", c.capital},
          {"buy_now", c.upfront},
          {"residual_value", c.residual_value},
          {"run", c.running_costs},
          {"repairs", estimate_json(c.repairs)},
          {"downtime", estimate_json(c.downtime)},
          {"failed_requests", estimate_json(c.failed_requests)},
          {"lost_data", estimate_json(c.data_loss_cost)},
          {"all", estimate_json(c.total)}};
}

}  // namespace

std::vector<const Assumption*> assumptions_behind_choice(const TypicalChoice& typical) {
  AssumptionList behind = notable_assumptions(typical.estimates);
  if (!behind.empty()) return behind;
  for (const CheckedAssumption& assumption : typical.estimates.assumption_effects.assumptions) {
    if (assumption.hides_outages || assumption.hides_losses) behind.push_back(&assumption);
  }
  return behind;
}

std::string purchase_text(const Study& study, const PurchaseAnalysis& purchase,
                          const AnsiStyle& style) {
  const Localiser english(Language::english);
  SummaryLines lines = chosen_design_notes(english, purchase);
  append(lines, search_notes(english, purchase));
  std::string notes = lines.empty() ? "" : "\n" + summary_lines_text(lines, style);
  if (!purchase.chosen_index) return notes;
  return order_text(purchase, style) + notes + typical_choice_text(study, purchase, style) +
         lifetime_costs_text(purchase, purchase.designs[*purchase.chosen_index], style) +
         (purchase.is_conclusive ? break_even_text(study, purchase, style) : "") +
         sensitivity_text(study, purchase, style);
}

void add_purchase_json(const PurchaseAnalysis& purchase, Json& plan) {
  if (purchase.chosen_index) plan["spofs"] = texts_json(purchase.spofs);
  add_order_json(purchase, plan);
  if (purchase.search) plan["search"] = search_json(purchase);
  if (!purchase.chosen_or_closest_design_index) return;
  if (!purchase.chosen_index) plan["closest"] = *purchase.chosen_or_closest_design_index + 1;
  add_assumptions_json(plan, purchase.checked_assessment());
  add_design_incidents_json(plan, purchase.checked_assessment());
  add_verdicts_json(plan, purchase.checked_assessment());
  plan["verdict"] = key_of(purchase.designs[*purchase.chosen_or_closest_design_index].verdict());
  if (const std::optional<TypicalChoice>& typical = purchase.typical_choice) {
    const auto chosen = typical->is_different ? typical->chosen_index : purchase.chosen_index;
    plan["chosen_with_typical_values"] = chosen ? Json(*chosen + 1) : Json(nullptr);
  }
  plan["lifetime_s"] = purchase.asset_lifetime_s;
  plan["currency"] = purchase.currency;
  for (const CandidateDesign& design : purchase.designs) {
    if (!design.has_estimates()) continue;
    Json& entry = plan["designs"].at(design.assessment.design_index);
    entry["lifetime_costs"] = lifetime_costs_json(design.costs);
    if (design.break_even_downtime_price)
      entry["break_even_per_hour"] = estimate_json(*design.break_even_downtime_price);
    if (design.year_forecasts.empty()) continue;
    entry["years"] = Json::array();
    for (const YearForecast& year : design.year_forecasts) {
      Json year_json = {{"paid", year.spending},
                        {"lost", year.monetary_losses},
                        {"downtime_s", estimate_json(year.all_hours_downtime_s)}};
      entry["years"].push_back(std::move(year_json));
    }
  }
  Json trials = Json::array();
  for (const InputAssumption& a : purchase.assumptions) {
    for (const SensitivityTrial& trial : a.sensitivity_trials) {
      Json entry = {{"path", a.input.key_path},
                    {"text", a.input.text_as_written},
                    {"tried", trial.input_value_text},
                    {"chosen", trial.chosen_index ? Json(*trial.chosen_index + 1) : Json(nullptr)},
                    {"sure", trial.is_conclusive}};
      if (!trial.threshold_text.empty()) entry["changes_at"] = trial.threshold_text;
      trials.push_back(std::move(entry));
    }
  }
  if (!purchase.assumptions.empty()) plan["doubts"] = std::move(trials);
}

}  // namespace nines::report
