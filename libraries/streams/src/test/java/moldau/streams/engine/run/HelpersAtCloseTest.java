package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Unreachable;
import org.junit.jupiter.api.Test;

class HelpersAtCloseTest {
    /// The thread refers to the whole application, which would stay on the heap until the request's timeout.
    @Test
    void aHelperThatIsAskingTheClusterEndsWithTheInstance() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", "127.0.0.1:" + silent.getLocalPort(),
                    "default.api.timeout.ms", "600000"));
            var helpers = new HelperThreads();
            Thread asking = helpers.start("asking",
                    () -> assertThrows(Unreachable.class, () -> admin.groups().describe("application")));

            try (var _ = silent.accept()) {
                admin.close();
                helpers.close();
            }

            assertTrue(asking.join(Duration.ofSeconds(30)), "the helper is still asking");
            assertNull(helpers.failure());
        }
    }
}
