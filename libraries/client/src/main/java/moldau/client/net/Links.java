package moldau.client.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Printable;
import moldau.base.Random;
import moldau.base.SteppedWorld;
import moldau.base.World;
import moldau.base.os.LibraryWorld;
import moldau.base.os.OsWorld;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.config.ConnectionSettings;
import moldau.wire.Errors;
import moldau.wire.conversation.KafkaReleases;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.SyncGroupRequest;

/// All connections of one client, and the way to the right broker. Callable from any thread; answers
/// complete on the client's loop, so what follows from them must not block there.
public final class Links implements AutoCloseable {
    /// The key under which a node hands its pass to the clients in its own process. It is not a setting for users.
    public static final String NODE_PASS = "moldau.internal.node.pass";
    /// The key by which a node has those clients use [ReloadedKeys]. It is not a setting for users either.
    public static final String RELOADS_KEYS = "moldau.internal.reloads.keys";

    private static final long RETRY_MS = 50;
    private static final String FETCH_WAY = " fetch";
    private static final String SHARE_WAY = " share";
    /// A client whose calls are not to wait at all has to wait for its own loop to let go.
    private static final long CLOSE_MS_LEAST = 30_000;

    private final World world;
    /// The world to close with us; null where it was lent.
    private final OsWorld own;
    private final Loop loop;
    private final ClientFailure failure;
    private final ClientLog log;
    private final RequestLog requestLog;
    private final List<Endpoint> bootstrap;
    /// Null among brokers.
    private final Controllers controllers;
    private final String clientId;
    private final long timeoutMs;
    private int requestTimeoutMs = 30_000;
    private Patience patience = Patience.STANDARD;
    private boolean searchesEagerly = true;
    /// Whether connections ask for the cluster and the broker that they mean.
    private boolean checksBrokers;
    /// Whether the user has asked for `metadata.recovery.strategy`, by which Kafka's clients follow another cluster.
    private boolean hasRecoveryStrategy;
    private volatile boolean staysWithCluster;
    private final KnownBrokers known = new KnownBrokers();
    /// Counts the connections of [#askWhoeverIsAt], to give each a key of its own.
    private final AtomicLong strangers = new AtomicLong();
    /// Changed on the loop, read by any thread.
    private final ConcurrentSkipListMap<String, WatchedLink> links = new ConcurrentSkipListMap<>();
    private final OverdueWatch overdue = new OverdueWatch(this, links.values());
    private final Entrances entrances = new Entrances(this);
    private final ConcurrentLinkedQueue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final LinkTally tally = new LinkTally();
    private final SpareArrays spares = new SpareArrays();
    private final Security security = new Security();
    private Network network;
    private String nodePass;
    /// What a broker last said of the cluster's features.
    private volatile ApiVersionsResponse greeting = ApiVersionsResponse.DEFAULT;
    /// What each broker has last offered.
    private final Map<Endpoint, ApiVersionsResponse> offers = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private volatile boolean wasTurnedAway;

    /// @param timeoutMs how long a call waits for an answer in all, retries included
    public Links(List<Endpoint> bootstrap, String clientId, long timeoutMs) {
        this(realWorld(), true, bootstrap, false, clientId, timeoutMs);
    }

    private Links(
            World world, boolean own, List<Endpoint> bootstrap, boolean toControllers, String clientId,
            long timeoutMs) {
        this.world = world;
        this.own = own ? (OsWorld) world : null;
        this.bootstrap = List.copyOf(bootstrap);
        this.controllers = toControllers ? new Controllers(this) : null;
        this.checksBrokers = !toControllers;
        this.clientId = clientId;
        this.timeoutMs = timeoutMs;
        this.network = world.network();
        this.loop = world.loops().data(0);
        this.failure = new ClientFailure(world, clientId);
        this.log = new ClientLog(clientId, this::nowMs);
        this.requestLog = new RequestLog(log);
        // A node and the simulator report on their own clients.
        if (!(world instanceof LibraryWorld)) log.silence();
    }

    private static OsWorld realWorld() {
        return new LibraryWorld("moldau-client");
    }

