package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientLogTest {

    private final List<String> lines = new ArrayList<>();
    private long nowMs;
    private final ClientLog log =
            new ClientLog("c", () -> nowMs, (event, line) -> lines.add(line.replace(event.advice, "").strip()));

    @Test
    void repeatsAreSummarized() {
        for (; nowMs <= ClientLog.SUMMARY_MS; nowMs += 100) log.tell(ClientEvent.CONNECTION_FAILED, "a", "A is\ndown");
        log.tell(ClientEvent.CONNECTION_FAILED, "b", "B is down.");
        assertEquals(List.of("[c] A is down.", "[c] A is down. This has happened 300 times in 30 s.", "[c] B is down."),
                lines);
    }

    @Test
    void whatPassesByItselfIsLoggedOnlyIfItLasts() {
        for (; nowMs < 600_000; nowMs += 20_000) log.tell(ClientEvent.LEADER_MISSING, "No leader");
        assertEquals(List.of(), lines);
        for (; nowMs < 610_000; nowMs += 1_000) log.tell(ClientEvent.LEADER_MISSING, "No leader");
        assertEquals(List.of("[c] No leader. This has happened 3 times in 2 s."), lines);
    }

    @Test
    void manySubjectsFloodNeitherTheLogNorTheHeap() {
        for (int topic = 0; topic < 5_000; topic++) log.tell(ClientEvent.TOPIC_REFUSED, topic, "Refused");
        assertEquals(ClientLog.SUBJECTS_MAX + 1, lines.size());
    }
}
