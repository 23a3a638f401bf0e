package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.backup.UncopiedState;
import moldau.broker.mirror.AccessScope;
import moldau.broker.mirror.HiddenTopics;
import moldau.broker.mirror.SourceSettings;
import moldau.broker.mirror.TopicChoice;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.SchemaImport;
import moldau.registry.store.SchemaStore;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.inventory.StateKind;
import moldau.wire.message.Api;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Compares everything except the records of two clusters, by the same rules as the mirroring brokers. It changes
/// nothing.
///
/// Before a mirror exists, the result lists what the mirror would do. After its promotion, it lists what was not
/// copied.
final class MirrorPlan {
    /// The order of a dry run's lines, which scripts may rely on.
    private static final List<StateKind> LISTED_FIRST =
            List.of(StateKind.GROUPS, StateKind.ACLS, StateKind.QUOTAS, StateKind.SCHEMAS);

    private final ClusterAdmin source;
    private final ClusterAdmin target;
    private final MirrorDefinition mirror;
    private final ClusterTopics local;
    private final TopicChoice choice;
    private final PlanFindings found;
    private final UncopiedState uncopiedThere;
    private final UncopiedState uncopiedHere;
    private final Set<String> copied;
    /// The configs of one target broker, loaded lazily.
    private Map<String, String> broker;
    private int brokerCount;
    private boolean hasDefaultRetention;

    private MirrorPlan(ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror, ClusterTopics local) {
        this.source = source;
        this.target = target;
        this.mirror = mirror;
        this.local = local;
        this.choice = new TopicChoice(mirror, local);
        this.found = new PlanFindings(mirror);
        this.copied = found.topics;
        this.uncopiedThere = new UncopiedState(source);
        this.uncopiedHere = new UncopiedState(target);
    }

    /// @param registry the source's schema registry; null if none is known
    static PlanFindings of(
            ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror, ClusterTopics local,
            RemoteRegistry registry) {
        var plan = new MirrorPlan(source, target, mirror, local);
        plan.compareBrokers();
        // Topics come first, because they determine which groups, ACLs and schemas belong to the mirror.
        plan.found.attempt("the topics", plan::topics);
        var kinds = new LinkedHashSet<>(LISTED_FIRST);
        kinds.addAll(List.of(StateKind.values()));
        for (StateKind each : kinds) plan.found.attempt("the " + each, plan.comparison(each, registry));
        return plan.found;
    }

    /// These findings only inform, so a user who may not read the brokers' settings can still verify and promote.
    private void compareBrokers() {
        try {
            if (source.nodes().featuresRequest().await().apiKeys().stream()
                    .anyMatch(it -> it.apiKey() == Api.FETCH.key() && it.minVersion() < Api.FETCH.versionMin())) {
                found.notes.notCopied("support for clients older than Apache Kafka 2.1. Upgrade those first");
            }
            new BrokerSettingsPlan(found).compare(uncopiedThere.brokers().values(), uncopiedHere.brokers().values());
        } catch (Refused | Unreachable e) {
            found.notes.notCopied("broker settings that applications can notice, if any differ: " + e.getMessage());
        }
    }

    private Runnable comparison(StateKind kind, RemoteRegistry registry) {
        if (kind.inMirror() == StateKind.Fate.NAMED) {
            return () -> uncopiedThere.lackingIn(uncopiedHere, kind).ifPresent(found.notes::notCopied);
        }
        var access = new AccessPlan(source, target, mirror, local, found);
        return switch (kind) {
            case GROUPS -> ifCopied("groups", kind, () -> new GroupPlan(source, target, mirror, found).compare(copied));
            case GROUP_SETTINGS -> ifCopied("groups", kind,
                    () -> new GroupSettingsPlan(source, target, mirror, local, found).compare(copied));
            case ACLS -> ifCopied("acls", kind, () -> access.acls(coming(), brokerSetting("authorizer.class.name")));
            case QUOTAS -> ifCopied("quotas", kind, access::quotas);
            case SCHEMAS -> registry == null && mirror.registry() == null ? () -> {} : () -> schemas(registry);
            case TOPICS -> this::compareSafety;
            case SESSIONS, NODES -> () -> {};
            case BROKER_DEFAULTS, USERS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS -> throw new AssertionError("nothing compares " + kind);
        };
    }

    private Runnable ifCopied(String word, StateKind kind, Runnable comparison) {
        return mirror.copies().contains(word) ? comparison
                : () -> found.notes.notCopied(kind + ", because --copy does not name " + word);
    }

    private void compareSafety() {
        var topics = ClusterTopics.describe(source, List.copyOf(copied));
        source.configs().withDurability(topics).forEach((topic, described) -> {
            CarriedSettings.weakened(CarriedSettings.values(described), local.inEffect(topic))
                    .forEach((key, value) -> found.notes.notCopiedOf(key + '=' + value, topic));
        });
    }

    static TopicChoice.Offer offer(MetadataResponse.Topic topic) {
        return new TopicChoice.Offer(topic.name(), topic.topicId().isZero() ? "" : topic.topicId().toString(),
                topic.isInternal(), topic.partitions().size(), CarriedSettings.replicationFactor(topic));
    }

    private List<String> coming() {
        return choice.coming(copied);
    }

    private String brokerSetting(String key) {
        if (broker == null) {
            List<MetadataResponse.Broker> all = target.nodes().metadata().brokers();
            brokerCount = target.nodes().registeredBrokers().brokers().size();
            int id = all.stream()
                    .mapToInt(MetadataResponse.Broker::nodeId).min().orElseThrow(() -> new Unreachable("no broker"));
            List<DescribeConfigsResponse.Config> described = target.configs().of(AdminConfigs.BROKER,
                    Integer.toString(id), null);
            hasDefaultRetention = DefaultRetention.holdsOn(described);
            broker = new HashMap<>();
            described.stream().filter(it -> it.value() != null).forEach(it -> broker.put(it.name(), it.value()));
        }
        return broker.getOrDefault(key, "");
    }

