package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

/// What one call of a processor can make a task hold.
class HeldChangesTest implements TaskOutput {
    private static final int BYTES_MAX = 1_500;

    private final List<String> events = new ArrayList<>();
    private final HeldChanges changes = new HeldChanges(this, 0, BYTES_MAX);
    private boolean hasFailed;

    @Test
    void beyondTheLimitChangesFollowTheAcknowledgedResults() {
        logWithLargeHeaders("a", "b", "c");

        assertEquals(List.of("acknowledged", "a", "b"), events);
        assertTrue(changes.bytes() < BYTES_MAX);
    }

    @Test
    void noChangeFollowsAResultThatHasFailed() {
        hasFailed = true;

        logWithLargeHeaders("a", "b", "c");

        assertEquals(List.of(), events);
    }

    private void logWithLargeHeaders(String... keys) {
        changes.holdUntilCommits();
        for (String key : keys) {
            changes.log("changelog", key.getBytes(), null, 0, new RecordHeaders().add("trace", new byte[1_000]));
        }
    }

    @Override
    public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {
        events.add(new String(key));
    }

    @Override
    public boolean mayLoseSomeRecords() {
        return true;
    }

    @Override
    public boolean awaitSent() {
        if (!hasFailed) events.add("acknowledged");
        return !hasFailed;
    }

    @Override
    public int partitions(String topic) {
        return 1;
    }
}
