package moldau.streams.query;

import java.util.ArrayList;
import java.util.List;

/// The only [QueryResult].
final class Answer<R> implements QueryResult<R> {
    private final R result;
    private final FailureReason reason;
    private final String message;
    private final List<String> executionInfo = new ArrayList<>(0);
    private Position position;

    Answer(R result, FailureReason reason, String message) {
        this.result = result;
        this.reason = reason;
        this.message = message;
    }

    @Override
    public void addExecutionInfo(String info) {
        executionInfo.add(info);
    }

    @Override
    public void setPosition(Position position) {
        this.position = position;
    }

    @Override
    public boolean isSuccess() {
        return reason == null;
    }

    @Override
    public boolean isFailure() {
        return reason != null;
    }

    @Override
    public List<String> getExecutionInfo() {
        return executionInfo;
    }

    @Override
    public Position getPosition() {
        return position;
    }

    @Override
    public FailureReason getFailureReason() {
        requireFailure();
        return reason;
    }

    @Override
    public String getFailureMessage() {
        requireFailure();
        return message;
    }

    private void requireFailure() {
        if (reason == null) {
            throw new IllegalArgumentException(
                    "The query succeeded, so it has no failure. Check isFailure() first.");
        }
    }

    @Override
    public R getResult() {
        if (reason != null) {
            throw new IllegalArgumentException("The query has no result; check isSuccess() first. It failed with "
                    + reason.name() + ": " + message);
        }
        return result;
    }

    @Override
    public String toString() {
        return "QueryResult{executionInfo=" + executionInfo + ", failureReason=" + reason
                + ", failure='" + message + "', result=" + result + ", position=" + position + "}";
    }
}
