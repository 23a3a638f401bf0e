package moldau.backup;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import moldau.base.Endpoint;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Response;

/// Describes, creates and changes many topics or groups in few requests.
final class BulkAdmin {
    /// A controller takes 10,000 records in one step, which also has to hold the topics' settings.
    private static final int RECORDS_PER_REQUEST = 4_000;

    private final Admin admin;
    private final Links links;

    BulkAdmin(Admin admin) {
        this.admin = admin;
        this.links = admin.links();
    }

    /// Returns those of the topics that exist.
    Map<String, MetadataResponse.Topic> topics(Collection<String> names) {
        var found = new TreeMap<String, MetadataResponse.Topic>();
        for (MetadataResponse.Topic each : links.metadata(List.copyOf(names), false).topics()) {
            if (each.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
            Refused.check(each.errorCode(), "topic " + each.name(), null);
            found.put(each.name(), each);
        }
        return found;
    }

    /// @param keys null for all settings
    /// @throws Refused unless all can be described
    Map<String, List<Config>> configs(byte type, Collection<String> names, List<String> keys) {
        return configs(type, names, keys, BulkAdmin::fail);
    }

    Map<String, List<Config>> configs(
            byte type, Collection<String> names, List<String> keys, BiConsumer<String, Refused> refusals) {
        var found = new TreeMap<String, List<Config>>();
        for (List<String> some : Portions.of(names)) {
            var request = DescribeConfigsRequest.DEFAULT.withResources(
                    some.stream().map(each -> new DescribeConfigsRequest.Resource(type, each, keys)).toList());
            for (var each : links.askAny(request, DescribeConfigsResponse.class).results()) {
                String name = each.resourceName();
                if (each.errorCode() == Errors.NONE) found.put(name, each.configs());
                else refusals.accept(name, new Refused(each.errorCode(), name, each.errorMessage()));
            }
        }
        return found;
    }

    /// Returns each broker's own description of its settings, by its id.
    Map<Integer, List<Config>> brokerConfigs(List<String> keys) {
        var asked = new TreeMap<Integer, CompletableFuture<Response>>();
        for (MetadataResponse.Broker each : links.metadata(List.of(), false).brokers()) {
            var broker = new DescribeConfigsRequest.Resource(Admin.BROKER, Integer.toString(each.nodeId()), keys);
            asked.put(each.nodeId(), links.ask(new Endpoint(each.host(), each.port()),
                    DescribeConfigsRequest.DEFAULT.withResources(List.of(broker)).withIncludeSynonyms(true)));
        }
        var found = new TreeMap<Integer, List<Config>>();
        asked.forEach((id, answer) -> {
            var result = ((DescribeConfigsResponse) links.await(answer)).results().getFirst();
            Refused.check(result.errorCode(), result.resourceName(), result.errorMessage());
            found.put(id, result.configs());
        });
        return found;
    }

    /// @param settings by topic. A null value deletes the setting.
    /// @throws Refused for the first topic that is refused. Others may have been changed.
    void alterTopics(Map<String, Map<String, String>> settings, boolean validateOnly) {
        alter(Admin.TOPIC, settings, validateOnly, BulkAdmin::fail);
    }

    void alter(byte type, Map<String, Map<String, String>> settings, boolean validateOnly,
            BiConsumer<String, Refused> refusals) {
        for (var some : Portions.of(settings.entrySet(), each -> each.getValue().size(), RECORDS_PER_REQUEST)) {
            var request = IncrementalAlterConfigsRequest.DEFAULT.withValidateOnly(validateOnly)
                    .withResources(some.stream().map(each -> change(type, each.getKey(), each.getValue())).toList());
            for (var each : links.askAny(request, IncrementalAlterConfigsResponse.class).responses()) {
                if (each.errorCode() == Errors.NONE) continue;
                String name = each.resourceName();
                refusals.accept(name, new Refused(each.errorCode(), name, each.errorMessage()));
            }
        }
    }

    private static IncrementalAlterConfigsRequest.Resource change(byte type, String name, Map<String, String> wanted) {
        return new IncrementalAlterConfigsRequest.Resource(type, name, wanted.entrySet().stream()
                .map(it -> new IncrementalAlterConfigsRequest.Config(it.getKey(),
                        it.getValue() == null ? Admin.ConfigOp.DELETE : Admin.ConfigOp.SET, it.getValue())).toList());
    }

    /// @return the id of each topic
    /// @throws Refused for the first topic that is refused. Others may have been created.
    Map<String, Uuid> create(List<Admin.NewTopic> topics, boolean validateOnly) {
        var ids = new HashMap<String, Uuid>();
        for (var some : Portions.of(topics, each -> each.partitions() + each.configs().size(), RECORDS_PER_REQUEST)) {
            var request = CreateTopicsRequest.DEFAULT.withTopics(some.stream().map(BulkAdmin::creation).toList())
                    .withTimeoutMs((int) links.timeoutMs()).withValidateOnly(validateOnly);
            for (var each : links.askAny(request, CreateTopicsResponse.class).topics()) {
                if (each.errorCode() == Errors.THROTTLING_QUOTA_EXCEEDED) continue;
                Refused.check(each.errorCode(), "topic " + each.name(), each.errorMessage());
                ids.put(each.name(), each.topicId());
            }
            // What exceeds a quota is sent alone, after the connection has waited out its throttle time.
            some.forEach(it -> ids.computeIfAbsent(it.name(), _ -> admin.createTopic(it, validateOnly).topicId()));
        }
        return ids;
    }

    private static CreateTopicsRequest.Topic creation(Admin.NewTopic topic) {
        return CreateTopicsRequest.Topic.DEFAULT.withName(topic.name()).withNumPartitions(topic.partitions())
                .withReplicationFactor(topic.replication()).withConfigs(topic.configs().entrySet().stream()
                        .map(it -> new CreateTopicsRequest.Config(it.getKey(), it.getValue())).toList());
    }

    private static void fail(String name, Refused refusal) {
        throw refusal;
    }
}
