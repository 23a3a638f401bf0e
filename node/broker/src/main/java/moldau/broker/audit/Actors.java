package moldau.broker.audit;

import moldau.base.audit.Actor;
import moldau.broker.connection.Asker;
import moldau.broker.connection.ConsoleClient;
import moldau.broker.connection.Request;

/// Builds the actor of a Kafka request for the audit log.
public final class Actors {
    private static final String KAFKA = "kafka";

    private Actors() {}

    public static Actor of(Request request) {
        // The listener of a forwarded request is that of the broker which forwarded it, and is not known here.
        return new Actor(request.principal().toString(), request.host(), request.isOfNode() ? "node" : KAFKA,
                request.isEnclosed() ? "" : request.listener().name(), request.clientId());
    }

    /// As [#of], but names the console if it has sent the request, because the console does not audit such changes
    /// itself.
    public static Actor ofChange(Request request) {
        Actor actor = of(request);
        if (!ConsoleClient.hasSent(request)) return actor;
        return new Actor(actor.principal(), actor.address(), "console", actor.listener(), actor.client());
    }

    /// Returns the actor for a client that has not authenticated yet.
    public static Actor at(String address, String listener) {
        return new Actor("", address, KAFKA, listener, "");
    }

    static Actor of(Asker asker) {
        return new Actor(asker.principal().toString(), asker.host(), KAFKA, "", asker.clientId());
    }
}
