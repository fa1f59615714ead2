// Tests the edits that make a design redundant: doubling, replication settings, sites and the
// defaults of new groups.
#include "topologies/editing/operations/redundancy.hpp"

#include <algorithm>
#include <stdexcept>
#include <tuple>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failover/detection.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/next_step.hpp"
#include "topologies/editing/operations/replication_edits.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::redundancy_test {
namespace {

constexpr const char* kChain = R"(nines: 1
types:
  box: {failures: {crash: {mttf: 90d, mttr: 1h}}}
domains:
  rack-1: {failures: {power: {mttf: 3y, mttr: 4h}}}
components:
  users: {kind: client}
  sw: {kind: switch, type: box, domain: rack-1}
  lb: {kind: load_balancer, type: box, domain: rack-1}
  app: {kind: node, type: box, domain: rack-1, depends_on: san}
  db: {kind: node, type: box, domain: rack-1}
  san: {kind: storage, type: box, domain: rack-1}
  dns: {kind: node, type: box, domain: rack-1}
links:
  uplink: {between: [users, sw], failures: {cut: {mttf: 5y, mttr: 4h}}}
  lan: {between: [sw, "domain:rack-1"]}
groups:
  edge: {policy: active_active, members: lb}
  web: {policy: active_active, members: app}
  data: {policy: active_active, members: db}
services:
  shop: {from: users, through: [edge, web, data], depends_on: dns}
)";

/// Returns the design's topology, and fails the test if it has errors or warnings.
LazilyCompiledTopologyPtr load_cleanly(const EditableDocument& edit) {
  const LoadResult loaded = load_topology("t.yaml", edit.text().value(), {}, ComputeHash::no);
  EXPECT_EQ(join(loaded.errors_or_warnings(), "; ",
                 [](const Diagnostic& d) { return d.message.english(); }),
            "")
      << edit.text().value();
  if (!loaded.topology) throw std::runtime_error("the design is invalid");
  return loaded.topology;
}

EditableDocument library_design(const std::string& name) {
  return EditableDocument(
      load_topology_file(library_topology_path(name), ComputeHash::no).source.text());
}

std::vector<std::string> spof_names(const EditableDocument& edit) {
  const StructuralAnalysis analysis = analyse_structure(
      *load_cleanly(edit), 0, {.max_cut_order = 1, .compute_probabilities = false});
  std::vector<std::string> names;
  for (const Spof& spof : analysis.spofs)
    names.push_back(analysis.basic_events[spof.basic_event_index].name);
  return names;
}

std::string text_at(const EditableDocument& edit, const KeyPath& path) {
  return edit.find(path) == nullptr ? "absent" : to_flow_yaml(*edit.find(path));
}

std::string modes_of_first_group(const EditableDocument& edit) {
  const LazilyCompiledTopologyPtr topology = load_cleanly(edit);
  return join(replica_feeds(*topology, topology->groups.front()), ", ",
              [](const ReplicaFeed& feed) { return feed.replica->name + " " + feed.mode(); });
}

TEST(MakeRedundant, RemovesEachKindOfSinglePointOfFailure) {
  for (const char* name : {"sw", "lb", "app", "db", "san", "dns", "uplink", "domain:rack-1"}) {
    EditableDocument edit(kChain);
    ASSERT_TRUE(contains(spof_names(edit), std::string(name))) << name;
    const std::string clone = make_redundant(edit, name, {});
    ASSERT_NE(clone, "") << name;
    const std::vector<std::string> remaining = spof_names(edit);
    EXPECT_FALSE(contains(remaining, std::string(name)) || contains(remaining, clone))
        << edit.text().value();
  }
}

TEST(MakeRedundant, GivesEachPairThePolicyOfItsRole) {
  EditableDocument edit(kChain);
  ASSERT_NE(make_redundant(edit, "domain:rack-1", {}), "");
  EXPECT_EQ(join(load_cleanly(edit)->groups, ", ",
                 [](const TopologyGroup& g) {
                   return g.policy->schema.name + " " + g.spec.detection->method.text;
                 }),
            "active_standby vrrp, active_active health_check, primary_replica delay, "
            "active_active health_check");
}

