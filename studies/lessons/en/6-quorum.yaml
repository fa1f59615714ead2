nines-lesson: 1
title: 6. Split brain and quorum
about: Which server may stay active when the servers cannot reach each other?
steps:
  - title: Predict, then break
    topology: ../designs/two-rooms
    text: Two servers exchange heartbeats over the *trunk*. The standby takes over when they stop.
    question: The trunk is cut. Which server is active then?
    answers:
      - {text: the same as before, from: 1, below: 2}
      - {text: both, from: 2}
      - {text: neither, below: 1}
    fail: trunk
    judged_by: serving
    explanation: |
      A server cannot tell a failed peer from a cut cable. Both accept writes, and their data
      diverges: a **split brain**. The chart shows nothing wrong.
  - title: Fix
    design:
      when_broken: {serving: 1, outage: 1min}
      choices:
        - text: Wait for 30 missed heartbeats
          set: {db.detection.heartbeat.misses: 30}
        - text: Add a witness with a third vote
          set:
            components.witness: {kind: node, type: server}
            links.port-3: {between: [switch-1, witness]}
            db.witness: witness
          right: true
    hints:
      - However a network splits, only one side can have a majority.
    explanation: A server may now be active only with a majority of the votes, a **quorum**.
  - title: Break again
    again: true
    explanation: |
      *db-2* hears no heartbeat, but it is alone, so it stays a standby. Active servers:
      **{serving}**.
