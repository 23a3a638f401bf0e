package moldau.server.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import moldau.base.Clock;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queues entries, and writes them on a thread of its own. An entry leaves the queue only when it is on the disk, so a
/// failure of the disk loses nothing until the queue is full. No lock is held while the disk is used.
final class AuditLog implements Audit {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    /// Room for the entries of a request that creates ten thousand topics.
    static final int QUEUE_BYTES_MAX = 16 << 20;
    /// The queue's limit for entries that are not changes. The other half is reserved for changes, so that a flood of
    /// logins or failures cannot crowd them out.
    private static final int OTHERS_BYTES_MAX = QUEUE_BYTES_MAX / 2;
    private static final int ENTRY_BYTES = 300;
    private static final int DETAIL_BYTES = 64;
    /// A longer name or detail is cut. Clients choose these texts, and may make them 32 KiB long.
    static final int TEXT_CHARS_MAX = 2_048;
    private static final int BATCH_ENTRIES_MAX = 512;
    /// A write that takes this long counts as a failure until it ends.
    static final long STALL_MS = 10_000;
    private static final long LOSS_WARNING_MS = 3_600_000;
    private static final long PAUSE_NANOS = 1_000_000_000L;
    /// How long the writer collects entries, so that they share one fsync.
    private static final long GATHER_MS = 20;
    private static final long CLOSE_MS_MAX = 10_000;
    private static final long IDLE = Long.MIN_VALUE;
    static final String LOST = "EntriesLost";
    private static final Actor SELF = Actor.node("audit");
    private static final Resource ITSELF = new Resource("audit-log", "");

    /// Where lines go.
    interface Sink {
        /// Makes all lines durable, or none.
        void append(byte[] lines) throws IOException;

        /// The size at which a batch of lines is closed. Its last line may exceed this.
        int batchBytesMax();

        void close();
    }

    private final Sink sink;
    private final Ocsf format;
    private final Clock clock;
    private final boolean isRequired;
    private final Thread writer = Thread.ofPlatform().name("audit-log").daemon().unstarted(this::run);

    // This object's lock guards the fields below.
    private final ArrayDeque<TimedEntry> queue = new ArrayDeque<>();
    private final Repeats repeats = new Repeats();
    private long queuedBytes;
    private long written;
    private long lost;
    /// The number of lost entries that no `EntriesLost` entry has reported yet.
    private long unreportedLosses;
    private long lostMs;
    private boolean hasLostChange;
    private String failure;
    private long writingSinceMs = IDLE;
    private boolean isClosed;

    /// @param isRequired whether changes are refused while nothing can be written
    AuditLog(Sink sink, Ocsf format, Clock clock, boolean isRequired) {
        this.sink = sink;
        this.format = format;
        this.clock = clock;
        this.isRequired = isRequired;
        add(own(Activity.START, "Start", ITSELF, Outcome.SUCCESS));
    }

    void start() {
        writer.start();
    }

    private TimedEntry own(Activity activity, String operation, Resource resource, Outcome outcome) {
        return new TimedEntry(new AuditEntry(SELF, activity, operation, resource, outcome), clock.wallMs(), 1);
    }

    @Override
    public void record(AuditEntry whole) {
        AuditEntry entry = cut(whole);
        boolean wasEmpty;
        synchronized (this) {
            var timed = new TimedEntry(entry, clock.wallMs(), 1);
            wasEmpty = queue.isEmpty();
            if (isClosed) lose(timed);
            else if (repeats.admits(timed)) offer(timed);
            else return;
        }
        if (wasEmpty) LockSupport.unpark(writer);
    }

    static AuditEntry cut(AuditEntry it) {
        Actor who = it.actor();
        var details = new LinkedHashMap<String, String>();
        it.resource().details().forEach((key, value) -> details.put(cut(key), cut(value)));
        return new AuditEntry(
                new Actor(cut(who.principal()), who.address(), who.service(), who.listener(), cut(who.client())),
                it.activity(), cut(it.operation()),
                new Resource(it.resource().type(), cut(it.resource().name()), details.isEmpty() ? Map.of() : details),
                new Outcome(it.outcome().status(), it.outcome().code(), cut(it.outcome().reason())));
    }

    private static String cut(String text) {
        if (text == null || text.length() <= TEXT_CHARS_MAX) return text == null ? "" : text;
        boolean splitsPair = Character.isHighSurrogate(text.charAt(TEXT_CHARS_MAX - 1));
        return text.substring(0, splitsPair ? TEXT_CHARS_MAX - 1 : TEXT_CHARS_MAX) + "…";
    }

    /// Whether something has changed, or may have.
    private static boolean isChange(AuditEntry entry) {
        Outcome.Status status = entry.outcome().status();
        return entry.activity().isChange() && (status == Outcome.Status.SUCCESS || status == Outcome.Status.UNKNOWN);
    }

