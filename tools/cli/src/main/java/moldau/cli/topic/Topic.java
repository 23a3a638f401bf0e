package moldau.cli.topic;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.Amounts;
import moldau.base.Spelling;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// `moldau topic VERB NAME`; what reads and writes events has classes of its own.
public final class Topic {
    private static final byte OWN_CONFIG = 1;

    private Topic() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "create" -> create(terminal, rest);
            case "describe" -> describe(terminal, rest);
            case "alter" -> alter(terminal, rest);
            case "trim" -> TopicTrim.run(terminal, rest);
            case "delete" -> delete(terminal, rest);
            case "undelete" -> TopicUndelete.run(terminal, rest);
            // As others spell what we have as commands of their own.
            case "list", "ls" -> Topics.run(terminal, rest);
            case "produce" -> Produce.run(terminal, rest);
            case "consume" -> Consume.run(terminal, rest);
            default -> throw CommandNames.unknownVerb("topic", verb, "list", "produce", "consume");
        };
    }

    private static Grammar settings(Grammar grammar) {
        return grammar
                .value("-p,--partitions", "count", "the number of partitions")
                .flag("--compact", "keep the latest record of each key (cleanup.policy=compact)")
                .value("--retention", "7d", "how long to keep records, or 'forever' (retention.ms)")
                .value("-c,--set,--config", "key=value", "a topic setting; can be repeated");
    }

    private static Map<String, String> configs(Arguments given) {
        Map<String, String> configs = new LinkedHashMap<>();
        if (given.has("--compact")) configs.put("cleanup.policy", "compact");
        if (given.has("--retention")) {
            String retention = given.get("--retention", "");
            configs.put("retention.ms", retention.equals("forever") ? "-1"
                    : Long.toString(given.durationMs("--retention")));
        }
        given.pairs("--config").forEach((key, value) -> {
            String other = configs.put(key, value);
            if (other == null || other.equals(value)) return;
            throw given.grammar().misused("-c sets " + key + "=" + value + ", but " + (key.equals("retention.ms")
                    ? "--retention" : "--compact") + " sets " + other);
        });
        return configs;
    }

    private static int create(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, settings(Session.grammar(
                "moldau topic create NAME... [-p 3] [-r 1] [--retention 7d] [--compact] [-c key=value]"))
                .value("-r,--replicas", "count", "the replication factor")
                .flag("--if-not-exists", "leave a topic that already exists as it is, and do not fail")
                .flag("--dry-run", "validate the request, and create nothing"), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) throw given.grammar().misused("a topic name is required");
        return Session.run(terminal, given, null, cluster -> {
            for (String name : given.words()) {
                create(terminal.out(), cluster, given, name);
            }
            return Exit.OK;
        });
    }

    private static void create(PrintStream out, ClusterClients cluster, Arguments given, String name) {
        var wanted = new TopicSpec(name, given.integer("--partitions", -1),
                given.small("--replicas", -1), configs(given));
        CreateTopicsResponse.Topic made;
        try {
            made = cluster.admin().topics().create(wanted, given.has("--dry-run"));
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_ALREADY_EXISTS || !given.has("--if-not-exists")) throw refused;
            cluster.awaitMade(name);
            out.println(name + " already exists with "
                    + Amounts.many(cluster.topic(name).partitions().size(), "partition")
                    + ", and was not changed");
            return;
        }
        // What is typed next may ask a node that has not heard of it yet.
        if (!given.has("--dry-run")) cluster.awaitMade(name);
        out.println((given.has("--dry-run") ? "would create " : "created ") + name + ": "
                + Amounts.many(made.numPartitions(), "partition") + ", "
                + Amounts.many(made.replicationFactor(), "replica"));
    }

    private static int describe(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau topic describe NAME [-o json]")
                .choice("-o,--output", "json", "print the result as one line of JSON"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a topic");
        return Session.run(terminal, given, name, cluster -> {
            describe(terminal.out(), cluster, name, given.get("-o", "").equals("json"));
            return Exit.OK;
        });
    }

    private static void describe(PrintStream out, ClusterClients cluster, String name, boolean isJson) {
        MetadataResponse.Topic topic = cluster.topic(name);
        ClusterAdmin admin = cluster.admin();
        var partitions = new ArrayList<TopicPartition>();
        for (MetadataResponse.Partition each : topic.partitions()) {
            partitions.add(new TopicPartition(name, each.partitionIndex()));
        }
        SortedMap<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        SortedMap<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        Map<String, String> configs = new TreeMap<>();
        Map<String, String> managed = new TreeMap<>();
        // Our own settings are told to those who ask for them by name.
        List<DescribeConfigsResponse.Config> durability =
                admin.configs().of(AdminConfigs.TOPIC, name, List.of("moldau.durability"));
        for (DescribeConfigsResponse.Config each
                : TopicState.setApart(admin.configs().of(AdminConfigs.TOPIC, name, null))) {
            if (TopicState.isApart(each)) managed.put(each.name(), each.value());
            if (each.configSource() == OWN_CONFIG) configs.put(each.name(), each.value());
        }
        TierBounds tier = TierBounds.of(admin, partitions, configs);
        var sorted = new ArrayList<>(topic.partitions());
        sorted.sort((a, b) -> Integer.compare(a.partitionIndex(), b.partitionIndex()));
        if (isJson) {
            JsonObject json = json(topic, sorted, configs, starts, ends, tier);
            if (!managed.isEmpty()) json.with("managed", managed);
            out.println(json);
            return;
        }
        out.println(name + ": " + Amounts.many(sorted.size(), "partition") + ", "
                + Amounts.many(Topics.replicas(topic), "replica")
                + (topic.topicId().isZero() ? "" : ", id " + topic.topicId()));
        if (!durability.isEmpty()) out.println("durability: " + durability.getFirst().value());
        configs.forEach((key, value) -> out.println("  " + key + "=" + value));
        managed.forEach((key, value) -> out.println("managed by Moldau: " + key + "=" + value));
        out.println();
        var table = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC", "START", "END");
        for (MetadataResponse.Partition each : sorted) {
            var at = new TopicPartition(name, each.partitionIndex());
            table.row(each.partitionIndex(), each.leaderId(), ids(each.replicaNodes()),
                    ids(each.isrNodes()), starts.get(at), ends.get(at));
        }
        table.print(out);
        if (tier != null) tier.print(out, starts, ends);
        HeldBack.print(out, admin, ends);
    }

    private static String ids(List<Integer> ids) {
        StringBuilder text = new StringBuilder();
        for (int each : ids) text.append(text.isEmpty() ? "" : ",").append(each);
        return text.toString();
    }

    private static JsonObject json(MetadataResponse.Topic topic, List<MetadataResponse.Partition> sorted,
            Map<String, String> configs, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends,
            TierBounds tier) {
        var partitions = new ArrayList<JsonObject>();
        for (MetadataResponse.Partition each : sorted) {
            var at = new TopicPartition(topic.name(), each.partitionIndex());
            JsonObject json = new JsonObject().with("partition", each.partitionIndex()).with("leader", each.leaderId())
                    .with("start", starts.get(at)).with("end", ends.get(at))
                    .with("replicas", each.replicaNodes()).with("inSync", each.isrNodes());
            if (tier != null) tier.put(json, at);
            partitions.add(json);
        }
        return new JsonObject().with("name", topic.name()).with("id", topic.topicId().toString())
                .with("configs", configs).with("partitions", partitions);
    }

    private static int alter(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, settings(Session.grammar(
                "moldau topic alter NAME [-p 6] [--retention 7d] [-c key=value] [--unset key]"))
                .value("--unset", "key", "reset this setting to its default"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a topic");
        Map<String, String> configs = configs(given);
        if (configs.isEmpty() && !given.has("--unset") && !given.has("--partitions")) {
            throw given.grammar().misused("give at least one option that changes the topic");
        }
        for (String key : given.all("--unset")) {
            if (configs.containsKey(key)) throw given.grammar().misused(key + " is both set and unset");
        }
        return Session.run(terminal, given, name, cluster -> {
            cluster.topic(name);
            ClusterAdmin admin = cluster.admin();
            expectSettings(admin, name, given.all("--unset"));
            if (given.has("--partitions")) {
                admin.topics().createPartitions(name, given.integer("--partitions", 0), null);
                terminal.out().println(name + " has " + given.get("--partitions", "") + " partitions");
            }
            if (!configs.isEmpty() || given.has("--unset")) {
                var changes = new ArrayList<ConfigOp>();
                configs.forEach((key, value) -> changes.add(new ConfigOp(key, ConfigOp.SET, value)));
                for (String key : given.all("--unset")) {
                    changes.add(new ConfigOp(key, ConfigOp.DELETE, null));
                }
                admin.configs().alter(AdminConfigs.TOPIC, name, changes);
                configs.forEach((key, value) -> terminal.out().println(name + ": " + key + "=" + value));
                for (String key : given.all("--unset")) terminal.out().println(name + ": " + key + " is the default");
            }
            return Exit.OK;
        });
    }

    /// A cluster takes it without a word that a setting is removed which there never was.
    private static void expectSettings(ClusterAdmin admin, String topic, List<String> keys) {
        if (keys.isEmpty()) return;
        var known = new ArrayList<String>();
        for (var each : admin.configs().of(AdminConfigs.TOPIC, topic, null)) known.add(each.name());
        // Some are told only to those who ask for them by name.
        for (var each : admin.configs().of(AdminConfigs.TOPIC, topic, keys)) known.add(each.name());
        for (String key : keys) {
            if (known.contains(key)) continue;
            Failure failure = Failure.usage("topics have no setting '" + key + "'");
            String nearest = Spelling.to(key, known);
            throw nearest.isEmpty() ? failure.hint("what is set", "moldau topic describe " + topic)
                    : failure.hint("did you mean", "--unset " + nearest);
        }
    }

    private static int delete(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau topic delete NAME... [--purge] [--yes]")
                .flag("--purge", "delete for good: keep nothing to undelete, also of earlier topics of this name")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) throw given.grammar().misused("a topic name is required");
        for (String name : given.words()) {
            int exit = Session.run(terminal, given, name, cluster -> {
                if (given.has("--purge")) return TopicUndelete.purge(terminal, given, cluster, name);
                MetadataResponse.Topic topic = cluster.topic(name);
                int partitions = topic.partitions().size();
                String plan = "This will delete " + name + " (" + Amounts.many(partitions,
                        "partition") + ") with all records.";
                if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
                cluster.admin().topics().delete(name);
                terminal.out().println("deleted " + name);
                TopicUndelete.tellIfKept(terminal, cluster, topic);
                return Exit.OK;
            });
            if (exit != Exit.OK) return exit;
        }
        return Exit.OK;
    }
}
