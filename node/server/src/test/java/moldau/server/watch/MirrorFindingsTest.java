package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import moldau.status.Warning;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorProgress.State;
import moldau.wire.mirror.MirrorReport;
import org.junit.jupiter.api.Test;

class MirrorFindingsTest {
    private static List<String> warnings(State state, long lagMs) {
        List<MirrorProgress> partitions = IntStream.range(0, 2)
                .mapToObj(i -> new MirrorProgress("old", "t", i, state, 0, 5, 5, 9, 0, lagMs, "", "why")).toList();
        return MirrorFindings.of(new MirrorReport(partitions, List.of()), 2).stream().map(Warning::id).toList();
    }

    @Test
    void warnsOnceForAMirrorThatStopsWaitsOrLagsButNotForAPause() {
        assertEquals(List.of("mirror-stopped/2/old"), warnings(State.STOPPED, -1));
        assertEquals(List.of("mirror-behind/2/old"), warnings(State.WAITING, -1));
        assertEquals(List.of("mirror-behind/2/old"), warnings(State.COPYING, 61_000));
        assertEquals(List.of(), warnings(State.COPYING, 1_000));
        assertEquals(List.of(), warnings(State.PAUSED, 61_000));
    }
}
