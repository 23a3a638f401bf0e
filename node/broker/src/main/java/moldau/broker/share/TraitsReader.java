package moldau.broker.share;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import moldau.state.share.UpcomingRecord;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Reads from the records of a batch what a group's [Scheduling] asks about: key, age, and the time in a header.
///
/// @param keepsDeadLetters whether a record whose header has no valid time is given up, so that it neither runs early
///     nor waits until retention deletes it. Without dead letters that would discard it, so it is not delayed
/// @param untimed hears of each record that does not wait for the time in its header
record TraitsReader(Scheduling scheduling, long wallMs, boolean keepsDeadLetters, Consumer<RecordTraits> untimed) {
    /// A later time is a mistake, such as microseconds in place of milliseconds.
    static final long DELAY_MS_MAX = Duration.ofDays(3_653).toMillis();

    /// In place of a time: the header has none that is valid.
    private static final long INVALID = RecordTraits.INVALID_TIME;
    /// In place of a time: the record's headers are too large to be read.
    private static final long UNSEEN = -3;
    private static final int TIME_BYTES_MAX = 64;
    /// So many digits always fit into a long.
    private static final int DIGITS_MAX = 18;
    /// As milliseconds this is a day in 1973, and as seconds it is thousands of years ahead.
    private static final long EPOCH_SECONDS_MAX = 100_000_000_000L;
    /// The constants of the FNV-1a hash.
    private static final long HASH_BASIS = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    /// @param records is used to walk through the batch
    RecordTraits.Source of(Batch batch, Records records) {
        return of(batch, records, RecordPlaces.Storage.ELSEWHERE);
    }

    /// As above, for records that may get an entry in an index.
    RecordTraits.Source of(Batch batch, Records records, RecordPlaces.Storage storage) {
        records.over(batch);
        return new RecordTraits.Source() {
            private RecordTraits current;
            private boolean isAtEnd;
            private long keyHash;
            private long position;

            @Override
            public RecordTraits from(long offset) {
                while (!isAtEnd && (current == null || current.offset() < offset)) {
                    position = records.consumed();
                    boolean fits = records.nextSize() <= records.pieceBytesMax();
                    keyHash = HASH_BASIS;
                    isAtEnd = !(fits ? records.next() : records.pass(piece -> keyHash = hash(keyHash, piece)));
                    current = isAtEnd || records.offset() < offset ? null : traitsOf(records, fits, keyHash);
                }
                return current;
            }

            @Override
            public UpcomingRecord.Place place() {
                return RecordPlaces.of(batch, position, records.consumed(), storage);
            }

            @Override
            public boolean isWorthACopy() {
                return RecordPlaces.isWorthACopy(batch, records.size(), storage);
            }

            /// This is called only for a record whose headers were read, so the record is fully decompressed.
            @Override
            public byte[] copy(long bytesMax) {
                if (records.size() > bytesMax) return null;
                try (var builder = new BatchBuilder().begin(records.offset())) {
                    builder.append(records.sentTimestamp(), records.key(), records.value(), records.headers());
                    return builder.build(Head.of(batch, Compression.NONE).withBaseOffset(records.offset())).array();
                }
            }
        };
    }

    /// @param isWhole false for a record that is too large to unpack, which is delivered as if it had no headers
    /// @param passedHash of the key of such a record
    private RecordTraits traitsOf(Records at, boolean isWhole, long passedHash) {
        long headerMs = notBeforeMs(at, isWhole);
        // The timestamp counts too, so that a broker whose clock has fallen back by years gives up no jobs.
        boolean isTooFar = headerMs - DELAY_MS_MAX > Math.max(wallMs, at.timestamp());
        boolean isMistimed = keepsDeadLetters && (headerMs == INVALID || isTooFar);
        long notBeforeMs = isMistimed ? INVALID : Math.max(Batch.NO_TIMESTAMP, headerMs);
        // A record does not age while it waits for its time. One without a timestamp has no age.
        long bornMs = Math.max(at.timestamp(), notBeforeMs);
        boolean isExpired = scheduling.ttlMs() >= 0 && bornMs >= 0 && wallMs - bornMs > scheduling.ttlMs();
        long key = RecordTraits.NO_KEY;
        if (scheduling.isOrderedByKey() && at.hasKey()) {
            long hash = isWhole ? hash(HASH_BASIS, at.key()) : passedHash;
            key = hash == RecordTraits.NO_KEY ? HASH_BASIS : hash;
        }
        var traits = new RecordTraits(at.offset(), key, notBeforeMs, notBeforeMs - wallMs, isExpired || isMistimed);
        if (isMistimed || headerMs == INVALID || headerMs == UNSEEN) untimed.accept(traits);
        return traits;
    }

    private static long hash(long before, ByteBuffer key) {
        long hash = before;
        while (key.hasRemaining()) hash = (hash ^ key.get() & 0xff) * HASH_PRIME;
        return hash;
    }

    /// Of several headers of that name the last counts, as with Kafka's `lastHeader`.
    private long notBeforeMs(Records at, boolean isWhole) {
        if (scheduling.notBeforeHeader().isEmpty()) return Batch.NO_TIMESTAMP;
        if (at.headerCount() > 0 && !(isWhole && at.headersFit())) return UNSEEN;
        for (Header each : at.headers().reversed()) {
            if (!each.key().equalsIgnoreCase(scheduling.notBeforeHeader())) continue;
            if (each.value() == null || !each.value().hasRemaining()) break;
            OptionalLong time = time(each.value());
            // Zero is a usual way to say "at once". Other small numbers are seconds, or a delay in place of a time.
            boolean isTooSmall = time.orElse(0) > 0 && time.orElse(0) < EPOCH_SECONDS_MAX;
            return time.isEmpty() || isTooSmall ? INVALID : Math.max(Batch.NO_TIMESTAMP, time.getAsLong());
        }
        return Batch.NO_TIMESTAMP;
    }

    /// The usual form is read without making a text of it, because waiting records are read many times.
    ///
    /// @return -1 unless the value consists of digits only
    private static long digits(ByteBuffer value) {
        if (!value.hasRemaining() || value.remaining() > DIGITS_MAX) return -1;
        long number = 0;
        for (int at = value.position(); at < value.limit(); at++) {
            int digit = value.get(at) - '0';
            if (digit < 0 || digit > 9) return -1;
            number = 10 * number + digit;
        }
        return number;
    }

    /// Milliseconds since 1970 as eight bytes or as digits, or a time of ISO 8601 with its zone.
    static OptionalLong time(ByteBuffer value) {
        if (value.remaining() == Long.BYTES && value.get(value.position()) == 0) {
            return OptionalLong.of(value.getLong(value.position()));
        }
        if (value.remaining() > TIME_BYTES_MAX) return OptionalLong.empty();
        long digits = digits(value);
        if (digits >= 0) return OptionalLong.of(digits);
        // Frameworks that serialize headers as JSON put quotes around a string.
        String text = StandardCharsets.UTF_8.decode(value.duplicate()).toString().replace('"', ' ').strip();
        try {
            return OptionalLong.of(text.chars().allMatch(Character::isDigit) ? Long.parseLong(text)
                    : OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli());
        } catch (NumberFormatException | DateTimeParseException | ArithmeticException _) {
            return OptionalLong.empty();
        }
    }
}
