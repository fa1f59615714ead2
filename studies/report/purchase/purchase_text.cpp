#include "studies/report/purchase/purchase_text.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/order_list.hpp"

namespace nines::report {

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
  const double of_owned = c.running_costs - costs_of_plan(chosen.costs).running_costs;
  add("running costs", {c.running_costs, c.running_costs, c.running_costs},
      of_owned >= 0.5 ? ", " + format_money(of_owned) + " of it for what is owned" : "");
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

std::string plain_table_text(const std::vector<std::vector<std::string>>& rows,
                             const AnsiStyle& style, std::size_t text_columns) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t c = 0; c < row.size(); ++c)
      widths[c] = std::max(widths[c], display_width(row[c]));
  }
  std::string out;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    std::string line;
    for (std::size_t c = 0; c < rows[r].size(); ++c) {
      const std::string& cell = rows[r][c];
      const std::string pad(widths[c] - display_width(cell), ' ');
      const bool is_last = c + 1 == rows[r].size();
      line += "  ";
      const bool is_text = c < text_columns || (is_last && rows[0].back().empty());
      line += is_text ? cell + (is_last ? "" : pad) : pad + cell;
    }
    while (line.ends_with(' ')) line.pop_back();
    out += (r == 0 ? style.faint(line) : line) + "\n";
  }
  return out;
}

}  // namespace nines::report
