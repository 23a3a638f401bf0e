package moldau.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import moldau.base.Containment.Part;
import moldau.base.fault.Planted;
import org.junit.jupiter.api.Test;

class ContainmentTest implements Clock {
    private final List<String> lines = new ArrayList<>();
    private final List<Throwable> failRun = new ArrayList<>();
    private final Containment containment = new Containment(this, (line, _) -> lines.add(line), failRun::add);
    private long nowMs;

    @Override
    public long nowNanos() {
        return nowMs * 1_000_000;
    }

    @Override
    public long wallMs() {
        return nowMs;
    }

    @Test
    void aRepeatedBugIsCountedEachTimeAndLoggedOnceAMinute() {
        var bug = new IllegalStateException("again");

        for (nowMs = 0; nowMs <= 60_000; nowMs += 1_000) containment.report(Part.REQUEST, "Fetch v12", bug);
        containment.report(Part.REQUEST, "Fetch v12", new IllegalStateException("elsewhere"));

        assertEquals(62, containment.count(Part.REQUEST));
        assertEquals(0, containment.count(Part.JOB));
        assertEquals(3, lines.size());
        assertEquals("Internal error in request 'Fetch v12'. The rest of the node keeps running", lines.getFirst());
    }

    @Test
    void onlyAPlantedBugLetsTheRunGoOn() {
        var real = new AssertionError();

        containment.report(Part.JOB, "retention", new IllegalStateException(new Planted("here")));
        containment.report(Part.JOB, "retention", real);

        assertEquals(List.of(real), failRun);
        assertEquals(2, containment.count());
    }

    @Test
    void theLatestIncidentNamesItsRootCauseAndAges() {
        containment.report(Part.PARTITION, "orders-3", new IllegalStateException(new Planted("here")));

        nowMs = 10;

        assertEquals(new Containment.Incident(Part.PARTITION, "orders-3", "moldau.base.fault.Planted: here", 0),
                containment.latestWithin(10));
        assertNull(containment.latestWithin(9));
    }

    @Test
    void aJobWaitsTwiceAsLongEachTimeUpToTenMinutes() {
        var backoff = new FailureBackoff();

        long[] pauses = LongStream.generate(backoff::failed).limit(100).toArray();
        backoff.succeeded();

        assertEquals(List.of(1_000L, 2_000L, 512_000L, 600_000L, 600_000L, 1_000L),
                List.of(pauses[0], pauses[1], pauses[9], pauses[10], pauses[99], backoff.failed()));
    }
}
