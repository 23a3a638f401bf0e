package moldau.trials.tables;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guide's source and `moldau table` make an exact copy of PostgreSQL's tables, through a [CopyTrial].
@Tag("long")
@Tag("connect")
class DebeziumTableTest {
    @Test
    void eachTableEqualsItsCopy(@TempDir Path home) throws Exception {
        CopyTrial.run(home, "--interval 200ms");
    }
}
