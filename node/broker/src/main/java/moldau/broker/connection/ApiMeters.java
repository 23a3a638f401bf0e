package moldau.broker.connection;

import moldau.base.metrics.Histogram;
import moldau.wire.WireWriter;

/// What is counted of one api on one loop. Times are in nanoseconds:
///
/// ```text
///   read ──queue──► handled ──local──► handler done ──remote──► answered ──turn──► sent ──sending──► in the kernel
///   `───────────────────────────────── total ─────────────────────────────────────────────────────'
/// ```
final class ApiMeters {
    final String name;
    final int firstVersion;
    final long[] byVersion;
    /// As [WireWriter#countErrors] has it.
    final long[] errors = new long[WireWriter.ERRORS];
    final Histogram queue = new Histogram();
    final Histogram local = new Histogram();
    final Histogram remote = new Histogram();
    final Histogram turn = new Histogram();
    final Histogram sending = new Histogram();
    final Histogram total = new Histogram();
    final Histogram bytes = new Histogram();
    /// Only of requests that a quota concerns.
    final Histogram throttle = new Histogram();

    ApiMeters(String name, int firstVersion, int lastVersion) {
        this.name = name;
        this.firstVersion = firstVersion;
        this.byVersion = new long[lastVersion - firstVersion + 1];
    }

    /// A request came and is in hand.
    ///
    /// @param version one that is unknown counts as the last
    void came(int version, long queueNanos) {
        byVersion[Math.clamp(version - firstVersion, 0, byVersion.length - 1)]++;
        queue.add(queueNanos);
    }
}
