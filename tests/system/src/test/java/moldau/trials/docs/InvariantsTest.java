package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whoever meets `(I14)` or `behaviour 225` in a comment finds it in docs/internals/invariants.md.
@Tag("manual")
class InvariantsTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    /// In comments only: elsewhere the same letters name other things.
    private static final Pattern COMMENT = Pattern.compile("//.*$", Pattern.MULTILINE);
    private static final Pattern SYMBOL = Pattern.compile("\\b[IFBT]\\d{1,2}\\b");
    private static final Pattern BEHAVIOURS =
            Pattern.compile("behaviours?((?:(?:[\\s/]|and|,)*\\d+(?:-\\d+)?)+)");
    private static final Pattern ROW = Pattern.compile("^\\| ([^|]+) \\|", Pattern.MULTILINE);
    private static final Pattern NUMBERS = Pattern.compile("(\\d+)(?:-(\\d+))?");

    @Test
    void everyNumberThatTheCodeCitesStandsInTheDocs() throws IOException {
        var rows = new TreeSet<String>();
        for (String first : firstColumn()) rows.addAll(List.of(first.split(" ")));

        var missing = new TreeMap<String, Path>();
        for (Path file : sources()) {
            for (String comment : comments(file)) {
                SYMBOL.matcher(comment).results().map(MatchResult::group)
                        .filter(symbol -> !rows.contains(symbol))
                        .forEach(symbol -> missing.put(symbol, ROOT.relativize(file)));
            }
        }

        assertEquals(new TreeMap<String, Path>(), missing);
    }

    @Test
    void everyBehaviourThatTheCodeCitesStandsInTheDocs() throws IOException {
        var known = new TreeSet<Integer>();
        for (String first : firstColumn()) if (first.matches("[\\d-]+")) known.addAll(range(first));
        assertTrue(known.contains(1), "no behaviours are found in the docs");

        var missing = new TreeMap<Integer, Path>();
        for (Path file : sources()) {
            String text = String.join("\n", comments(file)).replaceAll("\\n\\s*///?", " ");
            BEHAVIOURS.matcher(text).results().forEach(cited -> range(cited.group(1)).stream()
                    .filter(number -> !known.contains(number))
                    .forEach(number -> missing.put(number, ROOT.relativize(file))));
        }

        assertEquals(new TreeMap<Integer, Path>(), missing);
    }

    @Test
    void whatIsNamedAsItsCheckIsThere() throws IOException {
        var classes = new TreeSet<String>();
        for (Path file : sources()) {
            classes.add(file.getFileName().toString().replace(".java", ""));
        }
        String page = Files.readString(ROOT.resolve("docs/internals/invariants.md"));

        List<String> missing = Pattern.compile("`([A-Z][A-Za-z]+)(?:\\.[a-zA-Z]+)?`").matcher(page)
                .results().map(named -> named.group(1)).filter(name -> !classes.contains(name))
                .toList();

        assertEquals(List.of(), missing);
    }

    private static List<String> firstColumn() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/internals/invariants.md"));
        return ROW.matcher(page).results().map(row -> row.group(1)).toList();
    }

    private static TreeSet<Integer> range(String text) {
        var numbers = new TreeSet<Integer>();
        NUMBERS.matcher(text).results().forEach(found -> {
            int first = Integer.parseInt(found.group(1));
            int last = found.group(2) == null ? first : Integer.parseInt(found.group(2));
            for (int number = first; number <= last; number++) numbers.add(number);
        });
        return numbers;
    }

    private static List<String> comments(Path file) throws IOException {
        return COMMENT.matcher(Files.readString(file)).results().map(MatchResult::group).toList();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !ROOT.relativize(file).toString().contains("target/"))
                    .toList();
        }
    }
}
