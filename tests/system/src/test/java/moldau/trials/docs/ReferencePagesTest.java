package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The reference pages of settings, commands, error codes, limits and stability are what the code says today. With
/// `-Ddocs.write=true` the test writes them first. `MonitoringFilesTest` does the same for the metrics.
@Tag("manual")
class ReferencePagesTest {
    private static final boolean WRITES = Boolean.getBoolean("docs.write");
    private static final String NOTICE = "<!-- Generated from the code by .ci/write-docs. Do not edit. -->\n\n";

    @Test
    void settings() throws IOException {
        for (var each : SettingsPages.all().entrySet()) check("settings/" + each.getKey(), each.getValue());
    }

    @Test
    void commands() throws IOException {
        check("cli.md", CommandsPage.text());
    }

    @Test
    void errorCodes() throws IOException {
        check("errors.md", ErrorsPage.text());
    }

    @Test
    void inputLimits() throws IOException {
        check("input-limits.md", InputLimitsPage.text());
    }

    @Test
    void stability() throws IOException {
        check("stability.md", StabilityPage.text());
    }

    @Test
    void extensions() throws IOException {
        check("extensions.md", ExtensionsPage.text());
    }

    private static void check(String name, String generated) throws IOException {
        Path file = Page.ROOT.resolve("docs/reference/" + name);
        if (WRITES) Files.writeString(file, NOTICE + generated);

        // Comparing lines names the first one that differs, instead of printing two long pages.
        var expected = (NOTICE + generated).lines().iterator();
        var actual = Files.readString(file).lines().iterator();
        while (expected.hasNext() || actual.hasNext()) {
            assertEquals(expected.hasNext() ? expected.next() : null, actual.hasNext() ? actual.next() : null,
                    "docs/reference/" + name + " is out of date: run .ci/write-docs");
        }
    }
}
