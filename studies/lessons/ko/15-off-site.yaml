nines-lesson: 1
title: 15. 백업을 보관하는 곳
about: 원격지 백업과 오프라인 백업이 왜 필요한지 알아봅니다.
steps:
  - title: 예측하고 화재 일으키기
    topology: backup-on-site
    text: 데이터베이스에는 복제본이 있고 매일 밤 *nas*에 백업합니다. 모두 *building* 하나에 있습니다.
    question: 건물에 불이 나면 어떤 데이터가 남습니까?
    answers:
      - {text: 전부, below: 100}
      - {text: 어젯밤까지의 데이터, from: 100, below: 1000000}
      - {text: 없음, from: 1000000}
    fail: building/fire
    at: 252h
    judged_by: lost_writes
    explanation: 백업도 함께 불탔습니다. 백업은 자신을 비껴가는 원인에만 도움이 됩니다.
  - title: 고치기
    design:
      when_broken: {lost_writes: 1000000}
      choices:
        - text: 4시간마다 백업하기
          set: {db.backups.nightly.every: 4h}
        - text: 매일 밤 클라우드에 사본 보관
          set:
            components.cloud: {kind: storage, domain: network}
            db.backups.off-site: {from: nightly, every: 1d, ship: 6h, restore: 12h, by: cloud}
          right: true
  - title: 다시 고장 내기
    again: true
    explanation: |
      *cloud*의 사본이 남았습니다. 쓰기 **{lost_writes}**건이 유실되었고 서비스는
      {outage} 뒤에 복구되었습니다.
  - title: 예측하고 랜섬웨어 감염시키기
    text: 랜섬웨어는 *network*로 닿는 모든 것을 암호화합니다.
    question: 어떤 데이터가 남습니까?
    answers:
      - {text: 클라우드의 사본, below: 1000000}
      - {text: 없음, from: 1000000}
    fail: network/ransomware
    at: 252h
    judged_by: lost_writes
    explanation: 클라우드의 사본은 멀리 있지만 온라인입니다.
  - title: 고치기
    design:
      when_broken: {lost_writes: 4000000}
      choices:
        - text: 두 번째 클라우드에 사본 보관
          set:
            components.cloud-2: {kind: storage, domain: network}
            db.backups.second: {from: nightly, every: 1d, ship: 6h, restore: 12h, by: cloud-2}
        - text: 매주 테이프를 금고에 보관
          set:
            db.backups.tape: {from: nightly, every: 7d, ship: 12h, restore: 1d, by: indestructible}
          right: true
  - title: 다시 고장 내기
    again: true
    explanation: |
      테이프만 남았고 쓰기 **{lost_writes}**건이 유실되었습니다. 사본 하나는 다른 곳에, 하나는
      오프라인에 보관하세요.
