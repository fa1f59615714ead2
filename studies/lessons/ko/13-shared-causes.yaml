nines-lesson: 1
title: 13. 공통 원인
about: 병렬 공식은 고장이 서로 독립일 때만 맞습니다.
steps:
  - title: 예측하고 고장 내기
    topology: ../designs/one-rack
    text: 가용성 99.9%인 서버 두 대 중 한 대만 동작하면 됩니다. 두 서버는 같은 랙에 있습니다.
    question: 랙의 전원이 고장 나면 어떻게 됩니까?
    answers:
      - {text: 서버가 두 대이므로 영향 없음, below: 1s}
      - {text: 서비스 중단, from: 1s}
    fail: rack-1
    judged_by: outage
    explanation: 원인 하나가 두 서버를 함께 멈췄습니다. 병렬 공식은 이런 원인이 없다고 가정합니다.
  - title: 계산
    text: 가용성은 랙 전원이 99.95%, 각 서버가 99.9%입니다.
    calculate: availability
    hints:
      - 랙은 병렬 서버 쌍과 직렬입니다.
    explanation: |
      0.9995 × (1 − 0.001²) = **{availability}**. 서버가 아무리 많아도
      가용성은 랙을 넘지 못합니다.
  - title: 약점 찾기
    topology: ../designs/hidden-points
    text: 요청마다 웹 서버, 데이터베이스, 파일 스토리지가 필요합니다. 랙도 선택할 수 있습니다.
    find: single_points
    hints:
      - 구성 요소와 랙을 하나씩 가려 보세요. 모든 행에 구성원이 남는지 확인하세요.
    explanation: |
      스토리지는 *files-1* 하나뿐입니다. 데이터베이스는 두 대이지만 모두 *rack-2*에 있습니다.
  - title: 고장 내기
    topology: ../designs/rack-for-each-tier
    text: 이 쇼핑몰은 계층마다 랙을 하나씩 씁니다.
    fail: rack-2
    explanation: 서비스에 두 랙이 모두 필요하므로 두 번째 랙 때문에 오히려 나빠졌습니다.
  - title: 고치기
    text: 새로 사지 말고 서버를 다른 랙으로 **드래그**하세요.
    design: {availability: 99.999 %, most_points: 0, most_parts: 4, solution: ../designs/tiers-across-racks}
    hints:
      - 어느 랙 하나만 있어도 동작해야 합니다.
    explanation: 같은 서버로 연간 중단 시간이 {downtime}까지 줄었습니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      *rack-1*만으로 동작합니다. 이중화한 구성 요소는 서로 다른 장애 도메인에 둡니다.
