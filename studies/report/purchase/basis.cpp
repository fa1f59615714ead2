// What the answer rests on: the doubts that were tried, the prices at which it changes, and what
// the topology leaves out.
#include <algorithm>
#include <cmath>
#include <set>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failing.hpp"
#include "studies/purchase/accounts.hpp"
#include "studies/report/purchase/sections.hpp"
#include "topologies/compiling/loads.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::cli::sheet {
namespace {

std::string change_of_choice(const Phrasing& p, const Assumption& assumption,
                             const DoubtTrial& trial) {
  const Wording& say = p.say;
  const std::string value = tied(safe(trial.text));
  const std::string head =
      tag("b", capital(p.name(assumption)) + ", " + tied(safe(assumption.input.text)) + ".");
  if (p.is_single()) {
    return head + say(" At {} the objective is {}.", " 값이 {}이면 목표 {}입니다.", value,
                      p.choice(trial));
  }
  if (assumption.differs) {
    return tag("b", capital(p.name(assumption)) + ".") +
           say(" With {} times its value in every design (here {} instead of {}) the choice is: "
               "{}.",
               " 모든 안에서 값이 {0}배이면(여기서는 {2} 대신 {1}) 선택이 바뀝니다: {3}.",
               number(trial.factor), value, tied(safe(assumption.input.text)), p.choice(trial));
  }
  if (!trial.chosen)
    return head + say(" At {} no design is enough.", " 값이 {}이면 충분한 안이 없습니다.", value);
  return head + say(" At {} the choice is {}.", " 값이 {}이면 선택이 바뀝니다: {}.", value,
                    p.choice(trial));
}

/// "7 figures for failures and repairs: 3 from published sources, 4 without a source."
std::string sources_of_failures(const Phrasing& p) {
  const Wording& say = p.say;
  std::size_t published = 0;
  std::size_t own = 0;
  std::size_t guessed = 0;
  std::size_t bare = 0;
  for (const Assumption& a : p.purchase.assumptions) {
    if (a.kind != Assumption::Kind::failure) continue;
    ++(a.input.is_called("own") ? own
       : a.input.is_published() ? published
       : a.input.is_round()     ? guessed
                                : bare);
  }
  std::vector<std::string> parts;
  if (published > 0) parts.push_back(say("{} with a source", "출처 있음 {}개", published));
  if (own > 0) parts.push_back(say("{} from own records", "자체 기록 {}개", own));
  if (guessed > 0) parts.push_back(say("{} guessed", "어림값 {}개", guessed));
  if (bare > 0) parts.push_back(say("{} without a source", "출처 없음 {}개", bare));
  if (parts.empty()) return {};
  const std::size_t all = published + own + guessed + bare;
  if (bare == all) {
    return say("No figure for failures and repairs has a source.",
               "고장과 수리 수치에 출처가 하나도 없습니다.");
  }
  return say("{} for failures and repairs: {}.", "고장과 수리 수치 {2}개: {1}.",
             counted(all, "figure"), joined(parts, ", "), all);
}

/// Of the doubts that leave the choice as it is. `told`: how many others stand above.
std::string doubts_without_effect(const Phrasing& p, std::size_t told) {
  const Wording& say = p.say;
  std::size_t doubted = 0;
  std::size_t tried = 0;
  std::size_t changing = 0;
  std::vector<std::string> undecided;
  bool has_range = false;
  bool has_load = false;
  for (const Assumption& a : p.purchase.assumptions) {
    doubted += a.is_doubted() ? 1 : 0;
    tried += a.is_tried ? 1 : 0;
    changing += p.purchase.first_change(a) != nullptr ? 1 : 0;
    if (!a.is_tried || p.purchase.first_change(a) != nullptr) continue;
    if (!std::ranges::all_of(a.trials, &DoubtTrial::sure)) undecided.push_back(p.name(a));
    has_range = has_range || a.has_range;
    has_load = has_load || (a.kind == Assumption::Kind::load && !a.has_range);
  }
  if (p.purchase.runs_of_plan == 0) return {};
  std::vector<std::string> sentences;
  if (changing > told) {
    sentences.push_back(say("The answer hangs on {} more: see the next page.",
                            "답을 바꾸는 수치가 {}개 더 있습니다(다음 쪽).",
                            p.small(changing - told)));
  }
  if (tried > changing) {
    const std::string which =
        tried < doubted ? (changing > 0 ? say("other one that was tried", "그 밖에 시험한 수치는")
                                        : say("one that was tried", "시험한 수치는"))
        : changing > 0 ? say("other one", "그 밖의 수치는")
                       : say("one", "어느 하나를");
    sentences.push_back(
        say("With any {} halved or doubled{}{}, the {} is the same{}.",
            "{0} 절반이나 두 배로{1} 바꾸어도{2} {3} {4}.", which,
            has_range ? say(" or at an end of its range", "(범위가 있으면 그 끝으로)") : "",
            has_load ? say(", or a quarter more load", ", 부하가 25% 늘어도") : "",
            p.is_single() ? say("verdict", "판정은") : say("choice", "선택은"),
            undecided.empty() ? say("", "같습니다") : say(" or undecided", "같거나 미정입니다")));
  }
  if (!undecided.empty()) {
    sentences.push_back(say("Undecided: {}.", "미정: {}.", say.names(undecided, 2)));
  }
  if (tried == 0 && doubted > 0) {
    sentences.push_back(say("No other values were tried.", "다른 값은 시험하지 않았습니다."));
  } else if (tried < doubted) {
    sentences.push_back(say("{} of {} doubts were tried.",
                            "불확실한 수치 {1}개 중 {0}개를 시험했습니다.", tried, doubted));
  }
  return joined(sentences, " ");
}

std::string price_in_service_hours(const Phrasing& p, double price) {
  const Settings& objectives = p.lead()->compiled->topology->objectives.settings;
  std::string hours;
  if (objectives.has("service_hours")) {
    const Settings& open = objectives.record("service_hours");
    hours = fmt::format(" ({} {})", safe(open.text("days")), safe(open.text("hours")));
  }
  return p.say(
      "An hour down costs {} in the service hours{}, and nothing outside them. Down in them: {} a "
      "year.",
      "중단 한 시간의 손실은 서비스 시간{1}에는 {0}이고, 그 밖에는 없습니다. 서비스 시간 중 중단은 "
      "연간 {2}입니다.",
      p.price(price), hours,
      p.time(priced_downtime_s(service_of(p.purchase, p.lead()->planned.estimates))));
}

std::string price_of_downtime(const Phrasing& p) {
  const Wording& say = p.say;
  const double price = p.purchase.price_of_hour.value_or(0.0);
  if (!(price > 0)) return {};
  std::string text = p.purchase.is_priced_in_hours
                         ? price_in_service_hours(p, price)
                         : say("An hour down costs {}, day and night.",
                               "중단 한 시간의 손실은 밤낮없이 {}입니다.", p.price(price));
  if (!p.purchase.is_priced_in_hours && p.has_service_hours()) {
    text += say(" Hours outside the service hours cost as much.",
                " 서비스 시간 밖의 중단도 같은 손실로 계산했습니다.");
  }
  if (!p.is_decided()) return text;
  for (const Candidate* const rival : {p.at(p.purchase.wins_below), p.at(p.purchase.wins_above)}) {
    if (rival == nullptr || !rival->break_even || std::isinf(rival->break_even->high)) continue;
    const Estimate& even = *rival->break_even;
    if (is_wide(even)) {
      text += say(" Somewhere between {} and {}, {} becomes the cheapest.",
                  " 손실이 {}~{} 사이에서 가장 싼 안이 바뀝니다: {}.", p.money(even.low),
                  p.money(even.high), p.rival(*rival));
    } else if (rival->more_priced_s.value > 0) {
      text += say(" Below {} on average, {} is the cheapest.",
                  " 평균 손실이 {} 미만이면 가장 싼 안: {}.", p.money(even), p.rival(*rival));
    } else {
      text += say(" Above {}, {} is the cheapest.", " 손실이 {}보다 크면 가장 싼 안: {}.",
                  p.money(even), p.rival(*rival));
    }
  }
  return text;
}

/// Purchase price and running cost of each kind of part.
std::set<std::pair<double, double>> price_list(const Candidate& design) {
  std::set<std::pair<double, double>> prices;
  for (const TopologyComponent& component : design.compiled->topology->components) {
    if (!component.settings->has("cost")) continue;
    const Settings& cost = component.settings->record("cost");
    prices.emplace(cost.number_or("buy", 0.0), cost.number_or("run", 0.0));
  }
  return prices;
}

/// Where the runner-up has none of the parts of the choice, their prices may rise alone.
std::string room_for_prices(const Phrasing& p) {
  const Candidate* const second = p.at(p.purchase.runner_up);
  if (!p.is_decided() || second == nullptr) return {};
  const auto ours = price_list(*p.lead());
  const auto is_ours = [&](const auto& prices) { return ours.contains(prices); };
  const double room = second->more_cost.low / p.lead()->costs.paid();
  if (ours.empty() || std::ranges::any_of(price_list(*second), is_ours) ||
      !(room >= 0.01 && room <= 1)) {
    return {};
  }
  return p.say("With its own prices up to {} higher, the choice still costs less than {}.",
               "이 안의 가격이 {}까지 올라도 다음으로 싼 안({})보다 쌉니다.",
               tied(p.say.share(std::floor(100 * room) / 100)), p.rival(*second));
}

std::string span_of_time(const Phrasing& p) {
  const Purchase& purchase = p.purchase;
  const Candidate& lead = *p.lead();
  if ((purchase.years_differ || purchase.horizon_s < kYear_s - 1.0) &&
      purchase.horizon_s < purchase.lifetime_s && !purchase.currency.empty()) {
    return tag("span",
               p.say("Only the first {} of {} were simulated; later years may be worse.",
                     "{1} 가운데 처음 {0}만 시뮬레이션했습니다. 그 뒤는 더 나쁠 수 있습니다.",
                     p.exact_time(purchase.horizon_s), p.lifetime()),
               "miss");
  }
  const auto buys_later = [](const Candidate& d) {
    return d.has_figures() && !d.compiled->system->costs.purchases.empty();
  };
  const bool all_at_once = lead.costs.buy > 0 && std::ranges::none_of(purchase.designs, buys_later);
  if (!p.is_decided() || !all_at_once || !load_grows(*lead.compiled->topology)) return {};
  if (!purchase.of_first_year.empty()) {
    return p.say(
        "The load grows, and all is bought on the first day for {}. For the first year alone {} "
        "would do; buying in stages was not compared.",
        "부하가 늘기 때문에 {} 동안 쓸 것을 첫날에 모두 삽니다. 첫해만 보면 {}(으)로 충분합니다. "
        "나누어 사는 안은 비교하지 않았습니다.",
        p.lifetime(), p.name(Candidate{.planned = {}, .options = purchase.of_first_year}));
  }
  return p.say("All parts of this design are paid on the first day, though the load comes later.",
               "부하는 나중에 늘지만, 이 안은 모든 부분을 첫날에 삽니다.");
}

}  // namespace

