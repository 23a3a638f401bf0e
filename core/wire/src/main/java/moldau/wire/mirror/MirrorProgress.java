package moldau.wire.mirror;

import java.util.Locale;

/// How far one mirrored partition is, as its leader reports it. A number that is not known is -1.
///
/// @param start the first offset here
/// @param end the high watermark here
/// @param stableEnd the last stable offset here. It is below `end` while a transaction is open.
/// @param sourceEnd the source's high watermark when it last answered
/// @param heardMs how long ago the source last answered
/// @param lagMs how long ago this partition had everything that the source had
/// @param remedy what an operator can accept to let a stopped partition go on; empty if there is nothing
/// @param reason why the partition waits or has stopped; empty otherwise
public record MirrorProgress(
        String mirror, String topic, int partition, State state, long start, long end, long stableEnd, long sourceEnd,
        long heardMs, long lagMs, String remedy, String reason) {
    /// The remedy `cut:OFFSET:EPOCH` removes the records from OFFSET on, which the source does not have.
    public static final String CUT = "cut:";
    /// The remedy `skip:OFFSET` goes on although records from OFFSET on are missing.
    public static final String SKIP = "skip:";

    /// If the source's last response is older than this, the lag is reported as unknown.
    private static final long RESPONSE_AGE_MS_MAX = 10_000;
    private static final int FIELDS = 12;

    public enum State {
        COPYING,
        /// Copying is held up by a problem that may go away by itself.
        WAITING,
        PAUSED,
        /// The partition needs an operator.
        STOPPED,
        CLOSING,
        /// All replicas in sync have forgotten the source's producers.
        CLOSED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns how many offsets the source is ahead; -1 if that is not known.
    public long lag() {
        return heardMs < 0 || heardMs > RESPONSE_AGE_MS_MAX ? -1 : Math.max(0, sourceEnd - end);
    }

    public String name() {
        return topic + '-' + partition;
    }

    String encode() {
        return String.join(" ", mirror, topic, "" + partition, state.name(), "" + start, "" + end, "" + stableEnd,
                "" + sourceEnd, "" + heardMs, "" + lagMs, remedy, reason);
    }

    static MirrorProgress decode(String text) {
        String[] it = text.split(" ", FIELDS);
        if (it.length < FIELDS) throw new IllegalArgumentException("too few fields");
        return new MirrorProgress(it[0], it[1], Integer.parseInt(it[2]), State.valueOf(it[3]), Long.parseLong(it[4]),
                Long.parseLong(it[5]), Long.parseLong(it[6]), Long.parseLong(it[7]), Long.parseLong(it[8]),
                Long.parseLong(it[9]), it[10], it[11]);
    }
}
