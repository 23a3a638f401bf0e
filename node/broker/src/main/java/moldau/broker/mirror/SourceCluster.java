package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.World;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsIdentity;
import moldau.base.tls.TlsNetwork;
import moldau.broker.carrier.Carriers;
import moldau.broker.carrier.PeerLine;
import moldau.broker.carrier.PeerRoute;
import moldau.broker.remote.LinkTimes;
import moldau.broker.remote.LinkTimes.Purpose;
import moldau.broker.remote.NodeLinks;
import moldau.broker.security.OutgoingLogins;
import moldau.log.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.ClusterPermission;
import moldau.wire.conversation.FrameReader;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.sasl.Mechanism;

/// The source of one mirror as one event loop sees it: its brokers, its topics and their leaders.
///
/// Any broker of the source may be cut off from the others and answer with old metadata. So the brokers are asked in
/// turn, and of two answers about a partition the one with the higher leader epoch counts.
///
/// Only one cluster is ever asked: the one that the mirror has noted, or else the first that answers. What an empty
/// cluster at the same address lacks would otherwise be taken for deleted.
final class SourceCluster implements BrokerCalls {
    static final int ANSWER_MS = LinkTimes.STANDARD.of(Purpose.MIRRORING).answerMs();
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    /// The settings of so many topics or groups make a response of about a megabyte.
    static final int DESCRIBED_AT_ONCE = 500;
    /// A topic is gone when so many answers in a row do not have it.
    private static final int MISSES_MAX = 3;
    /// The last version of Metadata that tells what the user may do on the cluster.
    private static final int CLUSTER_OPERATIONS_UNTIL = 10;
    static final int FETCH_BYTES = 4 << 20;
    /// The expected size limit of a response: its records, plus the fields of each partition.
    private static final int TRUSTED_FETCH_BYTES = FETCH_BYTES + (1 << 20);
    /// As [PeerRoute.Terms] has them. A source may be far away.
    private static final int SHORT_WAIT_MS = 25;
    private static final long LATE_MS = 5_000;

    /// False while the settings of its topics show that it does not.
    boolean mayRunMoldau = true;

    private final MirrorDefinition definition;
    private final PeerRoute fetching;
    private final PeerRoute asking;
    private final PeerLine line;
    private final Map<Integer, Endpoint> brokers = new TreeMap<>();
    private final Map<String, Topic> topics = new TreeMap<>();
    /// For topics without an id, the brokers that have told less than is known since the last one that did not.
    private final Map<String, Set<Endpoint>> dissenters = new HashMap<>();
    /// Null without SASL.
    private Mechanism login;
    private int turn;
    /// Empty until it is known.
    private String clusterId;
    /// Since the last successful request for metadata: how many have failed, and which other cluster has answered one.
    private int failures;
    private String otherCluster;

    record Leader(int broker, int epoch) {}

    /// @param id empty if the source has no topic ids
    /// @param misses how many answers in a row did not have the topic
    /// @param error why they did not
    record Topic(String name, String id, boolean isInternal, Map<Integer, Leader> leaders, int replicas, int misses,
            short error) {
        boolean isGone() {
            return misses >= MISSES_MAX;
        }

        TopicChoice.Offer offer() {
            return new TopicChoice.Offer(name, id, isInternal, leaders.size(), replicas);
        }
    }

    /// @param carriers null for connections that no other event loop shares
    /// @throws IllegalArgumentException if the mirror's security settings cannot be used
    SourceCluster(World world, OutgoingLogins logins, Loop loop, MirrorDefinition definition, Guard bugs,
            Carriers carriers) {
        this.definition = definition;
        this.clusterId = definition.sourceClusterId();
        Network network = network(world, logins, definition.client(), bugs);
        var links = new NodeLinks(network, world.clock(), null, LinkTimes.STANDARD);
        String clientId = "moldau-mirror-" + definition.name();
        this.fetching = new PeerRoute(carriers, links.way(Purpose.MIRROR_FETCHES, loop, clientId, bugs),
                terms(Purpose.MIRROR_FETCHES, TRUSTED_FETCH_BYTES));
        this.asking = new PeerRoute(carriers, links.way(Purpose.MIRRORING, loop, clientId, bugs),
                terms(Purpose.MIRRORING, FrameReader.TRUSTED_BYTES_MAX));
        this.line = new PeerLine(asking, bugs);
    }

