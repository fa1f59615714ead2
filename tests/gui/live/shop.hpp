// A web shop in the steps in which a planner would draw it. The last lacks a fourth web server.
#pragma once

#include <QStringList>

namespace nines::gui::test {

/// With more than one of them, the databases are a replicated pair and the racks have a load
/// balancer each.
inline QString shop_yaml(int web_servers, int databases, int racks) {
  constexpr const char* kReplication = R"(primary_replica, replication: {lag: 300ms}, failover: 20s,
     detection: {heartbeat: {interval: 2s, misses: 5}}, automatic: 90 %,
     manual_failover: lognormal(median=20min p95=1h))";
  return QStringLiteral(R"(nines: 1
title: Web shop
types:
  web-server:
    capacity: 250/s
    cost: {buy: 3000 EUR}
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
  db-server: {like: web-server, capacity: 500/s, cost: {buy: 6000 EUR}}
  balancer:
    kind: load_balancer
    cost: {buy: 2000 EUR}
    failures: {hardware: {effect: silent, mttf: 5y, time_to_repair: lognormal(mean=6h cv=0.8)}}
domains:
  rack-[1..%3]: {failures: {power: {mttf: 3y, mttr: 4h}}, cost: {buy: 4000 EUR}}
components:
  users: {kind: client}
  lb-[1..%3]: {type: balancer, domain: {spread: rack-*}}
  web-[1..%1]: {type: web-server, domain: {spread: rack-*}}
  db-[1..%2]: {type: db-server, domain: {spread: rack-*}}
groups:
  edge: {members: lb-*, policy: %4}
  web:
    {members: web-*, policy: active_active, min_healthy: 2,
     detection: {health_check: {interval: 5s, timeout: 1s, fall: 3, rise: 2}}}
  db:
    {members: db-*, policy: %5}
services:
  shop: {from: users, through: [edge, web, db], workload: {reads: 380/s, writes: 20/s}}
objectives: {availability: 99.99 %, rto: 1h%6}
)")
      .arg(web_servers)
      .arg(databases)
      .arg(racks)
      .arg(racks > 1 ? "active_standby, detection: vrrp" : "active_active",
           databases > 1 ? kReplication : "active_active", databases > 1 ? ", rpo: 0 writes" : "");
}

inline const QStringList kShopVersions{shop_yaml(2, 1, 1), shop_yaml(3, 1, 1), shop_yaml(3, 2, 1),
                                       shop_yaml(3, 2, 2)};

}  // namespace nines::gui::test
