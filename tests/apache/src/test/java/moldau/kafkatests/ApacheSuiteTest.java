package moldau.kafkatests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import moldau.kafkatests.Lists.Listed;
import moldau.kafkatests.SuiteRun.Result;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// What has passed of Apache's tests goes on passing: in each class of `passing.tsv` no test fails but those of
/// `left-out.tsv`, and no fewer pass than the list says.
///
/// `-Dkafka.tests` chooses: `quick` for the classes that need no node, `all`, or simple names with commas between.
@Tag("sampled")
@Tag("libraries")
class ApacheSuiteTest {
    private static final Path FOLDER =
            Path.of("target", "apache-suite", "java-" + Runtime.version().feature()).toAbsolutePath();
    /// These are a part of `quick`, and show in seconds whether the replacement jars work at all.
    private static final String SAMPLE = "SerializationTest,ConsumerConfigTest,MockProducerTest,TopologyTest";

    @TestFactory
    Stream<DynamicTest> whatHasPassedPasses() throws Exception {
        String choice = System.getProperty("kafka.tests", "quick");
        List<Listed> chosen = Lists.passing().stream().filter(each -> isChosen(each, choice)).toList();
        assertFalse(chosen.isEmpty(), "passing.tsv has no class for -Dkafka.tests=" + choice);
        if (chosen.stream().anyMatch(Listed::needsNodes)) SuiteRun.prepareQuickStarts();

        List<Result> results = new SuiteRun(emptied(FOLDER))
                .run(chosen.stream().map(Listed::name).toList(), Integer.getInteger("kafka.tests.jobs", 1));

        return chosen.stream().map(listed -> DynamicTest.dynamicTest(listed.simpleName(), () -> check(listed,
                results.stream().filter(each -> each.type().split("\\$")[0].equals(listed.name())).toList())));
    }

    private static boolean isChosen(Listed listed, String choice) {
        return switch (choice) {
            case "all" -> true;
            case "quick" -> Boolean.getBoolean("moldau.sample") ? isChosen(listed, SAMPLE) : !listed.needsNodes();
            default -> List.of(choice.split(",")).contains(listed.simpleName());
        };
    }

    private static void check(Listed listed, List<Result> results) {
        assertEquals(List.of(), results.stream().filter(each -> each.status().equals("fail")).toList(),
                listed.name() + " (traces are under " + FOLDER + ")");
        long passed = results.stream().filter(each -> each.status().equals("pass")).count();
        assertTrue(passed >= listed.passing(), passed + " of " + listed.name() + " pass, of " + listed.passing());
    }

    private static Path emptied(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(Files.createDirectories(folder))) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
        return Files.createDirectories(folder);
    }
}