    /// The links a client's settings ask for.
    ///
    /// @param timeoutMs as above
    /// @throws IllegalArgumentException if they ask for what is not there
    public static Links of(Settings settings, long timeoutMs) {
        return of(null, settings, settings.get(ConnectionSettings.BOOTSTRAP_SERVERS), false, timeoutMs);
    }

    /// Links to controllers (KIP-919), who answer what brokers would pass on to them, and little else.
    ///
    /// @param bootstrap some controllers, as `host:port`
    public static Links toControllers(Settings settings, List<String> bootstrap, long timeoutMs) {
        return of(null, settings, bootstrap, true, timeoutMs);
    }

    /// As above in a world that is lent: its first loop is ours, and it is not closed with us.
    public static Links of(World lent, Settings settings, long timeoutMs) {
        return of(lent, settings, settings.get(ConnectionSettings.BOOTSTRAP_SERVERS), false, timeoutMs);
    }

    private static Links of(
            World lent, Settings settings, List<String> addresses, boolean toControllers, long timeoutMs) {
        var bootstrap = new ArrayList<Endpoint>();
        boolean wantsCanonical = settings.get(ConnectionSettings.CLIENT_DNS_LOOKUP)
                .equals("resolve_canonical_bootstrap_servers_only");
        for (Endpoint each : BootstrapAddresses.of(addresses)) {
            if (wantsCanonical) bootstrap.addAll(CanonicalNames.of(each));
            else bootstrap.add(each);
        }
        String clientId = settings.get(ConnectionSettings.CLIENT_ID);
        World world = lent == null ? realWorld() : lent;
        Links links = new Links(world, lent == null, bootstrap, toControllers, clientId, timeoutMs);
        links.requestTimeoutMs = settings.get(ConnectionSettings.REQUEST_TIMEOUT_MS);
        links.patience = Patience.of(settings);
        links.searchesEagerly = !Patience.setsBackoffs(settings);
        // As in Apache Kafka, a client that may not return to its bootstrap servers does not check.
        links.checksBrokers &= links.patience.beginsAnew()
                && settings.get(ConnectionSettings.METADATA_CLUSTER_CHECK_ENABLE);
        links.hasRecoveryStrategy = settings.isGiven(ConnectionSettings.METADATA_RECOVERY_STRATEGY);
        links.nodePass = settings.given().get(NODE_PASS);
        if (links.nodePass != null) links.log.silence();
        try {
            links.network = links.security.network(world, settings);
        } catch (Throwable e) {
            links.close();
            throw e;
        }
        return links;
    }

    /// Makes the client fail when another cluster has replaced its own at the bootstrap addresses. Positions, producer
    /// ids and unsent records belong to one cluster.
    public void stayWithCluster() {
        staysWithCluster = !hasRecoveryStrategy;
    }

    public List<Endpoint> bootstrap() {
        return bootstrap;
    }

    /// The world that was lent to the client, or null if it has its own.
    public World lentWorld() {
        return own == null ? world : null;
    }

    /// Whether controllers are at the other end, and no brokers.
    public boolean areToControllers() {
        return controllers != null;
    }

    /// For what controllers do not tell.
    ///
    /// @throws Refused among controllers
    public void checkBrokers() {
        if (controllers == null) return;
        throw new Refused(Errors.UNSUPPORTED_ENDPOINT_TYPE, "",
                "This Admin API is not yet supported when communicating directly with the controller quorum.");
    }

    /// How long to wait for what, and when to begin anew.
    public Patience patience() {
        return patience;
    }

    /// Whether the client looks for a new leader sooner than its backoffs say. It does unless the user has set them.
    public boolean searchesEagerly() {
        return searchesEagerly;
    }

    /// Whether the client has failed for good, and the futures that fail with it.
    public ClientFailure failure() {
        return failure;
    }

    /// Whether a TLS handshake or an authentication has failed. A client keeps the keys and the password that it was
    /// opened with, so only a new client can use those that have replaced them.
    public boolean wasTurnedAway() {
        return wasTurnedAway;
    }

