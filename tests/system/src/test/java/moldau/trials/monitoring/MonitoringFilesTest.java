package moldau.trials.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The manual's list of metrics, the boards and the rules are what the code makes of them. With
/// `-Ddocs.write=true` they are written anew.
@Tag("manual")
class MonitoringFilesTest {
    static final Path FILES = Path.of("../../docs/monitoring");
    private static final Path MANUAL = Path.of("../../docs/reference/metrics.md");
    /// The generated tables end here. The rest of the page is written by hand.
    private static final String MISSING = "\n## Kafka's metrics that Moldau does not report";
    private static final boolean WRITES = Boolean.getBoolean("docs.write");
    private static final String REMEDY = "out of date: run .ci/write-docs";

    @Test
    void theManualHasEachMetricOfTheCodeWithItsMeaningAndNoOther(@TempDir Path data) throws Exception {
        MetricList list = MetricList.ofTheCode();
        if (WRITES) {
            try (var node = new WatchedNode(data)) {
                String old = Files.readString(MANUAL);
                Files.writeString(MANUAL, old.substring(0, old.indexOf("\n### ", old.indexOf("\n## Metrics")))
                        + list.with(node.metrics()).tables(old) + old.substring(old.indexOf(MISSING)));
            }
            list = MetricList.ofTheCode();
        }
        String manual = Files.readString(MANUAL);

        for (String each : list.names()) assertTrue(manual.contains(list.row(each, manual)), each + " is " + REMEDY);
        assertEquals(List.of(), Pattern.compile("(?m)^\\| `(\\w+)` \\|")
                .matcher(manual.substring(manual.indexOf("\n## Metrics"), manual.indexOf(MISSING)))
                .results().map(each -> each.group(1))
                .filter(Predicate.not(list.names()::contains)).toList(), REMEDY);
    }

    @Test
    void boardsAndRulesAreAsTheCodeMakesThem() throws Exception {
        var files = new HashMap<>(Map.of("alerts.yml", AlertRules.yaml()));
        for (var each : GrafanaBoards.ALL) files.put(each.name() + ".json", GrafanaBoards.json(each));

        for (var each : files.entrySet()) {
            Path file = FILES.resolve(each.getKey());
            if (WRITES) Files.writeString(file, each.getValue());
            assertEquals(each.getValue(), Files.readString(file), REMEDY);
        }
    }

    @Test
    void noAlertAddsUpTheNodesOfSeveralClusters() {
        var mixing = Pattern.compile("\\b(sum|min|max|avg|count)\\b(?! by \\("
                + String.join(", ", AlertRules.CLUSTER_LABELS) + ")");

        assertEquals(List.of(), AlertRules.ALL.stream().filter(each -> mixing.matcher(each.query()).find()).toList());
    }
}
