package moldau.log.tier;

import moldau.wire.Uuid;

/// Identifies a partition in remote storage. The topic id tells a recreated topic from its predecessor.
public record TieredId(String topic, Uuid topicId, int partition) {
    /// Returns the folder of the partition's objects, without the configured key prefix.
    public String folder() {
        return topic + "-" + topicId + "/" + partition + "/";
    }

    /// Returns the partition of `__remote_log_metadata` that holds this partition's records. As in Apache Kafka, it is
    /// the MurmurHash2 of the four bytes of a hash of the topic id and the partition number.
    public int metadataPartition(int count) {
        int hash = 31 * (31 * (31 + Long.hashCode(topicId.low())) + Long.hashCode(topicId.high())) + partition;
        int factor = 0x5bd1e995;
        int word = Integer.reverseBytes(hash) * factor;
        int mixed = (0x9747b28c ^ Integer.BYTES) * factor ^ (word ^ word >>> 24) * factor;
        mixed = (mixed ^ mixed >>> 13) * factor;
        return ((mixed ^ mixed >>> 15) & Integer.MAX_VALUE) % count;
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
