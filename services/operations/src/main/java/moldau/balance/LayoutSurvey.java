package moldau.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Broker;
import moldau.balance.plan.ClusterLayout.Disk;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.ClusterLayout.Reassigning;
import moldau.balance.plan.ClusterLayout.Stored;
import moldau.base.Endpoint;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// Finds out the layout of a cluster, with requests that Apache Kafka's brokers answer too. The answers arrive on the
/// client's event loop, one after the other.
final class LayoutSurvey {
    private static final String PINNED = BalancePolicy.PINNED;
    private static final String TIERED = "remote.storage.enable";
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final String HAS_REMOTE_STORAGE = "remote.log.storage.system.enable";
    /// The topic settings whose guarantees only Moldau's brokers enforce, each with the value that turns it off.
    private static final Map<String, String> GUARANTEES = Map.of("moldau.schema.required", "",
            "moldau.durability", "replicated", "moldau.remote.compact", "false", TopicMirror.NAME, "");
    private static final byte DEFAULT_SOURCE = 5;
    private static final int TIMEOUT_MS = 10_000;

    private final ClusterAdmin admin;
    private final List<Endpoint> entrances;
    private final Map<TopicPartition, Reassigning> reassigning = new HashMap<>();
    private final Map<Integer, List<Disk>> disks = new HashMap<>();
    private final Map<TopicPartition, List<Stored>> stored = new HashMap<>();
    private final SortedMap<Integer, Map<String, String>> brokerSettings = new TreeMap<>();
    private final Map<String, DescribeConfigsResponse.Resource> topicSettings = new HashMap<>();
    private final Map<String, String> clusterSettings = new HashMap<>();
    private List<DescribeClusterResponse.Broker> registered = List.of();
    private MetadataResponse metadata;
    private Predicate<String> isGuardedQueue = _ -> false;

    /// @param entrances the first of these that responds is the broker whose metadata counts
    LayoutSurvey(ClusterAdmin admin, List<Endpoint> entrances) {
        this.admin = admin;
        this.entrances = entrances;
    }

