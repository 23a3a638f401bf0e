package moldau.cli.backup;

import java.util.function.Consumer;
import moldau.backup.Backup;
import moldau.backup.Manifest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeUserScramCredentialsRequest;

/// Reports a backup's outcome to a broker's audit log. The report is a tagged field of DescribeUserScramCredentials, so
/// other brokers harmlessly ignore it. A failure to report does not affect the backup's result.
final class BackupReport {
    /// The report's timeout. It is short, because the backup may already have timed out on an unresponsive cluster.
    private static final long TIMEOUT_MS = 10_000;

    private BackupReport() {}

    /// Runs the backup, and reports its end.
    static Manifest around(Backup backup, ClusterAdmin admin, String location, Consumer<String> notes) {
        var failed = DescribeUserScramCredentialsRequest.Backup.DEFAULT.withLocation(location);
        Manifest done;
        try {
            done = backup.run();
        } catch (RuntimeException failure) {
            // Send no report after a failed login, because another attempt with a wrong password might lock the
            // account.
            if (!admin.links().wasTurnedAway()) send(failed, admin, _ -> {});
            throw failure;
        }
        send(failed.withIsWritten(true).withId(done.summary().id()).withTopicCount(done.summary().topicCount()), admin,
                why -> notes.accept("The backup was not reported to the cluster's audit log: " + why));
        return done;
    }

    private static void send(DescribeUserScramCredentialsRequest.Backup report, ClusterAdmin admin,
            Consumer<String> ifLost) {
        try {
            admin.await(admin.backups().report(report).sendToAnyOf(admin.bootstrap()), admin.nowMs() + TIMEOUT_MS);
        } catch (RuntimeException e) {
            ifLost.accept(e.getMessage());
        }
    }
}