TEST(MakeRedundant, GrowsAQuorumOfOneToThreeAndGivesASynchronousPairASpare) {
  EditableDocument quorum(kChain);
  ASSERT_TRUE(quorum.set({"groups", "data", "policy"}, "quorum"));
  ASSERT_EQ(make_redundant(quorum, "db", {}), "db-2");
  EXPECT_EQ(text_at(quorum, {"groups", "data", "members"}), "[db, db-2, db-3]");

  EditableDocument pair(kChain);
  ASSERT_TRUE(make_redundant(pair, "db", {}) == "db-2" &&
              set_replication_mode(pair, "data", "synchronous"));
  ASSERT_TRUE(contains(spof_names(pair), std::string("db-2")));
  ASSERT_EQ(make_redundant(pair, "db-2", {}), "db-3");
  EXPECT_EQ(text_at(pair, {"groups", "data", "replication", "acknowledged_by"}), "1");
}

TEST(MakeRedundant, ChangesNothingIfASecondOneWouldNotHelp) {
  EditableDocument edit(kChain);
  ASSERT_TRUE(edit.set({"groups", "data", "policy"}, "quorum"));
  const std::string before = edit.text().value();
  // Whichever of two racks holds the majority of the quorum, its loss stops the service.
  for (const char* name : {"domain:rack-1", "users", "no-such-server"})
    EXPECT_EQ(make_redundant(edit, name, {}), "") << name;
  EXPECT_EQ(edit.text().value(), before);
}

TEST(MakeRedundant, KeepsVrrpPrioritiesDescending) {
  EditableDocument edit = library_design("haproxy-keepalived");
  ASSERT_EQ(make_redundant(edit, "lb-2", {}), "lb-3");
  EXPECT_EQ(text_at(edit, {"groups", "edge", "detection", "vrrp", "priorities"}), "[150, 100, 99]");
}

TEST(NewGroups, TakeTimeToFailOverAndCiteASourceForEachTime) {
  for (const auto& [policy, kind, expected_s] :
       {std::tuple("primary_replica", "node", 25.0 + 5.0),  // Patroni's leader key, then promotion
        {"active_standby", "node", 2.5 + 3.6 + 20.0},       // Corosync's token and consensus
        {"active_standby", "load_balancer", 3.6133 - 0.5},  // VRRP's master-down interval
        {"active_active", "node", 11.0}}) {                 // three checks that time out
    EditableDocument edit("nines: 1\ncomponents:\n  users: {kind: client}\n  a-[1..2]: {kind: " +
                          std::string(kind) + "}\nservices:\n  s: {from: users, through: g}\n");
    ASSERT_TRUE(add_group(edit, "g", policy, {"a-1", "a-2"}));
    const LazilyCompiledTopologyPtr topology = load_cleanly(edit);
    const GroupSpec& spec = topology->groups.front().spec;
    EXPECT_NEAR(detection_of(spec, 2).detection_delay(1, ObservedSymptom::silent)->mean() +
                    spec.failover->mean(),
                expected_s, 0.01)
        << policy << " " << kind;
    ASSERT_FALSE(topology->resolved_document->inputs_in_use().empty());
    for (const NumericModelInput& input : topology->resolved_document->inputs_in_use())
      EXPECT_NE(input.citation, "") << input.key_path;
  }
}

TEST(ReplicationEdits, EveryChangeOfModeLeavesAValidDesign) {
  for (const char* name :
       {"two-data-centres", "postgresql-patroni", "kafka-topic", "s3-cross-region"}) {
    EditableDocument edit = library_design(name);
    const LazilyCompiledTopologyPtr before = load_cleanly(edit);
    const std::string group =
        std::ranges::find_if(before->groups, has_replica_feeds)->declared_name();
    for (const char* mode :
         {"asynchronous", "synchronous", "periodic", "semi_synchronous", "asynchronous"}) {
      ASSERT_TRUE(set_replication_mode(edit, group, mode)) << name << " " << mode;
      const LazilyCompiledTopologyPtr after = load_cleanly(edit);
      for (const ReplicaFeed& feed :
           replica_feeds(*after, *std::ranges::find_if(after->groups, has_replica_feeds))) {
        EXPECT_EQ(feed.mode(), mode) << name;
        if (feed.mode() != "asynchronous") continue;
        EXPECT_GT(feed.settings_defining("lag").distribution("lag")->mean(), 0.0) << name;
      }
    }
  }
}

