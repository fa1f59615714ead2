#include "studies/report/purchase/purchase_text.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/report.hpp"

namespace nines::cli {
namespace {

std::string lifetime_text(const Purchase& purchase, const Candidate& chosen, const Paint& paint) {
  const LifetimeCosts& c = chosen.costs;
  const std::string note =
      chosen.is_compared ? ", by " + counted(chosen.planned.runs, "further run") : "";
  std::string out = "\n" +
                    paint.bold(fmt::format("Design {} over {}", chosen.planned.number + 1,
                                           span(purchase.lifetime_s))) +
                    paint.faint(note) + "\n";
  const auto add = [&](const char* label, const Estimate& e, const std::string& more = "") {
    if (!(e.high > 0)) return;
    out += row(label, money(e.value) + " " + purchase.currency +
                          (e.high > e.low ? paint.within(e, money) : "") + more);
  };
  add("to buy", {c.buy, c.buy, c.buy},
      c.buy - c.now >= 0.5 ? ", " + money(c.now) + " of it on the first day" : "");
  add("to run", {c.run, c.run, c.run});
  add("to repair", c.repairs);
  add("downtime", c.downtime);
  add("failed requests", c.failed_requests);
  add("lost data", c.lost_data);
  add("in all", c.all);
  const std::vector<PurchaseYear>& years = chosen.years;
  if (years.size() < 2) return out;
  if (!purchase.years_differ && c.now == 0)
    return out + row("to pay by year", money(years[0].paid) + " each");
  return out + row("to pay by year",
                   purchase.years_differ
                       ? joined(years, " · ", [](const PurchaseYear& y) { return money(y.paid); })
                       : fmt::format("{} in the first, then {}", money(years[0].paid),
                                     money(years[1].paid)));
}

std::string break_even_text(const Study& study, const Purchase& purchase, const Paint& paint) {
  std::string out;
  for (const auto& [number, side] :
       {std::pair(purchase.wins_below, "less"), std::pair(purchase.wins_above, "more")}) {
    const std::optional<Estimate> price =
        number ? purchase.designs[*number].break_even : std::nullopt;
    if (!number || !price) continue;
    out +=
        row(out.empty() ? "break-even" : "",
            fmt::format("{} is the cheapest if an hour down costs {} than {}", study.label(*number),
                        side, paint.with(*price, money, purchase.currency)));
  }
  return out;
}

std::string doubts_text(const Study& study, const Purchase& purchase, const Paint& paint) {
  std::string lines;
  std::size_t tried = 0;
  std::size_t doubted = 0;
  for (const Assumption& a : purchase.assumptions) {
    tried += a.is_tried ? 1 : 0;
    doubted += a.is_doubted() ? 1 : 0;
    for (const DoubtTrial& trial : a.trials) {
      if (trial.sure && trial.chosen == purchase.chosen) continue;
      lines += fmt::format(
          "  if {} is {} and not {}{}: {}\n", a.input.name(), trial.text, a.input.text,
          a.differs
              ? fmt::format(", and {} times its value in every other design", number(trial.factor))
              : "",
          !trial.sure    ? "undecided"
          : trial.chosen ? study.label(*trial.chosen)
                         : "no design meets the objectives");
    }
  }
  if (tried == 0) return {};
  lines +=
      lines.empty() ? "  no trial changes the choice\n" : "  no other trial changes the choice\n";
  return "\n" + paint.bold("How sure is the choice?") +
         paint.faint(
             fmt::format(" {} of {} tried, one at a time", tried, counted(doubted, "input"))) +
         "\n" + lines;
}

Json lifetime_json(const LifetimeCosts& c) {
  return {{"buy", c.buy},
          {"buy_now", c.now},
          {"run", c.run},
          {"repairs", json_of(c.repairs)},
          {"downtime", json_of(c.downtime)},
          {"failed_requests", json_of(c.failed_requests)},
          {"lost_data", json_of(c.lost_data)},
          {"all", json_of(c.all)}};
}

}  // namespace

std::string purchase_text(const Study& study, const Purchase& purchase, const Paint& paint) {
  if (!purchase.chosen) return {};
  return lifetime_text(purchase, purchase.designs[*purchase.chosen], paint) +
         (purchase.sure ? break_even_text(study, purchase, paint) : "") +
         doubts_text(study, purchase, paint);
}

void add_purchase(const Purchase& purchase, Json& plan) {
  if (!purchase.lead) return;
  plan["lifetime_s"] = purchase.lifetime_s;
  plan["currency"] = purchase.currency;
  for (const Candidate& design : purchase.designs) {
    if (!design.has_figures()) continue;
    Json& one = plan["designs"].elements().at(design.planned.number);
    one["lifetime_costs"] = lifetime_json(design.costs);
    if (design.break_even) one["break_even_per_hour"] = json_of(*design.break_even);
    if (design.years.empty()) continue;
    one["years"] = Json::array();
    for (const PurchaseYear& year : design.years) {
      Json figures = {
          {"paid", year.paid}, {"lost", year.lost}, {"downtime_s", json_of(year.down_s)}};
      one["years"].push_back(std::move(figures));
    }
  }
  Json doubts = Json::array();
  for (const Assumption& a : purchase.assumptions) {
    for (const DoubtTrial& trial : a.trials) {
      Json one = {{"path", a.input.path},
                  {"text", a.input.text},
                  {"tried", trial.text},
                  {"chosen", trial.chosen ? Json(*trial.chosen + 1) : Json(nullptr)},
                  {"sure", trial.sure}};
      doubts.push_back(std::move(one));
    }
  }
  if (!purchase.assumptions.empty()) plan["doubts"] = std::move(doubts);
}

}  // namespace nines::cli
