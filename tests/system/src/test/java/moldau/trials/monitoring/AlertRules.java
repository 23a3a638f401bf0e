package moldau.trials.monitoring;

import java.util.List;

/// The rules for Prometheus, of which `docs/monitoring/alerts.yml` is made.
final class AlertRules {
    record Alert(String name, String severity, int minutes, String query, String summary) {}

    /// The labels that tell clusters apart. Operators set `cluster`, and the Prometheus Operator gives each release of
    /// the chart its `namespace` and `service`. Every aggregation keeps them all.
    static final List<String> CLUSTER_LABELS = List.of("job", "cluster", "namespace", "service");
    private static final String CLUSTER = String.join(", ", CLUSTER_LABELS);
    /// Selects Moldau's nodes in the metrics that other programs have too.
    private static final String NODES = "{job=~\"moldau.*\"}";
    /// Selects the processes of `moldau table run`.
    private static final String TABLE_WRITERS = "{job=~\"table-writer.*\"}";

    /// Selects a summary's median, whose label Prometheus 3 shortens to 0.5.
    static final String MEDIAN = "quantile=~\"0.50?\"";

    private static final String ACTIVE = "kafka_controller_kafkacontroller_activecontrollercount";
    private static final String MEMBERS = "kafka_consumergroup_members";

