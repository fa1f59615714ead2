// The pages behind the first one: assumptions, all designs, and how the figures were computed.
#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::cli::sheet {
namespace {

constexpr std::size_t kMostRows = 100;
constexpr std::size_t kMostDesignRows = 30;

std::string cells_of(const std::vector<std::string>& texts, const char* kind = "") {
  return joined(texts, "", [&](const std::string& text) { return tag("td", text, kind); });
}

std::string and_more(const Phrasing& p, std::size_t all, std::size_t shown = kMostRows) {
  return all > shown ? tag("p", p.say("And {} more.", "그 밖에 {}개.", grouped(all - shown))) : "";
}

template <class Format>
std::string with_interval(const Estimate& e, Format format) {
  if (format(e.low) == format(std::isinf(e.high) ? -1.0 : e.high)) return format(e.value);
  return format(e.value) +
         tag("small", format(e.low) + " … " + (std::isinf(e.high) ? "∞" : format(e.high)));
}

/// Of 100; never "0" or "100" of what was only not seen.
std::string odds_in_table(const Estimate& share) {
  if (share.value < 0.005) return fmt::format("&lt;{}", std::ceil(100 * share.high));
  if (share.value >= 0.995) return fmt::format("&gt;{}", std::floor(100 * share.low));
  return fmt::format("{:.0f}", 100 * share.value);
}

std::string assumption_row(const Phrasing& p, const Assumption& a) {
  const Wording& say = p.say;
  const std::string source = a.input.source.empty() ? tag("span", say("none given", "없음"), "none")
                             : a.input.source == "round" || a.input.source == "guess"
                                 ? tag("span", say("guessed", "어림값"), "none")
                                 : safe(a.input.source);
  const std::string head =
      cells_of({capital(p.name(a)),
                safe(a.input.text) +
                    (a.differs ? tag("small", say("differs by design", "안마다 다름")) : ""),
                source});
  if (a.trials.empty())
    return tag("tr", head + cells_of({"–", "–", say("not tried", "시험 안 함")}, "soft"));
  const auto each = [&](auto text_of) { return joined(a.trials, "<br>", text_of); };
  const auto value = [](const DoubtTrial& t) { return safe(t.text); };
  const auto down = [&](const DoubtTrial& t) {
    return t.down_s ? p.time(*t.down_s) : say("too small", "용량 부족");
  };
  const auto choice = [&](const DoubtTrial& t) {
    if (!t.sure) return say("undecided", "미정");
    return t.chosen == p.purchase.chosen ? say("the same", "같음")
                                         : tag("span", p.choice(t), "miss");
  };
  return tag("tr", head + cells_of({each(value), each(down)}, "tight") + tag("td", each(choice)));
}

std::string reason_of_design(const Phrasing& p, const Candidate& d) {
  const Wording& say = p.say;
  const PlannedDesign& planned = d.planned;
  if (!planned.problem.empty()) {
    return tag("span", say("does not work", "작동하지 않음"), "miss") +
           tag("small", safe(planned.problem));
  }
  if (&d == p.lead() && p.is_decided())
    return p.is_single() ? say("meets", "충족") : say("chosen", "선택");
  if (d.fitness == Fitness::misses) {
    const double beyond_s = d.down_s.value - p.purchase.allowance_s.value_or(HUGE_VAL);
    const std::string text =
        beyond_s <= 0       ? say("misses: {}", "미달: {}", say.names(missed_objectives(p, d)))
        : planned.too_small ? say("too small: {} too long", "용량 부족: {} 초과", p.time(beyond_s))
                            : say("down {} too long", "중단 {} 초과", p.time(beyond_s));
    return tag("span", text, "miss");
  }
  if (!p.is_decided() || !d.has_figures()) return say("undecided", "미정");
  if (d.more_cost.value >= p.purchase.cost_tolerance * p.years()) {
    return say("costs {} more", "{} 더 듦", money(d.more_cost.value));
  }
  return d.fitness == Fitness::meets
             ? say("costs about as much", "비용 거의 같음")
             : say("not known to meet the objectives", "목표 충족 여부 불확실");
}

std::string design_row_html(const Phrasing& p, const Candidate& d) {
  const LifetimeCosts& c = d.costs;
  std::vector<std::string> figures(7, "–");
  if (d.has_figures()) {
    figures = {money(c.buy),
               money(c.run),
               money(c.repairs.value),
               money(c.lost()),
               with_interval(c.all, money),
               with_interval(d.down_s, [&](double s) { return p.exact_time(std::max(0.0, s)); }),
               "–"};
  }
  for (const JudgedObjective& o : d.planned.objectives) {
    if (o.measure == "unavailability" && o.years_met) figures.back() = odds_in_table(*o.years_met);
  }
  return tag("tr",
             tag("td", capital(p.is_decided() ? p.rival(d) : p.name(d)), "name") +
                 cells_of(figures, "n") + tag("td", reason_of_design(p, d), "reason"),
             &d == p.lead() && p.is_decided() ? "pick" : "");
}

std::string objectives_html(const Phrasing& p, const Candidate& lead) {
  const Wording& say = p.say;
  std::string rows;
  for (const JudgedObjective& o : lead.planned.objectives) {
    const double half = o.mean ? 0.5 * (o.mean->high - o.mean->low) : 0.0;
    const auto amount = [&](double x) { return p.amount(o.measure, std::max(0.0, x), half); };
    rows += tag("tr", tag("td", capital(p.measure(o.measure))) +
                          cells_of({p.limit(o), o.mean ? with_interval(*o.mean, amount) : "–",
                                    o.years_met ? p.odds(*o.years_met) : "–"},
                                   "n"));
  }
  if (rows.empty()) return {};
  return tag("h2", say("Objectives: {}", "목표: {}", p.name(lead))) +
         table_html({"", say("Objective", "목표"), say("Mean", "평균"),
                     say("Met in years, of 100", "지키는 해(100 중)")},
                    rows, 1, 4);
}

std::string parts_of_cost_html(const Phrasing& p, const Candidate& lead) {
  const Wording& say = p.say;
  const LifetimeCosts& c = lead.costs;
  std::vector<std::string> heads{say("To buy", "구매"), say("To run", "운영")};
  std::vector<std::string> cells{money(c.buy), money(c.run)};
  const auto add = [&](const Estimate& part, const char* english, const char* korean) {
    if (!(part.high > 0)) return;
    heads.push_back(say(english, korean));
    cells.push_back(with_interval(part, money));
  };
  add(c.repairs, "To repair", "수리");
  add(c.downtime, "Downtime", "중단 손실");
  add(c.failed_requests, "Failed requests", "요청 실패");
  add(c.lost_data, "Lost data", "데이터 유실");
  add(c.all, "In all", "합계");
  std::string years;
  for (std::size_t y = 0; y < lead.years.size() && p.purchase.years_differ; ++y) {
    const PurchaseYear& year = lead.years[y];
    years +=
        tag("tr", tag("td", std::to_string(y + 1)) +
                      cells_of({money(year.paid), money(year.lost), p.time(year.down_s)}, "n"));
  }
  return tag("h2", say("Costs in {}: {}", "{} 비용: {}", p.lifetime(), p.name(lead))) +
         table_html(heads, tag("tr", cells_of(cells, "n")), 0, heads.size()) +
         (years.empty()
              ? ""
              : table_html({say("Year", "연도"), say("To pay", "낼 돈"), say("Lost", "손실"),
                            say("Down", "중단")},
                           years, 1, 4) +
                    tag("p", say("The years are those of other runs: their losses need not "
                                 "add up to the figure above.",
                                 "연도별 수치는 별도의 실행에서 얻었으므로 손실의 합이 위 "
                                 "수치와 다를 수 있습니다.")));
}

}  // namespace

