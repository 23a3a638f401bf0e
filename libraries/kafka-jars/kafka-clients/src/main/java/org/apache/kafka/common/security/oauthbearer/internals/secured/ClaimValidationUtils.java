package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;

/// Checks the claims of a token before it is used. Texts lose the spaces around them. See [ConfigurationUtils].
public final class ClaimValidationUtils {
    private ClaimValidationUtils() {}

    public static Set<String> validateScopes(String claim, Collection<String> scopes) {
        if (scopes == null) throw missing(claim);
        Set<String> distinct = new HashSet<>();
        for (String each : scopes) {
            if (!distinct.add(text(claim, each))) {
                throw new JwtValidatorException("The claim " + claim + " names " + each + " twice.");
            }
        }
        return Set.copyOf(distinct);
    }

    public static long validateExpiration(String claim, Long timeMs) {
        if (timeMs == null) throw missing(claim);
        return validateIssuedAt(claim, timeMs);
    }

    /// @param timeMs null if the token does not say it
    public static Long validateIssuedAt(String claim, Long timeMs) {
        if (timeMs != null && timeMs < 0) throw new JwtValidatorException("The claim " + claim + " is negative.");
        return timeMs;
    }

    public static String validateSubject(String claim, String subject) {
        return text(claim, subject);
    }

    /// @param name the configured replacement for the standard claim name `claim`
    public static String validateClaimNameOverride(String claim, String name) {
        return text(claim, name);
    }

    private static String text(String claim, String value) {
        if (value == null || value.isBlank()) throw missing(claim);
        return value.strip();
    }

    private static JwtValidatorException missing(String claim) {
        return new JwtValidatorException("The claim " + claim + " is missing or empty.");
    }
}
