package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The chart's preStop hook in the pods `a` and `b`. Shell functions stand in for the network and the nodes, which can
/// so be made to answer both pods at the same moment. `dist/trials/chart.sh` runs the hook in real pods.
@Tag("long")
@Tag("services")
@Timeout(300)
class PodStopTest {
    private static final Path SCRIPT = Path.of("../../dist/helm/moldau/scripts/before-stop.sh");
    private static final String PODS = """
            getent() { printf '%s STREAM\\n' a b; }
            httpd() { ln -s "$4" "$POD_IP.flags"; }
            sleep() { echo >> "$POD_IP.pauses"; command sleep "0.0$1"; }
            timeout() {
              local url=${*: -1}
              case $url in
                */stopping) url=${url#http://}; cat "${url%%:*}.flags/stopping" ;;
                9404) echo "${METRICS:-}" ;;
                */may-stop) may_stop ;;
              esac
            }
            may_stop() { echo 'HTTP/1.1 503 Service Unavailable'; }
            """;

    @TempDir
    Path dir;

    private final List<Process> hooks = new ArrayList<>();

    @AfterEach
    void stopHooks() {
        hooks.forEach(each -> each.destroyForcibly().onExit().join());
    }

    private Process startHook(String pod, int seconds, String changes) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", PODS + changes + "\n" + Files.readString(SCRIPT), "hook",
                Integer.toString(seconds)).directory(dir.toFile());
        builder.environment().putAll(Map.of("POD_NAME", pod, "POD_IP", pod, "POD_DOMAIN", "pods.kafka.svc",
                "TMPDIR", dir.toString()));
        hooks.add(builder.redirectErrorStream(true).redirectOutput(dir.resolve(pod + ".log").toFile()).start());
        return hooks.getLast();
    }

    private long pauses(String pod) throws IOException {
        Path file = dir.resolve(pod + ".pauses");
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private void expectToKeepWaiting(String pod, Process hook) throws Exception {
        long enough = pauses(pod) + 10;
        while (pauses(pod) < enough) assertFalse(hook.waitFor(20, TimeUnit.MILLISECONDS), pod + " has stopped");
    }

    @Test
    void ofTwoPodsThatMayStopOneWaitsUntilTheOtherHasEnded() throws Exception {
        String together = "may_stop() { touch $POD_IP; until [ -e a ] && [ -e b ]; do command sleep 0.01; done; }";
        Process a = startHook("a", 3_600, together);
        Process b = startHook("b", 3_600, together);

        boolean isAFirst = CompletableFuture.anyOf(a.onExit(), b.onExit()).join() == a;
        Process second = isAFirst ? b : a;
        expectToKeepWaiting(isAFirst ? "b" : "a", second);

        Files.delete(dir.resolve(isAFirst ? "a.flags" : "b.flags"));
        assertEquals(0, second.waitFor());
    }

    @Test
    void aPodThatIsNeededHoldsUpNoOther() throws Exception {
        Process needed = startHook("a", 3_600, "");
        expectToKeepWaiting("a", needed);

        assertEquals(0, startHook("b", 3_600, "may_stop() { :; }").waitFor());
    }

    @Test
    void aPodStopsWhenItsTimeIsOver() throws Exception {
        assertEquals(0, startHook("a", 1, "").waitFor());
    }

    @Test
    void withoutAQuorumOnlyABrokerThatHasNotStartedStopsAtOnce() throws Exception {
        String metrics = "METRICS='kafka_server_raftmetrics_current_leader -1\nkafka_server_kafkaserver_brokerstate ";

        expectToKeepWaiting("a", startHook("a", 3_600, metrics + "3'"));
        assertEquals(0, startHook("b", 3_600, metrics + "1'").waitFor());
    }
}
