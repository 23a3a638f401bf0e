package moldau.kafkatests;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// The class path on which Apache's tests meet our code: the jars that users put in the place of Apache's, and
/// behind them Apache's own classes with emptied methods. So a test that reaches for something of which we have no
/// counterpart fails by saying so, and is never served by Apache's code.
final class JudgedJars {
    private static final String SERVICES = "META-INF/services/";
    private static final Pattern APACHE_MAIN = Pattern.compile("kafka(?!-test-common)[-_].*(?<!-test)\\.jar");
    /// Jars, or folders of classes where the build has not packed them.
    private static final Pattern SWAPPED =
            Pattern.compile("/(kafka-jars/kafka-[a-z-]+/target/|moldau-kafka-[^/]+\\.jar$)");
    /// Of these internal classes, ours have only what frameworks use. The tests' tools need all of Apache's members.
    private static final Pattern PARTIAL = Pattern.compile("org/apache/kafka/("
            + "common/utils/(Utils|AbstractIterator|ByteUtils|LogContext|ThreadUtils)"
            + "|common/network/(ChannelBuilder|Selectable)|common/config/internals/BrokerSecurityConfigs"
            + "|clients/(KafkaClient|NetworkClient|consumer/internals/AutoOffsetResetStrategy.*)"
            + "|streams/processor/internals/(StreamThread.*|.*Assignor|ProcessorNode|ProcessorRecordContext)"
            + "|streams/processor/internals/(PartitionGroup|StampedRecord|StreamTask))\\.class");

    private JudgedJars() {}

    /// Writes the jars into `folder`, and gives the whole class path.
    static String classPath(Path folder) throws IOException {
        Path standIns = home(JudgedJars.class);
        List<Path> all = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(each -> Path.of(each).toAbsolutePath()).filter(Files::exists).toList();
        List<Path> ours = all.stream().filter(each -> SWAPPED.matcher(each.toString()).find()).toList();
        if (ours.isEmpty()) throw new IllegalStateException("the swapped jars are not on the class path " + all);
        List<Path> apaches = named(all, APACHE_MAIN);

        var path = new ArrayList<>(List.of(standIns,
                write(folder.resolve("ours.jar"), probed(ours)),
                write(folder.resolve("changed-tests.jar"), FailureWording.changedTests()),
                write(folder.resolve("completed-tests.jar"), LostWindows.changedTests()),
                write(folder.resolve("uncommitted-tests.jar"), UncommittedReads.changedTests()),
                write(folder.resolve("emptied.jar"), emptied(apaches))));
        all.stream().filter(each -> !each.equals(standIns) && !ours.contains(each) && !apaches.contains(each))
                .forEach(path::add);
        return path.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> named(List<Path> jars, Pattern name) {
        return jars.stream().filter(each -> name.matcher(each.getFileName().toString()).matches()).toList();
    }

    private static Path home(Class<?> type) throws IOException {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private static Map<String, byte[]> probed(List<Path> ours) throws IOException {
        var files = new TreeMap<String, byte[]>();
        read(ours, (name, bytes) -> files.put(name, Probes.added(name, bytes)));
        files.keySet().removeIf(PARTIAL.asMatchPredicate());
        return files;
    }

    private static Map<String, byte[]> emptied(List<Path> apaches) throws IOException {
        Pattern tools = Pattern.compile("(" + String.join("|", Lists.lines("tools.txt")) + ")\\.class");
        var files = new TreeMap<String, byte[]>();
        read(apaches, (name, bytes) -> {
            if (name.endsWith(".class")) files.putIfAbsent(name, tools.matcher(name).matches() ? bytes : empty(bytes));
        });
        return files;
    }

    /// The same class, with every method throwing [MissingClass].
    private static byte[] empty(byte[] bytes) {
        var reader = new ClassReader(bytes);
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        String message = "missing class " + reader.getClassName().replace('/', '.');
        String thrown = Type.getInternalName(MissingClass.class);
        reader.accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
                    String[] exceptions) {
                var method = super.visitMethod(access & ~Opcodes.ACC_NATIVE, name, descriptor, signature, exceptions);
                if ((access & Opcodes.ACC_ABSTRACT) != 0) return method;
                method.visitCode();
                method.visitTypeInsn(Opcodes.NEW, thrown);
                method.visitInsn(Opcodes.DUP);
                method.visitLdcInsn(message);
                method.visitMethodInsn(Opcodes.INVOKESPECIAL, thrown, "<init>", "(Ljava/lang/String;)V", false);
                method.visitInsn(Opcodes.ATHROW);
                method.visitMaxs(0, 0);
                method.visitEnd();
                return null;
            }
        }, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return writer.toByteArray();
    }

    /// @param places jars, or folders of classes where the build has not packed them
    private static void read(List<Path> places, BiConsumer<String, byte[]> reader) throws IOException {
        Map<String, Object> forThisJava = Map.of("releaseVersion", Runtime.version());
        for (Path place : places) {
            try (FileSystem jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place, forThisJava)) {
                Path root = jar == null ? place : jar.getPath("/");
                try (Stream<Path> walk = Files.walk(root)) {
                    for (Path file : walk.filter(Files::isRegularFile).toList()) {
                        String name = root.relativize(file).toString();
                        boolean isAboutJar = name.startsWith("META-INF/") && !name.startsWith(SERVICES);
                        if (isAboutJar || name.endsWith("module-info.class")) continue;
                        reader.accept(name, Files.readAllBytes(file));
                    }
                }
            }
        }
    }

    private static Path write(Path jar, Map<String, byte[]> files) throws IOException {
        try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setLevel(0);
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                out.putNextEntry(new JarEntry(each.getKey()));
                out.write(each.getValue());
            }
        }
        return jar;
    }
}
