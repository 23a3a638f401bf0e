package moldau.trials.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.cluster.Acl;
import moldau.state.cluster.AclFilter;
import moldau.state.cluster.Acls;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Uuid;
import moldau.wire.acl.AclPermission;
import moldau.wire.record.AccessControlEntryRecord;
import moldau.wire.record.RemoveAccessControlEntryRecord;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sets of rules and questions by chance: our decisions are those of Apache Kafka's StandardAuthorizer.
///
/// But for names that begin with an asterisk, which only groups and the like can have: there rules for all
/// names (`*`) do not hold for them in Apache Kafka 4.4, not even those that deny. Here they do.
@Tag("long")
class AuthorizerAgreesTest {
    private static final int SETS = Integer.getInteger("moldau.rulesets", 3_000);
    private static final int QUESTIONS = 30;
    private static final int RULES_MAX = 30;

    private final Random random = new Random(Long.getLong("moldau.seed", 21));
    private final Rules rules = new Rules(random);

    @Test
    void weDecideAsTheStandardAuthorizerDoes() throws UnknownHostException {
        int allowed = 0;
        int asked = 0;
        for (int set = 0; set < SETS; set++) {
            boolean isOpen = random.nextInt(4) == 0;
            Acls acls = someRules();
            var ours = new Authorizer(acls, Set.of("User:admin"), isOpen);
            StandardAuthorizer theirs = theirs(acls, isOpen);
            for (int i = 0; i < QUESTIONS; i++) {
                if (agree(ours, theirs)) allowed++;
                asked++;
            }
            assertEquals(answer(theirs), answer(acls), "what a filter finds, of " + acls);
        }
        assertTrue(allowed > asked / 5 && allowed < asked * 4 / 5, "one-sided: " + allowed + " of " + asked);
    }

    /// Some are taken away again, as the log of a cluster has it.
    private Acls someRules() {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        int count = random.nextInt(RULES_MAX);
        for (int i = 0; i < count; i++) {
            Acl acl = rules.rule();
            var id = new Uuid(1, i);
            fold.apply(new AccessControlEntryRecord(id, acl.resourceType(), acl.resourceName(), acl.patternType(),
                    acl.principal(), acl.host(), acl.operation(), acl.permissionType()));
            if (random.nextInt(4) == 0) fold.apply(new RemoveAccessControlEntryRecord(id));
        }
        return fold.image().acls();
    }

    private static StandardAuthorizer theirs(Acls acls, boolean isOpen) {
        var authorizer = new StandardAuthorizer();
        authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
        authorizer.configure(Map.of("node.id", "1", "super.users", "User:admin",
                "allow.everyone.if.no.acl.found", Boolean.toString(isOpen)));
        var all = new HashMap<org.apache.kafka.common.Uuid, StandardAcl>();
        // It does not take the same rule twice; a log of ours or theirs never has one.
        acls.each((_, acl) -> {
            StandardAcl each = StandardAcl.fromAclBinding(Rules.theirs(acl));
            if (!all.containsValue(each)) all.put(new org.apache.kafka.common.Uuid(1, all.size()), each);
        });
        authorizer.loadSnapshot(all);
        authorizer.completeInitialLoad();
        return authorizer;
    }

    private boolean agree(Authorizer ours, StandardAuthorizer theirs) throws UnknownHostException {
        String principal = rules.any(Rules.PRINCIPALS).replace('*', 'x');
        String host = rules.any(Rules.HOSTS);
        byte operation = (byte) (3 + random.nextInt(13));
        byte type = (byte) (2 + random.nextInt(6));
        String name = (rules.any(Rules.NAMES) + (random.nextInt(3) == 0 ? "x" : "")).replace("*", "ab");
        var context = new Context(SecurityUtils.parseKafkaPrincipal(principal), InetAddress.getByName(host));
        var action = new Action(AclOperation.fromCode(operation),
                new ResourcePattern(ResourceType.fromCode(type), name, PatternType.LITERAL), 1, false, false);
        var subject = new AclSubject(principal, host);
        var our = moldau.wire.acl.AclOperation.of(operation);
        var ourType = moldau.wire.acl.ResourceType.of(type);

        var expected = theirs.authorize(context, List.of(action)).getFirst();
        var verdict = ours.decide(subject, our, ourType, name);
        assertEquals(expected == AuthorizationResult.ALLOWED, verdict.isAllowed(),
                () -> verdict + " for " + action + " by " + subject + " under " + ours);
        if (verdict.acl() != null) {
            assertEquals(verdict.isAllowed(), verdict.acl().permissionType() == AclPermission.ALLOW.code());
        }
        var any = theirs.authorizeByResourceType(context, AclOperation.fromCode(operation),
                ResourceType.fromCode(type));
        assertEquals(any == AuthorizationResult.ALLOWED, ours.allowsAny(subject, our, ourType),
                () -> our + " on any " + ourType + " by " + subject + " under " + ours);
        return verdict.isAllowed();
    }

    // What a filter finds: the same question to both.

    private AclFilter filter;

    private Set<?> answer(StandardAuthorizer theirs) {
        Acl like = rules.rule();
        byte type = random.nextBoolean() ? 1 : like.resourceType();
        byte pattern = (byte) (1 + random.nextInt(4));
        String name = random.nextBoolean() ? null : like.resourceName();
        String principal = random.nextBoolean() ? null : like.principal();
        String host = random.nextBoolean() ? null : like.host();
        byte operation = random.nextInt(3) > 0 ? 1 : like.operation();
        byte permission = random.nextBoolean() ? 1 : like.permissionType();
        filter = new AclFilter(moldau.wire.acl.ResourceType.of(type), name, moldau.wire.acl.PatternType.of(pattern),
                principal, host, moldau.wire.acl.AclOperation.of(operation), AclPermission.of(permission));
        var found = new HashSet<>();
        theirs.acls(new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(type), name, PatternType.fromCode(pattern)),
                new AccessControlEntryFilter(principal, host, AclOperation.fromCode(operation),
                        AclPermissionType.fromCode(permission)))).forEach(found::add);
        return found;
    }

    private Set<?> answer(Acls ours) {
        var found = new HashSet<>();
        ours.each((_, acl) -> {
            if (filter.matches(acl)) found.add(Rules.theirs(acl));
        });
        return found;
    }

    private record Context(KafkaPrincipal principal, InetAddress clientAddress) implements AuthorizableRequestContext {
        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public int requestType() {
            return 0;
        }

        @Override
        public int requestVersion() {
            return 0;
        }

        @Override
        public String clientId() {
            return "";
        }

        @Override
        public int correlationId() {
            return 0;
        }
    }
}
