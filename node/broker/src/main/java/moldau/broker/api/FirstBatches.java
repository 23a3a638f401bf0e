package moldau.broker.api;

import java.util.LinkedHashMap;
import moldau.base.Clock;
import moldau.state.cluster.TopicNames;
import moldau.wire.Uuid;
import moldau.wire.batch.ProducerStamp;
import moldau.wire.message.ProduceRequest;

/// Knows when a producer's first batch for a partition must still be missing, so that no later one overtakes it.
///
/// A log takes any sequence from a producer that it does not know, because it may have forgotten the producer. If it
/// took the second batch while the first waits for its retry, the first could never be written. One instance serves
/// all event loops: a batch may be refused on its connection's loop before the partition's loop has seen it.
public final class FirstBatches {
    /// Beyond this many, the oldest refusal or deleted topic is forgotten.
    static final int REMEMBERED_MAX = 10_000;
    /// The default of `delivery.timeout.ms`, after which a producer gives up a batch.
    static final long KEPT_NANOS = 120_000_000_000L;

    /// The topic is named as in the request, by name or by id, because this broker may not know it yet.
    private record Key(String topic, Uuid topicId, int partition, long producerId, short epoch) {
        Key(ProduceRequest.Topic topic, int partition, ProducerStamp stamp) {
            this(topic.name(), topic.topicId(), partition, stamp.producerId(), stamp.epoch());
        }
    }

    private final Clock clock;
    private final LinkedHashMap<Key, Long> refusedNanos = new LinkedHashMap<>();
    private final LinkedHashMap<String, Long> deletedNanos = new LinkedHashMap<>();

    public FirstBatches(Clock clock) {
        this.clock = clock;
    }

    /// Notes that the cluster has deleted a topic.
    public void deleted(String topic) {
        synchronized (deletedNanos) {
            deletedNanos.putLast(topic, clock.nowNanos());
            if (deletedNanos.size() > REMEMBERED_MAX) deletedNanos.pollFirstEntry();
        }
    }

    /// Whether a topic of this name existed before. Its producers continue their sequence numbers in the new topic, and
    /// librdkafka treats a rejection of those as fatal.
    boolean isCreatedAgain(String topic) {
        return whenDeleted(topic) != null;
    }

    /// @return null if no topic of this name was deleted
    private Long whenDeleted(String topic) {
        synchronized (deletedNanos) {
            return deletedNanos.get(topic);
        }
    }

    /// Notes that a batch was refused with an error after which producers retry.
    void refused(ProduceRequest.Topic topic, int partition, ProducerStamp stamp) {
        if (stamp.sequence() != 0 || topic.name().length() > TopicNames.LENGTH_MAX) return;
        synchronized (refusedNanos) {
            refusedNanos.putLast(new Key(topic, partition, stamp), clock.nowNanos());
            if (refusedNanos.size() > REMEMBERED_MAX) refusedNanos.pollFirstEntry();
        }
    }

    /// Whether this producer's first batch was refused lately. Only to be asked if the log does not know the producer.
    boolean isAwaited(ProduceRequest.Topic topic, int partition, ProducerStamp stamp) {
        Long refused;
        synchronized (refusedNanos) {
            refused = refusedNanos.get(new Key(topic, partition, stamp));
        }
        if (refused == null || clock.nowNanos() - refused >= KEPT_NANOS) return false;
        // A batch that was refused before its topic was deleted may have been written there, and then never comes.
        Long deleted = whenDeleted(topic.name());
        return deleted == null || refused - deleted >= 0;
    }
}
