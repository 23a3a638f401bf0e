package moldau.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.common.errors.SerializationException;
import moldau.console.http.Call;
import moldau.console.http.Refusal;
import moldau.console.http.Routes;

/// Takes what pages of a web site send, and makes events of it.
///
/// `moldau.js` asks for `/i.gif` on every page that has it; programs send JSON, a view on each line,
/// to `/ingest/pageviews`. No cookie is set: a visitor is a digest of address, browser and day.
final class Beacons {
    private static final byte[] PIXEL =
            Base64.getDecoder().decode("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7");

    private final Producer producer;
    private final Sent sent;

    Beacons(Producer producer, Sent sent) {
        this.producer = producer;
        this.sent = sent;
    }

    void answerOn(Routes routes) {
        routes.open("GET", "/i.gif", this::pixel)
                .open("POST", "/ingest/{topic}", this::ingest);
    }

    private void pixel(Call call) throws IOException {
        String browser = text(call.header("User-Agent"));
        boolean isBot = browser.isEmpty() || browser.toLowerCase(Locale.ROOT).contains("bot");
        var view = new PageView(call.query("p", "/"), source(call.query("r", "")), "",
                device(browser), call.query("s", ""), call.number("c", 0, 0, Long.MAX_VALUE), isBot);
        send(visitor(call.client(), browser), view.json());
        call.with("Cache-Control", "no-store").send(200, "image/gif", PIXEL);
    }

    /// The host of a page that led here; a page of the same site leads nowhere new.
    private static String source(String referrer) {
        int host = referrer.indexOf("://");
        if (host < 0) return "";
        String rest = referrer.substring(host + 3);
        int end = rest.indexOf('/');
        return end < 0 ? rest : rest.substring(0, end);
    }

    private static String device(String browser) {
        if (browser.contains("iPad") || browser.contains("Tablet")) return "Tablet";
        return browser.contains("Mobi") ? "Phone" : "Computer";
    }

    private static String visitor(String address, String browser) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            String all = address + "\n" + browser + "\n" + LocalDate.now(ZoneOffset.UTC);
            return HexFormat.of().formatHex(digest.digest(all.getBytes(StandardCharsets.UTF_8)), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    private static String text(String header) {
        return header == null ? "" : header;
    }

    private void ingest(Call call) throws IOException {
        if (!call.part("topic").equals(SiteAnalytics.VIEWS)) {
            throw new Refusal(404, "this endpoint accepts only " + SiteAnalytics.VIEWS);
        }
        String visitor = visitor(call.client(), text(call.header("User-Agent")));
        int count = 0;
        for (String line : new String(call.body(), StandardCharsets.UTF_8).split("\n")) {
            if (line.isBlank()) continue;
            try {
                send(visitor, PageView.of(line.getBytes(StandardCharsets.UTF_8)).json());
                count++;
            } catch (SerializationException e) {
                throw new Refusal(400, "line " + (count + 1) + ": " + e.getMessage());
            }
        }
        call.with("Access-Control-Allow-Origin", "*").text(202, count + " taken\n");
    }

    private void send(String visitor, byte[] view) {
        sent.add(1);
        producer.send(Event.of(SiteAnalytics.VIEWS, visitor.getBytes(StandardCharsets.UTF_8), view));
    }
}
