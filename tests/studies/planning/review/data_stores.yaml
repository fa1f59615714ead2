# For each row of the table of data stores: an input, and the group that someone would write by hand
# from the product's manual. data_stores_test.cpp puts the group on the same nodes and zones.
#
# `pods` is the container of a StatefulSet `db`, `resource` is an operator's, and `terraform` is a
# state. `hang` and `start` are those of a pod with the input's probes.
patroni:
  members: 3
  resource: "{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {name: db},
    spec: {numberOfInstances: 3, patroni: {ttl: 40, synchronous_mode: false}}}"
  hang: 30min
  group: "policy: primary_replica, replication: {lag: 300ms, diverged: rewind}, failover: 2s,
    detection: {heartbeat: {interval: 10s, misses: 4, process_ends: 300s}}"
cloudnativepg:
  members: 3
  resource: "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db},
    spec: {instances: 3, postgresql: {synchronous: {method: any, number: 1}}}}"
  group: "policy: primary_replica, replication: {mode: synchronous, acknowledged_by: 1},
    detection: {delay: {down: 35s}}, failover: 2s"
repmgr:
  members: 3
  pods: "image: bitnami/postgresql-repmgr:17, env: [{name: REPMGR_RECONNECT_ATTEMPTS, value: '4'}]"
  group: "policy: primary_replica, replication: {lag: 300ms, data: 100GB, resync: 80MB/s},
    detection: {delay: {down: 20s}}, failover: 2s"
postgresql:
  members: 2
  pods: "image: bitnami/postgresql:17, env: [{name: POSTGRES_REPLICATION_MODE, value: master}]"
  group: "policy: primary_replica, replication: {lag: 300ms, data: 100GB, resync: 80MB/s},
    detection: {delay: {down: 60s}}, failover_to: {never: db-1}"
galera:
  members: 3
  pods: "image: bitnami/mariadb-galera:11.4"
  group: "policy: quorum, dynamic_quorum: {galera: {expel_after: 6s}}, recovery: 30min"
mysql:
  members: 3
  pods: "image: mysql:8.4, args: [--log-bin]"
  group: "policy: primary_replica, replication: {lag: 500ms}, detection: {delay: {down: 60s}},
    failover_to: {never: [db-1, db-2]}"
mongodb:
  members: 3
  pods: "image: mongo:8.0, command: [mongod, --replSet, rs0]"
  group: "policy: quorum, election: {delay: {takes: 12s, handover: 0.5s}}"
redis-sentinel:
  members: 3
  pods: "image: redis:7, args: [--appendonly, 'yes']},
    {name: sentinel, image: redis:7, args: [--sentinel, down-after-milliseconds, main, '5000']"
  group: "policy: primary_replica, quorum: true, failover: 1.2s, stale_promotion: at_once,
    replication: {lag: 10ms, data: 4GB, resync: 100MB/s, disk_lag: 500ms, buffered_in: page_cache},
    detection: {heartbeat: {interval: 1s, misses: 6, process_ends: 5s}}"
redis-cluster:
  members: 6
  pods: "image: bitnami/redis-cluster:7.4"
  group: "policy: primary_replica, shards: 3, replicas: 2, voters: primaries, failover: 750ms,
    replication: {lag: 10ms, data: 4GB, resync: 100MB/s, disk_lag: 150s},
    detection: {heartbeat: {interval: 7.5s, misses: 3, process_ends: 19s}},
    stale_promotion: {within: 160s}"
redis:
  members: 2
  pods: "image: bitnami/redis:7.4, env: [{name: REDIS_REPLICATION_MODE, value: master}]"
  group: "policy: primary_replica, replication: {lag: 10ms, disk_lag: 150s}, stale_promotion: at_once,
    detection: {delay: {down: 60s}}, failover_to: {never: db-1}"
kafka-controller:
  members: 3
  pods: "image: apache/kafka:4.0.0, env: [{name: KAFKA_PROCESS_ROLES, value: controller}]"
  group: "policy: quorum, election: {raft: {timeout: 2s}}"
kafka:
  members: 3
  resource: "{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: db}, spec: {kafka:
    {replicas: 3, storage: {type: persistent-claim},
     config: {default.replication.factor: 3, min.insync.replicas: 2}}}}"
  crash: 25s
  hang: 55s
  start: 35s
  group: "policy: primary_replica, replication: {mode: in_sync_set, min_replicas: 1, max_lag: 30s},
    detection: {delay: {down: 8s}}"
rabbitmq:
  members: 3
  resource: "{apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, metadata: {name: db},
    spec: {replicas: 3}}"
  crash: 20s
  hang: 30min
  start: 30s
  group: "policy: quorum, election: {delay: {takes: 7.4s, process_ends: 1s}}"
vault:
  members: 3
  pods: "image: hashicorp/vault:1.18,
    env: [{name: VAULT_LOCAL_CONFIG, value: 'storage \"raft\" { path = \"/data\" }'}]"
  group: "policy: quorum, election: {raft: {timeout: 5s}}"
etcd:
  members: 3
  pods: "image: quay.io/coreos/etcd:v3.5.17"
  group: "policy: quorum"
zookeeper:
  members: 3
  pods: "image: zookeeper:3.9"
  group: "policy: quorum, election: {delay: {takes: 10s, process_ends: 1s, handover: 1s}}"
elasticache:
  members: 2
  terraform: [aws_elasticache_replication_group.db,
              '{"num_cache_clusters": 2, "automatic_failover_enabled": true}']
  group: "policy: primary_replica, replication: {lag: 10ms}, detection: {delay: {down: 30s}},
    failover: 1s, stale_promotion: at_once"
rds-multi-az:
  members: 2
  terraform: [aws_db_instance.db, '{"multi_az": true}']
  group: "policy: primary_replica, replication: {mode: in_sync_set, degrade_after: 10s},
    detection: perfect, failover: 90s"
rds-read-replica:
  members: 2
  terraform: [aws_db_instance.db, '{"identifier": "db"}',
              aws_db_instance.copy, '{"replicate_source_db": "db"}']
  group: "policy: primary_replica, replication: {lag: 500ms}, detection: {delay: {down: 60s}},
    automatic: 0 %, manual_failover: lognormal(median=20min p95=1h)"
rds-cluster:
  members: 3
  terraform: [aws_rds_cluster.db, '{"db_cluster_instance_class": "db.m6gd.large"}']
  group: "policy: primary_replica, replication: {mode: synchronous, acknowledged_by: 1},
    detection: perfect, failover: 35s"
aurora:
  members: 2
  terraform: [aws_rds_cluster.db, '{}', aws_rds_cluster_instance.a, '{}',
              aws_rds_cluster_instance.b, '{}']
  group: "policy: active_standby, detection: perfect, failover: 30s"
