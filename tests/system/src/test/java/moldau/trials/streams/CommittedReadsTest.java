package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import moldau.client.common.IsolationLevel;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Materialized;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.ReadOnlyKeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Under exactly-once changes wait for their commit, which comes early if they are many.
@Tag("long")
@Tag("libraries")
class CommittedReadsTest {
    @TempDir
    Path home;

    @Test
    void aQuerySeesWhatItsIsolationSays() throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", 1);
            StreamsBuilder builder = new StreamsBuilder();
            builder.<String, String>stream("in").groupByKey()
                    .count(Materialized.as(Stores.persistentTimestampedKeyValueStore("counts")));
            Properties settings = lab.settings("apart", "one");
            settings.putAll(Map.of("processing.guarantee", "exactly_once_v2", "commit.interval.ms", "600000",
                    "transaction.timeout.ms", "600000", "statestore.cache.max.bytes", "100000",
                    "statestore.uncommitted.max.bytes", "100000",
                    "default.interactive.query.isolation.level", "READ_COMMITTED"));
            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
                streams.start();
                Lab.untilRunning(streams);
                ReadOnlyKeyValueStore<String, Long> committed = streams.store(
                        StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore()));
                ReadOnlyKeyValueStore<String, Long> all = committed.readOnly(IsolationLevel.READ_UNCOMMITTED);
                var asked = StateQueryRequest.inStore("counts").withQuery(KeyQuery.<String, Long>withKey("a"));

                lab.write("in", "a=x");
                Lab.until("counted", () -> all.get("a") != null);

                assertNull(committed.get("a"));
                try (var entries = committed.all()) {
                    assertFalse(entries.hasNext());
                }
                assertNull(streams.query(asked).getPartitionResults().get(0).getResult());
                assertEquals(1, streams.query(asked.withIsolationLevel(IsolationLevel.READ_UNCOMMITTED))
                        .getPartitionResults().get(0).getResult());

                lab.write("in", IntStream.range(0, 3_000).mapToObj(key -> "k".repeat(100) + key + "=x")
                        .toArray(String[]::new));
                Lab.until("committed early", () -> committed.get("a") != null);
            }
        }
    }
}
