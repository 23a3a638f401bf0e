package moldau.log.tier;

import moldau.wire.Uuid;

/// A partition as the tier knows it: a topic of the same name that is made later is another.
public record TieredId(String topic, Uuid topicId, int partition) {
    /// Where its objects lie, behind the prefix.
    public String folder() {
        return topic + "-" + topicId + "/" + partition + "/";
    }

    /// Which partition of `__remote_log_metadata` speaks of it. Apache Kafka's brokers reckon the same: MurmurHash2 of
    /// the four bytes of a hash of id and number.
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
