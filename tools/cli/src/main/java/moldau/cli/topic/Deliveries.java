package moldau.cli.topic;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.wire.Errors;

/// What became of the events that a command sent. The first that could not be written ends the command.
public final class Deliveries {
    /// Refusals that are about one record, and not about the topic or the cluster.
    private static final Set<Short> OF_THE_RECORD = Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.CORRUPT_MESSAGE);

    private volatile Throwable failure;
    private long count;
    private final AtomicLong written = new AtomicLong();

    /// Notes the outcome of one event, whenever it comes.
    public void watch(CompletableFuture<Sent> sent) {
        sent.whenComplete((_, why) -> {
            if (why != null && failure == null) failure = why;
        });
    }

    /// As above, and a refusal of this event names its line.
    ///
    /// @param file null for standard input
    void watch(CompletableFuture<Sent> sent, String file, long line) {
        count++;
        sent.whenComplete((_, why) -> {
            if (why == null) written.incrementAndGet();
            if (why == null || failure != null) return;
            failure = why instanceof Refused refused && OF_THE_RECORD.contains(refused.code())
                    ? new Refused(refused.code(), "line " + line + (file == null ? "" : " of " + file), refused.words())
                    : why;
        });
    }

    /// How many events were watched with their lines.
    long count() {
        return count;
    }

    /// How many of those the brokers have acknowledged so far.
    long written() {
        return written.get();
    }

    /// @throws RuntimeException what the first failure was, if there was one
    public void check() {
        switch (failure) {
            case null -> {}
            case RuntimeException why -> throw why;
            default -> throw new IllegalStateException(failure);
        }
    }
}
