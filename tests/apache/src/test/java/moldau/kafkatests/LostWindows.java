package moldau.kafkatests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.streams.KeyValueTimestamp;
import org.apache.kafka.streams.integration.utils.IntegrationTestUtils;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/// Four tests of `onWindowClose()` expect no result of the windows that Kafka Streams expires before it emits them.
/// Ours emits them (docs/reference/differences.md), and no setting brings the loss back. In the copies of the classes
/// that run, the results first come here. Those windows must be among them, and the tests' own assertions get the rest.
public final class LostWindows implements BeforeTestExecutionCallback {
    private static final String HOPPING =
            "org/apache/kafka/streams/integration/TimeWindowedKStreamIntegrationTest.class";
    private static final String SLIDING =
            "org/apache/kafka/streams/kstream/internals/KStreamSlidingWindowAggregateTest.class";
    /// For each time that a test reads its results: the lost ones, with their timestamps.
    private static final Map<String, List<List<String>>> LOST = Map.of(
            "shouldAggregateWindowedWithNoGrace", List.of(List.of("[A@10/20] 0+3 10", "[B@10/20] 0+5+6 15")),
            "shouldAggregateWindowedWithGrace", List.of(List.of("[A@5/15] 0+2+3 10", "[B@5/15] 0+4+5 11")),
            "shouldRestoreAfterJoinRestart",
            List.of(List.of("[B@10/20] 0+L2,R2+L2,R2 15"), List.of("[C@20/30] 0+L3,R3 25")),
            "testAggregateRandomInput", List.of(List.of("0 ARSTU 10", "3 ASTU 10", "4 ATU 10", "5 ABTU 15",
                    "6 ABCU 16", "8 ABCDU 18", "9 ABCD 18", "11 BCD 18", "16 CD 18", "17 D 18", "20 E 30", "30 EF 40",
                    "31 F 40", "45 G 55", "46 GH 56", "48 GHIJ 58")));

    private static final Deque<List<String>> AHEAD = new ArrayDeque<>();

    @Override
    public void beforeTestExecution(ExtensionContext test) {
        AHEAD.clear();
        if (!test.getDisplayName().contains("ON_WINDOW_CLOSE")) return;
        AHEAD.addAll(LOST.getOrDefault(test.getRequiredTestMethod().getName(), List.of()));
    }

    /// The changed class files, by their paths.
    static Map<String, byte[]> changedTests() throws IOException {
        return Map.of(HOPPING, changed(HOPPING), SLIDING, changed(SLIDING));
    }

    private static byte[] changed(String test) throws IOException {
        String here = Type.getInternalName(LostWindows.class);
        return TestClasses.changed(test, method -> {
            for (AbstractInsnNode each : method.instructions.toArray()) {
                if (!(each instanceof MethodInsnNode call)) continue;
                if (call.name.equals("waitUntilMinKeyValueWithTimestampRecordsReceived")) {
                    call.owner = here;
                } else if (call.name.equals("verifyRandomTestResults")) {
                    method.instructions.insertBefore(call, new MethodInsnNode(
                            Opcodes.INVOKESTATIC, here, "withoutLost", "(Ljava/util/Map;)Ljava/util/Map;"));
                }
            }
        });
    }

    public static <K, V> List<KeyValueTimestamp<K, V>> waitUntilMinKeyValueWithTimestampRecordsReceived(
            Properties consumer, String topic, int count, long waitMs) throws Exception {
        List<String> missing = nextLost();
        List<KeyValueTimestamp<K, V>> results = new ArrayList<>(IntegrationTestUtils
                .<K, V>waitUntilMinKeyValueWithTimestampRecordsReceived(
                        consumer, topic, count + missing.size(), waitMs));
        results.removeIf(each -> missing.remove(each.key() + " " + each.value() + " " + each.timestamp()));
        assertEquals(List.of(), missing, "windows without a result");
        return results;
    }

    /// @param results by the starts of their windows
    public static Map<Long, ValueAndTimestamp<String>> withoutLost(Map<Long, ValueAndTimestamp<String>> results) {
        List<String> missing = nextLost();
        results.entrySet().removeIf(each ->
                missing.remove(each.getKey() + " " + each.getValue().value() + " " + each.getValue().timestamp()));
        assertEquals(List.of(), missing, "windows without a result");
        return results;
    }

    private static List<String> nextLost() {
        return new ArrayList<>(AHEAD.isEmpty() ? List.of() : AHEAD.remove());
    }
}
