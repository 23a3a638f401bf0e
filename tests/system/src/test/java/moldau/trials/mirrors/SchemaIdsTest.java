package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.NodeServer;
import moldau.wire.Errors;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two registries do not give one id to different schemas.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class SchemaIdsTest {
    private final MirrorNodes nodes = new MirrorNodes();

    @TempDir
    Path home;

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void copiesKeepApartFromTheirSourceAndFromEachOther() throws Exception {
        NodeServer source = start("source");
        new MirrorSide(source.bootstrapServers()).moldau("topic", "create", "orders", "-p", "1").orFail();
        NodeServer withoutSchemas = promotedCopy(source, "early");
        MirrorNodes.register(source, "string");
        List<NodeServer> all = List.of(source, withoutSchemas, promotedCopy(source, "east"),
                promotedCopy(source, "west"));

        for (String subject : List.of("prices-value", ":.later:prices-value")) {
            List<Integer> ids = all.stream().map(each -> register(each, subject)).toList();

            assertEquals(all.size(), Set.copyOf(ids).size(), ids::toString);
            assertTrue(ids.stream().skip(1).allMatch(each -> each > 1_000_000), ids::toString);
        }
    }

    @Test
    void noIdIsGivenOutWhileAnotherRegistryRunsOnTheTopic() {
        NodeServer node = start("node");
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            admin.topics().create(new TopicSpec("_schemas", 1, (short) 1, Map.of("cleanup.policy", "compact")), false);
            assertEquals(1, MirrorNodes.register(node, "string"));
            String member = joinAsRegistry(admin);

            String said = assertThrows(RegistryError.class, () -> MirrorNodes.register(node, "int")).getMessage();
            assertTrue(said.contains("another registry is running"), said);
            assertEquals(1, MirrorNodes.register(node, "string"));

            admin.groups().remove("schema-registry", List.of(member));
            assertEquals(2, MirrorNodes.register(node, "int"));
        }
    }

    @Test
    void aRegistryThatHasAnotherTopicIsNoObstacle() {
        NodeServer node = start("node");
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            joinAsRegistry(admin);

            assertEquals(1, MirrorNodes.register(node, "string"));
        }
    }

    private static String joinAsRegistry(ClusterAdmin admin) {
        var request = JoinGroupRequest.DEFAULT.withGroupId("schema-registry").withProtocolType("sr")
                .withSessionTimeoutMs(300_000).withRebalanceTimeoutMs(300_000)
                .withProtocols(List.of(new JoinGroupRequest.Protocol("v0", new byte[0])));
        var links = admin.links();
        JoinGroupResponse joined;
        do {
            joined = (JoinGroupResponse) links.await(
                    links.ask(links.broker(new ClusterAdmin(links).groups().coordinator(request.groupId()).id()),
                    request, (short) 3));
        } while (Errors.retriable(joined.errorCode()) && links.pause());
        assertEquals(Errors.NONE, joined.errorCode());
        return joined.memberId();
    }

    private NodeServer start(String name) {
        return nodes.start(home.resolve(name), "", Map.of());
    }

    private NodeServer promotedCopy(NodeServer source, String name) throws Exception {
        NodeServer copy = start(name);
        var side = new MirrorSide(copy.bootstrapServers());
        side.moldau("mirror", "create", "old", "--from", source.bootstrapServers()).orFail();
        side.moldau("mirror", "promote", "old", "--still", "0s").orFail();
        return copy;
    }

    private static int register(NodeServer at, String subject) {
        return new RegistryClient(new RemoteRegistry(at.consoleAddress().orElseThrow())).register(
                subject, SchemaDefinition.of(new JsonFields(Map.of("schema", "\"long\""))), false, Map.of()).id();
    }
}
