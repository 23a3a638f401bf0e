package acme.teams;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.CumulativeCount;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;

/// Plug-ins that share a class of their own: a principal that knows its team.
public final class Teams {
    static final class Member extends KafkaPrincipal {
        final String team;

        Member(String name, String team) {
            super(USER_TYPE, name);
            this.team = team;
        }
    }

    /// The user `red-alice` is `alice` of the team `red`; who does not log in is a node.
    public static final class Builder implements KafkaPrincipalBuilder {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            if (!(context instanceof SaslAuthenticationContext sasl)) return new Member("node", "nodes");
            String[] parts = sasl.server().getAuthorizationID().split("-");
            return new Member(parts[1], parts[0]);
        }

        @Override
        public byte[] serialize(KafkaPrincipal it) {
            return (((Member) it).team + "-" + it.getName()).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            String[] parts = new String(bytes, StandardCharsets.UTF_8).split("-");
            return new Member(parts[1], parts[0]);
        }
    }

    /// A team has the topics that begin with its name, and those that a rule gives to one of its members.
    public static final class Rules implements Authorizer, Monitorable {
        private final Set<AclBinding> rules = ConcurrentHashMap.newKeySet();
        private Sensor refusals;
        private String node;

        @Override
        public void configure(Map<String, ?> configs) {
            node = (String) configs.get("node.id");
        }

        @Override
        public void withPluginMetrics(PluginMetrics metrics) {
            refusals = metrics.addSensor("refusals");
            refusals.add(metrics.metricName("refusals", "", new LinkedHashMap<>()), new CumulativeCount());
        }

        @Override
        public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo info) {
            var stages = new HashMap<Endpoint, CompletableFuture<Void>>();
            @SuppressWarnings("unchecked")
            var given = (CompletableFuture<Void>) System.getProperties().remove("acme.stage." + node);
            var soon = given != null ? given : CompletableFuture.runAsync(
                    () -> System.setProperty("acme.started." + node, "yes"),
                    CompletableFuture.delayedExecutor(700, TimeUnit.MILLISECONDS));
            for (Endpoint each : info.endpoints()) stages.put(each, soon);
            return stages;
        }

        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
            return actions.stream().map(each -> may((Member) context.principal(), each)
                    ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED).toList();
        }

        private boolean may(Member who, Action action) {
            String name = action.resourcePattern().name();
            if (name.equals("red-throws")) {
                Thread.currentThread().interrupt();
                throw new StackOverflowError("on purpose");
            }
            if (name.equals("red-hangs")) ((CompletableFuture<?>) System.getProperties().get("acme.release")).join();
            boolean may = who.team.equals("nodes")
                    || action.resourcePattern().resourceType() == ResourceType.GROUP
                    || name.startsWith(who.team + "-")
                    || rules.stream().anyMatch(each -> each.pattern().name().equals(name)
                            && each.entry().principal().equals(who.toString()));
            if (!may && action.logIfDenied()) refusals.record();
            return may;
        }

        @Override
        public List<? extends CompletionStage<AclCreateResult>> createAcls(
                AuthorizableRequestContext context, List<AclBinding> bindings) {
            return bindings.stream().map(each -> CompletableFuture.supplyAsync(() -> {
                if (each.entry().permissionType() == AclPermissionType.DENY) {
                    return new AclCreateResult(new InvalidRequestException("only rules that allow"));
                }
                rules.add(each);
                return AclCreateResult.SUCCESS;
            })).toList();
        }

        @Override
        public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
                AuthorizableRequestContext context, List<AclBindingFilter> filters) {
            return filters.stream().map(filter -> {
                List<AclBinding> found = acls(filter);
                found.forEach(rules::remove);
                return CompletableFuture.completedFuture(
                        new AclDeleteResult(found.stream().map(AclDeleteResult.AclBindingDeleteResult::new).toList()));
            }).toList();
        }

        @Override
        public List<AclBinding> acls(AclBindingFilter filter) {
            return rules.stream().filter(filter::matches).toList();
        }

        @Override
        public void close() {
            System.setProperty("acme.closed." + node, "yes");
        }
    }

    /// A team shares the quota that is set for the user of its name.
    public static final class Shares implements ClientQuotaCallback {
        private final Map<String, Double> limits = new ConcurrentHashMap<>();

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal who, String clientId) {
            return Map.of("team", who instanceof Member member ? member.team : "");
        }

        @Override
        public Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
            return limits.get(type + tags.get("team"));
        }

        @Override
        public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double value) {
            limits.put(type + entity.configEntities().getFirst().name(), value);
        }

        @Override
        public void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {
            limits.remove(type + entity.configEntities().getFirst().name());
        }

        @Override
        public boolean quotaResetRequired(ClientQuotaType type) {
            return false;
        }

        @Override
        public void close() {}
    }
}
