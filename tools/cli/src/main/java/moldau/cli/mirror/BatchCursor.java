package moldau.cli.mirror;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.MetadataResponse;

/// Reads the batches of one partition in order, as they are stored, including markers and aborted transactions.
final class BatchCursor {
    private static final int FETCH_BYTES = 4 << 20;
    private static final short BY_NAME = 12;

    private final Admin admin;
    private final TopicPartition partition;
    private final long end;
    private final Batches batches = new Batches().over(ByteBuffer.allocate(0));
    private long next;
    private int leader = -1;

    /// Reads the batches that hold the offsets in `[from, end)`.
    BatchCursor(Admin admin, TopicPartition partition, long from, long end) {
        this.admin = admin;
        this.partition = partition;
        this.next = from;
        this.end = end;
    }

    /// @return null at the end; otherwise a batch that is valid until the next call
    /// @throws Refused with OFFSET_OUT_OF_RANGE if records are deleted meanwhile
    Batch next() {
        while (next < end) {
            if (!batches.next()) {
                batches.over(fetch());
            } else if (batches.batch().lastOffset() >= next) {
                next = batches.batch().nextOffset();
                return batches.batch().baseOffset() < end ? batches.batch() : null;
            }
        }
        return null;
    }

    private ByteBuffer fetch() {
        var row = FetchRequest.Partition.DEFAULT.withPartition(partition.partition()).withFetchOffset(next)
                .withPartitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.DEFAULT.withMinBytes(1).withMaxWaitMs(500)
                .withTopics(List.of(new FetchRequest.Topic(partition.topic(), Uuid.ZERO, List.of(row))));
        long deadlineMs = admin.links().nowMs() + admin.links().timeoutMs();
        while (true) {
            try {
                return fetchOnce(request);
            } catch (Refused | Unreachable e) {
                boolean mayPass = !(e instanceof Refused refused) || Errors.retriable(refused.code());
                if (!mayPass || admin.links().nowMs() >= deadlineMs || !admin.links().pause()) throw e;
                leader = -1;
            }
        }
    }

    private ByteBuffer fetchOnce(FetchRequest request) {
        if (leader < 0) leader = findLeader();
        var answer = (FetchResponse) admin.links().await(
                admin.links().ask(admin.links().broker(leader), request, BY_NAME));
        Refused.check(answer.errorCode(), partition.toString(), null);
        for (FetchResponse.Topic topic : answer.responses()) {
            for (FetchResponse.Partition got : topic.partitions()) {
                Refused.check(got.errorCode(), partition.toString(), null);
                if (got.records() != null && new Batches().over(got.records()).next()) return got.records();
            }
        }
        throw new Unreachable("the leader of " + partition + " returns no records from offset " + next);
    }

    private int findLeader() {
        MetadataResponse.Topic topic = admin.topic(partition.topic());
        if (topic == null) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, partition.toString(), null);
        return topic.partitions().stream().filter(each -> each.partitionIndex() == partition.partition())
                .map(MetadataResponse.Partition::leaderId).filter(id -> id >= 0).findFirst()
                .orElseThrow(() -> new Refused(Errors.LEADER_NOT_AVAILABLE, partition.toString(), null));
    }
}
