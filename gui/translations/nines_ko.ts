<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko_KR">
<context>
    <name>BlockFlow</name>
    <message>
        <source>Hide</source>
        <translation>접기</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>펼치기</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
</context>
<context>
    <name>Charts</name>
    <message>
        <source>Images (*.png *.svg *.pdf)</source>
        <translation>이미지 (*.png *.svg *.pdf)</translation>
    </message>
    <message>
        <source>the file name must end in .png, .svg or .pdf</source>
        <translation>이미지는 .png, .svg, .pdf로 저장합니다</translation>
    </message>
    <message>
        <source>cannot write the image</source>
        <translation>저장할 수 없습니다</translation>
    </message>
</context>
<context>
    <name>Comparing</name>
    <message>
        <source>in-sync set</source>
        <translation>동기화 집합</translation>
    </message>
    <message>
        <source>synchronous</source>
        <translation>동기</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>스냅샷</translation>
    </message>
    <message>
        <source>semi-synchronous</source>
        <translation>반동기</translation>
    </message>
    <message>
        <source>asynchronous</source>
        <translation>비동기</translation>
    </message>
    <message>
        <source>%1: %2 replication instead of %3.</source>
        <translation>%1: %3 복제 대신 %2 복제.</translation>
    </message>
    <message>
        <source>Removed: %1.</source>
        <translation>제거됨: %1.</translation>
    </message>
    <message>
        <source>Added: %1.</source>
        <translation>추가됨: %1.</translation>
    </message>
    <message>
        <source>%1: %2 is not set.</source>
        <translation>%1: %2 없음.</translation>
    </message>
    <message>
        <source>%1: %2 %3 instead of %4.</source>
        <translation>%1: %2 값 %4 대신 %3.</translation>
    </message>
    <message>
        <source>Now a single point of failure: %1.</source>
        <translation>새로 생긴 단일 장애점: %1.</translation>
    </message>
    <message>
        <source>No longer a single point of failure: %1.</source>
        <translation>해소된 단일 장애점: %1.</translation>
    </message>
    <message>
        <source>Nines</source>
        <translation>나인</translation>
    </message>
    <message>
        <source>Write latency</source>
        <translation>쓰기 지연 시간</translation>
    </message>
    <message>
        <source>The designs are identical.</source>
        <translation>두 설계는 같습니다.</translation>
    </message>
    <message>
        <source>The components have the same settings, but are connected or used differently.</source>
        <translation>구성 요소의 값은 같지만 배치나 용도가 다릅니다.</translation>
    </message>
    <message>
        <source>Other changed values: %1.</source>
        <translation>그 밖에 다른 값: %1개</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>변경 전</translation>
    </message>
    <message>
        <source>After</source>
        <translation>변경 후</translation>
    </message>
    <message>
        <source>The downtime of %1</source>
        <translation>%1의 중단 시간</translation>
    </message>
    <message>
        <source>The downtime</source>
        <translation>중단 시간</translation>
    </message>
    <message>
        <source>a run</source>
        <translation>실행당</translation>
    </message>
    <message>
        <source>a year</source>
        <translation>연간</translation>
    </message>
    <message>
        <source>%1 shows no clear change: %2 %3.</source>
        <translation>%1에 뚜렷한 변화가 없습니다: %3 %2.</translation>
    </message>
    <message>
        <source>%1 falls from %2 to %3 %4.</source>
        <translation>%1이(가) %4 %2에서 %3(으)로 줄어듭니다.</translation>
    </message>
    <message>
        <source>%1 rises from %2 to %3 %4.</source>
        <translation>%1이(가) %4 %2에서 %3(으)로 늘어납니다.</translation>
    </message>
    <message>
        <source>Data lost for good. Before: %1. After: %2.</source>
        <translation>데이터 영구 유실. 변경 전: %1. 변경 후: %2.</translation>
    </message>
    <message>
        <source>met</source>
        <translation>충족</translation>
    </message>
    <message>
        <source>not sure</source>
        <translation>불확실</translation>
    </message>
    <message>
        <source>missed</source>
        <translation>미달</translation>
    </message>
    <message>
        <source>now missed</source>
        <translation>이제 미달</translation>
    </message>
    <message>
        <source>now met</source>
        <translation>이제 충족</translation>
    </message>
    <message>
        <source>It has no service named %1. Services are matched by name.</source>
        <translation>%1 서비스가 없습니다. 서비스는 이름으로 맞춰 비교합니다.</translation>
    </message>
    <message>
        <source>It is priced in %1, not in %2, so the costs are not compared.</source>
        <translation>통화가 달라(%1, %2) 비용은 비교하지 않습니다.</translation>
    </message>
    <message>
        <source>Misses %1.</source>
        <translation>미달: %1.</translation>
    </message>
    <message>
        <source>Meets %1.</source>
        <translation>충족: %1.</translation>
    </message>
    <message>
        <source>No single point of failure.</source>
        <translation>단일 장애점이 없습니다.</translation>
    </message>
    <message>
        <source>Single points of failure: %1.</source>
        <translation>단일 장애점: %1.</translation>
    </message>
    <message>
        <source>Simulating both designs…</source>
        <translation>두 설계를 시뮬레이션하는 중…</translation>
    </message>
    <message>
        <source>The designs have no service in common.</source>
        <translation>두 설계에 공통된 서비스가 없습니다.</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>차이</translation>
    </message>
    <message>
        <source>Rough figures, still being refined.</source>
        <translation>대략적인 수치이며, 계속 계산하고 있습니다.</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>버전</translation>
    </message>
    <message>
        <source>Also</source>
        <translation>참고</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>비용</translation>
    </message>
    <message>
        <source>Gain</source>
        <translation>효과</translation>
    </message>
    <message>
        <source>Downtime</source>
        <translation>중단 시간</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Added %1</source>
        <translation>%1 추가</translation>
    </message>
    <message>
        <source>Removed %1</source>
        <translation>%1 제거</translation>
    </message>
</context>
<context>
    <name>Diagram</name>
    <message>
        <source>%1 lost</source>
        <translation>%1건 유실</translation>
    </message>
    <message>
        <source>%1 writes lost</source>
        <translation>쓰기 %1건 유실</translation>
    </message>
    <message>
        <source>1 write lost</source>
        <translation>쓰기 1건 유실</translation>
    </message>
    <message>
        <source>%1 of %2 %3</source>
        <translation>%2개 중 %1개 %3</translation>
    </message>
</context>
<context>
    <name>FigureText</name>
    <message>
        <source>no change</source>
        <translation>변화 없음</translation>
    </message>
    <message>
        <source>unclear</source>
        <translation>불확실</translation>
    </message>
    <message>
        <source>under %1 either way</source>
        <translation>차이는 %1 미만</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 증가</translation>
    </message>
    <message>
        <source>%1 less</source>
        <translation>%1 감소</translation>
    </message>
</context>
<context>
    <name>Form</name>
    <message>
        <source>group</source>
        <translation>그룹</translation>
    </message>
    <message>
        <source>service</source>
        <translation>서비스</translation>
    </message>
    <message>
        <source>crew</source>
        <translation>수리 인력</translation>
    </message>
</context>
<context>
    <name>Marks</name>
    <message>
        <source>%1 behind</source>
        <translation>%1 뒤처짐</translation>
    </message>
    <message>
        <source>1 write behind</source>
        <translation>쓰기 1건 뒤처짐</translation>
    </message>
    <message>
        <source>waiting for a host</source>
        <translation>호스트 대기 중</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 중단</translation>
    </message>
    <message>
        <source>no power</source>
        <translation>전원 없음</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>not replicating</source>
        <translation>복제 중단</translation>
    </message>
    <message>
        <source>%1 writes behind</source>
        <translation>쓰기 %1건 뒤처짐</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>동기화됨</translation>
    </message>
    <message>
        <source>split brain: two active</source>
        <translation>스플릿 브레인: 둘 다 활성</translation>
    </message>
    <message>
        <source>%1, %2 left</source>
        <translation>%1, %2 남음</translation>
    </message>
    <message>
        <source>out of rotation</source>
        <translation>제외됨</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>끊김</translation>
    </message>
    <message>
        <source>%1 fail</source>
        <translation>%1 실패</translation>
    </message>
    <message>
        <source>%1 never sent</source>
        <translation>%1건 미전송</translation>
    </message>
    <message>
        <source>taking over</source>
        <translation>이어받는 중</translation>
    </message>
    <message>
        <source>requests queue for %1</source>
        <translation>요청 대기 %1</translation>
    </message>
    <message>
        <source>all data lost</source>
        <translation>모든 데이터 유실</translation>
    </message>
    <message>
        <source>%1 queued</source>
        <translation>%1건 대기</translation>
    </message>
    <message>
        <source>full</source>
        <translation>포화</translation>
    </message>
</context>
<context>
    <name>Measures</name>
    <message>
        <source>runs with no permanent loss</source>
        <translation>영구 손실이 없는 실행</translation>
    </message>
    <message>
        <source>share of the downtime</source>
        <translation>중단 시간 비중</translation>
    </message>
    <message>
        <source>share due to a rarely sampled cause</source>
        <translation>드문 원인의 비중</translation>
    </message>
    <message>
        <source>runs meeting the availability SLO</source>
        <translation>가용성 목표를 달성한 실행</translation>
    </message>
    <message>
        <source>runs meeting the request SLO</source>
        <translation>요청 처리 목표를 달성한 실행</translation>
    </message>
    <message>
        <source>runs meeting the RTO</source>
        <translation>RTO를 달성한 실행</translation>
    </message>
    <message>
        <source>runs meeting the RPO (writes)</source>
        <translation>RPO(쓰기)를 달성한 실행</translation>
    </message>
    <message>
        <source>runs meeting the RPO (time)</source>
        <translation>RPO(시간)를 달성한 실행</translation>
    </message>
    <message>
        <source>runs with all experiments passed</source>
        <translation>실험을 통과한 실행</translation>
    </message>
    <message>
        <source>1 in %1</source>
        <translation>%1번 중 1번</translation>
    </message>
    <message>
        <source>%1 per year</source>
        <translation>연간 %1</translation>
    </message>
    <message>
        <source>%1 per run</source>
        <translation>실행당 %1</translation>
    </message>
    <message>
        <source>%1, %2th percentile</source>
        <translation>%1, %2번째 백분위수</translation>
    </message>
    <message>
        <source>subject</source>
        <translation>대상</translation>
    </message>
    <message>
        <source>metric</source>
        <translation>측정값</translation>
    </message>
    <message>
        <source>value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>low</source>
        <translation>하한</translation>
    </message>
    <message>
        <source>high</source>
        <translation>상한</translation>
    </message>
</context>
<context>
    <name>PageFile</name>
    <message>
        <source>The file name must end in .pdf or .html.</source>
        <translation>파일 이름은 .pdf 또는 .html로 끝나야 합니다.</translation>
    </message>
