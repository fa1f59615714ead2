// The top of the first page: the answer, and the figures that are signed for.
#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "models/mechanisms/scaling.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::cli::sheet {
namespace {

/// Says how likely an RTO or RPO is violated.
std::string violations_text(const Phrasing& p, const JudgedObjective& o) {
  const std::string odds =
      p.odds(map_falling(o.share_met().value_or(Estimate{}), [](double met) { return 1.0 - met; }));
  return o.lifetimes_met ? p.say("violated in {} of 100 periods of {}",
                                 "{1}을 100번 겪으면 그중 {0} 위반", odds, p.lifetime())
                         : p.say("violated in {} of 100 cases", "100번 중 {} 위반", odds);
}

bool is_of_downtime(const JudgedObjective& o) {
  return o.measure == "unavailability" || o.measure == "downtime_per_year_s";
}

std::string big_figure(const std::string& above, const std::string& figure,
                       const std::string& below) {
  constexpr std::size_t kWidest = 15;
  return tag("div", tag("span", above) + tag("b", figure, columns(figure) > kWidest ? "long" : "") +
                        tag("span", below));
}

/// Rounded to three digits, a total with small losses could be less than the payments beside it.
std::string total_of(const Phrasing& p, const LifetimeCosts& c) {
  const bool is_nearly_exact = c.all.high - c.all.low < 1e-3 * c.all.value;
  if (!is_nearly_exact || c.lost() > 0.005 * c.paid()) return p.money(c.all);
  const double last = std::pow(10.0, std::floor(std::log10(c.all.value)) - 3.0);
  return p.price(std::ceil(c.all.value / last - 1e-6) * last);
}

std::string four_figures(const Phrasing& p, const Candidate& design) {
  const Wording& say = p.say;
  const LifetimeCosts& c = design.costs;
  const std::string down = big_figure(
      say("Down in an average year", "연평균 중단"), p.time(design.down_s),
      p.purchase.allowance_s ? say("allowed: {}", "허용: {}", p.exact_time(*p.purchase.allowance_s))
      : p.has_service_hours() || p.purchase.is_priced_in_hours
          ? say("closed hours included", "서비스 시간 밖 포함")
          : say("no limit on this figure", "이 수치는 허용치 없음"));
  if (p.purchase.currency.empty()) return tag("div", down, "four");
  const double later = c.buy - c.now;
  const std::string when = later >= 0.5 ? say("and {} later", "이후 {} 추가", p.money(later))
                           : c.now > 0  ? say("once", "한 번")
                                        : say("nothing to buy", "구매할 것 없음");
  const double yearly = (c.run + c.repairs.value) / p.years();
  const bool is_fixed = c.repairs.high == 0 && design.compiled->system->costs.rents.empty();
  const std::string what_for =
      c.repairs.value > 0 ? say("to run and repair", "운영비와 수리비") : say("to run", "운영비");
  const Estimate lost{c.lost(), c.downtime.low + c.failed_requests.low + c.lost_data.low,
                      c.downtime.high + c.failed_requests.high + c.lost_data.high};
  return tag(
      "div",
      big_figure(say("To pay now", "지금 낼 돈"), p.price(c.now), when) +
          big_figure(
              say("To pay each year", "해마다 낼 돈"), is_fixed ? p.price(yearly) : p.money(yearly),
              p.purchase.years_differ && !is_fixed ? say("{}, on average", "{}(평균)", what_for)
                                                   : what_for) +
          big_figure(capital(say("{} in all", "{} 합계", p.lifetime())), total_of(p, c),
                     p.has_losses() ? say("{} of it lost by {}", "그중 {1} 손실 {0}", p.money(lost),
                                          p.losses())
                                    : say("downtime has no price here", "중단 손실은 넣지 않음")) +
          down,
      "four");
}

/// What the design does about its objectives.
std::vector<std::string> objectives_met(const Phrasing& p, const Candidate& design) {
  const Wording& say = p.say;
  std::vector<std::string> sentences;
  if (const std::optional<double> allowance_s = p.purchase.allowance_s) {
    const std::string allowed = p.exact_time(*allowance_s);
    if (design.down_s.high > *allowance_s) {
      sentences.push_back(say("It is down about as long as allowed: {} in an average year.",
                              "중단 시간은 허용치인 연평균 {}에 가깝습니다.", allowed));
    } else if (p.target().empty()) {
      sentences.push_back(say("It meets the objective of at most {} down in an average year.",
                              "연평균 중단 {} 이하라는 목표를 지킵니다.", allowed));
    } else {
      sentences.push_back(
          say("It meets the objective of {}, that is at most {} down in an average year.",
              "목표 {}, 곧 연평균 중단 {} 이하를 지킵니다.", p.target(), allowed));
    }
  }
  std::vector<std::string> others;
  for (const JudgedObjective& o : design.planned.objectives) {
    if (!is_of_downtime(o) || !p.purchase.allowance_s) {
      others.push_back(p.measure(o.measure) + " (" + p.limit(o) +
                       (!o.mean && o.share_met() ? "; " + violations_text(p, o) : "") + ")");
    }
  }
  if (!others.empty()) {
    sentences.push_back(
        say(sentences.empty() ? "It meets the objective for {}."
                              : "It also meets the objective for {}.",
            sentences.empty() ? "다음 목표를 지킵니다: {}." : "다음 목표도 지킵니다: {}.",
            say.names(others)));
  }
  if (sentences.empty())
    sentences.push_back(say("No objective was set.", "목표는 정하지 않았습니다."));
  return sentences;
}

/// An average may hide a year that is far worse.
void add_bad_years(const Phrasing& p, const Candidate& design,
                   std::vector<std::string>& sentences) {
  const Purchase& purchase = p.purchase;
  if (!purchase.allowance_s || design.years.empty()) return;
  const PurchaseYear& worst = design.years[worst_year(p)];
  const double length_y = purchase.horizon_s / kYear_s / static_cast<double>(design.years.size());
  const bool differ = purchase.years_differ && design.years.size() > 1;
  const auto bad = static_cast<std::size_t>(std::ranges::count_if(design.years, [&](const auto& y) {
    return differ && y.down_s.low > *purchase.allowance_s * length_y;
  }));
  if (bad == 1) {
    sentences.push_back(p.say("Year {} alone misses it: {} down.",
                              "다만 {}년 차에는 중단 {}(으)로 목표를 넘습니다.",
                              p.small(worst_year(p) + 1), p.time(worst.down_s)));
  } else if (bad > 1) {
    sentences.push_back(p.say("Year {} misses it with {} down, and {} more.",
                              "다만 {}년 차(중단 {})와 다른 {}개 연도는 목표를 넘습니다.",
                              p.small(worst_year(p) + 1), p.time(worst.down_s), p.small(bad - 1)));
  } else if (worst.odds && worst.odds->above.low > 0.1 && !differ) {
    sentences.push_back(p.say("{} of 100 years are worse than that.",
                              "그보다 나쁜 해는 100년 중 {}입니다.",
                              capital(p.odds(worst.odds->above))));
  }
}

std::string why_chosen(const Phrasing& p, const Candidate& chosen) {
  const Wording& say = p.say;
  const std::vector<Candidate>& all = p.purchase.designs;
  const Candidate* const second = p.at(p.purchase.runner_up);
  const double tolerance = p.purchase.cost_tolerance * p.years();
  if (second != nullptr && second->more_cost.value < tolerance) {
    if (!(second->more_down_s.low > 0) && !(second->more_down_s.high < 0)) {
      return say("It costs about as much as {}.", "비용은 다음 안과 거의 같습니다: {}.",
                 p.rival(*second));
    }
    return say("It costs about as much as {}, and is down {} a year instead of {}.",
               "비용은 다른 안({0})과 거의 같고, 연간 중단은 {2} 대신 {1}입니다.", p.rival(*second),
               p.time(chosen.down_s), p.time(second->down_s));
  }
  const auto is_judged = [](const Candidate& d) {
    return d.has_figures() || !d.planned.missed.empty();
  };
  const std::string count =
      grouped(static_cast<std::uint64_t>(std::ranges::count_if(all, is_judged)));
  if (count == "1")
    return say("The only design that could be judged.", "평가할 수 있었던 유일한 안입니다.");
  const bool cheapest_of_all = std::ranges::none_of(all, [&](const Candidate& d) {
    return is_judged(d) && (!d.has_figures() || d.more_cost.value < 0);
  });
  const std::string included = p.has_losses() ? say(", losses included", "손실까지 합친 ") : "";
  return cheapest_of_all ? say("The cheapest of the {} designs compared{}.",
                               "비교한 {}개 안 가운데 {}비용이 가장 적습니다.", count, included)
                         : say("Of the {} designs compared, the cheapest that is good enough{}.",
                               "비교한 {}개 안 가운데 목표를 지키면서 {}비용이 가장 적습니다.",
                               count, included);
}

/// When the members come that are not there from the first day on.
void add_orders(const Phrasing& p, const Candidate& design, std::vector<std::string>& sentences) {
  for (const TopologyGroup& group : design.compiled->topology->groups) {
    if (!group.settings.has("scaling")) continue;
    const Settings& scaling = group.settings.record("scaling");
    int least = static_cast<int>(scaling.number("least"));
    const std::vector<ScalingStage> stages = stages_of(scaling, group.members.size());
    if (!goes_by_schedule(scaling)) {
      sentences.push_back(
          p.say("In {} {} members run at least, and up to {} as the load asks.",
                "{} 구성원은 최소 {}대이고, 부하에 따라 {}대까지 늘어납니다.", safe(group.name),
                least, scaling.number_or("most", static_cast<double>(group.members.size()))));
    }
    // Else the load or the hours of the week order members, too.
    if (stages.empty() || !goes_by_schedule(scaling) || !scaling.table("schedule").empty())
      continue;
    std::string orders = p.say("{} now", "지금 {}대", least);
    for (const ScalingStage& stage : stages) {
      if (stage.least <= least || stage.at_s >= p.purchase.horizon_s) continue;
      orders += p.say(", {} more after {}", ", {1} 뒤 {0}대 추가", stage.least - least,
                      p.length(stage.at_s));
      least = stage.least;
    }
    sentences.push_back(p.say("Orders for {}: {}.", "{} 주문: {}.", safe(group.name), orders));
  }
}

Answer recommendation(const Phrasing& p, const Candidate& chosen) {
  const Wording& say = p.say;
  const std::string name = p.name(chosen);
  const bool reads_on =
      chosen.options.size() == 1 && (chosen.options.front().kind == DesignOption::Kind::count ||
                                     name.find(": ") != std::string::npos);
  const char* const colon = reads_on ? "" : ":";
  const bool buys = chosen.costs.buy > 0;
  Answer answer{p.is_nothing(chosen) && !buys ? say("Buy nothing", "구매하지 않음")
                : buys                        ? say("Buy{} {}", "구매: {1}", colon, name)
                                              : say("Choose{} {}", "선택: {1}", colon, name),
                {why_chosen(p, chosen)},
                four_figures(p, chosen)};
  add_orders(p, chosen, answer.sentences);
  append(answer.sentences, objectives_met(p, chosen));
  add_bad_years(p, chosen, answer.sentences);
  return answer;
}

Answer nothing_meets(const Phrasing& p, const Candidate& nearest) {
  const Wording& say = p.say;
  const Purchase& purchase = p.purchase;
  Answer answer{say("None of the {} designs is enough", "{}개 안 모두 목표 미달",
                    grouped(purchase.designs.size())),
                {},
                four_figures(p, nearest)};
  if (purchase.allowance_s && nearest.down_s.value > *purchase.allowance_s) {
    answer.sentences.push_back(say("The nearest, {}, is {}; {} are allowed.",
                                   "가장 가까운 안({}): {}. 허용치는 {}입니다.", p.name(nearest),
                                   down_a_year(p, nearest), p.exact_time(*purchase.allowance_s)));
  } else {
    answer.sentences.push_back(say("The nearest, {}, misses the objective for {}.",
                                   "가장 가까운 안({})도 다음 목표에 못 미칩니다: {}.",
                                   p.name(nearest), say.names(missed_objectives(p, nearest))));
  }
  if (nearest.planned.too_small) answer.sentences.push_back(load_against_capacity(p, nearest));
  answer.sentences.push_back(
      say("The figures below are of that design.", "아래 수치는 이 안의 것입니다."));
  return answer;
}

Answer undecided(const Phrasing& p) {
  constexpr std::size_t kMostLevel = 5;
  const Wording& say = p.say;
  std::vector<const Candidate*> level;
  for (const Candidate& design : p.purchase.designs) {
    if (design.has_figures() && design.fitness != Fitness::misses) level.push_back(&design);
  }
  std::ranges::stable_sort(level, {}, [](const Candidate* d) { return d->costs.all.value; });
  // A design is out if a design that meets the objectives surely costs less.
  const auto good = std::ranges::find(level, Fitness::meets, &Candidate::fitness);
  const double at_most = good == level.end() ? HUGE_VAL : (*good)->costs.all.high;
  std::erase_if(level, [&](const Candidate* d) { return d->costs.all.low > at_most; });
  Answer answer{say("Not decided yet", "아직 결정되지 않음"), {}};
  if (level.size() > 1) {
    answer.sentences.push_back(say(
        "{} of the {} designs are still in question.", "{1}개 안 가운데 {0}개가 아직 후보입니다.",
        capital(p.small(level.size())), grouped(p.purchase.designs.size())));
  }
  answer.sentences.push_back(
      say("A longer computation decides which design meets the objectives and costs least.",
          "더 오래 계산해야 목표를 지키는 가장 싼 안을 가릴 수 있습니다."));
  std::string rows;
  for (const Candidate* const d : first_of(level, kMostLevel)) {
    const LifetimeCosts& c = d->costs;
    rows += tag("tr", tag("td", capital(p.name(*d))) + tag("td", p.price(c.now), "n") +
                          tag("td", p.money((c.run + c.repairs.value) / p.years()), "n") +
                          tag("td",
                              c.all.high > c.all.low
                                  ? interval(c.all, [](double x) { return to_digits(x, 3); })
                                  : to_digits(c.all.value, 3),
                              "n") +
                          tag("td", p.time(d->down_s), "n"));
  }
  if (rows.empty()) return answer;
  answer.figures = table_html(
      {"", say("To pay now", "지금 낼 돈"), say("To pay each year", "해마다 낼 돈"),
       capital(say("{} in all, {}", "{} 합계({})", p.lifetime(), safe(p.purchase.currency))),
       say("Down in an average year", "연평균 중단")},
      rows, 1, 5);
  return answer;
}

Answer one_design(const Phrasing& p, const Candidate& only) {
  const Wording& say = p.say;
  const std::string down = say("down {} a year", "연간 중단 {}", p.time(only.down_s));
  Answer answer{capital(down), {}, four_figures(p, only)};
  const std::vector<std::string> missed = missed_objectives(p, only);
  if (const std::optional<double> allowance_s = p.purchase.allowance_s) {
    const std::string goal = p.target().empty() ? say("its objective", "목표") : p.target();
    answer.headline =
        only.down_s.low > *allowance_s ? say("Misses {}: {}", "{} 미달: {}", goal, down)
        : only.down_s.high > *allowance_s ? say("About at its limit: {}", "허용치에 근접: {}", down)
        : missed.empty()                  ? say("Meets {}: {}", "{} 충족: {}", goal, down)
                                          : say("Misses an objective", "목표 미달");
    answer.sentences.push_back(say("At most {} are allowed in an average year.",
                                   "연평균 중단 허용치는 {}입니다.", p.exact_time(*allowance_s)));
    const std::optional<YearOdds> odds =
        only.years.empty() ? std::nullopt : only.years.front().odds;
    if (p.purchase.years_differ) {
      add_bad_years(p, only, answer.sentences);
    } else if (odds) {
      answer.sentences.push_back(say("{} of 100 years are worse than that.",
                                     "그보다 나쁜 해는 100년 중 {}입니다.",
                                     capital(p.odds(odds->above))));
    }
  } else if (!only.compiled->topology->has_objectives() && p.purchase.asked.bounds.empty()) {
    answer.sentences.push_back(say("No objective was set.", "목표는 정하지 않았습니다."));
  }
  if (!missed.empty() &&
      (only.planned.missed == "request_availability" ||
       std::ranges::count_if(only.planned.objectives, std::not_fn(is_of_downtime)) > 0)) {
    answer.sentences.push_back(say("Missed: {}.", "미달한 목표: {}.", say.names(missed)));
  }
  return answer;
}

Answer answer_of_purchase(const Phrasing& p) {
  const Candidate* const lead = p.lead();
  if (lead == nullptr || (!p.purchase.sure && !p.is_single())) return undecided(p);
  if (p.is_single()) return one_design(p, *lead);
  return p.purchase.chosen ? recommendation(p, *lead) : nothing_meets(p, *lead);
}

}  // namespace

