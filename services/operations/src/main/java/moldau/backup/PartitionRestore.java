package moldau.backup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.PartitionLeader;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Compression;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Head;
import moldau.wire.batch.Record;
import moldau.wire.batch.Records;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Sends the batches of one partition to its leader, which appends them at their offsets. Sending a batch twice
/// changes nothing, so an interrupted restore can be run again.
final class PartitionRestore {
    static final int REQUEST_BYTES = 2 << 20;
    /// Every cluster gives out producer ids from 0, and a new producer with the id of a restored one would have its
    /// first batches dropped as duplicates. So restored ids move to a range that no cluster reaches. Ids that an
    /// earlier restore has moved move again, and stay apart from the others.
    private static final long PRODUCER_ID_SHIFT = 1L << 48;

    private final BackupStore store;
    private final ClusterAdmin admin;
    private final PartitionLeader leader;
    private final TopicPartition name;
    private final Uuid topicId;
    private final Partition partition;
    private final long untilMs;
    private final long earlierEnd;
    private final TimedRecords timed;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    /// The start of a batch that was split at the end of the last chunk read from a file.
    private ByteBuffer rest = ByteBuffer.allocate(0);
    /// The offset after the last batch that was read, and the end that the leader has confirmed.
    private long position;
    private long confirmed;
    private long end;
    private long oldestMs = Long.MAX_VALUE;
    /// The offset after the last batch that was looked at, also beyond the end.
    private long seen;
    private long earlyRecordsLeftOut;
    /// The epoch of each producer that has a transaction open at `position`.
    private final Map<Long, Short> openTransactions = new TreeMap<>();
    private boolean followsDamage;
    /// The leader epoch of the batch before `position`, as it was backed up.
    private int lastEpoch = Batch.NO_LEADER_EPOCH;
    private boolean isTruncated;

    /// @param end without the markers of the aborted transactions
    /// @param oldestMs the timestamp of the oldest batch
    /// @param earlyRecordsLeftOut at least so many records after the end have timestamps before the point in time
    /// @param isTruncated whether the later of two backups has other records, so that only the earlier one is restored
    record Result(long end, int abortedTransactions, long oldestMs, long earlyRecordsLeftOut, boolean isTruncated,
            TimedRecords timed) {}

    /// @param earlierEnd below this offset, no timestamp ends the partition
    PartitionRestore(BackupStore store, ClusterAdmin admin, TopicPartition name, Uuid topicId, Partition partition,
            long untilMs, long earlierEnd) {
        this.store = store;
        this.admin = admin;
        this.leader = new PartitionLeader(admin, name, topicId);
        this.name = name;
        this.topicId = topicId;
        this.partition = partition;
        this.untilMs = untilMs;
        this.earlierEnd = earlierEnd;
        this.timed = new TimedRecords(Math.max(earlierEnd, partition.start()));
        this.position = partition.start();
        this.end = partition.end();
    }

    /// @param damaged files whose offsets stay without records
    /// @param progress gets the number of bytes that were read
    Result run(Set<RecordFile> damaged, LongConsumer progress) {
        send();
        read(damaged, progress);
        return finish(ask(lastRequest()));
    }

    /// Reads the files, and sends all but what fits into [#lastRequest].
    void read(Set<RecordFile> damaged, LongConsumer progress) {
        for (RecordFile file : partition.files()) {
            if (damaged.contains(file)) followsDamage = true;
            else store.read(file, piece -> take(file, piece));
            progress.accept(file.bytes());
        }
        // If the last offsets have no records, an empty batch advances the log to its end offset.
        if (end > 0 && (position < end || end == partition.start())) add(empty(end - 1));
        assert position <= end && end <= partition.end() : name + " is at " + position + " of " + end;
    }

    WriteTxnMarkersRequest.Restore lastRequest() {
        return request(true);
    }

    /// @param answer to [#lastRequest]
    Result finish(WriteTxnMarkersResponse.Restored answer) {
        confirm(answer);
        if (confirmed < end) {
            throw BackupFailure.refused(name + " ends at offset " + confirmed + " instead of " + end
                    + ". Run the restore again");
        }
        timed.endsAt(end, partition.end());
        return new Result(end, answer.abortedTransactions(), oldestMs, earlyRecordsLeftOut, isTruncated, timed);
    }

    /// Appends a batch that is not from the backup, after all that is restored.
    void append(Batch batch) {
        send();
        batch.patchBaseOffset(confirmed);
        end = batch.nextOffset();
        add(batch);
        send();
    }

    private void take(RecordFile file, ByteBuffer piece) {
        ByteBuffer bytes = !rest.hasRemaining() ? piece
                : ByteBuffer.allocate(rest.remaining() + piece.remaining()).put(rest).put(piece).flip();
        try {
            Batches batches = new Batches().over(bytes);
            while (batches.next()) {
                Batch batch = batches.batch();
                if (position < end && end == partition.end()) take(batch);
                else if (batch.baseOffset() >= Math.max(seen, end)) leaveOut(batch);
                seen = Math.max(seen, batch.nextOffset());
            }
            rest = bytes.slice(batches.position(), bytes.limit() - batches.position());
        } catch (Malformed e) {
            throw BackupFailure.damaged(store.nameOf(file.key()), "is corrupt: " + e.getMessage());
        }
    }