    public ClientLog log() {
        return log;
    }

    RequestLog requestLog() {
        return requestLog;
    }

    public LinkTally tally() {
        return tally;
    }

    public SpareArrays spares() {
        return spares;
    }

    public Random random() {
        return world.random();
    }

    public long timeoutMs() {
        return timeoutMs;
    }

    public int requestTimeoutMs() {
        return requestTimeoutMs;
    }

    public Loop loop() {
        return loop;
    }

    /// Milliseconds that never go back.
    public long nowMs() {
        return world.clock().nowMs();
    }

    public long nowNanos() {
        return world.clock().nowNanos();
    }

    /// What [#nowNanos] shows `ms` from now.
    public long nanosIn(long ms) {
        return world.clock().nanosIn(ms);
    }

    public long wallMs() {
        return world.clock().wallMs();
    }

    /// Asks the broker at `at`.
    public CompletableFuture<Response> ask(Endpoint at, Request request) {
        return ask(at, request, Short.MAX_VALUE);
    }

    /// As [#ask(Endpoint, Request)], in no higher version than `versionMax`.
    public CompletableFuture<Response> ask(Endpoint at, Request request, short versionMax) {
        return ask(at, request, versionMax, requestTimeoutMs);
    }

    /// As above, giving the connection up when no answer came in `timeoutMs`.
    public CompletableFuture<Response> ask(
            Endpoint at, Request request, short versionMax, long timeoutMs) {
        return ask(at, request, versionMax, timeoutMs, _ -> true);
    }

    /// As above, within a limit of memory.
    ///
    /// @param admits is given the size of the response, on the loop; see [Link.Reply#admits]
    public CompletableFuture<Response> ask(
            Endpoint at, Request request, short versionMax, long timeoutMs, IntPredicate admits) {
        return ask(at, null, request, new Terms(versionMax, timeoutMs, admits));
    }

    /// Asks a leader or a coordinator, and fails with [Unreachable] if it is silent and has been replaced.
    public CompletableFuture<Response> ask(BrokerRole role, Request request, short versionMax) {
        return ask(role, request, versionMax, requestTimeoutMs, _ -> true);
    }

    /// As above, with a timeout and a limit of memory.
    public CompletableFuture<Response> ask(
            BrokerRole role, Request request, short versionMax, long timeoutMs, IntPredicate admits) {
        return ask(role.at(), role, request, new Terms(versionMax, timeoutMs, admits));
    }

    /// Asks a bootstrap server at which another node has answered than was meant, whoever that is. The client learns
    /// from its metadata first, and so follows or fails if another cluster has replaced its own. The connection is a
    /// new one, because the name may lead elsewhere each time.
    CompletableFuture<Response> askWhoeverIsAt(Endpoint at, Request request) {
        var terms = new Terms(Short.MAX_VALUE, requestTimeoutMs, _ -> true, " stranger " + strangers.incrementAndGet());
        CompletableFuture<Response> answer = request instanceof MetadataRequest ? ask(at, null, request, terms)
                : ask(at, null, MetadataRequest.DEFAULT.withTopics(List.of()), terms)
                        .thenCompose(_ -> ask(at, null, request, terms));
        answer.whenComplete((_, _) -> inOrder(() -> {
            if (links.remove(at + terms.uncheckedWay) instanceof WatchedLink used) used.link.close();
        }));
        return answer;
    }

    /// Whether the latest request to this address has met another node than was meant.
    boolean isMisdirected(Endpoint at) {
        return known.isMisdirected(at);
    }

    /// @param uncheckedWay names a connection on which anybody may answer; null for the usual ones
    private record Terms(short versionMax, long timeoutMs, IntPredicate admits, String uncheckedWay) {
        Terms(short versionMax, long timeoutMs, IntPredicate admits) {
            this(versionMax, timeoutMs, admits, null);
        }
    }

