package moldau.cli.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.session.ClusterClients;
import moldau.cli.topic.Deliveries;
import moldau.client.Admin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `moldau sql` in a process of its own, with the launcher's heap, stays within that heap and its `--memory`, whether
/// a topic has many records or large ones. `-Dsql.records` sets how many the first has.
@Tag("long")
@Tag("services")
@Timeout(1200)
@EnabledOnOs(OS.LINUX)
class SqlMemoryTest {
    private static final int RECORDS = Integer.getInteger("sql.records", 100_000);
    private static final int DOCUMENTS = 1_500;
    private static final int MEMORY_MB = 512;
    private static final int HEAP_MB = 256;

    @TempDir
    static Path directory;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", directory.resolve("data").toString(), "moldau.http.listeners", "",
                "moldau.durability", "replicated"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void manyRecords() throws Exception {
        fill("many", RECORDS, i -> "{\"id\":" + i + ",\"country\":\"c" + i % 100 + "\"}");

        assertEquals(List.of("n,ids", RECORDS + "," + RECORDS),
                Files.readAllLines(query("select count(country) n, count(distinct id) ids from many")));
    }

    @Test
    void largeRecords() throws Exception {
        String body = "the pump runs at its usual speed ".repeat(9_100);
        fill("large", DOCUMENTS, i -> "{\"id\":" + i + ",\"body\":\"" + body + "\"}");

        assertEquals(List.of("n", "" + DOCUMENTS),
                Files.readAllLines(query("select count(*) n from large where body like '%pump%'")));
        try (Stream<String> lines = Files.lines(query("select id, body from large"))) {
            assertEquals(IntStream.range(0, DOCUMENTS).boxed().toList(), lines.filter(it -> it.length() > body.length())
                    .map(each -> Integer.valueOf(each.substring(0, each.indexOf(',')))).sorted().toList());
        }
    }

    private static void fill(String topic, int count, IntFunction<String> values) {
        var deliveries = new Deliveries();
        try (var cluster = new ClusterClients(server.bootstrapServers(), Map.of());
                Producer producer = cluster.producer(
                        Map.of("compression.type", "zstd", "batch.size", "500000", "linger.ms", "100"))) {
            cluster.admin().createTopic(new Admin.NewTopic(topic, 2, (short) 1, Map.of()), false);
            for (int i = 0; i < count; i++) {
                byte[] value = values.apply(i).getBytes(StandardCharsets.UTF_8);
                deliveries.watch(producer.send(Event.of(topic, null, value)));
            }
            producer.flush();
        }
        deliveries.check();
    }

    /// @return the file with the result
    private static Path query(String sql) throws IOException, InterruptedException {
        Path result = directory.resolve("result.csv");
        Path said = directory.resolve("said");
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + HEAP_MB + "m", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                Main.class.getName(), "sql", sql, "--memory", "" + MEMORY_MB, "--file", result.toString(),
                "-b", server.bootstrapServers()).redirectErrorStream(true).redirectOutput(said.toFile()).start();
        long peakMb = 0;
        try {
            while (!process.waitFor(20, TimeUnit.MILLISECONDS)) peakMb = Math.max(peakMb, peakMb(process));
        } finally {
            process.destroyForcibly();
        }
        System.out.println(peakMb + " MB at most for: " + sql);
        assertEquals(0, process.exitValue(), Files.readString(said));
        assertTrue(peakMb > 0 && peakMb <= MEMORY_MB + HEAP_MB, peakMb + " MB for: " + sql);
        return result;
    }

    /// The most memory that the process has had so far; 0 once it has ended.
    private static long peakMb(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(each -> each.startsWith("VmHWM:"))
                    .mapToLong(each -> Long.parseLong(each.replaceAll("\\D", "")) >> 10).sum();
        } catch (IOException e) {
            return 0;
        }
    }
}
