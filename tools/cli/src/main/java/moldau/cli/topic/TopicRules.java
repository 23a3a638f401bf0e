package moldau.cli.topic;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.cli.session.ClusterClients;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.records.input.InputProblems;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.inventory.TopicState;

/// What the settings of a topic and of its producer demand of each record. An import checks all its records against
/// them first, because brokers would refuse a record only after they have taken the ones before it.
final class TopicRules {
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION = "retention.ms";
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String AFTER_MAX = "message.timestamp.after.max.ms";
    private static final String BEFORE_MAX = "message.timestamp.before.max.ms";
    private static final String MESSAGE_SIZE = "max.message.bytes";
    private static final String REQUEST_SIZE = "max.request.size";
    /// The header of a batch, and the least that a record adds to its key and value.
    private static final int OVERHEAD_BYTES = 68;

    private final String topic;
    private final Map<String, String> settings;

    private TopicRules(String topic, Map<String, String> settings) {
        this.topic = topic;
        this.settings = settings;
    }

    /// @param chosen the producer's settings that options stand for
    /// @param notice is told if the topic's settings are not known
    static TopicRules of(ClusterClients cluster, String topic, Map<String, String> chosen, Consumer<String> notice) {
        var settings = new HashMap<String, String>();
        try {
            cluster.admin().configs().of(AdminConfigs.TOPIC, topic,
                    List.of(POLICY, RETENTION, TIMESTAMP_TYPE, AFTER_MAX, BEFORE_MAX, MESSAGE_SIZE,
                            DefaultRetention.KEY, TopicState.RETENTION_FROM))
                    .forEach(each -> settings.put(each.name(), each.value()));
        } catch (Refused e) {
            notice.accept("the rows are not checked against the topic's retention and limits, because its settings"
                    + " cannot be read: " + e.getMessage());
        }
        var producer = new HashMap<>(cluster.settings());
        producer.putAll(chosen);
        // The topic's limit applies to compressed batches, whose size is not known yet.
        if (!producer.getOrDefault("compression.type", "none").strip().equals("none")) settings.remove(MESSAGE_SIZE);
        settings.put(REQUEST_SIZE, producer.getOrDefault(REQUEST_SIZE, "1048576").strip());
        return new TopicRules(topic, settings);
    }

    /// @throws moldau.base.failure.Failure if the brokers would refuse the record, or retention would delete it at once
    void check(Event event, long line) {
        long bytes = OVERHEAD_BYTES + length(event.key()) + length(event.value());
        for (String each : List.of(REQUEST_SIZE, MESSAGE_SIZE)) {
            if (!exceeds(bytes, each)) continue;
            throw InputProblems.at(line, "the record has " + bytes + " bytes, and " + stated(each));
        }
        if (event.key() == null && hasPolicy("compact")) {
            throw InputProblems.at(line, "the record has no key, which a compacted topic requires")
                    .hint("each row needs a cell in", "--key-column NAME")
                    .hint("or, in JSON", "--key-field NAME");
        }
        if (event.timestampMs() != Event.NOW) checkTime(event.timestampMs(), line);
    }

    /// As [#check], for a record's own timestamp alone.
    void checkTime(long timestampMs, long line) {
        if (!keepsTimestamps()) return;
        long nowMs = System.currentTimeMillis();
        long ageMs = nowMs - timestampMs;
        if (exceeds(-ageMs, AFTER_MAX) || exceeds(ageMs, BEFORE_MAX)) {
            throw InputProblems.at(line, Instant.ofEpochMilli(timestampMs) + " is too far in the "
                    + (ageMs < 0 ? "future: " + stated(AFTER_MAX) : "past: " + stated(BEFORE_MAX)));
        }
        boolean countsFromArrival = Boolean.parseBoolean(settings.get(DefaultRetention.KEY)) && !hasPolicy("compact");
        long fromMs = settings.get(TopicState.RETENTION_FROM) instanceof String ms ? Long.parseLong(ms) : timestampMs;
        if (hasPolicy("delete") && !countsFromArrival && exceeds(nowMs - Math.max(timestampMs, fromMs), RETENTION)) {
            throw InputProblems.at(line, "retention would delete this record of " + Instant.ofEpochMilli(timestampMs)
                            + " at once: " + stated(RETENTION))
                    .hint("to keep old records", "moldau topic alter " + topic + " -c retention.ms=-1");
        }
    }

    private boolean keepsTimestamps() {
        return !"LogAppendTime".equals(settings.get(TIMESTAMP_TYPE));
    }

    boolean isKnownToKeepTimestamps() {
        return settings.containsKey(TIMESTAMP_TYPE) && keepsTimestamps();
    }

    /// Whether an amount exceeds a setting's limit. An unknown or negative limit means unlimited.
    private boolean exceeds(long amount, String setting) {
        String text = settings.get(setting);
        long limit = text == null ? -1 : Long.parseLong(text);
        return limit >= 0 && amount > limit;
    }

    boolean mayBeCompacted() {
        return !settings.containsKey(POLICY) || hasPolicy("compact");
    }

    private boolean hasPolicy(String policy) {
        return String.valueOf(settings.get(POLICY)).contains(policy);
    }

    private String stated(String setting) {
        return setting + " is " + settings.get(setting);
    }

    private static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
