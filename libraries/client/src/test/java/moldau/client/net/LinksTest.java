package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.ScriptedBroker;
import moldau.client.config.AdminSettings;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM.withRefusedPosts(1_000_000));
    private final Endpoint nobody = new Endpoint("nobody", 1);
    private final Links links = Links.of(universe.host("client").boot(1),
            Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", nobody.toString())).orThrow(), 60_000);

    /// Who is answered elsewhere cannot set a timer to ask again, and never does.
    @Test
    void answersComeOnTheLoopThoughItsMailboxWasFull() {
        var isOnLoop = new ArrayList<Boolean>();

        links.ask(nobody, MetadataRequest.DEFAULT).whenComplete((_, _) -> isOnLoop.add(links.loop().isCurrent()));
        universe.run(100 * SECOND);

        assertEquals(List.of(true), isOnLoop);
    }

    @Test
    void whatIsAskedAfterTheEndFailsAtOnce() {
        links.close();

        assertTrue(links.ask(nobody, MetadataRequest.DEFAULT).isCompletedExceptionally());
    }

    @Test
    void aBrokerThatThrottlesIsLeftAloneForSoLong() {
        var broker = new ScriptedBroker(universe, "broker", request -> MetadataResponse.DEFAULT
                .withThrottleTimeMs(((MetadataRequest) request).topics().isEmpty() ? 3_000 : 0));
        Links links = to(broker.endpoint(), "request.timeout.ms", "1000");

        links.ask(broker.endpoint(), MetadataRequest.DEFAULT.withTopics(List.of()));
        universe.run(SECOND / 2);
        var second = links.ask(broker.endpoint(), MetadataRequest.DEFAULT.withTopics(
                List.of(MetadataRequest.Topic.DEFAULT.withName("t"))));
        universe.run(10 * SECOND);

        assertTrue(second.isDone() && !second.isCompletedExceptionally());
        long apartMs = broker.heard().get(1).atMs() - broker.heard().get(0).atMs();
        assertTrue(apartMs >= 3_000 && apartMs < 3_500, apartMs + " ms");
    }

    @Test
    void whatAnyBrokerCanAnswerIsNotAskedOfOneThatThrottles() {
        var strict = new ScriptedBroker(universe, "strict", _ -> MetadataResponse.DEFAULT.withThrottleTimeMs(90_000));
        var free = new ScriptedBroker(universe, "free", _ -> MetadataResponse.DEFAULT);
        Links links = to(strict.endpoint());
        links.ask(strict.endpoint(), MetadataRequest.DEFAULT);
        universe.run(SECOND);

        var answer = links.askSomebody(MetadataRequest.DEFAULT, List.of(strict.endpoint(), free.endpoint()));
        universe.run(SECOND);

        assertTrue(answer.isDone());
        assertEquals(1, free.heard().size());
    }

    @Test
    void whoRefusesConnectionsIsAskedLessAndLess() {
        universe.host("away").boot(1);
        var away = new Endpoint("away", 9092);
        Links links = to(away, "reconnect.backoff.ms", "1000", "reconnect.backoff.max.ms", "4000");
        var pausesSeconds = new ArrayList<Long>();

        for (int i = 0; i < 4; i++) {
            long beganMs = links.nowMs();
            var answer = links.ask(away, MetadataRequest.DEFAULT);
            assertTrue(universe.runUntil(answer::isDone, 20 * SECOND));
            pausesSeconds.add((links.nowMs() - beganMs + 500) / 1000);
        }

        assertTrue(pausesSeconds.get(0) == 0 && pausesSeconds.get(1) == 1 && pausesSeconds.get(2) >= 2
                && pausesSeconds.get(3) >= 3 && pausesSeconds.get(3) <= 4, pausesSeconds::toString);
    }

    private Links to(Endpoint broker, String... settings) {
        var all = new HashMap<String, String>(Map.of("bootstrap.servers", broker.toString()));
        for (int i = 0; i < settings.length; i += 2) all.put(settings[i], settings[i + 1]);
        return Links.of(universe.host("asking").boot(1),
                Settings.parse(AdminSettings.TABLE, all).orThrow(), 60_000);
    }
}
