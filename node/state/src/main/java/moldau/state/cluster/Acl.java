package moldau.state.cluster;

import java.util.Comparator;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;

/// One access rule, as `AccessControlEntryRecord` holds it; codes are the protocol's.
public record Acl(
        byte resourceType,
        String resourceName,
        byte patternType,
        String principal,
        String host,
        byte operation,
        byte permissionType) {

    /// For whom or what a rule holds that names nobody and nothing in particular.
    public static final String ANY = "*";
    /// What the principal of an ACL for a group of users begins with.
    public static final String GROUP = "Group:";

    /// What rules are about: one resource, or all whose names are so.
    public record Pattern(byte resourceType, byte patternType, String name) implements Comparable<Pattern> {
        private static final Comparator<Pattern> ORDER = Comparator.comparingInt(Pattern::resourceType)
                .thenComparingInt(Pattern::patternType)
                .thenComparing(Pattern::name);

        public static Pattern literal(ResourceType type, String name) {
            return new Pattern(type.code(), PatternType.LITERAL.code(), name);
        }

        static Pattern prefixed(ResourceType type, String name) {
            return new Pattern(type.code(), PatternType.PREFIXED.code(), name);
        }

        @Override
        public int compareTo(Pattern other) {
            return ORDER.compare(this, other);
        }
    }

    public boolean isForGroup() {
        return principal.startsWith(GROUP);
    }

    public boolean deniesGroup() {
        return isForGroup() && permissionType == AclPermission.DENY.code();
    }

    public Pattern pattern() {
        return new Pattern(resourceType, patternType, resourceName);
    }
}
