package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.share.ShareWorker;
import moldau.wire.message.Api;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.Response;
import moldau.wire.message.ShareFetchRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients of brokers whose SASL sessions expire, and that refuse the password for a while.
class ExpiringAuthenticationTest {
    private static final long MS = 1_000_000L;

    private final Universe universe = new Universe(7, Weather.CALM);
    private final ScriptedGroup group = new ScriptedGroup(universe);

    private static Map<String, String> settings(String... more) {
        var settings = new HashMap<>(Map.of("bootstrap.servers", "first:9092", "group.id", "g",
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"p\";"));
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        return settings;
    }

    private void workThroughThreeSessions() {
        group.first.sessionMs = 10_000;
        var worker = new ShareWorker<Long>(universe.host("worker").boot(1), settings(),
                (_, _, at, _) -> at.offset(), () -> { });
        worker.subscribe(List.of("t"));
        for (int i = 0; i < 300; i++) {
            worker.poll(Duration.ZERO);
            universe.run(100 * MS);
        }
        assertTrue(ScriptedGroup.heard(group.first, ShareFetchRequest.class).size() > 250);
    }

    /// A broker would give the worker's records to others when that connection ends.
    @Test
    void aShareConsumerKeepsItsConnection() {
        workThroughThreeSessions();

        assertEquals(1, group.first.connectionsOf(Api.SHARE_FETCH));
    }

    /// A broker refuses it if the principal has changed, as that of a renewed token may.
    @Test
    void aShareConsumerThatCannotReauthenticateConnectsAgain() {
        group.first.refusesReauthentication = true;

        workThroughThreeSessions();

        assertEquals(4, group.first.connectionsOf(Api.SHARE_FETCH));
    }

    @Test
    void aConnectionThatIsNeverIdleLosesNoRequest() {
        group.first.sessionMs = 100;
        var links = PlainConsumer.open(universe.host("client").boot(1), settings()).admin().links();
        var answers = new ArrayList<CompletableFuture<Response>>();

        for (int i = 0; i < 5_000; i++) {
            answers.add(links.ask(group.first.endpoint(), MetadataRequest.DEFAULT));
            universe.run(MS / 20);
        }
        universe.run(5_000 * MS);

        assertEquals(0, answers.stream().filter(each -> !each.isDone() || each.isCompletedExceptionally()).count());
    }

    /// Spring's containers wait between two polls after a failed authentication.
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void failuresDoNotPileUpBetweenPolls(String protocol) {
        var consumer = PlainConsumer.open(universe.host("consumer").boot(1),
                settings("group.protocol", protocol, "enable.auto.commit", "false"));
        consumer.subscribe(List.of("t"));
        assertEquals(0, failedPolls(consumer, 100, 100));

        group.first.refusesPasswords = true;
        group.second.refusesPasswords = true;
        group.first.disconnect();
        group.second.disconnect();
        assertTrue(failedPolls(consumer, 10, 30_000) > 0);
        group.first.refusesPasswords = false;
        group.second.refusesPasswords = false;

        // Each kind of request may have one failure left to report.
        int late = failedPolls(consumer, 100, 100);
        assertTrue(late <= 3, late + " polls failed after the password was accepted again");
    }

    private int failedPolls(Consumer consumer, int polls, long pauseMs) {
        int failed = 0;
        for (int i = 0; i < polls; i++) {
            try {
                consumer.poll(Duration.ZERO);
            } catch (Refused _) {
                failed++;
            }
            universe.run(pauseMs * MS);
        }
        return failed;
    }
}
