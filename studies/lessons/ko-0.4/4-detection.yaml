nines-lesson: 1
title: 4. 감지 시간과 잘못된 장애 조치
about: 빨리 감지할수록 오탐도 늘어납니다.
steps:
  - title: 느린 화면으로 보는 장애 조치
    topology: checks-patient
    text: |
      서버 두 대 가운데 한 대가 요청을 처리합니다. 헬스 체크는 매초 합니다. 활성 서버가 고장 나면 두 가지가
      뒤따릅니다. **감지**, 그다음 **장애 조치**입니다. 둘을 합한 시간이 장애 지속 시간입니다.
    question: 사용자는 얼마나 기다립니까?
    answers:
      - {text: 두 번째 서버가 있으므로 기다리지 않음, below: 1s}
      - {text: 몇 초, from: 1s, below: 1min}
      - {text: 몇 분, from: 1min}
    fail: web-1
    judged_by: outage
    explanation: |
      **{outage}**입니다. 헬스 체크가 세 번 잇달아 실패해야 장애 조치가 시작됩니다. 마침표(.)와 쉼표(,) 키로 이벤트를 한 단계씩 볼 수
      있습니다.
  - title: 3번을 기다리는 이유
    topology: checks-hasty
    text: |
      성급한 헬스 체크는 첫 실패에 반응해 2초 먼저 감지합니다. 그러나 서버가 정상이어도 100만 번 중 3번은
      헬스 체크가 실패합니다.
    question: 어느 쪽의 중단 시간이 적습니까?
    answers:
      - {text: 더 빠르므로 성급한 헬스 체크, from: 1.1}
      - {text: 차이가 없음, from: 0.9, below: 1.1}
      - {text: 느긋한 헬스 체크, below: 0.9}
    compare_with: checks-patient
    judged_by: downtime_ratio
    explanation: |
      느긋한 헬스 체크로 바꾸면 중단 시간이 연간 **{downtime_change}**. *연간
      장애 횟수*를 비교해 보세요. 성급한 헬스 체크는 대여섯 번의 진짜 고장에서 2초씩 벌고,
      아흔 번쯤의 오탐마다 10초씩 잃습니다.
