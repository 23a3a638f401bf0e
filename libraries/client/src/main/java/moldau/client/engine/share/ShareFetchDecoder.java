package moldau.client.engine.share;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.common.TopicIdPartition;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;
import moldau.wire.message.ShareFetchResponse;
import moldau.wire.message.ShareFetchResponse.Acquired;

/// Decodes one partition of a ShareFetch response into [InFlightBatch]es. Record batches arrive whole, so records that
/// were not acquired are skipped, and acquired offsets without a record become gaps. Unreadable records get a separate
/// [InFlightBatch], in offset order. This class throws nothing: that would end a poll that holds records of other
/// partitions, and the next poll would accept those unseen.
final class ShareFetchDecoder<R> {
    final TopicIdPartition partition;
    final int broker;
    private final ByteBuffer bytes;
    private final DeliveryShape<R> shape;
    private final boolean checksCrcs;
    private final List<InFlightBatch<R>> inFlightBatches = new ArrayList<>();
    private final ArrayDeque<Acquired> acquired;
    private InFlightBatch<R> current;
    /// The offset before which all acquired offsets have been added to an [InFlightBatch].
    private long next;
    private long bytesLeft;

    ShareFetchDecoder(TopicIdPartition partition, int broker, ShareFetchResponse.Partition fetched,
            DeliveryShape<R> shape, boolean checksCrcs) {
        this.bytes = fetched.records();
        this.partition = partition;
        this.broker = broker;
        this.shape = shape;
        this.checksCrcs = checksCrcs;
        this.acquired = new ArrayDeque<>(
                fetched.acquiredRecords().stream().sorted(Comparator.comparingLong(Acquired::firstOffset)).toList());
        this.current = new InFlightBatch<>(partition, broker);
    }

    /// Decodes the next records, up to the one that reaches `bytesMax`. A batch that was left in its middle is read
    /// from its start again, so that no decompressor stays open between polls.
    List<InFlightBatch<R>> decode(long bytesMax) {
        assert bytesMax > 0 : bytesMax;
        bytesLeft = bytesMax;
        unpack();
        close();
        List<InFlightBatch<R>> decoded = List.copyOf(inFlightBatches);
        inFlightBatches.clear();
        return decoded;
    }

    /// How much of its limit the last [#decode] has left; negative if its last record went beyond it.
    long bytesLeft() {
        return bytesLeft;
    }

    /// Whether the last [#decode] has reached the end.
    boolean isDone() {
        return bytesLeft > 0 || acquired.isEmpty() || next > acquired.getLast().lastOffset();
    }

    private void unpack() {
        try (var records = shape.needsContent() ? new Records() : Records.withinHeap()) {
            for (var batches = new Batches().over(bytes); batches.next(); ) {
                unpack(batches.batch(), records);
                if (bytesLeft <= 0) return;
            }
            acknowledgeUpTo(Long.MAX_VALUE - 1, InFlightBatch.GAP);
        } catch (Malformed malformed) {
            // The batches after the damage cannot be found, so their records are released for another delivery.
            fail(Long.MAX_VALUE - 1, InFlightBatch.RELEASE, damaged(malformed.getMessage()));
        }
    }

    private void unpack(Batch batch, Records records) {
        if (batch.isControl() || acquired.isEmpty()
                || batch.lastOffset() < Math.max(next, acquired.peek().firstOffset())) {
            return;
        }
        if (!batch.isLegacy()) acknowledgeUpTo(batch.baseOffset() - 1, InFlightBatch.GAP);
        try {
            if (checksCrcs && !batch.isIntact()) throw new Malformed("its checksum is wrong");
            records.over(batch);
            while (bytesLeft > 0 && (shape.needsContent() ? records.next() : records.pass())) take(batch, records);
        } catch (TooLargeToUnpack large) {
            fail(batch.lastOffset(), InFlightBatch.RELEASE,
                    new Refused(Errors.MESSAGE_TOO_LARGE, partition.topicPartition().toString(), large.getMessage()));
        } catch (Malformed malformed) {
            fail(batch.lastOffset(), InFlightBatch.REJECT, damaged(malformed.getMessage()));
        } catch (RuntimeException | Error ours) {
            // This process lacks the codec or the heap. The batch is sound, so another member may read it.
            fail(batch.lastOffset(), InFlightBatch.RELEASE, ours);
        }
    }

    private void take(Batch batch, Records at) {
        long offset = at.offset();
        acknowledgeUpTo(offset - 1, InFlightBatch.GAP);
        if (offset < next || acquired.isEmpty() || offset < acquired.peek().firstOffset()) return;
        bytesLeft -= at.size();
        try {
            current.add(offset, shape.of(partition.topicPartition(), batch, at, acquired.peek().deliveryCount()));
            next = offset + 1;
        } catch (Malformed malformed) {
            throw malformed;
        } catch (RuntimeException | Error unreadable) {
            fail(offset, InFlightBatch.RELEASE, unreadable);
        }
    }

    /// Acknowledges with `type` the acquired offsets up to `last` that are not in an [InFlightBatch] yet.
    private void acknowledgeUpTo(long last, byte type) {
        while (!acquired.isEmpty() && acquired.peek().firstOffset() <= last) {
            long first = Math.max(next, acquired.peek().firstOffset());
            long until = Math.min(last, acquired.peek().lastOffset());
            if (first <= until) current.add(first, until, type);
            next = Math.max(next, until + 1);
            if (acquired.peek().lastOffset() > last) return;
            acquired.poll();
        }
    }

    private void fail(long last, byte type, Throwable why) {
        close();
        acknowledgeUpTo(last, type);
        current.fail(why);
        close();
    }

    private void close() {
        if (!current.isEmpty()) inFlightBatches.add(current);
        current = new InFlightBatch<>(partition, broker);
    }

    private Refused damaged(String why) {
        return new Refused(Errors.CORRUPT_MESSAGE, partition.topicPartition().toString(),
                "the batch at or after offset " + next + " is corrupt: " + why);
    }
}
