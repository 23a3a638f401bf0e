package moldau.client.common.security.oauthbearer;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;
import moldau.wire.sasl.JsonValue;

/// Parses the claims of a JWT. It does not verify the signature, because the broker does that.
public class ClientJwtValidator implements JwtValidator {
    public static final String EXPIRATION_CLAIM_NAME = "exp";
    public static final String ISSUED_AT_CLAIM_NAME = "iat";

    private String scopeClaim = SecuritySettings.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME.preset();
    private String subjectClaim = SecuritySettings.SASL_OAUTHBEARER_SUB_CLAIM_NAME.preset();

    private record ReadToken(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {
        @Override
        public String toString() {
            return "token of " + principalName;
        }
    }

    @Override
    public void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaasConfigEntries) {
        scopeClaim = Objects.toString(configs.get(SecurityKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME), scopeClaim);
        subjectClaim = Objects.toString(configs.get(SecurityKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME), subjectClaim);
    }

    @Override
    public OAuthBearerToken validate(String accessToken) throws JwtValidatorException {
        Map<String, Object> claims = claims(accessToken);
        if (!(claims.get(EXPIRATION_CLAIM_NAME) instanceof Double ends)
                || !(claims.get(subjectClaim) instanceof String subject) || subject.isBlank()) {
            throw new JwtValidatorException("A token needs the claims exp and " + subjectClaim + ".");
        }
        Set<String> scope = switch (claims.get(scopeClaim)) {
            case String one -> Set.of(one);
            case List<?> many -> many.stream().map(String::valueOf).collect(Collectors.toUnmodifiableSet());
            case null, default -> Set.of();
        };
        return new ReadToken(accessToken, scope, (long) (ends * 1000), subject,
                claims.get(ISSUED_AT_CLAIM_NAME) instanceof Double issued ? (Long) (long) (issued * 1000) : null);
    }

    private static Map<String, Object> claims(String token) {
        String[] parts = String.valueOf(token).split("\\.", -1);
        if (parts.length != 3) throw new JwtValidatorException("A JWT must have three parts, separated by dots.");
        try {
            return JsonValue.object(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | Malformed unreadable) {
            throw new JwtValidatorException("The claims of the token are not Base64-encoded JSON.", unreadable);
        }
    }
}
