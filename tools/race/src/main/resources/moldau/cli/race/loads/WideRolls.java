import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Writes to each partition of a wide topic once a second, and times the writes of another producer to another topic.
/// A segment's age follows from the timestamps of its records, so a leap of those makes all segments due at once.
final class WideRolls implements Load {
    private static final Duration SEGMENT_AGE = Duration.ofDays(1);
    private static final int HEALTHY_SECONDS = 5;
    private static final long SECOND = 1_000_000_000;
    private static final long PROBES_NANOS_APART = 5_000_000;

    private final LoadSetup setup;
    private final String wide;
    private final String other;
    private final int partitions;
    private final KafkaProducer<String, String> producer;
    private final KafkaProducer<String, String> prober;
    /// It leaps into the future, because Moldau takes past timestamps for a copy of old data, and rolls differently.
    private long timestampMs = System.currentTimeMillis();
    private int segments = 1;

    WideRolls(LoadSetup setup) throws Exception {
        this.setup = setup;
        partitions = setup.number("partitions");
        wide = setup.name("wide");
        other = setup.topic("other", 1);
        try (Admin admin = Admin.create(setup.settings())) {
            admin.createTopics(List.of(new NewTopic(wide, partitions, (short) 1).configs(Map.of("retention.ms", "-1",
                    "segment.ms", "" + SEGMENT_AGE.toMillis(),
                    "message.timestamp.after.max.ms", "" + Long.MAX_VALUE)))).all().get();
        }
        producer = setup.producer("batch.size", "1024");
        prober = setup.producer("linger.ms", "0");
        writeAll();
    }

    /// Returns the longest write to the other topic, in milliseconds.
    @Override
    public String answer(String question) throws Exception {
        return "" + switch (question) {
            case "healthy" -> longestMsDuring(this::writeForAWhile);
            case "rolling" -> longestMsDuring(this::writeUntilAllHaveRolled);
            default -> throw new IllegalArgumentException("There is no question " + question);
        };
    }

    private Void writeForAWhile() throws Exception {
        for (int i = 0; i < HEALTHY_SECONDS; i++) writeAll();
        return null;
    }

    private Void writeUntilAllHaveRolled() throws Exception {
        // The last round may have left empty segments, which have no age.
        writeAll();
        timestampMs += SEGMENT_AGE.toMillis() + 1;
        segments++;
        writeForAWhile();
        for (int i = 0; i < partitions; i++) {
            while (segmentsOf(i) < segments) writeAll();
        }
        return null;
    }

    private long segmentsOf(int partition) throws Exception {
        try (var files = Files.list(Path.of(setup.text("folder"), wide + "-" + partition))) {
            return files.filter(each -> each.toString().endsWith(".log")).count();
        }
    }

    /// Spreads the writes over a second.
    private void writeAll() throws Exception {
        long beganNanos = System.nanoTime();
        for (int i = 0; i < partitions; i++) {
            LockSupport.parkNanos(beganNanos + (i + 1) * SECOND / partitions - System.nanoTime());
            producer.send(new ProducerRecord<>(wide, i, timestampMs, null, setup.value()), setup.checked);
        }
        setup.flush(producer);
    }

    private double longestMsDuring(Callable<Void> work) throws Exception {
        var working = new FutureTask<>(work);
        Thread.ofPlatform().start(working);
        var waits = new Waits();
        for (long nextNanos = System.nanoTime(); !working.isDone(); nextNanos += PROBES_NANOS_APART) {
            long dueNanos = nextNanos;
            LockSupport.parkNanos(dueNanos - System.nanoTime());
            waits.started(dueNanos);
            prober.send(new ProducerRecord<>(other, setup.value()), (where, why) -> {
                setup.checked.onCompletion(where, why);
                waits.ended(dueNanos);
            });
        }
        working.get();
        setup.flush(prober);
        return waits.longestSeconds() * 1_000;
    }

    @Override
    public void close() {
        producer.close();
        prober.close();
    }
}
