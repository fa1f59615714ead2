// Generates topologies with one replicated group.
#pragma once

#include <cstdint>
#include <random>
#include <regex>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::test {

/// Generates a primary-replica group of two to four members with random replication modes, failures
/// and failover settings. Half of the topologies have a network with two routers.
class ReplicatedTopologyGenerator {
 public:
  explicit ReplicatedTopologyGenerator(std::uint64_t seed) : random_(seed), seed_(seed) {}

  bool promotes_standby = true;
  int cascading_stream_count = 0;  ///< number of streams whose source is another replica
  /// Replication and failures are such that no write may be lost.
  bool strictly_synchronous = true;

  std::string generate_yaml() {
    const int members = one_of({2, 2, 3, 3, 4});
    const bool networked = chance(0.5);
    const bool destroys_data = chance(0.3);
    std::string out = "nines: 1\ncomponents:\n  users: {kind: client}\n";
    if (networked) out += "  r-[1..2]: {kind: router, failures: {f: {mttf: 120h, mttr: 2h}}}\n";
    out += fmt::format(
        "  db-[1..{}]: {{kind: node, failures: {{crash: {{mttf: {}h, mttr: {}h}}{}}}}}\n", members,
        one_of({30, 60, 120}), one_of({1, 4, 10}),
        destroys_data ? ", disk: {effect: silent, mttf: 150h, mttr: 3h, destroys_data: "
                        "true}"
                      : "");
    if (networked) {
      out += "links:\n  u-1: {between: [users, r-1]}\n";
      if (chance(0.7)) out += "  u-2: {between: [users, r-2]}\n";
      out += "  trunk: {between: [r-1, r-2], failures: {cut: {mttf: 80h, mttr: 2h}}}\n";
      for (int m = 1; m <= members; ++m) {
        out += fmt::format("  l-{}: {{between: [r-{}, db-{}]}}\n", m, 1 + (m + 1) % 2, m);
      }
    }
    std::string streams;
    const bool cascading = members > 2 && chance(0.15);
    for (int m = 3; cascading && m <= members; ++m) {
      streams += fmt::format(
          "  s-{0}: {{to: db-{0}, from: db-{1}, {2}}}\n", m, m - 1,
          chance(0.5) ? "delay: 2min" : "lag: 5min, failures: {f: {mttf: 60h, mttr: 3h}}");
      ++cascading_stream_count;
    }
    for (int m = 1; !cascading && m <= members; ++m) {
      if (!chance(0.4)) continue;
      std::string keys = chance(0.6) ? random_replication_mode_keys() : std::string();
      if (chance(0.5)) {
        keys += fmt::format(", failures: {{f: {{mttf: {}h, mttr: {}h}}}}", one_of({40, 100}),
                            one_of({1, 5}));
      }
      streams += fmt::format("  s-{}: {{to: db-{}{}}}\n", m, m, keys);
    }
    if (!streams.empty()) out += "streams:\n" + streams;
    std::string replication_keys = random_replication_mode_keys();
    if (cascading) {
      replication_keys = chance(0.5) ? ", lag: 10min" : ", lag: exponential(mean=10min)";
      strictly_synchronous = false;
    }
    replication_keys.erase(0, 2);  // drop the leading ", "
    if (replication_keys.find("synchronous") != std::string::npos && replication_keys[6] != 'a' &&
        chance(0.4)) {
      replication_keys += fmt::format(", degrade_after: {}", chance(0.3) ? "0s" : "10min");
      strictly_synchronous = false;
    }
    if (chance(0.4)) replication_keys += ", data: 100GB, resync: 20MB/s";
    if (chance(0.4)) replication_keys += ", diverged: rewind";
    if (destroys_data) strictly_synchronous = false;
    std::string group = fmt::format("policy: primary_replica, members: db-*, replication: {{{}}}",
                                    replication_keys);
    const bool heartbeat = chance(0.5);
    group += heartbeat     ? ", detection: {heartbeat: {interval: 1s, misses: 5}}"
             : chance(0.5) ? ", detection: perfect"
                           : ", detection: {delay: {down: exponential(mean=5min), up: 1min}}";
    promotes_standby = heartbeat || !chance(0.2);
    if (!promotes_standby) {
      group += ", promotion: none";
      strictly_synchronous = false;
    }
    if (promotes_standby && heartbeat && chance(0.3)) group += ", fencing: true";
    if (promotes_standby && heartbeat && chance(0.3)) group += ", quorum: true";
    const bool perfect = group.find("perfect") != std::string::npos;
    if (!perfect && chance(0.6)) group += ", takeover: 2min";
    if (promotes_standby && chance(0.6)) {
      group += fmt::format(", stale_promotion: {}", chance(0.6) ? "at_once" : "{after: 1h}");
    }
    if (chance(0.4)) {
      group += ", failback: automatic";
      if (chance(0.5)) group += ", failback_takes: 1min";
    }
    if (chance(0.3)) group += chance(0.5) ? ", reads: any" : ", reads: any, max_staleness: 2h";
    if (destroys_data && chance(0.7)) group += ", backup: {every: 24h, restore: 2h}";
    return with_variations(
        out + "groups:\n  db: {" + group +
        "}\nservices:\n  s: {from: users, through: db, workload: {reads: 50/s, writes: 10/s}}\n");
  }

