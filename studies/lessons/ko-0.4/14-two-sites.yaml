nines-lesson: 1
title: 14. 서버 1대에서 사이트 2곳까지
about: 예산 안에서 나인 하나의 비용을 알아봅니다. 직접 푸는 문제가 포함됩니다.
steps:
  - title: 서버 1대, 사이트 1곳
    topology: ../designs/one-server-one-site
    text: |
      서버는 한 달에 한 번 30분 동안 멈추고, 3년에 한 번 이틀 동안 고장 납니다. 사이트는 5년에 한 번 하루 동안 중단됩니다.
    calculate: downtime
    hints:
      - 세 원인 각각의 연간 중단 시간을 구해 더하세요.
    explanation: |
      6시간 + 16시간 + 4.8시간, 약 **{downtime}**입니다. 가용성은 {availability}입니다.
  - title: 쓰리 나인
    text: |
      서버는 3,000 EUR, 사이트는 8,000 EUR이고 이미 하나씩 있습니다. 서버나 사이트를 클릭하고 *이중화* 버튼을 클릭하세요.
    design: {availability: 99.9 %, budget: 15000 EUR, solution: ../designs/two-servers}
    hints:
      - 중단 시간의 대부분은 더 싼 쪽에서 생깁니다.
    explanation: |
      3,000 EUR를 더 써서 연간 중단 시간이 {downtime}까지 줄었습니다.
  - title: 세 번째 서버
    topology: ../designs/two-servers
    text: 두 번째 서버는 효과가 컸습니다. 한 대를 더 사려고 합니다.
    question: 중단 시간은 어떻게 됩니까?
    answers:
      - {text: 그만큼 다시 줄어듦, below: 0.35}
      - {text: 절반쯤으로 줄어듦, from: 0.35, below: 0.8}
      - {text: 거의 줄지 않음, from: 0.8}
    compare_with: ../designs/three-servers
    judged_by: downtime_ratio
    explanation: |
      중단 시간이 연간 **{downtime_change}**. 서버 두 대가 동시에 고장 나는 일은 이미 드뭅니다.
  - title: 남은 중단 시간의 원인
    text: 서버가 두 대여도 연간 약 5시간 중단됩니다.
    find: largest_cause
    hints:
      - 두 서버에 모두 필요한 것을 찾으세요.
    explanation: |
      중단 시간의 99%는 사이트 때문입니다. 서버를 늘려도 줄지 않습니다.
  - title: 포 나인
    text: 예산이 늘었습니다. 사이트를 이중화하면 그 안의 구성 요소도 함께 이중화됩니다.
    design: {availability: 99.99 %, most_points: 0, budget: 22000 EUR, solution: ../designs/two-sites}
    hints:
      - 두 번째 사이트가 필요합니다. 남는 돈으로 서버를 몇 대 살 수 있는지 계산하세요.
      - 두 사이트가 서로의 예비이므로 예비 서버는 필요 없습니다.
    explanation: |
      사이트마다 서버 한 대로 연간 중단 시간은 {downtime}입니다. 여기서는 다른 사이트가 모든 데이터를 갖고 즉시 이어받는다고 가정했습니다. 실제 장애 조치는 실습 4와 5에서 다룹니다.
