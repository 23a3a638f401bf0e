package moldau.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// How an instance is closed.
public class CloseOptions {
    /// Whether the threads leave their group.
    public enum GroupMembershipOperation {
        /// As [#REMAIN_IN_GROUP] if there is state on disk and another instance; else as [#LEAVE_GROUP].
        DEFAULT,
        /// Others take over at once.
        LEAVE_GROUP,
        /// Others take over if this instance is not back within `session.timeout.ms`.
        REMAIN_IN_GROUP
    }

    protected Optional<Duration> timeout = Optional.empty();
    protected GroupMembershipOperation operation = GroupMembershipOperation.DEFAULT;

    private CloseOptions() {}

    protected CloseOptions(CloseOptions closeOptions) {
        this.timeout = closeOptions.timeout;
        this.operation = closeOptions.operation;
    }

    public static CloseOptions timeout(Duration timeout) {
        return new CloseOptions().withTimeout(timeout);
    }

    public static CloseOptions groupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions().withGroupMembershipOperation(operation);
    }

    /// How long to wait for the threads.
    public CloseOptions withTimeout(Duration timeout) {
        this.timeout = Optional.ofNullable(timeout);
        return this;
    }

    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation operation) {
        this.operation = Objects.requireNonNull(operation, "operation");
        return this;
    }
}
