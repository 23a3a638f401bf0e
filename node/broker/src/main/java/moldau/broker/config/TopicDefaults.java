package moldau.broker.config;

import java.util.Map;
import java.util.TreeMap;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.wire.inventory.DefaultRetention;

/// What a topic inherits from its broker, where most settings have another name and some come in
/// hours, minutes and milliseconds, of which the finest given counts.
public final class TopicDefaults {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private TopicDefaults() {}

    /// The broker's key a topic's `key` is inherited from; empty if there is none.
    public static String synonym(String key) {
        Setting<?> ofNode = TopicSettings.INHERITANCE.ofNode(key);
        return ofNode == null ? "" : ofNode.key();
    }

    /// What a topic that sets nothing has, as far as it is inherited.
    ///
    /// @param broker of [BrokerSettings], as they hold now
    static Map<String, String> inherited(Settings broker) {
        Map<String, String> texts = new TreeMap<>();
        for (Setting<?> each : TopicSettings.TABLE.all()) {
            Setting<?> ofNode = TopicSettings.INHERITANCE.ofNode(each.key());
            if (ofNode != null) broker.text(ofNode).ifPresent(text -> texts.put(each.key(), text));
        }
        texts.put(TopicSettings.RETENTION_MS.key(), Long.toString(retentionMs(broker)));
        texts.put(TopicSettings.SEGMENT_MS.key(), Long.toString(segmentMs(broker)));
        texts.put(TopicSettings.SEGMENT_JITTER_MS.key(), Long.toString(segmentJitterMs(broker)));
        texts.put(TopicSettings.FLUSH_MS.key(), Long.toString(flushMs(broker)));
        return texts;
    }

    /// Whether somebody has set the time of retention for all topics.
    public static boolean hasRetention(Settings broker) {
        return DefaultRetention.OF_NODES.stream().map(BrokerSettings.TABLE::get).anyMatch(broker::isGiven);
    }

    /// How long segments are kept; -1 for ever.
    static long retentionMs(Settings broker) {
        long ms = broker.find(BrokerLogSettings.LOG_RETENTION_MS)
                .or(() -> broker.find(BrokerLogSettings.LOG_RETENTION_MINUTES)
                        .map(minutes -> minutes * MINUTE_MS))
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_RETENTION_HOURS) * HOUR_MS);
        return Math.max(ms, -1);
    }

    static long segmentMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_ROLL_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_ROLL_HOURS) * HOUR_MS);
    }

    static long segmentJitterMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_ROLL_JITTER_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_ROLL_JITTER_HOURS) * HOUR_MS);
    }

    static long flushMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_FLUSH_INTERVAL_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_FLUSH_SCHEDULER_INTERVAL_MS));
    }
}
