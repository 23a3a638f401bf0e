package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.ListDeserializer;
import moldau.client.common.serialization.ListSerializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/// What our serdes write is what Apache's write, and each reads what the other wrote.
class SerdesAgreeTest {
    private static <T> void agree(
            Serde<T> ours, org.apache.kafka.common.serialization.Serde<T> theirs, List<T> values) {
        for (T value : values) {
            byte[] bytes = ours.serializer().serialize("t", new RecordHeaders(), value);
            assertArrayEquals(theirs.serializer().serialize("t", value), bytes);
            assertEquals(value, ours.deserializer().deserialize("t", bytes));
            if (bytes == null) continue;
            ByteBuffer within = ByteBuffer.allocate(bytes.length + 2).put((byte) 9).put(bytes);
            within.flip().position(1);
            assertEquals(value, ours.deserializer().deserialize("t", new RecordHeaders(), within));
        }
    }

    @Test
    void oneValue() {
        agree(Serdes.Integer(), org.apache.kafka.common.serialization.Serdes.Integer(),
                Arrays.asList(0, -1, Integer.MIN_VALUE, 77, null));
        agree(Serdes.Long(), org.apache.kafka.common.serialization.Serdes.Long(),
                Arrays.asList(0L, -1L, Long.MIN_VALUE, 1L << 40, null));
        agree(Serdes.Short(), org.apache.kafka.common.serialization.Serdes.Short(),
                Arrays.asList((short) -2, (short) 300, null));
        agree(Serdes.Float(), org.apache.kafka.common.serialization.Serdes.Float(),
                Arrays.asList(1.5f, Float.NaN, -0f, null));
        agree(Serdes.Double(), org.apache.kafka.common.serialization.Serdes.Double(),
                Arrays.asList(1.5, Double.NEGATIVE_INFINITY, null));
        agree(Serdes.Boolean(), org.apache.kafka.common.serialization.Serdes.Boolean(),
                Arrays.asList(true, false, null));
        agree(Serdes.String(), org.apache.kafka.common.serialization.Serdes.String(),
                Arrays.asList("", "łódź \uD83D\uDE80", null));
        agree(Serdes.UUID(), org.apache.kafka.common.serialization.Serdes.UUID(),
                Arrays.asList(new UUID(1, -2), null));
        agree(Serdes.Void(), org.apache.kafka.common.serialization.Serdes.Void(),
                Arrays.asList((Void) null));
    }

    @Test
    void encodingsComeFromSettings() {
        Map<String, String> settings = Map.of("key.serializer.encoding", "UTF-16",
                "serializer.encoding", "ISO-8859-1", "deserializer.encoding", "ISO-8859-1");
        for (boolean isKey : new boolean[] {true, false}) {
            Serde<String> ours = Serdes.String();
            var theirs = org.apache.kafka.common.serialization.Serdes.String();
            ours.configure(settings, isKey);
            theirs.configure(settings, isKey);
            assertArrayEquals(theirs.serializer().serialize("t", "größer"),
                    ours.serializer().serialize("t", "größer"));
            assertEquals("größer", ours.deserializer().deserialize("t",
                    "größer".getBytes(java.nio.charset.StandardCharsets.ISO_8859_1)));
        }
    }

    @Test
    void buffersAreWrittenFromTheirBeginning() {
        List<ByteBuffer> buffers = new ArrayList<>();
        buffers.add(ByteBuffer.allocate(5).put((byte) 1).put((byte) 2));
        buffers.add(ByteBuffer.allocate(5).put((byte) 1).put((byte) 2).flip());
        buffers.add(ByteBuffer.allocateDirect(5).put((byte) 1).flip());
        buffers.add(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}, 1, 2));
        buffers.add(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}, 1, 2).slice());
        for (ByteBuffer each : buffers) {
            byte[] theirs = org.apache.kafka.common.serialization.Serdes.ByteBuffer()
                    .serializer().serialize("t", each.duplicate());
            assertArrayEquals(theirs, Serdes.ByteBuffer().serializer().serialize("t", each));
        }
    }

    private static <T> void listsAgree(
            Serde<T> ours, org.apache.kafka.common.serialization.Serde<T> theirs, T value) {
        for (List<T> list : List.of(List.<T>of(), List.of(value), Arrays.asList(null, value, null))) {
            byte[] bytes = new ListSerializer<>(ours.serializer()).serialize("t", list);
            assertArrayEquals(new org.apache.kafka.common.serialization.ListSerializer<>(
                    theirs.serializer()).serialize("t", list), bytes);
            @SuppressWarnings("unchecked")
            Class<ArrayList<T>> type = (Class<ArrayList<T>>) (Class<?>) ArrayList.class;
            assertEquals(list,
                    new ListDeserializer<>(type, ours.deserializer()).deserialize("t", bytes));
        }
    }

    @Test
    void lists() {
        listsAgree(Serdes.Integer(), org.apache.kafka.common.serialization.Serdes.Integer(), 7);
        listsAgree(Serdes.UUID(), org.apache.kafka.common.serialization.Serdes.UUID(), new UUID(3, 4));
        listsAgree(Serdes.Boolean(), org.apache.kafka.common.serialization.Serdes.Boolean(), true);
        listsAgree(Serdes.String(), org.apache.kafka.common.serialization.Serdes.String(), "ab");
    }

    @Test
    void listsAsSettingsSay() {
        var settings = Map.of("default.list.value.serde.type", "java.util.LinkedList",
                "default.list.value.serde.inner", Serdes.LongSerde.class);
        Serde<List<Long>> serde = new Serdes.ListSerde<>();
        serde.configure(settings, false);
        byte[] bytes = serde.serializer().serialize("t", List.of(5L));
        List<Long> read = serde.deserializer().deserialize("t", bytes);
        assertEquals(java.util.LinkedList.class, read.getClass());
        assertEquals(List.of(5L), read);
    }

    @Test
    void bytesOfAnotherSerializerAreRefused() {
        for (Serde<?> each : List.of(Serdes.Integer(), Serdes.Long(), Serdes.Short(), Serdes.Float(),
                Serdes.Double(), Serdes.Boolean(), Serdes.UUID())) {
            Deserializer<?> deserializer = each.deserializer();
            assertThrows(SerializationException.class,
                    () -> deserializer.deserialize("t", new byte[] {1, 2, 3}));
        }
        @SuppressWarnings("unchecked")
        Class<ArrayList<Integer>> type = (Class<ArrayList<Integer>>) (Class<?>) ArrayList.class;
        var lists = new ListDeserializer<>(type, Serdes.Integer().deserializer());
        for (byte[] each : new byte[][] {{}, {5}, {0, 0, 0, 0, 0, 0, 0, 0, 1},
                {1, 0x7f, -1, -1, -1, 0x7f, -1, -1, -1}, {0, 0x7f, -1, -1, -1}}) {
            assertThrows(SerializationException.class, () -> lists.deserialize("t", each));
        }
    }
}
