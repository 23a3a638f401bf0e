package moldau.cli.race.generator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Uuid;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.MetadataResponse;

/// A broker, and the partitions of a topic that it leads. The generator does not follow a change of leader: a run with
/// one would measure the failover, so it fails.
record TopicLeader(Endpoint endpoint, Map<Api, ApiVersionsResponse.ApiVersion> versions, String topic, Uuid topicId,
        List<Integer> partitions) {
    static List<TopicLeader> of(ClusterAdmin admin, String name) throws IOException {
        MetadataResponse.Topic topic = admin.topics().find(name);
        if (topic == null) throw new IOException("the topic " + name + " does not exist");
        var led = new TreeMap<Integer, List<Integer>>();
        for (var each : topic.partitions()) {
            if (each.leaderId() < 0) throw new IOException(name + "-" + each.partitionIndex() + " has no leader");
            led.computeIfAbsent(each.leaderId(), _ -> new ArrayList<>()).add(each.partitionIndex());
        }
        return led.entrySet().stream().map(each -> {
            Endpoint endpoint = admin.links().broker(each.getKey());
            var versions = admin.nodes().apiVersions(List.of(endpoint)).get(endpoint);
            return new TopicLeader(endpoint, versions, name, topic.topicId(), each.getValue());
        }).toList();
    }

    /// Returns the highest API version that both the broker and the generator support.
    short version(Api api, int oursMax) {
        return (short) Math.min(oursMax, versions.get(api).maxVersion());
    }
}
