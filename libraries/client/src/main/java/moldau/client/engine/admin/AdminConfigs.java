package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;

/// Describes and changes the settings of resources. A call about a broker goes to that broker, and all other resources
/// share one request.
public final class AdminConfigs {
    /// The types of resources.
    public static final byte TOPIC = 2;
    public static final byte BROKER = 4;
    public static final byte BROKER_LOGGER = 8;
    public static final byte CLIENT_METRICS = 16;
    public static final byte GROUP = 32;

    /// Bounds the size of a response, in which a topic takes some kilobytes.
    public static final int DESCRIBED_MAX = 2_000;

    private final Links links;

    /// @param type such as [AdminConfigs#BROKER]
    public record Resource(byte type, String name) {
        private boolean isOfNode() {
            return (type == BROKER || type == BROKER_LOGGER) && !name.isEmpty();
        }

        private int nodeId() {
            try {
                return Integer.parseInt(name);
            } catch (NumberFormatException e) {
                throw new Refused(Errors.INVALID_REQUEST, "broker " + name, "a broker's name must be its numeric id");
            }
        }
    }

    /// What a description includes.
    ///
    /// @param keys null for all settings
    public record Detail(List<String> keys, boolean withSynonyms, boolean withDocumentation) {}

    AdminConfigs(Links links) {
        this.links = links;
    }

    /// Returns the names of the resources of a type that have settings of their own (KIP-1142), in order.
    public List<String> configured(byte type) {
        return configured(List.of(type)).stream().map(Resource::name).sorted().toList();
    }

    /// @param types empty for all
    public List<Resource> configured(List<Byte> types) {
        links.checkBrokers();
        return listed(listRequest(types).await());
    }

    public AdminRequest<ListConfigResourcesResponse> listRequest(List<Byte> types) {
        return AdminRequest.of(links, new ListConfigResourcesRequest(types), ListConfigResourcesResponse.class);
    }

    /// Returns the resources in a response, or throws its error.
    public static List<Resource> listed(ListConfigResourcesResponse answer) {
        Refused.check(answer.errorCode(), "configs", null);
        return answer.configResources().stream().map(it -> new Resource(it.resourceType(), it.resourceName())).toList();
    }

    /// Returns the settings of one resource, with their synonyms and their documentation.
    ///
    /// @param keys null for all settings
    public List<DescribeConfigsResponse.Config> of(byte type, String name, List<String> keys) {
        return describe(List.of(name), it -> new Resource(type, it), new Detail(keys, true, true)).await().get(name);
    }

    /// Returns the settings of several resources by name, and leaves out those that the broker does not describe.
    ///
    /// @param keys null for all settings
    public Map<String, List<DescribeConfigsResponse.Config>> ofEach(byte type, List<String> names, List<String> keys) {
        var found = new TreeMap<String, List<DescribeConfigsResponse.Config>>();
        rows(names, name -> new Resource(type, name), new Detail(keys, false, false)).await().all().values().stream()
                .filter(row -> row.errorCode() == Errors.NONE)
                .forEach(row -> found.put(row.resourceName(), row.configs()));
        return found;
    }

    /// Adds to the settings of each topic the `moldau.durability` that it inherits, which Moldau tells only those who
    /// ask for it by name.
    public Map<String, List<DescribeConfigsResponse.Config>> withDurability(
            Map<String, List<DescribeConfigsResponse.Config>> topics) {
        var all = new TreeMap<>(topics);
        List<String> inheriting = topics.keySet().stream()
                .filter(name -> topics.get(name).stream().noneMatch(it -> it.name().equals(CarriedSettings.DURABILITY)))
                .toList();
        if (inheriting.isEmpty()) return all;
        ofEach(TOPIC, inheriting, List.of(CarriedSettings.DURABILITY)).forEach((name, durability) ->
                all.put(name, Stream.concat(topics.get(name).stream(), durability.stream()).toList()));
        return all;
    }

    /// Describes resources of one type, with the synonyms of their settings.
    ///
    /// @param names the names, or the ids of brokers
    /// @param keys null for all settings
    public <K> BulkCall<K, List<DescribeConfigsResponse.Config>> describe(
            byte type, Collection<K> names, List<String> keys) {
        return describe(names, name -> new Resource(type, name.toString()), new Detail(keys, true, false));
    }

    public <K> BulkCall<K, List<DescribeConfigsResponse.Config>> describe(
            Collection<K> keys, Function<K, Resource> resourceOf, Detail detail) {
        return rows(keys, resourceOf, detail).map((_, row) -> {
            Refused.check(row.errorCode(), row.resourceName(), row.errorMessage());
            return row.configs();
        });
    }

