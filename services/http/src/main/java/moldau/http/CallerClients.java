package moldau.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Shape;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SchemaStore;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;

/// The cluster as any client sees it. Connects with the first question, so that a console nobody
/// looks at costs nothing.
public final class CallerClients implements AutoCloseable {
    public static final String NEEDS_DESCRIBE = "You need the Describe permission on the cluster to see this.";

    private static final String BROKERS = "bootstrap.servers";
    /// A node that stops does not wait longer for what is still being sent.
    private static final Duration CLOSING = Duration.ofSeconds(2);
    /// Records may be a megabyte each, and many times that when they are unpacked.
    private static final Map<String, String> CONSUMER = Map.of(
            "fetch.max.bytes", "2097152", "max.partition.fetch.bytes", "524288", "max.poll.records", "8");

    private final Supplier<Map<String, String>> connection;
    private final String user;
    private Supplier<Registry> registry = () -> new LocalRegistry(new SchemaStore(this::admin));
    private RegistryClient schemas;
    private Admin admin;
    private Admin quickAdmin;
    private Producer producer;
    private boolean isClosed;

    /// @param bootstrap addresses of brokers, as in `bootstrap.servers`
    public CallerClients(String bootstrap) {
        this(() -> Map.of(BROKERS, bootstrap), null);
    }

    /// @param connection settings by which brokers are reached, `bootstrap.servers` among them; null as long as
    ///        there is nobody to ask
    /// @param user who asks, as people are told it; null if nobody was asked
    public CallerClients(Supplier<Map<String, String>> connection, String user) {
        this.connection = connection;
        this.user = user;
    }

    public String bootstrap() {
        return connection().get(BROKERS);
    }

    /// Who asks; null if nobody was asked who they are.
    public String user() {
        return user;
    }

    /// The settings by which a client connects as this caller. They may hold a password.
    public Map<String, String> connection() {
        Map<String, String> known = connection.get();
        if (known == null) throw new Refusal(503, "the node is starting");
        return known;
    }

    /// Asks for nothing, to see whether one is let in. Blocks.
    ///
    /// @throws Refused if not
    public void knock() {
        quickAdmin().describeCluster();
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
        Links links = quickAdmin().links();
        var answer = (DescribeClusterResponse) links.await(links.askSomebody(
                DescribeClusterRequest.DEFAULT.withIncludeClusterAuthorizedOperations(true), links.bootstrap()));
        return (Math.max(0, answer.clusterAuthorizedOperations()) & 1 << operation.code()) != 0;
    }

    /// Has records read and written by this registry, and not by one of its own on the cluster's topic.
    public synchronized CallerClients withRegistry(Supplier<Registry> other) {
        registry = other;
        return this;
    }

    public synchronized RegistryClient schemas() {
        if (schemas == null) schemas = new RegistryClient(registry.get());
        return schemas;
    }

    public synchronized Admin admin() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (admin == null) admin = Admin.open(settings(Map.of("request.timeout.ms", "10000")));
        return admin;
    }

    /// For requests that a broker answers from its own metadata. A connection's responses come in order, so on the
    /// connections of [#admin] they would wait behind a request for a controller or a leader that is gone.
    public synchronized Admin quickAdmin() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (quickAdmin == null) {
            quickAdmin = Admin.open(settings(Map.of("request.timeout.ms", "10000", "default.api.timeout.ms", "10000")));
        }
        return quickAdmin;
    }

    /// It gives a record up after ten seconds, so that none is written minutes after a page has said that it failed.
    public synchronized Producer producer() {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (producer == null) {
            producer = Producer.open(settings(Map.of("max.block.ms", "10000", "delivery.timeout.ms", "10000")));
        }
        return producer;
    }

    /// For the one who asked; it is closed with the answer.
    public Consumer consumer() {
        return consumer(Map.of());
    }

    public Consumer consumer(Map<String, String> changes) {
        return consumer(changes, Shape.RECEIVED);
    }

    public Consumer consumer(Map<String, String> changes, Shape<?> shape) {
        var more = new HashMap<>(CONSUMER);
        more.putAll(changes);
        more.put("auto.offset.reset", "earliest");
        return Consumer.open(null, settings(more), shape, List.of());
    }

    private Map<String, String> settings(Map<String, String> more) {
        var settings = new HashMap<String, String>(more);
        settings.putAll(connection());
        settings.put("client.id", "console");
        return settings;
    }

    /// What the cluster refuses is a refusal in its own words, not a fault of the console.
    public static Answerer explained(Answerer answerer) {
        return call -> {
            try {
                answerer.answer(call);
            } catch (Refused e) {
                throw new Refusal(status(e), e.words());
            } catch (Unreachable e) {
                throw new Refusal(503, e.getMessage());
            } catch (RegistryError e) {
                // That another registry wants a password does not end the session here.
                throw new Refusal(e.status() == 401 ? 403 : e.status() >= 500 ? 503 : e.status(), e.getMessage());
            }
        };
    }

    /// For a part of a page: who may not know it is told so there, and sees the rest.
    public static Map<String, Object> ifAllowed(Supplier<Map<String, Object>> part) {
        try {
            return part.get();
        } catch (Refused e) {
            if (status(e) == 403) return Map.of("denied", e.words());
            throw e;
        }
    }

    private static int status(Refused e) {
        return switch (e.code()) {
            // Whoever was let in before is not any more.
            case Errors.SASL_AUTHENTICATION_FAILED -> e.isByTls() ? 503 : 401;
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
                Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> 403;
            default -> 409;
        };
    }

    /// Connects anew with the next question, by the settings as they are then.
    public synchronized void forget() {
        if (admin != null) admin.close();
        if (quickAdmin != null) quickAdmin.close();
        admin = null;
        quickAdmin = null;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (admin != null) admin.close();
        if (quickAdmin != null) quickAdmin.close();
        if (producer != null) producer.close(CLOSING);
    }
}
