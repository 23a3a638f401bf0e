package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three Debian hosts with an ordinary `server.properties` serve Apache Kafka's producer and librdkafka's consumer on a
/// fourth, both with their defaults. The test prints the longest waits of a write. To compare them,
/// `-Dhosts.make=APACHE` runs Apache Kafka's nodes, and `-Dhosts.hasty=true` stops a node without asking if it may.
@Tag("long")
@Tag("slow")
@Tag("services")
@Timeout(900)
class ThreeHostsTest {
    private static final Make MAKE = Make.valueOf(System.getProperty("hosts.make", "MOLDAU"));
    private static final boolean IS_HASTY = Boolean.getBoolean("hosts.hasty");
    /// A JVM remembers an address for so long.
    private static final Duration NAME_CACHE = Duration.ofSeconds(30);
    private static final String BOOTSTRAP = "kafka1:9092,kafka2:9092,kafka3:9092";
    private static final String SETTINGS = """
            process.roles=broker,controller
            node.id=%d
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
            num.partitions=3
            default.replication.factor=3
            min.insync.replicas=2
            """;
    private static final Pattern OUTCOME = Pattern.compile("written (\\d+) failed (\\d+)");

    private final List<HostNode> nodes = new ArrayList<>();
    private Host client;
    private Process writer;

    @Test
    void everyRecordIsThereOnceAfterARollingRestartWithNewAddressesAndAKill(@TempDir Path dir) throws Exception {
        try (var lan = new Lan(dir)) {
            for (int id = 1; id <= 3; id++) {
                nodes.add(new HostNode(lan.add("kafka" + id).asDebian(), MAKE, "shop", SETTINGS.formatted(id)));
            }
            client = lan.add("client");
            nodes.forEach(HostNode::launch);
            awaitMetadata(1, "", text -> nodes.stream().allMatch(each -> text.contains(each.host().canonicalName())));
            writer = client.start("writer.log", HostNode.java(SteadyWriter.class.getName(), BOOTSTRAP, "numbers"));
            awaitInSync(1, 3);
            client.start("reader.log", List.of("sh", "-c",
                    "exec kcat -b " + BOOTSTRAP + " -C -t numbers -o beginning -E -u > read"));
            endPhase("the start");

            killALeader();
            rollToNewAddresses(lan);
            writer.getOutputStream().close();
            Lan.await(() -> "the end of the writer: " + client.read("writer.log"), () -> !writer.isAlive());

            Matcher outcome = OUTCOME.matcher(client.read("writer.log"));
            assertTrue(outcome.find(), () -> client.read("writer.log"));
            client.read("writer.log").lines().forEach(each -> System.out.println(MAKE + ": " + each));
            assertEquals("0", outcome.group(2), "failed writes");
            int written = Integer.parseInt(outcome.group(1));
            Lan.await(() -> written + " records: " + client.read("reader.log"), () -> read().size() >= written);
            assertEquals(IntStream.range(0, written).boxed().toList(), read().stream().sorted().toList());
        }
    }

    private void killALeader() throws IOException {
        int leader = Integer.parseInt(metadata(1, "-t numbers").replaceFirst("(?s).*?, leader (\\d).*", "$1"));
        nodes.get(leader - 1).kill();
        awaitInSync(leader % 3 + 1, 2);
        awaitProgress();
        nodes.get(leader - 1).launch();
        awaitInSync(leader % 3 + 1, 3);
        endPhase("the kill");
    }

    private void rollToNewAddresses(Lan lan) throws IOException {
        long forgottenNanos = System.nanoTime();
        for (int id = 1; id <= 3; id++) {
            HostNode node = nodes.get(id - 1);
            if (!IS_HASTY) awaitMayStop(id, forgottenNanos);
            node.stop();
            awaitInSync(id % 3 + 1, 2);
            lan.renumber(node.host());
            forgottenNanos = System.nanoTime() + NAME_CACHE.toNanos();
            lan.names().set(node.host().name(), node.host().address());
            node.launch();
            awaitInSync(id % 3 + 1, 3);
            endPhase("the restart of node " + id);
        }
    }

    /// This is the first step of the guide's rolling upgrade. Apache Kafka's brokers do not report a new address.
    private void awaitMayStop(int id, long forgottenNanos) {
        Process command = client.start("may-stop.log",
                HostNode.moldau("cluster", "may-stop", "" + id, "--wait", "3m", "-b", BOOTSTRAP));
        assertEquals(0, command.onExit().join().exitValue(), () -> client.read("may-stop.log"));
        assertTrue(MAKE == Make.APACHE || System.nanoTime() >= forgottenNanos,
                "node " + id + " may stop, although clients may have the old address of the node before it");
    }

    private void endPhase(String name) throws IOException {
        awaitProgress();
        writer.outputWriter().append(name).append('\n').flush();
    }

    private List<Integer> read() {
        String text = client.read("read");
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Integer::valueOf).toList();
    }

    /// Waits until the reader has a new record of every partition.
    private void awaitProgress() {
        int newest = read().stream().mapToInt(each -> each).max().orElse(-1);
        Lan.await(() -> "new records: " + client.read("reader.log") + client.read("writer.log"),
                () -> read().stream().filter(each -> each > newest).map(each -> each % 3).distinct().count() == 3);
    }

    private void awaitInSync(int asked, int replicas) {
        var inSync = Pattern.compile("(?m)isrs: \\d(,\\d){" + (replicas - 1) + "}$");
        awaitMetadata(asked, "-t numbers", text -> inSync.matcher(text).results().count() == 3);
    }

    private void awaitMetadata(int asked, String options, Predicate<String> holds) {
        Lan.await(() -> "other metadata than\n" + metadata(asked, options) + nodes.stream().map(HostNode::log).toList(),
                () -> holds.test(metadata(asked, options)));
    }

    private String metadata(int asked, String options) {
        return client.run("kcat -b kafka" + asked + " -L " + options + " || true");
    }
}
