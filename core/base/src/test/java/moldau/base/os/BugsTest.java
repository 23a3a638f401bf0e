package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BugsTest {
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