std::vector<std::pair<std::string, std::string>> left_out(const Phrasing& p) {
  const Wording& say = p.say;
  const Topology& topology = *p.lead()->compiled->topology;
  const Happenings has = happenings_in(topology);
  const BlindSpots spots = blind_spots_of(topology);
  std::vector<std::pair<std::string, std::string>> all;
  std::vector<std::string> never_fail;
  for (const std::string& name : spots.never_fail) never_fail.push_back(safe(without_domain(name)));
  if (!never_fail.empty()) {
    const std::string names = say.names(never_fail);
    all.emplace_back(say("failures of {}", "{} 고장", names),
                     say("These parts are taken never to fail: {}.",
                         "다음은 고장 나지 않는다고 봅니다: {}.", names));
  }
  std::vector<std::string> only_at_start;
  for (const TopologyComponent& component : topology.components) {
    const auto never_comes = [](const Entry& mode) {
      return std::isinf(life_of(mode.settings)->mean());
    };
    const std::vector<Entry>& modes = component.failures();
    const bool is_struck = has.faults || has.mistakes || contains(spots.never_fail, component.name);
    if (!is_struck && !modes.empty() && std::ranges::all_of(modes, never_comes))
      only_at_start.push_back(safe(component.own_name()));
  }
  if (!only_at_start.empty()) {
    const std::string names = say.names(only_at_start);
    all.emplace_back(say("failures of {} while running", "{} 가동 중 고장", names),
                     say("These parts never fail by themselves: {}.",
                         "다음은 저절로 고장 나지 않습니다: {}.", names));
  }
  if (spots.nothing_fails_together || !spots.independent.empty()) {
    all.emplace_back(
        say("one cause that stops several parts", "여러 부분을 함께 멈추는 원인"),
        say("Parts that stand in for each other fail independently. Weather, power, a "
            "network or a release may stop several at once.",
            "서로 대신하는 부분은 따로 고장 난다고 봅니다. 날씨, 전기, 네트워크, 배포는 여러 "
            "부분을 한꺼번에 멈출 수 있습니다."));
  }
  if (!has.work && !has.releases) {
    all.emplace_back(say("maintenance", "정비"), say("No part is ever taken out of service.",
                                                     "정비하려고 멈추는 부분이 없습니다."));
  }
  if (!has.mistakes) {
    all.emplace_back(say("mistakes", "사람의 실수"),
                     say("Nobody makes a mistake at work.", "작업 중에 실수하는 사람이 없습니다."));
  }
  return all;
}

