package moldau.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import moldau.cli.options.Grammar;
import moldau.client.Received;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordFormatterTest {
    private static final Grammar GRAMMAR =
            new Grammar("kafka-console-consumer.sh", Grammar.Voice.KAFKAS);
    /// An offset that group g committed of t-7, as `__consumer_offsets` has it.
    private static final byte[] KEY = ByteBuffer.allocate(12).putShort((short) 1)
            .putShort((short) 1).put((byte) 'g').putShort((short) 1).put((byte) 't').putInt(7).array();
    private static final byte[] VALUE = ByteBuffer.allocate(24).putShort((short) 3)
            .putLong(42).putInt(5).putShort((short) 0).putLong(1_000).array();

    private static String printed(String formatter, byte[] key, byte[] value) {
        var out = new ByteArrayOutputStream();
        RecordFormatter.of(formatter, new PrintStream(out, true, UTF_8), Map.of(), GRAMMAR).print(
                new Received("__consumer_offsets", 0, 9, 1, false, key, value, List.of(), 0), 0);
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"org.apache.kafka.tools.consumer.OffsetsMessageFormatter",
        "kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter"})
    void committedOffsetsAreShownUnderTodaysNameAndTheOldOne(String formatter) {
        String key = "{\"key\":{\"type\":1,\"data\":{\"group\":\"g\",\"topic\":\"t\",\"partition\":7}},\"value\":";

        assertEquals(key + "{\"version\":3,\"data\":{\"offset\":42,\"leaderEpoch\":5,\"metadata\":\"\","
                + "\"commitTimestamp\":1000}}}\n", printed(formatter, KEY, VALUE));
        assertEquals(key + "null}\n", printed(formatter, KEY, null));
    }

    @Test
    void recordsOfAnotherKindArePassedOver() {
        assertEquals("", printed("org.apache.kafka.tools.consumer.GroupMetadataMessageFormatter", KEY, VALUE));
        assertEquals("", printed("org.apache.kafka.tools.consumer.OffsetsMessageFormatter", null, VALUE));
    }

    @Test
    void aTopicThatAFormatterIsNotForIsSaidToBeSo() {
        byte[] text = "no key".getBytes(UTF_8);

        assertThrows(Failure.class, () -> printed(
                "org.apache.kafka.tools.consumer.OffsetsMessageFormatter", new byte[] {0, 1, 9}, text));
        assertThrows(Failure.class, () -> printed("com.example.Mine", text, text));
    }
}
