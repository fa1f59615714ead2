// What takes a service down, in one line.
#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "studies/cli/summary/teller.hpp"

namespace nines::cli {
namespace {

/// Shares of the downtime, by their words.
using Shares = std::map<std::string, Estimate>;

void add_cause(Shares& shares, const std::string& words, const Estimate& share) {
  add_share(shares.try_emplace(words, Estimate{0.0, 0.0, 0.0}).first->second, share);
}

/// What people and the load bring about, and what a group waits for. Null: neither.
const std::pair<const char*, const char*>* words_for(const std::string& key) {
  static const std::map<std::string, std::pair<const char*, const char*>> kCauses{
      {"releases", {"releases", "배포"}},
      {"load", {"too much load", "과부하"}},
      {"people", {"mistakes", "작업 실수"}},
      {"planned work", {"planned work", "계획된 작업"}},
      {"experiments", {"experiments", "실험"}},
      {": detection", {"time to notice a failure in {}", "{} 고장 감지"}},
      {": takeover", {"failover in {}", "{} 장애 조치"}},
      {": by hand", {"failover by hand in {}", "{} 수동 장애 조치"}},
      {": failback", {"failback in {}", "{} 페일백"}},
      {": return", {"return of a member to {}", "{} 구성원 복귀"}},
      {": quorum", {"no quorum in {}", "{} 쿼럼 상실"}},
      {": majority", {"no majority in {}", "{} 과반 상실"}},
      {": election", {"election in {}", "{} 리더 선출"}},
      {": restore", {"restore of {} from backup", "{} 백업 복원"}},
      {": recovery", {"recovery of {}", "{} 복구"}},
      {": rebuild", {"rebuild of {}", "{} 재구축"}},
      {": resync", {"resync of {}", "{} 재동기화"}},
      {": newest copy", {"wait for the newest copy of {}", "{} 최신 복제본 대기"}},
      {": full", {"{} is full", "{} 가득 참"}},
      {": paused", {"{} has paused", "{} 일시 정지"}},
      {": overload", {"overload of {}", "{} 과부하"}},
      {": restart", {"restart of {}", "{} 재시작"}},
      {": bad release", {"bad releases of {}", "{} 잘못된 배포"}},
      {": start", {"start of {}", "{} 시작"}},
      {": planned work", {"planned work on {}", "{} 계획된 작업"}}};
  const auto at = kCauses.find(key);
  return at == kCauses.end() ? nullptr : &at->second;
}

/// The smallest group that has all of the components.
const TopologyGroup* group_with(const Topology& topology, const std::vector<std::string>& names) {
  const TopologyGroup* found = nullptr;
  for (const TopologyGroup& group : topology.groups) {
    const auto is_named = [&](Ref member) { return contains(names, topology.name_of(member)); };
    if (found != nullptr && found->members.size() <= group.members.size()) continue;
    if (std::ranges::count_if(group.members, is_named) == std::ssize(names)) found = &group;
  }
  return found;
}

/// Whether the load was too large in the outages that it began. Else it only met a failure from
/// hours without any load.
bool was_too_much(const ServiceEstimates& service, const BlameShare& of_load) {
  const auto is_of_load = [](const BlameShare& set) {
    const std::string& name = set.names.front();
    return name == kLoadAlone || name.ends_with(": full") || name.ends_with(": overload");
  };
  const double began_s = of_load.share.value * service.downtime_per_year_s.value;
  return std::ranges::any_of(service.by_set, is_of_load) ||
         (service.saturated_per_year_s && service.saturated_per_year_s->high > 0.5 * began_s);
}

/// By what began the outages, where more than failures matter; else empty.
Shares by_origin(const Teller& teller, const ServiceEstimates& service) {
  const std::string failures = teller.say("failures", "고장");
  Shares shares;
  double touched = 0.0;
  for (const BlameShare& origin : service.by_origin) {
    const bool only_met = origin.names.front() == "load" && !was_too_much(service, origin);
    const auto* const words = only_met ? nullptr : words_for(origin.names.front());
    add_cause(shares, words != nullptr ? teller.say(words->first, words->second) : failures,
              origin.share);
    if (words != nullptr) touched += origin.share.value;
  }
  return touched >= 0.1 ? shares : Shares{};
}

}  // namespace

void add_share(Estimate& sum, const Estimate& share) {
  sum.value = std::min(1.0, sum.value + share.value);
  sum.low = std::min(sum.value, sum.low + std::max(0.0, share.low));
  sum.high = std::min(1.0, sum.high + share.high);
}

std::string words_of_set(const Topology& topology, const Wording& say,
                         const std::vector<std::string>& names) {
  const std::string& first = names.front();
  if (names.size() == 1) {
    if (first == kMisplacedRoles) return say(kMisplacedRoles, "옮겨지지 않는 역할");
    if (first == kManySets) return say("many different failures together", "여러 고장의 겹침");
    const std::size_t colon = first.find(": ");
    if (colon == std::string::npos) {
      return first == kLoadAlone ? say("too much load", "과부하")
                                 : say("failure of {}", "{} 고장", without_domain(first));
    }
    const auto* const words = words_for(first.substr(colon));
    if (words == nullptr) return first;
    const auto group =
        std::ranges::find(topology.groups, first.substr(0, colon), &TopologyGroup::name);
    return say(words->first, words->second,
               group == topology.groups.end() ? first.substr(0, colon) : group->whole_name());
  }
  const TopologyGroup* const group = group_with(topology, names);
  if (group != nullptr && names.size() > 2 && names.size() == group->members.size()) {
    return say("all {} in {} down together", "{1} 구성원 {0}개 모두 동시 고장", names.size(),
               group->whole_name());
  }
  if (group != nullptr && group->members.size() > 2) {
    return say("{} of the {} in {} down together", "{2} 구성원 {1}개 중 {0}개 동시 고장",
               names.size(), group->members.size(), group->whole_name());
  }
  std::vector<std::string> plain;
  for (const std::string& name : names)
    plain.push_back(without_domain(name.substr(0, name.find(": "))));
  return say("{} down together", "{} 동시 고장", say.names(plain));
}

std::vector<Cause> causes_by_share(const Teller& teller, const ServiceEstimates& service) {
  constexpr std::size_t kMostSets = 40;  // that are put into words
  Shares shares = by_origin(teller, service);
  for (const BlameShare& set : first_of(service.by_set, shares.empty() ? kMostSets : 0)) {
    if (!set.names.empty())
      add_cause(shares, words_of_set(teller.report.topology, teller.say, set.names), set.share);
  }
  std::vector<Cause> causes;
  for (const auto& [words, share] : shares) causes.push_back({words, share});
  std::ranges::stable_sort(causes, std::greater<>(), [](const Cause& c) { return c.share.value; });
  return causes;
}

std::string causes_of(const Teller& teller, const ServiceEstimates& service) {
  constexpr std::size_t kWidest = 80;
  const bool of_sets = by_origin(teller, service).empty();
  const std::vector<Cause> sorted = causes_by_share(teller, service);
  const Wording& say = teller.say;
  if (sorted.empty()) return {};
  const std::string& first = sorted.front().words;
  const double first_share = sorted.front().share.value;
  if (teller.services.size() > 1)
    return say("{} of it by {}", "{1} {0}", say.share(first_share), first);
  std::string text =
      say("{}: {} of the downtime", "{}: 중단 시간의 {}", first, say.share(first_share));
  double rest = 1.0 - first_share;
  for (const Cause& cause : first_of(sorted, 4).subspan(1)) {
    const double share = cause.share.value;
    const std::string one = cause.words + " " + say.share(share);
    if ((of_sets && share < 0.01) || columns(text) + columns(one) > kWidest) break;
    text += ", " + one;
    rest -= share;
  }
  return rest >= 0.02 ? text + say(", other {}", ", 기타 {}", say.share(rest)) : text;
}

}  // namespace nines::cli
