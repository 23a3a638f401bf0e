package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.audit.SchemaWrites;
import moldau.broker.connection.Asker;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.logging.Refused;
import moldau.broker.observer.ClientObserver;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Waiter;
import moldau.log.Appended;
import moldau.replication.leader.WriteKind;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.ProducerStamp;
import moldau.wire.batch.Validated;
import moldau.wire.message.ProduceRequest;

/// One Produce under way: what became of each partition's batch, and when that may be said.
///
/// ```
///   handed ──► gathered ──► written ──► acks=1: said ──► acks=all: said when committed,
///      `── refused: said                                 or `timeoutMs` later as timed out
/// ```
final class Producing implements Shard.Written {
    private static final short ALL = -1;
    private static final short NONE = 0;
    /// A request's timeout is for the followers only, and may be 0. A batch that is still on its way into the log, or
    /// waits for nothing but the leader's flush, gets this much more time, so many times at most.
    private static final long GRACE_NANOS = 50_000_000;
    private static final int GRACES_MAX = 20;
    /// Half the default `batch.size`. A producer that sends smaller batches has no backlog.
    private static final int BACKLOG_BATCH_BYTES_MIN = 8 << 10;

    private final Request request;
    private final ProduceRequest body;
    private final Responder responder;
    private final Shard home;
    private final ProduceAnswers answers;
    private final FirstBatches firstBatches;
    private final ClientObserver observer;
    private final ArrayList<Part> parts = new ArrayList<>(1);
    /// The parts without a result, plus one until all parts have been handed to their owners. The owners count down on
    /// their own event loops, so that only the last result has to wake the connection's loop.
    private final AtomicInteger missing = new AtomicInteger(1);
    private final boolean fillsWindow;
    private boolean answered;
    private Loop.Timer timer;
    private int graces;
    private boolean isAudited;

    Producing(
            Request request, ProduceRequest body, Responder responder, Shard home,
            ProduceAnswers answers, FirstBatches firstBatches, ClientObserver observer) {
        this.observer = observer;
        this.request = request;
        this.body = body;
        this.responder = responder;
        this.home = home;
        this.answers = answers;
        this.firstBatches = firstBatches;
        this.fillsWindow = body.acks() == ALL && request.client().isWindowFull();
    }

    ProduceRequest body() {
        return body;
    }

    List<Part> parts() {
        return parts;
    }

    /// Whether one of the parts so far has entries in the audit log.
    boolean isAudited() {
        return isAudited;
    }

    /// The next partition's share, in the order of the request.
    Part part(ProduceRequest.Topic asked, ProduceRequest.Partition row) {
        var part = new Part(asked, row.index(), ProducerStamp.of(row.records()),
                row.records() == null ? 0 : row.records().remaining());
        parts.add(part);
        missing.incrementAndGet();
        return part;
    }

    /// All parts have been handed to their owners, and those of this loop are written.
    @Override
    public void written() {
        try {
            allHanded();
        } catch (RuntimeException | Error bug) {
            request.failed(bug);
        }
    }

    private void allHanded() {
        if (missing.decrementAndGet() == 0) {
            answer();
        } else if (body.acks() == ALL) {
            long timeoutNanos = Math.max(0, body.timeoutMs()) * 1_000_000L;
            home.waits().writeBegins();
            timer = home.loop().at(home.clock().nowNanos() + timeoutNanos, request.task(this::timeUp));
        }
    }

    private void timeUp() {
        boolean awaitsLeader = parts.stream().anyMatch(part -> !part.done && !part.awaitsFollowers);
        if (!answered && awaitsLeader && graces++ < GRACES_MAX) {
            timer = home.loop().at(home.clock().nowNanos() + GRACE_NANOS, request.task(this::timeUp));
            return;
        }
        for (Part part : parts) if (!part.done) part.error = Errors.REQUEST_TIMED_OUT;
        if (answered) return;
        home.waits().writeExpires();
        answer();
    }

    private void answer() {
        answered = true;
        if (timer != null) {
            home.waits().writeEnds();
            timer.cancel();
        }
        if (isAudited) parts.forEach(Part::audit);
        observer.produced(request, parts);
        if (body.acks() != NONE) {
            responder.send((out, version) -> answers.write(out, version, this, request, home.image()));
            return;
        }
        Part wrong = null;
        for (Part part : parts) if (part.error != Errors.NONE) wrong = part;
        if (wrong == null) responder.nothing();
        else responder.close("a produce request with acks=0 to " + wrong + " failed with error " + wrong.error);
    }

    private void done(Part part) {
        if (part.done) return;
        part.done = true;
        if (missing.decrementAndGet() > 0) return;
        if (home.loop().isCurrent()) allDone();
        else part.results.add(home.loop(), this::allDone);
    }

    private void allDone() {
        try {
            if (!answered) answer();
        } catch (RuntimeException | Error bug) {
            request.failed(bug);
        }
    }

    /// One partition's share. Filled on the partition's loop, read on the connection's.
    final class Part implements Waiter, ClientObserver.Write {
        private final ProduceRequest.Topic asked;
        private final int index;
        private final ProducerStamp stamp;
        private final int bytes;
        private boolean isDuplicate;
        private TopicImage topic;
        private Partition partition;
        /// The outbox of the partition's loop; null if that is the connection's loop.
        private Outbox<Task> results;
        /// Null unless the batch changes schemas and has entries in the audit log.
        private SchemaWrites.Write schemaWrite;
        private long lastOffset = -1;
        private volatile boolean done;
        private volatile boolean awaitsFollowers;
        short error;
        String message;
        long baseOffset = -1;
        long appendTimeMs = -1;
        long startOffset = -1;
        List<Validated.RecordError> recordErrors = List.of();

