package moldau.streams.twin;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Makes the twin of a program that is written for Apache Kafka Streams: the same text with other
/// imports, as the promise to users says.
final class Twin {
    private Twin() {
    }

    /// A new object of the twin of a test class in this package.
    ///
    /// @param type with a constructor without parameters and an interface of the JDK
    /// @param parts other classes that get a twin with it
    static <T> T of(Class<?> type, Class<?>... parts)
            throws ReflectiveOperationException, IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        sources.add(source(type));
        for (Class<?> part : parts) {
            sources.add(source(part));
        }
        ClassLoader loader = new Loader(compile(sources));
        @SuppressWarnings("unchecked")
        T twin = (T) loader.loadClass(type.getName()).getDeclaredConstructor().newInstance();
        return twin;
    }

    /// Writes the classes of a twin, for another process to have first on its class path.
    static void write(Class<?> type, Path directory) throws IOException {
        for (Map.Entry<String, byte[]> each : compile(List.of(source(type))).entrySet()) {
            Path file = directory.resolve(each.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, each.getValue());
        }
    }

    private static JavaFileObject source(Class<?> type) throws IOException {
        String file = type.getName().replace('.', '/') + ".java";
        String text = Files.readString(Path.of("src/test/java", file))
                .replace("org.apache.kafka.common.TopicPartition", "moldau.client.TopicPartition")
                .replace("org.apache.kafka.streams.", "moldau.streams.")
                .replace("org.apache.kafka.clients.", "moldau.client.")
                .replace("org.apache.kafka.common.", "moldau.client.common.");
        return new SimpleJavaFileObject(
                URI.create("twin:///" + file), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    private static Map<String, byte[]> compile(List<JavaFileObject> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        Map<String, ByteArrayOutputStream> made = new HashMap<>();
        try (JavaFileManager files = inMemory(
                compiler.getStandardFileManager(errors, null, null), made)) {
            boolean compiled = compiler.getTask(null, files, errors,
                    List.of("-proc:none", "-nowarn"), null, sources).call();
            if (!compiled) {
                throw new AssertionError("A twin does not compile: " + errors.getDiagnostics());
            }
        }
        Map<String, byte[]> classes = new HashMap<>();
        made.forEach((each, bytes) -> classes.put(each, bytes.toByteArray()));
        return classes;
    }

    private static JavaFileManager inMemory(
            JavaFileManager standard, Map<String, ByteArrayOutputStream> made) {
        return new ForwardingJavaFileManager<>(standard) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String className, JavaFileObject.Kind kind,
                    FileObject sibling) {
                return new SimpleJavaFileObject(
                        URI.create("twin:///" + className.replace('.', '/') + ".class"), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                        made.put(className, bytes);
                        return bytes;
                    }
                };
            }
        };
    }

    /// Prefers the twin's classes to those of the same names for Apache Kafka Streams.
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> classes;

        private Loader(Map<String, byte[]> classes) {
            super(Twin.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            byte[] bytes = classes.get(name);
            if (bytes == null) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
        }
    }
}
