package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class InitialHeapTest {
    /// A program that has made 100 MB of garbage before it starts Streams. It prints its heap's size in megabytes.
    static final class Program {
        static volatile byte[] garbage;

        public static void main(String[] arguments) {
            Runtime heap = Runtime.getRuntime();
            while (heap.totalMemory() - heap.freeMemory() < 100 << 20) garbage = new byte[10_000];
            InitialHeap.giveBack();
            System.out.println(heap.totalMemory() >> 20);
        }
    }

    @Test
    void garbageDoesNotKeepTheHeapLarge() throws Exception {
        assertTrue(heapMb("-XX:MaxRAM=32g") < 128);
    }

    @Test
    void aSizeThatTheUserHasSetStays() throws Exception {
        assertTrue(heapMb("-XX:InitialHeapSize=512m") >= 512);
    }

    private static int heapMb(String option) throws Exception {
        Process program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseG1GC", "-Xmx1g", option, "-cp", System.getProperty("java.class.path"),
                Program.class.getName()).redirectErrorStream(true).start();
        var lines = program.inputReader().lines().toList();
        assertEquals(0, program.waitFor(), lines::toString);
        return Integer.parseInt(lines.get(lines.size() - 1));
    }
}
