package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Endpoint;
import moldau.client.net.BrokerRole;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchCompressor;
import moldau.wire.batch.Head;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// Compresses batches, sends them in one produce request, and reads each batch's result. It runs on the event loop
/// without the lock, because no other thread touches a batch in flight.
final class ProduceRequests {
    private static final short WITHOUT_IDS_MAX = 12;
    /// The last Produce version that does not implicitly add the partition to the transaction (KIP-890).
    private static final short SHARED_EPOCH_MAX = 11;

    private final Links links;
    private final Leaders leaders;
    private final SendLimits limits;
    private final ProducerIdentity identity;
    private final SendObserver observer;
    private final BatchCompressor compressor = new BatchCompressor();
    /// The end of each broker's throttle time. Any thread may read it.
    private final Map<Integer, Long> heldUntilNanos = new ConcurrentHashMap<>();

    /// A request's worth of batches for one broker.
    ///
    /// @param sharesEpoch whether they are of a transaction that has no epoch of its own
    record Leaving(int broker, Endpoint at, List<ProducerBatch> batches, boolean sharesEpoch) {}

    ProduceRequests(Links links, Leaders leaders, SendLimits limits, ProducerIdentity identity, SendObserver observer) {
        this.links = links;
        this.leaders = leaders;
        this.limits = limits;
        this.identity = identity;
        this.observer = observer;
    }

    /// Returns the remaining throttle time of a broker, or 0.
    long heldNanos(int broker, long nowNanos) {
        Long until = heldUntilNanos.get(broker);
        return until == null ? 0 : Math.max(0, until - nowNanos);
    }

    private void hold(int broker, int ms) {
        long nowNanos = links.nowNanos();
        if (ms * 1_000_000L > heldNanos(broker, nowNanos)) heldUntilNanos.put(broker, nowNanos + ms * 1_000_000L);
    }

    /// @return an outcome for each batch; never exceptionally
    CompletableFuture<List<BatchOutcome>> send(Leaving leaving, BrokerRole role) {
        long sentNanos = links.nowNanos();
        var topics = new LinkedHashMap<String, List<ProduceRequest.Partition>>();
        for (ProducerBatch batch : leaving.batches) {
            if (!batch.isBuilt()) batch.build(head(batch), compressor);
            topics.computeIfAbsent(batch.lane.topic(), _ -> new ArrayList<>())
                    .add(new ProduceRequest.Partition(batch.lane.partition(), batch.bytes()));
            observer.batchSent(batch.lane.topic(), batch.count(), batch.bytes().remaining(), batch.plainSize(),
                    batch.recordBytesMax, sentNanos - batch.bornNanos);
        }
        boolean haveIds = true;
        var rows = new ArrayList<ProduceRequest.Topic>();
        for (var each : topics.entrySet()) {
            Leaders.Topic topic = leaders.topic(each.getKey());
            Uuid id = topic == null ? Uuid.ZERO : topic.id();
            haveIds &= !id.isZero();
            rows.add(new ProduceRequest.Topic(each.getKey(), id, each.getValue()));
        }
        short versionMax = leaving.sharesEpoch ? SHARED_EPOCH_MAX : haveIds ? Short.MAX_VALUE : WITHOUT_IDS_MAX;
        var request = ProduceRequest.DEFAULT.withTransactionalId(identity.transactionalId)
                .withAcks(limits.acks()).withTimeoutMs(limits.requestTimeoutMs()).withTopicData(rows);
        observer.requestSent();
        return links.ask(role, request, versionMax)
                .handle((response, failure) -> outcomes(leaving, (ProduceResponse) response, failure, sentNanos));
    }

    private List<BatchOutcome> outcomes(Leaving leaving, ProduceResponse answer, Throwable failure, long sentNanos) {
        if (answer != null) {
            observer.requestAnswered(leaving.broker, links.nowNanos() - sentNanos, answer.throttleTimeMs());
            if (answer.throttleTimeMs() > 0) hold(leaving.broker, answer.throttleTimeMs());
        }
        var outcomes = new ArrayList<BatchOutcome>(leaving.batches.size());
        for (ProducerBatch batch : leaving.batches) {
            outcomes.add(failure != null ? BatchOutcome.failed(batch, failure)
                    : BatchOutcome.of(batch, answer, leaders::nameOf));
        }
        return outcomes;
    }

    void close() {
        compressor.close();
    }

    private Head head(ProducerBatch batch) {
        Head head = Head.DEFAULT.withCompression(limits.compression())
                .withTransactional(limits.transactionalId() != null);
        return limits.idempotent() ? identity.head(head, batch) : head;
    }
}
