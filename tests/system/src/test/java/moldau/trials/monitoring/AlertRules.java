package moldau.trials.monitoring;

import java.util.List;

/// The rules for Prometheus, of which `docs/monitoring/alerts.yml` is made.
final class AlertRules {
    record Alert(String name, String severity, int minutes, String query, String summary) {}

    static final List<Alert> ALL = List.of(
            critical("NodeDown", 1, "up{job=\"moldau\"} == 0", "The node does not answer."),
            critical("NoSingleController", 1,
                    "sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1",
                    "Topics and leaders cannot change: see moldau quorum status."),
            critical("PartitionsWithoutLeader", 1, "kafka_controller_kafkacontroller_offlinepartitionscount > 0",
                    "Partitions can be neither written nor read."),
            critical("TooFewReplicasInSync", 1, "kafka_server_replicamanager_underminisrpartitioncount > 0",
                    "Writes with acks=all are refused."),
            critical("DirectoryFailed", 0, "kafka_log_logmanager_offlinelogdirectorycount > 0",
                    "A data directory is offline: the log of the node says why."),
            critical("UncleanElection", 0,
                    "increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0",
                    "A leader was elected that may lack acknowledged records."),
            critical("DiskFills", 0, warned("disk-fills"),
                    "The disk of {{ $labels.subject }} is full, or will be soon."),
            critical("GroupAboutToLoseRecords", 0, warned("retention-overtakes"),
                    "Retention will delete what {{ $labels.subject }} has not read."),
            warning("CertificateEnds", 0, warned("certificate-ends"),
                    "The certificate of the listener {{ $labels.subject }} ends within two weeks."),
            warning("GroupFallsBehind", 0, warned("group-falls-behind"),
                    "More is written than {{ $labels.subject }} reads."),
            warning("GroupBehind", 10, "max by (job, consumergroup) (kafka_consumergroup_lag_seconds) > 300",
                    "{{ $labels.consumergroup }} reads records that are over five minutes old."),
            warning("ReplicasBehind", 10, "kafka_server_replicamanager_underreplicatedpartitions > 0",
                    "Partitions have fewer copies than they should."),
            warning("LoopsBusy", 10, "kafka_network_socketserver_networkprocessoravgidlepercent < 0.2",
                    "The node is near the end of its CPU: raise moldau.loops or add a broker."),
            warning("FewFilesLeft", 10, "process_open_fds{job=\"moldau\"} / process_max_fds > 0.9",
                    "Raise the limit of open files."));

    private AlertRules() {}

    private static Alert critical(String name, int minutes, String query, String summary) {
        return new Alert(name, "critical", minutes, query, summary);
    }

    private static Alert warning(String name, int minutes, String query, String summary) {
        return new Alert(name, "warning", minutes, query, summary);
    }

    /// Without the instance, so that it stays one alert when another node tells it.
    private static String warned(String rule) {
        boolean isOfNode = rule.startsWith("disk") || rule.startsWith("certificate");
        String told = "moldau_warning{rule=\"" + rule + "\"}";
        return isOfNode ? told : "max by (job, subject) (" + told + ")";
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
