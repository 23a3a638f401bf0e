package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.metrics.Reading;
import moldau.trials.tools.LoneNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The [DelayedJobsBenchmark] with workers that are busy for 80 % of their time, on a node that has the memory for
/// queues of a heap of 1 GB. The properties `jobs`, `jobs.partitions`, `jobs.groups` and `jobs.seconds` make it
/// larger, and `jobs.late.ms` limits how late a job may be.
@Tag("long")
class DelayedJobsTest {
    private static final double LOAD = 0.8;
    private static final int READS_MAX = 5;

    @TempDir
    Path home;

    @Test
    void busyWorkersGetEveryJobAndTheLogIsReadOnlyAFewTimes() throws Exception {
        int jobs = Integer.getInteger("jobs", 10_000);
        int groups = Integer.getInteger("jobs.groups", 2);
        long spreadMs = 1_000 * Long.getLong("jobs.seconds", 4);
        try (var node = new LoneNode(home, Map.of("moldau.share.memory.bytes", "" + (128 << 20)))) {
            // The jobs are sent and the workers have joined before the first job is due.
            List<DelayedJobsBenchmark.Outcome> outcomes = new DelayedJobsBenchmark(node.address(), jobs,
                    Integer.getInteger("jobs.partitions", 4), groups, spreadMs / 2, spreadMs, LOAD).run();
            long logBytes = logBytes(home, "delayed");
            double reads = (double) bytesRead(node) / groups / logBytes;
            System.out.printf("A log of %d bytes was read %.1f times for each group.%n", logBytes, reads);
            outcomes.forEach(each -> System.out.printf(
                    "A group got %d jobs, %d ms late on average and %d ms at most.%n",
                    each.delivered(), each.lateMsMean(), each.lateMsMax()));

            for (DelayedJobsBenchmark.Outcome each : outcomes) {
                assertEquals(jobs, each.delivered());
                assertEquals(0, each.early());
                assertTrue(each.lateMsMax() <= Long.getLong("jobs.late.ms", Long.MAX_VALUE), each::toString);
            }
            assertTrue(reads <= READS_MAX, reads + " times");
        }
    }

    /// By all share groups of the node.
    static long bytesRead(LoneNode node) {
        return node.readings().all().entrySet().stream()
                .filter(each -> each.getKey().name().equals("BytesReadPerSec") && each.getKey().type().equals("Queues"))
                .mapToLong(each -> ((Reading.Count) each.getValue().get(List.of())).count()).sum();
    }

    /// Of all topics whose names begin like this.
    static long logBytes(Path home, String topic) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(each -> each.toString().endsWith(".log"))
                    .filter(each -> each.getParent().getFileName().toString().startsWith(topic))
                    .mapToLong(each -> each.toFile().length()).sum();
        }
    }
}
