nines-lesson: 1
title: 11. 비어 있던 백업
about: 아무도 시험해 보지 않은 계획을 얼마나 믿을 수 있는지 알아봅니다.
steps:
  - title: 복원해 보지 않은 백업
    topology: backup-never-tried
    text: |
      데이터베이스에 복제본이 있고 밤마다 백업을 합니다. 5년에 한 번 누군가 실수로 데이터를 지우고, 복제본에서도
      지워집니다. 백업을 복원해 본 사람은 없습니다. 몇 달째 비어 있을지도 모릅니다.
    question: 한 해에 평균 몇 건의 쓰기가 유실될까요?
    answers:
      - {text: 백업이 있으므로 없음, below: 100}
      - {text: "일이 생길 때마다 하루치", from: 100, below: 2000000}
      - {text: 훨씬 많음, from: 2000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 쓸 수 있는 최신 백업은 백업이 비기 시작하기 전의 것입니다.
  - title: 달마다 하는 복원
    topology: backup-tried
    text: |
      데이터베이스는 같습니다. 이제 달마다 별도의 서버에 백업을 복원해 봅니다. 빈 백업은 그때 드러납니다.
    question: 이제 한 해에 몇 건이 유실될까요?
    answers:
      - {text: 전과 같음, from: 6000000}
      - {text: 4분의 1 미만, below: 3000000}
      - {text: 절반쯤, from: 3000000, below: 6000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 복원 훈련을 해도 데이터베이스는 그대로입니다. 고장을 모르고 지내는 기간을 줄입니다.
