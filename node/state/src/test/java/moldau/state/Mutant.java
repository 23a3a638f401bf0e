package moldau.state;

import java.util.List;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/// The package of a simulation once more, with a fault put into one of its sources.
public final class Mutant extends ClassLoader {
    private final Class<?> simulation;
    private final Path changed;

    /// @param simulation has `static long firstBroken(int seeds)`
    /// @param changed an empty folder
    public Mutant(Class<?> simulation, Path changed) {
        super(simulation.getClassLoader());
        this.simulation = simulation;
        this.changed = changed;
        setDefaultAssertionStatus(true);
    }

    /// @param right stands once in the class `file`
    public Mutant with(String file, String right, String wrong) throws IOException {
        Path sources = Path.of(Files.exists(Path.of("src/main/java/moldau/state")) ? "" : "node/state",
                "src/main/java");
        String source = Files.readString(
                sources.resolve(simulation.getPackageName().replace('.', '/')).resolve(file + ".java"));
        assertEquals(2, source.split(Pattern.quote(right), -1).length, "not once in " + file);
        Path faulty = Files.writeString(changed.resolve(file + ".java"), source.replace(right, wrong));
        var compiler = ToolProvider.getSystemJavaCompiler();
        var said = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            boolean done = compiler.getTask(said, files, null,
                    List.of("-proc:none", "-d", changed.toString(), "-cp", System.getProperty("java.class.path")),
                    null, files.getJavaFileObjects(faulty)).call();
            assertTrue(done, said::toString);
        }
        return this;
    }

    /// @return the first seed with which a promise is broken; -1 if there is none
    public long firstBroken(int seeds) throws ReflectiveOperationException {
        var run = loadClass(simulation.getName()).getDeclaredMethod("firstBroken", int.class);
        run.setAccessible(true);
        return (long) run.invoke(null, seeds);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(simulation.getPackageName() + ".")) return super.loadClass(name, resolve);
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream in = Files.exists(changed.resolve(file))
                ? Files.newInputStream(changed.resolve(file)) : getParent().getResourceAsStream(file)) {
            if (in == null) throw new ClassNotFoundException(name);
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
