nines-lesson: 1
title: 6. Split brain and quorum
about: Who may serve when nobody can be asked?
steps:
  - title: The trunk is cut
    topology: split-brain
    text: |
      Two servers in two rooms send each other heartbeats over one trunk. Each takes over when the other
      is silent.
    question: Both servers live, only the trunk between them is cut. Who serves?
    answers:
      - {text: the one that served before, from: 1, below: 2}
      - {text: both, from: 2}
      - {text: nobody, below: 1}
    fail: trunk
    judged_by: serving
    explanation: |
      Silence does not tell death from distance. Both are active, and what is written on the one is not
      on the other: a **split brain**. Availability looks fine meanwhile.
  - title: A majority decides
    topology: etcd-three
    text: |
      Of three members two are a majority, and there cannot be two majorities. Who is alone stops.
    question: The leader fails. How long can nothing be written?
    answers:
      - {text: until the leader is repaired, from: 1min}
      - {text: not at all, below: 50ms}
      - {text: about a second, from: 50ms, below: 1min}
    fail: etcd-1
    judged_by: outage
    explanation: |
      **{outage}**: the other two elect a leader. A lost follower is not even noticed. With a second
      member down nothing is written until one is back: a click on a member fails it.
  - title: Would five be better?
    topology: etcd-three
    text: Of five members two may be lost.
    question: Are there fewer outages with five members?
    answers:
      - {text: "yes, clearly", below: 0.8}
      - {text: hardly, from: 0.8}
    compare_with: etcd-five
    judged_by: outages_ratio
    explanation: |
      Downtime: **{downtime_change}** a year, since double failures no longer matter. But outages are about
      as many as before, since one leader fails each time, and each write waits for one more answer.
