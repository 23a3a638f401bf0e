package moldau.broker.connection;

import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Hears what happens to clients outside the handlers of their requests. It is called on the connection's event loop,
/// and must not throw.
public interface ConnectionWatcher {

    ConnectionWatcher NONE = new ConnectionWatcher() {};

    /// A quota mutes the connection after this request.
    default void throttled(Request request, int ms) {}

    /// The request has a version that is no longer supported, so its connection will be closed.
    default void outdated(Request request) {}

    default void denied(Request request, AclOperation operation, ResourceType type, String name) {}

    default void closed(ClientConnection connection) {}
}
