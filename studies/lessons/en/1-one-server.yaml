nines-lesson: 1
title: 1. One server
about: What a nine is, and how available one server can be.
steps:
  - title: Predict
    topology: ../designs/first-server
    text: |
      The software of this server crashes every 45 days, and is back in minutes. Its hardware fails
      every 4 years, and a repair takes 8 hours on average.
    question: How long is the site down in a year?
    answers:
      - {text: a few minutes, below: 30min}
      - {text: a few hours, from: 30min, below: 12h}
      - {text: a few days, from: 12h}
    run: true
    show: [failure_modes]
    judged_by: downtime
    explanation: |
      **{downtime}** a year. The site is up {availability} of the time, which is its
      **availability**: {nines} nines.
  - title: Break
    text: Let the hardware of the *server* fail, and watch the requests.
    fail: server/hardware
    explanation: |
      The site was down for **{outage}**, and {failed_requests} requests failed. A part whose
      failure alone stops the service is a **single point of failure**.
  - title: Fix
    text: There is money for one improvement.
    design:
      availability: 99.98 %
      choices:
        - text: Software that crashes half as often
          set: {types.server.failures.software.mttf: 90d}
        - text: Spare parts, for repairs of 1 hour
          set: {types.server.failures.hardware.time_to_repair: lognormal(mean=1h cv=0.8)}
          right: true
    hints:
      - Which costs more time in a year, the many short outages or the rare long ones?
    explanation: Now the site is down for **{downtime}** a year.
  - title: Break again
    text: The same failure strikes the *server* again.
    again: true
    explanation: |
      This time the site was back after **{outage}**. One server is only as available as its repairs
      are fast.
