// Topologies whose replication or placement is of a kind that the library does not have.
#pragma once

#include <map>
#include <string>

namespace nines::test {

inline std::map<std::string, std::string> unusual_topologies() {
  const auto yaml = [](const std::string& components, const std::string& rest) {
    return "nines: 1\ntypes: {server: {failures: {crash: {mttf: 1y, mttr: 1h}}}}\n"
           "components:\n  users: {kind: client}\n" +
           components + "\n" + rest +
           "\nservices: {shop: {from: users, through: db, workload: {writes: 100/s}}}\n";
  };
  const auto servers = [](const std::string& names, const std::string& keys = "") {
    return "  " + names + ": {kind: node, type: server" + keys + "}\n";
  };
  const auto db = [](const std::string& policy, const std::string& keys = "") {
    return "groups:\n  db: {policy: " + policy + ", members: db-*" + keys + "}\n";
  };
  return {
      {"cascade", yaml(servers("db-[1..4]"),
                       "streams:\n  relay: {from: db-2, to: db-3, lag: 2s}\n"
                       "  hourly: {to: db-4, mode: periodic, every: 1h}\n" +
                           db("primary_replica", ", replication: {lag: 1s}"))},
      {"stream-to-primary",
       yaml(servers("db-[1..2]"), "streams: {back: {to: db-1, lag: 5s}}\n" +
                                      db("primary_replica", ", replication: {lag: 1s}"))},
      {"two-primaries",
       yaml(servers("db-[1..2]"), db("multi_primary", ", replication: {conflicts: 1 %}"))},
      {"three-primaries",
       yaml(servers("db-[1..3]"), db("multi_primary", ", replication: {conflicts: 1 %}"))},
      {"twelve-replicas",
       yaml(servers("db-[1..12]"),
            db("primary_replica", ", replication: {mode: synchronous, acknowledged_by: 2}"))},
      {"forty-replicas",
       yaml(servers("db-[1..40]"), db("primary_replica", ", replication: {lag: 1s}"))},
      {"many-shards",
       yaml(servers("db-[1..4]"),
            db("primary_replica", ", shards: 64, replicas: 2, replication: {lag: 1s}"))},
      {"virtual-machines",
       yaml(servers("host-[1..2]") +
                servers("db-[1..2]", ", runs_on: {hosts: host-*, start: 1min, moves: false}") +
                servers("monitoring", ", runs_on: {hosts: host-*, start: 1min}"),
            db("primary_replica", ", replication: {lag: 1s}"))},
      {"two-routers",
       yaml("  router-[1..2]: {kind: router, type: server}\n" + servers("db-[1..2]"),
            "links: {up: {between: [users, router-*]}, "
            "down-1: {between: [router-1, db-*]}, down-2: {between: [router-2, db-*]}, "
            "peer: {between: [db-1, db-2]}}\n" +
                db("primary_replica", ", replication: {lag: 1s}"))},
      {"racks-in-data-centres",
       yaml(servers("db-1", ", domain: rack-a") + servers("db-2", ", domain: rack-b") +
                servers("db-3", ", domain: rack-c"),
            "domains: {east: {}, west: {}, rack-a: {in: east}, rack-b: {in: east},\n"
            "  rack-c: {in: west}}\n" +
                db("quorum"))},
  };
}

}  // namespace nines::test
