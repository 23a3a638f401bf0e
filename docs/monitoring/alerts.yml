# Made from AlertRules in trials; CONTRIBUTING.md says how.
groups:
  - name: moldau
    rules:
      - alert: NodeDown
        expr: up{job="moldau"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The node does not answer."}
      - alert: NoSingleController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Topics and leaders cannot change: see moldau quorum status."}
      - alert: PartitionsWithoutLeader
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Partitions can be neither written nor read."}
      - alert: TooFewReplicasInSync
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Writes with acks=all are refused."}
      - alert: DirectoryFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A data directory is offline: the log of the node says why."}
      - alert: UncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "A leader was elected that may lack acknowledged records."}
      - alert: DiskFills
        expr: moldau_warning{rule="disk-fills"}
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.subject }} is full, or will be soon."}
      - alert: GroupAboutToLoseRecords
        expr: max by (job, subject) (moldau_warning{rule="retention-overtakes"})
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "Retention will delete what {{ $labels.subject }} has not read."}
      - alert: CertificateEnds
        expr: moldau_warning{rule="certificate-ends"}
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "The certificate of the listener {{ $labels.subject }} ends within two weeks."}
      - alert: GroupFallsBehind
        expr: max by (job, subject) (moldau_warning{rule="group-falls-behind"})
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "More is written than {{ $labels.subject }} reads."}
      - alert: GroupBehind
        expr: max by (job, consumergroup) (kafka_consumergroup_lag_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.consumergroup }} reads records that are over five minutes old."}
      - alert: ReplicasBehind
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Partitions have fewer copies than they should."}
      - alert: LoopsBusy
        expr: kafka_network_socketserver_networkprocessoravgidlepercent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The node is near the end of its CPU: raise moldau.loops or add a broker."}
      - alert: FewFilesLeft
        expr: process_open_fds{job="moldau"} / process_max_fds > 0.9
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Raise the limit of open files."}
