package moldau.client.engine.metrics;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.client.Unreachable;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.Uuid;
import moldau.client.common.errors.InterruptException;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.GetTelemetrySubscriptionsRequest;
import moldau.wire.message.GetTelemetrySubscriptionsResponse;
import moldau.wire.message.PushTelemetryRequest;
import moldau.wire.message.PushTelemetryResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells brokers those of a client's metrics that the cluster's operator has subscribed to (KIP-714). It asks what is
/// wanted, pushes that at the interval it is given, and asks again when the subscription has changed. Callable from
/// any thread; the work is done on the client's loop.
public final class TelemetryPush implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TelemetryPush.class);
    /// The prefix of metric names in telemetry subscriptions, which the protocol prescribes.
    private static final String DOMAIN = "org.apache.kafka.";
    /// The delay before the first telemetry request, so that a short-lived client sends none unless its instance id is
    /// requested.
    private static final long FIRST_MS = 2_000;
    private static final int INTERVAL_MS_LEAST = 100;
    private static final byte UNCOMPRESSED = 0;

    private final Links links;
    private final Supplier<List<Endpoint>> brokers;
    private final ClientRegistry registry;
    private final boolean isEnabled;
    private final long beganMs;
    private final Map<MetricName, Metric> added = new ConcurrentHashMap<>();
    /// Completes with null if brokers take no metrics.
    private final CompletableFuture<Uuid> instanceId = new CompletableFuture<>();
    private volatile boolean isClosed;

    private GetTelemetrySubscriptionsResponse subscription = GetTelemetrySubscriptionsResponse.DEFAULT;
    private Map<MetricName, Double> pushedTotals = Map.of();
    private long pushedMs;
    private Loop.Timer first;
    private int failures;

    /// @param brokers where to ask
    /// @param isEnabled `enable.metrics.push`
    public TelemetryPush(Links links, Supplier<List<Endpoint>> brokers, ClientRegistry registry, boolean isEnabled) {
        this.links = links;
        this.brokers = brokers;
        this.registry = registry;
        this.isEnabled = isEnabled;
        this.beganMs = links.wallMs();
        this.pushedMs = beganMs;
        links.failure().onFailure(this::close);
        if (isEnabled) links.loop().insist(() -> first = after(FIRST_MS, this::begin));
    }

    /// A metric of the program's. It does not replace one of the client's.
    public void add(Metric metric) {
        added.put(metric.metricName(), metric);
    }

    public void remove(Metric metric) {
        added.remove(metric.metricName());
    }

    /// @return null if brokers take no metrics, or none has answered in time
    public Uuid instanceId(Duration timeout) {
        if (!isEnabled) {
            throw new IllegalStateException("A client has an instance id only with enable.metrics.push=true");
        }
        if (timeout.isNegative()) throw new IllegalArgumentException("A timeout must be at least 0, not " + timeout);
        links.failure().check();
        if (!instanceId.isDone()) links.loop().insist(this::begin);
        try {
            return instanceId.get(TimeUnit.MILLISECONDS.convert(timeout), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            return null;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void begin() {
        if (first == null) return;
        first.cancel();
        first = null;
        subscribe();
    }

    private Loop.Timer after(long ms, Task task) {
        return links.loop().at(links.nanosIn(ms), task);
    }

    private void subscribe() {
        if (isClosed) return;
        var request = new GetTelemetrySubscriptionsRequest(subscription.clientInstanceId());
        links.askSomebody(request, brokers.get()).whenComplete((response, failure) -> {
            var answer = (GetTelemetrySubscriptionsResponse) response;
            if (failure instanceof Unreachable || failure == null && Errors.retriable(answer.errorCode())) {
                after(links.patience().retry().ms(++failures, links.random()), this::subscribe);
            } else if (failure != null || answer.errorCode() != Errors.NONE) {
                instanceId.complete(null);
            } else {
                subscribed(answer);
            }
        });
    }

    private void subscribed(GetTelemetrySubscriptionsResponse answer) {
        failures = 0;
        // The response may have a zero instance id if the request already had one.
        subscription = answer.clientInstanceId().isZero()
                ? answer.withClientInstanceId(subscription.clientInstanceId()) : answer;
        instanceId.complete(new Uuid(subscription.clientInstanceId().high(), subscription.clientInstanceId().low()));
        if (answer.requestedMetrics().isEmpty()) after(intervalMs(), this::subscribe);
        // The first push has jitter, so that clients that started together do not push together.
        else after(intervalMs() / 2 + links.random().below(intervalMs()), this::push);
    }

    private int intervalMs() {
        return Math.max(INTERVAL_MS_LEAST, subscription.pushIntervalMs());
    }

    private void push() {
        if (isClosed) return;
        var request = new PushTelemetryRequest(subscription.clientInstanceId(), subscription.subscriptionId(), false,
                UNCOMPRESSED, collect());
        links.askSomebody(request, brokers.get()).whenComplete((response, failure) -> {
            short error = failure != null ? Errors.NETWORK_EXCEPTION : ((PushTelemetryResponse) response).errorCode();
            if (error == Errors.NONE) after(intervalMs(), this::push);
            else if (error == Errors.UNKNOWN_SUBSCRIPTION_ID) subscribe();
            else after(intervalMs(), this::subscribe);
        });
    }

    private ByteBuffer collect() {
        var all = new HashMap<>(added);
        all.putAll(registry.view());
        long nowMs = links.wallMs();
        var writer = new OtlpWriter(nowMs);
        var totals = new HashMap<MetricName, Double>();
        all.forEach((name, metric) -> {
            String wireName = DOMAIN + dotted(name.group().replace("-metrics", "")) + "." + dotted(name.name());
            if (subscription.requestedMetrics().stream().noneMatch(each -> isMeant(wireName, each))) return;
            double value = read(metric);
            if (Double.isNaN(value)) return;
            if (!name.name().endsWith("-total")) {
                writer.gauge(wireName, tags(name), value);
            } else if (subscription.deltaTemporality()) {
                totals.put(name, value);
                writer.sum(wireName, tags(name), value - pushedTotals.getOrDefault(name, 0.0), pushedMs, true);
            } else {
                writer.sum(wireName, tags(name), value, beganMs, false);
            }
        });
        pushedTotals = totals;
        pushedMs = nowMs;
        return writer.bytes();
    }

    private static boolean isMeant(String wireName, String prefix) {
        return prefix.equals("*") || wireName.startsWith(prefix);
    }

    /// @return NaN if it is no number, or not known
    private static double read(Metric metric) {
        try {
            return metric.metricValue() instanceof Number number ? number.doubleValue() : Double.NaN;
        } catch (Throwable e) {
            LOG.warn("Metric {} cannot be read, and is not pushed", metric.metricName(), e);
            return Double.NaN;
        }
    }

    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replace('-', '.');
    }

    /// Converts a metric's tags. The client id is left out, because the broker knows it from the connection.
    private static Map<String, String> tags(MetricName name) {
        var tags = new TreeMap<String, String>();
        name.tags().forEach((key, value) -> tags.put(key.replace('-', '_'), String.valueOf(value)));
        tags.remove("client_id");
        return tags;
    }

    /// Nothing more is pushed. Brokers forget a client that has been silent for a few intervals.
    @Override
    public void close() {
        isClosed = true;
        instanceId.complete(null);
    }
}
