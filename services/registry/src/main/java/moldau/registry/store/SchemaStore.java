package moldau.registry.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// A cluster's subjects, stored in `_schemas`. Any number of stores, in nodes and in commands, may write concurrently.
/// Each decides a change on what it has read up to an offset, and the leader appends the change only at exactly that
/// offset. The loser of a race reads the new records and decides again. So no id is assigned twice, even across
/// failovers and crashes.
///
/// Thread-safe. Methods block, and throw [Refused] or [Unreachable] when their retries time out.
public final class SchemaStore {
    public static final String TOPIC = SchemaLog.TOPIC;

    /// How long reads are retried, which is enough for a leader's controlled shutdown.
    private static final Duration READ_PATIENCE = Duration.ofSeconds(2);
    /// How long writes are retried, which is enough for the failover after a leader's crash.
    private static final Duration WRITE_PATIENCE = Duration.ofSeconds(25);

    /// @param place null while there is no topic
    /// @param end the offset up to which it was read
    private record Read(SchemaLog.Place place, long end, Subjects subjects) {
        static final Read NOTHING = new Read(null, 0, Subjects.NONE);
    }

    /// Records that were sent, and may have arrived.
    private record Attempt<T>(long offset, Ruling<T> ruling) {}

    /// Is told of changes, on the thread that makes them.
    public interface Watcher {
        /// Throws if nothing may be stored now.
        default void check() {}

        /// @param isCommitted false if it is not known whether the records have arrived
        void sent(List<SchemaRecord> records, boolean isCommitted);
    }

    private final SchemaLog log;
    private final OtherRegistry otherRegistry;
    private final Watcher watcher;
    private final ReentrantLock reading = new ReentrantLock();
    private final ReentrantLock writing = new ReentrantLock(true);
    private volatile Read read = Read.NOTHING;
    /// When the last read of the topic began, and its failure if it had one. Both are guarded by `reading`.
    private long beganNanos = System.nanoTime();
    private RuntimeException failure;
    /// The id of the topic whose cleanup policy has been checked; guarded by `writing`.
    private Uuid checked;

    /// @param admin supplies the client, and is called for each request to the cluster
    public SchemaStore(Supplier<ClusterAdmin> admin) {
        this(admin, (_, _) -> { });
    }

    public SchemaStore(Supplier<ClusterAdmin> admin, Watcher watcher) {
        this.log = new SchemaLog(admin);
        this.otherRegistry = new OtherRegistry(admin);
        this.watcher = watcher;
    }

    /// Returns the subjects as of the last read. Does not block.
    public Subjects known() {
        return read.subjects;
    }

    /// Returns the subjects, including every change that was committed before this call.
    public Subjects current() {
        long askedNanos = System.nanoTime();
        reading.lock();
        try {
            // If another thread's read began after this call did, reuse its result or its failure.
            if (beganNanos - askedNanos <= 0) {
                beganNanos = System.nanoTime();
                failure = null;
                try {
                    Wait.inRealTime().upTo(READ_PATIENCE.toMillis()).retry(this::readOn, SchemaStore::isTemporary);
                } catch (RuntimeException e) {
                    failure = e;
                }
            }
            if (failure != null) throw failure;
            return read.subjects;
        } finally {
            reading.unlock();
        }
    }

    /// The id of the cluster that has the topic.
    public String clusterId() {
        return log.clusterId();
    }

    private Read readOn() {
        reading.lock();
        try {
            SchemaLog.Place place = log.find();
            if (place == null) return read = Read.NOTHING;
            long end = log.offset(AdminOffsets.LATEST);
            boolean isSameLog = read.place != null && read.place.topicId().equals(place.topicId()) && read.end <= end;
            if (isSameLog) {
                SchemaLog.Stretch news = stretch(place, read.end, end);
                // Apply the new records only if no offset is missing. Otherwise compaction may have removed a
                // tombstone, and the whole topic is read again.
                if (news.records().size() == news.next() - read.end) {
                    return read = new Read(place, news.next(), read.subjects.with(news.records()));
                }
            }
            SchemaLog.Stretch all = stretch(place, log.offset(AdminOffsets.EARLIEST), end);
            return read = new Read(place, all.next(), Subjects.NONE.with(all.records()));
        } finally {
            reading.unlock();
        }
    }

