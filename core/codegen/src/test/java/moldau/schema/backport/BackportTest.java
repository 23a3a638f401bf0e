package moldau.schema.backport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackportTest {
    private static final StandInTypes STAND_INS = new StandInTypes("moldau.base.backport");
    private static final String SAMPLE = """
            package good;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.function.*;
            public class Sample implements Callable<String> {
                sealed interface Shape {}
                record Box(Object inside) implements Shape {}
                enum Dot implements Shape { SMALL, LARGE }
                static class Names extends ArrayList<String> {}
                static final ScopedValue<String> WHO = ScopedValue.newInstance();

                static String of(Shape shape) {
                    return switch (shape) {
                        case null -> "none";
                        case Box(Integer number) when number > 1 -> "many";
                        case Box(Character letter) -> switch (letter) {
                            case 'a' -> "a";
                            case Character _ -> "letter";
                        };
                        case Box(Dot dot) -> switch (dot) {
                            case LARGE -> "boxed large";
                            case Dot _ -> "boxed";
                        };
                        case Box _ -> "box";
                        case Dot.SMALL -> "small";
                        case Dot.LARGE -> "large";
                    };
                }

                public String call() throws Exception {
                    var names = new Names();
                    for (Shape each : Arrays.asList(null, new Box(2), new Box(1), new Box('a'), new Box('b'),
                            new Box(Dot.LARGE), new Box(Dot.SMALL), Dot.SMALL, Dot.LARGE)) names.addLast(of(each));
                    Supplier<String> bound = names::getLast;
                    Function<List<String>, String> unbound = List::getFirst;
                    IntBinaryOperator divide = Math::ceilDiv;
                    SequencedCollection<String> sequence = new LinkedHashSet<>(names);
                    names.add(bound.get() + unbound.apply(names) + divide.applyAsInt(7, 2) + sequence.getLast());
                    try (var threads = Executors.newSingleThreadExecutor(Thread.ofVirtual().name("t", 5).factory())) {
                        threads.execute(() -> names.add(Thread.currentThread().getName()));
                    }
                    return ScopedValue.where(WHO, "me").call(() -> WHO.get() + names.reversed()) + WHO.isBound();
                }
            }
            """;
    private static final String TOO_NEW = """
            package bad;
            import java.util.*;
            class TooNew {
                java.lang.foreign.Arena arena;
                Object one(LinkedHashSet<String> set) { return set.reversed(); }
                java.util.function.Consumer<Object> two() { return IO::println; }
            }
            @moldau.base.backport.NeedsNewerJava(guard = "none")
            class Guarded {
                class Inner { java.lang.foreign.Arena arena; }
            }
            """;

    @TempDir
    private static Path directory;
    private static Path classes;

    @BeforeAll
    static void compile() throws IOException {
        classes = directory.resolve("classes");
        var arguments = new ArrayList<>(List.of("-g", "-d", classes.toString(),
                Files.writeString(directory.resolve("Sample.java"), SAMPLE).toString(),
                Files.writeString(directory.resolve("TooNew.java"), TOO_NEW).toString()));
        try (Stream<Path> sources = Files.list(Path.of("../base/src/main/java/moldau/base/backport"))) {
            sources.forEach(each -> arguments.add(each.toString()));
        }
        run("javac", arguments);
    }

    @Test
    void rewrittenCodeComputesWhatTheCompilersCodeDoes() throws Exception {
        Path rewritten = directory.resolve("rewritten");
        assertEquals(Set.of(), Backport.directory(STAND_INS, List.of(classes), classes.resolve("good"),
                rewritten.resolve("good")));
        String expected = "me[t5, largenone4large, large, small, boxed, boxed large, letter, a, box, many, none]false";
        assertEquals(expected, call(classes));
        assertEquals(expected, call(rewritten, classes));
    }

    @Test
    void java25LoadsTheCompilersCodeAndASecondRunChangesNothing() throws IOException {
        Path jar = jarOf("good");
        assertEquals(Set.of(), Backport.jar(STAND_INS, List.of(classes), jar));
        byte[] first = Files.readAllBytes(jar);
        try (var file = new JarFile(jar.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
            for (String name : List.of("good/Sample.class", "good/Sample$Box.class")) {
                byte[] compiled = Files.readAllBytes(classes.resolve(name));
                compiled[7] = 61;
                assertArrayEquals(compiled, file.getInputStream(file.getEntry(name)).readAllBytes());
            }
            assertNull(file.getEntry("META-INF/versions/25/good/Sample$Box.class"));
        }
        assertEquals(Set.of(), Backport.jar(STAND_INS, List.of(classes), jar));
        assertArrayEquals(first, Files.readAllBytes(jar));
    }

    @Test
    void whatHasNoStandInIsNamedAndTheJarStaysAsItWas() throws IOException {
        Path jar = jarOf("bad");
        byte[] before = Files.readAllBytes(jar);
        assertEquals(List.of("bad.TooNew uses java.lang.IO",
                        "bad.TooNew uses java.lang.IO.println(Ljava.lang.Object;)V",
                        "bad.TooNew uses java.lang.foreign.Arena",
                        "bad.TooNew uses java.util.LinkedHashSet.reversed()Ljava.util.Set;"),
                List.copyOf(Backport.jar(STAND_INS, List.of(classes), jar)));
        assertArrayEquals(before, Files.readAllBytes(jar));
    }

    private static Object call(Path... classPath) throws Exception {
        var urls = new ArrayList<URL>();
        for (Path each : classPath) urls.add(each.toUri().toURL());
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
            return ((Callable<?>) loader.loadClass("good.Sample").getConstructor().newInstance()).call();
        }
    }

    private static Path jarOf(String packageName) {
        Path jar = directory.resolve(packageName + ".jar");
        run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), packageName));
        return jar;
    }

    private static void run(String tool, List<String> arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow()
                .run(System.out, System.err, arguments.toArray(String[]::new)));
    }
}
