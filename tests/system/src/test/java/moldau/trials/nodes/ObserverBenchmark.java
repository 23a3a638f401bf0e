package moldau.trials.nodes;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import moldau.broker.metadata.Format;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Measures what monitoring costs a node, in CPU time and heap. `-Dprevious=DIRECTORY` names a built earlier release to
/// compare the cost of lag with.
@Tag("long")
@Timeout(1_800)
class ObserverBenchmark {
    private static final int GROUPS = Integer.getInteger("groups.count", 10_000);
    private static final int PARTITIONS = 100;
    private static final int WARMING_SCRAPES = 5;
    private static final int SCRAPES = 3;
    private static final int REQUESTS = 10_000;
    private static final Path HERE = Path.of("../..").toAbsolutePath().normalize();

    @TempDir
    Path dir;

    private final String pages = "http://127.0.0.1:" + FreePort.next();

    private NodeProcess node() {
        int[] ports = {FreePort.next(), FreePort.next()};
        return NodeProcess.both(Make.MOLDAU, 1, ports, dir, Format.Quorum.None.FIXED, Map.of(
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1], "offsets.topic.replication.factor", "1",
                "offsets.topic.num.partitions", "50", "moldau.http.listeners", pages));
    }

    private static long cpuMs(NodeProcess node) {
        return ProcessHandle.of(node.pid()).orElseThrow().info().totalCpuDuration().orElseThrow().toMillis();
    }

    @Test
    void lagOfAMillionOffsets() throws Exception {
        String previous = System.getProperty("previous");
        try (NodeProcess node = node().installedIn(previous == null ? HERE : Path.of(previous)).start()) {
            commit(Map.of("bootstrap.servers", node.bootstrap()));
            if (previous != null) {
                scrape("previous release", node);
                node.stop();
                node.installedIn(HERE).start();
            }
            scrape("this release", node);
        }
    }

    private static void commit(Map<String, String> connection) {
        try (ClusterAdmin admin = ClusterAdmin.open(connection); Producer producer = Producer.open(connection)) {
            admin.topics().create(new TopicSpec("orders", PARTITIONS, (short) 1, Map.of()), false);
            for (int i = 0; i < 10 * PARTITIONS; i++) {
                producer.send(new Event("orders", i % PARTITIONS, Event.NOW, null, new byte[10], List.of()));
            }
            producer.flush();
            List<TopicPartition> all = admin.topics().partitions("orders");
            for (int i = 0; i < GROUPS; i++) {
                long offset = i % 10;
                admin.groupOffsets().commit("group-"
                        + i, all.stream().collect(Collectors.toMap(at -> at, _ -> offset)));
            }
        }
    }

    /// The first scrapes only warm the node up. Code that runs so rarely takes minutes to be compiled.
    private void scrape(String what, NodeProcess node) throws Exception {
        long cpuMs = 0;
        long beganNanos = 0;
        var sizes = new ArrayList<String>();
        for (int i = 0; i < WARMING_SCRAPES + SCRAPES; i++) {
            long nowNanos = System.nanoTime();
            if (i == WARMING_SCRAPES) {
                cpuMs = cpuMs(node);
                beganNanos = nowNanos;
            }
            try (var in = URI.create(pages + "/metrics").toURL().openStream()) {
                sizes.add(in.transferTo(OutputStream.nullOutputStream()) / 1_000 + " kB");
            } catch (IOException e) {
                sizes.add("failed");
            }
            TimeUnit.NANOSECONDS.sleep(nowNanos + 30_000_000_000L - System.nanoTime());
        }
        System.out.printf("measured: %s uses %.1f %% of a core, with scrapes of %s%n", what,
                (cpuMs(node) - cpuMs) * 1e8 / (System.nanoTime() - beganNanos), sizes);
    }

    /// Each record takes one request to write and one to read, which is the most that observing can cost.
    @Test
    void requestsAndClientIds() throws Exception {
        try (NodeProcess node = node().installedIn(HERE).start();
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.topics().create(new TopicSpec("t", 1, (short) 1, Map.of()), false);
            var costs = new TreeMap<Boolean, List<Long>>();
            for (int round = 0; round < 40; round++) {
                boolean isOn = round % 4 == 0 || round % 4 == 3;
                admin.configs().alter(AdminConfigs.BROKER, "",
                        List.of(new ConfigOp("moldau.observer.enable", ConfigOp.SET, "" + isOn)));
                long cpuMs = cpuMs(node);
                exchange(node, REQUESTS, _ -> "steady");
                if (round >= 8) costs.computeIfAbsent(isOn, _ -> new ArrayList<>()).add(cpuMs(node) - cpuMs);
            }
            System.out.println("measured: ms of CPU for each round, by whether the node observes: " + costs);
            long bytes = liveBytes(node);
            exchange(node, 100_000, i -> "client-" + i);
            System.out.println("measured: 100,000 client ids take " + (liveBytes(node) - bytes) / 1_000 + " kB");
        }
    }

    private static void exchange(NodeProcess node, int count, IntFunction<String> clientIds) throws IOException {
        try (var socket = new Socket("127.0.0.1", Integer.parseInt(node.bootstrap().split(":")[1]));
                var batch = new BatchBuilder()) {
            batch.begin().append(System.currentTimeMillis(), null, new byte[100]);
            var write = new ProduceRequest(null, (short) 1, 10_000, List.of(new ProduceRequest.Topic("t", Uuid.ZERO,
                    List.of(new ProduceRequest.Partition(0, batch.build(Head.DEFAULT))))));
            var read = FetchRequest.DEFAULT.withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic("t")
                    .withPartitions(List.of(FetchRequest.Partition.DEFAULT.withPartitionMaxBytes(200)))));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            for (int i = 0; i < count; i++) {
                send(out, write, clientIds.apply(i));
                send(out, read, clientIds.apply(i));
                out.flush();
                in.skipNBytes(in.readInt());
                in.skipNBytes(in.readInt());
            }
        }
    }

    private static void send(DataOutputStream out, Request request, String clientId) throws IOException {
        var body = new WireWriter().begin();
        request.write(body, 8);
        byte[] bytes = body.toBytes();
        out.writeInt(10 + clientId.length() + bytes.length);
        out.writeShort(request.api().key());
        out.writeShort(8);
        out.writeInt(0);
        out.writeUTF(clientId);
        out.write(bytes);
    }

    private static long liveBytes(NodeProcess node) throws IOException {
        Process histogram = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", "" + node.pid(),
                "GC.class_histogram").start();
        String total = histogram.inputReader().lines().filter(each -> each.startsWith("Total")).toList().getFirst();
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
}
