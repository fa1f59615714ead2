# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# A standby site with a disaster recovery plan that silently goes out of date. Only a drill or a
# real disaster reveals the problem. Recovery time consists of the alert, the on-call response, the
# decision to fail over, starting the standby site, and clients switching to the new address. In one
# disaster out of four, fixing the plan adds another day.
#
# Sources: the cited test failure rate and drill interval imply that the plan becomes outdated 0.98
# times per year. Alert delays are the defaults of Prometheus and Alertmanager.
nines: 1
title: Disaster recovery plan with a drill every eight months
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  site-1: {kind: node, failures: {disaster: {effect: silent, mttf: 20y, time_to_repair: lognormal(mean=5d cv=1)}}}
  site-2: {kind: node, depends_on: plan}
  plan:
    kind: node
    failures:
      out-of-date:
        mttf: 373d
        time_to_repair: 1d
        repair_starts: {once_down: site-1, or_after: inspection(every=243d),
                        source: "Symantec, Disaster Recovery Research 2007: tests are about 8 months apart"}
        source: {mttf: "derived: Symantec, Disaster Recovery Research 2007: 48 % of tests fail"}

groups:
  sites:
    policy: active_standby
    members: [site-1, site-2]
    detection: {delay: {down: 0s}}
    automatic: 0 %
    # time to start the standby site, plus time for clients to switch to it
    manual_failover: by(ops sum(3h uniform(0s 10min)))
    source: {manual_failover: "derived: Symantec 2009: 3 h to restore a minimal service; the 10 min are assumed"}

services:
  shop: {from: users, through: sites, workload: {reads: 100/s}}

alerts:
  site-lost: {watches: sites, for: 5min, calls: ops}

crews:
  ops:
    size: 1
    response: on_call(answers=5min misses=20% after=30min levels=3 else=8h)
    diagnosis: 1h  # includes the decision to fail over

# On purpose, this design misses the RTO, whenever the plan is out of date.
objectives: {rto: 6h}
