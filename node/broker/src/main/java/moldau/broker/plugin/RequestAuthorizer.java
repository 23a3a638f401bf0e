package moldau.broker.plugin;

import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Makes the authorization decisions for one request. On any loop.
public interface RequestAuthorizer {
    /// @param isNamed whether the request names the resource, so that a denial is logged; otherwise it only filters a
    ///     list
    boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed);

    /// Whether the operation is allowed on any resource of this type.
    boolean allowsAny(AclOperation operation, ResourceType type);
}