    private SchemaLog.Stretch stretch(SchemaLog.Place place, long from, long end) {
        var records = new ArrayList<SchemaRecord>();
        long next = from;
        while (next < end) {
            SchemaLog.Stretch stretch = log.read(place, next);
            if (stretch.next() == next) throw new Unreachable("the leader of " + TOPIC + " has changed");
            records.addAll(stretch.records());
            next = stretch.next();
        }
        otherRegistry.read(records);
        return new SchemaLog.Stretch(records, next);
    }

    /// Decides a change on the current subjects, and writes it. The first write creates the topic.
    ///
    /// @param decide may be called more than once
    /// @return the result of `decide`, once its records are committed
    public <T> T change(Function<Subjects, Ruling<T>> decide) {
        Wait wait = Wait.inRealTime().upTo(WRITE_PATIENCE.toMillis());
        var attempts = new ArrayList<Attempt<T>>();
        Ruling<T> ruling;
        writing.lock();
        try {
            ruling = wait.retry(() -> attempt(decide, attempts), SchemaStore::isTemporary);
        } catch (RuntimeException e) {
            if (!attempts.isEmpty()) watcher.sent(attempts.getLast().ruling.records(), false);
            throw e;
        } finally {
            writing.unlock();
        }
        watcher.sent(ruling.records(), true);
        return ruling.answer();
    }

    /// @param unanswered earlier attempts of whose fate nothing is known
    private <T> Ruling<T> attempt(Function<Subjects, Ruling<T>> decide, List<Attempt<T>> unanswered) {
        Read now = readOn();
        for (Attempt<T> each : unanswered) if (each.offset < now.end && isThere(now, each)) return each.ruling;
        unanswered.removeIf(each -> each.offset < now.end);
        Ruling<T> ruling = decide.apply(now.subjects);
        if (ruling.records().isEmpty()) return ruling;
        watcher.check();
        if (now.place == null) {
            log.create();
            throw new Unreachable("the topic " + TOPIC + " is being created");
        }
        if (!now.place.topicId().equals(checked)) log.checkCleanupPolicy();
        checked = now.place.topicId();
        if (ruling.records().stream().anyMatch(SchemaRecord::isVersion)) otherRegistry.checkStopped();
        List<SchemaRecord> reserved = reservation(now);
        if (!reserved.isEmpty()) {
            log.append(now.place, now.end, reserved);
            throw new Unreachable("the ids of the mirror's source are being reserved");
        }
        unanswered.add(new Attempt<>(now.end, ruling));
        if (log.append(now.place, now.end, ruling.records())) return ruling;
        unanswered.removeLast();
        throw new Unreachable(
                "could not write to " + TOPIC + ": other writers keep changing it, or its replicas are lagging");
    }

    private List<SchemaRecord> reservation(Read now) {
        var ids = new ReservedIds(now.place.topicId().toString());
        List<SchemaRecord> promoted = ids.afterPromotion(now.subjects, log.promotedAt(now.place));
        boolean isFirst = promoted.isEmpty() && now.subjects.highestIds().isEmpty();
        return isFirst && log.hasMirroredTopics() ? ids.beforeFirst() : promoted;
    }

    private boolean isThere(Read now, Attempt<?> attempt) {
        List<SchemaRecord> sent = attempt.ruling.records();
        List<SchemaRecord> found = log.read(now.place, attempt.offset).records().stream().map(SchemaRecord::untimed)
                .toList();
        return found.size() >= sent.size() && found.subList(0, sent.size()).equals(sent);
    }

    private static boolean isTemporary(RuntimeException failure) {
        return failure instanceof Unreachable || failure instanceof Refused it && Errors.retriable(it.code());
    }
}