 private:
  /// Adds an in-sync set, a limited log or lossy switchovers to some of the topologies.
  std::string with_variations(std::string text) {
    const auto has = [&](const char* part) { return text.find(part) != std::string::npos; };
    const auto add_keys = [&](const std::string& keys) {
      const std::string section = "replication: {";
      text.insert(text.find(section) + section.size(), keys + ", ");
    };
    if (seed_ % 3 == 0) {
      text = std::regex_replace(text, std::regex("mode: (semi_)?synchronous"), "mode: in_sync_set");
      if (has("in_sync_set") && chance(0.4)) add_keys("min_replicas: 1");
      if (has("in_sync_set") && chance(0.3)) add_keys("acknowledged_by: 1");
      if (has("in_sync_set") && chance(0.3)) add_keys("max_lag: 20min");
      strictly_synchronous = !has("asynchronous") && !has("periodic") && !has("lag: 10min") &&
                             !has("lag: exp") && !has("destroys_data") && !has("promotion");
    }
    if (seed_ % 2 == 0 && !has("periodic")) {
      if (has("resync")) {
        add_keys("log_retention: 2h");
      } else if (!has("bandwidth") && chance(0.3)) {
        add_keys("log_retention: 2h, log_full: blocks_writes");
      }
    }
    if (has("failback") && has("lag: 10min") && promotes_standby)
      add_keys("lossy_switchover: true");
    return text;
  }

  int one_of(std::vector<int> values) {
    return values[std::uniform_int_distribution<std::size_t>(0, values.size() - 1)(random_)];
  }
  bool chance(double p) { return std::uniform_real_distribution<double>(0.0, 1.0)(random_) < p; }
  std::string random_replication_mode_keys() {
    switch (one_of({0, 0, 1, 1, 2, 3})) {
      case 0: {
        strictly_synchronous = false;
        std::string keys = ", mode: asynchronous";
        if (chance(0.6)) keys += chance(0.5) ? ", lag: 10min" : ", lag: exponential(mean=10min)";
        if (chance(0.4)) keys += ", delay: 5min";
        if (chance(0.3)) keys += ", bandwidth: 15kB/s, write_size: 1kB";
        return keys;
      }
      case 1:
        return ", mode: synchronous";
      case 2:
        strictly_synchronous = false;
        return ", mode: semi_synchronous";
      default:
        strictly_synchronous = false;
        return ", mode: periodic, every: 6h, ship: 1h";
    }
  }
  std::mt19937_64 random_;
  std::uint64_t seed_;
};

/// Generates a quorum group of two to five members that can lose their data and are backed up. Some
/// of the topologies have a network with two switches.
inline std::string generate_backed_up_quorum_yaml(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const auto pick = [&](std::vector<const char*> options) {
    return std::string(options[random() % options.size()]);
  };
  const std::uint64_t members = 2 + random() % 4;
  std::string text = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  tape: {{kind: node, failures: {{jam: {{mttf: 50h, mttr: 20h}}}}}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{crash: {{mttf: 40h, mttr: 3h}}, "
      "disk: {{mttf: {}, mttr: 8h, destroys_data: true}}}}}}\n",
      members, pick({"15h", "60h"}));
  if (random() % 3 == 0) {
    text +=
        "  sw-[1..2]: {kind: switch}\nlinks:\n  up: {between: [users, sw-*]}\n"
        "  trunk: {between: [sw-1, sw-2], failures: {cut: {mttf: 30h, mttr: 3h}}}\n";
    for (std::uint64_t n = 1; n <= members; ++n)
      text += fmt::format("  port-{0}: {{between: [sw-{1}, n-{0}]}}\n", n, 1 + n % 2);
  }
  text += "groups:\n  db: {policy: quorum, members: n-*";
  text += pick({"", ", recovery: 2h", ", write_quorum: 1, recovery: 2h", ", election: none",
                ", election: none, write_quorum: 1, read_quorum: 1"});
  text += ", replication: {data: 100GB, resync: 20MB/s" + pick({"", ", catch_up: 1h"});
  text += "}, backup: {restore: 2h, every: " + pick({"24h", "5h", "1000.1s"});
  text += pick({"", ", by: tape"});
  return text + "}}\nservices:\n  s: {from: users, through: db, workload: {writes: 10/s}}\n";
}

}  // namespace nines::test
