nines-lesson: 1
title: 2. Two servers behind a load balancer
about: Adding redundancy can move a single point of failure instead of removing it.
steps:
  - title: Two servers
    topology: spof-moved
    text: There are now two servers behind a load balancer. Either server can handle all requests.
    question: How many single points of failure are left?
    answers:
      - {text: "none: the servers are redundant", below: 1}
      - {text: one, from: 1, below: 2}
      - {text: three, from: 2}
    points: true
    judged_by: points
    explanation: |
      The load balancer, *lb*, is highlighted. The single point of failure has only moved: every
      request still passes through one machine.
  - title: Was it worth it?
    topology: one-server
    text: |
      This is the single *server* again. The load balancer of the previous step is an appliance
      that fails every five years. Replacing it takes about six hours.
    question: With two servers and the load balancer, the downtime is…
    answers:
      - {text: higher, from: 1.1}
      - {text: about the same, from: 0.75, below: 1.1}
      - {text: much lower, below: 0.75}
    compare_with: spof-moved
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** per year. *Outages per year* falls, because the appliance
      fails less often than software, but each outage lasts longer. The remedy is a second load
      balancer.
