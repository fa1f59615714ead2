// Generates random topologies with failure detection, failover, load balancing and sessions.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <random>
#include <string>

#include <fmt/format.h>

namespace nines::test {

/// Generates a chain of groups (one to three by default) with a valid random mix of detection,
/// failover, load balancing and sessions. Some topologies have two switches or two racks.
class FailoverTopologyGenerator {
 public:
  /// `max_members` limits the size of each group, and `max_groups` the length of the chain.
  explicit FailoverTopologyGenerator(std::uint64_t seed, int max_members = 4, int max_groups = 3)
      : random_(seed), max_members_(max_members), max_groups_(max_groups) {}

  std::string generate_yaml(bool without_faults = false) {
    has_network_ = chance(50);
    has_racks_ = chance(40);
    has_load_ = chance(70);
    has_sessions_ = chance(50);
    const int tiers = random_int(1, max_groups_);
    std::string groups;
    std::string through;
    bool sessions_assigned = false;
    for (int g = 1; g <= tiers; ++g) {
      groups += add_group(g, sessions_assigned);
      through += fmt::format("{}g-{}", g > 1 ? ", " : "", g);
    }
    has_sessions_ = has_sessions_ && sessions_assigned;
    std::string text = "nines: 1\n";
    if (has_racks_) {
      text +=
          "domains:\n  r-1: {failures: {power: {mttf: 900h, mttr: 9h}}}\n"
          "  r-2: {failures: {power: {mttf: 900h, mttr: 9h}}}\n";
    }
    text += "components:\n  users: {kind: client}\n" + components_yaml_;
    if (has_network_) {
      text +=
          "  sw-1: {kind: switch, failures: {f: {mttf: 500h, mttr: 5h}}}\n"
          "  sw-2: {kind: switch, failures: {f: {mttf: 500h, mttr: 5h}}}\n"
          "links:\n  u-1: {between: [users, sw-1]}\n  u-2: {between: [users, sw-2]}\n"
          "  trunk: {between: [sw-1, sw-2], failures: {cut: {mttf: 200h, mttr: 10h}}}\n" +
          links_yaml_;
    }
    text += "groups:\n" + groups + "services:\n  s: {from: users, through: [" + through + "]";
    std::string workload = has_load_ ? "reads: 100/s" : "";
    if (has_sessions_) {
      workload += std::string(has_load_ ? ", " : "") + "sessions: 1000";
      if (chance(70)) workload += ", session_length: 5h";
    }
    if (!workload.empty()) text += ", workload: {" + workload + "}";
    text += "}\n";
    if (!without_faults && chance(30))
      text += "faults:\n  - {at: 100h, phase: 50h, component: n-1-1, for: 5h}\n";
    return text;
  }

