package moldau.state.cluster;

import java.util.Collection;
import java.util.List;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.ProducerIdsRecord;

/// Keeps the producer ids of a cluster with mirrors apart from those of its sources.
///
/// Every cluster gives out ids from 0, and a producer that follows a failover keeps its id. If a local producer had the
/// same one, a batch of either could be taken for a duplicate and dropped. So the first change to a mirror moves the
/// next id to a random place far above, once. The part that it moves to records whether low ids were given out before.
///
/// ```text
///   0 ── low ── 2^40 ── after low ids ── 2^51 ─ unused ─ 2^52 ── without low ids ── 2^53
/// ```
///
/// The ids stay below 2^53, so that JavaScript can read them from JSON.
public final class ProducerIdRange {
    private static final long LOW_END = 1L << 40;
    private static final long WITHOUT_LOW_IDS = 1L << 52;
    private static final long STARTS = 1L << 50;

    private ProducerIdRange() {}

    /// Adds the record that moves the ids, if one of the `changed` cluster-wide settings belongs to a mirror.
    static void leaveLowIds(Scene scene, Collection<String> changed, List<MetadataRecord> to) {
        long next = scene.image().nextProducerId();
        if (next >= LOW_END || changed.stream().noneMatch(key -> key.startsWith(MirrorDefinition.PREFIX))) return;
        long first = (next == 0 ? WITHOUT_LOW_IDS : LOW_END) + Math.floorMod(scene.random().bits(), STARTS);
        to.add(ProducerIdsRecord.DEFAULT.withBrokerId(-1).withBrokerEpoch(-1).withNextProducerId(first));
    }

    /// Whether `id` is a low one, and the cluster has left those. A broker must then drop the rest of its block.
    public static boolean isLeft(ClusterImage image, long id) {
        return id < LOW_END && hasMoved(image);
    }

    /// False for a cluster with mirrors only while its controller runs an older release.
    public static boolean hasMoved(ClusterImage image) {
        return image.nextProducerId() >= LOW_END;
    }

    /// Whether a producer of this cluster may have the same id as the producer `id` of another cluster.
    public static boolean mayCollide(ClusterImage image, long id) {
        return id < LOW_END && image.nextProducerId() < WITHOUT_LOW_IDS;
    }
}
