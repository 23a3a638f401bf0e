package moldau.client.common.acl;

import java.util.Objects;
import moldau.client.common.resource.ResourcePatternFilter;

/// A filter for ACLs.
public record AclBindingFilter(ResourcePatternFilter patternFilter, AccessControlEntryFilter entryFilter) {
    public static final AclBindingFilter ANY =
            new AclBindingFilter(ResourcePatternFilter.ANY, AccessControlEntryFilter.ANY);

    public AclBindingFilter {
        Objects.requireNonNull(patternFilter, "patternFilter");
        Objects.requireNonNull(entryFilter, "entryFilter");
    }

    public boolean isUnknown() {
        return patternFilter.isUnknown() || entryFilter.isUnknown();
    }

    public boolean matches(AclBinding binding) {
        return patternFilter.matches(binding.pattern()) && entryFilter.matches(binding.entry());
    }

    public boolean matchesAtMostOne() {
        return findIndefiniteField() == null;
    }

    /// Describes a field that can match more than one value, or returns null if there is none.
    public String findIndefiniteField() {
        String open = patternFilter.findIndefiniteField();
        return open != null ? open : entryFilter.findIndefiniteField();
    }
}
