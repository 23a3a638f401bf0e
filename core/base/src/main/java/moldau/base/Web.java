package moldau.base;

import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import moldau.base.fault.WebFault;

/// Single HTTP requests to the addresses that settings name. Requests and pauses block.
public interface Web {
    /// The implementation for simulations, in which every request fails.
    Web NONE = new Web() {
        @Override
        public Response send(Request request, Route route) {
            throw new WebFault(WebFault.Kind.FINAL, "there is no " + request + " in a simulation", null);
        }

        @Override
        public void pause(long ms) {
            throw new AssertionError("a final failure is not retried");
        }
    };

    /// @param body to be posted; null for a GET
    record Request(String url, Map<String, String> headers, byte[] body) {
        /// Returns only the URL, because the headers and the body may hold credentials.
        @Override
        public String toString() {
            return url;
        }
    }

    /// @param location the absolute URL in the header `Location`; null if there is none
    /// @param retryAfterMs what the header `Retry-After` asks for; 0 if nothing
    record Response(int status, byte[] body, String location, long retryAfterMs) {}

    /// How a server is reached.
    ///
    /// @param tls null for the JVM's truststore
    /// @param proxy null for the JVM's proxy settings
    record Route(SSLSocketFactory tls, Endpoint proxy, int connectTimeoutMs, int readTimeoutMs) {}

    /// Returns the response, whatever its status. Follows no redirect.
    ///
    /// @throws WebFault if there is none
    Response send(Request request, Route route);

    /// Waits between two attempts.
    ///
    /// @throws WebFault if the thread is interrupted
    void pause(long ms);

    /// Runs requests that nobody waits for. Where requests take no time, it runs them at once.
    default void inBackground(Runnable requests) {
        requests.run();
    }
}
