nines-lesson: 1
title: 10. Three in the morning
about: How much downtime a manual failover costs.
steps:
  - title: Someone has to wake up
    topology: on-call
    text: |
      A shop has a database with a replica. When the primary fails, the on-call engineer promotes
      the replica. That takes 15 minutes by day and longer at night. One page in five is missed.
    question: How much downtime does the shop have per year?
    answers:
      - {text: "a few seconds, there is a replica", below: 1min}
      - {text: about half an hour, from: 1min, below: 2h}
      - {text: a whole day, from: 2h}
    run: true
    show: incident_phases
    judged_by: downtime
    explanation: |
      **{downtime}** per year. The replica is ready from the start. *Downtime by incident phase*
      shows that most of the time goes into waiting for the on-call engineer.
  - title: Automatic failover
    topology: on-call-automatic
    text: |
      Now the same database fails over automatically in 30 seconds. One time in twenty the
      automation fails, and someone has to wake up after all.
    question: How much downtime does the shop have per year now?
    answers:
      - {text: about as much as before, from: 15min}
      - {text: a few minutes, from: 30s, below: 15min}
      - {text: none, below: 30s}
    run: true
    show: outage_duration
    judged_by: downtime
    explanation: |
      **{downtime}**. Automation does not have to be perfect: it handles 19 of 20 failures without
      waking anyone.
