nines-lesson: 1
title: 9. Why the service did not recover
about: How retries keep an overload going.
steps:
  - title: Predict, then start the sale
    topology: retry-storm
    text: |
      For 5 minutes, a sale brings more requests than the servers can handle. A client that gets no
      answer in 2 seconds tries again.
    question: When does the service recover?
    answers:
      - {text: when the sale ends, below: 6min}
      - {text: a few minutes later, from: 6min, below: 20min}
      - {text: much later, from: 20min}
    fail: flash-sale
    judged_by: outage
    explanation: |
      After **{outage}**. The servers worked through a queue of requests whose clients had already
      given up and tried again.
  - title: Fix
    design:
      when_broken: {outage: 5min}
      choices:
        - text: Clients wait for 10 seconds
          set: {api.overload.gives_up_after: 10s}
        - text: "A short queue, and a retry budget"
          set: {api.overload.longest_wait: 1s, api.overload.budget: 10 %}
          right: true
    hints:
      - A request that would be answered too late is better rejected at once.
    explanation: A server now rejects what would wait over 1 second, and retries add at most 10 %.
  - title: Break again
    again: true
    explanation: |
      {failed_requests} requests were rejected, but the others were answered in time. The overload
      ended with the sale.