Section what_it_rests_on(const Phrasing& p) {
  constexpr std::size_t kMostTold = 2;
  Section section{p.say("What this rests on", "근거")};
  std::vector<std::pair<const Assumption*, const DoubtTrial*>> changes;
  for (const Assumption& a : p.purchase.assumptions) {
    if (const DoubtTrial* const trial = p.purchase.first_change(a)) changes.emplace_back(&a, trial);
  }
  std::ranges::stable_sort(
      changes, {}, [](const auto& change) { return std::fabs(std::log(change.second->factor)); });
  for (const auto& [assumption, trial] : first_of(changes, kMostTold)) {
    section.paragraphs.push_back(change_of_choice(p, *assumption, *trial));
  }
  std::vector<std::string> figures{sources_of_failures(p),
                                   doubts_without_effect(p, section.paragraphs.size())};
  std::erase(figures, "");
  append(section.paragraphs, std::vector{joined(figures, " "), price_of_downtime(p),
                                         room_for_prices(p), span_of_time(p)});
  if (const auto missing = left_out(p); !missing.empty()) {
    section.paragraphs.push_back(
        p.say("Left out: {}.", "넣지 않은 것: {}.",
              joined(missing, ", ", [](const auto& one) { return one.first; })));
  }
  std::erase(section.paragraphs, "");
  return section;
}

}  // namespace nines::cli::sheet
