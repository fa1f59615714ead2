// Tests the warnings about topologies that are valid but probably not what the user meant.
#include <gtest/gtest.h>

#include "tests/support/apply_hint.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::warnings_test {
namespace {

/// Returns true for hints that need a human decision: a network path, or reserved capacity.
bool needs_human_decision(const std::string& hint) {
  return hint.starts_with("VRRP works only ") || hint.starts_with("reserve one host's ") ||
         hint.starts_with("make it a member, a host or ");
}

std::string first_warning(const std::string& text) {
  const LoadResult loaded = load_topology("test.yaml", text, "");
  EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  const Validator read = [](const std::string& edited) {
    const LoadResult reloaded = load_topology("test.yaml", edited, "");
    return reloaded.errors_or_warnings();
  };
  for (const Diagnostic& warning : loaded.warnings) {
    if (warning.hint.empty() || needs_human_decision(warning.hint.text.english())) continue;
    EXPECT_EQ(explain_hint_failure(loaded.source, warning, read), "")
        << warning.hint.text.english();
  }
  return loaded.warnings.empty() ? "" : loaded.warnings.front().message.english();
}

TEST(Warnings, ReportAReplicaThatNoWriteReaches) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  app: {kind: node}\n"
      "  db-[1..2]: {kind: node}\n"
      "links:\n  a: {between: [users, app]}\n  b: {between: [app, db-*]}\n";
  const std::string rest =
      "groups:\n  web: {policy: active_active, members: app}\n"
      "  db: {policy: primary_replica, members: db-*, replication: {mode: asynchronous}}\n"
      "services: {shop: {from: users, through: [web, db]}}\n";
  EXPECT_NE(first_warning(text + rest).find("it never receives a write"), std::string::npos);
  EXPECT_EQ(first_warning(text + "  c: {between: [db-1, db-2]}\n" + rest), "");
}

TEST(Warnings, ReportAPrimaryWithoutAReplica) {
  EXPECT_EQ(first_warning("nines: 1\ncomponents: {u: {kind: client}, db: {kind: node}}\n"
                          "groups: {g: {policy: primary_replica, members: db, replication: {}}}\n"
                          "services: {s: {from: u, through: g}}\n"),
            "group 'g' has only one member, so there is no replica");
}

