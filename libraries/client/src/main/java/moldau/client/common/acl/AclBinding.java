package moldau.client.common.acl;

import java.util.Objects;
import moldau.client.common.resource.ResourcePattern;

/// An ACL, which consists of a resource pattern and an entry.
public record AclBinding(ResourcePattern pattern, AccessControlEntry entry) {
    public AclBinding {
        Objects.requireNonNull(pattern, "pattern");
        Objects.requireNonNull(entry, "entry");
    }

    /// Returns a filter that matches only this ACL.
    public AclBindingFilter toFilter() {
        return new AclBindingFilter(pattern.toFilter(), entry.toFilter());
    }

    public boolean isUnknown() {
        return pattern.isUnknown() || entry.isUnknown();
    }
}
