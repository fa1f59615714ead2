// Long chains of tiers, whose failed requests have a closed form.
#pragma once

#include <cmath>
#include <string>

#include <fmt/format.h>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/support/support.hpp"

namespace nines::test {

/// A gateway, and then tiers of equal servers. A crashed server gets its share of the requests
/// until it is back or the crash is detected.
struct ChainOfTiers {
  int tiers = 40;
  int servers = 3;
  double crashes_per_year = 18.0;
  double repair_s = 120.0;
  double detection_s = 30.0;
  double gateway_failures_per_year = 0.01;
  double gateway_repair_s = 60.0;

  std::string yaml() const {
    std::string components, groups, path;
    for (int tier = 0; tier < tiers; ++tier) {
      components += fmt::format("  t{}-[1..{}]: {{kind: node, type: server}}\n", tier, servers);
      groups += fmt::format(
          "  t{0}: {{policy: active_active, members: t{0}-*, detection: {{delay: {{down: "
          "{1}s}}}}}}\n",
          tier, detection_s);
      path += fmt::format(", t{}", tier);
    }
    return fmt::format(R"(nines: 1
types: {{server: {{failures: {{crash: {{mttf: {}s, mttr: {}s}}}}}}}}
components:
  users: {{kind: client}}
  gateway: {{kind: node, failures: {{fire: {{mttf: {}s, mttr: {}s}}}}}}
{}groups:
  edge: {{policy: active_active, members: gateway}}
{}services: {{site: {{from: users, through: [edge{}], workload: {{reads: 100/s}}}}}}
)",
                       kYear_s / crashes_per_year, repair_s, kYear_s / gateway_failures_per_year,
                       gateway_repair_s, components, groups, path);
  }

  /// Leaves out terms that are smaller by the unavailability of a server.
  double failed_share() const {
    const double down = crashes_per_year * repair_s / kYear_s;
    const double undetected = down * -std::expm1(-detection_s / repair_s);
    const double served_by_tier = 1.0 - undetected - std::pow(down, servers);
    return 1.0 - std::pow(served_by_tier, tiers) /
                     (1.0 + gateway_failures_per_year * gateway_repair_s / kYear_s);
  }
};

inline CampaignResult simulate_by_default(const std::string& yaml, std::uint64_t seed = 1,
                                          std::optional<double> precision = {}) {
  const LazilyCompiledTopology topology(topology_from_yaml(yaml));
  Campaign campaign = default_campaign(topology);
  campaign.effort = Effort::standard;
  campaign.seed = seed;
  campaign.precision = precision;
  return simulate(topology, campaign);
}

}  // namespace nines::test
