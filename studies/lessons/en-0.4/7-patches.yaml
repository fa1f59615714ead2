nines-lesson: 1
title: 7. A patch that nobody notices
about: What planned maintenance costs, and when it is risky.
steps:
  - title: Patching two servers
    topology: patched-in-turn
    text: |
      Every four weeks, early on Sunday, the servers are patched one at a time. Each is out of
      service for 15 minutes. It is drained first, so it receives no requests.
    question: How much downtime does the site have per year?
    answers:
      - {text: more than six hours, from: 1h}
      - {text: a few seconds, below: 1min}
      - {text: about half an hour, from: 1min, below: 1h}
    run: true
    show: causes
    judged_by: downtime
    explanation: |
      **{downtime}** per year. Maintenance on one server causes no downtime as long as the other one
      is up.
  - title: During the patch
    topology: one-server
    text: While one server is out of service for patching, the site looks like this.
    question: What is a single point of failure now?
    answers:
      - {text: "nothing, there are two servers", below: 1}
      - {text: the remaining server, point: server}
      - {text: the users, point: users}
    points: true
    judged_by: points
    explanation: |
      There is no redundancy until the first server is back. That is why the second patch waits for
      the first server to return, and why you never patch both at once.