 private:
  bool chance(int percent) { return random_int(1, 100) <= percent; }
  int random_int(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  std::string pick(std::initializer_list<const char*> options) {
    return *(options.begin() + random_int(0, static_cast<int>(options.size()) - 1));
  }

  std::string random_delay() {
    return pick({"0s", "30s", "uniform(1min 20min)", "exponential(mean=1h)"});
  }
  std::string random_health_check_yaml() {
    const int fall = random_int(1, 4);
    std::string text = fmt::format("{{health_check: {{interval: {}, fall: {}, rise: {}",
                                   pick({"2s", "1min", "10min"}), fall, random_int(1, 3));
    if (chance(30)) text += ", layer: 4";
    if (chance(30)) text += ", paced: start";
    if (fall >= 3 && chance(50)) text += ", errs: 5 %";
    return text + "}}";
  }
  std::string random_external_detection_yaml() {
    switch (random_int(1, 4)) {
      case 1:
        return "perfect";
      case 2:
        return fmt::format("{{dns: {{ttl: {}}}}}", pick({"5min", "2h"}));
      case 3:
        return fmt::format("{{delay: {{down: {}, up: {}}}}}", random_delay(), random_delay());
      default:
        return random_health_check_yaml();
    }
  }

  void add_member(int g, int m, bool peer_detection) {
    const std::string name = fmt::format("n-{}-{}", g, m);
    std::string text = "  " + name + ": {kind: node";
    if (has_load_ && chance(50)) text += fmt::format(", capacity: {}/s", pick({"40", "70", "150"}));
    if (has_racks_) text += fmt::format(", domain: r-{}", 1 + m % 2);
    if (chance(40)) text += ", restart: 10min";
    text += ", failures: {f: {mttf: 100h, mttr: 4h}";
    if (chance(50)) text += ", g: {effect: hang, mttf: 150h, mttr: 20min}";
    if (chance(50)) text += ", h: {effect: silent, mttf: 300h, mttr: 20h}";
    if (peer_detection && chance(50)) text += ", m: {effect: mute, mttf: 100h, mttr: 5h}";
    components_yaml_ += text + "}}\n";
    const int switch_mask = random_int(1, 3);  // bit mask: sw-1, sw-2 or both
    for (const int sw : {1, 2}) {
      if ((switch_mask & sw) == 0) continue;
      links_yaml_ += fmt::format("  l-{}-{}: {{between: [{}, sw-{}]}}\n", sw, name, name, sw);
    }
  }

  std::string random_failover_keys() {
    std::string text = fmt::format(", takeover: {}", random_delay());
    if (chance(30)) text += ", automatic: 70 %, otherwise: exponential(mean=2h)";
    return text;
  }

  std::string add_group(int g, bool& sessions_assigned) {
    const int size = random_int(2, max_members_);
    const bool standby = chance(50);
    const bool peer_detection = standby && chance(60);
    for (int m = 1; m <= size; ++m) add_member(g, m, peer_detection);
    std::string text = fmt::format("  g-{}: {{members: n-{}-*", g, g);
    if (has_sessions_ && !sessions_assigned) {
      sessions_assigned = true;
      text += ", sessions: ";
      text += chance(50) ? "sticky" : fmt::format("{{copies: {}}}", random_int(2, size));
    }
    if (!standby) {
      text += ", policy: active_active, detection: " + random_external_detection_yaml();
      const int min_healthy = random_int(1, 2);
      text += fmt::format(", need: {}", min_healthy);
      text += min_healthy < size && chance(30) ? fmt::format(", backup: n-{}-{}", g, size)
                                               : random_failover_keys();
      if (chance(30)) text += ", balance: least_connections";
      return text + "}\n";
    }
    const bool vrrp = peer_detection && chance(50);
    const int active = vrrp ? 1 : random_int(1, size - 1);
    text += fmt::format(", policy: active_standby, active: {}, need: {}", active,
                        random_int(1, active));
    if (vrrp) {
      text += fmt::format(", detection: {{vrrp: {{advertisement: 1s, preempt: {}}}}}",
                          chance(50) ? "true" : "false");
    } else if (peer_detection) {
      text += ", detection: {heartbeat: {interval: 1min}}";
      if (chance(30)) text += ", fencing: true";
      if (chance(30)) text += ", quorum: true";
    } else {
      text += ", detection: " + random_external_detection_yaml();
    }
    text += random_failover_keys();
    if (!vrrp && chance(40)) {
      text += fmt::format(", failback: {}, failback_after: {}, failback_takes: {}",
                          chance(50) ? "automatic" : "manual", random_delay(), random_delay());
    }
    if (chance(30)) text += ", fails_on_demand: 10 %";
    if (chance(30)) text += ", dormancy: 50 %";
    return text + "}\n";
  }

  std::mt19937_64 random_;
  int max_members_;
  int max_groups_;
  bool has_network_ = false;
  bool has_racks_ = false;
  bool has_load_ = false;
  bool has_sessions_ = false;
  std::string components_yaml_;
  std::string links_yaml_;
};

}  // namespace nines::test
