package moldau.trials.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.broker.metadata.Format;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Apache Kafka's own client sets up an Apache Kafka broker. Its export, applied to an empty node, exports the same.
@Tag("long")
@Tag("slow")
@Tag("services")
class ExportFromApacheTest {
    private static final Map<String, String> AUTHORIZER = Map.of("super.users", "User:ANONYMOUS;User:alice",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String NO_CHANGES = "no changes\n";
    private static final String EXPORTED = """
            groups:
              mailers:
                settings:
                  share.auto.offset.reset: earliest

            topics:
              '010':
                partitions: 3
                replicas: 1
                settings:
                  retention.ms: 259200000
              'no':
                partitions: 1
                replicas: 1
                settings:
                  cleanup.policy: compact,delete
                  min.cleanable.dirty.ratio: 0.1
                  preallocate: false

            schemas:
              compatibility: backward
              subjects:
                no-value:
                  versions:
                    - type: avro
                      schema: '"long"'

            users:
              alice:
                mechanisms:
                  SCRAM-SHA-256: 4096

            quotas:
              - ip: '127.0.0.9'
                connection_creation_rate: 20
              - user: '*'
                request_percentage: 12.5
              - user: alice
                client-id:
                  name: '*'
                producer_byte_rate: 10000000

            acls:
              - principal: 'User:CN=Zoë, O=Shop'
                allow: [read, describe-configs]
                topic: orders*
              - principal: User:bob
                deny: [all]
                group: odd*
                pattern: literal
                host: '10.0.0.7'
              - principal: User:bob
                allow: [describe]
                cluster: kafka-cluster
            """;

    @Test
    void theExportsAreEqual(@TempDir Path home) throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        String withLogin = "127.0.0.1:" + FreePort.next();
        try (NodeProcess apache = apache(home.resolve("apache"), ports, withLogin).start();
                var empty = TestNode.alone(home.resolve("moldau"), AUTHORIZER)) {
            fill(apache.bootstrap());
            String exported = apply(0, apache.bootstrap(), "", "--export");
            assertEquals(EXPORTED, exported);

            String file = exported.replace("  alice:\n", "  alice:\n    password: {env: PASSWORD}\n");
            apply(0, empty.bootstrap(), file);
            assertEquals(exported, apply(0, empty.bootstrap(), "", "--export"));
            assertEquals(NO_CHANGES, apply(0, empty.bootstrap(), file, "--prune"));

            assertEquals(NO_CHANGES, apply(0, withLogin, file, "--prune", "-X", "security.protocol=SASL_PLAINTEXT",
                    "-X", "sasl.mechanism=SCRAM-SHA-256",
                    "-X", "sasl.jaas.config=" + SCRAM + " username=\"alice\" password=\"secret\";"));
            assertTrue(apply(0, apache.bootstrap(), file).contains("cannot be compared"));
            // The broker keeps records for two days, which a topic's description does not tell.
            assertTrue(apply(1, apache.bootstrap(), "topics: {010: {replicas: 1}}").contains("WOULD_DELETE_DATA"));
            assertTrue(apply(1, apache.bootstrap(), "schemas: {compatibility: full}").contains("--registry"));
            String changed = exported.replace("partitions: 3", "partitions: 4").replace("'no'", "'yes'")
                    .replace("earliest", "latest").replace("12.5", "50").replace("bob", "carol");
            apply(0, apache.bootstrap(), changed, "--prune", "--allow-data-loss");
            assertEquals(changed, apply(0, apache.bootstrap(), "", "--export"));
            aSuspectedLockoutIsRefused(apache.bootstrap());
        }
    }

    /// Apache Kafka tells neither its nodes' principal nor the super users.
    private static void aSuspectedLockoutIsRefused(String apache) {
        apply(0, apache, "acls: [{principal: ANONYMOUS, allow: cluster-action, cluster: kafka-cluster}]");
        String before = apply(0, apache, "", "--export");

        String refusal = apply(1, apache, "acls: []", "--prune");

        assertTrue(refusal.contains("User:ANONYMOUS would lose ClusterAction"), refusal);
        assertEquals(before, apply(0, apache, "", "--export"));
    }

    private static NodeProcess apache(Path home, int[] ports, String withLogin) {
        return NodeProcess.both(NodeProcess.Make.APACHE, 1, ports, home, Format.Quorum.None.FIXED, AUTHORIZER)
                .with("controller.quorum.voters", "1@127.0.0.1:" + ports[1]).with("log.retention.hours", "48")
                .with("listeners", "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,LOGIN://%s"
                        .formatted(ports[0], ports[1], withLogin))
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .with("listener.name.login.scram-sha-256.sasl.jaas.config", SCRAM + ";");
    }

    private static void fill(String address) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", address);
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "mailers"),
                    List.of(new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"),
                            AlterConfigOp.OpType.SET)))).all().get();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"))).all().get();
            admin.alterClientQuotas(List.of(quota(Map.of("ip", "127.0.0.9"), "connection_creation_rate", 20),
                    quota(Collections.singletonMap("user", null), "request_percentage", 12.5),
                    quota(Map.of("user", "alice", "client-id", "*"), "producer_byte_rate", 1e7))).all().get();
            admin.createAcls(Stream.of("topic|orders|PREFIXED|User:CN=Zoë, O=Shop|*|read|allow",
                    "topic|orders|PREFIXED|User:CN=Zoë, O=Shop|*|describe_configs|allow",
                    "group|odd*|LITERAL|User:bob|10.0.0.7|all|deny",
                    "cluster|kafka-cluster|LITERAL|User:bob|*|describe|allow")
                    .map(each -> acl(each.split("\\|"))).toList()).all().get();
            admin.createTopics(List.of(new NewTopic("010", 3, (short) 1).configs(Map.of("retention.ms", "259200000")),
                    new NewTopic("no", 1, (short) 1).configs(Map.of("cleanup.policy", "compact, delete",
                            "min.cleanable.dirty.ratio", "0.10", "preallocate", "FALSE")),
                    new NewTopic("_schemas", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")))).all().get();
            // A broker that takes this record has also heard of all that came before its topic.
            producer.send(new ProducerRecord<>("_schemas", """
                    {"keytype":"SCHEMA","subject":"no-value","version":4,"magic":1}""", """
                    {"subject":"no-value","version":4,"id":17,"schema":"\\"long\\"","deleted":false}""")).get();
        }
    }

    private static ClientQuotaAlteration quota(Map<String, String> entity, String key, double limit) {
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(entity), List.of(new ClientQuotaAlteration.Op(key, limit)));
    }

    private static AclBinding acl(String[] parts) {
        return new AclBinding(
                new ResourcePattern(ResourceType.fromString(parts[0]), parts[1], PatternType.valueOf(parts[2])),
                new AccessControlEntry(parts[3], parts[4], AclOperation.fromString(parts[5]),
                        AclPermissionType.fromString(parts[6])));
    }

    /// @return the command's output, or its errors if it is to fail
    static String apply(int exit, String address, String file, String... options) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of("PASSWORD", "secret"), false, false, false);
        List<String> words = Stream.concat(Stream.of("apply", "-", "-b", address), Stream.of(options)).toList();
        assertEquals(exit, Main.run(terminal, words), () -> out + "\n" + err);
        return (exit == 0 ? out : err).toString(StandardCharsets.UTF_8);
    }
}
