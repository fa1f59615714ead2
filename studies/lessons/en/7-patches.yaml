nines-lesson: 1
title: 7. A patch that nobody notices
about: What planned maintenance costs, and when it is risky.
steps:
  - title: Predict, then patch
    topology: ../designs/patched-pair
    text: |
      The servers are patched one at a time. Each is drained of its requests, and is away for 15
      minutes.
    question: Do users notice?
    answers:
      - {text: "no", below: 1}
      - {text: "yes, half of the requests fail", from: 1}
    fail: patches
    judged_by: failed_requests
    explanation: |
      Failed requests: **{failed_requests}**. But during each patch, the other server was a single
      point of failure.
  - title: Break
    text: Patch again. This time *web-2* fails 5 minutes into the patch of *web-1*.
    fail: [patches, web-2]
    apart: 5min
    explanation: The site was down for **{outage}**, until *web-1* came back.
  - title: Fix
    design:
      when_broken: {outage: 0s}
      choices:
        - text: Patch in 10 minutes
          set: {maintenance.patches.takes: 10min}
        - text: A third server
          set: {components.web-3: {type: server}}
          right: true
    explanation: One spare is for maintenance, and one for a failure.
  - title: Break again
    again: true
    explanation: |
      Only {failed_requests} requests failed, until the health checks noticed. *web-3* served the
      rest.
