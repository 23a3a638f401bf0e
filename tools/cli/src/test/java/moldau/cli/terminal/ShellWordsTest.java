package moldau.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShellWordsTest {
    @Test
    void theProgramsPathIsQuotedOnlyWhereAShellNeedsIt() {
        var terminal = new Terminal(null, null, null, Map.of("MOLDAU_COMMAND", "/Ann's x/moldau"), false, false, false);
        assertEquals("'/Ann'\\''s x/moldau'", ShellWords.moldau(terminal));
        assertEquals("./moldau", ShellWords.quoted("./moldau"));
        assertEquals("'[::1]:9093'", ShellWords.quoted("[::1]:9093"));
    }
}
