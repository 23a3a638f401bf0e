package moldau.client.common.resource;

import java.util.Objects;

/// The resources that an ACL applies to.
public record ResourcePattern(ResourceType resourceType, String name, PatternType patternType) {
    /// All resources of the type.
    public static final String WILDCARD_RESOURCE = "*";

    public ResourcePattern {
        Objects.requireNonNull(resourceType, "resourceType");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(patternType, "patternType");
        if (resourceType == ResourceType.ANY) {
            throw new IllegalArgumentException("An ACL cannot have the resource type ANY, which is only for filters");
        }
        if (patternType == PatternType.ANY || patternType == PatternType.MATCH) {
            throw new IllegalArgumentException("An ACL's pattern type must be LITERAL or PREFIXED, not " + patternType);
        }
    }

    /// Returns a filter that matches only this pattern.
    public ResourcePatternFilter toFilter() {
        return new ResourcePatternFilter(resourceType, name, patternType);
    }

    public boolean isUnknown() {
        return resourceType.isUnknown() || patternType.isUnknown();
    }
}
