nines-lesson: 1
title: 4. 감지 시간과 잘못된 장애 조치
about: 빨리 감지할수록 오탐도 늘어납니다.
steps:
  - title: 예측하고 고장 내기
    topology: ../designs/slow-checks
    text: 헬스 체크는 10초마다 실행됩니다. 3번 실패하면 대기 서버가 10초에 걸쳐 이어받습니다.
    question: 활성 서버가 고장 나면 사용자는 얼마나 기다립니까?
    answers:
      - {text: 대기 서버가 있으므로 기다리지 않음, below: 1s}
      - {text: 10초쯤, from: 1s, below: 20s}
      - {text: 30초 이상, from: 20s}
    fail: web-1
    judged_by: outage
    explanation: |
      **{outage}**입니다. 차트에 두 단계가 보이며, 감지가 더 오래 걸립니다.
  - title: 고치기
    text: 서버가 정상인데도 헬스 체크가 가끔 실패합니다.
    design:
      availability: 99.999 %
      when_broken: {outage: 15s}
      choices:
        - text: "1초마다 확인, 1번 실패하면 조치"
          set: {web.detection.health_check.interval: 1s, web.detection.health_check.fall: 1}
        - text: "1초마다 확인, 3번 실패하면 조치"
          set: {web.detection.health_check.interval: 1s}
          right: true
    hints:
      - 오탐이 날 때마다 장애 조치가 일어나고, 그동안 서비스가 중단됩니다.
    explanation: |
      중단은 1년에 {outages}번입니다. 한 번의 실패로 조치하면 오탐마다 중단이 하나씩 늘어납니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      사용자는 **{outage}** 기다렸습니다. 자주 확인하되, 연속으로 여러 번 실패했을 때만 믿으세요.
