package moldau.cli.backup;

import java.util.function.Consumer;
import moldau.backup.Backup;
import moldau.backup.Manifest;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Reports a backup's outcome to a broker's audit log. The report is a tagged field of DescribeUserScramCredentials, so
/// other brokers harmlessly ignore it. A failure to report does not affect the backup's result.
final class BackupReport {
    /// The report's timeout. It is short, because the backup may already have timed out on an unresponsive cluster.
    private static final long TIMEOUT_MS = 10_000;

    private BackupReport() {}

    /// Runs the backup, and reports its end.
    static Manifest around(Backup backup, Links links, String location, Consumer<String> notes) {
        var failed = DescribeUserScramCredentialsRequest.Backup.DEFAULT.withLocation(location);
        Manifest done;
        try {
            done = backup.run();
        } catch (RuntimeException failure) {
            // Send no report after a failed login, because another attempt with a wrong password might lock the
            // account.
            if (!links.wasTurnedAway()) send(failed, links, _ -> {});
            throw failure;
        }
        send(failed.withIsWritten(true).withId(done.summary().id()).withTopicCount(done.summary().topicCount()), links,
                why -> notes.accept("The backup was not reported to the cluster's audit log: " + why));
        return done;
    }

    private static void send(DescribeUserScramCredentialsRequest.Backup report, Links links, Consumer<String> ifLost) {
        try {
            var request = DescribeUserScramCredentialsRequest.DEFAULT.withBackup(report);
            var answer = (DescribeUserScramCredentialsResponse) links.await(
                    links.askSomebody(request, links.bootstrap()), links.nowMs() + TIMEOUT_MS);
            Refused.check(answer.errorCode(), "the cluster", answer.errorMessage());
        } catch (RuntimeException e) {
            ifLost.accept(e.getMessage());
        }
    }
}