TEST(ReplicationEdits, OneReplicaCanDifferFromTheOthers) {
  EditableDocument edit = library_design("postgresql-patroni");
  // Without this key, the loader warns that the asynchronous replica is never promoted.
  ASSERT_TRUE(edit.set({"groups", "pg", "stale_promotion"}, "{after: 30min}"));
  ASSERT_TRUE(set_replica_mode(edit, "pg-3", "asynchronous") &&
              set_replica_value(edit, "pg-3", "lag", "2s"));
  EXPECT_EQ(modes_of_first_group(edit), "pg-2 in_sync_set, pg-3 asynchronous");
  EXPECT_EQ(text_at(edit, {"streams"}), "{to-pg-3: {to: pg-3, mode: asynchronous, lag: 2s}}");
  ASSERT_TRUE(set_replica_mode(edit, "pg-3", "in_sync_set"));
  EXPECT_EQ(text_at(edit, {"streams"}), "absent");

  // The old primary must be synchronous too, or nothing could take over after the first failover.
  ASSERT_TRUE(set_replication_mode(edit, "pg", "asynchronous") &&
              set_replica_mode(edit, "pg-2", "synchronous") && make_primary(edit, "pg", "pg-2"));
  EXPECT_EQ(modes_of_first_group(edit), "pg-1 synchronous, pg-3 asynchronous");
}

TEST(ReplicationEdits, AStreamGetsTheLagOfItsTypeBack) {
  EditableDocument edit = library_design("two-data-centres");
  ASSERT_TRUE(set_replica_mode(edit, "far-1", "synchronous"));
  EXPECT_EQ(modes_of_first_group(edit),
            "near-2 synchronous, far-1 synchronous, far-2 asynchronous");
  ASSERT_TRUE(set_replica_mode(edit, "far-1", "asynchronous"));
  const LazilyCompiledTopologyPtr topology = load_cleanly(edit);
  EXPECT_EQ(
      find_replica_feed(*topology, "to-far-1")->settings_defining("lag").at("lag").source_text,
      "200ms");
}

TEST(ReplicationEdits, DrawingAStreamTurnsPlainServersIntoAReplicatedGroup) {
  EditableDocument edit(R"(nines: 1
components: {users: {kind: client}, a-1: {kind: node}, a-2: {kind: node}, a-3: {kind: node}}
groups: {a: {policy: active_active, members: [a-1, a-2], min_healthy: 2}}
services: {s: {from: users, through: a}}
)");
  ASSERT_TRUE(connect_replica(edit, "a-2", "a-1") && connect_replica(edit, "a-2", "a-3"));
  EXPECT_EQ(modes_of_first_group(edit), "a-1 asynchronous, a-3 asynchronous");
  ASSERT_TRUE(edit.erase({"groups"}) && edit.erase({"components", "a-2"}) &&
              connect_replica(edit, "a-3", "a-1"));
  EXPECT_EQ(modes_of_first_group(edit), "a-1 asynchronous");
}

