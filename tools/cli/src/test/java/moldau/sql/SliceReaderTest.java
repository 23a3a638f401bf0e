package moldau.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import moldau.cli.session.ClusterClients;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.Server;
import moldau.sql.TopicSource.Slice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A log changes between the moment when a query notes its offsets and the moment when it reads them.
@Tag("long")
@Timeout(120)
@Tag("services")
class SliceReaderTest {
    private static final TopicPartition LOG = new TopicPartition("log", 0);

    private static SliceReader reader(ClusterClients cluster, long from, long to) {
        return reader(cluster, List.of(new Slice(LOG, from, to)));
    }

    private static SliceReader reader(ClusterClients cluster, List<Slice> slices) {
        var source = new TopicSource(cluster::admin, cluster.settings(), null, null, null);
        return new SliceReader(source, (_, _, _) -> { }, new ArrayDeque<>(slices));
    }

    @Test
    void aDeletedBeginningAndALostEndAreErrors(@TempDir Path directory) {
        try (Server server = Server.startDevelopment(Map.of("listeners",
                        "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "log.dirs", directory.toString(),
                        "moldau.http.listeners", "", "moldau.durability", "replicated"));
                var cluster = new ClusterClients(server.bootstrapServers(), Map.of());
                Producer producer = cluster.producer(Map.of())) {
            cluster.admin().topics().create(new TopicSpec(LOG.topic(), 1, (short) 1, Map.of()), false);
            for (int i = 0; i < 10; i++) producer.send(Event.of(LOG.topic(), null, new byte[1]));
            producer.flush();
            cluster.admin().offsets().deleteRecords(Map.of(LOG, 4L)).await().all();

            // Short slices are fetched together. One partition has two.
            var other = new TopicPartition("other", 0);
            cluster.admin().topics().create(new TopicSpec(other.topic(), 1, (short) 1, Map.of()), false);
            for (int i = 0; i < 10; i++) producer.send(Event.of(other.topic(), null, new byte[1]));
            producer.flush();
            var slices = List.of(new Slice(other, 1, 3), new Slice(LOG, 4, 10), new Slice(other, 7, 10));
            try (SliceReader reader = reader(cluster, slices)) {
                reader.readOn();
                assertEquals(11, reader.records());
            }
            for (long[] each : new long[][] {{0, 10}, {0, 3}, {15, 20}}) {
                try (SliceReader reader = reader(cluster, each[0], each[1])) {
                    String message = assertThrows(Failure.class, reader::readOn).getMessage();
                    assertTrue(message.startsWith("offset " + each[0] + " of log-0 was deleted"), message);
                }
            }
        }
    }
}
