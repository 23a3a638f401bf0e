package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.broker.connection.Request;
import moldau.broker.connection.Requester;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.MarkerSender;
import moldau.broker.partition.LeaderCheck;
import moldau.broker.partition.Partition;
import moldau.broker.partition.ResentMarkers;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Waiter;
import moldau.log.Appended;
import moldau.log.Origin;
import moldau.log.Producers;
import moldau.state.Transaction;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.EndMarker;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersRequest.Marker;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Appends transaction markers to the partitions that this broker leads, and responds when they are replicated. In
/// `__consumer_offsets`, a marker also commits or aborts the transaction's offsets.
public final class WriteTxnMarkers implements Handler {
    private final int nodeId;
    private final Shards shards;
    private final List<Local> locals;

    /// @param locals one for each shard; the list is complete before the first request
    public WriteTxnMarkers(int nodeId, Shards shards, List<Local> locals) {
        this.nodeId = nodeId;
        this.shards = shards;
        this.locals = locals;
    }

    @Override
    public void handle(Request request, Responder responder) {
        WriteTxnMarkersRequest body = Bodies.read(request, WriteTxnMarkersRequest::read);
        if (body.pause() != null && body.markers().isEmpty() && body.restores().isEmpty()) {
            PauseCommits.handle(nodeId, shards, locals, body.pause(), request,
                    paused -> responder.send(WriteTxnMarkersResponse.DEFAULT.withPaused(paused)::write));
        } else if (body.restores().isEmpty()) {
            write(body, request, answer -> responder.send(answer::write));
        } else {
            RestoredBatches.append(shards, body.restores(), request,
                    restored -> responder.send(WriteTxnMarkersResponse.DEFAULT.withRestored(restored)::write));
        }
    }

    /// Returns the sender through which one event loop's coordinators deliver markers, to this broker or to others.
    public MarkerSender.Transport transport(Brokers brokers) {
        return (broker, markers, requester, answer) -> {
            if (brokers.isSelf(broker)) write(markers, requester, answer);
            else brokers.ask(broker, markers, response -> answer.accept((WriteTxnMarkersResponse) response));
        };
    }

    /// Writes the markers. Must be called on the requester's event loop, where `answer` gets the response.
    public void write(WriteTxnMarkersRequest body, Requester requester, Consumer<WriteTxnMarkersResponse> answer) {
        Loop home = requester.loop();
        var gather = new Gather<Short>(requester, errors -> answer.accept(answer(body, errors)));
        var byShard = new LinkedHashMap<Shard, List<Row>>();
        for (Marker marker : body.markers()) {
            for (WriteTxnMarkersRequest.Topic topic : marker.topics()) {
                for (int i = 0; i < topic.partitionIndexes().size(); i++) {
                    int index = topic.partitionIndexes().get(i);
                    int epoch = i < topic.leaderEpochs().size() ? topic.leaderEpochs().get(i) : LeaderCheck.ANY_EPOCH;
                    byShard.computeIfAbsent(shards.of(Uuid.ZERO, topic.name(), index, home), _ -> new ArrayList<>())
                            .add(new Row(marker, topic, index, epoch, gather.slot()));
                }
            }
        }
        byShard.forEach((shard, rows) -> shard.run(() -> write(shard, rows, requester),
                () -> rows.forEach(each -> each.slot.put(Errors.REQUEST_TIMED_OUT))));
        gather.allAsked();
    }

    /// One marker for one partition.
    private record Row(
            Marker marker, WriteTxnMarkersRequest.Topic topic, int index, int leaderEpoch, Gather<Short>.Slot slot) {}

    /// Appends the markers and writes them out at once, because timers and other tasks expect no buffered appends.
    private void write(Shard shard, List<Row> rows, Requester requester) {
        for (Row each : rows) requester.run(() -> write(shard, each));
        shard.writeGathered();
    }

    private static WriteTxnMarkersResponse answer(WriteTxnMarkersRequest body, List<Short> errors) {
        var next = errors.iterator();
        var markers = new ArrayList<WriteTxnMarkersResponse.Marker>(body.markers().size());
        for (Marker marker : body.markers()) {
            var topics = new ArrayList<WriteTxnMarkersResponse.Topic>(marker.topics().size());
            for (WriteTxnMarkersRequest.Topic topic : marker.topics()) {
                var partitions = new ArrayList<WriteTxnMarkersResponse.Partition>();
                for (int index : topic.partitionIndexes()) {
                    partitions.add(new WriteTxnMarkersResponse.Partition(index, next.next()));
                }
                topics.add(new WriteTxnMarkersResponse.Topic(topic.name(), partitions));
            }
            markers.add(new WriteTxnMarkersResponse.Marker(marker.producerId(), topics));
        }
        return new WriteTxnMarkersResponse(markers);
    }

