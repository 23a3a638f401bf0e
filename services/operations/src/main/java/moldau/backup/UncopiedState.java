package moldau.backup;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.base.Amounts;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.MirrorStatus;
import moldau.wire.Errors;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Names what a cluster has of the [StateKind]s that a backup or a mirror does not copy.
public final class UncopiedState {
    private static final int NAMES_MAX = 5;
    /// Sources of a setting, as DescribeConfigs numbers them.
    private static final byte OF_ONE_BROKER = 2;
    private static final byte BUILT_IN = 5;
    private static final Set<String> TOKEN_KEYS = Set.of("delegation.token.secret.key", "delegation.token.master.key");

    private final ClusterAdmin admin;
    /// The settings of each broker, read when they are first needed.
    private Map<Integer, List<Config>> brokers;

    public UncopiedState(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// A line for each kind of which a backup lacks something.
    List<String> ofBackup() {
        return Stream.of(StateKind.values()).filter(each -> each.inBackup() == StateKind.Fate.NAMED)
                .flatMap(each -> line(each, () -> items(each)).stream()).toList();
    }

    /// Names the items of one kind that `copy` does not have too.
    public Optional<String> lackingIn(UncopiedState copy, StateKind kind) {
        return line(kind, () -> {
            var lacking = new LinkedHashSet<>(items(kind));
            boolean isComparable = kind == StateKind.USERS || kind == StateKind.BROKER_DEFAULTS
                    || kind == StateKind.CLIENT_METRICS;
            if (isComparable && !lacking.isEmpty()) copy.items(kind).forEach(lacking::remove);
            return lacking;
        });
    }

    /// Describes the items of one kind. The list is only informational, so a failure to read it is reported in the line
    /// and not thrown.
    private static Optional<String> line(StateKind kind, Supplier<Collection<String>> list) {
        try {
            Collection<String> items = list.get();
            return items.isEmpty() ? Optional.empty() : Optional.of(kind + ": " + some(items));
        } catch (Refused | Unreachable e) {
            // Apache Kafka had SCRAM users long before it could list them.
            boolean lacksFeature = e instanceof Refused it && it.code() == Errors.UNSUPPORTED_VERSION
                    && kind != StateKind.USERS;
            return lacksFeature ? Optional.empty() : Optional.of(kind + ", if there are any: " + e.getMessage());
        }
    }

    /// The first few of `names`, for a sentence.
    static String some(Collection<String> names) {
        return Amounts.some(names, NAMES_MAX);
    }

    private Collection<String> items(StateKind kind) {
        return switch (kind) {
            case BROKER_DEFAULTS -> Inventory.own(defaults(), Inventory.OF_ALL_BROKERS).entrySet().stream()
                    .map(Object::toString).toList();
            case USERS -> users();
            case BROKER_SETTINGS -> brokers().entrySet().stream().flatMap(broker -> names(broker.getValue(),
                    it -> it.configSource() == OF_ONE_BROKER).map(it -> it + " of broker " + broker.getKey())).toList();
            case PASSWORDS ->
                    names(defaults(), it -> it.configSource() == Inventory.OF_ALL_BROKERS && it.isSensitive()).toList();
            case CLIENT_METRICS -> admin.configs().configured(AdminConfigs.CLIENT_METRICS);
            // Only check whether tokens are enabled. Listing them would return just some, and would transfer their
            // secrets.
            case DELEGATION_TOKENS -> brokers().values().stream().flatMap(List::stream)
                    .anyMatch(it -> TOKEN_KEYS.contains(it.name()) && it.configSource() != BUILT_IN)
                    ? List.of("all that were issued") : List.of();
            case DELETED_TOPICS -> admin.trash().list().stream().map(each -> each.name()).distinct().toList();
            case MIRRORS -> MirrorDefinition.all(MirrorStatus.settings(admin)).values().stream()
                    .filter(each -> !each.phase().isOver()).map(MirrorDefinition::name).toList();
            case TOPICS, SCHEMAS, GROUPS, GROUP_SETTINGS, QUOTAS, ACLS, SESSIONS, NODES ->
                    throw new IllegalArgumentException("no copy leaves out " + kind);
        };
    }

    private List<String> users() {
        return List.copyOf(admin.users().describe(List.of()).keySet());
    }

    private static Stream<String> names(List<Config> configs, Predicate<Config> which) {
        return configs.stream().filter(which).map(Config::name)
                .filter(Inventory.OF_THIS_CLUSTER.asMatchPredicate().negate());
    }

    private List<Config> defaults() {
        return admin.configs().of(AdminConfigs.BROKER, "", null);
    }

    /// Returns all settings of each broker, by its id.
    public Map<Integer, List<Config>> brokers() {
        if (brokers != null) return brokers;
        List<Integer> ids = admin.nodes().metadata().brokers().stream()
                .map(MetadataResponse.Broker::nodeId).sorted().toList();
        brokers = admin.configs().describe(AdminConfigs.BROKER, ids, null).await().all();
        return brokers;
    }
}
