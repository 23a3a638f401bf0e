package moldau.trials.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Makes choices in this very clone, so that a new module, package or tag is judged too.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("moldau")
class ChoiceTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String TRIALS = "tests/system/src/test/java/moldau/trials/";
    private static final Set<Part> OF_LONG_TESTS =
            Set.of(Part.LONG, Part.MIXED, Part.TORTURE, Part.LIBRARIES, Part.SERVICES, Part.BROWSER, Part.CONNECT);

    private Project project;
    /// The directory of each package of the product, with a file that would be new in it.
    private final Set<String> newFiles = new TreeSet<>();

    @BeforeAll
    void read() throws IOException {
        project = new Project(ROOT);
        for (String module : project.modules.all()) {
            Path sources = ROOT.resolve(module + "/src/main/java");
            if (module.startsWith("tests/") || !Files.isDirectory(sources)) continue;
            try (Stream<Path> files = Files.walk(sources)) {
                files.filter(Files::isRegularFile)
                        .forEach(each -> newFiles.add(ROOT.relativize(each.resolveSibling("Unheard.java")).toString()));
            }
        }
    }

    private Choice after(String... paths) {
        return Choice.forChange(project, List.of(paths));
    }

    private static Set<String> names(Collection<SourceOfTests> tests) {
        return new TreeSet<>(tests.stream().map(each -> each.name.replaceFirst(".*\\.", "")).toList());
    }

    /// The test driver adds to packages of Streams, whose own tests do not see it.
    private static boolean liesIn(SourceOfTests test, String path) {
        boolean isBelow = path.startsWith("libraries/streams-test/") && test.module.equals("libraries/streams");
        return !isBelow
                && SourceOfTests.packageOf(test.name).equals(SourceOfTests.packageOf(SourceOfTests.classOf(path)));
    }

    /// A test covers the package that it lies in, and those that it has as tags.
    @Test
    void eachPackageChoosesAPartAndTheLongTestsThatCoverIt() {
        assertTrue(newFiles.size() > 200, newFiles::toString);
        Map<String, Set<String>> missed = new TreeMap<>();
        for (String path : newFiles) {
            String product = SourceOfTests.packageOf(SourceOfTests.classOf(path));
            Choice choice = after(path);
            var covering = new ArrayList<>(project.sources(each -> each.isRun() && !each.parts().isEmpty()
                    && (each.isTaggedFor(product) || liesIn(each, path))));
            covering.removeAll(choice.longTests());

            if (!covering.isEmpty()) missed.put(path, names(covering));
            assertTrue(choice.parts().keySet().stream().anyMatch(OF_LONG_TESTS::contains), path + " chooses no part");
        }
        assertEquals(Map.of(), missed);
    }

    @ParameterizedTest
    @CsvSource({
            "node/broker, broker/tier/Unheard, TieredTopicsTest ToApacheAndBackTest",
            "node/broker, broker/storage/Unheard, InterchangeTest LostFilesTest UndeleteTest",
            "node/broker, broker/coordinator/Unheard, MixedTransactionsTest BankTest StandbyCoordinatorTest",
            "node/broker, broker/carrier/Unheard, MixedReplicationTest TortureTest SharedFetchesTest",
            "node/broker, broker/mirror/Unheard, MirrorCommandsTest MirrorFromApacheTest",
            "node/broker, broker/unheard/Unheard, MixedReplicationTest ReplicationTest ArchitectureTest",
            "node/log, log/Log, LogCrashTest ApacheLogTest TortureTest",
            "node/s3, s3/Unheard, TierInABucketTest BucketCredentialsTest",
            "node/plugins, plugins/Unheard, PluginsTest LoginPluginsTest",
            "libraries/client, client/Admin, BackupTest ApplyTest AdminCallsTest OurClientsTest",
            "libraries/streams, streams/engine/run/Unheard, RuntimeTwinTest ExactlyOnceTest EveryStreamsSettingTest",
            "services/console, console/Unheard, ConsoleInBrowserTest ConsoleApiTest",
            "tools/race, cli/race/Unheard, RaceTest"})
    void aChangeChoosesTheTestsOfItsFeature(String module, String changed, String tests) {
        Set<String> chosen = names(after(module + "/src/main/java/moldau/" + changed + ".java").longTests());

        assertEquals(List.of(), Stream.of(tests.split(" ")).filter(each -> !chosen.contains(each)).toList());
    }

    @Test
    void aChangeOfTheBrokerLeavesOutWhatItCannotBreak() {
        Choice choice = after("node/broker/src/main/java/moldau/broker/fetch/Unheard.java");

        assertEquals(Set.of(Part.LINT, Part.VERIFY, Part.LONG, Part.SEEDS, Part.STORED_DATA, Part.MIXED),
                choice.parts().keySet());
        assertTrue(names(choice.shortTests()).containsAll(List.of("MainFeaturesTest", "HelpTest", "ApacheSuiteTest")));
        assertFalse(names(choice.shortTests()).contains("LogTest"));
        assertFalse(names(choice.longTests()).contains("LogCrashTest"));
    }

    @Test
    void aTestChoosesItselfAndAHelperItsUsers() {
        Choice choice = after(TRIALS + "streams/DslTest.java");

        assertEquals(Set.of("DslTest"), names(choice.longTests()));
        assertEquals(Set.of(Part.LINT, Part.VERIFY), choice.parts().keySet());
        assertEquals(Set.of(Part.LIBRARIES), choice.partsOfLongTests());
        assertTrue(names(after(TRIALS + "torture/History.java").longTests()).contains("TortureTest"));
        assertTrue(names(after(TRIALS + "kit/TestCluster.java").longTests()).contains("MixedReplicationTest"));
    }

    @Test
    void aTestOfALibraryAlsoRunsOnJava17() {
        Choice choice = after("libraries/embedded/src/test/java/moldau/test/MoldauExtensionTest.java");

        assertEquals(Set.of(Part.LINT, Part.VERIFY, Part.JAVA_17), choice.parts().keySet());
        assertFalse(names(choice.shortTests()).contains("EmbeddedKafkaTest"));
    }

    @Test
    void aScriptOrAResourceChoosesTheTestsThatReadIt() {
        String tests = "tests/system/src/test/";
        // No test may name these files, not even this one.
        String unheard = "unheard";

        assertEquals(Set.of("AccessLogImportTest"), names(after(tests + "js/analytics-year.mjs").longTests()));
        assertTrue(names(after(tests + "resources/moldau/trials/trips/commands.txt").longTests())
                .contains("RoundTripsTest"));
        assertTrue(names(after(tests + "js/" + unheard + ".mjs").longTests()).contains("ConsoleInBrowserTest"));
        assertTrue(names(after(tests + "resources/moldau/trials/tools/" + unheard + ".txt").longTests())
                .contains("ToolLinesTest"));
        assertTrue(names(after("tests/simulator/src/mutants/" + unheard + ".patch").shortTests())
                .contains("MutantPatchesTest"));
    }

    @Test
    void aFileChoosesTheTestsThatNameItFromAnotherDirectory() {
        String standIn = "core/base/src/main/java/moldau/base/backport/Unheard.java";

        assertTrue(names(after("tests/power/" + "unheard" + ".py").longTests()).contains("PowerCutsTest"));
        assertTrue(names(after(standIn).shortTests()).contains("BackportTest"));
    }

    @Test
    void aGuideChoosesTheSiteAndTheTestsThatRunIt() {
        Choice choice = after("docs/operate/cluster.md");

        assertEquals(Set.of(Part.VERIFY, Part.SITE), choice.parts().keySet());
        assertEquals(Set.of("GuidesOnHostsTest"), names(choice.longTests()));
        assertTrue(names(choice.shortTests()).contains("ManualTest"));
        assertFalse(names(choice.shortTests()).contains("LogTest"));
    }

    @Test
    void allPartsTogetherLeaveOutNoTest() {
        Choice all = Choice.ofParts(project, Arrays.stream(Part.values()).map(Part::word).toList());

        assertEquals(project.sources(SourceOfTests::isRun), all.shortTests());
        assertEquals(project.sources(each -> each.isRun() && !each.parts().isEmpty()), all.longTests());
        assertEquals(all.longTests().stream().filter(each -> !each.parts().equals(Set.of(Part.SLOW))).toList(),
                after("pom.xml").longTests());
    }

    @Test
    void slowTestsRunWhenTheyAreNamedOrHaveChanged() {
        assertEquals(OF_LONG_TESTS, after("pom.xml").partsOfLongTests());
        assertEquals(OF_LONG_TESTS, after(".ci/run").partsOfLongTests());

        Choice named = Choice.ofParts(project, List.of("slow"));
        assertEquals(Set.of(Part.SLOW), named.partsOfLongTests());
        assertEquals(project.sources(each -> each.tags().contains("slow")), named.longTests());

        Choice changed = after(TRIALS + "nodes/GaugeTwinsTest.java");
        assertEquals(Set.of(Part.SLOW), changed.partsOfLongTests());
        assertEquals(Set.of("GaugeTwinsTest"), names(changed.longTests()));
        assertEquals(after("pom.xml").longTests(), after("pom.xml", TRIALS + "nodes/GaugeTwinsTest.java").longTests());
    }

    @Test
    void aChangeOfEveryPartLeavesNoTimeForASlowTest() {
        Choice wide = after("bin/launch.sh", "core/base/src/main/java/moldau/base/Utf8Text.java", "README.md",
                "services/sql/src/main/java/moldau/sql/Column.java", "dist/helm/moldau/values.yaml",
                "services/console/src/main/java/moldau/console/api/RecordSearch.java",
                TRIALS + "nodes/GaugeTwinsTest.java");

        assertEquals(OF_LONG_TESTS, wide.partsOfLongTests());
    }

    @Test
    void everyTagNamesAPartOrAPackage() {
        var unknown = new TreeSet<String>();
        for (SourceOfTests each : project.sources(_ -> true)) unknown.addAll(each.tags());
        unknown.removeAll(List.of("sampled", Part.SLOW.word(), Choice.MANUAL, "moldau"));
        for (Part part : OF_LONG_TESTS) unknown.remove(part.word());
        for (String path : newFiles) unknown.remove(SourceOfTests.packageOf(SourceOfTests.classOf(path)));

        assertEquals(Set.of(), unknown);
    }
}
