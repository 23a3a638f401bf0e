package moldau.streams.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;
import org.junit.jupiter.api.Test;

/// The texts were sent by instances of Apache Kafka Streams 4.4.0.
class ProtocolBytesTest {
    private static final TaskId T0 = new TaskId(0, 0);
    private static final TaskId T1 = new TaskId(0, 1);

    private static final String CLAIM = "0000000b0000000bd04740eeb58845ada959cf9d5b1ce7db"
            + "0000000f3132372e302e302e313a313936393200000002"
            + "0000000000000001fffffffffffffffeffff00000000000000000000000000000008ffff"
            + "030000000000000000";

    private static final String ORDERS = "0000000b0000000b00000001000000000000000100000000000000010000000000000000"
            + "000000000000000100076d6978612e696e00000000000000010000000000076d6978612e"
            + "696e0000000200093132372e302e302e3100004ced000000010000000000000000000931"
            + "32372e302e302e3100004cec0000000100000000000000010000000200093132372e302e"
            + "302e3100004ced00000001000000000000000100093132372e302e302e3100004cec0000"
            + "00010000000000000000000000007fffffffffffffff";

    @Test
    void aClaimIsReadAndWrittenAsKafkaStreamsDoes() {
        ThreadSubscription claim = ThreadSubscription.read(HexFormat.of().parseHex(CLAIM));

        assertEquals(new ThreadSubscription(UUID.fromString("d04740ee-b588-45ad-a959-cf9d5b1ce7db"),
                "127.0.0.1:19692", Map.of(T1, ThreadSubscription.RUNNING, T0, 8L), (byte) 3, 0, Map.of()), claim);
        ThreadSubscription sameOrder = new ThreadSubscription(claim.processId(), claim.endpoint(), inOrder(), (byte) 3,
                0,
                Map.of());
        assertEquals(CLAIM, HexFormat.of().formatHex(sameOrder.bytes()));
    }

    private static Map<TaskId, Long> inOrder() {
        var sums = new java.util.LinkedHashMap<TaskId, Long>();
        sums.put(T1, ThreadSubscription.RUNNING);
        sums.put(T0, 8L);
        return sums;
    }

    @Test
    void tagsSurvive() {
        ThreadSubscription claim = new ThreadSubscription(new UUID(1, 2), "", Map.of(), (byte) 0, 4,
                Map.of("zone", "a", "rack", ""));

        assertEquals(claim, ThreadSubscription.read(claim.bytes()));
    }

    @Test
    void ordersAreReadAndWrittenAsKafkaStreamsDoes() {
        ThreadAssignment orders = ThreadAssignment.read(HexFormat.of().parseHex(ORDERS));

        var in0 = new TopicPartition("mixa.in", 0);
        var in1 = new TopicPartition("mixa.in", 1);
        assertEquals(List.of(T1), orders.active());
        assertEquals(Map.of(T0, Set.of(in0)), orders.standby());
        assertEquals(Map.of(new HostInfo("127.0.0.1", 19693), Set.of(in0),
                new HostInfo("127.0.0.1", 19692), Set.of(in1)), orders.activeByHost());
        assertEquals(ThreadAssignment.NEVER, orders.nextRebalanceMs());
        assertEquals(ORDERS, HexFormat.of().formatHex(orders.bytes()));
    }

    @Test
    void ofANewerThreadOnlyItsVersionsAreRead() {
        byte[] newer = HexFormat.of().parseHex("0000000c0000000dffff");

        ThreadSubscription claim = ThreadSubscription.read(newer);

        assertEquals(12, claim.version());
        assertEquals(13, claim.latestVersion());
    }

    @Test
    void othersAreRefused() {
        assertThrows(Malformed.class, () -> ThreadSubscription.read(null));
        assertThrows(Malformed.class, () -> ThreadSubscription.read(new byte[3]));
        assertThrows(Malformed.class, () -> ThreadSubscription.read(HexFormat.of().parseHex("0000000700000007")));
        assertThrows(Malformed.class, () -> ThreadAssignment.read(HexFormat.of().parseHex("0000000c0000000c")));
        assertThrows(Malformed.class,
                () -> ThreadAssignment.read(HexFormat.of().parseHex(ORDERS.substring(0, 90))));
    }
}
