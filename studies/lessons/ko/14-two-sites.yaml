nines-lesson: 1
title: 14. 서버 1대에서 사이트 2곳까지
about: 예산 안에서 나인 하나의 비용을 알아봅니다.
steps:
  - title: 계산
    topology: ../designs/one-server-one-site
    text: |
      서버는 30일마다 30분 동안 멈추고, 하드웨어는 3년마다 2일 동안 고장 납니다. 사이트는 5년마다
      1일 동안 중단됩니다.
    calculate: downtime
    hints:
      - 세 원인마다 연간 중단 시간을 구해서 더하세요.
    explanation: |
      **{downtime}**이며, 가용성은 {availability}입니다.
  - title: 서버 고장 내기
    fail: server-1
    explanation: 중단 시간의 대부분은 서버 때문입니다.
  - title: 쓰리 나인 만들기
    text: |
      서버는 3,000 EUR, 사이트는 8,000 EUR이고 지금은 하나씩 있습니다. 하나를 클릭하고
      *이중화*를 누르세요.
    design: {availability: 99.9 %, budget: 15000 EUR, solution: ../designs/two-servers}
    explanation: 3,000 EUR를 더 들여 연간 중단 시간을 {downtime}까지 줄였습니다.
  - title: 다시 고장 내기
    again: true
    explanation: 두 번째 서버가 계속 처리합니다.
  - title: 예측
    text: 판매자가 세 번째 서버를 권합니다.
    find: largest_cause
    hints:
      - 두 서버가 함께 의존하는 것을 찾으세요.
    explanation: 남은 중단 시간은 거의 모두 사이트 때문입니다. 서버를 늘려도 줄지 않습니다.
  - title: 사이트 고장 내기
    fail: site-1
    explanation: 두 서버가 함께 멈춥니다.
  - title: 포 나인 만들기
    text: 예산이 늘었습니다. 사이트를 이중화하면 그 안의 모든 것이 복제됩니다.
    design: {availability: 99.99 %, most_points: 0, budget: 22000 EUR, solution: ../designs/two-sites}
    hints:
      - 두 사이트가 서로의 예비이므로 예비 서버는 필요 없습니다.
    explanation: 사이트마다 서버 한 대로 연간 중단 시간은 {downtime}입니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      여기서는 다른 사이트가 모든 데이터를 갖고 즉시 이어받습니다. 실제 장애 조치의 비용은 감지와 복제
      실습에서 다룹니다.
