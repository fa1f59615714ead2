nines-lesson: 1
title: 5. 동기 복제와 비동기 복제
about: 복제본을 두면 쓰기 유실이나 가용성 중 하나를 감수해야 합니다. 절충안도 있습니다.
steps:
  - title: 예측하고 주 서버 고장 내기
    topology: ../designs/one-replica
    text: 주 서버는 쓰기를 즉시 승인하고 300 ms 뒤에 복제본으로 보냅니다. 쓰기는 초당 20건입니다.
    question: 주 서버가 고장 나면 승인된 쓰기가 몇 건 유실됩니까?
    answers:
      - {text: 나중에 도착하므로 없음, below: 1}
      - {text: 몇 건, from: 1, below: 50}
      - {text: 수백 건, from: 50}
    fail: db-1
    judged_by: lost_writes
    explanation: |
      사용자에게는 저장되었다고 알렸지만 쓰기 **{lost_writes}**건이 복제본에 도달하지 못했습니다.
  - title: 고치기
    design:
      when_broken: {lost_writes: 0}
      choices:
        - text: 100 ms 뒤에 보내기
          set: {db.replication.lag: 100ms}
        - text: 두 서버 모두 받은 뒤에 승인하기
          set: {db.replication: {mode: synchronous}}
          right: true
    explanation: 이것이 **동기** 복제입니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      유실된 쓰기는 **{lost_writes}**건입니다. 그런데 차트를 보면 일부 요청이 계속 실패합니다.
      왜 그럴까요?
  - title: 예측하고 복제본 고장 내기
    question: 복제본만 고장 나면 사용자는 무엇을 겪습니까?
    answers:
      - {text: 아무 영향 없음, below: 1s}
      - {text: 모든 쓰기가 실패함, from: 1s}
    fail: db-2
    judged_by: outage
    explanation: 쓰기에 두 서버가 모두 필요하므로 어느 한쪽만 멈춰도 실패합니다.
  - title: 고치기
    design:
      when_broken: {outage: 1min}
      choices:
        - text: 두 번째 동기 복제본
          set: {components.db-3: {type: server}}
        - text: 고장 난 복제본은 기다리지 않기
          set: {db.replication: {mode: in_sync_set, degrade_after: 10s}}
          right: true
    explanation: 주 서버는 **동기화된 복제본**만 기다립니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      쓰기가 **{outage}** 동안 멈췄습니다. 복제본이 돌아올 때까지 쓰기는 한 곳에만 저장됩니다.
