package moldau.trials.trips;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.net.Links;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;

/// Fills a cluster with a number of everything, and writes the files that the commands of [RoundTripsTest] read.
record ClusterContents(Path home, int count) {
    void fill(RelayedCluster cluster) throws Exception {
        writeFiles();
        CommandRun.succeeded(home, "apply", home.resolve("first.yaml").toString(), "-b", cluster.near);
        cluster.awaitMetadata();
        produce(cluster.near);
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", cluster.near))) {
            var everywhere = new TreeMap<TopicPartition, Long>();
            for (int i = 0; i < count; i++) {
                Map<TopicPartition, Long> start = Map.of(new TopicPartition("topic-" + i, 0), 0L);
                admin.groupOffsets().commit("group-" + i, start);
                assertEquals(Map.of(), admin.shareOffsets().alter("queue-" + i, start));
                joinAndLeave(admin, "app-" + i, "topic-" + i);
                admin.groupOffsets().commit("app-" + i, start);
                admin.transactions().fence("txn-" + i);
                everywhere.putAll(start);
                everywhere.put(new TopicPartition("wide", i), 0L);
            }
            for (String each : List.of("wide", "large", "huge")) admin.groupOffsets().commit(each, everywhere);
            assertEquals(Map.of(), admin.shareOffsets().alter("wide-queue", everywhere));
        }
    }

    private void produce(String brokers) throws Exception {
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", brokers), bytes, bytes)) {
            byte[] json = "{\"n\":1}".getBytes(StandardCharsets.UTF_8);
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>("topic-" + i, 0, null, json)).get();
                producer.send(new ProducerRecord<>("wide", i, null, json)).get();
                byte[] avro = ByteBuffer.allocate(6).put((byte) 0).putInt(i + 1).put((byte) 2).array();
                producer.send(new ProducerRecord<>("avro", 0, null, avro)).get();
            }
        }
    }

    /// Leaves an empty streams group that knows its topology.
    private static void joinAndLeave(ClusterAdmin admin, String group, String input) {
        var changelog = StreamsGroupHeartbeatRequest.TopicInfo.DEFAULT.withName(group + "-store-changelog");
        var subtopology = StreamsGroupHeartbeatRequest.Subtopology.DEFAULT.withSubtopologyId("0")
                .withSourceTopics(List.of(input)).withStateChangelogTopics(List.of(changelog));
        var member = StreamsGroupHeartbeatRequest.DEFAULT.withGroupId(group).withMemberId("member");
        var join = member.withRebalanceTimeoutMs(60_000).withProcessId("process").withActiveTasks(List.of())
                .withStandbyTasks(List.of()).withWarmupTasks(List.of())
                .withTopology(new StreamsGroupHeartbeatRequest.Topology(0, List.of(subtopology)));
        // This waits until the coordinator has loaded.
        admin.groupOffsets().committed(group);
        Links links = admin.links();
        for (var each : List.of(join, member.withMemberEpoch(-1))) {
            var answer = (StreamsGroupHeartbeatResponse) links.await(
                    links.ask(links.broker(new ClusterAdmin(links).groups().coordinator(group).id()), each));
            Refused.check(answer.errorCode(), group, answer.errorMessage());
        }
    }

    private void writeFiles() throws IOException {
        write("first.yaml", """
                topics:
                  wide: {partitions: COUNT}
                  avro: {}
                  topic-#: {}
                  app-#-store-changelog: {}
                  large-store#-changelog: {}
                  huge-store#-changelog: {}
                schemas:
                  subjects:
                    topic-#-value: {versions: [{schema: 'SCHEMA'}]}
                """.replace("SCHEMA", schema("R#")));
        String team = """
                owns: {prefixes: [team-], principals: ['User:team-*']}
                topics:
                  team-#: {partitions: %1$d, settings: {%2$s}}
                groups:
                  team-#: {settings: {errors.deadletterqueue.topic.name: dlq.%1$d.#}}
                users:
                  team-#: {password: {env: PASSWORD}, mechanisms: {%3$s: 4096}}
                quotas:
                  - {user: team-#, producer_byte_rate: %1$d000000}
                acls:
                  - {principal: team-#, allow: read, topic: team-#}
                """;
        write("new.yaml", team.formatted(1, "retention.ms: 1d", "SCRAM-SHA-256"));
        write("changed.yaml", team.formatted(2, "segment.ms: 1d", "SCRAM-SHA-512"));
        write("empty.yaml", team.lines().findFirst().orElseThrow()
                + "\ntopics: {}\ngroups: {}\nusers: {}\nquotas: []\nacls: []");
        write("schema.avsc", schema("R0"));
        write("schema.yaml", "schemas: {subjects: {one-value: {versions: [{schema: '" + schema("One") + "'}]}}}");
        write("topics.json", "{\"version\":1,\"topics\":[" + each("{\"topic\":\"topic-#\"}", ",") + "]}");
        String partitions = "{\"version\":1,\"partitions\":["
                + each("{\"topic\":\"topic-#\",\"partition\":0,%1$s}", ",") + "]}";
        write("moves.json", partitions.formatted("\"replicas\":[1]"));
        write("offsets.json", partitions.formatted("\"offset\":0"));
        write("offsets.csv", "group-#,topic-#,0,0");
    }

    private static String schema(String name) {
        return "{'type':'record','name':'%s','fields':[{'name':'n','type':'long'}]}".formatted(name).replace('\'', '"');
    }

    /// Writes a file in which each line with a `#` stands once for each number.
    private void write(String name, String text) throws IOException {
        Files.write(home.resolve(name), text.replace("COUNT", "" + count).lines()
                .map(line -> line.contains("#") ? each(line, "\n") : line).toList());
    }

    String each(String text, String separator) {
        return IntStream.range(0, count).mapToObj(i -> text.replace("#", "" + i))
                .collect(Collectors.joining(separator));
    }
}
