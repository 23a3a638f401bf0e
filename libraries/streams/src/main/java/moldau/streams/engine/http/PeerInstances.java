package moldau.streams.engine.http;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import moldau.base.Web;
import moldau.base.fault.WebFault;
import moldau.base.os.OsWeb;
import moldau.base.os.TokenFile;
import moldau.streams.state.HostInfo;

/// Forwards HTTP queries to other instances of the application, at their `application.server`.
final class PeerInstances {
    private static final int CONNECT_MS = 2_000;
    private static final int ANSWER_MS = 10_000;
    private static final Web.Route ROUTE = Web.Route.DEFAULT.withTimeouts(CONNECT_MS, ANSWER_MS);

    private final TokenFile token;

    /// @param token null if the instances ask for none
    PeerInstances(TokenFile token) {
        this.token = token;
    }

    /// The HTTP response of another instance.
    record Answer(int status, byte[] body) {}

    Answer ask(HostInfo host, QueryHop hop) {
        String name = host.host().indexOf(':') < 0 ? host.host() : "[" + host.host() + "]";
        URI address = URI.create("http://" + name + ":" + host.port() + hop.path());
        Map<String, String> headers = hop.headers();
        headers.put("Accept", "application/json");
        if (token != null) headers.put("Authorization", "Bearer " + ownToken());
        var request = new Web.Request(address.toASCIIString(), headers, null);
        try {
            Web.Response response = OsWeb.WEB.send(request, ROUTE, Integer.MAX_VALUE);
            return new Answer(response.status(), response.body());
        } catch (WebFault silent) {
            if (Thread.currentThread().isInterrupted()) throw new QueryRefusal(503, "this instance is shutting down");
            throw new QueryRefusal(503, "instance " + host.host() + ":" + host.port() + " hosts the store but does not"
                    + " answer: " + silent.reason()
                    + ". Try again when its tasks have moved, or add ?stale=true to read a standby replica.");
        }
    }

    private String ownToken() {
        try {
            return token.read();
        } catch (IOException unreadable) {
            throw new QueryRefusal(503, "the token for other instances cannot be read: " + unreadable.getMessage());
        }
    }
}
