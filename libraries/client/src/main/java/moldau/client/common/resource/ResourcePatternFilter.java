package moldau.client.common.resource;

import java.util.Objects;

/// A filter for resource patterns.
///
/// @param name null matches any
public record ResourcePatternFilter(ResourceType resourceType, String name, PatternType patternType) {
    public static final ResourcePatternFilter ANY =
            new ResourcePatternFilter(ResourceType.ANY, null, PatternType.ANY);

    public ResourcePatternFilter {
        Objects.requireNonNull(resourceType, "resourceType");
        Objects.requireNonNull(patternType, "patternType");
    }

    public boolean isUnknown() {
        return resourceType.isUnknown() || patternType.isUnknown();
    }

    public boolean matches(ResourcePattern pattern) {
        if (resourceType != ResourceType.ANY && resourceType != pattern.resourceType()) return false;
        boolean isOfType = patternType == PatternType.ANY || patternType == PatternType.MATCH
                || patternType == pattern.patternType();
        if (!isOfType) return false;
        if (name == null || name.equals(pattern.name())) return true;
        if (patternType != PatternType.MATCH) return false;
        return pattern.patternType() == PatternType.PREFIXED ? name.startsWith(pattern.name())
                : pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE);
    }

    public boolean matchesAtMostOne() {
        return findIndefiniteField() == null;
    }

    /// Describes a field that can match more than one value, or returns null if there is none.
    public String findIndefiniteField() {
        if (resourceType == ResourceType.ANY || resourceType.isUnknown()) return "The type is " + resourceType;
        if (name == null) return "There is no name";
        return patternType.isSpecific() ? null : "The type of the pattern is " + patternType;
    }
}
