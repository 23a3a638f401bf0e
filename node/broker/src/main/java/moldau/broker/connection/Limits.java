package moldau.broker.connection;

import java.util.concurrent.TimeUnit;
import moldau.base.MemoryBudget;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;

/// Bounds of one connection.
///
/// However long a frame or an answer takes on a slow link, the connection stays while any byte of it moves.
/// The guards are against those who stop in the middle, for they hold memory.
///
/// @param frameBytesMax `socket.request.max.bytes`, or less on a node that has no memory for such a request
/// @param elementsMax of all arrays in a request to a broker
/// @param idleNanosMax `connections.max.idle.ms`; [Long#MAX_VALUE] for ever
/// @param halfFrameNanosMax silence within a frame that has begun (T2)
/// @param unreadNanosMax how long no byte of an answer may be read (T46): longer than a
///     consumer usually works on what it got before
public record Limits(
        int frameBytesMax, int elementsMax, long idleNanosMax, long halfFrameNanosMax, long unreadNanosMax) {
    private static final long SECOND = 1_000_000_000L;

    /// Silence of who has not logged in: nobody knows whom to be patient with.
    static final long OUTSIDE_NANOS_MAX = 30 * SECOND;

    /// How long a client may hold memory without reading or sending, while the node is short of it.
    static final long STALLED_NANOS_MAX = 15 * SECOND;
    /// For so long a throttled connection does not count as idle. It may not be read, so its end could go unnoticed.
    private static final long THROTTLED_NANOS_MAX = 600 * SECOND;

    public static final Limits DEFAULT =
            new Limits(100 << 20, MemoryBudget.DEFAULT.requestElementsMax(), 600 * SECOND, 120 * SECOND, 330 * SECOND);

    public Limits {
        assert frameBytesMax > 0 : frameBytesMax;
        assert idleNanosMax >= 0 : idleNanosMax;
    }

    boolean isIdle(long silentNanos, boolean isThrottled) {
        return silentNanos > idleNanosMax && (!isThrottled || silentNanos > THROTTLED_NANOS_MAX);
    }

    /// As the settings say: a negative time means that idle connections stay.
    public static Limits of(Settings settings, MemoryBudget memory) {
        long idleMsMax = settings.get(BrokerSettings.CONNECTIONS_MAX_IDLE_MS);
        return new Limits(
                Math.min(settings.get(BrokerSettings.SOCKET_REQUEST_MAX_BYTES), memory.requestBytesMax()),
                memory.requestElementsMax(),
                idleMsMax < 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(idleMsMax),
                DEFAULT.halfFrameNanosMax(), DEFAULT.unreadNanosMax());
    }
}
