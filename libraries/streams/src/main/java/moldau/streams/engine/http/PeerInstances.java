package moldau.streams.engine.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import moldau.streams.state.HostInfo;

/// Forwards HTTP queries to other instances of the application, at their `application.server`.
final class PeerInstances implements AutoCloseable {
    /// The header that counts how often a query has been forwarded. It is absent from a user's request.
    static final String HOPS = "Moldau-Hops";
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final HttpClient client = HttpClient.newBuilder()
            .connectTimeout(CONNECT).version(HttpClient.Version.HTTP_1_1).build();

    /// The HTTP response of another instance.
    record Answer(int status, byte[] body) {}

    /// @param path the original request's path and query string
    /// @param hops how often the query has been forwarded, including this time
    Answer ask(HostInfo host, String path, int hops) {
        String name = host.host().indexOf(':') < 0 ? host.host() : "[" + host.host() + "]";
        URI address = URI.create("http://" + name + ":" + host.port() + path);
        HttpRequest request = HttpRequest.newBuilder(address).timeout(ANSWER)
                .header(HOPS, Integer.toString(hops)).build();
        try {
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException silent) {
            throw new QueryRefusal(503, "instance " + host.host() + ":" + host.port() + " hosts the store but does not"
                    + " answer: " + (silent.getMessage() == null ? silent.getClass().getSimpleName()
                    : silent.getMessage())
                    + ". Try again when its tasks have moved, or add ?stale=true to read a standby replica.");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new QueryRefusal(503, "this instance is shutting down");
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
