nines-lesson: 1
title: 15. Where the backup is kept
about: What an off-site copy and an offline copy are for.
steps:
  - title: A backup in the same building
    topology: backup-on-site
    text: |
      A database takes five writes a second, and is backed up every night to a NAS. About once in
      seven years, a deletion, ransomware or a fire destroys both database servers. Restoring last
      night's backup loses half a day of writes on average, or about 200,000.
    question: How many writes are lost per year, on average?
    answers:
      - {text: "about 30,000: half a day of writes once in seven years", below: 100000}
      - {text: far more, from: 100000}
    run: true
    show: causes
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** writes per year. A fire or ransomware destroys the NAS together with the
      servers, and then every write is lost. A backup helps only against the causes that spare it.
  - title: The 3-2-1 rule
    topology: backup-3-2-1
    text: |
      Now a second backup goes to the cloud every night, and a tape goes to a safe elsewhere every
      week. Ransomware reaches everything that is online, including the cloud copy.
    question: How many writes are lost per year now?
    answers:
      - {text: none, below: 100}
      - {text: less than a tenth as many, from: 100, below: 300000}
      - {text: about half as many, from: 300000}
    run: true
    show: causes
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** per year. After a fire, the cloud copy loses half a day of writes. After
      ransomware, only the tape is left, which loses half a week. No cause destroys all the copies.
