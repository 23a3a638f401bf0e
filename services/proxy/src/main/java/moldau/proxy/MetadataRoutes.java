package moldau.proxy;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.json.PlainJson;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.MetadataResponse;

/// The requests that describe brokers, topics and partitions.
final class MetadataRoutes {
    private MetadataRoutes() {}

    static void brokers(ProxyCall call) throws IOException {
        call.reply(Map.of("brokers",
                call.caller().admin().nodes().describe().brokers().stream().map(each -> each.brokerId()).toList()));
    }

    /// Generated clients refuse a cluster without its links, although the routes behind them are not served.
    static void clusters(ProxyCall call, String path, String clusterId) throws IOException {
        String self = call.origin() + path + "/" + clusterId;
        Map<String, Object> cluster = PlainJson.object("kind", "KafkaCluster", "metadata",
                PlainJson.object("self", self, "resource_name", "crn:///kafka=" + clusterId), "cluster_id", clusterId);
        for (String each : List.of("acls", "brokers", "broker-configs", "consumer-groups", "topics")) {
            cluster.put(each.replace('-', '_'), Map.of("related", self + "/" + each));
        }
        cluster.put("partition_reassignments", Map.of("related", self + "/topics/-/partitions/-/reassignment"));
        Map<String, Object> page = PlainJson.object("self", call.origin() + path);
        page.put("next", null);
        call.reply(PlainJson.object("kind", "KafkaClusterList", "metadata", page, "data", List.of(cluster)));
    }

    static void topics(ProxyCall call) throws IOException {
        call.reply(topicNames(call));
    }

    static List<String> topicNames(ProxyCall call) {
        return call.caller().admin().topics().list().stream().filter(each -> !each.isInternal())
                .map(MetadataResponse.Topic::name).toList();
    }

    static void describeTopic(ProxyCall call) throws IOException {
        List<Object> partitions = partitions(call);
        Map<String, String> configs = new TreeMap<>();
        try {
            for (var each : call.caller().admin().configs().of(AdminConfigs.TOPIC, call.topic(), null)) {
                configs.put(each.name(), each.value());
            }
        } catch (Refused e) {
            // A caller without DescribeConfigs still sees the partitions.
            if (e.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw e;
            configs = null;
        }
        call.reply(PlainJson.object("name", call.topic(), "configs", configs, "partitions", partitions));
    }

    static void describePartitions(ProxyCall call) throws IOException {
        call.reply(partitions(call));
    }

    static void describePartition(ProxyCall call) throws IOException {
        call.reply(json(partition(call, call.partition())));
    }

    static void offsets(ProxyCall call) throws IOException {
        var partition = new TopicPartition(call.topic(), partition(call, call.partition()).partitionIndex());
        ClusterAdmin admin = call.caller().admin();
        call.reply(PlainJson.object(
                "beginning_offset", admin.offsets().at(List.of(partition), AdminOffsets.EARLIEST).get(partition),
                "end_offset", admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition)));
    }

    static MetadataResponse.Topic topic(ProxyCall call) {
        return topic(call, call.topic());
    }

    static MetadataResponse.Topic topic(ProxyCall call, String name) {
        MetadataResponse.Topic topic = call.caller().admin().topics().find(name);
        if (topic != null) return topic;
        throw noTopic(name);
    }

    /// As [#topic(ProxyCall)], for a caller who wants to read it. Brokers enforce the ACL anyway. Checking it first
    /// lets an event stream fail with status 403 before it has begun, and withholds records that were fetched ahead.
    static MetadataResponse.Topic readableTopic(ProxyCall call) {
        String name = call.topic();
        var topic = call.caller().admin().topics().metadataRequest(List.of(name), true).await().topics().getFirst();
        if (topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION) throw noTopic(name);
        Refused.check(topic.errorCode(), "topic " + name, null);
        int operations = topic.topicAuthorizedOperations();
        if (operations < 0 || (operations & 1 << AclOperation.READ.code()) != 0) return topic;
        throw new ProxyError(ProxyError.FORBIDDEN, "you need the Read permission on the topic " + name);
    }

    private static ProxyError noTopic(String name) {
        return new ProxyError(ProxyError.NO_TOPIC, "the topic " + name + " does not exist");
    }

    static MetadataResponse.Partition partition(ProxyCall call, int index) {
        for (var each : topic(call).partitions()) if (each.partitionIndex() == index) return each;
        throw noPartition(call, index);
    }

    static ProxyError noPartition(ProxyCall call, int index) {
        return new ProxyError(ProxyError.NO_PARTITION, "the topic " + call.topic() + " has no partition " + index);
    }

    private static List<Object> partitions(ProxyCall call) {
        return topic(call).partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponse.Partition::partitionIndex))
                .map(MetadataRoutes::json).toList();
    }

    private static Object json(MetadataResponse.Partition partition) {
        return PlainJson.object("partition", partition.partitionIndex(), "leader", partition.leaderId(),
                "replicas", partition.replicaNodes().stream().map(id -> PlainJson.object("broker", id,
                        "leader", id == partition.leaderId(), "in_sync", partition.isrNodes().contains(id))).toList());
    }
}
