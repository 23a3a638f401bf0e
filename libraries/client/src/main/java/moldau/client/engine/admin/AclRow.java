package moldau.client.engine.admin;

import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;

/// An ACL or a filter for ACLs, with the protocol's codes. In a filter, null and the code for `ANY` match everything.
public record AclRow(byte resourceType, String resourceName, byte patternType, String principal, String host,
        byte operation, byte permissionType) {
    /// The filter that matches every ACL.
    public static final AclRow ANY = new AclRow(ResourceType.ANY.code(), null, PatternType.ANY.code(), null, null,
            AclOperation.ANY.code(), AclPermission.ANY.code());
}
