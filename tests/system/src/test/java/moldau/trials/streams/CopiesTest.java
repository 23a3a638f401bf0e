package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.ReadOnlyKeyValueStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores that move between instances, and copies that are there already when they are needed.
@Tag("long")
@Tag("libraries")
class CopiesTest {
    @TempDir
    Path home;

    private Lab lab;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 4);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    private KafkaStreams instance(String name, int port, String... more) {
        Properties settings = lab.settings("copies", name);
        settings.put("application.server", "127.0.0.1:" + port);
        for (String each : more) settings.put(each.split("=")[0], each.split("=")[1]);
        KafkaStreams streams = new KafkaStreams(CountedWords.ours(), settings);
        streams.start();
        return streams;
    }

    private void write(int count, String key) {
        List<String> records = new ArrayList<>();
        for (int i = 0; i < count; i++) records.add(key + i % 10 + "=x");
        lab.write("in", records.toArray(String[]::new));
    }

    private static ReadOnlyKeyValueStore<String, Long> counts(KafkaStreams streams, boolean stale) {
        StoreQueryParameters<ReadOnlyKeyValueStore<String, Long>> asked =
                StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore());
        return streams.store(stale ? asked.enableStaleStores() : asked);
    }

    /// @return -1 while nothing of the store is there
    private static int keys(KafkaStreams streams, boolean stale) {
        int count = 0;
        try (var all = counts(streams, stale).all()) {
            while (all.hasNext()) {
                all.next();
                count++;
            }
        } catch (InvalidStateStoreException notYet) {
            return -1;
        }
        return count;
    }

    private static int partitions(KafkaStreams asked, int port) {
        return asked.metadataForAllStreamsClients().stream().filter(each -> each.port() == port)
                .mapToInt(each -> each.topicPartitions().size()).sum();
    }

    @Test
    void tasksMoveOnceTheirStateHas() throws InterruptedException {
        write(400, "k");
        try (KafkaStreams one = instance("one", 1, "acceptable.recovery.lag=5")) {
            lab.read("out", 400);
            try (KafkaStreams two = instance("two", 2, "acceptable.recovery.lag=5")) {
                Lab.until("shared evenly", () -> partitions(one, 1) == 2 && partitions(one, 2) == 2);
                write(400, "k");
                lab.read("out", 800);
                assertEquals(10, keys(one, false) + keys(two, false));
            }
            Lab.until("taken back", () -> partitions(one, 1) == 4);
            write(10, "k");
            lab.read("out", 810);
            assertEquals(81, counts(one, false).get("k3"));
        }
    }

    @Test
    void standbyCopiesAnswerAndTakeOver() throws InterruptedException {
        write(100, "k");
        try (KafkaStreams one = instance("one", 1, "num.standby.replicas=1");
                KafkaStreams two = instance("two", 2, "num.standby.replicas=1")) {
            lab.read("out", 100);
            Lab.until("copied", () -> keys(one, true) == 10 && keys(two, true) == 10);
            Lab.until("level", () -> one.allLocalStorePartitionLags().get("counts").values().stream()
                    .mapToLong(each -> each.offsetLag()).sum() == 0);
            assertEquals(4, one.allLocalStorePartitionLags().get("counts").size());
            var threads = one.metadataForLocalThreads();
            assertEquals(1, threads.size());
            assertEquals(4, threads.stream().mapToInt(each ->
                    each.activeTasks().size() + each.standbyTasks().size()).sum());
            double processed = Stream.of(one, two).flatMap(each -> each.metrics().entrySet().stream())
                    .filter(each -> each.getKey().group().equals("stream-thread-metrics")
                            && each.getKey().name().equals("process-total"))
                    .mapToDouble(each -> (double) each.getValue().metricValue()).sum();
            assertEquals(100, processed);
            var serializer = moldau.client.common.serialization.Serdes.String().serializer();
            Lab.until("known", () -> one.queryMetadataForKey("counts", "k3", serializer).standbyHosts().size() == 1);
            var holder = one.queryMetadataForKey("counts", "k3", serializer);
            KafkaStreams active = holder.activeHost().port() == 1 ? one : two;
            assertEquals(10, counts(active, false).get("k3"));
            two.close();
            write(10, "k");
            lab.read("out", 110);
            assertEquals(11, counts(one, false).get("k3"));
        }
    }
}
