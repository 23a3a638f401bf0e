package moldau.streams.engine.task;

/// The stream time of a windowed aggregation: the largest timestamp that has reached any of its inputs. It is committed
/// with the offsets, so that a window which has closed stays closed after a restart.
///
/// The task's stream time would not do, because it also counts records that never reach the aggregation.
public final class OperatorTime {
    private long timeMs;

    OperatorTime(long timeMs) {
        this.timeMs = timeMs;
    }

    /// @return the stream time with this record
    public long advance(long timestampMs) {
        timeMs = Math.max(timeMs, timestampMs);
        return timeMs;
    }

    long timeMs() {
        return timeMs;
    }
}
