package moldau.client.net;

import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;

/// What a client's settings say of the time that connections and failures take.
///
/// @param reconnect before a broker whose connection broke is connected to again
/// @param retry before a request that failed is sent again
/// @param setup how long a connection may take to come up, more after each failure
/// @param idleMs after which a connection is not used any more; below 0 for never
/// @param beginsAnew whether the bootstrap servers are asked again when no known broker answers
/// @param beginsAnewMs how long no broker may have told of the cluster before all that is known of
///     them is given up
public record Patience(
        Backoff reconnect, Backoff retry, Backoff setup, long idleMs, boolean beginsAnew, long beginsAnewMs) {
    static final Patience STANDARD = new Patience(new Backoff(50, 1_000), new Backoff(100, 1_000),
            new Backoff(10_000, 30_000), 540_000, true, 300_000);

    /// Whether the user has set a backoff.
    static boolean setsBackoffs(Settings s) {
        return s.isGiven(ConnectionSettings.RETRY_BACKOFF_MS) || s.isGiven(ConnectionSettings.RETRY_BACKOFF_MAX_MS)
                || s.isGiven(ConnectionSettings.RECONNECT_BACKOFF_MS)
                || s.isGiven(ConnectionSettings.RECONNECT_BACKOFF_MAX_MS);
    }

    static Patience of(Settings s) {
        return new Patience(
                new Backoff(s.get(ConnectionSettings.RECONNECT_BACKOFF_MS),
                        s.get(ConnectionSettings.RECONNECT_BACKOFF_MAX_MS)),
                new Backoff(s.get(ConnectionSettings.RETRY_BACKOFF_MS),
                        s.get(ConnectionSettings.RETRY_BACKOFF_MAX_MS)),
                new Backoff(Math.max(0, s.get(ConnectionSettings.SOCKET_CONNECTION_SETUP_TIMEOUT_MS)),
                        Math.max(0, s.get(ConnectionSettings.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS))),
                s.get(ConnectionSettings.CONNECTIONS_MAX_IDLE_MS),
                s.get(ConnectionSettings.METADATA_RECOVERY_STRATEGY).equalsIgnoreCase("rebootstrap"),
                s.get(ConnectionSettings.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS));
    }
}
