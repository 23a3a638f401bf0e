package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/// Secrets that were given to nodes, clients and tools, and must turn up nowhere: looked for in what was said and in
/// files that others may read, as they are and in the forms in which secrets travel.
final class Canary {
    private final List<String> forms = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();

    Canary(String... secrets) {
        for (String each : secrets) {
            byte[] bytes = each.getBytes(StandardCharsets.UTF_8);
            forms.add(each);
            forms.add(Base64.getEncoder().withoutPadding().encodeToString(bytes));
        }
    }

    /// Something that a person or a program was told, such as an error.
    void hear(String said) {
        heard.add(said == null ? "" : said);
    }

    /// As above, with all its causes.
    void hear(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) hear(each.toString());
    }

    /// Looks through everything that was heard, and through a folder.
    ///
    /// @param own names of files into which the secrets were written to be used
    void isNowhereIn(Path folder, Set<String> own) throws IOException {
        for (String each : heard) isNotIn(each, "what was said");
        try (var files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                boolean isLog = each.toString().endsWith(".log") && each.getParent().equals(folder);
                boolean isOpen = Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_READ);
                if (own.contains(each.getFileName().toString()) || !isOpen && !isLog) continue;
                isNotIn(Files.readString(each, StandardCharsets.ISO_8859_1), each.toString());
            }
        }
    }

    private void isNotIn(String text, String where) {
        for (String each : forms) assertFalse(text.contains(each), () -> "a secret is in " + where);
    }
}
