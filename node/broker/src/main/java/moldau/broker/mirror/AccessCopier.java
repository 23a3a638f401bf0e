package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.state.cluster.Acl;
import moldau.state.cluster.QuotaEntity;
import moldau.state.cluster.Sorted;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Copies ACLs and quotas, and lists the users whose secrets cannot be copied.
///
/// What the source removes is removed here only if this manager has seen the source have it. Nothing else tells a
/// copied ACL or quota from one that was made here. What applications of this cluster rely on is never changed: see
/// [AccessScope].
final class AccessCopier {
    private static final byte ANY = 1;
    private static final int AT_ONCE = 500;

    private final TargetCluster target;
    private final String authorizer;
    private Set<Acl> seenAcls = Set.of();
    private Set<Quota> seenQuotas = Set.of();

    private record Quota(List<AlterClientQuotasRequest.Entity> entity, String key) {}

    /// @param authorizer this broker's `authorizer.class.name`
    AccessCopier(TargetCluster target, String authorizer) {
        this.target = target;
        this.authorizer = authorizer;
    }

    CompletableFuture<Void> copy(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        boolean withAcls = mirror.copies().contains("acls");
        return CompletableFuture.allOf(withAcls ? acls(mirror, source, notes) : Steps.done(),
                withAcls ? users(source, notes) : Steps.done(),
                mirror.copies().contains("quotas") ? quotas(mirror, source, notes) : Steps.done());
    }

