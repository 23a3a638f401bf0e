package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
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

/// Copies ACLs and quotas, and lists the users whose secrets cannot be copied.
///
/// What the source removes is removed here only if this manager has seen the source have it. Nothing else tells a
/// copied ACL or quota from one that was made here.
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
                mirror.copies().contains("quotas") ? quotas(source, notes) : Steps.done());
    }

    private CompletableFuture<Void> acls(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        var request = new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY);
        return source.askAny(request, DescribeAclsResponse.class).thenCompose(answer -> {
            if (answer.errorCode() == Errors.SECURITY_DISABLED) return Steps.done();
            if (answer.errorCode() != Errors.NONE) {
                notes.notCopied(MirrorFailure.text(answer.errorCode(), "ACLs, which the source refuses", null));
                return Steps.done();
            }
            Set<Acl> wanted = wanted(mirror, answer, notes);
            if (!authorizer.endsWith("StandardAuthorizer")) {
                if (!wanted.isEmpty()) notes.notCopied(wanted.size() + " ACLs: the built-in authorizer is not enabled");
                return Steps.done();
            }
            var missing = new LinkedHashSet<>(wanted);
            target.image().acls().each((_, acl) -> missing.remove(acl));
            List<Acl> revoked = seenAcls.stream().filter(each -> !wanted.contains(each)).toList();
            return Steps.inChunks(missing, AT_ONCE, chunk -> create(chunk, notes))
                    .thenCompose(_ -> Steps.inChunks(revoked, AT_ONCE, this::delete)).thenRun(() -> seenAcls = wanted);
        });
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

    private CompletableFuture<Void> quotas(SourceCluster source, MirrorNotes notes) {
        var answered = source.askAny(DescribeClientQuotasRequest.DEFAULT, DescribeClientQuotasResponse.class);
        return answered.thenCompose(answer -> {
            if (answer.errorCode() != Errors.NONE) {
                notes.notCopied(MirrorFailure.text(answer.errorCode(), "quotas, which the source refuses", null));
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
            var changes = new ArrayList<AlterClientQuotasRequest.Entry>();
            wanted.forEach((quota, value) -> {
                if (!value.equals(present(quota))) changes.add(change(quota, value, false));
            });
            for (Quota each : seenQuotas) if (!wanted.containsKey(each)) changes.add(change(each, 0, true));
            return Steps.each(changes, 1, each -> target.askController(
                    new AlterClientQuotasRequest(List.of(each), false), AlterClientQuotasResponse.class)
                    .thenAccept(done -> refused(done.entries().getFirst().errorCode(), "a quota",
                            done.entries().getFirst().errorMessage(), notes)))
                    .thenRun(() -> seenQuotas = wanted.keySet());
        });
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
        var request = new DescribeUserScramCredentialsRequest(null);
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
