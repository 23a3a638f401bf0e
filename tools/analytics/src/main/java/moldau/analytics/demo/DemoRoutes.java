package moldau.analytics.demo;

import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.analytics.count.PageView;
import moldau.analytics.count.StoreQueries;
import moldau.analytics.service.Dashboard;
import moldau.http.Call;
import moldau.http.Events;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.streams.errors.InvalidStateStoreException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// The routes that only the demo has: a stream of events that compares what was sent with what was counted, a
/// [Breakdown] of the last minutes, and the buttons that kill and start nodes.
final class DemoRoutes {
    private static final JsonFactory JSON = new JsonFactory();

    private static final int COUNTS_A_SECOND = 8;
    private static final long STEP_MS = 1_000 / COUNTS_A_SECOND;

    private static final long SPAN_MAX_MS = 30 * 60_000;
    private static final int SAMPLES = 5;

    private final StoreQueries stores;
    private final Sent sent;
    private final Nodes nodes;
    private final long keptMs;
    private final long startedMs = System.currentTimeMillis();
    private String news = "";
    private long toldAtMs;
    private String count = "";
    private long countedAtMs;

    /// @param keptMs how long the page views of the shop are kept
    DemoRoutes(StoreQueries stores, Sent sent, Nodes nodes, long keptMs) {
        this.stores = stores;
        this.sent = sent;
        this.nodes = nodes;
        this.keptMs = keptMs;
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
        long windowMs = Breakdown.STEP_MS;
        long nowMs = System.currentTimeMillis();
        long toMs = Math.min(nowMs, call.number("to", nowMs, 2 * SPAN_MAX_MS + windowMs, Long.MAX_VALUE));
        long fromMs = call.number("from", toMs - call.number("last", SPAN_MAX_MS, 1, SPAN_MAX_MS), 0, Long.MAX_VALUE);
        toMs -= toMs % windowMs;
        fromMs = Math.clamp(fromMs - fromMs % windowMs, toMs - SPAN_MAX_MS, toMs - windowMs);
        var breakdown = new Breakdown(fromMs, toMs, ViewKind.FACETS.stream().map(each -> call.query(each, "")).toList(),
                Math.max(startedMs, nowMs - keptMs));
        long endMs = call.query("to", null) == null ? toMs + windowMs : toMs;
        try {
            stores.forEachVisitor(AnalyticsDemo.SHOP, breakdown.firstMs(), endMs, (_, views) -> {
                for (PageView view : views) {
                    if (view.atMs() < breakdown.firstMs() || view.atMs() >= endMs) continue;
                    breakdown.add(view.atMs() - view.atMs() % windowMs, ViewKind.of(view), 1);
                }
            });
            stores.forEachPresent(AnalyticsDemo.SHOP, nowMs, (_, last) -> breakdown.addVisitor(ViewKind.of(last)));
        } catch (InvalidStateStoreException e) {
            throw new Refusal(409, Dashboard.RESTORING);
        }
        call.json(breakdown::write);
    }

    private synchronized String count() {
        long now = System.currentTimeMillis();
        if (now - countedAtMs < STEP_MS / 2) return count;
        countedAtMs = now;
        try {
            long counted = stores.totals().all();
            count = "{\"now\":" + now + ",\"sent\":" + sent.count() + ",\"counted\":" + counted + "}";
        } catch (InvalidStateStoreException e) {
            count = "";
        }
        return count;
    }

    /// Returns the demo's status as JSON. It is cached briefly, so that all open dashboards share one computation.
    private synchronized String news() {
        long now = System.currentTimeMillis();
        if (now - toldAtMs < 500) return news;
        toldAtMs = now;
        try {
            var present = new ArrayList<Map.Entry<String, PageView>>();
            stores.forEachPresent(AnalyticsDemo.SHOP, now, (visitor, last) -> present.add(Map.entry(visitor, last)));
            news = json(now, stores.totals(), present);
        } catch (InvalidStateStoreException e) {
            news = "";
        }
        return news;
    }

    private String json(long now, StoreQueries.Totals totals, List<Map.Entry<String, PageView>> present) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            json.writeNumberProperty("at", now);
            json.writeNumberProperty("present", present.size());
            json.writeNumberProperty("sent", sent.count());
            json.writeNumberProperty("due", sent.due(now));
            json.writeNumberProperty("counted", totals.all());
            json.writeNumberProperty("people", totals.people());
            json.writeArrayPropertyStart("lately");
            present.stream().filter(each -> each.getValue().atMs() >= now - 1_000).limit(SAMPLES)
                    .forEach(each -> lately(json, each));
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
        json.writeStringProperty("country", event.getValue().profile().country());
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
