package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Materialized;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two versions of an application in one group, whichever of them leads.
@Tag("long")
@Tag("libraries")
class RollingTopologyTest {

    private static KafkaStreams start(Lab lab, boolean isLarger, boolean getsTasks) throws InterruptedException {
        var builder = new StreamsBuilder();
        var input = builder.<String, String>stream("in");
        input.groupByKey().count(Materialized.as("counts"));
        if (isLarger) {
            input.groupByKey().reduce((_, newer) -> newer, Materialized.as("latest"));
            input.groupBy((_, value) -> value).count(Materialized.as("values"));
            builder.stream("more").foreach((_, _) -> { });
        }
        Properties settings = lab.settings("rolled", "larger-" + isLarger);
        settings.putAll(Map.of("num.standby.replicas", "1", "moldau.handover.timeout.ms", "2000"));
        KafkaStreams streams = Tables.started(builder.build(), settings);
        Lab.until("it runs", () -> streams.state() == KafkaStreams.State.RUNNING && runsTasks(streams) == getsTasks);
        return streams;
    }

    private static boolean runsTasks(KafkaStreams streams) {
        return !streams.metadataForLocalThreads().iterator().next().activeTasks().isEmpty();
    }

    private static void process(Lab lab, int from, int to) throws InterruptedException {
        Tables.fill(lab, "in", from, to);
        Lab.until(to + " records are committed",
                () -> lab.admin().groupOffsets().committed("rolled").entrySet().stream()
                .filter(each -> each.getKey().topic().equals("in")).mapToLong(each -> each.getValue().offset())
                .sum() == to);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void storesAndInputsComeAndGoOneInstanceAtATime(boolean grows, @TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 4);
            lab.create("more", 4);
            try (KafkaStreams older = start(lab, !grows, true); KafkaStreams newer = start(lab, grows, grows)) {
                process(lab, 0, 40);
                assertEquals(grows, runsTasks(newer), "tasks go only where all of their stores are");
                assertTrue(older.close(Lab.PATIENCE));
                process(lab, 40, 80);
                Lab.until("all is counted", () -> Tables.rows(newer, "counts") instanceof Map<?, ?> rows
                        && rows.size() == 80);
                assertEquals(KafkaStreams.State.NOT_RUNNING, older.state());
            }
        }
    }
}
