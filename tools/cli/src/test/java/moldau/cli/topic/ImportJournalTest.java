package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import moldau.cli.terminal.Terminal;
import org.junit.jupiter.api.Test;

class ImportJournalTest {
    private static Path directory(Map<String, String> environment) {
        var terminal = new Terminal(null, null, null, environment, false, false, false);
        return ImportJournal.of(terminal, "id", 1, 2).file().getParent();
    }

    @Test
    void theVariablesSayWhereItIs() {
        assertEquals(Path.of("/job/.local/state/moldau/imports"), directory(Map.of("HOME", "/job")));
        assertEquals(Path.of("/state/moldau/imports"), directory(Map.of("HOME", "/job", "XDG_STATE_HOME", "/state")));
    }
}
