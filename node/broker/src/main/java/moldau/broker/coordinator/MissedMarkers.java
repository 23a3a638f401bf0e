package moldau.broker.coordinator;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.log.Origin;
import moldau.log.Producers;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopicIndex;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.state.transaction.Prepared;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.EndMarker;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsRequest.KeptReport;
import moldau.wire.message.AssignReplicasToDirsResponse;

/// Ends the transactions that were open in a topic when it was deleted, in case the topic is undeleted.
///
/// A deleted topic takes no marker, and a coordinator soon forgets how a transaction ended. So the coordinator has the
/// controller store the outcome with the kept topic before it completes the transaction. After an undelete, each leader
/// writes the stored outcomes as markers before it takes a record. On a shard's loop.
public final class MissedMarkers implements Component {
    /// A transaction that began this long after a deletion, by another node's clock, belongs to a newer topic.
    private static final long CLOCK_SKEW_MS = 600_000;
    private static final long AGAIN_NANOS = 100_000_000L;

    private final int nodeId;
    private final Shard shard;
    private final ControllerChannel controller;
    private final LongSupplier brokerEpoch;
    private final Set<KeptReport> unsent = new LinkedHashSet<>();
    private final KeptTopicIndex kept = new KeptTopicIndex();
    private boolean isInFlight;
    /// Apache Kafka's controller stores no outcomes, and transactions must not wait for it.
    private boolean isControllerForeign;

    public MissedMarkers(int nodeId, Shard shard, ControllerChannel controller, LongSupplier brokerEpoch) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.controller = controller;
        this.brokerEpoch = brokerEpoch;
    }

    @Override
    public void applied(ClusterDelta delta) {
        if (!delta.configs().contains(KeptTopics.RESOURCE)) return;
        isControllerForeign = false;
        kept.at(delta.after());
        for (Uuid id : delta.topics()) {
            TopicImage topic = delta.after().topic(id);
            if (topic == null || !KeptTopics.hasOutcomes(delta.after(), id)) continue;
            for (int i = 0; i < topic.partitionCount(); i++) {
                if (shard.held(id, i) instanceof Partition partition) leads(partition);
            }
        }
    }

    /// Whether every kept topic that the transaction may have written to has its outcome. If not, the controller is
    /// asked to store the outcome, and the caller asks again later.
    boolean areStored(Prepared transaction) {
        if (kept.count() == 0 || isControllerForeign) return true;
        var value = transaction.value();
        boolean areStored = true;
        for (var participant : transaction.participants()) {
            boolean isNameTaken = shard.image().topic(participant.topic()) != null;
            for (KeptTopic topic : kept.named(participant.topic())) {
                boolean isLater = value.transactionStartTimestampMs() > topic.deletedWallMs() + CLOCK_SKEW_MS;
                if (isNameTaken && isLater) continue;
                if (KeptTopics.hasOutcome(shard.image(), topic, value.producerId())) continue;
                areStored = false;
                unsent.add(KeptReport.DEFAULT.withTopicId(topic.id()).withNextLeaderEpoch(topic.nextLeaderEpoch())
                        .withProducerId(value.producerId()).withProducerEpoch(value.producerEpoch())
                        .withIsCommitted(transaction.committed()));
            }
        }
        send();
        return areStored;
    }

    /// A bug may have struck before the request was sent. An outcome that is reported twice does no harm.
    void forgetRequest() {
        isInFlight = false;
    }

    private void send() {
        if (isInFlight || unsent.isEmpty()) return;
        isInFlight = true;
        var request = AssignReplicasToDirsRequest.DEFAULT.withBrokerId(nodeId).withBrokerEpoch(brokerEpoch.getAsLong())
                .withKeptReports(List.copyOf(unsent));
        unsent.clear();
        controller.ask(request, 0, shard.loop(), answer -> {
            var response = (AssignReplicasToDirsResponse) answer;
            isInFlight = false;
            isControllerForeign = response.errorCode() == Errors.NONE && !response.knowsKeptTopics();
        });
    }

    @Override
    public void leads(Partition partition) {
        if (!partition.isLeader() || !KeptTopics.hasOutcomes(shard.image(), partition.topicId())) return;
        if (!shard.loadProducers(partition)) return;
        var open = partition.log().producers().inTransaction();
        try {
            boolean hasWritten = false;
            for (Producers.State each : open) hasWritten |= end(partition, each);
            // A full disk rolls the markers back, so the check repeats until none is missing.
            if (hasWritten) shard.loop().at(shard.clock().nowNanos() + AGAIN_NANOS, () -> leads(partition));
            shard.writeGathered();
        } catch (RuntimeException | Error failure) {
            shard.broken(partition, failure);
        }
    }

    /// @return whether the producer's transaction lacked a marker
    private boolean end(Partition partition, Producers.State producer) {
        KeptTopic.Outcome outcome = outcome(partition, producer, beganIn(partition.log(), producer));
        if (outcome == null) return false;
        partition.append(new EndMarker(outcome.isCommitted(), Math.max(0, producer.coordinatorEpoch()))
                .batch(producer.producerId(), outcome.producerEpoch(), shard.clock().wallMs()), Origin.COORDINATOR);
        return true;
    }

    /// The leader epoch of a transaction's first record. If that record is deleted, the log's first record stands in
    /// for it, because no leader takes a record before it has written the missing markers.
    ///
    /// @return -1 if the log has no record left
    private static int beganIn(Log log, Producers.State producer) {
        long first = Math.max(producer.transactionStart(), log.earliestOffset());
        return first < log.endOffset() ? log.epochAt(first) : -1;
    }

    /// The first outcome since that leader epoch whose producer epoch is not older than the open transaction.
    private KeptTopic.Outcome outcome(Partition partition, Producers.State producer, int leaderEpoch) {
        KeptTopic.Outcome next =
                KeptTopics.outcome(shard.image(), partition.topicId(), producer.producerId(), leaderEpoch);
        boolean isOlder = next != null && next.producerEpoch() < producer.epoch();
        return isOlder ? outcome(partition, producer, next.beforeLeaderEpoch()) : next;
    }
}
