package moldau.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.backup.Inventory;
import moldau.backup.Manifest;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminTopics;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.json.PlainJson;
import moldau.replay.ReplayRequest;
import moldau.state.cluster.TopicNames;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.MetadataResponse;

/// The section `topics`.
final class TopicSection implements FileSection {
    private static final String PARTITIONS = "partitions";
    private static final String REPLICAS = "replicas";
    /// Marks an omitted partition count or replication factor. A new topic then gets the cluster's default, and an
    /// existing topic keeps its value.
    private static final int UNSTATED = -1;
    private static final String MIN_ISR = "min.insync.replicas";
    /// Stands for `num.partitions` in the size of a request, if the user may not read that setting.
    private static final String PARTITIONS_ASSUMED = "100";
    /// Moldau creates these itself, with the settings that they need.
    private static final Pattern INTERNAL = Pattern.compile("_schemas"
            + "|__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata|cluster_metadata)");

    private record Declared(YamlValue at, int partitions, int replicas, WantedSettings settings) {}

    private record Existing(Manifest.Topic topic, int partitions, boolean isMirrored) {}

    private final YamlValue section;
    private final Map<String, Declared> topics = new LinkedHashMap<>();

    TopicSection(YamlValue section) {
        this.section = section;
        var byMetricName = new HashMap<String, String>();
        section.entries().forEach((name, at) -> {
            if (TopicNames.check(name) instanceof String complaint) throw at.problem(complaint);
            if (INTERNAL.matcher(name).matches()) throw at.problem(name + " is an internal topic of the cluster");
            if (byMetricName.put(name.replace('.', '_'), name) instanceof String other) {
                throw at.problem("a cluster cannot have both " + other + " and " + name + ", as '.' and '_' collide");
            }
            at.withKeys(List.of(PARTITIONS, REPLICAS, WantedSettings.KEY));
            topics.put(name, new Declared(at,
                    at.find(PARTITIONS).map(it -> it.integer(1, Integer.MAX_VALUE)).orElse(UNSTATED),
                    at.find(REPLICAS).map(it -> it.integer(1, Short.MAX_VALUE)).orElse(UNSTATED),
                    new WantedSettings(SettingsOwner.TOPIC, at)));
        });
        if (topics.get(ReplayRequest.DEFAULT_JOURNAL) instanceof Declared journal
                && !journal.settings.value("cleanup.policy").equals("compact")) {
            throw journal.at.problem("the journal of replays needs 'cleanup.policy: compact'");
        }
    }

    Set<String> names() {
        return topics.keySet();
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        topics.forEach((name, it) -> Ownership.check(owned.hasName(name), it.at, "topic " + name));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        Map<String, Existing> existing =
                read(cluster, topics.keySet(), name -> draft.prunes && draft.owned.hasName(name));
        var bulk = cluster.admin().topics();
        var changes = new SettingsChanges(cluster.admin(), SettingsOwner.TOPIC, topics.keySet().stream()
                .filter(name -> existing.get(name) instanceof Existing now
                        && topics.get(name).settings.differsFrom(now.topic.configs())).toList());
        var growths = new ChangeBatch<String, AdminTopics.Growth, Void>(bulk::createPartitions);
        // Half of the limit leaves room for a controller whose defaults are not the broker's.
        var creations = new ChangeBatch<String, CreateTopicsRequest.Topic, CreateTopicsResponse.Topic>(
                (rows, validateOnly) -> bulk.create(rows, validateOnly)
                        .limitedTo(BulkCall.RECORDS_MAX / 2, name -> recordCount(draft, rows.get(name))));
        var plan = new ArrayList<PlannedChange>();
        topics.forEach((name, wanted) -> {
            if (existing.remove(name) instanceof Existing now) {
                checkReplicas(wanted, now);
                settings(draft, wanted, now, changes).ifPresent(plan::add);
                growth(wanted, now, growths).ifPresent(plan::add);
            } else {
                plan.add(creation(draft, wanted, creations));
            }
        });
        existing.values().removeIf(Existing::isMirrored);
        if (!existing.isEmpty()) plan.addAll(deletions(draft, existing.keySet()));
        return plan;
    }

    private List<PlannedChange> deletions(PlanDraft draft, Set<String> unlisted) {
        ClusterAdmin admin = draft.cluster.admin();
        ChangeBatch<String, String, Void> batch =
                ChangeBatch.unvalidated(names -> admin.topics().delete(names.keySet()), _ -> true);
        SparedTopics spared = SparedTopics.of(admin);
        var plan = new ArrayList<PlannedChange>();
        for (String name : unlisted) {
            assert draft.prunes && draft.owned.hasName(name) : name;
            if (spared.contains(name)) {
                draft.warn("topic " + name + " is not pruned, because a program seems to keep its state there;"
                        + " moldau topic delete removes it");
                continue;
            }
            draft.deletedTopics.add(name);
            plan.add(batch.add(section, List.of("- topic " + name), name, name)
                    .losing("topic " + name + " is not listed, and is deleted with all records"));
        }
        return plan;
    }

    private static Optional<PlannedChange> settings(
            PlanDraft draft, Declared wanted, Existing now, SettingsChanges changes) {
        // A file that only names a topic needs it to exist, and another file may give its settings. Without
        // `owns` it is the only file, and removing the last setting from it must reset that setting.
        if (wanted.at.entries().isEmpty() && draft.owned.isDeclared() && !draft.prunes) return Optional.empty();
        draft.topics.put(now.topic.name(), wanted.settings);
        warnOfFewReplicas(draft, wanted, now.topic.replicas());
        Optional<PlannedChange> change = wanted.settings.plan(draft.cluster, now.topic.configs(), changes);
        if (change.isPresent() && wanted.at.find(WantedSettings.KEY).isEmpty() && !draft.prunes) {
            draft.warn("topic " + now.topic.name() + " loses its settings, because its entry has none; in a file"
                    + " with the section owns, an entry with only the name keeps them");
        }
        return change;
    }

