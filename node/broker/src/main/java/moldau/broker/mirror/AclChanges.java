package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import moldau.state.cluster.Acl;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Decides which ACLs a mirror creates and deletes.
///
/// An ACL is deleted here only if the mirror has seen it on the source before, because nothing else tells a copied ACL
/// from a local one. ACLs that this cluster's applications rely on are never changed: see [AccessScope].
///
/// @param seen the source's ACLs to remember for the next decision
public record AclChanges(List<Acl> created, List<Acl> deleted, Set<Acl> seen) {
    private static final byte ANY = 1;
    /// Asks for all ACLs.
    public static final DescribeAclsRequest ALL = new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY);

    /// This cluster.
    ///
    /// @param coming the topics that the mirror is about to create
    /// @param authorizer the brokers' `authorizer.class.name`
    public record Here(LocalTopics topics, Collection<String> coming, String authorizer, Set<Acl> acls) {}

    /// @param answer the source's response to [#ALL]
    /// @param seen from the last decision; empty for the first
    public static AclChanges of(
            MirrorDefinition mirror, DescribeAclsResponse answer, Here here, Set<Acl> seen, MirrorNotes notes) {
        var none = new AclChanges(List.of(), List.of(), seen);
        if (answer.errorCode() == Errors.SECURITY_DISABLED) return none;
        if (answer.errorCode() != Errors.NONE) {
            notes.leftOut(MirrorFailure.text(answer.errorCode(), "ACLs, which the source refuses", null));
            return none;
        }
        Set<Acl> theirs = acls(answer);
        Set<Acl> wanted = wanted(mirror, theirs, here.topics(), notes);
        // An ACL that the mirror has merely stopped selecting is not revoked, and may be the one that denies something.
        var removed = new LinkedHashSet<>(seen);
        removed.removeAll(theirs);
        if (here.authorizer().endsWith("StandardAuthorizer")) return follow(mirror, wanted, here, removed, notes);
        if (!wanted.isEmpty()) notes.leftOut(wanted.size() + " ACLs: the built-in authorizer is not enabled");
        return none;
    }

    public static Set<Acl> acls(DescribeAclsResponse answer) {
        var all = new LinkedHashSet<Acl>();
        for (DescribeAclsResponse.Resource on : answer.resources()) {
            for (DescribeAclsResponse.Acl each : on.acls()) {
                all.add(new Acl(on.resourceType(), on.resourceName(), on.patternType(), each.principal(), each.host(),
                        each.operation(), each.permissionType()));
            }
        }
        return all;
    }

    private static Set<Acl> wanted(MirrorDefinition mirror, Set<Acl> theirs, LocalTopics local, MirrorNotes notes) {
        Pattern topics = Pattern.compile(mirror.topics());
        var wanted = new LinkedHashSet<Acl>();
        var administrators = new TreeSet<String>();
        for (Acl each : theirs) {
            String name = each.resourceName();
            // Another mirror's topic may come from another source, or that mirror may be meant to copy no ACLs.
            TopicMirror here = local.mirrorOf(name);
            boolean isOurs = here == null ? topics.matches(name) : here.name().equals(mirror.name());
            if (isOnOneTopic(each) && !isOurs) continue;
            if (isAdministrative(each)) administrators.add(each.principal());
            else wanted.add(each);
        }
        if (!administrators.isEmpty()) notes.notCopied("ACLs on the cluster for " + MirrorNotes.some(administrators));
        return wanted;
    }

    private static boolean isOnOneTopic(Acl acl) {
        return acl.resourceType() == ResourceType.TOPIC.code() && acl.patternType() == PatternType.LITERAL.code()
                && !acl.resourceName().equals(Acl.ANY);
    }

    /// Whether an ACL is about administering the cluster. Those are not copied, because the source's admins and brokers
    /// are not trusted here.
    private static boolean isAdministrative(Acl acl) {
        return acl.resourceType() == ResourceType.CLUSTER.code()
                && acl.operation() != AclOperation.IDEMPOTENT_WRITE.code();
    }

    /// @param removed the ACLs that the source had at the last decision, and has no more
    private static AclChanges follow(
            MirrorDefinition mirror, Set<Acl> wanted, Here here, Set<Acl> removed, MirrorNotes notes) {
        // An ACL may be older than its topic.
        var coming = new ArrayList<>(here.coming());
        wanted.stream().filter(AclChanges::isOnOneTopic).map(Acl::resourceName)
                .filter(each -> here.topics().outline(each) == null).forEach(coming::add);
        AccessScope scope = AccessScope.of(
                mirror, here.topics(), coming, Stream.of(here.acls(), wanted, removed).flatMap(Set::stream).toList());
        Predicate<Acl> isAskedFor = each -> scope.isWholeCluster() || scope.isNeeded(each);
        Predicate<Acl> mayChange = isAskedFor.and(each -> !scope.isInUse(each));
        Predicate<Acl> isRevoked = mayChange.or(scope::isDormant).and(removed::contains);
        List<Acl> missing = wanted.stream().filter(each -> !here.acls().contains(each)).toList();
        List<Acl> extra = here.acls().stream().filter(each -> !wanted.contains(each)).toList();

        String withheld = names(missing.stream().filter(each -> scope.isInUse(each) && scope.isNeeded(each)));
        if (!withheld.isEmpty()) {
            notes.leftOut("ACLs that also apply to writable topics here, or to their users. Create them yourself: "
                    + withheld);
        }
        String unasked = names(missing.stream().filter(each -> !scope.isInUse(each) && !isAskedFor.test(each)));
        if (!unasked.isEmpty()) {
            notes.notCopied("ACLs of other topics and their users, unless --copy names acls: " + unasked);
        }
        String stale = names(extra.stream()
                .filter(each -> !isRevoked.test(each) && !isAdministrative(each) && scope.governsMirrored(each)));
        if (!stale.isEmpty()) {
            // In a failback, these ACLs date from before the failover, and the standby cluster has probably revoked
            // them.
            String text = "the removal of ACLs that only this cluster has. Delete those that were revoked: " + stale;
            if (mirror.isFailback()) notes.leftOut(text);
            else notes.notCopied(text);
        }
        return new AclChanges(
                missing.stream().filter(mayChange).toList(), extra.stream().filter(isRevoked).toList(), wanted);
    }

    private static String names(Stream<Acl> acls) {
        return MirrorNotes.some(acls.map(each -> each.principal() + " on " + each.resourceName()
                + (each.patternType() == PatternType.PREFIXED.code() ? "*" : "")).distinct().toList());
    }
}
