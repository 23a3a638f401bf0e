package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.Refused;
import moldau.streams.KafkaStreams;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Under exactly-once each record counts once, by either group protocol and whoever's library and broker run it.
///
/// `-Dstreams.kills=9` kills more instances.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class BothProtocolsTest {
    private static final int KILLS = Integer.getInteger("streams.kills", 1);
    private static final int KEYS = 12;
    private static final int TASKS = 6;
    private static final int ROUNDS = 100;
    private static final String ID = "once";

    @TempDir
    Path home;

    private final Process[] processes = new Process[3];
    private int total;
    private int starts;

    /// Every other one that is killed is back at once; for the others the group waits until their sessions end.
    @ParameterizedTest
    @ValueSource(strings = {"classic", "streams"})
    void threeInstancesAreKilledInTurn(String protocol) throws Exception {
        var node = new HashMap<>(StreamsProtocolTest.PROMPT);
        node.putAll(Map.of("group.streams.min.session.timeout.ms", "6000", "group.streams.session.timeout.ms", "6000"));
        try (Lab lab = Lab.ours(home, node)) {
            lab.create("in", TASKS);
            lab.create("out", 1);
            for (int i = 0; i < processes.length; i++) start(lab, protocol, i);
            for (int kill = 0; kill < KILLS; kill++) {
                untilStable(lab, processes.length);
                write(lab);
                lab.read("out", total - ROUNDS * KEYS / 2);
                write(lab);
                processes[kill % processes.length].destroyForcibly().waitFor();
                write(lab);
                if (kill % 2 == 1) lab.read("out", total);
                start(lab, protocol, kill % processes.length);
            }
            checkCounts(lab);
            assertEquals(protocol, lab.admin().groups().list(List.of(), List.of()).getFirst().groupType());
        } finally {
            for (Process each : processes) if (each != null) each.destroyForcibly().waitFor();
        }
    }

    /// An instance of each library in one streams group, which goes on while its broker is exchanged for Apache's and
    /// back, on one directory.
    @Test
    void librariesAndBrokersOfBothMakesShareAGroup() throws Exception {
        try (NodeProcess node = Lab.lone(NodeProcess.Make.MOLDAU, home)) {
            StreamsProtocolTest.PROMPT.forEach(node::with);
            try (Lab lab = Lab.on(node.start(), home)) {
                lab.create("in", TASKS);
                lab.create("out", 1);
                Properties theirs = settings(lab, "streams", 1);
                for (String each : List.of("default.key.serde", "default.value.serde")) {
                    theirs.put(each, "org.apache.kafka.common.serialization.Serdes$StringSerde");
                }
                theirs.keySet().removeAll(List.of("session.timeout.ms", "heartbeat.interval.ms"));
                try (var apaches = new org.apache.kafka.streams.KafkaStreams(CountedWords.apaches(false), theirs)) {
                    apaches.start();
                    untilStable(lab, 1);
                    for (var next : List.of(NodeProcess.Make.APACHE, NodeProcess.Make.MOLDAU)) {
                        exchange(lab, node, next);
                    }
                }
                // Apache's broker logs an error for a late write of a transaction that has timed out.
                assertEquals(List.of(), node.errors().stream().filter(each -> !each.contains("(kafka.")).toList());
            }
        }
    }

    /// Our instance joins at one broker and leaves at the next.
    private void exchange(Lab lab, NodeProcess node, NodeProcess.Make next) throws InterruptedException {
        try (var ours = new KafkaStreams(CountedWords.ours(false), settings(lab, "streams", 2))) {
            ours.start();
            GroupDescription before = untilStable(lab, 2);
            write(lab);
            checkCounts(lab);
            node.stop();
            node.become(next);
            node.start();
            assertEquals(before, untilStable(lab, 2));
        }
        write(lab);
        checkCounts(lab);
    }

    private static GroupDescription untilStable(Lab lab, int members) throws InterruptedException {
        var found = new GroupDescription[1];
        Lab.until("stable", () -> {
            try {
                found[0] = lab.admin().groups().describe(ID);
            } catch (Refused notYet) {
                return false;
            }
            return found[0].state().equals("Stable") && found[0].members().size() == members
                    && found[0].members().stream().mapToInt(each -> each.assigned().size()).sum() == TASKS;
        });
        // Apache's broker lists members in no order.
        GroupDescription it = found[0];
        return new GroupDescription(it.group(), it.type(), it.protocolType(), it.state(), it.assignor(), it.epoch(),
                it.targetEpoch(), it.members().stream().sorted(Comparator.comparing(each -> each.id())).toList());
    }

    private static Properties settings(Lab lab, String protocol, int number) {
        Properties settings = lab.settings(ID, "" + number);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("group.protocol", protocol);
        return settings;
    }

    private void start(Lab lab, String protocol, int number) throws IOException {
        processes[number] = CountingProcess.start(settings(lab, protocol, number), home.resolve("log-" + starts++));
    }

    private void write(Lab lab) {
        lab.write("in", IntStream.range(0, ROUNDS * KEYS).mapToObj(i -> "k" + i % KEYS + "=x").toArray(String[]::new));
        total += ROUNDS * KEYS;
    }

    /// Each key was counted from one to its last record, without gap and repetition.
    private void checkCounts(Lab lab) {
        var counts = new HashMap<String, Integer>();
        for (String each : lab.read("out", total)) {
            String key = each.split("=")[0];
            assertEquals(key + "=" + counts.merge(key, 1, Integer::sum), each);
        }
        for (int key = 0; key < KEYS; key++) assertEquals(total / KEYS, counts.get("k" + key));
    }
}
