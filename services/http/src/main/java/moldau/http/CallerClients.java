package moldau.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.RecordTimes;
import moldau.client.net.Links;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.SchemaCache;
import moldau.registry.store.SchemaStore;
import moldau.wire.acl.AclOperation;

/// The Kafka clients that act for one HTTP caller. They connect on first use, so that an unused console costs nothing.
public final class CallerClients implements AutoCloseable {
    public static final String NEEDS_DESCRIBE = "You need the Describe permission on the cluster to see this.";

    private static final String BROKERS = "bootstrap.servers";
    /// How long closing waits for the producer's unsent records.
    private static final Duration CLOSING = Duration.ofSeconds(2);

    private final Supplier<Map<String, String>> connection;
    private final String user;
    private Supplier<Registry> registry = () -> new LocalRegistry(new SchemaStore(this::admin));
    private SchemaCache schemaCache = new SchemaCache();
    private volatile Supplier<String> consolePass = () -> null;
    /// Null to show the address that the clients use.
    private volatile Supplier<String> shownAddress;
    private volatile IntFunction<String> shownBrokers = _ -> null;
    private volatile BooleanSupplier passwordIsValid = () -> true;
    /// Null outside a node.
    private volatile Supplier<ClusterAdmin> nodeAdmin;
    private RegistryClient schemas;
    private ClusterAdmin admin;
    private ClusterAdmin quickAdmin;
    private Producer producer;
    private boolean isClosed;

    /// @param bootstrap addresses of brokers, as in `bootstrap.servers`
    public CallerClients(String bootstrap) {
        this(() -> Map.of(BROKERS, bootstrap), null);
    }

    /// @param connection supplies the client settings, including `bootstrap.servers`; returns null while the node is
    ///     starting
    /// @param user the caller's name for display; null without authentication
    public CallerClients(Supplier<Map<String, String>> connection, String user) {
        this.connection = connection;
        this.user = user;
    }

    /// The address that the caller is told for clients of their own.
    public String bootstrap() {
        String used = connection().get(BROKERS);
        return shownAddress == null ? used : shownAddress.get();
    }

    /// The address of a broker for the caller's own clients; null if it is the one that these clients are told.
    public String shownAddress(int brokerId) {
        return shownBrokers.apply(brokerId);
    }

    /// For clients that take a way inside the node, which others do not have.
    public CallerClients withShownAddresses(Supplier<String> address, IntFunction<String> ofBrokers) {
        shownAddress = address;
        shownBrokers = ofBrokers;
        return this;
    }

    /// Says how to find out whether the caller's password is still valid, without asking a broker.
    public CallerClients withPassword(BooleanSupplier isValid) {
        passwordIsValid = isValid;
        return this;
    }

    /// It outlives these clients, and holds none of them.
    BooleanSupplier passwordIsValid() {
        return passwordIsValid;
    }

    /// Returns the caller's user name, or null without authentication.
    public String user() {
        return user;
    }

    /// The settings by which a client connects as this caller. They may hold a password.
    public Map<String, String> connection() {
        Map<String, String> known = connection.get();
        if (known == null) throw new Refusal(503, "the node is starting");
        return known;
    }

    /// Whether the connections use TLS or SASL.
    public boolean isSecured() {
        return !connection().getOrDefault("security.protocol", "PLAINTEXT").strip().equalsIgnoreCase("PLAINTEXT");
    }

    /// Checks the caller's credentials by sending a DescribeCluster request. Blocks.
    ///
    /// @throws Refused if the broker rejects them
    public void knock() {
        quickAdmin().nodes().describe();
    }

    /// Whether the caller has `Describe` on the cluster. Check this before showing anything that the node knows by
    /// itself, because no broker authorizes that. Blocks.
    public boolean mayDescribe() {
        return may(AclOperation.DESCRIBE);
    }

    /// Whether ACLs may hide topics and groups from the caller, which is taken to be so unless the caller administers
    /// the cluster. An empty list then does not mean that the cluster is empty. Blocks.
    public boolean isRestricted() {
        return !may(AclOperation.ALTER);
    }

    private boolean may(AclOperation operation) {
        return quickAdmin().nodes().bootstrapPermits(operation);
    }

    /// Uses the given schema registry, instead of a private one that reads the cluster's schema topic.
    public synchronized CallerClients withRegistry(Supplier<Registry> other) {
        registry = other;
        return this;
    }

    /// Uses a cache of parsed schemas that all callers share.
    public synchronized CallerClients withSchemaCache(SchemaCache shared) {
        schemaCache = shared;
        return this;
    }

    /// Gives [#inspector] a client with the node's own permissions.
    public CallerClients withNodeAdmin(Supplier<ClusterAdmin> admin) {
        nodeAdmin = admin;
        return this;
    }

