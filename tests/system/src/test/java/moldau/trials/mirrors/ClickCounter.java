package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;

/// An exactly-once application of Apache's Streams. It counts the records of `clicks`, whose keys are numbers, by a new
/// key, so it has a repartition topic and a changelog. Each start restores its state from the cluster.
final class ClickCounter implements AutoCloseable {
    /// Matches the topics that it reads, writes and creates.
    static final String TOPICS = "clicks|counts|counter-.*";

    private static final int KEYS = 7;

    private final Path state;
    /// Null while it is stopped.
    private KafkaStreams streams;

    ClickCounter(Path state) {
        this.state = state;
    }

    void start(MirrorSide at) {
        var builder = new StreamsBuilder();
        builder.stream("clicks", Consumed.with(Serdes.String(), Serdes.ByteArray()))
                .groupBy((key, _) -> "k" + Long.parseLong(key) % KEYS,
                        Grouped.with(Serdes.String(), Serdes.ByteArray()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream().mapValues(count -> Long.toString(count))
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));
        var settings = new Properties();
        settings.putAll(at.settings("application.id", "counter", "processing.guarantee", "exactly_once_v2",
                "statestore.cache.max.bytes", "0", "transaction.timeout.ms", "120000", "commit.interval.ms", "500",
                "repartition.purge.interval.ms", "2000", "state.dir", state.toString()));
        streams = new KafkaStreams(builder.build(), settings);
        streams.start();
    }

    /// Waits until at least so many clicks are counted, and returns how many are.
    int awaitCounts(MirrorSide at, int clicks) throws Exception {
        await(() -> clicks + " counts, with Streams " + streams.state(), () -> at.records("counts").size() >= clicks);
        return at.records("counts").size();
    }

    /// Each key must have been counted 1, 2, 3 and so on, without a gap and without a repetition.
    static void audit(MirrorSide at) throws Exception {
        var seen = new HashMap<String, Integer>();
        for (var each : at.records("counts")) {
            assertEquals("" + seen.merge(each.key(), 1, Integer::sum), each.value(), "offset " + each.offset());
        }
    }

    void stop() {
        if (streams == null) return;
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        streams = null;
    }

    @Override
    public void close() {
        stop();
    }
}
