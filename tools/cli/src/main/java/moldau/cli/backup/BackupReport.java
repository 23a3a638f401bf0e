package moldau.cli.backup;

import java.util.function.Consumer;
import moldau.backup.Backup;
import moldau.backup.Manifest;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Tells a broker's audit log how a backup has ended. The report is a tagged field of a request that only lists users,
/// so a broker that does not know the field just lists them. Whatever becomes of it, the backup's result stays.
final class BackupReport {
    /// A backup that has failed for a silent cluster does not wait all that time again.
    private static final long PATIENCE_MS = 10_000;

    private BackupReport() {}

    /// Runs the backup, and reports its end.
    static Manifest around(Backup backup, Links links, String location, Consumer<String> notes) {
        var failed = DescribeUserScramCredentialsRequest.Backup.DEFAULT.withLocation(location);
        Manifest done;
        try {
            done = backup.run();
        } catch (RuntimeException failure) {
            // Another attempt with a wrong password might lock the account.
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
                    links.askSomebody(request, links.bootstrap()), links.nowMs() + PATIENCE_MS);
            Refused.check(answer.errorCode(), "the cluster", answer.errorMessage());
        } catch (RuntimeException e) {
            ifLost.accept(e.getMessage());
        }
    }
}
