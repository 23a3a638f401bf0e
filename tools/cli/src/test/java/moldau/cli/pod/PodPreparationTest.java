package moldau.cli.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import moldau.base.tls.Authority;
import moldau.cli.pod.Founding.Metadata;
import moldau.cli.terminal.Failure;
import org.junit.jupiter.api.Test;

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
            var pods = new OtherPods(sign.port(), "former");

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
    void theRackIsALabelOfTheNodeAndNothingElseOfThatName() {
        byte[] node = """
                {"spec": {"labels": {"zone": "x"}}, "metadata": {"annotations": {"zone": "y", "rack": "z"},
                 "labels": {"os": "linux", "zone": "b"}}}""".getBytes(StandardCharsets.UTF_8);

        assertEquals("b", KubernetesApi.label(new ByteArrayInputStream(node), "zone"));
        assertEquals("", KubernetesApi.label(new ByteArrayInputStream(node), "rack"));
    }
}
