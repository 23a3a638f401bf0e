package moldau.broker.metrics;

import java.util.List;
import moldau.base.audit.Audit;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// The metrics and the warning of a node's audit log.
public record AuditFigures(Audit audit) {
    private static final Metric WRITTEN = Metric.total("moldau.server", "Audit", "EntriesWritten",
            "Entries that were written to the audit log");
    private static final Metric LOST = Metric.total("moldau.server", "Audit", "EntriesLost",
            "Entries that could not be written to the audit log");

    public void tell(Readings to) {
        if (!audit.isOn()) return;
        Audit.Health health = audit.health();
        to.count(WRITTEN, health.written());
        to.count(LOST, health.lost());
    }

    public List<LastingFailure> failures(int node) {
        Audit.Health health = audit.health();
        if (health.failure() == null && !health.hasLostLately()) return List.of();
        String lost = "Entries lost since the node started: " + health.lost() + ".";
        if (health.failure() == null) return warning("Node " + node + " has lost entries of its audit log", lost);
        return warning("Node " + node + " cannot write its audit log", "The cause: " + health.failure() + ". " + lost
                + (audit.refusesChanges() ? " The node refuses changes meanwhile." : ""));
    }

    private static List<LastingFailure> warning(String title, String detail) {
        return List.of(new LastingFailure(LastingFailure.Kind.AUDIT_LOG_FAILS, "", title, detail));
    }
}
