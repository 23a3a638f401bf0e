package moldau.server;

import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.base.Saturating;
import moldau.base.fault.Malformed;
import moldau.broker.Node;
import moldau.broker.security.BearerTokens;
import moldau.broker.security.IssuerKeysMissing;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.http.TokenAccess;

/// Lets HTTP callers in with the tokens that one of the node's Kafka listeners accepts.
///
/// @param connections gives the client settings that reach the listener from a caller's address; null before the node
///     is ready
/// @param prepare is given each caller's clients before they are used
record ListenerTokens(Node node, String listener, Function<String, Map<String, String>> connections,
        UnaryOperator<CallerClients> prepare) implements TokenAccess {
    @Override
    public Claims check(String token) {
        BearerTokens rules = node.ready().isDone() ? node.tokens(listener) : null;
        if (rules == null) throw new Refusal(503, "the node is starting");
        BearerTokens.Good good;
        try {
            good = rules.judgeWithFreshKeys(token);
        } catch (IssuerKeysMissing e) {
            throw new Refusal(503, e.getMessage());
        } catch (Malformed e) {
            throw new Refusal(401, e.getMessage());
        }
        // The listener tolerates a token that has just expired, but gives its connection no time for a request.
        if (good.lifetimeMs() <= 1) throw new Refusal(401, "the token has expired");
        return new Claims(good.user(), good.groups().areKnown() ? good.groups().names() : null,
                Saturating.plus(System.currentTimeMillis(), good.lifetimeMs()));
    }

    @Override
    public CallerClients of(String user, Map<String, String> authentication, String address) {
        return prepare.apply(new CallerClients(() -> {
            Map<String, String> connection = connections.apply(address);
            if (connection != null) connection.putAll(authentication);
            return connection;
        }, user));
    }
}
