package moldau.cli.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.session.ClusterClients;
import moldau.cli.topic.Deliveries;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The whole process of `moldau sql`, as the launcher starts it, stays within its `--memory`, whether a topic has many
/// records or large ones. `-Dsql.records` sets how many the first has, and `-Dsql.memory` sets the option.
@Tag("long")
@Tag("services")
@Timeout(1200)
@EnabledOnOs(OS.LINUX)
class SqlMemoryTest {
    private static final int RECORDS = Integer.getInteger("sql.records", 100_000);
    private static final int DOCUMENTS = 1_500;
    private static final int MEMORY_MB = Integer.getInteger("sql.memory", 512);

    @TempDir
    static Path directory;

    private static Server server;

    @BeforeAll
    static void start() throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(each -> Path.of(each).toUri().toString()).collect(Collectors.joining(" ")));
        // The launcher takes this jar for the command's own, and so runs the classes of this build.
        new JarOutputStream(Files.newOutputStream(directory.resolve("moldau-cli.jar")), manifest).close();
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
    @Tag("slow")
    void largeRecords() throws Exception {
        String body = "the pump runs at its usual speed ".repeat(9_100);
        fill("large", DOCUMENTS, i -> "{\"id\":" + i + ",\"body\":\"" + body + "\"}");

        assertEquals(List.of("n", "" + DOCUMENTS),
                Files.readAllLines(query("select count(*) n from large where body like '%pump%'")));
        try (Stream<String> lines = Files.lines(query("select id, body from large"))) {
            assertEquals(IntStream.range(0, DOCUMENTS).boxed().toList(), lines.filter(it -> it.length() > body.length())
                    .map(each -> Integer.valueOf(each.substring(0, each.indexOf(',')))).sorted().toList());
        }
        // DuckDB cannot write these rows as they come from the sort.
        try (Stream<String> lines = Files.lines(query("select id, body from large where id < 400 order by id"))) {
            assertEquals(IntStream.range(0, 400).boxed().toList(),
                    lines.skip(1).map(each -> Integer.valueOf(each.substring(0, each.indexOf(',')))).toList());
        }
    }

    @Test
    @Tag("slow")
    void aParquetFileMayBeLargerThanDuckDbsShare() throws Exception {
        String body = "the pump runs at its usual speed ".repeat(60);
        fill("wide", 50_000, i -> "{\"id\":" + i + ",\"body\":\"" + i + body + "\"}");
        String file = directory.resolve("wide.parquet").toString();

        assertEquals(Exit.OK, launch("", "from wide", "--memory=384", "--file", file).waitFor(), said());
    }

    @Test
    void aLargeHeapCountsOnlyTowardAnExplicitLimit() throws Exception {
        assertEquals(Exit.USAGE, launch("-Xmx1g", "select 1", "--memory", "512").waitFor(), said());
        assertTrue(said().contains("a Java heap of 102"), said());
        assertEquals(Exit.OK, launch("-Xmx1g", "select 1").waitFor(), said());
    }

    @Test
    void tooLittleMemoryIsRefusedWithTheRemedy() throws Exception {
        assertEquals(Exit.USAGE, launch("", "select 1", "--memory=383").waitFor());
        assertTrue(said().contains("--memory must be at least 384"), said());

        String unspillable = "select len(list(range)) from range(100_000_000)";
        assertEquals(Exit.FAILED, launch("", unspillable, "--memory=384").waitFor());
        assertTrue(said().contains("needs more than its 384 MB") && said().contains("--memory 768"), said());
    }

    private static void fill(String topic, int count, IntFunction<String> values) {
        var deliveries = new Deliveries();
        try (var cluster = new ClusterClients(server.bootstrapServers(), Map.of());
                Producer producer = cluster.producer(
                        Map.of("compression.type", "zstd", "batch.size", "500000", "linger.ms", "100"))) {
            cluster.admin().topics().create(new TopicSpec(topic, 2, (short) 1, Map.of()), false);
            for (int i = 0; i < count; i++) {
                byte[] value = values.apply(i).getBytes(StandardCharsets.UTF_8);
                deliveries.watch(producer.send(Event.of(topic, null, value)));
            }
            producer.flush();
        }
        deliveries.check();
    }

    private static Process launch(String heapOptions, String... words) throws IOException {
        var builder = new ProcessBuilder("../../moldau", "sql", "-b", server.bootstrapServers())
                .redirectErrorStream(true).redirectOutput(directory.resolve("said").toFile());
        builder.command().addAll(List.of(words));
        builder.environment().keySet().removeIf(name -> name.startsWith("KAFKA_") || name.contains("JAVA_"));
        builder.environment().putAll(Map.of("MOLDAU_LIB", directory.toString(),
                "JAVA_HOME", System.getProperty("java.home"), "KAFKA_HEAP_OPTS", heapOptions));
        return builder.start();
    }

    private static String said() throws IOException {
        return Files.readString(directory.resolve("said"));
    }

    /// @return the file with the result
    private static Path query(String sql) throws IOException, InterruptedException {
        Path result = directory.resolve("result.csv");
        Process process = launch("", sql, "--memory", "" + MEMORY_MB, "--file", result.toString());
        long peakMb = 0;
        try {
            while (!process.waitFor(20, TimeUnit.MILLISECONDS)) peakMb = Math.max(peakMb, peakMb(process));
        } finally {
            process.destroyForcibly();
        }
        System.out.println(peakMb + " MB at most for: " + sql);
        assertEquals(0, process.exitValue(), said());
        assertTrue(peakMb > 0 && peakMb <= MEMORY_MB, peakMb + " MB for: " + sql);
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
