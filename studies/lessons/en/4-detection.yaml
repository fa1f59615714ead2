nines-lesson: 1
title: 4. Detection time against false failover
about: Quick to notice is quick to be wrong.
steps:
  - title: A failover, in slow motion
    topology: checks-patient
    text: |
      Two servers, of which one serves. A health check asks every second. When the active server dies,
      two things follow: **detection**, then **takeover**. Both together are the outage.
    question: How long do the users wait?
    answers:
      - {text: "not at all, there is a second server", below: 1s}
      - {text: some seconds, from: 1s, below: 1min}
      - {text: some minutes, from: 1min}
    fail: web-1
    judged_by: outage
    explanation: |
      **{outage}**. Three checks in a row must fail before anybody acts. The keys . and , step through
      the events.
  - title: Why wait for three?
    topology: checks-hasty
    text: |
      An eager check acts on the first failed check, and notices two seconds earlier. Of a million
      checks three fail though the server is well.
    question: Which has less downtime?
    answers:
      - {text: "the eager check: it is quicker", from: 1.1}
      - {text: it makes no difference, from: 0.9, below: 1.1}
      - {text: the patient check, below: 0.9}
    compare_with: checks-patient
    judged_by: downtime_ratio
    explanation: |
      With the patient check downtime is **{downtime_change}** a year. The eager check wins two seconds
      on half a dozen real failures a year, and pays ten seconds for each of some ninety false alarms.
