package moldau.broker.coordinator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import moldau.base.Loop;
import moldau.broker.connection.Requester;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.ResentMarkers;
import moldau.broker.partition.Shard;
import moldau.log.TopicPartition;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.state.transaction.Prepared;
import moldau.state.transaction.TransactionCoordinator;
import moldau.state.transaction.TransactionRecord;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersRequest.Marker;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Sends a transaction's markers until all its partitions have confirmed them. The coordinator then records that the
/// transaction is complete. On a shard's loop.
///
/// ```text
///   committed PREPARE ──► each partition's leader: one request at a time with all that waits
///                              │ refused, unanswered, no leader: again after a pause
///                              ▼
///                         none is missing ──► COMPLETE
/// ```
public final class MarkerSender {
    private static final long PAUSE_NANOS = 100_000_000L;
    /// The timeout for markers. Those for this broker have no connection timeout, and their result is lost if the
    /// partition is dropped.
    private static final long ANSWER_MS_MAX = 60_000;
    private static final int MARKERS_MAX = 1_000;

    private final Shard shard;
    private final Transport transport;
    private final MissedMarkers missed;
    private final GuardedJob job;
    private final Requester requester;
    private final List<Hosted<TransactionRecord, TransactionCoordinator>> followed = new ArrayList<>();
    /// The transactions whose markers are being sent, by transactional id.
    private final Map<String, PendingMarkers> open = new LinkedHashMap<>();
    private final TreeMap<Integer, BrokerQueue> queues = new TreeMap<>();
    private boolean isSendScheduled;
    /// Whether the next pass also retries the transactions whose markers were sent before.
    private boolean all;
    private Loop.Timer again;

    /// Sends markers to brokers.
    public interface Transport {
        /// @param broker may be this broker
        /// @param answer gets the response on this loop, or null if none arrives
        void tell(int broker, WriteTxnMarkersRequest markers, Requester requester,
                Consumer<WriteTxnMarkersResponse> answer);
    }

    /// One transaction and the partitions that have not confirmed its end.
    private final class PendingMarkers {
        final Hosted<TransactionRecord, TransactionCoordinator> of;
        final Prepared transaction;
        final TreeSet<TopicPartition> missing = new TreeSet<>();
        /// The missing partitions whose marker is queued or in flight, with the epoch of the leader that it is for.
        final TreeMap<TopicPartition, Integer> underWay = new TreeMap<>();
        /// The topic id for each name, from metadata in which the outcome is stored for all deleted topics of that
        /// name. A leader with newer or older metadata may have another topic by that name, and must not confirm the
        /// marker.
        final Map<String, Uuid> topicIds = new TreeMap<>();
        /// Whether a request with one of its markers has got no response.
        boolean isResent;
        boolean completing;

        PendingMarkers(Hosted<TransactionRecord, TransactionCoordinator> of, Prepared transaction) {
            this.of = of;
            this.transaction = transaction;
            for (var topic : transaction.participants()) {
                for (int each : topic.partitionIds()) missing.add(new TopicPartition(topic.topic(), each));
            }
        }

        Marker marker(List<WriteTxnMarkersRequest.Topic> topics) {
            return new Marker(transaction.value().producerId(), transaction.value().producerEpoch(),
                    transaction.committed(), topics, of.leaderEpoch(),
                    (byte) transaction.value().clientTransactionVersion())
                    .withDecisionOffset(keepsEpoch() ? transaction.offset() : -1)
                    .withIsResent(keepsEpoch() && isResent);
        }

        /// Whether the producer's next transaction can have the epoch of these markers.
        boolean keepsEpoch() {
            return transaction.value().clientTransactionVersion() < ResentMarkers.EPOCH_EACH_SINCE;
        }
    }

    /// The markers that are queued for one broker.
    private final class BrokerQueue {
        private final int broker;
        private LinkedHashMap<PendingMarkers, TreeSet<TopicPartition>> waiting = new LinkedHashMap<>();
        /// Null unless a request is under way.
        private Map<PendingMarkers, TreeSet<TopicPartition>> sent;
        private Loop.Timer timeout;

