package moldau.streams.query;

import moldau.client.common.IsolationLevel;

/// Options for running a query.
public class QueryConfig {
    private final boolean collectExecutionInfo;
    private final IsolationLevel isolationLevel;

    public QueryConfig(boolean collectExecutionInfo) {
        this(collectExecutionInfo, IsolationLevel.READ_UNCOMMITTED);
    }

    public QueryConfig(boolean collectExecutionInfo, IsolationLevel isolationLevel) {
        this.collectExecutionInfo = collectExecutionInfo;
        this.isolationLevel = isolationLevel;
    }

    public boolean isCollectExecutionInfo() {
        return collectExecutionInfo;
    }

    public IsolationLevel getIsolationLevel() {
        return isolationLevel;
    }
}
