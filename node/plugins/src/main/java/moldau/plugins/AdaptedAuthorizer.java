package moldau.plugins;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.connection.Request;
import moldau.broker.plugin.PluginAuthorizer;
import moldau.broker.plugin.RequestAuthorizer;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.Response;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adapts the plug-in of `authorizer.class.name`.
final class AdaptedAuthorizer implements PluginAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptedAuthorizer.class);
    /// The delay before a warning that a listener is still waiting for the authorizer to start.
    private static final long WAIT_MS = 5_000;
    /// This many requests of different connections are authorized at the same time. Idle threads end.
    private static final int THREADS_MAX = 16;
    private static final int WAITING_MAX = 100_000;

    private final Plugin<Authorizer> plugin;
    private final Authorizer authorizer;
    private final NodeSettings node;
    private final Map<String, CompletableFuture<Void>> ready = new ConcurrentHashMap<>();
    /// Null unless the plug-in brings Apache's classes.
    private final RequestContexts contexts;
    private final ExecutorService brokerThreads;
    /// Controller listeners have their own threads, so that heartbeats and votes do not wait behind clients.
    private final ExecutorService controllerThreads;

    private record Info(
            ClusterResource clusterResource, int brokerId, Collection<Endpoint> endpoints, Endpoint interBrokerEndpoint,
            Collection<String> earlyStartListeners) implements AuthorizerServerInfo {}

    AdaptedAuthorizer(Configured<Authorizer> configured, NodeSettings node) {
        this.plugin = configured.plugin();
        this.authorizer = configured.instance();
        this.node = node;
        this.contexts = plugin.now("loading Apache Kafka's RequestContext",
                () -> RequestContexts.of(authorizer.getClass().getClassLoader()), null);
        this.brokerThreads = plugin.threads("broker", THREADS_MAX, WAITING_MAX);
        this.controllerThreads = plugin.threads("controller", THREADS_MAX, WAITING_MAX);
    }

    /// Starts the authorizer. Controller listeners are passed as early-start listeners, because ACLs cannot be read
    /// from a cluster that has no controller. The authorizer still decides when each listener opens.
    void start(String clusterId) {
        List<Endpoint> endpoints = node.listeners().stream().map(each -> new Endpoint(each.name(),
                SecurityProtocol.valueOf(each.protocol().name()), each.at().host(), each.at().port())).toList();
        Endpoint amongBrokers = endpoints.stream().filter(each -> each.listener().equals(node.interBrokerListener()))
                .findFirst().orElse(endpoints.getFirst());
        List<String> early = node.controllerListeners().stream().map(Listener::name).toList();
        var info = new Info(new ClusterResource(clusterId), node.nodeId(), endpoints, amongBrokers, early);
        plugin.begin("start", () -> {
            var stages = authorizer.start(info);
            if (stages == null) return null;
            stages.forEach((endpoint, stage) -> await(endpoint.listener(), stage));
            return null;
        });
    }

    private void await(String listener, CompletionStage<Void> stage) {
        var may = new CompletableFuture<Void>();
        ready.put(listener, may);
        stage.whenComplete((_, thrown) -> {
            if (thrown == null) may.complete(null);
            else may.completeExceptionally(SettingsRefused.because(plugin.refusal("start", thrown)));
        });
        CompletableFuture.delayedExecutor(WAIT_MS, TimeUnit.MILLISECONDS).execute(() -> {
            if (!may.isDone()) LOG.warn("Listener {} accepts no connections until {} has started", listener, plugin);
        });
    }

    CompletableFuture<Void> readyFor(String listener) {
        CompletableFuture<Void> may = ready.get(listener);
        return may != null ? may : CompletableFuture.completedFuture(null);
    }

    @Override
    public RequestAuthorizer judge(Request request) {
        return new OfRequest(RequestContexts.Facts.of(request, node.interBrokerListener()));
    }

    @Override
    public CompletableFuture<Boolean> offLoop(Request request, Runnable questions) {
        var isDone = new CompletableFuture<Boolean>();
        try {
            (request.listener().controller() ? controllerThreads : brokerThreads).execute(() -> {
                if (isDone.isDone()) return;
                questions.run();
                isDone.complete(true);
            });
        } catch (RejectedExecutionException full) {
            isDone.complete(false);
        }
        return isDone.completeOnTimeout(false, Plugin.PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private AuthorizableRequestContext context(RequestContexts.Facts facts) throws ReflectiveOperationException {
        return contexts == null ? facts.client() : contexts.create(facts);
    }

    private final class OfRequest implements RequestAuthorizer {
        private final RequestContexts.Facts facts;
        /// Whether the authorizer has started for this listener. If a request arrives earlier, which it should not, it
        /// is denied.
        private final boolean isReady;

        OfRequest(RequestContexts.Facts facts) {
            this.facts = facts;
            this.isReady = readyFor(facts.client().listenerName()).state() == Future.State.SUCCESS;
        }

        @Override
        public boolean allows(moldau.wire.acl.AclOperation what, moldau.wire.acl.ResourceType type, String name,
                boolean isNamed) {
            return isReady && isAllowed("authorize", () -> {
                var resource = new ResourcePattern(ResourceType.fromCode(type.code()), name, PatternType.LITERAL);
                var action = new Action(AclOperation.fromCode(what.code()), resource, 1, isNamed, isNamed);
                return authorizer.authorize(context(facts), List.of(action)).getFirst();
            });
        }

        @Override
        public boolean allowsAny(moldau.wire.acl.AclOperation what, moldau.wire.acl.ResourceType type) {
            return isReady && isAllowed("authorizeByResourceType", () -> authorizer.authorizeByResourceType(
                    context(facts), AclOperation.fromCode(what.code()), ResourceType.fromCode(type.code())));
        }
    }

    private boolean isAllowed(String method, Callable<AuthorizationResult> question) {
        return plugin.now(method, question, AuthorizationResult.DENIED) == AuthorizationResult.ALLOWED;
    }

    @Override
    public CompletableFuture<Response> administer(Request request, moldau.wire.message.Request question) {
        var facts = RequestContexts.Facts.of(request, node.interBrokerListener());
        var calls = new PluginAcls(plugin, authorizer, () -> context(facts));
        return switch (question) {
            case DescribeAclsRequest it -> calls.describe(it);
            case CreateAclsRequest it -> calls.create(it);
            case DeleteAclsRequest it -> calls.delete(it);
            default -> throw new AssertionError("not about rules: " + question.api());
        };
    }
}
