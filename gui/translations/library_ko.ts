<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko_KR" sourcelanguage="en">
 <context>
  <name>Library</name>
  <message>
   <source>about spanning-tree</source>
   <translation>첫 번째 업링크나 루트 스위치가 고장 나면 차단되어 있던 포트가 30초 뒤에 트래픽을 전달하기 시작합니다. 수리가 끝나 원래 경로로 돌아갈 때도 30초 동안 끊깁니다.</translation>
  </message>
  <message>
   <source>Spanning tree with one forwarding and one blocked uplink</source>
   <translation>스패닝 트리, 전달 중인 업링크와 차단된 업링크</translation>
  </message>
  <message>
   <source>about zfs-raidz2</source>
   <translation>한 vdev에서 디스크 세 개를 동시에 잃으면 풀 전체가 유실됩니다. 디스크가 서로 독립적으로 고장 난다면 매우 드문 일이고, 중단 시간은 거의 모두 서버에서 나옵니다.</translation>
  </message>
  <message>
   <source>ZFS pool with two RAID-Z2 vdevs</source>
   <translation>RAID-Z2 vdev 두 개로 구성한 ZFS 풀</translation>
  </message>
  <message>
   <source>about galera-cluster</source>
   <translation>노드가 고장 날 때마다 그 노드를 제외할 때까지 쓰기가 5초 멈춥니다. 쿼럼은 마지막으로 확인된 구성원의 과반이므로, 두 번째 노드가 고장 나면 그 노드가 돌아오거나 운영자가 부트스트랩할 때까지 클러스터가 중단됩니다. gcache 보존 기간보다 오래 중단된 노드는 전체 상태 전송(SST)이 필요합니다.</translation>
  </message>
  <message>
   <source>Galera cluster with three nodes</source>
   <translation>노드 세 대의 Galera 클러스터</translation>
  </message>
  <message>
   <source>about pacemaker-drbd</source>
   <translation>Pacemaker는 고장 난 서버를 펜싱한 뒤에야 다른 서버를 승격합니다. 먼저 IPMI를 시도하는데, IPMI는 서버와 함께 전원을 잃습니다. 그러면 타임아웃 뒤에 PDU로 펜싱합니다.</translation>
  </message>
  <message>
   <source>Pacemaker with DRBD and two levels of fencing</source>
   <translation>Pacemaker와 DRBD, 2단계 펜싱</translation>
  </message>
  <message>
   <source>about sql-server-always-on</source>
   <translation>주 사이트의 동기 커밋 복제본 두 개는 쓰기 유실 없이 자동으로 장애 조치됩니다. 다른 사이트의 비동기 커밋 복제본은 운영자가 강제로 장애 조치해야 하며, 한 시간이 걸리고 마지막 쓰기가 유실됩니다.</translation>
  </message>
  <message>
   <source>SQL Server availability group with a disaster recovery replica</source>
   <translation>재해 복구 복제본이 있는 SQL Server 가용성 그룹</translation>
  </message>
  <message>
   <source>about rds-multi-az</source>
   <translation>프라이머리나 그 가용 영역에 장애가 나면 데이터베이스가 1~2분 중단되지만 쓰기는 유실되지 않습니다. 운영 체제 패치 때도 장애 조치가 일어납니다. 중단 시간의 대부분은 패치와 드문 리전 장애에서 나옵니다.</translation>
  </message>
  <message>
   <source>Amazon RDS Multi-AZ, a primary and a standby in two zones</source>
   <translation>Amazon RDS 다중 AZ, 가용 영역 두 곳의 프라이머리와 스탠바이</translation>
  </message>
  <message>
   <source>about vsphere-ha</source>
   <translation>호스트가 고장 나면 그 VM이 다른 호스트에서 부팅하므로, 데이터베이스는 수리가 끝날 때까지가 아니라 2분 정도만 중단됩니다. 자원이 부족하면 데이터베이스를 먼저 재시작합니다. 안티 어피니티 규칙이 웹 서버 두 대를 서로 다른 호스트에 둡니다.</translation>
  </message>
  <message>
   <source>vSphere HA, four virtual machines on three hosts</source>
   <translation>vSphere HA, 호스트 세 대의 VM 네 개</translation>
  </message>
  <message>
   <source>about ups-and-generator</source>
   <translation>배터리는 10분 동안 버티며 발전기가 기동할 때까지 전원을 공급합니다. 발전기가 기동에 실패하거나, 운전 중 고장 나거나, 48시간 뒤 연료가 떨어지면 전산실 전원이 끊깁니다. UPS 자체는 단일 장애점입니다.</translation>
  </message>
  <message>
   <source>Mains power with a UPS and a generator</source>
   <translation>상용 전원, UPS, 발전기</translation>
  </message>
  <message>
   <source>Other</source>
   <translation>기타</translation>
  </message>
  <message>
   <source>Operations and recovery</source>
   <translation>운영과 복구</translation>
  </message>
  <message>
   <source>Maintenance and deployments</source>
   <translation>계획된 작업과 배포</translation>
  </message>
  <message>
   <source>Cloud</source>
   <translation>클라우드</translation>
  </message>
  <message>
   <source>Kubernetes</source>
   <translation>Kubernetes</translation>
  </message>
  <message>
   <source>Capacity and overload</source>
   <translation>용량과 과부하</translation>
  </message>
  <message>
   <source>Networks and failure domains</source>
   <translation>네트워크와 장애 도메인</translation>
  </message>
  <message>
   <source>Storage</source>
   <translation>스토리지</translation>
  </message>
  <message>
   <source>Quorum</source>
   <translation>쿼럼</translation>
  </message>
  <message>
   <source>Replication</source>
   <translation>복제</translation>
  </message>
  <message>
   <source>Failover and load balancing</source>
   <translation>장애 조치와 로드 밸런싱</translation>
  </message>
  <message>
   <source>Basics</source>
   <translation>기초</translation>
  </message>
  <message>
   <source>about aws-managed-services</source>
   <translation>가용 영역 세 곳에 걸친 SaaS입니다. ALB, 애플리케이션 인스턴스, ElastiCache, RDS Multi-AZ를 쓰고, 결제에는 SQS와 외부 결제 API도 필요합니다. 인스턴스 하나나 가용 영역 한 곳이 고장 나도 복구되지만, 리전, ALB, SQS, 결제 API는 단일 장애점입니다. 결제 서비스의 중단 시간은 대부분 결제 API 때문입니다. 가정한 수치는 실제 데이터로 바꾸세요.</translation>
  </message>
  <message>
   <source>SaaS on AWS managed services in three availability zones</source>
   <translation>가용 영역 3곳에서 AWS 관리형 서비스로 구성한 SaaS</translation>
  </message>
  <message>
   <source>about checkout</source>
   <translation>처음 시작할 때 고쳐 쓰는 예제입니다. 로드 밸런서 한 대와 비동기 복제본이 있는 데이터베이스로 구성됩니다. 로드 밸런서는 단일 장애점이고, 데이터베이스는 장애 조치 때마다 마지막 쓰기가 유실됩니다.</translation>
  </message>
  <message>
   <source>Checkout service with a load balancer and a replicated database</source>
   <translation>로드 밸런서와 복제 데이터베이스로 구성한 결제 서비스</translation>
  </message>
  <message>
   <source>Time from the start of a simulation run until the new members are requested. They begin serving after the `start` delay.</source>
   <translation>실행 시작부터 구성원을 주문할 때까지의 시간. 구성원은 `start`가 지난 뒤 요청을 처리합니다.</translation>
  </message>
  <message>
   <source>Planned expansions: times at which the minimum number of members increases, regardless of load.</source>
   <translation>부하와 관계없이 구성원 수 하한이 늘어나는 시점.</translation>
  </message>
  <message>
   <source>Two servers patched one at a time</source>
   <translation>번갈아 패치하는 서버 2대</translation>
  </message>
  <message>
   <source>about patched-in-turn</source>
   <translation>한 달에 한 번 일요일 밤에 서버를 한 대씩 패치합니다. 로드 밸런서가 미리 통보받으므로 실패하는 요청은 없지만, 15분 동안은 남은 서버가 단일 장애점입니다.</translation>
  </message>
  <message>
   <source>Two servers, active-active</source>
   <translation>서버 2대, 액티브-액티브</translation>
  </message>
  <message>
   <source>about active-active</source>
   <translation>서버 두 대가 함께 요청을 처리합니다. 한 대가 고장 나면 감지할 때까지 몇 초 동안 요청의 절반이 실패합니다. 그 뒤에는 남은 한 대가 모든 요청을 처리해야 하므로 응답 시간이 길어집니다. active-standby와 비교하세요.</translation>
  </message>
  <message>
   <source>Two servers, active-standby</source>
   <translation>서버 2대, 액티브-스탠바이</translation>
  </message>
  <message>
   <source>about active-standby</source>
   <translation>active-active의 두 서버 가운데 한 대는 요청을 처리하고 한 대는 대기합니다. 활성 서버가 고장 나면 감지하고 인계할 때까지 모든 요청이 실패하고, 대기 서버가 고장 나면 요청에는 영향이 없습니다.</translation>
  </message>
  <message>
   <source>N+1 servers with a daily load profile</source>
   <translation>하루 동안 변하는 부하와 서버 N+1대</translation>
  </message>
  <message>
   <source>about capacity-n-plus-1</source>
   <translation>피크 시간에 꼭 필요한 수보다 서버가 한 대 많습니다. 피크 시간에 고장이 났을 때 여유 서버 한 대의 효과를 보여 줍니다.</translation>
  </message>
  <message>
   <source>N+2 servers with a daily load profile</source>
   <translation>하루 동안 변하는 부하와 서버 N+2대</translation>
  </message>
  <message>
   <source>about capacity-n-plus-2</source>
   <translation>capacity-n-plus-1에 서버를 한 대 더합니다. 두 번째 여유 서버도 첫 번째만큼 효과가 있는지 비교하세요.</translation>
  </message>
  <message>
   <source>Cassandra, three replicas in three racks, consistency level ONE</source>
   <translation>Cassandra, 랙 3개에 복제본 3개, ONE</translation>
  </message>
  <message>
   <source>about cassandra-one</source>
   <translation>복제본 하나만 응답하면 됩니다. 가용성은 매우 높지만 오래된 값을 읽을 수 있고, 복제본 하나에만 저장된 쓰기는 그 디스크가 고장 나면 유실됩니다.</translation>
  </message>
  <message>
   <source>Cassandra, three replicas in three racks, consistency level QUORUM</source>
   <translation>Cassandra, 랙 3개에 복제본 3개, QUORUM</translation>
  </message>
  <message>
   <source>about cassandra-quorum</source>
   <translation>리더 없이 과반이 응답해야 합니다. 읽기와 쓰기의 과반이 겹치므로 오래된 값을 읽지 않습니다.</translation>
  </message>
  <message>
   <source>Ceph, three replicas and 4+2 erasure coding</source>
   <translation>Ceph, 복제본 3개와 4+2</translation>
  </message>
  <message>
   <source>about ceph-pools</source>
   <translation>각각 전용 디스크를 쓰는 복제 풀과 이레이저 코딩 풀입니다. 데이터 보호에 드는 용량이 3배와 1.5배로 다르다는 것을 보여 줍니다.</translation>
  </message>
  <message>
   <source>Two servers, failover after one failed health check</source>
   <translation>서버 2대, 헬스 체크 1회 실패 후 장애 조치</translation>
  </message>
  <message>
   <source>about checks-hasty</source>
   <translation>헬스 체크가 한 번만 실패해도 서비스를 옮깁니다. 고장은 빨리 감지하지만, 오탐이 날 때마다 필요 없는 인계가 일어납니다. checks-patient와 비교하세요.</translation>
  </message>
  <message>
   <source>Two servers, failover after three failed health checks</source>
   <translation>서버 2대, 헬스 체크 3회 실패 후 장애 조치</translation>
  </message>
  <message>
   <source>about checks-patient</source>
   <translation>헬스 체크가 잇달아 세 번 실패해야 서비스를 옮깁니다. 2초 늦게 감지하는 대신 필요 없는 인계가 없습니다.</translation>
  </message>
  <message>
   <source>A data centre and a cold site</source>
   <translation>데이터 센터와 콜드 사이트</translation>
  </message>
  <message>
   <source>about cold-site</source>
   <translation>꺼 둔 예비 사이트를 사람이 켜서 서비스를 이어받습니다. 복구 시간과 복구 시점이 얼마나 되는지 보여 줍니다.</translation>
  </message>
  <message>
   <source>Four active nodes, one cold spare, one repair crew</source>
   <translation>노드 4대 필요, 콜드 예비 노드 1대, 수리 인력 1조</translation>
  </message>
  <message>
   <source>about cold-spare</source>
   <translation>꺼 둔 예비 노드는 노후화되지 않습니다. 수리 인력이 한 조뿐이라 수리는 차례를 기다립니다.</translation>
  </message>
  <message>
   <source>Two sites with DNS failover</source>
   <translation>DNS로 장애 조치하는 사이트 2곳</translation>
  </message>
  <message>
   <source>about dns-two-sites</source>
   <translation>DNS로 클라이언트를 다른 사이트로 보냅니다. 장애 조치에 걸리는 시간은 DNS 응답이 캐시에 남는 시간에 달려 있습니다.</translation>
  </message>
  <message>
   <source>etcd, five members</source>
   <translation>etcd, 구성원 5개</translation>
  </message>
  <message>
   <source>about etcd-five</source>
   <translation>구성원 두 개가 고장 나도 됩니다. 이중 고장은 문제가 되지 않지만 리더 선출 횟수는 그대로입니다. 고장 날 리더는 언제나 하나이기 때문입니다.</translation>
  </message>
  <message>
   <source>etcd, three members</source>
   <translation>etcd, 구성원 3개</translation>
  </message>
  <message>
   <source>about etcd-three</source>
   <translation>과반인 구성원 두 개가 쓰기를 저장해야 합니다. 팔로어가 고장 나도 쓰기에는 영향이 없고, 리더가 고장 나면 새 리더를 선출하는 동안 중단되며, 두 개가 고장 나면 수리할 때까지 중단됩니다.</translation>
  </message>
  <message>
   <source>GlusterFS, replica 3</source>
   <translation>GlusterFS, 복제본 3개</translation>
  </message>
  <message>
   <source>about glusterfs-replica</source>
   <translation>파일의 복제본 세 개 가운데 과반이 있어야 쓸 수 있습니다. 돌아온 복제본은 빠진 데이터를 채웁니다.</translation>
  </message>
  <message>
   <source>HAProxy in front of a database and a backup server</source>
   <translation>데이터베이스와 예비 서버 앞의 HAProxy</translation>
  </message>
  <message>
   <source>about haproxy-backup-database</source>
   <translation>로드 밸런서의 backup 서버가 받은 쓰기는 원래 서버가 돌아올 때 유실됩니다.</translation>
  </message>
  <message>
   <source>HAProxy and keepalived in front of four web servers</source>
   <translation>웹 서버 4대 앞의 HAProxy와 keepalived</translation>
  </message>
  <message>
   <source>about haproxy-keepalived</source>
   <translation>로드 밸런서 두 대가 VRRP로 주소 하나를 함께 씁니다. 데몬이 죽으면 어떻게 마스터가 둘이 되는지도 보여 줍니다.</translation>
  </message>
  <message>
   <source>HDFS, three replicas and two NameNodes</source>
   <translation>HDFS, 네임 노드 2대 뒤의 복제본 3개</translation>
  </message>
  <message>
   <source>about hdfs-three-copies</source>
   <translation>데이터의 복제본은 세 개이지만 요청 경로는 네임 노드를 지납니다. 실제 중단 원인이 무엇인지 확인하세요.</translation>
  </message>
  <message>
   <source>A permanent increase of `min` at a given time, such as servers bought on a planned date.</source>
   <translation>어느 시점부터 모든 시간대에 적용하는 더 큰 `min`. 정해진 날짜에 구매하는 구성원을 나타냅니다.</translation>
  </message>
  <message>
   <source>Kafka partition, acks=all, min.insync.replicas=2</source>
   <translation>Kafka 파티션, acks=all, min.insync.replicas=2</translation>
  </message>
  <message>
   <source>about kafka-min-insync</source>
   <translation>복제본 두 개가 저장해야 쓰기가 승인됩니다. 하나만 남으면 쓰기를 거부하므로 유실이 없습니다.</translation>
  </message>
  <message>
   <source>Kafka topic, twelve partitions on six brokers</source>
   <translation>Kafka 토픽, 브로커 6대에 파티션 12개</translation>
  </message>
  <message>
   <source>about kafka-topic</source>
   <translation>파티션마다 리더가 있고, 모든 파티션이 정상이어야 토픽이 정상입니다. 샤드가 많을수록 하나라도 중단될 확률이 커집니다.</translation>
  </message>
  <message>
   <source>Kafka partition, min.insync.replicas=1, unclean leader election</source>
   <translation>Kafka 파티션, min.insync.replicas=1, 언클린 리더 선출</translation>
  </message>
  <message>
   <source>about kafka-unclean</source>
   <translation>복제본이 하나만 남아도 쓰기를 받고, 뒤처진 복제본도 리더가 됩니다. 가용성이 높아지는 대신 쓰기가 유실됩니다.</translation>
  </message>
  <message>
   <source>Kubernetes Deployment, three pods on three worker nodes</source>
   <translation>Kubernetes, 워커 노드 3대와 파드 3개의 Deployment</translation>
  </message>
  <message>
   <source>about kubernetes-deployment</source>
   <translation>워커 노드가 고장 나면 그 파드는 몇 분 뒤 다른 노드에서 시작합니다. 그동안은 남은 파드가 요청을 처리합니다.</translation>
  </message>
  <message>
   <source>Kubernetes Deployment with one control plane node</source>
   <translation>Kubernetes, 컨트롤 플레인 노드가 1대인 Deployment</translation>
  </message>
  <message>
   <source>about kubernetes-one-control-node</source>
   <translation>컨트롤 노드가 고장 나면 파드를 옮길 수 없습니다. 평소에는 드러나지 않는 의존 관계입니다.</translation>
  </message>
  <message>
   <source>Kubernetes StatefulSet, one pod with a volume</source>
   <translation>Kubernetes, 볼륨이 있는 파드 1개의 StatefulSet</translation>
  </message>
  <message>
   <source>about kubernetes-stateful-set</source>
   <translation>볼륨은 떼어 내고 다시 붙여야 합니다. 하나뿐인 파드의 복구가 왜 오래 걸리는지 보여 줍니다.</translation>
  </message>
  <message>
   <source>Layer-4 switches, web servers and databases with redundant cabling</source>
   <translation>배선을 모두 이중화한 L4 스위치 한 쌍, 웹 서버, 데이터베이스</translation>
  </message>
  <message>
   <source>about l4-switch-pair</source>
   <translation>케이블까지 모두 이중화했습니다. 무엇이 함께 고장 나야 중단되는지 절단 집합에서 확인하세요.</translation>
  </message>
  <message>
   <source>Four memcached servers in front of a database</source>
   <translation>데이터베이스 앞의 memcached 서버 4대</translation>
  </message>
  <message>
   <source>about memcached</source>
   <translation>캐시 서버 한 대가 고장 나면 그 몫의 읽기가 데이터베이스로 몰립니다. 중단이 아니라 과부하를 보여 줍니다.</translation>
  </message>
  <message>
   <source>MongoDB, two members and an arbiter</source>
   <translation>MongoDB, 구성원 2개와 아비터</translation>
  </message>
  <message>
   <source>about mongodb-arbiter</source>
   <translation>아비터는 투표만 하고 데이터는 저장하지 않습니다. 구성원 하나가 빠진 동안 받은 쓰기가 어떻게 되는지 확인하세요.</translation>
  </message>
  <message>
   <source>MongoDB replica set, write concern majority</source>
   <translation>MongoDB 복제 집합, 과반 쓰기</translation>
  </message>
  <message>
   <source>about mongodb-replica-set</source>
   <translation>과반이 저장해야 쓰기가 승인됩니다. 새 리더를 선출하는 동안 중단되지만 승인된 쓰기는 유실되지 않습니다.</translation>
  </message>
  <message>
   <source>MySQL, asynchronous replication, manual failover</source>
   <translation>MySQL, 비동기 복제, 수동 장애 조치</translation>
  </message>
  <message>
   <source>about mysql-asynchronous</source>
   <translation>복제본을 두는 것만으로 얻는 효과를 보여 줍니다. 사람이 와야 하므로 중단 시간은 조금만 줄고, 보내지 않은 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>MySQL, semi-synchronous replication, manual failover</source>
   <translation>MySQL, 반동기 복제, 수동 장애 조치</translation>
  </message>
  <message>
   <source>about mysql-semi-synchronous</source>
   <translation>복제본 하나가 저장하거나 10초가 지나면 쓰기가 승인됩니다. 이 타임아웃은 대기와 유실 사이의 선택입니다.</translation>
  </message>
  <message>
   <source>Three active servers with one shared standby</source>
   <translation>서버 3대에 대기 서버 1대</translation>
  </message>
  <message>
   <source>about n-plus-one-standby</source>
   <translation>서버 세 대가 대기 서버 한 대를 함께 씁니다. 두 대의 고장이 겹치는 일이 얼마나 드문지 확인하세요.</translation>
  </message>
  <message>
   <source>NGINX in front of three servers, passive health checks</source>
   <translation>서버 3대 앞의 NGINX, 패시브 헬스 체크</translation>
  </message>
  <message>
   <source>about nginx-passive</source>
   <translation>실패한 요청으로 고장을 감지합니다. 그 요청을 보낸 사용자는 기다리거나 오류를 받습니다.</translation>
  </message>
  <message>
   <source>One server, a single point of failure</source>
   <translation>서버 1대, 단일 장애점</translation>
  </message>
  <message>
   <source>about one-server</source>
   <translation>서버 한 대뿐이고 예비 서버가 없습니다. 고장 모드마다 가용성은 MTTF / (MTTF + MTTR)이므로, 고장을 줄이거나 수리를 빨리해야만 높일 수 있습니다.</translation>
  </message>
  <message>
   <source>Order queue in front of a database</source>
   <translation>데이터베이스 앞의 주문 큐</translation>
  </message>
  <message>
   <source>about order-queue</source>
   <translation>큐가 쓰기를 먼저 받아 둡니다. 데이터베이스가 중단되어도 주문은 계속 받고, 밀린 주문은 나중에 처리합니다.</translation>
  </message>
  <message>
   <source>PostgreSQL hot standby, asynchronous replication, manual failover</source>
   <translation>PostgreSQL 핫 스탠바이, 비동기, 수동 승격</translation>
  </message>
  <message>
   <source>about postgresql-hot-standby</source>
   <translation>사람이 승격할 때까지 기다려야 하고, 보내지 않은 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>PostgreSQL with Patroni, synchronous mode</source>
   <translation>Patroni로 관리하는 PostgreSQL, 동기 모드</translation>
  </message>
  <message>
   <source>about postgresql-patroni</source>
   <translation>자동 승격과 동기 복제를 씁니다. 대기와 유실을 어떻게 맞바꾸는지 보여 줍니다.</translation>
  </message>
  <message>
   <source>RabbitMQ with pause_minority in three data centres</source>
   <translation>소수 쪽을 일시 정지하는 RabbitMQ, 데이터 센터 3곳</translation>
  </message>
  <message>
   <source>about rabbitmq-pause-minority</source>
   <translation>스플릿 브레인을 막는 규칙에도 비용이 듭니다. 회선 하나만 끊겨도 브로커 2~4대가 정지합니다.</translation>
  </message>
  <message>
   <source>RabbitMQ quorum queue on three brokers</source>
   <translation>브로커 3대의 RabbitMQ 쿼럼 큐</translation>
  </message>
  <message>
   <source>about rabbitmq-quorum-queue</source>
   <translation>큐의 메시지를 과반의 브로커가 저장합니다. 브로커 한 대가 고장 나도 메시지는 남습니다.</translation>
  </message>
  <message>
   <source>RAID-1, two mirrored disks</source>
   <translation>RAID-1, 미러 디스크 2개</translation>
  </message>
  <message>
   <source>about raid-1</source>
   <translation>디스크 하나가 고장 나서 재구성하는 동안이 위험합니다. 교과서의 공식과 비교해 보세요.</translation>
  </message>
  <message>
   <source>RAID-5 with eight disks</source>
   <translation>디스크 8개의 RAID-5</translation>
  </message>
  <message>
   <source>about raid-5</source>
   <translation>디스크 한 개의 고장까지 견딥니다. 디스크가 크면 재구성이 오래 걸리고, 그동안 읽기 오류가 한 번만 나도 데이터가 모두 유실됩니다.</translation>
  </message>
  <message>
   <source>RAID-6 with eight disks</source>
   <translation>디스크 8개의 RAID-6</translation>
  </message>
  <message>
   <source>about raid-6</source>
   <translation>디스크 두 개의 고장까지 견딥니다. RAID-5보다 재구성 위험이 얼마나 줄어드는지 비교하세요.</translation>
  </message>
  <message>
   <source>Redis Cluster, three shards with one replica each</source>
   <translation>Redis Cluster, 노드 2대짜리 샤드 3개</translation>
  </message>
  <message>
   <source>about redis-cluster</source>
   <translation>키가 샤드에 나뉘어 있고, 마스터의 과반이 남아 있을 때만 복제본이 승격됩니다. 그래서 마스터 세 개 가운데 두 개가 있는 서버는 단일 장애점입니다.</translation>
  </message>
  <message>
   <source>Redis in two server rooms, with min-replicas-to-write</source>
   <translation>전산실 2곳의 Redis, min-replicas-to-write</translation>
  </message>
  <message>
   <source>about redis-min-replicas</source>
   <translation>복제본과 연결이 끊긴 마스터는 쓰기를 받지 않습니다. 그래서 스플릿 브레인 때 유실되는 쓰기가 줄어듭니다.</translation>
  </message>
  <message>
   <source>Redis with Sentinel</source>
   <translation>Sentinel을 쓰는 Redis</translation>
  </message>
  <message>
   <source>about redis-sentinel</source>
   <translation>Sentinel의 과반이 승격을 정합니다. 연결이 끊긴 이전 마스터가 받은 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>Object storage with cross-region replication</source>
   <translation>다른 리전에 복제되는 객체</translation>
  </message>
  <message>
   <source>about s3-cross-region</source>
   <translation>리전 하나를 통째로 잃는 일에 대비합니다. 복제 지연이 곧 복구 시점입니다.</translation>
  </message>
  <message>
   <source>Two sites that share one storage array</source>
   <translation>스토리지 어레이 1대를 함께 쓰는 사이트 2곳</translation>
  </message>
  <message>
   <source>about san-hidden-spof</source>
   <translation>구성도에서는 모두 이중화했지만 디스크 어레이는 하나입니다. 숨은 단일 장애점을 찾으세요.</translation>
  </message>
  <message>
   <source>Split brain between two server rooms with a single link and no fencing</source>
   <translation>스플릿 브레인: 전산실 2곳, 트렁크 1개, 펜싱 없음</translation>
  </message>
  <message>
   <source>about split-brain</source>
   <translation>트렁크가 끊어지면 두 서버가 모두 활성이 됩니다. fencing이나 witness를 넣고 다시 확인하세요. 데이터가 서로 어긋나는 동안에도 가용성은 정상으로 보입니다.</translation>
  </message>
  <message>
   <source>Two servers behind one load balancer, the new single point of failure</source>
   <translation>로드 밸런서 1대 뒤의 서버 2대, 옮겨 간 단일 장애점</translation>
  </message>
  <message>
   <source>about spof-moved</source>
   <translation>단일 장애점이 서버에서 로드 밸런서로 옮겨 갔습니다. one-server와 비교하면 중단 원인의 이름만 바뀌었습니다.</translation>
  </message>
  <message>
   <source>Two clusters of two servers with session replication</source>
   <translation>세션을 복제하는 2대짜리 클러스터 2개</translation>
  </message>
  <message>
   <source>about sticky-clusters</source>
   <translation>세션의 복제본이 같은 클러스터에 있습니다. 두 대가 함께 고장 나야 세션이 유실됩니다.</translation>
  </message>
  <message>
   <source>Four servers with sticky sessions</source>
   <translation>스티키 세션을 쓰는 서버 4대</translation>
  </message>
  <message>
   <source>about sticky-sessions</source>
   <translation>서버 한 대가 고장 나면 서비스는 정상이어도 그 서버의 세션은 유실됩니다.</translation>
  </message>
  <message>
   <source>Three of everything, triple redundancy</source>
   <translation>모두 3개씩, 삼중화</translation>
  </message>
  <message>
   <source>about three-of-everything</source>
   <translation>계층마다 세 개 가운데 두 개가 고장 나도 됩니다. 고장 세 개가 겹치는 일은 10,000년을 시뮬레이션해도 거의 없으므로 희귀 이벤트 표본 추출로 추정합니다.</translation>
  </message>
  <message>
   <source>Three replicas on worker nodes in three zones</source>
   <translation>존 3곳의 워커 노드에 복제본 3개</translation>
  </message>
  <message>
   <source>about three-replicas-across-zones</source>
   <translation>존 한 곳이 중단되어도 복제본 두 개가 남습니다. 여러 존에 분산하는 효과를 보여 줍니다.</translation>
  </message>
  <message>
   <source>Two load balancers and two servers, no single point of failure</source>
   <translation>로드 밸런서 2대와 서버 2대, 단일 장애점 없음</translation>
  </message>
  <message>
   <source>about two-and-two</source>
   <translation>단일 장애점이 없는 가장 작은 구성입니다. 고장이 겹칠 때만 중단됩니다.</translation>
  </message>
  <message>
   <source>Minimum number of members from this stage onwards. Default: all members.</source>
   <translation>이 시점부터의 구성원 수 하한. 기본값: 모든 구성원.</translation>
  </message>
  <message>
   <source>Synchronous replication within a data centre, asynchronous to a second</source>
   <translation>데이터 센터 안은 동기 복제, 센터 사이는 비동기 복제</translation>
  </message>
  <message>
   <source>about two-data-centres</source>
   <translation>가까운 복제본은 쓰기 유실을 막고, 먼 복제본은 재해에 대비합니다.</translation>
  </message>
  <message>
   <source>Redundant paths in two racks, each with two power feeds</source>
   <translation>전원이 2개씩인 랙 2개와 이중 경로</translation>
  </message>
  <message>
   <source>about two-racks-dual-feeds</source>
   <translation>two-racks-shared-power에 전원을 하나 더했습니다. 바뀐 것은 depends_on_any 키 하나뿐이고, 이제 고장이 겹칠 때만 중단됩니다.</translation>
  </message>
  <message>
   <source>Redundant paths in two racks that share one power feed</source>
   <translation>전원 하나를 함께 쓰는 랙 2개와 이중 경로</translation>
  </message>
  <message>
   <source>about two-racks-shared-power</source>
   <translation>모두 이중화했지만 두 랙이 전원 하나를 함께 씁니다. 이중화한 장비가 모두 함께 꺼집니다.</translation>
  </message>
  <message>
   <source>Two regions with two zones each</source>
   <translation>존이 2곳씩인 리전 2곳</translation>
  </message>
  <message>
   <source>about two-regions</source>
   <translation>존과 리전이라는 두 계층의 장애 도메인입니다. 어느 계층이 어떤 고장을 막는지 보여 줍니다.</translation>
  </message>
  <message>
   <source>A database in two sites 60 ms apart, asynchronous replication</source>
   <translation>사이트 2곳의 데이터베이스, 60ms 비동기 복제</translation>
  </message>
  <message>
   <source>about two-sites-asynchronous</source>
   <translation>프라이머리가 저장하면 바로 승인합니다. 쓰기는 빠르고 복제본이 없어도 계속되지만, 장애 조치 때 보내지 않은 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>A database in two sites 60 ms apart, synchronous replication</source>
   <translation>사이트 2곳의 데이터베이스, 60ms 동기 복제</translation>
  </message>
  <message>
   <source>about two-sites-synchronous</source>
   <translation>둘 다 저장해야 쓰기를 승인합니다. 유실은 없지만 쓰기마다 왕복 시간을 기다리고, 하나라도 고장 나면 쓰기를 받지 않습니다.</translation>
  </message>
  <message>
   <source>Web shop in two racks, asynchronous database replica</source>
   <translation>랙 2개의 쇼핑몰, 비동기 데이터베이스 복제본</translation>
  </message>
  <message>
   <source>about web-shop-two-racks</source>
   <translation>장애 조치에 시간 말고 어떤 대가가 있는지 보여 줍니다. 승인했지만 아직 보내지 않은 쓰기가 유실됩니다.</translation>
  </message>
  <message>
   <source>Web shop with redundant load balancers, web servers and databases</source>
   <translation>로드 밸런서, 웹 서버, 데이터베이스를 이중화한 쇼핑몰</translation>
  </message>
  <message>
   <source>about web-shop</source>
   <translation>결과를 읽는 법을 보여 줍니다. 가용성은 몇 나인인지, 얼마나 오래 그리고 자주 중단되는지, 원인은 무엇인지 볼 수 있습니다. 모두 이중화되어 있으므로 고장이 겹칠 때만 중단됩니다.</translation>
  </message>
  <message>
   <source>Weekly deployments, of which one in twenty is bad</source>
   <translation>매주 배포, 20번 중 1번은 잘못된 버전</translation>
  </message>
  <message>
   <source>Weekly deployment with a canary</source>
   <translation>매주 배포, 카나리 먼저</translation>
  </message>
  <message>
   <source>about weekly-releases</source>
   <translation>서버 열 대가 화요일마다 새 버전을 받고, 20번 중 1번은 잘못된 버전입니다. 그 버전을 받은 서버에서는 모든 요청이 실패하고, 누군가 알아채고 되돌릴 때까지 30분이 걸립니다. 실제 서비스는 대개 이런 변경 때문에 중단되며, 서버를 더 두어도 소용이 없습니다. canary-releases와 비교하세요.</translation>
  </message>
  <message>
   <source>about canary-releases</source>
   <translation>weekly-releases와 같지만 서버 열 대 가운데 한 대가 먼저 새 버전을 받고, 15분 동안 매분 오류를 검사합니다. 검사에 다섯 번 실패하면 배포를 되돌립니다. 카나리가 무엇을 막고 무엇을 놓치는지 보여 줍니다. 드문 오류나 몇 시간 뒤에 나타나는 문제는 놓칩니다.</translation>
  </message>
  <message>
   <source>Weekly deployment with faults that appear after two hours</source>
   <translation>매주 배포, 문제는 2시간 뒤에 나타남</translation>
  </message>
  <message>
   <source>about canary-slow-poison</source>
   <translation>canary-releases와 같지만 잘못된 버전에 메모리 누수가 있어 두 시간 뒤에 서버가 고장 납니다. 카나리는 15분만 기다리므로 문제를 감지하지 못합니다. 카나리로는 그동안 일어나는 일만 알 수 있습니다.</translation>
  </message>
  <message>
   <source>Kubernetes worker nodes drained every month</source>
   <translation>달마다 드레인하는 Kubernetes 워커 노드</translation>
  </message>
  <message>
   <source>about kubernetes-drain</source>
   <translation>워커 노드 세 대의 운영 체제를 달마다 한 대씩 업그레이드합니다. 먼저 워커 노드를 드레인하므로 파드는 중단 예산이 허용하는 대로 다른 워커 노드에서 시작합니다. 예산이 없으면 한 워커 노드의 파드가 한꺼번에 빠지고, 파드가 하나도 빠질 수 없는 예산이면 드레인이 끝나지 않습니다.</translation>
  </message>
  <message>
   <source>PostgreSQL, upgraded by a planned switchover</source>
   <translation>계획된 전환으로 업그레이드하는 PostgreSQL</translation>
  </message>
  <message>
   <source>about postgresql-switchover</source>
   <translation>3개월마다 새 버전으로 업그레이드합니다. 프라이머리는 역할을 넘긴 뒤에 업그레이드하므로, 정해진 시간에 30초 동안 쓰기가 중단될 뿐 유실은 없습니다. 장애 조치와 비교하세요.</translation>
  </message>
  <message>
   <source>AWS Auto Scaling group in two availability zones</source>
   <translation>존 2곳에 걸친 AWS Auto Scaling 그룹</translation>
  </message>
  <message>
   <source>about aws-auto-scaling</source>
   <translation>하루의 부하에 따라 인스턴스를 늘리고 줄이며, 고장 난 인스턴스는 새로 만듭니다. 존 한 곳이 중단되면 새 인스턴스가 시작할 때까지 남은 존의 용량이 모자랍니다. 아침이 오기 전에 일정에 따라 열 대를 준비해 둡니다. 그러지 않으면 아침마다 장애가 납니다.</translation>
  </message>
  <message>
   <source>Web shop on Black Friday</source>
   <translation>블랙 프라이데이의 쇼핑몰</translation>
  </message>
  <message>
   <source>about black-friday</source>
   <translation>매달 2%씩 성장하는 쇼핑몰에 11월의 어느 금요일, 다섯 배의 부하가 몰립니다. 한 해의 수치는 좋아 보이지만 그날은 그렇지 않습니다.</translation>
  </message>
  <message>
   <source>Kubernetes with pod and node autoscaling</source>
   <translation>파드와 워커 노드를 오토스케일링하는 Kubernetes</translation>
  </message>
  <message>
   <source>about kubernetes-autoscaling</source>
   <translation>하루의 부하에 따라 파드를 늘리고 줄이며, 파드가 들어갈 자리가 없으면 워커 노드를 추가합니다. 부하가 갑자기 세 배가 되면 첫 파드는 2분 뒤에, 새 워커 노드가 필요한 파드는 5분 뒤에야 도움이 됩니다.</translation>
  </message>
  <message>
   <source>Retry storm after a five-minute flash sale</source>
   <translation>5분의 할인 행사 뒤의 재시도 폭주</translation>
  </message>
  <message>
   <source>about retry-storm</source>
   <translation>할인 행사는 5분이면 끝나지만 쇼핑몰은 한 시간 동안 복구되지 않습니다. 대기열이 너무 길어 모든 응답이 늦고, 응답이 늦을 때마다 요청이 한 건 더 들어옵니다.</translation>
  </message>
  <message>
   <source>Flash sale with load shedding and a retry budget</source>
   <translation>부하 차단과 재시도 예산이 있는 할인 행사</translation>
  </message>
  <message>
   <source>about retry-budget</source>
   <translation>`retry-storm`과 같지만 서버는 오래 기다릴 요청을 바로 거부하고, 클라이언트는 요청 10건 중 1건만 다시 보냅니다. 과부하는 행사와 함께 끝납니다.</translation>
  </message>
  <message>
   <source>etcd with a monthly rolling update</source>
   <translation>매달 롤링 업데이트하는 etcd</translation>
  </message>
  <message>
   <source>about etcd-updated</source>
   <translation>etcd의 구성원이 매달 하나씩 새 버전을 받습니다. 리더는 마지막 차례이고 역할을 먼저 넘기므로 쓰기가 리더 선출을 기다리지 않습니다. 하나가 빠져 있는 동안에는 남은 두 구성원이 모두 단일 장애점입니다.</translation>
  </message>
  <message>
   <source>Database with manual failover by the on-call engineer</source>
   <translation>당직자가 승격하는 데이터베이스</translation>
  </message>
  <message>
   <source>about on-call</source>
   <translation>데이터베이스가 고장 나면 당직자가 복제본을 승격합니다. 경보는 몇 분이면 오지만 누군가 일어나야 하고, 5번 중 1번은 전화를 받지 못합니다. 가장 긴 장애는 밤에 시작됩니다.</translation>
  </message>
  <message>
   <source>Database with automatic failover and an on-call fallback</source>
   <translation>자동 장애 조치하고 실패하면 당직자가 대응하는 데이터베이스</translation>
  </message>
  <message>
   <source>about on-call-automatic</source>
   <translation>`on-call`과 같지만 복제본이 자동으로 이어받습니다. 20번 중 1번은 당직자가 해야 합니다. 자동화가 완벽하지 않아도 야간 호출은 대부분 없어집니다.</translation>
  </message>
  <message>
   <source>Expired certificate</source>
   <translation>만료된 인증서</translation>
  </message>
  <message>
   <source>about expired-certificate</source>
   <translation>서버 네 대가 인증서 하나로 응답합니다. 인증서는 자동으로 갱신되지만, 50번 중 1번은 하루 두 번씩 시도해도 남은 30일 내내 실패하고 아무도 그 메시지를 보지 않습니다. 인증서는 모든 서버에서 한꺼번에 만료됩니다.</translation>
  </message>
  <message>
   <source>Web shop with deployments, patching, human error and load spikes</source>
   <translation>배포, 패치, 사람의 실수, 부하 급증이 있는 쇼핑몰</translation>
  </message>
  <message>
   <source>about web-shop-in-use</source>
   <translation>실제 서비스의 중단 원인을 보여 줍니다. 서버 고장으로 인한 중단은 한 해에 몇 초뿐이고, 나머지는 배포, 부하, 사람 때문입니다.</translation>
  </message>
  <message>
   <source>Backup that is never tested</source>
   <translation>아무도 시험해 보지 않은 백업</translation>
  </message>
  <message>
   <source>about backup-never-tried</source>
   <translation>백업은 마지막 복원으로 확인한 만큼만 믿을 수 있다는 것을 보여 줍니다. 백업은 한동안 비어 있었고, 필요할 때에야 그 사실이 드러납니다.</translation>
  </message>
  <message>
   <source>Backup with a monthly restore test</source>
   <translation>달마다 복원해 보는 백업</translation>
  </message>
  <message>
   <source>about backup-tried</source>
   <translation>복원 훈련의 효과를 보여 줍니다. 같은 실수를 해도 몇 년치가 아니라 며칠치의 쓰기만 유실됩니다.</translation>
  </message>
  <message>
   <source>Database with an on-call team in two time zones</source>
   <translation>데이터베이스와 시간대 2곳의 당직 팀</translation>
  </message>
  <message>
   <source>about on-call-two-zones</source>
   <translation>야간 대응의 비용을 보여 줍니다. 전화를 받는 당직자가 언제나 깨어 있습니다.</translation>
  </message>
  <message>
   <source>Disaster recovery plan with a drill every eight months</source>
   <translation>8개월마다 훈련하는 재해 복구 계획</translation>
  </message>
  <message>
   <source>about disaster-plan</source>
   <translation>복구의 단계를 보여 줍니다. 경보, 당직자 호출, 결정, 예비 사이트 시작, 클라이언트 전환입니다. 재해 4번 중 1번은 계획을 고치느라 하루가 더 걸립니다.</translation>
  </message>
  <message>
   <source>Weekly chaos experiment</source>
   <translation>주마다 하는 카오스 실험</translation>
  </message>
  <message>
   <source>about chaos-experiment</source>
   <translation>실험으로 무엇을 알 수 있고 어떤 비용이 드는지 보여 줍니다. 가설은 대부분 맞고, 틀릴 때마다 실험이 없었으면 나지 않았을 장애가 납니다.</translation>
  </message>
  <message>
   <source>Web site under attack</source>
   <translation>공격받는 사이트</translation>
  </message>
  <message>
   <source>about security-incidents</source>
   <translation>서버는 거의 고장 나지 않지만 공격을 받는 사이트입니다. 침입당한 서버는 격리해 새로 만들고, 키가 유출되면 모두 바꿀 때까지 서비스가 중단되며, 요청이 폭주하기도 합니다. 이중화는 첫 번째 경우에만 도움이 됩니다.</translation>
  </message>
 </context>
 <context>
  <name>Declarations</name>
  <message>
   <source>one of resync or blocks_writes</source>
   <translation>resync, blocks_writes 중 하나</translation>
  </message>
  <message>
   <source>one of required or preferred</source>
   <translation>required, preferred 중 하나</translation>
  </message>
  <message>
   <source>one of galera, group_replication, windows or corosync</source>
   <translation>galera, group_replication, windows, corosync 중 하나</translation>
  </message>
  <message>
   <source>a name or a list of names of components, groups or domains, or {all: […]} or {spread: […]}</source>
   <translation>구성 요소, 그룹, 도메인의 이름 또는 목록, 또는 {all: […]}, {spread: […]}</translation>
  </message>
  <message>
   <source>Time to refill the `ride_through` reserve from empty to full, at a steady rate, while the dependencies are up. Outages in quick succession then add up. Default: the reserve is full again as soon as the dependencies are back.</source>
   <translation>의존 대상이 정상인 동안 `ride_through`의 여유분을 완전히 소진된 상태에서 일정한 속도로 가득 채우는 데 걸리는 시간. 지정하면 잇따른 중단의 소모량이 누적됩니다. 기본값: 의존 대상이 복구되는 즉시 가득 찹니다.</translation>
  </message>
  <message>
   <source>Time for which an outage of the dependencies has no effect: the runtime of a UPS battery, the fuel of a generator, the time until a room overheats, the TTL of a cached answer, or Patroni's `retry_timeout`. Default: an outage has its effect at once.</source>
   <translation>의존 대상이 중단되어도 영향 없이 버티는 시간. 예: UPS 배터리의 백업 시간, 발전기의 연료, 전산실이 과열되기까지의 시간, 캐시된 응답의 TTL, Patroni의 `retry_timeout`. 기본값: 중단되는 즉시 영향을 받습니다.</translation>
  </message>
  <message>
   <source>Whether a planned switchover or failback loses the writes within the replication lag, because the primary stops without waiting for the replica (Kafka with `acks=1`).</source>
   <translation>계획된 전환이나 페일백 때 프라이머리가 복제본을 기다리지 않고 멈추어, 복제 지연만큼의 쓰기가 유실되는지 여부(`acks=1`인 Kafka).</translation>
  </message>
  <message>
   <source>What happens when a replica has missed more writes than `log_retention`. With `resync`, the default, the log discards them and the replica needs a full resynchronisation. With `blocks_writes`, the log keeps them and the primary rejects writes until the replica returns, as with an unlimited PostgreSQL replication slot.</source>
   <translation>복제본이 `log_retention`보다 많은 쓰기를 놓쳤을 때의 동작. `resync`(기본값): 로그가 그 쓰기를 버리므로 복제본을 전체 재동기화해야 합니다. `blocks_writes`: 크기 제한이 없는 PostgreSQL 복제 슬롯처럼 로그를 계속 보존하고, 복제본이 돌아올 때까지 프라이머리가 쓰기를 거부합니다.</translation>
  </message>
  <message>
   <source>Time span of writes that the replication log keeps (PostgreSQL: `wal_keep_size` or `max_slot_wal_keep_size`; MySQL: `binlog_expire_logs_seconds`; Redis: `repl-backlog-size`; MongoDB: the oplog window). A member that has missed more needs a full resynchronisation, whose duration `data` and `resync` set. Default: no limit.</source>
   <translation>복제 로그가 쓰기를 보존하는 기간(PostgreSQL: `wal_keep_size` 또는 `max_slot_wal_keep_size`, MySQL: `binlog_expire_logs_seconds`, Redis: `repl-backlog-size`, MongoDB: oplog 윈도). 이보다 많이 놓친 구성원은 전체 재동기화가 필요하며, 걸리는 시간은 `data`와 `resync`로 정합니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Corosync 3, votequorum: `last_man_standing_window`</source>
   <translation>Corosync 3, votequorum: `last_man_standing_window`</translation>
  </message>
  <message>
   <source>Windows Server 2016: `SameSubnetThreshold` times `SameSubnetDelay`</source>
   <translation>Windows Server 2016: `SameSubnetThreshold`와 `SameSubnetDelay`의 곱</translation>
  </message>
  <message>
   <source>MySQL 8.4: 5 s of detection, plus `group_replication_member_expel_timeout`</source>
   <translation>MySQL 8.4: 감지 5초에 `group_replication_member_expel_timeout`을 더한 값</translation>
  </message>
  <message>
   <source>Galera 4: `evs.suspect_timeout`</source>
   <translation>Galera 4: `evs.suspect_timeout`</translation>
  </message>
  <message>
   <source>Whether exactly half of the votes suffice if they include the first of the last known members.</source>
   <translation>표가 정확히 절반일 때, 마지막으로 확인된 구성원 중 첫 번째가 있는 쪽을 쿼럼으로 인정할지 여부.</translation>
  </message>
  <message>
   <source>Corosync with `last_man_standing`. A member that is shut down also counts until it is expelled.</source>
   <translation>`last_man_standing`을 켠 Corosync. 정상 종료한 구성원도 제외될 때까지는 전체 표 수에 포함됩니다.</translation>
  </message>
  <message>
   <source>Dynamic quorum of Windows Server Failover Clustering. The witness, or else the first member, breaks a tie.</source>
   <translation>Windows Server 장애 조치 클러스터링의 동적 쿼럼. 표가 동수이면 위트니스가, 위트니스가 없으면 첫 번째 구성원이 결정합니다.</translation>
  </message>
  <message>
   <source>MySQL Group Replication (InnoDB Cluster). A member that has restarted can rejoin only a group that has a quorum.</source>
   <translation>MySQL Group Replication(InnoDB Cluster). 재시작한 구성원은 그룹에 쿼럼이 있을 때만 다시 참여할 수 있습니다.</translation>
  </message>
  <message>
   <source>Galera's primary component. There is no leader, and writes pause until a lost member is expelled. A lost quorum returns only with all of the last known members.</source>
   <translation>Galera의 Primary Component. 리더가 없으며, 연결이 끊긴 구성원을 제외할 때까지 쓰기가 멈춥니다. 쿼럼을 잃으면 마지막으로 확인된 구성원이 모두 돌아와야 회복됩니다.</translation>
  </message>
  <message>
   <source>Time from losing contact with a member until the group stops counting its vote. Members that fail within this time fail together.</source>
   <translation>구성원과 연결이 끊긴 뒤 그룹이 그 표를 세지 않게 될 때까지의 시간. 이 시간 안에 고장 난 구성원들은 동시에 고장 난 것으로 봅니다.</translation>
  </message>
  <message>
   <source>Rules by which the group needs only a majority of its last known members, so that it survives failures that come one after another. Default: a majority of all members.</source>
   <translation>마지막으로 확인된 구성원의 과반만 있으면 되도록 하는 규칙. 고장이 차례로 일어나면 그룹이 계속 동작합니다. 기본값: 전체 구성원의 과반.</translation>
  </message>
  <message>
   <source>Whether a drain or a failback moves the component without downtime, as vMotion does. The drain then waits until another host can take the component. Default: false, so the component restarts.</source>
   <translation>드레인이나 페일백 때 vMotion처럼 중단 없이 구성 요소를 옮기는지. 이때 드레인은 옮길 호스트가 생길 때까지 기다립니다. 기본값: false(구성 요소가 재시작됨).</translation>
  </message>
  <message>
   <source>Time from the return of one of the `preferred_hosts` until the component moves back to it. Default: the component does not move back.</source>
   <translation>`preferred_hosts` 가운데 하나가 복구된 뒤 구성 요소가 그 호스트로 돌아갈 때까지의 시간. 기본값: 돌아가지 않습니다.</translation>
  </message>
  <message>
   <source>Hosts, among `hosts`, that the component chooses first (Proxmox HA groups, vSphere "should run on" rules, Kubernetes preferred node affinity).</source>
   <translation>`hosts` 가운데 먼저 선택하는 호스트(Proxmox의 HA 그룹, vSphere의 "should run on" 규칙, Kubernetes의 선호 노드 어피니티).</translation>
  </message>
  <message>
   <source>Whether the component evicts components of lower `priority` if no host can take it, as Kubernetes does by default. Default: false, as in vSphere HA.</source>
   <translation>배치할 호스트가 없을 때 `priority`가 낮은 구성 요소를 내보내는지. Kubernetes는 기본적으로 이렇게 선점합니다. 기본값: vSphere HA처럼 false.</translation>
  </message>
  <message>
   <source>Spreads the component and its peers evenly over hosts or failure domains (Kubernetes `topologySpreadConstraints`: `required` is `DoNotSchedule`, and `preferred` is `ScheduleAnyway`).</source>
   <translation>구성 요소와 `peers`를 호스트나 장애 도메인에 고르게 분산합니다(Kubernetes의 `topologySpreadConstraints`. `required`는 `DoNotSchedule`, `preferred`는 `ScheduleAnyway`에 해당).</translation>
  </message>
  <message>
   <source>Kubernetes: `nodeTaintsPolicy: Ignore`</source>
   <translation>Kubernetes의 기본값 `nodeTaintsPolicy: Ignore`</translation>
  </message>
  <message>
   <source>Whether failed and draining hosts, and their domains, count towards the smallest number of peers. If so, the loss of a zone can leave components waiting although other zones have room.</source>
   <translation>`peers`가 가장 적은 곳을 찾을 때 고장 났거나 드레인 중인 호스트와 그 도메인도 포함하는지. 포함하면 존 하나가 고장 났을 때 다른 존에 여유가 있어도 구성 요소가 대기할 수 있습니다.</translation>
  </message>
  <message>
   <source>Largest allowed difference between the number of peers on the chosen host, or in its domain, and the smallest such number.</source>
   <translation>선택한 호스트나 그 도메인에 있는 `peers`의 수와 가장 적은 곳의 수 사이에 허용되는 최대 차이.</translation>
  </message>
  <message>
   <source>the usual `maxSkew` in the Kubernetes documentation</source>
   <translation>Kubernetes 문서에서 흔히 쓰는 `maxSkew`</translation>
  </message>
  <message>
   <source>Places the component on the same host as one of its peers, or in the same failure domain (Kubernetes `podAffinity`).</source>
   <translation>구성 요소를 `peers` 가운데 하나와 같은 호스트나 장애 도메인에 배치합니다(Kubernetes의 `podAffinity`).</translation>
  </message>
  <message>
   <source>Keeps the component and its peers on different hosts, or in different failure domains (Kubernetes `podAntiAffinity`, vSphere and Proxmox anti-affinity rules). The rule also binds the peers.</source>
   <translation>구성 요소와 `peers`를 서로 다른 호스트나 장애 도메인에 배치합니다(Kubernetes의 `podAntiAffinity`, vSphere와 Proxmox의 안티어피니티 규칙). 이 규칙은 `peers`에도 적용됩니다.</translation>
  </message>
  <message>
   <source>Restart priority: components with a higher number get room on a host first (vSphere HA restart priority, Kubernetes PriorityClass). Default: 0.</source>
   <translation>재시작 우선순위. 값이 큰 구성 요소가 호스트의 자원을 먼저 받습니다(vSphere HA의 재시작 우선순위, Kubernetes의 PriorityClass). 기본값: 0.</translation>
  </message>
  <message>
   <source>The component breaks the rule if no host satisfies it.</source>
   <translation>규칙에 맞는 호스트가 없으면 규칙을 어기고 배치합니다.</translation>
  </message>
  <message>
   <source>The component waits while no host satisfies the rule.</source>
   <translation>규칙에 맞는 호스트가 없으면 구성 요소가 대기합니다.</translation>
  </message>
  <message>
   <source>Hosted components that the rule counts. Default: the component's replicas, whose names differ from its own only in the last number; if there are none, the members of its groups.</source>
   <translation>규칙의 대상이 되는, 호스트에서 실행되는 구성 요소. 기본값: 이름의 마지막 숫자만 다른 복제본. 그런 복제본이 없으면 같은 그룹의 구성원.</translation>
  </message>
  <message>
   <source>Failure domains that the rule compares, such as `zone-*` (Kubernetes: `topologyKey`). Each host must be in exactly one of them. Default: the rule compares hosts.</source>
   <translation>규칙이 비교하는 장애 도메인(예: `zone-*`, Kubernetes의 `topologyKey`). 각 호스트는 이 가운데 정확히 하나에 속해야 합니다. 기본값: 호스트끼리 비교합니다.</translation>
  </message>
  <message>
   <source>Members that never take the virtual IP from a running master, although `preempt` is on (keepalived.conf(5), `nopreempt`).</source>
   <translation>`preempt`가 켜져 있어도 동작 중인 마스터에게서 가상 IP를 가져오지 않는 구성원(keepalived.conf(5), `nopreempt`).</translation>
  </message>
  <message>
   <source>How long a higher-priority member waits before it takes the virtual IP from a running master. It does not wait if there is no master. Default: 0 (keepalived.conf(5), `preempt_delay`).</source>
   <translation>우선순위가 더 높은 구성원이 동작 중인 마스터에게서 가상 IP를 가져오기 전에 기다리는 시간. 마스터가 없으면 기다리지 않습니다. 기본값: 0(keepalived.conf(5), `preempt_delay`).</translation>
  </message>
  <message>
   <source>Weight of the tracking script (keepalived: `weight`). A negative weight is subtracted from the priority while the script fails, and a positive weight is added while it succeeds. The virtual IP moves only if a standby then has a higher priority and `preempt` is on. Default: 0; a failed script releases the virtual IP.</source>
   <translation>추적 스크립트의 가중치(keepalived: `weight`). 음수이면 스크립트가 실패하는 동안 우선순위가 그만큼 낮아지고, 양수이면 성공하는 동안 그만큼 높아집니다. 그 결과 대기 구성원의 우선순위가 더 높고 `preempt`가 켜져 있을 때만 가상 IP가 옮겨집니다. 기본값: 0(스크립트가 실패하면 가상 IP를 반납).</translation>
  </message>
  <message>
   <source>Fence device (STONITH device) that powers this component off, in a group with `fencing`. No standby takes over while the device is down. Name a domain for a device that shares its power, such as IPMI. A list gives fencing levels, which are tried in order. `{all: [a, b]}` is a level that needs both devices. `{spread: ipmi-*}` gives each component of a name range its own device. Default: fencing always works.</source>
   <translation>`fencing`을 쓰는 그룹에서 이 구성 요소의 전원을 끄는 펜스 장치(STONITH 장치). 장치가 중단된 동안에는 대기 구성원이 이어받지 않습니다. IPMI처럼 전원을 공유하는 장치는 도메인 이름으로 지정할 수 있습니다. 목록은 순서대로 시도하는 펜싱 수준입니다. `{all: [a, b]}`는 두 장치가 모두 필요한 수준입니다. `{spread: ipmi-*}`는 이름 범위의 구성 요소마다 장치를 하나씩 배정합니다. 기본값: 펜싱이 항상 성공함.</translation>
  </message>
  <message>
   <source>Time spent on a fencing level that does not work, before the next level in the member's `fenced_by` is tried. Default: 60 s (Pacemaker: `stonith-timeout`).</source>
   <translation>동작하지 않는 펜싱 수준에서 구성원의 `fenced_by`에 있는 다음 수준으로 넘어가기까지 걸리는 시간. 기본값: 60초(Pacemaker: `stonith-timeout`).</translation>
  </message>
  <message>
   <source>Components, groups or failure domains that a failover needs, such as an orchestrator or a cloud control plane. While one is down, the active member keeps serving, but no standby takes over automatically.</source>
   <translation>오케스트레이터나 클라우드 컨트롤 플레인처럼 장애 조치에 필요한 구성 요소, 그룹 또는 장애 도메인. 하나라도 중단되면 활성 구성원은 계속 서비스하지만 대기 구성원이 자동으로 이어받지는 못합니다.</translation>
  </message>
  <message>
   <source>Members that may not take over automatically. Each list takes names, patterns or sets such as `domain:site-b`. Default: any member may take over.</source>
   <translation>자동으로 역할을 이어받을 수 없는 구성원. 각 목록에는 이름, 패턴 또는 `domain:site-b` 같은 집합을 씁니다. 기본값: 모든 구성원이 이어받을 수 있음.</translation>
  </message>
  <message>
   <source>Members that vote, replicate and serve reads, but never lead (Patroni: `nofailover`; Redis: `replica-priority 0`; MongoDB: `priority: 0`).</source>
   <translation>투표, 복제, 읽기 처리는 하지만 리더가 되지는 않는 구성원(Patroni: `nofailover`, Redis: `replica-priority 0`, MongoDB: `priority: 0`).</translation>
  </message>
  <message>
   <source>Members that only an operator promotes, after the `manual_failover` time (SQL Server: `FAILOVER_MODE = MANUAL`). The operator does so only if no other standby is ready.</source>
   <translation>운영자만 승격할 수 있는 구성원. 승격에는 `manual_failover` 시간이 걸립니다(SQL Server: `FAILOVER_MODE = MANUAL`). 운영자는 준비된 다른 대기 구성원이 없을 때만 승격합니다.</translation>
  </message>
  <message>
   <source>deadline</source>
   <translation>드레인 기한</translation>
  </message>
  <message>
   <source>Period to which `down_members` and `down_share` apply (`periodSeconds`). Default: the value of `every`.</source>
   <translation>`down_members`와 `down_share`가 적용되는 기간(`periodSeconds`). 기본값: `every`의 값.</translation>
  </message>
  <message>
   <source>Maximum percentage of the members that scale-in removes in one `down_period`, rounded up. Default: no limit.</source>
   <translation>`down_period` 한 번 동안 줄일 수 있는 구성원의 최대 비율. 구성원 수는 올림합니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Maximum number of members that scale-in removes in one `down_period`, as in Kubernetes' `scaleDown.policies`. If `down_share` allows more members, that limit applies instead. Default: no limit.</source>
   <translation>`down_period` 한 번 동안 줄일 수 있는 최대 구성원 수. Kubernetes의 `scaleDown.policies`에 해당합니다. `down_share`가 더 많이 허용하면 그쪽을 따릅니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Notice period of a spot or preemptible instance. The selected `members` get the notice at once, and stop when it ends, drained or not. `takes` is then the time from the notice until the replacement is ready.</source>
   <translation>스팟 또는 선점형 인스턴스의 사전 통지 시간. 선택된 구성원(`members`)은 동시에 통지를 받고, 이 시간이 지나면 드레인 여부와 관계없이 정지합니다. 이때 `takes`는 통지부터 대체 인스턴스가 준비될 때까지의 시간입니다.</translation>
  </message>
  <message>
   <source>Drain timeout after which the member returns to service and the maintenance waits for its next round, as with `kubectl drain --timeout`.</source>
   <translation>이 시간이 지나면 드레인을 포기하고 구성원을 서비스에 되돌리며, 유지보수는 다음 회차를 기다립니다. `kubectl drain --timeout`에 해당합니다.</translation>
  </message>
  <message>
   <source>Drain timeout after which the member stops anyway, and the components that it still hosts are deleted, as with Karpenter's `terminationGracePeriod`.</source>
   <translation>이 시간이 지나면 드레인이 끝나지 않아도 구성원을 정지하고, 그 위에 남은 구성 요소를 삭제합니다. Karpenter의 `terminationGracePeriod`에 해당합니다.</translation>
  </message>
  <message>
   <source>Time limit for draining a member. Default: a drain waits for as long as a disruption `budget` or a missing standby blocks it.</source>
   <translation>구성원 드레인의 타임아웃. 기본값: 중단 예산(`budget`)에 막히거나 대기 구성원이 없으면 드레인은 계속 기다립니다.</translation>
  </message>
  <message>
   <source>How long a request or connection lasts. Requests in flight fail if they are unfinished when their member stops, at the end of the `grace` period. Default: no request in flight fails.</source>
   <translation>요청이나 연결 하나가 지속되는 시간. `grace`가 지나 구성원이 정지할 때까지 끝나지 않은 요청은 실패합니다. 기본값: 처리 중인 요청은 실패하지 않습니다.</translation>
  </message>
  <message>
   <source>Components, groups or failure domains that the members' health checks test (a deep health check). While one of them is down, the members fail their checks but can still serve requests.</source>
   <translation>구성원의 헬스 체크가 함께 검사하는 구성 요소, 그룹 또는 장애 도메인(딥 헬스 체크). 그중 하나가 중단되면 구성원은 헬스 체크에 실패하지만 요청은 계속 처리할 수 있습니다.</translation>
  </message>
  <message>
   <source>Number or percentage of healthy members below which the load balancer fails open: it ignores the health checks and sends requests to all members. Use `50 %` for Envoy's panic threshold (`healthy_panic_threshold`), and `1` for an AWS ALB, NLB or Route 53. Default: the group never fails open, as in HAProxy and NGINX.</source>
   <translation>정상 구성원의 수나 비율이 이 값보다 작으면 로드 밸런서가 페일 오픈합니다. 즉, 헬스 체크를 무시하고 모든 구성원에게 요청을 보냅니다. Envoy의 패닉 임계값(`healthy_panic_threshold`)은 `50 %`, AWS ALB, NLB, Route 53은 `1`입니다. 기본값: HAProxy나 NGINX처럼 페일 오픈하지 않습니다.</translation>
  </message>
  <message>
   <source>Number of disks in each mirror of level `10`, or in each parity set of level `50` or `60`. The sets are formed in the order of `members`, and `min_healthy` applies to each. Default for level `10`: 2.</source>
   <translation>레벨 `10`의 미러 하나, 또는 레벨 `50`이나 `60`의 패리티 세트 하나에 들어가는 디스크 수. 세트는 `members`의 순서대로 묶이며 `min_healthy`는 세트마다 적용됩니다. 레벨 `10`의 기본값: 2.</translation>
  </message>
  <message>
   <source>A cost that belongs to no component.</source>
   <translation>어느 구성 요소에도 속하지 않는 비용.</translation>
  </message>
  <message>
   <source>Costs that belong to no component, such as a licence or a leased line, by name.</source>
   <translation>라이선스나 전용 회선처럼 어느 구성 요소에도 속하지 않는 비용(이름별).</translation>
  </message>
  <message>
   <source>Cost of each total data loss in a group that a service needs. It is charged in addition to `lost_write`.</source>
   <translation>서비스에 필요한 그룹이 데이터를 모두 잃을 때마다 드는 비용. `lost_write`와 별도로 더해집니다.</translation>
  </message>
  <message>
   <source>Salvage value: what the part is worth at the end of its lifetime.</source>
   <translation>잔존 가치: 내용 연수가 끝났을 때 부품의 가치.</translation>
  </message>
  <message>
   <source>Useful life. The purchase price is depreciated evenly over this time, and the part is then bought again. Default: the planning horizon (`lifetime` under `costs`).</source>
   <translation>내용 연수. 이 기간에 걸쳐 구매 가격을 정액법으로 감가상각하고, 기간이 끝나면 부품을 다시 구매합니다. 기본값: 계획 기간(`costs`의 `lifetime`).</translation>
  </message>
  <message>
   <source>Planning horizon: the period over which costs are added up. It is also the lifetime of every part that does not set its own.</source>
   <translation>계획 기간: 비용을 합산하는 기간. 내용 연수를 따로 정하지 않은 부품의 내용 연수이기도 합니다.</translation>
  </message>
  <message>
   <source>Purchase price, paid once per `lifetime`.</source>
   <translation>구매 가격. `lifetime`마다 한 번 냅니다.</translation>
  </message>
  <message>
   <source>Purchase price of each spare part in `spares`, paid once per `lifetime`.</source>
   <translation>`spares` 하나의 구매 가격. `lifetime`마다 한 번 냅니다.</translation>
  </message>
  <message>
   <source>Number of these components that you already own. Their `buy` price is not charged. With their own `lifetime`, they are replaced when their `age` reaches it. For example, `owned: 2` on `web-[1..4]` covers `web-1` and `web-2`.</source>
   <translation>이 구성 요소 가운데 이미 보유한 수. 그 `buy` 가격은 내지 않습니다. `lifetime`을 따로 정했다면 `age`가 그 값에 이를 때 교체합니다. 예를 들어 `web-[1..4]`의 `owned: 2`는 `web-1`과 `web-2`를 뜻합니다.</translation>
  </message>
  <message>
   <source>Name to show in reports, such as `Edge firewall`. It does not affect results.</source>
   <translation>보고서에 표시할 이름(예: `Edge firewall`). 결과에는 영향을 주지 않습니다.</translation>
  </message>
  <message>
   <source>fails immediately</source>
   <translation>바로 고장 남</translation>
  </message>
  <message>
   <source>Time range within each day. A range that runs past midnight belongs to the day on which it starts.</source>
   <translation>하루 중 시간대. 자정을 넘는 시간대는 시작한 날에 속합니다.</translation>
  </message>
  <message>
   <source>an ideal baseline with no detection delay</source>
   <translation>지연을 비교하는 기준인 이상적인 경우</translation>
  </message>
  <message>
   <source>Failure domains that contain the component. If you give a list, the component is in all of those domains. With `{spread: […]}`, the components of a range such as `web-[1..4]` are assigned to the listed domains round-robin. `spread` also accepts patterns such as `az-*`.</source>
   <translation>구성 요소가 속한 장애 도메인. 목록이면 그 모두에 속합니다. `{spread: […]}`이면 범위의 구성 요소를 도메인에 차례로 나누어 놓습니다. `spread`에는 `az-*` 같은 패턴도 쓸 수 있습니다.</translation>
  </message>
  <message>
   <source>Length of the SLO window, such as `30d` or `90d`. Each simulation run is split into consecutive windows. Every window has its own error budget for `availability` and `requests`. The same window applies to all services. Default: the whole run.</source>
   <translation>`30d`, `90d` 같은 SLO 기간. 실행을 연속된 기간으로 나누고, 기간마다 `availability`와 `requests`의 에러 버짓을 따로 계산합니다. 모든 서비스에 적용됩니다. 기본값: 실행 전체.</translation>
  </message>
  <message>
   <source>Planned maintenance and deployments, such as patches, restarts and rollouts.</source>
   <translation>계획된 작업: 패치, 재시작, 배포.</translation>
  </message>
  <message>
   <source>When the maintenance starts.</source>
   <translation>작업이 시작되는 때.</translation>
  </message>
  <message>
   <source>Day of the week of the first start. With `every: 1d`, this key instead lists the days on which the event occurs. Default: `mon`.</source>
   <translation>처음 시작하는 요일. `every: 1d`와 함께 쓰면 시작하는 요일들입니다. 기본값: `mon`.</translation>
  </message>
  <message>
   <source>Time window for the fault. The fault occurs at the beginning of the window.</source>
   <translation>고장이 일어나는 시간대. 그 시작 시각에 일어납니다.</translation>
  </message>
  <message>
   <source>Maximum random delay (jitter) of the first start. Each run draws its own delay.</source>
   <translation>첫 시작이 무작위로 늦어지는 최대 시간. 실행마다 새로 뽑습니다.</translation>
  </message>
  <message>
   <source>Targets that fail together: components, links, domains or group members.</source>
   <translation>함께 고장 나는 대상: 구성 요소, 링크, 도메인 또는 그룹의 구성원.</translation>
  </message>
  <message>
   <source>Time of the first start when `every` is set, measured from the beginning of the run. Use it instead of `days` and `hours`.</source>
   <translation>실행 시작부터 `every`의 첫 시작까지의 시간. `days`와 `hours` 대신 씁니다.</translation>
  </message>
  <message>
   <source>When the fault starts.</source>
   <translation>고장이 시작되는 때.</translation>
  </message>
  <message>
   <source>a name or a list of names of components, links, domains or groups</source>
   <translation>구성 요소, 링크, 도메인 또는 그룹의 이름이나 이름 목록</translation>
  </message>
  <message>
   <source>a whole number, a percentage or all</source>
   <translation>정수, 백분율 또는 all</translation>
  </message>
  <message>
   <source>Interval between starts. The first start is at the earliest time that matches `days` and `hours`. A simulation run begins on a Monday at 00:00.</source>
   <translation>한 번 시작해서 다음에 시작할 때까지의 시간. 실행은 월요일 00:00에 시작하고, 처음에는 `days`와 `hours`가 처음 맞는 때에 시작합니다.</translation>
  </message>
  <message>
   <source>Mean interval between starts, for an event that occurs at random times. Use it instead of `every`.</source>
   <translation>무작위로 시작할 때의 평균 간격. `every` 대신 씁니다.</translation>
  </message>
  <message>
   <source>Day of the week of the first start.</source>
   <translation>첫 작업의 요일.</translation>
  </message>
  <message>
   <source>the first day of a run</source>
   <translation>실행의 첫날</translation>
  </message>
  <message>
   <source>one of mon, tue, wed, thu, fri, sat or sun</source>
   <translation>mon, tue, wed, thu, fri, sat, sun 가운데 하나</translation>
  </message>
  <message>
   <source>Hours in which `downtime_cost` is charged. With `service_hours`, downtime is charged only during `objectives.service_hours`, and not during the `objectives.maintenance` window. Default: `all_hours`.</source>
   <translation>중단에 `downtime_cost`가 드는 시간대. `service_hours`: 목표의 `service_hours`에만 들고, `maintenance` 시간대에는 들지 않습니다. 기본값: `all_hours`.</translation>
  </message>
  <message>
   <source>Maintenance window. The first member is taken out of service when the window opens. If the window closes before all members are done, the next window begins with the remaining members.</source>
   <translation>구성원을 빼는 시간대. 시작 시각에 첫 구성원이 빠집니다. 차례가 오지 않은 구성원은 다음번에 먼저 작업합니다.</translation>
  </message>
  <message>
   <source>the whole day</source>
   <translation>하루 종일</translation>
  </message>
  <message>
   <source>Targets of the maintenance: group members, components, links or domains. A domain counts as one member, and everything in it goes out of service together.</source>
   <translation>작업할 대상: 그룹의 구성원, 구성 요소, 링크 또는 도메인. 도메인은 구성원 하나로 세며, 그 안의 모든 것과 함께 빠집니다.</translation>
  </message>
  <message>
   <source>How long each member is out of service.</source>
   <translation>구성원이 빠져 있는 시간.</translation>
  </message>
  <message>
   <source>Maximum number or percentage of members that can be out of service at once. A percentage is rounded down, to a minimum of 1.</source>
   <translation>한꺼번에 빠져도 되는 구성원의 수 또는 비율. 내림하되 최소 1입니다.</translation>
  </message>
  <message>
   <source>one at a time, like a Kubernetes StatefulSet</source>
   <translation>Kubernetes의 StatefulSet처럼 하나씩</translation>
  </message>
  <message>
   <source>Whether the maintenance waits for unhealthy members. If `true`, members that are down or still resyncing count towards the limit on unavailable members. If `false`, the maintenance proceeds regardless of the members' health.</source>
   <translation>고장 난 구성원이나 데이터를 아직 다 복구하지 못한 구성원도 빠진 것으로 세어 작업이 기다리는지. `false`이면 구성원의 상태와 관계없이 진행합니다.</translation>
  </message>
  <message>
   <source>Kubernetes, `maxUnavailable`</source>
   <translation>Kubernetes, `maxUnavailable`</translation>
  </message>
  <message>
   <source>Grace period: how long a member keeps serving requests after it is asked to stop.</source>
   <translation>구성원이 정지 통보를 받은 뒤에도 요청에 응답하는 시간.</translation>
  </message>
  <message>
   <source>stops immediately, like a container without `preStop`</source>
   <translation>`preStop`이 없는 컨테이너처럼 바로 정지함</translation>
  </message>
  <message>
   <source>Whether the load balancer is notified in advance and drains the member, as with HAProxy's `drain`. If `false`, the load balancer keeps sending requests until health checks mark the member down.</source>
   <translation>HAProxy의 `drain`처럼 로드 밸런서가 미리 통보받고 그 구성원에 요청을 더 보내지 않는지. `false`이면 헬스 체크로만 감지합니다.</translation>
  </message>
  <message>
   <source>HAProxy Management Guide, `set server … state drain`</source>
   <translation>HAProxy Management Guide, `set server … state drain`</translation>
  </message>
  <message>
   <source>Cost of each repair in this failure mode. Overrides the component's `cost: {repair: …}`.</source>
   <translation>이 모드로 고장 날 때마다 드는 비용. 구성 요소의 `cost: {repair: …}`를 대신합니다.</translation>
  </message>
  <message>
   <source>Costs of the crew.</source>
   <translation>수리 인력에 드는 비용.</translation>
  </message>
  <message>
   <source>Running cost of the crew, such as a support contract or on-call pay.</source>
   <translation>수리 인력의 운영비: 지원 계약, 대기 수당.</translation>
  </message>
  <message>
   <source>Name of the unit of load, if it is not requests. For example, with `unit: machines`, `nines plan` shows a rate of `640/s` as 640 machines.</source>
   <translation>부하가 요청이 아닐 때 세는 대상의 이름. `unit: machines`이면 `nines plan`은 `640/s`를 640 machines로 표시합니다.</translation>
  </message>
  <message>
   <source>Cost of each failed request, so that outages cost more at peak load. It is charged in addition to `downtime_cost`.</source>
   <translation>처리하지 못한 요청 하나의 비용: 부하에 따라 달라지는 중단 손실. `downtime_cost`에 더해집니다.</translation>
  </message>
  <message>
   <source>Cost of each repair: call-out, parts and labour. A failure mode can override it with `repair_cost`.</source>
   <translation>고장 날 때마다 드는 비용: 출장, 부품, 작업. 고장 모드마다 `repair_cost`를 따로 설정할 수 있습니다.</translation>
  </message>
  <message>
   <source>Running cost: power, space, licences, rent.</source>
   <translation>운영 비용: 전력, 공간, 라이선스, 임대료.</translation>
  </message>
  <message>
   <source>Cost of service downtime per unit of time.</source>
   <translation>서비스가 중단된 동안 드는 비용.</translation>
  </message>
  <message>
   <source>Cost of each acknowledged write that is lost.</source>
   <translation>승인된 쓰기 하나가 유실될 때 드는 비용.</translation>
  </message>
  <message>
   <source>Costs of one component.</source>
   <translation>구성 요소 하나에 드는 비용.</translation>
  </message>
  <message>
   <source>Settings that apply to all costs. The prices themselves are set elsewhere: in a component's `cost`, a failure mode's `repair_cost` and a service's `downtime_cost`.</source>
   <translation>모든 가격에 공통인 설정. 가격 자체는 구성 요소의 `cost`, 고장 모드의 `repair_cost`, 서비스의 `downtime_cost`에 적습니다.</translation>
  </message>
  <message>
   <source>an amount of money</source>
   <translation>금액</translation>
  </message>
  <message>
   <source>an amount of money per unit of time</source>
   <translation>시간당 금액</translation>
  </message>
  <message>
   <source>computers are five-year property (Internal Revenue Service, Publication 946)</source>
   <translation>컴퓨터는 5년 자산(미국 국세청 간행물 946)</translation>
  </message>
  <message>
   <source>RAID level. Level `1` (mirroring) survives the loss of all but one disk. Level `5` survives the loss of one disk, and level `6` the loss of two. Levels `10`, `50` and `60` stripe the data over several such sets, and lose it if any one set does.</source>
   <translation>RAID 레벨. 레벨 `1`(미러링)은 디스크가 하나만 남아도 견딥니다. 레벨 `5`는 디스크 하나, 레벨 `6`은 둘의 손실을 견딥니다. 레벨 `10`, `50`, `60`은 이런 세트 여러 개에 데이터를 스트라이핑하며, 세트 하나만 잃어도 데이터가 손실됩니다.</translation>
  </message>
  <message>
   <source>VRRP version: `2` (RFC 3768) or `3` (RFC 5798). The version affects the skew time, an extra wait before a standby takes over. That wait is a fraction of a second in version 2, and a fraction of the advertisement interval in version 3.</source>
   <translation>VRRP 버전. 2(RFC 3768)에서는 스큐 시간이 1초의 일부이고, 3(RFC 5798)에서는 광고 간격의 일부입니다. 스큐 시간은 대기 구성원이 이어받기 전에 추가로 기다리는 시간입니다.</translation>
  </message>
  <message>
   <source>Network layer of the health check. `4`: a TCP connection, which succeeds even if the member hangs or returns errors. `6`: a TLS handshake, which succeeds even if the member returns errors. `7`: a request, which must get a correct response.</source>
   <translation>헬스 체크의 계층. 4: 연결을 받는지 검사합니다(hang 상태이거나 오류로 응답하는 구성원도 통과). 6: TLS 핸드셰이크까지 검사합니다(오류로 응답하는 구성원도 통과). 7: 제대로 응답하는지 검사합니다.</translation>
  </message>
  <message>
   <source>A disk or logical volume. A volume without a network link is treated as directly attached to the components that depend on it.</source>
   <translation>디스크나 논리 볼륨. 링크가 없으면 이를 필요로 하는 구성 요소에 직접 연결됩니다.</translation>
  </message>
  <message>
   <source>A server or instance that runs software and may store data.</source>
   <translation>프로그램을 실행하고 데이터를 저장할 수 있는 서버나 인스턴스.</translation>
  </message>
  <message>
   <source>Type to inherit keys from. Nested maps are merged, and the value `none` removes an inherited key.</source>
   <translation>유형의 이름. 구성 요소는 그 유형의 모든 키를 맵별로 가져오고, 값이 `none`인 키는 제거합니다.</translation>
  </message>
  <message>
   <source>A wide-area network between sites.</source>
   <translation>사이트 사이의 WAN.</translation>
  </message>
  <message>
   <source>A message queue. It acknowledges each write and holds it until the groups behind the queue can accept it. Reads bypass the queue.</source>
   <translation>큐. 쓰기를 승인하고, 뒤의 그룹이 받을 수 있을 때 전달합니다. 읽기는 큐를 지나지 않습니다.</translation>
  </message>
  <message>
   <source>Interval between checks while a member's state is changing: after an up member fails a check, or after a down member passes one (HAProxy: `fastinter`). Default: `interval`.</source>
   <translation>첫 실패 뒤, 또는 제외된 구성원의 첫 성공 뒤의 헬스 체크 간격(`fastinter`). 기본값: `interval`.</translation>
  </message>
  <message>
   <source>How long a member can be down and still get its missed writes through `catch_up` (Cassandra: `max_hint_window`). After a longer outage, the member returns stale data until the next anti-entropy repair (`repair`). Default: no limit.</source>
   <translation>`catch_up`만으로 충분한 최대 부재 시간. 더 오래 빠져 있던 구성원은 `repair`를 기다립니다(Cassandra: `max_hint_window`). 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Time to restore the data from backup. The restore starts once all disks are available.</source>
   <translation>백업에서 복원하는 시간. 모든 디스크가 갖춰진 때부터 시작합니다.</translation>
  </message>
  <message>
   <source>Election timeout. A member that stops hearing from the leader becomes a candidate after a random wait. The wait is between one and two times this value.</source>
   <translation>선출 타임아웃. 리더의 하트비트가 끊긴 구성원은 이 값의 1~2배 사이에서 매번 새로 뽑은 시간이 지나면 후보가 됩니다.</translation>
  </message>
  <message>
   <source>All members serve at the same time and share the requests.</source>
   <translation>모든 구성원이 동시에 자기 몫의 요청을 처리합니다.</translation>
  </message>
  <message>
   <source>All members accept writes and replicate them to each other.</source>
   <translation>모든 구성원이 쓰기를 받고 서로에게 보냅니다.</translation>
  </message>
  <message>
   <source>An undirected network connection between two components.</source>
   <translation>두 구성 요소 사이의 방향 없는 네트워크 링크.</translation>
  </message>
  <message>
   <source>Another type that this type inherits from.</source>
   <translation>이 유형이 확장하는 유형의 이름.</translation>
  </message>
  <message>
   <source>A read cache in front of other groups. Cache misses go to the next group. So do reads of keys that a failed member holds. If the groups behind the cache are down, the service counts as down, although cache hits are still served.</source>
   <translation>캐시. 저장된 읽기에 응답합니다. 나머지 읽기와 고장 난 구성원의 몫은 다음 그룹으로 갑니다. 캐시 뒤의 그룹이 정상이면 서비스도 정상이고, 적중한 읽기는 그 그룹 없이도 처리됩니다.</translation>
  </message>
  <message>
   <source>Components: servers, devices and anything else that can fail, plus the clients.</source>
   <translation>구성 요소: 고장 날 수 있는 모든 것과 클라이언트.</translation>
  </message>
  <message>
   <source>Raft leader election: the first member whose election timeout expires wins.</source>
   <translation>Raft 방식의 리더 선출. 타임아웃이 먼저 끝난 구성원이 리더가 됩니다.</translation>
  </message>
  <message>
   <source>Leader election modelled only by its duration.</source>
   <translation>걸리는 시간만 알려진 리더 선출.</translation>
  </message>
  <message>
   <source>Failures are detected instantly.</source>
   <translation>지연 없는 감지.</translation>
  </message>
  <message>
   <source>Interval between advertisements.</source>
   <translation>VRRP 광고 간격.</translation>
  </message>
  <message>
   <source>Interval between checks.</source>
   <translation>헬스 체크 간격.</translation>
  </message>
  <message>
   <source>Interval between heartbeats.</source>
   <translation>하트비트 간격.</translation>
  </message>
  <message>
   <source>Interval between runs of the tracking script.</source>
   <translation>추적 스크립트의 실행 간격.</translation>
  </message>
  <message>
   <source>Generic monitoring, described only by its detection delays.</source>
   <translation>지연 시간만 알려진 모니터링.</translation>
  </message>
  <message>
   <source>DNS failover: clients switch to another member when the DNS record changes.</source>
   <translation>DNS. 이름에 대한 응답이 바뀌면 클라이언트가 다른 구성원으로 옮겨 갑니다.</translation>
  </message>
  <message>
   <source>Groups: sets of redundant components that provide the same function.</source>
   <translation>그룹: 한 가지 일을 함께 하는 구성 요소.</translation>
  </message>
  <message>
   <source>A failure domain: a set of components that fail together, such as a rack. While the domain is down, its members are unusable. They still age, and their repairs continue. When the domain recovers, each member that has a `restart` time must restart first.</source>
   <translation>장애 도메인: 랙처럼 함께 고장 나는 구성 요소. 도메인이 고장 나면 구성원을 쓸 수 없습니다. 그동안에도 구성원 자체의 노후화와 수리는 계속되고, `restart`가 있는 구성원은 도메인이 복구될 때 재시작합니다.</translation>
  </message>
  <message>
   <source>Failure domains: racks, power feeds, zones.</source>
   <translation>장애 도메인: 랙, 전원, 존.</translation>
  </message>
  <message>
   <source>Members hold replicas of the same data, and a quorum of them must acknowledge each write. The group can have a leader or be leaderless.</source>
   <translation>같은 데이터의 복제본. 정해진 수의 복제본이 쓰기를 승인해야 합니다. 리더는 있어도 되고 없어도 됩니다.</translation>
  </message>
  <message>
   <source>A RAID array or erasure-coded set of disks. A failure mode with `destroys_data` erases a disk. After the repair, that disk is rebuilt from the other disks. If more disks are lost than the RAID level tolerates, the data is unavailable until it is restored from backup.</source>
   <translation>서로의 데이터를 저장하는 디스크. `destroys_data` 고장 모드에서는 구성원의 데이터가 유실되고, 구성원이 돌아오면 나머지 디스크에서 재구성합니다. 레벨이 견디는 수보다 많이 잃으면 복원할 때까지 데이터를 쓸 수 없습니다.</translation>
  </message>
  <message>
   <source>Number of failed requests before a member is taken out of rotation.</source>
   <translation>구성원을 제외할 때까지의 실패한 요청 수.</translation>
  </message>
  <message>
   <source>Number of consecutive failed checks before a member is marked down.</source>
   <translation>구성원을 제외할 때까지 잇달아 실패하는 헬스 체크 횟수.</translation>
  </message>
  <message>
   <source>Number of consecutive script failures before the member releases the virtual IP.</source>
   <translation>구성원이 주소를 내놓을 때까지 잇달아 실패하는 스크립트 실행 횟수.</translation>
  </message>
  <message>
   <source>Failures in time (FIT): number of failures per billion hours of operation. The time to failure is exponentially distributed.</source>
   <translation>가동 10억 시간당 고장 횟수. 고장까지의 시간은 지수 분포입니다.</translation>
  </message>
  <message>
   <source>Scripted faults that occur at set times, in addition to random failures. Useful for tests, teaching and chaos experiments.</source>
   <translation>무작위 고장과 별도로 정해진 시각에 일어나는 고장: 시험, 교육, 카오스 실험용.</translation>
  </message>
  <message>
   <source>A switch: forwards traffic between all components that are linked to it.</source>
   <translation>스위치. 연결된 모든 구성 요소 사이에서 트래픽을 전달합니다.</translation>
  </message>
  <message>
   <source>A router: forwards traffic between networks.</source>
   <translation>라우터. 네트워크 사이에서 트래픽을 전달합니다.</translation>
  </message>
  <message>
   <source>A firewall: forwards the traffic that it permits.</source>
   <translation>방화벽. 허용한 트래픽을 전달합니다.</translation>
  </message>
  <message>
   <source>Operating time until the component fails in this mode, measured from new or from the end of the last repair.</source>
   <translation>새것일 때나 마지막 수리가 끝난 때부터 이 모드로 고장 날 때까지의 가동 시간.</translation>
  </message>
  <message>
   <source>Interval between backups.</source>
   <translation>백업 간격.</translation>
  </message>
  <message>
   <source>Time from the end of a repair until the component is up again. The component does not age during the restart.</source>
   <translation>수리가 끝난 때부터 구성 요소가 다시 정상이 될 때까지의 시간. 그동안은 고장까지의 시간이 흐르지 않습니다.</translation>
  </message>
  <message>
   <source>Time from recovery until monitoring detects that the member is up again.</source>
   <translation>고장이 끝난 때부터 모니터링이 이를 감지할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from a failure until monitoring detects it.</source>
   <translation>고장부터 모니터링이 감지할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from the failure until the DNS record stops pointing to the member. For example, if the record changes after three failed checks 10 s apart, use `uniform(20s 30s)`.</source>
   <translation>고장부터 DNS 이름이 그 구성원을 가리키지 않을 때까지의 시간. 10초 간격의 헬스 체크 3회이면 `uniform(20s 30s)`입니다.</translation>
  </message>
  <message>
   <source>Time from a host failure until the component is evicted and can start on another host.</source>
   <translation>호스트가 고장 난 때부터 구성 요소가 다른 곳에서 시작할 수 있을 때까지의 시간.</translation>
  </message>
  <message>
   <source>What happens if the primary loses its data and restarts before the failure is detected. With `followed`, the replicas copy the empty primary and lose their own data, as in Redis without persistence. The group is then restored from its `backup`. With `replaced`, a replica is promoted once the failure is detected, as in PostgreSQL and MySQL. The default is `followed` if all replication is asynchronous and such a restart is, on average, faster than detection. Otherwise the default is `replaced`.</source>
   <translation>고장이 감지되기 전에 데이터 없이 돌아온 프라이머리를 복제본이 처리하는 방법. `followed`: 프라이머리를 복제해 자기 데이터도 잃습니다. 영속성을 끈 Redis가 그렇습니다. 모든 데이터가 `backup` 시점으로 돌아갑니다. `replaced`: 고장이 감지되면 복제본을 승격합니다(PostgreSQL, MySQL). 기본값: 모든 스트림이 비동기이고 데이터를 잃은 구성원이 평균적으로 고장이 감지되기 전에 돌아오면 `followed`, 아니면 `replaced`.</translation>
  </message>
  <message>
   <source>Which members must agree before a replica of a shard is promoted. With `primaries`, a majority of all the shards' primaries must agree, as in Redis Cluster. A primary that cannot reach that majority stops serving. With `none`, each shard fails over independently, as with Kafka's controller or Redis Sentinel. The default is `primaries` for a group with `detection: heartbeat`, at least three shards and one shard per member, unless it sets `quorum`, `witness` or `fencing`. Otherwise the default is `none`.</source>
   <translation>샤드의 복제본을 승격하기 전에 동의해야 하는 구성원. `primaries`: 모든 샤드의 프라이머리 가운데 과반. 과반과 통신하지 못하는 프라이머리는 정지합니다(Redis Cluster). `none`: 샤드마다 따로 장애 조치를 합니다(Kafka의 컨트롤러, Sentinel). 기본값: `detection: heartbeat`이고 샤드가 3개 이상이며 구성원마다 샤드가 하나이고 `quorum`, `witness`, `fencing`이 없으면 `primaries`, 아니면 `none`.</translation>
  </message>
  <message>
   <source>How the replicas of a key are placed in a leaderless group with `shards`. With `mixed`, the replicas go to any members, in different failure domains where possible. Any two members in different domains then share some keys. This models Cassandra's `NetworkTopologyStrategy` with its default `num_tokens` (16, or 256 before Cassandra 4.0). With `random`, failure domains are ignored, like `SimpleStrategy` with many tokens. With `neighbours`, the replicas go to consecutive entries of `members`, like Cassandra with one token per node. Default: `mixed` if members hold several shards.</source>
   <translation>키의 복제본을 저장하는 구성원. `shards`가 있고 리더가 없을 때 씁니다. `mixed`: 임의의 구성원. 도메인이 충분하면 서로 다른 도메인에 놓입니다. 그래서 어느 두 구성원이든 함께 저장하는 키가 있습니다(Cassandra: `NetworkTopologyStrategy`, `num_tokens`는 16, 4.0 전에는 256). `random`: 도메인과 상관없는 임의의 구성원(토큰이 많은 `SimpleStrategy`). `neighbours`: 토큰이 하나씩일 때처럼 목록에서 이어지는 구성원. 기본값: 구성원이 샤드를 여러 개 저장하면 `mixed`.</translation>
  </message>
  <message>
   <source>Time without a leader when the leader steps down for planned maintenance.</source>
   <translation>계획된 작업 때문에 리더가 물러날 때 리더가 없는 시간.</translation>
  </message>
  <message>
   <source>Time without a leader when the leader steps down for planned maintenance. Default: the value of `takes`.</source>
   <translation>계획된 작업 때문에 리더가 물러날 때 리더가 없는 시간. 기본값: `takes`와 같음.</translation>
  </message>
  <message>
   <source>etcd 3.5: a leader transfers leadership before it shuts down, within one round trip</source>
   <translation>etcd 3.5: 정지하는 리더는 먼저 역할을 넘기며, 한 번 왕복하는 시간이면 됨</translation>
  </message>
  <message>
   <source>one of followed or replaced</source>
   <translation>followed, replaced 중 하나</translation>
  </message>
  <message>
   <source>one of primaries or none</source>
   <translation>primaries, none 중 하나</translation>
  </message>
  <message>
   <source>one of mixed, neighbours or random</source>
   <translation>mixed, neighbours, random 중 하나</translation>
  </message>
  <message>
   <source>Time to elect a new leader after the leader is lost or a majority is restored.</source>
   <translation>리더가 고장 나거나 과반이 돌아온 때부터 새 리더가 선출될 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from detecting a failure until the remaining members have taken over the failed member's load. The whole group stops serving during this time, like a cluster that is reconfiguring itself.</source>
   <translation>고장을 감지한 때부터 다른 구성원이 그 일을 이어받을 때까지의 시간. 클러스터를 다시 구성할 때처럼 그동안 어느 구성원도 요청을 처리하지 않습니다.</translation>
  </message>
  <message>
   <source>Time from detecting a failure until an operator has completed the failover. Applies when automatic failover fails or is not possible.</source>
   <translation>자동 장애 조치가 실패했거나 불가능할 때, 감지부터 운영자가 장애 조치를 마칠 때까지의 시간.</translation>
  </message>
  <message>
   <source>Failover time: from detecting the failure until the standby member serves.</source>
   <translation>장애 조치 시간: 감지부터 대기 구성원이 요청을 처리할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time to rebuild the data on a disk after it has been replaced.</source>
   <translation>디스크를 교체한 때부터 자기 몫의 데이터를 다시 저장할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from the start of the repair until the component is as good as new.</source>
   <translation>수리를 시작한 때부터 구성 요소가 새것과 같아질 때까지의 시간.</translation>
  </message>
  <message>
   <source>Number of consecutive successful checks before a member is marked up.</source>
   <translation>구성원을 다시 투입할 때까지 잇달아 성공하는 헬스 체크 횟수.</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `balance`</source>
   <translation>HAProxy Configuration Manual, `balance`</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `fall`</source>
   <translation>HAProxy Configuration Manual, `fall`</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `inter`</source>
   <translation>HAProxy Configuration Manual, `inter`</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `option httpchk`</source>
   <translation>HAProxy Configuration Manual, `option httpchk`</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual: `option redispatch` is off by default</source>
   <translation>HAProxy Configuration Manual, `option redispatch`: 꺼짐</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `retries`</source>
   <translation>HAProxy Configuration Manual, `retries`</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `rise`</source>
   <translation>HAProxy Configuration Manual, `rise`</translation>
  </message>
  <message>
   <source>a round number; HAProxy's examples use 50 s</source>
   <translation>어림으로 30초. HAProxy의 예에는 50초</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, examples: `timeout connect 5s`</source>
   <translation>HAProxy Configuration Manual의 예: `timeout connect 5s`</translation>
  </message>
  <message>
   <source>A load balancer: distributes a service's requests across the members of the next group.</source>
   <translation>로드 밸런서. 서비스의 요청을 다음 그룹에 분산합니다.</translation>
  </message>
  <message>
   <source>Number of consecutive missed heartbeats before a member is considered down. Fractions are allowed. For example, use `1.5` for a lease that expires after 1.5 heartbeat intervals.</source>
   <translation>잇달아 끊겨야 하는 하트비트 수. 리스(lease)가 갱신 간격의 `1.5`배이면 `1.5`입니다.</translation>
  </message>
  <message>
   <source>How a member's failure is detected.</source>
   <translation>구성원의 고장을 감지하는 방법.</translation>
  </message>
  <message>
   <source>How a leader is elected.</source>
   <translation>리더를 선출하는 방법.</translation>
  </message>
  <message>
   <source>How a member recovers lost data or catches up on missed writes.</source>
   <translation>구성원이 잃은 데이터나 놓친 쓰기를 되찾는 방법.</translation>
  </message>
  <message>
   <source>Rate at which a replica is fully resynchronised from another one. Requires `data`. Default: resynchronisation is instant.</source>
   <translation>다른 복제본에서 데이터를 새로 복사하는 속도. `data`와 함께 씁니다. 기본값: 즉시 완료.</translation>
  </message>
  <message>
   <source>How fast a standby member ages, compared with an active member. With `0 %` (cold standby), it does not fail while idle. With `100 %` (hot standby), it fails as often as an active member. A warm standby lies in between.</source>
   <translation>대기 구성원의 노후화 속도. 활성 구성원에 대한 백분율입니다. 0%는 콜드 스탠바이, 100%는 핫 스탠바이, 그 사이는 웜 스탠바이입니다.</translation>
  </message>
  <message>
   <source>How long a check waits for a response (HAProxy: `timeout check`). Default: `interval`.</source>
   <translation>헬스 체크가 응답을 기다리는 시간(`timeout check`). 기본값: `interval`.</translation>
  </message>
  <message>
   <source>How long a check waits to connect. Default: `timeout`. HAProxy uses the smaller of `timeout connect` and `inter` (Configuration Manual, `timeout check`).</source>
   <translation>헬스 체크가 연결을 기다리는 시간. HAProxy는 `timeout connect`와 `inter` 가운데 짧은 쪽만큼 기다립니다(Configuration Manual, `timeout check`). 기본값: `timeout`.</translation>
  </message>
  <message>
   <source>Client timeout: time after which a client counts its request as failed.</source>
   <translation>클라이언트가 요청을 실패로 볼 때까지 기다리는 시간.</translation>
  </message>
  <message>
   <source>Time a promoted replica needs to apply the writes it has received but not yet applied. This time is added to the `failover` time.</source>
   <translation>승격되는 복제본이 받아 두고 아직 적용하지 않은 쓰기를 적용하는 시간. `failover`에 더해집니다.</translation>
  </message>
  <message>
   <source>Time for a member to refill its cache after a failure. The member serves no cache hits during this time.</source>
   <translation>고장 뒤 구성원이 다시 채워지는 시간. 그동안 적중이 없습니다.</translation>
  </message>
  <message>
   <source>Mean session duration (exponentially distributed). Default: session duration is not modelled, and sessions are always spread evenly over the serving members.</source>
   <translation>세션의 평균 지속 시간. 지수 분포입니다. 기본값: 지속 시간 없이, 요청을 처리하는 구성원에 언제나 고르게 분산됨.</translation>
  </message>
  <message>
   <source>Timeout of one connection attempt.</source>
   <translation>한 번의 시도가 연결을 기다리는 시간.</translation>
  </message>
  <message>
   <source>Network delay from the primary to the replica. A write still in transit when the replica is promoted is lost.</source>
   <translation>쓰기를 전송하는 데 걸리는 시간. 도착하기 전에 복제본이 승격되면 그 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>Replication lag: age of the oldest acknowledged write that has not been sent yet. Unsent writes are lost if the primary is lost.</source>
   <translation>승인했지만 아직 보내지 않은 가장 오래된 쓰기의 경과 시간. 보내지 않은 쓰기는 프라이머리가 고장 나면 유실됩니다.</translation>
  </message>
  <message>
   <source>How long clients cache the DNS record. After the record changes, clients move to the new member at an even rate over this period.</source>
   <translation>클라이언트가 DNS 응답을 보관하는 시간. 클라이언트는 이 시간에 걸쳐 고르게 옮겨 갑니다.</translation>
  </message>
  <message>
   <source>How long the member stays out of rotation. As in NGINX, the actual time can be up to one second longer. After that, a single request tests whether the member has recovered.</source>
   <translation>구성원이 제외되는 시간. 초 단위로 세므로 최대 1초 더 길어집니다. 그 뒤 요청 한 건으로 다시 시도합니다.</translation>
  </message>
  <message>
   <source>Time from a member's recovery until the next anti-entropy repair restores the writes that it missed. Applies only if the member was down for longer than `hint_window`.</source>
   <translation>`hint_window`보다 오래 빠져 있던 구성원이 돌아온 때부터 다음 복구(repair)까지의 시간. 그때까지 구성원에는 놓친 쓰기가 없습니다.</translation>
  </message>
  <message>
   <source>Time a recovered member must stay up before failback. With `failback: manual`, this is the time until an operator starts the failback.</source>
   <translation>구성원이 돌아온 뒤 역할을 되찾을 때까지의 시간. `manual`이면 사람이 페일백할 때까지의 시간입니다.</translation>
  </message>
  <message>
   <source>How long a failback interrupts the service. No member serves during this time.</source>
   <translation>페일백하는 동안 어느 구성원도 요청을 처리하지 않는 시간.</translation>
  </message>
  <message>
   <source>Minimum number of members that must be serving for the group to be available.</source>
   <translation>그룹이 정상이려면 요청을 처리해야 하는 구성원 수.</translation>
  </message>
  <message>
   <source>Minimum number of members that must be serving for the group to be available. Default: the value of `active`.</source>
   <translation>그룹이 정상이려면 요청을 처리해야 하는 구성원 수. 기본값: `active`와 같음.</translation>
  </message>
  <message>
   <source>Number of members that are active at the same time.</source>
   <translation>동시에 요청을 처리하는 구성원 수.</translation>
  </message>
  <message>
   <source>Number of members (or votes) that must answer a read. In a leaderless group, the default is a majority. In a group with a leader, the default is the number of votes needed to elect a leader.</source>
   <translation>읽기에 응답해야 하는 구성원이나 표의 수. 기본값: 리더가 없으면 과반, 있으면 리더 선출에 필요한 수.</translation>
  </message>
  <message>
   <source>Number of members (or votes) that must store a write before it is acknowledged. Default: a majority of the votes. If you set less than a majority, a newly elected leader may be missing some writes. Those writes are lost.</source>
   <translation>쓰기를 승인하기 전에 저장해야 하는 구성원이나 표의 수. 과반보다 적으면 일부 쓰기가 빠진 리더가 선출될 수 있고, 그 쓰기는 유실됩니다. 기본값: 표의 과반.</translation>
  </message>
  <message>
   <source>Number of repairs that the crew can work on at the same time.</source>
   <translation>수리 인력이 동시에 하는 수리의 수.</translation>
  </message>
  <message>
   <source>Request rates and sessions that the clients generate.</source>
   <translation>클라이언트가 보내는 요청과 세션.</translation>
  </message>
  <message>
   <source>Number of requests that the component processes concurrently. Each request is processed at the rate `capacity` divided by `maxconn`. Additional requests are queued (HAProxy Configuration Manual, `maxconn`).</source>
   <translation>구성 요소가 동시에 처리하는 요청 수. 각각 `capacity`/maxconn의 속도로 처리합니다. 나머지 요청은 대기열에서 기다립니다(HAProxy Configuration Manual, `maxconn`).</translation>
  </message>
  <message>
   <source>Number of open sessions in normal operation. The `sessions` key of a group sets where they are stored.</source>
   <translation>유실이 없을 때 열려 있는 세션 수. 저장 위치는 그룹의 `sessions`로 설정합니다.</translation>
  </message>
  <message>
   <source>Number of synchronous replicas that must store a write before it is acknowledged. With `mode: in_sync_set`, the largest number of replicas in the set (Patroni: `synchronous_node_count`). Default: all of them.</source>
   <translation>쓰기를 승인하기 전에 저장해야 하는 동기 복제본의 수. `mode: in_sync_set`이면 동기화 집합에 드는 복제본의 최대 수입니다(Patroni, `synchronous_node_count`). 기본값: 모두.</translation>
  </message>
  <message>
   <source>Maximum number of writes in the queue. A full queue rejects writes until 1 % of its size is free again. Default: no limit.</source>
   <translation>큐에 담을 수 있는 쓰기의 수. 큐가 가득 차면 1%가 빌 때까지 쓰기를 거부합니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Rate at which the queue delivers writes to the groups behind it. If those groups cannot serve their full load, the queue drains more slowly.</source>
   <translation>큐 뒤의 그룹이 들어오는 요청을 모두 처리할 때 큐에서 쓰기를 가져가는 속도. 그룹이 덜 처리하는 동안에는 큐도 그만큼 느리게 줄어듭니다.</translation>
  </message>
  <message>
   <source>Amount of data stored on one replica.</source>
   <translation>복제본 하나의 데이터 양.</translation>
  </message>
  <message>
   <source>Number of retries after a failed connection. If you set `retries` without `redispatch`, every retry goes to the same member. The request then succeeds only if that member recovers before the last retry.</source>
   <translation>연결이 실패한 뒤의 재시도 횟수. `redispatch` 없이 적으면 같은 구성원에 재시도하므로, 구성원이 그 안에 돌아오면 실패하는 요청이 없습니다.</translation>
  </message>
  <message>
   <source>Interval between the leader's heartbeats.</source>
   <translation>리더의 하트비트 간격.</translation>
  </message>
  <message>
   <source>Age of the component when a run starts.</source>
   <translation>실행을 시작할 때 구성 요소의 사용 기간.</translation>
  </message>
  <message>
   <source>Load balancing algorithm that distributes requests across the members that are marked up.</source>
   <translation>정상으로 보는 구성원에게 요청을 분산하는 방법.</translation>
  </message>
  <message>
   <source>Load profile: how the workload varies by time of day and day of the week.</source>
   <translation>부하 프로필: 하루와 한 주 동안의 부하 변화.</translation>
  </message>
  <message>
   <source>How writes are replicated. An entry under `streams` can override these settings for one replica.</source>
   <translation>쓰기를 복제본에 전달하는 방법. `streams`에서 복제본마다 다르게 설정할 수 있습니다.</translation>
  </message>
  <message>
   <source>If two members become candidates within this time of each other, the vote is split and all members restart their election timeouts.</source>
   <translation>두 후보가 이 안에 나서면 표가 갈리는 시간. 그러면 모든 구성원이 타임아웃을 새로 뽑습니다.</translation>
  </message>
  <message>
   <source>Name of the group that acts as an external session store. Sessions then survive the failure of a server.</source>
   <translation>세션을 저장하는 그룹의 이름. 서버가 고장 나도 세션이 유실되지 않습니다.</translation>
  </message>
  <message>
   <source>Name of the failure mode that occurs. If you omit `mode`, the fault is a generic failure with the given `effect`.</source>
   <translation>일어나는 고장 모드의 이름. 기본값: `effect`에 설정한 고장.</translation>
  </message>
  <message>
   <source>Number of parity chunks of an erasure code. The data survives the loss of this many members. Use this key instead of `level`. For example, 8 data chunks and 3 parity chunks need 11 members.</source>
   <translation>이레이저 코딩의 패리티 조각 수. `level` 대신 쓰며, 이 수만큼 조각을 잃어도 됩니다. 데이터 조각 8개와 패리티 조각 3개이면 구성원은 11개입니다.</translation>
  </message>
  <message>
   <source>Set this key instead of `mode`. How the component behaves while it is failed. `crash`: the process exits and the host refuses connections. `hang`: the component accepts connections but never responds. `silent`: the host is down or unreachable. `errors`: the component returns errors, which clients do not retry. `mute`: the component keeps serving, but its heartbeats or VRRP advertisements stop; if it sends none, it stops answering its load balancer's health checks. Every effect except `mute` takes the component down. The effect also determines how the failure is detected.</source>
   <translation>고장의 영향. `mode` 대신 씁니다. `crash`: 프로세스가 종료되고 호스트가 연결을 거부합니다. `hang`: 연결은 받지만 응답하지 않습니다. `silent`: 호스트나 그 경로가 사라집니다. `errors`: 오류로 응답하고 클라이언트는 재시도하지 않습니다. 이 네 가지에서는 구성 요소가 중단되며, 감지되는 방식이 서로 다릅니다. `mute`: 요청은 계속 처리하지만 하트비트나 VRRP 광고가 끊깁니다. 하트비트를 보내지 않는 구성 요소라면 로드 밸런서의 헬스 체크에 응답하지 않습니다.</translation>
  </message>
  <message>
   <source>Number of equal shards that the keys are divided into. Each shard acts as a separate group, whose size is set by `replicas`. Each request goes to the shard that holds its key. Default: 1.</source>
   <translation>키를 똑같이 나눈 샤드의 수. 샤드마다 `replicas`개의 구성원으로 된 그룹이 되고, 요청은 자기 키가 있는 샤드로 갑니다. 기본값: 1.</translation>
  </message>
  <message>
   <source>Whether the component forwards traffic addressed to other components, like a bridge.</source>
   <translation>브리지처럼 다른 곳으로 가는 트래픽을 전달하는지.</translation>
  </message>
  <message>
   <source>The group waits for the most up-to-date replica to return.</source>
   <translation>그룹이 최신 복제본을 기다립니다.</translation>
  </message>
  <message>
   <source>Failure modes of the component, by name.</source>
   <translation>구성 요소의 고장 모드, 이름별.</translation>
  </message>
  <message>
   <source>Priority of the repair; 1 is the highest. Used by crews whose `discipline` is `priority` or `preemptive`.</source>
   <translation>`priority`나 `preemptive` 방식의 수리 인력이 따르는 수리 순위. 1이 먼저입니다.</translation>
  </message>
  <message>
   <source>like the pods of a Kubernetes Deployment</source>
   <translation>Kubernetes Deployment의 파드와 같음</translation>
  </message>
  <message>
   <source>Kubernetes: 40 s (`node-monitor-grace-period`) plus 5 min (`tolerationSeconds` for a node that is not ready)</source>
   <translation>Kubernetes: 40초(`node-monitor-grace-period`)와 5분(not-ready의 `tolerationSeconds`)</translation>
  </message>
  <message>
   <source>Crew that does the repair. Default: each repair starts immediately.</source>
   <translation>수리를 맡는 수리 인력. 기본값: 수리를 바로 시작함.</translation>
  </message>
  <message>
   <source>Whether the component can move to another host. If `false`, it waits for its own host to recover, as with a local volume.</source>
   <translation>구성 요소를 다른 호스트로 옮길 수 있는지. `false`이면 로컬 볼륨이 있을 때처럼 자기 호스트를 기다립니다.</translation>
  </message>
  <message>
   <source>A replica is promoted immediately, even if it is missing acknowledged writes.</source>
   <translation>승인된 쓰기가 빠진 복제본도 다른 복제본처럼 승격합니다.</translation>
  </message>
  <message>
   <source>Mean time to failure. The time is exponentially distributed.</source>
   <translation>평균 고장 시간(MTTF). 지수 분포입니다.</translation>
  </message>
  <message>
   <source>Mean time to repair. The time is exponentially distributed.</source>
   <translation>평균 수리 시간(MTTR). 지수 분포입니다.</translation>
  </message>
  <message>
   <source>Backup members, used only while all other members are marked down. If there are several, only the first available one serves (HAProxy Configuration Manual, `backup`).</source>
   <translation>정상으로 보는 다른 구성원이 없을 때만 요청을 처리하는 구성원. 여러 개이면 첫 구성원만 처리합니다(HAProxy Configuration Manual, `backup`).</translation>
  </message>
  <message>
   <source>Availability SLO: the share of time that every service must be up in each SLO window (by default, the whole run). The remaining time is the error budget.</source>
   <translation>가용성 SLO. SLO 기간(기본값: 실행 전체)마다 모든 서비스가 정상이어야 하는 시간의 비율. 나머지가 에러 버짓입니다.</translation>
  </message>
  <message>
   <source>Extra start-up time on a new host, to detach and reattach a volume.</source>
   <translation>다른 호스트에서 시작할 때 볼륨을 떼어 다시 붙이느라 더 드는 시간.</translation>
  </message>
  <message>
   <source>Network links. If there are none, all components can reach each other.</source>
   <translation>네트워크 링크. 링크가 하나도 없으면 모든 구성 요소가 서로 통신할 수 있습니다.</translation>
  </message>
  <message>
   <source>Passive health checks: a member is marked down when requests to it fail, and those requests are retried on another member.</source>
   <translation>헬스 체크 없음. 실패한 요청으로 구성원의 고장을 감지하고, 그 요청은 다른 구성원에게 넘깁니다.</translation>
  </message>
  <message>
   <source>Common-cause failure, for a failure mode of a domain. The failure damages the domain's members, and each member needs its own repair. Set `strike` instead of the domain's repair time. Without `strike`, the members are undamaged and work again once the domain is repaired.</source>
   <translation>도메인의 고장 모드에 쓰는 공통 원인 고장: 도메인의 구성원이 고장 나며 각각 따로 수리합니다. `strike`가 없으면 도메인을 수리할 때까지 쓸 수 없을 뿐입니다. 수리 시간을 대신합니다.</translation>
  </message>
  <message>
   <source>VRRP priority of each member, in the order of `members`. The priorities must not increase along the list. Default: 100 for the first member (RFC 5798, 5.2.4), then 99, 98 and so on.</source>
   <translation>구성원의 VRRP 우선순위, 순서대로. 목록의 뒤로 갈수록 같거나 낮아야 합니다. 기본값: 100(RFC 5798, 5.2.4)부터 구성원마다 1씩 감소.</translation>
  </message>
  <message>
   <source>Number of votes of each member, as whole numbers in the order of `members`. Quorums are counted in votes. A member with 0 votes stores a replica, but does not acknowledge writes or become leader. Default: one vote each.</source>
   <translation>구성원의 표 수(정수), 순서대로. 쿼럼은 표를 셉니다. 표가 없는 구성원은 복제본을 저장하지만 쓰기를 승인하거나 리더가 되지 않습니다. 기본값: 1표씩.</translation>
  </message>
  <message>
   <source>Load balancing weight of each member, in the order of `members`. Requires `balance: weighted`.</source>
   <translation>구성원의 가중치, 순서대로. `balance: weighted`와 함께 씁니다.</translation>
  </message>
  <message>
   <source>Fraction of reads served from the cache. The keys are divided among the members.</source>
   <translation>캐시 적중률. 구성원마다 자기 몫의 키를 저장합니다.</translation>
  </message>
  <message>
   <source>Load during these hours, as a percentage of the workload. At times that no entry covers, the load is 100 %.</source>
   <translation>이 시간대의 부하. `workload`에 대한 백분율입니다. 항목이 없는 시간은 100%입니다.</translation>
  </message>
  <message>
   <source>While the members cannot replicate to each other, they keep accepting writes. This key sets the fraction of those writes that conflict. Conflicting writes are lost when replication resumes.</source>
   <translation>구성원끼리 쓰기를 주고받지 못하는 동안 승인된 쓰기 가운데 충돌하는 쓰기의 비율. 충돌한 쓰기는 다시 주고받을 수 있게 될 때 유실됩니다.</translation>
  </message>
  <message>
   <source>Redundant dependencies, such as two power feeds: at least one of these components, groups or domains must be up.</source>
   <translation>적어도 하나는 정상이어야 하는 구성 요소, 그룹, 도메인. 예: 전원 2개.</translation>
  </message>
  <message>
   <source>Number of members that store each shard (replication factor). Each shard is stored on consecutive entries of `members`; after the last entry comes the first again. Default: all members.</source>
   <translation>각 샤드를 저장하는 구성원 수. 목록에서 이어지는 구성원이며, 마지막 다음은 처음입니다. 기본값: 모든 구성원.</translation>
  </message>
  <message>
   <source>Number of members that store each session. If one of them fails, the session is immediately copied to another member.</source>
   <translation>세션마다 저장하는 구성원 수. 하나를 잃으면 바로 새로 복제합니다.</translation>
  </message>
  <message>
   <source>Sticky sessions: each session is stored only on the member that serves it, and all its requests go to that member.</source>
   <translation>세션은 그 요청을 처리하는 구성원에 저장됩니다. 이후의 요청도 그 구성원으로 갑니다.</translation>
  </message>
  <message>
   <source>Days of the week to which the entry applies. A run starts on a Monday at 00:00.</source>
   <translation>이 항목이 적용되는 요일. 실행은 월요일 00:00에 시작합니다.</translation>
  </message>
  <message>
   <source>One-line title of the topology.</source>
   <translation>한 줄로 쓴 토폴로지의 제목.</translation>
  </message>
  <message>
   <source>One member, the primary, accepts writes, and the others replicate them. If the primary fails, a replica is promoted.</source>
   <translation>구성원 하나가 쓰기를 받고 나머지가 복제합니다. 그 구성원이 고장 나면 복제본이 승격됩니다.</translation>
  </message>
  <message>
   <source>Name of a tie-breaker component that votes but does not run the service. Requires `heartbeat` detection and implies `quorum: true`.</source>
   <translation>투표만 하고 서비스는 하지 않는 구성 요소의 이름. `heartbeat`가 필요하고 `quorum`도 함께 적용됩니다.</translation>
  </message>
  <message>
   <source>Whether a higher-priority member takes the virtual IP back when it recovers.</source>
   <translation>우선순위가 더 높은 구성원이 돌아오면 주소를 되찾는지.</translation>
  </message>
  <message>
   <source>One-way latency. It applies to both the request and the response.</source>
   <translation>한쪽 방향의 지연 시간. 요청과 응답에 각각 이 시간이 걸립니다.</translation>
  </message>
  <message>
   <source>`pcs cluster setup` sets `resource-stickiness` to 1, so a resource stays where it is running</source>
   <translation>`pcs cluster setup`: `resource-stickiness` 1이므로 실행 중인 곳에 머무름</translation>
  </message>
  <message>
   <source>keeps all writes that could still be recovered; by comparison, Patroni 3 accepts a loss of 1 MiB (`maximum_lag_on_failover`)</source>
   <translation>되찾을 수 있는 쓰기는 버리지 않음. Patroni 3은 1MiB를 허용(`maximum_lag_on_failover`)</translation>
  </message>
  <message>
   <source>Patroni, Sentinel and Orchestrator promote a replica on failover</source>
   <translation>Patroni, Sentinel, Orchestrator: 장애 조치 때 승격함</translation>
  </message>
  <message>
   <source>PostgreSQL 15 uses `pg_basebackup`, unless you choose `pg_rewind`</source>
   <translation>PostgreSQL 15, `pg_basebackup`. `pg_rewind`는 따로 요청해야 함</translation>
  </message>
  <message>
   <source>PostgreSQL, MySQL and Redis replicate asynchronously by default</source>
   <translation>PostgreSQL, MySQL, Redis는 따로 설정하지 않으면 비동기로 복제함</translation>
  </message>
  <message>
   <source>RFC 1912, section 2.2, where one hour is a low TTL</source>
   <translation>RFC 1912, 2.2절: 한 시간은 낮은 값</translation>
  </message>
  <message>
   <source>RFC 5798, section 5.2.7</source>
   <translation>RFC 5798, 5.2.7절</translation>
  </message>
  <message>
   <source>RFC 5798, section 6.1</source>
   <translation>RFC 5798, 6.1절</translation>
  </message>
  <message>
   <source>Rate of read requests.</source>
   <translation>초당 읽기 요청 수.</translation>
  </message>
  <message>
   <source>Recovery point objective (RPO): the maximum number of acknowledged writes that one incident may lose. If you give a duration, such as `5min`, it sets `rpo_time` instead.</source>
   <translation>복구 시점 목표(RPO). 장애 1회에 유실되어도 되는 승인된 쓰기의 최대 수. `5min` 같은 기간은 `rpo_time`으로 읽습니다.</translation>
  </message>
  <message>
   <source>Recovery time objective (RTO): the maximum acceptable duration of a single outage.</source>
   <translation>복구 시간 목표(RTO). 장애 1회에 허용되는 최대 지속 시간.</translation>
  </message>
  <message>
   <source>Redis 7, redis.conf: `min-replicas-max-lag`</source>
   <translation>Redis 7, redis.conf: `min-replicas-max-lag`</translation>
  </message>
  <message>
   <source>Repair crews that several components share.</source>
   <translation>구성 요소들이 함께 쓰는 수리 인력.</translation>
  </message>
  <message>
   <source>Reusable component types.</source>
   <translation>다시 쓸 수 있는 구성 요소 유형.</translation>
  </message>
  <message>
   <source>Shared storage that other components depend on, such as a SAN, disk array or file server. Storage without a network link is treated as directly attached to those components.</source>
   <translation>다른 구성 요소가 필요로 하는 공유 스토리지: SAN, 디스크 어레이, 파일 서버. 링크가 없으면 이를 필요로 하는 구성 요소에 직접 연결됩니다.</translation>
  </message>
  <message>
   <source>Number of consecutive failed client requests after which a member is marked down, without waiting for health checks (HAProxy: `observe layer7`, `error-limit`, `on-error mark-down`).</source>
   <translation>헬스 체크보다 먼저 구성원을 제외하는 연속 요청 실패 횟수(`observe layer7`, `error-limit`, `on-error mark-down`).</translation>
  </message>
  <message>
   <source>Which requests count as failed for `observed_errors`. `4`: only those whose connection fails. `7`: all that get no response or an incorrect one.</source>
   <translation>`observed_errors`에서 요청을 실패로 세는 계층. 4: 구성원이 연결을 받지 않음. 7: 제대로 응답하지 않음.</translation>
  </message>
  <message>
   <source>HAProxy Configuration Manual, `observe layer7`</source>
   <translation>HAProxy Configuration Manual, `observe layer7`</translation>
  </message>
  <message>
   <source>Active-standby, also called active-passive. The active members serve requests, and a standby takes over when an active member fails. The first members in the list start as active.</source>
   <translation>액티브-스탠바이. 액티브-패시브라고도 합니다. 활성 구성원이 요청을 처리하고, 고장 나면 대기 구성원이 이어받습니다. 처음에는 목록의 앞쪽 구성원이 활성입니다.</translation>
  </message>
  <message>
   <source>VRRP: the active member sends advertisements, and a standby takes over when they stop.</source>
   <translation>VRRP. 활성 구성원이 광고를 보내고, 광고가 끊기면 다른 구성원이 이어받습니다.</translation>
  </message>
  <message>
   <source>Name of the client that sends the requests.</source>
   <translation>요청을 보내는 클라이언트의 이름.</translation>
  </message>
  <message>
   <source>Fraction of capacity that remains during this failure. The component stays up and can still fail in other modes. If several such failures overlap, the fractions multiply: two at `50 %` leave 25 %.</source>
   <translation>고장이 이어지는 동안 구성 요소에 남는 용량의 비율. 구성 요소는 계속 동작합니다. 그동안 다른 모드의 고장까지의 시간도 계속 흐르고, 여러 모드의 비율은 곱해집니다. `50%`가 두 번 겹치면 25%가 남습니다.</translation>
  </message>
  <message>
   <source>Name of the crew, as defined under `crews`.</source>
   <translation>수리 인력의 이름. `crews` 가운데 하나.</translation>
  </message>
  <message>
   <source>Failure domains that contain the component. If you give a list, the component is in all of those domains. With `{spread: […]}`, the components of a range such as `web-[1..4]` are assigned to the listed domains round-robin.</source>
   <translation>구성 요소가 속한 장애 도메인. 목록이면 그 모두에 속합니다. `{spread: […]}`이면 범위의 구성 요소를 도메인에 차례로 나누어 놓습니다.</translation>
  </message>
  <message>
   <source>Name of the failure mode to trigger in the members. Members without this mode are not affected.</source>
   <translation>구성원이 고장 나는 고장 모드의 이름. 이 모드가 없는 구성원은 고장 나지 않습니다.</translation>
  </message>
  <message>
   <source>Failure modes that the VRRP tracking script detects. If you set this key, an unlisted failure mode goes undetected if it leaves the host running (`crash`, `hang`). Write `none` if there is no such script. Default: any failure stops the advertisements.</source>
   <translation>추적 스크립트가 감지하는 고장 모드. 호스트가 계속 동작하는 다른 고장 모드(`crash`, `hang`)는 감지하지 못합니다. 추적 스크립트가 없으면 `none`을 쓰세요. 기본값: 어떤 고장이든 광고가 끊김.</translation>
  </message>
  <message>
   <source>Request path: the groups that a request passes through, in order. A step in the path can combine groups. With `{all: [a, b]}`, a request needs both groups. With `{any: [a, b]}`, either group is enough. With `{shards: [a, b]}`, each group holds an equal share of the keys. Each group must be reachable from the previous one.</source>
   <translation>요청이 차례로 지나는 그룹. `{all: [a, b]}`는 둘 다 지나고, `{any: [a, b]}`는 그중 하나를 지나며, `{shards: [a, b]}`는 키를 똑같이 나누어 맡습니다. 각 그룹은 앞 그룹에서 도달할 수 있어야 합니다.</translation>
  </message>
  <message>
   <source>Host placement: the component runs on one of several hosts, and moves to another if its host fails.</source>
   <translation>구성 요소가 실행되는 호스트. 그중 한 곳에서 실행되고, 그 호스트가 고장 나면 다른 호스트로 옮겨집니다.</translation>
  </message>
  <message>
   <source>Larger domains that contain this one.</source>
   <translation>이 도메인을 포함하는 상위 도메인.</translation>
  </message>
  <message>
   <source>Name of the replica that receives the writes. It must be a member of a `primary_replica` group.</source>
   <translation>쓰기를 받는 `primary_replica` 그룹 구성원의 이름.</translation>
  </message>
  <message>
   <source>Name of the member that sends the writes. Default: the current primary.</source>
   <translation>쓰기를 보내는 구성원의 이름. 기본값: 현재 프라이머리.</translation>
  </message>
  <message>
   <source>Heartbeats between the members.</source>
   <translation>하트비트. 구성원끼리 서로 보냅니다.</translation>
  </message>
  <message>
   <source>Maximum request rate that the component can serve. Default: unlimited, with zero processing time.</source>
   <translation>초당 처리할 수 있는 최대 요청 수. 기본값: 제한 없음, 요청당 시간 0.</translation>
  </message>
  <message>
   <source>The network between clients and a site.</source>
   <translation>클라이언트와 사이트 사이의 네트워크.</translation>
  </message>
  <message>
   <source>Request path for reads, if it differs from `through`.</source>
   <translation>읽기 경로. 공통 경로와 다를 때 씁니다.</translation>
  </message>
  <message>
   <source>Request path for writes, if it differs from `through`.</source>
   <translation>쓰기 경로. 공통 경로와 다를 때 씁니다.</translation>
  </message>
  <message>
   <source>Number of replicas that must be connected for the primary to accept writes. The primary does not wait for their acknowledgements (Redis: `min-replicas-to-write`). With `mode: in_sync_set`, the number of replicas that must be in the set (Kafka: `min.insync.replicas` minus one; SQL Server: `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT`).</source>
   <translation>프라이머리가 쓰기를 받으려면 복제 중이어야 하는 복제본 수. 복제본을 기다리지는 않습니다(Redis, `min-replicas-to-write`). `mode: in_sync_set`이면 동기화 집합에 있어야 하는 복제본 수입니다(Kafka: `min.insync.replicas`에서 1을 뺀 값, SQL Server: `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT`).</translation>
  </message>
  <message>
   <source>Redundancy policy of the group.</source>
   <translation>그룹의 이중화 정책.</translation>
  </message>
  <message>
   <source>Recovery point objective (RPO) as a duration: the maximum time between the oldest write lost in an incident and the last acknowledged write.</source>
   <translation>시간으로 나타낸 복구 시점 목표(RPO). 장애 1회에 유실된 가장 오래된 쓰기부터 마지막으로 승인된 쓰기까지 허용되는 최대 시간.</translation>
  </message>
  <message>
   <source>Minimum share of requests that must succeed for the service to count as up. Reads and writes must each reach this share. If you omit this key, a sharded service is up only while all of its shards are up.</source>
   <translation>서비스를 정상으로 보려면 들어온 읽기와 쓰기 각각에서 처리해야 하는 비율. 샤드가 있을 때의 기본값: 모든 샤드 필요.</translation>
  </message>
  <message>
   <source>File format version. Must be 1.</source>
   <translation>언어의 버전: 1.</translation>
  </message>
  <message>
   <source>Leaderless: any member accepts a request and coordinates it with the others.</source>
   <translation>리더 없음. 어느 구성원이든 요청을 받아 나머지 구성원에게 조회합니다.</translation>
  </message>
  <message>
   <source>Periodic health checks, sent to each member by the upstream group, such as a load balancer.</source>
   <translation>헬스 체크. 앞 그룹이 일정한 간격으로 각 구성원을 검사합니다.</translation>
  </message>
  <message>
   <source>The two ends of the link. One end must be a single component. The other end can also be a name pattern or a set such as `domain:rack-a`. Each matching component then gets its own link.</source>
   <translation>링크의 두 끝. 한쪽은 구성 요소이고, 다른 쪽은 구성 요소, 패턴 또는 집합(`domain:rack-a`)입니다. 그 안의 구성 요소마다 링크가 하나씩 생깁니다.</translation>
  </message>
  <message>
   <source>Unrecoverable read errors per bit read, as given in disk data sheets, for example `1e-15`. If a rebuild hits such an error when no redundancy is left, the data is lost. Requires `disk_size`.</source>
   <translation>비트당 복구 불가능한 읽기 오류의 수. 디스크 사양서처럼 `1e-15`로 적습니다. 남은 이중화가 없을 때 재구성 중에 이 오류가 나면 데이터가 유실됩니다. `disk_size`가 필요합니다.</translation>
  </message>
  <message>
   <source>Time to transfer a snapshot and make it usable on the replica.</source>
   <translation>복제본에서 스냅샷을 쓸 수 있을 때까지의 시간.</translation>
  </message>
  <message>
   <source>Start-up time on a new host, or on the same host after it recovers.</source>
   <translation>다른 호스트나 복구된 자기 호스트에서 시작하는 데 걸리는 시간.</translation>
  </message>
  <message>
   <source>Time until the fault is repaired. Default: the time to repair of the failure mode.</source>
   <translation>고장이 수리될 때까지의 시간. 기본값: 그 고장 모드의 수리 시간.</translation>
  </message>
  <message>
   <source>Time to restore the latest backup.</source>
   <translation>최신 백업을 복원할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Maximum random delay (jitter) of the fault. Each run draws its own delay, and faults with the same `phase` share it.</source>
   <translation>고장이 무작위로 늦어지는 가장 긴 시간. 실행마다 한 번 뽑고, 위상이 같은 고장들은 함께 늦어집니다.</translation>
  </message>
  <message>
   <source>How a former primary rejoins if it has writes that the new primary lacks. With `full`, it copies all data from the new primary. With `rewind`, it discards only those writes and resumes as a replica.</source>
   <translation>새 프라이머리에 없는 쓰기를 이전 프라이머리가 처리하는 방법. `full`: 전체를 새로 복사합니다. `rewind`: 그 쓰기를 버리고 복제를 이어 갑니다.</translation>
  </message>
  <message>
   <source>Amount of data that a rebuild reads from each source disk.</source>
   <translation>재구성할 때 필요한 디스크마다 읽는 데이터 양.</translation>
  </message>
  <message>
   <source>Maximum data rate of the replication stream. Excess writes are queued and sent when bandwidth is free. Requires `write_size`. Default: no limit.</source>
   <translation>스트림의 최대 전송 속도. `write_size`와 함께 씁니다. 넘치는 쓰기는 기다렸다가 남는 대역폭으로 전송됩니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Size of one write in the replication stream.</source>
   <translation>쓰기 하나가 스트림에서 차지하는 크기.</translation>
  </message>
  <message>
   <source>Settings for write conflicts between primaries.</source>
   <translation>서로 충돌하는 쓰기를 처리하는 방법.</translation>
  </message>
  <message>
   <source>A replication stream: a process that sends writes to a replica over the network links. It can have its own failure modes.</source>
   <translation>복제 스트림. 링크를 거쳐 복제본에 쓰기를 전송하는 프로세스이며, 자체적으로 고장 날 수 있습니다.</translation>
  </message>
  <message>
   <source>Replication streams. Each stream overrides its group's replication settings for one replica.</source>
   <translation>복제 스트림. 복제본 하나에 대해 그룹의 복제 설정보다 우선합니다.</translation>
  </message>
  <message>
   <source>Name of the component, link or domain that fails.</source>
   <translation>고장 나는 구성 요소, 링크 또는 도메인의 이름.</translation>
  </message>
  <message>
   <source>Backup settings. If all replicas lose their data, the group is restored from the latest backup. Writes made since that backup are lost.</source>
   <translation>백업. 복제본을 모두 잃은 그룹은 최신 백업으로 돌아가고, 그 뒤의 쓰기는 유실됩니다.</translation>
  </message>
  <message>
   <source>Kind of the component.</source>
   <translation>구성 요소의 종류.</translation>
  </message>
  <message>
   <source>Components, groups or failure domains that every member depends on.</source>
   <translation>각 구성원이 쓸 수 있어야 하는 구성 요소, 그룹, 도메인.</translation>
  </message>
  <message>
   <source>Components, groups or domains that must all be up for this component to work. If the topology has links, this component also needs a network path to those components and groups. Links, network devices and domains need no such path.</source>
   <translation>이 구성 요소가 쓸 수 있어야 하는 구성 요소, 그룹, 도메인. 링크가 있는 토폴로지에서 끝점은 그 구성 요소와 그룹에 도달할 수도 있어야 합니다. 링크, 네트워크 장비, 도메인에는 이 경로가 필요 없습니다.</translation>
  </message>
  <message>
   <source>Dependencies outside the request path: components, groups or domains that must also be available to the client.</source>
   <translation>경로 외에 클라이언트가 쓸 수 있어야 하는 구성 요소, 그룹, 도메인.</translation>
  </message>
  <message>
   <source>Whether the failure destroys the component's data. Its group must then resync or rebuild the data.</source>
   <translation>고장 나면 구성 요소의 데이터가 유실되는지. 그러면 그룹이 데이터를 복사하거나 재구성해야 합니다.</translation>
  </message>
  <message>
   <source>How the component behaves while it is failed. `crash`: the process exits and the host refuses connections. `hang`: the component accepts connections but never responds. `silent`: the host is down or unreachable. `errors`: the component returns errors, which clients do not retry. `mute`: the component keeps serving, but its heartbeats or VRRP advertisements stop; if it sends none, it stops answering its load balancer's health checks. Every effect except `mute` takes the component down. The effect also determines how the failure is detected.</source>
   <translation>고장의 영향. `crash`: 프로세스가 종료되고 호스트가 연결을 거부합니다. `hang`: 연결은 받지만 응답하지 않습니다. `silent`: 호스트나 그 경로가 사라집니다. `errors`: 오류로 응답하고 클라이언트는 재시도하지 않습니다. 이 네 가지에서는 구성 요소가 중단되며, 감지되는 방식이 서로 다릅니다. `mute`: 요청은 계속 처리하지만 하트비트나 VRRP 광고가 끊깁니다. 하트비트를 보내지 않는 구성 요소라면 로드 밸런서의 헬스 체크에 응답하지 않습니다.</translation>
  </message>
  <message>
   <source>Availability of the component if this were its only failure mode. nines derives the mean time to failure (exponentially distributed) from this value and the repair time. If you set no repair time, nines assumes `mttr: 1h`. For the same availability, a longer repair time means fewer but longer outages.</source>
   <translation>이 고장 모드만 있을 때의 가용성. 이 값과 수리 시간으로 고장까지의 평균 시간(지수 분포)을 구합니다. 수리 시간이 없으면 `mttr`은 1h이며, 가용성이 같을 때 수리 시간이 길수록 장애는 드물고 길어집니다.</translation>
  </message>
  <message>
   <source>Services whose availability is measured, each with its client and request path.</source>
   <translation>토폴로지가 제공하는 서비스.</translation>
  </message>
  <message>
   <source>Reliability targets: service level objectives (SLOs), RTO and RPO.</source>
   <translation>신뢰성 목표: 서비스 수준 목표(SLO), RTO, RPO.</translation>
  </message>
  <message>
   <source>Sets when the primary acknowledges a write. With `asynchronous`, it acknowledges immediately. With `synchronous`, it waits until the replica has stored the write. With `semi_synchronous`, it waits for the replica only until a timeout. With `in_sync_set`, it waits for all replicas in the in-sync set, and drops a lost replica from the set after a timeout (Kafka with `acks=all`). With `periodic`, it acknowledges immediately and sends the writes later in snapshots.</source>
   <translation>쓰기를 승인하는 때. `asynchronous`: 바로. `synchronous`: 복제본이 저장한 때. `semi_synchronous`: 타임아웃까지는 `synchronous`와 같음. `in_sync_set`: 동기화 집합(ISR)의 모든 복제본이 저장한 때이며, 응답 없는 복제본은 타임아웃 뒤 집합에서 제외함(Kafka의 `acks=all`). `periodic`: 바로 승인하고, 쓰기는 스냅샷으로 복제본에 전달함.</translation>
  </message>
  <message>
   <source>Time range on each day. A range that crosses midnight belongs to the day on which it starts.</source>
   <translation>하루 중 시간대. 자정을 넘는 시간대는 시작한 날에 속합니다.</translation>
  </message>
  <message>
   <source>Maximum time by which a replica may be behind and still be promoted (Patroni: `maximum_lag_on_failover`; Redis Cluster: `cluster-replica-validity-factor`). Normal replication lag counts too: a replica whose lag always exceeds this limit is never promoted.</source>
   <translation>승격되는 복제본에 빠져 있어도 되는 쓰기의 최대 시간(Patroni: `maximum_lag_on_failover`, Redis Cluster: `cluster-replica-validity-factor`). 복제 지연도 포함하므로, 지연이 늘 이보다 긴 복제본은 승격되지 않습니다.</translation>
  </message>
  <message>
   <source>Switches of a dedicated heartbeat network. Default: heartbeats use any path.</source>
   <translation>하트비트만 쓰는 별도 네트워크의 스위치. 기본값: 모든 경로 사용.</translation>
  </message>
  <message>
   <source>Whether the primary ignores `degrade_after` and keeps waiting when a replica hangs but still sends heartbeats. Galera does this: its `evs.suspect_timeout` evicts only members that send nothing.</source>
   <translation>hang 상태인 복제본의 하트비트가 오는 동안에는 `degrade_after`와 관계없이 프라이머리가 기다리는지(Galera: `evs.suspect_timeout`은 하트비트가 끊긴 구성원만 내보냅니다).</translation>
  </message>
  <message>
   <source>Whether an active member reboots itself when it loses quorum (Pacemaker: `no-quorum-policy=suicide`; Proxmox VE: watchdog). The member must have a `restart` time.</source>
   <translation>`quorum`을 잃어 물러나는 구성원이 자기 서버를 재시작하는지. 서버에 `restart`가 있어야 합니다(Pacemaker: no-quorum-policy suicide, Proxmox VE: 워치독).</translation>
  </message>
  <message>
   <source>How long the group waits for a more up-to-date replica to return. After that, a replica is promoted even if it is missing acknowledged writes.</source>
   <translation>더 최근의 복제본이 돌아오지 않을 때, 쓰기가 빠진 복제본을 승격할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time of the fault, measured from the start of the run.</source>
   <translation>실행 시작부터 고장까지의 시간.</translation>
  </message>
  <message>
   <source>Hosts on which the component may run.</source>
   <translation>구성 요소가 실행될 수 있는 호스트.</translation>
  </message>
  <message>
   <source>Host on which the component runs at the start of a simulation. Default: the first entry of `hosts`. The components of a range such as `pod-[1..3]` are assigned to the hosts round-robin, unless placement rules or `room` call for other hosts.</source>
   <translation>시뮬레이션이 시작될 때 구성 요소가 실행되는 호스트. 기본값: `hosts`의 첫 호스트. 범위에 속한 구성 요소는 배치 규칙이나 `room` 때문에 다른 호스트가 필요하지 않으면 호스트에 차례로 놓입니다.</translation>
  </message>
  <message>
   <source>Where sessions are stored. A session is lost when every member that stores it has failed.</source>
   <translation>세션을 저장하는 곳. 복제본을 모두 잃은 세션은 유실됩니다.</translation>
  </message>
  <message>
   <source>Positions of the components in the GUI diagram. They do not affect results.</source>
   <translation>프런트엔드에서 구성 요소의 위치. 결과에 영향을 주지 않습니다.</translation>
  </message>
  <message>
   <source>A client: the source of a service's requests. It never fails.</source>
   <translation>클라이언트. 서비스에 요청을 보내며, 고장 나지 않습니다.</translation>
  </message>
  <message>
   <source>Whether a stale replica may be promoted while the most up-to-date member is down. A replica is stale if it may be missing acknowledged writes. If you set this key, or the group has a synchronous replica, even normal asynchronous lag makes a replica stale.</source>
   <translation>최신 복제본이 고장 난 동안, 승인된 쓰기가 빠졌을 수 있는 복제본을 승격하는지. 지연된 비동기 복제본도 여기에 해당합니다. 다만 이 키를 생략했고 그룹에 동기 복제본이 없으면 해당하지 않습니다.</translation>
  </message>
  <message>
   <source>Whether a recovered member takes the active role back. It does so only if it is listed in `members` before the member that is now active.</source>
   <translation>돌아온 구성원이 목록에서 뒤에 있는 구성원에게서 역할을 되찾는지(페일백).</translation>
  </message>
  <message>
   <source>Whether `interval` is measured from the `end` of the previous check, as in HAProxy, or from its `start`, as in Kubernetes.</source>
   <translation>간격을 HAProxy처럼 헬스 체크가 끝날 때부터 세는지, Kubernetes처럼 시작할 때부터 세는지.</translation>
  </message>
  <message>
   <source>Whether failed disks are rebuilt in parallel, or one at a time in the order of `members`.</source>
   <translation>고장 난 디스크 여러 개를 한꺼번에 재구성하는지, `members`의 순서대로 재구성하는지.</translation>
  </message>
  <message>
   <source>Whether the member that takes over is promoted to primary. With `none`, that member accepts writes without being promoted, like a load balancer's `backup` server. Those writes are lost when the original primary serves again.</source>
   <translation>이어받는 구성원을 승격하는지. `none`이면 승격 없이 쓰기를 받고, 프라이머리가 돌아오면 그 쓰기는 유실됩니다(로드 밸런서의 `backup` 서버).</translation>
  </message>
  <message>
   <source>Name of the group that does the scheduling, such as a control plane. The component can move to another host only while this group is up.</source>
   <translation>구성 요소를 옮길 때 정상이어야 하는 그룹의 이름.</translation>
  </message>
  <message>
   <source>Which retries go to a different member instead of the failed one. `never`: none. `last`: only the last retry. `each`: every retry. `once_down`: only retries made after the failed member is marked down. HAProxy behaves like `once_down` when it balances by hash, or when the only other server is a backup. `to_backup`: like `each`, and to a `backup` member if all others fail, as a DNS resolver does.</source>
   <translation>재시도 가운데 다른 구성원으로 보내는 것. 그러면 고장 난 구성원에 간 요청도 처리될 수 있습니다. `once_down`: 그 구성원이 제외된 뒤의 재시도. 해시나 backup 때문에 그전에는 보낼 구성원이 없을 때의 HAProxy와 같습니다. `never`: 없음. `last`: 마지막 재시도만. `each`: 모든 재시도. `to_backup`: `each`와 같고, 다른 구성원이 모두 실패하면 DNS 리졸버처럼 `backup` 구성원에게도 보냅니다.</translation>
  </message>
  <message>
   <source>Order in which queued repairs are handled. With `shared`, the crew works on all waiting repairs at once and splits its effort among them. On-call crews cannot use `random` or `shared`.</source>
   <translation>기다리는 수리를 처리하는 순서. `shared`이면 수리 인력이 모두를 한꺼번에 작업합니다. 호출을 받는 수리 인력에는 `random`과 `shared`를 쓸 수 없습니다.</translation>
  </message>
  <message>
   <source>Interval between checks of a member that is down (HAProxy: `downinter`). Default: `interval`.</source>
   <translation>제외된 구성원의 헬스 체크 간격(`downinter`). 기본값: `interval`.</translation>
  </message>
  <message>
   <source>Which members serve reads.</source>
   <translation>읽기에 응답하는 구성원.</translation>
  </message>
  <message>
   <source>Members of the group, in order: component names or patterns, sets such as `domain:rack-a`, or other groups.</source>
   <translation>그룹의 구성원, 순서대로: 구성 요소의 이름이나 패턴, `domain:rack-a` 같은 집합, 또는 그룹.</translation>
  </message>
  <message>
   <source>Whether a member is powered off when its heartbeats stop, before another member takes over (STONITH). Fencing prevents split brain. Requires `heartbeat` detection.</source>
   <translation>다른 구성원이 이어받기 전에 하트비트가 끊긴 구성원의 전원을 끄는지(STONITH). 그러면 두 구성원이 함께 활성이 되지 않습니다. `heartbeat`가 필요합니다.</translation>
  </message>
  <message>
   <source>Whether a member may be active only while it can reach a majority of the group's voters, counting itself. An active member that loses the majority steps down. Requires `heartbeat` detection.</source>
   <translation>표의 과반에서 하트비트를 수신하는 구성원만 활성이 될 수 있는지. 그렇지 못한 구성원은 물러납니다. `heartbeat`가 필요합니다.</translation>
  </message>
  <message>
   <source>How long the primary keeps accepting writes after the number of connected replicas drops below `min_replicas`. Requires `min_replicas`. With `mode: in_sync_set`, it is instead the time until a replica that hangs or is cut off from the primary is dropped (Kafka: `replica.lag.time.max.ms`), and applies only if you set it.</source>
   <translation>연결된 복제본이 `min_replicas`보다 적어진 뒤에도 프라이머리가 쓰기를 받는 시간. `min_replicas`와 함께 씁니다. `mode: in_sync_set`이면 멈추었거나 프라이머리와 연결이 끊긴 복제본을 집합에서 제외하기까지의 시간이며(Kafka, `replica.lag.time.max.ms`), 직접 지정한 경우에만 적용됩니다.</translation>
  </message>
  <message>
   <source>Interval between snapshots. Requires `mode: periodic`.</source>
   <translation>스냅샷 간격. `periodic`과 함께 씁니다.</translation>
  </message>
  <message>
   <source>Whether an active member keeps serving after it loses the majority of the votes, as a Redis master under Sentinel does. Requires `quorum`.</source>
   <translation>표의 과반에서 하트비트를 수신하지 못하는 활성 구성원이 Sentinel이 관리하는 Redis 마스터처럼 계속 동작하는지. `quorum`과 함께 씁니다.</translation>
  </message>
  <message>
   <source>Maximum time by which a replica may be behind and still serve reads. Requires `reads: any`. Default: no limit.</source>
   <translation>쓰기가 빠진 복제본이 읽기에 응답하는 최대 시간. `reads: any`와 함께 씁니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Extra load that heavy users put on the first member. For example, `20 %` gives that member 20 % more requests than an even split would. Requires `balance: source_hash` or `balance: sticky`.</source>
   <translation>사용량이 많은 사용자가 몰린 첫 구성원의 추가 부하. `20%`이면 균등하게 나눌 때보다 요청을 20% 더 받습니다. `balance: source_hash`나 `sticky`가 필요합니다.</translation>
  </message>
  <message>
   <source>Time an operator needs to re-form the group when data loss has left too few members to elect a leader. The work starts once a majority of the members is up, including every member that still has data. With `dynamic_quorum`, the time to force a quorum whenever it is lost (Galera: `pc.bootstrap`), once one of the last known members is up.</source>
   <translation>데이터가 유실되어 리더를 선출할 구성원이 모자랄 때 운영자가 그룹을 새로 구성하는 데 걸리는 시간. 데이터가 남은 구성원 모두를 포함해 과반이 정상이 된 때부터 시작합니다. `dynamic_quorum`에서는 쿼럼을 잃을 때마다 강제로 쿼럼을 만드는 데 걸리는 시간이며(Galera: `pc.bootstrap`), 마지막으로 확인된 구성원 중 하나가 정상이 된 때부터 시작합니다.</translation>
  </message>
  <message>
   <source>Name of a component that votes in elections but stores no data and acknowledges no writes (like a MongoDB arbiter or Galera's `garbd`). Only for groups with a leader or a `dynamic_quorum`.</source>
   <translation>투표만 하고 데이터는 저장하지 않는 구성 요소의 이름(MongoDB의 아비터, Galera의 `garbd`). 쓰기를 승인하지 않으며, 리더나 `dynamic_quorum`이 있는 그룹에서만 씁니다.</translation>
  </message>
  <message>
   <source>Time the primary waits for unavailable synchronous replicas before it continues without them. With `mode: semi_synchronous`, the default is `10s`, like MySQL's `rpl_semi_sync_source_timeout`. With `mode: synchronous`, the default is to wait indefinitely. With `mode: in_sync_set`, the default is the time that `detection` takes.</source>
   <translation>프라이머리가 빠진 동기 복제본을 기다리는 시간. 그 뒤에는 복제본 없이 계속합니다. 기본값: `semi_synchronous`이면 MySQL의 `rpl_semi_sync_source_timeout`처럼 10초, `synchronous`이면 계속 기다림, `in_sync_set`이면 `detection`에 걸리는 시간.</translation>
  </message>
  <message>
   <source>Probability that a health check of a healthy member fails (a false positive).</source>
   <translation>정상인 구성원의 헬스 체크가 실패할 확률.</translation>
  </message>
  <message>
   <source>Probability that a standby member fails at the moment it should take over. The standby fails in the first of its failure modes that takes it down.</source>
   <translation>대기 구성원이 이어받을 때 고장 날 확률. 구성원을 중단시키는 첫 고장 모드로 고장 납니다.</translation>
  </message>
  <message>
   <source>Probability that a failover succeeds without an operator. The outcome is drawn at random for each failover.</source>
   <translation>장애 조치에 사람이 필요 없을 확률. 장애 조치마다 새로 뽑습니다.</translation>
  </message>
  <message>
   <source>Probability that the common-cause failure takes down a healthy member. The outcome is drawn independently for each member.</source>
   <translation>정상인 구성원이 충격으로 고장 날 확률. 구성원마다 독립입니다.</translation>
  </message>
  <message>
   <source>Time a recovered member needs to catch up on the writes it missed (Cassandra: hint replay; Galera: IST). Until then, the member returns stale data. With a leader or a `dynamic_quorum`, it votes, but does not serve or acknowledge writes. Default: instant.</source>
   <translation>복구된 구성원이 놓친 쓰기를 따라잡는 데 걸리는 시간(Cassandra: 힌트 재생, Galera: IST). 그동안은 오래된 데이터로 응답합니다. 리더나 `dynamic_quorum`이 있으면 투표는 하지만 요청을 처리하거나 쓰기를 승인하지 않습니다. 기본값: 즉시.</translation>
  </message>
  <message>
   <source>Rate of write requests.</source>
   <translation>초당 쓰기 요청 수.</translation>
  </message>
  <message>
   <source>Annualised failure rate (AFR): probability that the component fails in this mode within one year of operation. The time to failure is exponentially distributed.</source>
   <translation>연간 고장률(AFR): 가동 1년 안에 이 모드로 고장 날 확률. 고장까지의 시간은 지수 분포입니다.</translation>
  </message>
  <message>
   <source>assumes that the cache refills instantly</source>
   <translation>캐시가 바로 채워진다고 가정</translation>
  </message>
  <message>
   <source>clients expect to read their own writes</source>
   <translation>클라이언트는 자기가 쓴 값을 읽기를 기대함</translation>
  </message>
  <message>
   <source>a day or days of the week, like mon-fri</source>
   <translation>mon-fri 같은 요일</translation>
  </message>
  <message>
   <source>each disk is rebuilt as soon as it is replaced</source>
   <translation>디스크는 교체하자마자 채워짐</translation>
  </message>
  <message>
   <source>a duration</source>
   <translation>시간</translation>
  </message>
  <message>
   <source>a duration or a distribution</source>
   <translation>시간 또는 분포</translation>
  </message>
  <message>
   <source>a hot standby runs like the active member</source>
   <translation>핫 스탠바이는 활성 구성원처럼 동작함</translation>
  </message>
  <message>
   <source>a list of maps</source>
   <translation>맵의 목록</translation>
  </message>
  <message>
   <source>a list of numbers</source>
   <translation>수의 목록</translation>
  </message>
  <message>
   <source>a map</source>
   <translation>맵</translation>
  </message>
  <message>
   <source>a map from names to [x, y]</source>
   <translation>이름별 [x, y]의 맵</translation>
  </message>
  <message>
   <source>a map of named entries</source>
   <translation>이름의 맵</translation>
  </message>
  <message>
   <source>a name or a list of names of components</source>
   <translation>구성 요소의 이름 또는 목록</translation>
  </message>
  <message>
   <source>a name or a list of names of components or groups</source>
   <translation>구성 요소나 그룹의 이름 또는 목록</translation>
  </message>
  <message>
   <source>a name or a list of names of components, groups or domains</source>
   <translation>구성 요소, 그룹, 도메인의 이름 또는 목록</translation>
  </message>
  <message>
   <source>a name or a list of names of domains</source>
   <translation>도메인의 이름 또는 목록</translation>
  </message>
  <message>
   <source>a name or a list of names of domains, or {spread: […]}</source>
   <translation>도메인의 이름 또는 목록, 또는 {spread: […]}</translation>
  </message>
  <message>
   <source>a name or a list of names of failure modes</source>
   <translation>고장 모드의 이름 또는 목록</translation>
  </message>
  <message>
   <source>a name or a list of names of groups, or {all: […]} or {any: […]} or {shards: […]}</source>
   <translation>그룹의 이름 또는 목록, 또는 {all: […]}, {any: […]}, {shards: […]}</translation>
  </message>
  <message>
   <source>a name or a list of names of members</source>
   <translation>구성원의 이름 또는 목록</translation>
  </message>
  <message>
   <source>the DNS record is updated immediately</source>
   <translation>바로 반영하는 네임 서버</translation>
  </message>
  <message>
   <source>a number</source>
   <translation>수</translation>
  </message>
  <message>
   <source>a number of writes</source>
   <translation>쓰기의 수</translation>
  </message>
  <message>
   <source>a percentage</source>
   <translation>백분율</translation>
  </message>
  <message>
   <source>a rate</source>
   <translation>단위 시간당 횟수</translation>
  </message>
  <message>
   <source>a run starts with all components new</source>
   <translation>실행은 모두 새것으로 시작함</translation>
  </message>
  <message>
   <source>every member fails, as in the Marshall-Olkin model</source>
   <translation>Marshall-Olkin 모델처럼 모든 구성원에 미치는 충격</translation>
  </message>
  <message>
   <source>a size</source>
   <translation>크기</translation>
  </message>
  <message>
   <source>a slow or overloaded service is degraded, not down</source>
   <translation>느리거나 과부하인 서비스는 중단이 아니라 성능 저하로 봄</translation>
  </message>
  <message>
   <source>assumes that snapshots transfer instantly</source>
   <translation>스냅샷이 바로 전송된다고 가정</translation>
  </message>
  <message>
   <source>assumes that the standby has been tested</source>
   <translation>대기 구성원이 시험을 마쳤다고 가정</translation>
  </message>
  <message>
   <source>a string</source>
   <translation>텍스트</translation>
  </message>
  <message>
   <source>a throughput</source>
   <translation>처리량</translation>
  </message>
  <message>
   <source>a whole number</source>
   <translation>정수</translation>
  </message>
  <message>
   <source>active_active</source>
   <translation>액티브-액티브</translation>
  </message>
  <message>
   <source>active_standby</source>
   <translation>액티브-스탠바이</translation>
  </message>
  <message>
   <source>all repairs have equal priority</source>
   <translation>모두 같음</translation>
  </message>
  <message>
   <source>writes are applied as soon as they arrive</source>
   <translation>받자마자 적용</translation>
  </message>
  <message>
   <source>no random delay</source>
   <translation>바로 그때</translation>
  </message>
  <message>
   <source>assumes that automatic failover always works</source>
   <translation>자동 장애 조치가 항상 성공한다고 가정</translation>
  </message>
  <message>
   <source>cache</source>
   <translation>캐시</translation>
  </message>
  <message>
   <source>no false positives</source>
   <translation>오탐이 없는 헬스 체크</translation>
  </message>
  <message>
   <source>client</source>
   <translation>클라이언트</translation>
  </message>
  <message>
   <source>corosync.conf(5): `interval` times `misses` equals the `token` timeout</source>
   <translation>corosync.conf(5): `interval`과 `misses`의 곱이 `token` 타임아웃</translation>
  </message>
  <message>
   <source>corosync.conf(5): a 3 s token timeout equals three heartbeats</source>
   <translation>corosync.conf(5): 토큰 타임아웃 3초, 하트비트 3회</translation>
  </message>
  <message>
   <source>domain</source>
   <translation>도메인</translation>
  </message>
  <message>
   <source>etcd 3.5, Tuning: `election-timeout`</source>
   <translation>etcd 3.5, Tuning: `election-timeout`</translation>
  </message>
  <message>
   <source>etcd 3.5, Tuning: `heartbeat-interval`</source>
   <translation>etcd 3.5, Tuning: `heartbeat-interval`</translation>
  </message>
  <message>
   <source>etcd, Consul, Kafka's KRaft and RabbitMQ's quorum queues use Raft</source>
   <translation>etcd, Consul, Kafka의 KRaft, RabbitMQ의 쿼럼 큐는 Raft로 선출함</translation>
  </message>
  <message>
   <source>every day</source>
   <translation>매일</translation>
  </message>
  <message>
   <source>firewall</source>
   <translation>방화벽</translation>
  </message>
  <message>
   <source>first come, first served, like a ticket queue</source>
   <translation>번호표처럼 선착순</translation>
  </message>
  <message>
   <source>a vote request takes half a round trip, and the etcd 3.5 tuning guide equates one round trip with the heartbeat interval</source>
   <translation>하트비트 간격의 절반: etcd 3.5, Tuning은 왕복 시간쯤의 간격을 권하고, 투표 요청을 전송하는 데 그 절반이 걸림</translation>
  </message>
  <message>
   <source>no interruption, as with VRRP</source>
   <translation>VRRP처럼 중단 없이 인계함</translation>
  </message>
  <message>
   <source>hours of the day, like 08:00-20:00</source>
   <translation>08:00-20:00 같은 시간대</translation>
  </message>
  <message>
   <source>internet</source>
   <translation>인터넷</translation>
  </message>
  <message>
   <source>stateless, like a Kubernetes Deployment</source>
   <translation>Deployment처럼 아무것도 저장하지 않음</translation>
  </message>
  <message>
   <source>the member reports its own recovery</source>
   <translation>복구되면 스스로 알림</translation>
  </message>
  <message>
   <source>keepalived.conf(5), `vrrp_script`</source>
   <translation>keepalived.conf(5), `vrrp_script`</translation>
  </message>
  <message>
   <source>keepalived.conf(5), `vrrp_version`</source>
   <translation>keepalived.conf(5), `vrrp_version`</translation>
  </message>
  <message>
   <source>link</source>
   <translation>링크</translation>
  </message>
  <message>
   <source>load_balancer</source>
   <translation>로드 밸런서</translation>
  </message>
  <message>
   <source>measured with HAProxy 2.6</source>
   <translation>HAProxy 2.6으로 측정함</translation>
  </message>
  <message>
   <source>pause_minority</source>
   <translation>소수 쪽 일시 정지</translation>
  </message>
  <message>
   <source>All members serve at the same time. A member pauses while it cannot reach a majority of the group, as in RabbitMQ. During a network partition, only the majority side therefore serves.</source>
   <translation>모든 구성원이 동시에 요청을 처리합니다. 그룹의 절반 이하와만 통신할 수 있는 구성원은 더 많은 구성원과 통신할 때까지 정지하므로, 네트워크 분할 때는 한쪽만 요청을 처리합니다(RabbitMQ).</translation>
  </message>
  <message>
   <source>Time after which a silent member is considered down. The actual time is random, between 75 % and 125 % of this value.</source>
   <translation>하트비트가 끊긴 구성원을 고장으로 볼 때까지의 시간. 이 값의 0.75~1.25배에서 뽑습니다.</translation>
  </message>
  <message>
   <source>RabbitMQ 3.13, Net Tick Time</source>
   <translation>RabbitMQ 3.13, Net Tick Time</translation>
  </message>
  <message>
   <source>multi_primary</source>
   <translation>다중 프라이머리</translation>
  </message>
  <message>
   <source>negligible compared with the processing time</source>
   <translation>처리 시간에 비해 무시할 만함</translation>
  </message>
  <message>
   <source>ngx_http_upstream_module, `fail_timeout`</source>
   <translation>ngx_http_upstream_module, `fail_timeout`</translation>
  </message>
  <message>
   <source>ngx_http_upstream_module, `max_fails`</source>
   <translation>ngx_http_upstream_module, `max_fails`</translation>
  </message>
  <message>
   <source>node</source>
   <translation>노드</translation>
  </message>
  <message>
   <source>one active member, as in VRRP (RFC 5798)</source>
   <translation>VRRP(RFC 5798)처럼 활성 구성원 1개</translation>
  </message>
  <message>
   <source>one healthy member is enough</source>
   <translation>구성원 1개로 충분함</translation>
  </message>
  <message>
   <source>one of active_active, active_standby, cache, multi_primary, pause_minority, primary_replica, queue, quorum or raid</source>
   <translation>active_active, active_standby, cache, multi_primary, pause_minority, primary_replica, queue, quorum, raid 중 하나</translation>
  </message>
  <message>
   <source>one of asynchronous, synchronous, semi_synchronous, in_sync_set or periodic</source>
   <translation>asynchronous, synchronous, semi_synchronous, in_sync_set, periodic 중 하나</translation>
  </message>
  <message>
   <source>one of client, node, load_balancer, switch, router, firewall, wan, internet, storage or volume</source>
   <translation>client, node, load_balancer, switch, router, firewall, wan, internet, storage, volume 중 하나</translation>
  </message>
  <message>
   <source>one of crash, hang, silent, errors or mute</source>
   <translation>crash, hang, silent, errors, mute 중 하나</translation>
  </message>
  <message>
   <source>one of end or start</source>
   <translation>end, start 중 하나</translation>
  </message>
  <message>
   <source>one of fcfs, priority, preemptive, random or shared</source>
   <translation>fcfs, priority, preemptive, random, shared 중 하나</translation>
  </message>
  <message>
   <source>one of full or rewind</source>
   <translation>full, rewind 중 하나</translation>
  </message>
  <message>
   <source>one of never, at_once, after or within</source>
   <translation>never, at_once, after, within 중 하나</translation>
  </message>
  <message>
   <source>one of never, last, each, once_down or to_backup</source>
   <translation>never, last, each, once_down, to_backup 중 하나</translation>
  </message>
  <message>
   <source>one of none, automatic or manual</source>
   <translation>none, automatic, manual 중 하나</translation>
  </message>
  <message>
   <source>one of parallel or one_at_a_time</source>
   <translation>parallel, one_at_a_time 중 하나</translation>
  </message>
  <message>
   <source>one of perfect, health_check, vrrp, heartbeat, passive, dns or delay</source>
   <translation>perfect, health_check, vrrp, heartbeat, passive, dns, delay 중 하나</translation>
  </message>
  <message>
   <source>one of primary or any</source>
   <translation>primary, any 중 하나</translation>
  </message>
  <message>
   <source>one of raft, delay or none</source>
   <translation>raft, delay, none 중 하나</translation>
  </message>
  <message>
   <source>one of round_robin, weighted, least_connections, source_hash or sticky</source>
   <translation>round_robin, weighted, least_connections, source_hash, sticky 중 하나</translation>
  </message>
  <message>
   <source>one of sticky, replicas or store</source>
   <translation>sticky, replicas, store 중 하나</translation>
  </message>
  <message>
   <source>one of failover or none</source>
   <translation>failover, none 중 하나</translation>
  </message>
  <message>
   <source>one request at a time (an M/M/1 queue)</source>
   <translation>대기열 1개, 서버 1대: M/M/1</translation>
  </message>
  <message>
   <source>primary_replica</source>
   <translation>프라이머리-복제본</translation>
  </message>
  <message>
   <source>queue</source>
   <translation>큐</translation>
  </message>
  <message>
   <source>quorum</source>
   <translation>쿼럼</translation>
  </message>
  <message>
   <source>raid</source>
   <translation>RAID</translation>
  </message>
  <message>
   <source>ready as soon as it is scheduled</source>
   <translation>배치되자마자 준비됨</translation>
  </message>
  <message>
   <source>router</source>
   <translation>라우터</translation>
  </message>
  <message>
   <source>writes are sent immediately</source>
   <translation>쓰자마자 보냄</translation>
  </message>
  <message>
   <source>storage</source>
   <translation>스토리지</translation>
  </message>
  <message>
   <source>stream</source>
   <translation>복제 스트림</translation>
  </message>
  <message>
   <source>switch</source>
   <translation>스위치</translation>
  </message>
  <message>
   <source>the most common software failure</source>
   <translation>가장 흔한 소프트웨어 고장</translation>
  </message>
  <message>
   <source>instant failover, the ideal case</source>
   <translation>즉시 장애 조치되는 이상적인 경우</translation>
  </message>
  <message>
   <source>the name of a client</source>
   <translation>클라이언트의 이름</translation>
  </message>
  <message>
   <source>the name of a component</source>
   <translation>구성 요소의 이름</translation>
  </message>
  <message>
   <source>the name of a component, link or domain</source>
   <translation>구성 요소, 링크, 도메인의 이름</translation>
  </message>
  <message>
   <source>the name of a crew</source>
   <translation>수리 인력의 이름</translation>
  </message>
  <message>
   <source>the name of a group</source>
   <translation>그룹의 이름</translation>
  </message>
  <message>
   <source>the name of a type</source>
   <translation>유형의 이름</translation>
  </message>
  <message>
   <source>the classic single-repairer model</source>
   <translation>교과서의 수리공 1명</translation>
  </message>
  <message>
   <source>true or false</source>
   <translation>true 또는 false</translation>
  </message>
  <message>
   <source>volume</source>
   <translation>볼륨</translation>
  </message>
  <message>
   <source>wan</source>
   <translation>WAN</translation>
  </message>
  <message>
   <source>negligible within a rack</source>
   <translation>랙 안에서는 무시할 만함</translation>
  </message>
  <message>
   <source>Time from the heartbeat timeout until the other members agree that the member is down (Corosync: `consensus`). Default: 0 if you set `interval` or `misses`. If you omit `interval`, `misses` and `agreement`, Corosync's defaults apply. The heartbeat timeout is then 3 s, plus 650 ms for each member after the second. The agreement takes 1.2 times that timeout.</source>
   <translation>하트비트가 끊긴 때부터 다른 구성원들이 그 구성원의 고장에 합의할 때까지의 시간(Corosync: `consensus`). 기본값: `interval`이나 `misses`를 설정하면 0초. 세 키를 모두 설정하지 않으면 Corosync와 같이 토큰 타임아웃 3초, 구성원이 2개를 넘으면 1개마다 650ms 추가, 합의에 그 1.2배.</translation>
  </message>
  <message>
   <source>Time until failover begins when a member's process exits but its host keeps sending heartbeats. For example, Patroni first tries to restart the process for up to 300 s (`primary_start_timeout`). Default: the time it takes to detect lost heartbeats.</source>
   <translation>호스트의 하트비트는 오는데 구성원의 프로세스만 끝났을 때, 다른 구성원이 이어받을 때까지의 시간(Patroni: `primary_start_timeout`인 300초까지 재시작을 시도). 기본값: 하트비트가 끊긴 경우와 같음.</translation>
  </message>
  <message>
   <source>Time from the exit of a member's process until the member is taken out of rotation. Set this key if a supervisor, such as the kubelet, watches the process. Default: health checks detect the exit.</source>
   <translation>구성원의 프로세스가 끝난 뒤 제외될 때까지의 시간. kubelet처럼 프로세스를 감시하는 프로그램이 있을 때 씁니다. 기본값: 헬스 체크로 감지함.</translation>
  </message>
  <message>
   <source>Time from the failure of a member's host until the member is taken out of rotation. Set this key if the health checks run on that same host. In Kubernetes, this is `node-monitor-grace-period` (40 s, checked every 5 s). Default: health checks detect the failure.</source>
   <translation>구성원의 호스트가 고장 난 뒤 제외될 때까지의 시간. 헬스 체크도 호스트와 함께 중단될 때 씁니다(Kubernetes: `node-monitor-grace-period` 40초, 5초마다 확인). 기본값: 헬스 체크로 감지함.</translation>
  </message>
  <message>
   <source>Minimum number of members that must be up with their data intact for reads and writes to succeed (Ceph: `min_size`). Default: the number of data disks or chunks.</source>
   <translation>데이터를 읽거나 쓰려면 자기 몫을 저장하고 있어야 하는 구성원 수(Ceph: `min_size`). 기본값: 데이터를 담는 데 필요한 수.</translation>
  </message>
  <message>
   <source>Probability that a deployment is bad.</source>
   <translation>잘못된 배포의 비율.</translation>
  </message>
  <message>
   <source>Symptom of a bad version. With `errors`, updated members return errors but pass health checks. With `crash`, updated members stop running. With `never_ready`, updated members never become ready, so the deployment stalls.</source>
   <translation>잘못된 버전이 드러나는 방식: 그 버전을 받은 구성원이 헬스 체크에 감지되지 않는 오류로 응답하거나, 정지하거나, 준비되지 않아 배포가 더 진행되지 않습니다.</translation>
  </message>
  <message>
   <source>most bad deployments do not crash the process</source>
   <translation>고쳐야 하는 배포도 대개 프로그램이 정지하지는 않음</translation>
  </message>
  <message>
   <source>one of errors, crash or never_ready</source>
   <translation>errors, crash, never_ready 가운데 하나</translation>
  </message>
  <message>
   <source>Fraction of requests that fail on a member running the bad version. Used with `shows: errors`.</source>
   <translation>잘못된 버전을 받은 구성원에서 실패하는 요청의 비율. `shows: errors`일 때 씁니다.</translation>
  </message>
  <message>
   <source>every request fails</source>
   <translation>모두</translation>
  </message>
  <message>
   <source>Time from a member's update until the bad version starts to fail, for example because of a memory leak or an expiring cache.</source>
   <translation>구성원이 돌아온 뒤 고장 날 때까지의 시간: 메모리 누수, 캐시.</translation>
  </message>
  <message>
   <source>at once</source>
   <translation>바로</translation>
  </message>
  <message>
   <source>Time from the first failure until an operator notices and stops the deployment.</source>
   <translation>첫 고장부터 누군가 알아채고 배포를 정지할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Interval between canary checks.</source>
   <translation>검사 간격.</translation>
  </message>
  <message>
   <source>Flagger 1.44, `analysis.interval`</source>
   <translation>Flagger 1.44, `analysis.interval`</translation>
  </message>
  <message>
   <source>Error rate above which a canary check fails. The rate covers the requests that updated members have received since the previous check.</source>
   <translation>카나리 검사가 실패하는 오류 비율의 기준. 지난 검사 뒤 새 버전의 구성원이 받은 요청으로 계산합니다.</translation>
  </message>
  <message>
   <source>Flagger 1.44, examples: success rate of 99 %</source>
   <translation>Flagger 1.44, 예제: 성공률 99%</translation>
  </message>
  <message>
   <source>Number of failed checks before the deployment is stopped (Flagger: `analysis.threshold`, 5 or 10 in most of its examples). Until that number is reached, each failed check only pauses the deployment until a later check passes.</source>
   <translation>배포를 정지할 때까지의 검사 실패 횟수(Flagger의 `analysis.threshold`. 대부분의 예제에서 5 또는 10). 그때까지는 마지막 검사가 실패한 동안 배포가 더 진행되지 않습니다.</translation>
  </message>
  <message>
   <source>stop at the first failed check, like Argo Rollouts (`failureLimit`)</source>
   <translation>첫 번째 실패, Argo Rollouts처럼(`failureLimit`)</translation>
  </message>
  <message>
   <source>Automated canary analysis: error-rate checks during the deployment, which can detect a bad version before operators do.</source>
   <translation>배포 중에 하는 자동 오류 검사. 사람보다 먼저 감지할 수 있습니다.</translation>
  </message>
  <message>
   <source>Time from stopping the deployment until all members are back on the old version.</source>
   <translation>배포를 정지한 뒤 모든 구성원이 이전 버전으로 돌아갈 때까지의 시간.</translation>
  </message>
  <message>
   <source>the old version is still running, as in a blue-green deployment</source>
   <translation>블루-그린 배포처럼 이전 버전이 아직 실행 중</translation>
  </message>
  <message>
   <source>Bad deployments. They affect every member that gets the new version, so redundancy does not help.</source>
   <translation>잘못된 배포. 배포를 받은 구성원마다 문제가 생기므로 이중화는 소용이 없습니다.</translation>
  </message>
  <message>
   <source>Maximum number or percentage of extra members that can be starting alongside the existing ones. A percentage is rounded up.</source>
   <translation>준비될 때까지 다른 구성원과 함께 있어도 되는 새 구성원의 수나 비율. 올림합니다.</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `maxSurge`</source>
   <translation>Kubernetes 1.36, `maxSurge`</translation>
  </message>
  <message>
   <source>Maximum number or percentage of members that can be unavailable at once. A percentage is rounded down. If both `max_unavailable` and `max_surge` come to 0 members, `max_unavailable` becomes 1.</source>
   <translation>한꺼번에 빠져도 되는 구성원의 수나 비율. 내림합니다. 둘 다 0이 되면 1입니다.</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `maxUnavailable`</source>
   <translation>Kubernetes 1.36, `maxUnavailable`</translation>
  </message>
  <message>
   <source>Rolling update, as in a Kubernetes Deployment. Use it instead of `at_a_time`.</source>
   <translation>Kubernetes의 Deployment처럼 구성원을 교체합니다. `at_a_time` 대신 씁니다.</translation>
  </message>
  <message>
   <source>Number or percentage of members that are updated in each round of maintenance. The next round continues with the remaining members. A percentage is rounded up. Default: all.</source>
   <translation>한 번에 작업하는 구성원의 수 또는 비율(올림). 다음번에는 그다음 구성원을 작업합니다. 기본값: 모두.</translation>
  </message>
  <message>
   <source>Order in which members are updated.</source>
   <translation>구성원을 작업하는 순서.</translation>
  </message>
  <message>
   <source>the order in which the group lists them</source>
   <translation>그룹에 적힌 순서대로</translation>
  </message>
  <message>
   <source>one of declared, random or failed_first</source>
   <translation>declared, random, failed_first 가운데 하나</translation>
  </message>
  <message>
   <source>Canary steps of a deployment, each followed by a pause. The remaining members are updated after the last step.</source>
   <translation>배포의 단계: 단계마다 기다립니다. 나머지는 마지막 단계 뒤에 이어집니다.</translation>
  </message>
  <message>
   <source>One step of a canary or staged deployment.</source>
   <translation>배포의 한 단계.</translation>
  </message>
  <message>
   <source>Number or percentage of members that run the new version after this step. As in Argo Rollouts 1.9, a percentage is rounded to the nearest whole number of members, but never down to zero or up to all members.</source>
   <translation>이 단계에서 새 버전을 받은 구성원의 수나 비율. 비율은 반올림하되 0이나 전체가 되지는 않습니다(Argo Rollouts 1.9).</translation>
  </message>
  <message>
   <source>How long the deployment pauses after this step.</source>
   <translation>다음 단계로 넘어가기 전에 기다리는 시간.</translation>
  </message>
  <message>
   <source>Number of bad deployments rolled back per year.</source>
   <translation>잘못되어 되돌린 배포의 연간 횟수.</translation>
  </message>
  <message>
   <source>Time from the start of a member's drain until clients stop sending it requests (Kubernetes: until all proxies have the new endpoints). If the member was a primary, the writes that it accepts during this time are lost. Otherwise, requests that arrive after the member has stopped fail. A `grace` period at least this long prevents those failed requests.</source>
   <translation>구성원에게 빠지라고 통보한 때부터 아무도 그곳에 요청을 보내지 않을 때까지의 시간. 이전 프라이머리가 그동안 받은 쓰기는 유실됩니다. 다른 구성원에서는 정지한 뒤에 온 요청이 실패합니다(Kubernetes: 모든 프록시가 새 엔드포인트를 받을 때까지). `grace`가 그만큼 길면 실패하지 않습니다.</translation>
  </message>
  <message>
   <source>clients switch first, as with HAProxy's `drain` or `pg_ctl stop`</source>
   <translation>HAProxy의 `drain`이나 `pg_ctl stop`처럼 모두가 미리 통보받음</translation>
  </message>
  <message>
   <source>Number of planned switchovers per year.</source>
   <translation>연간 계획된 전환 횟수.</translation>
  </message>
  <message>
   <source>Interval between occurrences. Default: the fault occurs once.</source>
   <translation>고장이 반복되는 간격. 기본값: 한 번만 일어남.</translation>
  </message>
  <message>
   <source>Hours in which outages count against the availability SLO. Default: all hours.</source>
   <translation>장애를 가용성 SLO에 반영하는 시간대. 기본값: 모든 시간.</translation>
  </message>
  <message>
   <source>Announced maintenance window. Outages during it do not consume the error budget of the availability SLO.</source>
   <translation>미리 공지한 점검 시간. 이 시간의 장애는 가용성 SLO의 에러 버짓을 소모하지 않습니다.</translation>
  </message>
  <message>
   <source>Days of the week. A run starts on a Monday at 00:00.</source>
   <translation>요일. 실행은 월요일 00:00에 시작합니다.</translation>
  </message>
  <message>
   <source>Availability during service hours, excluding maintenance windows.</source>
   <translation>목표의 서비스 시간 안에서의 가용성. 점검 시간은 뺍니다.</translation>
  </message>
  <message>
   <source>A disruption budget, like a Kubernetes PodDisruptionBudget.</source>
   <translation>Kubernetes의 PodDisruptionBudget과 같은 중단 예산.</translation>
  </message>
  <message>
   <source>Disruption budget: how many members must stay healthy when hosts are drained. Failed members also use up the budget. The budget can delay a drain, but cannot prevent a failure.</source>
   <translation>중단 예산: 호스트를 드레인할 때 정상이어야 하는 구성원 수. 고장도 예산을 소모하지만 예산으로 고장을 막지는 못합니다. 예산 때문에 드레인이 늦어질 수 있습니다.</translation>
  </message>
  <message>
   <source>Number or percentage of members that must stay healthy. A percentage is rounded up.</source>
   <translation>정상이어야 하는 구성원의 수나 비율. 올림합니다.</translation>
  </message>
  <message>
   <source>Number or percentage of members that may be unavailable. A percentage is rounded up.</source>
   <translation>빠져도 되는 구성원의 수나 비율. 올림합니다.</translation>
  </message>
  <message>
   <source>Share of time in which a member is out of service for maintenance, in total and by member.</source>
   <translation>구성원이 계획된 작업으로 빠져 있는 시간의 비율과 그 구성원.</translation>
  </message>
  <message>
   <source>Number of times per year that maintenance is due while the previous round is unfinished, for example because a drain is stuck. One-off maintenance counts if it is unfinished after a day.</source>
   <translation>지난 작업이 끝나지 않았는데 다시 시작하는 연간 횟수: 끝나지 않는 드레인. 한 번만 하는 작업은 하루 뒤에도 끝나지 않으면 셉니다.</translation>
  </message>
  <message>
   <source>Cluster Autoscaler 1.36, `--scale-down-unneeded-time`</source>
   <translation>Cluster Autoscaler 1.36, `--scale-down-unneeded-time`의 기본값</translation>
  </message>
  <message>
   <source>Cluster Autoscaler 1.36, `--scale-down-utilization-threshold`</source>
   <translation>Cluster Autoscaler 1.36, `--scale-down-utilization-threshold`의 기본값</translation>
  </message>
  <message>
   <source>Days of the week to which the entry applies.</source>
   <translation>이 항목이 적용되는 요일.</translation>
  </message>
  <message>
   <source>Month-over-month load growth, as a percentage. Growth stops after 127 months.</source>
   <translation>매달 부하가 늘어나는 비율. 지난달 부하에 대한 백분율이고 127개월 동안 늘어납니다.</translation>
  </message>
  <message>
   <source>Cluster autoscaling: a host is added when no running host has room for a component. Underused hosts are removed. The group's member list sets the maximum number of hosts.</source>
   <translation>자리를 찾지 못한 구성 요소가 있으면 호스트를 추가하고, 거의 쓰이지 않는 호스트는 제거합니다. 그룹에는 있을 수 있는 호스트를 모두 적습니다.</translation>
  </message>
  <message>
   <source>Time window for the surge. The surge starts at the beginning of the window.</source>
   <translation>급증이 일어나는 시간대. 그 시작 시각에 시작됩니다.</translation>
  </message>
  <message>
   <source>Scheduled scaling: each entry sets a minimum number of members for certain hours, regardless of load.</source>
   <translation>예약 스케일링: 부하와 관계없이 구성원 수 하한을 따로 정하는 시간대.</translation>
  </message>
  <message>
   <source>Time range within each day, such as `08:00-20:00`.</source>
   <translation>하루 중 시간대. 예: `08:00-20:00`.</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `--horizontal-pod-autoscaler-sync-period`</source>
   <translation>Kubernetes 1.36, `--horizontal-pod-autoscaler-sync-period`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`</source>
   <translation>Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `minReplicas`</source>
   <translation>Kubernetes 1.36, `minReplicas`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `scaleDown.stabilizationWindowSeconds`</source>
   <translation>Kubernetes 1.36, `scaleDown.stabilizationWindowSeconds`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `scaleUp.policies`</source>
   <translation>Kubernetes 1.36, `scaleUp.policies`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, `scaleUp.stabilizationWindowSeconds`</source>
   <translation>Kubernetes 1.36, `scaleUp.stabilizationWindowSeconds`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, autoscaling/v2, `metrics`</source>
   <translation>Kubernetes 1.36, autoscaling/v2, `metrics`의 기본값</translation>
  </message>
  <message>
   <source>Kubernetes 1.36, the usual metric is `cpu`</source>
   <translation>Kubernetes 1.36에서 흔히 쓰는 지표는 `cpu`</translation>
  </message>
  <message>
   <source>Kubernetes Cluster Autoscaler 1.36, `--scan-interval`</source>
   <translation>Kubernetes Cluster Autoscaler 1.36, `--scan-interval`의 기본값</translation>
  </message>
  <message>
   <source>the `--metric-resolution` in the manifests and Helm chart of Kubernetes Metrics Server 0.8 (the flag itself defaults to 60 s)</source>
   <translation>Kubernetes Metrics Server 0.8의 매니페스트와 차트에 있는 값. `--metric-resolution` 없이 시작하면 60초마다 측정함</translation>
  </message>
  <message>
   <source>Retry budget: maximum retries as a percentage of requests (Finagle 24, `RetryBudget`: 20 %). Default: unlimited.</source>
   <translation>재시도 횟수의 상한. 요청에 대한 백분율입니다(Finagle 24, `RetryBudget`: 20%). 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>Rate of extra retries that are allowed in addition to the `budget` percentage. Finagle (`minRetriesPerSec`) and Linkerd allow 10/s per client process.</source>
   <translation>`budget` 외에 허용되는 재시도의 빈도. Finagle은 클라이언트 프로세스마다 10/s를 허용하고(`minRetriesPerSec`), Linkerd도 같습니다.</translation>
  </message>
  <message>
   <source>only the `budget` percentage applies</source>
   <translation>`budget`의 백분율만 적용함</translation>
  </message>
  <message>
   <source>Maximum number of members. Default: all members listed in the group.</source>
   <translation>구성원 수의 상한. 기본값: 그룹에 적은 모든 구성원.</translation>
  </message>
  <message>
   <source>Load during the surge, as a percentage of the normal load at that time (the workload and its profile).</source>
   <translation>급증하는 동안의 부하. `workload`와 프로필로 설정한 그 시간의 부하에 대한 백분율입니다.</translation>
  </message>
  <message>
   <source>Maximum queueing time. A member immediately rejects requests that would wait longer. Default: the queue is unbounded.</source>
   <translation>구성원이 허용하는 최대 대기 시간. 더 오래 기다릴 요청은 바로 거부합니다. 기본값: 대기열 제한 없음.</translation>
  </message>
  <message>
   <source>Target for the average utilisation of the members' `capacity`.</source>
   <translation>스케일링이 목표로 하는 구성원 `capacity`의 평균 사용률.</translation>
  </message>
  <message>
   <source>Maximum growth in one scale-out step, as a percentage of the current group size.</source>
   <translation>한 번에 더할 수 있는 구성원. 지금 있는 구성원에 대한 백분율입니다.</translation>
  </message>
  <message>
   <source>Memory available to hosted components.</source>
   <translation>이 호스트에서 실행되는 구성 요소가 쓸 메모리.</translation>
  </message>
  <message>
   <source>Memory that the component reserves from its host's capacity (`room`).</source>
   <translation>호스트의 `room` 가운데 이 구성 요소가 차지하는 메모리.</translation>
  </message>
  <message>
   <source>Maximum number of components that can run on this host.</source>
   <translation>여기서 실행할 수 있는 구성 요소의 수.</translation>
  </message>
  <message>
   <source>Number of times a client retries a request that timed out.</source>
   <translation>제때 응답을 받지 못한 요청을 다시 보내는 횟수.</translation>
  </message>
  <message>
   <source>Maximum number of members added in one scale-out step. If `up_share` allows more members, that limit applies instead. If you set neither key, one step can double the group or grow it to 4 members, whichever is larger. A Kubernetes HorizontalPodAutoscaler without `behavior` does the same (`calculateScaleUpLimit`).</source>
   <translation>한 번에 추가할 수 있는 구성원 수. `up_share`보다 많을 때 적용됩니다. 두 키가 모두 없을 때의 기본값: `behavior`가 없는 HorizontalPodAutoscaler처럼 한 번에 구성원의 두 배까지, 그것이 4개보다 적으면 4개까지 늘어남(`calculateScaleUpLimit`).</translation>
  </message>
  <message>
   <source>Number of CPUs available to hosted components.</source>
   <translation>이 호스트에서 실행되는 구성 요소가 쓸 프로세서.</translation>
  </message>
  <message>
   <source>Number of CPUs that the component reserves on its host, such as 0.5.</source>
   <translation>구성 요소가 차지하는 프로세서의 수. 예: 0.5.</translation>
  </message>
  <message>
   <source>Percentage by which utilisation may exceed the target before members are added.</source>
   <translation>구성원을 더하기 전에 사용률이 목표를 넘어도 되는 비율.</translation>
  </message>
  <message>
   <source>Percentage by which utilisation may fall below the target before members are removed.</source>
   <translation>구성원을 줄이기 전에 사용률이 목표에 못 미쳐도 되는 비율.</translation>
  </message>
  <message>
   <source>A host can be removed when it uses less than this share of its capacity (`room`). Its components must also fit on other hosts.</source>
   <translation>호스트가 필요 없다고 보는 `room` 사용률의 기준. 이보다 낮고 다른 호스트에 자리가 있으면 필요 없다고 봅니다.</translation>
  </message>
  <message>
   <source>Minimum number of hosts. Each run starts with this many.</source>
   <translation>호스트 수의 하한. 실행은 이 호스트로 시작합니다.</translation>
  </message>
  <message>
   <source>Minimum number of members during these hours.</source>
   <translation>이 시간대의 구성원 수 하한.</translation>
  </message>
  <message>
   <source>Minimum number of members.</source>
   <translation>구성원 수의 하한.</translation>
  </message>
  <message>
   <source>Minimum number of members during certain hours. At all other times the `min` of `scaling` applies.</source>
   <translation>특정 시간대의 구성원 수 하한. 나머지 시간에는 `min`입니다.</translation>
  </message>
  <message>
   <source>Autoscaling: the group runs only as many members as the load requires. Members that are not running do not fail and have no running cost.</source>
   <translation>그룹에는 부하에 필요한 만큼의 구성원이 있습니다. 필요하지 않은 구성원은 그동안 존재하지 않으므로 고장 나지도 않고 비용도 들지 않습니다.</translation>
  </message>
  <message>
   <source>Client timeout. Members still process a request after its client has timed out.</source>
   <translation>클라이언트가 응답을 기다리는 최대 시간. 이 시간이 지나도 구성원은 그 요청을 처리합니다.</translation>
  </message>
  <message>
   <source>How long a host must be unneeded before it is drained and removed.</source>
   <translation>호스트를 드레인하고 제거하기 전에 필요하지 않은 상태가 이어져야 하는 시간.</translation>
  </message>
  <message>
   <source>Scale-in stabilisation window: how long the load must stay low enough for a smaller group before members are removed.</source>
   <translation>구성원을 줄이기 전에 더 적은 구성원으로 충분한 상태가 이어져야 하는 시간.</translation>
  </message>
  <message>
   <source>Scale-out stabilisation window: how long the load must require more members before any are added.</source>
   <translation>구성원을 더하기 전에 더 많은 구성원이 필요한 상태가 이어져야 하는 시간.</translation>
  </message>
  <message>
   <source>How long the members are down during a restart caused by overload.</source>
   <translation>재시작할 때 구성원이 빠져 있는 시간.</translation>
  </message>
  <message>
   <source>Duration of the surge.</source>
   <translation>급증이 이어지는 시간.</translation>
  </message>
  <message>
   <source>Interval at which the autoscaler compares utilisation with the target.</source>
   <translation>사용률을 목표와 비교하는 간격.</translation>
  </message>
  <message>
   <source>Interval at which the autoscaler checks for components that are waiting for a host.</source>
   <translation>기다리는 구성 요소를 찾는 간격.</translation>
  </message>
  <message>
   <source>Interval between metric samples.</source>
   <translation>측정 간격.</translation>
  </message>
  <message>
   <source>Time from the decision to scale out until a new host is ready.</source>
   <translation>결정한 뒤 새 호스트를 쓸 수 있을 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from the decision to scale out until a new member serves requests.</source>
   <translation>결정한 뒤 새 구성원이 요청을 처리할 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time from a member's failure until it is terminated and a replacement is launched, as in an AWS Auto Scaling group. Default: failed members wait to be repaired.</source>
   <translation>구성원이 고장 난 뒤 포기하고 새 구성원을 시작할 때까지의 시간. AWS의 Auto Scaling 그룹과 같습니다. 기본값: 수리를 기다림.</translation>
  </message>
  <message>
   <source>Time of a one-off start, measured from the beginning of the run. Use it instead of `every`.</source>
   <translation>실행을 시작해서 한 번뿐인 시작 시각까지의 시간. `every` 대신 적습니다.</translation>
  </message>
  <message>
   <source>How long an overload lasts before health checks or operators restart all members. Queued requests are lost. Default: members are never restarted.</source>
   <translation>헬스 체크나 사람이 모든 구성원을 재시작할 때까지 과부하가 이어지는 시간. 기다리던 요청은 실패합니다. 기본값: 재시작하지 않음.</translation>
  </message>
  <message>
   <source>Traffic spikes, by name. If surges overlap, their `load` values multiply.</source>
   <translation>부하가 더해지는 때. 이름별로 적고, 겹치면 곱합니다.</translation>
  </message>
  <message>
   <source>Overload behaviour: requests are queued when the load exceeds the members' capacity. Without this key, members serve up to their capacity and excess requests fail immediately.</source>
   <translation>구성원의 용량보다 많은 요청이 올 때의 동작: 요청이 대기열에서 기다립니다. 기본값: 용량만큼 처리하고 나머지는 바로 실패함.</translation>
  </message>
  <message>
   <source>Metric that drives scaling. `use`: the members' utilisation, which cannot exceed 100 %, like CPU usage. `requests`: the incoming request rate, which can exceed the members' capacity. `schedule`: no metric; the keys `min`, `schedule` and `stages` set the group size.</source>
   <translation>측정하는 지표. `use`: 프로세서 사용률 같은 구성원의 사용률. 100%를 넘지 않습니다. `requests`: 구성원에게 오는 요청. 용량보다 많을 수 있습니다. schedule: 측정하지 않습니다. 구성원 수는 `min`, `schedule`, `stages`로 정해집니다.</translation>
  </message>
  <message>
   <source>Resources that this host offers to the components that run on it (`runs_on`). If no host has room for a component, the component waits. Default: unlimited.</source>
   <translation>`runs_on`의 호스트일 때 이 구성 요소가 제공하는 자리. 자리를 찾지 못한 구성 요소는 기다립니다. 기본값: 제한 없음.</translation>
  </message>
  <message>
   <source>When the surge starts.</source>
   <translation>급증이 시작되는 때.</translation>
  </message>
  <message>
   <source>a pod without `requests`</source>
   <translation>`requests`가 없는 파드</translation>
  </message>
  <message>
   <source>the smallest possible cluster</source>
   <translation>클러스터를 시작하는 데 필요한 만큼</translation>
  </message>
  <message>
   <source>each request is sent once</source>
   <translation>요청을 한 번만 보냄</translation>
  </message>
  <message>
   <source>one of use, requests or schedule</source>
   <translation>use, requests, schedule 가운데 하나</translation>
  </message>
  <message>
   <source>one of all_hours or service_hours</source>
   <translation>all_hours, service_hours 가운데 하나</translation>
  </message>
  <message>
   <source>the restart is instant</source>
   <translation>바로 돌아옴</translation>
  </message>
  <message>
   <source>A temporary traffic spike, such as a sale, an ad campaign or a request flood.</source>
   <translation>한동안 더해지는 부하: 할인 행사, 광고, 쏟아지는 요청.</translation>
  </message>
  <message>
   <source>Share of time in which the load requires more members than the autoscaling maximum.</source>
   <translation>부하에 필요한 구성원이 스케일링의 상한보다 많은 시간의 비율.</translation>
  </message>
  <message>
   <source>Average number of members that autoscaling keeps running.</source>
   <translation>스케일링이 유지하는 구성원의 평균 수.</translation>
  </message>
  <message>
   <source>The same in that hour while one more member is lost: the worst of them.</source>
   <translation>그 시간에 구성원을 하나 더 잃었을 때의 같은 값. 가장 나쁜 경우입니다.</translation>
  </message>
  <message>
   <source>How long the circuit breaker stays open after requests time out. Clients send no requests during this time, then try again.</source>
   <translation>서킷 브레이커: 응답이 너무 늦은 뒤 클라이언트가 아무것도 보내지 않는 시간. 그 뒤 다시 보냅니다.</translation>
  </message>
  <message>
   <source>Capacity of each member after the maintenance, as a percentage of its previous capacity. Use it to model a change of instance size.</source>
   <translation>작업한 뒤 구성원의 용량. 작업 전에 대한 백분율이며 크기가 다른 서버를 뜻합니다.</translation>
  </message>
  <message>
   <source>Probability that a new member fails to start. A failed attempt takes the full `start` time and is then retried.</source>
   <translation>시작 시간이 다 지난 뒤 시작에 실패하는 비율. 실패하면 처음부터 새로 시작합니다.</translation>
  </message>
  <message>
   <source>Number of spare parts in stock. Each repair uses one. Default: unlimited.</source>
   <translation>재고에 있는 예비 부품의 수. 수리마다 하나씩 씁니다. 기본값: 언제나 충분함.</translation>
  </message>
  <message>
   <source>Lead time to restock a spare part after it is ordered.</source>
   <translation>예비 부품을 주문한 뒤 재고가 채워질 때까지의 시간.</translation>
  </message>
  <message>
   <source>load</source>
   <translation>부하</translation>
  </message>
  <message>
   <source>releases</source>
   <translation>배포</translation>
  </message>
  <message>
   <source>people</source>
   <translation>사람</translation>
  </message>
  <message>
   <source>planned work</source>
   <translation>계획된 작업</translation>
  </message>
  <message>
   <source>false alarms</source>
   <translation>오탐</translation>
  </message>
  <message>
   <source>before the start</source>
   <translation>시작 전</translation>
  </message>
  <message>
   <source>hardware</source>
   <translation>하드웨어</translation>
  </message>
  <message>
   <source>software</source>
   <translation>소프트웨어</translation>
  </message>
  <message>
   <source>disk</source>
   <translation>디스크</translation>
  </message>
  <message>
   <source>Human error. An error can occur each time an operator repairs or maintains a member. Redundancy does not help against errors that affect all members.</source>
   <translation>사람의 실수. 시간이 아니라 하는 일에 따라 생기고, 모든 구성원에 미치면 이중화도 도움이 되지 않습니다.</translation>
  </message>
  <message>
   <source>Operating time after which the part is replaced, if it has not already failed.</source>
   <translation>고장 나지 않은 부품을 교체할 때까지의 가동 시간.</translation>
  </message>
  <message>
   <source>Cost of each replacement.</source>
   <translation>교체 비용.</translation>
  </message>
  <message>
   <source>Preventive replacement of the part that fails in this mode. Replacement helps only if the part wears out, for example if its time to failure is Weibull with a shape above 1.</source>
   <translation>예방 교체: 이 모드로 고장 나는 부품을 고장 나기 전에 교체합니다. 부품이 마모될 때, 곧 형상 모수가 1보다 큰 와이블 분포에서 이익이 됩니다.</translation>
  </message>
  <message>
   <source>Probability of a human error during each repair or maintenance of a member.</source>
   <translation>구성원의 수리와 계획된 작업 가운데 잘못되는 비율.</translation>
  </message>
  <message>
   <source>How long the component is down during the replacement.</source>
   <translation>교체하느라 구성 요소가 중단되는 시간.</translation>
  </message>
  <message>
   <source>Time until the error is found and reverted.</source>
   <translation>실수를 찾아 되돌릴 때까지의 시간.</translation>
  </message>
  <message>
   <source>Category of this failure mode in the downtime breakdown, such as `hardware`. Default: the name of the failure mode.</source>
   <translation>원인 종류 표에 이 중단 시간을 표시하는 이름. 예: `hardware`. 기본값: 고장 모드의 이름.</translation>
  </message>
  <message>
   <source>Whether members are as good as new after the maintenance, as when servers are replaced.</source>
   <translation>서버를 교체할 때처럼 작업 뒤에 구성원이 새것이 되는지.</translation>
  </message>
  <message>
   <source>What a human error takes down. `member`: only the member being worked on. `all`: every member, as when a bad configuration is pushed to the whole group.</source>
   <translation>실수로 중단되는 대상: 작업한 구성원, 또는 똑같이 잘못 설정했을 때처럼 모든 구성원.</translation>
  </message>
  <message>
   <source>a patch or reboot does not reset a server's age</source>
   <translation>패치나 재시작으로는 서버가 새것이 되지 않음</translation>
  </message>
  <message>
   <source>one of member or all</source>
   <translation>member나 all 가운데 하나</translation>
  </message>
  <message>
   <source>only the member being worked on</source>
   <translation>작업한 구성원</translation>
  </message>
  <message>
   <source>Conditions that must be met before the repair starts. Default: none.</source>
   <translation>수리를 시작하기 전에 충족해야 하는 조건. 기본값: 없음.</translation>
  </message>
  <message>
   <source>Components, groups or domains that must be up before the repair can start, such as monitoring, tooling or remote access.</source>
   <translation>없으면 수리를 시작할 수 없는 구성 요소, 그룹, 도메인: 고장을 알리는 수단, 도구, 접근 경로.</translation>
  </message>
  <message>
   <source>Time after which the repair begins all the same, because somebody has found another way. Default: never.</source>
   <translation>누군가 다른 방법을 찾아 수리를 시작할 때까지의 시간. 기본값: 시작하지 않음.</translation>
  </message>
  <message>
   <source>Chaos experiments: faults injected deliberately to test a hypothesis.</source>
   <translation>카오스 실험. 일부러 낸 고장과 가설.</translation>
  </message>
  <message>
   <source>Component that takes the backups. No backups are taken while it is down, so the latest backup gets older.</source>
   <translation>백업을 만드는 구성 요소. 중단된 동안에는 새 백업이 생기지 않아 최신 백업도 점점 오래된 것이 됩니다.</translation>
  </message>
  <message>
   <source>Makes this a hidden failure: its repair starts only when one of the listed components, groups or domains goes down. For example, a broken standby is discovered only when the active server fails.</source>
   <translation>고장 나면 지금껏 아무도 몰랐던 이 고장을 드러내는 구성 요소, 그룹, 도메인. 대기 장비나 계획은 필요할 때 드러납니다.</translation>
  </message>
  <message>
   <source>Time after which the repair starts even if `depends_on` and `once_down` are not satisfied. Use it to model a workaround, or use `inspection(…)` for a periodic drill that reveals the failure. If you set neither of those two keys, every repair waits this long. Default: never.</source>
   <translation>조건과 관계없이 수리를 시작할 때까지의 시간. 누군가 다른 방법을 찾거나, `inspection`이면 훈련에서 고장이 드러납니다. 이 키만 쓰면 고장에서 수리까지의 시간입니다. 기본값: 시작하지 않음.</translation>
  </message>
  <message>
   <source>Targets that the experiment may take down: group members, components, links or domains.</source>
   <translation>고장 낼 대상을 고를 범위: 그룹의 구성원, 구성 요소, 링크 또는 도메인.</translation>
  </message>
  <message>
   <source>When the experiment starts.</source>
   <translation>실험이 시작되는 때.</translation>
  </message>
  <message>
   <source>Time window for the experiment. The experiment starts at the beginning of the window.</source>
   <translation>실험을 하는 시간대. 그 시작 시각에 시작합니다.</translation>
  </message>
  <message>
   <source>How many members to take down. They are chosen at random from the members that are up. Give a number, a percentage, `all`, or a limit such as `up to 50 %`. With a limit, each experiment draws a random whole percentage up to that limit. The resulting number of members is rounded up.</source>
   <translation>고장 낼 구성원. 정상인 구성원 가운데서 뽑습니다. 개수, `all`, 백분율, 또는 매번 정수 백분율을 새로 뽑는 `up to 50%`로 적습니다. 백분율은 올림합니다.</translation>
  </message>
  <message>
   <source>Chaos Mesh, mode `one`</source>
   <translation>Chaos Mesh, 모드 `one`</translation>
  </message>
  <message>
   <source>How long each chosen member stays down. The experiment ends when all of these members have recovered. It cannot start again until it has ended.</source>
   <translation>고장 낸 대상이 돌아올 때까지의 시간. 실험은 모두 돌아올 때까지 계속되며, 그동안에는 새로 시작하지 않습니다.</translation>
  </message>
  <message>
   <source>Minimum fraction of requests that each service must serve for the experiment to pass. Every service must also stay up.</source>
   <translation>실험 중에도 각 서비스가 처리해야 하는 요청의 비율. 어느 경우든 서비스는 정상이어야 합니다.</translation>
  </message>
  <message>
   <source>services only need to stay available</source>
   <translation>서비스가 정상이면 충분함</translation>
  </message>
  <message>
   <source>experiments</source>
   <translation>실험</translation>
  </message>
  <message>
   <source>Whether a repair makes the component as good as new. If `false`, a repair does not reset the component's age. A component that wears out then fails more and more often.</source>
   <translation>수리하면 부품이 새것이 되는지. `false`이면 수리해도 사용 기간이 그대로라서, 마모되는 부품은 점점 자주 고장 납니다.</translation>
  </message>
  <message>
   <source>a repair replaces the failed part</source>
   <translation>부품을 교체함</translation>
  </message>
  <message>
   <source>Alertmanager 0.32, group_interval</source>
   <translation>Alertmanager 0.32, group_interval</translation>
  </message>
  <message>
   <source>Alertmanager 0.32, group_wait</source>
   <translation>Alertmanager 0.32, group_wait</translation>
  </message>
  <message>
   <source>Alertmanager 0.32, repeat_interval</source>
   <translation>Alertmanager 0.32, repeat_interval</translation>
  </message>
  <message>
   <source>Prometheus 3.14, evaluation_interval</source>
   <translation>Prometheus 3.14, evaluation_interval</translation>
  </message>
  <message>
   <source>Prometheus 3.14, query.lookback-delta</source>
   <translation>Prometheus 3.14, query.lookback-delta</translation>
  </message>
  <message>
   <source>Prometheus 3.14, rules</source>
   <translation>Prometheus 3.14, 규칙</translation>
  </message>
  <message>
   <source>Prometheus 3.14, scrape_interval</source>
   <translation>Prometheus 3.14, scrape_interval</translation>
  </message>
  <message>
   <source>Prometheus 3.14, scrape_timeout</source>
   <translation>Prometheus 3.14, scrape_timeout</translation>
  </message>
  <message>
   <source>Monitoring alerts: what each one watches and which crew it pages.</source>
   <translation>경보: 모니터링이 감시하는 대상과 호출하는 사람.</translation>
  </message>
  <message>
   <source>Components, groups or domains that the monitoring itself depends on. While any of them is down, the alert does not fire and no notification is sent.</source>
   <translation>경보를 울리고 보내는 데 필요한 구성 요소, 그룹, 도메인. 모니터링도 고장 날 수 있습니다.</translation>
  </message>
  <message>
   <source>Components, groups, domains or services to monitor. The alert fires while any of them is down.</source>
   <translation>경보가 감시하는 구성 요소, 그룹, 도메인, 서비스. 하나라도 중단되어 있으면 울립니다.</translation>
  </message>
  <message>
   <source>If set, the alert fires when a watched group's replication lag exceeds this value. The group must store writes.</source>
   <translation>경보가 울리는 복제 지연의 기준. 쓰기를 저장하는 그룹에 씁니다.</translation>
  </message>
  <message>
   <source>If set, the alert fires when a watched service's mean request latency exceeds this value, instead of when the service is down.</source>
   <translation>경보가 울리는 평균 응답 시간의 기준. 중단 여부 대신 감시하며, 서비스에 씁니다.</translation>
  </message>
  <message>
   <source>Name of the crew that the alert pages, as defined under `crews`.</source>
   <translation>경보를 받는 수리 인력의 이름. `crews` 가운데 하나.</translation>
  </message>
  <message>
   <source>If set, the alert fires when a watched service's error rate (fraction of failed requests) exceeds this value.</source>
   <translation>경보가 울리는 요청 실패 비율의 기준. 서비스에 씁니다.</translation>
  </message>
  <message>
   <source>If set, the alert fires when a watched group uses more than this share of its members' capacity.</source>
   <translation>경보가 울리는 구성원 용량 사용률의 기준. 그룹에 씁니다.</translation>
  </message>
  <message>
   <source>Fraction of notifications that are ignored or silenced. An ignored notification is sent again after `repeat_interval`.</source>
   <translation>무시되거나 꺼져 있어 아무도 대응하지 않는 알림의 비율. 다음 알림은 `repeat_interval` 뒤에 옵니다.</translation>
  </message>
  <message>
   <source>Time after which an unanswered scrape counts as failed.</source>
   <translation>오지 않는 표본을 실패로 볼 때까지의 시간.</translation>
  </message>
  <message>
   <source>If a monitored component fails but no alert reaches the crew, an operator notices the failure after this time. Default: never.</source>
   <translation>경보가 감시하는 대상의 고장을 수리 인력이 통보받지 못했을 때, 누군가 알아챌 때까지의 시간. 기본값: 알아채지 못함.</translation>
  </message>
  <message>
   <source>Time after which an unchanged notification is sent again.</source>
   <translation>같은 알림을 다시 보낼 때까지의 시간.</translation>
  </message>
  <message>
   <source>How long the alert condition must hold before the alert fires.</source>
   <translation>경보 조건이 이어져야 하는 시간.</translation>
  </message>
  <message>
   <source>Interval between evaluations of the alerting rule.</source>
   <translation>표본을 평가하는 간격.</translation>
  </message>
  <message>
   <source>How long a scraped sample stays valid. If the sample expires before the next scrape, the alert resolves and the `for` timer starts again.</source>
   <translation>표본 하나가 유효한 시간. 다음 표본이 더 늦게 오면 그사이 경보가 끝나고 `for`를 처음부터 다시 셉니다.</translation>
  </message>
  <message>
   <source>While the alert keeps firing for any watched target, a further notification is sent no sooner than this after the previous one.</source>
   <translation>감시 대상 가운데 일부가 중단된 동안의 알림 간격.</translation>
  </message>
  <message>
   <source>Time between false alarms. Investigating a false alarm keeps one operator busy. Default: no false alarms.</source>
   <translation>오탐 사이의 간격. 오탐을 살펴보는 사람은 그동안 다른 일을 못 합니다. 기본값: 오탐 없음.</translation>
  </message>
  <message>
   <source>Interval between metric scrapes.</source>
   <translation>표본을 모으는 간격.</translation>
  </message>
  <message>
   <source>Time from a page until an operator responds. Use `hours(…)` to vary it by time of day. An operator who has just finished another job starts the next job without this delay. Default: no delay.</source>
   <translation>호출부터 담당자가 응답할 때까지의 시간. `hours(…)`로 시각마다 다르게 설정할 수 있습니다. 다른 작업을 막 끝낸 담당자는 이 시간 없이 이어서 작업합니다. 기본값: 0초.</translation>
  </message>
  <message>
   <source>Delay from when the alert fires until the first notification is sent.</source>
   <translation>첫 알림을 보낼 때까지의 시간.</translation>
  </message>
  <message>
   <source>Time the responding operator needs to diagnose the problem. Default: no delay.</source>
   <translation>도착한 사람이 할 일을 알아낼 때까지의 시간. 기본값: 0초.</translation>
  </message>
  <message>
   <source>a name or a list of names of components, groups, domains or services</source>
   <translation>구성 요소, 그룹, 도메인, 서비스의 이름 또는 목록</translation>
  </message>
  <message>
   <source>every notification is acted on</source>
   <translation>모든 알림에 대응함</translation>
  </message>
  <message>
   <source>unnoticed</source>
   <translation>인지 전</translation>
  </message>
  <message>
   <source>unanswered</source>
   <translation>호출 응답 대기</translation>
  </message>
  <message>
   <source>diagnosis</source>
   <translation>원인 파악 중</translation>
  </message>
  <message>
   <source>repair</source>
   <translation>수리 중</translation>
  </message>
  <message>
   <source>security</source>
   <translation>보안</translation>
  </message>
  <message>
   <source>a duration, a distribution or by(…)</source>
   <translation>시간, 분포 또는 by(…)</translation>
  </message>
  <message>
   <source>Availability SLO: the share of time that the service must be up in each SLO window (by default, the whole run). The remaining time is the error budget.</source>
   <translation>가용성 SLO. SLO 기간(기본값: 실행 전체)마다 이 서비스가 정상이어야 하는 시간의 비율. 나머지가 에러 버짓입니다.</translation>
  </message>
  <message>
   <source>Request SLO: the share of requests that the service must serve successfully in each SLO window (by default, the whole run). The remaining requests are the error budget.</source>
   <translation>요청 SLO. SLO 기간(기본값: 실행 전체)마다 이 서비스가 성공적으로 처리해야 하는 요청의 비율. 나머지가 에러 버짓입니다.</translation>
  </message>
  <message>
   <source>Request SLO: the share of requests that every service must serve successfully in each SLO window (by default, the whole run). The remaining requests are the error budget.</source>
   <translation>요청 SLO. SLO 기간(기본값: 실행 전체)마다 모든 서비스가 성공적으로 처리해야 하는 요청의 비율. 나머지가 에러 버짓입니다.</translation>
  </message>
  <message>
   <source>SLOs and RTO for this service. An objective set here overrides the top-level objective of the same name.</source>
   <translation>이 서비스의 SLO와 RTO. 이름이 같은 최상위 목표보다 우선합니다.</translation>
  </message>
  <message>
   <source>the name of a part</source>
   <translation>카탈로그 부품의 이름</translation>
  </message>
  <message>
   <source>Entry of the parts catalogue to take failure modes from (list them with `nines sources --parts`). Keys of the type and of the component override it.</source>
   <translation>카탈로그 부품의 이름. 목록은 `nines sources --parts`로 봅니다. 구성 요소는 부품의 고장 모드를 받고, 유형과 구성 요소에 설정한 값이 우선합니다.</translation>
  </message>
 </context>
</TS>
