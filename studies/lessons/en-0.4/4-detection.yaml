nines-lesson: 1
title: 4. Detection time and false failovers
about: Faster failure detection causes more false alarms.
steps:
  - title: A failover in slow motion
    topology: checks-patient
    text: |
      One server is active and one is on standby. A health check runs every second. When the active
      server fails, the outage has two phases: **detection**, then **failover**.
    question: How long do the users wait?
    answers:
      - {text: "not at all, there is a second server", below: 1s}
      - {text: a few seconds, from: 1s, below: 1min}
      - {text: a few minutes, from: 1min}
    fail: web-1
    judged_by: outage
    explanation: |
      **{outage}**. Three health checks in a row must fail before the failover starts. Press the .
      and , keys to step through the events.
  - title: Why wait for three checks?
    topology: checks-hasty
    text: |
      Failing over after the first failed check detects a failure two seconds sooner. But three
      checks in a million fail even though the server is healthy.
    question: Which causes less downtime?
    answers:
      - {text: "acting on the first check: it is faster", from: 1.1}
      - {text: it makes no difference, from: 0.9, below: 1.1}
      - {text: waiting for three checks, below: 0.9}
    compare_with: checks-patient
    judged_by: downtime_ratio
    explanation: |
      Waiting gives **{downtime_change}** downtime per year. Compare *Outages per year*: acting at
      once saves two seconds on each of about six real failures, but costs ten for each of about 90
      false alarms.