    private void leaveOut(Batch batch) {
        if (isTruncated || batch.isControl()) return;
        if (batch.maxTimestamp() <= untilMs) earlyRecordsLeftOut += batch.wrapsMessages() ? 1 : batch.recordCount();
    }

    private void take(Batch batch) {
        assert position < end : name + " reads on at " + position + ", and ends at " + end;
        if (differsFromTheLast(batch)) {
            isTruncated = true;
            end = position;
        }
        if (isTruncated || batch.lastOffset() < position) return;
        if (!batch.isIntact()) throw new Malformed("the batch at offset " + batch.baseOffset() + " fails its checksum");
        if (followsDamage && !abortOpenTransactions(batch)) return;
        if (batch.maxTimestamp() > untilMs && batch.lastOffset() >= earlierEnd && cut(batch)) return;
        if (batch.maxTimestamp() >= 0) oldestMs = Math.min(oldestMs, batch.maxTimestamp());
        position = batch.nextOffset();
        lastEpoch = batch.leaderEpoch();
        if (batch.isTransactional() && batch.isControl()) openTransactions.remove(batch.producerId());
        else if (batch.isTransactional()) openTransactions.put(batch.producerId(), batch.producerEpoch());
        add(batch);
    }

    /// Whether this batch covers the last restored offset with another leader epoch. That happens after a failback or
    /// an unclean election, and joining the two backups would make a log that never existed.
    private boolean differsFromTheLast(Batch batch) {
        boolean hasLastOffset = batch.baseOffset() < position && batch.nextOffset() >= position;
        return hasLastOffset && !followsDamage && lastEpoch >= 0 && batch.leaderEpoch() != lastEpoch;
    }

    /// The marker that aborted a transaction may be in the damaged file. The producer's next commit would then show the
    /// aborted records, so each open transaction gets a marker at one of the lost offsets.
    ///
    /// @param next the first batch after the damaged file
    /// @return false if the markers need the offsets of `next` too
    private boolean abortOpenTransactions(Batch next) {
        if (next.baseOffset() > position) {
            openTransactions.forEach((producerId, epoch) -> {
                if (position == end) return;
                Batch marker = new Batch().wrap(new EndMarker(false, 0).batch(producerId, epoch, next.maxTimestamp()));
                marker.patchBaseOffset(position++);
                add(marker);
            });
            openTransactions.clear();
        }
        followsDamage = next.baseOffset() < position && position > partition.start();
        return !followsDamage;
    }

    /// Ends the partition before the first record that is too late, and keeps the records of the batch before it.
    ///
    /// @return false if the batch has no such record
    private boolean cut(Batch batch) {
        try (var records = new Records(); var builder = new BatchBuilder()) {
            Head head = Head.of(batch, Compression.NONE).withBaseOffset(records.over(batch).baseOffset());
            builder.begin(head.baseOffset());
            while (records.next()) {
                if (records.offset() < position) continue;
                if (records.timestamp() <= untilMs || records.offset() < earlierEnd) {
                    Record it = records.record();
                    builder.appendAt(it.offset(), it.timestamp(), it.key(), it.value(), it.headers());
                    continue;
                }
                end = records.offset();
                assert end >= position : name + " is cut at " + end + ", below what was sent";
                if (builder.count() > 0) {
                    add(new Batch().wrap(builder.build(head, end - 1)));
                    position = end;
                }
                while (records.next()) if (records.timestamp() <= untilMs) earlyRecordsLeftOut++;
                return true;
            }
            return false;
        }
    }

    private static Batch empty(long offset) {
        try (var builder = new BatchBuilder()) {
            return new Batch().wrap(builder.begin(offset).build(Head.DEFAULT.withBaseOffset(offset), offset));
        }
    }

    private void add(Batch batch) {
        assert batch.lastOffset() < end : name + " gets " + batch + ", and ends at " + end;
        timed.restored(batch);
        if (batch.lastOffset() < confirmed) return;
        if (!batch.isLegacy() && batch.hasProducerId()) {
            batch.patchProducer(batch.producerId() + PRODUCER_ID_SHIFT, batch.producerEpoch(), batch.baseSequence());
        }
        if (unsent.size() > 0 && unsent.size() + batch.size() > REQUEST_BYTES) send();
        unsent.write(batch.buffer().array(), batch.buffer().arrayOffset() + batch.position(), batch.size());
    }

    private void send() {
        confirm(ask(request(false)));
    }

    private WriteTxnMarkersRequest.Restore request(boolean isLast) {
        var restore = new WriteTxnMarkersRequest.Restore(
                topicId, name.partition(), confirmed, partition.start(), isLast, unsent.toByteArray());
        unsent.reset();
        return restore;
    }

    private void confirm(WriteTxnMarkersResponse.Restored answer) {
        assert answer.endOffset() >= confirmed : name + " went back from " + confirmed + " to " + answer.endOffset();
        confirmed = answer.endOffset();
    }

    WriteTxnMarkersResponse.Restored ask(WriteTxnMarkersRequest.Restore restore) {
        var request = admin.backups().restore(List.of(restore));
        return leader.ask(at -> {
            List<WriteTxnMarkersResponse.Restored> answers = request.awaitFrom(at);
            if (answers.isEmpty()) throw BackupFailure.refused("the leader of " + name + " cannot restore records");
            WriteTxnMarkersResponse.Restored answer = answers.getFirst();
            Refused.check(answer.errorCode(), "partition " + name, answer.errorMessage());
            return answer;
        });
    }
}
