package moldau.test;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class NodeFailureTest {
    @Test
    void anErrorInsideANodeEndsTheWaitWithItsCauseAndIsReportedAtTheClose() {
        var cause = new OutOfMemoryError("made by the test");
        Moldau node = Moldau.start();
        try {
            assertSame(cause, assertThrows(IllegalStateException.class, () -> node.life().orElseThrow().shows(_ -> {
                throw cause;
            })).getCause());
        } finally {
            assertSame(cause, assertThrows(IllegalStateException.class, node::close).getCause());
        }
    }
}
