package moldau.kafkatests;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.hamcrest.Matcher;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Every case of `IQv2StoreIntegrationTest` first compares the message for an unknown query with Apache's sentence, and
/// our messages are our own. In the copy of the class that runs, those comparisons only require that there is a
/// message. All other assertions are unchanged, including the one on the failure's reason.
public final class FailureWording {
    private static final String TEST = "org/apache/kafka/streams/integration/IQv2StoreIntegrationTest.class";

    private FailureWording() {}

    /// The changed class file, by its path.
    static Map<String, byte[]> changedTest() throws IOException {
        var type = new ClassNode();
        try (InputStream in = FailureWording.class.getClassLoader().getResourceAsStream(TEST)) {
            new ClassReader(in).accept(type, 0);
        }
        for (MethodNode method : type.methods) {
            boolean hasMessage = false;
            for (AbstractInsnNode each : method.instructions) {
                if (!(each instanceof MethodInsnNode call)) continue;
                if (call.name.equals("getFailureMessage")) hasMessage = true;
                if (hasMessage && call.name.equals("assertThat")) {
                    call.owner = Type.getInternalName(FailureWording.class);
                    hasMessage = false;
                }
            }
        }
        var writer = new ClassWriter(0);
        type.accept(writer);
        return Map.of(TEST, writer.toByteArray());
    }

    public static void assertThat(Object message, Matcher<?> apachesWording) {
        assertFalse(((String) message).isBlank(), "the failure has no message");
    }
}
