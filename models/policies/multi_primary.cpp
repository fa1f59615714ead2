// Multi-primary policy: every member takes writes and replicates them to the others. Writes taken
// while members cannot replicate may conflict, and conflicting writes are lost.
#include <memory>

#include "models/mechanisms/conflicts.hpp"
#include "models/mechanisms/write_rate.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

void prepare_multi_primary(CompiledGroup& group, ModelBuilder& model) {
  group.needs_could_serve = true;
  group.replication.emplace(
      CompiledGroup::ReplicationMeasures{model.add_measure(group.name + "/lost writes")});
}

void add_conflict_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, ModelBuilder& model) {
  WriteConflictPlan plan;
  WatchList watches;
  plan.write_sources = group.replication->writes = inputs.writes;
  watch_write_rate(watches, inputs.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    WriteConflictPlan::Member row;
    row.usable = member.usable;
    row.could_serve = inputs.could_serve[m];
    if (member.active != kNone<CellId>) {
      row.in_rotation = member.active;
      watches.cells.push_back(row.in_rotation);
    }
    if (member.feed.stream != nullptr) row.stream_usable = member.feed.stream->usable;
    if (!inputs.reachable.empty()) row.can_reach = inputs.reachable[m];
    row.has_unshared_writes =
        model.add_cell({group.name + "/" + member.name() + "/took writes apart", 0, 1, 0});
    for (const SignalId signal : {row.usable, row.could_serve, row.stream_usable})
      watches.add_signal(signal);
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
    plan.members.push_back(std::move(row));
  }
  plan.conflict_share = settings.map("replication").number("conflicts");
  plan.partitioned_writes = model.add_fluid(
      {group.name + "/written apart", 0.0, std::numeric_limits<double>::infinity(), 0.0});
  plan.lost_writes = group.replication->lost_writes;
  model.add_reaction(group.name + "#conflicts", make_write_conflicts(std::move(plan)),
                     std::move(watches));
}

/// Reports stream keys that have no effect: between primaries only a stream's failures matter.
void check_primary_streams(const GroupValidator& validator) {
  for (const MemberFacts& member : validator.group().members) {
    if (member.stream_settings == nullptr) continue;
    for (const auto& [key, setting] : member.stream_settings->values) {
      if (key == "to" || key == "failures" || key == "age" || key == "restart") continue;
      validator.report_no_effect(*member.stream_settings, key.c_str(),
                                 "between primaries only the failures of a stream count");
    }
  }
}

}  // namespace

Policy multi_primary_policy() {
  Policy policy = active_active_policy();
  policy.schema.name = "multi_primary";
  policy.schema.help = "All members take writes and send them to one another.";
  policy.schema.parameters.push_back(
      map_of("replication",
             {quantity("conflicts", Dimension::fraction,
                       "Share of conflicting writes among the writes acknowledged while members "
                       "cannot exchange them. Conflicting writes are lost when the members can "
                       "exchange writes again.")
                  .required()},
             "What happens to writes that contradict each other.")
          .required());
  std::erase_if(policy.schema.parameters, [](const Parameter& p) { return p.key == "backup"; });
  const Policy base_policy = policy;
  policy.needs_reactions = {};
  policy.has_symmetric_members = {};  // conflicts depend on specific pairs of members
  policy.uses_replication_streams = true;
  policy.can_lose_writes = [](const GroupFacts&) { return true; };
  policy.validate = [base_policy](const GroupValidator& validator) {
    base_policy.validate(validator);
    validator.require_replicas();
    check_primary_streams(validator);
  };
  policy.has_peer_traffic = [](const Settings&) { return true; };
  policy.separates_reads = [](const Settings&, std::size_t) { return true; };
  policy.prepare = [base_policy](CompiledGroup& group, const Settings& settings,
                                 ModelBuilder& model) {
    base_policy.prepare(group, settings, model);
    prepare_multi_primary(group, model);
  };
  policy.add_reactions = [base_policy](CompiledGroup& group, const PolicyInputs& inputs,
                                       const Settings& settings, ModelBuilder& model) {
    if (base_policy.has_reactions(settings))
      base_policy.add_reactions(group, inputs, settings, model);
    add_conflict_reaction(group, inputs, settings, model);
  };
  return policy;
}

}  // namespace nines
