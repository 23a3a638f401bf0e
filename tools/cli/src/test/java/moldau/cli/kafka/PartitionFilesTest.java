package moldau.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import moldau.cli.kafka.reassign.ReassignmentFile;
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

    /// JSON has no comments, so people park rows and old values under names that Apache Kafka's tools do not read.
    @ParameterizedTest
    @ValueSource(strings = {
        "{'partitions':[{'topic':'a','partition':0,%1$s}],'later':[{'topic':'b','partition':0,%2$s}]}",
        "{'later':[{'topic':'b','partition':0,%2$s}],'partitions':[{'topic':'a','partition':0,%1$s}]}",
        "{'partitions':[{'topic':'a','partition':0,%1$s,'was':{%2$s}}]}",
        "{'partitions':[{'topic':'a','partition':0,%2$s,%1$s}]}"})
    void whatIsUnderAnUnknownFieldIsNotCarriedOut(String form) {
        byte[] text = form.formatted("'offset':5,'replicas':[4]", "'offset':900,'replicas':[1]").replace('\'', '"')
                .getBytes(UTF_8);
        var only = new TopicPartition("a", 0);

        assertAll(() -> assertEquals(Map.of(only, 5L), KafkaDeleteRecords.read(text)),
                () -> assertEquals(Map.of(only, List.of(4)), ReassignmentFile.read(text).replicas()));
    }

    /// A full stop for a comma would otherwise delete a replica.
    @ParameterizedTest
    @ValueSource(strings = {"'partition':0,'replicas':[4.5,6],'offset':1.250",
        "'partition':0.1,'replicas':[4],'offset':1", "'partition':0,'offset':-1.5,'replicas':[4],'log_dirs':'any'"})
    void aValueOfTheWrongTypeIsRefused(String fields) {
        byte[] text = rows(("{'topic':'a'," + fields + "}").replace('\'', '"'));

        assertAll(() -> assertThrows(Failure.class, () -> KafkaDeleteRecords.read(text)),
                () -> assertThrows(Failure.class, () -> ReassignmentFile.read(text)));
    }

    @Test
    void directoriesThatAreMisspeltAreNotForgotten() {
        assertThrows(Failure.class, () -> ReassignmentFile.read(rows(
                "{\"topic\":\"a\",\"partition\":0,\"replicas\":[1],\"log_dir\":[\"/data\"]}")));
    }
}
