package moldau.cli.apply;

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
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import moldau.backup.Inventory;
import moldau.backup.Manifest;
import moldau.client.Admin;
import moldau.registry.json.PlainJson;
import moldau.state.cluster.TopicNames;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.MetadataResponse;

/// The section `topics`.
final class TopicSection implements FileSection {
    private static final String PARTITIONS = "partitions";
    private static final String REPLICAS = "replicas";
    /// Marks an omitted partition count or replication factor. A new topic then gets the cluster's default, and an
    /// existing topic keeps its value.
    private static final int UNSTATED = -1;
    private static final int TOPICS_PER_REQUEST = 500;
    /// Moldau creates these itself, with the settings that they need.
    private static final Pattern INTERNAL = Pattern.compile("_schemas|_replays"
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
    }

    @Override
    public List<PlannedChange> plan(TargetCluster cluster, boolean prunes) {
        Admin admin = cluster.admin();
        Map<String, Existing> existing = read(admin, name -> prunes || topics.containsKey(name));
        Set<String> spared = prunes ? SparedTopics.among(existing.keySet(), admin) : Set.of();
        var plan = new ArrayList<PlannedChange>();
        topics.forEach((name, wanted) -> {
            if (existing.remove(name) instanceof Existing now) {
                checkReplicas(wanted, now);
                wanted.settings.plan(admin, now.topic.configs()).ifPresent(plan::add);
                growth(admin, wanted, now).ifPresent(plan::add);
            } else {
                plan.add(creation(admin, wanted));
            }
        });
        existing.forEach((name, now) -> {
            assert prunes : name;
            if (now.isMirrored) return;
            if (spared.contains(name)) {
                cluster.warnings().accept("topic " + name + " is not pruned, because a program seems to keep its state"
                        + " there; moldau topic delete removes it");
                return;
            }
            plan.add(PlannedChange.of(section, List.of("- topic " + name), () -> admin.deleteTopic(name))
                    .losing("topic " + name + " is not listed, and is deleted with all records"));
        });
        return plan;
    }

    private static PlannedChange creation(Admin admin, Declared wanted) {
        var topic = new Admin.NewTopic(wanted.at.name(), wanted.partitions, (short) wanted.replicas,
                wanted.settings.ofNew());
        var details = new StringJoiner(", ", ": ", "").setEmptyValue("");
        if (wanted.partitions != UNSTATED) details.add(PARTITIONS + " " + wanted.partitions);
        if (wanted.replicas != UNSTATED) details.add(REPLICAS + " " + wanted.replicas);
        topic.configs().forEach((key, value) -> details.add(key + " " + value));
        return PlannedChange.validated(wanted.at, List.of("+ topic " + topic.name() + details),
                validateOnly -> admin.createTopic(topic, validateOnly));
    }

    private static void checkReplicas(Declared wanted, Existing now) {
        if (wanted.replicas == UNSTATED || wanted.replicas == now.topic.replicas()) return;
        throw wanted.at.get(REPLICAS).problem("topic " + now.topic.name() + " has a replication factor of "
                + now.topic.replicas() + "; change it with kafka-reassign-partitions.sh, which can throttle the copy");
    }

    private static Optional<PlannedChange> growth(Admin admin, Declared wanted, Existing now) {
        if (wanted.partitions == UNSTATED || wanted.partitions == now.partitions) return Optional.empty();
        String name = now.topic.name();
        YamlValue at = wanted.at.get(PARTITIONS);
        if (wanted.partitions < now.partitions) {
            throw at.problem("topic " + name + " has " + now.partitions + " partitions, and none can be removed");
        }
        String line = "~ topic " + name + ": partitions " + now.partitions + " -> " + wanted.partitions
                + " (keys move to other partitions)";
        return Optional.of(PlannedChange.validated(at, List.of(line),
                validateOnly -> admin.createPartitions(name, wanted.partitions, null, validateOnly)));
    }

    private static Map<String, Existing> read(Admin admin, Predicate<String> isWanted) {
        var found = new TreeMap<String, Existing>();
        Stream<MetadataResponse.Topic> listed = admin.topics().stream().filter(each ->
                isWanted.test(each.name()) && !each.isInternal() && !INTERNAL.matcher(each.name()).matches());
        for (var some : listed.gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).toList()) {
            var described = admin.configs(Admin.TOPIC, some.stream().map(MetadataResponse.Topic::name).toList());
            for (MetadataResponse.Topic each : some) {
                // The batched call omits topics that it cannot describe. Describing such a topic alone throws the
                // error.
                var configs = described.computeIfAbsent(each.name(), name -> admin.configs(Admin.TOPIC, name, null));
                found.put(each.name(), new Existing(Inventory.topic(each, configs), each.partitions().size(),
                        !CarriedSettings.values(configs).getOrDefault("moldau.mirror", "").isEmpty()));
            }
        }
        return found;
    }

    static Object export(TargetCluster cluster) {
        var exported = new TreeMap<String, Object>();
        var inherited = new TreeSet<String>();
        read(cluster.admin(), _ -> true).forEach((name, it) -> {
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
