# yaml-language-server: $schema=../topology.schema.json
# Topic: kubernetes
#
# A Deployment that scales with the daily load, on a cluster that adds worker nodes when a pod
# cannot be scheduled. Autoscaling is too slow for sudden spikes. When the load triples within a
# minute, the first new pods are ready after two minutes, and pods that need a new node after five.
# Until then, requests are dropped.
#
# Sources: the defaults of Kubernetes 1.36, Horizontal Pod Autoscaling (15 s, 10 %, five minutes),
# and of Cluster Autoscaler 1.36, FAQ (10 s, ten minutes).
nines: 1
title: Kubernetes with pod and node autoscaling
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  worker-[1..8]:
    kind: node
    room: {cpu: 8}
    failures: {host: {effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}}
  pod-[1..30]:
    kind: node
    capacity: 50/s
    failures: {crash: {mttf: 20d, mttr: 10s}}
    runs_on: {hosts: worker-*, start: 1min, cpu: 2}
    cost: {run: 30 USD/month}

groups:
  workers:
    policy: active_active
    members: worker-*
    provisioning: {min: 3, start: uniform(3min 4min),
                   source: "Cluster Autoscaler 1.36, FAQ: three to four minutes on Google Cloud"}
  app:
    policy: active_active
    members: pod-*
    min_healthy: 2
    detection: {health_check: {interval: 10s, timeout: 1s, fall: 3, rise: 1}}
    scaling: {min: 3, target: 70 %, start: 0s}

services:
  app:
    from: users
    through: app
    workload: {reads: 300/s}
    profile:
      night: {hours: 20:00-08:00, load: 40 %}
    surges:
      campaign: {when: {mean: 30d}, load: 300 %, lasts: 1h}

# On purpose, this design misses the SLO, through those requests.
objectives: {availability: 99.99 %}
