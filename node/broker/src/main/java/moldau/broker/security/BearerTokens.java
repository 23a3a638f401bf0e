package moldau.broker.security;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Date;
import java.util.List;
import moldau.base.Clock;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.broker.config.OidcSettings;
import moldau.broker.connection.Principal;
import moldau.state.access.UserGroups;

/// Decides which tokens a listener accepts (RFC 7519, KIP-768). Nimbus parses a token and verifies its signature, and
/// this class compares its claims with Kafka's settings. What a token says of where its key is, or that it needs none,
/// is never followed (T27). On any thread.
public final class BearerTokens {
    static final String NOT_SIGNED = "the token is not signed with a key of the issuer";

    private static final int CHARS_MAX = 64 << 10;

    private final Clock clock;
    private final IssuerKeys keys;
    private final SuperUserNames superUsers;
    private final GroupsClaim groups;
    /// A token must name one of them, unless there are none.
    private final List<String> audiences;
    /// Empty for any.
    private final String issuer;
    private final long skewMs;
    private final String subjectClaim;

    /// A token that is accepted.
    ///
    /// @param lifetimeMs until it expires; 1 if only the tolerated clock skew keeps it valid
    public record Good(String user, UserGroups groups, long lifetimeMs) {
        Principal principal() {
            return new Principal("User", user, false).withClaimed(groups);
        }
    }

    /// @param own the settings of the listener
    /// @throws IllegalArgumentException if the settings would accept tokens that are meant for others
    BearerTokens(Clock clock, IssuerKeys keys, SuperUserNames superUsers, Settings own) {
        this.clock = clock;
        this.keys = keys;
        this.superUsers = superUsers;
        this.groups = new GroupsClaim(own.get(OidcSettings.GROUPS_CLAIM));
        this.audiences = own.find(SecuritySettings.SASL_OAUTHBEARER_EXPECTED_AUDIENCE).orElse(List.of());
        this.issuer = own.find(SecuritySettings.SASL_OAUTHBEARER_EXPECTED_ISSUER).filter(it -> !it.isEmpty())
                .orElse(own.get(OidcSettings.ISSUER));
        this.skewMs = own.get(SecuritySettings.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS) * 1_000L;
        this.subjectClaim = own.get(SecuritySettings.SASL_OAUTHBEARER_SUB_CLAIM_NAME);
        if (audiences.isEmpty() && !own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE)) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.audience is missing: without it, tokens for"
                    + " other services would be accepted");
        }
        if (issuer.isEmpty() && !own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER)) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.issuer is missing: without it, tokens from"
                    + " other issuers would be accepted");
        }
    }

    /// @throws Malformed with the reason, which never quotes the token, if it is not accepted
    public Good judge(String token) {
        JWTClaimsSet claims = verified(token);
        long lifetimeMs = lifetimeMs(claims);
        if (!issuer.isEmpty() && !issuer.equals(claims.getIssuer())) {
            throw new Malformed("the token's issuer is not the expected issuer");
        }
        if (!audiences.isEmpty() && audiences.stream().noneMatch(claims.getAudience()::contains)) {
            throw new Malformed("the token's audience is not the expected audience");
        }
        if (!(claims.getClaim(subjectClaim) instanceof String user) || user.isBlank()) {
            throw new Malformed("the token has no subject: its claim " + subjectClaim + " is missing");
        }
        var good = new Good(user, groups.read(claims.getClaims()), lifetimeMs);
        superUsers.check(good.principal());
        return good;
    }

    /// As [#judge], but first fetches the issuer's keys if the token names an unknown one. A provider may sign with a
    /// key as soon as it has published it, and clients give up at the first refusal. May block.
    public Good judgeWithFreshKeys(String token) {
        SignedJWT jwt = parsed(token);
        if (keys.shouldFetchFor(jwt)) keys.fetchFor(jwt);
        return judge(token);
    }

    /// Whether [#judgeWithFreshKeys] would block.
    ///
    /// @throws Malformed if it is no signed JWT
    boolean needsFreshKeys(String token) {
        return keys.shouldFetchFor(parsed(token));
    }

    private static SignedJWT parsed(String token) {
        if (token.length() > CHARS_MAX) throw new Malformed("the token is too long");
        try {
            return SignedJWT.parse(token);
        } catch (ParseException | RuntimeException e) {
            // Anybody can send this text, and Nimbus reports some malformed headers with unchecked exceptions.
            throw new Malformed(NOT_SIGNED + ": it is not a signed JWT");
        }
    }

    private JWTClaimsSet verified(String token) {
        SignedJWT jwt = parsed(token);
        if (jwt.getHeader().getCriticalParams() != null) {
            throw new Malformed("the token has critical headers, which are not supported");
        }
        keys.verify(jwt);
        try {
            return jwt.getJWTClaimsSet();
        } catch (ParseException e) {
            throw new Malformed("the token's claims are not valid: " + e.getMessage());
        }
    }

    private long lifetimeMs(JWTClaimsSet claims) {
        long nowMs = clock.wallMs();
        Date expiry = claims.getExpirationTime();
        if (expiry == null) throw new Malformed("the token's claim exp is missing");
        if (expiry.getTime() <= nowMs - skewMs) throw new Malformed("the token has expired");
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
