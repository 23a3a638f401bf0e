package moldau.broker.connection;

import moldau.base.metrics.Histogram;
import moldau.wire.WireWriter;

/// The request metrics of one API on one event loop. Times are in nanoseconds:
///
/// ```text
///   read ──queue──► handled ──local──► handler done ──remote──► answered ──turn──► sent ──sending──► in the kernel
///   `───────────────────────────────── total ─────────────────────────────────────────────────────'
/// ```
final class ApiMeters {
    final String name;
    final int firstVersion;
    final long[] byVersion;
    /// The count of each error code, indexed as in [WireWriter#countErrors].
    final long[] errors = new long[WireWriter.ERRORS];
    final Histogram queue = new Histogram();
    final Histogram local = new Histogram();
    final Histogram remote = new Histogram();
    final Histogram turn = new Histogram();
    final Histogram sending = new Histogram();
    final Histogram total = new Histogram();
    final Histogram bytes = new Histogram();
    /// The throttle times, only of requests to which a quota applies.
    final Histogram throttle = new Histogram();

    ApiMeters(String name, int firstVersion, int lastVersion) {
        this.name = name;
        this.firstVersion = firstVersion;
        this.byVersion = new long[lastVersion - firstVersion + 1];
    }

    /// Counts a request whose handling begins.
    ///
    /// @param version an unsupported version counts as the nearest supported one
    void came(int version, long queueNanos) {
        byVersion[Math.clamp(version - firstVersion, 0, byVersion.length - 1)]++;
        queue.add(queueNanos);
    }
}
