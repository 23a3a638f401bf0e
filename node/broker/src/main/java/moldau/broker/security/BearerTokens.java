package moldau.broker.security;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.broker.config.OidcSettings;

/// Decides which tokens a listener accepts (RFC 7519, KIP-768). Nimbus parses a token and verifies its signature, and
/// this class compares its claims with Kafka's settings. What a token says of where its key is, or that it needs none,
/// is never followed (T27). On any thread.
final class BearerTokens implements TokenCheck {
    static final String NOT_SIGNED = "the token is not signed with a key of the issuer";

    private static final int CHARS_MAX = 64 << 10;

    private final Clock clock;
    private final TokenIssuers issuers;
    private final SuperUserNames superUsers;
    private final GroupsClaim groups;
    /// A token must name one of them, unless there are none.
    private final List<String> audiences;
    private final String audienceClaim;
    private final long skewMs;
    private final String subjectClaim;

    /// @param own the settings of the listener
    /// @throws IllegalArgumentException if the settings would accept tokens that are meant for others
    BearerTokens(Clock clock, TokenIssuers issuers, SuperUserNames superUsers, Settings own) {
        this.clock = clock;
        this.issuers = issuers;
        this.superUsers = superUsers;
        this.groups = new GroupsClaim(own.get(OidcSettings.GROUPS_CLAIM));
        this.audiences = own.find(SecuritySettings.SASL_OAUTHBEARER_EXPECTED_AUDIENCE).orElse(List.of());
        this.audienceClaim = own.get(OidcSettings.AUDIENCE_CLAIM);
        this.skewMs = own.get(SecuritySettings.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS) * 1_000L;
        this.subjectClaim = own.get(SecuritySettings.SASL_OAUTHBEARER_SUB_CLAIM_NAME);
        if (audiences.isEmpty() && !own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE)) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.audience is missing: without it, tokens for"
                    + " other services would be accepted");
        }
    }

    /// First fetches the issuer's keys if the token names an unknown one. A provider may sign with a key as soon as it
    /// has published it, and clients give up at the first refusal.
    @Override
    public Good check(String token, Map<String, String> extensions) {
        SignedJWT jwt = parsed(token);
        IssuerKeys keys = keysOf(jwt);
        if (keys.shouldFetchFor(jwt)) keys.fetchFor(jwt);
        return judge(jwt);
    }

    @Override
    public Good checkAtOnce(String token) {
        SignedJWT jwt = parsed(token);
        return keysOf(jwt).shouldFetchFor(jwt) ? null : judge(jwt);
    }

    @Override
    public boolean isOfOtherIssuer(String token) {
        try {
            keysOf(parsed(token));
            return false;
        } catch (Malformed _) {
            return true;
        }
    }

    /// Decides with the keys that are known.
    Good judge(SignedJWT jwt) {
        if (jwt.getHeader().getCriticalParams() != null) {
            throw new Malformed("the token has critical headers, which are not supported");
        }
        keysOf(jwt).verify(jwt);
        JWTClaimsSet claims = claims(jwt);
        Object audience = claims.getClaim(audienceClaim);
        List<?> named = audience instanceof List<?> list ? list : Collections.singletonList(audience);
        if (!audiences.isEmpty() && audiences.stream().noneMatch(named::contains)) {
            throw new Malformed("the token's audience is not the expected audience");
        }
        if (!(claims.getClaim(subjectClaim) instanceof String user) || user.isBlank()) {
            throw new Malformed("the token has no subject: its claim " + subjectClaim + " is missing");
        }
        var good = new Good(user, groups.read(claims.getClaims()), lifetimeMs(claims, user), Map.of());
        superUsers.check(good.principal());
        return good;
    }

    private IssuerKeys keysOf(SignedJWT jwt) {
        IssuerKeys keys = issuers.keysOf(claims(jwt).getIssuer());
        if (keys == null) throw new Malformed("the token's issuer is not the expected issuer");
        return keys;
    }

    static SignedJWT parsed(String token) {
        if (token.length() > CHARS_MAX) throw new Malformed("the token is too long");
        try {
            return SignedJWT.parse(token);
        } catch (ParseException | RuntimeException e) {
            // Anybody can send this text, and Nimbus reports some malformed headers with unchecked exceptions.
            throw new Malformed(NOT_SIGNED + ": it is not a signed JWT");
        }
    }

    /// Does not check the signature.
    static JWTClaimsSet claims(SignedJWT jwt) {
        try {
            return jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException e) {
            throw new Malformed("the token's claims are not valid: " + Printable.of(String.valueOf(e.getMessage())));
        }
    }

    private long lifetimeMs(JWTClaimsSet claims, String user) {
        long nowMs = clock.wallMs();
        Date expiry = claims.getExpirationTime();
        if (expiry == null) throw new Malformed("the token's claim exp is missing");
        if (expiry.getTime() <= nowMs - skewMs) throw new TokenExpired(user);
        if (isAfter(claims.getNotBeforeTime(), nowMs + skewMs)) throw new Malformed("the token is not valid yet");
        if (isAfter(claims.getIssueTime(), nowMs + skewMs)) {
            throw new Malformed("the token's issue time is in the future");
        }
        return Math.max(1, expiry.getTime() - nowMs);
    }

    /// @param time null if the token does not have it
    private static boolean isAfter(Date time, long ms) {
        return time != null && time.getTime() > ms;
    }
}
