package moldau.client.admin;

import java.util.Optional;

/// How a controller loses its vote.
public class RemoveRaftVoterOptions extends AbstractOptions<RemoveRaftVoterOptions> {
    private Optional<String> clusterId = Optional.empty();

    /// The call is refused by any other cluster.
    public RemoveRaftVoterOptions setClusterId(Optional<String> clusterId) {
        this.clusterId = clusterId;
        return this;
    }

    public Optional<String> clusterId() {
        return clusterId;
    }
}
