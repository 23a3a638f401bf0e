package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorProgress.State;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// West has an open transaction when east takes over, and later mirrors east as a failback.
@Tag("long")
class FailbackTransactionsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int SOON_MS = 30_000;
    private static final int LATE_MS = 900_000;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SiteAdmin west = new SiteAdmin(universe, new Site(universe, "west", 3, true, 1));
    private final SiteAdmin east = new SiteAdmin(universe, new Site(universe, "east", 1, true, 1));

    @BeforeEach
    void start() {
        for (Site site : List.of(west.site, east.site)) {
            IntStream.rangeClosed(1, site.brokers).forEach(id -> universe.after(id, () -> site.start(id)));
        }
    }

    /// @param isDeleted whether the transaction's record is deleted before the first mirror, so that east never sees it
    /// @param hasMarker whether west ends the transaction before the failback, which then truncates the marker
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void readersAndThePromotionDoNotWaitForIt(boolean isDeleted, boolean hasMarker) {
        west.create(ORDERS.topic(), 1, Map.of());
        west.leaveTransactionOpen(ORDERS, "k", "open", hasMarker ? SOON_MS : LATE_MS);
        west.write(ORDERS, "k", "west");
        if (isDeleted) west.deleteRecords(ORDERS, 1);
        east.createMirror(west.site, Map.of());
        east.until("it is copied", () -> east.has(ORDERS, each -> each.state() == State.COPYING && each.end() == 2));
        finish(east, MirrorPhase.CLOSING);
        east.write(ORDERS, "k", "east");
        long end = east.offset(ORDERS, -1, false);
        assertEquals(isDeleted ? 3 : 4, end, "east writes a marker only for a transaction that it knows");

        if (hasMarker) west.until("it is aborted", () -> west.offset(ORDERS, -1, true) == 3);
        west.createMirror(east.site, Map.of(MirrorDefinition.FAILBACK, "true", MirrorDefinition.STILL_MS, "0"));
        if (hasMarker) accept(MirrorProgress.CUT);
        west.until("it is copied", () -> west.has(ORDERS, each -> each.state() == State.COPYING && each.end() == end));
        assertEquals(List.of("k=west", "k=east"), committedAtWest());

        finish(west, MirrorPhase.PROMOTING);
        west.write(ORDERS, "k", "back");
        assertEquals(List.of("k=west", "k=east", "k=back"), committedAtWest());
    }

    @Test
    void aResetWhoseAbortMarkerWasCompactedAwayStopsThePartition() {
        west.create(ORDERS.topic(), 1, Map.of("cleanup.policy", "compact", "delete.retention.ms", "1000",
                "segment.ms", "500", "min.cleanable.dirty.ratio", "0.001"));
        west.leaveTransactionOpen(ORDERS, "aborted", "open", LATE_MS);
        failOverWithAReset();
        for (int i = 0; i < 20; i++) {
            east.write(ORDERS, "k", "east");
            universe.run(SiteAdmin.SECOND);
        }

        west.createMirror(east.site, Map.of(MirrorDefinition.FAILBACK, "true"));
        accept(MirrorProgress.SKIP);

        west.until("it stops", () -> west.has(ORDERS, each -> each.reason().contains("lost the marker")));
        assertEquals(List.of(), committedAtWest());
        finish(west, MirrorPhase.CLOSING);
        west.write(ORDERS, "k", "back");
        assertEquals(List.of("k=back"), committedAtWest());
    }

    @Test
    void aResetBehindItsAbortMarkerIsCopied() {
        west.create(ORDERS.topic(), 1, Map.of());
        west.leaveTransactionOpen(ORDERS, "aborted", "open", LATE_MS);
        failOverWithAReset();
        east.write(ORDERS, "k", "east");

        west.createMirror(east.site, Map.of(MirrorDefinition.FAILBACK, "true", MirrorDefinition.STILL_MS, "0"));
        finish(west, MirrorPhase.PROMOTING);

        assertEquals(List.of("k=east"), committedAtWest());
    }

    /// East has a producer of its own before the mirror, so its failover resets the producers.
    private void failOverWithAReset() {
        east.create("local", 1, Map.of());
        east.leaveTransactionOpen(new TopicPartition("local", 0), "k", "local", SOON_MS);
        east.createMirror(west.site, Map.of());
        east.until("it is copied", () -> east.has(ORDERS, each -> each.state() == State.COPYING && each.end() == 1));
        finish(east, MirrorPhase.CLOSING);
        assertEquals(3, east.offset(ORDERS, -1, false), "the record, its marker and the reset");
    }

    private List<String> committedAtWest() {
        return List.copyOf(west.read(ORDERS, true).values());
    }

    private void accept(String remedy) {
        west.until("it stops", () -> west.has(ORDERS, each -> each.remedy().startsWith(remedy)));
        west.tryToAlter(ConfigResource.topic(ORDERS.topic()),
                Map.of(TopicMirror.ACCEPTED, "0:" + west.report().partitions().getFirst().remedy()));
    }

    private static void finish(SiteAdmin target, MirrorPhase phase) {
        target.move(phase);
        target.until("it is promoted", () -> target.site.mirror().phase() == MirrorPhase.PROMOTED);
    }
}
