# Made from AlertRules in trials; CONTRIBUTING.md says how.
groups:
  - name: moldau
    rules:
      - alert: NodeDown
        expr: up{job=~"moldau.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The node is not responding."}
      - alert: NoSingleController
        expr: sum by (job, cluster, namespace, service) (kafka_controller_kafkacontroller_activecontrollercount) != 1 or (count by (job, cluster, namespace, service) (last_over_time(kafka_controller_kafkacontroller_activecontrollercount[1d])) unless count by (job, cluster, namespace, service) (kafka_controller_kafkacontroller_activecontrollercount))
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The cluster does not have exactly one active controller, or all its controllers are gone. Run moldau quorum status."}
      - alert: PartitionsWithoutLeader
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Partitions are offline: clients cannot produce to them or consume from them."}
      - alert: TooFewReplicasInSync
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Partitions are below min.insync.replicas, so writes with acks=all are rejected."}
      - alert: DirectoryFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A log directory is offline. See the node's log for the cause."}
      - alert: UncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "An unclean leader election took place. Acknowledged records may be lost."}
      - alert: DiskFills
        expr: moldau_warning{rule="disk-fills"}
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.subject }} is full, or will be soon."}
      - alert: GroupAboutToLoseRecords
        expr: max by (job, cluster, namespace, service, subject) (last_over_time(moldau_warning{rule="retention-overtakes"}[5m]))
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "Retention will delete records that group {{ $labels.subject }} has not consumed."}
      - alert: NodeUnhealthy
        expr: moldau_warning{rule="node-unhealthy"}
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "The node's health check fails. The node's log says why."}
      - alert: TopicNotCreated
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="topic-not-created"})
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A topic that clients wait for cannot be created. The node's log says why."}
      - alert: RecordsLost
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="records-lost"})
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "The broker has given up records whose files were lost. The node's log says which."}
      - alert: ReplicaDiverged
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="replica-diverged"})
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A follower keeps committed records that its leader lacks. The node's log says what to do."}
      - alert: TransactionWithoutCoordinator
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="transaction-hangs"})
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A hanging transaction blocks read_committed consumers. Run moldau doctor."}
      - alert: SegmentsMissing
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="segments-missing"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A follower lacks segments, and has not fetched them again. The node's log says why."}
      - alert: UploadsFail
        expr: moldau_warning{rule="uploads-fail"}
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Uploads to remote storage fail, so the local disk fills. The node's log says why."}
      - alert: RemoteReadsFail
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="remote-reads-fail"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Reads from remote storage fail, so consumers of old records wait. The node's log says why."}
      - alert: RemoteDeletesFail
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="remote-deletes-fail"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Deletions from remote storage fail, so expired records stay there. The node's log says why."}
      - alert: RemoteListingFails
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="remote-listing-fails"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Remote storage cannot be listed, so empty partitions take no records. The node's log says why."}
      - alert: TakeOverIncomplete
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="take-over-incomplete"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A topic has not found all remote records that it should take over. The node's log says which."}
      - alert: CompactionStopped
        expr: moldau_warning{rule="compaction-stopped"}
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A partition is no longer compacted. The node's log says why."}
      - alert: InternalError
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="internal-error"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A bug has ended a part of the node. The node's log has the stack trace."}
      - alert: AuditLogFails
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="audit-log-fails"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The audit log cannot be written, or has lost entries. The node's log says why."}
      - alert: SettingIgnored
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="setting-ignored"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A stored setting has a value that the node cannot use. The node's log says which."}
      - alert: CertificateEnds
        expr: moldau_warning{rule="certificate-ends"}
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The TLS certificate of listener {{ $labels.subject }} expires within two weeks."}
      - alert: BalancerStalled
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="balancer-stalled"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The balancer cannot make a move that is needed. The console's Cluster page says why."}
      - alert: BalanceAdvised
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="balance-advised"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Replicas or leaders should move. The console's Cluster page shows which."}
      - alert: StrayLogs
        expr: moldau_warning{rule="stray-logs"}
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Logs that are not assigned to the broker take up its disk. The node's log says why they stay."}
      - alert: BackupFails
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="backup-fails"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Scheduled backups fail or are overdue. The node's log says why."}
      - alert: BackupUnencrypted
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="backup-unencrypted"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Scheduled backups store credentials or protected records in clear text. Give them a key pair."}
      - alert: QueueAtLimit
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="queue-at-limit"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Share group {{ $labels.subject }} holds back due records. The node's log says why."}
      - alert: MirrorStopped
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="mirror-stopped"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Mirror {{ $labels.subject }} has stopped a partition. Run moldau mirror status."}
      - alert: MirrorBehind
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="mirror-behind"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Mirror {{ $labels.subject }} does not keep up with its source."}
      - alert: TableWriterDown
        expr: up{job=~"table-writer.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A writer of Iceberg tables is not responding. Its log says why."}
      - alert: TableStopped
        expr: max by (job, cluster, namespace, service, topic) (last_over_time(moldau_table_stopped[5m])) > 0
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The table of topic {{ $labels.topic }} waits for a decision. Run moldau table status."}
      - alert: TableFails
        expr: max by (job, cluster, namespace, service, topic) (last_over_time(moldau_table_failing[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The table of topic {{ $labels.topic }} cannot be written. The writer's log says why."}
      - alert: TableRecordsDoNotFit
        expr: max by (job, cluster, namespace, service, topic) (increase(moldau_table_errors_total[15m])) > 0
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "Records of topic {{ $labels.topic }} do not fit its table, and are kept with their errors."}
      - alert: GroupFallsBehind
        expr: max by (job, cluster, namespace, service, subject) (last_over_time(moldau_warning{rule="group-falls-behind"}[5m]))
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The consumer lag of group {{ $labels.subject }} is growing."}
      - alert: GroupBehind
        expr: max by (job, cluster, namespace, service, consumergroup) (kafka_consumergroup_lag_seconds) > 300 or (max by (job, cluster, namespace, service, consumergroup) (ALERTS{alertname="GroupBehind",alertstate="firing"}) and (max by (job, cluster, namespace, service, consumergroup) (moldau_lag_incomplete{unit="seconds"}) > 0 or (max by (job, cluster, namespace, service, consumergroup) (last_over_time(kafka_consumergroup_members[5m])) unless max by (job, cluster, namespace, service, consumergroup) (kafka_consumergroup_members))))
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The consumer lag of group {{ $labels.consumergroup }} is over five minutes."}
      - alert: LagNotMeasured
        expr: moldau_lag_age_seconds > 60
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The node does not measure consumer lag, so GroupBehind cannot fire. The node's log says why."}
      - alert: LagUnknown
        expr: moldau_lag_unknown_partitions > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The consumer lag of some partitions stays unknown, so GroupBehind cannot see it. Run moldau groups, and then moldau group explain."}
      - alert: ClientTooOld
        expr: max by (job, cluster, namespace, service, subject) (moldau_warning{rule="client-too-old"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A client is refused because its protocol is too old. Run moldau clients."}
      - alert: TransactionHangs
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount > 0
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "A transaction has outlived its timeout. Run kafka-transactions.sh find-hanging."}
      - alert: BrokerFenced
        expr: max by (job, cluster, namespace, service) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A registered broker is down. Run moldau cluster status, and unregister it if it is gone."}
      - alert: ReplicasBehind
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Partitions are under-replicated."}
      - alert: DiskSlow
        expr: moldau_disk_flush_ms{quantile=~"0.50?"} > 50
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Writes wait over 50 ms for each flush in {{ $labels.directory }}. Run moldau doctor."}
      - alert: LoopsBusy
        expr: kafka_network_socketserver_networkprocessoravgidlepercent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The event loops are over 80% busy. Raise moldau.loops or add a broker."}
      - alert: FewFilesLeft
        expr: process_open_fds{job=~"moldau.*"} / process_max_fds > 0.9
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The node uses over 90% of its file descriptors. Raise the limit."}
