package moldau.console.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HereApiTest {
    @Test
    void scriptsAreBesideTheCommandOrElseInItsHome(@TempDir Path directory) throws IOException {
        var environment = Map.of("MOLDAU_HOME", "/opt/moldau", "MOLDAU_COMMAND", directory + "/moldau");
        assertEquals("/opt/moldau/bin/", HereApi.programs(environment).get("scripts"));

        Files.createFile(Files.createDirectory(directory.resolve("bin")).resolve("kafka-topics.sh"));

        assertEquals(directory + "/bin/", HereApi.programs(environment).get("scripts"));
    }
}
