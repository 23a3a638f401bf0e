package moldau.broker.security;

import java.util.Map;
import moldau.base.Clock;
import moldau.base.fault.Malformed;
import moldau.broker.plugin.LoginHandler;

/// The tokens that a plug-in accepts. Groups and the names of super users follow the same rules as without one.
record PluginTokens(LoginHandler handler, Clock clock, GroupsClaim groups, SuperUserNames superUsers)
        implements TokenCheck {
    @Override
    public Good check(String token, Map<String, String> extensions) {
        LoginHandler.Accepted accepted = handler.validate(token, extensions);
        long nowMs = clock.wallMs();
        var good = new Good(accepted.user(), groups.read(claims(token)),
                accepted.expiresMs() > nowMs ? accepted.expiresMs() - nowMs : 1, accepted.negotiated());
        superUsers.check(good.principal());
        return good;
    }

    /// A plug-in may accept opaque tokens, whose groups are then unknown.
    private static Map<String, Object> claims(String token) {
        try {
            return BearerTokens.claims(BearerTokens.parsed(token)).getClaims();
        } catch (Malformed _) {
            return Map.of();
        }
    }
}
