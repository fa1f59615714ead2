nines-lesson: 1
title: 7. A patch that nobody notices
about: What planned work costs, and when it is dangerous.
steps:
  - title: Two servers are patched
    topology: patched-in-turn
    text: |
      Once every four weeks each server gets its patches, on a Sunday night, one after the other. Each is away for a
      quarter of an hour. The balancer is told first, and sends it no more requests.
    question: How long is the site down in a year?
    answers:
      - {text: more than six hours, from: 1h}
      - {text: some seconds, below: 1min}
      - {text: about half an hour, from: 1min, below: 1h}
    run: true
    judged_by: downtime
    explanation: |
      **{downtime}** a year. Work on one of two servers costs nothing as long as the other one serves.
  - title: The quarter of an hour
    topology: one-server
    text: While one server is away for its patches, the site looks like this.
    question: What is a single point of failure now?
    answers:
      - {text: "nothing, there are two servers", below: 1}
      - {text: the server that is left, point: server}
      - {text: the users, point: users}
    points: true
    judged_by: points
    explanation: |
      Until the first one is back the other server is alone. That is why the second patch waits for the return of the
      first server, and why nobody patches both at once.
