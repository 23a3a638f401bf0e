package moldau.swap.trials;

import java.nio.file.Files;
import java.nio.file.Path;
import moldau.test.Moldau;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The live heap of a default consumer whose partitions are each 2 MB behind, on Apache's jars and on ours.
@Tag("long")
class BacklogHeapBenchmark {

    @Test
    void measure(@TempDir Path folder) throws Exception {
        measure(1, 120, Files.createDirectory(folder.resolve("one")));
        measure(3, 1_200, Files.createDirectory(folder.resolve("three")));
    }

    private static void measure(int nodes, int partitions, Path folder) throws Exception {
        var backlog = new DrawnBacklog(
                DrawnBacklog.Work.CONSUME, partitions, partitions * 2_000, 1_000, 0, "none", 16_384, 20_000, false);
        try (var cluster = Moldau.builder().inFolder(folder.resolve("data")).startCluster(nodes)) {
            String brokers = cluster.bootstrapServers();
            backlog.prepare(brokers);
            int heapMb = ProgramCosts.AMPLE_HEAP_MB;
            System.out.printf("| %d | %d | %d MB | %d MB |%n", partitions, nodes,
                    ProgramCosts.of(TestedJars.SWAPPED, heapMb, brokers, backlog, folder).heapMb(),
                    ProgramCosts.of(TestedJars.APACHES_WHOLE, heapMb, brokers, backlog, folder).heapMb());
        }
    }
}
