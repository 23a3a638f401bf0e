package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.apply.AclRules;
import moldau.base.failure.Exit;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.Server;
import moldau.state.cluster.Acl;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Brokers compare an ACL's host with a client's address as text, and people spell IPv6 addresses in many ways. A
/// principal is compared as text too.
@Timeout(120)
class HostAclsTest {
    @TempDir
    static Path folder;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.toString(), "moldau.http.listeners", "", "moldau.durability", "replicated",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Said acl(String line) {
        return Said.of("", List.of(("acl " + line + " -b " + server.bootstrapServers()).split(" ")));
    }

    /// Waits, because each event loop of the node learns of a change by itself.
    private static void awaitListed(String user, int count) throws InterruptedException {
        while (acl("ls -o json " + user).out().lines().count() != count) Thread.sleep(50);
    }

    @Test
    void aDenyForAShortAddressAppliesToItsClient() throws InterruptedException, UnknownHostException {
        acl("grant ann read topic orders");
        acl("grant ann read topic orders --deny --host 2001:DB8::5");
        awaitListed("ann", 2);
        String ofSocket = InetAddress.getByName("2001:db8::5").getHostAddress();
        for (String each : List.of(ofSocket, "2001:db8::5", "[2001:0db8::5]")) {
            assertEquals(Exit.DENIED, acl("explain ann read topic orders --host " + each).exit(), each);
        }
        assertEquals(Exit.OK, acl("explain ann read topic orders --host 2001:db8::6").exit());
        assertEquals(Exit.OK, acl("revoke ann read topic orders --deny --host 2001:db8::5").exit());
    }

    @Test
    void anAclThatAnotherToolSpelledShortIsNotSaidToApplyAndCanBeRevoked() throws InterruptedException {
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            AclRules.add(admin, List.of(new Acl(ResourceType.TOPIC.code(), "orders", PatternType.LITERAL.code(),
                    "User:bob", "2001:db8::5", AclOperation.READ.code(), AclPermission.ALLOW.code())));
        }
        awaitListed("bob", 1);
        assertEquals(Exit.DENIED, acl("explain bob read topic orders --host 2001:db8::5").exit());
        assertEquals("1 ACL removed", acl("revoke bob read topic orders --host 2001:db8::5").out().strip());
    }

    @Test
    void aPrincipalThatNobodyHasIsRefusedAndTheDoctorFindsAStoredOne() throws InterruptedException {
        String pod = "system:serviceaccount:shop:worker";
        for (String each : List.of(pod, "user:dan", "User:", "dan-*")) {
            assertEquals(Exit.USAGE, acl("grant " + each + " read topic orders --deny").exit(), each);
        }
        assertTrue(acl("explain " + pod + " read topic orders").err().contains("write User:" + pod));
        assertEquals("", acl("grant User:" + pod + " read topic orders").err());
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            AclRules.add(admin, List.of(new Acl(ResourceType.TOPIC.code(), "orders", PatternType.LITERAL.code(),
                    pod, Acl.ANY, AclOperation.READ.code(), AclPermission.DENY.code())));
        }
        awaitListed(pod, 2);

        Said doctor = Said.of("", List.of("doctor", "-b", server.bootstrapServers()));
        assertTrue(doctor.out().contains("FAILED   ACLs: " + pod + " may not read"), doctor.toString());
        assertEquals("1 ACL removed", acl("revoke " + pod + " read topic orders --deny").out().strip());
    }

    @Test
    void aHostNameIsRefused() {
        for (String permission : List.of("", " --deny")) {
            Said said = acl("grant cid read topic orders --host app.example" + permission);
            assertEquals(Exit.USAGE, said.exit());
            assertTrue(said.err().contains("matches no client"), said.toString());
        }
        assertEquals("", acl("grant cid read topic orders --host 10.0.0.1").err());
    }
}
