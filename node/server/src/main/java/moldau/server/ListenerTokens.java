package moldau.server;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import moldau.base.Saturating;
import moldau.base.fault.Malformed;
import moldau.broker.Node;
import moldau.broker.config.Listener;
import moldau.broker.plugin.LoginUndecided;
import moldau.broker.security.TokenCheck;
import moldau.broker.security.TokenExpired;
import moldau.http.CallerClients;
import moldau.http.Logins;
import moldau.http.Refusal;
import moldau.http.TokenAccess;

/// Lets HTTP callers in with the tokens that one of the node's Kafka listeners accepts.
///
/// @param listeners are asked in this order
/// @param connections gives the client settings that reach a listener from a caller's address; null before the node
///     is ready
/// @param prepare is given each caller's clients before they are used
record ListenerTokens(Node node, List<Listener> listeners,
        BiFunction<Listener, String, Map<String, String>> connections, UnaryOperator<CallerClients> prepare)
        implements TokenAccess {
    @Override
    public Claims check(String token, Consumer<String> expired) {
        Malformed refusal = null;
        for (Listener each : listeners) {
            TokenCheck rules = node.ready().isDone() ? node.tokens(each.name()) : null;
            if (rules == null) throw new Refusal(503, "the node is starting");
            try {
                return claims(rules.check(token, Map.of()), each);
            } catch (Malformed e) {
                // The most helpful reason is that of the listener which the token is meant for.
                boolean isSettled = refusal instanceof LoginUndecided || refusal instanceof TokenExpired;
                if (refusal == null || !isSettled && !rules.isOfOtherIssuer(token)) refusal = e;
            }
        }
        if (refusal instanceof TokenExpired it) expired.accept(it.user());
        throw new Refusal(refusal instanceof LoginUndecided ? 503 : 401, refusal.getMessage());
    }

    private static Claims claims(TokenCheck.Good good, Listener listener) {
        // The listener tolerates a token that has just expired, but gives its connection no time for a request.
        if (good.lifetimeMs() <= 1) throw new TokenExpired(good.user());
        return new Claims(good.user(), good.groups().areKnown() ? good.groups().names() : null,
                Saturating.plus(System.currentTimeMillis(), good.lifetimeMs()), listener.name());
    }

    @Override
    public CallerClients of(Logins.Owner owner, Map<String, String> authentication, String address) {
        Listener listener =
                listeners.stream().filter(each -> each.name().equals(owner.listener())).findFirst().orElseThrow();
        return prepare.apply(new CallerClients(() -> {
            Map<String, String> connection = connections.apply(listener, address);
            if (connection != null) connection.putAll(authentication);
            return connection;
        }, owner.user()));
    }
}
