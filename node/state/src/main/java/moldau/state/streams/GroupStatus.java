package moldau.state.streams;

import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;

/// The status codes of a streams heartbeat response, in the order of their values on the wire.
public enum GroupStatus {
    STALE_TOPOLOGY,
    MISSING_SOURCE_TOPICS,
    INCORRECTLY_PARTITIONED_TOPICS,
    MISSING_INTERNAL_TOPICS,
    SHUTDOWN_APPLICATION,
    ASSIGNMENT_DELAYED,
    MISSING_CLIENT_TAGS;

    public Status because(String words) {
        return new Status((byte) ordinal(), words);
    }

    /// @param status may be null
    public boolean is(Status status) {
        return status != null && status.statusCode() == ordinal();
    }
}
