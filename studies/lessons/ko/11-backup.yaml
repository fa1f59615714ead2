nines-lesson: 1
title: 11. 비어 있던 백업
about: 백업에 복원 시험이 필요한 이유를 알아봅니다.
steps:
  - title: 예측하고 고장 내기
    topology: backup-never-tried
    text: |
      *backups*의 야간 작업이 고장 나지만 아무도 모릅니다. 100일 뒤에 누군가 실수로 두 서버의
      데이터를 지웁니다.
    question: 어떤 쓰기가 유실됩니까?
    answers:
      - {text: 복제본이 있으므로 없음, below: 100}
      - {text: 어젯밤 이후의 쓰기, from: 100, below: 5000000}
      - {text: 몇 달 치 쓰기, from: 5000000}
    fail: [backups/empty, cluster/removal]
    at: 36h
    apart: 100d
    judged_by: lost_writes
    explanation: |
      쓰기 **{lost_writes}**건입니다. 삭제는 복제본에도 복제되었고, 마지막 정상 백업은 작업이
      고장 나기 전의 것이었습니다.
  - title: 고치기
    design:
      when_broken: {lost_writes: 5000000}
      choices:
        - text: 6시간마다 백업하기
          set: {db.backup.every: 6h}
        - text: 30일마다 복원 시험하기
          set: {backups.failures.empty.repair_starts.or_after: inspection(every=30d)}
          right: true
    explanation: 시험은 데이터베이스를 바꾸지 않습니다. 고장 난 백업을 모르고 지내는 시간을 줄일 뿐입니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      시험이 고장 난 작업을 제때 찾았습니다. 복원으로 유실된 것은 어젯밤 이후의 쓰기
      **{lost_writes}**건입니다.