std::string table_html(const std::vector<std::string>& heads, const std::string& rows,
                       std::size_t first_figure, std::size_t end_of_figures) {
  std::string head;
  for (std::size_t c = 0; c < heads.size(); ++c) {
    head += tag("th", heads[c], c >= first_figure && c < end_of_figures ? "n" : "");
  }
  return tag("table", (head.empty() ? "" : tag("thead", tag("tr", head))) + tag("tbody", rows));
}

std::string assumptions_html(const Phrasing& p) {
  const Wording& say = p.say;
  std::vector<Assumption> all = p.purchase.assumptions;
  std::ranges::stable_sort(all, {}, [&](const Assumption& a) {
    return std::pair(p.purchase.first_change(a) == nullptr, a.kind);
  });
  std::string out =
      tag("h2", say("What was assumed", "가정")) +
      table_html(
          {"", say("Value", "값"), say("Source", "출처"), say("Tried", "시험한 값"),
           say("Down a year then", "그때 연간 중단"),
           p.is_single() ? say("Objective then", "그때 목표") : say("Choice then", "그때 선택")},
          joined(first_of(all, kMostRows), "",
                 [&](const Assumption& a) { return assumption_row(p, a); })) +
      and_more(p, all.size()) +
      tag("p",
          say("Each value was changed alone, in all designs that have it. The downtime is that of "
              "{}.",
              "값은 한 번에 하나씩, 그 값을 쓰는 모든 안에서 바꾸었습니다. 중단 시간의 기준: {}.",
              p.name(*p.lead()))) +
      tag("h2", say("What was left out", "넣지 않은 것"));
  for (const auto& [words, sentence] : left_out(p))
    out += tag("p", tag("b", capital(words) + ".") + " " + sentence);
  return out +
         tag("p",
             tag("b", say("Changes of prices.", "가격 변동.")) +
                 say(" Prices are those of today for {}: no inflation, interest, tax or resale.",
                     " {} 내내 오늘 가격입니다. 물가, 이자, 세금, 중고 가격은 없습니다.",
                     p.lifetime()));
}

