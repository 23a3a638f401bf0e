package moldau.balance.plan;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import moldau.client.TopicPartition;

/// The brokers, disks and replicas of a cluster at one moment.
///
/// @param brokers every broker that is registered or holds a replica
/// @param partitions in the order of their names
/// @param clusterSettings the settings that are set for all brokers; a value is null if the broker hides it
/// @param brokerSettings the balancer's settings that are in force on one broker; empty if no broker knows them
/// @param sharesOneDisk whether all log directories are on the same disk, as on a developer's machine
public record ClusterLayout(
        SortedMap<Integer, Broker> brokers, List<Partition> partitions, Map<String, Topic> topics,
        Map<String, String> clusterSettings, Map<String, String> brokerSettings, boolean sharesOneDisk) {

    /// A size that no broker has reported.
    public static final long UNKNOWN = -1;

    /// Whether a broker can be reached.
    public enum Presence {
        UP,
        /// The controller has not fenced the broker, but the broker did not describe its log directories.
        SILENT,
        FENCED,
        UNREGISTERED
    }

    /// @param rack null if the broker has none, or is not registered
    /// @param hasRemoteStorage whether the broker can hold replicas of tiered topics
    /// @param disks its log directories; empty if they are not known
    /// @param isApache whether the broker has shown that it does not know Moldau's settings
    public record Broker(
            int id, String rack, Presence presence, boolean hasRemoteStorage, List<Disk> disks, boolean isApache) {
        public Broker(int id, String rack, Presence presence, boolean hasRemoteStorage, List<Disk> disks) {
            this(id, rack, presence, hasRemoteStorage, disks, false);
        }

        public boolean isAway() {
            return presence == Presence.FENCED || presence == Presence.UNREGISTERED;
        }

        /// Whether the broker keeps a topic's guarantees and can reach all its records, which for a tiered topic takes
        /// remote storage.
        public boolean canServe(Topic topic) {
            return keepsGuaranteesOf(topic) && (hasRemoteStorage || !topic.isTiered());
        }

        boolean keepsGuaranteesOf(Topic topic) {
            return !isApache || !topic.needsMoldau();
        }

        /// Whether the controller accepts this broker in a reassignment that moves replicas. It refuses a cordoned
        /// broker even for a replica that the broker already has.
        public boolean isAssignable() {
            return presence != Presence.UNREGISTERED
                    && (disks.isEmpty() || !disks.stream().allMatch(Disk::isCordoned));
        }
    }

    /// A log directory.
    ///
    /// @param totalBytes [#UNKNOWN] if the broker does not report it, as is `freeBytes`
    /// @param keptBytes the size of the deleted topics that the broker purges when the disk fills up
    /// @param strayLogs the logs of partitions that have left the broker while it was away
    /// @param fileSystem equal for directories that are known to share their space; empty if the broker does not say
    /// @param host of the broker; empty if it is not known
    public record Disk(
            String path, long totalBytes, long freeBytes, long keptBytes, boolean isCordoned, boolean isOffline,
            int strayLogs, long strayBytes, String fileSystem, String host) {
        private static final long RESERVE_BYTES_MAX = 1_000_000_000;
        /// By how much the free space of two directories on one file system may differ, because of writes between the
        /// two measurements.
        private static final long DRIFT_BYTES_MAX = 64 << 20;

        public Disk(
                String path, long totalBytes, long freeBytes, long keptBytes, boolean isCordoned, boolean isOffline) {
            this(path, totalBytes, freeBytes, keptBytes, isCordoned, isOffline, 0, 0, "", "");
        }

        /// Whether two log directories seem to be on one file system. Not all brokers name their file systems, and
        /// different volumes may share a pool, so equal size and free space on one machine count too. Two identical
        /// disks are mistaken for one only until their usage differs.
        boolean seemsToShareSpaceWith(Disk other, boolean isOfSameBroker) {
            if (totalBytes <= 0 || totalBytes != other.totalBytes) return false;
            if (!fileSystem.isEmpty() && fileSystem.equals(other.fileSystem)) return true;
            boolean isUnnamed = fileSystem.isEmpty() || other.fileSystem.isEmpty();
            return (isOfSameBroker || isUnnamed && !host.isEmpty() && host.equals(other.host))
                    && Math.abs(freeBytes - other.freeBytes) <= Math.min(DRIFT_BYTES_MAX, totalBytes / 50);
        }

        /// The bytes that count against the disk limit.
        public long usedBytes() {
            return Math.max(0, totalBytes - freeBytes - keptBytes);
        }

        /// Whether writes fail, or are about to.
        public boolean isFull() {
            return totalBytes > 0 && freeBytes < Math.min(RESERVE_BYTES_MAX, totalBytes / 100);
        }
    }

    /// @param isPinned whether the operator has placed the replicas by hand
    /// @param leaderThrottles the entries of `leader.replication.throttled.replicas`
    /// @param followerThrottles the entries of `follower.replication.throttled.replicas`
    /// @param needsMoldau whether the topic has a guarantee that Apache Kafka's brokers ignore, such as fsync
    public record Topic(
            boolean isPinned, boolean isTiered, int minInSync, List<String> leaderThrottles,
            List<String> followerThrottles, boolean needsMoldau) {
        public static final Topic PLAIN = new Topic(false, false, 1, List.of(), List.of(), false);
    }

    /// What one broker stores of a partition.
    ///
    /// @param disk the index among the broker's disks
    /// @param futureDisk the disk to which the broker is copying the replica, or -1
    public record Stored(int broker, int disk, long bytes, int futureDisk) {}

    /// A reassignment that is in progress.
    public record Reassigning(List<Integer> from, List<Integer> to) {
        public List<Integer> adding() {
            return to.stream().filter(each -> !from.contains(each)).toList();
        }
    }

    /// @param leader -1 if there is none
    /// @param offline the replicas on a broker that is away or in a directory that has failed
    /// @param reassigning null if no reassignment is in progress
    public record Partition(
            TopicPartition name, List<Integer> replicas, List<Integer> inSync, List<Integer> offline, int leader,
            Reassigning reassigning, List<Stored> stored) {

        /// The size of the largest replica. Of a tiered partition, only the local segments count, because only they
        /// are copied.
        public long bytes() {
            long bytes = UNKNOWN;
            for (Stored each : stored) bytes = Math.max(bytes, each.bytes());
            return bytes;
        }

        /// Returns null if the broker has not reported a replica.
        public Stored storedOn(int broker) {
            for (Stored each : stored) if (each.broker() == broker) return each;
            return null;
        }

        /// The bytes that a broker still has to copy.
        public long bytesMissingOn(int broker) {
            return Math.max(0, bytes() - (storedOn(broker) instanceof Stored there ? there.bytes() : 0));
        }

        /// Whether a cancellation keeps every record. It deletes the new replicas, and if the topic allows unclean
        /// elections, a controller accepts it even when no other replica is in sync.
        public boolean isSafeToCancel() {
            return reassigning == null || !reassigning.adding().containsAll(inSync);
        }

        public boolean changesDisk() {
            for (Stored each : stored) if (each.futureDisk() >= 0) return true;
            return false;
        }
    }

    public Topic topic(String name) {
        return topics.getOrDefault(name, Topic.PLAIN);
    }

    /// Returns null if the partition does not exist.
    public Partition partition(TopicPartition name) {
        int index = indexOf(name);
        return index < 0 ? null : partitions.get(index);
    }

    int indexOf(TopicPartition name) {
        int low = 0;
        int high = partitions.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = partitions.get(middle).name().compareTo(name);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }
        return -1;
    }

    /// Whether a broker has reported its replica of a partition on a disk that is full.
    public boolean isOnFullDisk(Partition partition, int broker) {
        return partition.storedOn(broker) instanceof Stored stored
                && brokers.get(broker).disks().get(stored.disk()).isFull();
    }

    /// Those of `candidates` that can take over from a leader whose disk is full: they are in sync and have room. A
    /// broker that cannot serve the whole topic is among them only if no other one is, and one that would not keep
    /// its guarantees never is.
    public List<Integer> successors(Partition partition, List<Integer> candidates) {
        Topic topic = topic(partition.name().topic());
        List<Integer> able = candidates.stream().filter(each -> partition.inSync().contains(each)
                && partition.storedOn(each) != null && !isOnFullDisk(partition, each)
                && brokers.get(each).keepsGuaranteesOf(topic)).toList();
        List<Integer> serving = able.stream().filter(each -> brokers.get(each).canServe(topic)).toList();
        return serving.isEmpty() ? able : serving;
    }

    /// Whether a partition has fewer replicas than `min.insync.replicas`, and a leader that runs Apache Kafka. Such a
    /// leader counts a new replica at once, and refuses writes with `acks=all` until that is in sync.
    public boolean refusesWritesWhileMoving(Partition partition) {
        return partition.replicas().size() < topic(partition.name().topic()).minInSync()
                && brokers.get(partition.leader()) instanceof Broker leader && leader.isApache();
    }

    /// The partitions that have a replica on a broker.
    public List<Partition> heldBy(int broker) {
        return partitions.stream().filter(each -> each.replicas().contains(broker)).toList();
    }
}
