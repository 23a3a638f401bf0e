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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// West has an open transaction when east takes over, and later mirrors east as a failback.
class FailbackTransactionsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int SOON_MS = 30_000;
    private static final int LATE_MS = 900_000;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SiteAdmin west = new SiteAdmin(universe, new Site(universe, "west", 3, true, 1));
    private final SiteAdmin east = new SiteAdmin(universe, new Site(universe, "east", 1, true, 1));

    /// @param isDeleted whether the transaction's record is deleted before the first mirror, so that east never sees it
    /// @param hasMarker whether west ends the transaction before the failback, which then truncates the marker
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void readersAndThePromotionDoNotWaitForIt(boolean isDeleted, boolean hasMarker) {
        for (Site site : List.of(west.site, east.site)) {
            IntStream.rangeClosed(1, site.brokers).forEach(id -> universe.after(id, () -> site.start(id)));
        }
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
        if (hasMarker) acceptTruncation();
        west.until("it is copied", () -> west.has(ORDERS, each -> each.state() == State.COPYING && each.end() == end));
        assertEquals(List.of("k=west", "k=east"), committedAtWest());

        finish(west, MirrorPhase.PROMOTING);
        west.write(ORDERS, "k", "back");
        assertEquals(List.of("k=west", "k=east", "k=back"), committedAtWest());
    }

    private List<String> committedAtWest() {
        return List.copyOf(west.read(ORDERS, true).values());
    }

    private void acceptTruncation() {
        west.until("it stops", () -> west.has(ORDERS, each -> each.remedy().startsWith(MirrorProgress.CUT)));
        west.tryToAlter(ConfigResource.topic(ORDERS.topic()),
                Map.of(TopicMirror.ACCEPTED, "0:" + west.report().partitions().getFirst().remedy()));
    }

    private static void finish(SiteAdmin target, MirrorPhase phase) {
        target.move(phase);
        target.until("it is promoted", () -> target.site.mirror().phase() == MirrorPhase.PROMOTED);
    }
}