std::vector<std::string> missed_objectives(const Phrasing& p, const Candidate& design) {
  std::vector<std::string> names;
  for (const JudgedObjective& o : design.planned.objectives) {
    const std::optional<Estimate> met = o.share_met();
    const bool misses = o.mean ? (o.at_least ? o.mean->high < o.limit : o.mean->low > o.limit)
                               : met && met->high < o.required_share;
    if (!misses && o.measure != design.planned.missed) continue;
    std::string figure;
    if (o.mean && !is_of_downtime(o)) {
      figure = p.say(" ({} instead of {})", "({}, 목표는 {})",
                     p.amount(o.measure, o.mean->value, 0.5 * (o.mean->high - o.mean->low)),
                     p.amount(o.measure, o.limit, 1e-6 * o.limit));
    } else if (!o.mean && met) {
      figure = " (" + violations_text(p, o) + ")";
    }
    add_once(names, p.measure(o.measure) + figure);
  }
  if (names.empty() && design.planned.missed == "request_availability")
    names.push_back(p.say("availability, counting failed requests", "가용성(실패한 요청 포함)"));
  return names;
}

std::string down_a_year(const Phrasing& p, const Candidate& design) {
  const bool overloaded = design.planned.too_small && design.fitness == Fitness::misses;
  double all_s = 0.0;
  for (const PurchaseYear& year : design.years) all_s += year.down_s.value;
  for (std::size_t y = 0; y < design.years.size() && design.years.size() > 1 && &design != p.lead();
       ++y) {
    if (!(design.years[y].down_s.value > 0.95 * all_s)) continue;
    const std::string time = p.time(design.years[y].down_s);
    return overloaded
               ? p.say("overloaded for {} of year {}", "{1}년 차에 과부하 {0}", time,
                       p.small(y + 1))
               : p.say("down for {} of year {}", "{1}년 차에 중단 {0}", time, p.small(y + 1));
  }
  return overloaded ? p.say("overloaded {} a year", "연간 과부하 {}", p.time(design.down_s))
                    : p.say("down {} a year", "연간 중단 {}", p.time(design.down_s));
}

