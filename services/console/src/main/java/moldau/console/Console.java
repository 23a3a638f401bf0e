package moldau.console;

import java.io.IOException;
import moldau.http.CallerRoutes;
import moldau.http.HttpListener;
import moldau.http.Routes;
import moldau.http.Site;

/// The console of a node: pages for people, and over the same port what programs ask for.
public final class Console implements AutoCloseable {
    /// Where people find it unless a setting says otherwise.
    public static final int PORT = 9080;

    private final HttpListener listener;

    private Console(HttpListener listener) {
        this.listener = listener;
    }

    /// @param mayMove whether one of the next ports will do if this one is taken
    /// @param routes what is answered beside the pages
    /// @throws IOException if it cannot listen there
    public static Console start(String host, int port, boolean mayMove, Routes routes)
            throws IOException {
        return start(new HttpListener.Place(host, port, mayMove, null), routes, null);
    }

    /// @param callers null where all share one set of clients
    /// @throws IOException if it cannot listen there
    public static Console start(HttpListener.Place place, Routes routes, CallerRoutes callers) throws IOException {
        Site site = Site.versioned(Console.class, "web");
        routes.get("/*", callers == null ? site : callers.guard(site));
        return new Console(HttpListener.start(place, routes));
    }

    /// As people type it into a browser.
    public String address() {
        return listener.address();
    }

    @Override
    public void close() {
        listener.close();
    }
}
