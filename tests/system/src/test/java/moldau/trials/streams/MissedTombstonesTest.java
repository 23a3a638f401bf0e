package moldau.trials.streams;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.state.QueryableStoreTypes;
import moldau.trials.kit.FreePort;
import moldau.trials.torture.Proxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An instance is cut off while a key is deleted, and compaction removes the tombstone.
@Tag("long")
@Tag("libraries")
class MissedTombstonesTest {

    private static final int TASKS = 2;
    private static final Map<String, String> EAGER = Map.of("cleanup.policy", "compact", "delete.retention.ms", "100",
            "segment.ms", "100", "min.cleanable.dirty.ratio", "0");

    @Test
    void itsActiveStandbyAndGlobalStoresLoseTheKey(@TempDir Path home) throws Exception {
        int near = FreePort.next();
        int far = FreePort.next();
        try (var network = new Proxy(far); Lab lab = Lab.ours(home, Map.of("log.cleaner.backoff.ms", "100",
                "listeners", "PLAINTEXT://127.0.0.1:" + near + ",FAR://127.0.0.1:" + far + ",CONTROLLER://127.0.0.1:"
                        + FreePort.next(),
                "advertised.listeners", "PLAINTEXT://127.0.0.1:" + near + ",FAR://127.0.0.1:" + network.port(),
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,FAR:PLAINTEXT,CONTROLLER:PLAINTEXT"));
                var producer = Producer.open(Map.of("bootstrap.servers", lab.address()))) {
            lab.create("in", TASKS);
            lab.admin().topics().create(new TopicSpec("global", TASKS, (short) 1, EAGER), false);
            try (KafkaStreams staying = start(lab, near); KafkaStreams cutOff = start(lab, network.port())) {
                Lab.until("each has a task", () -> activeTasks(staying) == 1 && activeTasks(cutOff) == 1);
                write(producer, "gone", new byte[1]);
                untilHas(cutOff, "gone");
                Lab.until("committed", () -> Tables.committed(lab, "app") == TASKS);

                network.weather(Proxy.Weather.CUT);
                // Shorter outages are not looked into.
                long earliestEndNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
                write(producer, "gone", null);
                Lab.until("the tombstones are removed", () -> {
                    write(producer, "kept", new byte[1]);
                    lab.admin().links().sleep(300);
                    return System.nanoTime() > earliestEndNanos && isCompacted(lab, "global")
                            && isCompacted(lab, "app-rows-changelog");
                });
                network.weather(Proxy.Weather.CALM);
                untilHas(cutOff, "kept");
            }
        }
    }

    private static KafkaStreams start(Lab lab, int port) {
        var builder = new StreamsBuilder();
        builder.table("in", Tables.onDisk("rows").withLoggingEnabled(EAGER));
        builder.globalTable("global", Tables.onDisk("all"));
        Properties settings = lab.settings("app", "at-" + port);
        settings.putAll(Map.of("bootstrap.servers", "127.0.0.1:" + port, "num.standby.replicas", "1",
                "moldau.handover.timeout.ms", "0"));
        return Tables.started(builder.build(), settings);
    }

    private static int activeTasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().iterator().next().activeTasks().size();
    }

    private static void write(Producer producer, String name, byte[] value) {
        for (String topic : List.of("in", "global")) {
            for (int i = 0; i < TASKS; i++) {
                byte[] key = (name + i).getBytes(StandardCharsets.UTF_8);
                producer.send(new Event(topic, i, Event.NOW, key, value, List.of())).join();
            }
        }
    }

    private static boolean isCompacted(Lab lab, String topic) {
        var records = lab.readRaw(topic, TASKS);
        return records.stream().map(each -> Lab.text(each.key())).distinct().sorted().toList()
                .equals(List.of("kept0", "kept1"));
    }

    private static void untilHas(KafkaStreams streams, String name) throws InterruptedException {
        for (String store : List.of("all", "rows")) {
            Lab.until(store + " has only " + name, () -> {
                var keys = new ArrayList<String>();
                try (var all = streams.store(StoreQueryParameters.fromNameAndType(store,
                        QueryableStoreTypes.<String, String>keyValueStore()).enableStaleStores()).all()) {
                    all.forEachRemaining(each -> keys.add(each.key));
                } catch (InvalidStateStoreException _) {
                    return false;
                }
                return keys.stream().sorted().toList().equals(List.of(name + 0, name + 1));
            });
        }
    }
}
