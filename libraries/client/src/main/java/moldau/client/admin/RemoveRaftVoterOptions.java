package moldau.client.admin;

import java.util.Optional;

/// Options for [Admin#removeRaftVoter].
public class RemoveRaftVoterOptions extends AbstractOptions<RemoveRaftVoterOptions> {
    private Optional<String> clusterId = Optional.empty();

    /// Sets the expected cluster id. Any other cluster rejects the call.
    public RemoveRaftVoterOptions setClusterId(Optional<String> clusterId) {
        this.clusterId = clusterId;
        return this;
    }

    public Optional<String> clusterId() {
        return clusterId;
    }
}