</context>
<context>
    <name>Planning</name>
    <message>
        <source>“%1” is not an amount in %2. Enter a number, such as 400.</source>
        <translation>‘%1’ 값은 %2 금액이 아닙니다. 400처럼 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>What should we buy?</source>
        <translation>무엇을 구매할까요?</translation>
    </message>
    <message>
        <source>Recommendation</source>
        <translation>권고안</translation>
    </message>
    <message>
        <source>Misses</source>
        <translation>미달</translation>
    </message>
    <message>
        <source>Not shown</source>
        <translation>입증되지 않음</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>안</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>통화</translation>
    </message>
    <message>
        <source>Costs more</source>
        <translation>비용 높음</translation>
    </message>
    <message>
        <source>Recommended</source>
        <translation>권고안</translation>
    </message>
    <message>
        <source>Meets the objectives</source>
        <translation>목표 충족</translation>
    </message>
    <message>
        <source>Owned</source>
        <translation>보유</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>메모리</translation>
    </message>
    <message>
        <source>Month %1: %2 full</source>
        <translation>%1개월째: 사용률 %2</translation>
    </message>
    <message>
        <source>Total cost</source>
        <translation>총비용</translation>
    </message>
    <message>
        <source>Down a year</source>
        <translation>연간 중단 시간</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>열기</translation>
    </message>
    <message>
        <source>No order within %1 keeps the rules.</source>
        <translation>%1 안에서는 규칙을 지키는 주문이 없습니다.</translation>
    </message>
    <message>
        <source>No order keeps the rules.</source>
        <translation>규칙을 지키는 주문이 없습니다.</translation>
    </message>
    <message>
        <source>Order nothing.</source>
        <translation>주문할 것이 없습니다.</translation>
    </message>
    <message>
        <source>down %1 a year</source>
        <translation>연간 중단 시간 %1</translation>
    </message>
    <message>
        <source>Availability</source>
        <translation>가용성</translation>
    </message>
    <message>
        <source>simulating…</source>
        <translation>시뮬레이션 중…</translation>
    </message>
    <message>
        <source>not simulated</source>
        <translation>시뮬레이션하지 않음</translation>
    </message>
    <message>
        <source>Use this quote</source>
        <translation>이 견적 사용</translation>
    </message>
    <message>
        <source>This is the plan with %1, which costs %2 more.</source>
        <translation>%1을(를) 고른 계획이며, %2 더 듭니다.</translation>
    </message>
    <message>
        <source>Raise the budget to %1</source>
        <translation>예산 늘리기: %1</translation>
    </message>
    <message>
        <source>Allow %1 full</source>
        <translation>사용률 %1까지 허용</translation>
    </message>
    <message>
        <source>Either change will do:</source>
        <translation>둘 중 하나만 바꾸면 됩니다:</translation>
    </message>
    <message>
        <source>This will do:</source>
        <translation>이렇게 하면 됩니다:</translation>
    </message>
    <message>
        <source>The simulation has replaced the cheapest order that keeps the rules: it misses an objective, or its outages cost more.</source>
        <translation>규칙을 지키는 가장 싼 주문은 목표에 미달하거나 장애 비용이 더 커서, 시뮬레이션 결과에 따라 다른 주문으로 바꿨습니다.</translation>
    </message>
    <message>
        <source>How full</source>
        <translation>사용률</translation>
    </message>
    <message>
        <source>by month; the grey area is with all parts up, and a band is a delivery time</source>
        <translation>월별. 회색 영역은 모두 정상일 때이고, 띠는 납품 기간입니다</translation>
    </message>
    <message>
        <source>Show fewer</source>
        <translation>간단히 보기</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>모두 보기</translation>
    </message>
    <message>
        <source>Cheapest</source>
        <translation>최저 비용</translation>
    </message>
    <message>
        <source>Does not fit</source>
        <translation>맞지 않음</translation>
    </message>
    <message>
        <source>Costs the same</source>
        <translation>비용 같음</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 더 듦</translation>
    </message>
    <message>
        <source>up to %1 each</source>
        <translation>개당 %1까지</translation>
    </message>
    <message>
        <source>wins at %1 each</source>
        <translation>개당 %1이면 유리</translation>
    </message>
    <message>
        <source>Simulated designs</source>
        <translation>시뮬레이션한 설계</translation>
    </message>
    <message>
        <source>This can be changed only in the YAML tab.</source>
        <translation>YAML 탭에서만 바꿀 수 있습니다.</translation>
    </message>
    <message>
        <source>Edit the rules</source>
        <translation>규칙 편집</translation>
    </message>
    <message>
        <source>Another column</source>
        <translation>다른 열</translation>
    </message>
    <message>
        <source>What does each quote use? An extra can then be priced for each of it.</source>
        <translation>각 견적이 무엇을 사용합니까? 그 단위로 추가 비용을 매길 수 있습니다.</translation>
    </message>
    <message>
        <source>Demand</source>
        <translation>수요</translation>
    </message>
    <message>
        <source>Quotes</source>
        <translation>견적</translation>
    </message>
    <message>
        <source>Extras</source>
        <translation>추가 비용</translation>
    </message>
    <message>
        <source>Choices</source>
        <translation>선택지</translation>
    </message>
    <message>
        <source>Prices in italics are placeholders.</source>
        <translation>기울임꼴 가격은 임시 값입니다.</translation>
    </message>
    <message>
        <source>Paste rows from a spreadsheet into any table.</source>
        <translation>어느 표에나 스프레드시트의 행을 붙여 넣을 수 있습니다.</translation>
    </message>
    <message>
        <source>Plan a study file…</source>
        <translation>스터디 파일로 계획…</translation>
    </message>
    <message>
        <source>Inputs</source>
        <translation>입력</translation>
    </message>
    <message>
        <source>one order</source>
        <translation>한 번에 주문</translation>
    </message>
    <message>
        <source>as designed</source>
        <translation>설계대로</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>미설정</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>규칙</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>주문</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>정지</translation>
    </message>
    <message>
        <source>Back to the open design</source>
        <translation>열린 설계로 돌아가기</translation>
    </message>
    <message>
        <source>Order list…</source>
        <translation>주문 목록…</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>보고서…</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1에 저장했습니다.</translation>
    </message>
    <message>
        <source>%1 is a configuration, not a study.</source>
        <translation>%1: 스터디가 아니라 설정 파일입니다.</translation>
    </message>
    <message>
        <source>Draw a design, or open a purchase from the start page or the library.</source>
        <translation>설계를 그리거나, 시작 페이지나 라이브러리에서 구매 예제를 여세요.</translation>
    </message>
    <message>
        <source>The design has an error: %1</source>
        <translation>설계에 오류가 있습니다: %1</translation>
    </message>
    <message>
        <source>Enter the prices under Quotes, and the availability under Rules.</source>
        <translation>견적에 가격을, 규칙에 가용성을 입력하세요.</translation>
    </message>
    <message>
        <source>updating…</source>
        <translation>갱신 중…</translation>
    </message>
    <message>
        <source>This answer is without the marked input. Correct it, or clear it.</source>
        <translation>표시된 입력은 이 결과에 반영되지 않았습니다. 고치거나 지우세요.</translation>
    </message>
    <message>
        <source>Use only %1</source>
        <translation>%1만 사용</translation>
    </message>
    <message>
        <source>There is no result yet.</source>
        <translation>아직 결과가 없습니다.</translation>
    </message>
    <message>
        <source>Simulating. Designs so far: %1</source>
        <translation>시뮬레이션 중. 지금까지 설계 %1개</translation>
    </message>
    <message>
        <source>Simulating the best designs: %1</source>
        <translation>가장 좋은 설계를 시뮬레이션하는 중: %1</translation>
    </message>
    <message>
        <source>Simulating year by year: %1</source>
        <translation>연도별로 시뮬레이션하는 중: %1</translation>
    </message>
    <message>
        <source>Checking whether other inputs change the choice: %1</source>
        <translation>입력이 달라지면 선택이 바뀌는지 확인하는 중: %1</translation>
    </message>
    <message>
        <source>Enter the three letters of a currency, such as USD.</source>
        <translation>KRW처럼 세 글자 통화 코드를 입력하세요.</translation>
    </message>
    <message>
        <source>%1 has no such value.</source>
        <translation>%1에는 이 값이 없습니다.</translation>
    </message>
    <message>
        <source>Enter a whole number from 1, or remove the row.</source>
        <translation>1 이상의 정수를 입력하거나 행을 제거하세요.</translation>
    </message>
    <message>
        <source>This value comes from %1. Type another over it.</source>
        <translation>%1에서 상속한 값입니다. 다른 값을 입력하세요.</translation>
    </message>
    <message>
        <source>Enter a name that no other row has.</source>
        <translation>다른 행과 겹치지 않는 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>The design needs %1, and has no other quote for it.</source>
        <translation>설계에 %1이(가) 필요하며, 다른 견적이 없습니다.</translation>
    </message>
    <message>
        <source>A row like %1</source>
        <translation>%1와(과) 같은 행</translation>
    </message>
    <message>
        <source>Owned equipment like %1</source>
        <translation>%1와(과) 같은 보유 장비</translation>
    </message>
    <message>
        <source>A quote like %1</source>
        <translation>%1와(과) 같은 견적</translation>
    </message>
    <message>
        <source>An option for %1</source>
        <translation>%1의 대안</translation>
    </message>
    <message>
        <source>%1 is owned</source>
        <translation>%1 보유 중</translation>
    </message>
    <message>
        <source>A cost, such as a licence or power</source>
        <translation>라이선스나 전력 같은 비용</translation>
    </message>
    <message>
        <source>A choice between alternatives</source>
        <translation>여러 대안 중 선택</translation>
    </message>
    <message>
        <source>Copy 1 to %1 rows from a spreadsheet first.</source>
        <translation>먼저 스프레드시트에서 행을 1~%1개 복사하세요.</translation>
    </message>
    <message>
        <source>This table has no row for “%1”, and none that it could be like.</source>
        <translation>이 표에는 “%1” 행도, 본뜰 수 있는 행도 없습니다.</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>행 붙여 넣기</translation>
    </message>
    <message>
        <source>Clear the cell</source>
        <translation>셀 지우기</translation>
    </message>
    <message>
        <source>+ Add</source>
        <translation>+ 추가</translation>
    </message>
    <message>
        <source>Add to %1</source>
        <translation>%1에 추가</translation>
    </message>
    <message>
        <source>A placeholder. Type your quote over it.</source>
        <translation>임시 값입니다. 받은 견적을 입력하세요.</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 편집</translation>
    </message>
    <message>
        <source>Columns that were not used: %1.</source>
        <translation>사용하지 않은 열: %1.</translation>
    </message>
    <message>
        <source>Column: %1</source>
        <translation>열: %1</translation>
    </message>
    <message>
        <source>Another column, such as watts…</source>
        <translation>소비 전력 같은 다른 열…</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 제거</translation>
    </message>
    <message>
        <source>vCPUs</source>
        <translation>vCPU 수</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>스토리지</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>수량</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>읽기</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>쓰기</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>증가율</translation>
    </message>
    <message>
        <source>Price</source>
        <translation>가격</translation>
    </message>
    <message>
        <source>A year</source>
        <translation>연간</translation>
    </message>
    <message>
        <source>For each</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>1회</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>변경 내용</translation>
    </message>
    <message>
        <source>Spare hosts</source>
        <translation>예비 호스트</translation>
    </message>
    <message>
        <source>Can lose one of</source>
        <translation>하나는 잃어도 됨</translation>
    </message>
    <message>
        <source>Full at most</source>
        <translation>최대 사용률</translation>
    </message>
    <message>
        <source>Schemes of %1</source>
        <translation>%1의 구성 방식</translation>
    </message>
    <message>
        <source>Plan for</source>
        <translation>계획 기간</translation>
    </message>
    <message>
        <source>Delivery in</source>
        <translation>납품 기간</translation>
    </message>
    <message>
        <source>Budget now</source>
        <translation>현재 예산</translation>
    </message>
    <message>
        <source>Longest outage</source>
        <translation>최장 중단</translation>
    </message>
    <message>
        <source>Data loss (RPO)</source>
        <translation>데이터 유실(RPO)</translation>
    </message>
    <message>
        <source>An hour without %1</source>
        <translation>%1 중단 1시간</translation>
    </message>
    <message>
        <source>A lost write</source>
        <translation>유실된 쓰기 1건</translation>
    </message>
    <message>
        <source>Losing the data</source>
        <translation>데이터 영구 유실</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>%1 bays</source>
        <translation>베이 %1개</translation>
    </message>
    <message>
        <source>“%1” is not a number.</source>
        <translation>숫자가 아닙니다: “%1”</translation>
    </message>
    <message>
        <source>“%1” may be a fraction or a percentage. Type it with %.</source>
        <translation>비율인지 백분율인지 알 수 없습니다: “%1”. % 기호를 붙여 입력하세요.</translation>
    </message>
    <message>
        <source>Left out, as sums or for lack of a name or a size: %1.</source>
        <translation>합계이거나 이름 또는 사양이 없어 뺀 행: %1.</translation>
    </message>
    <message>
        <source>Not in your rows, and so assumed: %1. Please check them.</source>
        <translation>붙여 넣은 행에 없어 가정한 값: %1. 확인하세요.</translation>
    </message>
    <message>
        <source>Your quotes replace the placeholders %1.</source>
        <translation>새 견적으로 대체한 임시 견적: %1.</translation>
    </message>
    <message>
        <source>%1 vCPUs for each core</source>
        <translation>코어당 vCPU %1개</translation>
    </message>
    <message>
        <source>The rows have %1 cells, and the table has %2 columns. Copy them with their line of headers.</source>
        <translation>행의 칸은 %1개인데 표의 열은 %2개입니다. 머리글 줄과 함께 복사하세요.</translation>
    </message>
    <message>
        <source>Remove the selected rows</source>
        <translation>선택한 행 삭제</translation>
    </message>
    <message>
        <source>These rows still count: %1. Press Delete to remove them.</source>
        <translation>다음 행도 수요에 들어갑니다: %1. 지우려면 Delete를 누르세요.</translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message>
        <source>Write quorum</source>
        <translation>쓰기 쿼럼</translation>
    </message>
    <message>
        <source>Read quorum</source>
        <translation>읽기 쿼럼</translation>
    </message>
    <message>
        <source>For example, set &apos;%1&apos; to %2.</source>
        <translation>예를 들어 &apos;%1&apos; 값을 다음으로 설정하세요: %2</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>쓰기</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>읽기</translation>
    </message>
    <message>
        <source>Missed beats</source>
        <translation>누락 횟수</translation>
    </message>
    <message>
        <source>Min healthy</source>
        <translation>최소 정상 수</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>복제 지연</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>간격</translation>
    </message>
    <message>
        <source>Failed checks</source>
        <translation>실패 횟수</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>장애 조치</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>오류 횟수</translation>
    </message>
    <message>
        <source>Detection time</source>
        <translation>감지 시간</translation>
    </message>
    <message>
        <source>Detection</source>
        <translation>고장 감지</translation>
    </message>
    <message>
        <source>Wait limit</source>
        <translation>대기 한도</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>처리 용량</translation>
    </message>
    <message>
        <source>Advert interval</source>
        <translation>광고 간격</translation>
    </message>
