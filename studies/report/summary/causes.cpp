// Groups and labels the causes of a service's downtime, for the summary.
#include <algorithm>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "models/mechanisms/placement_keys.hpp"
#include "studies/report/summary/similar_components.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "topologies/document/readable_name.hpp"

namespace nines::report {
namespace {

using SharesByLabel = std::map<std::string, Estimate>;

void add_cause_share(SharesByLabel& shares, const std::string& label, const Estimate& share) {
  add_share_to_sum(shares.try_emplace(label, Estimate{0.0, 0.0, 0.0}).first->second, share);
}

/// Returns the English and Korean phrase for a cause category or a ": reason" suffix, or null.
const std::pair<const char*, const char*>* find_cause_phrase(const std::string& key) {
  static const std::map<std::string, std::pair<const char*, const char*>> kCausePhrases{
      {"releases", {"deployments", "배포"}},
      {"load", {"overload", "과부하"}},
      {"people", {"human error", "작업 실수"}},
      {"planned work", {"maintenance", "계획된 작업"}},
      {"experiments", {"experiments", "실험"}},
      {": detection", {"{} failure detection", "{} 고장 감지"}},
      {": takeover", {"{} failover", "{} 장애 조치"}},
      {": by hand", {"{} manual failover", "{} 수동 장애 조치"}},
      {": failback", {"{} failback", "{} 페일백"}},
      {": return", {"{} return to service", "{} 서비스 복귀 대기"}},
      {": fail-open", {"{} failing open", "{} 페일 오픈"}},
      {": failed checks", {"{} failed health checks", "{} 헬스 체크 실패"}},
      {": quorum", {"{} quorum loss", "{} 쿼럼 상실"}},
      {": fencing", {"{} waiting for a fence device", "{} 펜스 장치 대기"}},
      {": failover dependency",
       {"{} failover waiting for a dependency", "{} 장애 조치의 의존 대상 대기"}},
      {": no eligible standby",
       {"{} without a standby that may take over", "{} 승격 가능한 대기 구성원 없음"}},
      {": failed master",
       {"{} keeping the virtual IP on a failed member", "{} 고장 난 구성원이 가상 IP 보유"}},
      {": majority", {"{} majority loss", "{} 과반 상실"}},
      {": election", {"{} leader election", "{} 리더 선출"}},
      {": restore", {"{} restore from backup", "{} 백업 복원"}},
      {": recovery", {"{} recovery", "{} 복구"}},
      {": rebuild", {"{} rebuild", "{} 재구축"}},
      {": resync", {"{} resync", "{} 재동기화"}},
      {": newest copy", {"{} waiting for its newest replica", "{} 최신 복제본 대기"}},
      {": replica timeout", {"{} waiting for a lost replica", "{} 응답 없는 복제본 대기"}},
      {": log full", {"{} replication log full", "{} 복제 로그 가득 참"}},
      {": full", {"{} full", "{} 가득 참"}},
      {": paused", {"{} paused", "{} 일시 정지"}},
      {": overload", {"{} overload", "{} 과부하"}},
      {": restart", {"{} restart", "{} 재시작"}},
      {": bad release", {"bad deployments of {}", "{} 잘못된 배포"}},
      {": start", {"{} startup", "{} 시작"}},
      {": planned work", {"{} maintenance", "{} 계획된 작업"}}};
  const auto at = kCausePhrases.find(key);
  return at == kCausePhrases.end() ? nullptr : &at->second;
}

std::string display_name_of(const Topology& topology, const std::string& name) {
  return strip_failure_domain_prefix(readable_name(topology, name));
}

/// Returns the smallest group that has all the named components as members, or null.
const TopologyGroup* smallest_group_with(const Topology& topology,
                                         const std::vector<std::string>& names) {
  const TopologyGroup* found = nullptr;
  for (const TopologyGroup& group : topology.groups) {
    const auto is_named = [&](ComponentOrGroupRef member) {
      return contains(names, topology.name_of(member));
    };
    if (found != nullptr && found->members.size() <= group.members.size()) continue;
    if (std::ranges::count_if(group.members, is_named) == std::ssize(names)) found = &group;
  }
  return found;
}

/// Returns the primary-replica group if `names` are a failed member and a resyncing one, or null.
const TopologyGroup* group_failed_during_resync(const Topology& topology,
                                                const std::vector<std::string>& names) {
  if (names.size() != 2 || !names[1].ends_with(": resync")) return nullptr;
  const TopologyGroup* const group =
      smallest_group_with(topology, {names[0], names[1].substr(0, names[1].find(": "))});
  return group != nullptr && group->policy->uses_replication_streams ? group : nullptr;
}

/// True if the outages that the load triggered were real overloads. Otherwise, requests merely ran
/// into a failure that had occurred during hours with no load.
bool load_caused_real_overload(const ServiceEstimates& service, const CauseShare& load_share) {
  const auto is_overload = [](const CauseShare& set) {
    const std::string& name = set.names.front();
    return name == kLoadOnlyLabel || name.ends_with(": full") || name.ends_with(": overload");
  };
  const double triggered_s = load_share.share.value * service.downtime_per_year_s.value;
  return std::ranges::any_of(service.downtime_by_cut_set, is_overload) ||
         (service.saturated_per_year_s && service.saturated_per_year_s->high > 0.5 * triggered_s);
}

constexpr double kMaxUnexplainedShare = 0.19;  // limit on the downtime share listed as "other"

/// Sums shares by label, merging causes that differ only in which similar component they name.
class CauseShareGrouper {
 public:
  void add(const std::string& specific_label, const std::string& general_label,
           const Estimate& share) {
    add_cause_share(shares_by_general_label_[general_label], specific_label, share);
  }
  std::vector<LabelledDowntimeCause> sorted() const {
    SharesByLabel shares;
    for (const auto& [general, exact] : shares_by_general_label_) {
      for (const auto& [label, share] : exact)
        add_cause_share(shares, exact.size() > 1 ? general : label, share);
    }
    std::vector<LabelledDowntimeCause> causes;
    for (const auto& [label, share] : shares) causes.push_back({label, share});
    sort_stably(causes, std::greater<>(),
                [](const LabelledDowntimeCause& c) { return c.share.value; });
    return causes;
  }

