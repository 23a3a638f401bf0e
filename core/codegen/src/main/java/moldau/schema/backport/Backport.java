package moldau.schema.backport;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Makes compiled classes run on Java 17.
///
/// - `Backport PACKAGE CLASS_PATH JAR` turns the jar into a multi-release jar. Java 25 still loads the compiler's code.
///   Running it again gives the same jar.
/// - `Backport PACKAGE CLASS_PATH FROM TO` writes a directory of classes for Java 17 alone. Tests are run that way.
///
/// `PACKAGE` is the package of the stand-ins, which must be on the class path.
public final class Backport {
    private static final String ORIGINALS = "META-INF/versions/25/";
    private static final String CLASS = ".class";

    private Backport() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 3 && arguments.length != 4) {
            throw new IllegalArgumentException("usage: Backport PACKAGE CLASS_PATH (JAR | FROM TO)");
        }
        List<Path> classPath = Stream.of(arguments[1].split(File.pathSeparator)).map(Path::of).toList();
        Path source = Path.of(arguments[2]);
        var standIns = new StandInTypes(arguments[0]);
        Set<String> problems = arguments.length == 3 ? jar(standIns, classPath, source)
                : directory(standIns, classPath, source, Path.of(arguments[3]));
        if (problems.isEmpty()) return;
        System.err.println(source + " must run on Java 17, which lacks these classes and members:");
        problems.forEach(each -> System.err.println("  " + each));
        System.err.println("Use an older API, or add a stand-in to moldau.base.backport.");
        System.exit(1);
    }

    /// @return the problems; if there are any, the jar is unchanged
    static Set<String> jar(StandInTypes standIns, List<Path> classPath, Path jar) throws IOException {
        Path next = jar.resolveSibling(jar.getFileName() + ".next");
        Set<String> problems;
        try (var classes = new Java17Classes(startingWith(jar, classPath), standIns);
                var in = new JarFile(jar.toFile(), false, ZipFile.OPEN_READ, Runtime.version());
                var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
            var backport = new ClassBackport(classes, standIns);
            for (JarEntry entry : in.versionedStream().toList()) {
                byte[] bytes;
                try (InputStream content = in.getInputStream(entry)) {
                    bytes = content.readAllBytes();
                }
                String name = entry.getName();
                if (name.endsWith(CLASS)) {
                    byte[] original = ClassBackport.withOlderVersion(bytes);
                    bytes = backport.rewritten(bytes);
                    if (!Arrays.equals(bytes, original)) write(out, ORIGINALS + name, entry, original);
                }
                write(out, name, entry, name.equals(JarFile.MANIFEST_NAME) ? multiRelease(bytes) : bytes);
            }
            problems = backport.problems();
        }
        // A jar with a new date would make Maven compile the modules above it again.
        if (problems.isEmpty() && Files.mismatch(next, jar) >= 0) {
            Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
        }
        Files.deleteIfExists(next);
        return problems;
    }

    private static void write(ZipOutputStream out, String name, ZipEntry source, byte[] bytes) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTime(source.getTime());
        out.putNextEntry(entry);
        out.write(bytes);
    }

    private static byte[] multiRelease(byte[] manifestFile) throws IOException {
        var manifest = new Manifest(new ByteArrayInputStream(manifestFile));
        manifest.getMainAttributes().put(Attributes.Name.MULTI_RELEASE, "true");
        var bytes = new ByteArrayOutputStream();
        manifest.write(bytes);
        return bytes.toByteArray();
    }

    /// @return the problems
    static Set<String> directory(StandInTypes standIns, List<Path> classPath, Path from, Path to)
            throws IOException {
        try (Stream<Path> earlier = Files.walk(Files.createDirectories(to))) {
            for (Path each : earlier.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
        try (var classes = new Java17Classes(startingWith(from, classPath), standIns);
                Stream<Path> files = Files.walk(from)) {
            var backport = new ClassBackport(classes, standIns);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                byte[] bytes = Files.readAllBytes(file);
                Files.createDirectories(target.getParent());
                Files.write(target, file.toString().endsWith(CLASS) ? backport.rewritten(bytes) : bytes);
            }
            return backport.problems();
        }
    }

    private static List<Path> startingWith(Path first, List<Path> rest) {
        var all = new ArrayList<>(List.of(first));
        all.addAll(rest);
        return all;
    }
}
