package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.history.HistorySample;
import moldau.history.Measure;
import moldau.history.Measured;
import moldau.history.NodeHistory;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.GroupView;
import moldau.status.TimeAxis;
import moldau.wire.message.MetadataResponse;
import tools.jackson.core.JsonGenerator;

/// The metric history, for callers with `Describe` on the cluster, limited to the topics and groups that they may see.
///
/// ```text
///   GET /api/history?last=3600000&topic=orders    the time series of the node, a topic or a group
///   GET /api/history/all?from=MS&to=MS            the failovers and the busiest topics and groups of a span
/// ```
final class HistoryApi {
    private static final int POINTS = 360;
    private static final int ROWS_MAX = 100;
    private static final long HOUR_MS = 3_600_000;
    private static final long YEAR_3000_MS = 32_503_680_000_000L;
    /// Values are rounded to the precision with which the history stores them.
    private static final MathContext DIGITS = new MathContext(4);

    private record Asked(long fromMs, long toMs, long nowMs) {
        static Asked of(Call call) {
            long nowMs = System.currentTimeMillis();
            // By default the range ends before the current sampling interval, which has no sample yet.
            long toMs = call.number("to", nowMs - nowMs % NodeHistory.STEP_MS, 1, YEAR_3000_MS);
            long lastMs = call.number("last", HOUR_MS, 1, NodeHistory.KEPT_MS);
            long fromMs = call.number("from", Math.max(0, toMs - lastMs), Math.max(0, toMs - NodeHistory.KEPT_MS),
                    toMs - 1);
            return new Asked(fromMs, toMs, nowMs);
        }
    }

    private final CallerClients cluster;
    private final Views views;
    private final NodeMemory memory;

    HistoryApi(CallerClients cluster, Views views, NodeMemory memory) {
        this.cluster = cluster;
        this.views = views;
        this.memory = memory;
    }

    void answerOn(Routes routes) {
        routes.get("/api/history", explained(this::course))
                .get("/api/history/all", explained(this::all));
    }

    private NodeHistory history() {
        if (memory.history() == null) throw new Refusal(404,
                "Only nodes keep history. Open the web console of a node.");
        return memory.history();
    }

    private Set<String> shown(Measured.Kind kind) {
        return kind == Measured.Kind.TOPIC
                ? views.topics().topics().stream().map(MetadataResponse.Topic::name).collect(Collectors.toSet())
                : views.groups().groups().stream().map(GroupView.Row::name).collect(Collectors.toSet());
    }

    private void course(Call call) throws IOException {
        Asked asked = Asked.of(call);
        String topic = call.query("topic", null);
        String group = call.query("group", null);
        Measured of = topic != null ? Measured.topic(topic) : group != null ? Measured.group(group) : Measured.NODE;
        if (of.kind() != Measured.Kind.NODE && !shown(of.kind()).contains(of.name())) {
            throw new Refusal(404, "There is no " + (topic != null ? "topic " : "group ") + of.name());
        }
        if (!cluster.mayDescribe()) {
            call.audit().expectedRefusal();
            throw new Refusal(403, CallerClients.NEEDS_DESCRIBE);
        }
        NodeHistory.TimeSeries course = history().course(of, asked.fromMs, asked.toMs, POINTS, asked.nowMs);
        call.json(json -> {
            begin(json, course);
            for (Measure measure : of.kind().measures()) {
                json.writeArrayPropertyStart(measure.key());
                for (HistorySample each : course.samples()) number(json, each.get(of, measure));
                json.writeEndArray();
            }
            json.writeEndObject();
        });
    }

    private void all(Call call) throws IOException {
        Asked asked = Asked.of(call);
        if (!cluster.mayDescribe()) {
            call.json(json -> json.writeStartObject().writeStringProperty("denied", CallerClients.NEEDS_DESCRIBE)
                    .writeArrayPropertyStart("topics").writeEndArray()
                    .writeArrayPropertyStart("groups").writeEndArray().writeEndObject());
            return;
        }
        NodeHistory.TimeSeries course = history().all(asked.fromMs, asked.toMs, asked.nowMs);
        HistorySample sample = course.samples().getFirst();
        List<Measured> topics = rows(sample, Measured.Kind.TOPIC);
        List<Measured> groups = rows(sample, Measured.Kind.GROUP);
        call.json(json -> {
            begin(json, course);
            json.writeBooleanProperty("measured", !sample.isEmpty());
            failovers(json, asked);
            rows(json, "topics", sample, topics);
            rows(json, "groups", sample, groups);
            json.writeEndObject();
        });
    }

    private void failovers(JsonGenerator json, Asked asked) {
        // If the range ends at the latest sample, also include the failovers since that sample.
        long toMs = asked.nowMs - asked.toMs < NodeHistory.STEP_MS ? Long.MAX_VALUE : asked.toMs;
        json.writeArrayPropertyStart("failovers");
        for (var each : memory.failovers().get()) {
            if (each.atMs() < asked.fromMs || each.atMs() > toMs) continue;
            json.writeStartObject()
                    .writeNumberProperty("at", each.atMs())
                    .writeNumberProperty("node", each.nodeId())
                    .writeStringProperty("kind", each.kind())
                    .writeStringProperty("evidence", each.evidence())
                    .writeNumberProperty("waitedMs", each.waitedMs())
                    .writeEndObject();
        }
        json.writeEndArray();
    }

    private List<Measured> rows(HistorySample sample, Measured.Kind kind) {
        Set<String> shown = shown(kind);
        return sample.all(kind).stream().filter(each -> shown.contains(each.name())).limit(ROWS_MAX).toList();
    }

    private void begin(JsonGenerator json, NodeHistory.TimeSeries course) {
        json.writeStartObject();
        json.writeNumberProperty("node", memory.node());
        json.writeNumberProperty("from", course.fromMs());
        json.writeNumberProperty("stepMs", course.stepMs());
    }

    private static void rows(JsonGenerator json, String name, HistorySample sample, List<Measured> rows) {
        json.writeArrayPropertyStart(name);
        for (Measured each : rows) {
            json.writeStartObject();
            json.writeStringProperty("name", each.name());
            for (Measure measure : each.kind().measures()) number(json.writeName(measure.key()),
                    sample.get(each, measure));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void number(JsonGenerator json, double value) {
        if (Double.isNaN(value)) json.writeNumber(TimeAxis.UNKNOWN);
        else json.writeNumber(new BigDecimal(value, DIGITS).toPlainString());
    }
}
