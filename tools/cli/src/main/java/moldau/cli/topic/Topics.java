package moldau.cli.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.MetadataResponse;

/// `moldau topics`: all topics, how many partitions, replicas and records they have.
public final class Topics {
    private Topics() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau topics [--all] [-o json|name]")
                .flag("-a,--all", "include internal topics")
                .choice("-o,--output", "json|name", "print one line of JSON for each entry, or only the names"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> list(terminal, given, cluster));
    }

    private static int list(Terminal terminal, Arguments given, ClusterClients cluster) {
        var topics = new ArrayList<MetadataResponse.Topic>();
        for (MetadataResponse.Topic each : cluster.admin().topics().list()) {
            if (given.has("--all") || !each.isInternal()) topics.add(each);
        }
        String output = given.get("-o", "");
        if (output.equals("name")) {
            for (MetadataResponse.Topic each : topics) terminal.out().println(each.name());
            return Exit.OK;
        }
        Map<String, Long> records = records(cluster, topics);
        if (output.equals("json")) {
            for (MetadataResponse.Topic each : topics) {
                terminal.out().println(new JsonObject().with("name", each.name())
                        .with("partitions", each.partitions().size()).with("replicas", replicas(each))
                        .with("records", records.get(each.name())).with("id", each.topicId().toString()));
            }
            return Exit.OK;
        }
        if (topics.isEmpty()) {
            if (terminal.outIsPerson()) terminal.out().println("no topics; create one with moldau topic create NAME");
            return Exit.OK;
        }
        var table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "RECORDS");
        for (MetadataResponse.Topic each : topics) {
            table.row(each.name(), each.partitions().size(), replicas(each), records.get(each.name()));
        }
        table.print(terminal.out());
        return Exit.OK;
    }

    static int replicas(MetadataResponse.Topic topic) {
        return topic.partitions().isEmpty() ? 0 : topic.partitions().getFirst().replicaNodes().size();
    }

    /// Offsets in use: compaction and transactions leave some without a record.
    private static Map<String, Long> records(ClusterClients cluster, List<MetadataResponse.Topic> topics) {
        Map<String, Long> counts = new TreeMap<>();
        var led = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic topic : topics) {
            counts.put(topic.name(), 0L);
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() >= 0) led.add(new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        ClusterAdmin admin = cluster.admin();
        admin.offsets().at(led, AdminOffsets.LATEST).forEach((at, end) -> counts.merge(at.topic(), end, Long::sum));
        admin.offsets().at(led, AdminOffsets.EARLIEST)
                .forEach((at, start) -> counts.merge(at.topic(), -start, Long::sum));
        return counts;
    }
}
