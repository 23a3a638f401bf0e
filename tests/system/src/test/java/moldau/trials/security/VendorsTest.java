package moldau.trials.security;

import static moldau.trials.security.VendorNode.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.trials.kit.Await;
import moldau.trials.security.Vendor.Trait;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The manual's settings for each identity provider, against a mock of it.
@Tag("long")
@Tag("services")
@Timeout(180)
class VendorsTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";

    @TempDir
    Path dir;

    @AfterEach
    void forgetUrls() {
        System.clearProperty(ALLOWED);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "KUBERNETES")
    void aPersonLogsInRenewsAndLogsOut(Vendor vendor) throws Exception {
        try (var provider = new VendorMock(vendor, dir); var node = new VendorNode(vendor, provider, dir, Map.of())) {
            String client = vendor.settings("").get("moldau.oidc.client.id");
            provider.firstSeconds = 12;
            SignOnVisitor visitor = node.logIn();
            useTheCommand(vendor, provider, node);

            for (; !provider.refreshed.contains(client); Thread.sleep(200)) body(visitor.renew());
            String topics = body(visitor.get("/api/topics"));
            assertTrue(topics.contains("invoices") && !topics.contains("salaries"), topics);
            assertTrue(body(visitor.get("/api/summary")).contains('"' + vendor.user + '"'));

            String page = VendorNode.next(visitor.post("/api/logout", "{}"));
            if (vendor.has(Trait.LOGOUT)) assertEquals(node.console + "/login", provider.visit(page).toString());
            else assertNull(page);
            assertEquals(vendor.has(Trait.REVOCATION), provider.revoked.contains(client));
            assertEquals(401, visitor.get("/api/topics").statusCode());
        }
    }

    private static void useTheCommand(Vendor vendor, VendorMock provider, VendorNode node) throws IOException {
        String options = "--issuer-ca " + provider.ca + " -X security.protocol=SASL_PLAINTEXT -b " + node.people;
        if (!vendor.has(Trait.DEVICE_FLOW)) {
            List<String> login = List.of("login", "--issuer", provider.origin + vendor.issuerPath(""));
            assertTrue(node.moldau(Exit.NOT_REACHABLE, login, options).contains("no device authorization endpoint"));
            return;
        }
        node.moldau(Exit.OK, vendor.command(provider.origin), options);
        for (; provider.refreshed.isEmpty(); Await.pause()) {
            node.moldau(Exit.OK, List.of(), "login --token -b " + node.people);
        }
        assertEquals("invoices", node.moldau(Exit.OK, List.of(), "topics -o name -b " + node.people));
        String said = node.moldau(Exit.OK, List.of(), "logout -b " + node.people);
        assertEquals(vendor.has(Trait.REVOCATION), !said.contains("not revoked"), said);
        assertEquals(vendor.has(Trait.REVOCATION), !provider.revoked.isEmpty());
    }

    @Test
    void podsHaveTheFirstListenerAndPeopleTheSecond() throws Exception {
        try (var people = new VendorMock(Vendor.KEYCLOAK, dir); var pods = new VendorMock(Vendor.KUBERNETES, dir)) {
            var settings = new HashMap<>(Vendor.KUBERNETES.settings(pods.origin));
            settings.put("listener.name.pods.oauthbearer.sasl.jaas.config",
                    MODULE + " ssl.truststore.type=PEM ssl.truststore.location=\"" + pods.ca + "\";");
            try (var node = new VendorNode(Vendor.KEYCLOAK, people, dir, settings)) {
                node.administer("acl grant User:" + Vendor.KUBERNETES.user + " read topic salaries");
                String token = pods.accessToken(600, Map.of());
                List<String> asPod = topics("file:" + Files.writeString(dir.resolve("token"), token), "");

                while (!node.moldau(Exit.OK, asPod, "-b " + node.pods).equals("salaries")) Await.pause();
                assertTrue(node.moldau(Exit.DENIED, asPod, "-b " + node.people).contains("expected issuer"));
                assertTrue(body(node.call(token, "/api/topics", null)).contains("salaries"));
                assertTrue(body(node.logIn().get("/api/topics")).contains("invoices"));
            }
        }
    }

    @Test
    void anApplicationGetsItsTokenThroughAProxyFromABusyProvider() throws Exception {
        try (var provider = new VendorMock(Vendor.AUTH0, dir);
                var node = new VendorNode(Vendor.AUTH0, provider, dir, Map.of());
                var proxy = new TunnelProxy(URI.create(provider.origin).getPort())) {
            String url = provider.origin + "/busy-token";
            String client = "clientId=app clientSecret='%s' moldau.oidc.parameters='audience=moldau'"
                    .formatted(VendorMock.SECRET);
            assertTrue(node.moldau(Exit.DENIED, topics(url, client), "-b " + node.people).contains("not trusted"));

            client += " ssl.truststore.location='%s' moldau.oidc.proxy='%s'".formatted(provider.ca, proxy.url());
            assertEquals("invoices", node.moldau(Exit.OK, topics(url, client), "-b " + node.people));
            assertTrue(proxy.wasUsed());
        }
    }

    private static List<String> topics(String tokenUrl, String options) {
        System.setProperty(ALLOWED, tokenUrl);
        return List.of("topics", "-o", "name", "-X", "security.protocol=SASL_PLAINTEXT",
                "-X", "sasl.mechanism=OAUTHBEARER", "-X", "sasl.oauthbearer.token.endpoint.url=" + tokenUrl,
                "-X", "sasl.jaas.config=" + MODULE + " " + options + ";");
    }

    @Test
    void aNodeIsNotReadyUntilItHasTheKeys() throws Exception {
        try (var provider = new VendorMock(Vendor.OKTA, dir)) {
            provider.isDown = true;
            try (var node = new VendorNode(Vendor.OKTA, provider, dir,
                    Map.of("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "100",
                            "moldau.metrics.open", "true"))) {
                HttpResponse<String> ready = node.call("", "/ready", null);
                assertEquals(503, ready.statusCode());
                assertTrue(ready.body().matches("(?s).*listener PEOPLE has no keys .* status 503.*"), ready.body());

                provider.isDown = false;
                while (node.call("", "/ready", null).statusCode() != 200) Thread.sleep(200);
                body(node.call(provider.accessToken(600, Map.of()), "/api/topics", null));
            }
        }
    }
}
