nines-lesson: 1
title: 8. 아무것도 보지 못한 카나리
about: 서비스는 서버 고장보다 배포 때문에 더 자주 중단됩니다.
steps:
  - title: 화요일마다 하는 배포
    topology: weekly-releases
    text: |
      서버가 열 대이고 여섯 대면 충분합니다. 화요일마다 새 버전을 받는데, 20번 중 1번은 잘못된 버전이고 누군가
      알아챌 때까지 30분이 걸립니다.
    question: 이 쇼핑몰의 가용성은 몇 나인입니까?
    answers:
      - {text: 약 2 나인, below: 3}
      - {text: 약 4 나인, from: 3, below: 5}
      - {text: 서버가 10대이므로 6 나인 초과, from: 5}
    run: true
    show: causes
    judged_by: nines
    explanation: |
      **{nines}** 나인이고, 연간 중단 시간은 {downtime}입니다. *중단 원인*을 보세요. 원인은 배포입니다. 잘못된 버전은 열 대 모두에
      있고, 열한 번째 서버에도 있을 것입니다.
  - title: 1대에 먼저 배포
    topology: canary-releases
    text: 이제 한 대가 먼저 새 버전을 받습니다. 15분 동안 매분 그 오류를 셉니다.
    question: 한 해에 장애가 몇 회 남을까요?
    answers:
      - {text: "대부분의 해에 한 번도 없음", below: 0.5}
      - {text: 1회쯤, from: 0.5, below: 2}
      - {text: 전과 같음, from: 2}
    run: true
    show: causes
    judged_by: outages
    explanation: 카나리 서버 한 대만 피해를 봅니다. 몇 분 동안 요청의 10분의 1이 실패하고 배포를 되돌립니다.
  - title: 늦게 나타나는 문제
    topology: canary-slow-poison
    text: 카나리는 같습니다. 그런데 잘못된 버전에 메모리 누수가 있어 두 시간 뒤에 서버가 고장 납니다.
    question: 이제 한 해에 얼마나 중단될까요?
    answers:
      - {text: 전혀 없음, below: 1min}
      - {text: 몇 분, from: 1min, below: 30min}
      - {text: 30분 이상, from: 30min}
    run: true
    show: [causes, outage_duration]
    judged_by: downtime
    explanation: |
      **{downtime}**입니다. 카나리는 15분 동안 아무 문제도 감지하지 못했고, 두 시간 뒤에 열 대가 함께 고장 납니다. 배포한
      뒤에도 누군가 지켜보아야 합니다.
