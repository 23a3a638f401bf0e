package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import moldau.client.engine.admin.Committed;
import moldau.streams.KafkaStreams;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Processes that end in the middle: whoever comes after them goes on, and nothing is lost.
@Tag("long")
@Tag("libraries")
class CrashTest {
    private static final int KEYS = 50;

    @TempDir
    Path home;

    @Test
    void anApplicationThatIsKilledGoesOnWithItsState() throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 3);
            lab.create("out", 1);
            Properties settings = lab.settings("killed", "1");
            // Nobody is to wait for the dead until they are missed.
            settings.put("session.timeout.ms", "300000");
            int total = 0;
            for (int round = 0; round < 3; round++) {
                Process process = CountingProcess.start(settings, home.resolve("log-" + round));
                try {
                    total += write(lab);
                    // At least once: only what came since the last commit may be counted again.
                    long written = total;
                    Lab.until("committed",
                            () -> written <= lab.admin().groupOffsets().committed("killed").values().stream()
                            .mapToLong(Committed::offset).sum());
                    total += write(lab);
                } finally {
                    process.destroyForcibly().waitFor();
                }
            }
            Process process = CountingProcess.start(settings, home.resolve("log"));
            try {
                Map<String, Integer> last = new HashMap<>();
                int wanted = total / KEYS;
                Lab.until("all counted", () -> {
                    // Whoever was killed may have written some again.
                    for (String each : lab.readAll("out")) {
                        last.merge(each.split("=")[0], Integer.parseInt(each.split("=")[1]), Math::max);
                    }
                    return last.size() == KEYS && last.values().stream().allMatch(count -> count >= wanted);
                });
                assertTrue(last.values().stream().allMatch(count -> count < 2 * wanted), last.toString());
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void anApplicationOutlivesItsBroker() throws Exception {
        try (NodeProcess node = NodeProcess.in(Files.createDirectories(home.resolve("node"))).start();
                Lab lab = Lab.on(node, home)) {
            lab.create("in", 3);
            lab.create("out", 1);
            int total = write(lab);
            Properties settings = lab.settings("patient", "1");
            settings.put("num.stream.threads", 2);
            try (KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), settings)) {
                streams.start();
                lab.read("out", total);
                for (int round = 0; round < 2; round++) {
                    node.kill();
                    node.start();
                    total += write(lab);
                    lab.read("out", total);
                }
                Lab.untilRunning(streams);
            }
        }
    }

    private static int write(Lab lab) {
        String[] records = new String[4 * KEYS];
        for (int i = 0; i < records.length; i++) records[i] = "k" + i % KEYS + "=x";
        lab.write("in", records);
        return records.length;
    }
}
