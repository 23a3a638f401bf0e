package moldau.kafkatests;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/// The two places at which the tests' own tools look inside a class. No program does, so the jars do not have them,
/// and the copy on trial gets them. Neither changes what a class does.
final class Probes {
    private static final String LISTENER = "Lorg/apache/kafka/streams/KafkaStreams$StateListener;";

    private Probes() {}

    static byte[] added(String path, byte[] file) {
        return switch (path) {
            case "org/apache/kafka/streams/KafkaStreams.class" -> written(withListenerField(read(file)));
            case "org/apache/kafka/streams/Topology.class" -> written(withNamedSupplierCheck(read(file)));
            default -> file;
        };
    }

    /// `IntegrationTestUtils` reads the listener by reflection.
    private static ClassNode withListenerField(ClassNode streams) {
        if (streams.fields.stream().anyMatch(each -> each.name.equals("stateListener"))) return streams;
        streams.fields.add(new FieldNode(Opcodes.ACC_PRIVATE, "stateListener", LISTENER, null, null));
        for (MethodNode method : streams.methods) {
            if (!method.name.equals("setStateListener")) continue;
            var keep = new InsnList();
            keep.add(new VarInsnNode(Opcodes.ALOAD, 0));
            keep.add(new VarInsnNode(Opcodes.ALOAD, 1));
            keep.add(new FieldInsnNode(Opcodes.PUTFIELD, streams.name, "stateListener", LISTENER));
            method.instructions.insert(keep);
        }
        return streams;
    }

    /// Mock suppliers search the stack for `ApiUtils` to learn that they are only asked whether they give new ones.
    private static ClassNode withNamedSupplierCheck(ClassNode topology) {
        for (MethodNode method : topology.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof MethodInsnNode call && call.owner.equals("java/util/function/Supplier")
                        && call.name.equals("get")) {
                    method.instructions.set(call, new MethodInsnNode(Opcodes.INVOKESTATIC,
                            "org/apache/kafka/streams/internals/ApiUtils", "checkSupplier",
                            "(Ljava/util/function/Supplier;)Ljava/lang/Object;", false));
                }
            }
        }
        return topology;
    }

    private static ClassNode read(byte[] file) {
        var type = new ClassNode();
        new ClassReader(file).accept(type, 0);
        return type;
    }

    private static byte[] written(ClassNode type) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
