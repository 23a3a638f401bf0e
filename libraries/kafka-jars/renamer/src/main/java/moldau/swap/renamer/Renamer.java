package moldau.swap.renamer;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import moldau.schema.backport.ConstantTexts;

/// `Renamer FOLDER CLASS_PATH` writes the classes of our modules into the folder, under the names of [SwapNames].
/// Given the jars of their sources, it writes those.
public final class Renamer {
    private static final String SERVICES = "META-INF/services/";
    private static final String CLASS = ".class";

    private final Path folder;

    private Renamer(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) throw new IllegalArgumentException("usage: Renamer FOLDER CLASS_PATH");
        var renamer = new Renamer(Path.of(arguments[0]));
        renamer.forgetEarlierClasses();
        for (String module : arguments[1].split(File.pathSeparator)) {
            // Maven puts a module's own folder on each of its class paths.
            if (!Path.of(module).equals(renamer.folder)) renamer.copyModule(Path.of(module));
        }
    }

    /// Empties the output folder, so that a class that was deleted from the source does not stay in the jar.
    private void forgetEarlierClasses() throws IOException {
        if (!Files.exists(folder)) return;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
    }

    /// @param module its jar, or its folder of classes where the build has not packed them
    private void copyModule(Path module) throws IOException {
        // The build rewrites the renamed classes for Java 17 later, so they must be the compiler's originals.
        Map<String, Object> originals = Map.of("releaseVersion", Runtime.version());
        try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module, originals)) {
            Path root = jar == null ? module : jar.getPath("/");
            try (Stream<Path> files = Files.walk(root)) {
                for (Path each : files.filter(Files::isRegularFile).toList()) {
                    String path = root.relativize(each).toString().replace(File.separatorChar, '/');
                    if (isForPrograms(path)) copy(each, SwapNames.in(path));
                }
            }
        }
    }

    /// Whether a file belongs in the replacement jar. The simulator does not, nor does `META-INF` apart from service
    /// files.
    private static boolean isForPrograms(String path) {
        return path.startsWith("META-INF/") ? path.startsWith(SERVICES) : !path.startsWith("moldau/base/sim/");
    }

    private void copy(Path file, String path) throws IOException {
        Path target = folder.resolve(path);
        if (!Files.isDirectory(target.getParent())) Files.createDirectories(target.getParent());
        if (path.startsWith(SERVICES)) {
            Files.writeString(target, SwapNames.in(Files.readString(file)));
        } else if (path.endsWith(CLASS)) {
            String name = path.substring(0, path.length() - CLASS.length());
            byte[] renamed = ConstantTexts.changed(Files.readAllBytes(file),
                    text -> text.equals("org/slf4j/LoggerFactory") ? "moldau/swap/ApacheLoggers" : SwapNames.in(text));
            byte[] linkable = OpenClasses.opened(name, SupplierBridges.bridged(name, renamed));
            byte[] complete = ProducerInternals.added(name, RemovedMethods.restored(name, linkable));
            Files.write(target, EntryPoints.watched(name, ProducerTransactions.added(name, complete)));
        } else if (path.endsWith(RenamedSource.JAVA)) {
            Files.writeString(target, RenamedSource.of(file));
        } else {
            Files.copy(file, target);
        }
    }
}
