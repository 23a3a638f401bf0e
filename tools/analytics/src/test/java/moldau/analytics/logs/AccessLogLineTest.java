package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import moldau.analytics.collect.PageAddress;
import org.junit.jupiter.api.Test;

class AccessLogLineTest {
    private static final String COMMON = "192.0.2.7 - ann [31/Jan/2026:23:59:00 +0100] \"GET /a?b=c HTTP/1.1\" 200 12";
    private static final String COMBINED = COMMON + " \"https://b.example/\" \"Mozilla/5.0\"";

    @Test
    void caddysJsonSaysWhatTheCombinedFormatSays() {
        String caddy = """
                {"level":"info","ts":1772618400.0004,"request":{"remote_ip":"10.0.0.1","client_ip":"192.0.2.7",\
                "method":"GET","host":"a.example:8443","uri":"/tea?p=1","headers":{"User-Agent":["Mozilla/5.0"],\
                "Referer":["https://b.example/"]}},"status":200}""";

        assertEquals(AccessLogLine.parse("a.example:8443 192.0.2.7 - - [04/Mar/2026:10:00:00 +0000]"
                + " \"GET /tea?p=1 HTTP/2\" 200 5 \"https://b.example/\" \"Mozilla/5.0\""), AccessLogLine.parse(caddy));
        for (String each : List.of(caddy.substring(0, 90), caddy.replace("400.", "400000."), "{\"msg\":\"started\"}")) {
            assertThrows(IllegalArgumentException.class, () -> AccessLogLine.parse(each), each);
        }
    }

    @Test
    void theFormatsOfNginxAndApacheAreRead() {
        var expected = new AccessLogLine("", "192.0.2.7", Instant.parse("2026-01-31T22:59:00Z").toEpochMilli(), "GET",
                new PageAddress("", "/a", "b=c"), 200, "https://b.example/", "Mozilla/5.0", List.of());

        for (String line : List.of(COMBINED, COMBINED + " \"-\"", COMBINED + " rt=0.002", " " + COMBINED + "\t",
                COMBINED.replace("31/Jan/2026:23:59:00 +0100", "2026-01-31T23:59:00+01:00"))) {
            assertEquals(expected, AccessLogLine.parse(line), line);
        }
        assertNull(AccessLogLine.parse(COMMON).userAgent());
        assertEquals("shop.example", AccessLogLine.parse("www.Shop.example:443 " + COMBINED).host());
        assertEquals("2001:db8::1", AccessLogLine.parse(COMBINED.replace("192.0.2.7", "2001:db8::1")).address());
        assertEquals(List.of("198.51.100.1", "10.0.0.1"),
                AccessLogLine.parse(COMBINED + " \"198.51.100.1, 10.0.0.1\"").forwardedFor());
    }

    @Test
    void escapesAreUndone() {
        assertEquals("/café", AccessLogLine.parse(COMBINED.replace("/a?", "/caf\\xC3\\xA9?")).page().path());
        assertEquals("a \"b\"", AccessLogLine.parse(COMBINED.replace("Mozilla/5.0", "a \\\"b\\x22")).userAgent());
    }

    @Test
    void onlyPagesThatWereDeliveredArePageViews() {
        for (String other : List.of(COMBINED.replace("GET", "POST"), COMBINED.replace(" 200 ", " 404 "),
                COMBINED.replace(" 200 ", " 301 "), COMBINED.replace("/a?", "/a.CSS?"),
                COMBINED.replace("GET /a?b=c HTTP/1.1", "\\x16\\x03"), COMBINED.replace("GET /a?b=c HTTP/1.1", ""))) {
            assertFalse(AccessLogLine.parse(other).isPageView(), other);
        }
        assertTrue(AccessLogLine.parse(COMBINED.replace(" 200 12", " 304 -").replace("/a?", "/v1.2?")).isPageView());
    }

    @Test
    void aLineThatWasCutOrIsSomethingElseIsRefusedWithoutBeingQuoted() {
        for (String line : List.of(COMBINED.substring(0, COMBINED.length() - 3), COMBINED.replace("Jan", "Feb"),
                "{\"remote_addr\":\"192.0.2.7\"}", COMMON + " \"" + "\\\"".repeat(30_000))) {
            var refusal = assertThrows(IllegalArgumentException.class, () -> AccessLogLine.parse(line));
            assertFalse(refusal.getMessage().contains("192.0.2.7"));
        }
    }

    @Test
    void linesEndInAnyWayAndCanBeFoundAgainByTheirOffset() throws IOException {
        byte[] bytes = ("\uFEFFa\r\nb\r" + "x".repeat(200_000) + "\nc").getBytes(UTF_8);
        var input = new LineInput(new ByteArrayInputStream(bytes));

        assertEquals(new LineInput.Line("a", 0, 1, true, false), input.next());
        assertEquals(new LineInput.Line("b", 6, 2, true, false), input.next());
        assertEquals(LineInput.LINE_BYTES_MAX, input.next().text().length());
        LineInput.Line last = input.next();
        assertEquals(new LineInput.Line("c", bytes.length - 1, 4, false, false), last);
        assertNull(input.next());

        var again = new LineInput(new ByteArrayInputStream(bytes));
        again.next();
        again.skipTo(last.offset(), last.number());
        assertEquals(last, again.next());
    }
}
