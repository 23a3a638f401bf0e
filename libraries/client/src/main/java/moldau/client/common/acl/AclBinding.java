package moldau.client.common.acl;

import java.util.Objects;
import moldau.client.common.resource.ResourcePattern;

/// One rule: who may do what with which resources.
public record AclBinding(ResourcePattern pattern, AccessControlEntry entry) {
    public AclBinding {
        Objects.requireNonNull(pattern, "pattern");
        Objects.requireNonNull(entry, "entry");
    }

    /// Matches this alone.
    public AclBindingFilter toFilter() {
        return new AclBindingFilter(pattern.toFilter(), entry.toFilter());
    }

    public boolean isUnknown() {
        return pattern.isUnknown() || entry.isUnknown();
    }
}
