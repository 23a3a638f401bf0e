package moldau.cli.kafka;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.PlanValues;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.kafka.tool.ToolFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.records.json.JsonLimits;
import moldau.wire.Errors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// `kafka-delete-records.sh`: deletes the records before given offsets.
///
/// ```json
/// {"version":1,"partitions":[{"topic":"clicks","partition":0,"offset":42}]}
/// ```
final class KafkaDeleteRecords {
    private KafkaDeleteRecords() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, Tool.grammar("kafka-delete-records.sh --offset-json-file file")
                .value("--offset-json-file", "file",
                        "REQUIRED: a JSON file with the partitions and the first offsets to keep"), words);
        if (given == null) return Exit.OK;
        if (!given.has("--offset-json-file")) {
            throw given.grammar().misused("Missing required argument \"[offset-json-file]\"");
        }
        Map<TopicPartition, Long> before = file(given.get("--offset-json-file", ""));
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            terminal.out().println("Executing records delete operation");
            checkExistence(cluster.admin(), before.keySet());
            var done = cluster.admin().offsets().deleteRecords(before).await();
            terminal.out().println("Records delete operation completed:");
            for (TopicPartition each : new TreeSet<>(before.keySet())) {
                terminal.out().println("partition: " + each + "\t" + outcome(done, each));
            }
            // Apache Kafka's tool ends with 0 whatever a leader answers, but here no leader has seen the request.
            boolean isUnled = done.failures().values().stream()
                    .anyMatch(why -> why instanceof Refused it && it.code() == Errors.LEADER_NOT_AVAILABLE);
            return isUnled ? Exit.FAILED : Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", e.getMessage());
        }
    }

    private static Map<TopicPartition, Long> file(String file) {
        try {
            return read(ToolFile.read(file));
        } catch (JacksonException e) {
            throw Failure.of(Exit.FAILED, "", file + " is not the JSON expected: " + e.getOriginalMessage());
        }
    }

    /// One partition of the file. All of it must be there: what is missing must not be that of the row before.
    private static final class Row {
        String topic;
        Integer partition;
        Long offset;

        void into(Map<TopicPartition, Long> before) {
            if (topic == null || partition == null || offset == null || topic.isEmpty() || partition < 0) {
                throw Failure.usage("Offset json file has a row without "
                        + (topic == null || topic.isEmpty() ? "topic" : partition == null || partition < 0
                                ? "partition" : "offset"));
            }
            if (before.put(new TopicPartition(topic, partition), offset) == null) return;
            throw Failure.usage("Offset json file contains duplicate topic partitions: " + topic + "-" + partition);
        }
    }

    /// @throws JacksonException if it is not JSON
    /// @throws Failure if a partition is named twice, or not at all, or there are no partitions
    static Map<TopicPartition, Long> read(byte[] text) {
        Map<TopicPartition, Long> before = new TreeMap<>();
        try (JsonParser json = JsonLimits.factory().build().createParser(ObjectReadContext.empty(), text)) {
            int depth = 0;
            boolean hasPartitions = false;
            var row = new Row();
            for (JsonToken token; (token = json.nextToken()) != null; ) {
                if (token == JsonToken.START_OBJECT && ++depth == 2) row = new Row();
                if (token == JsonToken.END_OBJECT && depth-- == 2) row.into(before);
                if (token != JsonToken.PROPERTY_NAME) continue;
                String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "topic" -> row.topic = json.getString();
                    case "partition" -> row.partition = PlanValues.integer(json);
                    case "offset" -> row.offset = PlanValues.offset(json);
                    case "version" -> {
                        if (json.getIntValue() != 1) {
                            throw Failure.usage("Not supported version field value " + json.getIntValue());
                        }
                    }
                    case "partitions" -> {
                        hasPartitions = true;
                        depth += json.currentToken() == JsonToken.START_OBJECT ? 1 : 0;
                    }
                    default -> PlanValues.skip(json, name, "version", "partitions", "topic", "partition", "offset");
                }
            }
            if (!hasPartitions) throw Failure.usage("Missing partitions field");
        }
        return before;
    }

    /// A file with a misspelt topic or a wrong partition deletes nothing.
    private static void checkExistence(ClusterAdmin admin, Set<TopicPartition> partitions) {
        var existing = Set.copyOf(admin.topics().allPartitions(partitions.stream().map(it -> it.topic()).toList()));
        for (TopicPartition each : partitions) {
            if (!existing.contains(each)) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, each.toString(), null);
        }
    }

    private static String outcome(KeyedResults<TopicPartition, Long> done, TopicPartition partition) {
        try {
            return "low_watermark: " + done.get(partition);
        } catch (Refused refused) {
            return "error: " + refused.words();
        }
    }
}
