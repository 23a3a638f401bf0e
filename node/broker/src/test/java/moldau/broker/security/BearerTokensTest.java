package moldau.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Clock;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.state.access.UserGroups;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which tokens a listener accepts, and as whom. The provider is a map of pages, and the test moves the clock.
class BearerTokensTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String ISSUER = "https://idp.test/realm";
    private static final String DISCOVERY = ISSUER + "/.well-known/openid-configuration";
    private static final String JWKS = ISSUER + "/keys";
    private static final long HOUR_MS = 3_600_000;
    private static final long START_MS = 1_800_000_000_000L;

    private static RSAKey key;
    private static ECKey next;

    private final Map<String, String> settings = new HashMap<>(Map.of("node.id", "1", "process.roles", "broker",
            "controller.listener.names", "CONTROLLER",
            "moldau.oidc.issuer", ISSUER, "sasl.oauthbearer.expected.audience", "kafka",
            "super.users", "User:admin;User:robot;User:CN=node;User:ANONYMOUS"));
    private final Map<String, String> pages = new HashMap<>();
    private final List<String> fetched = new ArrayList<>();
    private long nowMs = START_MS;
    private final Clock clock = new Clock() {
        @Override
        public long nowNanos() {
            return (nowMs - START_MS) * 1_000_000;
        }

        @Override
        public long wallMs() {
            return nowMs;
        }
    };
    private TokenIssuers keys;
    private BearerTokens tokens;

    @BeforeAll
    static void makeKeys() throws JOSEException {
        key = new RSAKeyGenerator(2_048).keyID("one").generate();
        next = new ECKeyGenerator(Curve.P_256).keyID("two").generate();
    }

    @BeforeEach
    void startProvider() {
        discover(ISSUER, JWKS);
        publish(key);
        start();
    }

    @AfterEach
    void forgetUrls() {
        System.clearProperty(ALLOWED);
    }

    @Test
    void aGoodTokenGivesItsUserGroupsAndLifetime() throws JOSEException {
        assertEquals(new TokenCheck.Good("alice", UserGroups.of(List.of("billing", "/eu/ops")), 300_000, Map.of()),
                judge(token("groups", List.of("billing", "/eu/ops"), "aud", List.of("mail", "kafka"))));
        assertEquals("alice", judge(signed(JWSAlgorithm.PS256, "one", new RSASSASigner(key))).user());
        assertEquals("alice", judge(signed(JWSAlgorithm.RS256, null, new RSASSASigner(key))).user());
    }

    @Test
    void tokensOfAnotherTimeAudienceOrIssuerAreRefused() throws JOSEException {
        long now = nowMs / 1_000;
        assertEquals(1, judge(token("exp", now - 29)).lifetimeMs());
        assertRefused(token("exp", now - 30), "has expired");
        assertRefused(token("exp", null), "exp is missing");
        assertRefused(token("exp", "tomorrow"), "claims are not valid");
        assertRefused(token("nbf", now + 31), "not valid yet");
        assertRefused(token("iat", now + 31), "in the future");
        assertRefused(token("aud", "mail"), "the expected audience");
        assertRefused(token("aud", null), "the expected audience");
        assertRefused(token("iss", ISSUER + "2"), "the expected issuer");
        assertRefused(token("iss", null), "the expected issuer");
        assertRefused(token("sub", " "), "has no subject");
    }

    @Test
    void tokensThatTheIssuerHasNotSignedAreRefused() throws JOSEException {
        String[] good = token().split("\\.");
        String[] other = token("sub", "bob").split("\\.");
        var ownKeyInside = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES256).jwk(next.toPublicJWK()).build(), claims());
        ownKeyInside.sign(new ECDSASigner(next));
        var bad = new ArrayList<>(List.of("", "..", "a.b.c.d.e", new PlainObject(claims()).serialize(),
                good[0] + "." + good[1] + ".", good[0] + "." + other[1] + "." + good[2], ownKeyInside.serialize(),
                signed(JWSAlgorithm.ES256, "one", new ECDSASigner(next)),
                signed(JWSAlgorithm.RS256, "two", new RSASSASigner(key)),
                signed(JWSAlgorithm.HS256, "one", new MACSigner(key.toPublicKey().getEncoded()))));
        for (String header : List.of("null", "[]", "{}", "{\"alg\":null}", "{\"alg\":\"none\"}", "[".repeat(9_000))) {
            bad.add(Base64URL.encode(header) + "." + good[1] + "." + good[2]);
        }

        for (String each : bad) assertRefused(each, BearerTokens.NOT_SIGNED);
        assertRefused(token("padding", "x".repeat(50_000)), "too long");
    }

    @Test
    void onlyPublicKeysForSigningCountAndABadOneSpoilsNoOther() throws JOSEException {
        var secret = new OctetSequenceKey.Builder(new byte[32]).keyID("shared").build();
        var forEncryption = new RSAKey.Builder(key.toPublicJWK()).keyUse(KeyUse.ENCRYPTION).build();
        pages.put(JWKS, "{\"keys\": [{\"kty\": \"RSA\"}, %s, %s, %s]}"
                .formatted(secret, forEncryption, next.toPublicJWK()));
        start();

        assertRefused(signed(JWSAlgorithm.HS256, "shared", new MACSigner(secret)), BearerTokens.NOT_SIGNED);
        assertRefused(token(), BearerTokens.NOT_SIGNED);
        assertEquals("alice", judge(byNextKey()).user());
    }

    @Test
    void knownKeysKeepWorkingWhileTheProviderIsDown() throws JOSEException {
        for (String answer : new String[] {"<html>Bad gateway</html>", "{}", "null", "{\"keys\": 7}", null}) {
            pages.put(JWKS, answer);
            pass(HOUR_MS);
            assertEquals("alice", judge(token()).user());
        }
        pages.clear();
        pass(HOUR_MS);
        assertEquals("alice", judge(token()).user());

        discover(ISSUER, JWKS);
        publish(next);
        pass(60_000);
        assertRefused(token(), BearerTokens.NOT_SIGNED);
    }

    @Test
    void aNewKeyIsFetchedButAtMostOnceAMinute() throws JOSEException {
        publish(key, next);
        fetched.clear();
        assertRefused(byNextKey(), BearerTokens.NOT_SIGNED);
        pass(59_999);
        assertEquals(List.of(), fetched);

        pass(1);
        assertEquals("alice", judge(byNextKey()).user());
        pass(60_000);
        assertEquals(List.of(DISCOVERY, JWKS), fetched);
    }

    @Test
    void theFirstTokenWithANewKeyWaitsForItAndOtherUnknownKeysWaitAMinute() throws JOSEException {
        publish(key, next);
        fetched.clear();
        check(token());
        assertEquals(List.of(), fetched);
        assertEquals("alice", check(byNextKey()).user());

        String unknown = signed(JWSAlgorithm.ES256, "three", new ECDSASigner(next));
        for (long ms : new long[] {0, 59_999, 1, 59_999}) {
            pass(ms);
            assertThrows(Malformed.class, () -> check(unknown));
        }
        assertEquals(List.of(DISCOVERY, JWKS, DISCOVERY, JWKS), fetched);
    }

    @Test
    void aNodeThatStartsBeforeItsProviderCatchesUp() throws JOSEException {
        pages.remove(DISCOVERY);
        start();
        assertRefused(token(), "could not load the token issuer's keys");
        assertEquals(List.of(DISCOVERY + ": Connection refused"), keys.missingKeys());

        discover(ISSUER, JWKS);
        pass(10_000);
        assertEquals(List.of(), keys.missingKeys());
        assertEquals("alice", judge(token()).user());
    }

    @Test
    void eachIssuerSignsOnlyInItsOwnName() throws JOSEException {
        String other = "https://other.test/";
        pages.put(other + ".well-known/openid-configuration",
                "{\"issuer\": \"%s\", \"jwks_uri\": \"%skeys\"}".formatted(other, other));
        pages.put(other + "keys", new JWKSet(next).toString());
        start("moldau.oidc.extra.issuers", other);

        assertEquals("alice", judge(token()).user());
        assertEquals("alice", judge(signed(JWSAlgorithm.ES256, "two", new ECDSASigner(next), "iss", other)).user());
        assertRefused(byNextKey(), BearerTokens.NOT_SIGNED);
        assertRefused(token("iss", other), BearerTokens.NOT_SIGNED);
    }

    @Test
    void anotherClaimMayHoldTheAudience() throws JOSEException {
        start("moldau.oidc.audience.claim", "client_id");
        assertEquals("alice", judge(token("aud", null, "client_id", "kafka")).user());
        assertRefused(token("client_id", "mail"), "the expected audience");
        assertRefused(token(), "the expected audience");
    }

    @Test
    void discoveryLeadsToNoOtherIssuerNoFileAndNoPlainText() {
        fetched.clear();
        discover("https://other.test", JWKS);
        start();
        discover(ISSUER, "file:/keys.json");
        start();
        discover(ISSUER, "http://idp.test/keys");
        start();

        assertEquals(List.of(DISCOVERY, DISCOVERY, DISCOVERY), fetched);
    }

    @Test
    void groupsThatATokenDoesNotListInFullAreUnknown() throws JOSEException {
        assertEquals(UserGroups.NONE, groups("groups", List.of()));
        assertEquals(Set.of("a,b"), groups("groups", "a,b").names());
        assertEquals(UserGroups.UNKNOWN, groups());
        assertEquals(UserGroups.UNKNOWN, groups("groups", List.of("a"), "_claim_names", Map.of("groups", "src1")));
        assertEquals(UserGroups.UNKNOWN, groups("groups", List.of("a", 7)));
        assertEquals(UserGroups.UNKNOWN, groups("groups", Collections.nCopies(GroupsClaim.GROUPS_MAX + 1, "a")));
        assertEquals(UserGroups.UNKNOWN, groups("groups", "a".repeat(GroupsClaim.NAME_CHARS_MAX + 1)));
    }

    @Test
    void theClaimMayBeAPathOrAUrlOrOff() throws JOSEException {
        start("moldau.oidc.groups.claim", "realm_access.roles");
        assertEquals(Set.of("ops"), groups("realm_access", Map.of("roles", List.of("ops"))).names());
        assertEquals(UserGroups.UNKNOWN, groups("realm_access", "roles"));
        start("moldau.oidc.groups.claim", "https://shop.test/groups");
        assertEquals(Set.of("ops"), groups("https://shop.test/groups", List.of("ops")).names());
        start("moldau.oidc.groups.claim", "");
        assertEquals(UserGroups.NONE, groups("groups", List.of("ops")));
    }

    @Test
    void withSingleSignOnOnlyListedSuperUsersMayUseATokenAtAll() throws JOSEException {
        assertRefused(token("sub", "admin"), "User:admin is a super user");
        assertRefused(token("sub", "robot"), "moldau.oidc.super.users");

        start("moldau.oidc.super.users", "User:robot");
        assertEquals("robot", judge(token("sub", "robot")).user());
        assertRefused(token("sub", "admin"), "User:admin is a super user");
    }

    @Test
    void withKafkasSettingsASubjectIsASuperUserUnlessTheNameIsSomebodyElses() throws JOSEException {
        System.setProperty(ALLOWED, JWKS);
        start("moldau.oidc.issuer", "", "sasl.oauthbearer.jwks.endpoint.url", JWKS,
                "sasl.oauthbearer.expected.issuer", ISSUER);
        assertEquals("robot", judge(token("sub", "robot")).user());
        for (String name : List.of("admin", "CN=node", "ANONYMOUS")) assertRefused(token("sub", name), "super user");

        // That nodes log in with tokens is no reason to let a token take the name of a password.
        start("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        assertRefused(token("sub", "admin"), "super user");
    }

    /// Only `admin` and `alice` have a password.
    ///
    /// @param pairs keys and values of further settings
    private void start(String... pairs) {
        for (int i = 0; i < pairs.length; i += 2) settings.put(pairs[i], pairs[i + 1]);
        Settings own = Settings.parse(BrokerSettings.TABLE, settings).orThrow();
        keys = new TokenIssuers(clock, this::page, own, own);
        tokens = new BearerTokens(clock, keys, new SuperUserNames(own, Set.of("admin", "alice")::contains), own);
    }

    private TokenCheck.Good judge(String token) {
        return tokens.judge(BearerTokens.parsed(token));
    }

    private TokenCheck.Good check(String token) {
        return tokens.check(token, Map.of());
    }

    private String page(String url) {
        fetched.add(url);
        if (pages.get(url) == null) throw new WebFault(WebFault.Kind.NOT_SENT, url + ": Connection refused", null);
        return pages.get(url);
    }

    private void discover(String issuer, String jwks) {
        pages.put(DISCOVERY, "{\"issuer\": \"%s\", \"jwks_uri\": \"%s\"}".formatted(issuer, jwks));
    }

    private void publish(JWK... all) {
        pages.put(JWKS, new JWKSet(List.of(all)).toString());
    }

    private void pass(long ms) {
        nowMs += ms;
        keys.look();
    }

    private void assertRefused(String token, String why) {
        String message = assertThrows(Malformed.class, () -> judge(token), token).getMessage();
        assertTrue(message.contains(why), message);
    }

    private UserGroups groups(Object... pairs) throws JOSEException {
        return judge(token(pairs)).groups();
    }

    private String token(Object... pairs) throws JOSEException {
        return signed(JWSAlgorithm.RS256, "one", new RSASSASigner(key), pairs);
    }

    private String byNextKey() throws JOSEException {
        return signed(JWSAlgorithm.ES256, "two", new ECDSASigner(next));
    }

    private String signed(JWSAlgorithm algorithm, String id, JWSSigner signer, Object... pairs) throws JOSEException {
        var token = new JWSObject(new JWSHeader.Builder(algorithm).keyID(id).build(), claims(pairs));
        token.sign(signer);
        return token.serialize();
    }

    /// @param pairs names and values that differ from a good token's. A null value removes the claim.
    private Payload claims(Object... pairs) {
        var claims = new HashMap<String, Object>(
                Map.of("sub", "alice", "iss", ISSUER, "aud", "kafka", "exp", nowMs / 1_000 + 300));
        for (int i = 0; i < pairs.length; i += 2) claims.put((String) pairs[i], pairs[i + 1]);
        claims.values().removeIf(value -> value == null);
        return new Payload(claims);
    }
}
