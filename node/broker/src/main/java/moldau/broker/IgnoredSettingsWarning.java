package moldau.broker;

import java.util.List;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PassedOver;
import moldau.broker.config.StoredValues;
import moldau.broker.metrics.LastingFailure;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Sorted;

/// Warns for as long as the metadata has a setting that this node cannot use. On any thread.
final class IgnoredSettingsWarning {
    private final NodeSettings node;
    /// The settings of all topics are looked through only when one has changed.
    private Sorted<ConfigResource, Sorted<String, String>> lastChecked;
    private List<PassedOver> passedOver = List.of();

    IgnoredSettingsWarning(NodeSettings node) {
        this.node = node;
    }

    /// @param image null if it is not known, in which case the last one counts
    synchronized List<LastingFailure> under(ClusterImage image) {
        if (image != null && image.configs() != lastChecked) {
            lastChecked = image.configs();
            passedOver = StoredValues.passedOver(node, image);
        }
        if (passedOver.isEmpty()) return List.of();
        String count = passedOver.size() == 1 ? "a stored setting" : passedOver.size() + " stored settings";
        return List.of(new LastingFailure(LastingFailure.Kind.SETTING_IGNORED, "",
                "Node " + node.nodeId() + " ignores " + count,
                "Change or delete it with kafka-configs.sh. " + passedOver.getFirst().text()));
    }
}
