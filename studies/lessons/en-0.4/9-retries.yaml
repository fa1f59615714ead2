nines-lesson: 1
title: 9. Why the service did not recover
about: How retries keep an overload going.
steps:
  - title: A five-minute sale
    topology: retry-storm
    text: |
      Four servers run at 45 % utilisation. About once a month, a five-minute sale brings more
      requests than they can handle. A client that gets no response within two seconds retries.
    question: How much downtime does the shop have per year?
    answers:
      - {text: "an hour: twelve sales of five minutes", from: 30min, below: 2h}
      - {text: a few seconds, below: 1min}
      - {text: half a day, from: 2h}
    run: true
    show: outage_duration
    judged_by: downtime
    explanation: |
      **{downtime}** per year. *Outage duration* shows that a five-minute sale takes the shop down
      for about an hour. When the sale ends, thousands of requests are still queued. Each is
      answered too late, after the client has already retried it.
  - title: A short queue
    topology: retry-budget
    text: |
      The servers and the sale are the same. Now a server immediately rejects requests that would
      wait more than a second, and clients retry at most one request in ten.
    question: How many outages per year remain?
    answers:
      - {text: as many as before, from: 6}
      - {text: a few, from: 0.5, below: 6}
      - {text: none, below: 0.5}
    run: true
    show: causes
    judged_by: outages
    explanation: |
      The servers still cannot handle every request during the sale. But they answer the accepted
      requests in time, so the overload ends when the sale does.
