package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.ScriptedBroker;
import moldau.client.config.AdminSettings;
import moldau.client.engine.producer.TransactionEffect.Ask;
import moldau.client.engine.producer.TransactionEffect.End;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

class TransactionRequestsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Ask COMMIT = new Ask(new End(true), 1, (short) 0, true, Errors.NONE);

    private final Universe universe = new Universe(1, Weather.CALM);
    private String coordinator = "first";

    private Response answer(Request request) {
        return request instanceof FindCoordinatorRequest ? FindCoordinatorResponse.DEFAULT.withCoordinators(List.of(
                FindCoordinatorResponse.Coordinator.DEFAULT.withHost(coordinator).withPort(9092)))
                : EndTxnResponse.DEFAULT;
    }

    @Test
    void aCommitWaitsForASilentCoordinatorOnlyUntilThereIsANewOne() {
        for (String each : List.of("first", "second")) new ScriptedBroker(universe, each, this::answer);
        var settings = Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", "first:9092,second:9092"));
        Links links = Links.of(universe.host("producer").boot(1), settings.orThrow(), 60_000);
        var identity = new ProducerIdentity();
        identity.transactionalId = "t";
        var requests = new TransactionRequests(links, new Leaders(links, false), identity, 60_000);
        assertTrue(universe.runUntil(requests.ask(COMMIT)::isDone, SECOND));

        universe.host("first").pause(20 * SECOND);
        universe.after(3 * SECOND / 2, () -> coordinator = "second");
        var unanswered = requests.ask(COMMIT);
        universe.run(2 * SECOND);
        var repeated = requests.ask(COMMIT);
        universe.run(SECOND / 10);

        assertTrue(unanswered.resultNow().isSilence(), "the old coordinator may have acted on it");
        assertNull(repeated.resultNow().failure());
    }
}
