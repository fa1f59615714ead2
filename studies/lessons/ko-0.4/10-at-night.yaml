nines-lesson: 1
title: 10. 새벽 3시
about: 사람이 와야 할 때 시간이 얼마나 드는지 알아봅니다.
steps:
  - title: 당직자 호출
    topology: on-call
    text: |
      쇼핑몰에 데이터베이스와 복제본이 있습니다. 데이터베이스가 고장 나면 당직자가 복제본을 승격합니다. 낮에는 15분이
      걸립니다. 밤에는 더 오래 걸리고, 5번 중 1번은 전화를 받지 못합니다.
    question: 이 쇼핑몰은 한 해에 얼마나 중단될까요?
    answers:
      - {text: 복제본이 있으므로 몇 초, below: 1min}
      - {text: 30분쯤, from: 1min, below: 2h}
      - {text: 하루 종일, from: 2h}
    run: true
    show: incident_phases
    judged_by: downtime
    explanation: |
      한 해에 **{downtime}**입니다. 복제본은 처음부터 준비되어 있습니다. *대응
      단계별 중단 시간*을 보면 당직자를 기다리는 시간이 가장 깁니다.
  - title: 자동 장애 조치
    topology: on-call-automatic
    text: |
      데이터베이스는 같습니다. 이제 복제본이 30초 안에 자동으로 이어받습니다. 20번 중 1번은 그러지 못해서 결국 누군가
      일어나야 합니다.
    question: 이제 한 해에 얼마나 중단될까요?
    answers:
      - {text: 전과 비슷함, from: 15min}
      - {text: 몇 분, from: 30s, below: 15min}
      - {text: 전혀 없음, below: 30s}
    run: true
    show: outage_duration
    judged_by: downtime
    explanation: |
      **{downtime}**입니다. 자동화는 완벽하지 않아도 됩니다. 20번 중 19번은 당직자가 잠을 잘 수 있습니다.
