#include "studies/report/purchase/purchase_text.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/report.hpp"

namespace nines::report {
namespace {

std::string lifetime_costs_text(const PurchaseAnalysis& purchase, const CandidateDesign& chosen,
                                const AnsiStyle& style) {
  const LifetimeCosts& c = chosen.costs;
  const std::string note =
      chosen.is_in_comparison ? ", by " + format_count(chosen.assessment.runs, "further run") : "";
  std::string out = "\n" +
                    style.bold(fmt::format("Design {} over {}", chosen.assessment.index + 1,
                                           format_period(purchase.lifetime_s))) +
                    style.faint(note) + "\n";
  const auto add = [&](const char* label, const Estimate& e, const std::string& suffix = "") {
    if (!(e.high > 0)) return;
    out += row(label, format_money(e.value) + " " + purchase.currency +
                          (e.high > e.low ? style.interval(e, format_money) : "") + suffix);
  };
  add("to buy", {c.capital, c.capital, c.capital},
      c.capital - c.upfront >= 0.5 ? ", " + format_money(c.upfront) + " of it on the first day"
                                   : "");
  add("to run", {c.running, c.running, c.running});
  add("to repair", c.repairs);
  add("downtime", c.downtime);
  add("failed requests", c.failed_requests);
  add("lost data", c.lost_data);
  add("in all", c.total);
  const std::vector<PurchaseYear>& years = chosen.years;
  if (years.size() < 2) return out;
  if (!purchase.years_differ && c.upfront == 0)
    return out + row("to pay by year", format_money(years[0].spending) + " each");
  return out + row("to pay by year",
                   purchase.years_differ
                       ? join(years, " · ",
                              [](const PurchaseYear& y) { return format_money(y.spending); })
                       : fmt::format("{} in the first, then {}", format_money(years[0].spending),
                                     format_money(years[1].spending)));
}

std::string break_even_text(const Study& study, const PurchaseAnalysis& purchase,
                            const AnsiStyle& style) {
  std::string out;
  for (const auto& [winner, direction] : {std::pair(purchase.winner_at_lower_price, "less"),
                                          std::pair(purchase.winner_at_higher_price, "more")}) {
    const std::optional<Estimate> price =
        winner ? purchase.designs[*winner].break_even_price : std::nullopt;
    if (!winner || !price) continue;
    out +=
        row(out.empty() ? "break-even" : "",
            fmt::format("{} is the cheapest if an hour down costs {} than {}", study.label(*winner),
                        direction, style.estimate(*price, format_money, purchase.currency)));
  }
  return out;
}

std::string sensitivity_text(const Study& study, const PurchaseAnalysis& purchase,
                             const AnsiStyle& style) {
  std::string lines;
  std::size_t tried = 0;
  std::size_t uncertain = 0;
  for (const InputAssumption& a : purchase.assumptions) {
    tried += a.is_tested ? 1 : 0;
    uncertain += a.is_uncertain() ? 1 : 0;
    for (const SensitivityTrial& trial : a.trials) {
      if (trial.is_conclusive && trial.chosen == purchase.chosen) continue;
      lines += fmt::format("  if {} is {} and not {}{}: {}\n", a.input.display_name(),
                           trial.value_text, a.input.text,
                           a.varies_by_design
                               ? fmt::format(", and {} times its value in every other design",
                                             format_number(trial.multiplier))
                               : "",
                           !trial.is_conclusive ? "undecided"
                           : trial.chosen       ? study.label(*trial.chosen)
                                                : "no design meets the objectives");
    }
  }
  if (tried == 0) return {};
  lines +=
      lines.empty() ? "  no trial changes the choice\n" : "  no other trial changes the choice\n";
  return "\n" + style.bold("How sure is the choice?") +
         style.faint(fmt::format(" {} of {} tried, one at a time", tried,
                                 format_count(uncertain, "input"))) +
         "\n" + lines;
}

Json lifetime_costs_json(const LifetimeCosts& c) {
  return {{"buy", c.capital},
          {"buy_now", c.upfront},
          {"run", c.running},
          {"repairs", estimate_json(c.repairs)},
          {"downtime", estimate_json(c.downtime)},
          {"failed_requests", estimate_json(c.failed_requests)},
          {"lost_data", estimate_json(c.lost_data)},
          {"all", estimate_json(c.total)}};
}

}  // namespace

std::string purchase_text(const Study& study, const PurchaseAnalysis& purchase,
                          const AnsiStyle& style) {
  if (!purchase.chosen) return {};
  return lifetime_costs_text(purchase, purchase.designs[*purchase.chosen], style) +
         (purchase.is_conclusive ? break_even_text(study, purchase, style) : "") +
         sensitivity_text(study, purchase, style);
}

void add_purchase_json(const PurchaseAnalysis& purchase, Json& plan) {
  if (!purchase.best_design) return;
  plan["lifetime_s"] = purchase.lifetime_s;
  plan["currency"] = purchase.currency;
  for (const CandidateDesign& design : purchase.designs) {
    if (!design.has_estimates()) continue;
    Json& entry = plan["designs"].elements().at(design.assessment.index);
    entry["lifetime_costs"] = lifetime_costs_json(design.costs);
    if (design.break_even_price)
      entry["break_even_per_hour"] = estimate_json(*design.break_even_price);
    if (design.years.empty()) continue;
    entry["years"] = Json::array();
    for (const PurchaseYear& year : design.years) {
      Json year_json = {{"paid", year.spending},
                        {"lost", year.losses},
                        {"downtime_s", estimate_json(year.downtime_s)}};
      entry["years"].push_back(std::move(year_json));
    }
  }
  Json trials = Json::array();
  for (const InputAssumption& a : purchase.assumptions) {
    for (const SensitivityTrial& trial : a.trials) {
      Json entry = {{"path", a.input.path},
                    {"text", a.input.text},
                    {"tried", trial.value_text},
                    {"chosen", trial.chosen ? Json(*trial.chosen + 1) : Json(nullptr)},
                    {"sure", trial.is_conclusive}};
      trials.push_back(std::move(entry));
    }
  }
  if (!purchase.assumptions.empty()) plan["doubts"] = std::move(trials);
}

}  // namespace nines::report
