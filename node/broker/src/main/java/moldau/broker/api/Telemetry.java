package moldau.broker.api;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import moldau.base.Random;
import moldau.base.settings.Settings;
import moldau.broker.config.ClientMetricsSettings;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.metrics.ClientFigures;
import moldau.broker.partition.Shards;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Codec;
import moldau.wire.message.GetTelemetrySubscriptionsRequest;
import moldau.wire.message.GetTelemetrySubscriptionsResponse;
import moldau.wire.message.PushTelemetryRequest;
import moldau.wire.message.PushTelemetryResponse;

/// Metrics of clients (KIP-714): which are wanted is in the settings of type `client-metrics`; what clients push is
/// told among the node's own. It is asked for uncompressed, so that nobody can make us unpack much out of little.
final class Telemetry {
    /// What such settings are without a line of their own.
    private static final String ALL = "*";
    private static final byte UNCOMPRESSED = 0;

    private final Shards shards;
    private final Random random;
    private final ClientFigures clients;
    private final int bytesMax;

    /// @param bytesMax `telemetry.max.bytes`
    Telemetry(Shards shards, Random random, ClientFigures clients, int bytesMax) {
        this.shards = shards;
        this.random = random;
        this.clients = clients;
        this.bytesMax = bytesMax;
    }

    /// What is wanted of one client.
    ///
    /// @param metrics prefixes of names; one that is empty stands for all
    private record Wanted(List<String> metrics, int everyMs) {
        /// Another one as soon as something else is wanted.
        int id() {
            var sum = new CRC32C();
            sum.update((metrics + " " + everyMs).getBytes(StandardCharsets.UTF_8));
            return (int) sum.getValue();
        }
    }

    void subscriptions(Request request, Responder responder) {
        Uuid given = Bodies.read(request, GetTelemetrySubscriptionsRequest::read).clientInstanceId();
        Uuid instance = given.isZero() ? Uuid.random(random.bits(), random.bits()) : given;
        Wanted wanted = wanted(request, instance);
        responder.send(GetTelemetrySubscriptionsResponse.DEFAULT
                .withClientInstanceId(instance).withSubscriptionId(wanted.id())
                .withAcceptedCompressionTypes(List.of())
                .withPushIntervalMs(wanted.everyMs).withTelemetryMaxBytes(bytesMax)
                .withRequestedMetrics(wanted.metrics)::write);
    }

    void push(Request request, Responder responder) {
        var body = Bodies.read(request, PushTelemetryRequest::read);
        responder.send(PushTelemetryResponse.DEFAULT.withErrorCode(take(request, body))::write);
    }

    private short take(Request request, PushTelemetryRequest body) {
        Uuid instance = body.clientInstanceId();
        if (instance.isReserved()) return Errors.INVALID_REQUEST;
        Wanted wanted = wanted(request, instance);
        if (body.subscriptionId() != wanted.id()) return Errors.UNKNOWN_SUBSCRIPTION_ID;
        ByteBuffer metrics = body.metrics();
        // A client that is asked for no metrics may still name a codec for the nothing that it sends.
        boolean isKnownCodec = body.compressionType() >= UNCOMPRESSED && body.compressionType() <= Codec.ZSTD.id();
        if (!isKnownCodec || body.compressionType() != UNCOMPRESSED && metrics.hasRemaining()) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        if (metrics.remaining() > bytesMax) return Errors.TELEMETRY_TOO_LARGE;
        try {
            clients.told(instance, request.clientId(), metrics,
                    shards.on(request.loop()).clock().nowNanos(), wanted.everyMs);
        } catch (IllegalArgumentException e) {
            return Errors.INVALID_RECORD;
        }
        if (body.terminating()) clients.forget(instance);
        return Errors.NONE;
    }

    private Wanted wanted(Request request, Uuid instance) {
        ClusterImage image = shards.on(request.loop()).image();
        var metrics = new TreeSet<String>();
        int everyMs = ClientMetricsSettings.INTERVAL_MS.preset();
        for (var entry : image.configs()) {
            if (entry.getKey().type() != ConfigResource.CLIENT_METRICS) continue;
            Settings set = ClientMetricsSettings.effective(entry.getValue().toMap());
            // Passing over a `match` that cannot be used would turn a subscription for some clients into one for all.
            boolean hasLostMatch = entry.getValue().has(ClientMetricsSettings.MATCH.key())
                    && !set.isGiven(ClientMetricsSettings.MATCH);
            if (hasLostMatch || !isMeant(request, instance, set.get(ClientMetricsSettings.MATCH))) continue;
            set.get(ClientMetricsSettings.METRICS).stream().filter(each -> !each.isEmpty()).forEach(metrics::add);
            everyMs = Math.min(everyMs, set.get(ClientMetricsSettings.INTERVAL_MS));
        }
        return new Wanted(metrics.contains(ALL) ? List.of("") : List.copyOf(metrics), everyMs);
    }

    /// @param patterns as `client_id=web-.*`; all of them have to fit
    private static boolean isMeant(Request request, Uuid instance, List<String> patterns) {
        for (String each : patterns) {
            int equals = each.indexOf('=');
            String value = switch (each.substring(0, equals).trim()) {
                case "client_instance_id" -> instance.toString();
                case "client_id" -> request.clientId() == null ? "" : request.clientId();
                case "client_software_name" -> request.client().software().name();
                case "client_software_version" -> request.client().software().version();
                case "client_source_address" -> request.peer().host();
                default -> Integer.toString(request.peer().port());
            };
            if (!Pattern.compile(each.substring(equals + 1).trim()).matcher(value).matches()) return false;
        }
        return true;
    }
}