    private void topics() {
        List<TopicChoice.Offer> offers = source.topics().list().stream().map(MirrorPlan::offer).toList();
        var wanted = new ArrayList<TopicChoice.Offer>();
        for (TopicChoice.Offer each : offers) {
            choice.note(each, found.notes);
            if (choice.wants(each) && !choice.isReplaced(each)) wanted.add(each);
        }
        if (mirror.phase().isOver()) wanted.forEach(this::ended);
        else follow(wanted);
        findHidden(offers.stream().map(TopicChoice.Offer::name).toList());
    }

    /// Checks only that a topic of an ended mirror was copied. Its configs may differ after the promotion.
    private void ended(TopicChoice.Offer topic) {
        if (local.mirrorOf(topic.name()) != null) copied.add(topic.name());
        else found.missingTopic(topic.name());
    }

    private void follow(List<TopicChoice.Offer> topics) {
        var described = ClusterTopics.describe(source, topics.stream().map(TopicChoice.Offer::name).toList());
        boolean hasRemoteStorage = Boolean.parseBoolean(brokerSetting("remote.log.storage.system.enable"));
        var here = new SourceSettings.Here(hasRemoteStorage, hasDefaultRetention);
        var uncopied = new TreeMap<String, List<String>>();
        for (TopicChoice.Offer each : topics) {
            String name = each.name();
            if (local.mirrorOf(name) != null) copied.add(name);
            if (!described.containsKey(name)) {
                found.notes.problem("the source refuses the settings of " + name + ", which take DescribeConfigs");
                continue;
            }
            var theirs = new SourceSettings(name, described.get(name), here);
            Map<String, String> changes = theirs.changes(local);
            uncopied.put(name, theirs.uncopied(local, changes));
            if (local.outline(name) == null) create(each, changes);
            else if (local.mirrorOf(name) != null || continues(name, theirs)) alter(each, changes);
        }
        SourceSettings.note(uncopied, found.notes);
    }

    private void create(TopicChoice.Offer topic, Map<String, String> settings) {
        copied.add(topic.name());
        String byDefault = brokerSetting("default.replication.factor");
        int replicas = SafeReplication.replicasOfCopy(
                topic.replicas(), brokerCount, byDefault.isEmpty() ? 1 : Integer.parseInt(byDefault.strip()));
        TopicChoice.noteReplicas(topic, replicas, found.notes);
        String all = "partitions=" + topic.partitions()
                + settings.entrySet().stream().map(each -> ", " + each).collect(Collectors.joining())
                + ", replicas=" + replicas;
        found.newTopic(topic.name(), "create topic " + topic.name() + " and copy its records: " + all);
    }

    private boolean continues(String topic, SourceSettings theirs) {
        String obstacle = choice.whyNotContinued(topic, theirs.all());
        if (!obstacle.isEmpty()) {
            found.notes.problem(obstacle);
            return false;
        }
        copied.add(topic);
        found.newTopic(topic, "make topic " + topic + " read-only, and copy the records that it lacks");
        return true;
    }

    private void alter(TopicChoice.Offer topic, Map<String, String> settings) {
        if (local.outline(topic.name()).partitions() < topic.partitions()) {
            found.change("grow topic " + topic.name() + " to " + topic.partitions() + " partitions");
        }
        settings.forEach((key, value) -> found.change(
                (value == null ? "remove " + key + " from" : "set " + key + '=' + value + " on") + " topic "
                        + topic.name()));
    }

    private void findHidden(List<String> listed) {
        var hidden = new HiddenTopics(mirror, choice, found.notes);
        List<Integer> brokers = source.nodes().metadata().brokers().stream()
                .map(MetadataResponse.Broker::nodeId).toList();
        var directories = source.logDirs().describe(brokers).await();
        for (int each : brokers) {
            try {
                hidden.add(directories.get(each));
            } catch (Refused | Unreachable _) {
                hidden.unanswered();
            }
        }
        List<String> suspects = hidden.suspects(listed);
        if (!suspects.isEmpty()) hidden.note(source.topics().withBrokers(suspects));
    }

    private void schemas(RemoteRegistry registry) {
        String remedy = "add --schemas-from, and put the registry's login into the source's properties file";
        boolean brokersCompare = mirror.registry() != null && mirror.phase().copies();
        try {
            if (registry != null) importFrom(registry);
            else if (!brokersCompare) found.notCompared("the schemas", remedy);
        } catch (RegistryError e) {
            boolean lacksLogin = e.code() == RegistryError.NOT_LOGGED_IN && !registry.hasUser();
            if (e.code() == RegistryError.NOT_PERMITTED) found.notes.problem("schemas: " + e.getMessage());
            else if (!lacksLogin) throw e;
            else if (!brokersCompare) found.notCompared("the schemas", remedy);
        }
    }

    private void importFrom(RemoteRegistry registry) {
        List<String> schemas = SchemaImport.missing(
                registry, new SchemaStore(() -> target), AccessScope.of(mirror, local, coming(), List.of())::follows);
        if (mirror.registry() == null) {
            schemas.forEach(found.notes::leftOut);
            return;
        }
        if (!schemas.isEmpty() && local.outline(SchemaStore.TOPIC) == null) {
            found.change("create topic " + SchemaStore.TOPIC + " for the registry");
        }
        for (String each : schemas) found.change("import " + each, each);
    }
}