    /// Event loops share connections only while they have the same credentials for the same mirror.
    private PeerRoute.Terms terms(Purpose purpose, int trustedBytes) {
        return new PeerRoute.Terms(
                List.of(purpose, definition.name(), definition.client()), trustedBytes, SHORT_WAIT_MS, LATE_MS);
    }

    private Network network(World world, OutgoingLogins logins, Map<String, String> client, Guard bugs) {
        String protocol = client.getOrDefault("security.protocol", "PLAINTEXT").toUpperCase(Locale.ROOT);
        if (!List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL").contains(protocol)) {
            throw new IllegalArgumentException("security.protocol is not valid");
        }
        Settings settings = Settings.parse(SecuritySettings.TABLE, client).orThrow();
        Network network = world.network();
        if (protocol.endsWith("SSL")) {
            TlsIdentity identity = TlsIdentity.read(settings, world::file, TlsIdentity.ClientCertificate.NONE);
            network = new TlsNetwork(network, world.clock(), world.work(), identity, new Handshakes(bugs));
        }
        if (!protocol.startsWith("SASL")) return network;
        login = logins.toSource(settings,
                definition.hasCredentialsFile() ? OutgoingLogins.Author.OPERATOR : OutgoingLogins.Author.CLIENT);
        return logins.network(network, login);
    }

    private record Handshakes(Guard bugs) implements TlsNetwork.Failed {
        /// Only called for incoming connections. A mirror gets the reason when its connection is closed.
        @Override
        public void handshakeFailed(Endpoint peer, String why) {}

        @Override
        public boolean containsBug(Throwable bug) {
            bugs.failed(bug);
            return true;
        }
    }

    /// Whether these connections still serve a mirror that has changed.
    boolean serves(MirrorDefinition changed) {
        return changed.source().equals(definition.source()) && changed.client().equals(definition.client())
                && (changed.sourceClusterId().equals(clusterId)
                        || changed.sourceClusterId().equals(definition.sourceClusterId()));
    }

    /// How to connect for fetches.
    PeerRoute fetching() {
        return fetching;
    }

    /// @return empty until the source has told it
    String clusterId() {
        return clusterId;
    }

    /// Whom a request to a broker is for. A proxy may stand for several brokers at one address.
    ///
    /// @return null while the cluster is not known
    Addressee addressee(int broker) {
        boolean isShared = Collections.frequency(brokers.values(), brokers.get(broker)) > 1;
        return clusterId.isEmpty() ? null : new Addressee(clusterId, isShared ? Addressee.ANY_NODE : broker);
    }

    /// One stale name can lead to another cluster too, so every known broker must have had its turn.
    ///
    /// @return null unless another cluster has taken the source's place; else a message for the operator
    String whyReplaced() {
        return otherCluster == null || failures <= brokers.size() ? null
                : definition.notTheSource(clusterId, otherCluster);
    }

    private PeerLine.Target anyBrokerAt(Endpoint at, int versionMax) {
        return new PeerLine.Target(addressee(Addressee.ANY_NODE), at, versionMax);
    }

    private <A extends Response> CompletableFuture<A> call(PeerLine.Target to, Request request, Class<A> type) {
        return BrokerCalls.call(reply -> line.ask(to, request, reply), type);
    }

    /// @return null if it is not known
    Endpoint endpoint(int broker) {
        return brokers.get(broker);
    }

    @Override
    public Collection<Integer> brokers() {
        return List.copyOf(brokers.keySet());
    }

    /// @return null if nothing is known of it yet
    Topic topic(String name) {
        return topics.get(name);
    }

    @Override
    public int partitionCount(String name) {
        return topics.containsKey(name) ? topics.get(name).leaders().size() : 0;
    }

    /// Returns the topics that the source has.
    List<Topic> topics() {
        return topics.values().stream().filter(each -> each.misses() == 0).toList();
    }

    List<String> topicNames() {
        return topics().stream().map(Topic::name).toList();
    }

    /// Asks the next broker for metadata.
    ///
    /// @param names null for all topics
    CompletableFuture<Void> refresh(Collection<String> names) {
        return refresh(next(), names);
    }

