package moldau.sql;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockedDatabaseTest {
    @Test
    void aFullTemporaryDirectoryIsNamedWithItsRemedy() {
        List<String> messages = List.of(
                "IO Error: Could not write file \"/tmp/a/result.parquet\": No space left on device", """
                IO Error: Async write failed for range [offset=504986, size=12287]: {"exception_type":"IO",\
                "exception_message":"Could not write file \\"/tmp/a/result-0.txt\\": No space left on device",\
                "errno":"28"}""");

        try (var database = new LockedDatabase(QueryMemory.byDefault())) {
            for (String each : messages) {
                String said = database.explained(new SQLException(each)).text();

                assertTrue(said.contains(database.directory().getParent() + ": No space left on device\n"), said);
                assertTrue(said.contains("-Djava.io.tmpdir"), said);
            }
        }
    }
}
