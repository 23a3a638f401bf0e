package moldau.kafkatests;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/// Makes changed copies of Apache's test classes.
final class TestClasses {
    private TestClasses() {}

    /// @param change gets each method, and must leave the sizes of its stack as they are
    static byte[] changed(String path, Consumer<MethodNode> change) throws IOException {
        var type = new ClassNode();
        try (InputStream in = TestClasses.class.getClassLoader().getResourceAsStream(path)) {
            new ClassReader(in).accept(type, 0);
        }
        type.methods.forEach(change);
        var writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }
}
