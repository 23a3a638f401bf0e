package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import moldau.base.Random;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;

/// All that one decision looks at: the image, the settings, chance.
record Scene(ClusterImage image, ConfigRules rules, Random random, int nodeId) {
    static final String MIN_ISR = SafeReplication.MIN_IN_SYNC;
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

    /// What holds for a topic: its own config, that of this node, that of all brokers, the file.
    private String topicConfig(String topic, String key) {
        String value = stored(ConfigResource.topic(topic), key);
        return value != null ? value : inherited(ConfigResource.TOPIC, key);
    }

    /// The scene in which these records are in force.
    Scene after(List<MetadataRecord> records) {
        var fold = new ClusterFold(image);
        records.forEach(fold::apply);
        return new Scene(fold.image(), rules, random, nodeId);
    }

    /// What holds for a broker setting on this node: its dynamic value, the one of all brokers, or the file's.
    String brokerConfig(String key) {
        return inherited(ConfigResource.BROKER, key);
    }

    private String inherited(byte resourceType, String key) {
        String value = stored(ConfigResource.broker(nodeId), key);
        if (value == null) value = stored(ConfigResource.ALL_BROKERS, key);
        return value != null ? value : rules.staticValue(resourceType, key);
    }

    /// Returns null for a value that is not set or cannot be used. Brokers trim values, and so does this.
    private String stored(ConfigResource resource, String key) {
        String value = image.config(resource).get(key);
        return value != null && rules.isUsable(resource.type(), key, value) ? value.trim() : null;
    }

    int minIsr(String topic) {
        String value = topicConfig(topic, MIN_ISR);
        return value == null ? 1 : Integer.parseInt(value);
    }

    boolean isUncleanElectionEnabled(String topic) {
        return Boolean.parseBoolean(topicConfig(topic, UNCLEAN_ELECTION));
    }

    /// Whether this permits unclean elections where they may have been forbidden: partitions that
    /// nobody leads need not wait for the next look at all of them.
    static boolean allowsUnclean(ConfigRecord record) {
        return record.name().equals(UNCLEAN_ELECTION) && record.value() != null
                && Boolean.parseBoolean(record.value().trim());
    }

    /// Where a broker will put a new replica: known if it has one directory.
    Uuid directory(int broker) {
        BrokerImage image = image().broker(broker);
        if (image == null || image.directories().isEmpty()) return Directories.MIGRATING;
        return image.directories().size() == 1
                ? image.directories().getFirst() : Directories.UNASSIGNED;
    }

    List<Uuid> directories(Ids brokers) {
        var directories = new ArrayList<Uuid>(brokers.size());
        for (int i = 0; i < brokers.size(); i++) directories.add(directory(brokers.get(i)));
        return directories;
    }

    /// What an election in this partition goes by.
    PartitionChange.Around around(String topic, PartitionImage partition, IntPredicate isAlive) {
        return around(topic, broker -> isAlive.test(broker) && isOnline(partition, broker));
    }

    private PartitionChange.Around around(String topic, IntPredicate mayLead) {
        return new PartitionChange.Around(
                mayLead, minIsr(topic), image.isElrEnabled(), image.metadataVersion(), this::directory);
    }

    /// Whether the directory that the metadata names for this replica is one that its broker has.
    boolean isOnline(PartitionImage partition, int broker) {
        BrokerImage registered = image.broker(broker);
        Uuid directory = partition.directory(broker);
        return registered != null && directory != null && registered.isOnline(directory);
    }

    /// Adds the change of a partition to `records`, if there is one.
    ///
    /// @return the change; null if there is none
    PartitionChangeRecord change(TopicImage topic, int index, PartitionChange.Wanted wanted,
            IntPredicate isAlive, List<MetadataRecord> records) {
        PartitionImage partition = topic.partition(index);
        PartitionChangeRecord change = PartitionChange.of(topic.id(), index, partition, wanted,
                around(topic.name(), broker -> isAlive.test(broker)
                        && (isOnline(partition, broker) || isBack(partition, wanted.moved(), broker))),
                kafkas -> waitsForLogs(partition, wanted) ? PartitionImage.NO_LEADER : kafkas);
        if (change != null) records.add(change);
        return change;
    }

    /// A cancelled reassignment that takes all in-sync replicas away needs its new leader in the same record.
    private boolean waitsForLogs(PartitionImage partition, PartitionChange.Wanted wanted) {
        boolean losesIsr = !partition.isr().isEmpty() && partition.isr().where(wanted.replicas()::has).isEmpty();
        return !losesIsr && wanted.replicas().size() > 1 && LogComparison.appliesTo(image, partition);
    }

    /// Gives a partition without a leader the one that [LogComparison] has chosen.
    void elect(TopicImage topic, int index, int leader, List<MetadataRecord> records) {
        PartitionImage partition = topic.partition(index);
        records.add(PartitionChange.of(topic.id(), index, partition, PartitionChange.Wanted.unchanged(partition),
                around(topic.name(), partition, image::isActive), _ -> leader));
    }

    /// A broker with a new disk may be let in before it has said where its replicas lie, and nothing would elect them
    /// afterwards. Where there are other replicas it has to stay so: one of those may still have the records.
    /// But a replica that its broker had called lost comes back with its own log, as after a crash.
    private boolean isBack(PartitionImage partition, PartitionChange.Moved moved, int broker) {
        return moved != null && moved.broker() == broker && !partition.hasLeader()
                && (partition.replicas().size() == 1 || Directories.LOST.equals(partition.directory(broker)))
                && image.broker(moved.broker()).isOnline(moved.directory());
    }

    /// Why a request of this life of a broker is refused: it is not registered, or another life is.
    Problem checkEpoch(int broker, long epoch) {
        BrokerImage registered = image.broker(broker);
        if (registered == null) {
            return new Problem(Errors.STALE_BROKER_EPOCH,
                    "Broker " + broker + " is not registered.");
        }
        if (registered.epoch() != epoch) {
            return new Problem(Errors.STALE_BROKER_EPOCH,
                    "Broker " + broker + " is registered with epoch " + registered.epoch() + ", not " + epoch + ".");
        }
        return Problem.NONE;
    }
}
