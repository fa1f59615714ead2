nines-lesson: 1
title: 12. 가용성 계산
about: 직렬, 병렬, n개 중 k개 구성을 직접 계산합니다.
steps:
  - title: 서버 1대 계산
    topology: ../designs/one-part
    text: |
      이 서버는 평균 **990시간** 동작한 뒤 고장 나고(평균 고장 간격, MTBF), 수리에는 평균
      **10시간** 걸립니다(평균 수리 시간, MTTR).
    calculate: availability
    hints:
      - 가용성 = MTBF / (MTBF + MTTR)
    explanation: |
      990 / (990 + 10) = **{availability}**. 연간 중단 시간은
      {downtime}입니다.
  - title: 직렬 고장 내기
    topology: ../designs/series
    text: 모든 요청에 웹 서버와 데이터베이스가 **모두** 필요합니다.
    fail: db-1
    explanation: 직렬에서는 하나만 고장 나도 서비스가 멈춥니다.
  - title: 직렬 계산
    text: 가용성은 각각 99%이고, 고장은 서로 독립입니다.
    calculate: availability
    hints:
      - 둘이 동시에 동작해야 합니다. 서로 독립이면 확률은 곱합니다.
    explanation: |
      0.99 × 0.99 = **{availability}**. 직렬 구성의 가용성은 가장 약한 구성
      요소보다 낮습니다.
  - title: 병렬 고장 내기
    topology: ../designs/parallel
    text: 서버 **한 대**만 동작하면 됩니다.
    fail: web-1
    explanation: 병렬에서는 모두 고장 나야 서비스가 멈춥니다. *web-2*도 고장 내 보세요.
  - title: 병렬 계산
    text: 각 서버의 가용성은 99%입니다.
    calculate: availability
    hints:
      - 각 서버의 비가용성은 1%입니다. 비가용성끼리 곱하세요.
    explanation: |
      1 − 0.01 × 0.01 = **{availability}**. 두 번째 서버로 나인이 두 배가
      됩니다.
  - title: 3대 중 2대 고장 내기
    topology: ../designs/two-of-three
    text: 세 대 중 **두 대**가 필요합니다. *web-1*에 이어 한 대가 더 고장 납니다.
    fail: [web-1, web-2]
    apart: 5s
    explanation: 서비스는 고장 하나는 견디지만 둘은 견디지 못합니다.
  - title: 3대 중 2대 계산
    text: 각 서버의 가용성은 99%입니다.
    calculate: availability
    hints:
      - 세 대 모두 동작하거나 정확히 한 대만 고장이면 서비스가 동작합니다.
    explanation: 0.99³ + 3 × 0.99² × 0.01 = **{availability}**.
  - title: 세 계층 고장 내기
    topology: ../designs/three-tiers
    text: 가용성은 로드 밸런서 99.95%, 웹 서버 99%, 데이터베이스 99.5%입니다.
    fail: web-1
    explanation: 세 계층은 직렬입니다.
  - title: 포 나인 만들기
    text: 구성 요소를 클릭하고 *이중화*를 누르세요.
    design: {availability: 99.99 %, most_parts: 7, solution: ../designs/three-tiers-four-nines}
    hints:
      - 직렬에서는 비가용성이 거의 그대로 더해집니다. 합이 0.01% 이하여야 합니다.
      - 모두 두 대씩으로는 부족합니다. 중단 시간이 가장 긴 쌍을 찾으세요.
    explanation: |
      웹 서버 두 대만으로 포 나인이 허용하는 0.01%를 다 씁니다. 세 대이면 연간 중단 시간은
      {downtime}입니다.
  - title: 다시 고장 내기
    again: true
    explanation: 다른 웹 서버가 계속 처리합니다. 중단 시간이 가장 긴 곳부터 이중화하세요.
