nines-lesson: 1
title: 4. Detection time and false failovers
about: Faster failure detection causes more false alarms.
steps:
  - title: Predict, then break
    topology: ../designs/slow-checks
    text: |
      A health check runs every 10 seconds. After 3 failed checks the standby takes over, which
      takes 10 seconds.
    question: The active server fails. How long do users wait?
    answers:
      - {text: "not at all, there is a standby", below: 1s}
      - {text: about 10 seconds, from: 1s, below: 20s}
      - {text: half a minute or more, from: 20s}
    fail: web-1
    judged_by: outage
    explanation: |
      **{outage}**. The chart shows two phases, and detection is the longer one.
  - title: Fix
    text: Now and then a check fails although the server is healthy.
    design:
      availability: 99.999 %
      when_broken: {outage: 15s}
      choices:
        - text: "Check each second, act at once"
          set: {web.detection.health_check.interval: 1s, web.detection.health_check.fall: 1}
        - text: "Check each second, act after 3"
          set: {web.detection.health_check.interval: 1s}
          right: true
    hints:
      - Each false alarm causes a failover, and each failover is an outage.
    explanation: |
      The site has {outages} outages a year. Acting on one failed check would add an outage for
      every false alarm.
  - title: Break again
    again: true
    explanation: Users waited **{outage}**. Check often, and believe only several failures in a row.
