package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Topologies of programs have the processors, names, stores, topics and sub-topologies that they
/// have with Apache Kafka Streams: so changelogs and repartition topics are found again.
class TopologyTextTest {
    @TestFactory
    Stream<DynamicTest> aProgramHasTheTopologyThatItHasWithApacheKafkaStreams() throws Exception {
        Map<String, String> expected = new Programs().get();
        Supplier<Map<String, String>> twin = Twin.of(Programs.class);
        Map<String, String> found = twin.get();
        return expected.entrySet().stream().map(program -> DynamicTest.dynamicTest(
                program.getKey(),
                () -> assertEquals(program.getValue(), found.get(program.getKey()))));
    }
}
