package moldau.kafkatests;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/// The tests are compiled: a method that a program finds by its name and parameters, they find only by its erased
/// return type too. Where the product's differs in that alone, it gets a bridge, so that what fails is what would
/// fail in a program's source as well.
final class Bridges {
    private final Map<String, ClassNode> ours = new HashMap<>();
    private final Map<String, ClassNode> theirs = new HashMap<>();

    static ClassNode node(byte[] b, int flags) {
        ClassNode n = new ClassNode();
        new ClassReader(b).accept(n, flags);
        return n;
    }

    void ours(byte[] b) {
        ClassNode n = node(b, 0);
        ours.put(n.name, n);
    }

    void theirs(byte[] b) {
        ClassNode n = node(b, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        theirs.put(n.name, n);
    }

    private ClassNode find(String name) {
        ClassNode n = ours.get(name);
        if (n == null) n = theirs.get(name);
        if (n == null && name.startsWith("java/"))
            try (var in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
                if (in != null)
                    theirs.put(
                            name,
                            n =
                                    node(
                                            in.readAllBytes(),
                                            ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG));
            } catch (IOException e) {
                return null;
            }
        return n;
    }

    private static String parameters(String descriptor) {
        return descriptor.substring(0, descriptor.indexOf(')') + 1);
    }

    /// @return {owner, method}: exactly that method, or the first with the same parameters
    private Object[] method(ClassNode c, String name, String descriptor, boolean exact) {
        if (c == null) return null;
        for (MethodNode m : c.methods)
            if (m.name.equals(name)
                    && (exact
                            ? m.desc.equals(descriptor)
                            : parameters(m.desc).equals(parameters(descriptor)))
                    && (m.access & Opcodes.ACC_PRIVATE) == 0) return new Object[] {c, m};
        Object[] r =
                c.superName == null ? null : method(find(c.superName), name, descriptor, exact);
        for (String i : c.interfaces) if (r == null) r = method(find(i), name, descriptor, exact);
        return r;
    }

    private static MethodNode call(
            String owner, boolean itf, int access, String name, String from, String to) {
        MethodNode m = new MethodNode(access, name, from, null, null);
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        int slot = 0;
        if (!isStatic) m.instructions.add(new VarInsnNode(Opcodes.ALOAD, slot++));
        for (Type t : Type.getArgumentTypes(from)) {
            m.instructions.add(new VarInsnNode(t.getOpcode(Opcodes.ILOAD), slot));
            slot += t.getSize();
        }
        m.instructions.add(
                new MethodInsnNode(
                        isStatic
                                ? Opcodes.INVOKESTATIC
                                : itf ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
                        owner,
                        name,
                        to,
                        itf));
        Type want = Type.getReturnType(from);
        if (want.getSort() >= Type.ARRAY)
            m.instructions.add(new TypeInsnNode(Opcodes.CHECKCAST, want.getInternalName()));
        m.instructions.add(new InsnNode(want.getOpcode(Opcodes.IRETURN)));
        return m;
    }

    private void bridge(ClassNode c, ClassNode apache) {
        boolean itf = (c.access & Opcodes.ACC_INTERFACE) != 0;
        for (MethodNode a : apache.methods) {
            if ((a.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) == 0
                    || (a.access & Opcodes.ACC_SYNTHETIC) != 0
                    || a.name.startsWith("<")
                    || method(c, a.name, a.desc, true) != null) continue;
            Object[] near = method(c, a.name, a.desc, false);
            if (near == null) continue;
            MethodNode m = (MethodNode) near[1];
            int had = Type.getReturnType(m.desc).getSort();
            int want = Type.getReturnType(a.desc).getSort();
            if (((m.access ^ a.access) & Opcodes.ACC_STATIC) != 0
                    || (had < Type.ARRAY || want < Type.ARRAY) && had != want) continue;
            int access =
                    Opcodes.ACC_PUBLIC
                            | Opcodes.ACC_SYNTHETIC
                            | Opcodes.ACC_BRIDGE
                            | m.access & Opcodes.ACC_STATIC;
            c.methods.add(call(c.name, itf, access, a.name, a.desc, m.desc));
            if (itf
                    && (m.access & Opcodes.ACC_ABSTRACT)
                            != 0) { // whoever implements either of the two has both
                if (near[0] == c) c.methods.remove(m);
                c.methods.add(call(c.name, true, access, a.name, m.desc, a.desc));
            }
        }
    }

    /// What the tests' own tools reach for, beside the API.
    private void tools() {
        ClassNode streams =
                ours.get(
                        "org/apache/kafka/streams/KafkaStreams"); // IntegrationTestUtils reads its
                                                                  // listener by reflection
        String listener = "Lorg/apache/kafka/streams/KafkaStreams$StateListener;";
        if (streams != null
                && streams.fields.stream().noneMatch(f -> f.name.equals("stateListener"))) {
            streams.fields.add(
                    new FieldNode(Opcodes.ACC_PRIVATE, "stateListener", listener, null, null));
            for (MethodNode m : streams.methods)
                if (m.name.equals("setStateListener")) {
                    var i = new InsnList();
                    i.add(new VarInsnNode(Opcodes.ALOAD, 0));
                    i.add(new VarInsnNode(Opcodes.ALOAD, 1));
                    i.add(
                            new FieldInsnNode(
                                    Opcodes.PUTFIELD, streams.name, "stateListener", listener));
                    m.instructions.insert(i);
                }
        }
        ClassNode topology =
                ours.get(
                        "org/apache/kafka/streams/Topology"); // where a supplier is only asked to
                                                              // see whether it gives new ones
        if (topology != null)
            for (MethodNode m : topology.methods)
                for (var i : m.instructions)
                    if (i instanceof MethodInsnNode c
                            && c.owner.equals("java/util/function/Supplier")
                            && c.name.equals("get"))
                        m.instructions.set(
                                c,
                                new MethodInsnNode(
                                        Opcodes.INVOKESTATIC,
                                        "org/apache/kafka/streams/internals/ApiUtils",
                                        "checkSupplier",
                                        "(Ljava/util/function/Supplier;)Ljava/lang/Object;",
                                        false));
    }

    Map<String, byte[]> all() {
        Map<String, byte[]> r = new HashMap<>();
        for (ClassNode c : List.copyOf(ours.values())) {
            ClassNode a = theirs.get(c.name);
            if (a != null) bridge(c, a);
        }
        tools();
        ours.forEach(
                (name, c) -> {
                    ClassWriter w = new ClassWriter(ClassWriter.COMPUTE_MAXS);
                    c.accept(w);
                    r.put(name, w.toByteArray());
                });
        return r;
    }
}
