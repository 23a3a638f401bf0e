package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BugsTest {
    /// Fills the heap to the last byte, keeps all of it, and halts.
    public static void main(String[] args) {
        Bugs halting = Bugs.halting();
        var full = new OutOfMemoryError("Java heap space");
        Runtime.getRuntime().addShutdownHook(new Thread());
        for (int size = 1 << 16; size > 0; size /= 2) {
            try {
                while (true) held = new Object[] {held, new byte[size]};
            } catch (OutOfMemoryError _) {
                // Smaller pieces still fit.
            }
        }
        halting.found(null, full);
    }

    private static Object held;

    @Test
    void aHaltSaysWhyWithoutAnyFreeMemory() throws Exception {
        Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx8m",
                "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), BugsTest.class.getName())
                .redirectErrorStream(true).start();

        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(70, process.waitFor(), said);
        assertTrue(said.startsWith("moldau: halted, out of memory on "), said);
    }

    @Test
    void memoryThatRanOutIsNoBugAndItsRemedyIsNamed() {
        String heap = Bugs.lastWords("loop", new IllegalStateException(new OutOfMemoryError("Java heap space")));
        String direct = Bugs.lastWords("loop", new OutOfMemoryError("Cannot reserve 9 bytes of direct buffer memory"));

        assertTrue(heap.contains("out of memory") && heap.contains("KAFKA_HEAP_OPTS=-Xmx"), heap);
        assertFalse(heap.contains("bug"), heap);
        assertTrue(direct.contains("-XX:MaxDirectMemorySize in KAFKA_HEAP_OPTS"), direct);
    }

    @Test
    void anythingElseIsABug() {
        assertEquals("moldau: halted by a bug on loop", Bugs.lastWords("loop", new AssertionError()));
    }
}
