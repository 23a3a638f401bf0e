package moldau.registry.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// The subjects of a cluster. Any number of these may read and write side by side, in nodes and in commands: each
/// decides on what it has read up to an offset, and the leader of `_schemas` takes the result at that offset only.
/// Whoever comes second reads on and decides anew. So no id is given twice, whoever leads and whoever dies.
///
/// For any thread. Methods block, and throw [Refused] or [Unreachable] when their patience is over.
public final class SchemaStore {
    public static final String TOPIC = SchemaLog.TOPIC;

    /// Long enough for a leader that stops in good order.
    private static final Duration READ_PATIENCE = Duration.ofSeconds(2);
    /// Long enough for one that dies.
    private static final Duration WRITE_PATIENCE = Duration.ofSeconds(25);
    private static final long PAUSE_MS = 50;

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
    /// When the last reading began and what it failed of, if it did; guarded by `reading`.
    private long beganNanos = System.nanoTime();
    private RuntimeException failure;
    /// The topic whose settings were found good; guarded by `writing`.
    private Uuid checked;

    /// @param admin asked whenever the cluster is
    public SchemaStore(Supplier<Admin> admin) {
        this(admin, (_, _) -> { });
    }

    public SchemaStore(Supplier<Admin> admin, Watcher watcher) {
        this.log = new SchemaLog(admin);
        this.otherRegistry = new OtherRegistry(admin);
        this.watcher = watcher;
    }

    /// As they were last read. Does not block.
    public Subjects known() {
        return read.subjects;
    }

    /// With all that was committed before this call.
    public Subjects current() {
        long askedNanos = System.nanoTime();
        reading.lock();
        try {
            // Those who waited together share one reading, and one failure.
            if (beganNanos - askedNanos <= 0) {
                beganNanos = System.nanoTime();
                failure = null;
                try {
                    patiently(beganNanos + READ_PATIENCE.toNanos(), this::readOn);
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
            long end = log.offset(Admin.LATEST);
            boolean isSameLog = read.place != null && read.place.topicId().equals(place.topicId()) && read.end <= end;
            if (isSameLog) {
                SchemaLog.Stretch news = stretch(place, read.end, end);
                // Where compaction has been since the last reading, it may have taken a deletion and its tombstone.
                if (news.records().size() == news.next() - read.end) {
                    return read = new Read(place, news.next(), read.subjects.with(news.records()));
                }
            }
            SchemaLog.Stretch all = stretch(place, log.offset(Admin.EARLIEST), end);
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

    /// Writes what is decided on the subjects as they are then. The topic is made with the first record.
    ///
    /// @param decide may be asked more than once
    /// @return its answer, when the records are committed
    public <T> T change(Function<Subjects, Ruling<T>> decide) {
        long deadline = System.nanoTime() + WRITE_PATIENCE.toNanos();
        var attempts = new ArrayList<Attempt<T>>();
        Ruling<T> ruling;
        writing.lock();
        try {
            ruling = patiently(deadline, () -> attempt(decide, attempts));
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
        if (!now.place.topicId().equals(checked)) log.checkKept();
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

    private static <T> T patiently(long deadlineNanos, Supplier<T> attempt) {
        while (true) {
            try {
                return attempt.get();
            } catch (Refused | Unreachable e) {
                boolean mayPass = !(e instanceof Refused refused) || Errors.retriable(refused.code());
                if (!mayPass || System.nanoTime() - deadlineNanos > 0) throw e;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                throw Unreachable.interrupted();
            }
        }
    }
}
