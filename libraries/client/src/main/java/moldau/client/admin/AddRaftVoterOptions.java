package moldau.client.admin;

import java.util.Optional;

/// Options for [Admin#addRaftVoter].
public class AddRaftVoterOptions extends AbstractOptions<AddRaftVoterOptions> {
    private Optional<String> clusterId = Optional.empty();

    /// Sets the expected cluster id. Any other cluster rejects the call.
    public AddRaftVoterOptions setClusterId(Optional<String> clusterId) {
        this.clusterId = clusterId;
        return this;
    }

    public Optional<String> clusterId() {
        return clusterId;
    }
}
