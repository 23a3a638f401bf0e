package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.connection.Bill;
import moldau.broker.connection.Request;
import moldau.broker.partition.Shard;
import moldau.wire.Errors;

/// Carries produced batches between one event loop and the others.
///
/// All batches that a turn has read for another loop travel in one message, and that loop writes them together, once
/// for each partition. The requests that this completes return in one message too. A batch stays in the buffer that it
/// was read into, which both loops hold until the batch is written. Only the batches of small requests are copied.
final class Handover {
    /// Small batches are copied side by side into buffers of this size.
    private static final int COPIES_BYTES = 16 << 10;

    /// While memory is used up, a batch up to this size is copied to the heap. Larger requests wait to be read.
    private static final int HEAP_BYTES_MAX = 512;

    private final Shard shard;
    private final Appends appends;
    private final Handover[] all;
    private final Outbox<Batch> batches;
    private final Outbox<Task> results;

    /// Null until a batch is copied in this turn.
    private Buffers.Lease copies;

    /// @param lease holds `records`; null if they are on the heap
    /// @param bill null without a quota
    private record Batch(Producing.Part part, ByteBuffer records, Buffers.Lease lease, Bill bill) {
        void release() {
            if (lease != null) lease.release();
        }
    }

    /// @param all the handovers of all loops, by their index
    Handover(Shard shard, Appends appends, Handover[] all) {
        this.shard = shard;
        this.appends = appends;
        this.all = all;
        this.batches = new Outbox<>(shard.loop(), all.length, this::post);
        this.results = new Outbox<>(shard.loop(), all.length,
                (home, tasks) -> home.insist(() -> tasks.forEach(Task::run)));
    }

    /// Has `owner` append a batch of the request that is being handled on this loop.
    void append(Shard owner, Producing.Part part, ByteBuffer records, Request request) {
        if (owner == shard) {
            appends.append(part, part.topic(), records);
            return;
        }
        Buffers.Lease frame = request.client().shareFrame();
        Batch batch = frame != null ? new Batch(part, records, frame, request.bill())
                : copy(part, records, request.bill());
        if (batch == null) {
            part.refuse(Errors.REQUEST_TIMED_OUT, "no memory left for the batch");
            return;
        }
        part.returnsThrough(all[owner.loop().index()].results);
        batches.add(owner.loop(), batch);
    }

    /// @return null if there is no memory for the copy
    private Batch copy(Producing.Part part, ByteBuffer records, Bill bill) {
        int size = records.remaining();
        if (copies == null || copies.bytes().remaining() < size) {
            if (copies == null) shard.loop().atTurnEnd(this::releaseCopies);
            releaseCopies();
            copies = shard.loop().buffers().acquire(Math.max(size, COPIES_BYTES));
        }
        if (copies == null) {
            return size > HEAP_BYTES_MAX ? null
                    : new Batch(part, ByteBuffer.allocate(size).put(records).flip(), null, bill);
        }
        ByteBuffer into = copies.bytes();
        ByteBuffer copy = into.slice(into.position(), size);
        into.put(records);
        return new Batch(part, copy, copies.share(), bill);
    }

    private void releaseCopies() {
        if (copies != null) copies.release();
        copies = null;
    }

    /// Sends batches to their event loop, or fails them if its mailbox is full. [Loop#insist] is not used, because it
    /// may reorder tasks.
    private void post(Loop owner, List<Batch> parcel) {
        if (owner.post(() -> all[owner.index()].write(parcel))) return;
        for (Batch each : parcel) {
            each.release();
            each.part.refuse(Errors.REQUEST_TIMED_OUT, "the partition's event loop is overloaded");
        }
    }

    private void write(List<Batch> parcel) {
        boolean isBilled = false;
        for (Batch each : parcel) {
            long beganNanos = each.bill == null ? 0 : shard.clock().nowNanos();
            try {
                appends.append(each.part, each.part.topic(), each.records);
            } catch (RuntimeException | Error bug) {
                each.part.failed(bug);
            }
            if (each.bill != null) each.bill.worked(shard.clock().nowNanos() - beganNanos);
            isBilled |= each.bill != null;
        }
        long beganNanos = isBilled ? shard.clock().nowNanos() : 0;
        shard.writeGathered();
        if (isBilled) bill(parcel, shard.clock().nowNanos() - beganNanos);
        parcel.forEach(Batch::release);
    }

    /// Divides the time of the common write among the batches, by their size.
    private static void bill(List<Batch> parcel, long nanos) {
        double bytes = 0;
        for (Batch each : parcel) bytes += each.records.capacity();
        for (Batch each : parcel) {
            if (each.bill != null) each.bill.worked((long) (nanos * (each.records.capacity() / Math.max(1, bytes))));
        }
    }
}
