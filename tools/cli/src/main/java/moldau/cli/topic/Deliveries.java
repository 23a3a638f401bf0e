package moldau.cli.topic;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.producer.SharedReceipt;
import moldau.wire.Errors;

/// What became of the events that a command sent. The first that could not be written ends the command.
public final class Deliveries {
    /// Refusals that are about one record, and not about the topic or the cluster.
    private static final Set<Short> OF_THE_RECORD = Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.CORRUPT_MESSAGE);

    private volatile Throwable failure;
    private long count;
    private final AtomicLong written = new AtomicLong();
    /// The receipt of the last line; null before the first.
    private OfInput input;

    /// Notes the outcome of one event, whenever it comes.
    public void watch(CompletableFuture<Sent> sent) {
        sent.whenComplete((_, why) -> {
            if (why != null) fail(why);
        });
    }

    /// Returns the receipt for the event of a line, which must be sent before the next call. A refusal of that event
    /// names its line.
    ///
    /// @param file null for standard input
    Receipt ofLine(String file, long line) {
        count++;
        if (input == null || !Objects.equals(input.file, file)) input = new OfInput(file);
        input.line = line;
        return input;
    }

    /// Returns a receipt that only notes a failure, as for the further events of a line.
    Receipt uncounted(String file, long line) {
        return new Receipt() {
            @Override
            public void written(TopicPartition partition, long offset, long timestampMs) {}

            @Override
            public void refused(RuntimeException why) {
                fail(why instanceof Refused refused && OF_THE_RECORD.contains(refused.code())
                        ? new Refused(refused.code(), "line " + line + (file == null ? "" : " of " + file),
                                refused.words())
                        : why);
            }
        };
    }

    private void fail(Throwable why) {
        if (failure == null) failure = why;
    }

    /// All lines of an input share a receipt, because a future for each costs more than its record.
    private final class OfInput implements SharedReceipt {
        private final String file;
        private long line;

        OfInput(String file) {
            this.file = file;
        }

        @Override
        public long tag() {
            return line;
        }

        @Override
        public void countWritten(int records) {
            written.addAndGet(records);
        }

        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {}

        @Override
        public Receipt of(Event event, long tag) {
            return uncounted(file, tag);
        }
    }

    /// How many events were given a receipt by [#ofLine].
    long count() {
        return count;
    }

    /// How many of those the brokers have acknowledged so far.
    long written() {
        return written.get();
    }

    /// @throws RuntimeException what the first failure was, if there was one
    public void check() {
        if (failure != null) throw failure instanceof RuntimeException why ? why : new IllegalStateException(failure);
    }
}
