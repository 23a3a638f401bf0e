package moldau.trials.streams;

import java.time.Duration;
import java.util.List;

/// The same program for both libraries: how often each word came, and how many lines each session of a
/// key has. A session ends after a second without lines.
final class CountedSessions {
    private static final Duration GAP = Duration.ofSeconds(1);

    private CountedSessions() {}

    static moldau.streams.Topology ours() {
        var builder = new moldau.streams.StreamsBuilder();
        var lines = builder.<String, String>stream("in");
        lines.flatMapValues(line -> List.of(line.split(" "))).groupBy((_, word) -> word)
                .count(moldau.streams.kstream.Materialized.as("words")).toStream()
                .mapValues(String::valueOf).to("words");
        lines.groupByKey().windowedBy(moldau.streams.kstream.SessionWindows.ofInactivityGapWithNoGrace(GAP))
                .count(moldau.streams.kstream.Materialized.as("sessions"))
                .toStream((session, _) -> session.key() + "/" + session.window().start() + "/"
                        + session.window().end())
                .mapValues(count -> count == null ? null : count.toString()).to("sessions");
        return builder.build();
    }

    static org.apache.kafka.streams.Topology apaches() {
        var builder = new org.apache.kafka.streams.StreamsBuilder();
        var lines = builder.<String, String>stream("in");
        lines.flatMapValues(line -> List.of(line.split(" "))).groupBy((_, word) -> word)
                .count(org.apache.kafka.streams.kstream.Materialized.as("words")).toStream()
                .mapValues(String::valueOf).to("words");
        lines.groupByKey().windowedBy(
                org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapWithNoGrace(GAP))
                .count(org.apache.kafka.streams.kstream.Materialized.as("sessions"))
                .toStream((session, _) -> session.key() + "/" + session.window().start() + "/"
                        + session.window().end())
                .mapValues(count -> count == null ? null : count.toString()).to("sessions");
        return builder.build();
    }
}
