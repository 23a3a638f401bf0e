package moldau.client.consumer;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Options for closing a consumer.
public class CloseOptions {
    /// Whether the consumer leaves its group.
    public enum GroupMembershipOperation {
        /// The consumer leaves, so that other members take over at once.
        LEAVE_GROUP,
        /// The consumer keeps its partitions until its session expires.
        REMAIN_IN_GROUP,
        /// A static member remains, because it is expected back. Any other member leaves.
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
