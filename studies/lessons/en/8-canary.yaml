nines-lesson: 1
title: 8. The canary
about: More servers do not help against a bad release.
steps:
  - title: Predict, then release
    topology: ../designs/ten-servers
    text: |
      There are 10 servers, and 6 are enough. This week's release answers every request with an
      error. Someone notices after 25 minutes.
    question: Do the spare servers keep the shop up?
    answers:
      - {text: "yes", below: 1min}
      - {text: "no", from: 1min}
    fail: release
    judged_by: outage
    explanation: |
      The release reached all servers. The shop was down for **{outage}**, and {failed_requests}
      requests failed.
  - title: Fix
    design:
      when_broken: {outage: 0s}
      choices:
        - text: Two more servers
          set: {components.web-11: {type: server}, components.web-12: {type: server}}
        - text: "One server first, and watch it"
          set:
            maintenance.release.steps: [{members: 1, pause: 15min}]
            maintenance.release.bad.check: {interval: 1min, threshold: 1 %, failed_checks: 2}
          right: true
    explanation: That server is the **canary**. Its errors are counted every minute.
  - title: Break again
    again: true
    explanation: |
      Only the canary got the release, and **{failed_requests}** requests failed. A fault that shows
      only after hours would still pass it.
