package moldau.broker.tier;

import java.util.ArrayList;
import java.util.List;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the place of [ShardTier] on a broker that has no remote storage which it can use, and reports the replicas
/// whose older records are only there. The broker still starts, so that it serves its other topics.
public final class MissingStore implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(MissingStore.class);

    private final Shard shard;
    private final Seldom errors;

    public MissingStore(Shard shard) {
        this.shard = shard;
        this.errors = new Seldom(shard.clock());
    }

    @Override
    public void leads(Partition partition) {
        check(partition);
    }

    @Override
    public void follows(Partition partition) {
        check(partition);
    }

    private void check(Partition partition) {
        if (!needsStore(partition) || !errors.isDue(partition.name().topic())) return;
        Log log = partition.log();
        LOG.error("Offsets {} to {} of {} are only in remote storage, and this broker has no object store that it can"
                + " use, so consumers cannot read them here. Set remote.log.storage.system.enable=true, and point"
                + " rsm.config.storage.root or rsm.config.storage.s3.bucket.name at the objects. If the objects are"
                + " lost, delete the records before offset {} with kafka-delete-records.sh.",
                log.earliestOffset(), log.startOffset() - 1, partition, log.startOffset());
    }

    private static boolean needsStore(Partition partition) {
        return !partition.isGone() && partition.isRemote(partition.log().earliestOffset());
    }

    /// The names of the partitions of this shard that cannot be read from their start.
    public List<String> unreadable() {
        var names = new ArrayList<String>();
        for (Partition each : shard.partitions()) if (needsStore(each)) names.add(each.toString());
        return names;
    }
}
