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
    private final Limit requestBytes;
    private final Limit messageBytes;
    private final Limit afterMs;
    private final Limit beforeMs;
    private final Limit retentionMs;
    private final boolean isCompacted;
    private final boolean keepsTimestamps;
    private final boolean isKnownToKeepTimestamps;
    /// Whether retention deletes a record by its own timestamp.
    private final boolean expiresByTimestamp;
    /// Retention counts no timestamp as earlier than this.
    private final long retentionFromMs;

    /// @param max negative if the setting is unknown or unlimited
    private record Limit(String setting, long max) {
        boolean isExceededBy(long amount) {
            return max >= 0 && amount > max;
        }

        String stated() {
            return setting + " is " + max;
        }
    }

    private TopicRules(String topic, Map<String, String> settings) {
        this.topic = topic;
        this.settings = settings;
        requestBytes = limit(REQUEST_SIZE);
        messageBytes = limit(MESSAGE_SIZE);
        afterMs = limit(AFTER_MAX);
        beforeMs = limit(BEFORE_MAX);
        retentionMs = limit(RETENTION);
        isCompacted = hasPolicy("compact");
        keepsTimestamps = !"LogAppendTime".equals(settings.get(TIMESTAMP_TYPE));
        isKnownToKeepTimestamps = keepsTimestamps && settings.containsKey(TIMESTAMP_TYPE);
        boolean countsFromArrival = Boolean.parseBoolean(settings.get(DefaultRetention.KEY)) && !isCompacted;
        expiresByTimestamp = hasPolicy("delete") && !countsFromArrival;
        retentionFromMs =
                settings.get(TopicState.RETENTION_FROM) instanceof String ms ? Long.parseLong(ms) : Long.MIN_VALUE;
    }

    private Limit limit(String setting) {
        return new Limit(setting, settings.get(setting) instanceof String text ? Long.parseLong(text) : -1);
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
        checkSize(bytes, requestBytes, line);
        checkSize(bytes, messageBytes, line);
        if (event.key() == null && isCompacted) {
            throw InputProblems.at(line, "the record has no key, which a compacted topic requires")
                    .hint("each row needs a cell in", "--key-column NAME")
                    .hint("or, in JSON", "--key-field NAME");
        }
        if (event.timestampMs() != Event.NOW) checkTime(event.timestampMs(), line);
    }

    private static void checkSize(long bytes, Limit limit, long line) {
        if (!limit.isExceededBy(bytes)) return;
        throw InputProblems.at(line, "the record has " + bytes + " bytes, and " + limit.stated());
    }

    /// As [#check], for a record's own timestamp alone.
    void checkTime(long timestampMs, long line) {
        if (!keepsTimestamps) return;
        long nowMs = System.currentTimeMillis();
        long ageMs = nowMs - timestampMs;
        if (afterMs.isExceededBy(-ageMs) || beforeMs.isExceededBy(ageMs)) {
            throw InputProblems.at(line, Instant.ofEpochMilli(timestampMs) + " is too far in the "
                    + (ageMs < 0 ? "future: " + afterMs.stated() : "past: " + beforeMs.stated()));
        }
        if (expiresByTimestamp && retentionMs.isExceededBy(nowMs - Math.max(timestampMs, retentionFromMs))) {
            throw InputProblems.at(line, "retention would delete this record of " + Instant.ofEpochMilli(timestampMs)
                            + " at once: " + retentionMs.stated())
                    .hint("to keep old records", "moldau topic alter " + topic + " -c retention.ms=-1");
        }
    }

    boolean isKnownToKeepTimestamps() {
        return isKnownToKeepTimestamps;
    }

    boolean mayBeCompacted() {
        return !settings.containsKey(POLICY) || isCompacted;
    }

    private boolean hasPolicy(String policy) {
        return String.valueOf(settings.get(POLICY)).contains(policy);
    }

    private static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