</context>
<context>
    <name>Results</name>
    <message>
        <source>Play</source>
        <translation>재생</translation>
    </message>
    <message>
        <source>The bad day</source>
        <translation>최악의 날</translation>
    </message>
    <message>
        <source>only a simulation follows the guests of a fleet.</source>
        <translation>게스트 묶음은 시뮬레이션으로만 다룰 수 있습니다.</translation>
    </message>
    <message>
        <source>the Markov chain has too many states.</source>
        <translation>마르코프 체인의 상태가 너무 많습니다.</translation>
    </message>
    <message>
        <source>a Markov chain cannot track a continuous quantity, such as a backlog (%1).</source>
        <translation>마르코프 체인은 밀린 쓰기 같은 연속량(%1)을 다룰 수 없습니다.</translation>
    </message>
    <message>
        <source>a Markov chain needs exponential times, and “%1” has another distribution.</source>
        <translation>마르코프 체인은 모든 시간이 지수 분포여야 하는데, ‘%1’의 분포는 다릅니다.</translation>
    </message>
    <message>
        <source>a Markov chain has no clock, and a delay in this design depends on the time of day or week.</source>
        <translation>마르코프 체인에는 시계가 없는데, 이 설계에는 시각이나 요일에 따라 달라지는 지연이 있습니다.</translation>
    </message>
    <message>
        <source>the design has scripted faults, one-off events or load growth, so it has no steady state.</source>
        <translation>지정된 고장, 일회성 이벤트 또는 부하 증가가 있어 정상 상태가 없습니다.</translation>
    </message>
    <message>
        <source>Writes that %1 receives:</source>
        <translation>%1 서비스가 받는 쓰기 부하:</translation>
    </message>
    <message>
        <source>Most that one incident may lose, in writes or as a time:</source>
        <translation>장애 한 번에 유실을 허용하는 최대량(쓰기 건수 또는 시간):</translation>
    </message>
    <message>
        <source>Longest outage that you can accept:</source>
        <translation>허용할 수 있는 가장 긴 장애:</translation>
    </message>
    <message>
        <source>Share of the time that the service must be up:</source>
        <translation>서비스가 가동해야 하는 시간의 비율:</translation>
    </message>
    <message>
        <source>Enter a write rate</source>
        <translation>쓰기 부하 입력</translation>
    </message>
    <message>
        <source>Set an RPO</source>
        <translation>RPO 설정</translation>
    </message>
    <message>
        <source>Set an RTO</source>
        <translation>RTO 설정</translation>
    </message>
    <message>
        <source>Set an SLO</source>
        <translation>SLO 설정</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>Run longer</source>
        <translation>더 오래 실행</translation>
    </message>
    <message>
        <source>Show on the diagram</source>
        <translation>구성도에서 보기</translation>
    </message>
    <message>
        <source>Set the placement</source>
        <translation>배치 설정</translation>
    </message>
    <message>
        <source>Enter typical values</source>
        <translation>일반적인 값 입력</translation>
    </message>
    <message>
        <source>has no capacity, so it counts as unlimited</source>
        <translation>용량이 없어 무제한으로 간주됩니다</translation>
    </message>
    <message>
        <source>Enter a write rate…</source>
        <translation>쓰기 부하 입력…</translation>
    </message>
    <message>
        <source>Set an RPO…</source>
        <translation>RPO 설정…</translation>
    </message>
    <message>
        <source>Set an RTO…</source>
        <translation>RTO 설정…</translation>
    </message>
    <message>
        <source>Set an SLO…</source>
        <translation>SLO 설정…</translation>
    </message>
    <message>
        <source>over %1</source>
        <translation>%1 초과</translation>
    </message>
    <message>
        <source>most years have no outage</source>
        <translation>대부분의 해에는 장애 없음</translation>
    </message>
    <message>
        <source>most runs have no outage</source>
        <translation>대부분의 실행에는 장애 없음</translation>
    </message>
    <message>
        <source>distribution over %1 simulated years</source>
        <translation>시뮬레이션한 %1년의 분포</translation>
    </message>
    <message>
        <source>distribution over %1 runs</source>
        <translation>실행 %1회의 분포</translation>
    </message>
    <message>
        <source>1 year in %1</source>
        <translation>%1년 중 1년</translation>
    </message>
    <message>
        <source>1 run in %1</source>
        <translation>실행 %1회 중 1회</translation>
    </message>
    <message>
        <source>has an outage</source>
        <translation>장애 발생</translation>
    </message>
    <message>
        <source>above %1</source>
        <translation>%1 초과</translation>
    </message>
    <message>
        <source>%1 outages per run</source>
        <translation>실행당 장애 %1회</translation>
    </message>
    <message>
        <source>%1 outages per year</source>
        <translation>연간 장애 %1회</translation>
    </message>
    <message>
        <source>, median %1</source>
        <translation>, 중앙값 %1</translation>
    </message>
    <message>
        <source>Outage duration</source>
        <translation>장애 지속 시간</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>%1 이하</translation>
    </message>
    <message>
        <source>both: %1</source>
        <translation>둘 다: %1</translation>
    </message>
    <message>
        <source>No downtime was observed.</source>
        <translation>중단이 관찰되지 않았습니다.</translation>
    </message>
    <message>
        <source>involved in %1 of the downtime (%2)</source>
        <translation>중단 시간의 %1에 관여(%2)</translation>
    </message>
    <message>
        <source>Share of the downtime (%1 per run)</source>
        <translation>실행당 중단 시간 %1 중 비중</translation>
    </message>
    <message>
        <source>Share of the downtime (%1 per year)</source>
        <translation>연간 중단 시간 %1 중 비중</translation>
    </message>
    <message>
        <source>SPOF</source>
        <translation>SPOF</translation>
    </message>
    <message>
        <source>if it fails, %1</source>
        <translation>고장 나면: %1</translation>
    </message>
    <message>
        <source>No single point of failure.</source>
        <translation>단일 장애점이 없습니다.</translation>
    </message>
    <message>
        <source>Single points of failure for %1: %2</source>
        <translation>%1 서비스의 단일 장애점: %2</translation>
    </message>
    <message>
        <source>To see the load, give the service a workload and its servers a capacity.</source>
        <translation>부하를 보려면 서비스에 부하를, 서버에 처리 용량을 설정하세요.</translation>
    </message>
    <message>
        <source>uses %1 of its capacity</source>
        <translation>처리 용량의 %1 사용</translation>
    </message>
    <message>
        <source>of capacity</source>
        <translation>용량 사용률</translation>
    </message>
    <message>
        <source>in the peak hour; average %1</source>
        <translation>피크 시간 기준, 평균 %1</translation>
    </message>
    <message>
        <source>The busiest component uses %1 of its capacity.</source>
        <translation>가장 바쁜 구성 요소는 처리 용량의 %1를 사용합니다.</translation>
    </message>
    <message>
        <source>After the worst single failure it would need %1.</source>
        <translation>최악의 단일 고장 뒤에는 %1가 필요합니다.</translation>
    </message>
    <message>
        <source>The design misses its objective.</source>
        <translation>설계가 목표에 미달합니다.</translation>
    </message>
    <message>
        <source>The design misses all %1 objectives.</source>
        <translation>설계가 목표 %1개에 모두 미달합니다.</translation>
    </message>
    <message>
        <source>The design misses %1 of its %2 objectives.</source>
        <translation>설계가 목표 %2개 중 %1개에 미달합니다.</translation>
    </message>
    <message>
        <source>Met</source>
        <translation>충족</translation>
    </message>
    <message>
        <source>Show less</source>
        <translation>간단히 보기</translation>
    </message>
    <message>
        <source>; dotted: with the first fix</source>
        <translation>; 점선: 첫 번째 개선안 적용 시</translation>
    </message>
    <message>
        <source>Show more</source>
        <translation>더 보기</translation>
    </message>
</context>
<context>
    <name>ReviewSummary</name>
    <message>
        <source>&apos;%1&apos; is not a dependency, so it was ignored</source>
        <translation>&apos;%1&apos;: 의존 대상이 아니므로 무시했습니다</translation>
    </message>
    <message>
        <source>The files cannot be imported</source>
        <translation>파일을 가져올 수 없습니다</translation>
    </message>
    <message>
        <source>What is worth changing?</source>
        <translation>무엇을 바꾸면 효과가 있을까요?</translation>
    </message>
    <message>
        <source>Check what was read and assumed, then click Start the review. The Design tab shows the imported topology.</source>
        <translation>읽은 내용과 가정을 확인한 뒤 “검토 시작”을 누르세요. 가져온 토폴로지는 설계 탭에 있습니다.</translation>
    </message>
    <message>
        <source>The warnings below may change these figures.</source>
        <translation>아래 경고에 따라 이 수치가 달라질 수 있습니다.</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>경고</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>up</source>
        <translation>정상</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>성능 저하</translation>
    </message>
    <message>
        <source>unavailable</source>
        <translation>사용 불가</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>재시작 중</translation>
    </message>
    <message>
        <source>host down</source>
        <translation>호스트와 함께 멈춤</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>고장</translation>
    </message>
    <message>
        <source>not provisioned</source>
        <translation>없음</translation>
    </message>
</context>
<context>
    <name>Sweep</name>
    <message>
        <source>Vary this…</source>
        <translation>이 값 바꿔 보기…</translation>
    </message>
    <message>
        <source>Vary %1</source>
        <translation>%1 바꿔 보기</translation>
    </message>
    <message>
        <source>Logarithmic steps</source>
        <translation>로그 간격</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>실행</translation>
    </message>
    <message>
        <source>From</source>
        <translation>시작 값</translation>
    </message>
    <message>
        <source>To</source>
        <translation>끝 값</translation>
    </message>
    <message>
        <source>Number of values</source>
        <translation>값의 개수</translation>
    </message>
    <message>
        <source>number of %1</source>
        <translation>%1 대수</translation>
    </message>
    <message>
        <source>Which input is to vary?</source>
        <translation>어느 입력을 바꿔 볼까요?</translation>
    </message>
</context>
<context>
    <name>TypedValues</name>
    <message>
        <source>Enter a number of writes, such as 0, or a time, such as 5min.</source>
        <translation>0처럼 쓰기 건수를 입력하거나 5분처럼 시간을 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a duration. Enter a number with a unit, such as 30s or 15min.</source>
        <translation>‘%1’ 값은 시간이 아닙니다. 30초, 15분처럼 단위와 함께 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not an availability. Enter a percentage below 100, such as 99.9.</source>
        <translation>‘%1’ 값은 가용성이 아닙니다. 99.9처럼 100보다 작은 백분율을 입력하세요.</translation>
    </message>
    <message>
        <source>In “%1”, the dot may separate thousands or decimals. Leave it out, or type another number of decimals.</source>
        <translation>“%1”의 점은 천 단위 구분 기호일 수도, 소수점일 수도 있습니다. 점을 빼거나 소수 자릿수를 바꿔 입력하세요.</translation>
    </message>
</context>
<context>
    <name>Units</name>
    <message>
        <source>never</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>d%1 %2:%3:%4</source>
        <translation>%1일차 %2:%3:%4</translation>
    </message>
    <message>
        <source>day %1  %2:%3:%4</source>
        <translation>%1일차  %2:%3:%4</translation>
    </message>
    <message>
        <source>en</source>
        <extracomment>the code of this language</extracomment>
        <translation>ko</translation>
    </message>
</context>
<context>
    <name>WhatIfs</name>
    <message>
        <source>Synchronous replication</source>
        <translation>동기 복제</translation>
    </message>
    <message>
        <source>Asynchronous replication</source>
        <translation>비동기 복제</translation>
    </message>
    <message>
        <source>What if: %1</source>
        <translation>가정 분석: %1</translation>
    </message>
    <message>
        <source>Without %1</source>
        <translation>%1 제거</translation>
    </message>
    <message>
        <source>With a clone of %1</source>
        <translation>%1 같은 것 하나 더</translation>
    </message>
    <message>
        <source>What if: use a catalogue part</source>
        <translation>가정 분석: 카탈로그 부품</translation>
    </message>
    <message>
        <source>%1 as %2</source>
        <translation>%1 대신 %2</translation>
    </message>
    <message>
        <source>Twice the load</source>
        <translation>부하 2배</translation>
    </message>