std::string designs_html(const Phrasing& p) {
  const Wording& say = p.say;
  std::vector<const Candidate*> all;
  for (const Candidate& design : p.purchase.designs) all.push_back(&design);
  std::ranges::stable_sort(all, {}, [&](const Candidate* d) {
    return std::tuple(d != p.lead(), !d->is_compared, !d->has_figures(), d->costs.all.value);
  });
  std::string out =
      tag("h2", say("All designs compared", "비교한 모든 안")) +
      table_html({"", say("To buy", "구매"), say("To run", "운영"), say("To repair", "수리"),
                  say("Lost", "손실"), say("In all", "합계"), say("Down a year", "연간 중단"),
                  say("Good years of 100", "지키는 해(100 중)"), say("Reason", "이유")},
                 joined(first_of(all, kMostDesignRows), "",
                        [&](const Candidate* d) { return design_row_html(p, *d); }),
                 1, 8) +
      and_more(p, all.size(), kMostDesignRows);
  if (p.lead() == nullptr) return out;
  return out +
         tag("p",
             say("In {}, over {}. A good year meets the objective of availability. Grey: the range "
                 "of "
                 "the simulation's error ({}); errors of the assumptions are not in it.",
                 "단위: {}, {} 합계. 지키는 해: 가용성 목표를 지키는 해. 회색: 시뮬레이션 오차 "
                 "범위({}). "
                 "가정의 오류는 들어 있지 않습니다.",
                 safe(p.purchase.currency), p.lifetime(),
                 tied(say.target(p.lead()->compiled->campaign.confidence)))) +
         parts_of_cost_html(p, *p.lead()) + objectives_html(p, *p.lead()) +
         (p.is_single() ? "" : downtime_by_cause(p));
}

std::string method_html(const Phrasing& p, const std::string& command) {
  const Wording& say = p.say;
  const Purchase& purchase = p.purchase;
  std::string rows;
  const auto add = [&](const std::string& what, const std::string& text) {
    rows += tag("tr", tag("td", what, "tight") + tag("td", text));
  };
  add(say("Method", "방법"),
      say("Simulation. Parts of the same name fail at the same times in all designs. Overload "
          "counts as downtime.",
          "시뮬레이션. 이름이 같은 부분은 모든 안에서 같은 때에 고장 남. 과부하는 중단으로 셈."));
  add(say("Runs", "실행"),
      say("Each of {}: {} to choose, then {} for each of {} designs. Seed {}.",
          "한 번에 {0}: 선택에 {1}회, 이어서 {3}개 안마다 {2}회. 시드 {4}.",
          p.length(purchase.horizon_s), grouped(purchase.runs_of_plan),
          grouped(purchase.runs_compared),
          std::ranges::count_if(purchase.designs, &Candidate::is_compared), purchase.seed));
  add(say("Confidence", "선택의 확실성"),
      purchase.sure
          ? say("{} against the simulation's error. Costs within {} a year count as equal.",
                "시뮬레이션 오차에 대해 {}. 연간 {} 이내의 비용 차이는 같다고 봄.",
                tied(say.target(purchase.asked.confidence)), p.money(purchase.cost_tolerance))
          : say("Not reached: the runs ended before the designs were told apart.",
                "도달하지 못함: 안들을 가리기 전에 실행이 끝남."));
  std::size_t trials = 0;
  for (const Assumption& a : purchase.assumptions) trials += a.trials.size();
  if (trials > 0) {
    add(say("Doubts", "가정 시험"), say("{} further plans, each with one value changed.",
                                        "값 하나씩을 바꾼 계획 {}번.", trials));
  }
  if (p.lead() != nullptr) {
    add(say("Digest of the design", "설계 해시"),
        tag("code", p.lead()->compiled->topology->input_hash));
  }
  add(say("Program", "프로그램"),
      "nines " + safe(version()) + (command.empty() ? "" : ": " + tag("code", safe(command))));
  return tag("div", tag("h2", say("How it was computed", "계산 방법")) + table_html({}, rows),
             "whole");
}

}  // namespace nines::cli::sheet
