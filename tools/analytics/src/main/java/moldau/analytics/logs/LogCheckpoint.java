package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.wire.Errors;

/// Writes the page views of one log together with how far the log has been read, in one transaction.
///
/// This is what makes an import exactly-once. After a crash, the committed position says which lines are in the topic.
/// The transactional id names the log, so a second reader of the same log fences the first.
///
/// Page views wait in memory until the commit, so that no transaction is open while a slow input is read.
final class LogCheckpoint implements AutoCloseable {
    /// A log's committed position: the last imported line, and the fingerprints of some earlier lines.
    record Mark(long offset, long number, long checksum, List<LineFingerprint> landmarks) {
        static Mark parse(String text) {
            String[] parts = text.split(" ");
            return new Mark(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
                    Arrays.stream(parts).skip(3).map(LineFingerprint::parse).toList());
        }

        String text() {
            var text = new StringBuilder(offset + " " + number + " " + checksum);
            for (LineFingerprint each : landmarks) text.append(' ').append(each.text());
            return text.toString();
        }

        List<LineFingerprint> withLastLine() {
            var last = new LineFingerprint(offset, number, checksum, LineFingerprint.NO_REQUEST);
            return Stream.concat(landmarks.stream(), Stream.of(last)).toList();
        }

        /// Returns whether a line matches its fingerprint. For the last imported line a prefix is enough, because it
        /// may have come from a truncated copy.
        boolean matches(LineFingerprint landmark, LineInput.Line line) {
            return landmark.matches(line) || landmark.number() == number && line.beginsWith(checksum);
        }
    }

    static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final int WAITING_BYTES_MAX = 4 << 20;
    private static final int ATTEMPTS_MAX = 3;
    /// The brokers answer with these both after a transaction has timed out and after another reader has taken over.
    private static final Set<Short> ENDED_BY_BROKERS = Set.of(Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_TXN_STATE, Errors.INVALID_PRODUCER_ID_MAPPING, Errors.TRANSACTION_ABORTABLE);

    private final LogImport.Target target;
    private final String log;
    private final List<Event> waiting = new ArrayList<>();
    private final List<LineFingerprint> landmarks = new ArrayList<>();
    private long waitingBytes;
    private Producer producer;
    private Mark mark;

    /// @param log identifies the log by its content, so that it may be renamed or compressed
    LogCheckpoint(LogImport.Target target, String log) {
        this.target = target;
        this.log = log;
        connect();
        if (mark != null) landmarks.addAll(mark.landmarks);
    }

    private void connect() {
        var settings = new HashMap<>(Map.of("linger.ms", "50", "compression.type", "lz4", "batch.size", "131072",
                "transaction.timeout.ms", Long.toString(TRANSACTION_TIMEOUT.toMillis())));
        settings.putAll(target.connection());
        settings.put("transactional.id", target.positions() + "-" + log);
        producer = Producer.open(settings);
        try {
            // This ends an earlier importer's open transaction, so the position that is read next is final.
            producer.initTransactions();
            mark = LogPositions.read(target, log).get(log);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /// @return null if nothing of the log has been committed
    Mark mark() {
        return mark;
    }

    /// Adds a record to the next commit.
    void add(String key, byte[] value) {
        waiting.add(Event.of(target.events(), key.getBytes(UTF_8), value));
        waitingBytes += value.length;
    }

    /// Stores the line's fingerprint if it is one of the first lines, or the line count has doubled since the last one.
    void pass(LineInput.Line line) {
        boolean isDue = landmarks.isEmpty() || line.number() <= LineFingerprint.EVERY_LINE_UNTIL
                || line.number() >= 2 * landmarks.getLast().number();
        if (isDue && line.isComplete()) landmarks.add(LineFingerprint.of(line));
    }

    boolean isFull() {
        return waitingBytes >= WAITING_BYTES_MAX;
    }

    /// Writes the records that were added, and repeats a transaction that has timed out.
    void commit(LineInput.Line last) {
        var next = new Mark(last.offset(), last.number(), last.checksum(), List.copyOf(landmarks));
        for (int attempt = 1; !next.equals(mark); attempt++) {
            try {
                write(next);
            } catch (Refused e) {
                if (!ENDED_BY_BROKERS.contains(e.code())) throw e;
                recover(e, next, attempt);
            }
        }
        waiting.clear();
        waitingBytes = 0;
    }

    private void write(Mark next) {
        // A record that fails makes the commit fail.
        waiting.forEach(producer::send);
        byte[] value = next.text().getBytes(UTF_8);
        producer.send(new Event(target.positions(), 0, Event.NOW, log.getBytes(UTF_8), value, List.of()));
        producer.commitTransaction();
        mark = next;
    }

    /// Only the committed position shows whether the records may be sent again.
    private void recover(Refused refused, Mark next, int attempt) {
        Mark before = mark;
        close();
        connect();
        if (next.equals(mark)) return;
        boolean hasMoved = !Objects.equals(before, mark);
        if (!hasMoved && attempt < ATTEMPTS_MAX) return;
        throw new Refused(refused.code(), "line " + next.number, (hasMoved ? "another process is importing the same log"
                : "the transaction was aborted " + attempt + " times; it may be too slow for transaction.timeout.ms")
                + ". Import the log again to continue; no line is counted twice");
    }

    @Override
    public void close() {
        producer.close(CLOSE_TIMEOUT);
    }
}