</context>
<context>
    <name>nines::gui::Actions</name>
    <message>
        <source>Li&amp;brary</source>
        <translation>라이브러리(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;New</source>
        <translation>새로 만들기(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>열기(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>다른 이름으로 저장(&amp;A)…</translation>
    </message>
    <message>
        <source>Save &amp;diagram…</source>
        <translation>구성도 저장(&amp;D)…</translation>
    </message>
    <message>
        <source>Save diagram</source>
        <translation>구성도 저장</translation>
    </message>
    <message>
        <source>Save all &amp;charts and their data…</source>
        <translation>모든 차트와 데이터 저장(&amp;C)…</translation>
    </message>
    <message>
        <source>Save all &amp;metrics…</source>
        <translation>모든 수치 저장(&amp;M)…</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>아직 결과가 없습니다.</translation>
    </message>
    <message>
        <source>Save all metrics</source>
        <translation>모든 수치 저장</translation>
    </message>
    <message>
        <source>Data (*.csv);;JSON (*.json)</source>
        <translation>데이터 (*.csv);;JSON (*.json)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>끝내기(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Undo: %1</source>
        <translation>실행 취소(&amp;U): %1</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo: %1</source>
        <translation>다시 실행(&amp;R): %1</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>잘라내기(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>복사(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>붙여넣기(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Duplicate</source>
        <translation>복제(&amp;D)</translation>
    </message>
    <message>
        <source>De&amp;lete</source>
        <translation>삭제(&amp;L)</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>모두 선택(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Rename… (F2)</source>
        <translation>이름 바꾸기(&amp;R)… (F2)</translation>
    </message>
    <message>
        <source>Draw &amp;links</source>
        <translation>링크 그리기(&amp;L)</translation>
    </message>
    <message>
        <source>Draw replication &amp;streams</source>
        <translation>복제 스트림 그리기(&amp;S)</translation>
    </message>
    <message>
        <source>Lin&amp;k selection</source>
        <translation>선택 항목 연결(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Group selection</source>
        <translation>선택 항목을 그룹으로 묶기(&amp;G)</translation>
    </message>
    <message>
        <source>Put in a failure &amp;domain</source>
        <translation>장애 도메인에 넣기(&amp;D)</translation>
    </message>
    <message>
        <source>Add a s&amp;ervice</source>
        <translation>서비스 추가(&amp;E)</translation>
    </message>
    <message>
        <source>Align &amp;left</source>
        <translation>왼쪽 맞춤(&amp;L)</translation>
    </message>
    <message>
        <source>Align &amp;right</source>
        <translation>오른쪽 맞춤(&amp;R)</translation>
    </message>
    <message>
        <source>Align &amp;top</source>
        <translation>위쪽 맞춤(&amp;T)</translation>
    </message>
    <message>
        <source>Align &amp;bottom</source>
        <translation>아래쪽 맞춤(&amp;B)</translation>
    </message>
    <message>
        <source>Arrange in a ro&amp;w</source>
        <translation>가로로 나란히(&amp;W)</translation>
    </message>
    <message>
        <source>Arrange in a &amp;column</source>
        <translation>세로로 나란히(&amp;C)</translation>
    </message>
    <message>
        <source>Aut&amp;omatic layout</source>
        <translation>자동 배치(&amp;O)</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>확대(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>축소(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Fit to window</source>
        <translation>창에 맞추기(&amp;F)</translation>
    </message>
    <message>
        <source>Dar&amp;k theme</source>
        <translation>어두운 테마(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Design</source>
        <translation>설계(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Results</source>
        <translation>결과(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>비교(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>실습(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Problems</source>
        <translation>문제(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Outline</source>
        <translation>개요(&amp;O)</translation>
    </message>
    <message>
        <source>P&amp;roperties</source>
        <translation>속성(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;YAML</source>
        <translation>YAML 텍스트(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Pause or resume</source>
        <translation>일시 정지 또는 계속(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>정지(&amp;S)</translation>
    </message>
    <message>
        <source>Solve &amp;exactly</source>
        <translation>정확한 값 계산(&amp;E)</translation>
    </message>
    <message>
        <source>Find single points of &amp;failure</source>
        <translation>단일 장애점 찾기(&amp;F)</translation>
    </message>
    <message>
        <source>P&amp;lay or pause</source>
        <translation>재생 또는 일시 정지(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Next event</source>
        <translation>다음 이벤트로(&amp;N)</translation>
    </message>
    <message>
        <source>Step &amp;back one event</source>
        <translation>이전 이벤트로(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;About nines</source>
        <translation>nines 정보(&amp;A)</translation>
    </message>
    <message>
        <source>About nines</source>
        <translation>nines 정보</translation>
    </message>
    <message>
        <source>How many nines will it have? A simulator of high-availability topologies.</source>
        <translation>가용성은 몇 나인일까요? 고가용성 토폴로지 시뮬레이터입니다.</translation>
    </message>
    <message>
        <source>The GUI is licensed under GPL 3 because it uses Qt Charts.</source>
        <translation>이 GUI는 Qt Charts를 사용하므로 GPL 3 라이선스를 따릅니다.</translation>
    </message>
    <message>
        <source>&amp;Presentation</source>
        <translation>발표 모드(&amp;P)</translation>
    </message>
    <message>
        <source>S&amp;tart page</source>
        <translation>시작 페이지(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>가져오기(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Print…</source>
        <translation>인쇄(&amp;P)…</translation>
    </message>
    <message>
        <source>&amp;Manual layout</source>
        <translation>자유 배치(&amp;M)</translation>
    </message>
    <message>
        <source>Bas&amp;ics</source>
        <translation>주요 속성(&amp;I)</translation>
    </message>
    <message>
        <source>Pl&amp;an</source>
        <translation>구매 계획(&amp;A)</translation>
    </message>
    <message>
        <source>Make red&amp;undant</source>
        <translation>이 구성 요소 이중화(&amp;U)</translation>
    </message>
    <message>
        <source>Save as &amp;one file…</source>
        <translation>파일 하나로 저장(&amp;O)…</translation>
    </message>
    <message>
        <source>Save the &amp;handout…</source>
        <translation>유인물 저장(&amp;H)…</translation>
    </message>
    <message>
        <source>Save teacher&apos;s &amp;notes…</source>
        <translation>교사용 해설 저장(&amp;N)…</translation>
    </message>
    <message>
        <source>Import a &amp;folder…</source>
        <translation>폴더 가져오기(&amp;F)…</translation>
    </message>
    <message>
        <source>Re&amp;view</source>
        <translation>검토(&amp;V)</translation>
    </message>
    <message>
        <source>Re&amp;view the imported files</source>
        <translation>가져온 파일 검토(&amp;V)</translation>
    </message>
    <message>
        <source>St&amp;udies</source>
        <translation>스터디(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>찾기(&amp;F)…</translation>
    </message>
    <message>
        <source>Exported the diagram to %1.</source>
        <translation>구성도를 내보냈습니다: %1</translation>
    </message>
    <message>
        <source>Ca&amp;ble to…</source>
        <translation>케이블 연결(&amp;B)…</translation>
    </message>
    <message>
        <source>&amp;Calls…</source>
        <translation>호출 대상(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Needs…</source>
        <translation>의존 대상(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Runs on…</source>
        <translation>실행할 호스트(&amp;R)…</translation>
    </message>
    <message>
        <source>Keeps its &amp;data on…</source>
        <translation>데이터를 둘 곳(&amp;D)…</translation>
    </message>
    <message>
        <source>Backs &amp;up to…</source>
        <translation>백업할 곳(&amp;U)…</translation>
    </message>
    <message>
        <source>&amp;Put in the path…</source>
        <translation>경로에 넣기(&amp;P)…</translation>
    </message>
    <message>
        <source>Set an &amp;exercise…</source>
        <translation>과제 만들기(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Grade a folder…</source>
        <translation>폴더 채점(&amp;G)…</translation>
    </message>
    <message>
        <source>Live fi&amp;gures</source>
        <translation>실시간 수치(&amp;G)</translation>
    </message>
    <message>
        <source>Reduce &amp;motion</source>
        <translation>움직임 줄이기(&amp;M)</translation>
    </message>
    <message>
        <source>Bre&amp;ak it</source>
        <translation>고장 내기(&amp;A)</translation>
    </message>
    <message>
        <source>Back to e&amp;diting</source>
        <translation>편집으로 돌아가기(&amp;D)</translation>
    </message>
    <message>
        <source>Save chart</source>
        <translation>차트 저장</translation>
    </message>
</context>
<context>
    <name>nines::gui::BreakIt</name>
    <message>
        <source>The topology has errors. See the Problems panel.</source>
        <translation>토폴로지에 오류가 있습니다. 문제 목록을 확인하세요.</translation>
    </message>
    <message>
        <source>This incident cannot be played.</source>
        <translation>이 장애는 재생할 수 없습니다.</translation>
    </message>
    <message>
        <source>That is already under way, or cannot happen now.</source>
        <translation>이미 진행 중이거나 지금은 일어날 수 없습니다.</translation>
    </message>
    <message>
        <source>The repair of %1 waits for a crew, or for something else to happen.</source>
        <translation>%1의 수리는 수리 인력이나 다른 조건을 기다리고 있습니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::BreakItBanner</name>
    <message>
        <source>requests; denser is more</source>
        <translation>요청(촘촘할수록 많음)</translation>
    </message>
    <message>
        <source>requests fail here</source>
        <translation>요청이 실패하는 곳</translation>
    </message>
    <message>
        <source>a write that the replica lacks</source>
        <translation>복제본에 아직 없는 쓰기</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>고장 내기</translation>
    </message>
    <message>
        <source>Click a part, cable or rack to break it; click again to repair it.</source>
        <translation>장비, 케이블, 랙을 클릭하면 고장 나고, 다시 클릭하면 수리됩니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::CanvasInput</name>
    <message>
        <source>Start %1 with a bad version</source>
        <translation>불량 버전으로 %1 시작</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 시작</translation>
    </message>
    <message>
        <source>Click to repair %1</source>
        <translation>클릭하여 %1 수리</translation>
    </message>
    <message>
        <source>Click to take %1 down</source>
        <translation>클릭하여 %1 중단</translation>
    </message>
    <message>
        <source>Click to break %1</source>
        <translation>클릭하여 %1 고장 내기</translation>
    </message>
    <message>
        <source>Click to cut %1</source>
        <translation>클릭하여 %1 끊기</translation>
    </message>
    <message>
        <source>Right-click a part to cut one of its cables</source>
        <translation>케이블을 끊으려면 장비를 오른쪽 클릭하세요</translation>
    </message>
    <message>
        <source>This design has no cable here to cut</source>
        <translation>이 설계에는 여기에 끊을 케이블이 없습니다</translation>
    </message>
    <message>
        <source>Isolate: cut all external links</source>
        <translation>고립: 밖으로 나가는 모든 링크 끊기</translation>
    </message>
    <message>
        <source>Partition from %1</source>
        <translation>%1와(과) 네트워크 분할</translation>
    </message>
    <message>
        <source>Fail until manually repaired</source>
        <translation>고장 내기 (직접 수리할 때까지)</translation>
    </message>
    <message>
        <source>Fail: %1</source>
        <translation>고장: %1</translation>
    </message>
    <message>
        <source>Repair now</source>
        <translation>지금 수리</translation>
    </message>
    <message>
        <source>Cut the link to %1</source>
        <translation>%1 쪽 링크 끊기</translation>
    </message>
</context>
<context>
    <name>nines::gui::CanvasOverlay</name>
    <message>
        <source>%1 fail</source>
        <translation>%1 실패</translation>
    </message>
</context>
<context>
    <name>nines::gui::CanvasView</name>
    <message>
        <source>Every replica has a replication stream. Delete the replica instead.</source>
        <translation>복제본에는 항상 복제 스트림이 있습니다. 대신 복제본을 삭제하세요.</translation>
    </message>
    <message>
        <source>The design will be drawn once the error in line %1 is corrected.</source>
        <translation>%1행의 오류를 고치면 구성도가 표시됩니다.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 추가</translation>
    </message>
    <message>
        <source>The text is not valid YAML. Fix it first.</source>
        <translation>텍스트가 YAML이 아닙니다. 먼저 고치세요.</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 삭제</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>붙여넣기</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>복제</translation>
    </message>
    <message>
        <source>Align</source>
        <translation>정렬</translation>
    </message>
    <message>
        <source>Automatic layout</source>
        <translation>자동 배치</translation>
    </message>
    <message>
        <source>Select the members of the group first.</source>
        <translation>먼저 그룹의 구성원을 선택하세요.</translation>
    </message>
    <message>
        <source>Create group %1</source>
        <translation>%1 그룹 만들기</translation>
    </message>
    <message>
        <source>First select the components for the failure domain.</source>
        <translation>먼저 도메인에 넣을 구성 요소를 선택하세요.</translation>
    </message>
    <message>
        <source>Add to failure domain %1</source>
        <translation>%1 장애 도메인에 넣기</translation>
    </message>
    <message>
        <source>Select two or more components. They will be linked to the first network device selected.</source>
        <translation>연결할 구성 요소를 둘 이상 선택하세요. 모두 첫 네트워크 장비에 연결됩니다.</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>연결</translation>
    </message>
    <message>
        <source>A service needs a client and at least one group. Add those first.</source>
        <translation>서비스는 클라이언트에서 그룹을 거쳐 갑니다. 먼저 클라이언트와 그룹을 그리세요.</translation>
    </message>
    <message>
        <source>Add service %1</source>
        <translation>%1 서비스 추가</translation>
    </message>
    <message>
        <source>Add replication stream</source>
        <translation>복제 스트림 추가</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>이동</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>잘라내기</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Clone %1</source>
        <translation>%1 같은 것 하나 더</translation>
    </message>
    <message>
        <source>server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>users</source>
        <translation>사용자</translation>
    </message>
    <message>
        <source>Automatic layout is on. To align components, choose Draw &gt; Manual layout.</source>
        <translation>자동 배치가 켜져 있습니다. 직접 정렬하려면 &apos;그리기&apos;에서 &apos;자유 배치&apos;를 선택하세요.</translation>
    </message>
    <message>
        <source>Manual layout</source>
        <translation>자유 배치</translation>
    </message>
    <message>
        <source>Cannot add this to the design: %1.</source>
        <translation>이 설계에는 추가할 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>Cannot move: group %1 would be empty.</source>
        <translation>%1 그룹에 구성원이 남지 않습니다.</translation>
    </message>
    <message>
        <source>Delete %1 items</source>
        <translation>%1개 삭제</translation>
    </message>
    <message>
        <source>First select a component or a group.</source>
        <translation>먼저 구성 요소나 그룹을 선택하세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::ChartView</name>
    <message>
        <source>Save chart or data…</source>
        <translation>차트나 데이터 저장…</translation>
    </message>
    <message>
        <source>Copy image</source>
        <translation>이미지 복사</translation>
    </message>
    <message>
        <source>Copy data</source>
        <translation>데이터 복사</translation>
    </message>
    <message>
        <source>Print…</source>
        <translation>인쇄…</translation>
    </message>
    <message>
        <source>Save chart or data</source>
        <translation>차트나 데이터 저장</translation>
    </message>
    <message>
        <source>Data (*.csv)</source>
        <translation>데이터 (*.csv)</translation>
    </message>
    <message>
        <source>Save chart</source>
        <translation>차트 저장</translation>
    </message>
</context>
<context>
    <name>nines::gui::ComparePage</name>
    <message>
        <source>The design is now “%1”. Undo brings the previous one back.</source>
        <translation>‘%1’ 설계를 채택했습니다. 실행 취소로 되돌릴 수 있습니다.</translation>
    </message>
    <message>
        <source>Keep %1</source>
        <translation>%1 채택</translation>
    </message>
    <message>
        <source>Add files</source>
        <translation>파일 추가</translation>
    </message>
    <message>
        <source>Topologies (*.yaml *.yml *.json)</source>
        <translation>토폴로지 (*.yaml *.yml *.json)</translation>
    </message>
    <message>
        <source>Add from the library</source>
        <translation>라이브러리에서 추가</translation>
    </message>
    <message>
        <source>%1 has errors. Open it to see them.</source>
        <translation>%1에 문제가 있습니다. 열어서 확인하세요.</translation>
    </message>
    <message>
        <source>Comparison</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>%1 is a configuration. Import and save it first.</source>
        <translation>%1: 설정 파일입니다. 먼저 가져와서 저장하세요.</translation>
    </message>
    <message>
        <source>Nothing to compare yet.</source>
        <translation>아직 비교할 것이 없습니다.</translation>
    </message>
    <message>
        <source>Each edit of the design becomes a version here, with its gain and its cost. Or add another design.</source>
        <translation>설계를 편집할 때마다 효과, 비용과 함께 버전으로 기록됩니다. 다른 설계를 추가해도 됩니다.</translation>
    </message>
    <message>
        <source>What each change gained and cost</source>
        <translation>변경별 효과와 비용</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>보고서 저장</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1에 저장했습니다.</translation>
    </message>
    <message>
        <source>Swap</source>
        <translation>맞바꾸기</translation>
    </message>
    <message>
        <source>Add a design…</source>
        <translation>설계 추가…</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>보고서…</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>제거됨</translation>
    </message>
    <message>
        <source>new</source>
        <translation>추가됨</translation>
    </message>
    <message>
        <source>Keep this one</source>
        <translation>이 설계 채택</translation>
    </message>
    <message>
        <source>Replaces the open design. You can undo this.</source>
        <translation>열린 설계를 이 설계로 바꿉니다. 실행 취소할 수 있습니다.</translation>
    </message>
    <message>
        <source>A file…</source>
        <translation>파일…</translation>
    </message>
    <message>
        <source>From the library…</source>
        <translation>라이브러리에서…</translation>
    </message>
    <message>
        <source>Components with the same name fail at the same times in all designs. Ranges are 95 % confidence intervals.</source>
        <translation>모든 설계에 같은 난수를 썼습니다. 범위는 95% 신뢰 구간입니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::CutSetView</name>
    <message>
        <source>Single points of failure and cut sets</source>
        <translation>단일 장애점과 절단 집합</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>찾는 중…</translation>
    </message>
</context>
<context>
    <name>nines::gui::DesignViews</name>
    <message>
        <source>Name:</source>
        <translation>이름:</translation>
    </message>
    <message>
        <source>Canvas; the Outline panel shows the same content as a table</source>
        <translation>캔버스. 같은 내용이 개요에 표로 있습니다</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 이름 바꾸기</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation>이름 바꾸기: %1 → %2</translation>
    </message>
    <message>
        <source>%1: cannot apply this edit automatically. Make it in the YAML tab.</source>
        <translation>%1: 자동으로 적용할 수 없습니다. YAML 텍스트에서 직접 고치세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::Diagram</name>
    <message>
        <source>cannot replicate: no network path between them</source>
        <translation>복제되지 않음: 둘 사이에 경로가 없습니다</translation>
    </message>
    <message>
        <source>never fails</source>
        <translation>고장 없음</translation>
    </message>
</context>
<context>
    <name>nines::gui::DiagramView</name>
    <message>
        <source>Find a component, group or domain</source>
        <translation>구성 요소, 그룹, 도메인 찾기</translation>
    </message>
</context>
<context>
    <name>nines::gui::Document</name>
    <message>
        <source>Reload</source>
        <translation>다시 불러오기</translation>
    </message>
    <message>
        <source>untitled</source>
        <translation>제목 없음</translation>
    </message>
    <message>
        <source>Typing</source>
        <translation>입력</translation>
    </message>
</context>
<context>
    <name>nines::gui::ExactView</name>
    <message>
        <source>Simulate instead</source>
        <translation>대신 시뮬레이션</translation>
    </message>
    <message>
        <source>Solve with exponential times</source>
        <translation>지수 분포로 바꿔 계산</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>정지</translation>
    </message>
    <message>
        <source>Solve &amp;exactly</source>
        <translation>정확한 값 계산(&amp;E)</translation>
    </message>
    <message>
        <source>Solving the Markov chain…</source>
        <translation>같은 모델의 마르코프 연쇄를 계산하는 중…</translation>
    </message>
    <message>
        <source>Not solved: %1</source>
        <translation>계산할 수 없음: %1</translation>
    </message>
    <message>
        <source>The topology has errors. See the Problems panel.</source>
        <translation>토폴로지에 오류가 있습니다. 문제 목록을 확인하세요.</translation>
    </message>
    <message>
        <source>Exact</source>
        <translation>정확한 값</translation>
    </message>
    <message>
        <source>If all distributions are exponential, a Markov chain gives exact results with no sampling error.</source>
        <translation>모든 시간이 지수 분포를 따르면 마르코프 체인으로 난수 없이 정확한 값을 구합니다.</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
</context>
<context>
    <name>nines::gui::ExerciseBox</name>
    <message>
        <source> (Ctrl+click to select several)</source>
        <translation> (여러 개는 Ctrl+클릭)</translation>
    </message>
    <message>
        <source>Your answer</source>
        <translation>계산한 값</translation>
    </message>
    <message>
        <source>e.g. 99.5 %</source>
        <translation>예: 99.5%</translation>
    </message>
    <message>
        <source>e.g. 2.5 h</source>
        <translation>예: 2.5시간</translation>
    </message>
    <message>
        <source>Make redundant</source>
        <translation>이중화</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>제거</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>실행 취소</translation>
    </message>
    <message>
        <source>Hint %1 of %2</source>
        <translation>힌트 %1/%2</translation>
    </message>
    <message>
        <source>Solution</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>채점</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>채점 중…</translation>
    </message>
    <message>
        <source>If you view the solution, this exercise scores no point.</source>
        <translation>정답을 보면 이 문제는 점수가 없습니다.</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>목표</translation>
    </message>
</context>
<context>
    <name>nines::gui::ExerciseDialog</name>
    <message>
        <source>Set an exercise</source>
        <translation>과제 만들기</translation>
    </message>
    <message>
        <source>Students start from the open design. They can double, move and remove its parts, but not change how they fail.</source>
        <translation>학생은 지금 열린 설계에서 시작합니다. 구성 요소를 이중화하거나 옮기거나 제거할 수 있지만 고장 모드는 바꿀 수 없습니다.</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>제목</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Availability, at least</source>
        <translation>최소 가용성</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>예산</translation>
    </message>
    <message>
        <source>Components, at most</source>
        <translation>최대 구성 요소 수</translation>
    </message>
    <message>
        <source>e.g. 99.9 %</source>
        <translation>예: 99.9%</translation>
    </message>
    <message>
        <source>No single point of failure</source>
        <translation>단일 장애점 없음</translation>
    </message>
    <message>
        <source>First give the parts a price</source>
        <translation>먼저 구성 요소에 가격을 입력하세요</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Enter a title.</source>
        <translation>제목을 입력하세요.</translation>
    </message>
    <message>
        <source>Set a goal: an availability, or no single point of failure.</source>
        <translation>가용성이나 단일 장애점 없음 중 하나를 목표로 정하세요.</translation>
    </message>
    <message>
        <source>Enter the budget as an amount in %1.</source>
        <translation>예산을 %1 금액으로 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a number of components.</source>
        <translation>“%1”은(는) 구성 요소 수가 아닙니다.</translation>
    </message>
    <message>
        <source>The design already meets these goals, so there is nothing to solve.</source>
        <translation>설계가 이미 목표를 충족하므로 풀 것이 없습니다.</translation>
    </message>
    <message>
        <source>Lessons (*.yaml)</source>
        <translation>실습 (*.yaml)</translation>
    </message>
    <message>
        <source>Failure to try</source>
        <translation>일으켜 볼 고장</translation>
    </message>
    <message>
        <source>Students break this part before their fix, and again after it</source>
        <translation>학생이 고치기 전과 후에 이 부분을 고장 내 봅니다</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
</context>
<context>
    <name>nines::gui::FileController</name>
    <message>
        <source>Ask next time</source>
        <translation>다음에 다시 묻기</translation>
    </message>
    <message>
        <source>Discard changes</source>
        <translation>변경 내용 버리기</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>복구</translation>
    </message>
    <message>
        <source>Changed by another program</source>
        <translation>다른 프로그램이 바꾼 파일</translation>
    </message>
    <message>
        <source>%1 has been changed by another program, and differs from the design in this window.</source>
        <translation>다른 프로그램이 %1 파일을 바꾸어 이 창의 설계와 내용이 다릅니다.</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>다시 불러오기</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>다른 이름으로 저장…</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>덮어쓰기</translation>
    </message>
    <message>
        <source>%1 was reloaded, because another program changed it.</source>
        <translation>다른 프로그램이 %1 파일을 바꾸어 다시 불러왔습니다.</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>저장하지 않은 변경</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>저장 안 함</translation>
    </message>
    <message>
        <source>%1 has unsaved changes.</source>
        <translation>%1에 저장하지 않은 변경이 있습니다.</translation>
    </message>
    <message>
        <source>Save topology</source>
        <translation>토폴로지 저장</translation>
    </message>
    <message>
        <source>Topologies (*.yaml)</source>
        <translation>토폴로지 (*.yaml)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>저장</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>저장했습니다.</translation>
    </message>
    <message>
        <source>an untitled topology</source>
        <translation>저장한 적 없는 토폴로지</translation>
    </message>
    <message>
        <source>Recovery</source>
        <translation>복구</translation>
    </message>
    <message>
        <source>nines exited with unsaved changes to %1 (autosaved %2). Restore them?</source>
        <translation>프로그램이 저장하지 않고 종료되었습니다: %1(%2). 복구할까요?</translation>
    </message>
    <message>
        <source>Import a configuration</source>
        <translation>설정 파일 가져오기</translation>
    </message>
    <message>
        <source>Open a topology, a configuration or a lesson</source>
        <translation>토폴로지, 설정 파일 또는 실습 열기</translation>
    </message>
    <message>
        <source>Topologies, configurations and lessons (*.yaml *.yml *.json *.conf *.cfg *.db);;All files (*)</source>
        <translation>토폴로지, 설정 파일, 실습 (*.yaml *.yml *.json *.conf *.cfg *.db);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>%1 was not reloaded, because it is now a configuration.</source>
        <translation>%1: 설정 파일로 바뀌어 다시 불러오지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 is a configuration, which nines never overwrites. Save the topology under another name.</source>
        <translation>%1: 설정 파일은 덮어쓰지 않습니다. 토폴로지를 다른 이름으로 저장하세요.</translation>
    </message>
    <message>
        <source>Import a folder</source>
        <translation>폴더 가져오기</translation>
    </message>
</context>
<context>
    <name>nines::gui::FixSection</name>
    <message>
        <source>Compare</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>적용</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 편집</translation>
    </message>
    <message>
        <source>What to fix first</source>
        <translation>먼저 고칠 것</translation>
    </message>
    <message>
        <source>This design was imported, so its fixes are changes to the configuration.</source>
        <translation>가져온 설계이므로 개선안은 설정 파일의 변경으로 제시합니다.</translation>
    </message>
    <message>
        <source>Review it</source>
        <translation>검토하기</translation>
    </message>
    <message>
        <source>No change that nines tried is worth making.</source>
        <translation>시험한 변경 중에는 효과가 충분한 것이 없습니다.</translation>
    </message>
    <message>
        <source>Other changes that gain less, or do harm: %1.</source>
        <translation>효과가 작거나 해로운 다른 변경: %1개.</translation>
    </message>
    <message>
        <source>Hide them</source>
        <translation>접기</translation>
    </message>
    <message>
        <source>Show them</source>
        <translation>펼치기</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>가정</translation>
    </message>
    <message>
        <source>nines is trying changes.</source>
        <translation>변경을 시험하고 있습니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::GradingDialog</name>
    <message>
        <source>Grades: %1</source>
        <translation>성적: %1</translation>
    </message>
    <message>
        <source>Grades</source>
        <translation>성적</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>점수</translation>
    </message>
    <message>
        <source>File</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>Score sheet</source>
        <translation>성적표</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>내보내기…</translation>
    </message>
    <message>
        <source>This folder has no homework files.</source>
        <translation>이 폴더에는 과제 파일이 없습니다.</translation>
    </message>
    <message>
        <source>Files graded: %1 of %2</source>
        <translation>채점한 파일: %2개 중 %1개</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2개 중 %1개</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>읽을 수 없음</translation>
    </message>
    <message>
        <source>Tables (*.csv)</source>
        <translation>표 (*.csv)</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>%1 파일로 저장했습니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::History</name>
    <message>
        <source>As opened</source>
        <translation>처음 연 상태</translation>
    </message>
    <message>
        <source>First version</source>
        <translation>첫 버전</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>“%1” 상태로 되돌리기</translation>
    </message>
</context>
<context>
    <name>nines::gui::ImportForm</name>
    <message>
        <source>Files</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>Before the plan is applied</source>
        <translation>플랜을 적용하기 전 상태</translation>
    </message>
    <message>
        <source>Import again</source>
        <translation>다시 가져오기</translation>
    </message>
    <message>
        <source>Read the files again, with these answers</source>
        <translation>입력한 값으로 파일을 다시 읽습니다</translation>
    </message>
    <message>
        <source>Add files…</source>
        <translation>파일 추가…</translation>
    </message>
    <message>
        <source>What the files do not say</source>
        <translation>파일에 없는 정보</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>노드 수</translation>
    </message>
    <message>
        <source>Zones</source>
        <translation>존 수</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>진입점</translation>
    </message>
    <message>
        <source>Optional dependencies</source>
        <translation>선택적 의존 대상</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>자동</translation>
    </message>
    <message>
        <source>names, separated by commas</source>
        <translation>이름(쉼표로 구분)</translation>
    </message>
    <message>
        <source>Where requests come in, such as a Service</source>
        <translation>요청이 들어오는 곳(예: Service)</translation>
    </message>
    <message>
        <source>Dependencies without which requests succeed</source>
        <translation>없어도 요청이 성공하는 의존 대상</translation>
    </message>
    <message>
        <source>Add files</source>
        <translation>파일 추가</translation>
    </message>
    <message>
        <source>Configurations (*.yaml *.yml *.json *.conf *.cfg);;All files (*)</source>
        <translation>설정 파일 (*.yaml *.yml *.json *.conf *.cfg);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>Remove a file</source>
        <translation>파일 제거</translation>
    </message>
</context>
<context>
    <name>nines::gui::LessonController</name>
    <message>
        <source>Lesson</source>
        <translation>실습</translation>
    </message>
    <message>
        <source>The lesson %1 has errors.</source>
        <translation>%1: 실습 파일에 오류가 있습니다.</translation>
    </message>
    <message>
        <source>Select a component in the diagram first.</source>
        <translation>먼저 구성도에서 구성 요소를 클릭하세요.</translation>
    </message>
    <message>
        <source>Save as one file</source>
        <translation>파일 하나로 저장</translation>
    </message>
    <message>
        <source>Lessons (*.yaml)</source>
        <translation>실습 (*.yaml)</translation>
    </message>
    <message>
        <source>Save the handout</source>
        <translation>유인물 저장</translation>
    </message>
    <message>
        <source>PDF (*.pdf);;Web page (*.html)</source>
        <translation>PDF (*.pdf);;웹 페이지 (*.html)</translation>
    </message>
    <message>
        <source>Save teacher&apos;s notes</source>
        <translation>교사용 해설 저장</translation>
    </message>
    <message>
        <source>Your answers have not been saved or handed in. End the lesson anyway?</source>
        <translation>답안을 저장하거나 제출하지 않았습니다. 그래도 실습을 끝낼까요?</translation>
    </message>
    <message>
        <source>%1 holds the answers to a lesson that is not listed here. Open that lesson first.</source>
        <translation>%1 파일은 목록에 없는 실습의 답안입니다. 그 실습을 먼저 여세요.</translation>
    </message>
    <message>
        <source>An exercise starts from the open design. Draw or open one first.</source>
        <translation>과제는 열린 설계에서 시작합니다. 먼저 설계를 그리거나 여세요.</translation>
    </message>
    <message>
        <source>Saved %1. Give this file to your students; you can try it under Lessons.</source>
        <translation>%1 파일로 저장했습니다. 이 파일을 학생에게 나눠 주세요. 실습 탭에서 직접 풀어 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Choose the lesson to grade</source>
        <translation>채점할 실습 선택</translation>
    </message>
    <message>
        <source>Choose the folder of answers</source>
        <translation>답안 폴더 선택</translation>
    </message>
    <message>
        <source>Forget your answers, and start this lesson again?</source>
        <translation>답을 지우고 이 실습을 처음부터 다시 할까요?</translation>
    </message>
</context>
<context>
    <name>nines::gui::LessonFlow</name>
    <message>
        <source>Click %1 to break it.</source>
        <translation>%1 클릭: 고장을 내 보세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::LessonPanel</name>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Run it</source>
        <translation>실행해 보기</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>실습</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>%2단계 중 %1단계</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>맞습니다.</translation>
    </message>
    <message>
        <source>Show single points of failure</source>
        <translation>단일 장애점 보기</translation>
    </message>
    <message>
        <source>Compare the two</source>
        <translation>두 설계 비교하기</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>마침</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>이전</translation>
    </message>
    <message>
        <source>Run it again</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>Watch it again</source>
        <translation>다시 보기</translation>
    </message>
    <message>
        <source>Hint %1:</source>
        <translation>힌트 %1:</translation>
    </message>
    <message>
        <source>Nothing failed, so this question is not graded.</source>
        <translation>고장이 나지 않아 채점하지 않습니다.</translation>
    </message>
    <message>
        <source>No answer matches the result, so this question is not graded.</source>
        <translation>결과에 맞는 답이 없어 채점하지 않습니다.</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>채점</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>처음부터</translation>
    </message>
    <message>
        <source>Forgets your answers to this lesson</source>
        <translation>이 실습의 답을 지웁니다</translation>
    </message>
    <message>
        <source>Saves your answers so far, to continue on another computer.</source>
        <translation>다른 컴퓨터에서 이어서 할 수 있게 지금까지의 답을 저장합니다.</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>실습 목록</translation>
    </message>
    <message>
        <source>You said “%1”. It is “%2”.</source>
        <translation>내 답: “%1”, 정답: “%2”</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>아쉽지만 아닙니다.</translation>
    </message>
    <message>
        <source>Skip to the end</source>
        <translation>끝으로 건너뛰기</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>보여 주기</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>해 보기</translation>
    </message>
</context>
<context>
    <name>nines::gui::LessonScorePage</name>
    <message>
        <source>Your name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Score sheet</source>
        <translation>성적표</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>제출…</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Print…</source>
        <translation>인쇄…</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>이전</translation>
    </message>
    <message>
        <source>Hand in saves your answers and designs to a file for your teacher.</source>
        <translation>제출을 클릭하면 답과 설계가 담긴 파일이 만들어집니다. 이 파일을 교사에게 보내세요.</translation>
    </message>
    <message>
        <source>Enter your name first.</source>
        <translation>먼저 이름을 쓰세요.</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>제출</translation>
    </message>
    <message>
        <source>Homework (*.yaml)</source>
        <translation>과제 (*.yaml)</translation>
    </message>
    <message>
        <source>Save score sheet</source>
        <translation>성적표 저장</translation>
    </message>
    <message>
        <source>PDF (*.pdf);;Web page (*.html)</source>
        <translation>PDF (*.pdf);;웹 페이지 (*.html)</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>%1 파일로 저장했습니다.</translation>
    </message>
    <message>
        <source>Save answers</source>
        <translation>답안 저장</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>실습 목록</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>다음 실습</translation>
    </message>
</context>
<context>
    <name>nines::gui::LessonsPage</name>
    <message>
        <source>Lessons</source>
        <translation>실습</translation>
    </message>
    <message>
        <source>Remove from the list</source>
        <translation>목록에서 제거</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>파일 열기…</translation>
    </message>
    <message>
        <source>Set an exercise…</source>
        <translation>과제 만들기…</translation>
    </message>
    <message>
        <source>Grade a folder…</source>
        <translation>폴더 채점…</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>begun</source>
        <translation>진행 중</translation>
    </message>
</context>
<context>
    <name>nines::gui::LibraryPage</name>
    <message>
        <source>Search all topics</source>
        <translation>모든 주제에서 검색</translation>
    </message>
    <message>
        <source>Show all topologies</source>
        <translation>모든 토폴로지 보기</translation>
    </message>
    <message>
        <source>Matches in other topics: %1</source>
        <translation>다른 주제에 검색 결과가 %1개 있습니다.</translation>
    </message>
    <message>
        <source>Try fewer words, a product such as Kafka, or a technique such as failover.</source>
        <translation>검색어를 줄이거나, Kafka 같은 제품 이름 또는 장애 조치 같은 기법으로 검색해 보세요.</translation>
    </message>
    <message>
        <source>Nothing found for “%1”</source>
        <translation>“%1” 검색 결과가 없습니다</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2개 중 %1개</translation>
    </message>
    <message>
        <source>All topics</source>
        <translation>모든 주제</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>열기</translation>
    </message>
    <message>
        <source>What it teaches</source>
        <translation>학습 내용</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>주제</translation>
    </message>
    <message>
        <source>Search, e.g. PostgreSQL, quorum, backup</source>
        <translation>검색 (예: PostgreSQL, 쿼럼, 백업)</translation>
    </message>
    <message>
        <source>Search the library</source>
        <translation>라이브러리 검색</translation>
    </message>
    <message>
        <source>Topology library</source>
        <translation>토폴로지 라이브러리</translation>
    </message>
</context>
<context>
    <name>nines::gui::LiveStrip</name>
    <message>
        <source>Live figures</source>
        <translation>실시간 수치</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>updating…</source>
        <translation>갱신 중…</translation>
    </message>
    <message>
        <source>rough; Results has more</source>
        <translation>대략값, 자세한 값은 결과 탭</translation>
    </message>
    <message>
        <source>%1 before your last edit</source>
        <translation>마지막 편집 전 %1</translation>
    </message>
    <message>
        <source>down a year until month %1</source>
        <translation>%1개월째까지 연간 중단 시간</translation>
    </message>
    <message>
        <source>after the last order; %1</source>
        <translation>마지막 주문 후; %1</translation>
    </message>
    <message>
        <source>down a year</source>
        <translation>연간 중단 시간</translation>
    </message>
    <message>
        <source>down a run</source>
        <translation>실행당 중단 시간</translation>
    </message>
    <message>
        <source>lost writes a year</source>
        <translation>연간 유실된 쓰기</translation>
    </message>
    <message>
        <source>lost writes a run</source>
        <translation>실행당 유실된 쓰기</translation>
    </message>
    <message>
        <source>a year</source>
        <translation>연간</translation>
    </message>
    <message>
        <source>a run</source>
        <translation>실행당</translation>
    </message>
    <message>
        <source>%1 of %2 missed.</source>
        <translation>%2개 중 %1개 미달.</translation>
    </message>
    <message>
        <source>Not sure yet.</source>
        <translation>아직 불확실.</translation>
    </message>
    <message>
        <source>All met.</source>
        <translation>모두 충족.</translation>
    </message>
    <message>
        <source>See causes</source>
        <translation>원인 보기</translation>
    </message>
    <message>
        <source>See why</source>
        <translation>이유 보기</translation>
    </message>
    <message>
        <source>Nothing has been bought yet, so there is nothing to simulate.</source>
        <translation>아직 구매한 것이 없어 시뮬레이션할 수 없습니다.</translation>
    </message>
    <message>
        <source>The figures appear as soon as users reach a server.</source>
        <translation>사용자가 서버에 연결되면 수치가 나옵니다.</translation>
    </message>
    <message>
        <source>No figures: %1</source>
        <translation>수치 없음: %1</translation>
    </message>
    <message>
        <source>See the plan</source>
        <translation>구매 계획 보기</translation>
    </message>
    <message>
        <source>History</source>
        <translation>변경 기록</translation>
    </message>
    <message>
        <source>Best fix: %1. %2 (%3)</source>
        <translation>최선의 개선안: %1. %2 (%3)</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>적용</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>보기</translation>
    </message>
    <message>
        <source>available</source>
        <translation>정상</translation>
    </message>
</context>
<context>
    <name>nines::gui::Menus</name>
    <message>
        <source>&amp;Run</source>
        <translation>실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>파일(&amp;F)</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>최근 파일 열기(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>편집(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Draw</source>
        <translation>그리기(&amp;D)</translation>
    </message>
    <message>
        <source>Group &amp;as</source>
        <translation>그룹 정책(&amp;A)</translation>
    </message>
    <message>
        <source>A&amp;lign</source>
        <translation>정렬(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>보기(&amp;V)</translation>
    </message>
    <message>
        <source>Lan&amp;guage</source>
        <translation>언어(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>도움말(&amp;H)</translation>
    </message>
    <message>
        <source>Text si&amp;ze</source>
        <translation>글자 크기(&amp;Z)</translation>
    </message>
    <message>
        <source>%1: the resulting design is invalid. %2</source>
        <translation>%1: 변경한 설계가 올바르지 않습니다. %2</translation>
    </message>
    <message>
        <source>&amp;Lesson</source>
        <translation>실습(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Relation</source>
        <translation>관계(&amp;R)</translation>
    </message>
    <message>
        <source>Back to editing</source>
        <translation>편집으로 돌아가기</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>고장 내기</translation>
    </message>
    <message>
        <source>Watch requests flow, and click parts to fail them (F9)</source>
        <translation>요청의 흐름을 보면서 장비를 클릭해 고장 냅니다(F9)</translation>
    </message>
</context>
<context>
    <name>nines::gui::NextStepBar</name>
    <message>
        <source>Line %1: %2</source>
        <translation>%1행: %2</translation>
    </message>
    <message>
        <source>Require only %1</source>
        <translation>최소 정상 수를 %1개로</translation>
    </message>
    <message>
        <source>Add a spare</source>
        <translation>예비 구성원 추가</translation>
    </message>
    <message>
        <source>%1 needs %2 of its %2 members, so each is a single point of failure.</source>
        <translation>%1 그룹은 구성원 %2개가 모두 필요하므로 각각이 단일 장애점입니다.</translation>
    </message>
    <message>
        <source>Add both</source>
        <translation>둘 다 추가</translation>
    </message>
    <message>
        <source>Next: add users to send requests.</source>
        <translation>다음: 요청할 사용자가 필요합니다.</translation>
    </message>
    <message>
        <source>Add users</source>
        <translation>사용자 추가</translation>
    </message>
    <message>
        <source>Next: add a server to handle requests.</source>
        <translation>다음: 요청을 처리할 서버가 필요합니다.</translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>서버 추가</translation>
    </message>
    <message>
        <source>Next: put redundant servers in a group.</source>
        <translation>다음: 서로 대신할 서버를 정하세요.</translation>
    </message>
    <message>
        <source>Group the servers</source>
        <translation>서버를 그룹으로 묶기</translation>
    </message>
    <message>
        <source>Next: define the request path.</source>
        <translation>다음: 요청이 지나는 경로를 정하세요.</translation>
    </message>
    <message>
        <source>Add a service</source>
        <translation>서비스 추가</translation>
    </message>
    <message>
        <source>Next: no component has failure modes yet.</source>
        <translation>다음: 아직 고장 모드가 없습니다.</translation>
    </message>
    <message>
        <source>Add default failures</source>
        <translation>기본 고장 모드 추가</translation>
    </message>
    <message>
        <source>Next: the racks have no failure modes yet.</source>
        <translation>다음: 랙에 아직 고장 모드가 없습니다.</translation>
    </message>
    <message>
        <source>Add power failures</source>
        <translation>전원 고장 추가</translation>
    </message>
    <message>
        <source>Next: set an availability target (SLO).</source>
        <translation>다음: 가용성 목표를 정하세요.</translation>
    </message>
    <message>
        <source>Set to 99.9 %</source>
        <translation>목표 99.9% 설정</translation>
    </message>
    <message>
        <source>(%1 more)</source>
        <translation>(외 %1건)</translation>
    </message>
    <message>
        <source>The imported file has no failure rates, so defaults are used.</source>
        <translation>설정 파일에는 고장률이 없어 nines의 기본값을 썼습니다.</translation>
    </message>
    <message>
        <source>Review rates</source>
        <translation>살펴보기</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>다음 단계</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>나중에</translation>
    </message>
    <message>
        <source>Next: add a client and a server.</source>
        <translation>다음: 클라이언트와 서버를 추가하세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::Outline</name>
    <message>
        <source>kind</source>
        <translation>종류</translation>
    </message>
    <message>
        <source>name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>related to</source>
        <translation>소속</translation>
    </message>
    <message>
        <source>problems</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Outline: a table of all elements</source>
        <translation>개요: 전체 구성을 보여 주는 표</translation>
    </message>
    <message>
        <source>component</source>
        <translation>구성 요소</translation>
    </message>
    <message>
        <source>group</source>
        <translation>그룹</translation>
    </message>
    <message>
        <source>service</source>
        <translation>서비스</translation>
    </message>
    <message>
        <source>crew</source>
        <translation>수리 인력</translation>
    </message>
    <message>
        <source>maintenance</source>
        <translation>계획된 작업</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>경보</translation>
    </message>
</context>
<context>
    <name>nines::gui::PageView</name>
    <message>
        <source>Copy as text</source>
        <translation>텍스트로 복사</translation>
    </message>
    <message>
        <source>Save as PDF or HTML…</source>
        <translation>PDF 또는 HTML로 저장…</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>복사했습니다.</translation>
    </message>
    <message>
        <source>Save the page</source>
        <translation>페이지 저장</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1에 저장했습니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::Palette</name>
    <message>
        <source>Ready-made group with typical failure, detection and failover times</source>
        <translation>일반적인 고장, 감지, 장애 조치 시간이 들어 있는 그룹</translation>
    </message>
    <message>
        <source>Holds racks and components, and has an outage every 4 years on average. Drop it on a rack to move only that rack into it.</source>
        <translation>랙과 구성 요소를 담으며 평균 4년마다 중단됩니다. 랙 위에 놓으면 그 랙만 옮깁니다.</translation>
    </message>
    <message>
        <source>Data centre</source>
        <translation>데이터 센터</translation>
    </message>
    <message>
        <source>Components: drag one onto the canvas, or press Enter</source>
        <translation>구성 요소: 캔버스로 끌거나 Enter를 누르세요</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>템플릿</translation>
    </message>
    <message>
        <source>Balancer pair</source>
        <translation>로드 밸런서 쌍</translation>
    </message>
    <message>
        <source>Web servers</source>
        <translation>웹 서버</translation>
    </message>
    <message>
        <source>Database pair</source>
        <translation>데이터베이스 쌍</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>구성 요소</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>사용자</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>Switch</source>
        <translation>스위치</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>더 보기…</translation>
    </message>
    <message>
        <source>Failure domains</source>
        <translation>장애 도메인</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>랙</translation>
    </message>
    <message>
        <source>Loses power every 3 years on average. Some members of each group move into it.</source>
        <translation>전원이 3년에 1회 고장 납니다. 각 그룹의 구성원을 나누어 받습니다.</translation>
    </message>
    <message>
        <source>Internet lines</source>
        <translation>인터넷 회선</translation>
    </message>
    <message>
        <source>Two lines. The second takes over after about a minute, as with OpenWrt mwan3.</source>
        <translation>회선 두 개입니다. OpenWrt mwan3처럼 약 1분 뒤에 두 번째 회선이 이어받습니다.</translation>
    </message>
    <message>
        <source>Firewall pair</source>
        <translation>방화벽 쌍</translation>
    </message>
    <message>
        <source>The standby takes over after about 3 s, by VRRP.</source>
        <translation>VRRP로 약 3초 뒤에 대기 장비가 이어받습니다.</translation>
    </message>
    <message>
        <source>VM cluster</source>
        <translation>VM 클러스터</translation>
    </message>
    <message>
        <source>Three hosts. Drop servers on them; they restart elsewhere as with vSphere HA.</source>
        <translation>호스트 세 대입니다. 서버를 끌어다 놓으면 vSphere HA처럼 다른 호스트에서 재시작합니다.</translation>
    </message>
    <message>
        <source>Shared storage for the data of servers.</source>
        <translation>서버의 데이터를 두는 공유 스토리지입니다.</translation>
    </message>
    <message>
        <source>Nightly backup</source>
        <translation>야간 백업</translation>
    </message>
    <message>
        <source>Storage of its own, a backup each day, and a restore that takes 4 h.</source>
        <translation>전용 스토리지에 매일 백업하며, 복원에 4시간이 걸립니다.</translation>
    </message>
    <message>
        <source>Mains power, and a battery that lasts 17 min.</source>
        <translation>상용 전원과 17분을 버티는 배터리입니다.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>One server. Make it redundant to get a replica.</source>
        <translation>서버 한 대입니다. 이중화하면 복제본이 생깁니다.</translation>
    </message>
    <message>
        <source>Cache</source>
        <translation>캐시</translation>
    </message>
    <message>
        <source>A managed cache, which the servers call.</source>
        <translation>서버가 호출하는 관리형 캐시입니다.</translation>
    </message>
    <message>
        <source>The service is down whenever it is. Enter the availability of your provider.</source>
        <translation>이것이 멈추면 서비스도 멈춥니다. 제공 업체의 가용성을 입력하세요.</translation>
    </message>
    <message>
        <source>All requests pass through it first. Enter the availability of your provider.</source>
        <translation>모든 요청이 먼저 거칩니다. 제공 업체의 가용성을 입력하세요.</translation>
    </message>
    <message>
        <source>Service with SLA</source>
        <translation>외부 서비스</translation>
    </message>
    <message>
        <source>Anything that you rent, such as payments or sign-in. Enter its availability.</source>
        <translation>결제나 로그인처럼 빌려 쓰는 서비스입니다. 가용성을 입력하세요.</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>로드 밸런서</translation>
    </message>
    <message>
        <source>Internet line</source>
        <translation>인터넷 회선 1개</translation>
    </message>
</context>
<context>
    <name>nines::gui::PanelLayout</name>
    <message>
        <source>YAML</source>
        <translation>YAML 텍스트</translation>
    </message>
    <message>
        <source>Basics</source>
        <translation>주요 속성</translation>
    </message>
    <message>
        <source>All properties</source>
        <translation>모든 속성</translation>
    </message>
</context>
<context>
    <name>nines::gui::Problems</name>
    <message>
        <source>Set %1 to %2</source>
        <translation>%1: %2 적용</translation>
    </message>
    <message>
        <source>Fill in %1</source>
        <translation>%1 채우기</translation>
    </message>
    <message>
        <source>Correct it</source>
        <translation>고치기</translation>
    </message>
    <message>
        <source>Show the field</source>
        <translation>입력란 보기</translation>
    </message>
    <message>
        <source>Show in YAML</source>
        <translation>YAML에서 보기</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1 입력</translation>
    </message>
    <message>
        <source>Add missing links</source>
        <translation>나머지도 연결</translation>
    </message>
    <message>
        <source>Remove failover</source>
        <translation>장애 조치 제거</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 제거</translation>
    </message>
    <message>
        <source>Where does it belong?</source>
        <translation>어디에 둘까요?</translation>
    </message>
    <message>
        <source>Spread over the hosts</source>
        <translation>호스트에 분산</translation>
    </message>
</context>
<context>
    <name>nines::gui::ProblemsTable</name>
    <message>
        <source>line</source>
        <translation>줄</translation>
    </message>
    <message>
        <source>problem</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>문제</translation>
    </message>
</context>
<context>
    <name>nines::gui::PropertySheet</name>
    <message>
        <source>Remove</source>
        <translation>제거</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>키</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Properties</source>
        <translation>속성</translation>
    </message>
    <message>
        <source>Help for the selected key</source>
        <translation>키 설명</translation>
    </message>
    <message>
        <source>required</source>
        <translation>필수</translation>
    </message>
    <message>
        <source>+ add %1</source>
        <translation>+ %1 추가</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>토폴로지</translation>
    </message>
    <message>
        <source>rename</source>
        <translation>이름 바꾸기</translation>
    </message>
    <message numerus="yes">
        <source>one of %n defined by %1</source>
        <translation>
            <numerusform>파일에는 %1, 같은 구성 요소 %n개</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 제거</translation>
    </message>
    <message>
        <source>Set %1</source>
        <translation>%1 설정</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 추가</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>이름:</translation>
    </message>
    <message>
        <source>Select a row to see its description.</source>
        <translation>행을 선택하면 설명이 나옵니다.</translation>
    </message>
    <message>
        <source>Default: %1 (%2)</source>
        <translation>기본값: %1 (%2)</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 항목이 이미 있습니다.</translation>
    </message>
    <message>
        <source>mixed values</source>
        <translation>여러 값</translation>
    </message>
    <message>
        <source>changes apply to all selected items</source>
        <translation>여기에 입력하면 선택한 모두에 적용됩니다</translation>
    </message>
</context>
<context>
    <name>nines::gui::RelationPicker</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 외 %2개</translation>
    </message>
    <message>
        <source>Cable %1 to %2</source>
        <translation>케이블 연결: %1 – %2</translation>
    </message>
    <message>
        <source>Send requests through %1 before %2</source>
        <translation>요청이 %2보다 먼저 %1 경유</translation>
    </message>
    <message>
        <source>Run %1 on %2</source>
        <translation>%2에서 %1 실행</translation>
    </message>
    <message>
        <source>Keep the data of %1 on %2</source>
        <translation>%1의 데이터를 %2에 저장</translation>
    </message>
    <message>
        <source>Back up %1 to %2</source>
        <translation>%2에 %1 백업</translation>
    </message>
    <message>
        <source>Replicate %1 to %2</source>
        <translation>%1의 복제본으로 %2 지정</translation>
    </message>
    <message>
        <source>Put %1 between %2 and %3</source>
        <translation>%2 – %3 사이에 %1 배치</translation>
    </message>
    <message>
        <source>Put %1 beside %2, as a spare</source>
        <translation>%2의 예비로 %1 배치</translation>
    </message>
    <message>
        <source>Add %1 to the group %2</source>
        <translation>%2 그룹에 %1 추가</translation>
    </message>
    <message>
        <source>Put %1 on %2</source>
        <translation>%2에 %1 배치</translation>
    </message>
    <message>
        <source>Choose a relation</source>
        <translation>관계 선택</translation>
    </message>
    <message>
        <source>No such relation can be added here.</source>
        <translation>여기에는 그런 관계를 추가할 수 없습니다.</translation>
    </message>
    <message>
        <source>Cannot add this relation: %1.</source>
        <translation>이 관계를 추가할 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>Let %1 send requests to %2</source>
        <translation>%1에서 %2(으)로 요청 보내기</translation>
    </message>
    <message>
        <source>Add a separate service, in which %1 call %2</source>
        <translation>%1이(가) %2을(를) 호출하는 별도 서비스 추가</translation>
    </message>
    <message>
        <source>Let %1 fail whenever %2 is down</source>
        <translation>%2이(가) 멈추면 %1도 멈춤</translation>
    </message>
    <message>
        <source>More</source>
        <translation>더 보기</translation>
    </message>
</context>
<context>
    <name>nines::gui::ResultDrawing</name>
    <message>
        <source>Edit in Design</source>
        <translation>설계에서 편집</translation>
    </message>
    <message>
        <source>Results shown on the diagram</source>
        <translation>구성도에 표시한 결과</translation>
    </message>
    <message>
        <source>Utilisation of each component</source>
        <translation>구성 요소의 처리 용량 대비 사용률</translation>
    </message>
    <message>
        <source>Share of downtime involving each component</source>
        <translation>구성 요소가 관여한 중단 시간의 비중</translation>
    </message>
    <message>
        <source>under %1</source>
        <translation>%1 미만</translation>
    </message>
</context>
<context>
    <name>nines::gui::ResultsPage</name>
    <message>
        <source>Service</source>
        <translation>서비스</translation>
    </message>
    <message>
        <source>All metrics</source>
        <translation>모든 수치</translation>
    </message>
    <message>
        <source>Exact</source>
        <translation>정확한 값</translation>
    </message>
    <message>
        <source>The topology has errors. See the Problems panel.</source>
        <translation>토폴로지에 오류가 있습니다. 문제 목록을 확인하세요.</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>아직 결과가 없습니다.</translation>
    </message>
    <message>
        <source>Folder for charts and data</source>
        <translation>차트와 데이터를 저장할 폴더</translation>
    </message>
    <message>
        <source>Save charts</source>
        <translation>차트 저장</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>요약</translation>
    </message>
    <message>
        <source>Single points of failure</source>
        <translation>단일 장애점</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>부하</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>차트</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>설정</translation>
    </message>
    <message>
        <source>How many nines will it have?</source>
        <translation>가용성은 몇 나인일까요?</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>보고서 저장</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>보고서…</translation>
    </message>
    <message>
        <source>Writing the report…</source>
        <translation>보고서 작성 중…</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>저장했습니다: %1</translation>
    </message>
    <message>
        <source>Charts saved: %1.</source>
        <translation>차트 %1개를 저장했습니다.</translation>
    </message>
    <message>
        <source>Replace these files?</source>
        <translation>다음 파일을 덮어쓸까요?</translation>
    </message>
    <message>
        <source>On the diagram</source>
        <translation>구성도에서 보기</translation>
    </message>
    <message>
        <source>Downtime</source>
        <translation>중단 시간</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>표</translation>
    </message>
    <message>
        <source>Cut sets</source>
        <translation>절단 집합</translation>
    </message>
    <message>
        <source>Out of date: the design now has errors.</source>
        <translation>이전 결과입니다. 지금은 설계에 오류가 있습니다.</translation>
    </message>
    <message>
        <source>Out of date: the design has changed.</source>
        <translation>이전 결과입니다. 설계가 바뀌었습니다.</translation>
    </message>
    <message>
        <source>Out of date: the settings have changed. Press Start.</source>
        <translation>이전 결과입니다. 설정이 바뀌었으니 시작을 누르세요.</translation>
    </message>
    <message>
        <source>There is no design without errors to simulate yet.</source>
        <translation>시뮬레이션할 수 있는 오류 없는 설계가 아직 없습니다.</translation>
    </message>
    <message>
        <source>Correct this in the Design tab first: %1</source>
        <translation>먼저 설계 탭에서 고치세요: %1</translation>
    </message>
</context>
<context>
    <name>nines::gui::ReviewPage</name>
    <message>
        <source>Review</source>
        <translation>검토</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>진행률</translation>
    </message>
    <message>
        <source>Copy as Markdown</source>
        <translation>Markdown으로 복사</translation>
    </message>
    <message>
        <source>The design has been edited. This page is about the files and ignores those edits.</source>
        <translation>설계가 편집되었습니다. 이 페이지는 가져온 파일에 대한 것이며 편집 내용은 반영하지 않습니다.</translation>
    </message>
    <message>
        <source>The whole change</source>
        <translation>변경 내용 전체</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>복사했습니다.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>정지</translation>
    </message>
    <message>
        <source>Start the review</source>
        <translation>검토 시작</translation>
    </message>
    <message>
        <source>Reading the files…</source>
        <translation>파일을 읽는 중…</translation>
    </message>
    <message>
        <source>Simulating each change…</source>
        <translation>변경마다 시뮬레이션하는 중…</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
</context>
<context>
    <name>nines::gui::RunControls</name>
    <message>
        <source>A run must last at least one SLO window (%1). Enter a longer duration.</source>
        <translation>실행 기간은 SLO 구간(%1) 이상이어야 합니다. 더 긴 기간을 입력하세요.</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>정지(&amp;T)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>진행</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>자동</translation>
    </message>
    <message>
        <source>fail&amp;ures only</source>
        <translation>고장만 시뮬레이션(&amp;U)</translation>
    </message>
    <message>
        <source>Ignore maintenance, human error, traffic surges and growth</source>
        <translation>계획된 작업, 실수, 부하 급증과 증가 없이 고장만 시뮬레이션합니다</translation>
    </message>
    <message>
        <source>&amp;Runs</source>
        <translation>실행 횟수(&amp;R)</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>기간</translation>
    </message>
    <message>
        <source>see&amp;d</source>
        <translation>시드(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>시작(&amp;S)</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid run duration. Enter e.g. 1y, 90d or 12h.</source>
        <translation>&quot;%1&quot; 값은 기간이 아닙니다. 1y, 90d, 12h처럼 쓰세요</translation>
    </message>
    <message>
        <source>Resu&amp;me</source>
        <translation>계속(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>일시 정지(&amp;P)</translation>
    </message>
    <message>
        <source>compiling…</source>
        <translation>컴파일 중…</translation>
    </message>
    <message>
        <source>paused at %1 runs</source>
        <translation>%1회에서 일시 정지</translation>
    </message>
    <message>
        <source>provisional: %1 runs, %2 left</source>
        <translation>잠정 결과: 실행 %1회, %2 남음</translation>
    </message>
    <message>
        <source>provisional: %1 runs; now sampling rare events and checking assumptions</source>
        <translation>잠정 결과: 실행 %1회. 희귀 이벤트를 샘플링하고 가정을 확인하는 중</translation>
    </message>
</context>
<context>
    <name>nines::gui::ShortPropertyForm</name>
    <message>
        <source>Capacity of each</source>
        <translation>구성원별 용량</translation>
    </message>
    <message>
        <source>Writes wait for a lost replica until it is dropped from the in-sync set.</source>
        <translation>응답 없는 복제본이 동기화 집합에서 제외될 때까지 쓰기가 대기합니다.</translation>
    </message>
    <message>
        <source>detection time</source>
        <translation>감지 시간</translation>
    </message>
    <message>
        <source>In-sync set</source>
        <translation>동기화 집합(ISR)</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>과반</translation>
    </message>
    <message>
        <source>%1 selected</source>
        <translation>%1개 선택됨</translation>
    </message>
    <message>
        <source>Correct it in the YAML tab to edit the design here.</source>
        <translation>YAML 탭에서 오류를 고치면 여기서 설계를 편집할 수 있습니다.</translation>
    </message>
    <message>
        <source>The text has a syntax error</source>
        <translation>텍스트에 구문 오류가 있습니다</translation>
    </message>
    <message>
        <source>failure domain</source>
        <translation>장애 도메인</translation>
    </message>
    <message>
        <source>Make active</source>
        <translation>활성 서버로 지정</translation>
    </message>
    <message>
        <source>Make primary</source>
        <translation>프라이머리로 지정</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>위치</translation>
    </message>
    <message>
        <source>%1 per month</source>
        <translation>월 %1</translation>
    </message>
    <message>
        <source>%1, paid once</source>
        <translation>%1, 한 번 지불</translation>
    </message>
    <message>
        <source>“%1” is not a price. Type an amount, such as 4000.</source>
        <translation>가격으로 읽을 수 없습니다: “%1”. 4000처럼 금액을 입력하세요.</translation>
    </message>
    <message>
        <source>Running cost</source>
        <translation>운영비</translation>
    </message>
    <message>
        <source>Price</source>
        <translation>구입 가격</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>비용</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>약 %1</translation>
    </message>
    <message>
        <source>Settings of group %1</source>
        <translation>%1 그룹의 설정</translation>
    </message>
    <message>
        <source>When a lagging replica may become the primary, if no synchronous one is left.</source>
        <translation>동기 복제본이 남지 않았을 때, 뒤처진 복제본을 프라이머리로 승격하는 시점입니다.</translation>
    </message>
    <message>
        <source>Promote</source>
        <translation>승격</translation>
    </message>
    <message>
        <source>Up to %1 behind</source>
        <translation>지연 %1 이내</translation>
    </message>
    <message>
        <source>After %1</source>
        <translation>%1 뒤</translation>
    </message>
    <message>
        <source>At once</source>
        <translation>즉시</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>하지 않음</translation>
    </message>
    <message>
        <source>replication stream</source>
        <translation>복제 스트림</translation>
    </message>
    <message>
        <source>Another member takes over in no time, so the results are too optimistic.</source>
        <translation>다른 구성원이 즉시 이어받는 설정이므로 결과가 실제보다 좋게 나옵니다.</translation>
    </message>
    <message>
        <source>If a host goes down, another member takes over after %1 on average.</source>
        <translation>서버가 멈추면 평균 %1 뒤에 다른 구성원이 이어받습니다.</translation>
    </message>
    <message>
        <source>When a member fails</source>
        <translation>구성원이 고장 나면</translation>
    </message>
    <message>
        <source>Snapshot every</source>
        <translation>스냅샷 간격</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>제한 없음</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>방식</translation>
    </message>
    <message>
        <source>Mixed</source>
        <translation>혼합</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>복제</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>활성 서버</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>프라이머리</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>실패한 요청</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>하트비트</translation>
    </message>
    <message>
        <source>Health checks</source>
        <translation>헬스 체크</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>Instant</source>
        <translation>즉시</translation>
    </message>
    <message>
        <source>No write is lost in a failover, but writes stop while a replica that they need is down.</source>
        <translation>장애 조치 때 쓰기가 유실되지 않지만, 필요한 복제본이 멈춘 동안에는 쓰기도 멈춥니다.</translation>
    </message>
    <message>
        <source>Writes wait for the replica. After the wait limit they go on without it, and can then be lost.</source>
        <translation>쓰기는 복제본을 기다립니다. 대기 한도가 지나면 복제본 없이 진행하며, 이때의 쓰기는 유실될 수 있습니다.</translation>
    </message>
    <message>
        <source>A failover loses the writes within the lag.</source>
        <translation>장애 조치 때 아직 복제되지 않은 쓰기가 유실됩니다.</translation>
    </message>
    <message>
        <source>A failover loses the writes since the last snapshot.</source>
        <translation>장애 조치 때 마지막 스냅샷 이후의 쓰기가 유실됩니다.</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>스냅샷</translation>
    </message>
    <message>
        <source>Semi-synchronous</source>
        <translation>반동기</translation>
    </message>
    <message>
        <source>Synchronous</source>
        <translation>동기</translation>
    </message>
    <message>
        <source>Asynchronous</source>
        <translation>비동기</translation>
    </message>
    <message>
        <source>Set %1</source>
        <translation>%1 설정</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Nothing is selected</source>
        <translation>선택 항목 없음</translation>
    </message>
    <message>
        <source>Click a component to see its failure modes.</source>
        <translation>구성 요소를 클릭하면 고장 모드가 나옵니다.</translation>
    </message>
    <message>
        <source>service</source>
        <translation>서비스</translation>
    </message>
    <message>
        <source>e.g. 400/s</source>
        <translation>예: 400/s</translation>
    </message>
    <message>
        <source>e.g. 20/s</source>
        <translation>예: 20/s</translation>
    </message>
    <message>
        <source>Objective</source>
        <translation>목표</translation>
    </message>
    <message>
        <source>e.g. 99.9 %</source>
        <translation>예: 99.9%</translation>
    </message>
    <message>
        <source>No failure modes</source>
        <translation>고장 모드 없음</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>고장 모드</translation>
    </message>
    <message>
        <source>MTTF</source>
        <translation>고장 간격</translation>
    </message>
    <message>
        <source>MTTR</source>
        <translation>수리 시간</translation>
    </message>
    <message>
        <source>Add failure mode</source>
        <translation>고장 모드 추가</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>랙</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>그룹</translation>
    </message>
    <message>
        <source>e.g. 250/s</source>
        <translation>예: 250/s</translation>
    </message>
    <message>
        <source>Apply changes to</source>
        <translation>변경 적용 대상</translation>
    </message>
    <message>
        <source>all %1 instances</source>
        <translation>같은 %1개 모두</translation>
    </message>
    <message>
        <source>this one only</source>
        <translation>이것만</translation>
    </message>
    <message>
        <source>Use All properties to edit them together.</source>
        <translation>&apos;모든 속성&apos;에서 입력한 값은 선택한 모두에 적용됩니다.</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>가정 분석…</translation>
    </message>
    <message>
        <source>Make redundant</source>
        <translation>이 구성 요소 이중화</translation>
    </message>
    <message>
        <source>a round estimate</source>
        <translation>어림값</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>출처: %1</translation>
    </message>
    <message>
        <source>Availability</source>
        <translation>가용성</translation>
    </message>
    <message>
        <source>replaces failures</source>
        <translation>아래 고장 모드를 대체</translation>
    </message>
    <message>
        <source>“%1” would be the chance of a failure within a year. Type an availability into its own field, or a time such as 3y here.</source>
        <translation>이 값(“%1”)은 1년 안에 고장 날 확률로 읽힙니다. 가용성은 가용성 칸에, 여기에는 3y 같은 시간을 입력하세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::SituationPanel</name>
    <message>
        <source>Service</source>
        <translation>서비스</translation>
    </message>
    <message>
        <source>Try next</source>
        <translation>다음에 해 볼 것</translation>
    </message>
    <message>
        <source>Repair all</source>
        <translation>모두 수리</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>처음부터</translation>
    </message>
    <message>
        <source>Served now</source>
        <translation>지금 처리량</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>전체 %1 중</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>실패한 요청</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1 동안</translation>
    </message>
    <message>
        <source>Downtime</source>
        <translation>중단 시간</translation>
    </message>
    <message>
        <source>Lost writes</source>
        <translation>유실된 쓰기</translation>
    </message>
    <message>
        <source>%1 about to be lost</source>
        <translation>%1건 유실 예정</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
    <message>
        <source>next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Break %1</source>
        <translation>%1 고장 내기</translation>
    </message>
</context>
<context>
    <name>nines::gui::SlideView</name>
    <message>
        <source>No results yet.</source>
        <translation>아직 결과가 없습니다.</translation>
    </message>
    <message>
        <source>Page %1 of %2. Arrow keys: change page. Ctrl+P: print. Esc: exit.</source>
        <translation>%1/%2쪽. 화살표 키: 넘기기, Ctrl+P: 인쇄, Esc: 돌아가기</translation>
    </message>
</context>
<context>
    <name>nines::gui::StartPage</name>
    <message>
        <source>Browse all %1 examples</source>
        <translation>예제 %1개 모두 보기</translation>
    </message>
    <message>
        <source>Draw a topology</source>
        <translation>토폴로지 그리기</translation>
    </message>
    <message>
        <source>Open a file</source>
        <translation>파일 열기</translation>
    </message>
    <message>
        <source>A YAML or JSON topology</source>
        <translation>YAML이나 JSON으로 쓴 토폴로지</translation>
    </message>
    <message>
        <source>Take a lesson</source>
        <translation>실습 시작</translation>
    </message>
    <message>
        <source>How many nines will it have?</source>
        <translation>가용성은 몇 나인일까요?</translation>
    </message>
    <message>
        <source>%1 nines</source>
        <translation>%1 나인</translation>
    </message>
    <message>
        <source>Import a configuration</source>
        <translation>설정 파일 가져오기</translation>
    </message>
    <message>
        <source>not found; click to remove</source>
        <translation>찾을 수 없음. 클릭하면 제거</translation>
    </message>
    <message>
        <source>Recent files</source>
        <translation>최근 파일</translation>
    </message>
    <message>
        <source>Or start from an example</source>
        <translation>또는 예제로 시작</translation>
    </message>
    <message>
        <source>Start on an empty canvas</source>
        <translation>빈 캔버스에서 시작</translation>
    </message>
    <message>
        <source>Predict, then simulate</source>
        <translation>예측하고 고장 지켜보기</translation>
    </message>
    <message>
        <source>nines</source>
        <translation>나인</translation>
    </message>
    <message>
        <source>down %1 per year</source>
        <translation>연간 중단 %1</translation>
    </message>
    <message>
        <source>One server</source>
        <translation>서버 1대</translation>
    </message>
    <message>
        <source>Two servers with failover</source>
        <translation>서버 2대, 1대가 이어받음</translation>
    </message>
    <message>
        <source>Fully redundant web shop</source>
        <translation>모두 이중화한 쇼핑몰</translation>
    </message>
    <message>
        <source>Kubernetes, Terraform and more</source>
        <translation>Kubernetes, Terraform 등</translation>
    </message>
    <message>
        <source>Plan a purchase</source>
        <translation>구매 계획하기</translation>
    </message>
    <message>
        <source>From demand to an order list</source>
        <translation>수요에서 주문 목록까지</translation>
    </message>
</context>
<context>
    <name>nines::gui::StatusBar</name>
    <message>
        <source>Outline</source>
        <translation>개요</translation>
    </message>
    <message>
        <source>Problems (%1)</source>
        <translation>문제 (%1)</translation>
    </message>
    <message>
        <source>No problems</source>
        <translation>문제 없음</translation>
    </message>
    <message>
        <source>%1 components, %2 collapsed</source>
        <translation>구성 요소 %1개, 그중 %2개는 겹쳐 표시</translation>
    </message>
    <message>
        <source>%1; 95 % confidence intervals</source>
        <translation>%1, 범위는 95% 신뢰 구간</translation>
    </message>
</context>
<context>
    <name>nines::gui::StudiesPage</name>
    <message>
        <source>Studies and stores (*.yaml *.yml *.db);;All files (*)</source>
        <translation>스터디와 저장소 (*.yaml *.yml *.db);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>Studies (*.yaml)</source>
        <translation>스터디 (*.yaml)</translation>
    </message>
    <message>
        <source>Table of all measures (*.csv)</source>
        <translation>모든 지표의 표 (*.csv)</translation>
    </message>
    <message>
        <source>Store, to resume elsewhere (*.db)</source>
        <translation>다른 곳에서 이어 실행할 저장소 (*.db)</translation>
    </message>
    <message>
        <source>%1 is neither a study nor a store.</source>
        <translation>스터디도 저장소도 아닙니다: %1</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>불러오는 중…</translation>
    </message>
    <message>
        <source>Designs finished: %1 of %2. Click a point to open its design.</source>
        <translation>설계 %2개 중 %1개 완료. 점을 클릭하면 그 설계가 열립니다.</translation>
    </message>
    <message>
        <source>This store holds only shard %1 of %2.</source>
        <translation>이 저장소에는 샤드 %2개 중 %1번만 있습니다.</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>열기…</translation>
    </message>
    <message>
        <source>Open a study or store…</source>
        <translation>스터디나 저장소 열기…</translation>
    </message>
    <message>
        <source>Save as a study…</source>
        <translation>스터디로 저장…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>내보내기…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>정지</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>지표</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>차트</translation>
    </message>
    <message>
        <source>First factor</source>
        <translation>첫째 요인</translation>
    </message>
    <message>
        <source>Second factor</source>
        <translation>둘째 요인</translation>
    </message>
    <message>
        <source>All designs. Enter opens a design.</source>
        <translation>모든 설계. Enter 키로 설계를 엽니다.</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>곡선</translation>
    </message>
    <message>
        <source>Heat map</source>
        <translation>히트맵</translation>
    </message>
    <message>
        <source>Tornado chart</source>
        <translation>토네이도 차트</translation>
    </message>
    <message>
        <source>by %1</source>
        <translation>첫째 요인: %1</translation>
    </message>
    <message>
        <source>and by %1</source>
        <translation>둘째 요인: %1</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1에 저장했습니다.</translation>
    </message>
    <message>
        <source>Back to the results</source>
        <translation>결과로 돌아가기</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>예제</translation>
    </message>
    <message>
        <source>Unsaved study</source>
        <translation>저장하지 않은 스터디</translation>
    </message>
    <message>
        <source>The results of “%1” have not been exported, and will be lost.</source>
        <translation>“%1”의 결과를 내보내지 않았습니다. 계속하면 결과가 사라집니다.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>버리기</translation>
    </message>
    <message>
        <source>These figures are from nines %1, and may be outdated.</source>
        <translation>nines %1에서 계산한 값이므로 지금과 다를 수 있습니다.</translation>
    </message>
    <message>
        <source>New study varies one input of the open design, and draws the curve. Or click an example to run it.</source>
        <translation>새 스터디는 열린 설계의 입력 하나를 바꿔 가며 곡선을 그립니다. 예제를 클릭해 실행해도 됩니다.</translation>
    </message>
    <message>
        <source>New study…</source>
        <translation>새 스터디…</translation>
    </message>
    <message>
        <source>Run again…</source>
        <translation>다시 실행…</translation>
    </message>
    <message>
        <source>The open design has changed. These figures are of the earlier one.</source>
        <translation>열려 있는 설계가 바뀌었습니다. 이 수치는 이전 설계의 것입니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::StudyTableModel</name>
    <message>
        <source>invalid</source>
        <translation>유효하지 않음</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>현재까지 %1</translation>
    </message>
    <message>
        <source>Confidence interval</source>
        <translation>신뢰 구간</translation>
    </message>
</context>
<context>
    <name>nines::gui::TimePanel</name>
    <message>
        <source>Previous event</source>
        <translation>이전 이벤트로</translation>
    </message>
    <message>
        <source>Play or pause</source>
        <translation>재생 또는 일시 정지</translation>
    </message>
    <message>
        <source>Next event</source>
        <translation>다음 이벤트로</translation>
    </message>
    <message>
        <source>Random failures</source>
        <translation>무작위 고장</translation>
    </message>
    <message>
        <source>Starts again, with parts that also fail by themselves</source>
        <translation>장비가 저절로도 고장 나게 하여 처음부터 시작합니다</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>속도</translation>
    </message>
    <message>
        <source>Auto speed</source>
        <translation>자동 속도</translation>
    </message>
    <message>
        <source>Real time</source>
        <translation>실시간</translation>
    </message>
    <message>
        <source>%1 per second</source>
        <translation>1초에 %1</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Before your fix</source>
        <translation>고치기 전</translation>
    </message>
    <message>
        <source>After your fix</source>
        <translation>고친 후</translation>
    </message>
    <message>
        <source>Requests served and failed</source>
        <translation>처리된 요청과 실패한 요청</translation>
    </message>
    <message>
        <source>Save the drawing…</source>
        <translation>구성도 저장…</translation>
    </message>
    <message>
        <source>Save the chart…</source>
        <translation>차트 저장…</translation>
    </message>
    <message>
        <source>%1 after %2</source>
        <translation>%2 후 %1</translation>
    </message>
    <message>
        <source>%1 · paused</source>
        <translation>%1 · 일시 정지</translation>
    </message>
    <message>
        <source>%1 · %2 × real time</source>
        <translation>%1 · %2배속</translation>
    </message>
</context>
<context>
    <name>nines::gui::TrafficChart</name>
    <message>
        <source>%1 failed</source>
        <translation>%1건 실패</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>중단</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>일부 중단</translation>
    </message>
    <message>
        <source>now</source>
        <translation>지금</translation>
    </message>
    <message>
        <source>%1 until repaired</source>
        <translation>수리할 때까지 %1</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>지금까지 %1</translation>
    </message>
</context>
<context>
    <name>nines::gui::ValueDialog</name>
    <message>
        <source>This is not a valid value. Example: %1</source>
        <translation>올바른 값이 아닙니다. 예: %1</translation>
    </message>
    <message>
        <source>This value cannot be set here. Set it on the Design page.</source>
        <translation>이 값은 여기서 설정할 수 없습니다. 설계 화면에서 설정하세요.</translation>
    </message>
    <message>
        <source>Apply and run</source>
        <translation>적용하고 실행</translation>
    </message>
</context>
<context>
    <name>nines::gui::VersionCards</name>
    <message>
        <source>misses %1</source>
        <translation>%1 미달</translation>
    </message>
    <message>
        <source>History. Enter compares a version with the current one; F2 renames it.</source>
        <translation>변경 기록. Enter는 현재 버전과 비교하고, F2는 이름을 바꿉니다.</translation>
    </message>
</context>
<context>
    <name>nines::gui::Workspace</name>
    <message>
        <source>Library</source>
        <translation>라이브러리</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>실습</translation>
    </message>
    <message>
        <source>The topology has errors. See the Problems panel.</source>
        <translation>토폴로지에 오류가 있습니다. 문제 목록을 확인하세요.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>구매 계획</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>검토</translation>
    </message>
    <message>
        <source>Studies</source>
        <translation>스터디</translation>
    </message>
    <message>
        <source>A study varies the open design. Draw or open one without errors first.</source>
        <translation>스터디는 열린 설계를 바꿔 봅니다. 먼저 오류 없는 설계를 그리거나 여세요.</translation>
    </message>
</context>
<context>
    <name>nines::gui::YamlEditor</name>
    <message>
        <source>Line %1: %2</source>
        <translation>%1행: %2</translation>
    </message>
    <message>
        <source>YAML source of the topology</source>
        <translation>토폴로지의 YAML 텍스트</translation>
    </message>
    <message>
        <source>Find in the text</source>
        <translation>텍스트에서 찾기</translation>
    </message>
</context>
</TS>
