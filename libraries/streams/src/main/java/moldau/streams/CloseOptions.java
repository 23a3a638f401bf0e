package moldau.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Options for closing an instance.
public class CloseOptions {
    /// Whether the instance's threads leave their group.
    public enum GroupMembershipOperation {
        /// Acts as [#REMAIN_IN_GROUP] if the instance has state on disk and another instance runs, and otherwise as
        /// [#LEAVE_GROUP].
        DEFAULT,
        /// The threads leave, so that other instances take over at once.
        LEAVE_GROUP,
        /// Other instances take over only if this one does not return within `session.timeout.ms`.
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

    /// Sets how long `close` waits for the threads.
    public CloseOptions withTimeout(Duration timeout) {
        this.timeout = Optional.ofNullable(timeout);
        return this;
    }

    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation operation) {
        this.operation = Objects.requireNonNull(operation, "operation");
        return this;
    }
}