    static final List<Alert> ALL = List.of(
            critical("NodeDown", 1, "up" + NODES + " == 0", "The node is not responding."),
            critical("NoSingleController", 1,
                    ofCluster("sum", ACTIVE) + " != 1 or " + vanished(ACTIVE),
                    "The cluster does not have exactly one active controller, or all its controllers are gone."
                            + " Run moldau quorum status."),
            critical("PartitionsWithoutLeader", 1, "kafka_controller_kafkacontroller_offlinepartitionscount > 0",
                    "Partitions are offline: clients cannot produce to them or consume from them."),
            critical("TooFewReplicasInSync", 1, "kafka_server_replicamanager_underminisrpartitioncount > 0",
                    "Partitions are below min.insync.replicas, so writes with acks=all are rejected."),
            critical("DirectoryFailed", 0, "kafka_log_logmanager_offlinelogdirectorycount > 0",
                    "A log directory is offline. See the node's log for the cause."),
            critical("UncleanElection", 0,
                    "increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0",
                    "An unclean leader election took place. Acknowledged records may be lost."),
            critical("DiskFills", 0, warned("disk-fills"),
                    "The disk of {{ $labels.subject }} is full, or will be soon."),
            critical("GroupAboutToLoseRecords", 0, warnedOfGroup("retention-overtakes"),
                    "Retention will delete records that group {{ $labels.subject }} has not consumed."),
            critical("NodeUnhealthy", 0, warned("node-unhealthy"),
                    "The node's health check fails. The node's log says why."),
            critical("TopicNotCreated", 0, warned("topic-not-created"),
                    "A topic that clients wait for cannot be created. The node's log says why."),
            critical("RecordsLost", 0, warned("records-lost"),
                    "The broker has given up records whose files were lost. The node's log says which."),
            critical("ReplicaDiverged", 0, warned("replica-diverged"),
                    "A follower keeps committed records that its leader lacks. The node's log says what to do."),
            critical("TransactionWithoutCoordinator", 0, warned("transaction-hangs"),
                    "A hanging transaction blocks read_committed consumers. Run moldau doctor."),
            warning("SegmentsMissing", 0, warned("segments-missing"),
                    "A follower lacks segments, and has not fetched them again. The node's log says why."),
            warning("UploadsFail", 0, warned("uploads-fail"),
                    "Uploads to remote storage fail, so the local disk fills. The node's log says why."),
            warning("RemoteReadsFail", 0, warned("remote-reads-fail"),
                    "Reads from remote storage fail, so consumers of old records wait. The node's log says why."),
            warning("RemoteDeletesFail", 0, warned("remote-deletes-fail"),
                    "Deletions from remote storage fail, so expired records stay there. The node's log says why."),
            warning("RemoteListingFails", 0, warned("remote-listing-fails"),
                    "Remote storage cannot be listed, so empty partitions take no records. The node's log says why."),
            warning("TakeOverIncomplete", 0, warned("take-over-incomplete"),
                    "A topic has not found all remote records that it should take over. The node's log says which."),
            warning("CompactionStopped", 0, warned("compaction-stopped"),
                    "A partition is no longer compacted. The node's log says why."),
            warning("InternalError", 0, warned("internal-error"),
                    "A bug has ended a part of the node. The node's log has the stack trace."),
            warning("AuditLogFails", 0, warned("audit-log-fails"),
                    "The audit log cannot be written, or has lost entries. The node's log says why."),
            warning("SettingIgnored", 0, warned("setting-ignored"),
                    "A stored setting has a value that the node cannot use. The node's log says which."),
            warning("CertificateEnds", 0, warned("certificate-ends"),
                    "The TLS certificate of listener {{ $labels.subject }} expires within two weeks."),
            warning("BalancerStalled", 0, warned("balancer-stalled"),
                    "The balancer cannot make a move that is needed. The console's Cluster page says why."),
            warning("BalanceAdvised", 0, warned("balance-advised"),
                    "Replicas or leaders should move. The console's Cluster page shows which."),
            warning("StrayLogs", 0, warned("stray-logs"),
                    "Logs that are not assigned to the broker take up its disk. The node's log says why they stay."),
            warning("BackupFails", 0, warned("backup-fails"),
                    "Scheduled backups fail or are overdue. The node's log says why."),
            warning("BackupUnencrypted", 0, warned("backup-unencrypted"),
                    "Scheduled backups store credentials or protected records in clear text. Give them a key pair."),
            warning("QueueAtLimit", 0, warned("queue-at-limit"),
                    "Share group {{ $labels.subject }} holds back due records. The node's log says why."),
            warning("MirrorStopped", 0, warned("mirror-stopped"),
                    "Mirror {{ $labels.subject }} has stopped a partition. Run moldau mirror status."),
            warning("MirrorBehind", 0, warned("mirror-behind"),
                    "Mirror {{ $labels.subject }} does not keep up with its source."),
            warning("TableWriterDown", 5, "up" + TABLE_WRITERS + " == 0",
                    "A writer of Iceberg tables is not responding. Its log says why."),
            warning("TableStopped", 0, ofTable(throughRestart("moldau_table_stopped")) + " > 0",
                    "The table of topic {{ $labels.topic }} waits for a decision. Run moldau table status."),
            warning("TableFails", 10, ofTable(throughRestart("moldau_table_failing")) + " > 0",
                    "The table of topic {{ $labels.topic }} cannot be written. The writer's log says why."),
            warning("TableRecordsDoNotFit", 0, ofTable("increase(moldau_table_errors_total[15m])") + " > 0",
                    "Records of topic {{ $labels.topic }} do not fit its table, and are kept with their errors."),
            warning("GroupFallsBehind", 0, warnedOfGroup("group-falls-behind"),
                    "The consumer lag of group {{ $labels.subject }} is growing."),
            warning("GroupBehind", 10,
                    ofGroup("kafka_consumergroup_lag_seconds") + " > 300 or " + whileLagIsUnknown("GroupBehind"),
                    "The consumer lag of group {{ $labels.consumergroup }} is over five minutes."),
            warning("LagNotMeasured", 2, "moldau_lag_age_seconds > 60",
                    "The node does not measure consumer lag, so GroupBehind cannot fire. The node's log says why."),
            warning("LagUnknown", 15, "moldau_lag_unknown_partitions > 0",
                    "The consumer lag of some partitions stays unknown, so GroupBehind cannot see it."
                            + " Run moldau groups, and then moldau group explain."),
            warning("ClientTooOld", 0, warned("client-too-old"),
                    "A client is refused because its protocol is too old. Run moldau clients."),
            warning("TransactionHangs", 0, "kafka_server_replicamanager_partitionswithlatetransactionscount > 0",
                    "A transaction has outlived its timeout. Run kafka-transactions.sh find-hanging."),
            warning("BrokerFenced", 5, ofCluster("max", "kafka_controller_kafkacontroller_fencedbrokercount") + " > 0",
                    "A registered broker is down. Run moldau cluster status, and unregister it if it is gone."),
            warning("ReplicasBehind", 10, "kafka_server_replicamanager_underreplicatedpartitions > 0",
                    "Partitions are under-replicated."),
            warning("DiskSlow", 10, "moldau_disk_flush_ms{" + MEDIAN + "} > 50",
                    "Writes wait over 50 ms for each flush in {{ $labels.directory }}. Run moldau doctor."),
            warning("LoopsBusy", 10, "kafka_network_socketserver_networkprocessoravgidlepercent < 0.2",
                    "The event loops are over 80% busy. Raise moldau.loops or add a broker."),
            warning("FewFilesLeft", 10, "process_open_fds" + NODES + " / process_max_fds > 0.9",
                    "The node uses over 90% of its file descriptors. Raise the limit."));

