package org.apache.kafka.server.authorizer;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// A node's plug-in that decides who may do what (`authorizer.class.name`, KIP-504). It is asked on several threads at
/// once; [#authorize] on those that serve clients, so it must not wait for anything.
public interface Authorizer extends Configurable, Closeable {
    /// @return for each listener, a stage that completes when the listener may accept connections
    Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo serverInfo);

    /// @return an answer for each action, in their order
    List<AuthorizationResult> authorize(AuthorizableRequestContext requestContext, List<Action> actions);

    List<? extends CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext requestContext, List<AclBinding> aclBindings);

    List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext requestContext, List<AclBindingFilter> aclBindingFilters);

    Iterable<AclBinding> acls(AclBindingFilter filter);

    /// @return -1 if it is not known
    default int aclCount() {
        return -1;
    }

    /// Checks whether the operation is allowed on at least one resource of the type (KIP-679). That is so if it is
    /// allowed on a resource without ACLs, or if an ALLOW entry of [#acls] is not fully covered by a DENY entry.
    default AuthorizationResult authorizeByResourceType(
            AuthorizableRequestContext requestContext, AclOperation op, ResourceType resourceType) {
        var unnamed = new Action(op, new ResourcePattern(resourceType, "hardcode", PatternType.LITERAL), 0, true,
                false);
        if (authorize(requestContext, List.of(unnamed)).getFirst() == AuthorizationResult.ALLOWED) {
            return AuthorizationResult.ALLOWED;
        }
        KafkaPrincipal who = requestContext.principal();
        List<String> principals = List.of(who.getPrincipalType() + ":" + who.getName(), "User:*");
        List<String> hosts = List.of(requestContext.clientAddress().getHostAddress(), "*");
        var allowed = new ArrayList<ResourcePattern>();
        var denied = new ArrayList<ResourcePattern>();
        for (AclBinding each : acls(new AclBindingFilter(
                new ResourcePatternFilter(resourceType, null, PatternType.ANY), AccessControlEntryFilter.ANY))) {
            AccessControlEntry rule = each.entry();
            if (!principals.contains(rule.principal()) || !hosts.contains(rule.host())) continue;
            if (rule.operation() != op && rule.operation() != AclOperation.ALL) continue;
            (rule.permissionType() == AclPermissionType.ALLOW ? allowed : denied).add(each.pattern());
        }
        boolean isAnyLeft = allowed.stream().anyMatch(one -> denied.stream().noneMatch(other -> covers(other, one)));
        return isAnyLeft ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED;
    }

    private static boolean covers(ResourcePattern outer, ResourcePattern inner) {
        if (outer.patternType() == PatternType.PREFIXED) return inner.name().startsWith(outer.name());
        return outer.name().equals(ResourcePattern.WILDCARD_RESOURCE) || outer.equals(inner);
    }
}
