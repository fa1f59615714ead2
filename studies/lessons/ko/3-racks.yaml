nines-lesson: 1
title: 3. 두 번째 랙의 효과
about: 함께 고장 나는 것은 이중화가 아닙니다.
steps:
  - title: 예측하고 랙 고장 내기
    topology: ../designs/one-feed
    text: 회색 영역은 **장애 도메인**입니다. 장애 도메인이 고장 나면 그 안의 모든 것이 멈춥니다.
    question: rack-a의 차단기가 내려가면 쇼핑몰은 계속 동작합니까?
    answers:
      - {text: 다른 랙에서 동작함, below: 1s}
      - {text: 중단됨, from: 1s}
    fail: rack-a
    judged_by: outage
    explanation: |
      *rack-b*에 모든 것이 하나씩 있어서 요청을 전부 처리합니다.
  - title: 예측하고 전원 고장 내기
    text: 두 랙 모두 *feed*에서 전원을 받습니다.
    question: 랙 두 개면 어떤 고장 하나에도 충분합니까?
    answers:
      - {text: 모두 두 개씩이므로 충분함, below: 1s}
      - {text: 충분하지 않음, from: 1s}
    fail: feed
    judged_by: outage
    explanation: |
      *전원 없음*으로 표시된 서버는 고장 나지 않았지만 쇼핑몰은 중단되었습니다. 구성도에는 이런 공통 원인이
      자주 빠져 있습니다.
  - title: 고치기
    design:
      most_points: 0
      choices:
        - text: 서버가 든 세 번째 랙
          set:
            domains.rack-c: {in: feed, failures: {breaker: {mttf: 10y, mttr: 3h}}}
            components.web-3: {type: server, domain: rack-c}
            components.db-3: {type: server, domain: rack-c}
        - text: rack-b에 두 번째 전원
          set:
            domains.feed-2: {failures: {power: {mttf: 3y, mttr: 2h}}}
            domains.rack-b.in: feed-2
          right: true
    explanation: 이제 연간 중단 시간은 **{downtime}**입니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      *rack-b*에는 전원이 남아 있습니다. 두 번째 랙은 첫 번째 랙과 독립인 만큼만 가치가 있습니다.