TEST(Warnings, ReportVrrpPeersThatCannotHearEachOther) {
  const auto warning_behind = [](const std::string& kind) {
    return first_warning(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  hub: {kind: " + kind +
        "}\n  lb-[1..2]: {kind: load_balancer}\n"
        "links:\n  a: {between: [users, hub]}\n  b: {between: [hub, lb-*]}\n"
        "groups: {edge: {policy: active_standby, members: lb-*, detection: vrrp}}\n"
        "services: {site: {from: users, through: edge}}\n");
  };
  EXPECT_NE(warning_behind("firewall").find("more than one will be active"), std::string::npos);
  EXPECT_EQ(warning_behind("switch"), "");
}

TEST(Warnings, ReportMembersThatAlwaysFailTogether) {
  const auto warning_with_patching = [](const std::string& second_node_keys,
                                        const std::string& mode =
                                            "time_to_failure: 30d, time_to_repair: 15min") {
    return first_warning(
        "nines: 1\ntypes: {server: {failures: {patches: {" + mode +
        "}}}}\n"
        "components:\n  users: {kind: client}\n  web-1: {kind: node, type: server}\n"
        "  web-2: {kind: node, type: server" +
        second_node_keys +
        "}\ngroups: {web: {policy: active_active, members: web-*}}\n"
        "services: {site: {from: users, through: web}}\n");
  };
  EXPECT_NE(warning_with_patching("").find("always go down at the same time"), std::string::npos);
  EXPECT_EQ(warning_with_patching(", age: 15d"), "");
  const std::string replaced = "mttf: 3y, mttr: 1h, replaced: {after: 1y, takes: 1h}";
  EXPECT_NE(warning_with_patching("", replaced).find("always go down at the same time"),
            std::string::npos);
}

TEST(Warnings, ReportAlertsThatMissFailures) {
  const auto warning_with_alert = [](const std::string& alert,
                                     const std::string& crew = "size: 1") {
    return first_warning(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  n-[1..2]: {kind: node, failures: {f: {mttf: 30d, time_to_repair: by(ops 1h)}}}\n"
        "groups: {g: {policy: primary_replica, members: n-*, replication: {}}}\n"
        "services: {s: {from: users, through: g, workload: {writes: 20/s}}}\ncrews: {ops: {" +
        crew + "}}\nalerts: {a: {calls: ops, " + alert + "}}\n");
  };
  EXPECT_NE(warning_with_alert("watches: s").find("a failure of 'n-1' may go unnoticed"),
            std::string::npos);
  EXPECT_EQ(warning_with_alert("watches: s", "notices_after: 1d"), "");
  EXPECT_EQ(warning_with_alert("watches: n-*"), "");
  EXPECT_NE(
      warning_with_alert("watches: n-*, scrape: 7min, for: 5min").find("alert 'a' never fires"),
      std::string::npos);
  EXPECT_EQ(warning_with_alert("watches: n-*, scrape: 7min, for: 4min"), "");
  EXPECT_EQ(warning_with_alert("watches: n-*, scrape: 7min, for: 5min, lookback: 10min"), "");
  // Rules run every minute, so `for: 270s` rounds up to 5 min, when a scraped sample expires.
  const std::string slow_scrape = "watches: g, scrape: 10min, ";
  EXPECT_NE(warning_with_alert(slow_scrape + "for: 270s", "notices_after: 1d")
                .find("alert 'a' never fires"),
            std::string::npos);
  EXPECT_EQ(warning_with_alert(slow_scrape + "for: 4min", "notices_after: 1d"), "");
  // A replication lag alert can still fire, because each sample reports the replica's lag.
  EXPECT_EQ(warning_with_alert(slow_scrape + "for: 10min, lag_above: 1min", "notices_after: 1d"),
            "");
}

TEST(Warnings, ReportFailoverQuorumProblems) {
  const auto warning_with_keys = [](const std::string& keys, int node_count = 6) {
    return first_warning(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  r-[1.." + std::to_string(node_count) +
        "]: {kind: node}\ngroups: {g: "
        "{policy: primary_replica, replication: {lag: 1s}, detection: {heartbeat: {}}, " +
        keys + "}}\nservices: {s: {from: users, through: g}}\n");
  };
  const std::string shards = "members: r-*, shards: 3, copies: 2";
  EXPECT_NE(warning_with_keys(shards).find("a majority of the group's primaries vote"),
            std::string::npos);
  EXPECT_EQ(warning_with_keys(shards + ", voters: primaries"), "");
  EXPECT_EQ(warning_with_keys(shards + ", voters: primaries, goes_on: true"), "");
  EXPECT_EQ(warning_with_keys(shards + ", voters: none"), "");
  EXPECT_NE(warning_with_keys("members: [r-1, r-2], quorum: true", 2).find("never fails over"),
            std::string::npos);
  EXPECT_EQ(warning_with_keys("members: [r-1, r-2, r-3], quorum: true", 3), "");
  EXPECT_EQ(warning_with_keys("members: [r-1, r-2], quorum: true, witness: r-3", 3), "");
}

TEST(Warnings, ReportMaxSurgeOnStatefulGroups) {
  const auto warning_with_rollout = [](const std::string& policy, const std::string& rolling) {
    return first_warning(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node}\n"
        "groups: {g: {members: n-*, policy: " +
        policy + "}}\nservices: {s: {from: users, through: g}}\nwork: {w: {of: g, when: " +
        "{every: 1d}, takes: 1min, rolling: " + rolling + "}}\n");
  };
  EXPECT_NE(warning_with_rollout("quorum", "{}").find("with all data and roles"),
            std::string::npos);
  EXPECT_EQ(warning_with_rollout("quorum", "{max_surge: 0}"), "");
  EXPECT_EQ(warning_with_rollout("active_active", "{}"), "");
}

TEST(Warnings, ReportADecimalPointThatMayBeAThousandsSeparator) {
  const auto warning_with_lifetime = [](const std::string& lifetime) {
    return first_warning(
        "nines: 1\ntitle: 1.000h\ncomponents:\n  users: {kind: client}\n  n: {kind: node, " +
        ("failures: {f: {time_to_failure: " + lifetime) +
        ", mttr: 1h}}}\ngroups: {g: {policy: active_active, members: n}}\n"
        "services: {s: {from: users, through: g}}\n");
  };
  EXPECT_EQ(warning_with_lifetime("1.000h"), "\"1.000h\" is read as 1, not 1000");
  EXPECT_EQ(warning_with_lifetime("exponential(mean=12.500h)"),
            "\"exponential(mean=12.500h)\" is read as 12.5, not 12500");
  for (const char* unambiguous : {"1.5h", "0.125h", "1000.125h", "1000h", "12.5000h"}) {
    EXPECT_EQ(warning_with_lifetime(unambiguous), "") << unambiguous;
  }
}

TEST(Warnings, LibraryTopologiesHaveNone) {
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    EXPECT_TRUE(loaded.warnings.empty()) << format_diagnostics(loaded.warnings, loaded.source);
  }
}

TEST(Warnings, ReportAnAsynchronousReplicaThatIsNotPromotedByDefault) {
  const auto warning_with = [](const std::string& mode, const std::string& keys) {
    return first_warning(
        "nines: 1\ncomponents:\n  u: {kind: client}\n  db-[1..3]: {kind: node}\n"
        "streams: {far: {to: db-3, mode: asynchronous, lag: 2s}}\n"
        "groups: {g: {policy: primary_replica, members: db-*, replication: {mode: " +
        mode + "}" + keys + "}}\nservices: {s: {from: u, through: g}}\n");
  };
  EXPECT_TRUE(warning_with("synchronous", "")
                  .starts_with("'g' never fails over to the asynchronous replica 'db-3'"));
  EXPECT_EQ(warning_with("synchronous", ", stale_promotion: never"), "");
  EXPECT_EQ(warning_with("asynchronous", ""), "");
}

}  // namespace
}  // namespace nines::test::warnings_test
