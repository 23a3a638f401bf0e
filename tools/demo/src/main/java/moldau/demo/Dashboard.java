package moldau.demo;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.console.http.Call;
import moldau.console.http.Events;
import moldau.console.http.Refusal;
import moldau.console.http.Routes;
import moldau.streams.KafkaStreams;
import moldau.streams.errors.InvalidStateStoreException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Tells the analytics page what the program's stores hold: the news once a second, and in between how many
/// views there are, so that whoever clicks sees the count go up at once; and when it asks, a [Breakdown].
final class Dashboard {
    private static final JsonFactory JSON = new JsonFactory();

    private static final int COUNTS_A_SECOND = 8;
    private static final long STEP_MS = 1_000 / COUNTS_A_SECOND;

    private static final long SPAN_MAX_MS = 30 * 60_000;

    private final KafkaStreams streams;
    private final Sent sent;
    private final Nodes nodes;
    private final long startedMs = System.currentTimeMillis();
    private String news = "";
    private long toldAtMs;
    private String count = "";
    private long countedAtMs;

    Dashboard(KafkaStreams streams, Sent sent, Nodes nodes) {
        this.streams = streams;
        this.sent = sent;
        this.nodes = nodes;
    }

    void answerOn(Routes routes) {
        routes.get("/api/analytics/news", this::tell)
                .get("/api/analytics/views", this::breakDown)
                .post("/api/analytics/nodes/{id}/kill", call -> play(call, true))
                .post("/api/analytics/nodes/{id}/start", call -> play(call, false));
    }

    private void tell(Call call) throws IOException, InterruptedException {
        Events events = call.events();
        for (int turn = 0; ; turn++) {
            boolean isAll = turn % COUNTS_A_SECOND == 0;
            String now = isAll ? news() : count();
            if (now.isEmpty()) events.beat();
            else events.send(isAll ? "site" : "count", now);
            TimeUnit.MILLISECONDS.sleep(STEP_MS - System.currentTimeMillis() % STEP_MS);
        }
    }

    /// `?last=300000` or `?from=MS&to=MS`, and for a filter `&country=DE`.
    private void breakDown(Call call) throws IOException {
        long windowMs = SiteAnalytics.STEP.toMillis();
        long nowMs = System.currentTimeMillis();
        long toMs = Math.min(nowMs, call.number("to", nowMs, 2 * SPAN_MAX_MS + windowMs, Long.MAX_VALUE));
        long fromMs = call.number("from", toMs - call.number("last", SPAN_MAX_MS, 1, SPAN_MAX_MS), 0, Long.MAX_VALUE);
        toMs -= toMs % windowMs;
        fromMs = Math.clamp(fromMs - fromMs % windowMs, toMs - SPAN_MAX_MS, toMs - windowMs);
        long keptMs = nowMs - SiteAnalytics.KEPT.toMillis();
        var breakdown = new Breakdown(fromMs, toMs, ViewKind.FACETS.stream().map(each -> call.query(each, "")).toList(),
                Math.max(startedMs, keptMs));
        try {
            Tally.fill(breakdown, streams, call.query("to", null) == null ? toMs : toMs - windowMs);
        } catch (InvalidStateStoreException e) {
            throw new Refusal(409, "The application is restoring its state stores");
        }
        call.json(breakdown::write);
    }

    private synchronized String count() {
        long now = System.currentTimeMillis();
        if (now - countedAtMs < STEP_MS / 2) return count;
        countedAtMs = now;
        long counted = Tally.counted(streams);
        count = counted < 0 ? "" : "{\"now\":" + System.currentTimeMillis() + ",\"sent\":" + sent.count()
                + ",\"counted\":" + counted + "}";
        return count;
    }

    /// Worked out once a second, however many pages look.
    private synchronized String news() {
        long now = System.currentTimeMillis();
        if (now - toldAtMs < 500) return news;
        Tally tally = Tally.of(streams);
        toldAtMs = now;
        if (tally == null) return "";
        news = json(tally, sent.due(now));
        return news;
    }

    private String json(Tally tally, long due) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            json.writeNumberProperty("at", tally.atMs());
            json.writeNumberProperty("present", tally.present());
            json.writeNumberProperty("sent", sent.count());
            json.writeNumberProperty("due", due);
            json.writeNumberProperty("counted", tally.counted());
            json.writeNumberProperty("people", tally.people());
            json.writeArrayPropertyStart("lately");
            for (Map.Entry<String, PageView> each : tally.lately()) lately(json, each);
            json.writeEndArray();
            json.writeArrayPropertyStart("nodes");
            for (Nodes.Node each : nodes.all()) {
                json.writeStartObject();
                json.writeNumberProperty("id", each.id());
                json.writeBooleanProperty("up", each.isUp());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    private static void lately(JsonGenerator json, Map.Entry<String, PageView> event) {
        json.writeStartObject();
        json.writeStringProperty("who", event.getKey().substring(0, Math.min(4, event.getKey().length())));
        json.writeStringProperty("page", event.getValue().page());
        json.writeStringProperty("country", event.getValue().country());
        json.writeNumberProperty("cents", event.getValue().cents());
        json.writeEndObject();
    }

    private void play(Call call, boolean isKill) throws IOException {
        int id = Integer.parseInt(call.part("id"));
        if (isKill) nodes.kill(id);
        else nodes.start(id);
        call.json(json -> {
            json.writeStartObject();
            json.writeEndObject();
        });
    }
}
