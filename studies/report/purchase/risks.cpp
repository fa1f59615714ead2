// What may still happen to the design that the report is about, and why.
#include <algorithm>
#include <cmath>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/purchase/accounts.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/report/summary/teller.hpp"

namespace nines::cli::sheet {
namespace {

/// Years between two events that come so often a year: "about 50", "20 to 400".
std::string years_between(const Phrasing& p, const Estimate& a_year) {
  const auto years = [](double rate) { return to_digits(1 / rate, rate > 0.1 ? 1 : 2); };
  if (!is_wide(a_year) || std::isinf(a_year.high))
    return p.say("about {} years", "약 {}년", years(a_year.value));
  if (!(a_year.low > 0)) return p.say("{} years or more", "{}년 이상", years(a_year.high));
  return p.say("{} to {} years", "{}~{}년", years(a_year.high), years(a_year.low));
}

std::string how_often(const Phrasing& p, const ServiceEstimates& s) {
  const Wording& say = p.say;
  const double a_year = s.outages_per_year.value;
  if (s.none_seen || !(a_year > 0)) {
    if (s.downtime_per_year_s.value > 0) return {};
    const double years =
        static_cast<double>(p.lead()->planned.runs) * p.purchase.horizon_s / kYear_s;
    return say("No interruption in {} simulated years.",
               "시뮬레이션한 {}년 동안 중단이 없었습니다.", to_digits(years, 3));
  }
  const std::string count = a_year < 10 ? money(a_year) : to_digits(a_year, 2);
  const std::string often =
      a_year < 0.67  ? say("One interruption in {}", "{}에 한 번 끊깁니다",
                           years_between(p, s.outages_per_year))
      : count == "1" ? say("About one interruption a year", "1년에 한 번쯤 끊깁니다")
                     : say("About {} interruptions a year", "1년에 {}번쯤 끊깁니다", count);
  const auto& lengths = s.outage_length_quantiles_s;
  if (!lengths || !std::isfinite(lengths->p95.high)) return often + ".";
  return often + say(", nearly all over within {}.", ". 거의 모두 {} 안에 끝납니다.",
                     p.time(lengths->p95.high));
}

std::string long_outages(const Phrasing& p, const LongOutages& seen) {
  const Wording& say = p.say;
  const std::string limit =
      seen.limit_s == 3600 ? say("an hour", "한 시간") : p.exact_time(seen.limit_s);
  std::vector<std::string> parts;
  if (seen.in_a_year)
    parts.push_back(say("in {} of 100 years", "100년 중 {}", p.odds(*seen.in_a_year)));
  if (seen.in_the_lifetime && (p.years() > 1 || parts.empty())) {
    parts.push_back(say("in {} of 100 periods of {}", "{1}을 100번 겪으면 그중 {0}",
                        p.odds(*seen.in_the_lifetime), p.lifetime()));
  }
  if (parts.empty()) return {};
  return say("One of more than {} comes {}.", "{} 넘는 중단이 생기는 빈도: {}.", limit,
             joined(parts, say(", and ", "; ")));
}

/// The surge with which most of the downtime begins; empty: there is none.
std::string surge_to_blame(const Phrasing& p) {
  const ServiceEstimates& s = service_of(p.purchase, p.lead()->planned.estimates);
  if (s.by_cause.empty() || s.by_cause.front().share.low <= 0.5) return {};
  for (const TopologyService& service : p.lead()->compiled->topology->services) {
    for (const Entry& surge : service.settings.table("surges")) {
      const std::string& cause = s.by_cause.front().names.front();
      if (cause.starts_with(service.name) && cause.find(surge.name.name) != std::string::npos)
        return surge.name.name;
    }
  }
  return {};
}

std::string main_causes(const Phrasing& p) {
  const std::vector<Cause> causes = causes_of_lead(p);
  if (causes.empty()) return {};
  std::string first = safe(causes.front().words);
  if (const std::string surge = surge_to_blame(p); !surge.empty()) {
    first = p.say("{} brings more load than the running servers carry",
                  "{} 때 가동 중인 서버의 용량을 넘는 부하", safe(surge));
  }
  if (causes.front().share.low > 0.5) return p.say("Main cause: {}.", "주된 원인: {}.", first);
  if (causes.size() == 1) return p.say("Cause seen: {}.", "관측된 원인: {}.", first);
  return p.say("Largest causes: {}; {}.", "큰 원인: {}; {}.", first, safe(causes[1].words));
}

/// Where the years differ.
std::string worst_year_text(const Phrasing& p) {
  const Wording& say = p.say;
  const std::vector<PurchaseYear>& years = p.lead()->years;
  if (!p.purchase.years_differ || years.size() < 2) return {};
  const PurchaseYear& worst = years[worst_year(p)];
  const std::string year = p.small(worst_year(p) + 1);
  double others_s = -worst.down_s.value;
  for (const PurchaseYear& each : years) others_s += each.down_s.value;
  std::vector<std::string> sentences;
  if (worst.down_s.low > 19 * others_s) {
    sentences.push_back(say("Nearly all of the downtime comes in year {}.",
                            "중단은 거의 모두 {}년 차에 생깁니다.", year));
  } else if (worst.down_s.low > others_s) {
    sentences.push_back(
        say("Year {} has most of the downtime.", "중단은 대부분 {}년 차에 생깁니다.", year));
  }
  sentences.push_back(load_against_capacity(p, *p.lead()));
  if (worst.odds && p.purchase.allowance_s && worst.odds->above.value >= 0.005) {
    sentences.push_back(say("In {} of 100 cases year {} is down longer than a year allows.",
                            "{1}년 차에 연간 허용치를 넘는 경우는 100번 중 {0}입니다.",
                            p.odds(worst.odds->above), year));
  }
  std::erase(sentences, "");
  return joined(sentences, " ");
}

/// The first month of the year after the runs in which the load is too large.
std::string month_of_overload(const Phrasing& p) {
  const double month_s = kYear_s / 12;
  const auto last = static_cast<int>(std::ceil(p.purchase.horizon_s / month_s - 1e-9));
  for (int month = last; month <= last + 12; ++month) {
    const auto then = bottleneck_of(*p.lead()->compiled->topology, (month - 0.5) * month_s);
    if (!then || then->load_per_s <= then->capacity_per_s) continue;
    if (month == last) break;
    return p.say("From month {} on, the load is more than this design carries.",
                 "{}개월째부터는 부하가 이 안의 용량을 넘습니다.", month);
  }
  return {};
}

/// A plan counts overload as downtime, unless the service says how much is enough. Then only
/// degraded time far beyond the downtime is of another kind.
bool is_all_counted(const Phrasing& p, const ServiceEstimates& s) {
  const auto& services = p.lead()->compiled->topology->services;
  const auto own = std::ranges::find(services, s.name, &TopologyService::name);
  return p.purchase.runs_of_plan > 0 && own != services.end() &&
         !own->settings.given("serves_at_least") && s.degraded_per_year_s &&
         s.degraded_per_year_s->low <= 2 * s.downtime_per_year_s.high;
}

std::string data_losses(const Phrasing& p) {
  const Estimates& estimates = p.lead()->planned.estimates;
  Estimate a_year{0.0, 0.0, 0.0};  // of the service that loses most
  for (const ServiceEstimates& service : estimates.services) {
    const std::optional<Estimate> own = data_loss_of(estimates, service).data_losses_per_year;
    if (own && own->value > a_year.value) a_year = *own;
  }
  if (!(a_year.value > 0)) return {};
  return p.say("All copies of some data are lost once in {}.",
               "{}에 한 번 데이터의 모든 사본이 유실됩니다.", years_between(p, a_year));
}

}  // namespace

std::vector<Cause> causes_of_lead(const Phrasing& p) {
  const Candidate& lead = *p.lead();
  const Outcome no_outcome;  // causes are made from the estimates alone
  const Report report{*lead.compiled->topology, lead.compiled->campaign, no_outcome,
                      lead.planned.estimates};
  const SummaryOptions options{p.language};
  return causes_by_share(teller_of(report, options),
                         service_of(p.purchase, lead.planned.estimates));
}

std::string load_against_capacity(const Phrasing& p, const Candidate& design) {
  const auto first = bottleneck_of(*design.compiled->topology, 0.0);
  const auto last = bottleneck_of(*design.compiled->topology, p.purchase.horizon_s);
  if (!first || !last || first->group != last->group) return {};
  const auto load = [&](double per_s) {
    return tied(to_digits(per_s, per_s < 100 ? 3 : 4) +
                (last->unit.empty() ? "/s" : " " + safe(last->unit)));
  };
  if (last->load_per_s == first->load_per_s) {
    if (last->load_per_s < last->capacity_per_s) return {};
    return p.say("The load is {}; the design carries {}.", "부하는 {}, 용량은 {}입니다.",
                 load(last->load_per_s), load(last->capacity_per_s));
  }
  return p.say("The load grows from {} to {}; the design carries {}.",
               "부하는 {}에서 {}까지 늘고, 용량은 {}입니다.", load(first->load_per_s),
               load(last->load_per_s), load(last->capacity_per_s));
}

Section what_takes_it_down(const Phrasing& p) {
  Section section{p.say("What takes it down", "중단 원인")};
  const std::vector<Cause> causes = causes_of_lead(p);
  const Estimate& down_s = p.lead()->down_s;
  for (const Cause& cause : first_of(causes, 4)) {
    if (cause.share.value < 0.1 && !section.paragraphs.empty()) break;
    const Estimate part_s{cause.share.value * down_s.value, cause.share.low * down_s.low,
                          cause.share.high * down_s.high};
    section.paragraphs.push_back(tag("b", capital(safe(cause.words))) +
                                 p.say(": {} a year.", ": 연간 {}.", p.time(part_s)));
  }
  std::vector<std::string> alone;
  Estimates estimates = p.lead()->planned.estimates;
  add_single_failures(*p.lead()->compiled->topology, estimates);
  for (const std::string& name : single_points_of(service_of(p.purchase, estimates))) {
    alone.push_back(safe(without_domain(name)));
  }
  if (!alone.empty()) {
    section.paragraphs.push_back(
        p.say("Nothing stands in for {}.", "대신할 것이 없는 부분: {}.", p.say.names(alone)));
  }
  return section;
}

Section what_would_help(const Phrasing& p) {
  const Wording& say = p.say;
  Section section{say("What would help most", "가장 효과가 큰 개선"), {}, 1};
  const std::vector<Cause> causes = causes_of_lead(p);
  if (causes.size() < 2 || !p.is_single()) return section;
  const Estimate& down_s = p.lead()->down_s;
  const std::optional<double>& allowed_s = p.purchase.allowance_s;
  // The shares of the causes are of all hours, and say nothing of the priced hours.
  const double per_s =
      p.purchase.is_priced_in_hours ? 0.0 : p.purchase.price_of_hour.value_or(0.0) / 3600.0;
  // Outages seldom overlap, so the other causes keep their downtime.
  for (const auto& [words, share] : first_of(causes, 2)) {
    if (share.value < 0.1) break;
    const Estimate left_s{(1 - share.value) * down_s.value, (1 - share.high) * down_s.low,
                          (1 - share.low) * down_s.high};
    std::string text = tag("b", say("Without {}", "{} 제거", safe(words))) +
                       say(": down {} a year", ": 연간 중단 {}", p.time(left_s));
    if (allowed_s && p.lead()->fitness == Fitness::misses && left_s.high < *allowed_s)
      text += say(", within the allowance", ", 허용치 이내");
    if (per_s > 0) {
      text += say(". That saves {} of losses a year", ". 연간 손실 {} 감소",
                  p.money({per_s * share.value * down_s.value, per_s * share.low * down_s.low,
                           per_s * share.high * down_s.high}));
    }
    section.paragraphs.push_back(text + ".");
  }
  if (!section.paragraphs.empty()) {
    section.paragraphs.front() +=
        say(" What that costs was not compared.", " 드는 비용은 비교하지 않았습니다.");
  }
  return section;
}

Section what_remains(const Phrasing& p) {
  const ServiceEstimates& s = service_of(p.purchase, p.lead()->planned.estimates);
  std::vector<std::string> sentences{how_often(p, s)};
  if (p.purchase.long_outages && !s.none_seen && !sentences.front().empty()) {
    sentences.push_back(long_outages(p, *p.purchase.long_outages));
  }
  if (p.is_decided() && !p.is_single()) sentences.push_back(main_causes(p));
  sentences.push_back(data_losses(p));
  if (const std::string work = unfinished_work(p.say, p.lead()->planned.estimates); !work.empty())
    sentences.push_back(safe(work) + ".");
  if (is_led_by_requests(s) && s.degraded_per_year_s && !is_all_counted(p, s)) {
    sentences.push_back(
        p.say("Some requests also fail for {} a year, which does not count as downtime.",
              "그 밖에 연간 {} 동안 일부 요청이 실패하지만, 중단으로 세지 않았습니다.",
              p.time(*s.degraded_per_year_s)));
  }
  if (is_too_narrow(s)) {
    sentences.push_back(p.say("Rare, long outages may be missing from these figures.",
                              "드물고 긴 중단은 이 수치에서 빠졌을 수 있습니다."));
  }
  std::erase(sentences, "");
  Section section{p.is_decided() && !p.is_single() ? p.say("What remains", "남는 위험")
                                                   : p.say("What to expect", "예상되는 일"),
                  {worst_year_text(p), joined(sentences, " "), month_of_overload(p)}};
  std::erase(section.paragraphs, "");
  return section;
}

}  // namespace nines::cli::sheet
