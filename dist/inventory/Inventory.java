import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Writes `THIRD-PARTY.txt` and `sbom.cdx.json` into an installation:
/// `Inventory TREE BUILT_LIB REPOSITORY VERSION SPDX_JAR COPYRIGHTS JDK`. A runtime in the tree is made from `JDK`.
///
/// It starts from the jars that are really there, and not from Maven's dependencies, because each package has its own
/// selection of them. A jar whose origin, license text or copyright notice cannot be found stops the build.
final class Inventory {
    private Inventory() {
    }

    static void main(String[] arguments) throws IOException {
        Path tree = Path.of(arguments[0]);
        try {
            var repository = new LocalRepository(Path.of(arguments[2]));
            List<Component> components = components(tree, Path.of(arguments[1]), repository);
            if (Files.isDirectory(tree.resolve("runtime"))) components.add(Component.runtime(Path.of(arguments[6])));
            var standard = new StandardLicenses(Path.of(arguments[4]));
            var notices = new Notices(tree, standard, Copyright.read(Path.of(arguments[5])));
            for (Component each : components) notices.add(each);
            Files.writeString(tree.resolve("THIRD-PARTY.txt"), notices.text());
            Files.writeString(tree.resolve("sbom.cdx.json"), Sbom.of(tree, arguments[3], components));
        } catch (IllegalArgumentException e) {
            e.getMessage().lines().forEach(line -> System.err.println("pack: " + line));
            System.exit(1);
        }
    }

    private static List<Component> components(Path tree, Path builtLib, LocalRepository repository) throws IOException {
        List<Component> components = new ArrayList<>();
        for (Path jar : othersJars(tree.resolve("lib"))) {
            // A package may leave parts of a jar out, so the jar is recognized by the copy that Maven made.
            Path built = builtLib.resolve(tree.resolve("lib").relativize(jar));
            components.add(repository.describe(Files.exists(built) ? built : jar, tree.relativize(jar)));
        }
        return components;
    }

    private static List<Path> othersJars(Path lib) throws IOException {
        try (Stream<Path> files = Files.walk(lib)) {
            return files.filter(each -> each.toString().endsWith(".jar"))
                    .filter(each -> !each.getFileName().toString().startsWith("moldau-")).sorted().toList();
        }
    }
}