    /// Asks every broker about all topics, so that no newer leader is overlooked.
    CompletableFuture<Void> refreshEverywhere() {
        return LoopFutures.each(List.copyOf(brokers.values()), Integer.MAX_VALUE, at -> refresh(at, null));
    }

    private Endpoint next() {
        var all = new ArrayList<>(brokers.values());
        // The configured addresses may be dead by now, so only one of them gets a turn in each round.
        int round = turn / (all.size() + 1);
        all.add(definition.source().get(round % definition.source().size()));
        Endpoint at = all.get(turn % all.size());
        turn = (turn + 1) & Integer.MAX_VALUE;
        return at;
    }

    /// @param names null for all topics
    static MetadataRequest about(Collection<String> names) {
        return MetadataRequest.DEFAULT.withAllowAutoTopicCreation(false).withTopics(
                names == null ? null : names.stream().map(MetadataRequest.Topic.DEFAULT::withName).toList());
    }

    private CompletableFuture<Void> refresh(Endpoint at, Collection<String> names) {
        return call(anyBrokerAt(at, Short.MAX_VALUE), about(names), MetadataResponse.class)
                .whenComplete((_, failure) -> {
                    if (failure != null) failed(MirrorFailure.otherCluster(failure));
                }).thenAccept(answer -> learn(at, answer, names));
    }

    private void failed(String answeringCluster) {
        failures = Math.min(failures, brokers.size()) + 1;
        if (answeringCluster != null) otherCluster = answeringCluster;
    }

    /// A request that was sent before the cluster was known has not been checked by its connection.
    private void identify(String answeringCluster) {
        if (clusterId.isEmpty() && answeringCluster != null) clusterId = answeringCluster;
        if (answeringCluster != null && !answeringCluster.equals(clusterId)) {
            failed(answeringCluster);
            throw new MirrorFailure(definition.notTheSource(clusterId, answeringCluster));
        }
        failures = 0;
        otherCluster = null;
    }

