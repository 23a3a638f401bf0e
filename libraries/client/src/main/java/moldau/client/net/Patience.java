package moldau.client.net;

import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;

/// A client's backoffs and connection timeouts.
///
/// @param reconnect the backoff before reconnecting to a broker
/// @param retry the backoff before retrying a request
/// @param setup the connection setup timeout, which grows with each failure
/// @param idleMs the idle time after which a connection is no longer used; negative for never
/// @param beginsAnew whether the client rebootstraps when no known broker responds
/// @param beginsAnewMs the time without metadata after which it rebootstraps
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
