package moldau.cli.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CounterpartsTest {
    @Test
    void everyPackageThatExistsIsMigrated() {
        assertEquals("moldau.streams.processor.assignment",
                Counterparts.ofPackage("org.apache.kafka.streams.processor.assignment"));
        assertEquals("moldau.client.common.security.scram",
                Counterparts.ofPackage("org.apache.kafka.common.security.scram"));
        assertEquals("moldau.streams.test", Counterparts.ofPackage("org.apache.kafka.streams.test"));
    }

    @Test
    void whatHasNoCounterpartIsLeft() {
        for (String each : List.of("clients", "common.security", "common.requests", "streams.engine.run", "connect")) {
            assertNull(Counterparts.ofPackage(Counterparts.APACHES + each), each);
        }
        // The plain client's classes only have names like Kafka's.
        assertNull(Counterparts.ofClass("org.apache.kafka.clients.Consumer"));
    }

    @Test
    void classesAreFoundWhereverTheyLive() {
        assertEquals("moldau.client.TopicPartition", Counterparts.ofClass("org.apache.kafka.common.TopicPartition"));
        assertEquals("moldau.client.common.TopicPartitionInfo",
                Counterparts.ofClass("org.apache.kafka.common.TopicPartitionInfo"));
        assertEquals("moldau.streams.processor.api.MockProcessorContext",
                Counterparts.ofClass("org.apache.kafka.streams.processor.api.MockProcessorContext"));
    }

    @Test
    void theClassesOfTheTestDriverAreThoseOfItsSources() throws IOException {
        Path sources = Path.of("../../libraries/streams-test/src/main/java");
        var published = new HashSet<String>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                String name = sources.relativize(each).toString().replace('/', '.').replaceFirst("\\.java$", "");
                if (!name.contains(".engine.") && Files.readString(each).contains("\npublic ")) published.add(name);
            }
        }
        assertEquals(published, Counterparts.OF_TEST_DRIVER);
    }
}
