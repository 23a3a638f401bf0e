package moldau.client.admin;

import java.util.OptionalInt;

/// Options for [Admin#describeFeatures].
public class DescribeFeaturesOptions extends AbstractOptions<DescribeFeaturesOptions> {
    private OptionalInt nodeId = OptionalInt.empty();

    /// Selects the node whose supported features are returned. The default is any node.
    public DescribeFeaturesOptions nodeId(int nodeId) {
        this.nodeId = OptionalInt.of(nodeId);
        return this;
    }

    public OptionalInt nodeId() {
        return nodeId;
    }
}
