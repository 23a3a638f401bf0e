package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import moldau.base.Buffers;
import moldau.base.fault.Malformed;
import moldau.broker.config.TopicSettings;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;
import moldau.wire.batch.Rules;
import moldau.wire.batch.SchemaMark;
import moldau.wire.batch.TooLargeToUnpack;
import moldau.wire.batch.Validated;
import moldau.wire.batch.Validation;

/// Rejects records without a registered schema in topics that require one. Another node may just have registered an id,
/// so a batch with an unknown id waits until this node has caught up with the registry. Later batches of its partition
/// wait behind it. Runs on the shard's event loop.
final class SchemaGate {
    private record Held(Producing.Part part, Buffers.Lease copy, Consumer<ByteBuffer> append) {}

    private final Shard shard;
    private final SchemaIds ids;
    /// The batches that wait for the registry. Only the buffer pool limits their number.
    private final Map<Partition, ArrayDeque<Held>> held = new HashMap<>();
    /// Null until the first batch is checked.
    private Records records;

    SchemaGate(Shard shard, SchemaIds ids) {
        this.shard = shard;
        this.ids = ids;
    }

    boolean guards(Partition partition) {
        return !partition.rules().schemaRequired().isEmpty() || !held.isEmpty() && held.containsKey(partition);
    }

    /// @param append is given the batch, now or later, unless the part is refused
    void admit(Producing.Part part, Partition partition, ByteBuffer batch, Consumer<ByteBuffer> append) {
        boolean isFirst = !held.containsKey(partition);
        if (isFirst && refusal(partition, batch) == null) {
            append.accept(batch);
            return;
        }
        Buffers.Lease copy = shard.loop().buffers().acquire(Math.max(1, batch.remaining()));
        if (copy == null) {
            part.refuse(Errors.REQUEST_TIMED_OUT, "no memory left for the batch");
            return;
        }
        copy.bytes().put(batch.duplicate()).flip();
        held.computeIfAbsent(partition, _ -> new ArrayDeque<>()).add(new Held(part, copy, append));
        if (isFirst) catchUp(partition);
    }

    private void catchUp(Partition partition) {
        int earlier = held.get(partition).size();
        ids.catchUp().whenComplete((_, failure) -> shard.loop().insist(() -> release(partition, earlier,
                failure instanceof CompletionException ? failure.getCause() : failure)));
    }

    /// @param earlier how many batches arrived before the registry was read; only these can be rejected for an unknown
    ///     id
    /// @param failure why the registry could not be read, or null
    private void release(Partition partition, int earlier, Throwable failure) {
        ArrayDeque<Held> queue = held.get(partition);
        for (int i = 0; !queue.isEmpty(); i++) {
            Validated.Rejected no;
            try {
                no = refusal(partition, queue.peek().copy.bytes());
            } catch (RuntimeException | Error bug) {
                queue.peek().part.failed(bug);
                queue.poll().copy.release();
                continue;
            }
            if (no != null && i >= earlier) {
                catchUp(partition);
                return;
            }
            Held next = queue.poll();
            if (no == null) {
                next.part.guard().run(() -> next.append.accept(next.copy.bytes()));
                shard.writeGathered();
            } else if (failure != null) {
                next.part.refuse(Errors.REQUEST_TIMED_OUT,
                        "the schema registry cannot be read: " + failure.getMessage());
            } else {
                next.part.reject(no);
                shard.traffic().refused(partition.name().topic(), 0);
            }
            next.copy.release();
        }
        held.remove(partition);
    }

    /// Returns the batch's rejection, or null if it passes. A corrupt batch passes, because validation reports that
    /// better.
    private Validated.Rejected refusal(Partition partition, ByteBuffer sent) {
        var errors = new ArrayList<Validated.RecordError>();
        try {
            Batches batches = new Batches().over(sent);
            if (!batches.next() || batches.batch().isLegacy() || !batches.batch().isIntact()) return null;
            if (records == null) records = Records.withinHeap();
            records.over(batches.batch(), Rules.UNPACKED_BYTES_MAX);
            for (int index = 0; errors.size() < Validation.RECORD_ERRORS_MAX && records.next(); index++) {
                String fault = fault(partition.rules().schemaRequired());
                if (fault != null) errors.add(new Validated.RecordError(index, fault));
            }
        } catch (TooLargeToUnpack e) {
            return new Validated.Rejected(Errors.MESSAGE_TOO_LARGE, e.getMessage(), List.of());
        } catch (Malformed e) {
            return new Validated.Rejected(Errors.INVALID_RECORD, e.getMessage(), List.of());
        } finally {
            if (records != null) records.release();
        }
        return errors.isEmpty() ? null : new Validated.Rejected(Errors.INVALID_RECORD, "record "
                + errors.getFirst().index() + " of the batch: " + errors.getFirst().message(), errors);
    }

    /// Returns the schema error of the current record, or null. A null key or value needs no schema.
    private String fault(List<SchemaMark> required) {
        List<Header> headers = records.headerCount() == 0 ? List.of() : records.headers();
        for (SchemaMark each : required) {
            ByteBuffer bytes = each == SchemaMark.KEY ? records.key() : records.value();
            if (bytes == null) continue;
            ByteBuffer header = each.inHeader(headers);
            UUID guid = header == null ? null : SchemaMark.guid(header);
            int id = guid != null ? SchemaMark.NONE : each.read(header == null ? bytes : header, headers);
            if (guid != null ? ids.has(guid) : id != SchemaMark.NONE && ids.has(id)) continue;
            String named = guid == null && id == SchemaMark.NONE ? "no schema id"
                    : "the schema id " + (guid == null ? id : guid) + ", which is not in the registry";
            return "its " + each + " has " + named + " (" + TopicSettings.MOLDAU_SCHEMA_REQUIRED.key() + ")";
        }
        return null;
    }
}
