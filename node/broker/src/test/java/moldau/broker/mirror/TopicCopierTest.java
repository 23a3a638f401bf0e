package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.Test;

class TopicCopierTest {
    @Test
    void aFailbackDoesNotClaimToHaveSeenTheTombstonesSinceTheFailover() {
        var settings = new HashMap<>(Map.of(TopicMirror.SINCE_MS, "1700000000000"));
        settings.putAll(TopicCopier.failbackChanges("back", "id", 1_000));

        TopicMirror mirror = TopicMirror.of(settings::get);
        assertEquals("back", mirror.name());
        assertEquals(0, mirror.sinceMs());
        assertEquals("1001", settings.get(TopicMirror.EPOCH_MIN));
    }
}
