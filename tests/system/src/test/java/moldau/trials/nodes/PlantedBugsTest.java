package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Containment.Part;
import moldau.trials.command.Planter;
import moldau.trials.command.PlantingOrders;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.HaltWatch;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exceptions are planted at random places in the requests, partitions, coordinators, jobs and services of three
/// nodes under load. No process ends, nothing that was acknowledged is lost, and each exception is reported.
///
/// `-Dplanted.count=200` plants more, and `-Dplanted.seed` chooses other places.
@Tag("long")
@Tag("slow")
class PlantedBugsTest {
    private static final int COUNT = Integer.getInteger("planted.count", 15);
    private static final long SEED = Long.getLong("planted.seed", 1);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern COUNTED = Pattern.compile(
            "(?m)^moldau_server_internalerrors_count\\{part=\"(\\w+)\"} (\\d+)");

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Planted> nodes = new ArrayList<>();

    /// A node with the agent, and its addresses.
    private record Planted(NodeProcess member, Path orders, String console, String proxy) {
        long planted() throws IOException {
            return Files.readAllLines(member.log()).stream().filter(it -> it.startsWith(PlantingOrders.PLANTED))
                    .count();
        }
    }

    @Test
    void threeNodesSurviveThemAndReportEach(@TempDir Path dir) throws Exception {
        try (var cluster = new ThreeVoters(dir, ThreeVoters.Voting.STATIC, Make.MOLDAU, Make.MOLDAU, Make.MOLDAU)) {
            for (int id = 1; id <= 3; id++) nodes.add(prepare(cluster.node(id), dir.resolve("agent" + id)));
            cluster.start();
            List<String> urls = nodes.stream().flatMap(each -> List.of(each.console + "/subjects",
                    each.console + "/api/topics", each.proxy + "/topics").stream()).toList();
            var load = new MixedLoad(String.join(",", nodes.stream().map(it -> it.member.bootstrap()).toList()), urls);

            try (load) {
                plantAll();
                load.awaitProgress(PATIENCE);
            }

            for (Planted each : nodes) checkReports(each);
            // A replica that has failed too often is offline, and needs a restart.
            for (Planted each : nodes) {
                if (!Files.readString(each.member.log()).contains("stays offline")) continue;
                each.member.stop();
                each.member.start();
            }
            load.checkNothingIsLost(PATIENCE);
        }
    }

    private static Planted prepare(NodeProcess member, Path directory) throws IOException {
        var node = new Planted(member, directory.resolve("order"), "http://127.0.0.1:" + FreePort.next(),
                "http://127.0.0.1:" + FreePort.next());
        member.withJvmOption(Planter.option(directory, node.orders))
                .with("moldau.http.listeners", node.console).with("moldau.rest.listeners", node.proxy)
                .with("moldau.loops", "2").with("log.retention.check.interval.ms", "500")
                .with("log.initial.task.delay.ms", "0").with("log.cleaner.backoff.ms", "500")
                .with("offsets.topic.replication.factor", "3").with("offsets.topic.num.partitions", "16")
                .with("transaction.state.log.num.partitions", "8").with("moldau.balance", "off");
        return node;
    }

    private void plantAll() throws Exception {
        var random = new Random(SEED);
        for (int i = 0; i < COUNT; i++) {
            Planted node = nodes.get(random.nextInt(nodes.size()));
            Part part = Part.values()[i % Part.values().length];
            long before = node.planted();
            PlantingOrders.order(node.orders, part, random.nextLong());
            await("exception " + i + " in a " + part, () -> node.planted() > before);
            await("the report of exception " + i + " by node " + node.member.id(),
                    () -> total(reported(node)) > before);
        }
    }

    private void checkReports(Planted node) throws Exception {
        long planted = node.planted();
        Map<Part, Long> reported = reported(node);
        System.out.println("node " + node.member.id() + ": planted " + planted + ", reported " + reported);
        assertEquals(planted, total(reported));
        if (planted == 0) return;
        String log = Files.readString(node.member.log());
        assertTrue(log.contains("Internal error in ") && log.contains("fault.Planted: "), "no stack trace is logged");
        await("the warning", () -> get(node.console + "/metrics").contains("rule=\"internal-error\""));
    }

    private static long total(Map<Part, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Empty if the exception has struck this very request.
    private Map<Part, Long> reported(Planted node) throws InterruptedException {
        var counts = new EnumMap<Part, Long>(Part.class);
        for (Matcher line = COUNTED.matcher(get(node.console + "/metrics")); line.find();) {
            counts.put(Part.valueOf(line.group(1).toUpperCase(Locale.ROOT)), Long.valueOf(line.group(2)));
        }
        return counts;
    }

    private String get(String url) throws InterruptedException {
        try {
            return http.send(HttpRequest.newBuilder(URI.create(url)).timeout(PATIENCE).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException _) {
            return "";
        }
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            HaltWatch.check();
            for (Planted each : nodes) assertTrue(each.member.isRunning(), "a node has ended");
            assertTrue(System.nanoTime() < deadline, () -> "still waiting for " + what);
            Await.pause();
        }
    }
}
