package moldau.wire.observer;

import java.util.stream.Stream;

/// Stands for a set of topics, so that a broker need not keep all the names that a connection has asked for.
public final class TopicFingerprint {

    public static final long NO_TOPICS = 0;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private TopicFingerprint() {}

    /// @param topics distinct names, in any order
    public static long of(Stream<String> topics) {
        return topics.mapToLong(TopicFingerprint::scattered).sum();
    }

    /// The plain hashes of `a1` and `b2` have the same sum as those of `a2` and `b1`.
    private static long scattered(String topic) {
        long bits = topic.hashCode() * GOLDEN_RATIO;
        return (bits ^ bits >>> Integer.SIZE) * GOLDEN_RATIO;
    }
}