    private AlertRules() {}

    private static Alert critical(String name, int minutes, String query, String summary) {
        return new Alert(name, "critical", minutes, query, summary);
    }

    private static Alert warning(String name, int minutes, String query, String summary) {
        return new Alert(name, "warning", minutes, query, summary);
    }

    private static String ofCluster(String aggregation, String series) {
        return aggregation + " by (" + CLUSTER + ") (" + series + ")";
    }

    private static String ofGroup(String series) {
        return "max by (" + CLUSTER + ", consumergroup) (" + series + ")";
    }

    private static String ofTable(String series) {
        return "max by (" + CLUSTER + ", topic) (" + series + ")";
    }

    /// Keeps an alert firing while a partition's lag is unknown, and while no coordinator reports the group.
    private static String whileLagIsUnknown(String alert) {
        return "(%s and (%s > 0 or (%s unless %s)))".formatted(
                ofGroup("ALERTS{alertname=\"" + alert + "\",alertstate=\"firing\"}"),
                ofGroup("moldau_lag_incomplete{unit=\"seconds\"}"), ofGroup(throughRestart(MEMBERS)), ofGroup(MEMBERS));
    }

    /// Bridges the time in which a node restarts, or another one takes over its reports.
    private static String throughRestart(String series) {
        return "last_over_time(" + series + "[5m])";
    }

    /// A pod without an address is no target, so its series end, and even its `up` does not become 0. A cluster that is
    /// removed on purpose is forgotten after a day.
    private static String vanished(String metric) {
        return "(" + ofCluster("count", "last_over_time(" + metric + "[1d])") + " unless " + ofCluster("count", metric)
                + ")";
    }

    /// Without the instance, so that it stays one alert when another node tells it.
    private static String warned(String rule) {
        boolean isOfNode = rule.matches("(disk|certificate|node|uploads|compaction|stray)-.*");
        return isOfNode ? told(rule) : ofSubject(told(rule));
    }

    private static String warnedOfGroup(String rule) {
        return ofSubject(throughRestart(told(rule)));
    }

    private static String told(String rule) {
        return "moldau_warning{rule=\"" + rule + "\"}";
    }

    private static String ofSubject(String series) {
        return "max by (" + CLUSTER + ", subject) (" + series + ")";
    }

    static String yaml() {
        var text = new StringBuilder("# Made from AlertRules in trials; CONTRIBUTING.md says how.\n"
                + "groups:\n  - name: moldau\n    rules:\n");
        for (Alert each : ALL) {
            text.append("""
                    - alert: %s
                      expr: %s
                      for: %dm
                      labels: {severity: %s}
                      annotations: {summary: "%s"}
                    """.formatted(each.name, each.query, each.minutes, each.severity, each.summary).indent(6));
        }
        return text.toString();
    }
}
