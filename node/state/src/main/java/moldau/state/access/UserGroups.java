package moldau.state.access;

import java.util.Collection;
import java.util.Set;
import moldau.state.cluster.Acl;

/// The groups that an identity provider says a user is in. An ACL names one as `Group:billing`.
///
/// @param names empty if they are not known
/// @param areKnown false if the user may be in any group. Every deny ACL for a group then applies, and no allow ACL,
///     so that nobody gains by hiding a group.
public record UserGroups(Set<String> names, boolean areKnown) {
    public static final UserGroups NONE = new UserGroups(Set.of(), true);
    public static final UserGroups UNKNOWN = new UserGroups(Set.of(), false);

    public UserGroups {
        assert areKnown || names.isEmpty() : names;
    }

    public static UserGroups of(Collection<String> names) {
        return new UserGroups(Set.copyOf(names), true);
    }

    /// Whether the ACL is for one of these groups. `Group:*` is for the members of any group.
    boolean match(Acl acl) {
        if (!acl.isForGroup()) return false;
        if (!areKnown) return acl.deniesGroup();
        if (names.isEmpty()) return false;
        String group = acl.principal().substring(Acl.GROUP.length());
        return group.equals(Acl.ANY) || names.contains(group);
    }
}