    private void write(Shard shard, Row row) {
        WriteTxnMarkersRequest.Topic topic = row.topic;
        Marker marker = row.marker;
        Partition partition = shard.partition(topic.name(), row.index);
        Consumer<Short> error = code -> {
            if (code == Errors.NONE) partition.resentMarkers().confirm(marker);
            row.slot.put(code);
        };
        short wrong = LeaderCheck.check(shard, partition, topic.name(), row.index, LeaderCheck.ANY_EPOCH, false);
        if (wrong == Errors.NONE && !topic.topicId().isZero() && !topic.topicId().equals(partition.topicId())) {
            // The coordinator retries until its metadata and this broker's agree on the topic's id.
            wrong = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (wrong == Errors.NONE && partition.mirror() != null) {
            // The transaction is from before a failback. The source's markers end it here, not this cluster's.
            error.accept(Errors.NONE);
            return;
        }
        if (wrong == Errors.NONE && !partition.leading().hasEnoughInSync()) wrong = Errors.NOT_ENOUGH_REPLICAS;
        if (wrong == Errors.NONE && !shard.loadProducers(partition)) wrong = Errors.KAFKA_STORAGE_ERROR;
        if (wrong != Errors.NONE) {
            error.accept(wrong);
            return;
        }
        if (partition.isRestoring() && !hasOpenTransaction(partition, marker.producerId())) {
            // The producer's records were refused. Its marker would take the offset of a record of the backup.
            error.accept(Errors.NONE);
            return;
        }
        // A marker is resent if its response was lost or late. The duplicate must not end the producer's next
        // transaction, which may have begun by now.
        if (partition.resentMarkers().isConfirmed(marker)) {
            error.accept(Errors.NONE);
            return;
        }
        if (row.leaderEpoch >= 0 && row.leaderEpoch < partition.knownEpoch()
                && hasOpenTransaction(partition, marker.producerId())) {
            // A leader in between may have confirmed it.
            error.accept(Errors.FENCED_LEADER_EPOCH);
            return;
        }
        boolean again = marker.transactionVersion() >= ResentMarkers.EPOCH_EACH_SINCE
                && partition.log().producers().epoch(marker.producerId()) == marker.producerEpoch()
                // The largest epoch has no successor, so a transaction in it ends with a marker of the same epoch.
                && !(marker.producerEpoch() == Short.MAX_VALUE && hasOpenTransaction(partition, marker.producerId()));
        // The first marker may have been lost before the followers had it. Between transactions a second does no harm.
        boolean mayBeLost = partition.log().losses().lacksBatches()
                && !hasOpenTransaction(partition, marker.producerId());
        if (again && !mayBeLost) {
            whenCommitted(partition, partition.log().endOffset(), error);
            return;
        }
        var outcome = new Outcome(partition, error);
        outcome.run(() -> append(shard, partition, marker, outcome));
    }

    /// Guards the writing of one marker, and gives its error code once.
    private static final class Outcome implements Guard, Consumer<Short> {
        private final Partition partition;
        private final Consumer<Short> error;
        private boolean isGiven;

        Outcome(Partition partition, Consumer<Short> error) {
            this.partition = partition;
            this.error = error;
        }

        @Override
        public void accept(Short code) {
            if (isGiven) return;
            isGiven = true;
            error.accept(code);
        }

        /// Fails the partition even if the marker is written, because its group coordinator may have missed the marker.
        @Override
        public void failed(Throwable failure) {
            partition.shard().broken(partition, failure);
            accept(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    private static boolean hasOpenTransaction(Partition partition, long producerId) {
        Producers producers = partition.log().producers();
        return producers.hasOpenTransaction(producerId, (short) producers.epoch(producerId));
    }

    private void append(Shard shard, Partition partition, Marker marker, Outcome error) {
        ByteBuffer batch = new EndMarker(marker.transactionResult(), marker.coordinatorEpoch())
                .batch(marker.producerId(), marker.producerEpoch(), shard.clock().wallMs());
        boolean ofOffsets = partition.name().topic().equals(CoordinatorTopics.OFFSETS);
        switch (partition.append(batch, Origin.COORDINATOR)) {
            case Appended.At at -> {
                long offset = at.lastOffset();
                locals.get(shard.loop().index()).participation().ended(
                        partition, marker.producerId(), marker.producerEpoch());
                // The group coordinator may apply only a marker that is in the log, so markers for offsets are written
                // at once.
                shard.whenWritten(() -> error.run(() -> written(partition, marker, offset, error)));
                if (ofOffsets) shard.writeGathered();
            }
            case Appended.StaleProducerEpoch _ -> error.accept(Errors.INVALID_PRODUCER_EPOCH);
            case Appended.Invalid invalid -> error.accept(
                    invalid.kind() == Appended.Invalid.Kind.COORDINATOR_FENCED
                            ? Errors.TRANSACTION_COORDINATOR_FENCED : Errors.UNKNOWN_SERVER_ERROR);
            case Appended.Refused _, Appended.Duplicate _, Appended.OriginalLost _, Appended.OutOfOrder _ ->
                    error.accept(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    private void written(Partition partition, Marker marker, long offset, Consumer<Short> error) {
        if (partition.isGone() || offset >= partition.log().endOffset()) {
            error.accept(Errors.KAFKA_STORAGE_ERROR);
            return;
        }
        if (partition.name().topic().equals(CoordinatorTopics.OFFSETS)) {
            locals.get(partition.shard().loop().index()).groups().marker(partition.name().partition(),
                    new Transaction(marker.producerId(), marker.producerEpoch()),
                    marker.transactionResult(), offset);
        }
        whenCommitted(partition, offset + 1, error);
    }

    private static void whenCommitted(Partition partition, long endOffset, Consumer<Short> error) {
        partition.whenCommitted(endOffset, new Waiter() {
            @Override
            public void committed() {
                error.accept(Errors.NONE);
            }

            @Override
            public void failed(short why) {
                error.accept(why);
            }
        });
    }
}
