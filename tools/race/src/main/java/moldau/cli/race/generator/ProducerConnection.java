package moldau.cli.race.generator;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.message.Api;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// An idempotent producer with `acks=all` on one connection, which writes to its partitions in turn. Like Kafka's
/// producer, it puts several batches into a request when several are due. It repeats nothing: an error ends the run.
final class ProducerConnection {
    /// Brokers deduplicate only this many recent batches of an idempotent producer.
    private static final int IN_FLIGHT_MAX = 5;
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 30_000;

    /// What all producers of a generator have in common.
    record Shared(Selector selector, Traffic traffic, PreparedBatches batches, DeliveryLedger ledger) {}

    /// This connection's part in a run: it sends batch `first`, and then every `step`th.
    record Turn(BatchSchedule schedule, int first, int step, Latencies latencies) {}

    private final Shared shared;
    private final TopicLeader leader;
    private final List<Integer> partitions;
    private final ProducerId producer;
    private final BrokerSocket socket;
    /// The number of batches in each request that is in flight.
    private final ArrayDeque<Integer> inFlight = new ArrayDeque<>();
    private Turn turn;
    private int nextPartition;
    private long nextToSend;
    private long nextToAcknowledge;

    ProducerConnection(Shared shared, TopicLeader leader, List<Integer> partitions, ProducerId producer)
            throws IOException {
        this.shared = shared;
        this.leader = leader;
        this.partitions = partitions;
        this.producer = producer;
        socket = new BrokerSocket(shared.selector, leader.endpoint(), Api.PRODUCE,
                leader.version(Api.PRODUCE, ProduceRequest.VERSION_MAX), this::acknowledged);
    }

    void begin(Turn next) {
        assert inFlight.isEmpty();
        turn = next;
        nextToSend = next.first;
        nextToAcknowledge = next.first;
    }

    /// Whether nothing is due, and all that was sent is acknowledged.
    boolean isIdle(long nowNanos) {
        return inFlight.isEmpty() && !turn.schedule.isDue(nextToSend, nowNanos);
    }

    /// Sends as many of the due batches as the connection takes, and returns their number.
    int sendDue(long nowNanos) throws IOException {
        int batchesMax = Math.min(shared.traffic.batchesPerRequest(), partitions.size());
        int count = 0;
        while (inFlight.size() < IN_FLIGHT_MAX && !socket.isWriting() && turn.schedule.isDue(nextToSend, nowNanos)) {
            var rows = new ArrayList<ProduceRequest.Partition>();
            while (rows.size() < batchesMax && turn.schedule.isDue(nextToSend, nowNanos)) rows.add(nextBatch());
            socket.send(new ProduceRequest(null, ACKS_ALL, TIMEOUT_MS,
                    List.of(new ProduceRequest.Topic(leader.topic(), leader.topicId(), rows))));
            inFlight.add(rows.size());
            count += rows.size();
        }
        return count;
    }

    private ProduceRequest.Partition nextBatch() {
        int partition = partitions.get(nextPartition);
        nextPartition = (nextPartition + 1) % partitions.size();
        int sequence = shared.ledger.send(producer.id(), partition, turn.schedule.dueNanos(nextToSend));
        nextToSend += turn.step;
        return new ProduceRequest.Partition(partition,
                shared.batches.next(producer, sequence, System.currentTimeMillis()));
    }

    private void acknowledged(WireReader body, short version) throws IOException {
        long nowNanos = System.nanoTime();
        int missing = inFlight.remove();
        ProduceResponse response = ProduceResponse.read(body, version);
        socket.checkNotThrottled(response.throttleTimeMs());
        for (ProduceResponse.Topic topic : response.responses()) {
            for (ProduceResponse.Partition each : topic.partitionResponses()) {
                if (each.errorCode() != Errors.NONE) {
                    throw new IOException("a write to " + leader.topic() + "-" + each.index() + " at "
                            + leader.endpoint() + " failed with " + Errors.name(each.errorCode()));
                }
                if (turn.schedule.hasFixedRate()) {
                    turn.latencies.add(nowNanos - turn.schedule.dueNanos(nextToAcknowledge));
                }
                nextToAcknowledge += turn.step;
                missing--;
            }
        }
        if (missing != 0) {
            throw new IOException("the broker at " + leader.endpoint() + " did not respond for each batch once");
        }
    }
}
