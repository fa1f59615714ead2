nines-lesson: 1
title: 2. Two servers behind a load balancer
about: Redundancy moves the weak point before it removes it.
steps:
  - title: Two servers
    topology: spof-moved
    text: The server is doubled now, and one of the two is enough. In front of them stands a load balancer.
    question: How many single points of failure are left?
    answers:
      - {text: "none: the servers are redundant", below: 1}
      - {text: one, from: 1, below: 2}
      - {text: three, from: 2}
    points: true
    judged_by: points
    explanation: |
      The load balancer is lit up. What takes the service down has changed its name: every request
      still passes one machine.
  - title: Was it worth it?
    topology: one-server
    text: The balancer is an appliance that fails every five years and is replaced within a working day.
    question: Compared with one server, the downtime is now…
    answers:
      - {text: more, from: 1.1}
      - {text: about the same, from: 0.75, below: 1.1}
      - {text: clearly less, below: 0.75}
    compare_with: spof-moved
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** a year. Outages became rarer, since an appliance fails less often
      than software, but each is longer: the appliance must be replaced. A second balancer is the next
      step; the topology *haproxy-keepalived* in the gallery has one.
