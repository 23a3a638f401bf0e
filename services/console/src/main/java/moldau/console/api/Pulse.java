package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Reading;
import moldau.base.metrics.Readings;
import moldau.base.metrics.Recent;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Routes;
import moldau.status.TimeAxis;
import tools.jackson.core.JsonGenerator;

/// Serves `GET /api/pulse`: this node's throughput and latency, for the console's home page. Rates are computed between
/// successive requests, and the last two minutes are returned. A console that is not part of a node has no such
/// figures.
public final class Pulse {
    private static final long STEP_NANOS = 2_000_000_000L;
    /// After this long without a request, the collected rates are discarded as stale.
    private static final long PAUSE_NANOS = 30_000_000_000L;

    private final Supplier<Readings> source;
    private final int node;
    private final Recent recent = new Recent();
    private final ArrayDeque<Rates> moments = new ArrayDeque<>();
    private Totals last;
    private HistogramSnapshot writes = HistogramSnapshot.NONE;
    private HistogramSnapshot reads = HistogramSnapshot.NONE;

    private record Totals(long atNanos, long records, long bytesIn, long bytesOut) {}

    private record Rates(double records, double bytesIn, double bytesOut) {}

    /// @param source the node's metrics; null if the console is not part of a node
    /// @param node the node's id
    public Pulse(Supplier<Readings> source, int node) {
        this.source = source;
        this.node = node;
    }

    void answerOn(Routes routes, CallerClients caller) {
        routes.get("/api/pulse", explained(call -> {
            if (source == null || caller.mayDescribe()) tell(call);
            else call.json(json -> json.writeStartObject().writeStringProperty("denied", CallerClients.NEEDS_DESCRIBE)
                    .writeArrayPropertyStart("moments").writeEndArray().writeEndObject());
        }));
    }

    private void tell(Call call) throws IOException {
        List<Rates> rates = source == null ? List.of() : look();
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("node", node);
            json.writeNumberProperty("writeMs", milliseconds(writes));
            json.writeNumberProperty("readMs", milliseconds(reads));
            json.writeArrayPropertyStart("moments");
            for (Rates each : rates) moment(json, each);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// Returns the 99th percentile in milliseconds, or -1 if there were no recent requests.
    private static double milliseconds(HistogramSnapshot times) {
        return times.count() == 0 ? -1 : Math.round(times.quantile(0.99) / 1e4) / 1e2;
    }

    private static void moment(JsonGenerator json, Rates rates) throws IOException {
        json.writeStartObject();
        json.writeNumberProperty("records", Math.round(rates.records * 10) / 10.0);
        json.writeNumberProperty("bytesIn", Math.round(rates.bytesIn));
        json.writeNumberProperty("bytesOut", Math.round(rates.bytesOut));
        json.writeEndObject();
    }

    private synchronized List<Rates> look() {
        long now = System.nanoTime();
        if (last != null && now - last.atNanos < STEP_NANOS) return List.copyOf(moments);
        Readings readings = source.get();
        var totals = new Totals(now, total(readings, "MessagesInPerSec"), total(readings, "BytesInPerSec"),
                total(readings, "BytesOutPerSec"));
        if (last != null && now - last.atNanos > PAUSE_NANOS) moments.clear();
        else if (last != null) {
            double seconds = (now - last.atNanos) / 1e9;
            var mean = new Rates((totals.records - last.records) / seconds,
                    (totals.bytesIn - last.bytesIn) / seconds, (totals.bytesOut - last.bytesOut) / seconds);
            // Fill every time step since the previous request with the mean rate, or the chart's time axis would be
            // wrong.
            for (long step = last.atNanos / STEP_NANOS; step < now / STEP_NANOS; step++) moments.add(mean);
            while (moments.size() > TimeAxis.COUNT) moments.remove();
        }
        last = totals;
        writes = times(readings, "Produce", now);
        reads = times(readings, "FetchConsumer", now);
        return List.copyOf(moments);
    }

    private static long total(Readings readings, String name) {
        for (var each : readings.all().entrySet()) {
            if (!each.getKey().name().equals(name)) continue;
            if (each.getValue().get(List.<String>of()) instanceof Reading.Count(long count)) return count;
        }
        return 0;
    }

    private HistogramSnapshot times(Readings readings, String request, long nowNanos) {
        List<String> tags = List.of("request", request);
        for (var each : readings.all().entrySet()) {
            if (!each.getKey().name().equals("TotalTimeMs")) continue;
            Map<List<String>, Reading> found = each.getValue();
            if (found.get(tags) instanceof Reading.Values(HistogramSnapshot all)) {
                return recent.of(each.getKey(), tags, all, nowNanos);
            }
        }
        return HistogramSnapshot.NONE;
    }
}
