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
    /// Splits the source before each quote, because [SwapNames] recognizes a bare package name only at the end of a
    /// text.
    private static final Pattern BEFORE_QUOTE = Pattern.compile("(?=\")");

    private RenamedSource() {}

    static String of(Path file) throws IOException {
        String source = Files.readString(file);
        var declared = PACKAGE.matcher(source);
        if (!declared.find()) throw new IOException(file + " names no package");
        String from = declared.group(1);
        String to = packageOf(newName(from, file));
        var line = new StringBuilder("package " + to + ";");
        // Classes of the same package that move elsewhere need imports. These go on the package line, to keep the line
        // numbers.
        try (Stream<Path> neighbours = Files.list(file.getParent())) {
            for (Path each : neighbours.filter(path -> path.toString().endsWith(JAVA)).sorted().toList()) {
                String name = newName(from, each);
                if (!packageOf(name).equals(to) && uses(source, simpleName(each))) line.append(" import " + name + ";");
            }
        }
        return renamed(source.substring(0, declared.start())) + line + renamed(source.substring(declared.end()));
    }

    /// Whether the source refers to this class of its own package, and does not import another of the same name.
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
