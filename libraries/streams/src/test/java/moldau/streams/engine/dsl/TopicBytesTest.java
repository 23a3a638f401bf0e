package moldau.streams.engine.dsl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.WindowedSerdes;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.kstream.internals.TimeWindow;
import org.junit.jupiter.api.Test;

/// Bytes that the DSL writes to changelogs, repartition topics and outputs. Applications on Apache
/// Kafka Streams wrote these texts: both can go on where the other stopped.
class TopicBytesTest {
    private static final Serde<String> TEXT = Serdes.String();

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static <T> void assertWritten(String expected, T data, Serde<T> serde) {
        byte[] bytes = serde.serializer().serialize("topic", data);
        assertEquals(expected, hex(bytes));
        assertEquals(expected, hex(serde.serializer().serialize(
                "topic", serde.deserializer().deserialize("topic", bytes))), "read and written");
    }

    @Test
    void updatesOfGroupedTables() {
        ChangeSerde<String> serde = new ChangeSerde<>(TEXT);
        assertWritten("783101", new Change<>("x1", null), serde);
        assertWritten("783100", new Change<>(null, "x1"), serde);
        assertWritten("046162636402", new Change<>("ab", "cd"), serde);
        assertWritten("8c01" + "78".repeat(70) + "7902", new Change<>("x".repeat(70), "y"), serde);
    }

    @Test
    void updatesOfGroupedTablesThatSayWhetherTheyAreTheLatest() {
        ChangeSerde<String> serde = new ChangeSerde<>(TEXT);
        assertEquals(new Change<>("x1", null, false),
                serde.deserializer().deserialize("topic", bytes("78310004")));
        assertEquals(new Change<>("ab", "cd", true),
                serde.deserializer().deserialize("topic", bytes("04616263640105")));
    }

    @Test
    void referencesOfForeignKeyJoins() {
        SubscriptionSerde<String> serde = new SubscriptionSerde<>(TEXT, "references");
        byte[] hash = Murmur3.hash("x1".getBytes());
        assertWritten("01032d2b71d4c1071ff0b874051f94fb158a6100000000",
                new Subscription<>(hash, Subscription.Kind.KEEP_AND_ANSWER_IF_FOUND, "a", 0), serde);
        assertWritten("81016200000000",
                new Subscription<>(null, Subscription.Kind.FORGET_AND_ANSWER, "b", 0), serde);
        assertNull(serde.deserializer().deserialize(
                "topic", bytes("800062")).partition(), "version 0 has none");
    }

    @Test
    void answersOfForeignKeyJoins() {
        SubscriptionResponseSerde<String> serde = new SubscriptionResponseSerde<>(TEXT);
        byte[] hash = Murmur3.hash("x1".getBytes());
        assertWritten("002d2b71d4c1071ff0b874051f94fb158a4658",
                new Subscription.Response<>(hash, "FX", 3), serde);
        assertWritten("80", new Subscription.Response<>(null, null, 3), serde);
        assertEquals("000000017861",
                hex(new SubscriptionKeys<>(TEXT, TEXT).key(new SubscriptionTopics("topic"), null, "x", "a").get()));
    }

    @Test
    void hashesOfAllLengths() {
        assertArrayEquals(hash(-7122613646888064702L, -8341524471658347240L),
                Murmur3.hash(new byte[0]));
        byte[] bytes = new byte[33];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (i * 37 - 99);
        }
        assertArrayEquals(hash(5137201730460790547L, -3381158033772234085L), Murmur3.hash(bytes));
    }

    private static byte[] hash(long one, long two) {
        return ByteBuffer.allocate(16).putLong(one).putLong(two).array();
    }

    @Test
    void recordsOfStreamJoinsWithoutPartner() {
        assertWritten("0000018bcfe56be80161", new Unmatched.Key<>(1700000001000L, true, "a"),
                new UnmatchedKeySerde<>(TEXT));
        assertWritten("0000018bcfe5dd300063", new Unmatched.Key<>(1700000030000L, false, "c"),
                new UnmatchedKeySerde<>(TEXT));
        assertWritten("010000000100000003014131", List.of(new Unmatched.Value<>(true, "A1")),
                new UnmatchedValuesSerde<>(TEXT, TEXT));
        assertWritten("010000000100000003004339", List.of(new Unmatched.Value<>(false, "C9")),
                new UnmatchedValuesSerde<>(TEXT, TEXT));
    }

    @Test
    void updatesThatAreHeldBack() {
        RecordOrigin origin = new RecordOrigin("appd.tb", 0, 2, 1700000004000L,
                new RecordHeaders().add("h", new byte[] {'1'}), null, null);
        BufferedUpdate update = new BufferedUpdate(origin, null, "x1".getBytes(), "y2".getBytes());
        byte[] bytes = update.bytes(1700000000001L);
        assertEquals("0000018bcfe577a0000000000000000200000007617070642e74620000000000000001"
                + "00000001680000000131ffffffff0000000278310000000279320000018bcfe56801",
                hex(bytes));
        BufferedUpdate read = BufferedUpdate.read(ByteBuffer.wrap(bytes));
        assertEquals(hex(bytes), hex(read.bytes(1700000000001L)));
    }

    @Test
    void keysWithWindows() {
        assertWritten("610000018bcfe56800", new Windowed<>("a",
                new TimeWindow(1700000000000L, 1700000005000L)),
                new WindowedSerdes.TimeWindowedSerde<>(TEXT, 5000));
        assertWritten("610000018bcfe575ac0000018bcfe56be8", new Windowed<>("a",
                new SessionWindow(1700000001000L, 1700000003500L)),
                new WindowedSerdes.SessionWindowedSerde<>(TEXT));
    }
}
