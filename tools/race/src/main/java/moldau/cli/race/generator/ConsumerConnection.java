package moldau.cli.race.generator;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.List;
import java.util.function.IntToLongFunction;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.Api;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;

/// Reads a leader's partitions in a fetch session, as Kafka's consumer does. It checks each batch's offset and
/// checksum, and does not unpack the records.
final class ConsumerConnection {
    private static final int PARTITION_BYTES = 1 << 20;
    /// The limit is below the consumer's default of 50 MB, so that the buffers fit a command's memory.
    private static final FetchRequest FETCH =
            FetchRequest.DEFAULT.withMaxWaitMs(500).withMinBytes(1).withMaxBytes(7 << 20);

    interface Reader {
        void read(int partition, Batch batch) throws IOException;
    }

    private static final class Position extends FetchSession.Member {
        long offset;
        private long askedOffset = -1;

        Position(TopicLeader leader, int partition) {
            super(leader.topic(), leader.topicId(), partition);
        }

        @Override
        protected boolean note(int bytesMax) {
            boolean hasMoved = askedOffset != offset;
            askedOffset = offset;
            return hasMoved;
        }

        @Override
        protected FetchRequest.Partition row() {
            return FetchRequest.Partition.DEFAULT.withPartition(partition()).withFetchOffset(askedOffset)
                    .withPartitionMaxBytes(PARTITION_BYTES);
        }
    }

    private final TopicLeader leader;
    private final Reader reader;
    private final List<Position> positions;
    private final FetchSession<Position> session = new FetchSession<>();
    private final Batches batches = new Batches();
    private final BrokerSocket socket;

    ConsumerConnection(Selector selector, TopicLeader leader, Reader reader) throws IOException {
        this.leader = leader;
        this.reader = reader;
        positions = leader.partitions().stream().map(each -> new Position(leader, each)).toList();
        socket = new BrokerSocket(selector, leader.endpoint(), Api.FETCH,
                leader.version(Api.FETCH, FetchRequest.VERSION_MAX), this::fetched);
    }

    /// Begins at the offset that `ofPartition` names for each partition, instead of at 0.
    void fetchFrom(IntToLongFunction ofPartition) throws IOException {
        for (Position each : positions) each.offset = ofPartition.applyAsLong(each.partition());
        fetch();
    }

    /// Sends the first fetch. Each response is followed by the next.
    void fetch() throws IOException {
        socket.send(session.request(FETCH, positions, PARTITION_BYTES));
    }

    private void fetched(WireReader body, short version) throws IOException {
        FetchResponse response = FetchResponse.read(body, version);
        socket.checkNotThrottled(response.throttleTimeMs());
        if (response.errorCode() == Errors.NONE) {
            session.answered(response);
            for (FetchResponse.Topic topic : response.responses()) {
                for (var each : topic.partitions()) take(session.member(topic, each.partitionIndex()), each);
            }
        } else if (!session.refused(response.errorCode())) {
            throw failed("failed with " + Errors.name(response.errorCode()));
        }
        fetch();
    }

    private void take(Position position, FetchResponse.Partition fetched) throws IOException {
        if (position == null) throw failed("brought partition " + fetched.partitionIndex() + " unasked");
        if (fetched.errorCode() != Errors.NONE) throw failed("failed with " + Errors.name(fetched.errorCode()));
        if (fetched.records() == null) return;
        for (batches.over(fetched.records()); batches.next(); ) {
            Batch batch = batches.batch();
            if (batch.baseOffset() != position.offset) throw failed("of " + position.offset + " brought " + batch);
            if (!batch.isIntact()) throw failed("brought a corrupt " + batch);
            position.offset = batch.nextOffset();
            reader.read(position.partition(), batch);
        }
    }

    private IOException failed(String how) {
        return new IOException("topic " + leader.topic() + " at " + leader.endpoint() + ": a fetch " + how);
    }
}