        BrokerQueue(int broker) {
            this.broker = broker;
        }

        void add(PendingMarkers pending, TopicPartition partition, int leaderEpoch) {
            pending.underWay.put(partition, leaderEpoch);
            waiting.computeIfAbsent(pending, _ -> new TreeSet<>()).add(partition);
        }

        void flush() {
            if (sent != null || waiting.isEmpty()) return;
            var now = new LinkedHashMap<PendingMarkers, TreeSet<TopicPartition>>();
            while (!waiting.isEmpty() && now.size() < MARKERS_MAX) {
                var first = waiting.pollFirstEntry();
                now.put(first.getKey(), first.getValue());
            }
            var markers = new ArrayList<Marker>(now.size());
            now.forEach((pending, partitions) -> markers.add(pending.marker(byTopic(partitions, pending))));
            sent = now;
            timeout = shard.loop().at(shard.clock().nanosIn(ANSWER_MS_MAX), job.task(() -> answered(now, null)));
            // The response may arrive during a coordinator's own append. Handling it calls the coordinator, so it is
            // deferred.
            transport.tell(broker, new WriteTxnMarkersRequest(markers), requester,
                    answer -> shard.loop().atTurnEnd(job.task(() -> answered(now, answer))));
        }

        private void answered(Map<PendingMarkers, TreeSet<TopicPartition>> asked, WriteTxnMarkersResponse answer) {
            if (asked != sent) return;
            sent = null;
            timeout.cancel();
            if (answer != null) handleResponse(asked, answer);
            else asked.keySet().forEach(pending -> pending.isResent = true);
            asked.forEach((pending, partitions) -> pending.underWay.keySet().removeAll(partitions));
            asked.keySet().forEach(MarkerSender.this::completeOrRetry);
            flush();
        }

        private void handleResponse(
                Map<PendingMarkers, TreeSet<TopicPartition>> asked, WriteTxnMarkersResponse answer) {
            for (var marker : answer.markers()) {
                for (PendingMarkers each : asked.keySet()) {
                    if (each.transaction.value().producerId() != marker.producerId()) continue;
                    for (var topic : marker.topics()) {
                        for (var partition : topic.partitions()) {
                            if (isOver(partition.errorCode())) {
                                each.missing.remove(new TopicPartition(topic.name(), partition.partitionIndex()));
                            }
                        }
                    }
                }
            }
        }
    }

    MarkerSender(Shard shard, Transport transport, MissedMarkers missed) {
        this.missed = missed;
        this.shard = shard;
        this.transport = transport;
        this.job = new GuardedJob(shard, "sending of transaction markers", this::forget, this::sendPending);
        this.requester = Requester.on(shard.loop(), job);
    }

    /// Discards all state after a bug. The coordinators know the incomplete transactions, so their markers are sent
    /// again.
    private void forget() {
        open.clear();
        for (BrokerQueue each : queues.values()) each.sent = null;
        queues.clear();
        missed.forgetRequest();
    }

    /// Whether the marker needs no retry. INVALID_PRODUCER_EPOCH means that the partition has a newer epoch, so the
    /// transaction has already ended there.
    private static boolean isOver(short error) {
        return error == Errors.NONE || error == Errors.INVALID_PRODUCER_EPOCH;
    }

