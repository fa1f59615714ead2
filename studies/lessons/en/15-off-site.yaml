nines-lesson: 1
title: 15. Where the backup is kept
about: What an off-site copy and an offline copy are for.
steps:
  - title: Predict, then start a fire
    topology: backup-on-site
    text: A database has a replica, and a nightly backup on the *nas*. All are in one *building*.
    question: The building burns. Which data survives?
    answers:
      - {text: all of it, below: 100}
      - {text: all up to last night, from: 100, below: 1000000}
      - {text: none, from: 1000000}
    fail: building/fire
    at: 252h
    judged_by: lost_writes
    explanation: The fire took the backup too. A backup helps only against the causes that spare it.
  - title: Fix
    design:
      when_broken: {lost_writes: 1000000}
      choices:
        - text: Back up every 4 hours
          set: {db.backups.nightly.every: 4h}
        - text: A nightly copy in the cloud
          set:
            components.cloud: {kind: storage, domain: network}
            db.backups.off-site: {from: nightly, every: 1d, ship: 6h, restore: 12h, by: cloud}
          right: true
  - title: Break again
    again: true
    explanation: |
      The *cloud* copy survived. **{lost_writes}** writes were lost, and the service was back after
      {outage}.
  - title: Predict, then let ransomware in
    text: Ransomware encrypts all that the *network* reaches.
    question: Which data survives?
    answers:
      - {text: the cloud copy, below: 1000000}
      - {text: none, from: 1000000}
    fail: network/ransomware
    at: 252h
    judged_by: lost_writes
    explanation: The cloud copy is far away, but it is online.
  - title: Fix
    design:
      when_broken: {lost_writes: 4000000}
      choices:
        - text: A copy in a second cloud
          set:
            components.cloud-2: {kind: storage, domain: network}
            db.backups.second: {from: nightly, every: 1d, ship: 6h, restore: 12h, by: cloud-2}
        - text: A weekly tape in a safe
          set:
            db.backups.tape: {from: nightly, every: 7d, ship: 12h, restore: 1d, by: indestructible}
          right: true
  - title: Break again
    again: true
    explanation: |
      Only the tape was left, and **{lost_writes}** writes were lost. Keep one copy elsewhere, and
      one offline.
