package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorNodes.AUTHORIZER;
import static moldau.trials.mirrors.MirrorNodes.register;
import static moldau.trials.mirrors.MirrorSide.acl;
import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.NodeServer;
import moldau.wire.message.CreateAclsRequest;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the dry runs of `moldau mirror` list, and what `verify` and `promote` compare.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class MirrorComparisonTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int TOPIC = 2;
    private static final int GROUP = 3;
    private static final int LITERAL = 3;
    private static final int DENY = 2;
    private static final int ALLOW = 3;
    private static final byte DESCRIBE = 8;

    @TempDir
    Path home;
    private final MirrorNodes nodes = new MirrorNodes();
    private NodeServer old;
    private NodeServer copy;
    private MirrorSide source;
    private MirrorSide target;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void start(Map<String, String> atSource) throws Exception {
        old = nodes.start(home.resolve("source"), "", atSource);
        source = new MirrorSide(old.bootstrapServers());
        copy = nodes.start(home.resolve("target"), "", AUTHORIZER);
        target = new MirrorSide(copy.bootstrapServers());
        source.moldau("topic", "create", "orders", "-p", "1").orFail();
    }

    private static ClusterAdmin admin(MirrorSide side) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", side.address()));
    }

    private static void commit(MirrorSide side, String group, long offset) {
        try (ClusterAdmin admin = admin(side)) {
            admin.groupOffsets().commit(group, Map.of(ORDERS, offset));
        }
    }

    /// Returns the changes that a command lists, without the settings of new topics.
    private List<String> dryRun(String command) {
        return changes(target.moldau((command + " --dry-run").split(" ")).orFail());
    }

    private static List<String> changes(String printed) {
        return printed.lines().filter(each -> each.startsWith("would ")).map(each -> each.substring("would ".length()))
                .map(each -> each.replaceFirst(" and copy its records.*", "")).toList();
    }

    private List<String> aclsHere() throws Exception {
        try (var admin = target.admin()) {
            return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                    .map(each -> each.entry().principal() + ' ' + each.pattern().name()).sorted().toList();
        }
    }

    private void assertFails(String text, String command) {
        MirrorSide.Printed printed = target.moldau(command.split(" "));
        assertTrue(printed.exit() == 1 && printed.text().contains(text), printed.exit() + ": " + printed.text());
    }

    @Test
    void verifyNamesTheDurabilityThatATopicInheritsOnlyAtTheSource() throws Exception {
        start(Map.of("moldau.durability", "fsync"));
        target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
        await(() -> "all topics", () -> target.moldau("mirror", "verify", "old").exit() == 0);

        String printed = target.moldau("mirror", "verify", "old").text();

        assertTrue(printed.contains("moldau.durability=fsync of orders"), printed);
    }

    @Test
    void aClusterInUseGetsWhatTheDryRunsListAndNoMore() throws Exception {
        start(AUTHORIZER);
        source.write("orders", 3, "copied");
        commit(source, "billing", 2);
        register(old, "string");
        source.grant(acl(TOPIC, "orders", LITERAL, "shop", ALLOW), acl(GROUP, "billing", LITERAL, "shop", ALLOW),
                acl(GROUP, "reports", LITERAL, "other", ALLOW));
        source.moldau("quota", "set", "user", "other", "--produce", "1MB").orFail();
        target.moldau("topic", "create", "local", "-p", "1").orFail();
        String create = "mirror create old --from " + source.address();

        assertEquals(Stream.of("create mirror old from " + source.address(), "create topic _schemas",
                "create topic orders", "set the offset of group billing in orders-0 to 2",
                "create ACL ALLOW READ on GROUP billing for User:shop from *",
                "create ACL ALLOW READ on TOPIC orders for User:shop from *").sorted().toList(),
                dryRun(create).stream().sorted().toList());
        assertEquals(3, target.moldau("mirror", "status", "old").exit());

        target.moldau(create.split(" ")).orFail();
        target.awaitStatus("not copied: quotas, unless --copy names them");
        target.awaitStatus("orders-0 copying 0 3 3");
        List<String> release = List.of("make topic _schemas writable", "make topic orders writable", "end mirror old");
        List<String> promotion =
                Stream.concat(Stream.of("refuse the source's producers of orders"), release.stream()).toList();
        await(() -> "all topics", () -> target.moldau("mirror", "verify", "old").exit() == 0);
        await(() -> "all that was listed", () -> {
            MirrorSide.Printed printed = target.moldau("mirror", "promote", "old", "--dry-run");
            return printed.exit() == 0 && changes(printed.text()).equals(promotion);
        });
        assertEquals(List.of("User:shop billing", "User:shop orders"), aclsHere());
        assertFalse(target.moldau("quota", "ls").orFail().contains("other"));
        try (ClusterAdmin admin = admin(target)) {
            assertEquals("fsync",
                    admin.configs().of(AdminConfigs.TOPIC, "_schemas", List.of("moldau.durability")).getFirst()
                    .value());
            var refused = assertThrows(Refused.class, () -> admin.topics().createPartitions("orders", 2, null));
            assertTrue(refused.getMessage().contains("Add the partitions there"), refused.getMessage());
        }

        String alter = "mirror alter old --copy groups,acls,quotas";
        assertEquals(List.of("change mirror old from " + source.address(),
                "create ACL ALLOW READ on GROUP reports for User:other from *",
                "set quota producer_byte_rate of user other to 1000000"), dryRun(alter));
        assertEquals(release, dryRun("mirror failover old"));
        assertEquals(List.of("delete topic _schemas and its group offsets", "delete topic orders and its group offsets",
                "delete mirror old and its credentials"), dryRun("mirror delete old --with-topics"));
        assertEquals(List.of(), dryRun("mirror resume old"));
        assertTrue(target.awaitStatus("is running").contains("unless --copy names acls"));

        target.moldau(alter.split(" ")).orFail();
        await(() -> "the quota", () -> target.moldau("quota", "ls").text().contains("other"));
        await(() -> "the third ACL", () -> aclsHere().contains("User:other reports"));
    }

    @Test
    void recordsThatDifferFailBothVerifyAndPromote() throws Exception {
        start(Map.of());
        source.write("orders", 1, "copied");
        target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
        target.awaitStatus("orders-0 copying 0 1 1");
        forge(home.resolve("target/orders-0/00000000000000000000.log"));

        for (String each : List.of("verify old", "promote old --dry-run", "promote old --still 0s")) {
            assertFails("the record at offset 0 differs", "mirror " + each);
        }
        target.awaitStatus("is running");
        try (ClusterAdmin admin = admin(target)) {
            // This is what an interrupted promotion with --skip-records leaves.
            admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                    new ConfigOp("moldau.mirror.old.still.ms", ConfigOp.SET, "3600000"),
                    new ConfigOp("moldau.mirror.old.state", ConfigOp.SET, "2 promoting")));
        }
        target.awaitStatus("is promoting");
        assertFails("nothing was promoted", "mirror promote old");
        target.awaitStatus("is running");

        String promoted = target.moldau("mirror", "promote", "old", "--still", "0s", "--skip-records").orFail();
        assertTrue(promoted.contains("by their ends only"), promoted);
        assertFails("is promoted, but this cluster differs", "mirror promote old");
    }

    @Test
    void aStoppedPartitionIsNotTakenForLag() throws Exception {
        start(Map.of("log.cleaner.backoff.ms", "100"));
        try (ClusterAdmin admin = admin(source)) {
            admin.topics().create(new TopicSpec("prices", 1, (short) 1, Map.of("cleanup.policy", "compact",
                    "delete.retention.ms", "1", "max.compaction.lag.ms", "100")), false);
        }
        source.write("prices", 1, "copied");
        target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
        target.awaitStatus("prices-0 copying 0 1 1");
        target.moldau("mirror", "pause", "dr").orFail();
        target.awaitStatus("prices-0 paused");
        try (var producer = source.producer()) {
            producer.send(new ProducerRecord<>("prices", "deleted", null)).get();
        }
        await(() -> "the source to remove the tombstone", () -> {
            source.write("prices", 1, "later");
            return source.records("prices").getFirst().offset() > 1;
        });
        target.moldau("mirror", "resume", "dr").orFail();
        target.awaitStatus("stopped: prices-0");
        assertFails("stopped: prices-0: The source has compacted", "mirror verify dr --accept-left-out");
        target.moldau("mirror", "verify", "dr", "--topic", "orders").orFail();
    }

    @Test
    void aTopicThatCannotBeCreatedFailsTheDryRunAndIsNamedByAFailover() throws Exception {
        start(Map.of());
        target.moldau("topic", "create", "orders", "-p", "1").orFail();
        target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
        String problem = "problem: topic orders exists here already";
        target.awaitStatus(problem);
        assertFails(problem, "mirror promote dr --dry-run --accept-left-out");
        String said = target.moldau("mirror", "failover", "dr", "--yes").orFail();
        assertTrue(said.contains(problem), said);
    }

    @Test
    void aPromotionThatWasToCompareTheRecordsFailsIfItCannot() throws Exception {
        start(Map.of("allow.everyone.if.no.acl.found", "true",
                "authorizer.class.name", AUTHORIZER.get("authorizer.class.name")));
        source.write("orders", 1, "copied");
        target.moldau("mirror", "create", "old", "--from", source.address(), "--copy", "none").orFail();
        target.moldau("mirror", "promote", "old", "--still", "0s").orFail();
        source.grant(new CreateAclsRequest.Creation(
                (byte) TOPIC, "orders", (byte) LITERAL, "User:ANONYMOUS", "*", DESCRIBE, (byte) ALLOW));
        await(() -> "the ACL", () -> target.moldau("mirror", "promote", "old").orFail().contains("not compared"));
        Path anonymous = Files.createFile(home.resolve("source.properties"));
        assertFails("some records could not be compared", "mirror promote old --source-config " + anonymous);
    }

    /// Changes the value in a segment of one batch, and gives the batch a checksum to match.
    private static void forge(Path segment) throws Exception {
        byte[] batch = Files.readString(segment, StandardCharsets.ISO_8859_1).replace("copied", "forged")
                .getBytes(StandardCharsets.ISO_8859_1);
        int end = 12 + ByteBuffer.wrap(batch).getInt(8);
        var sum = new CRC32C();
        sum.update(batch, 21, end - 21);
        ByteBuffer.wrap(batch).putInt(17, (int) sum.getValue());
        Files.write(segment, batch, StandardOpenOption.WRITE);
    }

    @Test
    void verifyFindsTheAclsAndSchemasThatTheSourceGotAfterThePromotion() throws Exception {
        start(AUTHORIZER);
        register(old, "string");
        String create = "mirror create old --from " + source.address() + " --schemas-from "
                + old.consoleAddress().orElseThrow();
        assertTrue(dryRun(create).contains("import version 1 of subject string-value with schema id 1"));
        target.moldau(create.split(" ")).orFail();
        target.moldau("mirror", "promote", "old", "--still", "0s").orFail();
        target.moldau("mirror", "verify", "old").orFail();

        register(old, "int");
        source.grant(acl(TOPIC, "orders", LITERAL, "intern", DENY));

        assertFails("left out: version 1 of subject int-value with schema id 2", "mirror verify old");
        assertFails("left out: ACL DENY READ on TOPIC orders for User:intern", "mirror verify old");
        target.moldau("mirror", "verify", "old", "--accept-left-out").orFail();
    }

    @Test
    void theNextMirrorLeavesTheSubjectsOfAMovedApplicationAlone() throws Exception {
        start(Map.of());
        source.moldau("topic", "create", "string", "-p", "1").orFail();
        register(old, "string");
        String from = " --from " + source.address() + " --schemas-from " + old.consoleAddress().orElseThrow();
        target.moldau(("mirror create first --topics string" + from).split(" ")).orFail();
        target.moldau("mirror", "promote", "first", "--still", "0s").orFail();
        var theirs = new RegistryClient(new RemoteRegistry(old.consoleAddress().orElseThrow()));
        var ours = new RegistryClient(new RemoteRegistry(copy.consoleAddress().orElseThrow()));
        ours.setLevel("", "FULL");
        theirs.delete("string-value", null, false);
        int later = register(old, "int");

        target.moldau(("mirror create second --topics orders" + from).split(" ")).orFail();
        target.moldau("mirror", "promote", "second", "--still", "0s").orFail();

        assertEquals(List.of(1), ours.versions("string-value", false));
        assertEquals("FULL", ours.level("string-value"));
        assertEquals(later, ours.version("int-value", "1").id());
        assertEquals(theirs.level("int-value"), ours.level("int-value"));
    }

    @Test
    void aTopicThatTheSourceHidesIsLeftOut() throws Exception {
        start(Map.of("allow.everyone.if.no.acl.found", "true",
                "authorizer.class.name", AUTHORIZER.get("authorizer.class.name")));
        source.moldau("topic", "create", "salaries", "-p", "1").orFail();
        source.write("salaries", 1, "secret");
        source.grant(acl(TOPIC, "salaries", LITERAL, "payroll", ALLOW));
        String hidden = "left out: topics on which the mirror's user lacks the permission Describe: salaries";

        assertFails(hidden, "mirror create old --dry-run --from " + source.address());
        target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
        target.awaitStatus(hidden);
        assertFails(hidden, "mirror promote old --still 0s --timeout 1s");
        target.moldau("mirror", "promote", "old", "--still", "0s", "--accept-left-out").orFail();
        assertFails(hidden, "mirror verify old");
    }

    @Test
    void aGroupWithMembersHereDoesNotLoseItsOffsetsInSilence() throws Exception {
        start(Map.of());
        source.write("orders", 3, "copied");
        commit(source, "billing", 2);
        target.moldau("topic", "create", "local", "-p", "1").orFail();
        try (var movedFirst = target.consumer("group.id", "billing", "session.timeout.ms", "300000")) {
            movedFirst.subscribe(List.of("local"));
            await(() -> "a member", () -> movedFirst.poll(Duration.ofMillis(50)).isEmpty()
                    && !movedFirst.assignment().isEmpty());
            target.moldau("mirror", "create", "old", "--from", source.address()).orFail();

            target.awaitStatus("left out: the offsets of group billing, which has members here, and is behind");
            assertFails("has no offset here, where it has members", "mirror promote old --dry-run");
        }
        target.moldau("mirror", "promote", "old", "--still", "0s").orFail();
        try (ClusterAdmin admin = admin(target)) {
            assertEquals(2, admin.groupOffsets().committed("billing").get(ORDERS).offset());
        }
    }
}
