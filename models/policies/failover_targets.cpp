#include "models/policies/failover_targets.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace nines {
namespace {

bool is_listed_in_failover_to(const GroupSpec& group, NamesField FailoverTargetsSpec::*list,
                              const std::string& name) {
  return group.failover_to &&
         std::ranges::count((*group.failover_to).*list, name, &LocatedName::name) > 0;
}

}  // namespace

Parameter failover_to_key(ManualTargets manual_targets) {
  std::vector<Parameter> lists;
  if (manual_targets == ManualTargets::yes) {
    lists.push_back(
        names("manual", {NameKind::component, NameKind::group},
              "Members that only an operator promotes, after the `manual_failover` time (SQL "
              "Server: `FAILOVER_MODE = MANUAL`). The operator does so only if no other standby "
              "is ready."));
  }
  lists.push_back(names("never", {NameKind::component, NameKind::group},
                        "Members that vote, replicate and serve reads, but never lead (Patroni: "
                        "`nofailover`; Redis: `replica-priority 0`; MongoDB: `priority: 0`)."));
  return map_of("failover_to", std::move(lists),
                "Members that may not take over automatically. Each list takes names, patterns or "
                "sets such as `domain:site-b`. Default: any member may take over.");
}

bool is_never_promoted(const GroupSpec& group, const std::string& member_name) {
  return is_listed_in_failover_to(group, &FailoverTargetsSpec::never, member_name);
}

bool is_promoted_manually(const GroupSpec& group, const std::string& member_name) {
  return is_listed_in_failover_to(group, &FailoverTargetsSpec::manual, member_name);
}

bool has_manual_targets(const GroupSpec& group) {
  return group.failover_to && group.failover_to->manual.has_value_or_is_invalid();
}

void check_failover_targets(const GroupValidator& validator) {
  const GroupSpec& s = validator.spec();
  if (!s.failover_to) return;
  const FailoverTargetsSpec& lists = *s.failover_to;
  const GroupFacts& group = validator.group();
  if (!lists.manual.has_value_or_is_invalid() && !lists.never.has_value_or_is_invalid()) {
    validator.report_no_effect(s.failover_to, "it lists no members",
                               write_hint("failover_to: {{never: {}}}", group.members.back().name));
  }
  for (const LocatedName& name : lists.never) {
    if (!is_promoted_manually(s, name.name)) continue;
    validator.report(
        name.span,
        Message("'{}' is listed under both 'manual' and 'never'; expected one of them", name.name));
    break;
  }
  const auto is_excluded = [&](const MemberFacts& m) { return is_never_promoted(s, m.name); };
  if (std::ranges::all_of(group.members, is_excluded)) {
    validator.report(lists.never.value_span,
                     s.shards ? Message("every replica of one shard of group '{}' is listed under "
                                        "'never'; each shard needs one that can lead",
                                        group.name)
                              : Message("every member of group '{}' is listed under 'never'; at "
                                        "least one must be able to lead",
                                        group.name));
  }
}

}  // namespace nines