 private:
  std::map<std::string, SharesByLabel> shares_by_general_label_;
};

bool top_causes_cover_most_downtime(const std::vector<LabelledDowntimeCause>& causes) {
  double unexplained = 1.0;
  for (const LabelledDowntimeCause& cause : first_n(causes, 4)) unexplained -= cause.share.value;
  return unexplained < kMaxUnexplainedShare;
}

std::vector<CauseShare> with_minor_shares(std::vector<CauseShare> listed,
                                          const std::vector<CauseShare>& minor) {
  append(listed, minor);
  return listed;
}

/// Returns the label of a category such as maintenance, human error or load; "" for a failure mode.
std::string cause_category_label(const SummaryContext& context, const ServiceEstimates& service,
                                 const std::string& category) {
  const auto* const phrase = find_cause_phrase(category);
  if (phrase == nullptr) return {};
  // The reader of an import did not write its maintenance, and needs to be told which it is.
  const std::vector<PlannedWork>& work = context.report.topology.planned_work;
  if (category == "planned work" && context.is_import() && work.size() == 1) {
    return context.i18n("{} ({})", "{}({})", context.i18n(phrase->first, phrase->second),
                        work.front().name);
  }
  const auto load_share = std::ranges::find(service.downtime_by_category, "load",
                                            [](const CauseShare& b) { return b.names.front(); });
  const bool load_is_incidental = category == "load" && !context.leads_with_requests(service) &&
                                  load_share != service.downtime_by_category.end() &&
                                  !load_caused_real_overload(service, *load_share);
  return load_is_incidental ? context.i18n("failures", "고장")
                            : context.i18n(phrase->first, phrase->second);
}

enum class TriggerDetail : unsigned char {
  as_needed,  ///< by component, or by category if the top four then explain too little
  component,  ///< by failure mode and kind of component, or by entry of planned work
  category,
};

/// Groups the triggers of outages or failed requests.
std::vector<LabelledDowntimeCause> causes_by_trigger(
    const SummaryContext& context, const ServiceEstimates& service,
    const std::vector<CauseShare>& causes, TriggerDetail detail = TriggerDetail::as_needed) {
  const Localiser& i18n = context.i18n;
  const ComponentFamilyLabeller similar(context.report.topology, i18n);
  CauseShareGrouper by_component;
  CauseShareGrouper by_mode;
  for (const CauseShare& cause : causes) {
    const std::string& name = cause.names.front();
    const std::string component = name.substr(0, name.find('/'));
    const std::string category_text = cause_category_label(context, service, cause.category);
    const bool is_component_failure = category_text.empty() && similar.is_component(component);
    // A user-defined category may be a phrase ("hangs of pods"); append "failures" only to a word.
    const bool is_one_word = cause.category.find(' ') == std::string::npos;
    const std::string word = failure_mode_word(i18n, cause.category);
    const std::string mode = !category_text.empty()                  ? category_text
                             : !is_component_failure || !is_one_word ? word
                             : cause.category == "provider" ? i18n("{} outages", "{} 장애", word)
                                                            : i18n("{} failures", "{} 고장", word);
    // The failure modes of a component named "work" have this prefix too, but no category text.
    const bool names_work =
        detail == TriggerDetail::component && !category_text.empty() && name.starts_with("work/");
    const auto label_for = [&](const std::string& subject) {
      if (names_work) return i18n("{} ({})", "{}({})", mode, name.substr(5, name.find('/', 5) - 5));
      return is_component_failure ? i18n("{} ({})", "{}({})", mode, subject) : mode;
    };
    by_component.add(label_for(display_name_of(context.report.topology, component)),
                     label_for(similar.family_label(component)), cause.share);
    by_mode.add(mode, mode, cause.share);
  }
  const std::vector<LabelledDowntimeCause> detailed = by_component.sorted();
  const bool is_detailed = detail == TriggerDetail::as_needed
                               ? top_causes_cover_most_downtime(detailed)
                               : detail == TriggerDetail::component;
  return is_detailed ? detailed : by_mode.sorted();
}

/// Returns, for each component with a `restart`, the share of the downtime that its own failures
/// triggered. Where it is a cut set beyond that share, it restarts after an outage of its domain.
std::map<std::string, double> own_failure_shares(const Topology& topology,
                                                 const ServiceEstimates& service) {
  std::map<std::string, double> shares;
  for (const TopologyComponent& component : topology.components) {
    if (component.settings->has("restart")) shares[component.name] = 0.0;
    // A common cause is the trigger of its victims' failures, which would then look like restarts.
    for (const TableEntry& mode : component.failure_modes()) {
      if (mode.settings.has("strike")) return {};
    }
  }
  for (const CauseShare& cause :
       with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause)) {
    const std::string& name = cause.names.front();
    const auto own = shares.find(name.substr(0, name.find('/')));
    if (own != shares.end()) own->second += cause.share.value;
  }
  return shares;
}

/// Removes `part` from `share` and returns it, scaling the confidence limits in proportion.
Estimate split_off_share(Estimate& share, double part) {
  const double fraction = part / share.value;
  const Estimate taken{part, fraction * share.low, fraction * share.high};
  share = {share.value - taken.value, share.low - taken.low, share.high - taken.high};
  return taken;
}

/// Groups the cut sets that kept the service down, merging those of similar components.
std::vector<LabelledDowntimeCause> causes_by_cut_set(const SummaryContext& context,
                                                     const ServiceEstimates& service) {
  const Topology& topology = context.report.topology;
  const ComponentFamilyLabeller similar(topology, context.i18n);
  CauseShareGrouper shares;
  constexpr std::size_t kMaxExactLabels = 200;  // naming each cut set is slow if there are many
  std::size_t count = 0;
  const std::map<std::string, double> own_shares = own_failure_shares(topology, service);
  for (CauseShare& set :
       with_minor_shares(service.downtime_by_cut_set, service.minor_shares.downtime_by_cut_set)) {
    if (set.names.empty()) continue;
    const auto own = set.names.size() == 1 ? own_shares.find(set.names.front()) : own_shares.end();
    if (own != own_shares.end() && own->second < 0.9 * set.share.value) {
      const auto restart_of = [&](const std::string& name) {
        return context.i18n("{} restart", "{} 재시작", name);
      };
      shares.add(restart_of(display_name_of(topology, own->first)),
                 restart_of(similar.family_label(own->first)),
                 split_off_share(set.share, set.share.value - own->second));
      if (!(own->second > 0)) continue;
    }
    const std::string general = group_failed_during_resync(topology, set.names) != nullptr
                                    ? ""
                                    : similar.describe_similar_cut_sets(set.names);
    const bool is_exact = general.empty() || ++count <= kMaxExactLabels;
    const std::string exact =
        is_exact ? describe_cut_set(topology, context.i18n, set.names) : general;
    shares.add(exact, general.empty() ? exact : general, set.share);
  }
  return shares.sorted();
}

}  // namespace

