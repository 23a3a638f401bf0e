package moldau.streams.query;

import java.util.Optional;
import java.util.Set;
import moldau.client.common.IsolationLevel;

/// A query, together with its store, its partitions and its position bound.
public class StateQueryRequest<R> {
    private final String storeName;
    private final Query<R> query;
    private final PositionBound positionBound;
    private final Set<Integer> partitions;
    private final Flags flags;

    /// @param isolation null for the application's default
    private record Flags(boolean executionInfo, boolean active, IsolationLevel isolation) {}

    private StateQueryRequest(String storeName, Query<R> query, PositionBound positionBound,
            Set<Integer> partitions, Flags flags) {
        this.storeName = storeName;
        this.query = query;
        this.positionBound = positionBound;
        this.partitions = partitions;
        this.flags = flags;
    }

    public static InStore inStore(String name) {
        return new InStore(name);
    }

    public StateQueryRequest<R> withPositionBound(PositionBound positionBound) {
        return new StateQueryRequest<>(storeName, query, positionBound, partitions, flags);
    }

    /// Queries all partitions on this instance. This is the default.
    public StateQueryRequest<R> withAllPartitions() {
        return new StateQueryRequest<>(storeName, query, positionBound, null, flags);
    }

    public StateQueryRequest<R> withPartitions(Set<Integer> partitions) {
        return new StateQueryRequest<>(
                storeName, query, positionBound, Set.copyOf(partitions), flags);
    }

    public StateQueryRequest<R> enableExecutionInfo() {
        return with(new Flags(true, flags.active, flags.isolation));
    }

    /// Accepts no results from standby replicas.
    public StateQueryRequest<R> requireActive() {
        return with(new Flags(flags.executionInfo, true, flags.isolation));
    }

    public StateQueryRequest<R> withIsolationLevel(IsolationLevel isolationLevel) {
        return with(new Flags(flags.executionInfo, flags.active, isolationLevel));
    }

    private StateQueryRequest<R> with(Flags other) {
        return new StateQueryRequest<>(storeName, query, positionBound, partitions, other);
    }

    public String getStoreName() {
        return storeName;
    }

    public PositionBound getPositionBound() {
        return positionBound;
    }

    public Query<R> getQuery() {
        return query;
    }

    public boolean isAllPartitions() {
        return partitions == null;
    }

    /// Returns the selected partitions.
    ///
    /// @throws IllegalStateException if all partitions are queried
    public Set<Integer> getPartitions() {
        if (partitions == null) {
            throw new IllegalStateException(
                    "The request is for all partitions and names none. Check isAllPartitions() first.");
        }
        return partitions;
    }

    public boolean executionInfoEnabled() {
        return flags.executionInfo;
    }

    public boolean isRequireActive() {
        return flags.active;
    }

    public Optional<IsolationLevel> isolationLevel() {
        return Optional.ofNullable(flags.isolation);
    }

    /// A request that names its store, and still needs a query.
    public static class InStore {
        private final String name;

        private InStore(String name) {
            this.name = name;
        }

        public <R> StateQueryRequest<R> withQuery(Query<R> query) {
            return new StateQueryRequest<>(name, query, PositionBound.unbounded(), null,
                    new Flags(false, false, null));
        }
    }
}
