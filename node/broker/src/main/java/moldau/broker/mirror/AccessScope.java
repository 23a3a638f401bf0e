package moldau.broker.mirror;

import java.util.Collection;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import moldau.state.cluster.Acl;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;

/// Tells the ACLs that a mirror may change from those that applications of this cluster rely on.
///
/// A topic's ACL names its topics. The ACL of a group or of a transactional id does not, so its principal decides: one
/// that has an ACL on a writable topic is an application of this cluster.
final class AccessScope {
    private static final String EVERYBODY = "User:*";

    private final NavigableSet<String> mirrored;
    private final NavigableSet<String> writable;
    private final Set<String> mirroredPrincipals = new HashSet<>();
    private final Set<String> localPrincipals = new HashSet<>();

    /// @param mirrored the topics of the mirror
    /// @param writable the topics that applications use here
    /// @param acls those of both clusters
    AccessScope(Collection<String> mirrored, Collection<String> writable, Collection<Acl> acls) {
        this.mirrored = new TreeSet<>(mirrored);
        this.writable = new TreeSet<>(writable);
        for (Acl each : acls) {
            if (covers(each, this.mirrored)) mirroredPrincipals.add(each.principal());
            if (covers(each, this.writable)) localPrincipals.add(each.principal());
        }
    }

    /// Whether any application may use this cluster.
    boolean isShared() {
        return !writable.isEmpty();
    }

    /// Whether creating or deleting `acl` could change what an application of this cluster may do.
    boolean isInUse(Acl acl) {
        if (isOnTopics(acl)) return covers(acl, writable);
        return localPrincipals.contains(acl.principal()) || isShared() && acl.principal().equals(EVERYBODY);
    }

    /// Whether `acl` bears on the applications of the mirror's topics.
    boolean isNeeded(Acl acl) {
        if (isOnTopics(acl)) return covers(acl, mirrored);
        return mirroredPrincipals.contains(acl.principal()) || acl.principal().equals(EVERYBODY);
    }

    /// Whether `acl` lets somebody use a topic of the mirror.
    boolean grantsMirroredTopic(Acl acl) {
        return acl.permissionType() == AclPermission.ALLOW.code() && covers(acl, mirrored);
    }

    private static boolean isOnTopics(Acl acl) {
        return acl.resourceType() == ResourceType.TOPIC.code();
    }

    private static boolean covers(Acl acl, NavigableSet<String> topics) {
        if (!isOnTopics(acl)) return false;
        String name = acl.resourceName();
        if (acl.patternType() != PatternType.PREFIXED.code()) {
            return name.equals(Acl.ANY) ? !topics.isEmpty() : topics.contains(name);
        }
        String first = topics.ceiling(name);
        return first != null && first.startsWith(name);
    }
}
