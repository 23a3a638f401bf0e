package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// The twin of a program of this package: its source after `moldau migrate imports`, compiled.
final class Migrated {
    private Migrated() {}

    /// @param dir where it is made
    static <T> T of(Class<T> kind, Class<? extends T> program, Path dir)
            throws IOException, ReflectiveOperationException {
        String name = program.getName().replace('.', '/') + ".java";
        Path source = dir.resolve("src").resolve(name);
        Files.createDirectories(source.getParent());
        Files.copy(Path.of("src/test/java").resolve(name), source);
        migrate(dir);
        Path classes = Files.createDirectories(dir.resolve("classes"));
        int outcome = ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-nowarn",
                "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), source.toString());
        assertEquals(0, outcome, "the migrated program does not compile");
        return kind.cast(new Own(classes.toUri().toURL()).loadClass(program.getName())
                .getDeclaredConstructor().newInstance());
    }

    /// Runs a step of the twin as its own program would, in which names of classes mean its classes.
    static <A> A run(Object twin, Supplier<A> step) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(twin.getClass().getClassLoader());
        try {
            return step.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static void migrate(Path dir) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false);
        int outcome = Main.run(terminal, List.of("migrate", "imports", dir.toString()));
        assertEquals(0, outcome, said.toString(StandardCharsets.UTF_8));
    }

    /// Prefers the twin's classes to those of the same names.
    private static final class Own extends URLClassLoader {
        Own(URL classes) {
            super(List.of(classes).toArray(URL[]::new), Migrated.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            boolean isOwn = findResource(name.replace('.', '/') + ".class") != null;
            if (!isOwn) return super.loadClass(name, resolve);
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
