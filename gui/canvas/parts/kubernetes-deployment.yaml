components:
  worker-1: {kind: node, part: server-x86}
  worker-2: {kind: node, part: server-x86}
  worker-3: {kind: node, part: server-x86}
  pod-1:
    kind: node
    part: container
    runs_on: {hosts: [worker-1, worker-2, worker-3], first_host: worker-1, start: 20s}
    source: round
  pod-2:
    kind: node
    part: container
    runs_on: {hosts: [worker-1, worker-2, worker-3], first_host: worker-2, start: 20s}
    source: round
  pod-3:
    kind: node
    part: container
    runs_on: {hosts: [worker-1, worker-2, worker-3], first_host: worker-3, start: 20s}
    source: round
groups:
  app:
    policy: active_active
    members: [pod-1, pod-2, pod-3]
    detection:
      health_check:
        interval: 10s
        timeout: 1s
        fall: 3
        rise: 1
        paced: start
        process_ends: uniform(0s 2s)
        host_is_lost: uniform(40s 45s)
        source:
          interval: "Kubernetes 1.31, Configure Probes: periodSeconds 10, failureThreshold 3"
          timeout: "Kubernetes 1.31, Configure Probes: timeoutSeconds 1"
          process_ends: round
          host_is_lost: "derived: Kubernetes 1.31, Nodes: node-monitor-grace-period 40 s"
layout:
  pod-1: [0, -120]
  pod-2: [0, 0]
  pod-3: [0, 120]
  worker-1: [150, -120]
  worker-2: [150, 0]
  worker-3: [150, 120]