    private CompletableFuture<Response> ask(Endpoint at, BrokerRole role, Request request, Terms terms) {
        CompletableFuture<Response> answer = failure.future();
        if (answer.isDone()) return answer;
        // New metadata can take a broker away between a caller's look at the leader and its look at the address.
        if (closed || at == null) {
            answer.completeExceptionally(new Unreachable(closed ? "the client is closed" : "the broker is not known"));
            return answer;
        }
        long askedNanos = nowNanos();
        boolean isChecked = checksBrokers && terms.uncheckedWay == null;
        var reply = new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                if (response != null) tally.answered(nowNanos() - askedNanos);
                if (!isChecked && staysWithCluster && known.otherCluster(response) instanceof String other) {
                    answer.completeExceptionally(failure.end(replaced(at, other)));
                    return;
                }
                if (isChecked) known.answered(at);
                if (checksBrokers) known.learn(response);
                requestLog.answered(at, request, response);
                answer.complete(response);
            }

            @Override
            public void unanswered(Silence why) {
                if (why.cause() == Silence.Cause.UNSAFE || why.cause() == Silence.Cause.DENIED) wasTurnedAway = true;
                if (isChecked) known.unanswered(at, why);
                entrances.failed(at);
                requestLog.unanswered(at, request, why);
                answer.completeExceptionally(failure.hasHappened() ? failure.exception() : failure(at, request, why));
            }

