package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every command of the README and of the quickstart runs as it stands, and shows what the page says it shows.
@Tag("manual")
class QuickstartTest {
    @Test
    void theCommandsOfTheReadmeAndTheQuickstartWork(@TempDir Path home) throws Exception {
        List<String> readme = PageSession.commands(Page.of("README.md"));
        List<String> quickstart = PageSession.commands(Page.of("docs/get-started/quickstart.md"));
        // Both pages begin by starting the same node, and this test is itself a part of the README's second command.
        assertEquals(List.of("./moldau", "mvn verify"), readme.subList(0, 2));
        assertEquals("./moldau", quickstart.getFirst());

        try (var reader = new PageSession(home)) {
            reader.type("./moldau");
            for (String command : readme.subList(2, readme.size())) reader.type(command);
            try {
                for (String command : quickstart.subList(1, quickstart.size())) reader.type(command);
            } finally {
                // The cluster's nodes are no children of this process. They are left only if a command failed.
                if (Files.exists(home.resolve("moldau-cluster"))) reader.type("./moldau cluster down --delete --yes");
            }

            assertPrints(reader, "consume greetings", "hello", "world");
            assertPrints(reader, "--list", "greetings");
            assertPrints(reader, "consume clicks --from-beginning", "one", "two", "three");
            assertPrints(reader, "-g app", "one", "two", "three");
            assertTrue(reader.output("consume clicks -o 0").matches("\\d 0 \\w+\n"));
            assertPrints(reader, "moldau topics", "clicks");
            assertPrints(reader, "moldau groups", "app");
            assertPrints(reader, "moldau sql", "127.5");
            assertPrints(reader, "console-consumer", "first\nsecond");
            assertPrints(reader, "consume views-per-page", "/home from 20");
            assertPrints(reader, "cluster status", "2 of 3 nodes run");
            assertEquals(2000, reader.output("consume visits").lines().count());
            assertPrints(reader, "quorum status", "3 voters");
            assertShowsRealOutput(Page.of("docs/get-started/quickstart.md"), reader.transcript());
        }
    }

    /// Ports, times and partitions differ between runs, so the page may have other numbers.
    private static void assertShowsRealOutput(Page page, String transcript) {
        List<String> printed = transcript.lines().map(QuickstartTest::withoutNumbers).toList();
        List<String> shown = page.blocks().stream().filter(block -> block.language().equals("text"))
                .flatMap(block -> block.text().lines()).toList();

        assertFalse(shown.isEmpty());
        assertEquals(List.of(), shown.stream().filter(line -> !printed.contains(withoutNumbers(line))).toList(),
                transcript);
    }

    private static String withoutNumbers(String line) {
        return line.strip().replaceAll("\\d+", "0").replaceAll(" +", " ");
    }

    private static void assertPrints(PageSession reader, String command, String... texts) {
        String output = reader.output(command);
        for (String text : texts) assertTrue(output.contains(text), command + "\n" + output);
    }
}
