package moldau.state.group.common;

import java.util.function.Predicate;

/// Who asks, in which version, and when: what a request needs beside its fields.
///
/// @param clientId from the request header; empty when it was null
/// @param host the client's address as Kafka shows it, `/127.0.0.1`
/// @param version of the request
/// @param nowMs of the clock that timers run by, never going back
/// @param wallMs of the calendar, for commit timestamps and retention
/// @param connectedNanos when the request's connection was opened
/// @param connection null if the coordinator will not hear when it closes
/// @param matchable which topics a regular expression may match, by the client's permissions
public record Caller(String clientId, String host, int version, long nowMs, long wallMs, long connectedNanos,
        Connection connection, Predicate<String> matchable) {
    /// A client's connection.
    ///
    /// @param identity is equal for all requests of the connection, and for no others
    /// @param reconnectsAtOnce whether the client has said that it replaces a closed connection at once
    public record Connection(Object identity, boolean reconnectsAtOnce) {}

    public Caller(String clientId, String host, int version, long nowMs, long wallMs) {
        this(clientId, host, version, nowMs, wallMs, 0, null, _ -> true);
    }
}
