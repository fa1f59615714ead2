nines-lesson: 1
title: 6. Split brain and quorum
about: Which server may stay active when the servers cannot reach each other?
steps:
  - title: The trunk link is cut
    topology: split-brain
    text: |
      Two servers in separate rooms exchange heartbeats over one *trunk* link. Each takes over if the
      other's heartbeats stop.
    question: Both servers are healthy, but the trunk link is cut. Which one serves requests?
    answers:
      - {text: the one that was active, from: 1, below: 2}
      - {text: both, from: 2}
      - {text: neither, below: 1}
    fail: trunk
    judged_by: serving
    explanation: |
      A server cannot distinguish a failed peer from a broken link. Both become active, and each
      accepts writes that the other never sees: a **split brain**. Meanwhile, availability looks
      fine.
  - title: A majority decides
    topology: etcd-three
    text: |
      Two of three members form a majority (a quorum), and there can be only one majority. An
      isolated member stops serving.
    question: The leader fails. For how long are writes unavailable?
    answers:
      - {text: until the leader is repaired, from: 1min}
      - {text: not at all, below: 50ms}
      - {text: about a second, from: 50ms, below: 1min}
    fail: etcd-1
    judged_by: outage
    explanation: |
      **{outage}**, while the other two elect a leader. Losing a follower causes no outage. If a
      second member fails, writes stop until one recovers. Click a member to make it fail.
  - title: Would five be better?
    topology: etcd-three
    text: |
      This cluster tolerates one failure. A cluster of five members tolerates two.
    question: Are there fewer outages with five members?
    answers:
      - {text: "yes, far fewer", below: 0.8}
      - {text: "no, about as many", from: 0.8}
    compare_with: etcd-five
    judged_by: outages_ratio
    explanation: |
      Downtime: **{downtime_change}** per year, because double failures no longer matter. But
      *Outages per year* hardly changes, because every leader failure still causes one. Each write
      also waits for one more acknowledgement.
