package moldau.streams;

import java.util.Objects;
import java.util.Set;
import moldau.streams.state.HostInfo;

/// Who has a key: the instance whose task works on it, and those that keep copies.
public class KeyQueryMetadata {
    /// While tasks are shared out anew nobody can say it. Ask again.
    public static final KeyQueryMetadata NOT_AVAILABLE =
            new KeyQueryMetadata(HostInfo.unavailable(), Set.of(), -1);

    private final HostInfo activeHost;
    private final Set<HostInfo> standbyHosts;
    private final int partition;

    public KeyQueryMetadata(HostInfo activeHost, Set<HostInfo> standbyHosts, int partition) {
        this.activeHost = activeHost;
        this.standbyHosts = standbyHosts;
        this.partition = partition;
    }

    public HostInfo activeHost() {
        return activeHost;
    }

    public Set<HostInfo> standbyHosts() {
        return standbyHosts;
    }

    /// Of the store, for [StoreQueryParameters#withPartition].
    public int partition() {
        return partition;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyQueryMetadata that && partition == that.partition
                && activeHost.equals(that.activeHost) && standbyHosts.equals(that.standbyHosts);
    }

    @Override
    public int hashCode() {
        return Objects.hash(activeHost, standbyHosts, partition);
    }

    @Override
    public String toString() {
        return "KeyQueryMetadata {activeHost=" + activeHost + ", standbyHosts=" + standbyHosts
                + ", partition=" + partition + "}";
    }
}
