package moldau.apply;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.backup.ClusterState;
import moldau.base.settings.Quantities;
import moldau.client.engine.admin.AdminQuotas;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.AlterClientQuotasRequest.Operation;

/// The section `quotas`.
final class QuotaSection implements FileSection {
    private static final List<String> ENTITY_TYPES = List.of("user", "client-id", "ip");
    private static final List<String> LIMITS = List.of("producer_byte_rate", "consumer_byte_rate",
            "request_percentage", "controller_mutation_rate", "connection_creation_rate");
    /// Stands for the default entity, as on the command line. An entity of that very name is `{name: '*'}`.
    private static final String DEFAULT = "*";
    private static final String NAME = "name";

    private record Declared(YamlValue at, Map<String, Double> limits) {}

    private final YamlValue section;
    /// The declared quotas, keyed by quota entity as in [ClusterState.Quota].
    private final Map<Map<String, String>, Declared> quotas = new LinkedHashMap<>();

    QuotaSection(YamlValue section) {
        this.section = section;
        for (YamlValue at : section.items()) {
            at.withKeys(Stream.concat(ENTITY_TYPES.stream(), LIMITS.stream()).toList());
            var entity = new TreeMap<String, String>();
            var limits = new TreeMap<String, Double>();
            at.entries().forEach((key, value) -> {
                if (LIMITS.contains(key)) limits.put(key, limit(value));
                else entity.put(key, name(value));
            });
            if (entity.isEmpty()) throw at.problem("a quota needs the key " + String.join(" or ", ENTITY_TYPES));
            if (quotas.put(entity, new Declared(at, limits)) instanceof Declared first) {
                throw at.problem("the quota of " + text(entity) + " is already in line " + first.at.line());
            }
        }
    }

    private static String name(YamlValue value) {
        if (value.isMap()) return value.withKeys(List.of(NAME)).get(NAME).shortText();
        return value.text().equals(DEFAULT) ? null : value.shortText();
    }

    private static double limit(YamlValue value) {
        String text = value.numeral();
        boolean isBytes = value.name().endsWith("byte_rate");
        double limit = text.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(text)
                : isBytes ? Quantities.bytesPerSecondOrNone(text) : -1;
        if (limit > 0 && Double.isFinite(limit)) return limit;
        throw value.problem(value.name() + " takes a number above 0" + (isBytes ? " or a size such as 10MB" : "")
                + ", not '" + text + "'");
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        quotas.forEach((entity, it) -> Ownership.check(owned.hasQuota(entity), it.at, "the quota of " + text(entity)));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        var existing = new LinkedHashMap<Map<String, String>, Map<String, Double>>();
        read(cluster).forEach(each -> existing.put(each.entity(), each.limits()));
        var wanted = new LinkedHashMap<>(quotas);
        existing.keySet().stream().filter(each -> draft.prunes && draft.owned.hasQuota(each))
                .forEach(each -> wanted.putIfAbsent(each, new Declared(section, Map.of())));
        var batch = new ChangeBatch<Map<String, String>, List<Operation>, Void>((all, validateOnly) -> cluster.admin()
                .quotas().alter(all, entity -> entity, validateOnly).naming(entity -> "quota of " + text(entity)));
        var plan = new ArrayList<PlannedChange>();
        wanted.forEach((entity, it) -> {
            Map<String, Double> now = existing.getOrDefault(entity, Map.of());
            if (!now.equals(it.limits)) plan.add(change(batch, entity, now, it));
        });
        return plan;
    }

    private static PlannedChange change(ChangeBatch<Map<String, String>, List<Operation>, Void> batch,
            Map<String, String> entity, Map<String, Double> now, Declared wanted) {
        var lines = new ArrayList<String>();
        var operations = new ArrayList<Operation>();
        String subject = "quota of " + text(entity);
        wanted.limits.forEach((key, limit) -> {
            if (limit.equals(now.get(key))) return;
            String before = now.containsKey(key) ? exact(now.get(key)).toPlainString() + " -> " : "";
            lines.add((before.isEmpty() ? "+ " : "~ ") + subject + ": " + key + " " + before
                    + exact(limit).toPlainString());
            operations.add(AdminQuotas.change(key, limit));
        });
        for (String key : now.keySet()) {
            if (wanted.limits.containsKey(key)) continue;
            lines.add("- " + subject + ": " + key);
            operations.add(AdminQuotas.change(key, null));
        }
        return batch.add(wanted.at, lines, entity, operations);
    }

    private static List<ClusterState.Quota> read(TargetCluster cluster) {
        return cluster.read(StateKind.QUOTAS).quotas().stream()
                .sorted(Comparator.comparing(each -> text(each.entity()))).toList();
    }

    static Object export(TargetCluster cluster) {
        return read(cluster).stream().map(quota -> {
            Map<String, Object> entry = written(quota.entity());
            quota.limits().forEach((key, limit) -> entry.put(key, exact(limit)));
            return entry;
        }).toList();
    }

    private static Map<String, Object> written(Map<String, String> entity) {
        var written = new LinkedHashMap<String, Object>();
        new TreeMap<>(entity).reversed().forEach((type, name) ->
                written.put(type, name == null ? DEFAULT : name.equals(DEFAULT) ? Map.of(NAME, name) : name));
        return written;
    }

    private static String text(Map<String, String> entity) {
        return written(entity).entrySet().stream().map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(" "));
    }

    private static BigDecimal exact(double limit) {
        return BigDecimal.valueOf(Math.min(limit, Double.MAX_VALUE)).stripTrailingZeros();
    }
}