TEST(ReplicationEdits, DrawingAStreamKeepsTheSettingsThatTheNewPolicyAccepts) {
  const auto converted = [](const std::string& settings) {
    EditableDocument edit(R"(nines: 1
components: {users: {kind: client}, a-1: {kind: node}, a-2: {kind: node}}
services: {s: {from: users, through: a}}
groups: {a: {members: [a-1, a-2], )" +
                          settings + "}}\n");
    EXPECT_TRUE(connect_replica(edit, "a-1", "a-2"));
    EXPECT_EQ(modes_of_first_group(edit), "a-2 asynchronous") << edit.text().value();
    return edit.text().value();
  };
  const std::string timers =
      "detection: {heartbeat: {interval: 7s}}, failover: 42s, source: {failover: our drill}";
  const std::string pair =
      converted("policy: active_standby, active: 1, min_healthy: 1, " + timers);
  for (const char* kept : {"interval: 7s", "failover: 42s", "our drill", "lag: 300ms"})
    EXPECT_NE(pair.find(kept), std::string::npos) << pair;
  const std::string pool =
      converted("policy: active_active, weights: [2, 1], retries: 2, detection: health_check");
  for (const char* kept : {"health_check", "failover: 5s"})
    EXPECT_NE(pool.find(kept), std::string::npos) << pool;
  EXPECT_EQ(converted("policy: active_active, detection: passive").find("passive"),
            std::string::npos);
  EXPECT_NE(converted("policy: active_standby, detection: vrrp").find("detection"),
            std::string::npos);
}

TEST(NextSteps, OfferASpareForAGroupThatNeedsAllOfItsMembers) {
  EditableDocument edit = library_design("etcd-three");
  EXPECT_EQ(find_group_without_spare(*load_cleanly(edit)), nullptr);
  const LazilyCompiledTopologyPtr before = load_cleanly(edit);
  ASSERT_TRUE(remove_elements(edit, {before->name_of(before->groups.front().members.back())}));
  ASSERT_EQ(suggest_next_step(parse_topology(edit)), SuggestedDesignStep::add_spare_member);
  ASSERT_TRUE(apply_next_step(edit, SuggestedDesignStep::add_spare_member));
  EXPECT_EQ(load_cleanly(edit)->groups.front().members.size(), 3U);
}

TEST(AddDataCentre, TakesEverythingFirstThenHalfOfTheRacksThenSomeMembers) {
  EditableDocument edit = library_design("web-shop-two-racks");
  std::vector<std::string> contents_by_site;
  for (const char* name : {"dc-1", "dc-2", "dc-3"}) {
    const std::vector<std::string> contents =
        choose_contents_for_new_data_centre(*load_cleanly(edit));
    contents_by_site.push_back(join(contents, " "));
    ASSERT_TRUE(add_data_centre(edit, name, contents));
  }
  EXPECT_TRUE(contents_by_site[0].starts_with("domain:rack-a domain:rack-b"))
      << contents_by_site[0];
  EXPECT_EQ(contents_by_site[1], "domain:rack-b");
  EXPECT_EQ(contents_by_site[2], "web-3");
  EXPECT_EQ(text_at(edit, {"domains", "rack-b", "in"}), "dc-2");
  const LazilyCompiledTopologyPtr topology = load_cleanly(edit);
  const auto site =
      std::ranges::find(topology->components, "domain:dc-3", &TopologyComponent::name);
  EXPECT_EQ(site->failure_modes().size(), 1U);
}

TEST(LineWrapping, BreaksOnlyTheLinesThatAnEditMadeTooLong) {
  const std::string long_line = "  old: {kind: node, need: " + std::string(100, '1') + "}\n";
  EditableDocument edit("components:\n" + long_line + "  a: {kind: node}  # mine\n");
  std::vector<std::string> names;
  for (int i = 0; i < 30; ++i) names.push_back("server-" + std::to_string(i));
  ASSERT_TRUE(edit.set({"components", "old", "kind"}, "switch") &&
              edit.set({"components", "a", "depends_on"}, yaml_list(names)));
  const YamlText text(edit.text().value());
  EXPECT_EQ(to_flow_yaml(text.root()), to_flow_yaml(edit.root()));
  EXPECT_TRUE(text.source().line(2).starts_with("  old: {kind: switch, need: 111"));
  EXPECT_EQ(text.source().line(4), "    kind: node");
  EXPECT_TRUE(text.text().ends_with("# mine\n"));
  for (std::size_t line = 3; line <= 8; ++line) EXPECT_LE(text.source().line(line).size(), 100U);
}

}  // namespace
}  // namespace nines::redundancy_test
