package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import moldau.base.Printable;
import moldau.wire.Errors;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Decides which quotas a mirror sets and removes.
///
/// A quota names no topic, so any of them may slow down an application of this cluster. While there is one, quotas are
/// only added, and only on request. Otherwise a quota is removed if the mirror has seen the source remove it.
///
/// @param values a null value removes the quota
/// @param seen what the next decision is to know of the source
public record QuotaChanges(Map<Quota, Double> values, Set<Quota> seen) {
    /// Stands for the response of a source that does not know the request.
    public static final DescribeClientQuotasResponse UNSUPPORTED =
            DescribeClientQuotasResponse.DEFAULT.withErrorCode(Errors.UNSUPPORTED_VERSION);

    public record Quota(List<AlterClientQuotasRequest.Entity> entity, String key) {
        @Override
        public String toString() {
            return Printable.escape(key) + " of " + MirrorNotes.some(entity.stream()
                    .map(each -> each.entityType() + ' ' + Objects.toString(each.entityName(), "<default>")).toList());
        }
    }

    /// @param answer the source's, to a request for all quotas
    /// @param present gives the value of a quota here, or null
    /// @param seen from the last decision; empty for the first
    public static QuotaChanges of(MirrorDefinition mirror, DescribeClientQuotasResponse answer, LocalTopics local,
            Function<Quota, Double> present, Set<Quota> seen, MirrorNotes notes) {
        if (answer.errorCode() == Errors.UNSUPPORTED_VERSION) {
            notes.notCopied("quotas, if there are any: Apache Kafka before 2.6 shows them only in ZooKeeper");
            return new QuotaChanges(Map.of(), seen);
        }
        if (answer.errorCode() != Errors.NONE) {
            notes.leftOut(MirrorFailure.text(answer.errorCode(), "quotas, which the source refuses", null));
            return new QuotaChanges(Map.of(), seen);
        }
        AccessScope scope = AccessScope.of(mirror, local, List.of(), List.of());
        Map<Quota, Double> wanted = quotas(answer);
        var values = new LinkedHashMap<Quota, Double>();
        var unasked = new ArrayList<String>();
        wanted.forEach((quota, value) -> {
            Double here = present.apply(quota);
            if (value.equals(here)) return;
            if (scope.isShared() && (here != null || seen.contains(quota))) {
                notes.notCopied(quota + ", which differs here and may be in use");
            } else if (scope.isWholeCluster()) {
                values.put(quota, value);
            } else {
                unasked.add(quota.toString());
            }
        });
        if (!unasked.isEmpty()) notes.notCopied("quotas, unless --copy names them: " + MirrorNotes.some(unasked));
        for (Quota each : seen) if (!scope.isShared() && !wanted.containsKey(each)) values.put(each, null);
        return new QuotaChanges(values, scope.isWholeCluster() ? wanted.keySet() : seen);
    }

    public static Map<Quota, Double> quotas(DescribeClientQuotasResponse answer) {
        var all = new LinkedHashMap<Quota, Double>();
        if (answer.entries() == null) return all;
        for (DescribeClientQuotasResponse.Entry entry : answer.entries()) {
            List<AlterClientQuotasRequest.Entity> entity = entry.entity().stream()
                    .map(each -> new AlterClientQuotasRequest.Entity(each.entityType(), each.entityName()))
                    .sorted(Comparator.comparing(AlterClientQuotasRequest.Entity::entityType)).toList();
            for (var each : entry.values()) all.put(new Quota(entity, each.key()), each.value());
        }
        return all;
    }
}
