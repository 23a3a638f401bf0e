package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.TreeSet;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a mirror fetches, on virtual time: seldom while it is level with its source, and at once while it is behind.
@Tag("long")
class MirrorPaceTest {
    private static final long MS = 1_000_000L;
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    /// One such record fills the share that a partition has of a fetch.
    private static final String LARGE = "x".repeat(1_000_000);

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SiteAdmin west = new SiteAdmin(universe, new Site(universe, "west", 1, false, 1));
    private final SiteAdmin east = new SiteAdmin(universe, new Site(universe, "east", 2, false, 1));

    @BeforeEach
    void mirrorWest() {
        universe.after(1, () -> west.site.start(1));
        universe.after(1, () -> east.site.start(1));
        universe.after(2, () -> east.site.start(2));
        west.create(EVENTS.topic(), 1, Map.of());
        east.until("all brokers run", () -> east.site.image().brokers().size() == east.site.brokers);
        east.createMirror(west.site, Map.of());
        west.write(EVENTS, "first", "1");
        east.until("the topic is copied", () -> east.has(EVENTS, each -> each.end() == 1));
    }

    @Test
    void aBusySourceIsFetchedInPortionsAndWithLittleLag() {
        var ends = new TreeSet<Long>();
        for (long until = universe.nowNanos() + 250 * MS; universe.nowNanos() < until; ) {
            west.write(EVENTS, "key", "x".repeat(20_000));
            ends.add(copiedEnd());
        }

        assertTrue(ends.size() >= 7 && ends.size() <= 12, ends::toString);
        long tookMs = msUntilCopied(west.offset(EVENTS, -1, false));
        assertTrue(tookMs < 40, tookMs + " ms");
    }

    @Test
    void aBacklogIsFetchedWithoutPauses() {
        east.move(MirrorPhase.PAUSED);
        east.until("it is paused", () -> east.has(EVENTS, each -> each.state() == MirrorProgress.State.PAUSED));
        for (int i = 0; i < 6; i++) west.write(EVENTS, "key", LARGE);
        assertEquals(1, copiedEnd());
        String state = MirrorDefinition.key(SiteAdmin.MIRROR, MirrorDefinition.STATE);
        east.tryToAlter(ConfigResource.ALL_BROKERS, Map.of(state, east.site.mirror().next(MirrorPhase.RUNNING)));
        msUntilCopied(2);

        long tookMs = msUntilCopied(7);
        assertTrue(tookMs < 40, tookMs + " ms");
    }

    /// The mirror's tick lets it go on too, but cannot come soon after both of these pauses.
    @ParameterizedTest
    @ValueSource(longs = {1_000, 1_125})
    void aPartitionThatWaitedForItsFollowerGoesOnSoon(long pauseMs) {
        SimHost follower = east.site.host(east.site.leader(EVENTS).equals(east.site.endpoint(1)) ? 2 : 1);
        long resumesNanos = universe.nowNanos() + pauseMs * MS;
        follower.pause(pauseMs * MS);
        for (int i = 0; i < 18; i++) west.write(EVENTS, "key", LARGE);
        universe.run(resumesNanos - universe.nowNanos() - 5 * MS);
        assertEquals(1, copiedEnd());

        long tookMs = msUntilCopied(19);
        assertTrue(tookMs < 80, tookMs + " ms");
    }

    private long copiedEnd() {
        return east.offset(EVENTS, -1, false);
    }

    private long msUntilCopied(long end) {
        long began = universe.nowNanos();
        while (copiedEnd() < end) {
            assertTrue(universe.nowNanos() - began < 5_000 * MS, "offset " + end + " is not reached");
            universe.run(MS);
        }
        return (universe.nowNanos() - began) / MS;
    }
}
