package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;

/// Whether somebody has chosen the cluster's `min.insync.replicas`, and what becomes of the value in a node's file.
///
/// With eligible leader replicas the metadata always has a value, which hides that of every file, and which is 1 if
/// nobody has chosen any. So the controller remembers who has said what, among the [ClusterNotes]:
///
/// ```text
///   minimum=set                 a request has set it
///   node/<node id>/minimum=2    the node's file had this value at its last start
/// ```
public final class ClusterMinimum {
    private static final String OF_REQUEST = "minimum";
    /// As a number, no value.
    private static final int NONE = 0;

    private ClusterMinimum() {}

    static boolean isChosen(Scene scene) {
        boolean isOwnFileUnknown = !scene.image().config(ClusterNotes.RESOURCE).has(ofNode(scene.nodeId()));
        return scene.rules().isMinInSyncGiven() && isOwnFileUnknown || isChosen(scene.image());
    }

    /// Where the cluster has one value, a 1 in a single file is no choice for all: a new node with an old file would
    /// make every topic unsafe. The files of all brokers must have it, or those of all controllers.
    public static boolean isChosen(ClusterImage image) {
        Sorted<String, String> noted = image.config(ClusterNotes.RESOURCE);
        if (noted.has(OF_REQUEST) || stored(image) > (image.isElrEnabled() ? 1 : NONE)) return true;
        var ofControllers = new HashSet<Boolean>();
        var ofBrokers = new HashSet<Boolean>();
        for (var each : image.controllers()) ofControllers.add(noted.has(ofNode(each.getKey())));
        for (var each : image.brokers()) {
            boolean isInFile = noted.has(ofNode(each.getKey()));
            // Apache Kafka's brokers do not tell what their files say.
            boolean mayHaveOwn = !each.getValue().isMoldau()
                    || image.config(ConfigResource.broker(each.getKey())).has(Scene.MIN_ISR);
            if (!image.isElrEnabled() && (isInFile || mayHaveOwn)) return true;
            if (each.getValue().isMoldau() || isInFile) ofBrokers.add(isInFile);
        }
        return ofControllers.equals(Set.of(true)) || ofBrokers.equals(Set.of(true));
    }

    private static String ofNode(int id) {
        return ClusterNotes.ofNode(id, OF_REQUEST);
    }

    private static int stored(ClusterImage image) {
        return number(image.config(ConfigResource.ALL_BROKERS).get(Scene.MIN_ISR));
    }

    private static int number(String text) {
        return text != null && text.strip().matches("\\d{1,9}") ? Integer.parseInt(text.strip()) : NONE;
    }

    /// Notes that a request sets the minimum of all brokers, or deletes it.
    static void requested(ClusterImage image, boolean isSet, List<MetadataRecord> to) {
        if (isSet == image.config(ClusterNotes.RESOURCE).has(OF_REQUEST)) return;
        to.add(ClusterNotes.record(OF_REQUEST, isSet ? "set" : null));
    }

    /// Takes what the file of a registering node says.
    ///
    /// @param given 0 if it says nothing
    /// @param isKnown whether the node has been registered before
    /// @param to has the records that are decided so far
    static void registered(Scene scene, int node, int given, boolean isKnown, List<MetadataRecord> to) {
        ClusterImage image = scene.image();
        Sorted<String, String> noted = image.config(ClusterNotes.RESOURCE);
        int before = number(noted.get(ofNode(node)));
        if (given == before || given < NONE) return;
        to.add(ClusterNotes.record(ofNode(node), given == NONE ? null : Integer.toString(given)));
        if (!image.isElrEnabled() || !applies(given, before, stored(image), noted.has(OF_REQUEST), isKnown)) return;
        var change = new ArrayList<MetadataRecord>();
        change.add(new ConfigRecord(ConfigResource.BROKER, "", Scene.MIN_ISR, Integer.toString(given)));
        // The registration has just taken the broker out of its partitions, some of which only it can lead again.
        new EligibleLeaders(scene.after(to), change).minimumChanged(ConfigResource.ALL_BROKERS);
        to.addAll(change);
    }

    /// The latest decision counts. A line that somebody has changed is one, and so is a line that was added to the file
    /// of a known node. Where the order is not known, the safer value counts.
    static boolean applies(int given, int before, int inForce, boolean isOfRequest, boolean isKnown) {
        assert given != before : given;
        if (given == NONE || given == inForce) return false;
        if (before != NONE) return true;
        return isOfRequest ? isKnown : given > inForce;
    }
}
