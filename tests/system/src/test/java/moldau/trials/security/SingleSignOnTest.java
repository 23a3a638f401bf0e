package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess;
import moldau.trials.node.Browser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Single sign-on and bearer tokens at the console, the registry, the REST proxy and the command, with a real OpenID
/// Connect provider and two nodes behind a load balancer.
@Timeout(180)
@Tag("long")
@Tag("services")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SingleSignOnTest {
    private static final int LONG_SECONDS = 600;
    /// Enough for the two requests that a test must make with such a token, even if one of them stalls.
    private static final int BRIEF_SECONDS = 15;

    @TempDir
    static Path home;

    private static SignOnCluster cluster;
    private static ProviderProcess provider;

    @BeforeAll
    @Timeout(180)
    static void start() throws Exception {
        cluster = new SignOnCluster(home);
        provider = cluster.provider;
        cluster.start();
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster == null) return;
        try (var running = cluster) {
            for (NodeProcess each : running.nodes()) {
                assertEquals(List.of(), each.errors());
                String log = Files.readString(each.log()) + running.audit();
                assertFalse(log.contains(ProviderProcess.CLIENT_SECRET) || log.contains("eyJ"), log);
            }
        }
    }

    private static void assertRefused(int status, String reason, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().contains(reason), response.body());
    }

    private static void assertSeesOnly(String topic, HttpResponse<String> response) {
        assertEquals(List.of(topic), Stream.of("invoices", "parcels").filter(response.body()::contains).toList(),
                response.body());
    }

    @Test
    void aLoginWorksOnEveryNodeWithItsGroupsRightsUntilItsUserLogsOut() throws Exception {
        SignOnVisitor alice = cluster.visitor();
        assertEquals(401, alice.get("/api/topics").statusCode());
        assertEquals(303, alice.get("/topics").statusCode());

        assertEquals("{\"user\":\"alice\",\"to\":\"topics\"}", alice.finish(alice.atProvider("alice")).body());
        for (int node = 0; node < 2; node++) assertSeesOnly("invoices", alice.get("/api/topics"));
        assertEquals(200, alice.get("/subjects").statusCode());
        assertEquals(200, alice.post("/api/topics", "{\"name\":\"invoices-new\"}").statusCode());
        assertEquals(403, alice.post("/api/topics", "{\"name\":\"other\"}").statusCode());

        SignOnVisitor copy = alice.copy();
        String next = alice.post("/api/logout", "{}").body();
        assertTrue(next.contains(provider.issuer) && next.contains("id_token_hint"), next);
        assertEquals(401, alice.get("/api/topics").statusCode());
        assertTrue(List.of(copy.get("/api/topics").statusCode(), copy.get("/api/topics").statusCode()).contains(401),
                "the node that saw her log out refuses a copy of her cookies");
        cluster.awaitAudit("alice", "OpenID Connect", "Success");
        cluster.awaitAudit("alice", "Logoff");
    }

    @Test
    void aReplayedCodeIsRefused() throws Exception {
        SignOnVisitor alice = cluster.visitor();
        Map<String, String> response = alice.atProvider("alice");
        SignOnVisitor withHerCookies = alice.copy();
        assertEquals(200, alice.finish(response).statusCode());

        assertRefused(403, "not started in this browser", alice.finish(response));
        assertRefused(403, "invalid_grant", withHerCookies.finish(response));
        assertEquals(401, withHerCookies.get("/api/topics").statusCode());
    }

    @Test
    void aCodeIsGoodOnlyInTheBrowserThatAskedForIt() throws Exception {
        Map<String, String> ofAlice = cluster.visitor().atProvider("alice");
        SignOnVisitor bob = cluster.visitor();
        assertRefused(403, "not started in this browser", bob.finish(ofAlice));

        var own = new HashMap<>(bob.atProvider("bob"));
        assertRefused(403, "not started in this browser", bob.finish(ofAlice));
        var ofOtherIssuer = new HashMap<>(own);
        ofOtherIssuer.put("iss", "https://other.example");
        assertRefused(403, "another identity provider", bob.copy().finish(ofOtherIssuer));
        own.put("code", ofAlice.get("code"));
        assertRefused(403, "invalid_grant", bob.finish(own));
    }

    @Test
    void aForeignRedirectIsRefused() throws Exception {
        for (String to : List.of("https://other.example/", "//other.example", "/\\\\other.example", "javascript:0")) {
            assertRefused(400, "page of this console",
                    cluster.visitor().post("/api/login/begin", "{\"to\":\"" + to + "\"}"));
        }
    }

    @Test
    void aTokenWithManyGroupsTakesSeveralCookiesUpToALimit() throws Exception {
        // This token has more than 9 KB.
        assertSeesOnly("invoices", cluster.visitor().logIn("in-groups-300").get("/api/topics"));

        SignOnVisitor beyond = cluster.visitor();
        assertRefused(403, "too large", beyond.finish(beyond.atProvider("in-groups-900")));
    }

    @Test
    void aCookieThatTheNodesHaveNotSealedIsNoLogin() throws Exception {
        String sealed = cluster.visitor().logIn("alice").request("/").build().headers()
                .firstValue("Cookie").orElseThrow().replaceFirst(".*(moldau-session[^;]*).*", "$1");
        String name = sealed.substring(0, sealed.indexOf('=') + 1);
        String shortened = sealed.substring(0, 200) + sealed.substring(204);
        for (String cookie : List.of(sealed, shortened, name + "e30....", name + "x")) {
            assertEquals(cookie.equals(sealed) ? 200 : 401, cluster.http.send(cluster.visitor().request("/api/topics")
                    .header("Cookie", cookie).build(), BodyHandlers.discarding()).statusCode());
        }
    }

    @Test
    void aTokenNamedLikeTheSuperUserDoesNotLogIn() throws Exception {
        SignOnVisitor admin = cluster.visitor();
        assertRefused(403, "does not accept", admin.finish(admin.atProvider("admin")));
    }

    @Test
    void theFirstTokenWithTheProvidersNextKeyIsAccepted() throws Exception {
        provider.steer("rotate");
        String token = provider.steer("token?user=frank&group=billing&seconds=600&kid=next");

        assertSeesOnly("invoices", cluster.call(token, "GET", cluster.console + "/api/topics", ""));
    }

    @Test
    void whileTheProviderIsDownALoginGoesOn() throws Exception {
        SignOnVisitor alice = cluster.visitor().logIn("alice");
        SignOnVisitor bob = cluster.visitor();
        Map<String, String> response = bob.atProvider("bob");
        provider.steer("down?is=true");
        try {
            assertRefused(503, "HTTP status 503", bob.finish(response));
            for (int node = 0; node < 2; node++) assertSeesOnly("invoices", alice.get("/api/topics"));
            assertEquals("{}", alice.post("/api/logout", "{}").body());
            assertEquals(401, alice.get("/api/topics").statusCode());
        } finally {
            provider.steer("down?is=false");
        }
    }

    @Test
    void everyServiceTakesATokenAndActsWithItsGroups() throws Exception {
        String billing = provider.token("carol", "billing", LONG_SECONDS);
        String shipping = provider.token("carol", "shipping", LONG_SECONDS);
        for (String url : List.of(cluster.console + "/api/topics", cluster.proxy + "/topics")) {
            assertSeesOnly("invoices", cluster.call(billing, "GET", url, ""));
            assertSeesOnly("parcels", cluster.call(shipping, "GET", url, ""));
        }
        Map.of(cluster.console + "/subjects/parcels-key/versions", "{\"schema\":\"\\\"int\\\"\"}",
                cluster.console + "/api/topics/parcels/records", "{\"value\":\"1\"}",
                cluster.proxy + "/topics/parcels", "1").forEach((url, body) ->
                        assertEquals(List.of(403, 200),
                                List.of(status(billing, url, body), status(shipping, url, body)), url));

        assertEquals(200, status(billing, cluster.proxy + "/consumers/carols", "{\"name\":\"c\"}"));
        String instance = cluster.proxy + "/consumers/carols/instances/c";
        assertEquals(404, cluster.call(shipping, "DELETE", instance, "").statusCode(), "it has other groups");
        assertEquals(204, cluster.call(billing, "DELETE", instance, "").statusCode());
    }

    private static int status(String token, String url, String body) {
        return assertDoesNotThrow(() -> cluster.call(token, "POST", url, body)).statusCode();
    }

    @Test
    void everyServiceRefusesATokenThatBrokersWould() throws Exception {
        String good = provider.token("carol", "billing", LONG_SECONDS);
        Map<String, String> reasons = Map.of(provider.token("carol", "billing", -2), "expired",
                provider.steer("token?user=carol&group=billing&seconds=600&aud=other"), "audience",
                provider.token("admin", "billing", LONG_SECONDS), "admin",
                good.substring(0, good.lastIndexOf('.') + 1), "not signed", "opaque", "not signed");
        for (String url : List.of(cluster.console + "/api/topics", cluster.console + "/subjects",
                cluster.proxy + "/topics")) {
            assertEquals(200, cluster.call(good, "GET", url, "").statusCode());
            for (var each : reasons.entrySet()) {
                HttpResponse<String> response = cluster.call(each.getKey(), "GET", url, "");
                assertRefused(401, each.getValue(), response);
                assertTrue(response.headers().firstValue("WWW-Authenticate").orElseThrow().startsWith("Bearer "));
            }
        }
    }

    /// This runs first, while nobody else has a lasting connection.
    @Test
    @Order(1)
    void aDisabledUsersStreamsAndKafkaConnectionsEndWithHerToken() throws Exception {
        SignOnVisitor stays = cluster.visitor().logIn("brief-stays");
        SignOnVisitor leaves = cluster.visitor().logIn("brief-leaves");
        CompletableFuture<String> feed = open(leaves.request(cluster.console + "/api/topics/invoices/news"));
        assertTrue(cluster.tokenConnections() > 0);
        provider.steer("disable?user=brief-leaves");

        feed.join();
        while (cluster.tokenConnections() > 0) Await.pause();
        HttpResponse<String> expired = leaves.get("/api/topics");
        assertEquals("401 expired", expired.statusCode() + " " + expired.headers().firstValue("Moldau-Renew").get());
        assertRefused(401, "invalid_grant", leaves.renew());
        assertEquals(303, leaves.get("/topics").statusCode());
        cluster.awaitAudit("brief-leaves", "invalid_grant");

        // A second renewal with the same refresh token would make the provider end the login.
        for (int tab = 0; tab < 2; tab++) assertEquals(200, stays.renew().statusCode());
        for (int node = 0; node < 2; node++) assertSeesOnly("invoices", stays.get("/api/topics"));
    }

    @Test
    void aStreamEndsWithItsTokenAndAConsumerGoesOnWithTheNext() throws Exception {
        String first = provider.token("dora", "billing", BRIEF_SECONDS);
        CompletableFuture<String> events = open(cluster.request(first, cluster.proxy + "/topics/invoices/events"));
        assertEquals(200, status(first, cluster.proxy + "/consumers/doras",
                "{\"name\":\"d\",\"format\":\"json\",\"auto.offset.reset\":\"earliest\"}"));
        String second = provider.token("dora", "billing", LONG_SECONDS);
        String instance = cluster.proxy + "/consumers/doras/instances/d";
        assertEquals(204, status(second, instance + "/subscription", "{\"topics\":[\"invoices\"]}"));
        assertEquals(200, cluster.call(second, "GET", instance + "/records", "").statusCode());

        assertTrue(events.join().contains("the token has expired"), events.join());

        assertEquals(200, status(second, cluster.proxy + "/topics/invoices", "\"late\""));
        for (String records = ""; !records.contains("late"); ) {
            HttpResponse<String> polled = cluster.call(second, "GET", instance + "/records", "");
            assertEquals(200, polled.statusCode(), polled.body());
            records = polled.body();
        }
    }

    @Test
    void aConsumerGoesOnWhenItsNextTokenComesAfterTheLastHasExpired() throws Exception {
        String first = provider.token("gina", "shipping", BRIEF_SECONDS);
        String instance = cluster.proxy + "/consumers/ginas/instances/g";
        assertEquals(200, status(first, cluster.proxy + "/consumers/ginas",
                "{\"name\":\"g\",\"auto.offset.reset\":\"earliest\"}"));
        // On a slow machine the token may expire before the consumer has joined, which must do no harm either.
        status(first, instance + "/subscription", "{\"topics\":[\"parcels\"]}");
        while (cluster.call(first, "GET", instance + "/records?timeout=100", "").statusCode() == 200) Await.pause();
        // Nothing tells of a heartbeat that was refused, so this leaves the time for one. No assertion depends on it.
        Thread.sleep(2 * SignOnCluster.HEARTBEAT_MS);

        String second = provider.token("gina", "shipping", LONG_SECONDS);
        assertEquals(204, status(second, instance + "/subscription", "{\"topics\":[\"parcels\"]}"));
        assertEquals(200, status(second, cluster.proxy + "/topics/parcels", "123"));
        for (String records = ""; !records.contains("MTIz"); ) {
            HttpResponse<String> polled = cluster.call(second, "GET", instance + "/records", "");
            assertEquals(200, polled.statusCode(), polled.body());
            records = polled.body();
        }
    }

    /// Returns once the stream has begun. The result is its text when it ends, or empty if it is broken off.
    private static CompletableFuture<String> open(HttpRequest.Builder request) throws Exception {
        var response = cluster.http.send(request.build(), BodyHandlers.ofInputStream());
        assertEquals(200, response.statusCode());
        return CompletableFuture.supplyAsync(() -> {
            try (var body = response.body()) {
                return new String(body.readAllBytes());
            } catch (IOException _) {
                return "";
            }
        }, Thread::startVirtualThread);
    }

    @Test
    void theCommandLogsInByTheDeviceFlow() throws Exception {
        var said = new ByteArrayOutputStream();
        String brokers = " -b " + cluster.tokenListener;
        var login = CompletableFuture.supplyAsync(() -> cluster.moldau(said, "login -X security.protocol=SASL_PLAINTEXT"
                + " --issuer " + provider.issuer + " --registry " + cluster.console + brokers),
                Thread::startVirtualThread);
        while (!said.toString().contains(" there.")) {
            assertFalse(login.isDone(), said::toString);
            Await.pause();
        }
        provider.steer("confirm?user=brief-erin&code=" + said.toString().replaceAll("(?s).*the code (\\S+).*", "$1"));
        assertEquals(Exit.OK, login.join(), said::toString);

        assertEquals(List.of(), output("topics -o name" + brokers).lines().filter(it -> !it.startsWith("invoices"))
                .toList());
        output("schema ls" + brokers);
        try (var files = Files.list(home.resolve("moldau/logins"))) {
            Path file = files.filter(each -> each.toString().endsWith(".properties")).findFirst().orElseThrow();
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
        String first = output("login --token" + brokers);
        while (output("login --token" + brokers).equals(first)) Await.pause();
        String renewed = output("login --token" + brokers);
        assertSeesOnly("invoices", cluster.call(renewed, "GET", cluster.proxy + "/topics", ""));
        assertNotEquals(Exit.OK, cluster.moldau(said, "login --token -b 127.0.0.1:1"), "it is for one cluster");

        assertEquals("logged out of " + cluster.tokenListener, output("logout" + brokers));
        assertEquals(Exit.DENIED, cluster.moldau(said, "login --token" + brokers));
    }

    private static String output(String command) {
        var said = new ByteArrayOutputStream();
        assertEquals(Exit.OK, cluster.moldau(said, command), said::toString);
        return said.toString().strip();
    }

    @Test
    @Tag("browser")
    void aBrowserFollowsATopicAcrossRenewals() throws Exception {
        Browser.walk(home, "single-sign-on.mjs", provider.balancer);
    }
}