std::size_t worst_year(const Phrasing& p) {
  if (p.lead() == nullptr || !p.purchase.years_differ || p.lead()->years.empty()) return 0;
  const std::vector<PurchaseYear>& years = p.lead()->years;
  const auto worst =
      std::ranges::max_element(years, {}, [](const auto& y) { return y.down_s.value; });
  return static_cast<std::size_t>(worst - years.begin());
}

Answer answer_in_words(const Phrasing& p) {
  Answer answer = answer_of_purchase(p);
  const auto unjudged = std::ranges::count_if(p.purchase.designs, [](const Candidate& d) {
    return !d.planned.problem.empty() && d.planned.missed.empty();
  });
  if (unjudged > 0) {
    answer.sentences.push_back(
        tag("span",
            p.say("{} of the {} designs could not be judged: see the table of all designs.",
                  "{1}개 안 가운데 {0}개는 평가하지 못했습니다. 모든 안의 표를 보세요.", unjudged,
                  p.purchase.designs.size()),
            "miss"));
  }
  if (p.lead() != nullptr && p.lead()->compiled->topology->services.size() > 1) {
    answer.sentences.push_back(p.say("Downtime on this page is that of {}, the weakest service.",
                                     "이 쪽의 중단 시간은 가장 취약한 서비스({}) 기준입니다.",
                                     safe(p.purchase.service)));
  }
  std::erase(answer.sentences, "");
  return answer;
}

std::string answer_html(const Phrasing& p) {
  const Answer answer = answer_in_words(p);
  constexpr std::size_t kWidestLine = 42;
  return tag("h1", answer.headline, columns(answer.headline) > kWidestLine ? "long" : "") +
         tag("p", joined(answer.sentences, " "), "lead") + answer.figures;
}

}  // namespace nines::cli::sheet