void add_share_to_sum(Estimate& sum, const Estimate& share) {
  sum.value = std::min(1.0, sum.value + share.value);
  sum.low = std::min(sum.value, sum.low + std::max(0.0, share.low));
  sum.high = std::min(1.0, sum.high + share.high);
}

std::string describe_cut_set(const Topology& topology, const Localiser& i18n,
                             const std::vector<std::string>& names) {
  const std::string& first = names.front();
  if (names.size() == 1) {
    if (first == kMisplacedRoleLabel)
      return i18n("active member unreachable, with no failover", "옮겨지지 않는 역할");
    if (first == kOtherCutSetsLabel)
      return i18n("other combinations of failures", "여러 고장의 겹침");
    const auto has_required_rule = [](const TopologyComponent& c) {
      return !c.candidate_hosts.empty() && has_required_placement_rule(c.settings->map("runs_on"));
    };
    if (first == kNoHostLabel && std::ranges::any_of(topology.components, has_required_rule))
      return i18n("waiting for a host (room, placement rules)", "호스트 대기(용량, 배치 규칙)");
    if (first == kNoHostLabel)
      return i18n("waiting for a host with free capacity", "여유 있는 호스트 대기");
    if (first == kNoMembersLabel) return i18n(kNoMembersLabel, "새 구성원 대기");
    const std::size_t colon = first.find(": ");
    if (colon == std::string::npos) {
      return first == kLoadOnlyLabel
                 ? i18n("overload", "과부하")
                 : i18n("{} failure", "{} 고장", display_name_of(topology, first));
    }
    const auto* phrase = find_cause_phrase(first.substr(colon));
    if (phrase == nullptr) return first;
    const auto group =
        std::ranges::find(topology.groups, first.substr(0, colon), &TopologyGroup::name);
    // A group of one has no member to fail over to; it waits until its only member is back.
    if (first.ends_with(": takeover") && group != topology.groups.end() &&
        group->members.size() == 1)
      phrase = find_cause_phrase(": recovery");
    return i18n(phrase->first, phrase->second,
                group == topology.groups.end() ? display_name_of(topology, first.substr(0, colon))
                                               : readable_name(*group));
  }
  if (const TopologyGroup* const resyncing = group_failed_during_resync(topology, names))
    return i18n("{} failure during a resync", "재동기화 중 {} 고장", readable_name(*resyncing));
  const TopologyGroup* const group = smallest_group_with(topology, names);
  if (group != nullptr && names.size() > 2 && names.size() == group->members.size()) {
    return i18n("all {} down together", "{} 모두 동시 고장",
                counted_members_text(i18n, names.size(), readable_name(*group)));
  }
  if (group != nullptr && group->members.size() > 2) {
    return i18n("any {0} of the {1} down together", "{1} 중 {0}개 동시 고장", names.size(),
                counted_members_text(i18n, group->members.size(), readable_name(*group)));
  }
  std::vector<std::string> plain_names;
  for (const std::string& name : names)
    plain_names.push_back(display_name_of(topology, name.substr(0, name.find(": "))));
  return i18n("{} down together", "{} 동시 고장", i18n.join_names(plain_names));
}

