package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.batch.Head;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// Puts batches on the wire: compresses them, sends them once, reads what became of each. On the loop, without the
/// lock: nobody else touches a batch that has left.
final class ProduceRequests {
    private static final short WITHOUT_IDS_MAX = 12;
    /// Later versions make a partition take part in the transaction (KIP-890).
    private static final short SHARED_EPOCH_MAX = 11;

    private final Links links;
    private final Leaders leaders;
    private final SendLimits limits;
    private final ProducerIdentity identity;
    private final SendObserver observer;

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

    /// @return an outcome for each batch; never exceptionally
    CompletableFuture<List<BatchOutcome>> send(Leaving leaving) {
        long sentNanos = links.nowNanos();
        var topics = new LinkedHashMap<String, List<ProduceRequest.Partition>>();
        for (ProducerBatch batch : leaving.batches) {
            if (!batch.isBuilt()) batch.build(head(batch));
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
        var request = ProduceRequest.DEFAULT.withTransactionalId(limits.transactionalId())
                .withAcks(limits.acks()).withTimeoutMs(limits.requestTimeoutMs()).withTopicData(rows);
        observer.requestSent();
        return links.ask(leaving.at, request, versionMax)
                .handle((response, failure) -> outcomes(leaving, (ProduceResponse) response, failure, sentNanos));
    }

    private List<BatchOutcome> outcomes(Leaving leaving, ProduceResponse answer, Throwable failure, long sentNanos) {
        if (answer != null) {
            observer.requestAnswered(leaving.broker, links.nowNanos() - sentNanos, answer.throttleTimeMs());
        }
        var outcomes = new ArrayList<BatchOutcome>(leaving.batches.size());
        for (ProducerBatch batch : leaving.batches) {
            outcomes.add(failure != null ? BatchOutcome.failed(batch, failure)
                    : BatchOutcome.of(batch, answer, leaders::nameOf));
        }
        return outcomes;
    }

    private Head head(ProducerBatch batch) {
        Head head = Head.DEFAULT.withCompression(limits.compression())
                .withTransactional(limits.transactionalId() != null);
        return limits.idempotent() ? identity.head(head, batch) : head;
    }
}
