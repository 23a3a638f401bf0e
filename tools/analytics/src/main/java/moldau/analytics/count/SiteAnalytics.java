package moldau.analytics.count;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KeyValue;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Produced;
import moldau.streams.kstream.Repartitioned;
import moldau.streams.state.Stores;

/// Turns a topic of page views into the state stores from which the dashboard is drawn.
///
/// ```text
///             ┌─► records that are no page views ─► the dead-letter topic
///   events ───┼─► every record, by its outcome ───► the store "totals"
///             └─► page views of people ───────────► the store "trails"
/// ```
///
/// The key of a record is the visitor, so all that one visitor does reaches the same task. The program runs with
/// `processing.guarantee=exactly_once_v2`: the input offsets, the changelogs of the stores and the dead letters are
/// committed in one transaction. After a crash, each record has therefore had all of its effects or none.
/// [ReplayFilter] keeps that true after the offsets have expired.
///
/// @param events the input topic
/// @param defaultSite the site of records that name none
/// @param sites gives the site under which a record counts, for the one that it names
/// @param zone the time zone in which a day ends
/// @param retention how long the page views of a site are kept
public record SiteAnalytics(String events, String deadLetters, String defaultSite, UnaryOperator<String> sites,
        ZoneId zone, Function<String, Duration> retention) {
    static final String TOTALS = "totals";
    static final String TRAILS = "trails";
    static final String FIRST_SEEN = "first-seen";
    static final String EVENTS_POSITION = "events-position";
    static final String OUTCOMES_POSITION = "outcomes-position";

    /// A changelog is compacted one segment at a time, so small segments keep a restart short.
    private static final Map<String, String> CHANGELOG = Map.of("segment.bytes", Integer.toString(32 << 20));

    public Topology topology() {
        Serde<String> text = Serdes.String();
        var builder = new StreamsBuilder();
        builder.addStateStore(ReplayFilter.store(EVENTS_POSITION)).addStateStore(ReplayFilter.store(OUTCOMES_POSITION));

        // Anyone can write anything to a topic. The program reads bytes and parses them itself, so that a bad record
        // is an ordinary value and not an exception that stops the stream thread.
        KStream<byte[], Incoming> all = builder.stream(events, Consumed.with(Serdes.ByteArray(), Serdes.ByteArray())
                        .withTimestampExtractor((record, _) -> Math.max(0, record.timestamp())))
                .processValues(() -> new ReplayFilter<byte[], byte[]>(EVENTS_POSITION), EVENTS_POSITION)
                .mapValues((key, value) -> Incoming.parse(key, value, defaultSite));

        all.filter((_, record) -> record.outcome() == Incoming.Outcome.DEAD_LETTER)
                .mapValues(Incoming::deadLetter)
                .selectKey((_, _) -> (byte[]) null)
                .to(deadLetters, Produced.with(Serdes.ByteArray(), Serdes.ByteArray()));

        // A new key sends the records through a repartition topic, so that one task counts each outcome.
        all.map((_, record) -> KeyValue.pair(record.outcome().name(), ""))
                .repartition(Repartitioned.with(text, text).withName("outcomes"))
                .processValues(() -> new ReplayFilter<String, String>(OUTCOMES_POSITION), OUTCOMES_POSITION)
                .groupByKey(Grouped.with(text, text))
                .count(Materialized.as(TOTALS));

        // Unique visitors, funnels and filters cannot be added up from counters, so the program keeps what each
        // visitor did. The Processor API gives it direct access to the stores, and a timer that deletes old entries.
        builder.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(TRAILS), text, Trail.SERDE)
                .withLoggingEnabled(CHANGELOG));
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(FIRST_SEEN), text, Serdes.Long()));
        all.filter((_, record) -> record.outcome() == Incoming.Outcome.PERSON)
                .map((_, record) -> KeyValue.pair(record.visitor(), record.view()))
                .process(() -> new TrailRecorder(this), TRAILS, FIRST_SEEN);

        return builder.build();
    }
}