    private CompletableFuture<Void> acls(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        var request = new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY);
        return source.askAny(request, DescribeAclsResponse.class).thenCompose(answer -> {
            if (answer.errorCode() == Errors.SECURITY_DISABLED) return Steps.done();
            if (answer.errorCode() != Errors.NONE) {
                notes.leftOut(MirrorFailure.text(answer.errorCode(), "ACLs, which the source refuses", null));
                return Steps.done();
            }
            Set<Acl> wanted = wanted(mirror, answer, notes);
            if (!authorizer.endsWith("StandardAuthorizer")) {
                if (!wanted.isEmpty()) notes.leftOut(wanted.size() + " ACLs: the built-in authorizer is not enabled");
                return Steps.done();
            }
            return follow(mirror, wanted, notes);
        });
    }

    private CompletableFuture<Void> follow(MirrorDefinition mirror, Set<Acl> wanted, MirrorNotes notes) {
        var present = new LinkedHashSet<Acl>();
        target.image().acls().each((_, acl) -> present.add(acl));
        AccessScope scope = scope(mirror, Stream.of(present, wanted, seenAcls).flatMap(Set::stream).toList());
        List<Acl> missing = wanted.stream().filter(each -> !present.contains(each)).toList();
        List<Acl> extra = present.stream().filter(each -> !wanted.contains(each)).toList();
        Predicate<Acl> isRevoked = each -> seenAcls.contains(each) && !scope.isInUse(each);
        String withheld = names(missing.stream().filter(each -> scope.isInUse(each) && scope.isNeeded(each)));
        if (!withheld.isEmpty()) {
            notes.leftOut("ACLs that also apply to writable topics here, or to their users. Create them yourself: "
                    + withheld);
        }
        String stale = names(extra.stream().filter(isRevoked.negate()).filter(scope::grantsMirroredTopic));
        if (!stale.isEmpty()) {
            // In a failback they are from before the failover, and the standby has probably revoked them.
            String text = "the removal of ACLs that only this cluster has. Delete those that were revoked: " + stale;
            if (mirror.isFailback()) notes.leftOut(text);
            else notes.notCopied(text);
        }
        List<Acl> revoked = extra.stream().filter(isRevoked).toList();
        return Steps.inChunks(missing.stream().filter(each -> !scope.isInUse(each)).toList(), AT_ONCE,
                        chunk -> create(chunk, notes))
                .thenCompose(_ -> Steps.inChunks(revoked, AT_ONCE, this::delete)).thenRun(() -> seenAcls = wanted);
    }

    /// A topic that a failback is about to take over counts as mirrored. Names that begin with `_` are no
    /// application's.
    private AccessScope scope(MirrorDefinition mirror, List<Acl> acls) {
        Pattern selected = Pattern.compile(mirror.topics());
        var mirrored = new ArrayList<String>();
        var writable = new ArrayList<String>();
        for (var each : target.image().topics()) {
            String topic = each.getKey();
            TopicMirror here = target.mirrorOf(topic);
            if (here == null ? mirror.isFailback() && selected.matches(topic) : here.name().equals(mirror.name())) {
                if (!MirrorDefinition.isReserved(topic)) mirrored.add(topic);
            } else if ((here == null || here.isClosing()) && !topic.startsWith("_")) {
                writable.add(topic);
            }
        }
        return new AccessScope(mirrored, writable, acls);
    }

    private static String names(Stream<Acl> acls) {
        return MirrorNotes.some(acls.map(each -> each.principal() + " on " + each.resourceName()
                + (each.patternType() == PatternType.PREFIXED.code() ? "*" : "")).distinct().toList());
    }

    private Set<Acl> wanted(MirrorDefinition mirror, DescribeAclsResponse answer, MirrorNotes notes) {
        Pattern topics = Pattern.compile(mirror.topics());
        var wanted = new LinkedHashSet<Acl>();
        var administrators = new TreeSet<String>();
        for (DescribeAclsResponse.Resource resource : answer.resources()) {
            String name = resource.resourceName();
            boolean isOneTopic = resource.resourceType() == ResourceType.TOPIC.code()
                    && resource.patternType() == PatternType.LITERAL.code() && !name.equals(Acl.ANY);
            if (isOneTopic && !topics.matches(name) && target.mirrorOf(name) == null) continue;
            for (DescribeAclsResponse.Acl each : resource.acls()) {
                // Who administers the source, or is one of its brokers, is not thereby trusted with this cluster.
                if (resource.resourceType() == ResourceType.CLUSTER.code()
                        && each.operation() != AclOperation.IDEMPOTENT_WRITE.code()) {
                    administrators.add(each.principal());
                } else {
                    wanted.add(new Acl(resource.resourceType(), name, resource.patternType(), each.principal(),
                            each.host(), each.operation(), each.permissionType()));
                }
            }
        }
        if (!administrators.isEmpty()) notes.notCopied("ACLs on the cluster for " + MirrorNotes.some(administrators));
        return wanted;
    }

    private CompletableFuture<Void> create(List<Acl> acls, MirrorNotes notes) {
        var request = new CreateAclsRequest(acls.stream().map(each -> new CreateAclsRequest.Creation(
                each.resourceType(), each.resourceName(), each.patternType(), each.principal(), each.host(),
                each.operation(), each.permissionType())).toList());
        return target.askController(request, CreateAclsResponse.class).thenAccept(answer -> {
            for (var each : answer.results()) refused(each.errorCode(), "an ACL", each.errorMessage(), notes);
        });
    }

    private CompletableFuture<Void> delete(List<Acl> acls) {
        var request = new DeleteAclsRequest(acls.stream().map(each -> new DeleteAclsRequest.Filter(
                each.resourceType(), each.resourceName(), each.patternType(), each.principal(), each.host(),
                each.operation(), each.permissionType())).toList());
        return target.askController(request, DeleteAclsResponse.class).thenAccept(answer -> {
            for (var each : answer.filterResults()) MirrorFailure.check(each.errorCode(), "cannot remove an ACL");
        });
    }

    /// What is invalid here will stay so, and must not hold up a promotion.
    private static void refused(short error, String what, String message, MirrorNotes notes) {
        if (error == Errors.NONE) return;
        if (error == Errors.INVALID_REQUEST) notes.notCopied(MirrorFailure.text(error, what, message));
        else throw new MirrorFailure(MirrorFailure.text(error, "cannot copy " + what, message));
    }

    private CompletableFuture<Void> quotas(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        var answered = source.askAny(DescribeClientQuotasRequest.DEFAULT, DescribeClientQuotasResponse.class);
        return answered.thenCompose(answer -> {
            if (answer.errorCode() != Errors.NONE) {
                notes.leftOut(MirrorFailure.text(answer.errorCode(), "quotas, which the source refuses", null));
                return Steps.done();
            }
            var wanted = new LinkedHashMap<Quota, Double>();
            List<DescribeClientQuotasResponse.Entry> entries = answer.entries() == null ? List.of() : answer.entries();
            for (var entry : entries) {
                List<AlterClientQuotasRequest.Entity> entity = entry.entity().stream()
                        .map(each -> new AlterClientQuotasRequest.Entity(each.entityType(), each.entityName()))
                        .sorted(Comparator.comparing(AlterClientQuotasRequest.Entity::entityType)).toList();
                for (var each : entry.values()) wanted.put(new Quota(entity, each.key()), each.value());
            }
            List<AlterClientQuotasRequest.Entry> changes = changes(wanted, scope(mirror, List.of()).isShared(), notes);
            return Steps.each(changes, 1, each -> target.askController(
                    new AlterClientQuotasRequest(List.of(each), false), AlterClientQuotasResponse.class)
                    .thenAccept(done -> refused(done.entries().getFirst().errorCode(), "a quota",
                            done.entries().getFirst().errorMessage(), notes)))
                    .thenRun(() -> seenQuotas = wanted.keySet());
        });
    }

    /// A quota names no topic. In a cluster that applications use, quotas are therefore only added.
    private List<AlterClientQuotasRequest.Entry> changes(
            Map<Quota, Double> wanted, boolean isShared, MirrorNotes notes) {
        var changes = new ArrayList<AlterClientQuotasRequest.Entry>();
        wanted.forEach((quota, value) -> {
            if (value.equals(present(quota))) return;
            if (!isShared || present(quota) == null && !seenQuotas.contains(quota)) {
                changes.add(change(quota, value, false));
            } else {
                notes.notCopied(Printable.escape(quota.key()) + " of " + MirrorNotes.some(quota.entity().stream()
                        .map(each -> each.entityType() + ' ' + Objects.toString(each.entityName(), "<default>"))
                        .toList()) + ", which differs here and may be in use");
            }
        });
        for (Quota each : seenQuotas) if (!isShared && !wanted.containsKey(each)) changes.add(change(each, 0, true));
        return changes;
    }

    private static AlterClientQuotasRequest.Entry change(Quota quota, double value, boolean removes) {
        return new AlterClientQuotasRequest.Entry(
                quota.entity(), List.of(new AlterClientQuotasRequest.Operation(quota.key(), value, removes)));
    }

    private Double present(Quota quota) {
        var parts = new TreeMap<String, QuotaEntity.Name>();
        for (var each : quota.entity()) parts.put(each.entityType(), new QuotaEntity.Name(each.entityName()));
        Sorted<String, Double> values = target.image().quotas().get(new QuotaEntity(Sorted.of(parts)));
        return values == null ? null : values.get(quota.key());
    }

    /// Hosted services have users of their own and may not answer, which is no problem.
    private CompletableFuture<Void> users(SourceCluster source, MirrorNotes notes) {
        // Both null and an empty list ask for all users, but Apache Kafka never sends its refusal of a null.
        var request = new DescribeUserScramCredentialsRequest(List.of());
        return Steps.noting(source.askAny(request, DescribeUserScramCredentialsResponse.class).thenAccept(answer -> {
            MirrorFailure.check(answer.errorCode(), "the source refuses to list them");
            var users = new TreeSet<String>();
            for (var each : answer.results()) users.add(each.user());
            target.image().scrams().each((key, _) -> users.remove(key.user()));
            if (users.isEmpty()) return;
            notes.notCopied("SCRAM users, whose secrets cannot be read. Create them here: " + MirrorNotes.some(users));
        }), why -> notes.notCopied("SCRAM users, if there are any: " + why));
    }
}
