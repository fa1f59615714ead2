nines-lesson: 1
title: 11. The backup that was empty
about: Why a backup needs restore tests.
steps:
  - title: Predict, then break
    topology: backup-never-tried
    text: |
      The nightly job on *backups* breaks, and nobody notices. 100 days later, someone deletes the
      data on both servers by mistake.
    question: Which writes are lost?
    answers:
      - {text: "none, there is a replica", below: 100}
      - {text: those since last night, from: 100, below: 5000000}
      - {text: those of months, from: 5000000}
    fail: [backups/empty, cluster/removal]
    at: 36h
    apart: 100d
    judged_by: lost_writes
    explanation: |
      **{lost_writes}** writes. The replica copied the deletion, and the last good backup was from
      before the job broke.
  - title: Fix
    design:
      when_broken: {lost_writes: 5000000}
      choices:
        - text: Back up every 6 hours
          set: {db.backup.every: 6h}
        - text: Test a restore every 30 days
          set: {backups.failures.empty.repair_starts.or_after: inspection(every=30d)}
          right: true
    explanation: |
      The test changes nothing in the database. It only shortens the time for which a broken backup
      goes unnoticed.
  - title: Break again
    again: true
    explanation: |
      A test found the broken job in time. The restore lost **{lost_writes}** writes, those since
      the last night.
