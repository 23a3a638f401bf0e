package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.streams.KafkaStreams;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Under exactly-once each record counts once although the broker is killed in the middle: with our Streams and
/// with Apache Kafka's.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class OnceOverKillsTest {
    private static final int KEYS = 10;
    private static final int KILLS = 2;
    private static final int BATCH = 300;

    @TempDir
    Path home;

    private interface Application {
        AutoCloseable start(Properties settings);
    }

    @Test
    void ours() throws Exception {
        check(settings -> {
            var streams = new KafkaStreams(CountedWords.ours(true), settings);
            streams.start();
            return streams;
        });
    }

    @Test
    void apaches() throws Exception {
        check(settings -> {
            for (String each : List.of("default.key.serde", "default.value.serde")) {
                settings.put(each, "org.apache.kafka.common.serialization.Serdes$StringSerde");
            }
            var streams = new org.apache.kafka.streams.KafkaStreams(CountedWords.apaches(true), settings);
            streams.start();
            return streams;
        });
    }

    private void check(Application application) throws Exception {
        try (NodeProcess node = NodeProcess.in(Files.createDirectories(home.resolve("node"))).start();
                Lab lab = Lab.on(node, home)) {
            lab.create("in", 3);
            lab.create("out", 1);
            Properties settings = lab.settings("once", "1");
            settings.put("processing.guarantee", "exactly_once_v2");
            int total = write(lab);
            try (var _ = application.start(settings)) {
                lab.read("out", total / 2);
                for (int i = 0; i < KILLS; i++) {
                    node.kill();
                    node.start();
                    total += write(lab);
                    // What comes next is under way when the node dies again.
                    lab.read("out", total - BATCH / 2);
                }
                checkCounts(lab.read("out", total), total);
            }
            assertEquals(List.of(), node.latestErrors());
        }
    }

    /// Each key was counted from one to its last record, without gap and repetition.
    private static void checkCounts(List<String> results, int total) {
        Map<String, List<String>> counts = new HashMap<>();
        for (String each : results) {
            counts.computeIfAbsent(each.split("=")[0], _ -> new ArrayList<>()).add(each.split("=")[1]);
        }
        List<String> expected = new ArrayList<>();
        for (int i = 1; i <= total / KEYS; i++) expected.add("" + i);
        for (int key = 0; key < KEYS; key++) assertEquals(expected, counts.get("k" + key), "k" + key);
    }

    private static int write(Lab lab) {
        String[] records = new String[BATCH];
        for (int i = 0; i < records.length; i++) records[i] = "k" + i % KEYS + "=x";
        lab.write("in", records);
        return records.length;
    }
}
