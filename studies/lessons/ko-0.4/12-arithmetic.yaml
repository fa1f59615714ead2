nines-lesson: 1
title: 12. 가용성 계산
about: 직렬, 병렬, n개 중 k개 구성을 직접 계산합니다. 직접 푸는 문제가 포함됩니다.
steps:
  - title: 서버 1대
    topology: ../designs/one-part
    text: |
      이 서버는 평균 **990시간** 동작한 뒤 고장 나고(평균 고장 간격, MTBF), 수리에는 평균 **10시간**
      걸립니다(평균 수리 시간, MTTR).
    calculate: availability
    hints:
      - 한 주기는 가동 시간과 수리 시간의 합입니다. 그중 가동 시간의 비율을 구하세요.
      - 가용성 = MTBF / (MTBF + MTTR)
    explanation: |
      990 / (990 + 10) = **{availability}**. 연간 중단 시간은 {downtime}입니다.
  - title: 직렬
    topology: ../designs/series
    text: |
      모든 요청에 웹 서버와 데이터베이스가 **모두** 필요합니다. 가용성은 각각 99%이고, 고장은 서로 독립입니다.
    calculate: availability
    hints:
      - 둘이 동시에 동작해야 합니다. 서로 독립이면 확률은 곱합니다.
    explanation: |
      0.99 × 0.99 = **{availability}**. 직렬 구성의 가용성은 가장 약한 구성 요소보다 낮습니다.
  - title: 병렬
    topology: ../designs/parallel
    text: 가용성 99%인 서버가 두 대이고, **한 대**만 동작하면 됩니다.
    calculate: availability
    hints:
      - 서비스가 중단되는 경우를 생각해 보세요.
      - 각 서버의 비가용성은 1%입니다. 비가용성끼리 곱하세요.
    explanation: |
      1 − 0.01 × 0.01 = **{availability}**. 두 번째 서버로 나인이 두 배가 됩니다.
  - title: 3대 중 2대
    topology: ../designs/two-of-three
    text: 가용성 99%인 서버가 세 대이고, 부하를 처리하려면 **두 대** 이상 필요합니다.
    calculate: availability
    hints:
      - 세 대 모두 동작하거나 정확히 한 대만 고장이면 서비스가 동작합니다.
      - 한 대만 고장인 경우는 세 가지입니다.
    explanation: |
      0.99³ + 3 × 0.99² × 0.01 = **{availability}**. 함께 고장 날 수 있는 쌍이 세 개이므로 중단 시간은 병렬 두 대의 세 배입니다.
  - title: 쓰리 나인
    topology: ../designs/three-tiers
    text: |
      가용성은 로드 밸런서 99.95%, 웹 서버 99%, 데이터베이스 99.5%입니다. 구성 요소를 클릭하고 *이중화*, *채점* 버튼을 차례로 클릭하세요.
    design: {availability: 99.9 %, most_parts: 5, solution: ../designs/three-tiers-three-nines}
    hints:
      - 직렬에서는 비가용성이 거의 그대로 더해집니다. 합이 0.1% 이하여야 합니다.
      - 비가용성이 혼자서 0.1%를 넘는 구성 요소를 이중화하세요.
    explanation: |
      로드 밸런서는 여전히 단일 장애점이지만 고장이 드뭅니다. 중단 시간이 가장 긴 곳부터 이중화합니다.
  - title: 포 나인
    topology: ../designs/three-tiers-three-nines
    text: 같은 구성 요소로 중단 시간을 10분의 1로 줄입니다.
    design: {availability: 99.99 %, most_points: 0, most_parts: 7, solution: ../designs/three-tiers-four-nines}
    hints:
      - 모두 두 대씩으로는 부족합니다. 중단 시간이 가장 긴 쌍을 찾으세요.
    explanation: |
      웹 서버 두 대만으로 포 나인이 허용하는 0.01%를 다 씁니다. 세 대이면 연간 중단 시간은 {downtime}입니다.
