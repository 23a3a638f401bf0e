package moldau.tables.round;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// All that a table's properties say about it. The table is its writers' only state.
///
/// @param changedMs when its rows or offsets last changed
/// @param sweptMs when a sweep last committed
public record TableRecord(String topic, TableMode mode, TableProgress progress, LastCommit last, long changedMs,
        long sweptMs) {
    public static final String CHANGED_MS = "moldau.changed-ms";
    public static final String SWEPT_MS = "moldau.swept-ms";
    public static final String FORMAT = "moldau.format";
    /// A writer of the first format knows neither delete files nor renamed columns.
    public static final String OWN_FORMAT = "2";
    private static final String TOPIC = "moldau.topic";
    private static final String REPAIRED = "moldau.repaired";
    private static final String MODE = "moldau.mode";
    private static final Set<String> KNOWN_FORMATS = Set.of("1", OWN_FORMAT);

    /// @throws TableStop if the table is not one that this release can keep
    public static TableRecord of(Map<String, String> properties) {
        if (!properties.containsKey(FORMAT)) {
            throw new TableStop(TableStop.Cause.OTHER_TABLE, "another program has created this table");
        }
        if (!KNOWN_FORMATS.contains(properties.get(FORMAT))) {
            throw new TableStop(TableStop.Cause.OTHER_TABLE, "a later release of Moldau has written this table");
        }
        try {
            return new TableRecord(Objects.requireNonNull(properties.get(TOPIC)),
                    TableMode.named(properties.get(MODE)), TableProgress.of(properties),
                    LastCommit.of(properties), Long.parseLong(properties.get(CHANGED_MS)),
                    Long.parseLong(properties.get(SWEPT_MS)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NullPointerException _) {
            throw new TableStop(TableStop.Cause.FOREIGN_LAYOUT,
                    "another program has changed the table's properties whose names begin with 'moldau.'");
        }
    }

    public Map<String, String> properties() {
        var all = new HashMap<>(Map.of(FORMAT, OWN_FORMAT, TOPIC, topic, MODE, mode.toString(),
                CHANGED_MS, Long.toString(changedMs), SWEPT_MS, Long.toString(sweptMs)));
        all.putAll(progress.properties());
        all.putAll(last.properties());
        return all;
    }

    /// How many of the errors that a table has counted were repaired.
    public static long repaired(Map<String, String> properties) {
        return Long.parseLong(properties.getOrDefault(REPAIRED, "0"));
    }

    public static Map<String, String> repairedMore(Map<String, String> properties, long count) {
        return Map.of(REPAIRED, Long.toString(repaired(properties) + count));
    }

    /// @param wanted null for any
    /// @throws TableStop unless this is the table that the user means
    public TableRecord expect(String topicName, TableMode wanted) {
        if (topic.equals(topicName) && (wanted == null || wanted == mode)) return this;
        throw new TableStop(TableStop.Cause.OTHER_TABLE,
                "the table is of the topic " + topic + ", with --mode " + mode);
    }
}
