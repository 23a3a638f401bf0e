package moldau.kafkatests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// The lists among this package's resources.
final class Lists {
    /// A class of Apache's tests.
    ///
    /// @param passing how many of its tests pass at least
    record Listed(String name, int passing, boolean needsNodes) {
        String simpleName() {
            return name.substring(name.lastIndexOf('.') + 1);
        }
    }

    private Lists() {}

    static List<Listed> passing() throws IOException {
        return lines("passing.tsv").stream().map(line -> line.split("\t"))
                .map(row -> new Listed(row[0], Integer.parseInt(row[1]), row[2].equals("nodes"))).toList();
    }

    /// Without empty lines and comments.
    static List<String> lines(String name) throws IOException {
        try (InputStream in = Lists.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        }
    }
}
