package moldau.broker.audit;

import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.wire.Errors;
import moldau.wire.message.DescribeUserScramCredentialsRequest.Backup;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Describes a backup that has run in a client. The node cannot check what the client reports, and the entry says so.
final class BackupReports {
    private BackupReports() {}

    /// Builds the audit entry. If the report was rejected, the entry contains none of the client's data.
    ///
    /// @param answer null if there will be no response
    static AuditEntry entry(Actor actor, Backup report, DescribeUserScramCredentialsResponse answer) {
        short error = answer == null ? Change.UNANSWERED : answer.errorCode();
        if (error != Errors.NONE) {
            return new AuditEntry(actor, Activity.ACCESS, "ReportBackup", Resource.CLUSTER,
                    new Change(Activity.ACCESS, Resource.CLUSTER, error).outcome());
        }
        Resource backup = report.isWritten() ? new Resource("backup", report.id()).with("topics", report.topicCount())
                : new Resource("backup", "");
        return new AuditEntry(actor, Activity.CREATE, "Backup",
                backup.with("location", ConfigChanges.withoutSecret(report.location())).with("reported_by", "client"),
                report.isWritten() ? Outcome.SUCCESS : Outcome.failure("the client's output says why"));
    }
}
