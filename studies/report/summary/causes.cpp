// What takes a service down, in one line.
#include <algorithm>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/summary/equal_parts.hpp"
#include "studies/report/summary/teller.hpp"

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

constexpr double kMostOther = 0.19;  // of the whole, that a line of causes may leave unexplained

/// Causes that differ only in which of several equal parts they name become one.
class GroupedShares {
 public:
  void add(const std::string& exact, const std::string& general, const Estimate& share) {
    add_cause(by_general_[general], exact, share);
  }
  std::vector<Cause> sorted() const {
    Shares shares;
    for (const auto& [general, exact] : by_general_) {
      for (const auto& [words, share] : exact)
        add_cause(shares, exact.size() > 1 ? general : words, share);
    }
    std::vector<Cause> causes;
    for (const auto& [words, share] : shares) causes.push_back({words, share});
    std::ranges::stable_sort(causes, std::greater<>(),
                             [](const Cause& c) { return c.share.value; });
    return causes;
  }

 private:
  std::map<std::string, Shares> by_general_;
};

bool do_few_explain(const std::vector<Cause>& causes) {
  double rest = 1.0;
  for (const Cause& cause : first_of(causes, 4)) rest -= cause.share.value;
  return rest < kMostOther;
}

std::vector<BlameShare> with_minor(std::vector<BlameShare> listed,
                                   const std::vector<BlameShare>& minor) {
  append(listed, minor);
  return listed;
}

/// Returns the words for work, mistakes or load as an origin. Empty: it is a failure mode.
std::string words_of_origin(const Teller& teller, const ServiceEstimates& service,
                            const std::string& origin) {
  const auto* const words = words_for(origin);
  if (words == nullptr) return {};
  const auto of_load = std::ranges::find(service.by_origin, "load",
                                         [](const BlameShare& b) { return b.names.front(); });
  const bool only_met = origin == "load" && !is_led_by_requests(service) &&
                        of_load != service.by_origin.end() && !was_too_much(service, *of_load);
  return only_met ? teller.say("failures", "고장") : teller.say(words->first, words->second);
}

/// Groups what began the outages or failed the requests: by failure mode and kind of part if a few
/// of these explain it, else by failure mode alone.
std::vector<Cause> by_trigger(const Teller& teller, const ServiceEstimates& service,
                              const std::vector<BlameShare>& causes) {
  const Wording& say = teller.say;
  const EqualParts equal(teller.report.topology, say);
  GroupedShares by_part;
  GroupedShares by_mode;
  for (const BlameShare& cause : causes) {
    const std::string& name = cause.names.front();
    const std::string part = name.substr(0, name.find('/'));
    const std::string of_people = words_of_origin(teller, service, cause.origin);
    const bool is_of_part = of_people.empty() && equal.is_part(part);
    // `counts_as` may give a whole phrase, such as "hangs of pods".
    const bool is_one_word = cause.origin.find(' ') == std::string::npos;
    const std::string mode = !of_people.empty() ? of_people
                             : is_of_part && is_one_word
                                 ? say("{} failures", "{} 고장", cause.origin)
                                 : cause.origin;
    const auto of = [&](const std::string& whom) {
      return is_of_part ? say("{} ({})", "{}({})", mode, whom) : mode;
    };
    by_part.add(of(without_domain(part)), of(equal.all_like(part)), cause.share);
    by_mode.add(mode, mode, cause.share);
  }
  const std::vector<Cause> finer = by_part.sorted();
  return do_few_explain(finer) ? finer : by_mode.sorted();
}

/// Groups the sets of failures that kept the service down.
std::vector<Cause> by_failure_set(const Teller& teller, const ServiceEstimates& service) {
  const Topology& topology = teller.report.topology;
  const EqualParts equal(topology, teller.say);
  GroupedShares shares;
  constexpr std::size_t kMostInExactWords = 200;  // these take long in a large topology
  std::size_t count = 0;
  for (const BlameShare& set : with_minor(service.by_set, service.minor.by_set)) {
    if (set.names.empty()) continue;
    const std::string general = equal.words_of_any(set.names);
    const bool is_exact = general.empty() || ++count <= kMostInExactWords;
    const std::string exact = is_exact ? words_of_set(topology, teller.say, set.names) : general;
    shares.add(exact, general.empty() ? exact : general, set.share);
  }
  return shares.sorted();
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
    if (first == kWaitForHost) return say("waiting for a host with room", "여유 있는 호스트 대기");
    if (first == kWaitForMembers) return say(kWaitForMembers, "새 구성원 대기");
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
    return say("any {} of the {} in {} down together", "{2} 구성원 {1}개 중 {0}개 동시 고장",
               names.size(), group->members.size(), group->whole_name());
  }
  std::vector<std::string> plain;
  for (const std::string& name : names)
    plain.push_back(without_domain(name.substr(0, name.find(": "))));
  return say("{} down together", "{} 동시 고장", say.names(plain));
}

std::vector<Cause> causes_by_share(const Teller& teller, const ServiceEstimates& service) {
  double of_people_or_load = 0.0;
  for (const BlameShare& origin : service.by_origin) {
    const std::string words = words_of_origin(teller, service, origin.names.front());
    if (!words.empty() && words != teller.say("failures", "고장"))
      of_people_or_load += origin.share.value;
  }
  if (of_people_or_load < 0.1) {
    std::vector<Cause> sets = by_failure_set(teller, service);
    if (do_few_explain(sets) || service.by_cause.empty()) return sets;
  }
  return by_trigger(teller, service, with_minor(service.by_cause, service.minor.by_cause));
}

std::vector<Cause> leading_causes(const Teller& teller, const ServiceEstimates& service) {
  if (!is_led_by_requests(service)) return causes_by_share(teller, service);
  return by_trigger(teller, service,
                    with_minor(service.failed_by_cause, service.minor.failed_by_cause));
}

std::string causes_of(const Teller& teller, const ServiceEstimates& service) {
  constexpr std::size_t kWidest = 80;  // unless that leaves too much unexplained
  constexpr std::size_t kMostNamed = 10;
  const std::vector<Cause> sorted = leading_causes(teller, service);
  const Wording& say = teller.say;
  if (sorted.empty()) return {};
  const bool is_brief = teller.services.size() > 1;
  const std::string& first = sorted.front().words;
  const std::string first_share = say.share(sorted.front().share.value);
  std::string text =
      is_brief ? say("{} of it by {}", "{1} {0}", first_share, first)
      : is_led_by_requests(service)
          ? say("{}: {} of the failed requests", "{}: 실패한 요청의 {}", first, first_share)
          : say("{}: {} of the downtime", "{}: 중단 시간의 {}", first, first_share);
  double rest = 1.0 - sorted.front().share.value;
  for (const Cause& cause : first_of(sorted, kMostNamed).subspan(1)) {
    const std::string one = cause.words + " " + say.share(cause.share.value);
    const bool fits =
        !is_brief && cause.share.value >= 0.01 && columns(text) + columns(one) <= kWidest;
    if (!fits && rest < kMostOther) break;
    text += ", " + one;
    rest -= cause.share.value;
  }
  return rest >= 0.02 && !is_brief ? text + say(", other {}", ", 기타 {}", say.share(rest)) : text;
}

}  // namespace nines::cli
