package moldau.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.config.ProducerSettings;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.metrics.TelemetryPush;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.GetTelemetrySubscriptionsResponse;
import moldau.wire.message.PushTelemetryRequest;
import moldau.wire.message.PushTelemetryResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// A client's metrics on their way to a broker that subscribes as the test says.
class TelemetryPushTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(5, Weather.CALM);
    private final ScriptedBroker broker = new ScriptedBroker(universe, "broker", this::answer);
    private final List<String> pushed = new ArrayList<>();
    private String wanted = "org.apache.kafka.producer.record.send.t";
    private double sent = 40;

    private Response answer(Request request) {
        if (!(request instanceof PushTelemetryRequest push)) {
            return GetTelemetrySubscriptionsResponse.DEFAULT.withClientInstanceId(new Uuid(3, 4))
                    .withSubscriptionId(wanted.hashCode()).withPushIntervalMs(1_000).withDeltaTemporality(true)
                    .withRequestedMetrics(List.of(wanted));
        }
        if (push.subscriptionId() != wanted.hashCode()) {
            return PushTelemetryResponse.DEFAULT.withErrorCode(Errors.UNKNOWN_SUBSCRIPTION_ID);
        }
        pushed.add(ISO_8859_1.decode(push.metrics()).toString());
        return PushTelemetryResponse.DEFAULT;
    }

    private String nextPush() {
        int before = pushed.size();
        assertTrue(universe.runUntil(() -> pushed.size() > before, 10 * SECOND));
        return pushed.getLast();
    }

    private static String encoded(double value) {
        return new String(ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putDouble(value).array(), ISO_8859_1);
    }

    @Test
    void whatIsSubscribedToIsPushedAndAChangedSubscriptionIsFollowed() {
        var settings = Settings.parse(ProducerSettings.TABLE,
                Map.of("bootstrap.servers", broker.endpoint().toString())).orThrow();
        Links links = Links.of(universe.host("client").boot(1), settings, 1_000);
        try (var registry = new ClientRegistry("kafka.producer", "pusher", Map.of("metric.reporters", ""));
                var telemetry = new TelemetryPush(links, links::bootstrap, registry, true)) {
            registry.group("producer-metrics").meter("record-send", "", () -> sent).gauge("waiting-threads", "",
                    () -> 3);

            String first = nextPush();
            assertTrue(first.contains("org.apache.kafka.producer.record.send.total") && first.contains(encoded(40)));
            assertFalse(first.contains("waiting"));
            assertEquals(4, telemetry.instanceId(Duration.ZERO).getLeastSignificantBits());
            sent = 42;
            assertTrue(nextPush().contains(encoded(2)), "a total is pushed as what it has grown by");

            wanted = "org.apache.kafka.producer.waiting";
            String changed = nextPush();
            assertTrue(changed.contains("waiting.threads") && changed.contains(encoded(3)));
            assertFalse(changed.contains("record.send"));
        }
    }
}
