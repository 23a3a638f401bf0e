package moldau.trials.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown file of this repository.
record Page(Path file, String text) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
    private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /// A fenced block of code.
    record Block(String language, String text) {}

    /// @param name relative to the repository's root, or absolute
    static Page of(String name) {
        Path file = ROOT.resolve(name).normalize();
        try {
            return new Page(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// All pages in the given directories and below them, without those that a build has copied.
    static List<Page> below(String... directories) {
        return Stream.of(directories).flatMap(each -> markdownFiles(ROOT.resolve(each)))
                .sorted().map(file -> of(file.toString())).toList();
    }

    private static Stream<Path> markdownFiles(Path path) {
        String name = path.getFileName().toString();
        if (!Files.isDirectory(path)) return name.endsWith(".md") ? Stream.of(path) : Stream.empty();
        if (name.equals("target")) return Stream.empty();
        try (Stream<Path> children = Files.list(path)) {
            return children.toList().stream().flatMap(Page::markdownFiles);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return ROOT.relativize(file).toString();
    }

    /// The part from a heading of the second level up to the next one.
    Page section(String heading) {
        int from = text.indexOf("\n## " + heading + "\n");
        int to = text.indexOf("\n## ", from + 1);
        return new Page(file, text.substring(from, to < 0 ? text.length() : to));
    }

    Page without(String heading) {
        return new Page(file, text.replace(section(heading).text, ""));
    }

    /// The first row with the given cell, in the table below the heading that begins with the given words.
    ///
    /// @return the row's cells by the names of their columns, in their order
    Map<String, String> row(String heading, String cell) {
        List<List<String>> table = text.lines()
                .dropWhile(line -> !line.matches("#+ " + Pattern.quote(heading) + ".*"))
                .dropWhile(line -> !line.startsWith("|")).takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList()).toList();
        List<String> cells = table.stream().filter(each -> each.contains(cell)).findFirst().orElseThrow(() ->
                new IllegalArgumentException(name() + " has no row '" + cell + "' below '" + heading + "'"));
        var row = new LinkedHashMap<String, String>();
        for (int i = 0; i < cells.size(); i++) row.put(table.getFirst().get(i), cells.get(i));
        return row;
    }

    List<Block> blocks() {
        return BLOCK.matcher(text).results().map(each -> new Block(each.group(1), each.group(2))).toList();
    }

    /// The targets of all links and images.
    List<String> links() {
        String prose = CODE.matcher(withoutBlocks()).replaceAll("");
        return LINK.matcher(prose).results().map(each -> each.group(1)).toList();
    }

    List<String> headings() {
        return HEADING.matcher(withoutBlocks()).results().map(each -> each.group(1)).toList();
    }

    /// The anchors that GitHub gives the headings. A repeated heading gets a number.
    Set<String> anchors() {
        var anchors = new HashSet<String>();
        var counts = new HashMap<String, Integer>();
        for (String heading : headings()) {
            String anchor = heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
            int earlier = counts.merge(anchor, 1, Integer::sum) - 1;
            anchors.add(earlier == 0 ? anchor : anchor + "-" + earlier);
        }
        return anchors;
    }

    private String withoutBlocks() {
        return BLOCK.matcher(text).replaceAll("");
    }
}
