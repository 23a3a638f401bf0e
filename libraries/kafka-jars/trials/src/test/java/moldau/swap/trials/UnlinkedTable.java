package moldau.swap.trials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Tables of what does not link. Each line has an entry, a tab and a reason.
final class UnlinkedTable {
    private UnlinkedTable() {}

    /// Checks that the table explains each failure, and has no entry that is out of date.
    static void assertListed(String table, Set<String> failures) throws IOException {
        var unexplained = new TreeSet<>(failures);
        for (String entry : listed(table)) {
            // A star stands for anything.
            Predicate<String> isMeant = Pattern.compile(Pattern.quote(entry).replace("*", "\\E.*\\Q"))
                    .asMatchPredicate();
            assertTrue(failures.stream().anyMatch(isMeant), "in " + table + ", but it links: " + entry);
            unexplained.removeIf(isMeant);
        }
        assertEquals("", String.join("\n", unexplained), "without a reason in " + table);
    }

    private static List<String> listed(String table) throws IOException {
        try (InputStream in = UnlinkedTable.class.getResourceAsStream(table)) {
            return new String(in.readAllBytes(), UTF_8).lines().map(line -> line.substring(0, line.indexOf('\t')))
                    .toList();
        }
    }
}
