package moldau.plugins;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.connection.Request;
import moldau.broker.plugin.Judge;
import moldau.broker.plugin.PluginAuthorizer;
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
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `authorizer.class.name`.
final class AdaptedAuthorizer implements PluginAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptedAuthorizer.class);
    /// After so long it is said that a listener still waits.
    private static final long WAIT_MS = 5_000;

    private final Plugin<Authorizer> plugin;
    private final Authorizer authorizer;
    private final NodeSettings node;
    private final Map<String, CompletableFuture<Void>> ready = new ConcurrentHashMap<>();

    private record Info(
            ClusterResource clusterResource, int brokerId, Collection<Endpoint> endpoints, Endpoint interBrokerEndpoint,
            Collection<String> earlyStartListeners) implements AuthorizerServerInfo {}

    AdaptedAuthorizer(Configured<Authorizer> configured, NodeSettings node) {
        this.plugin = configured.plugin();
        this.authorizer = configured.instance();
        this.node = node;
    }

    /// Controllers' listeners are named as early, for without them there is no cluster that rules could be read from.
    /// Whether they may serve at once is still the authorizer's to say.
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
            if (!may.isDone()) LOG.warn("The listener {} serves nobody until {} has started", listener, plugin);
        });
    }

    CompletableFuture<Void> readyFor(String listener) {
        CompletableFuture<Void> may = ready.get(listener);
        return may != null ? may : CompletableFuture.completedFuture(null);
    }

    @Override
    public Judge judge(Request request) {
        return new OfRequest(AskingClient.of(request));
    }

    /// A fetch looks at a topic again for each partition and each time that it wakes: the plug-in is asked once.
    private final class OfRequest implements Judge {
        private final AskingClient client;
        private final Map<Action, Boolean> known = new ConcurrentHashMap<>();
        /// No connection is accepted before; should a request come all the same, it is denied.
        private final boolean isReady;

        OfRequest(AskingClient client) {
            this.client = client;
            this.isReady = readyFor(client.listenerName()).state() == Future.State.SUCCESS;
        }

        @Override
        public boolean allows(moldau.wire.acl.AclOperation what, moldau.wire.acl.ResourceType type, String name,
                boolean isNamed) {
            if (!isReady || name == null) return false;
            var resource = new ResourcePattern(ResourceType.fromCode(type.code()), name, PatternType.LITERAL);
            var action = new Action(AclOperation.fromCode(what.code()), resource, 1, isNamed, isNamed);
            Boolean before = known.get(action);
            if (before != null) return before;
            boolean may = isAllowed("authorize", () -> authorizer.authorize(client, List.of(action)).getFirst());
            known.put(action, may);
            return may;
        }

        @Override
        public boolean allowsAny(moldau.wire.acl.AclOperation what, moldau.wire.acl.ResourceType type) {
            return isReady && isAllowed("authorizeByResourceType", () -> authorizer.authorizeByResourceType(
                    client, AclOperation.fromCode(what.code()), ResourceType.fromCode(type.code())));
        }
    }

    private boolean isAllowed(String method, Callable<AuthorizationResult> question) {
        return plugin.now(method, question, AuthorizationResult.DENIED) == AuthorizationResult.ALLOWED;
    }

    @Override
    public CompletableFuture<Response> administer(Request request, moldau.wire.message.Request question) {
        var calls = new PluginAcls(plugin, authorizer, AskingClient.of(request));
        return switch (question) {
            case DescribeAclsRequest it -> calls.describe(it);
            case CreateAclsRequest it -> calls.create(it);
            case DeleteAclsRequest it -> calls.delete(it);
            default -> throw new AssertionError("not about rules: " + question.api());
        };
    }
}
