package moldau.analytics.service;

import java.io.IOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.analytics.count.StoreQueries;
import moldau.analytics.report.Dimension;
import moldau.analytics.report.Funnel;
import moldau.analytics.report.ReportPeriod;
import moldau.analytics.report.ReportRequest;
import moldau.console.Console;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Refusal;
import moldau.http.Site;
import moldau.streams.errors.InvalidStateStoreException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// The dashboard's files, and the two JSON routes from which it is drawn. Every route only reads.
public final class Dashboard {
    public static final String RESTORING = "The application is restoring its state stores";
    private static final List<String> FILES = List.of("analytics", "analytics.css", "analytics.js",
            "analytics-chart.js", "analytics-demo.js", "analytics-details.js", "analytics-funnel.js",
            "analytics-lists.js", "analytics-state.js", "analytics-words.js");
    private static final List<String> CONSOLE_FILES =
            List.of("tokens.css", "dom.js", "address.js", "theme.js", "icon.svg");
    private static final int ROWS = 9;
    private static final int ROWS_MAX = 10_000;
    /// Concurrent reports are limited, because each takes a core, and memory for each distinct row.
    private static final int REPORTS_AT_ONCE = 2;
    private static final int REPORT_WAIT_SECONDS = 10;

    /// @param funnel shown until the reader enters another
    /// @param period shown until the reader chooses another
    public record SiteView(String name, Funnel funnel, String period) {}

    /// What happened to requests since the process started.
    ///
    /// @param problems sentences that say why page views are not arriving
    public record Intake(long refused, long lost, List<String> problems) {}

    /// @param isDemo whether the page also shows the demo's nodes
    public record Content(List<SiteView> sites, ZoneId zone, String deadLetters, boolean isDemo) {}

    private final Content content;
    private final Counting counting;
    private final Supplier<Intake> intake;
    private final Semaphore reports = new Semaphore(REPORTS_AT_ONCE, true);

    public Dashboard(Content content, Counting counting, Supplier<Intake> intake) {
        this.content = content;
        this.counting = counting;
        this.intake = intake;
    }

    /// @param get adds a route for the method GET
    public void answerOn(BiConsumer<String, Answerer> get) {
        var own = new Site(Dashboard.class, "web");
        var shared = new Site(Console.class, "web");
        FILES.forEach(name -> get.accept("/" + name, own));
        CONSOLE_FILES.forEach(name -> get.accept("/" + name, shared));
        get.accept("/api/analytics/status", this::status);
        get.accept("/api/analytics/report", this::report);
    }

    /// Computes a report that nobody reads, because the first one takes several times as long while the JVM compiles.
    void warmUp() {
        long nowMs = System.currentTimeMillis();
        for (SiteView site : content.sites) {
            var year = new ReportRequest(site.name, ReportPeriod.parse("12mo", nowMs, content.zone),
                    new EnumMap<>(Dimension.class), EnumSet.allOf(Dimension.class), site.funnel, ROWS, "");
            try (var json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), Writer.nullWriter())) {
                year.answer(counting.stores(), nowMs).accept(json);
            }
        }
    }

    private SiteView site(Call call) {
        String name = call.query("site", content.sites.getFirst().name);
        return content.sites.stream().filter(site -> site.name.equals(name)).findFirst()
                .orElseThrow(() -> new Refusal(404, "The site " + name + " is not counted here"));
    }

    private void report(Call call) throws IOException, InterruptedException {
        SiteView site = site(call);
        long nowMs = System.currentTimeMillis();
        String funnel = call.query("funnel", "");
        var request = new ReportRequest(site.name,
                ReportPeriod.parse(call.query("period", site.period), nowMs, content.zone), filter(call), listed(call),
                funnel.isEmpty() ? site.funnel : Funnel.parse(funnel), (int) call.number("limit", ROWS, 1, ROWS_MAX),
                call.query("search", ""));
        if (!reports.tryAcquire(REPORT_WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw new Refusal(503, "Too many reports are being computed");
        }
        Consumer<JsonGenerator> answer;
        try {
            answer = request.answer(counting.stores(), nowMs);
        } catch (InvalidStateStoreException e) {
            throw new Refusal(503, RESTORING);
        } finally {
            reports.release();
        }
        call.json(answer::accept);
    }

    /// An empty value is a filter too: `source=` selects direct visits.
    private static Map<Dimension, String> filter(Call call) {
        var filter = new EnumMap<Dimension, String>(Dimension.class);
        for (Dimension dimension : Dimension.values()) {
            String value = call.query(dimension.key(), null);
            if (value != null) filter.put(dimension, value);
        }
        return filter;
    }

    private static Set<Dimension> listed(Call call) {
        String names = call.query("lists", "");
        if (names.isEmpty()) return EnumSet.allOf(Dimension.class);
        Set<Dimension> listed = EnumSet.noneOf(Dimension.class);
        for (String name : names.split(",")) {
            listed.add(Stream.of(Dimension.values()).filter(each -> each.key().equals(name)).findFirst()
                    .orElseThrow(() -> new Refusal(400, "There is no list called " + name)));
        }
        return listed;
    }

    private void status(Call call) throws IOException {
        Consumer<JsonGenerator> counts = counts(site(call));
        Intake now = intake.get();
        call.json(json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("sites");
            for (SiteView site : content.sites) {
                json.writeStartObject().writeStringProperty("name", site.name)
                        .writeStringProperty("period", site.period).writeEndObject();
            }
            json.writeEndArray();
            json.writeStringProperty("zone", content.zone.getId());
            json.writeBooleanProperty("demo", content.isDemo);
            json.writeStringProperty("deadLetterTopic", content.deadLetters);
            counts.accept(json);
            json.writeNumberProperty("backlog", counting.backlog());
            json.writeNumberProperty("refused", now.refused);
            json.writeNumberProperty("lost", now.lost);
            json.writeArrayPropertyStart("problems");
            problems(now).forEach(json::writeString);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// While the stores are being restored, the counts are left out.
    private Consumer<JsonGenerator> counts(SiteView site) {
        try {
            long[] present = {0};
            counting.stores().forEachPresent(site.name, System.currentTimeMillis(), (_, _) -> present[0]++);
            StoreQueries.Totals totals = counting.stores().totals();
            return json -> json.writeNumberProperty("present", present[0])
                    .writeNumberProperty("people", totals.people()).writeNumberProperty("bots", totals.bots())
                    .writeNumberProperty("deadLetters", totals.deadLetters());
        } catch (InvalidStateStoreException e) {
            return _ -> { };
        }
    }

    private List<String> problems(Intake now) {
        return Stream.concat(Stream.of(counting.problem()), now.problems.stream()).filter(each -> !each.isEmpty())
                .toList();
    }

    /// Needs no password, so it says only whether all is well.
    void health(Call call) throws IOException {
        try {
            counting.stores().totals();
        } catch (InvalidStateStoreException e) {
            throw new Refusal(503, RESTORING);
        }
        if (!problems(intake.get()).isEmpty()) throw new Refusal(503, "The dashboard and the log say what is wrong");
        call.text(200, "ok\n");
    }
}
