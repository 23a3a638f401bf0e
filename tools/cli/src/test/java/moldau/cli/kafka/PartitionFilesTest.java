package moldau.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import moldau.cli.kafka.reassign.ReassignmentFile;
import moldau.cli.terminal.Failure;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files of partitions, by which records are deleted and replicas moved.
class PartitionFilesTest {
    private static byte[] rows(String rows) {
        return ("{\"version\":1,\"partitions\":[" + rows + "]}").getBytes(UTF_8);
    }

    @Test
    void eachRowIsReadWithWhatItSays() {
        assertEquals(Map.of(new TopicPartition("a", 0), 5L, new TopicPartition("b", 1), 7L),
                KafkaDeleteRecords.read(rows("{\"topic\":\"a\",\"partition\":0,\"offset\":5},"
                        + "{\"offset\":7,\"partition\":1,\"topic\":\"b\",\"note\":\"x\"}")));
        assertEquals(Map.of(new TopicPartition("a", 0), List.of(2, 1)),
                ReassignmentFile.read(rows("{\"topic\":\"a\",\"partition\":0,\"replicas\":[2,1]}")).replicas());
    }

    /// What a row lacks is not that of the row before, and no 0: records would be deleted.
    @ParameterizedTest
    @ValueSource(strings = {"{\"partition\":1,\"offset\":9}", "{\"topic\":\"b\",\"offset\":9}",
        "{\"topic\":\"b\",\"partition\":1}", "{\"topic\":\"b\",\"partition\":1,\"ofset\":9}"})
    void aRowThatLacksSomethingDeletesNothing(String row) {
        String first = "{\"topic\":\"a\",\"partition\":0,\"offset\":5},";

        assertThrows(Failure.class, () -> KafkaDeleteRecords.read(rows(first + row)));
    }

    @Test
    void directoriesThatAreMisspeltAreNotForgotten() {
        assertThrows(Failure.class, () -> ReassignmentFile.read(rows(
                "{\"topic\":\"a\",\"partition\":0,\"replicas\":[1],\"log_dir\":[\"/data\"]}")));
    }
}
