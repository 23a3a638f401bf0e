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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// The twin of a program of this package: its source after `moldau migrate imports`, compiled.
public final class Migrated {
    private Migrated() {}

    /// @param dir where it is made
    /// @param parts further classes of the program; it reaches all others only as far as they are public
    public static <T> T of(Class<T> kind, Class<? extends T> program, Path dir, Class<?>... parts)
            throws IOException, ReflectiveOperationException {
        Path classes = Files.createDirectories(dir.resolve("classes"));
        var arguments = new ArrayList<>(List.of("-proc:none", "-nowarn",
                "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), copy(program, dir)));
        for (Class<?> each : parts) arguments.add(copy(each, dir));
        migrate(dir);
        int outcome = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertEquals(0, outcome, "the migrated program does not compile");
        return kind.cast(new Own(classes.toUri().toURL()).loadClass(program.getName())
                .getDeclaredConstructor().newInstance());
    }

    private static String copy(Class<?> type, Path dir) throws IOException {
        String name = type.getName().replace('.', '/') + ".java";
        Path source = dir.resolve("src").resolve(name);
        Files.createDirectories(source.getParent());
        return Files.copy(Path.of("src/test/java").resolve(name), source).toString();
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
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            boolean isOwn = findResource(name.replace('.', '/') + ".class") != null;
            if (!isOwn) return super.loadClass(name, resolve);
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
