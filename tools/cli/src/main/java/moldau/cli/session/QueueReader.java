package moldau.cli.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Output;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.consumer.Shape;
import moldau.client.engine.share.ShareWorker;

/// Prints records as a member of a share group. It acquires no more records than it will print, and acknowledges a
/// record only after the output has been flushed.
public final class QueueReader implements AutoCloseable {
    private static final Duration WAIT = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final Terminal terminal;
    private final ShareWorker<Job> worker;
    private long count;

    /// An acquired record with its delivery count, which includes this delivery.
    public record Job(Received record, int deliveries) {}

    /// @param settings the client settings, including `group.id`
    public QueueReader(Terminal terminal, Map<String, String> settings, Collection<String> topics) {
        var all = new HashMap<>(settings);
        all.putIfAbsent(ConsumerSettings.SHARE_ACQUIRE_MODE.key(), "record_limit");
        this.terminal = terminal;
        this.worker = new ShareWorker<>(all,
                (partition, batch, at, deliveries) -> new Job(Shape.RECEIVED.of(partition, batch, at), deliveries),
                        () -> {});
        worker.keepOutcomes(true);
        worker.subscribe(topics);
    }

    /// Polls once, and prints and acknowledges the records.
    ///
    /// @param countMax the limit on printed records, over all calls
    /// @param print prints a record, and returns how to acknowledge it
    /// @return whether any record arrived
    public boolean read(long countMax, Function<Job, AcknowledgeType> print) {
        worker.wantAtMost(countMax - count);
        Map<TopicPartition, List<Job>> taken = worker.poll(WAIT);
        var verdicts = new ArrayList<Runnable>();
        try {
            taken.forEach((partition, jobs) -> jobs.forEach(job -> {
                AcknowledgeType type = count < countMax ? print.apply(job) : AcknowledgeType.RELEASE;
                if (count < countMax) count++;
                verdicts.add(() -> worker.acknowledge(partition, job.record.offset(), true, type.id));
            }));
        } finally {
            // The call to checkError() flushes the output, so records are acknowledged only after they are written.
            if (!terminal.out().checkError()) verdicts.forEach(Runnable::run);
        }
        if (!worker.isDecided()) {
            throw Failure.of(Exit.FAILED, "OUTPUT",
                    "the output was closed; records that were not printed will be delivered again");
        }
        worker.commitLater();
        warn();
        if (taken.isEmpty()) Output.endIfUnread();
        return !taken.isEmpty();
    }

    /// How many records were printed.
    public long count() {
        return count;
    }

    private void warn() {
        for (ShareWorker.Outcome each = worker.nextOutcome(); each != null; each = worker.nextOutcome()) {
            if (each.failure() == null || each.recordCount() == 0) continue;
            terminal.err().println("% " + each.recordCount() + " printed records may be delivered again: "
                    + each.failure().getMessage());
        }
    }

    @Override
    public void close() {
        worker.close(CLOSE_TIMEOUT);
        warn();
    }
}