    /// The client that finds out how a topic's records have to be written. The node looks for a caller who may write
    /// the topic but lacks the `needed` permission, so no record that this client reads may be shown. Blocks.
    public ClusterAdmin inspector(String topic, AclOperation needed) {
        if (nodeAdmin == null) return admin();
        int allowed = Math.max(0, admin().topics().metadataRequest(List.of(topic), true).await().topics().getFirst()
                .topicAuthorizedOperations());
        int write = 1 << AclOperation.WRITE.code();
        return (allowed & (write | 1 << needed.code())) == write ? nodeAdmin.get() : admin();
    }

    /// The [#inspector] of a topic's keys.
    public ClusterAdmin keyReader(String topic) {
        return inspector(topic, AclOperation.READ);
    }

    /// Sets the token by which brokers recognize the requests that the console makes on its own to fill a page.
    ///
    /// @param pass returns null if brokers need none
    CallerClients withConsolePass(Supplier<String> pass) {
        consolePass = pass;
        return this;
    }

    public synchronized RegistryClient schemas() {
        if (schemas == null) schemas = new RegistryClient(registry.get(), schemaCache);
        return schemas;
    }

    public synchronized ClusterAdmin admin() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (isDue(admin)) admin = ClusterAdmin.open(ofPage(settings(Map.of("request.timeout.ms", "10000"))));
        return admin;
    }

    /// For requests that a broker answers from its own metadata. A connection's responses come in order, so on the
    /// connections of [#admin] they would wait behind a request for a controller or a leader that is gone.
    public synchronized ClusterAdmin quickAdmin() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (isDue(quickAdmin)) {
            quickAdmin = ClusterAdmin.open(
                    ofPage(settings(Map.of("request.timeout.ms", "10000", "default.api.timeout.ms", "10000"))));
        }
        return quickAdmin;
    }

    /// Whether a client has to be opened. One whose event loop has failed is closed, to be replaced.
    private static boolean isDue(ClusterAdmin client) {
        if (client == null) return true;
        if (!client.hasFailed()) return false;
        client.close();
        return true;
    }

    /// Returns the caller's producer. Its delivery timeout is ten seconds, so that no record is written minutes after a
    /// page has reported a failure.
    public synchronized Producer producer() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (producer == null || producer.hasFailed()) {
            if (producer != null) producer.close(Duration.ZERO);
            producer = Producer.open(settings(Map.of("max.block.ms", "10000", "delivery.timeout.ms", "10000")));
        }
        return producer;
    }

    /// A consumer without a group, which the caller closes.
    ///
    /// @throws Refusal if there is no memory for it
    public RecordReader reader(ServiceMemory memory, Map<String, String> changes) {
        return new RecordReader(memory, consumerSettings(changes));
    }

    /// As [#reader], for records that the caller is not shown. The audit log does not count it as the caller's read.
    public RecordReader lookupReader(ServiceMemory memory, Map<String, String> changes) {
        return new RecordReader(memory, ofPage(consumerSettings(changes)));
    }

    /// A consumer that only tells when records were written, which the caller closes.
    public Consumer recordTimes(Map<String, String> changes) {
        return RecordTimes.open(ofPage(consumerSettings(changes)));
    }

    private Map<String, String> ofPage(Map<String, String> settings) {
        String pass = consolePass.get();
        if (pass != null) settings.put(Links.NODE_PASS, settings.getOrDefault(Links.NODE_PASS, "") + "\n" + pass);
        return settings;
    }

    private Map<String, String> consumerSettings(Map<String, String> changes) {
        var more = new HashMap<>(changes);
        more.put("auto.offset.reset", "earliest");
        // The console shows the log as it is, and marks the records of open and aborted transactions.
        more.putIfAbsent("isolation.level", "read_uncommitted");
        // Looking at a topic must not bring it back after its deletion.
        more.put("allow.auto.create.topics", "false");
        return settings(more);
    }

    private Map<String, String> settings(Map<String, String> more) {
        var settings = new HashMap<String, String>(more);
        settings.putAll(connection());
        settings.put("client.id", "console");
        return settings;
    }

    /// Wraps a handler so that errors of the cluster or the registry become HTTP errors with the original message, and
    /// are not reported as bugs.
    public static Answerer explained(Answerer answerer) {
        return call -> {
            try {
                answerer.answer(call);
            } catch (Refused | Unreachable | RegistryError e) {
                throw Refusal.of(e);
            }
        };
    }

    /// Computes one section of a page. An authorization failure is returned as `denied`, so that the rest of the page
    /// still shows.
    public static Map<String, Object> ifAllowed(Supplier<Map<String, Object>> part) {
        try {
            return part.get();
        } catch (Refused e) {
            if (Refusal.of(e).status() == 403) return Map.of("denied", e.words());
            throw e;
        }
    }

    /// Whether the caller has logged out, or the node is stopping.
    public synchronized boolean isClosed() {
        return isClosed;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (admin != null) admin.close();
        if (quickAdmin != null) quickAdmin.close();
        if (producer != null) producer.close(CLOSING);
    }
}
