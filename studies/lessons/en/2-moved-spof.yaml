nines-lesson: 1
title: 2. Two servers behind a load balancer
about: Adding redundancy can move a single point of failure instead of removing it.
steps:
  - title: Predict
    topology: ../designs/one-balancer
    text: A load balancer shares the requests between two servers. Either of them can serve all.
    question: Which single failure stops the site?
    answers:
      - {text: none, below: 1}
      - {text: web-1, point: web-1}
      - {text: lb-1, point: lb-1}
    points: true
    judged_by: points
    explanation: Every request passes through *lb-1*. Now see both failures happen.
  - title: Break a server
    text: The load balancer checks each server every 2 seconds.
    fail: web-1
    explanation: |
      {failed_requests} requests failed before the checks noticed. Then *web-2* took them all.
  - title: Break the balancer
    text: Both servers are running again.
    fail: lb-1
    explanation: Both servers are up, but no request reaches them.
  - title: Fix
    text: You can buy one more device.
    design:
      most_points: 0
      choices:
        - text: A third web server
          set: {components.web-3: {type: server}}
        - text: A standby load balancer
          set:
            components.lb-2: {kind: load_balancer, type: balancer}
            groups.edge: {policy: active_standby, members: lb-*, detection: vrrp}
          right: true
    explanation: No single point of failure is left. The site is down for **{downtime}** a year.
  - title: Break again
    again: true
    explanation: |
      This time *lb-2* took over after **{outage}**. A second server only moved the single point of
      failure. To remove it, everything that a request passes through needs a spare.
