package moldau.console;

import java.io.IOException;
import moldau.http.CallerRoutes;
import moldau.http.HttpListener;
import moldau.http.Routes;
import moldau.http.Site;

/// The web console's HTTP server. It serves the pages and the JSON API on the same port.
public final class Console implements AutoCloseable {
    /// The console's default port.
    public static final int PORT = 9080;

    private final HttpListener listener;

    private Console(HttpListener listener) {
        this.listener = listener;
    }

    /// @param mayMove whether to try the following ports if `port` is in use
    /// @param routes the routes to serve in addition to the pages
    /// @throws IOException if the port cannot be bound
    public static Console start(String host, int port, boolean mayMove, Routes routes)
            throws IOException {
        return start(new HttpListener.Place(host, port, mayMove, null), routes, null);
    }

    /// @param callers redirects users to the login page; null if all users share one set of Kafka clients
    /// @throws IOException if the port cannot be bound
    public static Console start(HttpListener.Place place, Routes routes, CallerRoutes callers) throws IOException {
        Site site = Site.versioned(Console.class, "web");
        routes.get("/*", callers == null ? site : callers.guard(site));
        return new Console(HttpListener.start(place, routes));
    }

    /// Returns the console's URL.
    public String address() {
        return listener.address();
    }

    @Override
    public void close() {
        listener.close();
    }
}
