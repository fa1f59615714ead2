nines-lesson: 1
title: 8. The canary that saw nothing
about: Deployments cause more outages than server failures do.
steps:
  - title: A deployment every Tuesday
    topology: weekly-releases
    text: |
      There are ten servers, and six are enough. Every Tuesday they get a new version. One version
      in twenty is bad, and it takes half an hour for someone to notice.
    question: How many nines does the shop have?
    answers:
      - {text: about two, below: 3}
      - {text: about four, from: 3, below: 5}
      - {text: "more than six, there are ten servers", from: 5}
    run: true
    show: causes
    judged_by: nines
    explanation: |
      **{nines}** nines, or {downtime} of downtime per year. *Causes of downtime* shows why: the
      deployments. A bad version reaches all ten servers, so an eleventh would not help.
  - title: One server first
    topology: canary-releases
    text: Now one server, the **canary**, gets the new version first. Its error rate is checked every minute for 15 minutes.
    question: How many outages per year remain?
    answers:
      - {text: "none, in most years", below: 0.5}
      - {text: about one, from: 0.5, below: 2}
      - {text: as many as before, from: 2}
    run: true
    show: causes
    judged_by: outages
    explanation: Only the canary is affected. A tenth of the requests fail for a few minutes, and the deployment is rolled back.
  - title: A delayed failure
    topology: canary-slow-poison
    text: "The canary is the same, but now the bad version has a memory leak: servers fail after two hours."
    question: How much downtime does the shop have per year now?
    answers:
      - {text: none, below: 1min}
      - {text: a few minutes, from: 1min, below: 30min}
      - {text: half an hour or more, from: 30min}
    run: true
    show: [causes, outage_duration]
    judged_by: downtime
    explanation: |
      **{downtime}**. The canary looks healthy during its 15 minutes, and two hours later all ten
      servers fail together. Monitoring must continue after a deployment.
