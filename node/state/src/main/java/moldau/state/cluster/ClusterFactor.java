package moldau.state.cluster;

import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import moldau.wire.record.MetadataRecord;

/// The `default.replication.factor` that somebody has chosen. It is often in the files of the brokers alone, so the
/// controller remembers theirs among the [ClusterNotes].
final class ClusterFactor {
    private static final String SUBJECT = "replicas";

    private ClusterFactor() {}

    /// The controller's own value, or else the highest of a registered broker.
    static OptionalInt chosen(Scene scene) {
        return scene.rules().isReplicationGiven() ? OptionalInt.of(scene.rules().replicationDefault())
                : ofBrokers(scene.image());
    }

    static OptionalInt ofBrokers(ClusterImage image) {
        int highest = 0;
        for (var each : image.brokers()) {
            String given = ClusterNotes.get(image, ClusterNotes.ofNode(each.getKey(), SUBJECT));
            if (given != null) highest = Math.max(highest, Integer.parseInt(given));
        }
        return highest == 0 ? OptionalInt.empty() : OptionalInt.of(highest);
    }

    /// Takes what the file of a registering broker says.
    ///
    /// @param given 0 if it says nothing
    static void registered(ClusterImage image, int broker, int given, List<MetadataRecord> to) {
        String value = given > 0 ? Integer.toString(given) : null;
        String key = ClusterNotes.ofNode(broker, SUBJECT);
        if (!Objects.equals(value, ClusterNotes.get(image, key))) to.add(ClusterNotes.record(key, value));
    }
}
