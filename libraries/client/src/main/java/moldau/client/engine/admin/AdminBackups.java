package moldau.client.engine.admin;

import java.util.List;
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Has the requests by which a backup is made and restored. Only Moldau's brokers understand them.
public final class AdminBackups {
    private final Links links;

    AdminBackups(Links links) {
        this.links = links;
    }

    /// Asks a broker to hold back the commits of its transactions. The result is null if it cannot.
    ///
    /// @param forMs 0 to end the pause
    public AdminRequest<WriteTxnMarkersResponse.Paused> pauseCommits(Uuid pause, int forMs) {
        var request = WriteTxnMarkersRequest.DEFAULT.withPause(new WriteTxnMarkersRequest.Pause(pause, forMs));
        return AdminRequest.of(links, request, WriteTxnMarkersResponse.class).map(WriteTxnMarkersResponse::paused);
    }

    /// Asks a leader to append stored batches. The results name no partition, and are in the order of the rows. There
    /// are none if the leader cannot restore.
    public AdminRequest<List<WriteTxnMarkersResponse.Restored>> restore(List<WriteTxnMarkersRequest.Restore> rows) {
        return AdminRequest.of(links, WriteTxnMarkersRequest.DEFAULT.withRestores(rows), WriteTxnMarkersResponse.class)
                .map(WriteTxnMarkersResponse::restored);
    }

    /// Tells a broker the outcome of a backup, for its audit log.
    public AdminRequest<DescribeUserScramCredentialsResponse> report(
            DescribeUserScramCredentialsRequest.Backup outcome) {
        var request = DescribeUserScramCredentialsRequest.DEFAULT.withBackup(outcome);
        return AdminRequest.of(links, request, DescribeUserScramCredentialsResponse.class)
                .checked("the cluster", it -> it.errorCode(), it -> it.errorMessage());
    }
}
