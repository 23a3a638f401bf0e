package moldau.broker.connection;

/// Decides when a connection should move to the event loop that owns its partitions, where its requests no longer
/// cross from one thread to another.
///
/// A connection moves after a series of requests that all went to the same other loop. Each move doubles the length
/// of the series, so a producer that keeps changing partitions soon stays where it is.
final class Affinity {
    /// The answer when the connection should stay.
    static final int STAY = -1;
    static final int SERIES_MIN = 4;
    static final int SERIES_MAX = 4096;

    /// A request for the partitions of more loops than this gains little from a move to one of them.
    private static final int OWNERS_MAX = 2;

    /// The loops that owned a part of every request of the series, one bit for each.
    private long common;
    private int series;
    private int seriesNeeded = SERIES_MIN;

    /// Counts one request.
    ///
    /// @param owners the loops that own the request's partitions, one bit for each
    /// @param here the index of the connection's loop
    /// @return the index of the loop to move to, or [#STAY]
    int used(long owners, int here) {
        if (owners == 0) return STAY;
        if ((owners >>> here & 1) != 0 || Long.bitCount(owners) > OWNERS_MAX) {
            series = 0;
            return STAY;
        }
        if ((common & owners) == 0) series = 0;
        common = series == 0 ? owners : common & owners;
        if (++series < seriesNeeded) return STAY;
        series = 0;
        seriesNeeded = Math.min(2 * seriesNeeded, SERIES_MAX);
        // The search starts at this loop, so that connections spread over several owners.
        return (here + Long.numberOfTrailingZeros(Long.rotateRight(common, here))) % Long.SIZE;
    }
}
