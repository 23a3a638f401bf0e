package moldau.client.admin;

import java.util.Map;
import java.util.OptionalLong;
import moldau.client.TopicPartition;
import moldau.client.common.errors.ApiException;

/// Describes one log directory of a broker.
public class LogDirDescription {
    private final ApiException error;
    private final Map<TopicPartition, ReplicaInfo> replicaInfos;
    private final long totalBytes;
    private final long usableBytes;
    private final boolean isCordoned;

    public LogDirDescription(ApiException error, Map<TopicPartition, ReplicaInfo> replicaInfos) {
        this(error, replicaInfos, -1, -1);
    }

    public LogDirDescription(
            ApiException error, Map<TopicPartition, ReplicaInfo> replicaInfos, long totalBytes, long usableBytes) {
        this(error, replicaInfos, totalBytes, usableBytes, false);
    }

    /// Creates a description.
    ///
    /// @param error null unless the directory is unusable
    /// @param totalBytes the size of its disk, or -1 if the broker does not report it
    /// @param isCordoned whether it takes no new replicas
    public LogDirDescription(ApiException error, Map<TopicPartition, ReplicaInfo> replicaInfos, long totalBytes,
            long usableBytes, boolean isCordoned) {
        this.error = error;
        this.replicaInfos = replicaInfos;
        this.totalBytes = totalBytes;
        this.usableBytes = usableBytes;
        this.isCordoned = isCordoned;
    }

    public ApiException error() {
        return error;
    }

    public Map<TopicPartition, ReplicaInfo> replicaInfos() {
        return replicaInfos;
    }

    public OptionalLong totalBytes() {
        return totalBytes < 0 ? OptionalLong.empty() : OptionalLong.of(totalBytes);
    }

    public OptionalLong usableBytes() {
        return usableBytes < 0 ? OptionalLong.empty() : OptionalLong.of(usableBytes);
    }

    public boolean isCordoned() {
        return isCordoned;
    }

    @Override
    public String toString() {
        return "LogDirDescription(replicaInfos=" + replicaInfos + ", error=" + error + ", totalBytes=" + totalBytes
                + ", usableBytes=" + usableBytes + ", isCordoned=" + isCordoned + ")";
    }
}
