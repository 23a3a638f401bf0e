package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console in a real browser, on a wide and on a narrow screen: each page shows what is there, asks nobody but
/// its own node, takes what records hold for text, and writes where a page of another site cannot.
@Tag("long")
@Tag("browser")
class ConsoleInBrowserTest {
    private static final String TEXT = "<img src=x onerror=alert(1)>";

    @TempDir
    Path home;

    @Test
    void everyPageShowsWhatIsThere() throws Exception {
        String address = "http://127.0.0.1:" + FreePort.next();
        NodeProcess node = NodeProcess.in(home).start("moldau.http.listeners=" + address);
        try {
            fill(node.bootstrap());
            Browser.walk(home, "console.mjs", address, "hostile", "readers", TEXT);

            assertEquals(List.of("hostile", "own"), topics(node.bootstrap()));
            assertEquals(List.of(), node.latestErrors());
        } finally {
            node.stop();
        }
    }

    @Test
    void noPageSaysWhatIsNotSo() throws Exception {
        String address = "http://127.0.0.1:" + FreePort.next();
        try (NodeProcess node = NodeProcess.in(home).start("moldau.http.listeners=" + address)) {
            fill(node.bootstrap());
            Browser.walk(home, "truth.mjs", address, "hostile", "readers", node.bootstrap(), "" + node.process().pid());
        }
    }

    /// The browser says when what is to happen to the node, by asking a server of this test.
    @Test
    void norThroughAFullDiskAKillAndAStop() throws Exception {
        String address = "http://127.0.0.1:" + FreePort.next();
        String[] settings = {"moldau.http.listeners=" + address, "log.dirs=" + home.resolve("disk/data")};
        HttpServer fate = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (var disk = new SmallDisk(home.resolve("disk"));
                NodeProcess node = NodeProcess.in(home).within(disk.entrance()).formattingItself().start(settings)) {
            fill(node.bootstrap());
            fate.createContext("/", call -> {
                switch (call.getRequestURI().getPath()) {
                    case "/fill" -> disk.fill();
                    case "/empty" -> disk.empty();
                    case "/kill" -> node.kill();
                    case "/stop" -> node.stop();
                    default -> node.start(settings);
                }
                call.sendResponseHeaders(204, -1);
            });
            fate.start();
            Browser.walk(home, "faults.mjs", address, "hostile", "readers", "" + fate.getAddress().getPort());
        } finally {
            fate.stop(0);
        }
    }

    private static List<String> topics(String brokers) {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", brokers))) {
            return admin.topics().list().stream().filter(each -> !each.isInternal()).map(each -> each.name()).toList();
        }
    }

    /// A topic whose record is a page of its own in every part, and a group that has read it.
    private static void fill(String brokers) throws IOException {
        var settings = Map.of("bootstrap.servers", brokers, "group.id", "readers", "auto.offset.reset", "earliest");
        try (var admin = ClusterAdmin.open(settings)) {
            admin.topics().create(new TopicSpec("hostile", 1, (short) 1, Map.of()), false);
        }
        try (var producer = Producer.open(Map.of("bootstrap.servers", brokers))) {
            producer.send(new Event("hostile", Event.ANY, Event.NOW, "\"><b onmouseover=alert(2)>".getBytes(),
                    (TEXT + "<script>alert(3)</script>").getBytes(),
                    List.of(Header.of("h", "<svg onload=alert(4)>"))));
            producer.flush();
        }
        try (var consumer = Consumer.open(settings)) {
            consumer.subscribe(List.of("hostile"));
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                // The group gives out its partition first.
            }
            consumer.commitSync();
        }
    }
}