        Part(ProduceRequest.Topic asked, int index, ProducerStamp stamp, int bytes) {
            this.bytes = bytes;
            this.asked = asked;
            this.index = index;
            this.stamp = stamp;
        }

        ProducerStamp stamp() {
            return stamp;
        }

        /// Whether this batch's producer, which the log does not know, has yet to write its first batch.
        ///
        /// @param isLogNew the log has never had a record, so it cannot have forgotten the producer
        boolean isFirstBatchAwaited(boolean isLogNew) {
            return isLogNew && !firstBatches.isCreatedAgain(topic.name())
                    || firstBatches.isAwaited(asked, index, stamp);
        }

        int index() {
            return index;
        }

        int version() {
            return request.version();
        }

        Asker asker() {
            return request.asker();
        }

        /// @return null if the producer has none
        String transactionalId() {
            return body.transactionalId();
        }

        @Override
        public boolean wantsAll() {
            return body.acks() == ALL;
        }

        @Override
        public int bytes() {
            return bytes;
        }

        @Override
        public long newRecords() {
            return isDuplicate || baseOffset < 0 ? 0 : Math.max(0, lastOffset - baseOffset + 1);
        }

        @Override
        public short acks() {
            return body.acks();
        }

        @Override
        public short error() {
            return error;
        }

        @Override
        public WriteKind kind() {
            if (body.acks() == NONE) return WriteKind.UNACKNOWLEDGED;
            return wantsAll() && stamp.producerId() >= 0 ? WriteKind.IDEMPOTENT : WriteKind.PLAIN;
        }

        void of(TopicImage topic) {
            this.topic = topic;
        }

        /// @return null if it is not known
        @Override
        public TopicImage topic() {
            return topic;
        }

        void returnsThrough(Outbox<Task> outbox) {
            results = outbox;
        }

        void auditedAs(SchemaWrites.Write write) {
            schemaWrite = write;
            isAudited = true;
        }

        private void audit() {
            if (schemaWrite != null) schemaWrite.ended(error, lastOffset >= 0);
        }

        void startOffset(long offset) {
            startOffset = offset;
        }

        void refuse(short error, String message) {
            this.error = error;
            this.message = message;
            if (Errors.retriable(error)) firstBatches.refused(asked, index, stamp);
            done(this);
        }

        void reject(Validated.Rejected no) {
            recordErrors = no.records();
            refuse(no.error(), no.message());
        }

        void appended(Partition partition, Appended.At at, Refused refused) {
            this.partition = partition;
            baseOffset = at.baseOffset();
            lastOffset = at.lastOffset();
            appendTimeMs = at.appendTimeMs();
            if (fillsWindow && bytes >= BACKLOG_BATCH_BYTES_MIN) {
                partition.waiters().windowFilled(partition.shard().clock().nowNanos());
            }
            partition.shard().whenWritten(() -> written(refused));
        }

        /// The producer sent it before: it is told where it went, once it is committed.
        void duplicate(Partition partition, Appended.Duplicate same, Refused refused) {
            this.partition = partition;
            isDuplicate = true;
            baseOffset = same.baseOffset();
            lastOffset = same.lastOffset();
            appendTimeMs = same.timestampMs();
            partition.shard().whenWritten(() -> written(refused));
        }

        Guard guard() {
            return this::failed;
        }

        /// A bug has struck outside the partition. Its producer sends the batch again.
        void failed(Throwable bug) {
            firstBatches.refused(asked, index, stamp);
            request.failed(bug);
        }

        private void written(Refused refused) {
            try {
                awaitReplicas(refused);
            } catch (RuntimeException | Error bug) {
                failed(bug);
            }
        }

        private void awaitReplicas(Refused refused) {
            if (partition.isGone() || lastOffset >= partition.log().endOffset()) {
                baseOffset = -1;
                // A directory that failed was told of when it did.
                if (!partition.isGone()) refused.noSpace(partition.directory(), partition);
                refuse(Errors.KAFKA_STORAGE_ERROR, "the disk is full or has failed");
            } else if (wantsAll()) {
                awaitsFollowers = lastOffset >= partition.log().highWatermark()
                        && partition.isLeader() && partition.leading().hasInSyncFollower(_ -> true);
                partition.shard().oversight().awaited(partition, lastOffset + 1);
                partition.whenCommitted(lastOffset + 1, this);
            } else if (body.acks() == NONE) {
                done(this);
            } else if (partition.isLeader() && partition.leading().replicas().replicas().length == 1) {
                // In Apache Kafka, the only replica has committed what it acknowledges, and clients read it at once.
                partition.whenCommitted(lastOffset + 1, this);
            } else {
                partition.shard().writeGate().whenSafe(partition, lastOffset + 1, this);
            }
        }

        @Override
        public void committed() {
            if (wantsAll() && !partition.leading().hasEnoughInSync()) error = Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
            done(this);
        }

        @Override
        public void failed(short why) {
            error = why;
            done(this);
        }

        @Override
        public boolean isProducer() {
            return true;
        }

        @Override
        public String toString() {
            return (topic == null ? "?" : topic.name()) + "-" + index;
        }
    }
}