    private static void warnOfFewReplicas(PlanDraft draft, Declared wanted, int replicas) {
        String minimum = wanted.settings.value(MIN_ISR);
        if (minimum.isEmpty()) minimum = draft.brokerSettings().getOrDefault(MIN_ISR, "1");
        if (replicas < 1 || Integer.parseInt(minimum) <= replicas) return;
        draft.warn("topic " + wanted.at.name() + " has a replication factor of " + replicas + ", so " + MIN_ISR
                + " of " + minimum + " cannot be met; older brokers then reject all writes with acks=all");
    }

    /// Returns how many records the controller writes for a new topic.
    private static int recordCount(PlanDraft draft, CreateTopicsRequest.Topic topic) {
        int partitions = topic.numPartitions() != UNSTATED ? topic.numPartitions()
                : Integer.parseInt(draft.brokerSettings().getOrDefault("num.partitions", PARTITIONS_ASSUMED).strip());
        return 1 + topic.configs().size() + Math.min(partitions, BulkCall.RECORDS_MAX);
    }

    private static PlannedChange creation(PlanDraft draft, Declared wanted,
            ChangeBatch<String, CreateTopicsRequest.Topic, CreateTopicsResponse.Topic> batch) {
        draft.topics.put(wanted.at.name(), wanted.settings);
        var topic = new TopicSpec(wanted.at.name(), wanted.partitions, (short) wanted.replicas,
                wanted.settings.ofNew(draft));
        var details = new StringJoiner(", ", ": ", "").setEmptyValue("");
        if (wanted.partitions != UNSTATED) details.add(PARTITIONS + " " + wanted.partitions);
        if (wanted.replicas != UNSTATED) details.add(REPLICAS + " " + wanted.replicas);
        topic.configs().forEach((key, value) -> details.add(key + " " + value));
        return batch.add(wanted.at, List.of("+ topic " + topic.name() + details), topic.name(), topic.row())
                .checkedBy(() -> warnOfFewReplicas(draft, wanted,
                        Math.max(batch.validated(topic.name()).replicationFactor(), wanted.replicas)));
    }

    private static void checkReplicas(Declared wanted, Existing now) {
        if (wanted.replicas == UNSTATED || wanted.replicas == now.topic.replicas()) return;
        throw wanted.at.get(REPLICAS).problem("topic " + now.topic.name() + " has a replication factor of "
                + now.topic.replicas() + "; change it with kafka-reassign-partitions.sh, which can throttle the copy");
    }

    private static Optional<PlannedChange> growth(
            Declared wanted, Existing now, ChangeBatch<String, AdminTopics.Growth, Void> batch) {
        if (wanted.partitions == UNSTATED || wanted.partitions == now.partitions) return Optional.empty();
        String name = now.topic.name();
        YamlValue at = wanted.at.get(PARTITIONS);
        if (wanted.partitions < now.partitions) {
            throw at.problem("topic " + name + " has " + now.partitions + " partitions, and none can be removed");
        }
        String line = "~ topic " + name + ": partitions " + now.partitions + " -> " + wanted.partitions
                + " (keys move to other partitions)";
        return Optional.of(batch.add(at, List.of(line), name, new AdminTopics.Growth(wanted.partitions, null)));
    }

    /// Reads the `needed` topics, and those of the others that the user may describe.
    private static Map<String, Existing> read(TargetCluster cluster, Set<String> needed, Predicate<String> others) {
        ClusterAdmin admin = cluster.admin();
        var found = new TreeMap<String, Existing>();
        Stream<MetadataResponse.Topic> listed = admin.topics().list().stream()
                .filter(each -> needed.contains(each.name())
                || others.test(each.name()) && !each.isInternal() && !INTERNAL.matcher(each.name()).matches()
                        && !each.name().equals(ReplayRequest.DEFAULT_JOURNAL));
        var byName = new TreeMap<String, MetadataResponse.Topic>();
        listed.forEach(each -> byName.put(each.name(), each));
        var described = admin.configs().describe(byName.keySet(),
                name -> new AdminConfigs.Resource(AdminConfigs.TOPIC, name),
                new AdminConfigs.Detail(null, false, false))
                .map((name, configs) -> new Existing(Inventory.topic(byName.get(name), configs),
                        byName.get(name).partitions().size(), SparedTopics.isMirrored(configs))).await();
        for (String name : byName.keySet()) {
            Optional<Existing> topic = needed.contains(name) ? Optional.of(described.get(name))
                    : cluster.unlessDenied("topic " + name + " is left out", () -> described.get(name));
            topic.ifPresent(it -> found.put(name, it));
        }
        return found;
    }

    static Object export(TargetCluster cluster) {
        var exported = new TreeMap<String, Object>();
        var inherited = new TreeSet<String>();
        read(cluster, Set.of(), _ -> true).forEach((name, it) -> {
            exported.put(name, PlainJson.object(PARTITIONS, it.partitions, REPLICAS, it.topic.replicas(),
                    WantedSettings.KEY, SettingsOwner.TOPIC.export(it.topic.configs())));
            it.topic.inherited().forEach((key, value) -> {
                if (!value.equals(SettingsOwner.TOPIC.builtIn(key))) inherited.add(key + "=" + value);
            });
        });
        if (!inherited.isEmpty()) {
            cluster.warnings().accept("the file does not hold what topics inherit from these brokers: "
                    + String.join(", ", inherited));
        }
        return exported;
    }
}
