package moldau.client.engine.consumer;

import java.util.List;
import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;

/// Rejects consumer settings that are valid on their own but contradict each other.
public final class ConsumerSettingsCheck {
    private ConsumerSettingsCheck() {}

    /// Returns whether the broker computes the assignment (`group.protocol=consumer`).
    public static boolean isOfBroker(Settings settings) {
        return settings.get(ConsumerSettings.GROUP_PROTOCOL).equalsIgnoreCase("consumer");
    }

    /// @throws IllegalArgumentException saying what to change
    public static void check(Settings settings) {
        if (isOfBroker(settings)) {
            for (var each : List.of(ConsumerSettings.HEARTBEAT_INTERVAL_MS, ConsumerSettings.SESSION_TIMEOUT_MS,
                    ConsumerSettings.PARTITION_ASSIGNMENT_STRATEGY)) {
                if (!settings.isGiven(each)) continue;
                throw new IllegalArgumentException(each.key() + " is set by the broker with group.protocol=consumer:"
                        + " remove it, or set group.protocol=classic");
            }
            return;
        }
        if (!settings.find(ConsumerSettings.GROUP_REMOTE_ASSIGNOR).orElse("").isEmpty()) {
            throw new IllegalArgumentException("group.remote.assignor needs group.protocol=consumer; a classic group"
                    + " uses partition.assignment.strategy");
        }
        int heartbeatMs = settings.get(ConsumerSettings.HEARTBEAT_INTERVAL_MS);
        int sessionMs = settings.get(ConsumerSettings.SESSION_TIMEOUT_MS);
        if (heartbeatMs < 1) throw new IllegalArgumentException("heartbeat.interval.ms has to be at least 1");
        if (heartbeatMs >= sessionMs && !settings.find(ConsumerSettings.GROUP_ID).orElse("").isEmpty()) {
            throw new IllegalArgumentException("with heartbeat.interval.ms=" + heartbeatMs + " and session.timeout.ms="
                    + sessionMs + " the session ends between two heartbeats: make the interval a third of it or less");
        }
    }
}
