package moldau.test;

import static moldau.test.Clients.await;
import static moldau.test.Clients.consumer;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static moldau.test.Clients.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoldauTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKilledNodeComesBackWithRecordsOffsetsAndPort(boolean isInFolder, @TempDir Path folder) throws Exception {
        var builder = Moldau.builder().topic("orders", 1);
        try (var node = (isInFolder ? builder.inFolder(folder) : builder).start()) {
            String address = node.bootstrapServers();
            try (var producer = producer(address)) {
                send(producer, "orders", "before");
                try (var consumer = consumer(address, "orders")) {
                    assertEquals(List.of("before"), take(consumer, 1));
                }
                node.kill();
                assertThrows(ConnectException.class, () -> new Socket("127.0.0.1", port(node)).close());
                node.restart();
                assertEquals(1, send(producer, "orders", "x".repeat(100_000)));
            }
            node.restart();
            try (var consumer = consumer(address, "orders")) {
                assertEquals(List.of("x".repeat(100_000)), take(consumer, 1));
            }
        }
    }

    @Test
    void aFolderServesTheNextNodeAndOneAtATime(@TempDir Path folder) throws Exception {
        var builder = Moldau.builder().inFolder(folder).topic("orders", 1);
        try (var node = builder.start(); var producer = producer(node.bootstrapServers())) {
            send(producer, "orders", "kept");
            assertTrue(assertThrows(RuntimeException.class, builder::start).getMessage().contains("in use"));
        }
        assertTrue(Files.size(folder.resolve("orders-0/00000000000000000000.log")) > 0);
        try (var node = builder.start(); var consumer = consumer(node.bootstrapServers(), "orders")) {
            assertEquals(List.of("kept"), take(consumer, 1));
        }
    }

    @Test
    void recordsInAFolderWaitForNoDisk(@TempDir Path folder) {
        try (var node = Moldau.builder().inFolder(folder).topic("orders", 1).start();
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            assertEquals("replicated",
                    admin.configs().of(AdminConfigs.TOPIC, "orders", List.of("moldau.durability")).getFirst().value());
        }
    }

    @Test
    void ourOwnClientIsServedToo() throws Exception {
        try (var node = Moldau.start(); var producer = new moldau.client.producer.KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.bootstrapServers()),
                new moldau.client.common.serialization.StringSerializer(),
                new moldau.client.common.serialization.StringSerializer())) {
            var record = new moldau.client.producer.ProducerRecord<String, String>("made-by-use", "one");
            assertEquals(0, producer.send(record).get().offset());
        }
    }

    @Test
    void aTestMayNameItsListeners() throws Exception {
        String login = "org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"ann\" password=\"x\"";
        try (var node = Moldau.builder().setting("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .setting("sasl.enabled.mechanisms", "PLAIN").setting("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .setting("listener.name.sasl_plaintext.plain.sasl.jaas.config", login + " user_ann=\"x\";")
                .topic("orders", 1).start();
                var producer = producer(node.bootstrapServers(), "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "PLAIN", "sasl.jaas.config", login + ";")) {
            assertEquals(0, send(producer, "orders", "one"));
        }
    }

    @Test
    void whatCannotBeDoneIsNamed() {
        assertRefused("num.partitions", () -> Moldau.builder().setting("num.partitions", "many").start());
        assertRefused("process.roles", () -> Moldau.builder().setting("process.roles", "broker").start());
        assertRefused("INVALID_TOPIC", () -> Moldau.builder().topic("no spaces", 1).start());
        assertRefused("one for each", () -> Moldau.builder().port(0).startCluster(3));
        var node = Moldau.start();
        try (node) {
            assertRefused("TOPIC_ALREADY_EXISTS", () -> node.createTopic("a", 1).createTopic("a", 1));
            assertRefused("NOT_ENOUGH", () -> node.refuse(RequestKind.PRODUCE, "NotEnough"));
            assertThrows(RuntimeException.class, () -> Moldau.builder().port(port(node)).start());
        }
        assertThrows(IllegalStateException.class, node::restart);
    }

    @Test
    void eachOfSeveralClosesWaitsAndAThreadThatUsesTheNodeIsReleased(@TempDir Path folder) {
        Moldau node = Moldau.builder().inFolder(folder).start();
        int port = port(node);
        var creating = CompletableFuture.runAsync(() -> {
            for (int i = 0; ; i++) node.createTopic("t" + i, 1);
        }, task -> new Thread(task).start());

        Stream.generate(() -> CompletableFuture.runAsync(() -> {
            node.close();
            assertThrows(ConnectException.class, () -> new Socket("127.0.0.1", port).close());
        }, task -> new Thread(task).start())).limit(3).toList().forEach(CompletableFuture::join);

        String message = assertThrows(CompletionException.class, creating::join).getCause().getMessage();
        assertFalse(message.contains("has waited"), message);
    }

    @Test
    void closedNodesLeaveNoThreadsFilesOrBuffers(@TempDir Path folder) throws Exception {
        Path descriptors = Path.of("/proc/self/fd");
        assumeTrue(Files.isDirectory(descriptors), "this system does not list the open files of a process");
        Moldau.start().close();
        System.gc();
        long bytes = directBytes();
        long files = count(descriptors);
        var nodes = new ArrayList<Moldau>();
        for (int i = 0; i < 3; i++) {
            nodes.add(Moldau.builder().topic("orders", 3).start());
            nodes.add(Moldau.builder().topic("orders", 3).inFolder(folder.resolve("n" + i)).start());
        }
        assertEquals(6, nodes.stream().map(Moldau::bootstrapServers).distinct().count());
        nodes.get(0).kill();
        nodes.get(1).kill();
        nodes.forEach(Moldau::close);
        await(() -> Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
                .noneMatch(name -> nodes.stream().anyMatch(each -> name.contains(each.bootstrapServers()))));
        assertTrue(count(descriptors) <= files);
        await(() -> {
            System.gc();
            return directBytes() <= bytes;
        });
        assertEquals(6, nodes.size(), "the test still holds them, as a field would");
    }

    private static void assertRefused(String words, Runnable call) {
        String message = assertThrows(IllegalArgumentException.class, call::run).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static int port(Moldau node) {
        return Integer.parseInt(node.bootstrapServers().split(":")[1]);
    }

    /// Of sockets, selectors and the nodes' own files: the JVM opens jars as it goes.
    private static long count(Path descriptors) throws IOException {
        long count = 0;
        try (var all = Files.newDirectoryStream(descriptors)) {
            for (Path each : all) {
                try {
                    if (!Files.readSymbolicLink(each).toString().matches(".*[.]jar|/dev/.*")) count++;
                } catch (NoSuchFileException _) {
                    // It was closed meanwhile.
                }
            }
        }
        return count;
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(each -> each.getName().equals("direct")).findFirst().orElseThrow().getMemoryUsed();
    }
}
