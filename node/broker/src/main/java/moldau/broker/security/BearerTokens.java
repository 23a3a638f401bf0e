package moldau.broker.security;

import java.util.List;
import java.util.Map;
import moldau.base.Clock;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.wire.sasl.JsonValue;
import moldau.wire.sasl.ScramText;

/// Judges tokens (RFC 7519, KIP-768): signed by a key of the issuer, for us, and of today. What a token says of
/// where its key is, or that it needs none, is never followed (T27).
final class BearerTokens {
    private static final int CHARS_MAX = 64 << 10;

    private final Clock clock;
    private final IssuerKeys keys;
    private final Rules rules;

    /// What a token must say.
    ///
    /// @param audiences of which it names one; empty for any
    /// @param issuer empty for any
    /// @param skewSeconds by which clocks may differ
    /// @param subject the claim that holds the user's name
    private record Rules(List<String> audiences, String issuer, int skewSeconds, String subject) {}

    /// A token that is good.
    ///
    /// @param lifetimeMs how long it will be
    record Good(String user, long lifetimeMs) {}

    /// @throws IllegalArgumentException if the settings would take tokens that are for others
    BearerTokens(Clock clock, IssuerKeys keys, Settings own) {
        this.clock = clock;
        this.keys = keys;
        this.rules = new Rules(own.find(SecuritySettings.SASL_OAUTHBEARER_EXPECTED_AUDIENCE).orElse(List.of()),
                own.find(SecuritySettings.SASL_OAUTHBEARER_EXPECTED_ISSUER).orElse(""),
                own.get(SecuritySettings.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS),
                own.get(SecuritySettings.SASL_OAUTHBEARER_SUB_CLAIM_NAME));
        boolean anyAudience = own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE);
        boolean anyIssuer = own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER);
        if (rules.audiences.isEmpty() && !anyAudience) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.audience is missing: without it, tokens for"
                    + " other services would be accepted");
        }
        if (rules.issuer.isEmpty() && !anyIssuer) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.issuer is missing: without it, tokens from"
                    + " other issuers would be accepted");
        }
    }

    /// @throws Malformed with the reason, if it is not good
    Good judge(String token) {
        if (token.length() > CHARS_MAX) throw new Malformed("the token is too long");
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) throw new Malformed("the token has " + parts.length + " parts: expected 3");
        Map<String, Object> header = json(parts[0]);
        if (header.containsKey("crit")) throw new Malformed("the token has critical headers, which are not supported");
        String id = header.get("kid") instanceof String kid ? kid : "";
        if (!keys.get().has(id)) keys.missing();
        boolean isSigned = keys.get().isSigned(id, String.valueOf(header.get("alg")), parts[0] + "." + parts[1],
                Jwks.bytes(parts[2]));
        if (!isSigned) throw new Malformed("the token is not signed with a key of the issuer");
        return claims(json(parts[1]));
    }

    private Good claims(Map<String, Object> claims) {
        long now = clock.wallMs() / 1_000;
        double until = seconds(claims, "exp", true);
        if (until + rules.skewSeconds <= now) throw new Malformed("the token has expired");
        if (seconds(claims, "nbf", false) - rules.skewSeconds > now) throw new Malformed("the token is not valid yet");
        if (seconds(claims, "iat", false) - rules.skewSeconds > now) throw new Malformed(
                "the token's issue time is in the future");
        if (!rules.issuer.isEmpty() && !rules.issuer.equals(claims.get("iss"))) {
            throw new Malformed("the token's issuer is not the expected issuer");
        }
        Object audience = claims.get("aud");
        List<?> named = audience instanceof List<?> list ? list : List.of(String.valueOf(audience));
        if (!rules.audiences.isEmpty() && rules.audiences.stream().noneMatch(named::contains)) {
            throw new Malformed("the token's audience is not the expected audience");
        }
        if (!(claims.get(rules.subject) instanceof String user) || user.isBlank()) {
            throw new Malformed("the token has no subject: its claim " + rules.subject + " is missing");
        }
        return new Good(user, Math.max(1, (long) (until * 1_000) - clock.wallMs()));
    }

    private static double seconds(Map<String, Object> claims, String name, boolean isRequired) {
        Object value = claims.get(name);
        if (value instanceof Double seconds) return seconds;
        if (value == null && !isRequired) return 0;
        throw new Malformed("the token's claim " + name + " is missing or is not a time");
    }

    private static Map<String, Object> json(String part) {
        return JsonValue.object(ScramText.text(Jwks.bytes(part)));
    }
}