    /// Reassignments are listed before and after the metadata. Otherwise, a partition could be seen with both its old
    /// and its new replicas, but without the reassignment that explains them.
    CompletableFuture<ClusterLayout> take() {
        return listReassignments()
                .thenCompose(_ -> admin.topics().metadataRequest(null, false).sendToAnyOf(entrances))
                .thenCompose(answer -> {
                    metadata = answer;
                    var parts = new ArrayList<CompletableFuture<?>>();
                    for (MetadataResponse.Broker each : metadata.brokers()) parts.add(describeBroker(each));
                    parts.add(describeFenced());
                    parts.add(describeSettings());
                    return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new));
                })
                .thenCompose(_ -> describeWhatApacheHides())
                .thenCompose(_ -> listReassignments())
                .thenApply(_ -> layout());
    }

    /// The addresses of the running brokers, once the survey has ended.
    SortedMap<Integer, Endpoint> addresses() {
        var addresses = new TreeMap<Integer, Endpoint>();
        for (var each : metadata.brokers()) addresses.put(each.nodeId(), new Endpoint(each.host(), each.port()));
        return addresses;
    }

    private CompletableFuture<Void> listReassignments() {
        return admin.replicas().within(TIMEOUT_MS).movingRequest().sendToAnyOf(entrances).thenAccept(rows ->
                rows.forEach((name, it) -> reassigning.put(name, new Reassigning(
                        without(it.replicas(), it.addingReplicas()), without(it.replicas(), it.removingReplicas())))));
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }

    /// Brokers before Apache Kafka 4.0 cannot list fenced brokers, which then count as unregistered.
    private CompletableFuture<Void> describeFenced() {
        var described = admin.nodes().describeRequest(true, false).sendToAnyOf(entrances)
                .thenAccept(answer -> registered = answer.brokers());
        return BalanceClient.unlessRefused(described, BalanceClient::isUnsupported);
    }

    /// Reads a broker's settings and log directories. A broker that does not respond is marked `SILENT`, and the survey
    /// continues.
    private CompletableFuture<Void> describeBroker(MetadataResponse.Broker broker) {
        var at = new Endpoint(broker.host(), broker.port());
        var keys = new ArrayList<>(BalancePolicy.KEYS);
        keys.add(HAS_REMOTE_STORAGE);
        List<String> name = List.of(Integer.toString(broker.nodeId()));
        return askAt(at, admin.configs().describeRequest(AdminConfigs.BROKER, name, keys))
                .thenCompose(answer -> {
                    for (var each : answer) brokerSettings.put(broker.nodeId(), values(each));
                    return askAt(at, admin.logDirs().describeRequest(AdminLogDirs.Detail.REPLICAS_AND_FILE_SYSTEMS));
                })
                .handle((answer, _) -> {
                    if (answer != null && answer.errorCode() == Errors.NONE) readDisks(broker.nodeId(), answer);
                    return null;
                });
    }

    private void readDisks(int broker, DescribeLogDirsResponse answer) {
        String host = machine(addresses().get(broker).host());
        var found = new ArrayList<Disk>();
        var futures = new HashMap<TopicPartition, Integer>();
        for (DescribeLogDirsResponse.LogDir directory : answer.results()) {
            for (var topic : directory.topics()) {
                for (var each : topic.partitions()) {
                    var name = new TopicPartition(topic.name(), each.partitionIndex());
                    if (each.isFutureKey()) futures.put(name, found.size());
                    else stored.computeIfAbsent(name, _ -> new ArrayList<>(3))
                            .add(new Stored(broker, found.size(), each.partitionSize(), -1));
                }
            }
            found.add(new Disk(directory.logDir(), directory.totalBytes(), directory.usableBytes(),
                    directory.keptBytes(), directory.isCordoned(), directory.errorCode() != Errors.NONE,
                    directory.strayLogs(), directory.strayBytes(), directory.fileSystem(), host));
        }
        futures.forEach((name, disk) -> stored.getOrDefault(name, new ArrayList<>()).replaceAll(
                each -> each.broker() == broker ? new Stored(broker, each.disk(), each.bytes(), disk) : each));
        disks.put(broker, found);
    }

    private CompletableFuture<Void> describeSettings() {
        var keys = new ArrayList<>(List.of(PINNED, TIERED, MIN_IN_SYNC,
                ThrottleSettings.LEADER_REPLICAS, ThrottleSettings.FOLLOWER_REPLICAS));
        keys.addAll(new TreeSet<>(GUARANTEES.keySet()));
        List<String> topics = metadata.topics().stream().map(MetadataResponse.Topic::name).toList();
        var survey = new SettingsSurvey(admin, request -> request.sendToAnyOf(entrances));
        return CompletableFuture.allOf(
                survey.ofCluster(null).thenAccept(results -> results.forEach(it -> clusterSettings.putAll(values(it)))),
                survey.of(AdminConfigs.TOPIC, topics, keys)
                        .thenAccept(results -> results.forEach(it -> topicSettings.put(it.resourceName(), it))));
    }

    /// In a cluster with brokers of both kinds, one of Moldau's is asked for the queues and the balancer's history.
    private CompletableFuture<?> describeWhatApacheHides() {
        Endpoint moldau = disks.keySet().stream().sorted().filter(each -> !isApache(each)).findFirst()
                .map(addresses()::get).orElse(null);
        if (moldau == null || brokerSettings.keySet().stream().noneMatch(this::isApache)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<?> queues = new QueueSurvey(admin, LayoutSurvey::askAt, moldau).take()
                .thenAccept(found -> isGuardedQueue = found);
        if (clusterSettings.getOrDefault(MoveHistory.SETTING, "") != null) return queues;
        var survey = new SettingsSurvey(admin, request -> askAt(moldau, request));
        return queues.thenCompose(_ -> survey.ofCluster(List.of(MoveHistory.SETTING)))
                .thenAccept(results -> results.forEach(each -> clusterSettings.putAll(values(each))));
    }

    private static <V> CompletableFuture<V> askAt(Endpoint broker, AdminRequest<V> request) {
        return request.within(TIMEOUT_MS).sendTo(broker);
    }

    private boolean isApache(int broker) {
        Map<String, String> settings = brokerSettings.getOrDefault(broker, Map.of());
        return !settings.isEmpty() && settings.get(BalancePolicy.LOST_BROKER_MS) == null;
    }

    private ClusterLayout.Topic topic(DescribeConfigsResponse.Resource resource) {
        Map<String, String> values = values(resource);
        String minInSync = values.get(MIN_IN_SYNC);
        return new ClusterLayout.Topic(Boolean.parseBoolean(values.get(PINNED)),
                Boolean.parseBoolean(values.get(TIERED)), minInSync == null ? 1 : Integer.parseInt(minInSync.strip()),
                ThrottleSettings.entries(values.get(ThrottleSettings.LEADER_REPLICAS)),
                ThrottleSettings.entries(values.get(ThrottleSettings.FOLLOWER_REPLICAS)),
                asksFor(GUARANTEES, resource) || isGuardedQueue.test(resource.resourceName()));
    }

    /// Whether a resource turns on one of the guarantees. A hidden value counts as on, because Apache Kafka hides the
    /// value of a setting that it does not know. A default asks for nothing, or Apache Kafka's brokers would get
    /// no topic.
    ///
    /// @param guarantees settings, each with the value that turns it off
    static boolean asksFor(Map<String, String> guarantees, DescribeConfigsResponse.Resource resource) {
        return resource.configs().stream().anyMatch(each -> guarantees.get(each.name()) instanceof String nothing
                && each.configSource() != DEFAULT_SOURCE
                && (each.value() == null ? each.isSensitive() : !each.value().strip().equalsIgnoreCase(nothing)));
    }

    private static Map<String, String> values(DescribeConfigsResponse.Resource resource) {
        var values = new HashMap<String, String>();
        for (var each : resource.configs()) values.put(each.name(), each.value());
        return values;
    }

    private ClusterLayout layout() {
        var brokers = new TreeMap<Integer, Broker>();
        for (var each : registered) {
            brokers.put(each.brokerId(), new Broker(each.brokerId(), each.rack(), Presence.FENCED, true, List.of()));
        }
        for (var each : metadata.brokers()) {
            int id = each.nodeId();
            String hasRemoteStorage = brokerSettings.getOrDefault(id, Map.of()).get(HAS_REMOTE_STORAGE);
            brokers.put(id, new Broker(id, each.rack(), disks.containsKey(id) ? Presence.UP : Presence.SILENT,
                    !"false".equals(hasRemoteStorage), disks.getOrDefault(id, List.of()), isApache(id)));
        }
        var partitions = new ArrayList<ClusterLayout.Partition>();
        for (MetadataResponse.Topic topic : metadata.topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                partitions.add(partition(new TopicPartition(topic.name(), each.partitionIndex()), each, brokers));
            }
        }
        partitions.sort(Comparator.comparing(ClusterLayout.Partition::name));
        var topics = new HashMap<String, ClusterLayout.Topic>();
        topicSettings.forEach((name, settings) -> topics.put(name, topic(settings)));
        Map<String, String> known = brokerSettings.values().stream()
                .filter(each -> each.get(BalancePolicy.LOST_BROKER_MS) != null).findFirst().orElse(Map.of());
        return new ClusterLayout(brokers, partitions, topics, clusterSettings, known, sharesOneDisk());
    }

    private ClusterLayout.Partition partition(
            TopicPartition name, MetadataResponse.Partition row, Map<Integer, Broker> brokers) {
        Reassigning moving = reassigning.get(name);
        var holders = new ArrayList<>(row.replicaNodes());
        if (moving != null) holders.addAll(moving.from());
        if (moving != null) holders.addAll(moving.to());
        for (int id : holders) {
            brokers.computeIfAbsent(id, _ -> new Broker(id, null, Presence.UNREGISTERED, true, List.of()));
        }
        List<Stored> found = stored.get(name);
        if (found != null) found.removeIf(each -> !holders.contains(each.broker()));
        return new ClusterLayout.Partition(name, row.replicaNodes(), row.isrNodes(), row.offlineReplicas(),
                row.leaderId(), moving, found == null ? List.of() : found);
    }

    /// Brokers on one machine whose directories have the same size and nearly the same free space share one disk.
    private boolean sharesOneDisk() {
        long hosts = metadata.brokers().stream().map(MetadataResponse.Broker::host)
                .map(LayoutSurvey::machine).distinct().count();
        List<Disk> all = disks.values().stream().flatMap(List::stream).filter(each -> !each.isOffline()).toList();
        return hosts == 1 && all.stream().allMatch(each -> each.totalBytes() == all.getFirst().totalBytes()
                && Math.abs(each.freeBytes() - all.getFirst().freeBytes()) <= each.totalBytes() / 200);
    }

    private static String machine(String host) {
        return host.startsWith("127.") || host.equals("::1") ? "localhost" : host;
    }
}
