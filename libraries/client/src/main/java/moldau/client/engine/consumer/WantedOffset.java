package moldau.client.engine.consumer;

import moldau.client.TopicPartition;
import moldau.wire.Uuid;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.FetchRequest;

/// A partition's fetch offset in a fetch session. Only the consumer's thread uses it.
final class WantedOffset extends FetchSession.Member {
    final TopicPartition of;
    /// The number of the last response that had records of the partition.
    long lastServed;
    private long nextOffset;
    private int nextEpoch;

    // These are the values of the last fetch request.
    private long offset = ReadPosition.NOWHERE;
    private int leaderEpoch;
    private int bytes;

    /// @param topicId zero if the broker has none
    WantedOffset(TopicPartition of, Uuid topicId) {
        super(of.topic(), topicId, of.partition());
        this.of = of;
    }

    /// Sets the offset and leader epoch for the next fetch request.
    void next(long offset, int leaderEpoch) {
        nextOffset = offset;
        nextEpoch = leaderEpoch;
    }

    /// Returns the offset of the last fetch request.
    long offset() {
        return offset;
    }

    /// The epoch of the leader that was asked.
    int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    protected boolean note(int bytesMax) {
        boolean isSame = offset == nextOffset && leaderEpoch == nextEpoch && bytes == bytesMax;
        offset = nextOffset;
        leaderEpoch = nextEpoch;
        bytes = bytesMax;
        return !isSame;
    }

    @Override
    protected FetchRequest.Partition row() {
        return FetchRequest.Partition.DEFAULT
                .withPartition(partition())
                .withCurrentLeaderEpoch(leaderEpoch)
                .withFetchOffset(offset)
                .withPartitionMaxBytes(bytes);
    }
}
