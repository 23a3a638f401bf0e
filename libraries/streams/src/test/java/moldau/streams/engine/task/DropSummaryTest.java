package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

class DropSummaryTest {
    private final DropSummary summary = new DropSummary(new TaskId(0, 1));

    @Test
    void theFirstDropIsToldAtOnceAndLaterOnesTogether() {
        summary.count(Drop.INCOMPLETE);
        assertEquals("Task 0_1 dropped records: 1 with a null key or value", summary.takeLineIfDue(0));

        summary.count(Drop.LATE);
        summary.count(Drop.LATE);

        assertNull(summary.takeLineIfDue(DropSummary.EVERY_MS - 1));
        assertEquals("Task 0_1 dropped records: 2 that came after the grace period of a window or the retention of a"
                + " store", summary.takeLineIfDue(DropSummary.EVERY_MS));
        assertNull(summary.takeLine());
    }

    @Test
    void anUpdateThatANewerOneReplacesIsNoLoss() {
        summary.count(Drop.SUPERSEDED);

        assertNull(summary.takeLine());
    }
}
