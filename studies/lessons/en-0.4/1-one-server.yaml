nines-lesson: 1
title: 1. One server
about: What a nine is, and how available one server can be.
steps:
  - title: One server, no redundancy
    topology: one-server
    text: |
      Users connect to one server. Its software crashes about every 45 days and recovers in minutes.
      Its hardware fails every few years, and the repair takes hours.
  - title: What if it fails?
    topology: one-server
    text: A component whose failure alone takes the service down is a **single point of failure** (SPOF).
    question: Which components here are single points of failure?
    answers:
      - {text: none, below: 1}
      - {text: the users, point: users}
      - {text: the server, point: server}
    points: true
    judged_by: points
    explanation: |
      The highlighted *server* is a SPOF. It runs for a mean time to failure (MTTF), and is then
      down for a mean time to repair (MTTR). Its **availability**, the share of time that it is up,
      is MTTF / (MTTF + MTTR).
  - title: How many nines?
    topology: one-server
    text: 99 % availability is two nines, 99.9 % is three. Three nines allow 8 hours and 46 minutes of downtime per year.
    question: How much downtime do you expect per year?
    answers:
      - {text: about 3 hours, from: 30min, below: 12h}
      - {text: about 5 minutes, below: 30min}
      - {text: about 3 days, from: 12h}
    run: true
    show: [yearly_downtime, failure_modes]
    judged_by: downtime
    explanation: |
      **{downtime}** per year, or {nines} nines. *Yearly downtime* shows that most years have far
      less, and a few have much more. Software fails more often, but *Downtime by trigger* shows
      that the long hardware repairs cost the most.
