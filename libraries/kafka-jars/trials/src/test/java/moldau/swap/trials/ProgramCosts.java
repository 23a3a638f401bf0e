package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// What a run of [CostProgram] has printed.
record ProgramCosts(long records, int heapMb, long diskKb) {

    static final int AMPLE_HEAP_MB = 768;
    private static final int OUT_OF_MEMORY = 3;

    /// @return null if the heap was too small
    static ProgramCosts of(List<Path> jars, int heapMb, String brokers, DrawnBacklog backlog, Path folder)
            throws Exception {
        Path output = folder.resolve("output");
        Process process = Said.on(jars, List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError",
                // Otherwise a full collection leaves some garbage in place, which would count as live.
                "-XX:MarkSweepDeadRatio=0", "-Djava.io.tmpdir=" + folder, CostProgram.class.getName(), brokers,
                backlog.toString(), Files.createTempDirectory(folder, "state").toString()))
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertTrue(process.waitFor(4, TimeUnit.MINUTES), backlog + " does not end on " + jars.getFirst());
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() == OUT_OF_MEMORY) return null;
        assertEquals(0, process.exitValue(), backlog + ": " + Files.readString(output));
        String[] figures = Files.readAllLines(output).getLast().split(" ");
        return new ProgramCosts(Long.parseLong(figures[0]), Integer.parseInt(figures[1]), Long.parseLong(figures[2]));
    }
}
