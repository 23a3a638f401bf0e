package moldau.streams.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The results of a query, by partition.
public class StateQueryResult<R> {
    private final Map<Integer, QueryResult<R>> partitionResults = new HashMap<>();
    private QueryResult<R> globalResult;

    public void setGlobalResult(QueryResult<R> globalResult) {
        this.globalResult = globalResult;
    }

    public void addResult(int partition, QueryResult<R> result) {
        partitionResults.put(partition, result);
    }

    public Map<Integer, QueryResult<R>> getPartitionResults() {
        return partitionResults;
    }

    /// Returns the result of a query that only one partition can answer, or null if none did.
    ///
    /// @throws IllegalArgumentException if several partitions have a result
    public QueryResult<R> getOnlyPartitionResult() {
        List<QueryResult<R>> nonempty = partitionResults.values().stream()
                .filter(result -> result.isFailure() || result.getResult() != null)
                .toList();
        if (nonempty.size() > 1) {
            throw new IllegalArgumentException(
                    "Several partitions have answered; use getPartitionResults(): " + partitionResults);
        }
        return nonempty.isEmpty() ? null : nonempty.getFirst();
    }

    /// Returns the result of a global store, or null for other stores.
    public QueryResult<R> getGlobalResult() {
        return globalResult;
    }

    /// Returns the merged position of all partitions.
    public Position getPosition() {
        if (globalResult != null) return globalResult.getPosition();
        Position position = Position.emptyPosition();
        for (QueryResult<R> result : partitionResults.values()) {
            position.merge(result.getPosition());
        }
        return position;
    }

    @Override
    public String toString() {
        return "StateQueryResult{partitionResults=" + partitionResults + ", globalResult="
                + globalResult + "}";
    }
}