    private void offer(TimedEntry timed) {
        long room = (isChange(timed.entry()) ? QUEUE_BYTES_MAX : OTHERS_BYTES_MAX) - queuedBytes;
        if (bytes(timed.entry()) <= room) add(timed);
        else lose(timed);
    }

    private void add(TimedEntry timed) {
        queue.add(timed);
        queuedBytes += bytes(timed.entry());
    }

    private void lose(TimedEntry timed) {
        lost += timed.count();
        unreportedLosses += timed.count();
        lostMs = clock.nowMs();
        hasLostChange |= isChange(timed.entry());
    }

    /// Estimates the heap that an entry takes.
    static long bytes(AuditEntry it) {
        long chars = it.actor().principal().length() + it.actor().client().length() + it.operation().length()
                + it.resource().name().length() + it.outcome().reason().length();
        for (var each : it.resource().details().entrySet()) {
            chars += each.getKey().length() + each.getValue().length();
        }
        return ENTRY_BYTES + (long) DETAIL_BYTES * it.resource().details().size() + 2 * chars;
    }

    @Override
    public boolean refusesChanges() {
        return isRequired && failure() != null;
    }

    private synchronized String failure() {
        if (failure != null) return failure;
        if (writingSinceMs != IDLE && clock.nowMs() - writingSinceMs >= STALL_MS) return "the disk does not respond";
        return hasLostChange ? "entries come faster than the disk takes them" : null;
    }

    @Override
    public synchronized Health health() {
        return new Health(written, lost, failure(), lost > 0 && clock.nowMs() - lostMs < LOSS_WARNING_MS);
    }

    private void run() {
        while (true) {
            boolean isLast = isClosed();
            boolean isWritten = flush();
            if (isLast) break;
            try {
                // Unlike parking, sleeping does not end with each new entry.
                Thread.sleep(GATHER_MS);
            } catch (InterruptedException _) {
                break;
            }
            if (!isClosed() && (!isWritten || isEmpty())) LockSupport.parkNanos(PAUSE_NANOS);
        }
        sink.close();
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    private synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    /// Writes all that is queued. On the writer's thread.
    ///
    /// @return false if a write has failed
    boolean flush() {
        for (List<TimedEntry> batch = next(); !batch.isEmpty(); batch = next()) {
            try {
                var lines = new ByteArrayOutputStream();
                int count = 0;
                while (count < batch.size() && lines.size() < sink.batchBytesMax()) {
                    format.write(batch.get(count++), lines);
                }
                sink.append(lines.toByteArray());
                if (wrote(count)) LOG.info("The audit log is being written again");
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                String why = e instanceof IOException io ? AuditFiles.why(io) : e.toString();
                if (failed(why)) LOG.error("The audit log cannot be written: {}", why);
                return false;
            }
        }
        return true;
    }

    private synchronized List<TimedEntry> next() {
        repeats.due(clock.nowMs()).forEach(this::offer);
        if (unreportedLosses > 0 && failure == null && queuedBytes < OTHERS_BYTES_MAX / 2) reportLosses();
        var batch = new ArrayList<TimedEntry>();
        for (var all = queue.iterator(); all.hasNext() && batch.size() < BATCH_ENTRIES_MAX;) batch.add(all.next());
        writingSinceMs = batch.isEmpty() ? IDLE : clock.nowMs();
        return batch;
    }

    private void reportLosses() {
        add(own(Activity.ACCESS, LOST, ITSELF.with("entries", unreportedLosses),
                Outcome.failure("the queue was full")));
        unreportedLosses = 0;
        hasLostChange = false;
    }

    /// @return whether this ends a failure
    private synchronized boolean wrote(int count) {
        for (int i = 0; i < count; i++) queuedBytes -= bytes(queue.remove().entry());
        written += count;
        boolean hadFailed = failure != null;
        failure = null;
        return hadFailed;
    }

    /// Records a failed write, and returns whether its reason differs from that of the current failure.
    private synchronized boolean failed(String why) {
        writingSinceMs = IDLE;
        boolean isNew = !why.equals(failure);
        failure = why;
        return isNew;
    }

    /// Writes what is queued, and a last entry. Blocks for a limited time.
    void close() {
        synchronized (this) {
            if (isClosed) return;
            isClosed = true;
            repeats.drain().forEach(this::offer);
            if (unreportedLosses > 0) reportLosses();
            add(own(Activity.STOP, "Stop", ITSELF, Outcome.SUCCESS));
        }
        LockSupport.unpark(writer);
        try {
            writer.join(CLOSE_MS_MAX);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            if (!queue.isEmpty()) LOG.error("The last {} entries of the audit log were not written", queue.size());
        }
    }
}
