package moldau.backup;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;

/// All that one backup holds. Records are in files that later backups share, and everything else is in the manifest.
/// A manifest lists every file that it needs, so it depends on no other manifest.
public record Manifest(Summary summary, List<Topic> topics, ClusterState state, Coverage coverage) {
    public Manifest(Summary summary, List<Topic> topics, ClusterState state) {
        this(summary, topics, state, new Coverage(0, List.of(), List.of()));
    }

    /// The point in time that a backup represents, and its known omissions.
    ///
    /// @param cutMs when its end offsets had been read; 0 if that is not known
    /// @param leftOut a line for each kind of state that the cluster had and the backup lacks
    /// @param flaws a sentence for each reason why it may not be a consistent snapshot
    public record Coverage(long cutMs, List<String> leftOut, List<String> flaws) {
        /// Longer texts are truncated, because they share the manifest's first line with the summary, which has to stay
        /// small.
        private static final int CHARS_MAX = 300;

        public Coverage {
            leftOut = leftOut.stream().map(Coverage::brief).toList();
            flaws = flaws.stream().map(Coverage::brief).toList();
        }

        private static String brief(String text) {
            return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX - 3) + "...";
        }

        /// A sentence for each of [#leftOut].
        public List<String> omissions() {
            return leftOut.stream().map(each -> "The backup leaves out " + each + ".").toList();
        }
    }


    /// @param id the time of the start in UTC, such as `20260131T020000.000Z`, so ids sort by age
    /// @param bytes of all record files
    /// @param newBytes of the record files that this backup wrote
    /// @param selection the pattern that chose the topics, see [#selectionOf]; null in backups up to release 0.4.0
    /// @param isExempt whether it stores secrets in clear text, and the operator has not accepted that
    /// @param keyPair the id of the pair that protects it; null if it is not encrypted
    public record Summary(
            String id, String clusterId, long startedMs, long finishedMs, int topicCount, long bytes, long newBytes,
            String selection, boolean isExempt, String keyPair) {
        static final String ALL_TOPICS = ".*";
        private static final int SELECTION_CHARS_MAX = 500;

        /// A summary has to stay small, so a long pattern is stored as its checksum.
        public static String selectionOf(String pattern) {
            if (pattern.length() <= SELECTION_CHARS_MAX) return pattern;
            MessageDigest digest = BackupStore.sha256();
            digest.update(pattern.getBytes(StandardCharsets.UTF_8));
            return "the pattern with SHA-256 " + BackupStore.hex(digest);
        }

        public boolean isEncrypted() {
            return keyPair != null;
        }

        /// Says in words whether it is encrypted.
        public String protection() {
            return isEncrypted() ? "encrypted with key pair " + keyPair : "not encrypted";
        }

        /// Whether the backup is known to be of some topics only.
        public boolean isPartial() {
            return selection != null && !selection.equals(ALL_TOPICS);
        }
    }

    /// @param configs the settings that are set on the topic itself
    /// @param inherited the `CarriedSettings` that are defaults of the brokers
    public record Topic(String name, String id, int replicas, Map<String, String> configs,
            Map<String, String> inherited, List<Partition> partitions) {
        public long bytes() {
            return partitions.stream().mapToLong(Partition::bytes).sum();
        }

        Topic with(List<Partition> others) {
            return new Topic(name, id, replicas, configs, inherited, others);
        }
    }

    /// @param lastEpoch the leader epoch of the last batch, or -1. The next backup detects a log truncation by it.
    /// @param fullBytes the size when the partition was last copied from its start
    /// @param fullMs when that copy began; 0 if it is not known
    public record Partition(long start, long end, int lastEpoch, long fullBytes, long fullMs, List<RecordFile> files) {
        public Partition {
            assert start >= 0 && start <= end : "a partition from " + start + " to " + end;
        }

        long bytes() {
            return files.stream().mapToLong(RecordFile::bytes).sum();
        }
    }

    /// A file of whole batches, as the brokers stored them.
    ///
    /// @param end the offset after its last batch
    /// @param bytes of the batches, before any encryption
    /// @param sha256 of the same bytes
    /// @param secret the file's own AES key in hexadecimal; null if it is not encrypted
    public record RecordFile(String key, long end, long bytes, String sha256, String secret) {
        @Override
        public String toString() {
            return key + " (" + bytes + " bytes, up to offset " + end + ")";
        }
    }

    public List<RecordFile> files() {
        return files(topics);
    }

    /// Whether the manifest and its files are all encrypted, or none of them is.
    boolean isEncryptedAlike() {
        return files().stream().allMatch(each -> (each.secret != null) == summary.isEncrypted());
    }

    static List<RecordFile> files(List<Topic> topics) {
        return topics.stream().flatMap(topic -> topic.partitions.stream())
                .flatMap(each -> each.files.stream()).toList();
    }
}
