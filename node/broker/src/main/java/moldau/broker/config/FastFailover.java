package moldau.broker.config;

import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// Says whether a node may act on a failure before one of Kafka's timeouts has ended.
public final class FastFailover {
    private FastFailover() {}

    public static boolean isOn(Settings settings) {
        return settings.get(QuorumSettings.MOLDAU_FAST_FAILOVER);
    }

    /// Whether brokers watch each other, and the controller takes a failed one out before its session ends. That
    /// also takes it out of ISRs, so it cuts two timeouts short.
    public static boolean shortensSessions(Settings settings) {
        return shortens(settings, QuorumSettings.BROKER_SESSION_TIMEOUT_MS)
                && shortens(settings, ReplicationSettings.REPLICA_LAG_TIME_MAX_MS);
    }

    /// Whether the node may act before `timeout` expires. An explicitly set timeout is respected, unless fast failover
    /// is explicitly enabled too.
    public static boolean shortens(Settings settings, Setting<?> timeout) {
        return isOn(settings) && (settings.isGiven(QuorumSettings.MOLDAU_FAST_FAILOVER) || !settings.isGiven(timeout));
    }
}