            @Override
            public boolean admits(int bytes) {
                return terms.admits.test(bytes);
            }
        };
        inOrder(() -> {
            WatchedLink link = link(at, terms.uncheckedWay == null ? way(request) : terms.uncheckedWay);
            if (isChecked) link.link.to(known.at(at));
            link.ask(request, terms.versionMax, terms.timeoutMs, role, answer::isCancelled, reply);
            if (role != null) overdue.watch(link);
        });
        return answer;
    }

    private static Refused replaced(Endpoint at, String otherCluster) {
        return new Refused(Errors.INCONSISTENT_CLUSTER_ID, at.toString(), "no broker of this client's cluster responds,"
                + " and cluster " + Printable.escape(otherCluster) + " has taken its address. To continue with such a"
                + " cluster, set metadata.recovery.strategy=rebootstrap");
    }

    /// A task can overtake another when the loop's mailbox is full. Requests must not, or an older offset commit could
    /// overwrite a newer one. So whichever task runs first does the oldest step that was given here.
    public void inOrder(Runnable step) {
        steps.add(step);
        loop.insist(() -> steps.remove().run());
    }

    private static RuntimeException failure(Endpoint at, Request request, Silence why) {
        return switch (why.cause()) {
            case UNREACHABLE, NOT_LOCATED, MISDIRECTED -> new Unreachable(why.why());
            case UNSAFE -> Refused.unsafe(at.toString(), why.why());
            case DENIED -> new Refused(Errors.SASL_AUTHENTICATION_FAILED, at.toString(), why.why());
            case UNSUPPORTED -> new Refused(Errors.UNSUPPORTED_VERSION, request.api().apiName(), why.why());
        };
    }

    /// Asks one after the other until one answers, those last that are overdue, have told us to wait, or whose
    /// connection has just broken. See [FirstAnswer].
    ///
    /// @return exceptionally with what the last one came to
    public CompletableFuture<Response> askSomebody(Request request, List<Endpoint> candidates) {
        CompletableFuture<Response> done = failure.future();
        FirstAnswer.of(this, request, candidates).whenComplete((first, why) -> {
            if (why == null) done.complete(first.response());
            else done.completeExceptionally(why);
        });
        return done;
    }

    List<Endpoint> promptFirst(List<Endpoint> candidates) {
        var now = new ArrayList<Endpoint>();
        var later = new ArrayList<Endpoint>();
        for (Endpoint each : candidates) (isPrompt(each) ? now : later).add(each);
        now.addAll(later);
        return now;
    }

    /// An overdue fetch speaks against its broker too. A rebalance is slow for other reasons.
    private boolean isPrompt(Endpoint at) {
        WatchedLink plain = links.get(at.toString());
        return (plain == null || plain.isPrompt()) && !isOverdue(at + FETCH_WAY) && !isOverdue(at + SHARE_WAY)
                && !known.isMisdirected(at);
    }

    private boolean isOverdue(String key) {
        return links.get(key) instanceof WatchedLink link && link.overdueNanos() <= nowNanos();
    }

    /// How long a broker may take for a response before another is asked.
    long patienceNanos(Endpoint at) {
        WatchedLink link = links.get(at.toString());
        return link == null ? WatchedLink.PATIENCE_NANOS_MIN : link.patienceNanos();
    }

    Entrances entrances() {
        return entrances;
    }

    /// A broker answers the requests of a connection in turn. Those that it may hold back for long go
    /// another way than heartbeats, commits and all that wants an answer now.
    private static String way(Request request) {
        return switch (request) {
            case FetchRequest _ -> FETCH_WAY;
            case ShareFetchRequest _, ShareAcknowledgeRequest _ -> SHARE_WAY;
            case JoinGroupRequest _, SyncGroupRequest _ -> " group";
            default -> "";
        };
    }

    private WatchedLink link(Endpoint at, String way) {
        return links.computeIfAbsent(at + way, _ -> new WatchedLink(at, new Link(
                new Link.Way(network, loop, world.clock(), clientId, requestTimeoutMs),
                new ClientManner(patience, world.random(), tally, spares, it -> greeted(at, it), nodePass), at),
                world.clock()));
    }

    private void greeted(Endpoint at, ApiVersionsResponse answer) {
        offers.put(at, answer);
        if (answer.finalizedFeaturesEpoch() >= greeting.finalizedFeaturesEpoch()) greeting = answer;
    }

    /// Whether the broker at an address is known to accept this version of an API.
    public boolean offers(Endpoint at, Api api, int version) {
        for (var each : offers.getOrDefault(at, ApiVersionsResponse.DEFAULT).apiKeys()) {
            if (each.apiKey() == api.key()) return each.maxVersion() >= version;
        }
        return false;
    }

    /// At which level the cluster has a feature, as far as a broker has said; 0 without it.
    public short feature(String name) {
        for (var each : greeting.finalizedFeatures()) if (each.name().equals(name)) return each.maxVersionLevel();
        return 0;
    }

    /// Asks any broker that can be reached, the bootstrap servers first; among controllers the active
    /// one. Blocks.
    public <A extends Response> A askAny(Request request, Class<A> type) {
        if (controllers != null) return controllers.askActive(request, type);
        long deadlineMs = nowMs() + timeoutMs;
        A response = askBootstrap(request, type);
        return type.cast(await(ZooKeeperController.follow(this, request, response, deadlineMs), deadlineMs));
    }

    /// As [#askSomebody], for a request that the controller decides.
    public CompletableFuture<Response> askController(Request request, List<Endpoint> candidates) {
        long deadlineMs = nowMs() + timeoutMs;
        return askSomebody(request, candidates)
                .thenCompose(response -> ZooKeeperController.follow(this, request, response, deadlineMs));
    }

    boolean usesZooKeeper() {
        return KafkaReleases.usesZooKeeper(greeting.apiKeys());
    }

    <A extends Response> A askBootstrap(Request request, Class<A> type) {
        long deadlineMs = nowMs() + timeoutMs;
        while (true) {
            try {
                return type.cast(entrances.ask(request, deadlineMs));
            } catch (Unreachable unreachable) {
                // Refused at once by everybody: a short command should say so rather than wait.
                boolean goesOn = nowMs() + RETRY_MS < deadlineMs && !bootstrap.isEmpty() && pause(unreachable);
                if (!goesOn) throw new Unreachable(unreachable.getMessage());
            }
        }
    }

    /// Asks who the brokers are, without waiting for it.
    public void learnBrokers() {
        if (controllers != null || bootstrap.isEmpty()) return;
        askSomebody(MetadataRequest.DEFAULT.withTopics(List.of()), bootstrap)
                .thenAccept(answer -> entrances.learn((MetadataResponse) answer));
    }

    /// Waits a little before something is tried again.
    ///
    /// @return false to give up, because the thread is interrupted or [CallerRetries] applies
    public boolean pause() {
        return pause(null);
    }

    /// As [#pause()], for a call whose leader or coordinator has refused it. The broker that named that one may be cut
    /// off from the others, so in time another is asked.
    public boolean pauseForNews(long callBeganMs) {
        seekNews(CallerRetries.beganMs(callBeganMs));
        return pause();
    }

    /// As [#pauseForNews], without the pause.
    public void seekNews(long callBeganMs) {
        entrances.passOver(callBeganMs);
    }

    private boolean pause(Unreachable last) {
        return (last == null || !Silence.isImmediate(last.getMessage()))
                && !CallerRetries.request() && sleep(RETRY_MS);
    }

    /// Waits by the clock of the client's world.
    ///
    /// @return false if interrupted
    public boolean sleep(long ms) {
        try {
            if (world instanceof SteppedWorld stepped) stepped.runUntil(() -> false, ms);
            else Thread.sleep(ms);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Waits for an answer.
    ///
    /// @throws Unreachable if none comes before `deadlineMs`
    public <A> A await(CompletableFuture<A> answer, long deadlineMs) {
        try {
            long leftMs = Math.max(1, deadlineMs - nowMs());
            if (!(world instanceof SteppedWorld stepped)) return answer.get(leftMs, TimeUnit.MILLISECONDS);
            if (!answer.isDone()) stepped.runUntil(answer::isDone, leftMs);
            return answer.get(0, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            failure.check();
            throw new Unreachable("no answer within " + timeoutMs + " ms");
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        } catch (ExecutionException e) {
            failure.check();
            if (e.getCause() instanceof RuntimeException cause) throw cause;
            throw new IllegalStateException(e.getCause());
        }
    }

    public <A> A await(CompletableFuture<A> answer) {
        return await(answer, nowMs() + timeoutMs);
    }

    /// Brokers and topics as of now. Blocks.
    ///
    /// @param topics null for all
    /// @throws Refused among controllers, who do not tell it
    public MetadataResponse metadata(List<String> topics, boolean create) {
        checkBrokers();
        MetadataRequest request = MetadataRequest.DEFAULT
                .withAllowAutoTopicCreation(create)
                .withTopics(topics == null ? null : topics.stream()
                        .map(name -> MetadataRequest.Topic.DEFAULT.withName(name)).toList());
        MetadataResponse now = askAny(request, MetadataResponse.class);
        entrances.learn(now);
        return now;
    }

    /// Where broker `id` listens, or the controller of that id among controllers. Blocks if it is not
    /// known, or may have changed.
    public Endpoint broker(int id) {
        if (controllers != null) return controllers.at(id);
        Endpoint at = entrances.ofBroker(id);
        if (at == null) throw new Unreachable("broker " + id + " is not in the cluster");
        return at;
    }

    /// Every broker. Blocks.
    public List<Endpoint> brokers() {
        var all = new ArrayList<Endpoint>();
        for (var each : metadata(List.of(), false).brokers()) all.add(new Endpoint(each.host(), each.port()));
        return all;
    }

    /// The apis and versions a broker offers.
    public CompletableFuture<Map<Api, ApiVersionsResponse.ApiVersion>> askVersions(Endpoint at) {
        // Any request makes the link ask first; a cluster is described by controllers, too.
        return ask(at, DescribeClusterRequest.DEFAULT).thenCompose(_ -> {
            CompletableFuture<Map<Api, ApiVersionsResponse.ApiVersion>> found = failure.future();
            loop.insist(() -> found.complete(link(at, "").link.versions()));
            return found;
        });
    }

    @Override
    public void close() {
        CompletableFuture<Void> done = failure.future();
        closed = true;
        log.silence();
        try {
            if (loop.post(() -> {
                for (WatchedLink each : links.values()) each.link.close();
                done.complete(null);
            })) await(done, nowMs() + Math.max(timeoutMs, CLOSE_MS_LEAST));
        } catch (KafkaException failed) {
            // A client that has failed has closed its connections.
            if (!failure.hasHappened()) throw failed;
        } finally {
            security.close();
            if (own != null) own.close();
            failure.close();
        }
    }
}
