package moldau.analytics.count;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.report.Dimension;
import moldau.analytics.report.Funnel;
import moldau.analytics.report.ReportPeriod;
import moldau.analytics.report.ReportRequest;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.streams.StreamsConfig;
import moldau.streams.TestInputTopic;
import moldau.streams.TopologyTestDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Records go into the topology, and the dashboard's report comes out of its stores.
class SiteAnalyticsTest {
    private static final ZoneId PRAGUE = ZoneId.of("Europe/Prague");
    private static final Instant NOW = Instant.parse("2026-03-30T10:00:00Z");

    private final SiteAnalytics program = new SiteAnalytics("events", "dead-letters", "a.example",
            new TrackedSites(List.of("a.example"), false)::meantBy, PRAGUE, _ -> Duration.ofDays(100));
    private final TopologyTestDriver driver = new TopologyTestDriver(program.topology(), settings(), NOW);
    private final TestInputTopic<String, String> events =
            driver.createInputTopic("events", new StringSerializer(), new StringSerializer(), NOW, Duration.ZERO);
    private final StoreQueries stores = new StoreQueries(program, driver::getKeyValueStore);

    private static Properties settings() {
        var settings = new Properties();
        settings.put(StreamsConfig.DEFAULT_DSL_STORE_CONFIG, StreamsConfig.IN_MEMORY);
        return settings;
    }

    @AfterEach
    void close() {
        driver.close();
    }

    /// @param time in UTC, in March 2026, such as `30T08:00`
    private void view(String visitor, String time, String page, String more) {
        long atMs = Instant.parse("2026-03-" + time + ":00Z").toEpochMilli();
        events.pipeInput(visitor, ("{'at':" + atMs + ",'page':'" + page + "'" + more + "}").replace('\'', '"'));
    }

