package moldau.proxy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.http.CallerClients;
import moldau.wire.acl.AclOperation;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.inventory.CarriedSettings;

/// What a topic's settings demand of each record.
///
/// @param settings empty if they could not be read, which leaves the check to the brokers
record TopicLimits(Map<String, String> settings, long atNanos) {
    private static final long TRUST_NANOS = Duration.ofMinutes(1).toNanos();
    private static final String POLICY = "cleanup.policy";
    private static final String BYTES_MAX = "max.message.bytes";
    private static final String TIME_TYPE = "message.timestamp.type";
    private static final String BEFORE_MAX = "message.timestamp.before.max.ms";
    private static final String AFTER_MAX = "message.timestamp.after.max.ms";

    /// Blocks.
    static TopicLimits of(CallerClients caller, String topic) {
        try {
            List<String> names = List.of(POLICY, BYTES_MAX, TIME_TYPE, BEFORE_MAX, AFTER_MAX);
            return new TopicLimits(CarriedSettings.values(caller.inspector(topic, AclOperation.DESCRIBE_CONFIGS)
                    .configs().ofEach(AdminConfigs.TOPIC, List.of(topic), names).getOrDefault(topic, List.of())),
                    System.nanoTime());
        } catch (Refused | Unreachable _) {
            return new TopicLimits(Map.of(), System.nanoTime());
        }
    }

    boolean isStale() {
        return System.nanoTime() - atNanos >= TRUST_NANOS;
    }

    /// Whether the topic takes a batch of this size, as far as that is known.
    boolean takesBatchOf(int bytes) {
        return bytes <= limit(BYTES_MAX);
    }

    /// Returns the error of the first record that does not fit, or null if all do.
    ProxyError misfit(List<Event> events) {
        long bytesMax = limit(BYTES_MAX);
        boolean needsKeys = settings.getOrDefault(POLICY, "").contains("compact");
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            ProxyError misfit = null;
            if (BatchBuilder.sizeMaxOf(event.key(), event.value(), event.headers()) > bytesMax) {
                misfit = new ProxyError(ProxyError.TOO_LARGE, "it is too large, as " + BYTES_MAX + " is " + bytesMax);
            } else if (needsKeys && event.key() == null) {
                misfit = new ProxyError(ProxyError.INVALID, "it has no key, which a compacted topic requires");
            } else if (event.timestampMs() != Event.NOW && !admits(event.timestampMs())) {
                misfit = new ProxyError(ProxyError.INVALID,
                        "its timestamp is beyond " + BEFORE_MAX + " or " + AFTER_MAX);
            }
            if (misfit != null) return misfit.at("record " + (i + 1));
        }
        return null;
    }

    private boolean admits(long timestampMs) {
        long ageMs = System.currentTimeMillis() - timestampMs;
        return "LogAppendTime".equals(settings.get(TIME_TYPE))
                || ageMs <= limit(BEFORE_MAX) && -ageMs <= limit(AFTER_MAX);
    }

    private long limit(String setting) {
        return settings.get(setting) instanceof String text ? Long.parseLong(text.strip()) : Long.MAX_VALUE;
    }
}
