package moldau.cli.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayDeque;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import moldau.base.failure.Failure;
import moldau.base.os.TokenFile;
import moldau.base.tls.Authority;
import moldau.cli.pod.Founding.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodPreparationTest {
    /// @param answers of two other controllers, round after round, and then of one broker
    private static boolean founds(Metadata... answers) {
        var left = new ArrayDeque<>(List.of(answers));
        boolean founds = new Founding(_ -> left.remove(), _ -> List.of("10.0.0.4"))
                .isNewCluster(List.of("one", "two"), "pods", new PrintStream(OutputStream.nullOutputStream()));
        assertEquals(List.of(), List.copyOf(left), "it decided too early");
        return founds;
    }

    @Test
    void theFirstPodCreatesAClusterOnlyWhenNoOtherPodCanHaveOne() {
        assertTrue(founds(Metadata.NONE, Metadata.NONE, Metadata.UNKNOWN));
        assertFalse(founds(Metadata.UNKNOWN, Metadata.SOME));
        assertFalse(founds(Metadata.NONE, Metadata.UNKNOWN, Metadata.NONE, Metadata.SOME));
        assertTrue(assertThrows(Failure.class, () -> founds(Metadata.NONE, Metadata.NONE, Metadata.SOME))
                .getMessage().contains("10.0.0.4"));
    }

    /// @param answers of two other controllers, round after round; "-" for none
    private static ClusterIds telling(String... answers) {
        var left = new ArrayDeque<>(List.of(answers));
        return new ClusterIds(List.of("one", "two"), _ -> left.remove() instanceof String id && !id.equals("-") ? id
                : null);
    }

    @Test
    void anEmptyVolumeTakesTheIdOnWhichTheRunningControllersAgree() {
        var out = new PrintStream(OutputStream.nullOutputStream());

        assertEquals("drawn", telling("-", "-").await("drawn", out));
        assertEquals("a", telling("-", "a").await("drawn", out));
        assertEquals("b", telling("-", "-", "a", "b", "b", "-").await(null, out));
    }

    @Test
    void aVolumeIsRefusedOnlyIfAMajorityBelongsToAnotherCluster() {
        telling("new", "-").expect("old", 3);
        telling("old", "old").expect("old", 3);

        assertTrue(assertThrows(Failure.class, () -> telling("new", "new").expect("old", 3)).getMessage()
                .contains("another cluster"));
    }

    @Test
    void aPodThatWaitsForTheIdSaysThatItHasNoMetadataAndNoId() {
        try (var sign = new EmptyVolumeResponder("127.0.0.1", 0)) {
            var pods = new OtherPods(sign.port(), new TokenFile(Path.of("no-token")));

            assertEquals(Metadata.NONE, pods.metadata("127.0.0.1"));
            assertNull(pods.clusterId("127.0.0.1"));
        }
    }

    @Test
    void aCertificateMustCoverEveryAdvertisedName() {
        var certificate = new NodeCertificate(new Authority("CN=ca")
                .issue(Authority.Spec.of("CN=nodes,O=Shop", "*.pods.shop.svc", "a.example.com")).certificate());

        assertEquals("User:CN=nodes,O=Shop", certificate.principal());
        certificate.expectToServe(List.of("moldau-0.pods.shop.svc", "a.example.com"));
        for (String host : List.of("b.example.com", "a.b.pods.shop.svc")) {
            assertTrue(assertThrows(Failure.class, () -> certificate.expectToServe(List.of(host))).getMessage()
                    .contains("not valid for " + host));
        }
    }

    @Test
    void theApiServerIsTrustedByTheCaOfTheServiceAccount(@TempDir Path account) throws Exception {
        var authority = new Authority("CN=kubernetes");
        Authority.Issued own = authority.issue(Authority.Spec.of("CN=api", "127.0.0.1"));
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", own.keys().getPrivate(), new char[0], new Certificate[] {own.certificate()});
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/api/v1/nodes/a", call -> {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write("{\"metadata\": {\"labels\": {\"echo\": \"%s\"}}}"
                    .formatted(call.getRequestHeaders().getFirst("Authorization")).getBytes(StandardCharsets.UTF_8));
            call.close();
        });
        server.start();
        try {
            var api = new KubernetesApi("127.0.0.1", server.getAddress().getPort(), account);
            Files.writeString(account.resolve("token"), "t\n");
            String other = new Authority("CN=other").pem();
            Files.writeString(account.resolve("ca.crt"), other);
            assertTrue(assertThrows(Failure.class, () -> api.nodeLabel("a", "echo")).getMessage().contains("trusted"));
            Files.writeString(account.resolve("ca.crt"), other + authority.pem());
            assertEquals("Bearer t", api.nodeLabel("a", "echo"));
            assertTrue(assertThrows(Failure.class, () -> api.nodeLabel("b", "echo")).getMessage().contains("404"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theRackIsALabelOfTheNodeAndNothingElseOfThatName() {
        byte[] node = """
                {"spec": {"labels": {"zone": "x"}}, "metadata": {"annotations": {"zone": "y", "rack": "z"},
                 "labels": {"os": "linux", "zone": "b"}}}""".getBytes(StandardCharsets.UTF_8);

        assertEquals("b", KubernetesApi.label(new ByteArrayInputStream(node), "zone"));
        assertEquals("", KubernetesApi.label(new ByteArrayInputStream(node), "rack"));
    }
}