    private <K> BulkCall<K, DescribeConfigsResponse.Resource> rows(
            Collection<K> keys, Function<K, Resource> resourceOf, Detail detail) {
        return BulkCall.<K, DescribeConfigsResponse.Resource>of(links, keys, some -> {
            List<Resource> resources = some.stream().map(resourceOf).toList();
            Resource first = resources.getFirst();
            var rows = ask(first, first.isOfNode(), describeRequest(resources, detail));
            return byKey(some, resourceOf, rows, row -> new Resource(row.resourceType(), row.resourceName()));
        }).splitBy(resourceOf.andThen(it -> it.isOfNode() ? it.name : "")).limitedTo(DESCRIBED_MAX, _ -> 1);
    }

    /// Asks for the values of settings. Each resource has an error code of its own.
    ///
    /// @param keys null for all settings
    public AdminRequest<List<DescribeConfigsResponse.Resource>> describeRequest(
            byte type, Collection<String> names, List<String> keys) {
        return describeRequest(names.stream().map(name -> new Resource(type, name)).toList(),
                new Detail(keys, false, false));
    }

    private AdminRequest<List<DescribeConfigsResponse.Resource>> describeRequest(
            List<Resource> resources, Detail detail) {
        var rows = resources.stream().map(it -> new DescribeConfigsRequest.Resource(it.type, it.name, detail.keys));
        var request = new DescribeConfigsRequest(rows.toList(), detail.withSynonyms, detail.withDocumentation);
        return AdminRequest.of(links, request, DescribeConfigsResponse.class).map(DescribeConfigsResponse::results);
    }

    public void alter(byte type, String name, List<ConfigOp> changes) {
        alter(type, name, changes, false);
    }

    /// @param validateOnly true to check the changes without carrying them out
    public void alter(byte type, String name, List<ConfigOp> changes, boolean validateOnly) {
        alter(type, Map.of(name, changes), validateOnly).await().get(name);
    }

    /// Changes resources of one type, by their names or by the ids of brokers.
    public <K> BulkCall<K, Void> alter(byte type, Map<K, List<ConfigOp>> changes, boolean validateOnly) {
        return alter(changes, name -> new Resource(type, name.toString()), validateOnly);
    }

    public <K> BulkCall<K, Void> alter(
            Map<K, List<ConfigOp>> changes, Function<K, Resource> resourceOf, boolean validateOnly) {
        return BulkCall.<K, IncrementalAlterConfigsResponse.Resource>of(links, changes.keySet(), some -> {
            var request = alterRequest(
                    some.stream().map(key -> row(resourceOf.apply(key), changes.get(key))).toList(), validateOnly);
            Resource first = resourceOf.apply(some.getFirst());
            var rows = ask(first, isChangedByNode(first), request);
            return byKey(some, resourceOf, rows, row -> new Resource(row.resourceType(), row.resourceName()));
        }).splitBy(resourceOf.andThen(it -> isChangedByNode(it) ? it.name : ""))
                .limitedTo(BulkCall.RECORDS_MAX, key -> changes.get(key).size())
                .checkedBy((_, row) -> Refused.check(row.errorCode(), row.resourceName(), row.errorMessage()));
    }

    /// Asks for changes. Each resource has an error code of its own.
    public AdminRequest<List<IncrementalAlterConfigsResponse.Resource>> alterRequest(
            List<IncrementalAlterConfigsRequest.Resource> resources, boolean validateOnly) {
        var request = IncrementalAlterConfigsRequest.DEFAULT.withValidateOnly(validateOnly).withResources(resources);
        return AdminRequest.of(links, request, IncrementalAlterConfigsResponse.class).map(it -> it.responses());
    }

    /// Among controllers, only the active one changes stored settings.
    private boolean isChangedByNode(Resource resource) {
        return resource.isOfNode() && !(resource.type == BROKER && links.areToControllers());
    }

    private static IncrementalAlterConfigsRequest.Resource row(Resource resource, List<ConfigOp> changes) {
        return new IncrementalAlterConfigsRequest.Resource(resource.type, resource.name, changes.stream()
                .map(each -> new IncrementalAlterConfigsRequest.Config(each.key(), each.op(), each.value())).toList());
    }

    private static <V> CompletableFuture<V> ask(Resource resource, boolean isForItsNode, AdminRequest<V> request) {
        return isForItsNode ? request.sendTo(resource.nodeId()) : CompletableFuture.completedFuture(request.await());
    }

    private static <K, R> Map<K, CompletableFuture<R>> byKey(List<K> keys, Function<K, Resource> resourceOf,
            CompletableFuture<List<R>> rows, Function<R, Resource> subjectOf) {
        Map<Resource, K> byResource = keys.stream().collect(Collectors.toMap(resourceOf, key -> key));
        return BulkCall.byKey(keys, rows, subjectOf.andThen(byResource::get));
    }
}
