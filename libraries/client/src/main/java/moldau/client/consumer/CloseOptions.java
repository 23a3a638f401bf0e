package moldau.client.consumer;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// How a consumer is closed.
public class CloseOptions {
    /// What the group is told.
    public enum GroupMembershipOperation {
        /// That the member is gone, so that others take over at once.
        LEAVE_GROUP,
        /// Nothing: the member keeps its partitions until its session ends.
        REMAIN_IN_GROUP,
        /// Nothing by a static member, which will be back; else that it is gone.
        DEFAULT
    }

    private final Duration timeout;
    private final GroupMembershipOperation operation;

    private CloseOptions(Duration timeout, GroupMembershipOperation operation) {
        this.timeout = timeout;
        this.operation = Objects.requireNonNull(operation,
                "The operation cannot be null. Use DEFAULT to let the consumer choose.");
    }

    public static CloseOptions timeout(Duration timeout) {
        return new CloseOptions(timeout, GroupMembershipOperation.DEFAULT);
    }

    public static CloseOptions groupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions(null, operation);
    }

    public CloseOptions withTimeout(Duration timeout) {
        return new CloseOptions(timeout, operation);
    }

    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions(timeout, operation);
    }

    public GroupMembershipOperation groupMembershipOperation() {
        return operation;
    }

    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }
}
