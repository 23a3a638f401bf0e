package moldau.client.admin;

import java.util.OptionalInt;

/// Who is asked about features.
public class DescribeFeaturesOptions extends AbstractOptions<DescribeFeaturesOptions> {
    private OptionalInt nodeId = OptionalInt.empty();

    /// The node whose software is meant; any if none is named.
    public DescribeFeaturesOptions nodeId(int nodeId) {
        this.nodeId = OptionalInt.of(nodeId);
        return this;
    }

    public OptionalInt nodeId() {
        return nodeId;
    }
}
