package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.state.cluster.Acl;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorReport;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.Test;

class AclChangesTest {
    private static final Acl SHOP_TOPIC = allow("shop", ResourceType.TOPIC, "orders");
    private static final Acl SHOP_GROUP = allow("shop", ResourceType.GROUP, "billing");
    private static final Acl OTHER_GROUP = allow("other", ResourceType.GROUP, "reports");

    private final MirrorNotes notes = new MirrorNotes();

    /// Of these topics, `orders` is mirrored and all others are writable.
    private record Named(Collection<String> names) implements LocalTopics {
        @Override
        public Outline outline(String topic) {
            return names.contains(topic) ? new Outline("id", 1, 1, 0) : null;
        }

        @Override
        public String setting(String topic, String key) {
            return topic.equals("orders") && key.equals(TopicMirror.NAME) ? "m" : null;
        }
    }

    private static Acl allow(String user, ResourceType type, String name) {
        return new Acl(type.code(), name, PatternType.LITERAL.code(), "User:" + user, "*", AclOperation.READ.code(),
                AclPermission.ALLOW.code());
    }

    private AclChanges decide(
            Map<String, String> more, List<String> topics, Set<Acl> here, Set<Acl> seen, Acl... there) {
        var fields = new HashMap<>(Map.of("source", "old:9092", "state", "1 running", "topics", "orders"));
        fields.putAll(more);
        var answer = DescribeAclsResponse.DEFAULT.withResources(Stream.of(there).map(each ->
                new DescribeAclsResponse.Resource(each.resourceType(), each.resourceName(), each.patternType(),
                        List.of(new DescribeAclsResponse.Acl(
                                each.principal(), each.host(), each.operation(), each.permissionType())))).toList());
        return AclChanges.of(MirrorDefinition.parse("m", fields), answer,
                new AclChanges.Here(new Named(topics), List.of(), "StandardAuthorizer", here), seen, notes);
    }

    @Test
    void aClusterInUseGetsUnrelatedAclsOnlyOnRequest() {
        Acl[] all = {SHOP_TOPIC, SHOP_GROUP, OTHER_GROUP};
        List<String> inUse = List.of("orders", "local");

        assertEquals(List.of(all), decide(Map.of(), List.of("orders"), Set.of(), Set.of(), all).created());
        assertEquals(List.of(SHOP_TOPIC, SHOP_GROUP), decide(Map.of(), inUse, Set.of(), Set.of(), all).created());
        assertEquals(List.of(all), decide(Map.of("copies", "acls"), inUse, Set.of(), Set.of(), all).created());
    }

    @Test
    void aDenyForAGroupOfUsersIsNeitherCopiedIntoAClusterInUseNorDroppedSilently() {
        var deny = new Acl(ResourceType.GROUP.code(), "billing", PatternType.LITERAL.code(), "Group:interns", "*",
                AclOperation.READ.code(), AclPermission.DENY.code());

        assertEquals(List.of(deny), decide(Map.of(), List.of("orders"), Set.of(), Set.of(), deny).created());
        assertEquals(List.of(),
                decide(Map.of("copies", "acls"), List.of("orders", "local"), Set.of(), Set.of(), deny).created());
        assertEquals(MirrorReport.Kind.LEFT_OUT, notes.of("m").getLast().kind());
    }

    @Test
    void aClusterInUseLosesUnrelatedAclsOnlyOnRequest() {
        Set<Acl> both = Set.of(SHOP_TOPIC, OTHER_GROUP);

        assertEquals(List.of(SHOP_TOPIC), decide(Map.of(), List.of("orders", "local"), both, both).deleted());
    }

    @Test
    void aFailbackWaitsWhileAnyAclThatTheStandbyHasRevokedIsInForce() {
        for (Acl revoked : List.of(allow("intern", ResourceType.TOPIC, "orders"), SHOP_GROUP)) {
            decide(Map.of("failback", "true"), List.of("orders"), Set.of(SHOP_TOPIC, revoked), Set.of(), SHOP_TOPIC);

            MirrorReport.Note note = notes.of("m").getLast();
            assertEquals(MirrorReport.Kind.LEFT_OUT, note.kind());
            assertTrue(note.text().endsWith(revoked.principal() + " on " + revoked.resourceName()), note.text());
        }
    }

    @Test
    void aFailbackWaitsWhileADenyThatTheStandbyHasLiftedIsInForce() {
        var deny = new Acl(ResourceType.TOPIC.code(), "orders", PatternType.LITERAL.code(), "User:shop", "*",
                AclOperation.READ.code(), AclPermission.DENY.code());

        decide(Map.of("failback", "true"), List.of("orders"), Set.of(SHOP_TOPIC, deny), Set.of(), SHOP_TOPIC);

        assertTrue(notes.hasLeftOut());
    }

    @Test
    void aClusterInUseLosesARevokedAclWhoseTopicIsDeleted() {
        var prefixed = new Acl(ResourceType.TOPIC.code(), "ord", PatternType.PREFIXED.code(), "User:intern", "*",
                AclOperation.READ.code(), AclPermission.ALLOW.code());

        for (Acl revoked : List.of(SHOP_TOPIC, prefixed)) {
            assertEquals(List.of(revoked),
                    decide(Map.of(), List.of("local"), Set.of(revoked), Set.of(revoked)).deleted());
        }
        Set<Acl> ofLocalUser = Set.of(prefixed, allow("intern", ResourceType.TOPIC, "local"));
        assertEquals(List.of(), decide(Map.of(), List.of("local"), ofLocalUser, Set.of(prefixed)).deleted());
    }
}
