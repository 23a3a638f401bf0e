package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.time.Duration;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serdes;
import moldau.streams.Topology;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.SessionStoreWithHeaders;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredHeadersTest {
    @Test
    void aSessionGetsItsHeadersBackFromTheChangelog(@TempDir File first, @TempDir File second) {
        Headers headers = new RecordHeaders().add("schema", new byte[] {7});
        var bench = new Bench(first);
        StreamTask original = task(bench);
        original.activate(0);
        store(original).put(new Windowed<>("k", new SessionWindow(1, 2)), AggregationWithHeaders.make("v", headers));
        original.close(false);

        StreamTask restored = task(new Bench(second));
        try {
            restored.restore("s", bench.logged);
            restored.activate(0);

            assertEquals(AggregationWithHeaders.make("v", headers), store(restored).fetchSession("k", 1, 2));
        } finally {
            restored.close(false);
        }
    }

    private static StreamTask task(Bench bench) {
        var store = Stores.sessionStoreWithHeadersBuilder(
                Stores.persistentSessionStoreWithHeaders("s", Duration.ofHours(1)), Serdes.String(), Serdes.String());
        return bench.task(new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in").addStateStore(store, "idle"));
    }

    @SuppressWarnings("unchecked")
    private static SessionStoreWithHeaders<String, String> store(StreamTask task) {
        return (SessionStoreWithHeaders<String, String>) task.stateStores().get("s");
    }
}
