#include "studies/report/purchase/phrasing.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>

#include "engine/base/lists.hpp"
#include "studies/report/study_output.hpp"

namespace nines::cli::sheet {
namespace {

using Phrase = std::pair<const char*, const char*>;

bool is_none(const DesignOption& option) {
  return option.label == "none" || option.label == "없음";
}

/// "server" of "servers", "switch" of "switches".
std::string singular(std::string noun) {
  if (noun.ends_with("ies")) return noun.replace(noun.size() - 3, 3, "y");
  if (noun.ends_with("ches") || noun.ends_with("xes")) {
    if (!noun.ends_with("aches")) noun.pop_back();
  } else if (!noun.ends_with('s') || noun.ends_with("ss")) {
    return noun;
  }
  noun.pop_back();
  return noun;
}

bool any_price(const std::vector<double>& prices) {
  return std::ranges::any_of(prices, [](double price) { return price > 0; });
}

}  // namespace

std::string safe(const std::string& text) {
  static const std::map<char, const char*> kEntities{
      {'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}};
  std::string out;
  for (const char c : text) {
    const auto entity = kEntities.find(c);
    out += entity == kEntities.end() ? std::string(1, c) : entity->second;
  }
  return out;
}

std::string capital(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 32);
  return text;
}

std::string tied(const std::string& text) {
  std::string out;
  for (const char c : text) out += c == ' ' ? "\u00a0" : std::string(1, c);
  return out;
}

std::string tag(const char* name, const std::string& inner, const std::string& kind) {
  return fmt::format("<{0}{2}>{1}</{0}>", name, inner,
                     kind.empty() ? "" : " class=\"" + kind + "\"");
}

std::string to_digits(double value, int digits) {
  if (!(value > 0) || std::isinf(value)) return number(std::max(0.0, value));
  const double last = std::pow(10.0, std::floor(std::log10(value)) + 1.0 - digits);
  const double rounded = std::round(value / last) * last;
  return rounded >= 100 && rounded < 1e18 ? cli::money(rounded) : number(rounded);
}

bool Phrasing::has_losses() const { return !losses().empty(); }

std::string Phrasing::losses() const {
  if (lead() == nullptr) return {};
  const CompiledCosts& prices = lead()->compiled->system->costs;
  std::vector<std::string> kinds;
  if (any_price(prices.downtime_per_s)) kinds.push_back(say("downtime", "중단"));
  if (any_price(prices.failed_request)) kinds.push_back(say("failed requests", "요청 실패"));
  if (prices.lost_write > 0) kinds.push_back(say("lost data", "데이터 유실"));
  return say.names(kinds);
}

template <class Format>
std::string Phrasing::within(const Estimate& e, Format format, Format rougher) const {
  const double half = 0.5 * (e.high - std::max(0.0, e.low));
  if (half <= 0.1 * e.value || e.high <= 0) return format(e.value);
  if (std::isinf(e.high) && !(e.value > 0)) return say("none seen", "관측되지 않음");
  if (std::isinf(e.high)) return say("{} or more", "{} 이상", rougher(e.low));
  if (!is_wide(e)) return say("about {}", "약 {}", rougher(e.value));
  if (e.low < 0.1 * e.high) return say("less than {}", "{} 미만", rougher(e.high));
  const std::string low = rougher(e.low);
  const std::string high = rougher(e.high);
  return low == high ? say("about {}", "약 {}", low) : say("{} to {}", "{}~{}", low, high);
}

std::string Phrasing::with_currency(const std::string& digits) const {
  static const std::map<std::string, std::string> kKorean{
      {"USD", "달러"}, {"EUR", "유로"}, {"KRW", "원"}, {"JPY", "엔"}};
  const auto word = kKorean.find(purchase.currency);
  if (language == Language::korean && word != kKorean.end()) return digits + word->second;
  return tied(digits + " " + safe(purchase.currency));
}

std::string Phrasing::money(double amount) const {
  return with_currency(amount < 100 ? cli::money(amount) : to_digits(amount, 3));
}

std::string Phrasing::money(const Estimate& amount) const {
  using Format = std::function<std::string(double)>;
  return within<Format>(
      amount, [&](double x) { return money(x); },
      [&](double x) { return with_currency(x < 10 ? cli::money(std::ceil(x)) : to_digits(x, 2)); });
}

std::string Phrasing::price(double amount) const {
  const bool has_cents = amount < 100 && std::fabs(amount - std::round(amount)) > 1e-6;
  return with_currency(has_cents ? fmt::format("{:.4g}", amount) : cli::money(amount));
}

std::string Phrasing::time(double seconds) const {
  const auto in = [&](double unit_s) { return std::llround(seconds / unit_s); };
  if (!(seconds > 0)) return tied(say("0 s", "0초"));
  if (seconds < 0.95) return tied(say.rough_time(seconds));
  if (in(1) < 60) return tied(say("{} s", "{}초", in(1)));
  if (in(60) < 60) return tied(say("{} min", "{}분", in(60)));
  if (in(600) < 60 && in(600) % 6 != 0) {
    return tied(say("{} h {} min", "{}시간 {}분", in(600) / 6, in(600) % 6 * 10));
  }
  if (in(3600) < 72) return tied(say("{} h", "{}시간", in(3600)));
  return tied(say("{} days", "{}일", in(86400)));
}

std::string Phrasing::time(const Estimate& seconds) const {
  if (seconds.high > 0 && seconds.high < 1) return say("less than 1\u00a0s", "1초 미만");
  const auto format = [&](double x) { return time(x); };
  return within(seconds, format, format);
}

std::string Phrasing::odds(const Estimate& share) const {
  if (share.value < 0.005 && share.high < 0.01) return say("fewer than 1", "1 미만");
  if (share.value < 0.005) return say("at most {}", "최대 {}", std::ceil(100 * share.high));
  if (share.value >= 0.995 && share.low > 0.99) return say("more than 99", "99 초과");
  if (share.value >= 0.995) return say("at least {}", "최소 {}", std::floor(100 * share.low));
  const auto of_100 = std::llround(100 * share.value);
  return share.high - share.low > 0.06 ? say("about {}", "약 {}", of_100) : std::to_string(of_100);
}

std::string Phrasing::small(std::size_t number) const {
  constexpr std::array kSmall{"none", "one",   "two",   "three", "four", "five",
                              "six",  "seven", "eight", "nine",  "ten"};
  return language == Language::english && number < kSmall.size() ? kSmall.at(number)
                                                                 : grouped(number);
}

std::string Phrasing::length(double seconds) const {
  const double whole = std::round(seconds / kYear_s);
  if (whole < 1 || std::fabs(seconds / kYear_s - whole) > 1e-6) {
    const double months = 12 * seconds / kYear_s;
    if (months < 1.5 || std::fabs(months - std::round(months)) > 1e-6) return exact_time(seconds);
    return tied(say("{} months", "{}개월", std::llround(months)));
  }
  return say(whole == 1 ? "{} year" : "{} years", "{}년", small(static_cast<std::size_t>(whole)));
}

std::string Phrasing::target() const {
  for (const Bound& bound : purchase.asked.bounds) {
    const double limit = bound.of(purchase.service).limit;
    if (bound.measure == "unavailability" && limit * kYear_s == purchase.allowance_s) {
      return tied(say.target(1.0 - limit));
    }
  }
  return {};
}

std::string Phrasing::measure(const std::string& key) const {
  static const std::map<std::string, Phrase> kMeasures{
      {"unavailability", {"downtime a year", "연간 중단 시간"}},
      {"downtime_per_year_s", {"downtime a year", "연간 중단 시간"}},
      {"outages_per_year", {"interruptions a year", "연간 중단 횟수"}},
      {"failed_requests_per_year", {"failed requests a year", "연간 실패 요청 수"}},
      {"lost_writes_per_year", {"lost writes a year", "연간 유실 쓰기 수"}},
      {"data_losses_per_year", {"losses of all data a year", "연간 전체 데이터 유실 횟수"}},
      {"response_time_s", {"response time", "응답 시간"}},
      {"request_availability", {"share of requests served", "요청 성공률"}},
      {"requests", {"share of requests served", "요청 성공률"}},
      {"availability", {"availability", "가용성"}},
      {kInServiceHours, {"availability in service hours", "서비스 시간 중 가용성"}},
      {"rto_s", {"longest interruption", "최장 중단 시간(RTO)"}},
      {"rpo_writes", {"largest loss of writes", "최대 쓰기 유실(RPO)"}},
      {"rpo_s", {"oldest write lost", "최대 유실 시간(RPO)"}}};
  const auto at = kMeasures.find(key);
  return at == kMeasures.end() ? safe(said_of(key)) : say(at->second.first, at->second.second);
}

std::string Phrasing::amount(const std::string& key, double value, double half) const {
  if (key == "unavailability") return exact_time(value * kYear_s);
  if (key.ends_with("_s")) return exact_time(value);
  return tied(key == "rpo_writes" ? number(value) : amount_of(key, value, half));
}

std::string Phrasing::limit(const JudgedObjective& o) const {
  std::string value = amount(o.measure, o.limit, 1e-6 * o.limit);
  if (value.ends_with('%')) value = tied(say.target(o.limit));
  return o.at_least ? say("at least {}", "{} 이상", value) : say("at most {}", "{} 이하", value);
}

bool Phrasing::is_nothing(const Candidate& design) const {
  return !design.options.empty() && std::ranges::all_of(design.options, is_none);
}

std::string Phrasing::name(const Candidate& design) const {
  const std::vector<DesignOption>& all = design.options;
  if (all.empty()) return say("the design as it is", "현재 구성");
  if (is_nothing(design)) {
    return all.size() == 1 ? say("no {}", "{} 없음", safe(all.front().factor))
                           : say("none of them", "모두 없음");
  }
  std::vector<std::string> parts;
  for (const DesignOption& option : all) {
    const std::string factor = safe(option.factor);
    const std::string label = safe(option.label);
    if (is_none(option)) continue;
    if (option.kind == DesignOption::Kind::count || all.size() > 1) {
      parts.push_back(safe(words(option)));
    } else {
      // A label of several words names the design by itself.
      const bool has_words = label.find(' ') != std::string::npos && !number_of(option.label);
      parts.push_back(has_words ? label : fmt::format("{}: {}", factor, label));
    }
  }
  const bool alone = parts.size() == 1 && all.size() > 1;
  return alone ? say("{} alone", "{}만", parts.front()) : joined(parts, ", ");
}

std::string Phrasing::words(const DesignOption& option) const {
  if (is_none(option)) return say("no {}", "{} 없음", option.factor);
  if (option.kind != DesignOption::Kind::count) return option.factor + " " + option.label;
  return say("{0}\u00a0{2}", "{1} {0}대", option.label, option.factor,
             option.label == "1" ? singular(option.factor) : option.factor);
}

std::vector<DesignOption> Phrasing::differences(const Candidate& design) const {
  std::vector<DesignOption> others;
  const std::size_t factors = design.options.size();
  if (factors < 3 || lead() == nullptr || lead()->options.size() != factors) return others;
  for (std::size_t f = 0; f < factors; ++f) {
    if (design.options[f].label != lead()->options[f].label) others.push_back(design.options[f]);
  }
  return others;
}

std::string Phrasing::rival(const Candidate& design) const {
  std::vector<std::string> changes;
  for (const DesignOption& option : differences(design)) changes.push_back(safe(words(option)));
  if (changes.empty() || changes.size() == design.options.size()) return name(design);
  return say("the same with {}", "변경안({})", say.names(changes, changes.size()));
}

std::string Phrasing::short_name(const Candidate& design) const {
  constexpr std::size_t kWidest = 22;
  if (design.options.size() >= 3 && &design == lead() && is_decided())
    return say("chosen", "선택한 안");
  if (const auto others = differences(design); !others.empty() && is_decided()) {
    return shortened(joined(others, ", ", [&](const DesignOption& o) { return words(o); }),
                     kWidest + 4);
  }
  std::vector<std::string> parts;
  for (const DesignOption& option : design.options) {
    const bool counts = option.kind == DesignOption::Kind::count && design.options.size() == 1;
    if (is_none(option)) continue;
    parts.push_back(counts ? words(option) : option.label);
  }
  if (design.options.empty()) return say("as it is", "현재 구성");
  return parts.empty() ? say("none", "없음") : shortened(joined(parts, " + "), kWidest);
}

std::string Phrasing::name(const Assumption& assumption) const {
  static const std::map<std::string, Phrase> kKeys{
      {"mttf", {"time between failures", "고장 간격"}},
      {"time_to_failure", {"time between failures", "고장 간격"}},
      {"afr", {"failures a year", "연간 고장률"}},
      {"mttr", {"time to repair", "수리 시간"}},
      {"time_to_repair", {"time to repair", "수리 시간"}},
      {"fails_on_demand", {"failed takeovers", "전환 실패 확률"}},
      {"fails_to_start", {"failed starts", "시작 실패 확률"}},
      {"takeover", {"time to take over", "전환 시간"}},
      {"growth", {"growth a month", "월간 증가율"}},
      {"reads", {"load", "부하"}},
      {"writes", {"writes", "쓰기 부하"}},
      {"load", {"load", "부하"}},
      {"lasts", {"length", "지속 시간"}},
      {"capacity", {"capacity", "처리 용량"}},
      {"buy", {"price", "구매 가격"}},
      {"run", {"running cost", "운영비"}},
      {"spare", {"price of a spare", "예비 부품 가격"}},
      {"repair", {"price of a repair", "수리비"}},
      {"repair_cost", {"price of a repair", "수리비"}},
      {"downtime_cost", {"price of downtime", "중단 손실"}},
      {"request_cost", {"price of a failed request", "요청 실패 손실"}},
      {"lost_write", {"price of a lost write", "쓰기 유실 손실"}}};
  Input input = assumption.input;
  input.path = shared_path(input.path.substr(0, input.path.rfind('.')));
  for (const std::string_view filler : {"-*", ".cost", ".surges", ".profile"}) {
    const std::size_t at = input.path.find(filler);
    if (at != std::string::npos) input.path.erase(at, filler.size());
  }
  const auto words = kKeys.find(input.parameter->key);
  return safe(input.name()) + ": " +
         (words == kKeys.end() ? input.parameter->key
                               : say(words->second.first, words->second.second));
}

std::string Phrasing::choice(const DoubtTrial& trial) const {
  if (is_single()) return trial.chosen ? say("met", "충족") : say("missed", "미달");
  return trial.chosen ? rival(purchase.designs[*trial.chosen])
                      : say("no design is enough", "충분한 안 없음");
}

}  // namespace nines::cli::sheet
