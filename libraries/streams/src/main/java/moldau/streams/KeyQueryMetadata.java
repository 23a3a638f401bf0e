package moldau.streams;

import java.util.Objects;
import java.util.Set;
import moldau.streams.state.HostInfo;

/// The instance with the active task for a key, and the instances with standby replicas.
public class KeyQueryMetadata {
    /// The result during a rebalance, when the owner is not known. Try again.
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

    /// Returns the store's partition, for [StoreQueryParameters#withPartition].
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
