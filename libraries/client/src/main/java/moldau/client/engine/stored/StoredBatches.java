package moldau.client.engine.stored;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;

/// Reads the batches of one partition as they are stored: still compressed, and with the transaction markers and
/// aborted batches that a consumer hides. It fetches as a consumer does, so it ends at the high watermark, and ACLs and
/// quotas apply. It opens no fetch session. Every method blocks. For one thread.
public final class StoredBatches {
    private static final int FETCH_BYTES = 2 << 20;
    private static final int FETCH_WAIT_MS = 500;
    /// The last version of Fetch that names a topic by its name.
    private static final short BY_NAME = 12;

    private final Links links;
    private final PartitionLeader leader;
    private final TopicPartition partition;
    private final Uuid topicId;

    /// @param bytes batches in order. The first may begin before the offset that was asked for, and the last may be cut
    ///     off.
    /// @param logState how far the log is compacted, if the broker is Moldau's
    public record Fetched(ByteBuffer bytes, long highWatermark, FetchResponse.LogState logState) {
        public Fetched(ByteBuffer bytes, long highWatermark) {
            this(bytes, highWatermark, FetchResponse.LogState.DEFAULT);
        }

        public Batches batches() {
            return new Batches().over(bytes);
        }

        /// Whether a whole batch ends at this offset or after it.
        public boolean reaches(long offset) {
            for (Batches all = batches(); all.next();) if (all.batch().lastOffset() >= offset) return true;
            return false;
        }
    }

    /// The cause of an [Unreachable] if the broker has responded, but without the records.
    public static final class Withheld extends Exception {
        private static final long serialVersionUID = 1;
    }

    /// @param topicId [Uuid#ZERO] for whichever topic has the name, as on brokers that know no topic ids
    public StoredBatches(ClusterAdmin admin, TopicPartition partition, Uuid topicId) {
        this.links = admin.links();
        this.leader = new PartitionLeader(admin, partition, topicId);
        this.partition = partition;
        this.topicId = topicId;
    }

    /// Returns at least one whole batch that reaches `offset`, which has to be below the high watermark. It follows
    /// leader changes, and retries until the client's API timeout.
    ///
    /// @throws Refused with `OFFSET_OUT_OF_RANGE` if the records were deleted
    /// @throws PartitionLeader.TopicGone if the topic with the given id was deleted
    public Fetched fetch(long offset) {
        return leader.ask(at -> {
            Fetched fetched = fetch(at, offset, FETCH_WAIT_MS, links.requestTimeoutMs());
            if (fetched != null && fetched.reaches(offset)) return fetched;
            throw withheld(offset);
        });
    }

    /// Asks one broker once, and returns what it has now, which is nothing only at the high watermark.
    ///
    /// @throws Unreachable if the broker is silent, or holds the records back because of a quota
    public Fetched fetchOnce(int broker, long offset, long timeoutMs) {
        return fetchFrom(broker, offset, timeoutMs, 1);
    }

    /// As [#fetchOnce], but repeats a fetch that a quota has left empty. The connection waits out the throttle time
    /// before it sends the next request.
    public Fetched fetchFrom(int broker, long offset, long timeoutMs, int attempts) {
        for (int attempt = 0; attempt < attempts; attempt++) {
            Fetched fetched = fetch(links.broker(broker), offset, 0, timeoutMs);
            if (fetched != null && (offset >= fetched.highWatermark || fetched.reaches(offset))) return fetched;
        }
        throw withheld(offset);
    }

    private Unreachable withheld(long offset) {
        var failure = new Unreachable("the leader of " + partition + " returns no records from offset " + offset);
        failure.initCause(new Withheld());
        return failure;
    }

    /// @return null if the response lacks the partition
    private Fetched fetch(Endpoint at, long offset, int waitMs, long timeoutMs) {
        var wanted = FetchRequest.Partition.DEFAULT.withPartition(partition.partition()).withFetchOffset(offset)
                .withPartitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.DEFAULT.withMaxWaitMs(waitMs).withMinBytes(1).withMaxBytes(FETCH_BYTES)
                .withWantsLogState(true)
                .withTopics(List.of(new FetchRequest.Topic(partition.topic(), topicId, List.of(wanted))));
        short versionMax = topicId.equals(Uuid.ZERO) ? BY_NAME : Short.MAX_VALUE;
        var response = (FetchResponse) links.await(links.ask(at, request, versionMax, timeoutMs));
        Refused.check(response.errorCode(), "partition " + partition, null);
        // Apache Kafka gives a client that is over its quota no topics at all.
        FetchResponse.Partition found = response.responses().stream().flatMap(each -> each.partitions().stream())
                .findFirst().orElse(null);
        if (found == null) return null;
        Refused.check(found.errorCode(), "partition " + partition, null);
        return new Fetched(found.records() == null ? ByteBuffer.allocate(0) : found.records(), found.highWatermark(),
                found.logState());
    }

    /// Gives the batches that hold the offsets in `[from, end)` one by one, and then null. Each batch is valid until
    /// the next is asked for.
    public Supplier<Batch> between(long from, long end) {
        return between(from, end, ByteBuffer.allocate(0));
    }

    /// As above, for a caller that has already fetched from `from` on.
    public Supplier<Batch> between(long from, long end, ByteBuffer fetched) {
        return new Supplier<>() {
            private Batches batches = new Batches().over(fetched);
            private long next = from;

            @Override
            public Batch get() {
                while (next < end) {
                    if (!batches.next()) {
                        batches = fetch(next).batches();
                    } else if (batches.batch().lastOffset() >= next) {
                        next = batches.batch().nextOffset();
                        return next <= end || batches.batch().firstOffset(from) < end ? batches.batch() : null;
                    }
                }
                return null;
            }
        };
    }
}
