package moldau.streams.twin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.streams.test.TestRecord;

/// The two libraries log the same versions, but in different records: Apache's also logs those that its store has
/// rejected, and ours repeats the newest one of a key. See "versioned store" in `differences.md`.
final class Versions {
    private Versions() {}

    /// The first record of each version that a restore accepts.
    static List<TestRecord<byte[], byte[]>> of(List<TestRecord<byte[], byte[]>> changelog, long historyMs) {
        List<TestRecord<byte[], byte[]>> accepted = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        long streamTime = -1;
        for (TestRecord<byte[], byte[]> each : changelog) {
            streamTime = Math.max(streamTime, each.timestamp());
            String version = Arrays.toString(each.key()) + Arrays.toString(each.value()) + each.timestamp();
            if (each.timestamp() >= streamTime - historyMs && seen.add(version)) accepted.add(each);
        }
        return accepted;
    }
}
