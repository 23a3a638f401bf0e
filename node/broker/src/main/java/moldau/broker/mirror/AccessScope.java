package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import moldau.state.cluster.Acl;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Tells the ACLs and subjects that a mirror may change from those that applications of this cluster rely on.
///
/// A topic's ACL names its topics. The ACL of a group or of a transactional id does not, so its principal decides: one
/// that has an ACL on a writable topic is an application of this cluster.
public final class AccessScope {
    private static final String EVERYBODY = "User:*";

    private final MirrorDefinition mirror;
    private final NavigableSet<String> mirrored;
    private final NavigableSet<String> writable;
    private final NavigableSet<String> present;
    private final Set<String> mirroredPrincipals = new HashSet<>();
    private final Set<String> localPrincipals = new HashSet<>();

    /// @param mirrored the topics of the mirror
    /// @param writable the topics that applications use here
    /// @param present all topics here
    /// @param acls those of both clusters
    private AccessScope(MirrorDefinition mirror, Collection<String> mirrored, Collection<String> writable,
            Collection<String> present, Collection<Acl> acls) {
        this.mirror = mirror;
        this.mirrored = new TreeSet<>(mirrored);
        this.writable = new TreeSet<>(writable);
        this.present = new TreeSet<>(present);
        for (Acl each : acls) {
            if (covers(each, this.mirrored)) mirroredPrincipals.add(each.principal());
            if (covers(each, this.writable)) localPrincipals.add(each.principal());
        }
    }

    /// A topic that a failback is about to take over counts as mirrored.
    ///
    /// @param coming the topics that the mirror is about to create
    public static AccessScope of(
            MirrorDefinition mirror, LocalTopics local, Collection<String> coming, Collection<Acl> acls) {
        Pattern selected = Pattern.compile(mirror.topics());
        var mirrored = new ArrayList<>(coming);
        var writable = new ArrayList<String>();
        for (String topic : local.names()) {
            TopicMirror here = local.mirrorOf(topic);
            if (here == null ? mirror.isFailback() && selected.matches(topic) : here.name().equals(mirror.name())) {
                if (!MirrorDefinition.isReserved(topic)) mirrored.add(topic);
            } else if ((here == null || here.isClosing()) && MirrorDefinition.isOfApplication(topic)) {
                writable.add(topic);
            }
        }
        return new AccessScope(mirror, mirrored, writable, local.names(), acls);
    }

    /// Whether the mirror also copies state unrelated to its topics. If this cluster has writable topics, the operator
    /// must ask for that.
    boolean isWholeCluster() {
        return !isShared() || mirror.namesCopies();
    }

    /// Whether any application may use this cluster.
    boolean isShared() {
        return !writable.isEmpty();
    }

    /// Whether the deletions and the compatibility level of a subject follow the source. In a cluster in use, they do
    /// only for the subjects that are named after the mirror's topics. Any thread may ask.
    ///
    /// @param subject empty for the registry as a whole
    public boolean follows(String subject) {
        return !isShared() || mirrored.contains(subject.replaceFirst("^:[^:]*:", "").replaceFirst("-(key|value)$", ""));
    }

    /// Whether creating or deleting `acl` could change what an application of this cluster may do.
    boolean isInUse(Acl acl) {
        if (isOnTopics(acl)) return covers(acl, writable);
        return localPrincipals.contains(acl.principal()) || isShared() && mayMatchAnyPrincipal(acl);
    }

    /// Whether `acl` bears on the applications of the mirror's topics.
    boolean isNeeded(Acl acl) {
        if (isOnTopics(acl)) return covers(acl, mirrored);
        return mirroredPrincipals.contains(acl.principal()) || mayMatchAnyPrincipal(acl);
    }

    /// Only tokens say who is in a group, so a deny ACL for one may bear on any application.
    private static boolean mayMatchAnyPrincipal(Acl acl) {
        return acl.principal().equals(EVERYBODY) || acl.deniesGroup();
    }

    /// Whether `acl` is on a topic of the mirror, or allows or denies something else to a user of only such topics.
    boolean governsMirrored(Acl acl) {
        return isNeeded(acl) && (isOnTopics(acl) || !isInUse(acl));
    }

    /// Whether `acl` is on topics of which none exists here. It takes effect again when one of them is created. A
    /// prefix of an application of this cluster does not count, because that may be about to create its topics.
    boolean isDormant(Acl acl) {
        return isOnTopics(acl) && !covers(acl, present)
                && (acl.patternType() != PatternType.PREFIXED.code() || !localPrincipals.contains(acl.principal()));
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
