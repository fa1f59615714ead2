nines-lesson: 1
title: 3. 두 번째 랙의 효과
about: 함께 고장 나는 것은 이중화가 아닙니다.
steps:
  - title: 모두 2개씩
    topology: two-racks-shared-power
    text: |
      랙이 두 개이고 모든 장비가 두 대 이상입니다. 캔버스의 영역은 **장애 도메인**이며, 그 안의 구성 요소는
      함께 고장 납니다.
    question: 단일 장애점은 무엇입니까?
    answers:
      - {text: 데이터베이스, point: db-1}
      - {text: 전원, point: "domain:feed"}
      - {text: 모두 이중화되었으므로 없음, below: 1}
    points: true
    judged_by: points
    explanation: |
      두 랙이 전원(*feed*) 하나를 함께 쓰므로 함께 멈춥니다. 이중화 구성도에서 빠뜨리기
      쉬운 것이 이런 공통 원인입니다.
  - title: 전원 고장 지켜보기
    topology: two-racks-shared-power
    text: |
      재생에서 전원(*feed*)이 고장 납니다. 다른 것은 고장 나지 않습니다.
    question: 쇼핑몰은 계속 동작합니까?
    answers:
      - {text: 다른 랙에서 계속 동작함, below: 1s}
      - {text: 중단됨, from: 1s}
    fail: "domain:feed"
    judged_by: outage
    explanation: |
      *전원 없음*으로 표시된 구성 요소는 고장 난 것이 아니라 **함께 멈춘** 것입니다.
      전원이 수리될 때까지 서비스가 중단됩니다. *feed*를 클릭하면 수리할 수 있지만, 서버가
      재시작하는 데 몇 분이 더 걸립니다.
  - title: 두 번째 전원
    topology: two-racks-shared-power
    text: |
      전원을 하나 더 둔다고 가정합니다. 각 랙은 두 전원 가운데 하나만 있으면 됩니다.
    question: 두 번째 전원을 두면 가용성이 몇 나인 높아집니까?
    answers:
      - {text: 1 나인 미만, below: 1}
      - {text: 1~2 나인, from: 1, below: 2}
      - {text: 2 나인 이상, from: 2}
    compare_with: two-racks-dual-feeds
    judged_by: nines_gained
    explanation: |
      중단 시간이 연간 **{downtime_change}**. 가용성은 {nines_gained} 나인 높아집니다. 두 설계에 같은 난수를
      썼으므로 차이는 오직 전원 때문입니다.