std::vector<LabelledDowntimeCause> downtime_causes(const SummaryContext& context,
                                                   const ServiceEstimates& service) {
  double non_failure_share = 0.0;
  for (const CauseShare& category : service.downtime_by_category) {
    const std::string label = cause_category_label(context, service, category.names.front());
    if (!label.empty() && label != context.i18n("failures", "고장"))
      non_failure_share += category.share.value;
  }
  if (non_failure_share < 0.1) {
    std::vector<LabelledDowntimeCause> sets = causes_by_cut_set(context, service);
    if (top_causes_cover_most_downtime(sets) || service.downtime_by_cause.empty()) return sets;
  }
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause));
}

std::vector<LabelledDowntimeCause> leading_causes(const SummaryContext& context,
                                                  const ServiceEstimates& service) {
  if (!context.leads_with_requests(service)) return downtime_causes(context, service);
  return causes_by_trigger(context, service,
                           with_minor_shares(service.failed_requests_by_cause,
                                             service.minor_shares.failed_requests_by_cause));
}

std::vector<LabelledDowntimeCause> downtime_by_trigger(const SummaryContext& context,
                                                       const ServiceEstimates& service) {
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause),
      TriggerDetail::component);
}

std::vector<LabelledDowntimeCause> downtime_by_category(const SummaryContext& context,
                                                        const ServiceEstimates& service) {
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause),
      TriggerDetail::category);
}

