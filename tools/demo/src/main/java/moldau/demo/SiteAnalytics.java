package moldau.demo;

import static moldau.streams.kstream.Materialized.as;

import java.time.Duration;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;

/// Counts who is on a web site and what they do, from the topic `pageviews`.
///
/// Each `count` keeps its result in a store that can be asked while it changes; the broker keeps a
/// copy of every store, so that another instance goes on where this one ended.
final class SiteAnalytics {
    static final String VIEWS = "pageviews";
    static final Duration STEP = Duration.ofSeconds(10);
    /// The longest span that the page shows, the one before it, and a little more.
    static final Duration KEPT = Duration.ofMinutes(62);
    /// Views may overtake each other by so much on their way, as when a node was killed.
    private static final Duration LATE = Duration.ofMinutes(30);
    /// A visitor who does nothing for this long has left.
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private SiteAnalytics() {}

    static Topology topology() {
        Serde<String> text = Serdes.String();
        var builder = new StreamsBuilder();
        KStream<String, PageView> views =
                builder.stream(VIEWS, Consumed.with(text, PageView.SERDE));

        // Everything that came, bots too: to be compared with what was sent.
        views.groupBy((visitor, view) -> view.isBot() ? "bots" : "people",
                        Grouped.with("all", text, PageView.SERDE))
                .count(as("counted"));

        // From here on only people.
        KStream<String, PageView> people = views.filterNot((visitor, view) -> view.isBot());

        // Who is here now, with the last thing each of them did.
        builder.addStateStore(Stores.keyValueStoreBuilder(
                Stores.inMemoryKeyValueStore("present"), text, PageView.SERDE));
        builder.addStateStore(Stores.keyValueStoreBuilder(
                Stores.inMemoryKeyValueStore("seen"), text, Serdes.Long()));
        people.process(() -> new Present(PATIENCE), "present", "seen");

        // How many views there were of each kind in every ten seconds.
        people.groupBy((visitor, view) -> ViewKind.of(view).text(), Grouped.with("kinds", text, PageView.SERDE))
                .windowedBy(TimeWindows.ofSizeAndGrace(STEP, LATE))
                .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("kinds").withRetention(KEPT));
        return builder.build();
    }
}
