package moldau.trials.command;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Puts the classes of a mutant in the place of the running ones, and takes them back. All other code stays compiled,
/// so a seed takes a fraction of the time that it takes in a new process. This class must be the JVM's agent.
public final class ClassSwap implements ClassFileTransformer {
    private static final String SUFFIX = ".class";
    private static Instrumentation jvm;

    /// By names with slashes.
    private final Map<String, byte[]> mutated;

    private ClassSwap(Map<String, byte[]> mutated) {
        this.mutated = mutated;
    }

    public static void premain(String options, Instrumentation instrumentation) {
        jvm = instrumentation;
    }

    /// @return null if the mutant changes more than the bodies of methods that are yet to run; nothing is swapped then
    static ClassSwap to(Path classes) throws IOException, UnmodifiableClassException {
        var mutated = new HashMap<String, byte[]>();
        for (Path file : MutantCompiler.filesIn(classes, SUFFIX)) {
            String resource = classes.relativize(file).toString();
            byte[] after = Files.readAllBytes(file);
            try (InputStream before = ClassLoader.getSystemResourceAsStream(resource)) {
                if (before == null || !outline(before.readAllBytes()).equals(outline(after))) return null;
            }
            mutated.put(resource.substring(0, resource.length() - SUFFIX.length()), after);
        }
        var swap = new ClassSwap(mutated);
        jvm.addTransformer(swap, true);
        swap.refreshLoadedClasses();
        return swap;
    }

    /// What a swap cannot change: the members of a class, and its static initializer, which does not run again.
    private static Set<String> outline(byte[] bytes) {
        ClassModel type = ClassFile.of().parse(bytes);
        var outline = new TreeSet<String>();
        for (FieldModel each : type.fields()) {
            outline.add(each.flags().flagsMask() + " " + each.fieldName() + each.fieldType());
        }
        for (MethodModel each : type.methods()) {
            outline.add(each.flags().flagsMask() + " " + each.methodName() + each.methodType());
            if (!each.methodName().equalsString("<clinit>")) continue;
            outline.add(each.code().orElseThrow().elementStream().filter(Instruction.class::isInstance).toList() + "");
        }
        return outline;
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
        return mutated.get(name);
    }

    void undo() throws UnmodifiableClassException {
        jvm.removeTransformer(this);
        refreshLoadedClasses();
    }

    private void refreshLoadedClasses() throws UnmodifiableClassException {
        jvm.retransformClasses(Stream.of(jvm.getAllLoadedClasses())
                .filter(each -> mutated.containsKey(each.getName().replace('.', '/'))).toArray(Class<?>[]::new));
    }
}
