package moldau.kafkatests;

import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.test.TestUtils;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// `EosIntegrationTest` looks into open transactions with a consumer that has no `isolation.level`. Ours would read
/// only committed records (docs/reference/differences.md), so in the copy that runs it gets Kafka's default.
public final class UncommittedReads {
    private static final String EOS = "org/apache/kafka/streams/integration/EosIntegrationTest.class";
    private static final String WITHOUT_OWN_SETTINGS = Type.getMethodDescriptor(Type.getType(Properties.class),
            Type.getType(String.class), Type.getType(Class.class), Type.getType(Class.class));

    private UncommittedReads() {}

    /// The changed class files, by their paths.
    static Map<String, byte[]> changedTests() throws IOException {
        return Map.of(EOS, TestClasses.changed(EOS, UncommittedReads::change));
    }

    private static void change(MethodNode method) {
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof MethodInsnNode call && call.name.equals("consumerConfig")
                    && call.desc.equals(WITHOUT_OWN_SETTINGS)) {
                call.owner = Type.getInternalName(UncommittedReads.class);
            }
        }
    }

    public static Properties consumerConfig(String bootstrap, Class<?> keys, Class<?> values) {
        Properties settings = TestUtils.consumerConfig(bootstrap, keys, values);
        settings.put("isolation.level", "read_uncommitted");
        return settings;
    }
}
