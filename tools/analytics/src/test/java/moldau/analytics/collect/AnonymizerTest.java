package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import moldau.analytics.count.PageView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnonymizerTest {
    private static final String FIREFOX = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
    private static final long NOON_MS = Instant.parse("2026-03-30T12:00:00Z").toEpochMilli();

    @TempDir
    Path directory;

    private Anonymizer anonymizer(CountryFile countries) throws IOException {
        return new Anonymizer(new DailySalts(directory.resolve("salts")), countries, ZoneOffset.UTC);
    }

    private PageView view(String url, String referrer) throws IOException {
        return anonymizer(CountryFile.NONE).anonymize(new Anonymizer.PageRequest("shop.example", NOON_MS,
                PageAddress.parse(url), referrer, "192.0.2.7", FIREFOX, "", "", 0)).view();
    }

    @Test
    void theSiteIsNeverItsOwnSource() throws IOException {
        for (String own : List.of("https://shop.example/", "http://WWW.shop.example:8080/a", "https://pay.shop.example",
                "", "-")) {
            assertEquals(PageView.Origin.DIRECT, view("https://shop.example/a", own).origin(), own);
        }
        assertEquals("myshop.example",
                view("https://shop.example/", "https://www.myshop.example/x?y").origin().source());
        assertEquals(new PageView.Origin("news letter", "email", "été"), view(
                "/?utm_source=news+letter&utm_medium=email&utm_campaign=%C3%A9t%C3%A9", "https://a.example").origin());
    }

    @Test
    void aClickIdMarksAPaidVisitAndRefCountsOnlyWithoutAReferrer() throws IOException {
        assertEquals(new PageView.Origin("google.com", "cpc", ""), view("/?gclid=A1", "https://google.de/").origin());
        assertEquals(new PageView.Origin("ads", "cpc", ""), view("/?msclkid=&utm_source=ads", "").origin());
        assertEquals("", view("/?fbclid=A1", "https://l.facebook.com/").origin().medium());
        assertEquals("forum.example", view("/?ref=navbar", "https://forum.example/").origin().source());
        assertEquals(PageView.Origin.DIRECT, view("/?ref=navbar", "https://shop.example/").origin());
        assertEquals("launch", view("/?ref=launch", "").origin().source());
    }

    @Test
    void subdomainsAndPageParametersTellPagesApart() throws IOException {
        assertEquals("blog.shop.example/a", view("https://blog.shop.example/a", "").page());
        assertEquals("/a", view("https://www.shop.example/a?id=7&p=secret", "").page());
        assertEquals("/?p=123", view("https://shop.example/?p=123&utm_source=a", "").page());
        assertEquals("/a?id=7&to=(hidden)", new PageRules(List.of("to", "id"), List.of(), List.of())
                .name("shop.example", PageAddress.parse("/a?to=ann%40mail.example&code=1&id=7")));
    }

    @Test
    void excludedPathsAndAddressesDoNotCount() {
        var rules = new PageRules(List.of(), List.of("/admin/*", "/login", "test.shop.example/*"),
                List.of("198.51.100.0/24", "2001:db8::1"));

        for (String each : List.of("/admin/ 192.0.2.7 true", "/administration 192.0.2.7 false", "/login?p=1 ::2 true",
                "/login/help 192.0.2.7 false", "https://blog.shop.example/admin/a 192.0.2.7 true",
                "https://test.shop.example/ 192.0.2.7 true", "/ 198.51.100.9:4711 true", "/ [2001:db8::1]:80 true",
                "/ unknown false")) {
            String[] parts = each.split(" ");
            assertEquals(Boolean.valueOf(parts[2]), rules.excludes(new Anonymizer.PageRequest("shop.example", NOON_MS,
                    PageAddress.parse(parts[0]), "", parts[1], FIREFOX, "", "", 0)), each);
        }
        assertThrows(IllegalArgumentException.class, () -> new PageRules(List.of(), List.of("admin"), List.of()));
        assertThrows(IllegalArgumentException.class, () -> new PageRules(List.of("'"), List.of(), List.of()));
    }

    @Test
    void pathsAreDecodedAndNothingPersonalIsKept() throws IOException {
        PageView view = view("https://shop.example/caf%C3%A9/a+b%20c?email=ann", "https://b.example/private");

        assertEquals("/café/a+b c", view.page());
        for (String personal : List.of("192.0.2.7", "ann", "private", "Gecko")) {
            assertFalse(new String(view.json(), UTF_8).contains(personal), personal);
        }
        assertEquals("/caf%E9", PageAddress.parse("/caf%E9").path());
        assertEquals("/100%", PageAddress.parse("/100%").path());
        assertEquals("/#/inbox", PageAddress.parse("https://shop.example?ref=a#/inbox").path());
    }

    @Test
    void secretsAreNoPartOfAPagesName() throws IOException {
        for (String each : List.of("/#access_token=a1&type=recovery /", "/#/id_token=a1 /#/",
                "/#/callback#access_token=a1/b2 /#/callback", "/#/inbox&code=a1 /#/inbox", "/cart;jsessionid=A1 /cart",
                "/users/ann%40mail.example/edit /users/(hidden)/edit", "/in/eyJhbGciOiJIUzI1NiJ9.e30.c2ln /in/(hidden)",
                "/password-reset/7/9f86d081884c7d659a2f /password-reset/7/(hidden)")) {
            assertEquals(each.split(" ")[1], view(each.split(" ")[0], "").page());
        }
        for (String each : List.of("/#/inbox/7", "/@ann", "/npm/vue@3.5.0", "/a=b/",
                "/token/how-to-choose-one-in-2026")) {
            assertEquals(each, view(each, "").page());
        }
    }

    @Test
    void theTokensOfLoginAndResetLinksAreHidden() throws IOException {
        for (String link : List.of("/login/%s", "/users/sign_in/7/%s", "/auth/%s", "/password_resets/%s/edit",
                "/passwords/%s/edit", "/resetPassword/%s", "/forgot-password/%s", "/magiclink/%s", "/invitations/%s",
                "/email-verification/%s", "/reset-password#%s", "/#reset/%s")) {
            for (String token : List.of("9f86d081884c7d659a2f", "MQ:1vXk2p:Zr-8_yQw3LmN",
                    "abcdefab-cdef-4bcd-8fab-0123456789ab")) {
                assertEquals(link.formatted("(hidden)"), view(link.formatted(token), "").page());
            }
        }
        for (String each : List.of("/auth/oauth2-client-credentials", "/login/help")) {
            assertEquals(each, view(each, "").page());
        }
    }

    @Test
    void aRandomCodeIsHiddenInAnyPathUnlessItIsSaidToBeAnId() throws IOException {
        for (String code : List.of("9f86d081884c7d659a2f", "Zr8yQw3LmN1vXk2pT7aB", "k3j9x0q7m2v8b1n5z4c6",
                "abcdefab-cdef-4bcd-8fab-0123456789ab", "dGhpcyBpcyBhIHNlY3JldA==", "01ARZ3NDEKTSV4RRFFQ69G5FAV")) {
            assertEquals("/download/(hidden)/report", view("/download/" + code + "/report", "").page(), code);
        }
        var rules = new PageRules(List.of(), List.of(), List.of(), List.of("/commit/*", "/authors/*"));
        for (String each : List.of("/commit/9f86d081884c7d659a2f", "/authors/9f86d081884c7d659a2f")) {
            assertEquals(each, rules.name("shop.example", PageAddress.parse(each)));
        }
        assertEquals("/commit/reset/(hidden)",
                rules.name("shop.example", PageAddress.parse("/commit/reset/9f86d081884c7d659a2f")));
    }

    @Test
    void nearlyAllGeneratedTokensAreHidden() {
        var random = new Random(1);
        int kept = 0;
        for (int i = 0; i < 10_000; i++) {
            var bytes = new byte[16 + i % 17];
            random.nextBytes(bytes);
            if (!RandomText.isCode(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes))) kept++;
        }
        assertTrue(kept < 100, kept + " of 10000 are kept");
    }

    @Test
    void ordinaryPagesKeepTheirNames() throws IOException {
        for (String each : List.of("/docs/auth/oauth2-configuration", "/blog/password/10-tips-for-strong-passwords",
                "/wiki/List_of_HTTP_status_codes", "/api/AbstractSingletonProxyFactoryBean.html",
                "/login/2fa-setup-2026",
                "/api/XMLHttpRequestEventTarget", "/news/2026-01-09-release-2.0.0", "/p/iphone-15-pro-256gb-5g",
                "/de/Donaudampfschifffahrtsgesellschaft", "/status/1745123456789012345", "/auth/SingleSignOnWithSAML2",
                "/blog/k8s-on-ec2-with-s3-and-i18n", "/files/moldau-2.0.0-linux-x86_64", "/api/getElementsByTagNameNS",
                "/blog/why-we-left-the-cloud-3f9a1c7be204", "/shop/Samsung-Galaxy-S24-SM-S921B-128GB")) {
            assertEquals(each, view(each, "").page());
        }
    }

    @Test
    void aVisitorKeepsTheIdOverARestartButNotOverDaysOrSites() throws IOException {
        Anonymizer first = anonymizer(CountryFile.NONE);
        String id = first.visitor("a.example", NOON_MS, "192.0.2.7", FIREFOX);

        assertEquals(id, anonymizer(CountryFile.NONE).visitor("a.example", NOON_MS + 1, "192.0.2.7:4711", FIREFOX));
        assertNotEquals(id, first.visitor("a.example", NOON_MS + 86_400_000, "192.0.2.7", FIREFOX));
        assertNotEquals(id, first.visitor("b.example", NOON_MS, "192.0.2.7", FIREFOX));
        first.salts().deleteExpired(Instant.now().plus(DailySalts.LIFETIME).plusSeconds(5));
        assertNotEquals(id, first.visitor("a.example", NOON_MS, "192.0.2.7", FIREFOX));
    }

    @Test
    void browsersAreRecognizedAndProgramsAreBots() {
        assertEquals(new UserAgent("Computer", "Firefox", "Linux", false), UserAgent.parse(FIREFOX));
        assertEquals(new UserAgent("Phone", "Chrome", "Android", false), UserAgent.parse(
                "Mozilla/5.0 (Linux; Android 13; CUBOT X70) AppleWebKit/537.36 Chrome/140.0 Mobile Safari/537.36"));
        assertEquals(new UserAgent("Tablet", "Safari", "iOS", false), UserAgent.parse(
                "Mozilla/5.0 (iPad; CPU OS 18_0 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1"));
        assertEquals(new UserAgent("Computer", "Edge", "Windows", false),
                UserAgent.parse("Mozilla/5.0 (Windows NT 10.0) Chrome/140.0 Safari/537.36 Edg/140.0"));
        for (String bot : List.of("", "-", "curl/8.0", "Mozilla/5.0 (compatible; Googlebot/2.1)",
                "Mozilla/5.0 (X11; Linux x86_64) HeadlessChrome/140.0", "Mozilla/5.0 (+https://tool.example/about)")) {
            assertTrue(UserAgent.parse(bot).isBot(), bot);
        }
    }

    @Test
    void onlyTrustedProxiesNameTheClient() {
        var proxies = new TrustedProxies(List.of("10.0.0.0/8", "2001:db8::/32"));

        assertEquals("192.0.2.7", proxies.client("127.0.0.1", List.of("198.51.100.1", "192.0.2.7", "10.1.2.3")));
        assertEquals("192.0.2.7", proxies.client("[2001:db8::1]", List.of("192.0.2.7")));
        assertEquals("11.0.0.1", proxies.client("11.0.0.1", List.of("192.0.2.7")));
        assertThrows(IllegalArgumentException.class, () -> new TrustedProxies(List.of("10.0.0.0/33")));
        assertThrows(IllegalArgumentException.class, () -> new TrustedProxies(List.of("proxy.example")));
    }

    @Test
    void aHostBelongsToTheMostSpecificSite() {
        var sites = new TrackedSites(List.of(TrackedSites.name("https://WWW.a.example/"), "blog.a.example"), false);

        assertEquals("a.example", sites.find("shop.a.example"));
        assertEquals("blog.a.example", sites.find("blog.a.example"));
        assertNull(sites.find("extra.example"));
        assertThrows(IllegalArgumentException.class, () -> TrackedSites.name("a.example/blog"));
    }

    @Test
    void requestsAreLimitedForEachNetworkAndInTotal() {
        var limit = new RequestLimit(2, 3);

        assertEquals(List.of(true, true, false, true, false), List.of(limit.tryAcquire("2001:db8::1", 0),
                limit.tryAcquire("2001:db8::2", 0), limit.tryAcquire("2001:db8::3", 0),
                limit.tryAcquire("192.0.2.1", 0), limit.tryAcquire("192.0.2.2", 0)));
        assertTrue(limit.tryAcquire("2001:db8::1", 60_000));
    }

    @Test
    void countriesComeFromAMaxMindFileUnlessTheProxyKnowsThem() throws IOException {
        Anonymizer anonymizer = anonymizer(CountryFile.open(Files.write(directory.resolve("a.mmdb"), countryFile())));

        for (String each : List.of("100.64.0.1,,CZ", "192.0.2.1,,FR", "192.0.2.1,XX,FR", "192.0.2.1,de,DE",
                "2001:db8::1,,", "host.example,,")) {
            String[] parts = each.split(",", -1);
            assertEquals(parts[2], anonymizer.anonymize(new Anonymizer.PageRequest("a.example", NOON_MS,
                    PageAddress.parse("/"), "", parts[0], FIREFOX, parts[1], "", 0)).view().profile().country(), each);
        }
        Path text = Files.writeString(directory.resolve("a.csv"), "network,country\n");
        assertTrue(assertThrows(IOException.class, () -> CountryFile.open(text)).getMessage().contains("MaxMind"));
    }

    /// A database with one node. The lower half of IPv4 has an entry as GeoLite2 writes it, and the upper half one as
    /// IPinfo writes it. A record points to its data by the node count, plus 16, plus the data's offset.
    private static byte[] countryFile() {
        String lower = map(1) + text("country") + map(1) + text("iso_code") + text("CZ");
        String upper = map(2) + text("country") + text("France") + text("country_code") + text("FR");
        String tree = "\0\0" + (char) 17 + "\0\0" + (char) (17 + lower.length());
        String metadata = map(9) + text("binary_format_major_version") + "\241\2"
                + text("binary_format_minor_version") + "\240" + text("build_epoch") + "\1\2\1"
                + text("database_type") + text("Test") + text("description") + map(0) + text("ip_version") + "\241\4"
                + text("languages") + "\0\4" + text("node_count") + "\301\1" + text("record_size") + "\241\30";
        return (tree + "\0".repeat(16) + lower + upper + "\253\315\357MaxMind.com" + metadata).getBytes(ISO_8859_1);
    }

    private static String map(int entries) {
        return String.valueOf((char) (0xe0 + entries));
    }

    private static String text(String text) {
        return (char) (0x40 + text.length()) + text;
    }
}
