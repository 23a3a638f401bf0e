package moldau.broker.metrics;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.wire.Uuid;

/// The latest metrics that each client has pushed (KIP-714), kept until it stops pushing. All event loops write here, a
/// few times a minute. The names are untrusted, so they are reduced to letters, digits and underscores, and get a
/// prefix of their own.
public final class ClientFigures {
    private static final String PREFIX = "org.apache.kafka.";
    private static final int CLIENTS_MAX = 1_000;
    private static final int POINTS_MAX = 500;
    private static final int NAME_CHARS_MAX = 200;
    /// A client's metrics expire after this many push intervals.
    private static final int SILENT_TIMES = 3;
    private static final Metric CLIENTS = Metric.attribute(
            "kafka.server", "client-metrics", "instance-count", "Clients that push telemetry (KIP-714)");

    private record Pushed(long untilNanos, List<Figure> figures) {}

    private record Figure(Metric metric, double value, String[] tags) {}

    private final Map<Uuid, Pushed> clients = new LinkedHashMap<>();
    private final int valuesMax;

    /// @param valuesMax of all clients together; beyond it, those that have been silent longest are forgotten
    public ClientFigures(int valuesMax) {
        this.valuesMax = valuesMax;
    }

    /// @param message OpenTelemetry's `MetricsData`
    /// @param everyMs the client's push interval
    /// @throws IllegalArgumentException if the message is malformed
    public void told(Uuid instance, String clientId, ByteBuffer message, long nowNanos, int everyMs) {
        var figures = new ArrayList<Figure>();
        for (Otlp.Point each : Otlp.read(message, POINTS_MAX)) {
            String name = word(each.name().startsWith(PREFIX) ? each.name().substring(PREFIX.length()) : each.name());
            if (name.isEmpty() || !Double.isFinite(each.value())) continue;
            var tags = new ArrayList<>(List.of(
                    "client_id", clientId == null ? "" : clientId, "client_instance_id", instance.toString()));
            var known = new HashSet<>(List.of("client_id", "client_instance_id"));
            for (int i = 0; i < each.tags().size(); i += 2) {
                String tag = word(each.tags().get(i));
                if (!tag.isEmpty() && known.add(tag)) tags.addAll(List.of(tag, each.tags().get(i + 1)));
            }
            figures.add(new Figure(Metric.attribute("kafka_client", "", name,
                    "A metric that clients push as telemetry (KIP-714)"),
                    each.value(), tags.toArray(String[]::new)));
        }
        synchronized (clients) {
            clients.remove(instance);
            int values = figures.size() + clients.values().stream().mapToInt(each -> each.figures.size()).sum();
            while (clients.size() >= CLIENTS_MAX || values > valuesMax && !clients.isEmpty()) {
                values -= clients.remove(clients.keySet().iterator().next()).figures.size();
            }
            clients.put(instance, new Pushed(nowNanos + everyMs * 1_000_000L * SILENT_TIMES, figures));
        }
    }

    /// Drops the metrics of a client that is terminating.
    public void forget(Uuid instance) {
        synchronized (clients) {
            clients.remove(instance);
        }
    }

    private static String word(String text) {
        String word = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        return word.length() > NAME_CHARS_MAX ? "" : word;
    }

    public void tell(Readings to, long nowNanos) {
        List<Pushed> all;
        synchronized (clients) {
            clients.values().removeIf(each -> each.untilNanos - nowNanos < 0);
            all = List.copyOf(clients.values());
        }
        to.value(CLIENTS, all.size());
        for (Pushed client : all) {
            for (Figure each : client.figures) to.value(each.metric, each.value, each.tags);
        }
    }
}