    private static List<WriteTxnMarkersRequest.Topic> byTopic(
            TreeSet<TopicPartition> partitions, PendingMarkers pending) {
        var byTopic = new TreeMap<String, List<Integer>>();
        for (TopicPartition each : partitions) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        }
        var topics = new ArrayList<WriteTxnMarkersRequest.Topic>(byTopic.size());
        byTopic.forEach((topic, of) -> topics.add(new WriteTxnMarkersRequest.Topic(topic, of,
                pending.topicIds.get(topic), pending.keepsEpoch() ? leaderEpochs(topic, of, pending) : List.of())));
        return topics;
    }

    private static List<Integer> leaderEpochs(String topic, List<Integer> indexes, PendingMarkers pending) {
        return indexes.stream().map(index -> pending.underWay.get(new TopicPartition(topic, index))).toList();
    }

    /// Starts sending the markers of this coordinator's prepared transactions, including those that it loads from its
    /// log.
    void follow(Hosted<TransactionRecord, TransactionCoordinator> hosted) {
        followed.add(hosted);
        hosted.afterCommit(this::scheduleSend);
    }

    /// Retries pending markers after a metadata change, because leaders may have moved.
    void applied() {
        if (open.isEmpty()) return;
        all = true;
        scheduleSend();
    }

    private void scheduleSend() {
        if (isSendScheduled) return;
        isSendScheduled = true;
        shard.loop().atTurnEnd(() -> {
            isSendScheduled = false;
            job.run(this::sendPending);
        });
    }

    private void sendPending() {
        if (job.isPaused()) return;
        followed.removeIf(Hosted::isEnded);
        open.values().removeIf(each -> each.of.isEnded());
        if (all) for (PendingMarkers each : List.copyOf(open.values())) send(each);
        all = false;
        for (var hosted : followed) {
            if (hosted.isActive()) begin(hosted);
        }
        queues.values().forEach(BrokerQueue::flush);
    }

    private void begin(Hosted<TransactionRecord, TransactionCoordinator> hosted) {
        long committedEnd = hosted.committedEnd();
        var begun = new ArrayList<PendingMarkers>();
        for (Prepared each : hosted.machine().prepared()) {
            if (each.offset() >= committedEnd) break;
            PendingMarkers known = open.get(each.transactionalId());
            if (known != null && known.transaction == each) continue;
            var pending = new PendingMarkers(hosted, each);
            open.put(each.transactionalId(), pending);
            begun.add(pending);
        }
        begun.forEach(this::send);
    }

    private void send(PendingMarkers pending) {
        if (!missed.areStored(pending.transaction)) {
            scheduleRetry();
            return;
        }
        for (TopicPartition each : List.copyOf(pending.missing)) {
            if (pending.underWay.containsKey(each)) continue;
            TopicImage topic = shard.image().topic(each.topic());
            PartitionImage partition = topic == null ? null : topic.partition(each.partition());
            if (partition != null) pending.topicIds.put(topic.name(), topic.id());
            // The topic is deleted. If it comes back, its leaders find the stored outcome.
            if (partition == null) {
                pending.missing.remove(each);
            } else if (partition.hasLeader()) {
                queues.computeIfAbsent(partition.leader(), BrokerQueue::new)
                        .add(pending, each, partition.leaderEpoch());
            } else {
                scheduleRetry();
            }
        }
        if (pending.missing.isEmpty()) complete(pending);
    }

    private void completeOrRetry(PendingMarkers pending) {
        if (pending.missing.isEmpty()) complete(pending);
        else if (pending.underWay.isEmpty()) scheduleRetry();
    }

    private void scheduleRetry() {
        if (again != null) return;
        again = shard.loop().at(shard.clock().nowNanos() + PAUSE_NANOS, () -> {
            again = null;
            all = true;
            job.run(this::sendPending);
        });
    }

    private void complete(PendingMarkers pending) {
        if (pending.completing || pending.of.isEnded()) return;
        pending.completing = true;
        pending.of.ask(new Reply<Boolean>() {
            @Override
            public void answer(Boolean news) {
                open.remove(pending.transaction.transactionalId(), pending);
            }

            @Override
            public void refused(Refusal why) {
                pending.completing = false;
                scheduleRetry();
            }
        }, machine -> _ -> {
            machine.calendar(shard.clock().nowMs(), shard.clock().wallMs());
            return machine.completed(pending.transaction);
        });
    }
}
