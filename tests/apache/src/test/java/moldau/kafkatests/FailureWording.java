package moldau.kafkatests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import org.hamcrest.Matcher;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/// Two classes compare messages with Apache's sentences, and our messages are our own. In the copies of the classes
/// that run, those comparisons come here. All other assertions are unchanged.
///
/// - Every case of `IQv2StoreIntegrationTest` first checks the failure of an unknown query. It must have a message.
/// - `StoreQueryIntegrationTest` repeats a query that meets a rebalance. It must have our message for that case.
public final class FailureWording {
    private static final String IQ_V2 = "org/apache/kafka/streams/integration/IQv2StoreIntegrationTest.class";
    private static final String STORE_QUERY = "org/apache/kafka/streams/integration/StoreQueryIntegrationTest.class";
    private static final Pattern DURING_REBALANCE =
            Pattern.compile("source-table (is (not on this instance|being restored|assigned to this)|it has)");

    private FailureWording() {}

    /// The changed class files, by their paths.
    static Map<String, byte[]> changedTests() throws IOException {
        return Map.of(IQ_V2, changed(IQ_V2, "getFailureMessage"),
                STORE_QUERY, changed(STORE_QUERY, "retriableException"));
    }

    /// @param marker the first assertion after a call of this method is the one that compares the wording
    private static byte[] changed(String test, String marker) throws IOException {
        return TestClasses.changed(test, method -> {
            boolean hasMessage = false;
            for (AbstractInsnNode each : method.instructions) {
                if (!(each instanceof MethodInsnNode call)) continue;
                if (call.name.equals(marker)) hasMessage = true;
                if (hasMessage && call.name.equals("assertThat")) {
                    call.owner = Type.getInternalName(FailureWording.class);
                    hasMessage = false;
                }
            }
        });
    }

    public static void assertThat(Object message, Matcher<?> apachesWording) {
        assertFalse(((String) message).isBlank(), "the failure has no message");
    }

    public static void assertThat(String reason, Object message, Matcher<?> apachesWording) {
        assertTrue(DURING_REBALANCE.matcher((String) message).find(), reason + " " + message);
    }
}