std::string causes_text(const SummaryContext& context, const ServiceEstimates& service) {
  constexpr std::size_t kMaxLineWidth = 72;  // exceeded if the named causes explain too little
  constexpr std::size_t kMaxColumns = 84;    // a Korean character takes two columns
  constexpr std::size_t kMaxCausesNamed = 10;
  const std::vector<LabelledDowntimeCause> sorted = leading_causes(context, service);
  const Localiser& i18n = context.i18n;
  if (sorted.empty()) return {};
  const bool is_brief = context.top_level_services.size() > 1;
  const std::string& first = sorted.front().label;
  const std::string first_share = i18n.rounded_percent(sorted.front().share.value);
  std::string text =
      context.leads_with_requests(service)
          ? i18n("{} {} of failed requests", "{} 실패한 요청의 {}", first, first_share)
          : first + " " + first_share;
  double unexplained = 1.0 - sorted.front().share.value;
  for (const LabelledDowntimeCause& cause : first_n(sorted, kMaxCausesNamed).subspan(1)) {
    const std::string item = cause.label + " " + i18n.rounded_percent(cause.share.value);
    const bool fits = !is_brief && cause.share.value >= 0.01 &&
                      character_count(text) + character_count(item) <= kMaxLineWidth &&
                      display_width(text) + display_width(item) <= kMaxColumns;
    // For an import, list every cause of 10 % or more: `nines review` may advise a fix for it.
    const bool must_show = context.is_import() && cause.share.value >= 0.1;
    if (!fits && !must_show && unexplained < kMaxUnexplainedShare) break;
    text += ", " + item;
    unexplained -= cause.share.value;
  }
  return unexplained >= 0.02 && !is_brief
             ? text + i18n(", other {}", ", 기타 {}", i18n.rounded_percent(unexplained))
             : text;
}

}  // namespace nines::report
