package acme.heir;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/// Reads Apache's internal request context and may block, as the authorizer of Open Policy Agent does.
public final class Agent implements Authorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext given, List<Action> actions) {
        var context = (RequestContext) given;
        String thread = Thread.currentThread().getName();
        if (!thread.startsWith("plugin-")) System.setProperty("acme.blocked", context.header.apiKey() + " " + thread);
        String name = actions.getFirst().resourcePattern().name();
        if (name.equals("slow")) {
            System.setProperty("acme.context", context.clientAddress + " " + context.header.data().clientId() + " "
                    + context.header.apiKey() + " " + context.listenerName.value() + " "
                    + context.clientInformation.softwareName() + " " + context.principal);
            ((CompletableFuture<?>) System.getProperties().get("acme.entered")).complete(null);
            ((CompletableFuture<?>) System.getProperties().get("acme.release")).join();
        }
        boolean deletesAll = name.equals("kafka-cluster") && actions.getFirst().operation() == AclOperation.DELETE;
        boolean isFrozen = actions.getFirst().operation() == AclOperation.CREATE && Boolean.getBoolean("acme.frozen");
        boolean isDenied = deletesAll || isFrozen || name.equals(System.getProperty("acme.denied"));
        return List.of(isDenied ? AuthorizationResult.DENIED : AuthorizationResult.ALLOWED);
    }

    @Override
    public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo info) {
        return Map.of();
    }

    @Override
    public List<? extends CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext context, List<AclBinding> bindings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext context, List<AclBindingFilter> filters) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<AclBinding> acls(AclBindingFilter filter) {
        return List.of();
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
