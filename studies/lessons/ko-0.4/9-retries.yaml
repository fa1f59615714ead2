nines-lesson: 1
title: 9. 복구되지 않은 이유
about: 과부하는 재시도 때문에 스스로 커집니다.
steps:
  - title: 5분 동안의 할인 행사
    topology: retry-storm
    text: |
      서버 네 대의 사용률이 45%입니다. 한 달에 한 번쯤 할인 행사가 있고, 5분 동안 서버가 감당할 수 없을 만큼 사람이 옵니다. 2초
      안에 응답을 받지 못한 사람은 다시 요청합니다.
    question: 이 쇼핑몰은 한 해에 얼마나 중단될까요?
    answers:
      - {text: 5분짜리 행사가 12번이므로 1시간, from: 30min, below: 2h}
      - {text: 몇 초, below: 1min}
      - {text: 반나절, from: 2h}
    run: true
    show: outage_duration
    judged_by: downtime
    explanation: |
      한 해에 **{downtime}**입니다. *장애 지속 시간*을 보면 5분짜리 행사 한 번에
      한 시간쯤 중단됩니다. 행사가 끝난 뒤에도 요청 수천 건이 기다립니다. 모두 너무 늦게
      응답을 받고, 그때는 이미 다시 보낸 뒤입니다.
  - title: 짧은 대기열
    topology: retry-budget
    text: |
      서버도 행사도 같습니다. 이제 서버는 1초 넘게 기다릴 요청을 바로 거부하고, 클라이언트는 요청 10건 중 1건만 다시
      보냅니다.
    question: 한 해에 장애가 몇 회 남을까요?
    answers:
      - {text: 전과 같음, from: 6}
      - {text: 몇 회, from: 0.5, below: 6}
      - {text: 한 번도 없음, below: 0.5}
    run: true
    show: causes
    judged_by: outages
    explanation: |
      그 5분 동안 오는 요청을 모두 처리하지는 못합니다. 그래도 처리하는 요청에는 제때 응답하므로 과부하는 행사와 함께 끝납니다.
