package moldau.trials.access;

import java.util.List;
import java.util.Random;
import moldau.state.cluster.Acl;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Access rules by chance, of few words, so that they meet.
record Rules(Random random) {
    static final List<String> PRINCIPALS = List.of(
            "User:alice", "User:bob", "User:CN=carol,OU=a:b", "User:*", "Group:*", "User:admin");
    static final List<String> NAMES = List.of(
            "a", "ab", "abc", "abd", "abcd", "b", "*", "*a", "logs.", "logs.web", "logs.web.eu", "kafka-cluster",
            "hardcode", "\u00e9", "~");
    static final List<String> HOSTS = List.of(
            "10.0.0.7", "10.0.1.7", "192.168.1.1", "0.0.0.1", "0:0:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:5",
            "255.255.255.255");
    private static final List<String> RULE_HOSTS = List.of(
            "*", "*", "*", "10.0.0.7", "10.0.0.0/24", "10.0.0.0/8", "10.0.0.7/31", "192.168.1.1/32", "0.0.0.0/0",
            "2001:db8::/32", "::/0", "0:0:0:0:0:0:0:1", "2001:db8::5", "::1/128", "10.0.1.130/25");

    <T> T any(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    Acl rule() {
        return new Acl((byte) (2 + random.nextInt(6)), any(NAMES), (byte) (random.nextInt(3) == 0 ? 4 : 3),
                any(PRINCIPALS), any(RULE_HOSTS), (byte) (2 + random.nextInt(14)),
                (byte) (random.nextInt(4) == 0 ? 2 : 3));
    }

    static AclBinding theirs(Acl acl) {
        return new AclBinding(
                new ResourcePattern(ResourceType.fromCode(acl.resourceType()), acl.resourceName(),
                        PatternType.fromCode(acl.patternType())),
                new AccessControlEntry(acl.principal(), acl.host(), AclOperation.fromCode(acl.operation()),
                        AclPermissionType.fromCode(acl.permissionType())));
    }
}