    private void learn(Endpoint from, MetadataResponse answer, Collection<String> asked) {
        MirrorFailure.check(answer.errorCode(), "the source's metadata");
        if (answer.brokers().isEmpty()) throw new MirrorFailure("the source names no broker");
        identify(answer.clusterId());
        brokers.clear();
        for (MetadataResponse.Broker each : answer.brokers()) {
            if (each.port() < 1 || each.port() > 0xffff) throw new MirrorFailure("the source names no valid port");
            brokers.put(each.nodeId(), new Endpoint(each.host(), each.port()));
        }
        var unseen = new TreeSet<>(topics.keySet());
        for (MetadataResponse.Topic each : answer.topics()) {
            if (each.name() == null) continue;
            unseen.remove(each.name());
            if (each.errorCode() == Errors.NONE) learn(from, each);
            else missed(each.name(), each.errorCode());
        }
        if (asked != null) return;
        for (String each : unseen) {
            if (topics.get(each).isGone()) topics.remove(each);
            else missed(each, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    private void learn(Endpoint from, MetadataResponse.Topic heard) {
        String id = heard.topicId().isZero() ? "" : heard.topicId().toString();
        Topic known = topics.get(heard.name());
        boolean isSame = known != null && known.id().equals(id) && !known.isGone()
                && !(id.isEmpty() && isRecreated(known, from, heard));
        Map<Integer, Leader> leaders = isSame ? known.leaders() : new TreeMap<>();
        for (MetadataResponse.Partition each : heard.partitions()) {
            leaders.merge(each.partitionIndex(), new Leader(each.leaderId(), each.leaderEpoch()),
                    (was, now) -> now.epoch() >= was.epoch() ? now : was);
        }
        topics.put(heard.name(), new Topic(heard.name(), id, heard.isInternal(), leaders,
                CarriedSettings.replicationFactor(heard), 0, Errors.NONE));
    }

    /// Partitions and leader epochs of one topic only grow. One broker that tells less is behind, but if all do, the
    /// topic is a new one.
    private boolean isRecreated(Topic known, Endpoint from, MetadataResponse.Topic heard) {
        boolean tellsLess = heard.partitions().size() < known.leaders().size() || heard.partitions().stream().anyMatch(
                it -> known.leaders().get(it.partitionIndex()) instanceof Leader was && it.leaderEpoch() < was.epoch());
        if (tellsLess) {
            Set<Endpoint> all = dissenters.computeIfAbsent(known.name(), _ -> new HashSet<>());
            all.add(from);
            if (!all.containsAll(brokers.values())) return false;
        }
        dissenters.remove(known.name());
        return tellsLess;
    }

    private void missed(String name, short error) {
        dissenters.remove(name);
        Topic known = topics.getOrDefault(name, new Topic(name, "", false, new TreeMap<>(), 0, 0, error));
        topics.put(name, new Topic(name, known.id(), known.isInternal(), known.leaders(), known.replicas(),
                Math.min(MISSES_MAX, known.misses() + 1), error));
    }

    @Override
    public <A extends Response> CompletableFuture<A> ask(int broker, Request request, int versionMax, Class<A> type) {
        Endpoint at = brokers.get(broker);
        return at == null ? CompletableFuture.failedFuture(new MirrorFailure("the source has no broker " + broker))
                : call(new PeerLine.Target(addressee(broker), at, versionMax), request, type);
    }

    <A extends Response> CompletableFuture<A> askAny(Request request, Class<A> type) {
        return call(anyBrokerAt(next(), Short.MAX_VALUE), request, type);
    }

    /// Whether the source says that the mirror's user may describe the cluster.
    CompletableFuture<Boolean> mayDescribeCluster() {
        var request = MetadataRequest.DEFAULT.withIncludeClusterAuthorizedOperations(true);
        return call(anyBrokerAt(next(), CLUSTER_OPERATIONS_UNTIL), request, MetadataResponse.class)
                .thenCompose(answer -> ClusterPermission
                        .byOperations(answer.clusterAuthorizedOperations(), AclOperation.DESCRIBE)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> askAny(ClusterPermission.PROBE, DescribeAclsResponse.class)
                                .thenApply(acls -> ClusterPermission.byProbe(acls, AclOperation.DESCRIBE))));
    }

    /// Asks the leaders for [#EARLIEST] or [#LATEST]. A partition that gives no answer is left out.
    ///
    /// @param problems gets the reason for each that is left out
    CompletableFuture<Map<TopicPartition, Long>> offsets(
            Collection<TopicPartition> partitions, long which, Consumer<String> problems) {
        var byLeader = new TreeMap<Integer, Map<String, List<ListOffsetsRequest.Partition>>>();
        for (TopicPartition each : partitions) {
            Topic topic = topics.get(each.topic());
            Leader leader = topic == null ? null : topic.leaders().get(each.partition());
            if (leader == null || leader.broker() < 0) {
                problems.accept(each + " has no leader at the source");
                continue;
            }
            byLeader.computeIfAbsent(leader.broker(), _ -> new TreeMap<>())
                    .computeIfAbsent(each.topic(), _ -> new ArrayList<>())
                    .add(new ListOffsetsRequest.Partition(each.partition(), leader.epoch(), which));
        }
        var found = new HashMap<TopicPartition, Long>();
        return LoopFutures.each(byLeader.keySet(), Integer.MAX_VALUE, broker -> {
            var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTimeoutMs(ANSWER_MS)
                    .withTopics(byLeader.get(broker).entrySet().stream()
                            .map(each -> new ListOffsetsRequest.Topic(each.getKey(), each.getValue())).toList());
            return LoopFutures.noting(ask(broker, request, ListOffsetsResponse.class)
                    .thenAccept(answer -> collect(answer, found, problems)), problems);
        }).thenApply(_ -> found);
    }

    private static void collect(
            ListOffsetsResponse answer, Map<TopicPartition, Long> found, Consumer<String> problems) {
        for (ListOffsetsResponse.Topic topic : answer.topics()) {
            for (ListOffsetsResponse.Partition row : topic.partitions()) {
                var name = new TopicPartition(topic.name(), row.partitionIndex());
                if (row.errorCode() == Errors.NONE && row.offset() >= 0) found.put(name, row.offset());
                else problems.accept(MirrorFailure.text(row.errorCode(), name + " at the source", null));
            }
        }
    }

    void close() {
        line.close();
        asking.close();
        fetching.close();
        if (login != null) login.release();
    }
}
