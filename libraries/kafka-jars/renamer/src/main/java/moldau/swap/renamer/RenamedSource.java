package moldau.swap.renamer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A source file under the names of [SwapNames]. Every line keeps its number, which is all that a debugger goes by.
final class RenamedSource {
    static final String JAVA = ".java";
    private static final Pattern PACKAGE = Pattern.compile("^package ([\\w.]+);", Pattern.MULTILINE);
    /// [SwapNames] knows a package at the end of a text only, which here is where a literal ends.
    private static final Pattern BEFORE_QUOTE = Pattern.compile("(?=\")");

    private RenamedSource() {}

    static String of(Path file) throws IOException {
        String source = Files.readString(file);
        var declared = PACKAGE.matcher(source);
        if (!declared.find()) throw new IOException(file + " names no package");
        String from = declared.group(1);
        String to = packageOf(newName(from, file));
        var line = new StringBuilder("package " + to + ";");
        // Neighbours that go to another package have to be imported, and there is no other line to spare for it.
        try (Stream<Path> neighbours = Files.list(file.getParent())) {
            for (Path each : neighbours.filter(path -> path.toString().endsWith(JAVA)).sorted().toList()) {
                String name = newName(from, each);
                if (!packageOf(name).equals(to) && uses(source, simpleName(each))) line.append(" import " + name + ";");
            }
        }
        return renamed(source.substring(0, declared.start())) + line + renamed(source.substring(declared.end()));
    }

    /// An import of the same simple name hides the neighbour.
    private static boolean uses(String source, String neighbour) {
        return Pattern.compile("\\b" + neighbour + "\\b").matcher(source).find()
                && !Pattern.compile("\nimport [\\w.]+\\." + neighbour + ";").matcher(source).find();
    }

    private static String renamed(String text) {
        return BEFORE_QUOTE.splitAsStream(text).map(SwapNames::in).collect(Collectors.joining());
    }

    private static String newName(String oldPackage, Path file) {
        return SwapNames.in(oldPackage + "." + simpleName(file));
    }

    private static String simpleName(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - JAVA.length());
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }
}