    private String report(String period, Map<Dimension, String> filter) {
        var request = new ReportRequest("a.example", ReportPeriod.parse(period, NOW.toEpochMilli(), PRAGUE), filter,
                EnumSet.allOf(Dimension.class), Funnel.parse("/docs/*, Signup"), 9, "");
        var text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            request.answer(stores, NOW.toEpochMilli()).accept(json);
        }
        return text.toString().replace("\"", "");
    }

    private static void assertHas(String report, String... parts) {
        for (String part : parts) assertTrue(report.contains(part), part + " in " + report);
    }

    private void visitInAnyOrder(long seed) {
        List<Runnable> views = new ArrayList<>(List.of(
                () -> view("ann", "30T06:00", "/", ",'source':'google.com','country':'de'"),
                () -> view("ann", "30T06:10", "/docs/start", ",'country':'de'"),
                () -> view("ann", "30T06:40", "/docs/start", ",'step':'Signup','cents':500,'country':'de'"),
                () -> view("ann", "30T07:11", "/", ",'country':'de'"),
                () -> view("bob", "30T08:00", "/", ",'step':'Signup','source':'news','medium':'email','campaign':'x'"),
                () -> view("bob", "30T08:01", "/docs/api", ""),
                () -> view("eve", "30T08:00", "/", ",'site':'b.example'"),
                () -> view("bot", "30T08:00", "/", ",'bot':true")));
        Collections.shuffle(views, new Random(seed));
        views.forEach(Runnable::run);
    }

    @Test
    void visitsSourcesAndTheFunnelFollowTheTimesOfPageViewsAndNotTheirArrival() {
        visitInAnyOrder(1);

        assertHas(report("today", Map.of()),
                "total:{visitors:2,visits:3,views:4,events:2,bounces:1,durationMs:2460000,cents:500}",
                "{name:google.com,visitors:1,visits:1,views:2,events:1,", "{name:Search,visitors:1,",
                "{name:Email,visitors:1,", "{name:Direct,visitors:1,visits:1,views:1,",
                "campaign:{count:1,rows:[{name:x,", "{name:DE,visitors:1,visits:2,",
                "{name:/,visitors:1,visits:2,views:2,",
                "event:{count:1,rows:[{name:Signup,visitors:2,visits:2,views:0,events:2,",
                "funnel:[{step:/docs/*,visitors:2},{step:Signup,visitors:1}]");
        assertEquals(new StoreQueries.Totals(7, 1, 0), stores.totals());
    }

    @Test
    void aPageViewThatBothTheScriptAndALogHaveCountsOnce() {
        String phone = ",'device':'Phone'";
        String logged = ",'log':true";
        view("ann", "30T06:00", "/", phone + logged);
        view("ann", "30T06:00", "/", phone);
        view("ann", "30T06:00", "/", phone + ",'step':'Paid','cents':5");
        view("ann", "30T06:05", "/", phone + logged);
        view("blocks-scripts", "30T06:00", "/", phone + logged);
        view("bob", "30T07:00", "/", phone);
        view("bob-by-a-later-salt", "30T07:00", "/", phone + logged);
        view("eve", "30T08:00", "/", phone);
        view("eve-in-format-common", "30T08:00", "/", logged);
        view("reloads", "30T09:00", "/", phone);
        view("reloads", "30T09:00", "/", phone);
        view("another-device", "30T09:00", "/", ",'device':'Tablet'" + logged);

        assertHas(report("today", Map.of()), "total:{visitors:6,visits:6,views:8,events:1,");
    }

    @Test
    void aProgramMayNameASiteAsItsOwnerDoes() {
        for (String site : List.of("www.a.example", "shop.a.example", "https://A.example/", "b.example", "no site")) {
            view("ann", "30T08:00", "/", ",'step':'Paid','cents':100,'site':'" + site + "'");
        }

        assertHas(report("today", Map.of()), "total:{visitors:1,visits:1,views:0,events:3,");
    }

    @Test
    void aClockThatIsYearsBehindDoesNotMakeThePastKnown() {
        events.pipeInput("ann", "{\"page\":\"/\",\"at\":" + NOW.getEpochSecond() + "}");
        view("bob", "30T08:00", "/", "");

        assertHas(report("7d", Map.of()), "comparable:false");
    }

    /// A new driver begins at offset 0, as a program does whose offsets have expired or whose topic is new.
    ///
    /// @param kept the store with a position that the new driver gets
    /// @return the total and the page views that three records add
    private List<Long> countedAfterRestart(String kept, Instant timestamp) {
        try (var restarted = new TopologyTestDriver(program.topology(), settings(), NOW)) {
            try (var entries = driver.getKeyValueStore(kept).all()) {
                entries.forEachRemaining(each -> restarted.getKeyValueStore(kept).put(each.key, each.value));
            }
            var input = restarted.createInputTopic("events", new StringSerializer(), new StringSerializer());
            for (int i = 0; i < 3; i++) input.pipeInput("ann", "{\"page\":\"/\"}", timestamp);

            var queries = new StoreQueries(program, restarted::getKeyValueStore);
            var views = new ArrayList<PageView>();
            long atMs = timestamp.toEpochMilli();
            queries.forEachVisitor("a.example", atMs, atMs + 1, (_, all) -> views.addAll(all));
            return List.of(queries.totals().people(), (long) views.size());
        }
    }

    @Test
    void recordsThatAreReadAgainAreNotCountedAgainButThoseOfANewTopicAre() {
        view("ann", "30T06:00", "/", "");
        view("ann", "30T06:01", "/", "");

        assertEquals(List.of(1L, 1L), countedAfterRestart(SiteAnalytics.EVENTS_POSITION, NOW));
        assertEquals(List.of(1L, 3L), countedAfterRestart(SiteAnalytics.OUTCOMES_POSITION, NOW));
        assertEquals(List.of(3L, 3L), countedAfterRestart(SiteAnalytics.EVENTS_POSITION, NOW.plusSeconds(1)));
    }

    @Test
    void aFilterSelectsVisitsAndAnEmptyValueIsAFilter() {
        visitInAnyOrder(2);

        assertHas(report("today", Map.of(Dimension.SOURCE, "google.com")), "total:{visitors:1,visits:1,views:2,");
        assertHas(report("today", Map.of(Dimension.SOURCE, "")), "total:{visitors:1,visits:1,views:1,");
        assertHas(report("today", Map.of(Dimension.PAGE, "/docs/api")), "total:{visitors:1,visits:1,views:1,events:0");
        assertHas(report("today", Map.of(Dimension.EVENT, "Signup", Dimension.COUNTRY, "DE")),
                "total:{visitors:1,visits:1,views:2,events:1");
    }

    @Test
    void aConversionIsAShareOfTheVisitorsWithoutTheFilterOnItsEvent() {
        visitInAnyOrder(3);
        view("cy", "30T08:00", "/", ",'country':'de'");

        assertHas(report("today", Map.of()), "conversionBase:3");
        assertHas(report("today", Map.of(Dimension.EVENT, "Signup")), "total:{visitors:2,", "conversionBase:3");
        assertHas(report("today", Map.of(Dimension.EVENT, "Signup", Dimension.COUNTRY, "DE")), "conversionBase:2");
    }

    @Test
    void aRefundLowersTheRevenueAndAFunnelFollowsAPathOnEveryHost() {
        view("ann", "30T06:00", "help.a.example/docs/start", "");
        view("ann", "30T06:01", "/", ",'step':'Signup','cents':500");
        view("ann", "30T06:02", "/", ",'step':'Refund','cents':-200");

        assertHas(report("today", Map.of()), "durationMs:120000,cents:300}", "cents:-200}", "{step:Signup,visitors:1}");
    }

    @Test
    void allHostsOfASiteAreOneSourceAndOnlyItsSearchIsSearch() {
        for (String each : List.of("google.de", "google.co.uk", "Google", "com.google.android.googlequicksearchbox",
                "l.facebook.com", "m.facebook.com", "fb", "docs.google.com", "accounts.google.com",
                "mail.google.com")) {
            view(each, "30T08:00", "/", ",'source':'" + each + "'");
        }

        assertHas(report("today", Map.of()), "source:{count:5,", "{name:google.com,visitors:4,",
                "{name:facebook.com,visitors:3,", "{name:Search,visitors:4,", "{name:Social,visitors:3,",
                "{name:Referral,visitors:2,", "{name:Email,visitors:1,");
        assertHas(report("today", Map.of(Dimension.SOURCE, "l.facebook.com")), "total:{visitors:3,");
    }

    @Test
    void aDayIsThatOfTheTimeZoneAndTodayIsComparedWithYesterdayUpToTheSameHour() {
        view("old", "20T12:00", "/", "");
        // The clocks went forward on the 29th, which began at 23:00 and ended at 22:00 in UTC.
        view("a", "28T22:59", "/", "");
        view("b", "28T23:00", "/", "");
        view("c", "29T21:59", "/", "");
        view("d", "29T22:00", "/", "");

        assertHas(report("yesterday", Map.of()), "step:hour,total:{visitors:2,");
        assertEquals(23, report("yesterday", Map.of()).split("previous")[0].split("\\{at:").length - 1);
        assertHas(report("today", Map.of()).split("previous")[1], "comparable:true", "total:{visitors:1,");
    }

    @Test
    void timeBeforeTheFirstPageViewIsUnknownAndComparedWithNothing() {
        view("a", "29T12:00", "/", "");

        String report = report("7d", Map.of());

        assertHas(report, "{at:1774652400000},{at:1774738800000,visitors:1,", "{at:1774821600000,visitors:0,",
                "comparable:false");
        assertFalse(report.contains("visitorsBefore"), report);
    }

    @Test
    void aVisitorWithManyPageViewsIsStillOneVisitor() {
        for (int i = 0; i < 5 * Trail.VIEWS_MAX + 1; i++) events.pipeInput("ann", "{\"page\":\"/" + i + "\"}");
        events.pipeInput("ann\n", "{\"page\":\"/\"}");

        assertHas(report("5m", Map.of(Dimension.ENTRY, "/0")), "total:{visitors:1,visits:1,views:161,",
                "exit:{count:1,rows:[{name:/160,");
        var present = new ArrayList<String>();
        stores.forEachPresent("a.example", NOW.toEpochMilli() + 299_000, (visitor, _) -> present.add(visitor));
        stores.forEachPresent("a.example", NOW.toEpochMilli() + 301_000, (_, _) -> present.add("too late"));
        assertEquals(List.of("ann", "ann "), present);
    }

    @Test
    void aRecordThatIsNoPageViewBecomesADeadLetterAndCountingContinues() {
        List<String> bad = List.of("hello", "", "[1]", "{}", "{\"page\":{}}", "{\"page\":\"/\",\"cents\":1.5}",
                "{\"page\":\"/\",\"at\":-1}", "{\"page\":\"/\",\"at\":99999999999999999999}", "{\"page\":\"/\"} {}",
                "{\"page\":\"/\",\"bot\":7}", "{\"page\":", "\u0001".repeat(1_000_000));
        bad.forEach(value -> events.pipeInput("ann", value));
        events.pipeInput("ann", (String) null);
        events.pipeInput(null, "{\"page\":\"/\"}");
        events.pipeInput("ann", "{\"page\":\"/" + "é😀".repeat(50_000) + "\"}");

        List<String> letters = driver.createOutputTopic("dead-letters", new StringDeserializer(),
                new StringDeserializer()).readValuesToList();
        assertEquals(bad.size() + 2, letters.size());
        assertTrue(letters.getFirst().matches("\\{\"reason\":\"invalid JSON.*\"key\":\"ann\",\"value\":\"hello\"}"));
        assertTrue(letters.stream().allMatch(letter -> letter.length() < 200_000));
        assertEquals(new StoreQueries.Totals(1, 0, letters.size()), stores.totals());
        assertHas(report("today", Map.of()), "total:{visitors:1,");
    }

    @Test
    void trailsAreDeletedAfterTheirRetention() {
        view("old", "01T12:00", "/", "");
        view("new", "29T12:00", "/", "");

        driver.advanceWallClockTime(Duration.ofDays(80));

        assertEquals(1, driver.getKeyValueStore(SiteAnalytics.TRAILS).approximateNumEntries());
        assertEquals(NOW.minus(Duration.ofDays(20)).toEpochMilli(),
                stores.knownSinceMs("a.example", NOW.plus(Duration.ofDays(80)).toEpochMilli()));
    }
}
