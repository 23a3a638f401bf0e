package moldau.broker.plugin;

import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Says what the asker of one request may do. On any loop.
public interface Judge {
    /// @param isNamed the asker named the resource, so that a refusal is an event; else it is only left out of a list
    boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed);

    /// Whether there could be a resource of a type that may be used so.
    boolean allowsAny(AclOperation operation, ResourceType type);
}
